//! State of one queue. [`super::Broker`] applies the rules.

use super::partitions::Partitions;
use super::ready_messages::ReadyMessages;
use super::{Message, Receiver};
use crate::base::fact::{Change, Fact, Log, Stamp};
use crate::base::sorting::SharedSort;
use crate::base::value::{Millis, Value};
use rpds::{RedBlackTreeMap, RedBlackTreeSet, Vector};
use std::rc::Rc;

/// The deliveries of a message that do not count towards `attempts`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Uncounted {
    pub count: u32,
    /// The number of the last one among all deliveries of the message.
    pub last: u32,
}

/// A message that a receiver holds.
#[derive(Clone, Debug, PartialEq)]
pub struct InFlight {
    pub delivery: u32,
    pub message: Message,
    pub receiver: Receiver,
    /// None: bound to the receiver's connection.
    pub lease_ends: Option<Millis>,
    /// Deadline of the acknowledgement; then the connection ends.
    pub ack_by: Option<Millis>,
}

/// A delivery and its message. Receipt handles outlive their delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delivery {
    pub message: u32,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Queue {
    /// The run does not wait for its messages to expire. Constant, so it is not part of the fingerprint.
    pub(super) has_default_retention: bool,
    pub(super) accepted: Log<Fact>,
    /// The messages that `dedupe` has dropped although they differ from their original. Each has the number of that original.
    pub(super) unlike_copies: Log<Fact>,
    /// Messages of other queues that were moved here, by their origin: each was accepted once.
    pub(super) moved_here: RedBlackTreeMap<(u16, u32), ()>,
    pub(super) ready: ReadyMessages,
    pub(super) in_flight: RedBlackTreeMap<u32, InFlight>,
    delayed: RedBlackTreeMap<u32, (Millis, Message)>,
    /// Acknowledged by prepared transactions that are not yet decided.
    pub(super) in_doubt: RedBlackTreeMap<u32, Message>,
    /// Exhausted messages, if the queue keeps them.
    pub(super) dead: RedBlackTreeMap<u32, Message>,
    /// In the order of waiting.
    pub(super) receivers: Vector<Receiver>,
    /// All deliveries so far; a delivery's number is its position, from 1.
    deliveries: Log<Delivery>,
    messages: u32,
    /// Number of messages that have left for good, and of copies made. Only the invariants read them.
    pub(super) gone: u32,
    pub(super) copies: u32,
    /// Last stored message of each id, and its time; only with a deduplication rule.
    pub(super) known_ids: RedBlackTreeMap<Value, (u32, Millis)>,
    /// Deliveries of each message that do not count towards `attempts`.
    pub(super) uncounted: RedBlackTreeMap<u32, Uncounted>,
    /// The messages that were published here, and are not persistent.
    pub(super) transient: RedBlackTreeSet<u32>,
    /// Messages that let the next one pass.
    pub(super) yielding: RedBlackTreeMap<u32, ()>,
    /// The receiver of each message group, if the queue pins groups.
    pub(super) group_owners: RedBlackTreeMap<Value, Receiver>,
    /// Holds the messages of a partitioned queue, instead of `ready`.
    pub(super) partitions: Option<Rc<Partitions>>,
}

impl Default for Queue {
    fn default() -> Self {
        Queue {
            has_default_retention: false,
            accepted: Log::new(),
            unlike_copies: Log::new(),
            moved_here: RedBlackTreeMap::new(),
            ready: ReadyMessages::default(),
            in_flight: RedBlackTreeMap::new(),
            delayed: RedBlackTreeMap::new(),
            in_doubt: RedBlackTreeMap::new(),
            dead: RedBlackTreeMap::new(),
            receivers: Vector::new(),
            deliveries: Log::new(),
            messages: 0,
            gone: 0,
            copies: 0,
            known_ids: RedBlackTreeMap::new(),
            uncounted: RedBlackTreeMap::new(),
            transient: RedBlackTreeSet::new(),
            yielding: RedBlackTreeMap::new(),
            group_owners: RedBlackTreeMap::new(),
            partitions: None,
        }
    }
}

