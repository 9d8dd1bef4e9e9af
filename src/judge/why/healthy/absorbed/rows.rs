//! Explains a statement that prevented a second effect because its row already existed, or no longer belonged to the pass.

use super::{failing_for_good, goes_on_working, has_sent, is_same_work};
use crate::base::fact::EventId;
use crate::judge::why::reason::Reason;
use crate::judge::why::trace_query::{TableAccess, TraceQuery};
use crate::model::program::Relation;
use crate::model::program::conditions::is_by_key;

/// An executed statement that may have protected the run.
struct Guard<'a, 's> {
    trace: &'a TraceQuery<'s>,
    step: EventId,
    table: Relation,
    /// The run without the fault has this outcome less often.
    is_compared: bool,
}

pub(super) fn reason(trace: &TraceQuery<'_>, step: EventId, is_compared: bool) -> Option<Reason> {
    let (table, access) = trace.touches(step)?;
    let guard = Guard {
        trace,
        step,
        table,
        is_compared,
    };
    match access {
        TableAccess::Inserts => guard.copy_refused(),
        TableAccess::Reads => guard.record_found(),
        TableAccess::Changes => guard.row_not_changed(),
    }
}

/// True for an insert whose row an earlier attempt had committed.
pub(super) fn is_refused_copy(trace: &TraceQuery<'_>, insert: EventId) -> bool {
    let Some(row) = trace.row_that_refused(insert) else {
        return false;
    };
    let Some(commit) = trace.commits(row).take_while(|commit| *commit < insert).last() else {
        return false;
    };
    // The row of an interrupted poll is rather a lock that was left behind.
    let is_left_behind = trace.is_poll(commit) && trace.interruption(commit).is_some();
    is_same_work(trace, commit, insert) && !is_left_behind
}

impl Guard<'_, '_> {
    /// A unique index refused the row of a second attempt.
    fn copy_refused(&self) -> Option<Reason> {
        let Guard { trace, step, table, .. } = *self;
        if !is_refused_copy(trace, step) || goes_on_working(trace, step) {
            return None;
        }
        if let Some(reason) = failing_for_good(trace, step) {
            return Some(reason);
        }

        let is_copy = self.is_compared || trace.is_asked(step) || trace.handed_by(step).is_some();
        if !is_copy || has_sent(trace, step) {
            return None;
        }
        say!(trace, [step] => survived_copy_refused(place(table)))
    }

    /// The handler found the record of an earlier attempt and did nothing else.
    fn record_found(&self) -> Option<Reason> {
        let Guard { trace, step, table, .. } = *self;
        if trace.rows(step) == Some(0) || trace.interruption(step).is_some() || !trace.is_in_handler(step) {
            return None;
        }
        let row = trace.found(step).next()?;
        if !trace.commits(row).any(|commit| self.is_by_earlier_attempt(commit)) {
            return None;
        }
        if !self.result_stopped_work() || goes_on_working(trace, step) || has_sent(trace, step) {
            return None;
        }
        say!(trace, [step] => survived_copy_found(place(table), who(step)))
    }

    /// True if a branch on the result left out work. A select that only locks or loads a row protects nothing by finding it.
    fn result_stopped_work(&self) -> bool {
        let mut tests = self.trace.branches_on(self.step);
        tests.any(|branch| self.trace.work_left_out(branch).is_some())
    }

    /// True for an earlier commit by another pass of the same block, for the same message or item.
    fn is_by_earlier_attempt(&self, commit: EventId) -> bool {
        let Guard { trace, step, .. } = *self;
        if commit >= step || trace.is_same_pass(commit, step) || trace.block_at(commit) != trace.block_at(step) {
            return false;
        }
        let message = trace.pass_at(step).map(|pass| pass.message);
        if trace.pass_at(commit).map(|pass| pass.message) == message {
            return true;
        }
        let items = trace.journeys.of_event(step);
        !items.is_empty() && trace.journeys.of_event(commit) == items
    }

    /// An update or deletion found no row, because another pass had changed it.
    fn row_not_changed(&self) -> Option<Reason> {
        let Guard { trace, step, .. } = *self;
        if trace.rows(step) != Some(0) {
            return None;
        }
        let miss = trace.miss(trace.lookup(step)?, None)?;
        let write = miss.write?;
        if trace.is_same_pass(write.after, step) {
            return None;
        }

        let had_claimed = trace.before(step).any(|claim| trace.changes_row(claim, miss.row));
        let reason = match had_claimed {
            true => self.claim_outdated()?,
            false => self.condition_not_met()?,
        };
        Some(reason.and(trace.state_write(Some(write))))
    }

    fn claim_outdated(&self) -> Option<Reason> {
        let Guard { trace, step, table, .. } = *self;
        if !is_by_key(trace.program, table, trace.statement(step)?) {
            return None;
        }
        say!(trace, [step] => survived_claim_outdated(place(table), who(step)))
    }

    fn condition_not_met(&self) -> Option<Reason> {
        let Guard { trace, step, table, .. } = *self;
        // A guard that worked looks the same as a poll that found no work, unless the other run tells them apart.
        if !self.is_compared || trace.handed_by(step).is_none() || goes_on_working(trace, step) {
            return None;
        }
        say!(trace, [step] => survived_condition_not_met(place(table), who(step)))
    }
}
