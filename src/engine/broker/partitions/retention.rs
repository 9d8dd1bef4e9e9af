//! Retention: a partition deletes its old messages, whether a group has read them or not.

use super::{LogPosition, Partitions};
use crate::base::value::Millis;
use crate::engine::broker::Broker;
use crate::engine::broker::context::Context;
use crate::engine::broker::dead_letters::RemovalReason;
use crate::engine::invariant::Asserted;

impl Partitions {
    pub(super) fn position_of(&self, message: u32) -> Option<LogPosition> {
        self.logs.iter().enumerate().find_map(|(partition, log)| {
            // The numbers in a log rise. Messages have 32-bit numbers.
            let (mut offset, mut end) = (self.starts[partition], log.len() as u32);
            while offset < end {
                let middle = offset.midpoint(end);
                match log[middle as usize].number < message {
                    true => offset = middle + 1,
                    false => end = middle,
                }
            }
            (log.get(offset as usize)?.number == message).then_some(LogPosition { partition, offset })
        })
    }

    /// Deletes a partition up to and including a position. A committed offset before that is of no use any more.
    fn truncate(&mut self, LogPosition { partition, offset }: LogPosition) {
        let start = offset + 1;
        self.starts[partition] = start;
        for group in &mut self.groups {
            group.has_offset[partition] &= group.committed[partition] >= start;
            group.committed[partition] = group.committed[partition].max(start);
            group.next[partition] = group.next[partition].max(start);
        }
    }
}

impl Broker {
    /// Deletes a message that some group has not acknowledged. One in flight is deleted when it would be delivered again.
    pub(in crate::engine::broker) fn expire_record(&mut self, queue: u16, message: u32, context: &mut Context) -> bool {
        let state = self.queue(queue);
        let is_held = state.in_flight().any(|held| held.message.number == message);
        let partitions = state.partitions.as_ref().filter(|_| !is_held && state.has(message));
        let Some(position) = partitions.and_then(|partitions| partitions.position_of(message)) else {
            return false;
        };
        self.delete_record(queue, position, context);
        self.assign(queue, context);
        true
    }

    pub(super) fn is_past_retention(&self, queue: u16, position: LogPosition, now: Millis) -> bool {
        let partitions = self.queue(queue).partitions.as_ref();
        let message = partitions.and_then(|partitions| partitions.message(position));
        message.is_some_and(|message| message.has_expired(now))
    }

    /// Deletes a message, and the older ones of its partition.
    pub(super) fn delete_record(&mut self, queue: u16, position: LogPosition, context: &mut Context) {
        let deleted = self.queues[usize::from(queue)].with_partitions(|_, partitions| {
            let partition = position.partition;
            let unread = partitions.groups.iter().map(|group| group.committed[partition]).min();
            let first = unread
                .unwrap_or(0)
                .max(partitions.starts[partition])
                .min(position.offset);
            let messages =
                (first..=position.offset).filter_map(|offset| partitions.message(LogPosition { partition, offset }));
            let messages: Vec<_> = messages.filter(|own| partitions.counts(own.number)).cloned().collect();
            partitions.truncate(position);
            messages
        });
        let dead = context.schema(queue).expired_to();
        for message in deleted.asserted().unwrap_or_default() {
            self.dead_letter(queue, message, RemovalReason::Expired, dead, context);
        }
    }
}
