//! Offsets in an open transaction. The log has checked their generation already, so they can commit after a rebalance. Until then
//! the partition's new reader does not know where to begin, and waits.

use super::{LogPosition, Partitions};
use crate::base::fact::Stamp;
use crate::engine::broker::context::Context;
use crate::engine::broker::{Broker, BrokerEvent, Receiver};
use crate::model::program::QueueSchema;

impl Partitions {
    /// A quick test before the search for each receiver's next message, which follows every turn.
    fn has_unread(&self) -> bool {
        let reading = self.groups.iter().filter(|group| !group.needs_rebalance);
        let mut positions = reading.flat_map(|group| group.next.iter().zip(&self.logs));
        positions.any(|(next, log)| (*next as usize) < log.len())
    }

    /// True if one of these deliveries is from this partition, and of an earlier generation of the group.
    pub(super) fn awaits_offset(&self, group: usize, partition: usize, pending: &[u32]) -> bool {
        let mut handles = pending.iter().filter_map(|delivery| self.handle(*delivery));
        handles.any(|handle| handle.group == group && handle.position.partition == partition && !self.holds(&handle))
    }
}

impl Broker {
    /// The group of a receiver, and the next message that it can get.
    pub(super) fn next_for(
        &self,
        schemas: &[QueueSchema],
        queue: u16,
        receiver: Receiver,
    ) -> Option<(usize, LogPosition)> {
        let counts = self
            .settings
            .broker(schemas[usize::from(queue)].broker)
            .transactions_in_log;
        let pending = self.held_acks().filter(|(_, own, _)| counts && *own == queue);
        let pending: Vec<u32> = pending.map(|(.., delivery)| delivery).collect();
        self.queue(queue).partitions.as_ref()?.next_for(receiver, &pending)
    }

    pub(in crate::engine::broker) fn commit_pending_offset(&mut self, queue: u16, delivery: u32) {
        self.queues[usize::from(queue)].with_partitions(|state, partitions| {
            state.take_in_flight(delivery);
            let handle = partitions.handle(delivery)?;
            partitions.groups[handle.group].commit(handle.position);
            Some(())
        });
    }

    /// Serves the readers that have waited for a transaction that has ended.
    pub(crate) fn resume_readers(&mut self, schemas: &[QueueSchema], stamp: Stamp, events: &mut Vec<BrokerEvent>) {
        for (queue, schema) in (0..).zip(schemas) {
            if !self
                .queue(queue)
                .partitions
                .as_ref()
                .is_some_and(|partitions| partitions.has_unread())
            {
                continue;
            }
            let mut waiting = self.queue(queue).receivers.iter();
            if self.settings.broker(schema.broker).transactions_in_log
                && waiting.any(|receiver| self.next_for(schemas, queue, *receiver).is_some())
            {
                self.assign(queue, &mut Context { schemas, stamp, events });
            }
        }
    }
}
