//! Finds the mechanism that prevented a second effect: an inbox, an idempotency key, a duplicate filter, an outdated claim.

use super::super::reason::{ReasonWithEvents, Survival, point};
use super::super::trace_query::TableAccess;
use super::Survivor;
use crate::expression::ErrorClass;
use crate::fact::{EventId, INITIAL};
use crate::program::{Destination, Relation, Request};
use crate::simulation::trace::{EventKind, StepOutcome};

impl Survivor<'_, '_> {
    /// The first event after `strike` by which a second effect was prevented.
    pub(super) fn recognised(&self, strike: EventId) -> Option<ReasonWithEvents> {
        let steps = self.trace.since(strike).map(|(id, _)| id);
        steps.into_iter().find_map(|id| self.recognises(id))
    }

    fn recognises(&self, id: EventId) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let event = trace.event(id)?;
        if let EventKind::Discarded {
            destination: Destination::Queue(queue),
            copy_of: Some(_),
        } = event.kind
        {
            return point(Survival::CopyDiscarded(Relation::Queue(queue)), vec![id]);
        }
        let made = (event.instance?, trace.step_of(id)?);
        match trace.request(id)? {
            Request::CallOutside { outside, .. } => {
                let repeated = trace.failure(id).is_none() && trace.facts_of(id).is_empty();
                repeated.then(|| ReasonWithEvents::new(Survival::CallRecognised(Relation::Outside(*outside)), vec![id]))
            }
            Request::Ack(_) if trace.error_class(id) == Some(ErrorClass::Refused) => {
                point(Survival::LateAckRefused(made.0), vec![id])
            }
            Request::Sql { .. } => self.recognised_by_row(id),
            _ => None,
        }
    }

    /// A row that was there already, or no longer belonged to the pass.
    fn recognised_by_row(&self, id: EventId) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let (place, access) = trace.touches(id)?;
        let made = (trace.who(id)?, trace.step_of(id)?);
        let (relation, identity) = trace
            .history
            .step(id)
            .and_then(|step| step.found.first().copied())
            .unwrap_or((place, 0));
        let mut facts = trace.evidence.facts(relation).iter();
        let is_new = facts.any(|fact| fact.identity == identity && fact.stamp != INITIAL);
        match (access, trace.outcome(id)?) {
            (TableAccess::Inserts, StepOutcome::Failed(failure))
                if failure.class == ErrorClass::Duplicate && is_new =>
            {
                point(Survival::CopyRefused(made, place), vec![id])
            }
            (TableAccess::Inserts, StepOutcome::Rows(0)) if is_new => {
                point(Survival::CopyRefused(made, place), vec![id])
            }
            // The handler of a redelivery found the record of the first attempt and did nothing else.
            (TableAccess::Reads, StepOutcome::Rows(rows)) if *rows > 0 && is_new => {
                let pass = trace.pass_at(id)?;
                let message = pass.message?;
                let first = trace
                    .history
                    .passes
                    .iter()
                    .find(|other| other.message == Some(message))?;
                let wrote = first
                    .steps
                    .iter()
                    .any(|step| trace.changes_row(*step, relation, identity));
                let works = |step: &EventId| *step > id && !trace.is_ack(*step) && !trace.facts_of(*step).is_empty();
                (wrote && !std::ptr::eq(first, pass) && !pass.steps.iter().any(works))
                    .then(|| ReasonWithEvents::new(Survival::CopyFound(made, place), vec![id]))
            }
            // A claim that another process has taken over in the meantime.
            (TableAccess::Changes, StepOutcome::Rows(0)) => {
                let earlier = trace.up_to(id).into_iter().filter(|step| *step < id);
                let claimed = earlier.into_iter().any(|step| {
                    let changed = trace.history.step(step).into_iter().flat_map(|step| &step.changed);
                    changed.into_iter().any(|row| row.relation == place)
                });
                claimed.then(|| ReasonWithEvents::new(Survival::ClaimOutdated(made, place), vec![id]))
            }
            _ => None,
        }
    }
}
