//! Incidents: a process ended or froze, a step failed, a party was down.

mod clause;
mod place;

use super::reason::Reason;
use super::trace_query::TraceQuery;
use crate::base::fact::EventId;
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::engine::simulation::{Branch, Pass, PassOutcome};
use crate::model::expression::ErrorClass;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, Side};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Incident {
    pub event: EventId,
    /// An event of the pass that it interrupted.
    pub pass: Option<EventId>,
}

/// Tells the failures of one process apart.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FailureKind {
    /// A `fail`, or the error of an expression.
    AtLine(u32),
    /// A request failed, or found no row.
    AtStep {
        step: Option<u16>,
        rows: Option<u32>,
        error: Option<ErrorClass>,
    },
}

impl TraceQuery<'_> {
    /// An incident as a sentence of its own.
    pub fn state(&self, incident: Option<Incident>) -> Option<Reason> {
        let incident = incident?;
        say!(self, [incident.event] => why_incident(clause(incident)))
    }

    /// How often a service has failed, or found no row, in the same way for the items of a failure. `None` if the run is too long to follow them.
    pub fn times_failed(&self, failure: EventId) -> Option<usize> {
        let kind = self.failure_kind(failure);
        let mut alike = Vec::from_iter(self.since(0).map(|(id, _)| id));
        alike.retain(|&id| kind.is_some() && self.who(id) == self.who(failure) && self.failure_kind(id) == kind);
        if alike.last().is_some_and(|last| self.ids_from(*last).is_empty()) {
            return None;
        }

        // After a success, the same row stands for new work.
        let success = (0..failure).rfind(|&id| self.is_success_for_row(id, failure));
        alike.retain(|&id| {
            Some(id) > success && self.is_same_work(id, failure) && self.has_same_end_of_callee(id, failure)
        });
        Some(alike.len())
    }

    fn failure_kind(&self, id: EventId) -> Option<FailureKind> {
        if let EventKind::PassFailed { line, .. } = self.kind(id)? {
            return Some(FailureKind::AtLine(*line));
        }
        if self.rows(id) != Some(0) && self.failure(id).is_none() {
            return None;
        }
        Some(FailureKind::AtStep {
            step: self.step_of(id),
            rows: self.rows(id),
            error: self.error_class(id),
        })
    }

    /// True if the step that failed at `failure` succeeded at `id`, for the same row.
    fn is_success_for_row(&self, id: EventId, failure: EventId) -> bool {
        self.is_same_step(id, failure)
            && self.has_effect(id)
            && self.failure_kind(id).is_none()
            && self.row_at_work(id).is_some()
            && self.is_same_work(id, failure)
    }

    /// True for the same message and the same row. Without a row, the items must be the same.
    fn is_same_work(&self, one: EventId, other: EventId) -> bool {
        let row = self.row_at_work(one);
        if row != self.row_at_work(other) || self.message_at(one) != self.message_at(other) {
            return false;
        }
        row.is_some() || self.journeys.of_event(one) == self.journeys.of_event(other)
    }

    fn has_same_end_of_callee(&self, one: EventId, other: EventId) -> bool {
        let [one, other] = [one, other].map(|call| self.end_of_callee(call).map(|end| self.step_of(end.event)));
        one == other
    }

    /// The failure of a step, also if only its reply was lost or its caller stopped waiting.
    pub fn failure(&self, id: EventId) -> Option<Incident> {
        let has_failed = match self.outcome(id) {
            Some(StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held) => false,
            Some(_) => !self.is_tolerated(id),
            None => self.has_given_up(id),
        };
        has_failed.then_some(Incident {
            event: id,
            pass: Some(id),
        })
    }

    /// True for a duplicate whose handler goes on with all steps, as `on conflict do nothing` does. In a transaction it cannot.
    fn is_tolerated(&self, id: EventId) -> bool {
        self.error_class(id) == Some(ErrorClass::Duplicate)
            && !self.is_begun_in_code(id)
            && self.branches_on(id).any(|branch| !self.leaves_out_any_step(branch))
    }

    fn leaves_out_any_step(&self, branch: &Branch) -> bool {
        let Some(block) = self.block_of_branch(branch) else {
            return false;
        };
        block.steps(self.program).any(|(pc, ..)| self.leaves_out(branch, pc))
    }

    /// The failures of a pass, in their order.
    pub fn failures(&self, pass: &Pass) -> impl DoubleEndedIterator<Item = Incident> {
        pass.steps.iter().filter_map(|id| self.failure(*id))
    }

    pub fn has_given_up(&self, id: EventId) -> bool {
        matches!(self.kind(id), Some(EventKind::GaveUp { .. }))
    }

    /// True if the caller of a step got no answer, so that it cannot know whether the request took effect.
    pub fn is_unanswered(&self, id: EventId) -> bool {
        self.has_given_up(id) || matches!(self.outcome(id), Some(StepOutcome::ReplyLost { .. }))
    }

    /// The crash or the failed step that ended the work on a call, in the called service or in one that it called.
    fn end_of_callee(&self, call: EventId) -> Option<Incident> {
        let callee = self.passes().rfind(|pass| pass.call == Some(call))?;
        let end = self.interruption(*callee.steps.last()?)?;
        match self.kind(end.event)? {
            EventKind::Crash { .. } => Some(end),
            _ => self.end_of_callee(end.event).or_else(|| self.failure(end.event)),
        }
    }

    /// The incident that ended the pass of an event. None if the pass went on to its end.
    pub fn interruption(&self, id: EventId) -> Option<Incident> {
        let pass = self.pass_at(id)?;
        let (PassOutcome::ProcessEnded(event) | PassOutcome::Failed(event)) = pass.end else {
            return None;
        };

        if pass.end == PassOutcome::Failed(event)
            && let Some(last) = pass.steps.iter().rfind(|step| **step < event)
            && let Some(failure) = self.failure_of_request(pass, *last)
        {
            return Some(failure);
        }
        Some(Incident { event, pass: Some(id) })
    }

    /// As [`TraceQuery::interruption`], unless the event itself is the incident. A request in flight takes effect after it.
    pub fn interruption_after(&self, id: EventId) -> Option<Incident> {
        self.interruption(id).filter(|incident| incident.event != id)
    }

    /// True if a pass had no step left. A request without an answer has no next step, so the code decides then.
    pub fn is_finished(&self, pass: &Pass) -> bool {
        let Some(last) = pass.steps.iter().copied().rfind(|id| self.step_of(*id).is_some()) else {
            return false;
        };

        let was_in_flight = matches!(pass.end, PassOutcome::ProcessEnded(end) if end < last);
        if was_in_flight || self.is_unanswered(last) {
            return self.in_code(last, TriggerBlock::ends_with);
        }
        self.failure(last).is_none() && self.trace.next_step(last).is_none()
    }

    /// The incident of an event, with the pass that it interrupted if there is one.
    pub fn incident(&self, event: EventId) -> Incident {
        let ended = self.passes().find(|pass| pass.end == PassOutcome::ProcessEnded(event));
        let pass = ended.and_then(|pass| pass.last_event());
        let pass = pass.or(self.history.pass_of(event).map(|_| event));
        Incident { event, pass }
    }

    /// True for the crash by which a stop ends after its grace period.
    fn is_kill(&self, crash: &EventKind) -> bool {
        matches!(crash, EventKind::Crash { fault: Some(fault), .. }
            if matches!(self.trace.faults().get(usize::from(*fault)), Some(Fault::Stop(..))))
    }

    /// The step that a `crash before` prevented. If it is the first step of its pass, the trace does not contain that pass.
    pub fn first_step_prevented(&self, crash: EventId) -> Option<u16> {
        self.struck_step(crash, Side::Before)
    }

    fn struck_step(&self, crash: EventId, side: Side) -> Option<u16> {
        let EventKind::Crash { fault, .. } = self.kind(crash)? else {
            return None;
        };
        match self.trace.faults().get(usize::from((*fault)?))? {
            Fault::Crash(point, _) if point.side == side => Some(self.program.step_id(&point.step)?.step),
            _ => None,
        }
    }
}
