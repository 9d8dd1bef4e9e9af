//! RabbitMQ: one node on loopback, with its own port mapper, cookie and folders.

use super::{Folder, Installation, Unavailable, WAIT_MAX, free_port, signal, wait_for_exit};
use std::fs::File;
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

/// A running node with the user `guest`.
#[derive(Debug)]
pub struct RabbitMq {
    server: Option<Child>,
    installation: Installation,
    mapper: Child,
    mapper_port: u16,
    folder: Folder,
    port: u16,
    version: String,
}

impl RabbitMq {
    /// Starts a node, which takes some seconds. Errors: it is not installed, or does not start.
    pub fn start(installation: &Installation) -> Result<RabbitMq, Unavailable> {
        let script = installation.rabbitmq_server();
        let Some(version) = installation.rabbitmq_version().filter(|_| script.exists()) else {
            return Err(Unavailable(format!(
                "RabbitMQ is not installed: no {}",
                script.display()
            )));
        };
        let folder = Folder::new("rabbitmq", None)?;
        let (port, mapper_port) = (free_port()?, free_port()?);
        // Otherwise the node would start Erlang's port mapper, which listens on all interfaces and keeps running.
        let mapper = Command::new("epmd")
            .env("PATH", installation.erlang_path())
            .args(["-address", "127.0.0.1", "-port", &mapper_port.to_string()])
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .map_err(|error| Unavailable(format!("epmd: {error}")))?;
        let mut node = RabbitMq {
            server: None,
            installation: installation.clone(),
            mapper,
            mapper_port,
            folder,
            port,
            version,
        };
        node.up()?;
        Ok(node)
    }

    /// Starts the node again after [`RabbitMq::down`], on the same port with the same data.
    pub fn up(&mut self) -> Result<(), Unavailable> {
        let folder = self.folder.path();
        let problem = |error: std::io::Error| Unavailable(format!("rabbitmq: {error}"));
        std::fs::write(folder.join("plugins"), "[].").map_err(problem)?;
        // Little memory or disk space must not block publishers.
        let settings =
            "vm_memory_high_watermark.relative = 0.9\ndisk_free_limit.absolute = 1MB\nlog.file.level = error\n";
        std::fs::write(folder.join("rabbitmq.conf"), settings).map_err(problem)?;
        let log = File::create(folder.join("log")).map_err(problem)?;
        let server = Command::new(self.installation.rabbitmq_server())
            .current_dir(folder)
            .env("PATH", self.installation.erlang_path())
            .env("HOME", folder)
            .env("RABBITMQ_NODENAME", format!("crashpoint{}@localhost", self.port))
            .env("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1")
            .env("RABBITMQ_NODE_PORT", self.port.to_string())
            .env("RABBITMQ_DIST_PORT", free_port()?.to_string())
            .env("RABBITMQ_MNESIA_BASE", folder.join("data"))
            .env("RABBITMQ_LOG_BASE", folder.join("logs"))
            .env("RABBITMQ_CONF_ENV_FILE", "/dev/null")
            .env("RABBITMQ_ENABLED_PLUGINS_FILE", folder.join("plugins"))
            .env("RABBITMQ_CONFIG_FILE", folder.join("rabbitmq.conf"))
            .env(
                "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
                "-kernel inet_dist_use_interface {127,0,0,1}",
            )
            .env("ERL_EPMD_ADDRESS", "127.0.0.1")
            .env("ERL_EPMD_PORT", self.mapper_port.to_string())
            .stdin(Stdio::null())
            .stdout(log.try_clone().map_err(problem)?)
            .stderr(log)
            .spawn()
            .map_err(problem)?;
        self.server = Some(server);
        let start = Instant::now();
        while start.elapsed() < WAIT_MAX {
            if TcpStream::connect(("127.0.0.1", self.port)).is_ok() {
                return Ok(());
            }
            if let Some(Ok(Some(status))) = self.server.as_mut().map(Child::try_wait) {
                let log = std::fs::read_to_string(self.folder.path().join("log")).unwrap_or_default();
                let last = log.lines().last().unwrap_or_default();
                return Err(Unavailable(format!("rabbitmq-server ended with {status}: {last}")));
            }
            std::thread::sleep(Duration::from_millis(50));
        }
        Err(Unavailable("rabbitmq-server was not ready in time".to_string()))
    }

    /// The port on 127.0.0.1.
    pub fn port(&self) -> u16 {
        self.port
    }

    /// "3.10.8".
    pub fn version(&self) -> &str {
        &self.version
    }
}

/// Child processes, recursively: the start script is the parent of the node.
fn descendants(process: u32) -> Vec<u32> {
    let path = format!("/proc/{process}/task/{process}/children");
    let children = std::fs::read_to_string(path).unwrap_or_default();
    let own = children.split_whitespace().filter_map(|id| id.parse().ok());
    own.flat_map(|id| std::iter::once(id).chain(descendants(id))).collect()
}

impl RabbitMq {
    /// Stops the node; durable queues and persistent messages stay.
    pub fn down(&mut self) {
        if let Some(mut server) = self.server.take() {
            let all = descendants(server.id());
            for process in &all {
                signal(*process, "TERM");
            }
            signal(server.id(), "TERM");
            if wait_for_exit(&mut server, WAIT_MAX).is_none() {
                let _ = server.kill();
                let _ = server.wait();
            }
            // Helper processes of the node may still run.
            for process in all {
                signal(process, "KILL");
            }
        }
    }
}

impl Drop for RabbitMq {
    fn drop(&mut self) {
        self.down();
        let _ = self.mapper.kill();
        let _ = self.mapper.wait();
    }
}
