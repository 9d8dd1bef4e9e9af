//! Queues and topics, with the rules that the broker follows.

use crate::base::value::{Millis, Name};
use std::rc::Rc;

/// A queue and its rules.
#[derive(Clone, Debug, PartialEq)]
pub struct QueueSchema {
    pub name: Name,
    /// Index into the brokers.
    pub broker: u16,
    pub rules: QueueRules,
    pub exhausted: Exhausted,
    /// The consumer groups that the text names, in its sequence; a group's number is its index. Empty without partitions.
    pub groups: Rc<[Name]>,
    /// Every field that any `publish` of the text gives this queue's messages; `id`, `key` and `body` first.
    pub fields: Rc<[Name]>,
}

impl QueueSchema {
    /// A queue for which the text states no rules: connection-bound, without limits.
    pub fn plain(name: Name, broker: u16) -> QueueSchema {
        QueueSchema {
            name,
            broker,
            rules: QueueRules::default(),
            exhausted: Exhausted::Keep,
            groups: Rc::from([]),
            fields: ["id", "key", "body"].map(Name::from).into(),
        }
    }

    /// True if a message moves to a dead-letter queue after its last delivery.
    pub(crate) fn has_dead_letter_queue(&self) -> bool {
        match self.exhausted {
            Exhausted::Dead(_) => true,
            Exhausted::Keep => self.rules.own_dead_letters,
            Exhausted::Drop => false,
        }
    }

    /// The dead-letter queue for expired messages. None: they are dropped.
    pub fn expired_to(&self) -> Option<u16> {
        match self.exhausted {
            Exhausted::Dead(dead) if !self.rules.drops_expired => Some(dead),
            _ => None,
        }
    }
}

/// Rules of a queue: stated by a text, set by a product, followed by the broker.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct QueueRules {
    /// A delivery returns to the queue after this time. None: when its connection ends.
    pub lease: Option<Millis>,
    /// Deliveries before a message is exhausted. None: no limit.
    pub attempts: Option<u32>,
    /// Read by [`QueueRules::stale_handle`].
    pub stale: Option<StaleHandle>,
    /// Redelivered messages come before new ones, in the sequence in which they returned; of those that returned at the same
    /// instant, the oldest first. Else a message returns to its old place.
    pub redelivered_first: bool,
    /// Messages are lost when the broker crashes.
    pub volatile: bool,
    /// At-most-once delivery: a message goes to one receiver that listens at this moment, or to none. It is not stored, and there is
    /// no redelivery.
    pub at_most_once: bool,
    /// Among messages with the same `key` one is in flight at a time, the oldest first. Null belongs to no group.
    pub grouped: bool,
    /// A message with a known `id` is confirmed and not stored. Null is never known.
    pub dedupe: Option<Dedupe>,
    /// A publish is refused while this number of messages is ready, delayed or in flight.
    pub capacity: Option<u32>,
    /// The capacity counts ready messages only.
    pub capacity_of_ready: bool,
    /// A message leaves the queue after this time, unless it is in flight.
    pub expires: Option<Millis>,
    /// The queue has a dead-letter queue of its own, for exhausted messages that its text sends nowhere else.
    pub own_dead_letters: bool,
    /// Expired messages are dropped, also if there is a dead-letter queue.
    pub drops_expired: bool,
    /// A connection-bound delivery that is not acknowledged for this time ends its connection.
    pub ack_timeout: Option<Millis>,
    /// Number of partitions of an append-only log that consumer groups read. None: messages are deleted when acknowledged.
    pub partitions: Option<u32>,
    /// A member of a consumer group leaves it this time after its connection broke. None: its leases decide.
    pub session: Option<Millis>,
}

impl QueueRules {
    /// True for a queue that keeps single messages until they are acknowledged. A log and a subject without storage do not.
    pub(crate) fn stores_messages(&self) -> bool {
        self.partitions.is_none() && !self.at_most_once
    }

    /// Effect of an ack, nack or extension with the handle of an ended delivery.
    pub fn stale_handle(&self) -> StaleHandle {
        self.stale.unwrap_or_default()
    }
}

/// Deduplication window: the time for which a queue remembers the ids of accepted messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dedupe {
    /// For this time after the first message, even if that has left the queue.
    Within(Millis),
    /// While the first message is ready, delayed or in flight.
    WhileQueued,
    /// The ids of this number of latest messages.
    Last(u32),
}

/// Effect of the last allowed delivery on a message that is not acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exhausted<Queue = u16> {
    /// Moves to this dead-letter queue (index into the program's queues).
    Dead(Queue),
    Drop,
    /// Stays in the queue and is not delivered again.
    Keep,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StaleHandle {
    #[default]
    Refused,
    Accepted,
    /// Confirmed without effect.
    Ignored,
    Steals,
    /// Refused, and the client's connection is closed.
    Closes,
}

/// A topic copies each message to its queues; without queues a message is unroutable.
#[derive(Clone, Debug, PartialEq)]
pub struct Topic {
    pub name: Name,
    pub broker: u16,
    pub queues: Vec<u16>,
    pub unroutable: Unroutable,
}

/// Answer to a publisher whose message no queue takes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Unroutable {
    #[default]
    Refused,
    /// Confirmed, and the message is dropped.
    Confirmed,
}
