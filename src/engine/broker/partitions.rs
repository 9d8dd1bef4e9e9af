//! Partitioned queues: an append-only log per partition, read by consumer groups.
//!
//! - A message's key decides its partition.
//! - Kafka's client hands out a backlog partition by partition, so there is no order across partitions.
//! - Each group has one committed offset per partition. An acknowledgement commits the offset behind its message, and
//!   so acknowledges all earlier messages of the partition.
//! - A *rebalance* follows every join and leave: a new generation, with partitions assigned in the order of joining and
//!   read again from their committed offsets.
//! - The settings of a member's client ([`MemberRules`]) add to these rules; their defaults change nothing.
//! - A pass that ends well without an acknowledgement continues with the next message; the committed offset stays.

use super::{Message, Receiver, is_refused};
use crate::base::fact::Log;
use crate::base::fingerprint::Fingerprint;
use crate::model::program::StaleHandle;
use group::ConsumerGroup;
use rpds::{RedBlackTreeMap, Vector};

mod append;
mod delivery;
mod group;
mod invariants;
mod membership;
mod offsets;
mod pending_offsets;
mod poll;
mod rebalance_wait;
mod retention;
mod uncommitted;

pub(crate) use group::{AutoCommit, MemberRules};
pub use membership::GroupState;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Partitions {
    logs: Vec<Vector<Message>>,
    /// By partition: offset of the oldest message that retention has not deleted.
    starts: Vec<u32>,
    /// Messages of open transactions, by their number, with that of the transaction.
    undecided: RedBlackTreeMap<u32, u32>,
    /// Those of the undecided messages that only hold their place: the queue accepts them at the commit.
    reserved: RedBlackTreeMap<u32, ()>,
    /// Numbers of the messages of aborted transactions.
    aborted: RedBlackTreeMap<u32, ()>,
    /// By group number of the program.
    groups: Vec<ConsumerGroup>,
    /// Handle of each delivery of the queue, by its number, from 1.
    handles: Log<PartitionHandle>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct LogPosition {
    partition: usize,
    offset: u32,
}

impl LogPosition {
    fn hash_into(self, print: &mut Fingerprint) {
        print.count(self.partition);
        print.number(self.offset);
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct PartitionHandle {
    group: usize,
    generation: u32,
    position: LogPosition,
    receiver: Receiver,
}

impl Partitions {
    fn new(partitions: u32, groups: usize) -> Partitions {
        let partitions = partitions as usize;
        Partitions {
            logs: vec![Vector::new(); partitions],
            starts: vec![0; partitions],
            undecided: RedBlackTreeMap::new(),
            reserved: RedBlackTreeMap::new(),
            aborted: RedBlackTreeMap::new(),
            groups: (0..groups).map(|_| ConsumerGroup::new(partitions)).collect(),
            handles: Log::new(),
        }
    }

    /// Messages that some group has not acknowledged; all messages if there is no group. Aborted and reserved ones are left out.
    pub fn waiting(&self) -> impl Iterator<Item = &Message> {
        self.logs.iter().enumerate().flat_map(|(partition, log)| {
            let stored = self.groups.iter().map(|group| group.committed[partition]).min();
            let first = stored.unwrap_or(0).max(self.starts[partition]);
            let rest = log.iter().skip(first as usize);
            rest.filter(|message| self.counts(message.number))
        })
    }

    fn counts(&self, message: u32) -> bool {
        !self.aborted.contains_key(&message) && !self.reserved.contains_key(&message)
    }

    /// Number of messages in the logs, with those that retention has deleted.
    pub fn message_count(&self) -> u32 {
        // Messages have 32-bit numbers.
        self.logs.iter().map(|log| log.len() as u32).sum()
    }

    /// Removes all messages and offsets. Handles and generations stay.
    pub fn clear(&mut self) {
        let partitions = self.logs.len();
        self.logs = vec![Vector::new(); partitions];
        self.starts = vec![0; partitions];
        for group in &mut self.groups {
            group.clear(partitions);
        }
    }

    /// Hashes messages, groups and usable handles. Handles of earlier generations are usable only if the queue accepts
    /// stale ones.
    pub fn hash_into(&self, queue: u16, stale: StaleHandle, print: &mut Fingerprint) {
        for log in &self.logs {
            print.count(log.len());
            log.iter().for_each(|message| message.hash_into(print));
        }
        if self.starts.iter().any(|start| *start > 0) {
            self.starts.iter().for_each(|start| print.number(*start));
        }
        self.aborted.keys().for_each(|number| print.number(*number));
        self.groups.iter().for_each(|group| group.hash_into(print));
        for (delivery, handle) in (1..).zip(self.handles.iter()) {
            let current = self.holds(handle);
            if !current && is_refused(stale) {
                continue;
            }
            print.delivery(queue, delivery);
            print.flag(current);
            print.count(handle.group);
            handle.position.hash_into(print);
            print.session(handle.receiver);
        }
    }

    fn handle(&self, delivery: u32) -> Option<PartitionHandle> {
        let index = usize::try_from(delivery.checked_sub(1)?).ok()?;
        self.handles.get(index).copied()
    }

    /// True for a handle of the current generation whose receiver is still a member.
    pub fn is_current(&self, delivery: u32) -> bool {
        self.handle(delivery).is_some_and(|handle| self.holds(&handle))
    }

    fn holds(&self, handle: &PartitionHandle) -> bool {
        let group = &self.groups[handle.group];
        group.generation == handle.generation && group.is_member(handle.receiver)
    }

    fn message(&self, position: LogPosition) -> Option<&Message> {
        self.logs.get(position.partition)?.get(position.offset as usize)
    }

    fn group_of(&self, receiver: Receiver) -> Option<usize> {
        self.groups.iter().position(|group| group.is_member(receiver))
    }

    /// The next message for this receiver: one that it has fetched, or else the oldest. `pending`: the deliveries whose offsets open transactions hold.
    fn next_for(&self, receiver: Receiver, pending: &[u32]) -> Option<(usize, LogPosition)> {
        let number = self.group_of(receiver)?;
        let group = &self.groups[number];
        let partitions = (0..self.logs.len()).filter(|partition| group.owner(*partition) == Some(receiver));
        let partitions = partitions.filter(|partition| !self.awaits_offset(number, *partition, pending));
        let next = partitions.filter_map(|partition| {
            let offset = group.next[partition];
            let position = self.first_readable(LogPosition { partition, offset }, group.rules(receiver))?;
            let number = self.message(position)?.number;
            let rank = if group.rules(receiver).prefers_newest {
                !number
            } else {
                number
            };
            Some(((position.offset >= group.fetched_to[partition], rank), position))
        });
        next.min().map(|(_, position)| (number, position))
    }

    /// Records a delivery. Returns the message with its earlier delivery count.
    fn record_delivery(&mut self, number: usize, position: LogPosition, receiver: Receiver) -> Option<Message> {
        let mut message = self.message(position)?.clone();
        let group = &mut self.groups[number];
        let before = group.delivery_count(position);
        message.ready_by = group.ready_by(position).unwrap_or(message.ready_by);
        group.record_delivery(position);
        let is_new = position.offset >= group.fetched_to[position.partition] && self.logs.len() > 1;
        if is_new && group.rules(receiver).fetches_by_partition {
            group.fetched_to[position.partition] = self.logs[position.partition].len() as u32;
        }
        self.handles.push(PartitionHandle {
            group: number,
            generation: group.generation,
            position,
            receiver,
        });
        if let Some(kept) = self.logs[position.partition].get_mut(position.offset as usize) {
            kept.deliveries = kept.deliveries.max(before + 1);
        }
        message.deliveries = before;
        Some(message)
    }
}

#[cfg(test)]
mod tests;
