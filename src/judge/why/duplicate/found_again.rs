//! Reasons why two passes found the same row, or followed the same change.

use super::super::incident::Incident;
use super::super::reason::Reason;
use super::super::trace_query::TableAccess;
use super::{Fork, TwoAttempts};
use crate::base::fact::{Change, EventId};
use crate::engine::simulation::{Pass, PassOutcome};
use crate::judge::journey::Entry;
use crate::model::expression::Expr;
use crate::model::program::Request;
use crate::model::program::conditions::reads_behind;
use crate::model::sql::Statement;
use std::cmp::Reverse;

impl<'s> Fork<'_, 's> {
    pub(super) fn found_again(&self, attempts: TwoAttempts<'s>) -> Option<Reason> {
        let shared = self.shared_row(attempts);
        if shared.is_none() && !self.follow_same_change(attempts) {
            return None;
        }

        if let Some((looked, row)) = shared
            && self.was_at_work(attempts.first, looked)
        {
            return self.found_by_rival(attempts, row, looked);
        }
        if let Some(failure) = self.deciding_failure(attempts) {
            let reopened = shared.and_then(|(looked, row)| self.reopened_after(failure, attempts, row, looked));
            return reopened.or_else(|| self.again_after(failure, attempts.other));
        }
        if let Some(reason) = self.progress_not_stored(attempts, shared.map(|(_, row)| row)) {
            return Some(reason);
        }
        if self.trace.interruption(attempts.one).is_some() {
            return None;
        }

        // An update that the work does not depend on is no search for work.
        let (looked, row) = shared?;
        if !self.trace.reads(looked, row.relation) && self.trace.row_taken(attempts.other).is_none() {
            return None;
        }
        self.still_open(attempts.first, row, looked, attempts.other)
    }

    fn follow_same_change(&self, attempts: TwoAttempts<'s>) -> bool {
        let change = self.trace.followed(attempts.first);
        change.is_some() && change == self.trace.followed(attempts.second)
    }

    fn was_at_work(&self, pass: &Pass, at: EventId) -> bool {
        if matches!(pass.end, PassOutcome::Running(_)) {
            return true;
        }
        pass.outlasts(at)
            && pass.has_step(|step| step > at && self.trace.step_of(step).is_some() && !self.is_abandoned(pass, step))
    }

    /// A request that the pass has stopped waiting for can take effect after the pass has ended.
    fn is_abandoned(&self, pass: &Pass, request: EventId) -> bool {
        let trace = self.trace;
        let sent_at = trace.event(request).map(|event| event.sent_at);
        pass.has_step(|step| {
            step < request && trace.has_given_up(step) && sent_at < trace.event(step).map(|event| event.at)
        })
    }

    /// The failed step that kept the first pass from recording its work.
    fn deciding_failure(&self, attempts: TwoAttempts<'s>) -> Option<Incident> {
        let trace = self.trace;
        let mut failure = trace
            .failures(attempts.first)
            .find(|failure| failure.event >= attempts.one)?;
        if trace.other_item(failure.event).is_some() {
            let of_this_item = trace
                .failures(attempts.first)
                .find(|failure| trace.other_item(failure.event).is_none());
            failure = of_this_item.unwrap_or(failure);
        }

        match trace.interruption(attempts.one) {
            Some(end) if !self.is_consequence_of(end, failure) => None,
            _ => Some(failure),
        }
    }

    /// True for a `fail` or another failure in the handler of the first one.
    fn is_consequence_of(&self, end: Incident, failure: Incident) -> bool {
        let fault = self.trace.fault_behind(end.event);
        end.event > failure.event && (fault.is_none() || fault == self.trace.fault_behind(failure.event))
    }

    /// The first pass made the row open again after its failure.
    fn reopened_after(
        &self,
        failure: Incident,
        attempts: TwoAttempts<'s>,
        row: Entry,
        looked: EventId,
    ) -> Option<Reason> {
        if !self.stands_for(row, attempts.other) {
            return None;
        }
        let write = self.trace.write_of_state(row, looked)?;
        if write.after <= failure.event || !attempts.first.steps.contains(&write.after) {
            return None;
        }
        Some(
            self.done_after(&write, attempts.other)?
                .after(self.trace.state(Some(failure))),
        )
    }

    /// The first pass or its process ended before the mark was committed, or the position stored.
    fn progress_not_stored(&self, attempts: TwoAttempts<'s>, row: Option<Entry>) -> Option<Reason> {
        let trace = self.trace;
        let TwoAttempts {
            first,
            second,
            one,
            other,
        } = attempts;
        let interruption = trace.interruption(one);
        let end = match interruption {
            Some(end) => end,
            None => trace.incident(trace.process_end(first.instance, one, other)?),
        };

        if let Some(position) = trace.block(second)?.position_table(trace.program) {
            return say!(trace, [end.event] => why_position_not_stored(clause(end), place(position), again(other), who(other)));
        }
        if interruption.is_some() {
            let Some(mark) = row.and_then(|row| self.rolled_back_mark(attempts, row)) else {
                return self.again_after(end, other);
            };
            return say!(trace, [end.event] => why_mark_rolled_back(clause(end), step(mark), again(other), who(other)));
        }

        let keeps_record = first.has_step(|step| trace.changed(step).any(|row| row.relation != self.relation));
        let has_position_in_memory = self.follow_same_change(attempts) || trace.writes_memory(first) && !keeps_record;
        if !has_position_in_memory {
            return None;
        }
        say!(trace, [end.event] => why_position_forgotten(clause(end), again(other), who(other)))
    }

    fn rolled_back_mark(&self, attempts: TwoAttempts<'s>, row: Entry) -> Option<EventId> {
        let mark = attempts
            .first
            .first_step(|step| *step > attempts.one && self.trace.changes_row(*step, row))?;
        (!self.is_committed_by(attempts.first, mark, row)).then_some(mark)
    }

    pub(super) fn is_committed_by(&self, pass: &Pass, mark: EventId, row: Entry) -> bool {
        self.trace
            .committed_at(mark, row)
            .is_some_and(|commit| pass.steps.contains(&commit))
    }

    /// The first pass had ended without an incident, and the second one found the row all the same.
    fn still_open(&self, first: &'s Pass, row: Entry, looked: EventId, again: EventId) -> Option<Reason> {
        let (trace, table) = (self.trace, row.relation);

        // The work may have gone on in another pass, to which the first one had handed it.
        if let Some(worker) = trace.pass_at(self.first)
            && worker.began_at() < looked
            && worker.outlasts(looked)
            && trace.had_row(worker, row)
        {
            return say!(trace, [looked, self.first] => why_found_at_work(rival(self.first, again), place(table), who(again)));
        }

        let mut updates = trace
            .writes_of(row, &[], looked)
            .filter(|write| write.is(Change::Update))
            .filter_map(|write| write.event);
        let Some(mark) = updates.find(|step| first.steps.contains(step) || trace.is_same_pass(*step, self.first))
        else {
            return self.not_marked(first, row, looked, again);
        };

        let asked = trace.columns_of_condition(looked, row);
        let reopening = trace
            .last_write(row, &asked, looked)
            .filter(|write| write.is(Change::Update));
        let is_last_write = first.steps.contains(&mark) && reopening.as_ref().is_none_or(|write| write.after <= mark);
        let writes_of_first = trace
            .writes_of(row, &asked, looked)
            .filter(|write| first.steps.contains(&write.after));
        let is_taken_and_released = is_last_write && writes_of_first.count() > 1;
        if is_taken_and_released {
            return self.done_after(&reopening?, again);
        }

        if trace.block(first) != trace.block_at(again) {
            return Some(self.started_twice()?.and(trace.state_write(reopening)));
        }
        if !is_last_write || trace.row_at_work(again).is_some_and(|taken| taken != row) {
            return None;
        }
        say!(trace, [looked, mark] => why_found_despite_mark(place(table), again(again), who(again)))
    }

    /// The row was unchanged: a branch skipped the mark, another pass marks it later, or nothing marks it.
    pub(super) fn not_marked(&self, first: &'s Pass, row: Entry, looked: EventId, again: EventId) -> Option<Reason> {
        let (trace, table) = (self.trace, row.relation);
        let stayed_open = say!(trace, [looked] => why_stayed_open(place(table), again(again), who(again)));

        let skipped = trace.branch_without(first, &[row], |_, request: &Request| {
            let statement = request.sql().map(|(_, statement)| statement);
            TableAccess::of(request) == Some((table, TableAccess::Changes)) && self.can_prevent(statement, again)
        });
        if let Some((branch, mark)) = skipped {
            return Some(trace.skip(branch, mark, &[row])?.reason.and(stayed_open));
        }

        match self.marks_after(looked, row).pop() {
            Some(mark) if trace.is_same_pass(mark, looked) => stayed_open,
            Some(mark) => self.found_before_mark(looked, mark, row),
            None => self.never_marked(first, row, looked, again),
        }
    }

    fn never_marked(&self, first: &Pass, row: Entry, looked: EventId, again: EventId) -> Option<Reason> {
        let (trace, table) = (self.trace, row.relation);
        let needs_no_mark = reads_behind(trace.statement(looked)?, table) || !self.checked().is_empty();
        let mut requests = trace.program.services.iter().flat_map(|service| service.requests());
        let has_mark = requests.any(|(.., request)| TableAccess::of(request) == Some((table, TableAccess::Changes)));
        if needs_no_mark || has_mark || trace.block(first) != trace.block_at(looked) {
            return None;
        }

        // Rivals that run only once can keep their record in another table.
        let keeps_record = first
            .has_step(|step| trace.statement(step).is_some_and(Statement::writes) && !trace.is_same_step(step, again));
        if keeps_record && first.outlasts(looked) && !trace.is_poll(looked) {
            return None;
        }
        say!(trace, [looked] => why_never_marked(place(table), again(again), who(again)))
    }

    /// False for an update of columns that no statement up to `work` reads. A join or sub-select may read any column.
    pub(super) fn can_prevent(&self, mark: Option<&Statement>, work: EventId) -> bool {
        let Some(Statement::Update(mark)) = mark else {
            return true;
        };
        let is_set = |column: u16| mark.set.iter().any(|(set, _)| *set == column);

        let mut is_read = false;
        for statement in self.trace.up_to(work).filter_map(|id| self.trace.statement(id)) {
            is_read |= statement.tables_read().len() > 1 || !statement.selects().is_empty();
            for expr in statement.exprs() {
                expr.visit(&mut |part| is_read |= matches!(*part, Expr::Column { column, .. } if is_set(column)));
            }
        }
        is_read
    }

    /// The event at which the second pass found a row that the first one had before its effect, and that row.
    pub(super) fn shared_row(&self, attempts: TwoAttempts<'s>) -> Option<(EventId, Entry)> {
        let trace = self.trace;
        let TwoAttempts { first, one, other, .. } = attempts;

        let mut rows_of_first = Vec::new();
        for &step in first
            .steps
            .iter()
            .filter(|step| **step < one && trace.error_class(**step).is_none())
        {
            rows_of_first.extend(trace.found(step).chain(trace.changed(step)));
        }

        let mut shared = Vec::new();
        for step in trace
            .before(other)
            .filter(|step| *step < other && trace.error_class(*step).is_none())
        {
            let only_looks = trace
                .statement(step)
                .is_some_and(|statement| !statement.writes() || statement.ignores_conflict());
            if !only_looks || trace.is_used(step, other) {
                shared.extend(
                    trace
                        .found(step)
                        .filter(|row| rows_of_first.contains(row))
                        .map(|row| (step, row)),
                );
            }
        }

        // Prefer a row that the first pass changes, then the item's row. Other rows, such as settings, come last.
        let at_work = trace.row_at_work(other);
        shared.into_iter().min_by_key(|&(_, row)| {
            let is_changed = first.has_step(|step| trace.changes_row(step, row));
            let is_of_item = trace.is_of(row, trace.journeys.of_event(other));
            Reverse((is_changed, is_of_item, Some(row) == at_work))
        })
    }
}
