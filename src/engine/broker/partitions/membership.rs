//! Members of consumer groups: joins, leaves, sessions and rebalances.

use super::{ConsumerGroup, MemberRules, Partitions};
use crate::base::fact::Stamp;
use crate::base::value::Millis;
use crate::engine::broker::context::Context;
use crate::engine::broker::{Broker, BrokerEvent, Queue, Receiver};
use crate::engine::invariant::Asserted;
use crate::model::program::QueueSchema;

/// State of a consumer group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupState {
    /// Number of rebalances so far.
    pub generation: u32,
    pub members: Vec<Receiver>,
    /// By partition: committed offset and length of the log.
    pub positions: Vec<(u32, u32)>,
}

impl Broker {
    /// Consumer groups by group number. Empty without partitions and before the first use of the queue.
    pub fn groups(&self, queue: u16) -> Vec<GroupState> {
        let Some(partitions) = &self.queue(queue).partitions else {
            return Vec::new();
        };
        let state = |group: &ConsumerGroup| {
            let ends = partitions.logs.iter().map(|log| log.len() as u32);
            GroupState {
                generation: group.generation,
                members: group.members.iter().map(|member| member.receiver).collect(),
                positions: group.committed.iter().copied().zip(ends).collect(),
            }
        };
        partitions.groups.iter().map(state).collect()
    }

    /// Joins a consumer group, or renews the membership. `rules` are those of the member's client.
    pub(crate) fn join(
        &mut self,
        schemas: &[QueueSchema],
        (queue, group): (u16, u16),
        receiver: Receiver,
        rules: MemberRules,
        events: &mut Vec<BrokerEvent>,
    ) {
        self.create_partitions(schemas, queue);
        let state = &mut self.queues[usize::from(queue)];
        state.with_partitions(|_, partitions| {
            let polls = !partitions.has_polled(receiver);
            if let Some(joined) = partitions.groups.get_mut(usize::from(group)).filter(|_| polls) {
                joined.join(receiver, rules);
                joined.request_rebalance(queue, group, events);
            }
        });
    }

    /// Clean stop: the receiver leaves its groups at once, even with deliveries in flight.
    pub fn leave(&mut self, receiver: Receiver, events: &mut Vec<BrokerEvent>) {
        for queue in 0..self.queues.len() {
            self.queues[queue].with_partitions(|state, partitions| partitions.close_poll(state, receiver));
            self.auto_commit(queue as u16, receiver, events);
            self.remove_member(queue as u16, receiver, events);
        }
    }

    fn remove_member(&mut self, queue: u16, receiver: Receiver, events: &mut Vec<BrokerEvent>) {
        self.queues[usize::from(queue)].with_partitions(|_, partitions| {
            let Some(number) = partitions.group_of(receiver) else {
                return;
            };
            partitions.remove_member(number, receiver);
            // Groups are at most as many as triggers, which have 16-bit numbers.
            partitions.groups[number].request_rebalance(queue, number as u16, events);
        });
    }

