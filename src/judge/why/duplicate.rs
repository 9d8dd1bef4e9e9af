//! Reasons for a journey that forks: why there was a second attempt, and why nothing recognised it.

mod different_key;
mod found_again;
mod found_at_work;
mod let_through;
mod memory_check;
mod record_check;
mod redelivery;
mod unrecognised;

pub(super) use redelivery::redelivered;

use super::case::Case;
use super::hand_over::HAND_OVERS_MAX;
use super::incident::Incident;
use super::reason::{Reason, Sign};
use super::trace_query::TraceQuery;
use crate::base::fact::{Change, EventId};
use crate::base::sorting::SharedSort;
use crate::base::value::Row;
use crate::engine::simulation::Pass;
use crate::engine::simulation::trace::EventKind;
use crate::judge::verdict::FindingDetails;
use crate::model::program::Relation;

/// Two effects of one item.
#[derive(Clone, Copy)]
pub(super) struct Fork<'a, 's> {
    pub case: &'a Case<'a, 's>,
    pub trace: &'a TraceQuery<'s>,
    pub relation: Relation,
    /// The steps that made the two effects.
    pub first: EventId,
    pub second: EventId,
    pub rows: Option<(&'a Row, &'a Row)>,
}

/// Two passes that did the same work, in the order in which they began, with the steps of that work.
#[derive(Clone, Copy)]
struct TwoAttempts<'s> {
    first: &'s Pass,
    second: &'s Pass,
    one: EventId,
    other: EventId,
}

impl TwoAttempts<'_> {
    fn swapped(mut self) -> Self {
        (self.first, self.second, self.one, self.other) = (self.second, self.first, self.other, self.one);
        self
    }
}

impl<'a, 's> Fork<'a, 's> {
    pub fn of(case: &'a Case<'a, 's>) -> Option<Fork<'a, 's>> {
        let FindingDetails::Pairing { effects, .. } = &case.finding.details else {
            return None;
        };
        let mut made = Vec::from_iter(effects.iter().filter(|effect| effect.made.is_some()));
        made.sort_shared_by_key(|effect| effect.made);
        let (mut first, mut second) = (*made.first()?, *made.get(1)?);
        // The effect of a later attempt can come first.
        let began = |effect| Some(case.trace.pass_at(case.trace.maker(effect)?)?.received_at());
        if began(first).zip(began(second)).is_some_and(|(one, other)| one > other) {
            (first, second) = (second, first);
        }
        Some(Fork {
            case,
            trace: case.trace,
            relation: first.relation,
            first: case.trace.maker(first)?,
            second: case.trace.maker(second)?,
            rows: first.row.as_ref().zip(second.row.as_ref()),
        })
    }

    /// The best reason for a finding that has only one rule for forks.
    pub fn reason(&self) -> Option<Reason> {
        let reason = self.let_through().or_else(|| self.repeated_and_unrecognised());
        reason.or_else(|| self.repetition())
    }

    /// The second attempt, and why nothing recognised it.
    pub fn repeated_and_unrecognised(&self) -> Option<Reason> {
        let unrecognised = self.unrecognised()?;
        // If the fork is at the effects themselves, "executed twice" only repeats the finding.
        let started = || self.started_twice().filter(|_| self.top().0 != self.first);
        Some(match (self.repeated(), unrecognised.signs.contains(&Sign::Leads)) {
            (Some(repeated), true) => repeated.led_by(Some(unrecognised)),
            (Some(repeated), false) => repeated.and(Some(unrecognised)),
            (None, true) => unrecognised.after(self.taken_by_writer_and_reader().or_else(started)),
            (None, false) => unrecognised.led_by(self.taken_by_writer_and_reader().or_else(started)),
        })
    }

    pub fn repetition(&self) -> Option<Reason> {
        let reason = self.repeated().or_else(|| self.taken_by_writer_and_reader());
        reason.or_else(|| self.started_twice())
    }

    /// True if the second step repeats the first: both come from the same message, call, row or change, or it retries a failure.
    pub fn is_repetition(&self) -> bool {
        let ((one, other), trace) = (self.top(), self.trace);
        match trace.pass_at(one).is_some() && trace.is_same_pass(one, other) {
            true => trace.is_same_step(one, other) && trace.failure(one.min(other)).is_some(),
            false => trace.handed_by(one).is_some() && trace.handed_by(one) == trace.handed_by(other),
        }
    }

