//! TCP proxy between one process and one server: can drop a request or a reply, hold requests back (also after the
//! sender crashed), or close all connections.
//!
//! It must not depend on a protocol. Data from the client is a request and data from the server a reply, if they
//! contain the given byte pattern. The scheduler allows only one active connection while a loss is pending.

use std::io;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Handle;
use tokio::sync::watch;
use tokio::task::JoinHandle;

/// Longest time for connections to close.
const ENDS: Duration = Duration::from_secs(5);

/// Part of the next exchange to drop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    None,
    Request,
    Reply,
}

/// Bytes that every request and every reply contains; empty if the protocol has no other messages, such as pings.
#[derive(Clone, Copy, Debug, Default)]
pub struct Patterns {
    pub request: &'static [u8],
    pub answer: &'static [u8],
}

#[derive(Debug)]
struct State {
    loss: Loss,
    /// The loss has happened and the connection is closed, or a request is held.
    lost: bool,
}

#[derive(Debug)]
struct Shared {
    state: Mutex<State>,
    changed: Condvar,
    patterns: Patterns,
    /// Number of open connections.
    open: AtomicUsize,
    last_close: Mutex<Option<Instant>>,
}

/// A listener and its connections; dropping it closes them.
#[derive(Debug)]
pub struct Proxy {
    port: u16,
    shared: Arc<Shared>,
    /// True while connections are refused.
    down: watch::Sender<bool>,
    /// True while requests are held back.
    holds: watch::Sender<bool>,
    listening: JoinHandle<()>,
}

impl Proxy {
    /// Listens on a free port for the server on port `to`. Errors: no free port.
    pub fn new(runtime: &Handle, to: u16, patterns: Patterns) -> io::Result<Proxy> {
        let listener = runtime.block_on(TcpListener::bind(("127.0.0.1", 0)))?;
        let port = listener.local_addr()?.port();
        let shared = Arc::new(Shared {
            state: Mutex::new(State {
                loss: Loss::None,
                lost: false,
            }),
            changed: Condvar::new(),
            patterns,
            open: AtomicUsize::new(0),
            last_close: Mutex::new(None),
        });
        let (down, is_down) = watch::channel(false);
        let (holds, is_holding) = watch::channel(false);
        let of_all = Arc::clone(&shared);
        let listening = runtime.spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                if !*is_down.borrow() {
                    of_all.open.fetch_add(1, Ordering::SeqCst);
                    tokio::spawn(serve(
                        client,
                        to,
                        Arc::clone(&of_all),
                        is_down.clone(),
                        is_holding.clone(),
                    ));
                }
            }
        });
        Ok(Proxy {
            port,
            shared,
            down,
            holds,
            listening,
        })
    }

    pub fn port(&self) -> u16 {
        self.port
    }

    /// Sets the part of the next exchange to drop.
    pub fn lose(&self, loss: Loss) {
        *self.shared.lock() = State { loss, lost: false };
    }

    /// Waits until the loss has happened, or a request is held; false after the timeout.
    pub fn wait_until_lost(&self, timeout: Duration) -> bool {
        let state = self.shared.lock();
        let waited = self
            .shared
            .changed
            .wait_timeout_while(state, timeout, |state| !state.lost);
        waited.unwrap_or_else(PoisonError::into_inner).0.lost
    }

    /// Holds back all further requests.
    pub fn hold_requests(&self) {
        *self.shared.lock() = State {
            loss: Loss::None,
            lost: false,
        };
        self.holds.send_replace(true);
    }

    /// Forwards the held requests of a crashed sender and waits for the server's reply; false after the timeout.
    pub fn forward_held(&self, timeout: Duration) -> bool {
        self.shared.lock().lost = false;
        self.holds.send_replace(false);
        self.wait_until_lost(timeout)
    }

    pub fn is_connected(&self) -> bool {
        self.shared.open.load(Ordering::SeqCst) > 0
    }

    /// Time at which a connection was closed last.
    pub fn last_close(&self) -> Option<Instant> {
        *self.shared.last_close.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits until all connections are closed; false after the timeout.
    fn wait_until_closed(&self, timeout: Duration) -> bool {
        let start = Instant::now();
        while self.is_connected() {
            if start.elapsed() > timeout {
                return false;
            }
            std::thread::sleep(Duration::from_millis(1));
        }
        true
    }

    /// Closes all connections and refuses new ones, or accepts them again.
    pub fn set_down(&self, down: bool) {
        self.down.send_replace(down);
        if down {
            self.wait_until_closed(ENDS);
        }
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        self.listening.abort();
        self.down.send_replace(true);
    }
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// True if these bytes are to be dropped; the loss is then used up.
    fn consume_loss(&self, loss: Loss, bytes: &[u8]) -> bool {
        let mut state = self.lock();
        let pattern = match loss {
            Loss::Request => self.patterns.request,
            _ => self.patterns.answer,
        };
        let matches = pattern.is_empty() || bytes.windows(pattern.len()).any(|part| part == pattern);
        if state.loss != loss || !matches {
            return false;
        }
        state.loss = Loss::None;
        true
    }

    fn signal_lost(&self) {
        self.lock().lost = true;
        self.changed.notify_all();
    }
}

