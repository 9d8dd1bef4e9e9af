//! A service had the item or should have read it, but did not forward it: a step wrote nothing, or a branch skipped a step.

use super::super::deciding::Skip;
use super::super::reason::Reason;
use super::super::trace_query::entry;
use super::LostItem;
use crate::analysis::journey::Entry;
use crate::base::sorting::SharedSort;
use crate::engine::simulation::{Pass, PassOutcome, UsedStatement};
use crate::model::expression::ErrorClass;
use crate::model::program::Request;
use crate::model::program::conditions::is_by_key;
use crate::model::program::routes::TriggerBlock;
use crate::model::sql::Statement;

impl<'s> LostItem<'_, 's> {
    /// The statement that should have made the effect, or a row on the way to it, was executed, and changed no row.
    pub fn wrote_nothing(&self) -> Option<Reason> {
        let trace = self.trace;
        let is_new = |id| trace.request(id).is_some_and(|own| self.is_new_place(own));
        let is_insert = |id| trace.row_that_refused(id).is_some() && self.leads_on(id) && is_new(id);
        let mut steps = self.journey.steps_backwards().map(|(_, step)| step);
        // An update that searches for work changes nothing in most polls.
        let has_key = |id| Some(is_by_key(trace.program, trace.touches(id)?.0, trace.statement(id)?));
        let is_search = |id| trace.is_poll(id) && trace.is_closing(id) && has_key(id) == Some(false);
        let step = steps
            .find(|id| (self.reaches(*id) || is_insert(*id)) && trace.other_item(*id).is_none() && !is_search(*id))?;
        (trace.rows(step) == Some(0) || trace.error_class(step) == Some(ErrorClass::Duplicate)).then_some(())?;
        let Some(row) = trace.row_that_refused(step) else {
            return trace.changed_no_row(step, trace.miss(trace.lookup(step)?, None));
        };
        let reason = say!(trace, [step] => why_key_exists(place(row.relation), step(step), who(step)))?;
        Some(reason.and(trace.state_write(trace.write_of_state(row, step))))
    }

    /// The last pass with the item ended without a step that leads to the effect.
    pub fn left_out(&self) -> Option<Reason> {
        let (trace, done) = (self.trace, self.journey.passes.iter().rev());
        // Other messages of the queue can be about the same item.
        let cause = self.cause().and_then(|own| trace.journeys.entry_of(own, trace.trace));
        let is_other = |pass: &Pass| {
            pass.message.map(entry).zip(cause).is_some_and(|(own, cause)| {
                own.relation == cause.relation && own != cause && trace.history.batch(pass).is_empty()
            })
        };
        let mut done = done.filter(|pass| pass.end == PassOutcome::Done && !is_other(pass));
        let skip = done.find_map(|pass| Some(self.left_out_in(pass)?.reason));
        let look = |row| self.journey.steps_backwards().find(|(_, id)| trace.finds(*id, row));
        skip.or_else(|| self.open_rows().find_map(|row| trace.left_loop(look(row)?.1, row)))
    }

    pub(super) fn left_out_in(&self, pass: &'s Pass) -> Option<Skip> {
        let (trace, entries) = (self.trace, &self.journey.entries);
        let since = self.made().unwrap_or(0);
        let is_open = |step| !self.journey.succeeded_later((pass.instance, step), since);
        let is_handed_on = pass.has_step(|id| self.journey.is_about(id) && self.sends_on(id));
        let leads_on = |request: &Request| self.routes.leads_on(request) && !is_handed_on && self.is_new_place(request);
        let deletes = |own: &Request| matches!(own.sql(), Some((_, Statement::Delete(_))));
        let without = |is_it: &dyn Fn(&Request) -> bool| {
            trace.branch_without(pass, entries, |step, own| {
                is_it(own) && is_open(step) && !(self.lacks_row && deletes(own))
            })
        };
        let (branch, wanted) = without(&|request| self.routes.reaches(request)).or_else(|| without(&leads_on))?;
        trace.skip(branch, wanted, entries)
    }

    /// False for a step that writes to a relation that already contains the item.
    fn is_new_place(&self, request: &Request) -> bool {
        let written = self.trace.program.written_by(request);
        !self.journey.entries.iter().any(|own| written.contains(&own.relation))
    }

    /// The rows of the item that no step has forwarded, the last one first.
    pub(super) fn open_rows(&self) -> impl Iterator<Item = Entry> {
        let is_sent = |id| self.trace.failure(id).is_none() && self.reaches(id);
        let is_done = self.journey.steps_backwards().any(|(_, id)| is_sent(id));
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
        let trace = self.trace;
        // The reader may have copied the row to another table, from which it was then lost.
        let is_last = |row: &Entry| self.closed().is_none_or(|(_, closed)| closed == *row);
        self.open_rows().filter(is_last).find_map(|row| {
            let mut asking = trace.asking(row);
            let is_taker = |block: &TriggerBlock| self.routes.takers(row.relation).any(|own| own == *block);
            let block_of = |used: &UsedStatement<'_>| trace.block_of_use(used).filter(is_taker);
            asking.retain(|used| block_of(used).is_some());
            // Prefer readers that send: a reader that only moves a shared position is on the route too.
            let sends = |(.., request): (_, _, &Request)| {
                self.routes.reaches(request) || !matches!(request, Request::Sql { .. }) && self.routes.leads_on(request)
            };
            asking
                .sort_shared_by_key(|used| !block_of(used).is_some_and(|block| block.steps(trace.program).any(sends)));
            asking.iter().all(|used| !used.unmet.is_empty()).then_some(())?;
            let reason = asking.iter().find_map(|used| trace.behind_reader_position(used, row))?;
            Some(reason.and(self.passed_over(row)))
        })
    }

    /// Why the last pass that found a row did not do its work.
    fn passed_over(&self, row: Entry) -> Option<Reason> {
        let trace = self.trace;
        let (pass, look) = self.journey.steps_backwards().find(|(_, id)| trace.finds(*id, row))?;
        let failure = trace.failures(pass).rfind(|own| self.journey.is_about(own.event));
        self.attempt_failed()
            .or_else(|| trace.state(trace.interruption(look).or(failure)))
            .or_else(|| trace.left_loop(look, row))
            .or_else(|| Some(self.left_out_in(pass)?.reason))
    }
}
