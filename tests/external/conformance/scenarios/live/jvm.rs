//! A Java process that holds brokers or clients: `tests/external/conformance/java/Driver.java`.

use super::clock::{BUFFER, SPEED};
use crate::servers::signal;
use serde::Deserialize;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::oneshot;

/// Error class of a failure that is not the library's answer to the program.
pub const HARNESS: &str = "harness";

/// An exception, with its class in the scenario language.
#[derive(Clone, Debug)]
pub struct Thrown {
    pub class: String,
    pub detail: String,
}

#[derive(Deserialize)]
struct Reply {
    id: u64,
    value: Json,
    error: Option<String>,
    detail: Option<String>,
}

/// Callers by request; none after the end of the process.
type Waiting = Mutex<Option<BTreeMap<u64, oneshot::Sender<Reply>>>>;

pub struct Jvm {
    child: Child,
    input: Mutex<ChildStdin>,
    waiting: Arc<Waiting>,
    requests: AtomicU64,
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Jvm {
    /// With `logs` the libraries print their warnings. Errors: Java or the class path is missing.
    pub fn start(logs: bool) -> Result<Jvm, String> {
        let classpath = std::env::var("CRASHPOINT_CLASSPATH");
        let classpath = classpath.map_err(|_| "CRASHPOINT_CLASSPATH is not set; run `make conformance-java`")?;
        let level = if logs { "warn" } else { "off" };
        let mut child = Command::new("java")
            .args(["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmn64m", "-Xmx2g"])
            .args(["-XX:ReservedCodeCacheSize=160m", "-XX:-UsePerfData"])
            .args([format!("-Dspeed={SPEED}"), format!("-Dbuffer={BUFFER}")])
            .arg(format!("-Dorg.slf4j.simpleLogger.defaultLogLevel={level}"))
            .args(["-cp", &classpath, "Driver"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .map_err(|error| format!("java: {error}"))?;
        let pipes = child.stdin.take().zip(child.stdout.take());
        let (input, output) = pipes.ok_or("the Java process has no pipes")?;
        let waiting = Arc::new(Mutex::new(Some(BTreeMap::new())));
        let callers: Arc<Waiting> = Arc::clone(&waiting);
        std::thread::spawn(move || {
            let lines = BufReader::new(output).lines().map_while(Result::ok);
            for reply in lines.filter_map(|line| serde_json::from_str::<Reply>(&line).ok()) {
                if let Some(caller) = locked(&callers).as_mut().and_then(|all| all.remove(&reply.id)) {
                    // The caller may have crashed.
                    let _ = caller.send(reply);
                }
            }
            locked(&callers).take();
        });
        Ok(Jvm {
            child,
            input: Mutex::new(input),
            waiting,
            requests: AtomicU64::new(0),
        })
    }

    /// Sends the request at once; the future waits for its reply.
    pub fn call(&self, target: &str, action: &str, with: Json) -> impl Future<Output = Result<Json, Thrown>> + use<> {
        let id = self.requests.fetch_add(1, Ordering::Relaxed);
        let (sender, reply) = oneshot::channel();
        if let Some(waiting) = locked(&self.waiting).as_mut() {
            waiting.insert(id, sender);
        }
        let request = json!({ "id": id, "target": target, "action": action, "with": with });
        // Without a process the reply fails.
        let _ = locked(&self.input).write_all(format!("{request}\n").as_bytes());
        async move {
            let reply = reply.await.map_err(|_| Thrown {
                class: HARNESS.to_string(),
                detail: "the Java process has ended".to_string(),
            })?;
            match reply.error {
                None => Ok(reply.value),
                Some(class) => Err(Thrown {
                    class,
                    detail: reply.detail.unwrap_or_default(),
                }),
            }
        }
    }

    pub fn freeze(&self) {
        signal(self.child.id(), "STOP");
    }

    pub fn thaw(&self) {
        signal(self.child.id(), "CONT");
    }
}

impl Drop for Jvm {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
