//! A running `crashpoint open`, and a temporary folder for its files.

use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;
use std::{env, fs, process, thread};

const WAIT_MAX: Duration = Duration::from_secs(30);

/// An empty folder outside the checkout. Dropping it removes the folder.
pub struct Folder(pub PathBuf);

impl Folder {
    pub fn new() -> Folder {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let number = COUNT.fetch_add(1, Ordering::Relaxed);
        let path = env::temp_dir().join(format!("crashpoint-open-{}-{number}", process::id()));
        fs::create_dir_all(&path).expect("a temporary folder");
        Folder(path)
    }

    pub fn write(&self, name: &str, text: &str) {
        let path = self.0.join(name);
        fs::create_dir_all(path.parent().expect("a folder")).expect("the folder is made");
        fs::write(path, text).expect("the file is written");
    }

    /// Saves as Vim does: the old file is moved away first.
    pub fn save_by_rename(&self, name: &str, text: &str) {
        self.write("new.tmp", text);
        fs::rename(self.0.join(name), self.0.join("old.tmp")).expect("the old file is moved");
        fs::rename(self.0.join("new.tmp"), self.0.join(name)).expect("the new file is moved");
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// Dropping it ends the program.
pub struct Opened {
    /// As the program has printed it.
    pub address: String,
    child: Child,
    notes: Receiver<String>,
}

impl Opened {
    pub fn start(command: &mut Command) -> Opened {
        let command = command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().expect("the program starts");
        let (sender, notes) = channel();
        let lines = BufReader::new(child.stderr.take().expect("a pipe")).lines();
        thread::spawn(move || lines.map_while(Result::ok).try_for_each(|line| sender.send(line)));
        let mut printed = BufReader::new(child.stdout.take().expect("a pipe")).lines();
        let address = printed.next().and_then(Result::ok).unwrap_or_default();
        let opened = Opened { address, child, notes };
        assert!(!opened.address.is_empty(), "{:?}", Vec::from_iter(&opened.notes));
        opened
    }

    /// Host and port of the address.
    pub fn host(&self) -> &str {
        self.address.split('/').nth(2).expect("an address")
    }

    /// Reads standard error up to the next line with this text.
    pub fn await_note(&self, text: &str) {
        let mut lines = std::iter::from_fn(|| self.notes.recv_timeout(WAIT_MAX).ok());
        assert!(lines.any(|line| line.contains(text)), "never printed: {text}");
    }
}

impl Drop for Opened {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
