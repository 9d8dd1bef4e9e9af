//! Stops and starts the servers, for cells that run alone.

use super::scheduler::Party;
use crate::servers::{Installation, Nats, Postgres, RabbitMq, Unavailable};
use std::sync::{Mutex, MutexGuard, PoisonError};

pub enum BrokerServer {
    RabbitMq(RabbitMq),
    Nats(Nats),
}

/// One database server and one broker.
pub struct ServerControl {
    postgres: Mutex<Postgres>,
    broker: Mutex<BrokerServer>,
}

impl BrokerServer {
    /// Errors: the server is not installed or does not start.
    pub fn start(system: &str, installation: &Installation) -> Result<BrokerServer, Unavailable> {
        match system {
            "rabbitmq" => RabbitMq::start(installation).map(BrokerServer::RabbitMq),
            _ => Nats::start().map(BrokerServer::Nats),
        }
    }

    pub fn port(&self) -> u16 {
        match self {
            BrokerServer::RabbitMq(server) => server.port(),
            BrokerServer::Nats(server) => server.port(),
        }
    }

    /// Only Core NATS needs it.
    pub fn monitoring_port(&self) -> u16 {
        match self {
            BrokerServer::RabbitMq(_) => 0,
            BrokerServer::Nats(server) => server.monitoring_port(),
        }
    }

    pub fn version(&self) -> String {
        match self {
            BrokerServer::RabbitMq(server) => server.version().to_string(),
            BrokerServer::Nats(server) => server.version().to_string(),
        }
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl ServerControl {
    pub fn new(postgres: Postgres, broker: BrokerServer) -> ServerControl {
        ServerControl {
            postgres: Mutex::new(postgres),
            broker: Mutex::new(broker),
        }
    }

    pub fn stop(&self, party: Party) {
        match party {
            Party::Database(_) => locked(&self.postgres).down(),
            Party::Broker(_) => match &mut *locked(&self.broker) {
                BrokerServer::RabbitMq(server) => server.down(),
                BrokerServer::Nats(server) => server.down(),
            },
            Party::Outside(_) | Party::Service(_) => {}
        }
    }

    /// Errors: the server does not start again.
    pub fn start(&self, party: Party) -> Result<(), Unavailable> {
        match party {
            Party::Database(_) => locked(&self.postgres).up(),
            Party::Broker(_) => match &mut *locked(&self.broker) {
                BrokerServer::RabbitMq(server) => server.up(),
                BrokerServer::Nats(server) => server.up(),
            },
            Party::Outside(_) | Party::Service(_) => Ok(()),
        }
    }
}
