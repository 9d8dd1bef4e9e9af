//! Real servers on loopback, each with its own temporary data folder.
//!
//! Dropping a server value, also during a panic, stops the process and removes the folder. Servers that were already
//! running are not touched.

mod installation;
mod nats;
mod postgres;
mod rabbitmq;

pub use installation::Installation;
pub use nats::Nats;
pub use postgres::Postgres;
pub use rabbitmq::RabbitMq;

use std::fmt;
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

/// Longest time for a server to start or to stop.
pub const WAIT_MAX: Duration = Duration::from_secs(180);

/// Reason why a server cannot be used, in one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unavailable(pub String);

impl fmt::Display for Unavailable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Temporary folder, removed when dropped.
#[derive(Debug)]
pub struct Folder(PathBuf);

impl Folder {
    /// Creates an empty folder, owned by the user `owner` if there is one.
    pub fn new(name: &str, owner: Option<&str>) -> Result<Folder, Unavailable> {
        static LAST: AtomicU32 = AtomicU32::new(0);
        let number = LAST.fetch_add(1, Ordering::Relaxed);
        let path = std::env::temp_dir().join(format!("crashpoint-{name}-{}-{number}", std::process::id()));
        let mut install = Command::new("install");
        install.args(["-d", "-m", "700"]);
        if let Some(owner) = owner {
            install.args(["-o", owner, "-g", owner]);
        }
        run_command(install.arg(&path))?;
        Ok(Folder(path))
    }

    pub fn path(&self) -> &Path {
        &self.0
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        // The system's clean-up of temporary files removes the rest.
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

/// Returns a free port below the ephemeral ports: until the server listens, another process could get an ephemeral one.
pub fn free_port() -> Result<u16, Unavailable> {
    const PORTS: std::ops::Range<u16> = 20_000..32_000;
    static NEXT: AtomicU32 = AtomicU32::new(0);
    for _ in PORTS {
        // Concurrent test runs start at different ports.
        let number = std::process::id()
            .wrapping_mul(97)
            .wrapping_add(NEXT.fetch_add(1, Ordering::Relaxed));
        let port = PORTS.start + (number % PORTS.len() as u32) as u16;
        if TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok() {
            return Ok(port);
        }
    }
    Err(Unavailable("no port is free".to_string()))
}

/// Runs a command and returns its output. Errors: it cannot be started or fails; with the last line of its error
/// output.
pub fn run_command(command: &mut Command) -> Result<String, Unavailable> {
    let name = command.get_program().to_string_lossy().into_owned();
    let output = command
        .output()
        .map_err(|error| Unavailable(format!("{name}: {error}")))?;
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    let written = String::from_utf8_lossy(&output.stderr).into_owned();
    let last = written.lines().last().unwrap_or_default();
    Err(Unavailable(format!("{name} failed: {last}")))
}

/// Sends a signal ("INT", "KILL") to one process.
pub fn signal(process: u32, signal: &str) {
    // The process may have ended already.
    let _ = Command::new("kill")
        .args([format!("-{signal}"), process.to_string()])
        .stderr(std::process::Stdio::null())
        .status();
}

/// Waits for a process to end; none after the timeout.
pub fn wait_for_exit(child: &mut Child, timeout: Duration) -> Option<ExitStatus> {
    let start = Instant::now();
    while start.elapsed() < timeout {
        if let Ok(Some(status)) = child.try_wait() {
            return Some(status);
        }
        std::thread::sleep(Duration::from_millis(5));
    }
    None
}

/// True for the superuser. PostgreSQL refuses to run as root.
pub fn is_root() -> bool {
    run_command(Command::new("id").arg("-u")).is_ok_and(|id| id.trim() == "0")
}
