//! Tells which waiting statements have run their deadlock check. With `log_lock_waits`, the server logs the end of each check.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Seek, SeekFrom};
use std::path::Path;

pub struct DeadlockChecks {
    log: BufReader<File>,
    /// The beginning of a line that the server is still writing.
    line: Vec<u8>,
    /// The processes that have run the check in their present wait.
    checked: BTreeSet<i32>,
}

impl DeadlockChecks {
    /// Follows a server's log from its present end.
    pub fn follow(path: &Path) -> io::Result<DeadlockChecks> {
        let mut log = BufReader::new(File::open(path)?);
        log.seek(SeekFrom::End(0))?;
        Ok(DeadlockChecks {
            log,
            line: Vec::new(),
            checked: BTreeSet::new(),
        })
    }

    /// True if each of these processes has run the check in its present wait.
    pub fn have_run<'p>(&mut self, mut pids: impl Iterator<Item = &'p i32>) -> io::Result<bool> {
        self.read_new_lines()?;
        Ok(pids.all(|pid| self.checked.contains(pid)))
    }

    /// Call it before a new statement: a wait that ends with an error leaves no line about its end.
    pub fn forget(&mut self, pid: i32) -> io::Result<()> {
        self.read_new_lines()?;
        self.checked.remove(&pid);
        Ok(())
    }

    fn read_new_lines(&mut self) -> io::Result<()> {
        while self.log.read_until(b'\n', &mut self.line)? > 0 && self.line.ends_with(b"\n") {
            match event_of(&String::from_utf8_lossy(&self.line)) {
                Some((pid, event)) if event.starts_with("still waiting") => _ = self.checked.insert(pid),
                Some((pid, event)) if event.starts_with("acquired") => _ = self.checked.remove(&pid),
                _ => {}
            }
            self.line.clear();
        }
        Ok(())
    }
}

/// Splits `… LOG:  process 4711 still waiting for …` into the process and the rest.
fn event_of(line: &str) -> Option<(i32, &str)> {
    let (_, message) = line.split_once("LOG:  process ")?;
    let (pid, event) = message.split_once(' ')?;
    Some((pid.parse().ok()?, event))
}