    /// Assigns the partitions anew. Returns the new generation; none if the members have not changed, or if the group waits for one.
    pub fn rebalance(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        group: u16,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> Option<u32> {
        let context = &mut Context { schemas, stamp, events };
        let number = usize::from(group);
        let needed = self
            .queue(queue)
            .partitions
            .as_ref()?
            .groups
            .get(number)?
            .needs_rebalance;
        if !needed || self.waits_for_members(schemas, queue, group, stamp.at, context.events) {
            return None;
        }
        self.commit_before_rebalance(queue, number, context.events);
        let retention = self.settings.broker(context.schema(queue).broker).offset_retention;
        let rebalanced = self.queues[usize::from(queue)].with_partitions(|state, partitions| {
            end_deliveries(state, partitions, number);
            let group = partitions.groups.get_mut(number)?;
            if let Some(retention) = retention {
                group.expire_offsets(retention, stamp.at);
            }
            group.start_generation(stamp.event);
            let generation = group.generation;
            partitions.place(queue, number, stamp.event, context.events);
            Some(generation)
        });
        let generation = rebalanced.flatten().asserted()?;
        self.assign(queue, context);
        Some(generation)
    }

    /// The lease has ended: the broker assumes that the receiver has crashed.
    pub(in crate::engine::broker) fn expel_member(&mut self, queue: u16, delivery: u32, events: &mut Vec<BrokerEvent>) {
        let held = self.queues[usize::from(queue)].take_in_flight(delivery);
        if let Some(held) = held {
            self.remove_member(queue, held.receiver, events);
        }
    }

    /// The connection of a member broke. It leaves after its session timeout (or lease); without one, at once.
    pub(in crate::engine::broker) fn member_disconnected(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        receiver: Receiver,
        now: Millis,
        events: &mut Vec<BrokerEvent>,
    ) {
        let schema = &schemas[usize::from(queue)];
        let Some(timeout) = schema.rules.session.or(schema.rules.lease) else {
            return self.remove_member(queue, receiver, events);
        };
        let waits = self.queues[usize::from(queue)].with_partitions(|state, partitions| {
            let number = partitions.group_of(receiver)?;
            let member = partitions.groups[number].member_mut(receiver)?;
            member.silent_since.get_or_insert(now);
            // Without sessions the lease of a delivery in flight decides.
            (schema.rules.session.is_some() || !state.has_in_flight(receiver)).then_some(())
        });
        if waits.flatten().is_some() {
            let at = now.saturating_add(timeout);
            events.push(BrokerEvent::SessionTimeout { queue, receiver, at });
        }
    }

    /// The process of a receiver is frozen or cut off: it sends no heartbeats, but its connection is not broken.
    pub fn member_unreachable(
        &mut self,
        schemas: &[QueueSchema],
        broker: u16,
        receiver: Receiver,
        now: Millis,
        events: &mut Vec<BrokerEvent>,
    ) {
        for (queue, schema) in schemas.iter().enumerate() {
            if schema.broker == broker && (schema.rules.session.is_some() || schema.rules.lease.is_some()) {
                self.member_disconnected(schemas, queue as u16, receiver, now, events);
                self.set_unreachable(queue as u16, receiver, true);
            }
        }
    }

    /// Heartbeats of the receiver arrive again. A member that has left its group joins again when it asks for a message.
    pub fn member_reachable(&mut self, receiver: Receiver) {
        for queue in 0..self.queues.len() {
            self.set_unreachable(queue as u16, receiver, false);
        }
    }

    fn set_unreachable(&mut self, queue: u16, receiver: Receiver, unreachable: bool) {
        self.queues[usize::from(queue)].with_partitions(|_, partitions| {
            let group = partitions.group_of(receiver)?;
            let member = partitions.groups[group].member_mut(receiver)?;
            member.unreachable = unreachable;
            member.silent_since = member.silent_since.filter(|_| unreachable);
            Some(())
        });
    }

    /// Session timeout: the member leaves unless a heartbeat came in time.
    pub fn end_session(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        receiver: Receiver,
        now: Millis,
        events: &mut Vec<BrokerEvent>,
    ) {
        let schema = &schemas[usize::from(queue)];
        let timeout = schema.rules.session.or(schema.rules.lease).unwrap_or(0);
        let state = self.queue(queue);
        let silent_since = state.partitions.as_ref().and_then(|partitions| {
            let number = partitions.group_of(receiver)?;
            partitions.groups[number].member(receiver)?.silent_since
        });
        let over = silent_since.is_some_and(|since| since.saturating_add(timeout) <= now);
        if over && (schema.rules.session.is_some() || !state.has_in_flight(receiver)) {
            self.remove_member(queue, receiver, events);
        }
    }

    /// The broker went down: groups lose their members, and all deliveries end.
    pub(in crate::engine::broker) fn remove_all_members(&mut self, queue: u16, stamp: Stamp) {
        self.queues[usize::from(queue)].with_partitions(|state, partitions| {
            for number in 0..partitions.groups.len() {
                end_deliveries(state, partitions, number);
                let group = &mut partitions.groups[number];
                group.members.clear();
                group.start_generation(stamp.event);
            }
        });
    }
}

/// Ends the deliveries of a group's members.
fn end_deliveries(state: &mut Queue, partitions: &Partitions, number: usize) {
    let of_group = |delivery: &&u32| {
        partitions
            .handle(**delivery)
            .is_some_and(|handle| handle.group == number)
    };
    let ending: Vec<u32> = state.in_flight.keys().filter(of_group).copied().collect();
    for delivery in ending {
        state.take_in_flight(delivery);
    }
}
