//! Reasons for a second attempt: a redelivery, a retry, or another pass that found the same row or change.

use super::super::interruption::Interruption;
use super::super::reason::{ReasonWithEvents, Repetition, point};
use super::super::trace_query::TraceQuery;
use super::DuplicateCause;
use super::redelivery::redelivered;
use crate::fact::EventId;
use crate::program::Request;
use crate::simulation::Pass;
use crate::simulation::trace::EventKind;

/// Requests between services and messages that an attempt is followed back through.
const HOPS_MAX: u8 = 8;

impl DuplicateCause<'_, '_> {
    /// Why the step `one` was repeated as `other`.
    pub(super) fn repeated(&self, one: EventId, other: EventId, hops: u8) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        if one == other || hops > HOPS_MAX {
            return None;
        }
        let (one, other) = (
            trace.gave_up_on(one).unwrap_or(one),
            trace.gave_up_on(other).unwrap_or(other),
        );
        let (first, second) = (trace.pass_at(one)?, trace.pass_at(other)?);
        // A receiver that is paused at once makes its first step after the one that got the message later.
        let began = |pass: &Pass| match pass.message {
            Some(_) => pass.began_by.unwrap_or_default(),
            None => pass.began_at(),
        };
        if began(first) > began(second) {
            // The effect of a later attempt can come first.
            return self.repeated(other, one, hops + 1);
        }
        if std::ptr::eq(first, second) {
            return self.retried(first, one.min(other), one.max(other));
        }
        match (trace.call_of(first), trace.call_of(second)) {
            (None, None) => {}
            (called, again) => return self.repeated(called.unwrap_or(one), again.unwrap_or(other), hops + 1),
        }
        match (first.message, second.message) {
            (Some(message), Some(again)) if message == again => {
                redelivered(trace, message, first.began_by?, second.began_by?)
            }
            (Some(message), Some(again)) => match (trace.message(message), trace.message(again)) {
                (Some((Some(sent), _)), Some((Some(sent_again), _))) => self.repeated(sent, sent_again, hops + 1),
                _ => self.redriven(second),
            },
            _ => self.found_again(first, second, one, other),
        }
    }

    /// The second message was never published: the first one was moved back from a dead-letter queue.
    fn redriven(&self, second: &Pass) -> Option<ReasonWithEvents> {
        let moved = self.trace.event(second.began_by?)?.cause?;
        matches!(self.trace.request(moved), Some(Request::Redrive { .. })).then_some(())?;
        point(Repetition::Redriven(self.trace.who(moved)?), vec![moved])
    }

    /// One pass did it twice: after a failure, or without one.
    fn retried(&self, pass: &Pass, one: EventId, other: EventId) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let mut between = pass.steps.iter().copied().filter(|id| (one..other).contains(id));
        let own = trace.step_of(one);
        // A request without an answer can take effect after its caller has repeated it.
        let unanswered = pass.steps.iter().copied().find(|id| {
            *id < other && trace.step_of(*id) == own && matches!(trace.failure(*id), Some(Interruption::NoAnswer(..)))
        });
        if let Some(gave_up) = unanswered {
            return point(
                Repetition::GaveUpWaiting((pass.instance, own?)),
                vec![gave_up, one, other],
            );
        }
        let failed = between.find_map(|id| Some((trace.failure(id)?, id)));
        let again = trace.step_of(other)?;
        let (reason, events) = match failed {
            Some((failure, at)) => (Repetition::Repeated(failure, (pass.instance, again)), vec![at, other]),
            None => (Repetition::ExecutedTwice((pass.instance, again)), vec![one, other]),
        };
        point(reason, events)
    }

    /// The step of a sender or caller that led to both effects, if it was executed twice without a reason in the run. It explains less
    /// than what failed to recognise the repetition, so it has no event of its own.
    pub(super) fn sent_twice(&self) -> Option<ReasonWithEvents> {
        let origin = |event| self.trace.origin(event);
        let (one, other) = (origin(self.first), origin(self.second));
        let made = (self.trace.who(one)?, self.trace.step_of(one)?);
        let again = (self.trace.who(other)?, self.trace.step_of(other)?);
        (one != other && made == again && one != self.first)
            .then(|| ReasonWithEvents::new(Repetition::ExecutedTwice(made), Vec::new()))
    }

    /// Two passes without a common origin did the same.
    pub(super) fn done_by_both(&self) -> Option<ReasonWithEvents> {
        let (trace, one, other) = (self.trace, self.first, self.second);
        let first = (trace.who(one)?, trace.step_of(one)?);
        let second = (trace.who(other)?, trace.step_of(other)?);
        let same_code = trace.program.service_of(first.0).map(std::ptr::from_ref)
            == trace.program.service_of(second.0).map(std::ptr::from_ref);
        let reason = match first.1 == second.1 && same_code && first.0 != second.0 {
            true => Repetition::DoneByEach(first, second.0),
            false => Repetition::DoneByBoth(first, second),
        };
        point(reason, vec![one, other])
    }
}

impl TraceQuery<'_> {
    /// The event at which the sender of a request stopped waiting. What the request did later belongs to no pass of the sender.
    fn gave_up_on(&self, id: EventId) -> Option<EventId> {
        let late = self.event(id)?;
        let EventKind::Step { step, visit, .. } = late.kind else {
            return None;
        };
        let found = self.since(0).take_while(|(other, _)| *other < id).find(|(_, event)| {
            event.instance == late.instance
                && matches!(event.kind, EventKind::GaveUp { step: own, visit: nth, .. } if (own, nth) == (step, visit))
        });
        found.map(|(id, _)| id)
    }

    /// The first step that led to an event, by calls and messages.
    fn origin(&self, event: EventId) -> EventId {
        let mut origin = event;
        for _ in 0..HOPS_MAX {
            let Some(pass) = self.pass_at(origin) else { break };
            let sent = || self.message(pass.message?)?.0;
            match self.call_of(pass).or_else(sent) {
                Some(before) => origin = before,
                None => break,
            }
        }
        origin
    }

    /// The step by which another service called the pass; an event before it if the call never ended.
    pub fn call_of(&self, pass: &Pass) -> Option<EventId> {
        if pass.call.is_some() {
            return pass.call;
        }
        let caller = self.history.passes.get(pass.caller?)?;
        let began = pass.began_by?;
        let is_call = |id: &EventId| *id > began && matches!(self.request(*id), Some(Request::CallService { .. }));
        Some(caller.steps.iter().copied().find(is_call).unwrap_or(began))
    }
}
