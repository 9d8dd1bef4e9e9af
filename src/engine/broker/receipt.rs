//! Requests with a receipt handle: acknowledgement, negative acknowledgement, extension of the lease.

use super::context::Context;
use super::{Broker, BrokerEvent, HandleOutcome, is_refused, stale_handle};
use crate::base::fact::Stamp;
use crate::base::value::Millis;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{QueueSchema, StaleHandle};

impl Broker {
    /// Deletes the message. The queue's rule decides about a stale handle.
    pub fn ack(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        delivery: u32,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> HandleOutcome {
        self.acknowledge(queue, delivery, &mut Context { schemas, stamp, events })
    }

    pub(super) fn acknowledge(&mut self, queue: u16, delivery: u32, context: &mut Context) -> HandleOutcome {
        if self.has_partitions(queue) {
            return self.ack_partitioned(context.schemas, queue, delivery);
        }
        if context.schema(queue).rules.at_most_once {
            // There is nothing to delete.
            return Ok(());
        }
        let stale = match self.outlives_lease(queue, delivery) {
            true => StaleHandle::Accepted,
            false => context.schema(queue).rules.stale_handle(),
        };
        let state = &mut self.queues[usize::from(queue)];
        if let Some(held) = state.settle(delivery) {
            state.ready.release_group(&held.message);
        } else if is_refused(stale) {
            return Err(stale_handle());
        } else if let Some(message) = state.message_of(delivery).filter(|_| stale != StaleHandle::Ignored) {
            state.delete(message);
        }
        // The next message of its group may be ready now.
        self.assign(queue, context);
        Ok(())
    }

    /// Negative acknowledgement: the message is redelivered (after a delay) or exhausted.
    #[allow(clippy::too_many_arguments)]
    pub fn nack(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        delivery: u32,
        after: Option<Millis>,
        dead: bool,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> HandleOutcome {
        let context = &mut Context { schemas, stamp, events };
        if self.has_partitions(queue) {
            return self.nack_partitioned(queue, delivery, (after, dead), context);
        }
        if context.schema(queue).rules.at_most_once {
            self.drop_deliveries(queue, context.events, |held| held.delivery == delivery);
            return Ok(());
        }
        self.check_in_flight(queue, delivery)?;
        let state = &mut self.queues[usize::from(queue)];
        let Some(mut held) = state.take_in_flight(delivery) else {
            return if is_refused(context.schema(queue).rules.stale_handle()) {
                Err(stale_handle())
            } else {
                Ok(())
            };
        };
        held.message.ready_by = stamp.event;
        self.note_nack(queue, &held.message);
        match after {
            _ if dead => self.exhaust(queue, held.message, context),
            Some(after)
                if !self.has_no_attempt_left(schemas, queue, &held.message) && !held.message.has_expired(stamp.at) =>
            {
                let (message, due) = (held.message.number, stamp.at.saturating_add(after));
                self.queues[usize::from(queue)].delay(held.message, due);
                context.events.push(BrokerEvent::Delayed { queue, message, due });
            }
            _ => self.return_message(queue, held.message, context),
        }
        Ok(())
    }

    /// Extends a lease (visibility timeout): it ends `by` (or one whole lease) from now.
    pub fn extend(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        delivery: u32,
        by: Option<Millis>,
        now: Millis,
        events: &mut Vec<BrokerEvent>,
    ) -> HandleOutcome {
        let schema = &schemas[usize::from(queue)];
        // With sessions, heartbeats decide, not the single delivery.
        let own = by.or(schema.rules.lease).filter(|_| schema.rules.session.is_none());
        let Some(lease) = own else {
            return Err(Failure::new(ErrorClass::Refused, "the queue has no lease to extend"));
        };
        self.check_in_flight(queue, delivery)?;
        let lease_ends = now.saturating_add(lease);
        self.extend_group(queue, delivery, lease_ends, events);
        let state = &mut self.queues[usize::from(queue)];
        let needs_timer = match schema.rules.stale_handle() {
            _ if state.held(delivery).is_some() => state.move_lease_end(delivery, lease_ends).then_some(delivery),
            StaleHandle::Refused | StaleHandle::Closes => return Err(stale_handle()),
            // JetStream: progress belongs to the message, so a stale handle extends the current delivery.
            StaleHandle::Accepted => {
                let current = state.successor_of(delivery);
                current.filter(|current| state.move_lease_end(*current, lease_ends))
            }
            StaleHandle::Ignored => None,
            StaleHandle::Steals => state.steal(delivery, lease_ends).then_some(delivery),
        };
        events.extend(needs_timer.map(|delivery| BrokerEvent::Leased {
            queue,
            delivery,
            lease_ends,
        }));
        Ok(())
    }

    fn check_in_flight(&self, queue: u16, delivery: u32) -> HandleOutcome {
        let is_stale = || self.queue(queue).held(delivery).is_none() && !self.outlives_lease(queue, delivery);
        match self.settings.queue(queue).refuses_late_change && is_stale() {
            true => Err(stale_handle()),
            false => Ok(()),
        }
    }

    /// Moves the leases of the other messages of a delivery's group, if they are one lease.
    fn extend_group(&mut self, queue: u16, extended: u32, lease_ends: Millis, events: &mut Vec<BrokerEvent>) {
        let (state, is_shared) = (self.queue(queue), self.settings.queue(queue).lease_covers_group);
        let Some(own) = state
            .held(extended)
            .filter(|own| is_shared && own.message.group.is_some())
        else {
            return;
        };
        let others = state.in_flight().filter(|held| {
            held.delivery != extended && held.receiver == own.receiver && held.message.group == own.message.group
        });
        for delivery in others.map(|held| held.delivery).collect::<Vec<u32>>() {
            if self.queues[usize::from(queue)].move_lease_end(delivery, lease_ends) {
                events.push(BrokerEvent::Leased {
                    queue,
                    delivery,
                    lease_ends,
                });
            }
        }
    }

    /// End of a delivery's lease; none if the delivery has ended.
    pub fn lease_ends(&self, queue: u16, delivery: u32) -> Option<Millis> {
        self.queue(queue).in_flight.get(&delivery)?.lease_ends
    }
}
