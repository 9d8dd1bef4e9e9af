//! The one count of work, for all budgets and slices. It never depends on the clock or on other threads.
//!
//! The kernel adds its steps, idle ones included, the parser its texts, and the verdict the runs that it reads. The count belongs to the
//! thread, so that it has also the runs that a verdict or an explanation makes by itself. Only differences can be read.

use std::cell::Cell;

thread_local! {
    static SPENT: Cell<u64> = const { Cell::new(0) };
}

/// A unit is about one instruction, one entry of the agenda, or one row that SQL reads.
pub(crate) fn spend(work: u64) {
    SPENT.set(SPENT.get().wrapping_add(work));
}

/// Counts all work of this thread from its start, so it must not be kept from one slice to the next.
#[derive(Clone, Copy, Debug)]
pub struct WorkMeter {
    start: u64,
}

impl WorkMeter {
    pub fn start() -> WorkMeter {
        WorkMeter { start: SPENT.get() }
    }

    pub fn spent(self) -> u64 {
        SPENT.get().wrapping_sub(self.start)
    }

    /// Returns the rest of a budget, unless it is used up.
    pub fn left_of(self, budget: u64) -> Option<u64> {
        budget.checked_sub(self.spent()).filter(|left| *left > 0)
    }
}
