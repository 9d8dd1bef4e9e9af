//! The outcome of one value, and a range of values that share it.

use crate::judge::verdict::Verdict;
use crate::model::program::FindingKind;
use crate::search::PointCount;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Holds,
    /// A promise is broken without a crash.
    Fails(FindingKind),
    FailsAfterCrash(FindingKind),
    /// A run has no end, the promises do not decide it, or the limit of work was reached.
    Unknown,
}

impl Outcome {
    pub fn verdict(self) -> Verdict {
        match self {
            Outcome::Holds => Verdict::Healthy,
            Outcome::Fails(kind) | Outcome::FailsAfterCrash(kind) => Verdict::Broken(kind),
            Outcome::Unknown => Verdict::Unknown,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ValueRange {
    pub from: i64,
    /// Inclusive.
    pub to: i64,
    pub outcome: Outcome,
    /// The count of crash points that hold, if it is the same for all tried values and some crash points fail.
    pub count: Option<PointCount>,
}
