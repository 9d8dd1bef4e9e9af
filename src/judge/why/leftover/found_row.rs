//! Rows that a service finds and does not finish.

use super::super::changes::entry_of;
use super::super::reason::{Reason, Sign};
use super::super::trace_query::TableAccess;
use super::obstacle::{failing_step, obstacle};
use super::row::LeftRow;
use super::{POLL_TIME, is_cut_off, waits};
use crate::base::fact::EventId;
use crate::engine::simulation::{Branch, Pass, PassOutcome, UsedStatement};
use crate::judge::journey::Entry;
use crate::model::program::Request;
use crate::model::sql::Default as ColumnDefault;

impl<'s> LeftRow<'_, 's> {
    /// Passes that have found this row, the last one first, and the step that found it.
    pub fn finders(&self) -> impl Iterator<Item = (&'s Pass, EventId)> {
        let trace = self.trace;
        trace.passes().rev().filter_map(move |pass| {
            let look = pass.first_step(|id| trace.finds(*id, self.row) && trace.error_class(*id).is_none())?;
            Some((pass, look))
        })
    }

    pub fn found(&self) -> Option<Reason> {
        let trace = self.trace;
        let whole = self.finders().find(|(pass, look)| self.is_whole(pass, *look));
        let (pass, look) = whole.or_else(|| self.finders().next())?;
        let is_running = matches!(pass.end, PassOutcome::Running(_));

        let Some(asking) = self.still_matched(pass, look) else {
            if is_running && whole.is_some() {
                return waits(trace, pass);
            }
            if is_cut_off(trace, trace.pass_at(self.last_change()?)?) {
                return obstacle(trace, pass);
            }
            return None;
        };

        // The failure of another row is no obstacle to a row that the loop has skipped, or that has failed itself.
        let is_skipped = self.is_skipped(pass, look);
        if !is_skipped && let Some(reason) = self.caught_failure(pass).or_else(|| obstacle(trace, pass)) {
            let Some(head) = self.failed_before(pass, look) else {
                return self.with_blocked_rows(reason, asking);
            };
            let of_head = obstacle(&trace.about(&[]), pass)?;
            return say!(trace, of_head.events.clone() => why_behind_other(row(head), reason(&of_head)));
        }

        if is_running {
            return waits(trace, pass);
        }
        if !is_skipped && let Some(end) = trace.interruption(look) {
            return say!(trace, [end.event] => why_unfinished(clause(end)));
        }
        if self.is_changed_by(pass) || self.is_guard(look) {
            return None;
        }
        self.left_as_it_is(pass, look)
    }

    /// False for a renewal, and for a pass that the end of the run has met in the middle of its work.
    fn is_whole(&self, pass: &Pass, look: EventId) -> bool {
        let trace = self.trace;
        if pass.is_kept || is_cut_off(trace, pass) {
            return false;
        }
        let is_busy_poll =
            trace.is_poll(look) && matches!(pass.end, PassOutcome::Running(_)) && waits(trace, pass).is_none();
        !is_busy_poll
    }

    /// The statement that found the row, if it would still do so.
    fn still_matched(&self, pass: &Pass, look: EventId) -> Option<&UsedStatement<'s>> {
        let trace = self.trace;
        let mut matching = self.statements.iter().filter(|used| used.unmet.is_empty());
        matching
            .find(|used| trace.is_same_service(used.instance, pass.instance) && trace.step_of(look) == Some(used.step))
    }

    fn is_changed_by(&self, pass: &Pass) -> bool {
        pass.has_step(|step| self.trace.changes_row(step, self.row))
    }

    fn works_on(&self, step: EventId, row: Entry) -> bool {
        self.trace.journeys.sources_of(step).contains(&row)
    }

    fn has_step_after(&self, look: EventId, row: Entry) -> bool {
        self.trace.after(look).any(|step| self.works_on(step, row))
    }

    /// True if the loop of a pass went past the row without a step for it.
    fn is_skipped(&self, pass: &'s Pass, look: EventId) -> bool {
        if self.has_step_after(look, self.row) {
            return false;
        }

        let mut later_rows = self.trace.found(look).skip_while(|row| *row != self.row);
        if pass.end == PassOutcome::Done && later_rows.any(|row| self.has_step_after(look, row)) {
            return true;
        }
        self.skipped_change(pass)
            .is_some_and(|branch| self.trace.is_in_round_of(branch, &[self.row]) == Some(true))
    }

    /// A step for this row failed, and the pass went on to its end.
    fn caught_failure(&self, pass: &Pass) -> Option<Reason> {
        if pass.end != PassOutcome::Done {
            return None;
        }
        let mut steps = pass.steps.iter().rev().filter(|step| self.works_on(**step, self.row));
        steps.find_map(|step| failing_step(self.trace, self.trace.failure(*step)?))
    }

    /// Adds that the failure at this row holds up later ones, if it does.
    fn with_blocked_rows(&self, failure: Reason, asking: &UsedStatement<'_>) -> Option<Reason> {
        let trace = self.trace;
        // If a later poll did not find the row, this failure is not what blocks the other rows.
        let (last_finder, _) = self.finders().next()?;
        let ended_at = trace.event(last_finder.last_event()?)?.at;
        let is_passed_over = (ended_at + 1..trace.trace.ended_at - POLL_TIME).contains(&asking.at);

        if failure.signs != [Sign::Fails] || is_passed_over || !self.blocks_others() {
            return Some(failure);
        }
        say!(trace, failure.events.clone() => why_blocks_others(reason(&failure)))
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

    /// A read that only asks whether there is such a row, and then ends its pass, does not look for work.
    fn is_guard(&self, look: EventId) -> bool {
        let trace = self.trace;
        trace.after(look).next().is_none()
            && trace
                .branches_on(look)
                .any(|branch| branch.fields.is_empty() && trace.work_left_out(branch).is_some())
    }

    /// The row at which a poll failed, if that came before the turn of this one.
    fn failed_before(&self, pass: &'s Pass, look: EventId) -> Option<Entry> {
        let trace = self.trace;
        let had_its_turn = pass.has_step(|step| step > look && self.works_on(step, self.row));
        if had_its_turn || !matches!(pass.end, PassOutcome::Failed(_)) || !trace.is_poll(look) {
            return None;
        }

        let end = trace.interruption(look)?.event;
        let mut earlier_rows = trace.found(look).take_while(|row| *row != self.row);
        if trace.failure(end).is_some() {
            return earlier_rows.find(|row| end > look && self.works_on(end, *row));
        }
        let last_branch = trace.branches(pass).next_back()?;
        earlier_rows.find(|row| trace.is_in_round_of(last_branch, &[*row]) == Some(true))
    }

    /// The branch by which a pass left out a change of the table.
    fn skipped_change(&self, pass: &'s Pass) -> Option<&'s Branch> {
        let change = Some((self.row.relation, TableAccess::Changes));
        let (branch, _) = self.trace.branch_without(pass, &[self.row], |_, request: &Request| {
            TableAccess::of(request) == change
        })?;
        Some(branch)
    }

    /// A pass found the row and went on without changing it.
    fn left_as_it_is(&self, pass: &'s Pass, look: EventId) -> Option<Reason> {
        let trace = self.trace;
        if let Some(reason) = trace.after(look).find_map(|mark| trace.mark_missed(mark, self.row)) {
            return Some(reason);
        }

        let reason = trace
            .left_loop(look, self.row)
            .or_else(|| self.work_skipped(pass, look))
            .or_else(|| self.never_changed(look))?;
        Some(self.gap().unwrap_or_default().led_by(Some(reason.and_shows(look))))
    }

    fn work_skipped(&self, pass: &'s Pass, look: EventId) -> Option<Reason> {
        let trace = self.trace;
        let branch = self.skipped_change(pass)?;
        let work = trace.work_left_out(branch)?;

        let last_change = self.last_change().and_then(|id| trace.lookup(id));
        if !last_change.is_some_and(|change| change.pc == work && trace.is_by(look, change.instance)) {
            return Some(trace.skip(branch, work, &[self.row])?.reason);
        }

        // To repeat the last change of the row would be no cure. If that was a claim, its pass has left the work behind it undone.
        let end = self.end_of_last_writer()?;
        let undone = trace.skipped_work_behind(branch, work)?;
        Some(
            trace
                .skip(branch, undone, &[self.row])?
                .reason
                .after(trace.state(Some(end))),
        )
    }

    fn never_changed(&self, look: EventId) -> Option<Reason> {
        if self.finders().any(|(pass, _)| self.is_changed_by(pass)) {
            return None;
        }
        let reason = say!(self.trace, [look] => why_leaves_it(place(self.row.relation), who(look)))?;
        Some(reason.showing(Sign::Unread))
    }

    /// An insert before this row has consumed a serial number, and was rolled back.
    fn gap(&self) -> Option<Reason> {
        let (trace, table) = (self.trace, self.row.relation);
        let columns = &trace.program.table_schema(table)?.columns;
        let serial = columns
            .iter()
            .position(|column| column.default == ColumnDefault::Serial)?;

        trace.history.steps().find_map(|(id, step)| {
            let mut earlier_rows = step
                .changed
                .iter()
                .filter(|row| row.relation == table && row.identity < self.row.identity);
            let undone = earlier_rows.find(|row| trace.facts(table).all(|fact| fact.identity != row.identity))?;
            let number = undone.row.as_ref()?.values().get(serial)?;
            let (rollback, _) = trace.rollback_after(id)?;
            say!(trace, [rollback, id] => why_behind_gap(value(number), who(id)))
        })
    }
}
