//! The one count of work, for all budgets and slices. It never depends on the clock or on other threads.
//!
//! The kernel adds its steps, idle ones included, the parser its texts, and the verdict the runs that it reads. The count belongs to the
//! thread, so that it has also the runs that a verdict or an explanation makes by itself. Only differences can be read.

use std::cell::Cell;

/// Bytes of JSON that are parsed and written in about the time of one unit.
const JSON_BYTES_PER_WORK: usize = 8;

thread_local! {
    static SPENT: Cell<u64> = const { Cell::new(0) };
}

/// A unit is about one instruction, one entry of the agenda, or one row that SQL reads.
pub(crate) fn spend(work: u64) {
    SPENT.set(SPENT.get().wrapping_add(work));
}

/// Charges a function for the JSON that it parses. The limits of a single run do not count this, so it ends no run.
pub(crate) fn spend_on_json(bytes: usize) {
    spend((bytes / JSON_BYTES_PER_WORK) as u64);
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
