//! Batches, partly successful requests and parallel handlers: finds the message of a step, and gives the related reasons.

use super::case::Case;
use super::incident::Incident;
use super::reason::Reason;
use super::trace_query::{MessageRef, TableAccess, TraceQuery, entry};
use crate::base::fact::EventId;
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::engine::simulation::{Pass, PassOutcome};
use crate::model::program::routes::Routes;

impl TraceQuery<'_> {
    /// The delivery of a message to a pass.
    pub fn delivery_to(&self, pass: &Pass, message: MessageRef) -> Option<EventId> {
        let mut batch = self.history.batch(pass).iter().copied();
        let first = pass.began_by.filter(|_| pass.message == Some(message));
        first.or_else(|| batch.find(|delivery| self.handled(*delivery) == Some(message)))
    }

    /// The delivery that a step of a batch works on. `None` if the step concerns several deliveries, or the pass has no batch.
    fn own_delivery(&self, step: EventId) -> Option<EventId> {
        let batch = self.history.batch(self.pass_at(step)?);
        batch.first()?;
        let (sources, handled) = (self.journeys.sources_of(step), self.handled(step));
        let is_source = |delivery: &EventId| {
            let message = self.handled(*delivery);
            message == handled || message.is_some_and(|message| sources.contains(&entry(message)))
        };
        let mut sources = batch.iter().copied().filter(is_source);
        sources.next().filter(|_| sources.next().is_none())
    }

    /// The delivery and the message that the pass of a step works on in this step.
    pub fn received(&self, step: EventId) -> Option<(EventId, MessageRef)> {
        let pass = self.pass_at(step)?;
        let delivery = self.own_delivery(step).or(pass.message.and(pass.began_by))?;
        Some((delivery, self.handled(delivery)?))
    }

    pub fn message_at(&self, step: EventId) -> Option<MessageRef> {
        Some(self.received(step)?.1)
    }

    pub fn is_same_message(&self, one: EventId, other: EventId) -> bool {
        self.message_at(one).is_some() && self.message_at(one) == self.message_at(other)
    }

    /// False for a step of a batch that is about another message.
    pub fn concerns(&self, step: EventId, message: MessageRef) -> bool {
        let delivery = self.own_delivery(step);
        delivery.is_none_or(|delivery| self.handled(delivery) == Some(message))
    }

    /// True if two different passes of one `receive … parallel` in one process ran at the same time.
    pub fn are_side_by_side(&self, earlier: &Pass, later: &Pass) -> bool {
        let other = self.block(earlier);
        let block = self.block(later).filter(|own| other.is_none_or(|other| other == *own));
        let intake = block.map(|block| self.program.settings.intake(block.service, block.trigger));
        intake.is_some_and(|intake| intake.handlers > 1)
            && !std::ptr::eq(earlier, later)
            && earlier.instance == later.instance
            && earlier.outlasts(later.received_at())
    }

    /// The failure of the last step of a pass. For a request with several entries, the failure of the last failed entry.
    pub fn failure_of_request(&self, pass: &Pass, last: EventId) -> Option<Incident> {
        let entries = self.history.entry(last).map_or(1, |(number, _)| number);
        let steps = pass.steps.iter().rev().skip_while(|step| **step > last);
        steps.take(entries).find_map(|step| self.failure(*step))
    }

    /// Says that a message came again because another message of its batch failed.
    pub fn failed_with_batch(&self, delivery: EventId, failure: EventId) -> Option<Reason> {
        let pass = self.pass_at(delivery).filter(|_| !self.is_ack(failure))?;
        let is_other = !self.concerns(failure, self.handled(delivery)?) && matches!(pass.end, PassOutcome::Failed(_));
        let incident = self.failure(failure).filter(|_| is_other)?;
        let count = self.history.batch(pass).len();
        say!(self, [failure] => why_whole_batch_again(clause(incident), plain(count)))
    }

    /// Says that the lease of a message has run since its batch was received.
    pub fn leases_of_batch(&self, pass: &Pass) -> Option<Reason> {
        let count = Some(self.history.batch(pass).len()).filter(|count| *count > 1)?;
        say!(self, [] => why_leases_of_batch(plain(count), lease()))
    }
}

/// The party refused the item's entry of a request, accepted others, and the entry was never sent again.
pub(super) fn entry_refused(case: &Case<'_, '_>) -> Option<Reason> {
    let (trace, routes) = (case.trace, Routes::to(case.trace.program, case.effect()));
    // A mark only changes the item's row; it does not forward the item.
    let is_mark = |id: &EventId| trace.access(*id) == Some(TableAccess::Changes);
    let leads_on = |id: &EventId| {
        let request = trace.request(*id);
        request.is_some_and(|request| routes.reaches(request) || routes.leads_on(request) && !is_mark(id))
    };
    let (pass, last) = case.journey.steps_backwards().find(|(_, id)| leads_on(id))?;
    let (number, count) = trace.history.entry(last)?;
    let failure = trace.failure(last).filter(|_| trace.error_class(last).is_some())?;
    let visit = |id: EventId| match trace.kind(id) {
        Some(EventKind::Step { visit, .. }) => Some(*visit as usize),
        _ => None,
    };
    let first = (visit(last)? + 1).checked_sub(number)?;
    let is_accepted = |id: EventId| {
        trace.is_same_step(id, last)
            && visit(id).is_some_and(|number| (first..first + count).contains(&number))
            && matches!(trace.outcome(id), Some(StepOutcome::Ok | StepOutcome::Rows(_)))
    };
    // After an interruption the pass had no chance to send the entry again.
    (pass.has_step(is_accepted) && pass.end == PassOutcome::Done).then_some(())?;
    say!(trace, [last] => why_succeeded_in_part(clause(failure), plain(count), plain(number)))
}
