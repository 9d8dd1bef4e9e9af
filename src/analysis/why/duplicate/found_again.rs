//! Reasons why two passes found the same row, or followed the same change.

use super::super::deciding::DecidingWrite;
use super::super::incident::Incident;
use super::super::reason::Reason;
use super::super::trace_query::TableAccess;
use super::{Fork, TwoAttempts};
use crate::analysis::journey::Entry;
use crate::base::fact::{Change, EventId};
use crate::engine::simulation::{Pass, PassOutcome};
use crate::model::expression::Expr;
use crate::model::program::Request;
use crate::model::program::conditions::{asks_for, reads_behind};
use crate::model::sql::Statement;

impl<'s> Fork<'_, 's> {
    pub(super) fn found_again(&self, attempts: TwoAttempts<'s>) -> Option<Reason> {
        let (trace, first, second) = (self.trace, attempts.first, attempts.second);
        let (one, other) = (attempts.one, attempts.other);
        let shared = self.shared_row(attempts);
        let is_same_change = trace.followed(first).is_some() && trace.followed(first) == trace.followed(second);
        let change = second.began_by.filter(|_| is_same_change);
        let looked = shared.map(|(looked, _)| looked).or(change)?;
        // A request that the pass has stopped waiting for can take effect after the pass has ended.
        let is_late = |id, end| trace.event(id).map(|own| own.sent_at) < trace.event(end).map(|own| own.at);
        let is_abandoned = |id| first.has_step(|own| own < id && trace.has_given_up(own) && is_late(id, own));
        let goes_on = first.has_step(|id| id > looked && trace.step_of(id).is_some() && !is_abandoned(id));
        let is_at_work = goes_on && first.outlasts(looked) || matches!(first.end, PassOutcome::Running(_));
        if let Some((_, row)) = shared.filter(|_| is_at_work) {
            // A pass that had claimed nothing and acted last is the one that came too late.
            let is_claim = |id| trace.changed(id).next().is_some() && trace.other_item(id).is_none();
            let claims = |id| id < looked && is_claim(id) && trace.inserter(row) != Some(id);
            let is_late = other < one && !first.has_step(claims);
            let late = is_late.then(|| self.shared_row(attempts.swapped())).flatten();
            let late = late.and_then(|(looked, row)| self.found_at_work(attempts.swapped(), row, looked));
            return late.or_else(|| self.found_at_work(attempts, row, looked));
        }
        let interruption = trace.interruption(one);
        let failure = trace.failures(first).find(|own| own.event >= one);
        let of_item = trace.failures(first).find(|own| trace.other_item(own.event).is_none());
        let failure = failure.map(|later| trace.other_item(later.event).and(of_item).unwrap_or(later));
        // A `fail` or another failure in the handler of the first one is only its consequence.
        let fault = |own: Incident| trace.fault_behind(own.event);
        let follows = |end: Incident, own: Incident| end.event > own.event && [None, fault(own)].contains(&fault(end));
        if let Some(failure) = failure.filter(|own| interruption.is_none_or(|end| follows(end, *own))) {
            let row = shared.filter(|(_, row)| self.stands_for(*row, other));
            let write = row.and_then(|(_, row)| trace.write_of_state(row, looked));
            let write = write.filter(|own| own.after > failure.event && first.steps.contains(&own.after));
            let reopened = write.and_then(|own| self.done_after(&own, other));
            let reopened = reopened.map(|own| own.after(trace.state(Some(failure))));
            return reopened.or_else(|| self.again_after(failure, other));
        }
        // The process may also have ended after the pass, before the position was stored.
        let end = interruption.or_else(|| Some(trace.incident(trace.process_end(first.instance, one, other)?)));
        let is_record = |id| trace.changed(id).any(|row| row.relation != self.relation);
        let rolled_back = shared.and_then(|(_, row)| {
            let mark = first.first_step(|id| *id > one && trace.changes_row(*id, row))?;
            (!first.has_step(|id| trace.committed_at(mark, row) == Some(id))).then_some(mark)
        });
        match (end, trace.block(second)?.position_table(trace.program), shared) {
            (Some(end), Some(position), _) => say!(trace, [end.event] =>
                why_position_not_stored(clause(end), place(position), again(other), who(other))),
            (Some(end), ..) if interruption.is_some() => match rolled_back {
                Some(mark) => say!(trace, [end.event] =>
                    why_mark_rolled_back(clause(end), step(mark), again(other), who(other))),
                None => self.again_after(end, other),
            },
            (Some(end), ..) if is_same_change || trace.writes_memory(first) && !first.has_step(is_record) => {
                say!(trace, [end.event] => why_position_forgotten(clause(end), again(other), who(other)))
            }
            // An update that the work does not depend on is no search for work.
            (.., Some((_, row))) if trace.reads(looked, row.relation) || trace.row_taken(other).is_some() => {
                self.still_open(first, row, looked, other)
            }
            _ => None,
        }
    }

    /// The first pass had ended without an incident, and the second one found the row all the same.
    fn still_open(&self, first: &'s Pass, row: Entry, looked: EventId, again: EventId) -> Option<Reason> {
        let (trace, table) = (self.trace, row.relation);
        // The work may have gone on in another pass, to which the first one had handed it.
        let is_at_work = |pass: &Pass| pass.began_at() < looked && pass.outlasts(looked) && trace.had_row(pass, row);
        if trace.pass_at(self.first).is_some_and(is_at_work) {
            return say!(trace, [looked, self.first] => why_found_at_work(rival(self.first, again), place(table), who(again)));
        }
        let is_own = |id: &EventId| first.steps.contains(id) || trace.is_same_pass(*id, self.first);
        let asked = trace.columns_of_condition(looked, row);
        let is_update = |write: &DecidingWrite| write.is(Change::Update);
        let reopening = trace.last_write(row, &asked, looked).filter(is_update);
        let updates = trace.writes_of(row, &[], looked).filter(is_update);
        let is_same_poll = trace.block(first) == trace.block_at(again);
        let is_work = trace.row_taken(again).is_none_or(|(_, taken)| taken == row);
        let is_last = |mark| first.steps.contains(&mark) && reopening.as_ref().is_none_or(|own| own.after <= mark);
        let writes = trace.writes_of(row, &asked, looked);
        let mut claims = writes.filter(|own| first.steps.contains(&own.after));
        match updates.filter_map(|write| write.event).find(is_own) {
            // The pass took the row and released it.
            Some(mark) if is_last(mark) && claims.nth(1).is_some() => self.done_after(&reopening?, again),
            Some(mark) if is_same_poll && is_work && is_last(mark) => {
                say!(trace, [looked, mark] => why_found_despite_mark(place(table), again(again), who(again)))
            }
            Some(_) if is_same_poll => None,
            Some(_) => Some(self.started_twice()?.and(trace.state_write(reopening))),
            None => self.not_marked(first, row, looked, again),
        }
    }

    /// The row was unchanged: a branch skipped the mark, another pass marks it later, or nothing marks it.
    fn not_marked(&self, first: &'s Pass, row: Entry, looked: EventId, again: EventId) -> Option<Reason> {
        let (trace, table) = (self.trace, row.relation);
        let changes = |own: &Request| TableAccess::of(own) == Some((table, TableAccess::Changes));
        let closes = |_, own: &Request| changes(own) && self.can_prevent(own.sql().map(|sql| sql.1), again);
        if let Some((branch, mark)) = trace.branch_without(first, &[row], closes) {
            let stayed = say!(trace, [looked] => why_stayed_open(place(table), again(again), who(again)));
            return Some(trace.skip(branch, mark, &[row])?.reason.and(stayed));
        }
        let asked = trace.columns_of_condition(looked, row);
        let marks = trace.writes_of(row, &asked, EventId::MAX).filter_map(|own| own.event);
        let is_mark = |id| trace.touches(id) == Some((table, TableAccess::Changes));
        let is_record = |id| trace.statement(id).is_some_and(Statement::writes) && !trace.is_same_step(id, again);
        match marks.filter(|mark| trace.took_effect_at(*mark) > looked).last() {
            Some(mark) if !trace.is_same_pass(mark, looked) => self.found_before_mark(looked, mark, row),
            Some(_) => say!(trace, [looked] => why_stayed_open(place(table), again(again), who(again))),
            None if reads_behind(trace.statement(looked)?, table) || !self.checked().is_empty() => None,
            None if trace.block(first) != trace.block_at(looked) || trace.ids_from(0).any(is_mark) => None,
            // Rivals that run only once can keep their record in another table.
            None if first.outlasts(looked) && !trace.is_poll(looked) && first.has_step(is_record) => None,
            None => say!(trace, [looked] => why_never_marked(place(table), again(again), who(again))),
        }
    }

    /// False for an update of columns that no statement up to `work` reads. A join or sub-select may read any column.
    pub(super) fn can_prevent(&self, mark: Option<&Statement>, work: EventId) -> bool {
        let Some(Statement::Update(mark)) = mark else {
            return true;
        };
        let is_set = |column: u16| mark.set.iter().any(|own| own.0 == column);
        let mut is_read = false;
        for statement in self.trace.up_to(work).filter_map(|id| self.trace.statement(id)) {
            is_read |= statement.tables_read().len() > 1 || !statement.selects().is_empty();
            for expr in statement.exprs() {
                expr.visit(&mut |part| is_read |= matches!(*part, Expr::Column { column, .. } if is_set(column)));
            }
        }
        is_read
    }

    /// The second pass found the row at `looked`, while the first one was still at work.
    fn found_at_work(&self, attempts: TwoAttempts<'s>, row: Entry, looked: EventId) -> Option<Reason> {
        let (trace, table, TwoAttempts { first, one, other, .. }) = (self.trace, row.relation, attempts);
        let (holder, by) = (first.instance, attempts.second.instance);
        let marks = trace.writes_of(row, &trace.columns_of_condition(looked, row), EventId::MAX);
        let marks = marks.filter_map(|write| write.event);
        let marks = Vec::from_iter(marks.filter(|id| trace.took_effect_at(*id) > looked));
        // Otherwise a read after the work would have led to the effect, too.
        let is_read = |own: Entry| own.relation == table || self.asks_for(looked, own);
        let edits = first.has_step(|id| trace.changed(id).any(is_read) && self.can_prevent(trace.statement(id), other));
        let is_race = !marks.is_empty() || edits && trace.is_guarded_by(looked, other);
        // A lock that is held helps only if the second pass waits for it, and then sees a change.
        let locks = |id| matches!(trace.statement(id), Some(Statement::Select(select)) if select.lock.is_some());
        let waits = trace.before(other).any(|id| locks(id) || trace.changes_row(id, row));
        let lock = first.first_step(|&id| locks(id) && trace.reads(id, table) && !trace.is_in_transaction(id));
        if let Some(lock) = lock.filter(|_| waits && (is_race || !self.checked().is_empty())) {
            return say!(trace, [looked, lock] => why_lock_not_held(rival(by, holder), place(table), who(holder)));
        }
        let mark = marks.into_iter().rfind(|id| *id > looked && first.steps.contains(id));
        let mark = mark.or_else(|| first.first_step(|id| *id > looked && trace.changes_row(*id, row)));
        let is_inserter = trace.inserter(row).is_some_and(|id| first.steps.contains(&id));
        let last_read = trace.before(other).rfind(|id| trace.is_same_step(*id, looked));
        let at_work = say!(trace, [looked, one] => why_found_at_work(rival(holder, by), place(table), who(by)));
        // A state that the poll asks for, such as 'failed', is no mark. Nor is a change that was rolled back.
        let is_open = |own: DecidingWrite| Some(asks_for(trace.statement(looked)?, table, own.value()?.1));
        let is_kept = |mark| first.has_step(|id| trace.committed_at(mark, row) == Some(id));
        match (self.taken_over(attempts, looked), mark) {
            (Some((at, row)), _) => {
                say!(trace, [at, one] => why_taken_over(rival(holder, by), place(row.relation), who(by)))
            }
            // A handler has its work from its message or call, whatever rows it reads.
            (_, None) if trace.is_in_handler(looked) && !first.has_step(|id| trace.changes_row(id, row)) => None,
            // A pass that only adds the row leaves it open at its end, too.
            (_, None) if is_inserter && first.end == PassOutcome::Done => None,
            _ if !is_race && first.end == PassOutcome::Done => self.not_marked(first, row, looked, other),
            // A read that was repeated after the mark has decided nothing.
            (_, Some(mark)) if last_read > Some(mark) => None,
            (_, Some(mark)) if trace.write_by(mark, row).and_then(is_open) == Some(true) => at_work,
            (_, Some(id)) if is_kept(id) => Some(self.found_before_mark(looked, id, row)?.and_shows(one)),
            _ => at_work,
        }
    }

    fn found_before_mark(&self, looked: EventId, mark: EventId, row: Entry) -> Option<Reason> {
        let trace = self.trace;
        let reason =
            say!(trace, [looked] => why_found_before_mark(rival(mark, looked), place(row.relation), who(looked)))?;
        let mut asked = trace.writes_of(row, &trace.columns_of_condition(looked, row), EventId::MAX);
        let write = asked.find(|own| own.after == mark).or(trace.write_by(mark, row));
        Some(reason.and(write.and_then(|write| say!(trace, [mark] => why_written_later(write(&write))))))
    }

    /// A row that the first pass had written before `looked`, such as a lock, and that the second one changed before its own effect.
    fn taken_over(&self, attempts: TwoAttempts<'s>, looked: EventId) -> Option<(EventId, Entry)> {
        let (trace, first, other) = (self.trace, attempts.first, attempts.other);
        let steps = trace.before(other);
        let changes = steps.flat_map(|id| trace.changed(id).map(move |row| (id, row)));
        // Both passes can also change a counter that keeps nobody out.
        let mut taken = changes.filter(|(id, row)| trace.is_used(*id, other) || self.stands_for(*row, other));
        // A claim comes before all work. A later write marks another item as done.
        let is_claim = |id: &&EventId| **id < looked && !trace.is_same_step(**id, attempts.one);
        let claims = first.steps.iter().take_while(is_claim);
        let (at, row) = taken.find(|(at, row)| claims.clone().any(|id| id < at && trace.changes_row(*id, *row)))?;
        (*first.steps.last()? > at).then_some((at, row))
    }

    /// The event at which the second pass found a row that the first one had before its effect, and that row.
    pub(super) fn shared_row(&self, attempts: TwoAttempts<'s>) -> Option<(EventId, Entry)> {
        let (trace, TwoAttempts { first, one, other, .. }) = (self.trace, attempts);
        let is_before = |id: &EventId, until: EventId| *id < until && trace.error_class(*id).is_none();
        let earlier = first.steps.iter().copied().filter(|id| is_before(id, one));
        let earlier = Vec::from_iter(earlier.flat_map(|id| trace.found(id).chain(trace.changed(id))));
        let only_looks = |own: &Statement| !own.writes() || own.ignores_conflict();
        let is_used = |id: &EventId| !trace.statement(*id).is_some_and(only_looks) || trace.is_used(*id, other);
        let later = trace.before(other).filter(|id| is_before(id, other) && is_used(id));
        let later = later.flat_map(|id| trace.found(id).map(move |row| (id, row)));
        // Prefer a row that the first pass changes, then the item's row. Other rows, such as settings, come last.
        let taken = trace.row_taken(other).map(|(_, row)| row);
        let is_other = |row| (!trace.is_of(row, trace.journeys.of_event(other)), Some(row) != taken);
        let rank = |&(_, row): &_| (!first.has_step(|id| trace.changes_row(id, row)), is_other(row));
        later.filter(|(_, row)| earlier.contains(row)).min_by_key(rank)
    }
}