impl Queue {
    /// Each message that `dedupe` has dropped although it differs from its original, with that original.
    pub(crate) fn unlike_copies(&self) -> impl Iterator<Item = (&Fact, &Fact)> {
        let copies = self.unlike_copies.iter();
        copies.filter_map(|copy| Some((copy, self.acceptance_of(copy.identity)?)))
    }

    pub(super) fn acceptance_of(&self, message: u64) -> Option<&Fact> {
        let position = self.accepted.partition_point(|fact| fact.identity < message);
        self.accepted.get(position).filter(|fact| fact.identity == message)
    }

    /// Messages that wait for a receiver, in order of delivery.
    pub fn ready(&self) -> impl Iterator<Item = &Message> {
        let held = |message: &&Message| {
            self.in_flight
                .values()
                .any(|held| held.message.number == message.number)
        };
        let logs = self.partitions.iter().flat_map(|partitions| partitions.waiting());
        self.ready.iter().chain(logs.filter(move |message| !held(message)))
    }

    /// True if a message of a log lies behind the committed offset of some group.
    pub(crate) fn is_unacknowledged(&self, message: u32) -> bool {
        let mut waiting = self.partitions.iter().flat_map(|partitions| partitions.waiting());
        waiting.any(|own| own.number == message)
    }

    /// Messages held by receivers, in the sequence of delivery.
    pub fn in_flight(&self) -> impl Iterator<Item = &InFlight> {
        self.in_flight.values()
    }

    /// A delivery while it is in flight.
    pub fn held(&self, delivery: u32) -> Option<&InFlight> {
        self.in_flight.get(&delivery)
    }

    /// Messages that become ready later, with the time.
    pub fn delayed(&self) -> impl Iterator<Item = &(Millis, Message)> {
        self.delayed.values()
    }

    /// Messages whose lease or delay has ended by `now`, the oldest first, each with its delivery if it is in flight.
    pub fn elapsed(&self, now: Millis) -> Vec<(u32, Option<u32>)> {
        let ended = |held: &&InFlight| held.lease_ends.is_some_and(|at| at <= now);
        let leases = self.in_flight.values().filter(ended);
        let leases = leases.map(|held| (held.message.number, Some(held.delivery)));
        let delays = self.delayed.values().filter(|(due, _)| *due <= now);
        let mut over: Vec<_> = leases
            .chain(delays.map(|(_, message)| (message.number, None)))
            .collect();
        over.sort_shared();
        over
    }

    /// Exhausted messages that the queue keeps and never delivers again.
    pub fn dead(&self) -> impl Iterator<Item = &Message> {
        self.dead.values()
    }

    /// All messages of the queue except its own dead letters: ready, in flight, delayed, acknowledged by a prepared
    /// transaction. For a partitioned queue, the messages that some group has not acknowledged.
    pub fn present(&self) -> impl Iterator<Item = &Message> {
        // A partitioned queue keeps messages in flight in its log.
        let held = self.in_flight.values().filter(|_| self.partitions.is_none());
        let held = held.map(|held| &held.message);
        let logs = self.partitions.iter().flat_map(|partitions| partitions.waiting());
        let delayed = self.delayed.values().map(|(_, message)| message);
        let line = self.ready.iter().chain(logs);
        line.chain(held).chain(delayed).chain(self.in_doubt.values())
    }

    pub(crate) fn has_transient(&self) -> bool {
        !self.transient.is_empty()
    }

    /// True unless this delivery of a message has been taken out of the count.
    pub(crate) fn has_counted(&self, message: u32, delivery: u32) -> bool {
        self.uncounted
            .get(&message)
            .is_none_or(|uncounted| uncounted.last != delivery)
    }

    pub(crate) fn is_transient(&self, message: u32) -> bool {
        self.transient.contains(&message)
    }

