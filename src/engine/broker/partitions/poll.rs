//! Polls: a client takes all waiting records at once, and hands them to its program one by one. The poll timeout covers them all.

use super::group::Poll;
use super::{LogPosition, Partitions};
use crate::base::value::Millis;
use crate::engine::broker::{Broker, Receiver};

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
            left: member
                .rules
                .poll_size
                .map_or(1, |size| self.readable(number, receiver, size)),
        });
        let left = poll.left.saturating_sub(1);
        self.groups[number].member_mut(receiver)?.poll = (left > 0).then_some(Poll { left, ..poll });
        Some(poll.ends_at)
    }

    /// Number of records that a member could read now, up to `most`.
    fn readable(&self, number: usize, receiver: Receiver, most: u32) -> u32 {
        let (group, rules) = (&self.groups[number], self.groups[number].rules(receiver));
        let partitions = (0..self.logs.len()).filter(|partition| group.owner(*partition) == Some(receiver));
        let records = partitions.flat_map(|partition| {
            let from = move |offset| {
                let position = self.first_readable(LogPosition { partition, offset }, rules);
                position.filter(|position| self.message(*position).is_some())
            };
            std::iter::successors(from(group.next[partition]), move |position| from(position.offset + 1))
        });
        records.take(most as usize).count() as u32
    }
}

impl Broker {
    /// True while the program of a member has not got all records of its last poll.
    pub(crate) fn is_within_poll(&self, queue: u16, receiver: Receiver) -> bool {
        let mut groups = self.queue(queue).partitions.iter().flat_map(|all| &all.groups);
        groups.any(|group| group.member(receiver).is_some_and(|member| member.poll.is_some()))
    }

    pub(crate) fn is_member(&self, queue: u16, receiver: Receiver) -> bool {
        let partitions = self.queue(queue).partitions.as_ref();
        partitions.is_some_and(|all| all.group_of(receiver).is_some())
    }
}
