//! The memory with which a long run recognises work that repeats.

use super::super::trace::InstanceId;
use crate::base::fact::EventId;
use crate::base::value::{Millis, Row};
use crate::model::expression::Failure;
use crate::model::program::Relation;
use crate::model::program::value_flow::IdleCounters;
use rpds::RedBlackTreeMap;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(in crate::engine::simulation) struct Watch {
    /// Requests, answers, redeliveries and failures, by the hash of their values.
    pub actions: RedBlackTreeMap<u64, Tally>,
    /// Number of events, and sequence number of the agenda, when something new last happened.
    pub new_at: EventId,
    pub new_sequence: u64,
    /// Sequence number of the agenda when the watch began.
    pub first_sequence: u64,
    pub is_endless: bool,
    /// It is endless because new items keep coming, so some of them are always in progress.
    pub has_source: bool,
    /// The values that do not count as new.
    pub counters: Rc<IdleCounters>,
}

impl Watch {
    pub fn new(events: EventId, sequence: u64, counters: IdleCounters) -> Watch {
        Watch {
            actions: RedBlackTreeMap::new(),
            new_at: events,
            new_sequence: sequence,
            first_sequence: sequence,
            is_endless: false,
            has_source: false,
            counters: Rc::new(counters),
        }
    }
}

/// The rounds of one action.
#[derive(Clone, Debug)]
pub(in crate::engine::simulation) struct Tally {
    pub rounds: u32,
    /// Number of events before the first round.
    pub first: EventId,
    pub began: Millis,
    /// Time of the last round, and its distance from the one before.
    pub at: Millis,
    pub every: Millis,
    pub instance: InstanceId,
    pub work: Option<RepeatedWork>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum RepeatedWork {
    /// The same message of this queue.
    Delivered(u16, Row),
    /// A message or call with the same values, by a pass that has read or received them.
    Sent(Relation, Row),
    /// A pass fails in this line.
    Failed(u32, Rc<Failure>),
    /// Any other request, in this line. It may be a heartbeat.
    Step(u32, StepRole),
}

/// The part that a request has in keeping a run busy, the likeliest cause first.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub(crate) enum StepRole {
    /// It changes something as the first step of its pass.
    Starts,
    Changes,
    Asks,
}

impl RepeatedWork {
    /// A redelivery is the reason for what its handler repeats, so it comes first.
    pub(in crate::engine::simulation) fn rank(&self) -> u8 {
        match self {
            RepeatedWork::Delivered(..) => 0,
            RepeatedWork::Sent(..) => 1,
            RepeatedWork::Failed(..) => 2,
            RepeatedWork::Step(_, role) => 3 + *role as u8,
        }
    }
}

/// Work that a run repeats without an end.
#[derive(Clone, Debug, PartialEq)]
pub struct Repetition {
    pub(crate) instance: InstanceId,
    pub(crate) work: RepeatedWork,
    /// `None` if the time between two rounds is not known exactly.
    pub(crate) every: Option<Millis>,
    /// Line and error with which the passes of its service keep failing.
    pub(crate) failure: Option<(u32, Rc<Failure>)>,
    /// The time up to which it was observed. `None`: for ever.
    pub(crate) lasts_until: Option<Millis>,
}

impl Repetition {
    /// False for work that a healthy design may do for ever.
    pub(crate) fn is_harmful(&self) -> bool {
        !matches!(self.work, RepeatedWork::Step(..))
    }
}