    /// True if the effects are updates by different statements of handlers.
    pub fn is_of_two_steps(&self) -> bool {
        self.trace.is_in_handler(self.first)
            && self.trace.is_closing(self.first)
            && !self.trace.is_same_step(self.first, self.second)
    }

    /// The two steps at which the journey forks. Before them, both branches share a step or have none.
    fn top(&self) -> (EventId, EventId) {
        self.pairs().pop().unwrap_or((self.first, self.second))
    }

    /// The two steps of each hand-over, from the effects back to the fork.
    fn pairs(&self) -> Vec<(EventId, EventId)> {
        let (trace, mut pairs) = (self.trace, Vec::new());
        let (mut one, mut other) = (self.first, self.second);
        let row = |step| Some(trace.followed(trace.pass_at(step)?)?.entry);
        let is_same_row = |a, b| row(a).is_some() && row(a) == row(b);
        let is_redelivery = |a, b| trace.is_same_message(a, b) && !trace.is_same_pass(a, b);
        for _ in 0..HAND_OVERS_MAX {
            [one, other] = [one, other].map(|step| trace.gave_up_on(step).unwrap_or(step));
            pairs.push((one, other));
            let is_called = |step| trace.pass_at(step).is_some_and(|pass| trace.call_of(pass).is_some());
            (one, other) = match (trace.handed_by(one), trace.handed_by(other)) {
                // One delivery did the work, and another one passed it on, for example to a retry queue.
                (Some(by), _) if is_redelivery(by, other) => (by, other),
                (_, Some(by)) if is_redelivery(by, one) => (one, by),
                (Some(first), Some(second)) if first != second && !is_same_row(one, other) => (first, second),
                (Some(first), None) if is_called(one) => (first, other),
                (None, Some(second)) if is_called(other) => (one, second),
                _ => break,
            };
        }
        pairs
    }

    /// Why the step at the fork was executed again.
    fn repeated(&self) -> Option<Reason> {
        let (trace, (one, other)) = (self.trace, self.top());
        let ordered = self.attempts(one, other).map(|own| (own.one, own.other));
        let (one, other) = ordered.unwrap_or((one, other));
        let (first, second) = (trace.pass_at(one)?, trace.pass_at(other)?);
        match (trace.message_at(one), trace.message_at(other)) {
            _ if one == other => None,
            (Some(message), Some(again)) if message == again && trace.received(one) != trace.received(other) => {
                redelivered(trace, message, trace.received(one)?.0, trace.received(other)?.0)
            }
            _ if std::ptr::eq(first, second) => self.retried(first, one.min(other), one.max(other)),
            (Some(message), Some(again)) if message.0 != again.0 && trace.handed_by(one) == trace.handed_by(other) => {
                let (sent, queues) = (trace.handed_by(one)?, [message.0, again.0].map(Relation::Queue));
                say!(trace, [sent] => why_two_queues(place(queues[1]), place(queues[0]), who(sent)))
            }
            (Some(_), Some(_)) => self.redriven(second),
            _ if let Some(reason) = self.each_change(first, second, other) => Some(reason),
            _ => self.found_again(self.attempts(one, other)?),
        }
    }

    /// A follower did its work for the insert of a row, and again for a later change.
    fn each_change(&self, first: &Pass, second: &Pass, again: EventId) -> Option<Reason> {
        let trace = self.trace;
        let (one, other) = (trace.followed(first)?, trace.followed(second)?);
        (one.entry == other.entry && one.at != other.at).then_some(())?;
        let mut versions = trace.versions(other.entry);
        let change = versions.find(|fact| Some(fact.stamp.event) == other.at && fact.change != Change::Insert)?;
        let (table, by) = (other.entry.relation, trace.writer(other.entry.relation, change)?);
        say!(trace, [again, by] => why_each_change(who(by), place(table), again(again), who(again)))
    }

    /// The second message was never published: the first one was moved back from a dead-letter queue.
    fn redriven(&self, second: &Pass) -> Option<Reason> {
        let moved = self.trace.event(second.began_by?)?.cause?;
        say!(self.trace, [moved] => why_redriven(who(moved))).filter(|_| self.trace.is_redrive(moved))
    }

