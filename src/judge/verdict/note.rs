//! The remarks that stand beside a verdict.

use super::{Finding, OutdatedRow};
use crate::base::value::Millis;
use crate::engine::simulation::Repetition;
use crate::model::expression::Failure;
use crate::model::program::{MissingSite, Relation};

/// A remark beside the verdict. `fault` is an index into the faults of the run.
#[derive(Clone, Debug, PartialEq)]
pub enum Note {
    /// The text has no promise.
    NoPromise,
    /// The run was stopped at the limit of events.
    Stopped,
    /// `until` ended the run while this was in progress: the promise is not proven either way.
    InProgress(Box<Finding>),
    /// The fault never struck.
    NotHit { fault: usize, missing: MissingSite },
    /// Another fault struck first, so that this one had nothing left to hit.
    NothingLeftToHit { fault: usize },
    /// A called party, a written table or a used queue that no promise mentions or spans.
    Unmentioned(Relation),
    /// An outside party got more calls than without faults, and the promises use it only as a cause.
    Repeated {
        party: Relation,
        calls: usize,
        usual: usize,
    },
    /// The relation of a promise has no entry to check, even without faults.
    NothingToCheck(Relation),
    /// The condition of the promise in this line excludes all entries, also without faults. Other promises were checked.
    UnusedPromise { line: u32 },
    /// One effect matches several rows of the causes, even without faults: the promise in this line cannot see a missing one.
    AmbiguousMatching { line: u32, table: Relation },
    /// A promise holds only through a version of a row that was later changed or deleted.
    Outdated(Box<OutdatedRow>),
    /// A select in the promise in this line fails, so the promise cannot be checked.
    FailedSelect { line: u32, failure: Failure },
    /// The run was stopped because the statement in this line reached the limit of steps.
    StatementStopped { line: u32 },
    /// Work fails or is done again without an end, in the run or after its `until`. At a limit also the line that has run most often.
    Repeats(Box<Repetition>),
    /// All promises hold at `until`, but this one is broken when the run lasts until the time `by`.
    BrokenLater { finding: Box<Finding>, by: Millis },
}
