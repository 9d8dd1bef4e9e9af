//! Transactions on a broker: publishes and acknowledgements that take effect together.
//!
//! A transaction belongs to one receiver at one broker and ends with its connection, unless it is prepared or durable.

use super::{Broker, HandleOutcome, Receiver, is_refused, stale_handle};
use crate::base::fingerprint::Fingerprint;
use crate::base::value::{Millis, Name, Row};
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{InstanceId, QueueSchema};
use rpds::{RedBlackTreeMap, Vector};
use timeout::Clock;

mod commit;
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
    nacks: Vector<Nack>,
    /// Queue and number of the messages that a prepared transaction has acknowledged.
    acknowledged: Vector<(u16, u32)>,
    /// None: it has no timeout.
    clock: Option<Clock>,
    /// The broker stores it, so it outlasts connections and outages.
    is_durable: bool,
    /// The process that has crashed while it was open.
    abandoned_by: Option<InstanceId>,
}

#[derive(Clone, Debug, PartialEq)]
struct Publish {
    queue: u16,
    row: Row,
    after: Option<Millis>,
    /// The queue knew its id at the publish, and the broker holds that against the transaction.
    is_known: bool,
    /// The number of its place in a log.
    reserved: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Nack {
    queue: u16,
    delivery: u32,
    after: Option<Millis>,
    dead: bool,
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
    /// Queue and number of the deliveries that it acknowledges or rejects.
    fn settled(&self) -> impl Iterator<Item = (u16, u32)> {
        let rejected = self.nacks.iter().map(|nack| (nack.queue, nack.delivery));
        self.acks.iter().copied().chain(rejected)
    }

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
            print.flag(publish.is_known);
        }
        print.count(self.nacks.len());
        for nack in self.nacks.iter() {
            print.delivery(nack.queue, nack.delivery);
            print.optional(nack.after, Fingerprint::integer);
            print.flag(nack.dead);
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
        let schema = &schemas[usize::from(queue)];
        let Some(number) = self.transaction(schema.broker, receiver) else {
            return false;
        };
        let rules = self.settings.broker(schema.broker);
        let publish = Publish {
            queue,
            after,
            // Brokers with this rule remember a number of ids, so the time plays no part.
            is_known: rules.duplicate_voids_transaction && self.duplicate_of(schema, queue, &row, 0).is_some(),
            reserved: rules
                .transactions_in_log
                .then(|| self.reserve_record(schemas, (queue, number), &row))
                .flatten(),
            row,
        };
        if let Some(transaction) = self.transactions.open.get_mut(&(schema.broker, receiver)) {
            transaction.publishes.push_back_mut(publish);
        }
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
        self.hold_receipt(schemas, receiver, (queue, delivery), |transaction| {
            transaction.acks.push_back_mut((queue, delivery));
        })
    }

    /// As [`Broker::hold_ack`], at a broker whose transactions include negative acknowledgements.
    pub(crate) fn hold_nack(
        &mut self,
        schemas: &[QueueSchema],
        receiver: Receiver,
        (queue, delivery): (u16, u32),
        (after, dead): (Option<Millis>, bool),
    ) -> Option<HandleOutcome> {
        let rules = self.settings.broker(schemas[usize::from(queue)].broker);
        rules.nacks_in_transaction.then_some(())?;
        self.hold_receipt(schemas, receiver, (queue, delivery), |transaction| {
            transaction.nacks.push_back_mut(Nack {
                queue,
                delivery,
                after,
                dead,
            });
        })
    }

    fn hold_receipt(
        &mut self,
        schemas: &[QueueSchema],
        receiver: Receiver,
        (queue, delivery): (u16, u32),
        hold: impl FnOnce(&mut BrokerTransaction),
    ) -> Option<HandleOutcome> {
        let schema = &schemas[usize::from(queue)];
        if schema.rules.at_most_once {
            return None;
        }
        let valid = self.is_current(queue, delivery);
        let transaction = self.transactions.open.get_mut(&(schema.broker, receiver))?;
        let again = transaction.settled().any(|own| own == (queue, delivery));
        // An offset can be sent twice.
        let is_used_up = again && schema.rules.partitions.is_none();
        if is_refused(schema.rules.stale_handle()) && (is_used_up || !valid) {
            return Some(Err(stale_handle()));
        }
        if !again {
            hold(transaction);
        }
        Some(Ok(()))
    }

    /// The acknowledgements that open transactions hold: their receiver, queue and delivery.
    pub(crate) fn held_acks(&self) -> impl Iterator<Item = (Receiver, u16, u32)> {
        let open = self.transactions.open.iter();
        open.flat_map(|((_, receiver), own)| own.acks.iter().map(|(queue, delivery)| (*receiver, *queue, *delivery)))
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

    fn is_current(&self, queue: u16, delivery: u32) -> bool {
        let state = self.queue(queue);
        match &state.partitions {
            Some(partitions) => partitions.is_current(delivery),
            None => state.held(delivery).is_some(),
        }
    }
}

fn refused(detail: &str) -> Failure {
    Failure::new(ErrorClass::Refused, detail)
}