async fn serve(
    client: TcpStream,
    to: u16,
    shared: Arc<Shared>,
    down: watch::Receiver<bool>,
    holds: watch::Receiver<bool>,
) {
    forward(client, to, &shared, down, holds).await;
    *shared.last_close.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
    shared.open.fetch_sub(1, Ordering::SeqCst);
}

async fn forward(
    mut client: TcpStream,
    to: u16,
    shared: &Shared,
    mut down: watch::Receiver<bool>,
    mut holds: watch::Receiver<bool>,
) {
    let Ok(mut server) = TcpStream::connect(("127.0.0.1", to)).await else {
        return;
    };
    // Small messages must not be delayed.
    let _ = client.set_nodelay(true).and_then(|()| server.set_nodelay(true));
    let (mut requests, mut answers) = (vec![0; 16_384], vec![0; 16_384]);
    let (mut held, mut is_alone) = (Vec::new(), false);
    let lost = loop {
        tokio::select! {
            () = is_true(&mut down) => break false,
            () = is_false(&mut holds), if !held.is_empty() => {
                if server.write_all(&held).await.is_err() {
                    break false;
                }
                held.clear();
                if is_alone {
                    // Any reply shows that the server has read the request.
                    let _ = server.read(&mut answers).await;
                    break true;
                }
            },
            read = client.read(&mut requests), if !is_alone => match read {
                Ok(count) if count > 0 => {
                    if *holds.borrow() {
                        held.extend_from_slice(&requests[..count]);
                        shared.signal_lost();
                        continue;
                    }
                    if shared.consume_loss(Loss::Request, &requests[..count]) {
                        break true;
                    }
                    if server.write_all(&requests[..count]).await.is_err() {
                        break false;
                    }
                }
                _ if !held.is_empty() => is_alone = true,
                _ => break false,
            },
            read = server.read(&mut answers) => match read {
                Ok(count) if count > 0 => {
                    if shared.consume_loss(Loss::Reply, &answers[..count]) {
                        break true;
                    }
                    if client.write_all(&answers[..count]).await.is_err() {
                        break false;
                    }
                }
                _ => break false,
            },
        }
    };
    drop((client, server));
    if lost {
        shared.signal_lost();
    }
}

async fn is_false(holds: &mut watch::Receiver<bool>) {
    // An error means that the proxy was dropped.
    let _ = holds.wait_for(|holds| !*holds).await.is_ok();
}

async fn is_true(down: &mut watch::Receiver<bool>) {
    // An error means that the proxy was dropped.
    let _ = down.wait_for(|down| *down).await.is_ok();
}
