//! The reason for a wrong order in which the earlier item needed another attempt.

use super::super::duplicate::redelivered;
use super::super::incident::Incident;
use super::super::reason::Reason;
use super::Crossing;
use crate::base::fact::EventId;
use crate::engine::simulation::trace::EventKind;

impl Crossing<'_, '_> {
    /// An earlier attempt of this service at the item failed, or returned its message.
    pub(super) fn retried(&self) -> Option<Reason> {
        if self.trace.gave_up_on(self.late).is_some() {
            return None;
        }
        match self.earlier_failure().or_else(|| self.earlier_interruption()) {
            Some(incident) => self.retried_after(incident),
            None => self.delivered_again(),
        }
    }

    fn retried_after(&self, incident: Incident) -> Option<Reason> {
        let Crossing { trace, late, early, .. } = *self;
        let went_on = incident.event < early && trace.is_same_pass(incident.event, early);
        if went_on && !trace.history.batch(self.fast).is_empty() {
            return say!(trace, [incident.event, early, late] => why_batch_went_on(clause(incident), who(early)));
        }
        say!(trace, [incident.event, late] => why_retried_later(clause(incident)))
    }

    fn delivered_again(&self) -> Option<Reason> {
        let trace = self.trace;
        let (again, message) = trace.received(self.late)?;
        if matches!(trace.kind(again)?, EventKind::Delivery { deliveries: 1, .. }) {
            return None;
        }

        let first_attempt = trace.attempts(message).next()?;
        let first = trace.delivery_to(first_attempt, message)?;
        let reason = redelivered(trace, message, first, again)?;
        Some(reason.and(say!(trace, [self.early] => why_next_meanwhile())))
    }

    fn earlier_failure(&self) -> Option<Incident> {
        for event in self.earlier_work() {
            if let Some(failure) = self.trace.failure(event)
                && self.is_retried(event)
            {
                return Some(failure);
            }
        }
        None
    }

    fn earlier_interruption(&self) -> Option<Incident> {
        let mut ends = self.earlier_work().filter_map(|event| self.trace.interruption(event));
        ends.find(|end| end.event < self.late)
    }

    /// The events before the late step in which its service worked on the earlier item.
    fn earlier_work(&self) -> impl Iterator<Item = EventId> {
        (0..self.late)
            .filter(|event| self.is_about_earlier_item(*event) && self.trace.is_by(*event, self.slow.instance))
    }

    fn is_about_earlier_item(&self, event: EventId) -> bool {
        let trace = self.trace;
        if trace.is_same_message(event, self.late) {
            return true;
        }
        let earlier_items = trace.journeys.of_event(self.late);
        let later_items = trace.journeys.of_event(self.early);
        let mut carried = trace.journeys.of_event(event).iter();
        carried.any(|item| earlier_items.contains(item) && !later_items.contains(item))
    }

    /// False if the slow pass just went on without the step that failed.
    fn is_retried(&self, failed: EventId) -> bool {
        let trace = self.trace;
        !trace.is_same_pass(failed, self.late)
            || trace.ids_from(failed).any(|later| self.repeats(later, failed))
            || trace.written_by(failed) == trace.written_by(self.late)
    }

    /// True if a later step repeats a failed one, in the same pass or in one to which that pass handed the item.
    fn repeats(&self, later: EventId, failed: EventId) -> bool {
        let trace = self.trace;
        if later <= failed || !trace.is_same_step(later, failed) {
            return false;
        }
        trace.upstream(later).any(|source| trace.is_same_pass(source, failed))
    }
}
