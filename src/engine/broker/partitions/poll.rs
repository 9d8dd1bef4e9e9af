//! Polls: a client takes all waiting records at once, and hands them to its program one by one. The poll timeout covers them all.

use super::group::Poll;
use super::{AutoCommit, LogPosition, PartitionHandle, Partitions};
use crate::base::fact::Stamp;
use crate::base::sorting::SharedSort;
use crate::base::value::Millis;
use crate::engine::broker::{Broker, BrokerEvent, InFlight, Message, Queue, Receiver};
use crate::model::program::QueueSchema;

impl Partitions {
    /// The time by which a member must be done with the record that it gets now; `lease_ends` if that begins a poll.
    pub(super) fn poll_deadline(
        &mut self,
        number: usize,
        receiver: Receiver,
        now: Millis,
        lease_ends: Millis,
    ) -> Option<Millis> {
        let member = *self.groups[number].member(receiver)?;
        if member.rules.polls_during_work {
            return None;
        }
        let poll = member.poll.filter(|poll| poll.ends_at > now).unwrap_or_else(|| Poll {
            ends_at: lease_ends,
            left: member.rules.poll_size.map_or(1, |size| {
                self.readable(number, receiver, size).take(size as usize).count() as u32
            }),
        });
        let left = poll.left.saturating_sub(1);
        self.groups[number].member_mut(receiver)?.poll = (left > 0).then_some(Poll { left, ..poll });
        Some(poll.ends_at)
    }

    /// The records that a member could read now, partition by partition, up to `most` of each.
    fn readable(&self, number: usize, receiver: Receiver, most: u32) -> impl Iterator<Item = LogPosition> {
        let (group, rules) = (&self.groups[number], self.groups[number].rules(receiver));
        let partitions = (0..self.logs.len()).filter(move |partition| group.readers[*partition] == Some(receiver));
        partitions.flat_map(move |partition| {
            let from = move |offset| {
                let position = self.first_readable(LogPosition { partition, offset }, rules);
                position.filter(|position| self.message(*position).is_some())
            };
            std::iter::successors(from(group.next[partition]), move |position| from(position.offset + 1))
                .take(most as usize)
        })
    }

    /// The records of a member's last poll that its program has not got yet.
    fn rest_of_poll(&self, number: usize, receiver: Receiver) -> Vec<LogPosition> {
        let group = &self.groups[number];
        let left = group
            .member(receiver)
            .and_then(|member| member.poll)
            .map_or(0, |poll| poll.left);
        let mut rest: Vec<LogPosition> = self.readable(number, receiver, left).collect();
        rest.sort_shared_by_key(|position| self.message(*position).map(|message| message.number));
        rest.truncate(left as usize);
        rest.sort_shared_by_key(|position| {
            (
                position.offset >= group.fetched_to[position.partition],
                position.partition,
            )
        });
        rest
    }

    /// The Java client closes: its position lies behind its whole last poll, and an automatic commit stores that.
    pub(super) fn close_poll(&mut self, state: &mut Queue, receiver: Receiver) {
        let commits = |number: &usize| self.groups[*number].rules(receiver).auto_commit == Some(AutoCommit::Finished);
        let Some(number) = self.group_of(receiver).filter(commits) else {
            return;
        };
        for position in self.rest_of_poll(number, receiver) {
            let next = &mut self.groups[number].next[position.partition];
            *next = (*next).max(position.offset + 1);
        }
        if let Some(member) = self.groups[number].member_mut(receiver) {
            member.poll = None;
        }
        let own = state.in_flight.values().filter(|held| held.receiver == receiver);
        for delivery in Vec::from_iter(own.map(|held| held.delivery)) {
            state.take_in_flight(delivery);
        }
    }

    /// Removes a member. Its client learns of that only at its next poll, so its program still gets the rest of the last one.
    pub(super) fn remove_member(&mut self, number: usize, receiver: Receiver) {
        let (rest, group) = (self.rest_of_poll(number, receiver), &self.groups[number]);
        let generation = group.generation;
        let handles = rest.into_iter().map(|position| PartitionHandle {
            group: number,
            generation,
            position,
            receiver,
        });
        self.groups[number].polled.extend(handles);
        self.groups[number].leave(receiver);
    }

    pub(super) fn has_polled(&self, receiver: Receiver) -> bool {
        self.groups
            .iter()
            .flat_map(|group| &group.polled)
            .any(|handle| handle.receiver == receiver)
    }

    /// The next record that a removed member has polled. Its handle is stale, and the position of the group stays.
    pub(super) fn take_polled(&mut self, receiver: Receiver) -> Option<Message> {
        let handle = self.groups.iter_mut().find_map(|group| {
            let place = group.polled.iter().position(|handle| handle.receiver == receiver)?;
            Some(group.polled.remove(place))
        })?;
        let message = self.message(handle.position)?.clone();
        self.handles.push(handle);
        Some(Message {
            deliveries: 0,
            ..message
        })
    }
}

impl Broker {
    /// True while the program of a member has not got all records of its last poll.
    pub(crate) fn is_within_poll(&self, queue: u16, receiver: Receiver) -> bool {
        let mut groups = self.queue(queue).partitions.iter().flat_map(|all| &all.groups);
        groups.any(|group| group.member(receiver).is_some_and(|member| member.poll.is_some()))
    }

    /// Delivers the next buffered record of a consumer's last poll. Returns false if the buffer is empty, and starts no new poll.
    pub(crate) fn receive_polled(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        receiver: Receiver,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> bool {
        let is_removed = self
            .queue(queue)
            .partitions
            .as_ref()
            .is_some_and(|all| all.has_polled(receiver));
        if !is_removed && !self.is_within_poll(queue, receiver) {
            return false;
        }
        self.receive(schemas, queue, receiver, stamp, events);
        !self.stop_receiving(queue, receiver)
    }

    /// The program will not ask for the rest of its poll: it reads again from a failed record, or has ended.
    pub(in crate::engine::broker) fn drop_poll(&mut self, schema: &QueueSchema, queue: u16, receiver: Receiver) {
        // Without a poll timeout a run has no polls.
        if schema.rules.lease.is_none() {
            return;
        }
        self.queues[usize::from(queue)].with_partitions(|state, partitions| {
            for group in &mut partitions.groups {
                group.polled.retain(|handle| handle.receiver != receiver);
                if let Some(member) = group.member_mut(receiver) {
                    member.poll = None;
                }
            }
            let is_polled = |held: &&InFlight| {
                held.receiver == receiver && held.lease_ends.is_none() && !partitions.is_current(held.delivery)
            };
            let stale: Vec<u32> = state
                .in_flight
                .values()
                .filter(is_polled)
                .map(|held| held.delivery)
                .collect();
            for delivery in stale {
                state.take_in_flight(delivery);
            }
        });
    }

    pub(crate) fn is_member(&self, queue: u16, receiver: Receiver) -> bool {
        let partitions = self.queue(queue).partitions.as_ref();
        partitions.is_some_and(|all| all.group_of(receiver).is_some())
    }
}
