//! Batches: with some products, one receive returns several messages of a group.

use super::super::agenda::{AgendaEntry, HandedDelivery};
use super::super::kernel::Kernel;
use super::super::world::{Task, TaskId};
use crate::program::TriggerKind;
use crate::sorting::Sorting;

impl Kernel<'_> {
    /// Returns the further deliveries of a receive that got `first`: as many as the product and the receiver's `prefetch` allow.
    pub(in crate::simulation) fn fill_batch(&mut self, queue: u16, receiver: TaskId, first: u32) -> Vec<u32> {
        let size = self.batch_size(queue).min(self.room(receiver));
        match size > 1 {
            true => self.world.broker.fill_batch(queue, first, size - 1),
            false => Vec::new(),
        }
    }

    /// Delivers a message and the rest of its batch. They are one reply, so no order of simultaneous events separates them.
    pub(in crate::simulation) fn deliver_batch(&mut self, id: TaskId, message: HandedDelivery) {
        if self.batch_size(message.queue) == 1 {
            return self.deliver(id, message);
        }
        let own = |entry: &AgendaEntry| match entry {
            AgendaEntry::Deliver { task, message } if *task == id => Some(message.clone()),
            _ => None,
        };
        let mut batch: Vec<HandedDelivery> = self
            .world
            .agenda
            .entries()
            .filter_map(|(_, entry)| own(entry))
            .collect();
        self.world.agenda.cancel(|entry| own(entry).is_some());
        batch.push(message);
        batch.arrange_by_key(|message| message.delivery);
        batch.into_iter().for_each(|message| self.deliver(id, message));
    }

    fn batch_size(&self, queue: u16) -> usize {
        let broker = &self.program.brokers[usize::from(self.program.queues[usize::from(queue)].broker)];
        broker
            .product
            .and_then(|product| product.client().batch)
            .map_or(1, |size| size as usize)
    }

    /// Returns the number of messages that a receiver can still take.
    fn room(&self, id: TaskId) -> usize {
        let Some(task) = self.world.tasks.get(&id) else {
            return 0;
        };
        match *self.trigger(task.instance, task.trigger) {
            TriggerKind::Receive { prefetch, .. } => (prefetch as usize).saturating_sub(task.messages()),
            _ => 0,
        }
    }
}

impl Task {
    /// An unhandled error ends the work on a batch. Its other messages return when their leases end.
    pub(super) fn abandon_batch(&mut self) {
        while self.fetched.peek().is_some_and(|(message, _)| message.is_behind) {
            self.fetched.dequeue_mut();
        }
    }
}
