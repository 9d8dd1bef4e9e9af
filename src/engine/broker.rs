//! The message broker: queues with leases (visibility timeout) or connection-bound deliveries, receipt handles,
//! redelivery, delivery limits, dead-letter queues; partitioned queues read by consumer groups; transactions and
//! two-phase commit.
//!
//! One value holds the queues of all brokers of a scenario; the rules are per queue (`QueueSchema`). It schedules
//! nothing: later events (a lease ends, a delayed message is due) are returned, and the kernel puts them on its agenda.
//! Must not depend on databases, services or faults.
//!
//! # Where products differ
//!
//! Each file in `src/catalog/products` has the rules of its product, with their sources. A run has these further ones:
//!
//! - Kafka: a backlog comes partition by partition, beginning with the oldest message. In an outage or a cut, the program still gets the
//!   rest of its last poll. At `exit` and `stop`, the automatic commit covers that whole poll.
//! - Kafka: during a rebalance the group gets nothing. A crashed member holds it up until its session ends, a busy one for at most the poll
//!   timeout. With `parallel`, an `ack` counts also after a rebalance, and a failed pass goes back to its message.
//! - Kafka: in an aborted transaction, `publish`, `ack` and `commit on` are refused until `rollback on` or the next `begin on`. After a
//!   failed `rollback on` the pass has a new producer. Without `starts at`, a group is new only if all its services start later.
//! - RabbitMQ: a receiver without `prefetch` has `basic.qos` 1.
//! - Artemis: a transaction that does not commit returns the acknowledged messages of its pass at once, and the others at its end. A `cut`
//!   does not strike `begin on`.
//! - SQS: only a further receive moves a message to the `dead` queue. On a FIFO queue, a pass that fails gives up the rest of its receive.
//! - Service Bus: a pass loses all its deliveries with its connection, so no `ack` is repeated.

mod accept;
mod at_most_once;
mod batch;
mod connection;
mod context;
mod dead_letters;
mod disorder;
mod event;
mod expiry;
mod fingerprint;
mod invariants;
mod last_attempt;
mod message;
mod overflow;
mod partitions;
mod pinned_groups;
mod queue;
mod ready_messages;
mod receipt;
mod receive;
mod redelivery;
mod transaction;

pub use connection::PendingRequest;
pub use event::{BrokerEvent, RecordChange};
pub use message::Message;
pub use partitions::GroupState;
pub(crate) use partitions::{AutoCommit, MemberRules};
pub use queue::{Delivery, InFlight, Queue};
pub use transaction::{HeldMessage, TransactionOwner};

use crate::base::copy_on_write::CopyOnWrite;
use crate::base::fact::{Fact, Log};
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::settings::Settings;
use crate::model::program::{Program, StaleHandle};
use std::rc::Rc;
use transaction::BrokerTransactions;

/// A consumer: the kernel's task number.
pub type Receiver = u32;

/// All queues of all brokers. A clone costs one reference count per queue.
#[derive(Clone, Debug, PartialEq)]
pub struct Broker {
    queues: Vec<CopyOnWrite<Queue>>,
    transactions: BrokerTransactions,
    settings: Rc<Settings>,
}

/// Result of a request with a receipt handle.
pub type HandleOutcome = Result<(), Failure>;

impl Broker {
    pub fn new(queues: usize) -> Broker {
        Broker {
            queues: (0..queues).map(|_| CopyOnWrite::default()).collect(),
            transactions: BrokerTransactions::default(),
            settings: Rc::default(),
        }
    }

    /// The queues of a program, with its settings.
    pub fn configured(program: &Program) -> Broker {
        Broker {
            settings: Rc::clone(&program.settings),
            ..Broker::new(program.queues.len()).with_default_retention(&program.settings)
        }
    }

    pub fn queue(&self, queue: u16) -> &Queue {
        &self.queues[usize::from(queue)]
    }

    /// All messages that a queue ever accepted, in sequence. A message that the broker moved there, as a dead letter or by a redrive,
    /// is included once, and not if it began there.
    pub fn facts(&self, queue: u16) -> &Log<Fact> {
        &self.queue(queue).accepted
    }
}

fn is_refused(stale: StaleHandle) -> bool {
    matches!(stale, StaleHandle::Refused | StaleHandle::Closes)
}

fn stale_handle() -> Failure {
    Failure {
        class: ErrorClass::Refused,
        detail: Rc::from("the receipt handle is stale: its delivery has ended"),
    }
}

#[cfg(test)]
mod tests;
