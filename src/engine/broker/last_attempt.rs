//! The delivery limit: which deliveries count towards it, and receipt handles that outlive their lease.

use super::context::Context;
use super::queue::Uncounted;
use super::{Broker, Message};
use crate::model::program::QueueSchema;

impl Broker {
    /// True if the message has had all the deliveries that its queue allows.
    pub(super) fn has_no_attempt_left(&self, schemas: &[QueueSchema], queue: u16, message: &Message) -> bool {
        let uncounted = self.queue(queue).uncounted.get(&message.number);
        let counted = message
            .deliveries
            .saturating_sub(uncounted.map_or(0, |deliveries| deliveries.count));
        let attempts = schemas[usize::from(queue)].rules.attempts;
        attempts.is_some_and(|attempts| counted >= attempts)
    }

    /// Takes a delivery that ends with `nack` or by its `ack timeout` out of the count, if the queue has that setting.
    pub(crate) fn note_nack(&mut self, queue: u16, message: &Message) {
        if self.settings.queue(queue).nacks_uncounted {
            self.uncount_delivery(queue, message);
        }
    }

    pub(super) fn uncount_delivery(&mut self, queue: u16, message: &Message) {
        let uncounted = &mut self.queues[usize::from(queue)].uncounted;
        let count = uncounted.get(&message.number).map_or(1, |earlier| earlier.count + 1);
        let last = message.deliveries;
        uncounted.insert_mut(message.number, Uncounted { count, last });
    }

    /// True for the handle of an ended delivery that still deletes its message: there was no later delivery of it.
    pub(super) fn outlives_lease(&self, queue: u16, delivery: u32) -> bool {
        let state = self.queue(queue);
        if !self.settings.queue(queue).handle_valid_until_next_receive || state.held(delivery).is_some() {
            return false;
        }
        let message = state.message_of(delivery);
        (delivery..state.delivery_count()).all(|before| state.message_of(before + 1) != message)
    }

    /// Takes the next message if a receiver waits. Where handles outlive their lease, only this receive gives up a message after its
    /// last attempt.
    pub(super) fn take_deliverable(&mut self, queue: u16, context: &mut Context) -> Option<Message> {
        let gives_up = self.settings.queue(queue).handle_valid_until_next_receive;
        while !self.queue(queue).receivers.is_empty() {
            let message = self.queues[usize::from(queue)].take_next()?;
            if !(gives_up && self.has_no_attempt_left(context.schemas, queue, &message)) {
                return Some(message);
            }
            self.give_up(queue, message, context);
        }
        None
    }
}