    /// The message of each delivery so far.
    pub(super) fn delivered_messages(&self) -> impl Iterator<Item = u32> {
        self.deliveries.iter().map(|delivery| delivery.message)
    }

    pub(super) fn delivery_count(&self) -> u32 {
        // Deliveries have 32-bit numbers.
        self.deliveries.len() as u32
    }

    /// Number of messages accepted or moved here so far.
    pub(super) fn accepted_count(&self) -> u32 {
        self.messages
    }

    /// Number of messages: ready, in flight, delayed, in doubt.
    pub fn message_count(&self) -> usize {
        match &self.partitions {
            Some(partitions) => partitions.waiting().count(),
            None => self.ready.len() + self.in_flight.size() + self.delayed.size() + self.in_doubt.size(),
        }
    }

    /// True for a ready message that waits for an earlier message of its group.
    pub fn is_held_back(&self, message: u32) -> bool {
        self.ready.is_held_back(message)
    }

    /// True while the message is ready, in flight, delayed or in doubt.
    pub fn has(&self, message: u32) -> bool {
        let in_flight = |queue: &Queue| queue.in_flight.values().any(|held| held.message.number == message);
        let mut logs = self.partitions.iter().flat_map(|partitions| partitions.waiting());
        self.ready.get(message).is_some()
            || self.delayed.contains_key(&message)
            || self.in_doubt.contains_key(&message)
            || in_flight(self)
            || logs.any(|waiting| waiting.number == message)
    }

    /// True if a timer alone can still change this queue.
    pub(super) fn waits_for_time(&self) -> bool {
        let in_flight = self.in_flight.values().any(|held| held.ack_by.is_some());
        in_flight || !self.has_default_retention && self.present().any(|message| message.expires_at.is_some())
    }

    /// A message that an undecided prepared transaction has acknowledged.
    pub fn in_doubt(&self, message: u32) -> Option<&Message> {
        self.in_doubt.get(&message)
    }

    /// The message of a current or past delivery.
    pub fn message_of(&self, delivery: u32) -> Option<u32> {
        let index = usize::try_from(delivery.checked_sub(1)?).ok()?;
        self.deliveries.get(index).map(|delivery| delivery.message)
    }

    pub(super) fn next_message(&mut self) -> u32 {
        self.messages += 1;
        self.messages
    }

    /// True if a message of another queue was ever moved here.
    pub(crate) fn has_taken_foreign(&self) -> bool {
        !self.moved_here.is_empty()
    }

    /// Records the fact that a message of another queue was moved here, as `place`. One that returns is known already.
    pub(super) fn accept_moved(&mut self, message: &Message, place: (u16, u32), stamp: Stamp) {
        if message.origin.0 == place.0 || self.moved_here.contains_key(&message.origin) {
            return;
        }
        self.moved_here.insert_mut(message.origin, ());
        self.accepted.push(Fact {
            identity: u64::from(place.1),
            change: Change::Insert,
            row: message.row.clone(),
            stamp,
            commit: 0,
        });
    }

    pub(super) fn delay(&mut self, message: Message, due: Millis) {
        self.delayed.insert_mut(message.number, (due, message));
    }

    pub(super) fn take_delayed(&mut self, message: u32) -> Option<(Millis, Message)> {
        let taken = self.delayed.get(&message).cloned()?;
        self.delayed.remove_mut(&message);
        Some(taken)
    }

    pub(super) fn deliver(
        &mut self,
        mut message: Message,
        receiver: Receiver,
        lease_ends: Option<Millis>,
        ack_by: Option<Millis>,
    ) -> u32 {
        message.deliveries += 1;
        self.deliveries.push(Delivery {
            message: message.number,
        });
        let delivery = self.delivery_count();
        self.in_flight.insert_mut(
            delivery,
            InFlight {
                delivery,
                message,
                receiver,
                lease_ends,
                ack_by,
            },
        );
        delivery
    }

