//! Queues of a cell on the real broker.

mod core_nats;
mod jetstream;
mod rabbitmq;

pub use core_nats::{CoreNats, subjects};
pub use jetstream::Jetstream;
pub use rabbitmq::Rabbit;

use super::protocol::decode;
use crashpoint::base::value::{Name, Row, Value};
use crashpoint::model::program::{Destination, Program};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::{Duration, Instant};

pub type BrokerError = Box<dyn std::error::Error + Send + Sync>;

/// A message stored by the broker.
#[derive(Clone, Debug, PartialEq)]
pub struct StoredMessage {
    pub publication: u32,
    pub row: Row,
    pub redelivered: bool,
}

/// Longer than any cell: a lease or delay that never expires by the server's clock.
pub const NEVER: Duration = Duration::from_secs(3_600);

/// A message id whose deduplication window is over.
pub struct ExpiredId<'i> {
    pub id: &'i str,
    /// Real time at which it was accepted.
    pub since: Instant,
}

/// Queues of one cell. All brokers of a scenario share one server; queue names are unique.
pub enum Queues {
    Rabbit(Rabbit),
    Jetstream(Jetstream),
    CoreNats(CoreNats),
}

impl Queues {
    /// Returns the messages accepted since the last call, in order.
    pub fn accepted(&mut self, queue: u16) -> Result<Vec<StoredMessage>, BrokerError> {
        match self {
            Queues::Rabbit(rabbit) => rabbit.accepted(queue),
            Queues::Jetstream(jetstream) => jetstream.accepted(queue),
            Queues::CoreNats(nats) => nats.accepted(queue),
        }
    }

    /// Number of ready messages; none if the broker does not report it.
    pub fn ready(&self, queue: u16) -> Option<u32> {
        match self {
            Queues::Rabbit(rabbit) => rabbit.ready(queue),
            Queues::Jetstream(_) | Queues::CoreNats(_) => None,
        }
    }

    /// Number of receivers that listen to a queue; none if the broker does not need listeners.
    pub fn listeners(&self, queue: u16) -> Result<Option<usize>, BrokerError> {
        match self {
            Queues::Rabbit(_) | Queues::Jetstream(_) => Ok(None),
            Queues::CoreNats(nats) => nats.listeners(queue).map(Some),
        }
    }

    /// Remaining messages, after all processes have ended.
    pub fn remaining(&mut self, queue: u16) -> Result<Vec<StoredMessage>, BrokerError> {
        match self {
            Queues::Rabbit(rabbit) => rabbit.remaining(queue),
            Queues::Jetstream(jetstream) => jetstream.remaining(queue),
            Queues::CoreNats(_) => Ok(Vec::new()),
        }
    }

    /// Connects again after a restart of the server.
    pub fn reconnect(&mut self, port: u16) -> Result<(), BrokerError> {
        match self {
            Queues::Rabbit(rabbit) => rabbit.reconnect(port),
            Queues::Jetstream(jetstream) => jetstream.reconnect(),
            Queues::CoreNats(nats) => nats.reconnect(port),
        }
    }

    /// See [`Jetstream::expire_leases`].
    pub fn expire_leases(&self, over: &[String], running: &[String]) -> Result<(), BrokerError> {
        match self {
            Queues::Rabbit(_) | Queues::CoreNats(_) => Ok(()),
            Queues::Jetstream(jetstream) => jetstream.expire_leases(over, running),
        }
    }

    /// See [`Jetstream::expire_ids`].
    pub fn expire_ids(&self, to: Destination, expired: &ExpiredId<'_>, kept: &[&str]) -> Result<bool, BrokerError> {
        match self {
            Queues::Rabbit(_) | Queues::CoreNats(_) => Ok(true),
            Queues::Jetstream(jetstream) => jetstream.expire_ids(to, expired, kept),
        }
    }

    pub fn clear(&mut self) {
        match self {
            Queues::Rabbit(rabbit) => rabbit.clear(),
            Queues::Jetstream(jetstream) => jetstream.clear(),
            // Nothing is stored.
            Queues::CoreNats(_) => {}
        }
    }
}

/// True if the queue has a capacity and refuses messages at it. To drop the oldest is the default of both servers, and is not set.
pub fn refuses_when_full(program: &Program, queue: u16) -> bool {
    program.queues[usize::from(queue)].rules.capacity.is_some() && !program.settings.queue(queue).drops_oldest
}

/// Builds a message's row from its fields.
pub fn row_of(program: &Program, queue: u16, fields: &BTreeMap<String, Json>) -> Row {
    let names: Rc<[Name]> = program.queues[usize::from(queue)].fields.clone();
    let values = names.iter().map(|name| fields.get(&**name).map_or(Value::Null, decode));
    Row::new(Rc::clone(&names), values.collect())
}

/// Message id for the broker's deduplication.
pub fn id_of(row: &Row) -> Option<String> {
    match row.get("id") {
        None | Some(Value::Null) => None,
        Some(id) => Some(id.to_string()),
    }
}
