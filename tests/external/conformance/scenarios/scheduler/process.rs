//! A process of a service: started, controlled by messages, frozen, killed.

use super::super::protocol::{Command, Event};
use super::super::proxy::Proxy;
use super::{HarnessError, Party};
use std::collections::{BTreeSet, VecDeque};
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdin, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};

/// Longest time for an answer of a process.
const WAIT_MAX: Duration = Duration::from_secs(40);

pub struct Process {
    child: Child,
    input: ChildStdin,
    events: Receiver<Event>,
    /// Events that were received but not awaited yet.
    backlog: VecDeque<Event>,
    pub databases: Vec<Proxy>,
    pub brokers: Vec<Proxy>,
    /// Server processes of its sessions.
    pub pids: BTreeSet<i32>,
}

impl Process {
    /// Starts a process; its first message must be `Init`.
    pub fn start(databases: Vec<Proxy>, brokers: Vec<Proxy>) -> Result<Process, HarnessError> {
        let program = std::env::current_exe().map_err(HarnessError::new)?;
        let mut child = std::process::Command::new(program)
            .arg("worker")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .map_err(HarnessError::new)?;
        let pipes = child.stdin.take().zip(child.stdout.take());
        let (input, output) = pipes.ok_or_else(|| HarnessError::new("the process has no pipes"))?;
        let (sender, events) = channel();
        std::thread::spawn(move || {
            for line in BufReader::new(output).lines().map_while(Result::ok) {
                let Ok(event) = serde_json::from_str(&line) else { return };
                if sender.send(event).is_err() {
                    return;
                }
            }
        });
        Ok(Process {
            child,
            input,
            events,
            backlog: VecDeque::new(),
            databases,
            brokers,
            pids: BTreeSet::new(),
        })
    }

    /// Proxy to a database or broker.
    pub fn proxy(&self, party: Party) -> Option<&Proxy> {
        match party {
            Party::Database(database) => self.databases.get(usize::from(database)),
            Party::Broker(broker) => self.brokers.get(usize::from(broker)),
            Party::Outside(_) | Party::Service(_) => None,
        }
    }

    pub fn tell(&mut self, command: &Command) -> Result<(), HarnessError> {
        let line = serde_json::to_string(command).map_err(HarnessError::new)?;
        writeln!(self.input, "{line}").map_err(HarnessError::new)
    }

    /// Sends a command and waits for its immediate answer.
    pub fn ask(&mut self, command: &Command) -> Result<Event, HarnessError> {
        self.tell(command)?;
        let answers = |event: &Event| {
            matches!(
                event,
                Event::Done
                    | Event::Probed { .. }
                    | Event::NextRequest { .. }
                    | Event::Paused { .. }
                    | Event::Ended { .. }
            )
        };
        let reply = self.receive(answers, WAIT_MAX)?;
        reply.ok_or_else(|| HarnessError::new(format!("the process does not answer {command:?}")))
    }

    /// Waits for an event of this kind; none after the timeout. Errors: the process has ended unexpectedly.
    pub fn receive(
        &mut self,
        wanted: impl Fn(&Event) -> bool,
        timeout: Duration,
    ) -> Result<Option<Event>, HarnessError> {
        if let Some(at) = self.backlog.iter().position(&wanted) {
            return Ok(self.backlog.remove(at));
        }
        let until = Instant::now() + timeout;
        loop {
            let left = until.saturating_duration_since(Instant::now());
            match self.events.recv_timeout(left) {
                Ok(event) if wanted(&event) => return Ok(Some(event)),
                Ok(event) => {
                    if let Event::Running { pid, .. } = event {
                        self.pids.insert(pid);
                    }
                    self.backlog.push_back(event);
                }
                Err(RecvTimeoutError::Timeout) => return Ok(None),
                Err(RecvTimeoutError::Disconnected) => {
                    return Err(HarnessError::new("the process has ended unexpectedly"));
                }
            }
        }
    }

    /// Waits for an event of this kind. Errors: there is none.
    pub fn expect(&mut self, wanted: impl Fn(&Event) -> bool, what: &str) -> Result<Event, HarnessError> {
        let reply = self.receive(wanted, WAIT_MAX)?;
        reply.ok_or_else(|| HarnessError::new(format!("the process does not report {what}")))
    }

    /// Sends SIGKILL.
    pub fn kill(&mut self) {
        // It may have ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
        while let Ok(event) = self.events.try_recv() {
            if let Event::Running { pid, .. } = event {
                self.pids.insert(pid);
            }
        }
    }

    pub fn freeze(&self) {
        crate::servers::signal(self.child.id(), "STOP");
    }

    pub fn thaw(&self) {
        crate::servers::signal(self.child.id(), "CONT");
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}
