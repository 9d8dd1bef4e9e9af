//! The agenda: the event queue of the simulation, ordered by (time, sequence). No other source of order exists.

use super::trace::{InstanceId, Party};
use super::world::{HandedDelivery, PublishResult, TaskId};
use crate::base::fact::EventId;
use crate::base::tree::Tree;
use crate::base::value::{Millis, Value};
use crate::engine::invariant::{Checked, require};
use crate::model::expression::Failure;

/// A scheduled event. A *void* entry does nothing when it is due.
#[derive(Clone, Debug, Hash)]
pub(super) enum AgendaEntry {
    /// A trigger fires. Void after a restart of the instance, except for `at`.
    Fire {
        instance: InstanceId,
        trigger: u16,
        life: u32,
        round: u32,
    },
    /// A request reaches its party.
    Arrive {
        task: TaskId,
        request: u32,
    },
    /// An outside party has finished its work, or a sleep has ended.
    Finish {
        task: TaskId,
        request: u32,
    },
    /// A lock may be free: the party continues a waiting statement.
    Woken {
        task: TaskId,
        request: u32,
    },
    /// The reply reaches the process.
    Reply {
        task: TaskId,
        request: u32,
        answer: Result<Value, Failure>,
    },
    /// The caller of a request stops waiting for the reply (`within`).
    GiveUp {
        task: TaskId,
        request: u32,
    },
    /// Deadlock check, one second after a lock wait began.
    Deadlock {
        task: TaskId,
        wait: u32,
    },
    /// A task continues: its process is not frozen any more, or the pause of a loop has ended.
    Continue {
        task: TaskId,
    },
    /// A receiver or follower asks its party for work.
    Ask {
        task: TaskId,
    },
    /// A message reaches the receiver that waited for it.
    Deliver {
        task: TaskId,
        message: HandedDelivery,
    },
    /// A listener may accept a message; void if another one has.
    Offer {
        queue: u16,
        task: TaskId,
    },
    LeaseEnds {
        queue: u16,
        delivery: u32,
    },
    DelayOver {
        queue: u16,
        message: u32,
    },
    /// The message expires; void if it has left its queue.
    Expires {
        queue: u16,
        message: u32,
    },
    /// Consumer timeout; void if the delivery has ended.
    AckTimeout {
        queue: u16,
        delivery: u32,
    },
    /// A broker has missed the heartbeats of a frozen or unreachable process; void if it is back.
    HeartbeatTimeout {
        instance: InstanceId,
        life: u32,
        broker: u16,
    },
    /// The partitions of a consumer group are assigned anew; `cause` is the join or leave.
    Rebalance {
        queue: u16,
        group: u16,
        cause: Option<EventId>,
    },
    /// Session timeout of a disconnected member of a consumer group.
    SessionEnds {
        queue: u16,
        receiver: TaskId,
    },
    /// A database learns that the client of a session has gone.
    SessionCloses {
        database: u16,
        session: TaskId,
    },
    /// The timer of a receiver's client commits its offsets.
    AutoCommit {
        task: TaskId,
        queue: u16,
    },
    /// The broker aborts the transaction with this number; void if it has ended.
    TransactionTimeout {
        number: u32,
    },
    Renew(LeaseRenewal),
    /// An asynchronous publish reaches its broker (`result` is `None`), or its publisher confirm reaches the process.
    AsyncPublish {
        number: u32,
        result: Option<PublishResult>,
    },
    Restart {
        instance: InstanceId,
        life: u32,
    },
    Resume {
        instance: InstanceId,
        life: u32,
    },
    /// A fault that the text puts at a time.
    TimedFault {
        fault: u16,
    },
    /// A process receives the signal to stop.
    StopSignal {
        instance: InstanceId,
    },
    /// A stopping process is killed.
    GraceEnds {
        instance: InstanceId,
    },
    Up {
        party: Party,
    },
    Heal,
}

/// Decides whether an entry keeps a run from being quiescent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum EntryKind {
    Work,
    /// A firing of `every`.
    Poll,
    /// A timeout that may be void when it is due.
    Timer,
}

/// A background lease renewal (`keep`), to be sent or on its way to the broker.
#[derive(Clone, Debug, Hash)]
pub(super) struct LeaseRenewal {
    pub task: TaskId,
    /// The renewal ends with this pass.
    pub pass: u32,
    /// Position of the `keep` instruction.
    pub pc: u32,
    /// From 1.
    pub round: u32,
    pub receipt: (u16, u32),
    /// Visit and time of sending, once sent.
    pub sent: Option<(u32, Millis)>,
}

/// Time and sequence number of an entry.
pub(super) type AgendaKey = (Millis, u64);

/// Leaves room for entries that are brought forward.
const SEQUENCE_FIRST: u64 = 1 << 32;

/// Counts polls and timers separately: a run that has only those left may be quiescent.
#[derive(Clone, Debug)]
pub(super) struct Agenda {
    entries: Tree<AgendaKey, (AgendaEntry, EntryKind)>,
    sequence: u64,
    polls: u32,
    timers: u32,
}

impl Agenda {
    pub fn new() -> Agenda {
        Agenda {
            entries: Tree::new(),
            sequence: SEQUENCE_FIRST,
            polls: 0,
            timers: 0,
        }
    }

