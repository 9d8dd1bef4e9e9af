//! The result of a search, complete or so far.

use super::reason::BorderReason;
use super::{Number, Outcome, Scale, ValueRange, Witness};
use crate::base::translated::Translated;
use crate::base::value::Millis;
use crate::change::edits::Offer;
use crate::judge::verdict::Verdict;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bound {
    pub number: Number,
    /// The values that the ranges cover. It can extend beyond the scale of the number.
    pub scale: Scale,
    /// Without a crash, then with one.
    pub rows: Vec<BoundRow>,
    pub state: BoundState,
    /// Outcome of the text as it is, with a crash.
    pub own: Outcome,
    /// If no value holds: a failure that remains at the best value.
    pub remainder: Option<Witness>,
    /// If no value holds: a repair for the text at the value of `remainder`. It passes the same trials.
    pub help: Option<Offer>,
    /// Number of values tried.
    pub tried: usize,
    /// The fault lines of the text that struck.
    pub faults: Vec<String>,
    /// The services whose timers were shifted.
    pub timers: Vec<String>,
    pub(super) notes: Notes,
}

/// Facts that only the sentences need.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Notes {
    /// The faults that struck, without crashes.
    pub faults: Translated,
    /// The crashes of the text that struck.
    pub crashes: Translated,
    /// The faults that struck in no run.
    pub missed: Translated,
    /// A trial that a recommended value fails.
    pub failed_trial: Translated,
    /// Numbers of attempts, each with the outage that it outlasts.
    pub outlasted: Vec<(u32, Millis)>,
    /// The reason why there is no repair.
    pub remark: Translated,
    /// The verdict of the first value whose outcome is unknown.
    pub doubt: Option<Verdict>,
    /// The limit of work left phases out at the end of a range.
    pub lacks_phases: bool,
    /// The services whose instances were not shifted against each other.
    pub unshifted: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BoundState {
    Running,
    Done,
    /// The limit of work left values untried or undecided.
    OutOfWork,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BoundRow {
    /// 0, or 1 for a crash at any crash point.
    pub crashes: u8,
    /// Ascending. Values between two ranges are not known yet.
    pub ranges: Vec<ValueRange>,
    /// Ascending.
    pub borders: Vec<Border>,
    /// The row also covers a run with several crashes of the text.
    pub(super) has_several_crashes: bool,
}

/// Two neighbouring values with different outcomes. The side that holds is run with the crash and timing of the failing side.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Border {
    pub below: Witness,
    pub above: Witness,
    pub(super) reason: BorderReason,
}

impl Border {
    /// The side that holds and the side that breaks a promise, if it has both.
    pub(super) fn sides(&self) -> Option<(&Witness, &Witness)> {
        let orders = [(&self.below, &self.above), (&self.above, &self.below)];
        orders
            .into_iter()
            .find(|(good, bad)| good.verdict.is_healthy() && bad.verdict.kind().is_some())
    }
}

impl BoundRow {
    /// Returns the range with this value.
    pub fn at(&self, value: i64) -> Option<&ValueRange> {
        self.ranges
            .iter()
            .find(|range| (range.from..=range.to).contains(&value))
    }

    /// The ranges that hold.
    pub fn holding(&self) -> impl Iterator<Item = &ValueRange> {
        self.ranges.iter().filter(|range| range.outcome == Outcome::Holds)
    }
}
