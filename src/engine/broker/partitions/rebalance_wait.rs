//! A rebalance that waits until every member asks for messages again, as in Kafka's classic protocol. Until then a member gets only
//! the rest of its poll, and commits of the old generation count.
//!
//! A dead member holds the group up until its session ends, a busy one at most for the lease (`max.poll.interval.ms`).

use super::ConsumerGroup;
use crate::base::value::Millis;
use crate::engine::broker::{Broker, BrokerEvent, Queue, Receiver};
use crate::model::program::QueueSchema;

impl Queue {
    /// Members that have not asked for the next message.
    fn busy_members(&self, group: &ConsumerGroup) -> Vec<Receiver> {
        let is_ready = |receiver| self.receivers.iter().any(|own| *own == receiver) && !self.has_in_flight(receiver);
        let awaited = group.members.iter().filter(|member| member.rules.rebalance_waits);
        let busy = awaited.filter(|member| member.silent_since.is_some() || !is_ready(member.receiver));
        busy.map(|member| member.receiver).collect()
    }
}

impl Broker {
    /// True if the rebalance must wait. At its time limit the busy members are removed instead.
    pub(super) fn waits_for_members(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        group: u16,
        now: Millis,
        events: &mut Vec<BrokerEvent>,
    ) -> bool {
        let limit = schemas[usize::from(queue)].rules.lease;
        let waits = self.queues[usize::from(queue)].with_partitions(|state, partitions| {
            let own = &mut partitions.groups[usize::from(group)];
            let busy = state.busy_members(own);
            let deadline = limit.map(|limit| own.waits_since.unwrap_or(now).saturating_add(limit));
            if busy.is_empty() || deadline.is_some_and(|at| at <= now) {
                busy.into_iter()
                    .for_each(|receiver| partitions.remove_member(usize::from(group), receiver));
                return false;
            }
            if own.waits_since.is_none() {
                own.waits_since = Some(now);
                events.extend(deadline.map(|at| BrokerEvent::RebalanceDeadline { queue, group, at }));
            }
            own.is_held_up = true;
            true
        });
        waits == Some(true)
    }

    /// Asks for the rebalance of each group whose last busy member has become ready.
    pub(crate) fn resume_rebalances(&mut self, events: &mut Vec<BrokerEvent>) {
        let mut ready = Vec::new();
        for (queue, state) in (0u16..).zip(&self.queues) {
            let groups = (0u16..).zip(state.partitions.iter().flat_map(|partitions| &partitions.groups));
            let resumed = groups.filter(|(_, group)| group.is_held_up && state.busy_members(group).is_empty());
            ready.extend(resumed.map(|(group, _)| (queue, group)));
        }
        for (queue, group) in ready {
            self.queues[usize::from(queue)].with_partitions(|_, all| all.groups[usize::from(group)].is_held_up = false);
            events.push(BrokerEvent::RebalanceNeeded { queue, group });
        }
    }
}
