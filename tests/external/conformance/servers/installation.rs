//! Places of the server programs: Debian's packages, or an environment of conda-forge.

use std::path::{Path, PathBuf};

/// Source of PostgreSQL and RabbitMQ. NATS always comes from Debian.
#[derive(Clone, Debug, PartialEq)]
pub enum Installation {
    Debian,
    /// Folder of an environment with the packages `postgresql` and `rabbitmq-server`.
    Conda(PathBuf),
}

impl Installation {
    /// Errors: the folder does not exist.
    pub fn in_folder(folder: &str) -> Result<Installation, String> {
        // The servers run in folders of their own, so the path must be absolute.
        std::fs::canonicalize(folder)
            .map(Installation::Conda)
            .map_err(|error| format!("{folder}: {error}; `make conformance-current` installs the servers"))
    }

    /// Folder of `postgres` and `initdb`.
    pub fn postgres_programs(&self) -> PathBuf {
        match self {
            Installation::Debian => PathBuf::from("/usr/lib/postgresql/15/bin"),
            Installation::Conda(folder) => folder.join("bin"),
        }
    }

    /// RabbitMQ's start script, without the wrapper that changes user or folder.
    pub fn rabbitmq_server(&self) -> PathBuf {
        match self {
            Installation::Debian => PathBuf::from("/usr/lib/rabbitmq/bin/rabbitmq-server"),
            Installation::Conda(folder) => folder.join("lib/rabbitmq/sbin/rabbitmq-server"),
        }
    }

    /// Search path that begins with the Erlang of this RabbitMQ.
    pub fn erlang_path(&self) -> String {
        let usual = std::env::var("PATH").unwrap_or_default();
        match self {
            Installation::Debian => usual,
            Installation::Conda(folder) => format!("{}:{usual}", folder.join("bin").display()),
        }
    }

    /// RabbitMQ's version, from the name of a folder: the server itself reports it only over a connection.
    pub fn rabbitmq_version(&self) -> Option<String> {
        match self {
            Installation::Debian => suffix_in(Path::new("/usr/lib/rabbitmq/lib"), "rabbitmq_server-"),
            Installation::Conda(folder) => suffix_in(&folder.join("lib/rabbitmq/plugins"), "rabbit-"),
        }
    }

    /// Target of `make` that runs the tests with these servers.
    pub fn make_target(&self) -> &'static str {
        match self {
            Installation::Debian => "conformance",
            Installation::Conda(_) => "conformance-current",
        }
    }
}

/// Rest of the name of the entry that begins with `prefix`.
fn suffix_in(folder: &Path, prefix: &str) -> Option<String> {
    let mut entries = std::fs::read_dir(folder).ok()?.flatten();
    entries.find_map(|entry| Some(entry.file_name().to_str()?.strip_prefix(prefix)?.to_string()))
}
