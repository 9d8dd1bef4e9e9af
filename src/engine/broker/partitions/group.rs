//! One consumer group of a partitioned queue: members, offsets, partition assignment.

use super::{LogPosition, PartitionHandle};
use crate::base::fact::EventId;
use crate::base::fingerprint::Fingerprint;
use crate::base::value::Millis;
use crate::engine::broker::{BrokerEvent, Receiver};
use rpds::RedBlackTreeMap;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct ConsumerGroup {
    pub generation: u32,
    /// In the order of joining.
    pub members: Vec<GroupMember>,
    /// A member has joined or left. Deliveries stop until the rebalance.
    pub needs_rebalance: bool,
    /// By partition: committed offset, which is that of the first message not acknowledged.
    pub committed: Vec<u32>,
    /// By partition: false while the broker has no usable offset of the group. `committed` is then the place where its member began.
    pub has_offset: Vec<bool>,
    /// A member has joined that knew the group as new.
    was_new: bool,
    /// Time at which the last member left, if the broker then lets the offsets expire.
    empty_since: Option<Millis>,
    /// Start of the rebalance that waits for members.
    pub waits_since: Option<Millis>,
    /// No rebalance is scheduled before the time limit: the last member that gets ready must ask for one.
    pub is_held_up: bool,
    /// By partition: offset of the next delivery.
    pub next: Vec<u32>,
    /// By partition: end of the records that its reader has fetched in one piece, and hands out before those of other partitions.
    pub fetched_to: Vec<u32>,
    /// By partition: the member that the last rebalance gave it to. It can commit until the next one.
    pub readers: Vec<Option<Receiver>>,
    /// By partition: messages before this offset are redelivered because of that event.
    rewound: Vec<(u32, EventId)>,
    deliveries: RedBlackTreeMap<LogPosition, u32>,
    /// The records that removed members still have of their last poll, in the order in which their programs get it.
    pub polled: Vec<PartitionHandle>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct GroupMember {
    pub receiver: Receiver,
    /// Time of the disconnect, or of the last heartbeat before its process froze or was cut off; none while connected.
    pub silent_since: Option<Millis>,
    /// Its process is frozen or cut off: requests that were on their way do not count as heartbeats.
    pub unreachable: bool,
    pub rules: MemberRules,
    pub poll: Option<Poll>,
}

/// The rest of a poll that has returned several records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Poll {
    pub ends_at: Millis,
    pub left: u32,
}

/// Settings of a member's client, and the rules of its broker for groups.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct MemberRules {
    /// The group has no committed offset when its first member joins.
    pub is_new_group: bool,
    pub starts_at_end: bool,
    pub reads_uncommitted: bool,
    pub auto_commit: Option<AutoCommit>,
    pub rebalance_waits: bool,
    pub offset_goes_back: bool,
    /// Records of one poll, at most. None: each delivery has a lease of its own.
    pub poll_size: Option<u32>,
    /// Other threads do the work, so the poll timeout does not limit it.
    pub polls_during_work: bool,
    /// A backlog comes partition by partition.
    pub fetches_by_partition: bool,
    /// It begins with the partition of the newest message, not with that of the oldest.
    pub prefers_newest: bool,
}

/// The messages that an automatic commit covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AutoCommit {
    /// All that the process has got, as librdkafka does.
    Received,
    /// Those whose pass has ended, as the Java client does.
    Finished,
}

impl ConsumerGroup {
    pub fn new(partitions: usize) -> ConsumerGroup {
        ConsumerGroup {
            generation: 0,
            members: Vec::new(),
            needs_rebalance: false,
            committed: vec![0; partitions],
            has_offset: vec![true; partitions],
            was_new: false,
            empty_since: None,
            waits_since: None,
            is_held_up: false,
            next: vec![0; partitions],
            fetched_to: vec![0; partitions],
            readers: vec![None; partitions],
            rewound: vec![(0, 0); partitions],
            deliveries: RedBlackTreeMap::new(),
            polled: Vec::new(),
        }
    }

    /// Hashes everything except the generation's number, which matters only to handles.
    pub fn hash_into(&self, print: &mut Fingerprint) {
        print.count(self.members.len());
        for member in self.members.iter() {
            print.session(member.receiver);
            print.optional(member.silent_since, Fingerprint::instant);
            print.flag(member.unreachable);
            print.optional(member.poll, |print, poll| {
                print.instant(poll.ends_at);
                print.number(poll.left);
            });
        }
        for handle in &self.polled {
            print.session(handle.receiver);
            handle.position.hash_into(print);
        }
        print.optional(self.empty_since, Fingerprint::instant);
        print.flag(self.needs_rebalance);
        if self.was_new || self.has_offset.contains(&false) {
            print.flag(self.was_new);
            self.has_offset.iter().for_each(|has| print.flag(*has));
        }
        // Otherwise the readers follow from the members, or have no effect.
        if self.needs_rebalance && self.members.iter().any(|member| member.rules.auto_commit.is_some()) {
            for reader in &self.readers {
                print.optional(reader.filter(|reader| self.is_member(*reader)), Fingerprint::session);
            }
        }
        if let Some(since) = self.waits_since {
            print.instant(since);
            print.flag(self.is_held_up);
        }
        for (partition, next) in self.next.iter().enumerate() {
            print.number(self.committed[partition]);
            print.number(*next);
            if self.fetched_to[partition] > *next {
                print.number(self.fetched_to[partition]);
            }
            print.number(self.rewound[partition].0);
        }
        print.count(self.deliveries.size());
        for (position, count) in self.deliveries.iter() {
            position.hash_into(print);
            print.number(*count);
        }
    }