    pub fn add(&mut self, at: Millis, entry: AgendaEntry) {
        self.insert(at, entry, EntryKind::Work);
    }

    pub fn add_poll(&mut self, at: Millis, entry: AgendaEntry) {
        self.polls += 1;
        self.insert(at, entry, EntryKind::Poll);
    }

    pub fn add_timer(&mut self, at: Millis, entry: AgendaEntry) {
        self.timers += 1;
        self.insert(at, entry, EntryKind::Timer);
    }

    fn insert(&mut self, at: Millis, entry: AgendaEntry, kind: EntryKind) {
        self.entries.insert((at, self.sequence), (entry, kind));
        self.sequence += 1;
    }

    /// Sequence number of the next entry that is added.
    pub fn sequence(&self) -> u64 {
        self.sequence
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn next_at(&self) -> Option<Millis> {
        self.entries.first().map(|((at, _), _)| *at)
    }

    /// Several entries are due at the next instant.
    pub fn is_tied(&self) -> bool {
        let mut next = self.entries.iter().map(|((at, _), _)| *at);
        next.next().is_some_and(|first| next.next() == Some(first))
    }

    pub fn pop(&mut self) -> Option<(Millis, AgendaEntry)> {
        let key = self.entries.first()?.0;
        Some((key.0, self.remove(key)?))
    }

    /// Removes matching entries.
    pub fn cancel(&mut self, gone: impl Fn(&AgendaEntry) -> bool) {
        let keys: Vec<AgendaKey> = self
            .entries()
            .filter(|(_, entry)| gone(entry))
            .map(|(key, _)| key)
            .collect();
        for key in keys {
            self.remove(key);
        }
    }

    fn remove(&mut self, key: AgendaKey) -> Option<AgendaEntry> {
        let (entry, kind) = self.entries.remove(&key)?;
        self.polls -= u32::from(kind == EntryKind::Poll);
        self.timers -= u32::from(kind == EntryKind::Timer);
        Some(entry)
    }

    /// Replaces entries; each keeps its place.
    pub fn replace(&mut self, new: impl Fn(&AgendaEntry) -> Option<AgendaEntry>) {
        let replaced = self.entries().filter_map(|(key, entry)| Some((key, new(entry)?)));
        let replaced: Vec<(AgendaKey, AgendaEntry)> = replaced.collect();
        for (key, entry) in replaced {
            if let Some((old, _)) = self.entries.get_mut(&key) {
                *old = entry;
            }
        }
    }

    /// All entries, in order.
    pub fn entries(&self) -> impl Iterator<Item = (AgendaKey, &AgendaEntry)> {
        self.entries.iter().map(|(key, (entry, _))| (*key, entry))
    }

    /// True if the run cannot come to rest before this entry.
    pub fn is_work(&self, key: AgendaKey) -> bool {
        matches!(self.entries.get(&key), Some((_, EntryKind::Work)))
    }

    /// Makes an entry the first of its instant.
    pub fn bring_forward(&mut self, key: AgendaKey) {
        let Some(entry) = self.entries.get(&key).cloned() else {
            return;
        };
        // The first entry of the instant; at the latest the entry itself.
        let first = self
            .entries
            .iter()
            .map(|((at, place), _)| (*at, *place))
            .find(|(at, _)| *at == key.0);
        self.entries.remove(&key);
        let place = first
            .map_or(key.1, |(_, place)| place.min(SEQUENCE_FIRST))
            .saturating_sub(1);
        self.entries.insert((key.0, place), entry);
    }

    /// False if the next entry cannot bring a process to a crash point.
    pub fn next_may_reach_crash_point(&self) -> bool {
        let opens = |(_, (entry, _)): &(_, (AgendaEntry, EntryKind))| {
            matches!(
                entry,
                AgendaEntry::Fire { .. }
                    | AgendaEntry::Reply { .. }
                    | AgendaEntry::GiveUp { .. }
                    | AgendaEntry::Continue { .. }
                    | AgendaEntry::Ask { .. }
                    | AgendaEntry::Deliver { .. }
                    | AgendaEntry::StopSignal { .. }
            )
        };
        self.entries.first().is_some_and(opens)
    }

    pub fn polls(&self) -> u32 {
        self.polls
    }

    pub fn timers(&self) -> u32 {
        self.timers
    }

    pub fn only_polls_and_timers(&self) -> bool {
        self.entries.len() == self.polls as usize + self.timers as usize
    }

    pub fn check(&self) -> Checked {
        let (mut polls, mut timers) = (0, 0);
        for (_, (_, kind)) in self.entries.iter() {
            polls += u32::from(*kind == EntryKind::Poll);
            timers += u32::from(*kind == EntryKind::Timer);
        }
        let rule = "the agenda counts its polls and timers";
        require((polls, timers) == (self.polls, self.timers), rule, (polls, timers))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::invariant::assert_breaks;

    #[test]
    fn a_wrong_count_of_timers_is_found() {
        let mut agenda = Agenda::new();
        agenda.add_timer(1, AgendaEntry::Heal);
        assert_eq!(agenda.check(), Ok(()));
        agenda.timers = 0;
        assert_breaks(agenda.check(), "counts its polls and timers");
    }
}
