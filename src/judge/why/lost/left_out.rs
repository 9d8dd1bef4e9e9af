//! A service had the item or should have read it, but did not forward it: a step wrote nothing, or a branch skipped a step.

use super::super::deciding::Skip;
use super::super::reason::Reason;
use super::super::trace_query::entry;
use super::LostItem;
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::engine::simulation::{Branch, Pass, PassOutcome, UsedStatement};
use crate::judge::journey::Entry;
use crate::model::expression::ErrorClass;
use crate::model::program::conditions::is_by_key;
use crate::model::program::{Pc, Request, TriggerKind};
use crate::model::sql::Statement;

impl<'s> LostItem<'_, 's> {
    /// The statement that should have made the effect, or a row on the way to it, was executed, and changed no row.
    pub fn wrote_nothing(&self) -> Option<Reason> {
        let trace = self.trace;
        let (_, step) = self
            .journey
            .steps_backwards()
            .find(|(_, step)| self.should_write_item(*step))?;
        let changed_nothing = trace.rows(step) == Some(0) || trace.error_class(step) == Some(ErrorClass::Duplicate);
        if !changed_nothing {
            return None;
        }

        let Some(row) = trace.row_that_refused(step) else {
            let miss = trace.miss(trace.lookup(step)?, None);
            return trace.changed_no_row(step, miss);
        };
        let reason = say!(trace, [step] => why_key_exists(place(row.relation), step(step), who(step)))?;
        Some(reason.and(trace.state_write(trace.write_of_state(row, step))))
    }

    fn should_write_item(&self, step: EventId) -> bool {
        let is_on_route = self.reaches(step) || self.is_refused_on_route(step);
        is_on_route && self.trace.other_item(step).is_none() && !self.searches_for_work(step)
    }

    /// True for a refused insert that would have brought the item nearer to its effect.
    fn is_refused_on_route(&self, step: EventId) -> bool {
        let Some(request) = self.trace.request(step) else {
            return false;
        };
        self.trace.row_that_refused(step).is_some() && self.leads_on(step) && self.is_new_place(request)
    }

    /// True for a poll's update or deletion without a key. It changes nothing in most polls.
    fn searches_for_work(&self, step: EventId) -> bool {
        let trace = self.trace;
        let (Some((table, _)), Some(statement)) = (trace.touches(step), trace.statement(step)) else {
            return false;
        };
        trace.is_poll(step) && trace.is_closing(step) && !is_by_key(trace.program, table, statement)
    }

    /// False for a step that writes to a relation that already contains the item.
    fn is_new_place(&self, request: &Request) -> bool {
        let written = self.trace.program.written_by(request);
        !self.journey.entries.iter().any(|held| written.contains(&held.relation))
    }

    /// The last pass with the item ended without a step that leads to the effect.
    pub fn left_out(&self) -> Option<Reason> {
        let trace = self.trace;
        let cause = self
            .cause()
            .and_then(|cause| trace.journeys.entry_of(cause, trace.trace));
        for pass in self.journey.passes.iter().rev() {
            if pass.end != PassOutcome::Done || self.handles_other_message(pass, cause) {
                continue;
            }
            if let Some(skip) = self.left_out_in(pass) {
                return Some(skip.reason);
            }
        }

        self.open_rows().find_map(|row| {
            let (_, look) = self.last_step_that_found(row)?;
            trace.left_loop(look, row)
        })
    }

    /// No pass has read the item, but a write made the last pass that could have made its effect leave that out.
    pub fn left_out_unread(&self) -> Option<Reason> {
        let trace = self.trace;
        if !self.journey.passes.is_empty() {
            return None;
        }
        let mut passes = trace.history.passes.iter().rev();
        let (branch, wanted) = passes.find_map(|pass| self.branch_without_effect(pass))?;
        let skip = trace.skip(branch, wanted, &self.journey.entries)?;

        let write = skip.write?.event?;
        let is_start = matches!(trace.block_at(write)?.kind(trace.program), TriggerKind::Start);
        let restart = trace.pass_at(write)?.began_by.filter(|_| is_start);
        let at_start = restart.and_then(|restart| say!(trace, [write, restart] => why_written_at_restart(who(write))));
        let mut reason = skip.reason.and(at_start);
        reason.events.insert(0, write);
        Some(reason)
    }

    /// True for the pass of another message in the queue of the cause. Such a message can be about the same item.
    fn handles_other_message(&self, pass: &Pass, cause: Option<Entry>) -> bool {
        let (Some(message), Some(cause)) = (pass.message.map(entry), cause) else {
            return false;
        };
        message.relation == cause.relation && message != cause && self.trace.history.batch(pass).is_empty()
    }

    fn last_step_that_found(&self, row: Entry) -> Option<(&'s Pass, EventId)> {
        let mut steps = self.journey.steps_backwards();
        steps.find(|(_, step)| self.trace.finds(*step, row))
    }

    /// Explains the branch that skipped the effect, or else a step on the way to it.
    pub(super) fn left_out_in(&self, pass: &'s Pass) -> Option<Skip> {
        let (branch, wanted) = self
            .branch_without_effect(pass)
            .or_else(|| self.branch_without_hand_over(pass))?;
        self.trace.skip(branch, wanted, &self.journey.entries)
    }

    fn branch_without_effect(&self, pass: &'s Pass) -> Option<(&'s Branch, Pc)> {
        self.trace.branch_without(pass, &self.journey.entries, |step, request| {
            self.routes.reaches(request) && self.is_still_needed(pass, step, request)
        })
    }

    fn branch_without_hand_over(&self, pass: &'s Pass) -> Option<(&'s Branch, Pc)> {
        if pass.has_step(|step| self.journey.is_about(step) && self.sends_on(step)) {
            return None;
        }
        self.trace.branch_without(pass, &self.journey.entries, |step, request| {
            self.routes.leads_on(request) && self.is_new_place(request) && self.is_still_needed(pass, step, request)
        })
    }

    /// False for a step that succeeded later, and for a deletion if a row is missing.
    fn is_still_needed(&self, pass: &Pass, step: u16, request: &Request) -> bool {
        if self.lacks_row && matches!(request.sql(), Some((_, Statement::Delete(_)))) {
            return false;
        }
        let since = self.made().unwrap_or(0);
        !self.journey.succeeded_later((pass.instance, step), since)
    }

    /// The rows of the item that no step has forwarded, the last one first.
    pub(super) fn open_rows(&self) -> impl Iterator<Item = Entry> {
        let mut steps = self.journey.steps_backwards();
        let is_done = steps.any(|(_, step)| self.trace.failure(step).is_none() && self.reaches(step));
        let rows = self.journey.rows().rev();
        rows.filter(move |row| !is_done && !self.was_sent_on(*row))
    }

    /// A flag or a lock makes the reader of the item's row skip its statement, or makes a poller skip the work.
    pub fn skipped_by_reader(&self) -> Option<Reason> {
        self.open_rows().find_map(|row| {
            let mut takers = self.routes.takers(row.relation);
            takers.find_map(|block| self.trace.skipped_by_reader(block, row))
        })
    }

    /// The position of a reader has moved past the item's row.
    pub fn behind_reader_position(&self) -> Option<Reason> {
        self.open_rows().find_map(|row| self.passed_by_readers(row))
    }

    fn passed_by_readers(&self, row: Entry) -> Option<Reason> {
        // The reader may have copied the row to another table, from which it was then lost.
        if self.closed().is_some_and(|(_, closed)| closed != row) {
            return None;
        }
        let mut readers = self.trace.asking(row);
        readers.retain(|reader| self.is_in_taker(reader, row));
        if readers.iter().any(|reader| reader.unmet.is_empty()) {
            return None;
        }

        // Prefer readers that send: a reader that only moves a shared position is on the route too.
        readers.sort_shared_by_key(|reader| !self.is_in_sender(reader));
        let reason = readers
            .iter()
            .find_map(|reader| self.trace.behind_reader_position(reader, row))?;
        Some(reason.and(self.passed_over(row)))
    }

    /// True if the block of a statement takes rows of this table towards the effect.
    fn is_in_taker(&self, reader: &UsedStatement<'_>, row: Entry) -> bool {
        let Some(block) = self.trace.block_of_use(reader) else {
            return false;
        };
        self.routes.takers(row.relation).any(|taker| taker == block)
    }

    /// True if the block of a statement makes the effect, or leads to it by a message or a call.
    fn is_in_sender(&self, reader: &UsedStatement<'_>) -> bool {
        let Some(block) = self.trace.block_of_use(reader) else {
            return false;
        };
        block.steps(self.trace.program).any(|(.., request)| {
            let is_sql = matches!(request, Request::Sql { .. });
            self.routes.reaches(request) || (!is_sql && self.routes.leads_on(request))
        })
    }

    /// Says why the last pass that found a row did not do its work.
    fn passed_over(&self, row: Entry) -> Option<Reason> {
        let trace = self.trace;
        let (pass, look) = self.last_step_that_found(row)?;
        let failure = trace
            .failures(pass)
            .rfind(|failure| self.journey.is_about(failure.event));
        self.attempt_failed()
            .or_else(|| trace.state(trace.interruption(look).or(failure)))
            .or_else(|| trace.left_loop(look, row))
            .or_else(|| Some(self.left_out_in(pass)?.reason))
    }
}
