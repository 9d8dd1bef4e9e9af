//! The servers of a run, and the broker of one cell.

use super::super::admin_session;
use super::super::systems::server_of;
use super::jvm::Jvm;
use crate::servers::{Folder, Installation, Postgres, RabbitMq, free_port};
use serde::Deserialize;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use tokio::runtime::Runtime;

/// A broker inside the Java process of the servers.
pub struct Broker {
    jvm: Arc<Jvm>,
    name: String,
    pub port: u16,
    _folder: Folder,
}

impl Broker {
    /// Creates a broker that does not run yet, or takes the one that listens on the port `running`.
    pub async fn new(jvm: &Arc<Jvm>, system: &str, running: Option<u16>) -> Result<Broker, String> {
        let folder = Folder::new(system, None).map_err(|reason| reason.0)?;
        let port = || free_port().map_err(|reason| reason.0);
        let (port, controller) = (running.map_or_else(port, Ok)?, port()?);
        let place = json!({ "folder": folder.path(), "port": port, "controllerPort": controller });
        let broker = Broker {
            jvm: Arc::clone(jvm),
            name: format!("broker on {port}"),
            port,
            _folder: folder,
        };
        broker.call(&format!("{system}-broker"), place).await?;
        Ok(broker)
    }

    pub async fn call(&self, action: &str, with: Json) -> Result<Json, String> {
        let answer = self.jvm.call(&self.name, action, with).await;
        answer.map_err(|thrown| format!("{action}: {}", thrown.detail))
    }
}

/// Version of a broker, and the defaults of it and its client library.
#[derive(Deserialize)]
pub struct Description {
    pub version: String,
    pub defaults: BTreeMap<String, Option<String>>,
}

/// Fields are dropped in this order: the Java processes end before the broker's folder is removed.
pub struct LiveServers {
    /// Holds the clients of all processes that are never frozen.
    pub clients: Arc<Jvm>,
    pub brokers: Arc<Jvm>,
    /// Serves the cells of RabbitMQ, and those of Kafka that do not stop their broker.
    pub shared: Arc<Broker>,
    pub description: Description,
    pub postgres: Postgres,
    _rabbitmq: Option<RabbitMq>,
    pub runtime: Runtime,
    pub trace: bool,
}

impl LiveServers {
    /// Errors: a server is not installed, or does not start.
    pub fn start(system: &str, installation: &Installation, trace: bool) -> Result<LiveServers, String> {
        let mut builder = tokio::runtime::Builder::new_multi_thread();
        let runtime = builder.worker_threads(1).enable_all().build();
        let runtime = runtime.map_err(|error| error.to_string())?;
        let brokers = Arc::new(Jvm::start(trace)?);
        let postgres = Postgres::start(installation).map_err(|reason| reason.0)?;
        let rabbitmq = (server_of(system) == "rabbitmq").then(|| RabbitMq::start(installation));
        let rabbitmq = rabbitmq.transpose().map_err(|reason| reason.0)?;
        let (shared, description) = runtime.block_on(async {
            let session = admin_session::connect(postgres.port()).await;
            let session = session.map_err(|error| error.to_string())?;
            let created = session.batch_execute(admin_session::SHARED).await;
            created.map_err(|error| error.to_string())?;
            let shared = Broker::new(&brokers, system, rabbitmq.as_ref().map(RabbitMq::port)).await?;
            shared.call("start", Json::Null).await?;
            let description = shared.call("describe", Json::Null).await?;
            let description = serde_json::from_value(description).map_err(|error| error.to_string())?;
            Ok::<_, String>((Arc::new(shared), description))
        })?;
        Ok(LiveServers {
            clients: Arc::new(Jvm::start(trace)?),
            brokers,
            shared,
            description,
            postgres,
            _rabbitmq: rabbitmq,
            runtime,
            trace,
        })
    }

    pub fn version(&self) -> String {
        format!(
            "{} with PostgreSQL {}",
            self.description.version,
            self.postgres.version()
        )
    }
}
