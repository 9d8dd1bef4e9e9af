//! The network between one client and its server: a proxy that can be cut or closed, and can lose a request or its reply.

use super::super::proxy::Loss;
use super::clock::real;
use super::wire::Wire;
use std::cell::Cell;
use std::io;
use std::net::Ipv4Addr;
use std::rc::Rc;
use tokio::io::AsyncWriteExt;
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::watch;

/// Time after a loss until the client's side of the connection ends.
const SILENCE: i64 = 5_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkState {
    Open,
    /// A network partition: new connections fail, the request of a step is lost, and other data waits.
    Cut,
    /// Connections end at once.
    Closed,
}

pub struct Link {
    pub port: u16,
    server: u16,
    wire: Wire,
    state: watch::Sender<LinkState>,
    loss: Cell<Loss>,
    has_lost: Cell<bool>,
}

impl Link {
    /// It keeps its port until the cell ends: a crashed client must not reach another cell's link on the same port.
    pub async fn new(server: u16, wire: Wire, state: LinkState) -> io::Result<Rc<Link>> {
        let reserved = TcpSocket::new_v4()?;
        reserved.bind((Ipv4Addr::LOCALHOST, 0).into())?;
        reserved.set_reuseaddr(true)?;
        let link = Rc::new(Link {
            port: reserved.local_addr()?.port(),
            server,
            wire,
            state: watch::Sender::new(state),
            loss: Cell::new(Loss::None),
            has_lost: Cell::new(false),
        });
        let (own, first) = (Rc::clone(&link), link.listen().await?);
        tokio::task::spawn_local(async move {
            let (_reserved, mut next) = (reserved, Ok(first));
            while let Ok(listener) = next {
                tokio::select! {
                    biased;
                    // If a connection is accepted and then closed, the client of Artemis may wait for 30 s instead of failing.
                    () = own.is(LinkState::Closed), if wire == Wire::Artemis => {}
                    () = own.accept(listener) => {}
                }
                // The sender lives as long as `own`.
                let _ = own
                    .state
                    .subscribe()
                    .wait_for(|state| *state != LinkState::Closed)
                    .await;
                next = own.listen().await;
            }
        });
        Ok(link)
    }

    async fn listen(&self) -> io::Result<TcpListener> {
        TcpListener::bind((Ipv4Addr::LOCALHOST, self.port)).await
    }

    async fn accept(self: &Rc<Self>, listener: TcpListener) {
        while let Ok((client, _)) = listener.accept().await {
            let own = Rc::clone(self);
            tokio::task::spawn_local(async move {
                tokio::select! {
                    biased;
                    () = own.is(LinkState::Closed) => {}
                    _ = own.serve(client) => {}
                }
            });
        }
    }

    pub fn set(&self, state: LinkState) {
        self.state.send_replace(state);
    }

    /// Loses this part of the next step.
    pub fn lose(&self, loss: Loss) {
        self.loss.set(loss);
        self.has_lost.set(false);
    }

    pub fn has_lost(&self) -> bool {
        self.has_lost.get()
    }

    fn is_cut(&self) -> bool {
        *self.state.borrow() == LinkState::Cut
    }

    async fn is(&self, wanted: LinkState) {
        // The sender lives as long as `self`.
        let _ = self.state.subscribe().wait_for(|state| *state == wanted).await;
    }

    async fn serve(&self, mut client: TcpStream) -> io::Result<()> {
        if self.is_cut() {
            // A session is opened for a statement, which a partition leaves without an answer.
            if self.wire == Wire::Postgres {
                tokio::time::sleep(real(SILENCE)).await;
            }
            return Ok(());
        }
        let mut server = TcpStream::connect(("127.0.0.1", self.server)).await?;
        client.set_nodelay(true).and(server.set_nodelay(true))?;
        let ((requests, to_client), (replies, to_server)) = (client.split(), server.split());
        let doomed = Cell::new(None);
        tokio::select! {
            lost = self.forward_requests(requests, to_server, &doomed) => lost?,
            lost = self.forward_replies(replies, to_client, &doomed) => lost?,
        }
        self.has_lost.set(true);
        drop(server);
        tokio::time::sleep(real(SILENCE)).await;
        Ok(())
    }

    /// Returns after a loss. `doomed` gets the request whose reply is to be lost.
    async fn forward_requests(
        &self,
        mut from: ReadHalf<'_>,
        mut to: WriteHalf<'_>,
        doomed: &Cell<Option<u32>>,
    ) -> io::Result<()> {
        loop {
            let frame = self.wire.read(&mut from).await;
            if self.is_cut() && frame.as_ref().is_ok_and(|frame| self.wire.is_part_of_step(frame)) {
                return Ok(());
            }
            self.is(LinkState::Open).await;
            let frame = frame?;
            if let Some(request) = self.wire.step_of(&frame) {
                match self.loss.replace(Loss::None) {
                    Loss::Request => return Ok(()),
                    Loss::Reply => doomed.set(Some(request)),
                    Loss::None => {}
                }
            }
            to.write_all(&frame).await?;
        }
    }

    /// Returns after a loss.
    async fn forward_replies(
        &self,
        mut from: ReadHalf<'_>,
        mut to: WriteHalf<'_>,
        doomed: &Cell<Option<u32>>,
    ) -> io::Result<()> {
        loop {
            let frame = self.wire.read(&mut from).await;
            self.is(LinkState::Open).await;
            let mut frame = frame?;
            if doomed.get().is_some_and(|request| self.wire.answers(&frame, request)) {
                return Ok(());
            }
            self.wire.redirect(&mut frame, self.server, self.port);
            to.write_all(&frame).await?;
        }
    }
}
