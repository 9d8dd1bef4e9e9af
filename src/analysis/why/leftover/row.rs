//! Unprocessed rows: a service finds the row and cannot finish, another row comes first, or no service selects it.

use super::super::changes::entry_of;
use super::super::reason::{Reason, Sign};
use super::super::trace_query::{TableAccess, TraceQuery};
use super::obstacle::{failing_step, obstacle};
use super::{POLL_TIME, is_cut_off, waits};
use crate::analysis::journey::Entry;
use crate::base::fact::EventId;
use crate::engine::simulation::{Branch, ChangedRow, Pass, PassOutcome, UsedStatement};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Relation, Request};
use crate::model::sql::{Default as ColumnDefault, Statement};

/// Tries the most specific rule first.
pub(in super::super) fn row_left(trace: &TraceQuery<'_>, row: Entry) -> Option<Reason> {
    let statements = trace.statements_on(row);
    let row = LeftRow { trace, row, statements };
    row.locked()
        .or_else(|| row.mark_failed())
        .or_else(|| TriggerBlock::all(trace.program).find_map(|block| trace.skipped_by_reader(block, row.row)))
        .or_else(|| row.asked_too_early())
        .or_else(|| row.found())
        .or_else(|| row.poll_fails())
        .or_else(|| row.behind())
        .or_else(|| row.excluded())
}

pub(super) struct LeftRow<'a, 's> {
    pub trace: &'a TraceQuery<'s>,
    pub row: Entry,
    /// Statements on the table, each with the conditions that this row fails.
    pub statements: Vec<UsedStatement<'s>>,
}

