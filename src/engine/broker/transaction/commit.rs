//! The commit of a transaction: its checks, and its effects.

use super::{BrokerTransaction, Nack, Publish, refused};
use crate::base::fact::Stamp;
use crate::engine::broker::context::Context;
use crate::engine::broker::{Broker, BrokerEvent, HandleOutcome, Receiver, is_refused, stale_handle};
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::QueueSchema;

impl BrokerTransaction {
    /// Artemis marks a transaction for rollback at a known id, and its commit fails with `ActiveMQDuplicateIdException`.
    pub(super) fn check_duplicates(&self) -> HandleOutcome {
        match self.publishes.iter().any(|publish| publish.is_known) {
            true => Err(Failure::new(ErrorClass::Duplicate, "a message has a known id")),
            false => Ok(()),
        }
    }
}

impl Broker {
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
        let rules = self.settings.broker(broker);
        // A log checks an offset when it gets it.
        if !rules.transactions_in_log {
            self.check_acks(schemas, &transaction)?;
        }
        transaction.check_duplicates()?;
        let in_part = rules.partial_commit;
        if !in_part {
            self.check_publishes(schemas, &transaction)?;
        }
        for (queue, delivery) in &transaction.acks {
            let message = self.queue(*queue).message_of(*delivery);
            match rules.transactions_in_log && !self.is_current(*queue, *delivery) && self.has_partitions(*queue) {
                true => self.commit_pending_offset(*queue, *delivery),
                false => self.acknowledge(*queue, *delivery, context)?,
            }
            context
                .events
                .extend(message.map(|message| BrokerEvent::Acknowledged { queue: *queue, message }));
        }
        for Nack {
            queue,
            delivery,
            after,
            dead,
        } in transaction.nacks.iter().copied()
        {
            self.nack(schemas, queue, delivery, after, dead, stamp, context.events)?;
        }
        match in_part {
            true => self.publish_in_part(&transaction, receiver, context),
            false => Ok(self.publish_held(&transaction, context)),
        }
    }

    /// Handles may have become stale since the acknowledgement.
    pub(super) fn check_acks(&self, schemas: &[QueueSchema], transaction: &BrokerTransaction) -> HandleOutcome {
        let counts = |queue: u16| is_refused(schemas[usize::from(queue)].rules.stale_handle());
        let stale = |(queue, delivery): (u16, u32)| counts(queue) && !self.is_current(queue, delivery);
        match transaction.settled().any(stale) {
            true => Err(stale_handle()),
            false => Ok(()),
        }
    }

    /// Queues may have filled up since the publish. Not repeated at the second phase: a prepared transaction must
    /// commit.
    pub(super) fn check_publishes(&self, schemas: &[QueueSchema], transaction: &BrokerTransaction) -> HandleOutcome {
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

    /// Stores the messages that have room, and fails if one has none.
    fn publish_in_part(
        &mut self,
        transaction: &BrokerTransaction,
        receiver: Receiver,
        context: &mut Context,
    ) -> Result<Option<(u16, u32)>, Failure> {
        let (mut first, mut full) = (None, None);
        for Publish { queue, row, after, .. } in &transaction.publishes {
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

    pub(super) fn publish_held(
        &mut self,
        transaction: &BrokerTransaction,
        context: &mut Context,
    ) -> Option<(u16, u32)> {
        let mut first = None;
        for publish in &transaction.publishes {
            let (queue, row) = (publish.queue, publish.row.clone());
            let has_compared = self
                .settings
                .broker(context.schema(queue).broker)
                .duplicate_voids_transaction;
            let number = match publish.reserved {
                Some(number) => self.release_record((queue, number), row, context),
                None if has_compared => self.append(queue, row, publish.after, context),
                None => self.enqueue(queue, row, publish.after, context),
            };
            first.get_or_insert((queue, number));
        }
        first
    }
}
