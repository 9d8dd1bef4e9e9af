//! Reasons why the checks of the second attempt passed: a write of the first attempt changed no row, a process ignored such a result, or
//! another pass changed the first attempt's record.

use super::super::deciding::{DecidingWrite, Written};
use super::super::reason::Reason;
use super::super::trace_query::TableAccess;
use super::{Fork, TwoAttempts};
use crate::base::fact::{Change, EventId};
use crate::base::sorting::SharedSort;
use crate::engine::simulation::{BranchRead, Pass, StepDetail};
use crate::judge::journey::Entry;
use crate::model::expression::ErrorClass;
use crate::model::program::Relation;
use crate::model::program::conditions::is_by_key;
use crate::model::program::routes::TriggerBlock;

/// Limits: rows of the first attempt whose writes are examined, and writes that are tested by a run without them.
const ROWS_MAX: usize = 8;
const WRITES_MAX: usize = 4;

impl<'s> Fork<'_, 's> {
    /// Explains why the checks of the second attempt passed. The pair of attempts nearest to the two effects comes first.
    pub fn let_through(&self) -> Option<Reason> {
        let pairs = self.pairs().into_iter();
        let mut attempts = pairs.filter_map(|(one, other)| self.attempts(one, other));
        attempts.find_map(|attempts| {
            self.mark_changed_nothing(attempts)
                .or_else(|| self.failed_claim_ignored(attempts))
                .or_else(|| self.undone_by_another_pass(attempts))
        })
    }

    pub(super) fn attempts(&self, one: EventId, other: EventId) -> Option<TwoAttempts<'s>> {
        let [first, second] = [self.trace.pass_at(one)?, self.trace.pass_at(other)?];
        let attempts = TwoAttempts {
            first,
            second,
            one,
            other,
        };
        match first.received_at() > second.received_at() {
            true => Some(attempts.swapped()),
            false => (!std::ptr::eq(first, second)).then_some(attempts),
        }
    }

    /// The first attempt tried to mark the row, but changed nothing, so the second attempt found it.
    fn mark_changed_nothing(&self, attempts: TwoAttempts<'s>) -> Option<Reason> {
        let (trace, TwoAttempts { first, one, .. }) = (self.trace, attempts);
        let (looked, row) = self.shared_row(attempts)?;
        let later = || first.steps.iter().copied().filter(|id| (one + 1..looked).contains(id));
        let is_closed = later().any(|id| trace.changes_row(id, row));
        // After an interruption, the step that marks the row may never have run.
        (!is_closed && !first.outlasts(looked) && trace.interruption(one).is_none()).then_some(())?;
        let mut marks = later().filter(|id| self.can_prevent(trace.statement(*id), attempts.other));
        let reason = marks.find_map(|mark| trace.mark_missed(mark, row))?;
        Some(reason.and_shows(looked).and(self.came_again(attempts)))
    }

    /// A claim or record succeeded in one attempt and changed no row in the other, and no branch checked the result.
    fn failed_claim_ignored(&self, attempts: TwoAttempts<'s>) -> Option<Reason> {
        let (trace, TwoAttempts { one, other, .. }) = (self.trace, attempts);
        let is_write = |id| trace.access(id).is_some_and(|access| access != TableAccess::Reads);
        let is_idle = |id| trace.rows(id) == Some(0) || trace.error_class(id) == Some(ErrorClass::Duplicate);
        let found = [(other, one), (one, other)].into_iter().find_map(|(work, rival)| {
            let claim = trace.before(work).rfind(|id| is_write(*id) && is_idle(*id))?;
            let pc = trace.history.step(work)?.pc;
            let mut branches = trace.branches(trace.pass_at(work)?);
            let is_asked = branches
                .any(|branch| (claim + 1..=work).contains(&branch.execution.events) && trace.guards(branch, pc));
            let won = trace.before(rival).rfind(|id| trace.is_same_step(*id, claim));
            let mut rows = trace.changed(won?);
            let row = rows.find(|row| !is_asked && self.stands_for(*row, work))?;
            // A later statement that chooses its rows by a condition is the one that decided.
            let is_search = |statement| !is_by_key(trace.program, row.relation, statement);
            let chooses = |id| trace.finds(id, row) && trace.statement(id).is_some_and(is_search);
            (!trace.before(work).any(|id| id > claim && chooses(id))).then_some(())?;
            let cause = match trace.touches(claim)?.1 {
                TableAccess::Inserts if !trace.finds(claim, row) => return None,
                TableAccess::Inserts => trace.state_write(trace.write_of_state(row, claim)),
                _ => {
                    let miss = trace.miss(trace.lookup(claim)?, Some(row));
                    Some(trace.state_miss(miss.filter(|miss| miss.write.is_some()))?)
                }
            };
            Some(say!(trace, [claim] => why_went_on_unchanged(noun(claim), who(claim)))?.and(cause))
        });
        Some(found?.and(self.came_again(attempts)))
    }

    /// True if a row has the key of the item of a step, or the id of its message.
    pub(super) fn stands_for(&self, row: Entry, step: EventId) -> bool {
        let (trace, items) = (self.trace, self.trace.journeys.of_event(step));
        let id = trace.message_at(step).and_then(|own| trace.message(own)?.1.get("id"));
        let mut values = trace.versions(row).flat_map(|fact| fact.row.values());
        values.any(|own| Some(own) == id || items.iter().any(|item| trace.journeys.is_key_of(*item, own)))
    }

    /// Another pass changed a row or variable between the two attempts, and without that step there is no second effect.
    fn undone_by_another_pass(&self, attempts: TwoAttempts<'s>) -> Option<Reason> {
        let (trace, TwoAttempts { first, one, other, .. }) = (self.trace, attempts);
        let mut writes = self.writes_read_by(attempts);
        writes.retain(|write| self.is_foreign(write, first));
        writes.dedup_by_key(|write| (write.instance, write.pc));
        let is_needed = |write: &DecidingWrite| self.case.needs(write).unwrap_or(write.is(Change::Delete));
        let write = &writes.into_iter().take(WRITES_MAX).find(is_needed)?;
        let at_work = say!(trace, [one] => why_still_at_work(who(one))).filter(|_| first.outlasts(write.after));
        let is_sender = |step| write.event.is_some_and(|by| trace.is_same_pass(by, step));
        let reason = self.done_after(write, other)?.and(at_work);
        Some(match self.came_again(attempts) {
            Some(again) if !trace.upstream(other).skip(1).any(is_sender) => reason.and(Some(again)),
            _ => {
                let failure = trace.failures(first).find(|failure| failure.event >= one);
                let end = trace.interruption(one).or(failure);
                reason.after(trace.state(end.filter(|end| end.event <= write.after)))
            }
        })
    }

    /// Says that a write let the second attempt do its work, unless that happens without the written value, too.
    pub(super) fn done_after(&self, write: &DecidingWrite, work: EventId) -> Option<Reason> {
        (!self.case.stays_without_value(write)).then_some(())?;
        let events = || write.event.into_iter().chain([work]);
        say!(self.trace, events() => why_did_again(again(work), who(work), write(write)))
            .or_else(|| say!(self.trace, events() => why_did_too(step(work), who(work), write(write))))
    }

    /// Why the second attempt got its message or call. `None` for a poller, which only needs to find the row.
    fn came_again(&self, attempts: TwoAttempts<'s>) -> Option<Reason> {
        let is_handler = self.trace.is_in_handler(attempts.other) || self.trace.followed(attempts.second).is_some();
        let is_own = self.top().0 == attempts.one || self.top().0 == attempts.other;
        let twice = || self.started_twice().filter(|_| !is_own);
        is_handler.then(|| self.repeated().or_else(twice)).flatten()
    }

    /// The writes, since the first attempt, of the rows and variables that the second attempt read.
    fn writes_read_by(&self, attempts: TwoAttempts<'s>) -> Vec<DecidingWrite> {
        let (trace, TwoAttempts { first, other, .. }) = (self.trace, attempts);
        let items = trace.journeys.of_event(other);
        let rows_of = |id: EventId| trace.found(id).chain(trace.changed(id)).map(move |row| (row, id));
        let mut had = Vec::from_iter(first.steps.iter().copied().flat_map(rows_of));
        had.sort_shared_by_key(|(row, _)| (!trace.is_of(*row, items), *row));
        had.dedup_by_key(|(row, _)| *row);
        had.truncate(ROWS_MAX);
        let mut writes = Vec::new();
        for (row, since) in had {
            let Some(read) = trace.up_to(other).find(|id| *id > since && self.asks_for(*id, row)) else {
                continue;
            };
            let asked = trace.columns_of_condition(read, row);
            let mut row_writes: Vec<DecidingWrite> = trace.writes_of(row, &asked, read).take(WRITES_MAX).collect();
            row_writes.extend(trace.writes_of(row, &[], read).take(WRITES_MAX));
            writes.extend(row_writes.into_iter().filter(|write| write.after > since));
        }
        let branches = trace.branches(attempts.second);
        let branches = branches.filter(|branch| branch.execution.events <= other);
        let lookups = trace.before(other).filter_map(|id| trace.lookup(id));
        let bounds = lookups.flat_map(|lookup| trace.trace.decisions().parameters(lookup).iter().flatten());
        let reads: Vec<&BranchRead> = branches.flat_map(|branch| &branch.reads).chain(bounds).collect();
        let of_memory = reads.into_iter().filter_map(DecidingWrite::of_memory);
        writes.extend(of_memory.filter(|write| write.after > first.received_at()));
        writes
    }

    /// True if a statement found the row, or may have searched for it without success.
    pub(super) fn asks_for(&self, id: EventId, row: Entry) -> bool {
        let trace = self.trace;
        let is_gone = trace.versions_before(row, id).last().map(|last| last.change) == Some(Change::Delete);
        if trace.touches(id).is_some_and(|(table, _)| table == row.relation) {
            return trace.finds(id, row) || is_gone || trace.reads(id, row.relation) && trace.rows(id) == Some(0);
        }
        let read = trace.statement(id).map(|own| own.tables_read()).unwrap_or_default();
        matches!(row.relation, Relation::Table { table, .. } if read.contains(&table))
    }

    /// False for a write that the first effect needs: a run without it has no effect at all, which proves nothing.
    fn is_foreign(&self, write: &DecidingWrite, first: &Pass) -> bool {
        let trace = self.trace;
        let chain = trace.upstream(self.first).filter_map(|step| trace.pass_at(step));
        let is_own = |step: &StepDetail| step.pc == write.pc && !step.changed.is_empty();
        let has_write = |block: TriggerBlock| block.range(trace.program).contains(&write.pc);
        !chain.chain([first]).any(|pass| {
            let is_same = match write.written {
                Written::Row { .. } => pass.has_step(|id| trace.history.step(id).is_some_and(is_own)),
                Written::Memory { .. } => trace.block(pass).is_some_and(has_write),
            };
            is_same && trace.is_same_service(pass.instance, write.instance)
        })
    }
}