    pub(super) fn take_in_flight(&mut self, delivery: u32) -> Option<InFlight> {
        let held = self.in_flight.get(&delivery).cloned()?;
        self.in_flight.remove_mut(&delivery);
        Some(held)
    }

    /// Ends a delivery whose message does not return. A log keeps the message all the same.
    pub(super) fn settle(&mut self, delivery: u32) -> Option<InFlight> {
        let held = self.take_in_flight(delivery)?;
        self.gone += u32::from(self.partitions.is_none());
        Some(held)
    }

    /// Moves the end of a lease; true if it is earlier now. A delivery without a lease stays bound to its connection.
    pub(super) fn move_lease_end(&mut self, delivery: u32, at: Millis) -> bool {
        let lease_ends = self
            .in_flight
            .get_mut(&delivery)
            .and_then(|held| held.lease_ends.as_mut());
        lease_ends.is_some_and(|end| at < std::mem::replace(end, at))
    }

    /// The delivery in flight that has the message of an earlier one.
    pub(super) fn successor_of(&self, delivery: u32) -> Option<u32> {
        let number = self.message_of(delivery)?;
        let held = self.in_flight.values().find(|held| held.message.number == number)?;
        Some(held.delivery)
    }

    /// A stale handle takes its message back, even from another receiver, unless the message's group blocks it.
    pub(super) fn steal(&mut self, delivery: u32, lease_ends: Millis) -> bool {
        let Some(number) = self.message_of(delivery) else {
            return false;
        };
        if let Some(message) = self.ready.take(number) {
            let receiver = Receiver::MAX;
            self.in_flight.insert_mut(
                delivery,
                InFlight {
                    delivery,
                    message,
                    receiver,
                    lease_ends: Some(lease_ends),
                    ack_by: None,
                },
            );
            true
        } else if let Some(held) = self
            .in_flight
            .values()
            .find(|held| held.message.number == number)
            .cloned()
        {
            self.in_flight.remove_mut(&held.delivery);
            self.in_flight.insert_mut(
                delivery,
                InFlight {
                    delivery,
                    lease_ends: Some(lease_ends),
                    ..held
                },
            );
            true
        } else {
            false
        }
    }

    /// Deletes a message that is ready, in flight or delayed.
    pub(super) fn delete(&mut self, number: u32) {
        if self.ready.remove(number).is_some() {
            self.gone += 1;
            return;
        }
        let held = self.in_flight.values().find(|held| held.message.number == number);
        let taken = match held.map(|held| held.delivery) {
            Some(delivery) => self.take_in_flight(delivery).map(|held| held.message),
            None => self.take_delayed(number).map(|(_, message)| message),
        };
        if let Some(message) = &taken {
            self.ready.release_group(message);
            self.gone += 1;
        }
    }

    /// Changes the logs and the rest of the queue together. None without partitions.
    pub(super) fn with_partitions<T>(&mut self, change: impl FnOnce(&mut Queue, &mut Partitions) -> T) -> Option<T> {
        let mut partitions = self.partitions.take()?;
        let done = change(self, Rc::make_mut(&mut partitions));
        self.partitions = Some(partitions);
        Some(done)
    }

    pub(super) fn has_in_flight(&self, receiver: Receiver) -> bool {
        self.in_flight.values().any(|held| held.receiver == receiver)
    }

    pub(super) fn clear(&mut self) {
        self.gone += match &self.partitions {
            Some(partitions) => partitions.message_count(),
            // Messages have 32-bit numbers.
            None => (self.message_count() - self.in_doubt.size()) as u32,
        };
        self.ready = ReadyMessages::default();
        self.in_flight = RedBlackTreeMap::new();
        self.delayed = RedBlackTreeMap::new();
        self.known_ids = RedBlackTreeMap::new();
        if let Some(partitions) = &mut self.partitions {
            Rc::make_mut(partitions).clear();
        }
    }
}
