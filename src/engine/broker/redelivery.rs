//! Redelivery: a message returns to its queue after its lease, its delay, its connection or a failed pass.

use super::context::Context;
use super::{Broker, BrokerEvent, InFlight, Message, Receiver};
use crate::base::fact::Stamp;
use crate::model::program::QueueSchema;
use crate::model::program::settings::OtherRule;

impl Broker {
    /// The lease (visibility timeout) has ended: the message is ready again, or exhausted.
    pub fn end_lease(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        delivery: u32,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) {
        let context = &mut Context { schemas, stamp, events };
        if self.has_partitions(queue) {
            return self.expel_member(queue, delivery, context.events);
        }
        if let Some(mut held) = self.queues[usize::from(queue)].take_in_flight(delivery) {
            held.message.ready_by = stamp.event;
            match self.settings.queue(queue).handle_valid_until_next_receive {
                // The receiver can still delete it, also after its last attempt.
                true => self.requeue(queue, held.message, context),
                false => self.return_message(queue, held.message, context),
            }
        }
    }

    /// The delay of a message has ended. False if the message has left the queue since.
    pub fn due(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        message: u32,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> bool {
        let context = &mut Context { schemas, stamp, events };
        let state = &mut self.queues[usize::from(queue)];
        let Some((_, mut message)) = state.take_delayed(message) else {
            return false;
        };
        message.ready_by = stamp.event;
        self.make_ready(context.schema(queue), queue, message);
        self.assign(queue, context);
        self.drop_overflow(queue, context);
        true
    }

    /// A pass failed: a connection-bound delivery returns at once, a leased one when its lease ends.
    pub fn fail(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        delivery: u32,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) {
        let context = &mut Context { schemas, stamp, events };
        if self.has_partitions(queue) {
            // A stale handle has nothing to return.
            let _ = self.nack_partitioned(queue, delivery, (None, false), context);
            return;
        }
        if context.schema(queue).rules.at_most_once {
            return self.drop_deliveries(queue, context.events, |held| held.delivery == delivery);
        }
        let abandons = self.settings.other_rule == Some(OtherRule::Abandons);
        let is_bound = |held: &InFlight| held.delivery == delivery && (abandons || held.lease_ends.is_none());
        self.return_deliveries(queue, context, is_bound);
    }

    /// Takes back deliveries that the program has not seen, so they do not count as attempts. The receiver stops waiting.
    pub(crate) fn recall(
        &mut self,
        schemas: &[QueueSchema],
        (queue, receiver): (u16, Receiver),
        deliveries: &[u32],
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) {
        let context = &mut Context { schemas, stamp, events };
        self.stop_receiving(queue, receiver);
        for delivery in deliveries {
            if let Some(mut held) = self.queues[usize::from(queue)].take_in_flight(*delivery) {
                held.message.deliveries -= 1;
                self.make_ready(context.schema(queue), queue, held.message);
            }
        }
        self.assign(queue, context);
    }

    pub(super) fn return_deliveries(&mut self, queue: u16, context: &mut Context, which: impl Fn(&InFlight) -> bool) {
        let state = &self.queues[usize::from(queue)];
        let returning: Vec<u32> = state
            .in_flight
            .values()
            .filter(|held| which(held))
            .map(|held| held.delivery)
            .collect();
        for delivery in returning {
            if let Some(mut held) = self.queues[usize::from(queue)].take_in_flight(delivery) {
                held.message.ready_by = context.stamp.event;
                context.events.push(BrokerEvent::Returned {
                    queue,
                    message: held.message.number,
                });
                self.return_message(queue, held.message, context);
            }
        }
    }

    /// Redelivery: ready again, or exhausted, or expired.
    pub(super) fn return_message(&mut self, queue: u16, message: Message, context: &mut Context) {
        match self.has_no_attempt_left(context.schemas, queue, &message) {
            true => self.exhaust(queue, message, context),
            false => self.requeue(queue, message, context),
        }
    }

    /// Ready again, or expired.
    fn requeue(&mut self, queue: u16, message: Message, context: &mut Context) {
        if message.has_expired(context.stamp.at) {
            return self.expire_message(queue, message, context);
        }
        self.make_ready(context.schema(queue), queue, message);
        self.assign(queue, context);
        self.drop_overflow(queue, context);
    }

    /// Ready at its old position, or before all new messages if the queue has that rule. Releases its group.
    fn make_ready(&mut self, schema: &QueueSchema, queue: u16, message: Message) {
        let state = &mut self.queues[usize::from(queue)];
        let returned = message.clone();
        match schema.rules.redelivered_first && message.deliveries > 0 {
            true => state.ready.insert_returned(message),
            false => state.ready.insert(message),
        }
        state.ready.release_group(&returned);
    }
}
