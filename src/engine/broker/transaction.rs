//! Transactions on a broker: publishes and acknowledgements that take effect together.
//!
//! A transaction belongs to one receiver at one broker and ends with its connection, unless it is prepared or durable.

use super::context::Context;
use super::{Broker, BrokerEvent, HandleOutcome, Receiver, is_refused, stale_handle};
use crate::base::fact::Stamp;
use crate::base::fingerprint::Fingerprint;
use crate::base::value::{Millis, Name, Row};
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{InstanceId, QueueSchema};
use rpds::{RedBlackTreeMap, Vector};
use timeout::Clock;

mod held;
mod prepared;
mod timeout;

pub use held::{HeldMessage, TransactionOwner};

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct BrokerTransactions {
    open: RedBlackTreeMap<(u16, Receiver), BrokerTransaction>,
    prepared: RedBlackTreeMap<(u16, Name), BrokerTransaction>,
    /// Number of transactions so far.
    started: u32,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct BrokerTransaction {
    /// Number over all brokers, from 1.
    number: u32,
    publishes: Vector<Publish>,
    /// Queue and delivery.
    acks: Vector<(u16, u32)>,
    /// Queue and number of the messages that a prepared transaction has acknowledged.
    acknowledged: Vector<(u16, u32)>,
    /// None: it has no timeout.
    clock: Option<Clock>,
    /// The broker stores it, so it outlasts connections and outages.
    is_durable: bool,
    /// The process that has left it open, and no longer has a task for it.
    abandoned_by: Option<InstanceId>,
}

#[derive(Clone, Debug, PartialEq)]
struct Publish {
    queue: u16,
    row: Row,
    after: Option<Millis>,
}

impl BrokerTransactions {
    pub(super) fn is_empty(&self) -> bool {
        self.open.is_empty() && self.prepared.is_empty()
    }

    /// Hashes open and prepared transactions. Numbers count from the last transaction.
    pub(super) fn hash_into(&self, print: &mut Fingerprint) {
        print.count(self.open.size());
        for ((broker, receiver), transaction) in self.open.iter() {
            print.number(*broker);
            print.session(*receiver);
            print.number(self.started - transaction.number);
            transaction.hash_into(print);
        }
        for ((broker, name), transaction) in self.prepared.iter() {
            print.number(*broker);
            print.text(name);
            transaction.hash_into(print);
        }
    }
}

impl BrokerTransaction {
    fn hash_into(&self, print: &mut Fingerprint) {
        if let Some(clock) = self.clock {
            print.number(u64::MAX - clock as u64);
        }
        print.optional(self.abandoned_by, |print, instance| print.number(instance));
        print.count(self.publishes.len());
        for publish in self.publishes.iter() {
            print.number(publish.queue);
            print.values(&publish.row);
            print.optional(publish.after, Fingerprint::integer);
        }
        print.count(self.acks.len());
        for (queue, delivery) in self.acks.iter() {
            print.delivery(*queue, *delivery);
        }
        print.count(self.acknowledged.len());
        for (queue, message) in self.acknowledged.iter() {
            print.number(*queue);
            print.number(*message);
        }
    }
}

impl Broker {
    /// Number of the receiver's open transaction at a broker.
    pub fn transaction(&self, broker: u16, receiver: Receiver) -> Option<u32> {
        let open = self.transactions.open.get(&(broker, receiver));
        open.map(|transaction| transaction.number)
    }

    /// Receivers that have an open transaction, and have not abandoned it.
    pub(in crate::engine) fn transaction_owners(&self) -> impl Iterator<Item = Receiver> {
        let owned = self
            .transactions
            .open
            .iter()
            .filter(|(_, own)| own.abandoned_by.is_none());
        owned.map(|((_, receiver), _)| *receiver)
    }

    /// Opens a transaction. Refused if one is open.
    pub fn begin(&mut self, broker: u16, receiver: Receiver) -> HandleOutcome {
        let transactions = &mut self.transactions;
        if transactions.open.contains_key(&(broker, receiver)) {
            return Err(refused("a transaction is already open"));
        }
        transactions.started += 1;
        let transaction = BrokerTransaction {
            number: transactions.started,
            ..BrokerTransaction::default()
        };
        transactions.open.insert_mut((broker, receiver), transaction);
        Ok(())
    }

    /// Holds a publish until the receiver's transaction ends. False if no transaction is open.
    pub fn hold_publish(
        &mut self,
        schemas: &[QueueSchema],
        receiver: Receiver,
        queue: u16,
        row: Row,
        after: Option<Millis>,
    ) -> bool {
        let key = (schemas[usize::from(queue)].broker, receiver);
        let Some(transaction) = self.transactions.open.get_mut(&key) else {
            return false;
        };
        transaction.publishes.push_back_mut(Publish { queue, row, after });
        true
    }

    /// Holds an acknowledgement until the receiver's transaction ends; the delivery stays in flight. None if no
    /// transaction is open.
    pub fn hold_ack(
        &mut self,
        schemas: &[QueueSchema],
        receiver: Receiver,
        queue: u16,
        delivery: u32,
    ) -> Option<HandleOutcome> {
        let schema = &schemas[usize::from(queue)];
        if schema.rules.at_most_once {
            return None;
        }
        let key = (schema.broker, receiver);
        let valid = self.is_current(queue, delivery);
        let transaction = self.transactions.open.get_mut(&key)?;
        let again = transaction.acks.iter().any(|ack| *ack == (queue, delivery));
        if is_refused(schema.rules.stale_handle()) && (again || !valid) {
            return Some(Err(stale_handle()));
        }
        if !again {
            transaction.acks.push_back_mut((queue, delivery));
        }
        Some(Ok(()))
    }

    /// Publishes and acknowledges everything, or nothing if a handle is stale or a queue is full. A broker that commits in part
    /// leaves out only the messages without room. Returns the first message published.
    pub fn commit(
        &mut self,
        schemas: &[QueueSchema],
        broker: u16,
        receiver: Receiver,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> Result<Option<(u16, u32)>, Failure> {
        let context = &mut Context { schemas, stamp, events };
        let transaction = self.end_transaction(broker, receiver)?;
        self.check_acks(schemas, &transaction)?;
        self.check_duplicates(schemas, broker, &transaction, stamp.at)?;
        let in_part = self.settings.broker(broker).partial_commit;
        if !in_part {
            self.check_publishes(schemas, &transaction)?;
        }
        for (queue, delivery) in &transaction.acks {
            let message = self.queue(*queue).message_of(*delivery);
            self.acknowledge(*queue, *delivery, context)?;
            context
                .events
                .extend(message.map(|message| BrokerEvent::Acknowledged { queue: *queue, message }));
        }
        match in_part {
            true => self.publish_in_part(&transaction, receiver, context),
            false => Ok(self.publish_held(&transaction, context)),
        }
    }

    /// Ends a receiver's transaction without effect, if one is open.
    pub fn rollback(&mut self, broker: u16, receiver: Receiver) {
        self.transactions.open.remove_mut(&(broker, receiver));
    }

    /// Ends a receiver's transactions without effect: at one broker, or at all except `but`.
    pub fn discard(&mut self, broker: Option<u16>, but: Option<u16>, receiver: Receiver) {
        let ends = |of: u16| broker.is_none_or(|broker| of == broker) && but != Some(of);
        self.discard_where(|(of, owner), own| *owner == receiver && ends(*of) && own.abandoned_by.is_none());
    }

    /// Ends a receiver's transaction at a broker without effect, unless it is durable.
    pub(crate) fn discard_with_connection(&mut self, broker: u16, receiver: Receiver) {
        self.discard_where(|key, own| *key == (broker, receiver) && !own.is_durable);
    }

    /// Moves the open transaction of a receiver to another one.
    pub fn renumber_transaction(&mut self, broker: u16, from: Receiver, to: Receiver) {
        if let Some(transaction) = self.transactions.open.get(&(broker, from)).cloned() {
            self.transactions.open.remove_mut(&(broker, from));
            self.transactions.open.insert_mut((broker, to), transaction);
        }
    }

    /// Ends all open transactions at a broker without effect; prepared and durable ones stay.
    pub(super) fn discard_all(&mut self, broker: u16) {
        self.discard_where(|key, own| key.0 == broker && !own.is_durable);
    }

    fn discard_where(&mut self, which: impl Fn(&(u16, Receiver), &BrokerTransaction) -> bool) {
        let open = self.transactions.open.iter().filter(|(key, own)| which(key, own));
        let ending: Vec<(u16, Receiver)> = open.map(|(key, _)| *key).collect();
        for key in ending {
            self.transactions.open.remove_mut(&key);
        }
    }

    fn end_transaction(&mut self, broker: u16, receiver: Receiver) -> Result<BrokerTransaction, Failure> {
        let key = (broker, receiver);
        let Some(transaction) = self.transactions.open.get(&key).cloned() else {
            return Err(refused("no transaction is open"));
        };
        self.transactions.open.remove_mut(&key);
        Ok(transaction)
    }

    /// Handles may have become stale since the acknowledgement.
    fn check_acks(&self, schemas: &[QueueSchema], transaction: &BrokerTransaction) -> HandleOutcome {
        let counts = |queue: u16| is_refused(schemas[usize::from(queue)].rules.stale_handle());
        let stale = |(queue, delivery): &(u16, u32)| counts(*queue) && !self.is_current(*queue, *delivery);
        match transaction.acks.iter().any(stale) {
            true => Err(stale_handle()),
            false => Ok(()),
        }
    }

    /// Queues may have filled up since the publish. Not repeated at the second phase: a prepared transaction must
    /// commit.
    fn check_publishes(&self, schemas: &[QueueSchema], transaction: &BrokerTransaction) -> HandleOutcome {
        for publish in transaction.publishes.iter() {
            let queue = publish.queue;
            let more = transaction
                .publishes
                .iter()
                .filter(|other| other.queue == queue)
                .count();
            if !self.has_room_for(schemas, queue, more) {
                let detail = format!("queue {} is full", schemas[usize::from(queue)].name);
                return Err(refused(&detail));
            }
        }
        Ok(())
    }

    /// Artemis marks a transaction for rollback at a known id, and its commit fails with `ActiveMQDuplicateIdException`.
    fn check_duplicates(
        &self,
        schemas: &[QueueSchema],
        broker: u16,
        transaction: &BrokerTransaction,
        now: Millis,
    ) -> HandleOutcome {
        let is_known = |Publish { queue, row, .. }: &Publish| {
            let original = self.duplicate_of(&schemas[usize::from(*queue)], *queue, row, now);
            original.is_some()
        };
        match self.settings.broker(broker).duplicate_voids_transaction && transaction.publishes.iter().any(is_known) {
            true => Err(Failure::new(ErrorClass::Duplicate, "a message has a known id")),
            false => Ok(()),
        }
    }

    /// Stores the messages that have room, and fails if one has none.
    fn publish_in_part(
        &mut self,
        transaction: &BrokerTransaction,
        receiver: Receiver,
        context: &mut Context,
    ) -> Result<Option<(u16, u32)>, Failure> {
        let (mut first, mut full) = (None, None);
        for Publish { queue, row, after } in &transaction.publishes {
            let checked = self.check_capacity(context.schemas, *queue, row, context.stamp.at);
            match checked.map(|()| self.enqueue(*queue, row.clone(), *after, context)) {
                Ok(number) => _ = first.get_or_insert((*queue, number)),
                Err(_) => _ = full.get_or_insert(*queue),
            }
        }
        let Some(queue) = full else { return Ok(first) };
        context.events.push(BrokerEvent::CommittedInPart { queue, receiver });
        let name = &context.schema(queue).name;
        Err(refused(&format!("committed in part: queue {name} is full")))
    }

    fn is_current(&self, queue: u16, delivery: u32) -> bool {
        let state = self.queue(queue);
        match &state.partitions {
            Some(partitions) => partitions.is_current(delivery),
            None => state.held(delivery).is_some(),
        }
    }

    fn publish_held(&mut self, transaction: &BrokerTransaction, context: &mut Context) -> Option<(u16, u32)> {
        let mut first = None;
        for Publish { queue, row, after } in &transaction.publishes {
            let number = self.enqueue(*queue, row.clone(), *after, context);
            first.get_or_insert((*queue, number));
        }
        first
    }
}

fn refused(detail: &str) -> Failure {
    Failure::new(ErrorClass::Refused, detail)
}