    /// Removes all offsets; members stay.
    pub fn clear(&mut self, partitions: usize) {
        *self = ConsumerGroup {
            generation: self.generation,
            members: self.members.clone(),
            needs_rebalance: self.needs_rebalance,
            readers: self.readers.clone(),
            ..ConsumerGroup::new(partitions)
        };
    }

    pub fn member(&self, receiver: Receiver) -> Option<&GroupMember> {
        self.members.iter().find(|member| member.receiver == receiver)
    }

    pub fn member_mut(&mut self, receiver: Receiver) -> Option<&mut GroupMember> {
        self.members.iter_mut().find(|member| member.receiver == receiver)
    }

    pub fn is_member(&self, receiver: Receiver) -> bool {
        self.member(receiver).is_some()
    }

    pub fn rules(&self, receiver: Receiver) -> MemberRules {
        self.member(receiver).map(|member| member.rules).unwrap_or_default()
    }

    /// The member that reads a partition; none until the rebalance. A client learns of that only when its poll is used up.
    pub fn owner(&self, partition: usize) -> Option<Receiver> {
        let is_within_poll = |reader: &Receiver| self.member(*reader).is_some_and(|member| member.poll.is_some());
        self.readers[partition].filter(|reader| !self.needs_rebalance || is_within_poll(reader))
    }

    pub fn join(&mut self, receiver: Receiver, rules: MemberRules) {
        if rules.is_new_group && !std::mem::replace(&mut self.was_new, true) && self.deliveries.is_empty() {
            self.has_offset.fill(false);
        }
        match self.member_mut(receiver) {
            Some(member) => (member.silent_since, member.unreachable) = (None, false),
            None => {
                self.members.push(GroupMember {
                    receiver,
                    silent_since: None,
                    unreachable: false,
                    rules,
                    poll: None,
                });
                self.needs_rebalance = true;
            }
        }
    }

    pub fn heartbeat(&mut self, receiver: Receiver) {
        if let Some(member) = self.member_mut(receiver).filter(|member| !member.unreachable) {
            member.silent_since = None;
        }
    }

    pub fn leave(&mut self, receiver: Receiver) {
        self.members.retain(|member| member.receiver != receiver);
        self.needs_rebalance = true;
    }

    pub fn request_rebalance(&self, queue: u16, group: u16, events: &mut Vec<BrokerEvent>) {
        if self.needs_rebalance {
            events.push(BrokerEvent::RebalanceNeeded { queue, group });
        }
    }

    /// Every partition is read again from its committed offset.
    pub fn start_generation(&mut self, by: EventId) {
        self.generation += 1;
        self.needs_rebalance = false;
        (self.waits_since, self.is_held_up) = (None, false);
        for partition in 0..self.committed.len() {
            let member = partition.checked_rem(self.members.len());
            self.readers[partition] = member.and_then(|number| Some(self.members.get(number)?.receiver));
            let offset = self.committed[partition];
            self.seek(LogPosition { partition, offset }, by);
        }
    }

    /// At a rebalance: forgets the offsets if the group has had no members for the time of their retention.
    pub fn expire_offsets(&mut self, retention: Millis, now: Millis) {
        if self.members.is_empty() {
            self.empty_since.get_or_insert(now);
        } else if self.empty_since.take().is_some_and(|since| now - since >= retention) {
            self.has_offset.fill(false);
        }
    }

    /// Goes back to a message. Never skips forward. The reader of the partition polls anew.
    pub fn seek(&mut self, position: LogPosition, by: EventId) {
        if let Some(member) = self.readers[position.partition].and_then(|reader| self.member_mut(reader)) {
            member.poll = None;
        }
        self.fetched_to[position.partition] = 0;
        let next = &mut self.next[position.partition];
        if position.offset < *next {
            let rewound = &mut self.rewound[position.partition];
            *rewound = (rewound.0.max(*next), by);
            *next = position.offset;
        }
    }

    /// The event that caused a redelivery; none for a first delivery.
    pub fn ready_by(&self, position: LogPosition) -> Option<EventId> {
        let (until, by) = self.rewound[position.partition];
        (position.offset < until).then_some(by)
    }

    /// Number of deliveries of a message to this group.
    pub fn delivery_count(&self, position: LogPosition) -> u32 {
        self.deliveries.get(&position).copied().unwrap_or(0)
    }

    pub fn record_delivery(&mut self, position: LogPosition) {
        let count = self.delivery_count(position) + 1;
        self.deliveries.insert_mut(position, count);
        self.next[position.partition] = position.offset + 1;
    }

    /// Commits the offset behind a message; a committed offset never goes back.
    pub fn commit(&mut self, position: LogPosition) {
        let behind = position.offset + 1;
        let LogPosition { partition, .. } = position;
        self.committed[partition] = self.committed[partition].max(behind);
        self.next[partition] = self.next[partition].max(behind);
        self.has_offset[partition] = true;
    }

    /// As [`ConsumerGroup::commit`]; some brokers store a member's offset without comparing it.
    pub fn commit_by(&mut self, receiver: Receiver, position: LogPosition) {
        self.commit(position);
        if self.rules(receiver).offset_goes_back {
            self.committed[position.partition] = position.offset + 1;
        }
    }
}