impl<'s> LeftRow<'_, 's> {
    /// An open transaction has changed or locked the row, and others wait for its lock.
    fn locked(&self) -> Option<Reason> {
        let trace = self.trace;
        let Relation::Table { database, table } = self.row.relation else {
            return None;
        };
        let is_changing = trace.evidence.changing(database, table).contains(&self.row.identity);
        (is_changing && !trace.trace.last.lock_waits().is_empty()).then_some(())?;
        let mut running = trace.passes().filter(|own| matches!(own.end, PassOutcome::Running(_)));
        let change = *running.find_map(|pass| pass.steps.iter().rfind(|id| trace.changes_row(**id, self.row)))?;
        say!(trace, [change] => why_lock_held(place(self.row.relation), who(change)))
    }

    /// The pass that wrote the row last failed at its next change of that table, and that step never ran again.
    fn mark_failed(&self) -> Option<Reason> {
        let (trace, change) = (self.trace, self.trace.last_change(self.row)?);
        let is_mark = |id: &EventId| trace.touches(*id) == Some((self.row.relation, TableAccess::Changes));
        let mark = trace.after(change).find(is_mark)?;
        let failure = trace.failure(mark).filter(|_| trace.interruption(mark).is_none())?;
        let is_last = !trace.ids_from(mark + 1).any(|id| trace.is_same_step(id, mark));
        say!(trace, [mark] => why_not_retried(clause(failure), plain(1_u32))).filter(|_| is_last)
    }

    /// A poll that fails at its first statement has no events.
    fn poll_fails(&self) -> Option<Reason> {
        let (trace, poll) = (self.trace, self.trace.trace.last.failing_poll(self.trace.program)?);
        let ((line, failure), service) = (poll.failure?, trace.service(poll.instance)?);
        let is_it =
            |used: &&UsedStatement<'_>| used.instance == poll.instance && service.request(used.step, line).is_some();
        let used = self.statements.iter().find(is_it)?;
        used.unmet.is_empty().then_some(())?;
        say!(trace, [] => why_poll_fails(error(&failure), noun((used.instance, used.step)), who(used.instance)))
    }

    /// The statement that would change the row was executed before the row was ready, and not again.
    fn asked_too_early(&self) -> Option<Reason> {
        let mut steps = self.trace.history.steps();
        let Entry { relation, identity } = self.row;
        steps.find_map(|(id, _)| self.trace.changed_too_early(id, relation, Some(identity)))
    }

    /// Passes that have found this row, the last one first, and the step that found it.
    pub fn finders(&self) -> impl Iterator<Item = (&'s Pass, EventId)> {
        let trace = self.trace;
        let finds = move |id: &EventId| trace.finds(*id, self.row) && trace.error_class(*id).is_none();
        let passes = trace.passes().rev();
        passes.filter_map(move |pass| Some((pass, pass.first_step(finds)?)))
    }

    /// A service finds the row and cannot finish its work.
    fn found(&self) -> Option<Reason> {
        let trace = self.trace;
        let is_whole = |pass: &Pass| !is_cut_off(trace, pass) && !pass.is_kept;
        let is_busy = |own: &Pass| matches!(own.end, PassOutcome::Running(_)) && waits(trace, own).is_none();
        let mut finders = self.finders().filter(|(pass, _)| is_whole(pass));
        let whole = finders.find(|(pass, look)| !trace.is_poll(*look) || !is_busy(pass));
        let (pass, look) = whole.or_else(|| self.finders().next())?;
        // The row must still match the statement that found it.
        let is_own = |used: &&UsedStatement<'_>| {
            trace.is_same_service(used.instance, pass.instance) && trace.step_of(look) == Some(used.step)
        };
        let mut statements = self.statements.iter().filter(is_own);
        let Some(asking) = statements.find(|used| used.unmet.is_empty()) else {
            return match pass.end {
                PassOutcome::Running(_) if whole.is_some() => waits(trace, pass),
                _ if is_cut_off(trace, trace.pass_at(trace.last_change(self.row)?)?) => obstacle(trace, pass),
                _ => None,
            };
        };
        // If a later poll did not find the row, this failure is not what blocks the other rows.
        let ended_at = trace.event(self.finders().next()?.0.last_event()?)?.at;
        let is_passed_over = (ended_at + 1..trace.trace.ended_at - POLL_TIME).contains(&asking.at);
        // The failure of another row is no obstacle to a row that the loop has skipped, or that has its own failure.
        let is_about = |id: EventId, row: Entry| trace.journeys.sources_of(id).contains(&row);
        let has_step = |row| trace.after(look).any(|id| is_about(id, row));
        let mut later = trace.found(look).skip_while(|row| *row != self.row);
        let is_done = pass.end == PassOutcome::Done;
        let is_left_out = || trace.is_in_round_of(self.skipped_change(pass)?, &[self.row]);
        let is_skipped = !has_step(self.row) && (is_done && later.any(has_step) || is_left_out() == Some(true));
        let steps = pass.steps.iter().filter(|id| is_done && is_about(**id, self.row));
        let failure = steps.rev().find_map(|id| failing_step(trace, trace.failure(*id)?));
        if !is_skipped && let Some(found) = failure.or_else(|| obstacle(trace, pass)) {
            if let Some(head) = self.failed_before(pass, look) {
                let found = obstacle(&trace.about(&[]), pass)?;
                return say!(trace, found.events.clone() => why_behind_other(row(head), reason(&found)));
            }
            return match matches!(found.signs[..], [Sign::Fails]) && !is_passed_over && self.blocks_others() {
                true => say!(trace, found.events.clone() => why_blocks_others(reason(&found))),
                false => Some(found),
            };
        }
        // A read that only asks whether there is such a row, and then ends its pass, does not look for work.
        let ends = |own: &Branch| own.fields.is_empty() && trace.work_left_out(own).is_some();
        let is_guard = trace.after(look).next().is_none() && trace.branches_on(look).any(ends);
        match (pass.end, trace.interruption(look).filter(|_| !is_skipped)) {
            (PassOutcome::Running(_), _) => waits(trace, pass),
            (_, Some(end)) => say!(trace, [end.event] => why_unfinished(clause(end))),
            (_, None) if pass.has_step(|id| trace.changes_row(id, self.row)) || is_guard => None,
            (_, None) => self.left_as_it_is(pass, look),
        }
    }

    /// The row at which a poll failed, if that came before the turn of this one.
    fn failed_before(&self, pass: &Pass, look: EventId) -> Option<Entry> {
        let (trace, last) = (self.trace, self.trace.interruption(look)?.event);
        let mut earlier = trace.found(look).take_while(|row| *row != self.row);
        let is_about = |id: EventId, row: Entry| id > look && trace.journeys.sources_of(id).contains(&row);
        let fails_in = |row| trace.is_in_round_of(trace.branches(pass).next_back()?, &[row]);
        let head = earlier.find(|row| match trace.failure(last) {
            Some(_) => is_about(last, *row),
            None => fails_in(*row) == Some(true),
        });
        let is_failed_poll = matches!(pass.end, PassOutcome::Failed(_)) && trace.is_poll(look);
        head.filter(|_| is_failed_poll && !pass.has_step(|id| is_about(id, self.row)))
    }

    /// The branch by which a pass left out a change of the table.
    fn skipped_change(&self, pass: &'s Pass) -> Option<&'s Branch> {
        let closes = |_, own: &Request| TableAccess::of(own) == Some((self.row.relation, TableAccess::Changes));
        Some(self.trace.branch_without(pass, &[self.row], closes)?.0)
    }

    /// A pass found the row and went on without changing it.
    fn left_as_it_is(&self, pass: &'s Pass, look: EventId) -> Option<Reason> {
        let (trace, table) = (self.trace, self.row.relation);
        if let Some(reason) = trace.after(look).find_map(|mark| trace.mark_missed(mark, self.row)) {
            return Some(reason);
        }
        // To repeat the last change of the row would be no cure.
        let last = trace.last_change(self.row).and_then(|id| trace.lookup(id));
        let is_new = |pc: &_| last.is_none_or(|own| own.pc != *pc || !trace.is_by(look, own.instance));
        let explain = |own| trace.skip(own, trace.work_left_out(own).filter(is_new)?, &[self.row]);
        let skip = || Some(explain(self.skipped_change(pass)?)?.reason);
        let changes = |id| trace.changes_row(id, self.row);
        let is_changed = self.finders().any(|(pass, _)| pass.has_step(changes));
        let unchanged = say!(trace, [look] => why_leaves_it(place(table), who(look))).filter(|_| !is_changed);
        let unchanged = unchanged.map(|reason| reason.showing(Sign::Unread));
        let reason = trace.left_loop(look, self.row).or_else(skip).or(unchanged);
        Some(self.gap().unwrap_or_default().led_by(Some(reason?.and_shows(look))))
    }

    /// True if a later row matches a statement and was never found.
    fn blocks_others(&self) -> bool {
        let (trace, table) = (self.trace, self.row.relation);
        let rows = trace.facts(table).map(|fact| entry_of(table, fact));
        rows.filter(|row| *row > self.row).any(|row| {
            let is_found = trace.history.steps().any(|(id, _)| trace.finds(id, row));
            !is_found && trace.statements_on(row).iter().any(|used| used.unmet.is_empty())
        })
    }

    /// An insert before this row has consumed a serial number, and was rolled back.
    fn gap(&self) -> Option<Reason> {
        let (trace, table) = (self.trace, self.row.relation);
        let columns = &trace.program.table_schema(table)?.columns;
        let serial = columns.iter().position(|own| own.default == ColumnDefault::Serial)?;
        trace.history.steps().find_map(|(id, step)| {
            let is_earlier = |own: &&ChangedRow| own.relation == table && own.identity < self.row.identity;
            let mut rows = step.changed.iter().filter(is_earlier);
            let lost = rows.find(|own| trace.facts(table).all(|fact| fact.identity != own.identity))?;
            let (number, (rollback, _)) = (lost.row.as_ref()?.values().get(serial)?, trace.rollback_after(id)?);
            say!(trace, [rollback, id] => why_behind_gap(value(number), who(id)))
        })
    }

    /// A statement with a limit finds another row first, each time.
    fn behind(&self) -> Option<Reason> {
        let (trace, table) = (self.trace, self.row.relation);
        let pages = |used: &UsedStatement<'_>| matches!(used.statement, Statement::Select(own) if own.offset.is_some());
        let mut asking = self.statements.iter().filter(|used| used.unmet.is_empty());
        let used = asking.find(|used| !pages(used) && trace.final_end(used.instance).is_none())?;
        let mut passes = trace.passes().rev().filter(|pass| pass.instance == used.instance);
        let is_look = |id: &EventId| trace.step_of(*id) == Some(used.step);
        let (pass, look) = passes.find_map(|pass| Some((pass, pass.first_step(is_look)?)))?;
        // A statement that ran before the row was there has not passed it over.
        let was_there = trace.commits(self.row).next().is_none_or(|commit| commit < look);
        let is_other = |head: &Entry| *head != self.row && head.relation == table;
        let head = trace.found(look).next().filter(|head| was_there && is_other(head))?;
        let is_asked = |other: &UsedStatement<'_>| other.step == used.step && other.unmet.is_empty();
        trace.statements_on(head).into_iter().find(is_asked)?;
        // A write to another row can be a cursor that passes the head, unless the head was read before.
        let is_reread = (0..look).any(|id| trace.is_same_step(id, look) && trace.finds(id, head));
        let is_left = !pass.has_step(|id| trace.changed(id).any(|row| row == head || !is_reread));
        let left = || say!(trace, [look] => why_leaves_head(place(table), who(look))).filter(|_| is_left);
        let found = obstacle(&trace.about(&[]), pass).or_else(left)?;
        say!(trace, found.events.clone() => why_behind_other(row(head), reason(&found)))
    }
}
