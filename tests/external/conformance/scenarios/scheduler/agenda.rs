//! Agenda of virtual time, ordered like the engine's: by time, then by insertion.

use super::super::protocol::Answer;
use crashpoint::base::value::Millis;
use std::collections::BTreeMap;

/// An event scheduled in virtual time.
#[derive(Clone, Debug)]
pub enum AgendaEntry {
    Fire {
        instance: usize,
        trigger: u16,
        life: u32,
        round: u32,
    },
    Arrive {
        task: u32,
        request: u32,
    },
    Finish {
        task: u32,
        request: u32,
    },
    Reply {
        task: u32,
        request: u32,
        answer: Answer,
    },
    Continue {
        task: u32,
    },
    Ask {
        task: u32,
    },
    Deliver {
        task: u32,
        /// The messages of one pass.
        handed: Vec<HandedDelivery>,
    },
    /// Also the end of a nack delay.
    LeaseEnds {
        queue: u16,
        delivery: u32,
    },
    Deadlock {
        task: u32,
        wait: u32,
    },
    Renew {
        renewal: LeaseRenewal,
    },
    /// A buffered publish reaches its broker, or its answer the process.
    Publish {
        number: u32,
        answer: Option<Answer>,
    },
    Restart {
        instance: usize,
        life: u32,
    },
    Resume {
        instance: usize,
        life: u32,
    },
    Fault {
        fault: usize,
    },
    Up {
        party: super::Party,
    },
}

/// A message on its way to a consumer.
#[derive(Clone, Debug)]
pub struct HandedDelivery {
    pub queue: u16,
    pub delivery: u32,
    pub connection: u32,
    pub row: crashpoint::base::value::Row,
    /// Delivery count, including this delivery.
    pub count: u32,
}

/// A background renewal of a lease.
#[derive(Clone, Debug)]
pub struct LeaseRenewal {
    pub task: u32,
    pub pass: u32,
    pub pc: u32,
    pub round: u32,
    pub delivery: (u16, u32),
    /// Occurrence number of its step, once sent.
    pub sent: Option<u32>,
}

#[derive(Default)]
pub struct Agenda {
    entry: BTreeMap<(Millis, u64), (AgendaEntry, bool)>,
    sequence: u64,
    polls: u32,
    /// When a process or party came back last.
    pub last_outage_end: Millis,
}

impl Agenda {
    pub fn add(&mut self, at: Millis, entry: AgendaEntry) {
        self.put(at, entry, false);
    }

    /// The next poll. A run may end when only polls are left.
    pub fn add_poll(&mut self, at: Millis, entry: AgendaEntry) {
        self.polls += 1;
        self.put(at, entry, true);
    }

    fn put(&mut self, at: Millis, entry: AgendaEntry, poll: bool) {
        self.sequence += 1;
        self.entry.insert((at, self.sequence), (entry, poll));
    }

    pub fn next_at(&self) -> Option<Millis> {
        self.entry.keys().next().map(|(at, _)| *at)
    }

    pub fn pop(&mut self) -> Option<(Millis, AgendaEntry)> {
        let ((at, _), (entry, poll)) = self.entry.pop_first()?;
        self.polls -= u32::from(poll);
        if matches!(
            entry,
            AgendaEntry::Restart { .. } | AgendaEntry::Resume { .. } | AgendaEntry::Up { .. }
        ) {
            self.last_outage_end = at;
        }
        Some((at, entry))
    }

    /// Instances that will restart.
    pub fn restarts(&self) -> impl Iterator<Item = usize> {
        self.entry.values().filter_map(|(entry, _)| match entry {
            AgendaEntry::Restart { instance, .. } => Some(*instance),
            _ => None,
        })
    }

    pub fn polls(&self) -> u32 {
        self.polls
    }

    pub fn only_polls(&self) -> bool {
        self.entry.len() == self.polls as usize
    }
}
