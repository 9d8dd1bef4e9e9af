//! A connection of a client library, and the rule for its replacement.
//!
//! A pass keeps a connection that has ended while it has a transaction or a lock there, so it gets the library's errors. Only otherwise
//! does it get a new one, as from a pool.

use super::core_nats::CoreNats;
use super::jetstream::Jetstream;
use super::postgres::Postgres;
use super::rabbitmq::Rabbit;
use std::rc::Rc;

#[derive(Clone)]
pub enum Connection {
    Postgres(Rc<Postgres>),
    Rabbit(Rc<Rabbit>),
    Jetstream(Rc<Jetstream>),
    CoreNats(Rc<CoreNats>),
}

impl Connection {
    pub fn is_closed(&self) -> bool {
        match self {
            Connection::Postgres(postgres) => postgres.is_closed(),
            Connection::Rabbit(rabbit) => rabbit.is_closed(),
            Connection::Jetstream(jetstream) => jetstream.is_closed(),
            Connection::CoreNats(nats) => nats.is_closed(),
        }
    }

    /// `begins`: the request starts a new transaction, and thereby gives up an old one.
    pub fn is_replaceable(&self, begins: bool) -> bool {
        match self {
            Connection::Postgres(postgres) => postgres.is_replaceable(begins),
            Connection::Rabbit(rabbit) => rabbit.is_closed() && (begins || !rabbit.is_in_transaction()),
            Connection::Jetstream(_) | Connection::CoreNats(_) => self.is_closed(),
        }
    }

    /// Closes the connection after a timeout. False if it holds nothing, and is closed by being dropped.
    pub async fn close(&self) -> bool {
        match self {
            Connection::Postgres(postgres) => postgres.close().await,
            Connection::Rabbit(rabbit) => rabbit.close().await,
            Connection::Jetstream(_) | Connection::CoreNats(_) => return false,
        }
        true
    }
}