    /// One pass did it twice: after a failure, or without one.
    fn retried(&self, pass: &Pass, one: EventId, other: EventId) -> Option<Reason> {
        let trace = self.trace;
        // A request without an answer can take effect after its caller has repeated it.
        let is_unanswered = |id: &EventId| *id < other && trace.is_same_step(*id, one) && trace.has_given_up(*id);
        if let Some(gave_up) = pass.first_step(is_unanswered) {
            return say!(trace, [gave_up, one, other] => why_gave_up_waiting(noun(one), who(one)));
        }
        // A failed acknowledgement brings its message back in another pass.
        let mut failures = trace.failures(pass).filter(|own| !trace.is_ack(own.event));
        match failures.find(|own| (one..other).contains(&own.event)) {
            Some(failure) if let Some(reason) = trace.repeated_by_client(failure) => Some(reason.and_shows(other)),
            Some(failure) => Some(self.again_after(failure, other)?.and_shows(other)),
            None if trace.is_same_step(one, other)
                && trace.request(one) == trace.request(other)
                && !self.are_different_inputs() =>
            {
                let twice = say!(trace, [one, other] => why_twice_in_pass(step(other), who(other)))?;
                Some(twice.led_by(self.buffered_twice(pass, one)))
            }
            None => None,
        }
    }

    /// The previous delivery of the message was only kept in memory, so the pass has two copies.
    fn buffered_twice(&self, pass: &Pass, work: EventId) -> Option<Reason> {
        let (trace, (again, message)) = (self.trace, self.trace.received(work)?);
        let earlier = trace.attempts(message).rfind(|own| own.received_at() < again)?;
        let is_kept = earlier.instance == pass.instance && earlier.steps.is_empty() && trace.writes_memory(pass);
        redelivered(trace, message, earlier.received_at(), again).filter(|_| is_kept)
    }

    fn again_after(&self, incident: Incident, again: EventId) -> Option<Reason> {
        let trace = self.trace;
        // "It" needs a clause that begins with the process.
        let is_lost = trace.outcome(incident.event).is_some() && trace.error_class(incident.event).is_none();
        match trace.who(incident.event) == trace.who(again) && !is_lost {
            true => say!(trace, [incident.event] => why_repeated_itself(clause(incident), again(again))),
            false => say!(trace, [incident.event] => why_repeated(clause(incident), again(again), who(again))),
        }
    }

    /// One pass stored the item and processed it, while another process also took the stored row. The sender is not the cause.
    fn taken_by_writer_and_reader(&self) -> Option<Reason> {
        let attempts = self.attempts(self.first, self.second)?;
        let (_, row) = self.trace.row_taken(attempts.other)?;
        let is_writer = attempts.first.steps.contains(&self.trace.inserter(row)?);
        self.found_again(attempts).filter(|_| is_writer)
    }

    /// Two steps without a common origin did the same work.
    fn started_twice(&self) -> Option<Reason> {
        let (trace, (one, other)) = (self.trace, self.top());
        let has_origin = trace.handed_by(one).is_some() && trace.handed_by(one) == trace.handed_by(other);
        match (trace.is_same_step(one, other), trace.who(one) == trace.who(other)) {
            _ if one == other => None,
            (true, _) if has_origin || trace.is_same_pass(one, other) && self.are_different_inputs() => None,
            // Two requests can have one step name.
            (true, true) if trace.request(one) != trace.request(other) => None,
            (true, true) => say!(trace, [one, other] => why_executed_twice(step(one), who(one))),
            (true, false) => say!(trace, [one, other] => why_done_by_each(who(other), step(one), who(one))),
            (false, _) if trace.is_same_pass(one, other) => {
                say!(trace, [one, other] => why_both_in_pass(step(other), step(one), who(one)))
            }
            _ => say!(trace, [one, other] => why_done_by_both(step(other), rival(other, one), step(one), who(one))),
        }
    }
}

impl TraceQuery<'_> {
    /// The event at which the sender of a request stopped waiting. What the request did later belongs to no pass of the sender.
    pub fn gave_up_on(&self, id: EventId) -> Option<EventId> {
        let EventKind::Step { step, visit, .. } = *self.kind(id)? else {
            return None;
        };
        self.last_before(id, |event| {
            event.instance == self.who(id)
                && matches!(event.kind, EventKind::GaveUp { step: other, visit: nth, .. } if (other, nth) == (step, visit))
        })
    }
}
