//! Two-phase commit. A prepared transaction survives crashes of client and broker until anyone decides it by its identifier;
//! until then its acknowledged messages are neither ready nor in flight.

use super::{BrokerTransaction, refused};
use crate::base::fact::Stamp;
use crate::base::value::Name;
use crate::engine::broker::context::Context;
use crate::engine::broker::{Broker, BrokerEvent, HandleOutcome, Receiver};
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::QueueSchema;

impl Broker {
    /// First phase of a two-phase commit: the transaction now belongs to the identifier.
    pub fn prepare(
        &mut self,
        schemas: &[QueueSchema],
        broker: u16,
        receiver: Receiver,
        identifier: &Name,
    ) -> HandleOutcome {
        let mut transaction = self.end_transaction(broker, receiver)?;
        let key = (broker, identifier.clone());
        if self.transactions.prepared.contains_key(&key) {
            let detail = format!("transaction identifier \"{identifier}\" is already in use");
            return Err(Failure::new(ErrorClass::Error, detail));
        }
        self.check_acks(schemas, &transaction)?;
        self.check_publishes(schemas, &transaction)?;
        transaction.check_duplicates()?;
        if transaction.acks.iter().any(|(queue, _)| self.has_partitions(*queue)) {
            return Err(refused("a position on partitions takes no part in two-phase commit"));
        }
        for (queue, delivery) in &transaction.acks {
            let state = &mut self.queues[usize::from(*queue)];
            if let Some(held) = state.take_in_flight(*delivery) {
                transaction.acknowledged.push_back_mut((*queue, held.message.number));
                state.in_doubt.insert_mut(held.message.number, held.message);
            }
        }
        self.transactions.prepared.insert_mut(key, transaction);
        Ok(())
    }

    /// Second phase. Returns the first message published.
    pub fn commit_prepared(
        &mut self,
        schemas: &[QueueSchema],
        broker: u16,
        identifier: &Name,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> Result<Option<(u16, u32)>, Failure> {
        let context = &mut Context { schemas, stamp, events };
        let transaction = self.take_prepared(broker, identifier)?;
        for (queue, message) in transaction.acknowledged.iter().copied() {
            let state = &mut self.queues[usize::from(queue)];
            if let Some(done) = state.in_doubt.get(&message).cloned() {
                state.in_doubt.remove_mut(&message);
                state.ready.release_group(&done);
                state.gone += 1;
            }
            context.events.push(BrokerEvent::Acknowledged { queue, message });
            // The next message of its group may be ready now.
            self.assign(queue, context);
        }
        Ok(self.publish_held(&transaction, context))
    }

    /// Second phase: the acknowledged messages are redelivered.
    pub fn rollback_prepared(
        &mut self,
        schemas: &[QueueSchema],
        broker: u16,
        identifier: &Name,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> HandleOutcome {
        let context = &mut Context { schemas, stamp, events };
        let transaction = self.take_prepared(broker, identifier)?;
        for (queue, number) in transaction.acknowledged.iter().copied() {
            let state = &mut self.queues[usize::from(queue)];
            let Some(mut message) = state.in_doubt.get(&number).cloned() else {
                continue;
            };
            state.in_doubt.remove_mut(&number);
            message.ready_by = stamp.event;
            context.events.push(BrokerEvent::Returned { queue, message: number });
            self.return_message(queue, message, context);
        }
        Ok(())
    }

    /// Prepared transactions that are not decided: broker and identifier.
    pub fn in_doubt(&self) -> impl Iterator<Item = (u16, &Name)> {
        self.transactions
            .prepared
            .keys()
            .map(|(broker, identifier)| (*broker, identifier))
    }

    fn take_prepared(&mut self, broker: u16, identifier: &Name) -> Result<BrokerTransaction, Failure> {
        let key = (broker, identifier.clone());
        let Some(transaction) = self.transactions.prepared.get(&key).cloned() else {
            let detail = format!("prepared transaction with identifier \"{identifier}\" does not exist");
            return Err(Failure::new(ErrorClass::Error, detail));
        };
        self.transactions.prepared.remove_mut(&key);
        Ok(transaction)
    }
}
