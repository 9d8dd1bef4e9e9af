//! Counts the work of one statement, and ends it at [`limits::STATEMENT_STEPS`].
//!
//! A step is about the evaluation of one part of an expression, or one byte of memory that stays in use.

use crate::base::limits;
use crate::base::value::Millis;
use crate::model::expression::Failure;
use std::cell::Cell;

/// Steps of reading a row.
const READ_STEPS: u64 = 12;

/// Steps of beginning a scan or a join.
pub(super) const SCAN_STEPS: u64 = 96;

/// Steps of storing a row, and of each of its keys.
pub(super) const WRITE_STEPS: u64 = 192;
pub(super) const KEY_STEPS: u64 = 64;

/// Steps in one unit of a run's work.
pub(super) const STEPS_PER_WORK: u64 = 32;

/// Steps that the work of the statement's event covers.
const COVERED_STEPS: u64 = 1_024;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Meter {
    rows: Cell<u64>,
    steps: Cell<u64>,
    /// The statement has read the clock, or taken an id: the next execution can differ although no row has changed.
    pub is_volatile: Cell<bool>,
    /// Readings of the clock that no comparison has explained, and the time for which all others keep their results.
    pub clock_reads: Cell<i64>,
    pub holds_for: Cell<Option<Millis>>,
}

impl Meter {
    pub fn spend(&self, steps: u64) -> Result<(), Failure> {
        self.steps.set(self.steps.get().saturating_add(steps));
        match self.is_exceeded() {
            true => Err(Failure::too_many_steps()),
            false => Ok(()),
        }
    }

    pub fn read_row(&self) -> Result<(), Failure> {
        self.rows.set(self.rows.get() + 1);
        self.spend(READ_STEPS)
    }

    /// Stays true, also if the failure was ignored.
    pub fn is_exceeded(&self) -> bool {
        self.steps.get() > limits::STATEMENT_STEPS
    }

    /// The work for the run: the rows that were read, unless the statement does much more than read them.
    pub fn work(&self) -> u64 {
        let steps = self.steps.get().min(limits::STATEMENT_STEPS);
        self.rows
            .get()
            .max(steps.saturating_sub(COVERED_STEPS) / STEPS_PER_WORK)
    }
}
