//! Reasons why a second pass found a row while the first one was still at work on it.

use super::super::reason::Reason;
use super::{Fork, TwoAttempts};
use crate::base::fact::EventId;
use crate::engine::simulation::PassOutcome;
use crate::judge::journey::Entry;
use crate::model::program::conditions::asks_for;
use crate::model::sql::Statement;

impl<'s> Fork<'_, 's> {
    /// The second pass found the row at `looked`. A first pass that had claimed nothing and acted last is the one that came too late.
    pub(super) fn found_by_rival(&self, attempts: TwoAttempts<'s>, row: Entry, looked: EventId) -> Option<Reason> {
        let had_claimed = attempts
            .first
            .has_step(|step| step < looked && self.may_claim(step, row));
        if attempts.other < attempts.one
            && !had_claimed
            && let Some((looked, row)) = self.shared_row(attempts.swapped())
            && let Some(reason) = self.found_at_work(attempts.swapped(), row, looked)
        {
            return Some(reason);
        }
        self.found_at_work(attempts, row, looked)
    }

    fn may_claim(&self, step: EventId, row: Entry) -> bool {
        let trace = self.trace;
        trace.changed(step).next().is_some() && trace.other_item(step).is_none() && trace.inserter(row) != Some(step)
    }

    fn found_at_work(&self, attempts: TwoAttempts<'s>, row: Entry, looked: EventId) -> Option<Reason> {
        let (trace, table) = (self.trace, row.relation);
        let TwoAttempts {
            first,
            second,
            one,
            other,
        } = attempts;
        let (holder, finder) = (first.instance, second.instance);
        let is_race = self.is_race(attempts, row, looked);

        if let Some(lock) = self.lock_outside_transaction(attempts, row)
            && (is_race || !self.checked().is_empty())
        {
            return say!(trace, [looked, lock] => why_lock_not_held(rival(finder, holder), place(table), who(holder)));
        }
        if let Some((at, claim)) = self.taken_over(attempts, looked) {
            return say!(trace, [at, one] => why_taken_over(rival(holder, finder), place(claim.relation), who(finder)));
        }

        let mark = self.late_mark(attempts, row, looked);
        if mark.is_none() && self.owes_no_mark(attempts, row, looked) {
            return None;
        }
        if !is_race && first.end == PassOutcome::Done {
            return self.not_marked(first, row, looked, other);
        }

        if let Some(mark) = mark {
            // A read that was repeated after the mark has decided nothing.
            if trace
                .before(other)
                .any(|step| step > mark && trace.is_same_step(step, looked))
            {
                return None;
            }
            if !self.leaves_row_open(mark, row, looked) && self.is_committed_by(first, mark, row) {
                return Some(self.found_before_mark(looked, mark, row)?.and_shows(one));
            }
        }
        say!(trace, [looked, one] => why_found_at_work(rival(holder, finder), place(table), who(finder)))
    }

    /// The writes to the columns that a read asked for, if they took effect after it. The latest comes first.
    pub(super) fn marks_after(&self, looked: EventId, row: Entry) -> Vec<EventId> {
        let trace = self.trace;
        let writes = trace.writes_of(row, &trace.columns_of_condition(looked, row), EventId::MAX);
        writes
            .filter_map(|write| write.event)
            .filter(|step| trace.took_effect_at(*step) > looked)
            .collect()
    }

    /// False if a read after the work of the first pass would have led to the second effect, too.
    fn is_race(&self, attempts: TwoAttempts<'s>, row: Entry, looked: EventId) -> bool {
        let trace = self.trace;
        if !self.marks_after(looked, row).is_empty() {
            return true;
        }

        let changes_what_was_read = attempts.first.has_step(|step| {
            let is_read = trace
                .changed(step)
                .any(|changed| changed.relation == row.relation || self.asks_for(looked, changed));
            is_read && self.can_prevent(trace.statement(step), attempts.other)
        });
        changes_what_was_read && trace.is_guarded_by(looked, attempts.other)
    }

    /// A lock of the first pass that ended with its select. To hold it would help only if the second pass waits for it.
    fn lock_outside_transaction(&self, attempts: TwoAttempts<'s>, row: Entry) -> Option<EventId> {
        let trace = self.trace;
        let would_wait = trace
            .before(attempts.other)
            .any(|step| self.is_locking_read(step) || trace.changes_row(step, row));
        if !would_wait {
            return None;
        }
        attempts.first.first_step(|&step| {
            self.is_locking_read(step) && trace.reads(step, row.relation) && !trace.is_in_transaction(step)
        })
    }

    fn is_locking_read(&self, step: EventId) -> bool {
        matches!(self.trace.statement(step), Some(Statement::Select(select)) if select.lock.is_some())
    }

    /// A row that the first pass had written before `looked`, such as a lock, and that the second one changed before its effect.
    fn taken_over(&self, attempts: TwoAttempts<'s>, looked: EventId) -> Option<(EventId, Entry)> {
        let trace = self.trace;
        let TwoAttempts { first, one, other, .. } = attempts;
        // A claim comes before all work. A later write marks another item as done.
        let claims = Vec::from_iter(
            first
                .steps
                .iter()
                .copied()
                .take_while(|step| *step < looked && !trace.is_same_step(*step, one)),
        );

        for step in trace.before(other) {
            for row in trace.changed(step) {
                let was_claimed = claims
                    .iter()
                    .any(|claim| *claim < step && trace.changes_row(*claim, row));
                // Both passes can also change a counter that keeps nobody out.
                if was_claimed && (trace.is_used(step, other) || self.stands_for(row, other)) {
                    let goes_on = *first.steps.last()? > step;
                    return goes_on.then_some((step, row));
                }
            }
        }
        None
    }

    /// The change of the row by the first pass after `looked`; if possible, one of a column that was asked for.
    fn late_mark(&self, attempts: TwoAttempts<'s>, row: Entry, looked: EventId) -> Option<EventId> {
        let first = attempts.first;
        let asked_for = self
            .marks_after(looked, row)
            .into_iter()
            .rfind(|step| *step > looked && first.steps.contains(step));
        asked_for.or_else(|| first.first_step(|step| *step > looked && self.trace.changes_row(*step, row)))
    }

    fn owes_no_mark(&self, attempts: TwoAttempts<'s>, row: Entry, looked: EventId) -> bool {
        let (trace, first) = (self.trace, attempts.first);
        // A handler has its work from its message or call, whatever rows it reads.
        if trace.is_in_handler(looked) && !first.has_step(|step| trace.changes_row(step, row)) {
            return true;
        }
        // A pass that only adds the row leaves it open at its end, too.
        first.end == PassOutcome::Done && trace.inserter(row).is_some_and(|insert| first.steps.contains(&insert))
    }

    /// True for a state that the poll asks for, such as 'failed'.
    fn leaves_row_open(&self, mark: EventId, row: Entry, looked: EventId) -> bool {
        let (Some(write), Some(poll)) = (self.trace.write_by(mark, row), self.trace.statement(looked)) else {
            return false;
        };
        write
            .value()
            .is_some_and(|(_, state)| asks_for(poll, row.relation, state))
    }

    pub(super) fn found_before_mark(&self, looked: EventId, mark: EventId, row: Entry) -> Option<Reason> {
        let trace = self.trace;
        let reason =
            say!(trace, [looked] => why_found_before_mark(rival(mark, looked), place(row.relation), who(looked)))?;

        let mut asked_for = trace.writes_of(row, &trace.columns_of_condition(looked, row), EventId::MAX);
        let Some(write) = asked_for
            .find(|write| write.after == mark)
            .or(trace.write_by(mark, row))
        else {
            return Some(reason);
        };
        Some(reason.and(say!(trace, [mark] => why_written_later(write(&write)))))
    }
}
