//! Deliveries from a partition: the next message, its acknowledgement, its redelivery.

use super::{LogPosition, PartitionHandle};
use crate::base::value::Millis;
use crate::engine::broker::context::Context;
use crate::engine::broker::{Broker, BrokerEvent, HandleOutcome, Receiver, is_refused, stale_handle};
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{QueueSchema, StaleHandle};

impl Broker {
    /// Delivers to each waiting receiver the next message of its partitions.
    pub(in crate::engine::broker) fn assign_partitioned(&mut self, queue: u16, context: &mut Context) {
        let waiting: Vec<Receiver> = self.queue(queue).receivers.iter().copied().collect();
        for receiver in waiting {
            if self.deliver_polled(queue, receiver, context) {
                continue;
            }
            while let Some((group, position)) = self.next_for(context.schemas, queue, receiver) {
                if self.is_past_retention(queue, position, context.stamp.at) {
                    self.delete_record(queue, position, context);
                } else if self.is_exhausted(context.schemas, queue, group, position) {
                    self.exhaust_position(queue, group, position, context);
                } else {
                    self.deliver_partitioned(queue, (group, position), receiver, context);
                    break;
                }
            }
        }
    }

    /// True if a removed member has got a record of its last poll. No lease watches it any more.
    fn deliver_polled(&mut self, queue: u16, receiver: Receiver, context: &mut Context) -> bool {
        if !self
            .queue(queue)
            .partitions
            .as_ref()
            .is_some_and(|all| all.has_polled(receiver))
        {
            return false;
        }
        let handed = self.queues[usize::from(queue)].with_partitions(|state, partitions| {
            let message = partitions.take_polled(receiver)?;
            Some(state.deliver(message, receiver, None, None))
        });
        let Some(delivery) = handed.flatten() else { return false };
        self.stop_receiving(queue, receiver);
        context.events.push(BrokerEvent::Delivered {
            queue,
            receiver,
            delivery,
            lease_ends: None,
        });
        true
    }

    fn deliver_partitioned(
        &mut self,
        queue: u16,
        (group, position): (usize, LogPosition),
        receiver: Receiver,
        context: &mut Context,
    ) {
        let lease = context.schema(queue).rules.lease;
        let mut lease_ends = lease.map(|lease| context.after(lease));
        let handed = self.queues[usize::from(queue)].with_partitions(|state, partitions| {
            lease_ends = lease_ends.and_then(|at| partitions.poll_deadline(group, receiver, context.stamp.at, at));
            let message = partitions.record_delivery(group, position, receiver)?;
            state.receivers = state.receivers.iter().copied().filter(|r| *r != receiver).collect();
            Some(state.deliver(message, receiver, lease_ends, None))
        });
        context
            .events
            .extend(handed.flatten().asserted().map(|delivery| BrokerEvent::Delivered {
                queue,
                receiver,
                delivery,
                lease_ends,
            }));
    }

    /// Commits the offset behind a message.
    pub(in crate::engine::broker) fn ack_partitioned(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        delivery: u32,
    ) -> HandleOutcome {
        let handle = self.current_handle(queue, delivery);
        let stale = schemas[usize::from(queue)].rules.stale_handle();
        let state = &mut self.queues[usize::from(queue)];
        let stored = state.with_partitions(|state, partitions| match (handle, partitions.handle(delivery)) {
            // An outage has emptied the log. An offset beyond its end would skip the next messages.
            (handle, Some(PartitionHandle { position, .. }))
                if partitions.message(position).is_none() && (handle.is_ok() || !is_refused(stale)) =>
            {
                Ok(())
            }
            (Ok(handle), _) => {
                state.take_in_flight(delivery);
                let group = &mut partitions.groups[handle.group];
                group.heartbeat(handle.receiver);
                group.commit_by(handle.receiver, handle.position);
                Ok(())
            }
            // The thread that polls has joined the new generation, and a commit names no delivery. The group has read on meanwhile.
            (
                Err(_),
                Some(PartitionHandle {
                    group,
                    position,
                    receiver,
                    ..
                }),
            ) if partitions.groups[group].rules(receiver).polls_during_work => {
                let group = &mut partitions.groups[group];
                (
                    group.committed[position.partition],
                    group.has_offset[position.partition],
                ) = (position.offset + 1, true);
                group.next[position.partition] = group.next[position.partition].max(position.offset + 1);
                Ok(())
            }
            // This broker does not check generations.
            (Err(_), Some(handle)) if !is_refused(stale) => {
                if stale != StaleHandle::Ignored {
                    partitions.groups[handle.group].commit(handle.position);
                }
                Ok(())
            }
            (Err(failure), _) => Err(failure),
        });
        stored.unwrap_or_else(|| Err(stale_handle()))
    }

