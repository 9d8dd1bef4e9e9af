//! The place in its code at which a pass ended.

use super::super::trace_query::TraceQuery;
use super::Incident;
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::trace::EventKind;
use crate::judge::journey::ItemId;
use crate::model::expression::ErrorClass;
use crate::model::program::{Request, Side};

/// A process that ends later than this after a step is in the middle of the next one.
const STEP_GAP: Millis = 100;

/// The steps before and after the point where a pass ended, if any.
pub(super) struct SurroundingSteps {
    pub after: Option<u16>,
    pub before: Option<u16>,
    /// A request that was in flight, and took effect later.
    pub during: Option<u16>,
    /// The item of the step before, if that is not the subject.
    pub other: Option<ItemId>,
}

/// The events around the end of a pass.
struct EndedPass<'a, 's> {
    trace: &'a TraceQuery<'s>,
    end: EventId,
    /// The last event that the pass waited for.
    last: Option<EventId>,
    /// A request that took effect after the end.
    in_flight: Option<EventId>,
}

pub(super) fn surrounding_steps(trace: &TraceQuery<'_>, incident: Incident) -> SurroundingSteps {
    let end = incident.event;
    let events = incident.pass.map(|step| trace.pass(step)).unwrap_or_default();
    let pass = EndedPass {
        trace,
        end,
        last: events.iter().copied().rfind(|id| *id < end && is_awaited(trace, *id)),
        in_flight: events.iter().copied().find(|id| *id > end),
    };

    let previous = pass.last.and_then(|last| trace.step_of(last));
    let next = pass.next_step();
    // "After the insert" says that the insert took place.
    let took_place = pass.failed_step().is_none_or(|failed| trace.is_unanswered(failed));
    // In a loop, the next item has the same step.
    let is_in_loop = next == previous;
    SurroundingSteps {
        after: previous.filter(|_| took_place),
        during: next.filter(|step| pass.had_begun(*step)),
        before: next.filter(|_| !is_in_loop),
        other: pass.last.filter(|_| is_in_loop).and_then(|last| trace.other_item(last)),
    }
}

/// The result of an asynchronous publish arrives independently of the steps of the pass.
fn is_awaited(trace: &TraceQuery<'_>, id: EventId) -> bool {
    let is_asynchronous = matches!(trace.request(id), Some(Request::Publish { asynchronous: true, .. }));
    !is_asynchronous || matches!(trace.kind(id), Some(EventKind::Buffered { .. }))
}

impl EndedPass<'_, '_> {
    /// True if the code ended the pass, and the process lives on.
    fn is_aborted(&self) -> bool {
        matches!(self.trace.kind(self.end), Some(EventKind::PassFailed { .. }))
    }

    fn failed_step(&self) -> Option<EventId> {
        self.last
            .filter(|last| !self.is_aborted() && self.trace.failure(*last).is_some())
    }

    fn next_step(&self) -> Option<u16> {
        let trace = self.trace;
        if self.is_aborted() {
            return None;
        }

        // A sleep has no event before its end, so only the fault names it.
        let begun = trace
            .struck_step(self.end, Side::During)
            .or_else(|| trace.step_of(self.in_flight?));
        begun.or_else(|| match self.last {
            Some(last) => trace.trace.next_step(last),
            None => trace.first_step_prevented(self.end),
        })
    }

    fn had_begun(&self, next: u16) -> bool {
        let trace = self.trace;
        if self.in_flight.is_some_and(|id| is_awaited(trace, id)) || trace.struck_step(self.end, Side::During).is_some()
        {
            return true;
        }

        let pause = trace
            .who(self.end)
            .and_then(|who| trace.pause_between(who, self.last?, self.end));
        if pause.is_some() || trace.first_step_prevented(self.end) == Some(next) {
            return false;
        }
        if trace.kind(self.end).is_some_and(|kind| trace.is_kill(kind)) {
            return true;
        }

        let Some(gap) = self.time_since_answer() else {
            return false;
        };
        if self.is_sleep(next) {
            return gap > 1;
        }
        self.failed_step().is_none() && gap > STEP_GAP
    }

    /// `None` if the last request got no answer.
    fn time_since_answer(&self) -> Option<Millis> {
        if let Some(failed) = self.failed_step()
            && self.trace.error_class(failed)? == ErrorClass::Timeout
        {
            return None;
        }
        let last = self.trace.event(self.last?)?;
        Some(self.trace.event(self.end)?.at - last.replied_at.unwrap_or(last.at))
    }

    fn is_sleep(&self, wanted: u16) -> bool {
        let service = self.trace.who(self.end).and_then(|who| self.trace.service(who));
        let mut requests = service.into_iter().flat_map(|service| service.requests());
        requests.any(|(step, _, request)| step == wanted && matches!(request, Request::Sleep(_)))
    }
}