    /// Redelivery: the group reads again from this message, or gives it up.
    pub(in crate::engine::broker) fn nack_partitioned(
        &mut self,
        queue: u16,
        delivery: u32,
        (after, dead): (Option<Millis>, bool),
        context: &mut Context,
    ) -> HandleOutcome {
        if after.is_some() && !dead {
            let detail = "a partition is read in order: it has no delays";
            return Err(Failure::new(ErrorClass::Refused, detail));
        }
        let partitions = self.queue(queue).partitions.as_ref();
        let stale = partitions
            .filter(|all| !all.is_current(delivery))
            .and_then(|all| all.handle(delivery));
        if let Some(stale) = stale.filter(|handle| !self.is_member(queue, handle.receiver)) {
            self.drop_poll(context.schema(queue), queue, stale.receiver);
        }
        let handle = match self.current_handle(queue, delivery) {
            Ok(handle) => handle,
            Err(_) if !is_refused(context.schema(queue).rules.stale_handle()) => return Ok(()),
            Err(failure) => return Err(failure),
        };
        let gone = self.queues[usize::from(queue)].with_partitions(|state, partitions| {
            let is_open = state.take_in_flight(delivery).is_some();
            let group = &mut partitions.groups[handle.group];
            group.heartbeat(handle.receiver);
            // The seek of a handler does not ask what the others have committed.
            let seeks = is_open && group.rules(handle.receiver).polls_during_work;
            // An automatic commit says nothing about the work.
            let acknowledged = !seeks
                && group.committed[handle.position.partition] > handle.position.offset
                && group.rules(handle.receiver).auto_commit.is_none();
            if !acknowledged {
                let offset = handle.position.offset.max(partitions.starts[handle.position.partition]);
                group.seek(
                    LogPosition {
                        offset,
                        ..handle.position
                    },
                    context.stamp.event,
                );
            }
            acknowledged
        });
        if gone == Some(false) && (dead || self.is_exhausted(context.schemas, queue, handle.group, handle.position)) {
            self.exhaust_position(queue, handle.group, handle.position, context);
        }
        self.assign(queue, context);
        Ok(())
    }

    /// A pass has ended well: the group continues with the next message, acknowledged or not.
    pub fn finish_delivery(&mut self, schemas: &[QueueSchema], queue: u16, delivery: u32) {
        if self.has_partitions(queue) || schemas[usize::from(queue)].rules.at_most_once {
            self.queues[usize::from(queue)].settle(delivery);
        }
    }

    fn current_handle(&self, queue: u16, delivery: u32) -> Result<PartitionHandle, Failure> {
        let partitions = self.queue(queue).partitions.as_ref();
        let found = partitions.and_then(|partitions| Some((partitions, partitions.handle(delivery)?)));
        let Some((partitions, handle)) = found else {
            return Err(stale_handle());
        };
        if partitions.holds(&handle) {
            return Ok(handle);
        }
        let group = &partitions.groups[handle.group];
        let detail = match group.generation == handle.generation {
            true => "the receiver is no member of its group any more".to_owned(),
            false => format!(
                "the receipt handle is of generation {}, its group is in generation {}",
                handle.generation, group.generation
            ),
        };
        Err(Failure::new(ErrorClass::Refused, detail))
    }

    fn is_exhausted(&self, schemas: &[QueueSchema], queue: u16, group: usize, position: LogPosition) -> bool {
        let attempts = schemas[usize::from(queue)].rules.attempts;
        let partitions = self.queue(queue).partitions.as_ref();
        let count = partitions.map_or(0, |partitions| partitions.groups[group].delivery_count(position));
        attempts.is_some_and(|attempts| count >= attempts)
    }

    /// The group gives up a message: a copy goes to the dead-letter queue, and the offset is committed.
    fn exhaust_position(&mut self, queue: u16, group: usize, position: LogPosition, context: &mut Context) {
        let given_up = self.queues[usize::from(queue)].with_partitions(|_, partitions| {
            let message = partitions.message(position)?.clone();
            partitions.groups[group].commit(position);
            Some(message)
        });
        if let Some(message) = given_up.flatten() {
            self.retire(queue, message, context);
        }
    }
}
