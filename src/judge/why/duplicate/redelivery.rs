//! Reasons for a redelivery: how the previous delivery ended.

use super::super::incident::Incident;
use super::super::reason::Reason;
use super::super::trace_query::{MessageRef, TraceQuery};
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::trace::{EventKind, Party};
use crate::engine::simulation::{Pass, PassOutcome};
use crate::model::program::{Relation, Request};

type RedeliveryRule = fn(&EndedDelivery<'_, '_>) -> Option<Reason>;

/// A copy and another group come first: they need no end of the delivery. A pass without an `ack` is next, whatever ended its delivery later.
/// Then come immediate ends, the causes of a lease expiry, and the expiry itself.
const RULES: [RedeliveryRule; 13] = [
    |delivery| delivery.copied().or_else(|| delivery.other_group()),
    |delivery| delivery.left_unacknowledged(),
    |delivery| delivery.process_ended(),
    |delivery| delivery.acknowledgement_lost(),
    |delivery| delivery.failed(),
    |delivery| delivery.returned(),
    |delivery| delivery.party_down(),
    |delivery| delivery.frozen(),
    |delivery| delivery.disconnected().or_else(|| delivery.unanswered()),
    |delivery| delivery.renewal_failed(),
    |delivery| delivery.lease_expired(),
    |delivery| delivery.rebalanced(),
    |delivery| delivery.ack_refused(),
];

/// A message that waits longer than this for its first step was fetched in advance.
const PREFETCHED: Millis = 100;

/// Why a message was redelivered after its delivery `one`, at the latest as `again`.
pub(in super::super) fn redelivered(
    trace: &TraceQuery<'_>,
    message: MessageRef,
    one: EventId,
    again: EventId,
) -> Option<Reason> {
    let mut between = trace.events_of(message).filter(|(id, _)| (one..again).contains(id));
    let released = between.find(|(_, kind)| matches!(kind, EventKind::LeaseEnded { .. } | EventKind::Returned { .. }));
    let released = released.map(|(id, _)| id);
    let delivery = EndedDelivery {
        trace,
        message,
        one,
        again,
        pass: trace.pass_at(one)?,
        released,
        until: released.unwrap_or(again),
    };
    let by_offset = trace.offset_went_back(message, delivery.pass, again);
    let by_offset = by_offset.or_else(|| trace.before_auto_commit(message.0, delivery.pass, delivery.until));
    let mut reason = by_offset.or_else(|| RULES.iter().find_map(|rule| rule(&delivery)))?;
    reason.events.extend(released.into_iter().chain([again]));
    Some(reason)
}

struct EndedDelivery<'a, 's> {
    trace: &'a TraceQuery<'s>,
    message: MessageRef,
    one: EventId,
    again: EventId,
    pass: &'s Pass,
    /// The event after which the message was ready again.
    released: Option<EventId>,
    /// The message was ready again, or delivered again, at this event.
    until: EventId,
}

impl EndedDelivery<'_, '_> {
    fn copied(&self) -> Option<Reason> {
        let (trace, queue) = (self.trace, Relation::Queue(self.message.0));
        let copy = trace.copy_behind(self.again)?;
        Some(say!(trace, [copy] => why_delivered_again(place(queue)))?.naming(copy))
    }

    /// The pass came to its end on a branch without `ack`.
    fn left_unacknowledged(&self) -> Option<Reason> {
        let (trace, pass) = (self.trace, self.pass);
        (pass.end == PassOutcome::Done && !pass.outlasts(self.until) && !self.is_answered()).then_some(())?;
        let (branch, ack) = trace.branch_without(pass, &[], |_, request| matches!(request, Request::Ack(_)))?;
        // A counter in memory leaves the acknowledgement to a later pass.
        (!branch.reads_memory()).then_some(())?;
        let reason = say!(trace, pass.last_event() => why_not_acknowledged(who(pass.instance)))?;
        let failure = trace.state(trace.failures(pass).next_back());
        Some(reason.and(trace.skip(branch, ack, &[]).map(|skip| skip.reason).or(failure)))
    }

    /// The process crashed or stopped before the acknowledgement, which can be in a later pass.
    fn process_ended(&self) -> Option<Reason> {
        let trace = self.trace;
        let end = trace.process_end(self.pass.instance, self.one, self.until + 1)?;
        match trace.interruption(self.one).filter(|incident| incident.event == end) {
            Some(crash) => say!(trace, [end] => why_redelivered(clause(crash))),
            None if self.is_answered() => None,
            None => Some(say!(trace, [end] => why_stopped_before_ack(who(end)))?.naming(end)),
        }
    }

    fn acknowledgement_lost(&self) -> Option<Reason> {
        let trace = self.trace;
        let is_lost = |id| trace.failure(id).is_some() && trace.error_class(id).is_none();
        let is_own = |id| id <= self.until && trace.is_ack(id) && trace.concerns(id, self.message);
        let ack = self.pass.first_step(|&id| is_own(id) && is_lost(id))?;
        Some(say!(trace, [ack] => why_ack_lost(who(ack)))?.naming(ack))
    }

    fn ack_refused(&self) -> Option<Reason> {
        let (trace, released) = (self.trace, self.released?);
        let is_own = |id: &EventId| *id < released && trace.is_ack(*id) && trace.concerns(*id, self.message);
        let failure = trace.failure(self.pass.steps.iter().copied().rfind(is_own)?)?;
        say!(trace, [failure.event] => why_redelivered(clause(failure)))
    }

    fn failed(&self) -> Option<Reason> {
        let (trace, end) = (self.trace, self.trace.interruption(self.one)?);
        let is_own_ack = |own: &Incident| trace.is_ack(end.event) && trace.handled(own.event) == Some(self.message);
        let failure = trace.failures(self.pass).find(is_own_ack).or(Some(end));
        let failure = failure.filter(|end| end.event <= self.until)?;
        let whole = self.trace.failed_with_batch(self.one, failure.event);
        whole.or_else(|| say!(self.trace, [failure.event] => why_redelivered(clause(failure))))
    }

    /// `nack`, and the failure before it.
    fn returned(&self) -> Option<Reason> {
        let trace = self.trace;
        let is_own = |id| trace.concerns(id, self.message) && trace.error_class(id).is_none();
        let nack = self.pass.first_step(|&id| trace.is_nack(id) && is_own(id))?;
        match trace.failures(self.pass).rfind(|failure| failure.event < nack) {
            Some(failure) => say!(trace, [failure.event] => why_returned_after_failure(clause(failure))),
            None => say!(trace, [nack] => why_returned(who(nack))),
        }
    }

    /// An outage of the broker ends connections, and so deliveries without a lease.
    fn party_down(&self) -> Option<Reason> {
        let trace = self.trace;
        let broker = Party::Broker(trace.program.queues[usize::from(self.message.0)].broker);
        let down = trace.outage(broker, self.one, self.until + 1)?;
        // A lease that runs to its end has outlasted the outage.
        matches!(trace.kind(self.released?)?, EventKind::Returned { .. }).then_some(())?;
        Some(say!(trace, [down] => why_broker_down(party(broker), who(self.one)))?.naming(down))
    }

    fn is_answered(&self) -> bool {
        let answers = |id| (self.trace.is_ack(id) || self.trace.is_nack(id)) && self.trace.concerns(id, self.message);
        self.pass.has_step(answers)
    }

    /// A frozen process keeps its connection, its lease or its partitions only for a time.
    fn frozen(&self) -> Option<Reason> {
        let (trace, queue) = (self.trace, Relation::Queue(self.message.0));
        let pause = trace.pause_between(self.pass.instance, self.one, self.until)?;
        let ended_at = trace.event(self.until)?.at;
        let reason = match *trace.kind(pause)? {
            EventKind::Pause { until, .. } if until < ended_at => None,
            _ if trace.is_partitioned(self.message.0) => {
                say!(trace, [pause] => why_partition_lost_in_pause(place(queue), who(pause)))
            }
            _ if self.closed().is_some() => say!(trace, [pause] => why_connection_closed_in_pause(who(pause))),
            _ => say!(trace, [pause] => why_lease_expired_in_pause(lease(), who(pause))),
        };
        Some(reason?.naming(pause))
    }

    /// The event at which the broker closed the connection of the receiver.
    fn closed(&self) -> Option<EventId> {
        self.trace.first_between(self.one, self.until + 1, |event| {
            event.instance == Some(self.pass.instance) && matches!(event.kind, EventKind::Disconnected { .. })
        })
    }

    fn disconnected(&self) -> Option<Reason> {
        let id = self.closed()?;
        say!(self.trace, [id] => why_disconnected(who(id)))
    }

    /// A request without an answer ends its connection, and so the deliveries without a lease.
    fn unanswered(&self) -> Option<Reason> {
        let (trace, returned) = (self.trace, self.trace.event(self.released?)?);
        let failure = trace.failure(returned.cause.filter(|id| trace.error_class(*id).is_none())?)?;
        let is_returned = matches!(returned.kind, EventKind::Returned { .. });
        say!(trace, [failure.event] => why_connection_ended(clause(failure))).filter(|_| is_returned)
    }

    /// A renewal by `keep` is a step without a request in the program.
    fn renewal_failed(&self) -> Option<Reason> {
        let (trace, who) = (self.trace, Some(self.pass.instance));
        let is_renewal = |&id: &_| trace.who(id) == who && trace.outcome(id).is_some() && trace.request(id).is_none();
        let failed = trace.failure((self.one..self.released?).rfind(is_renewal)?)?.event;
        Some(say!(trace, [failed] => why_renewal_failed(lease(), who(failed)))?.naming(failed))
    }

    fn lease_expired(&self) -> Option<Reason> {
        let (trace, expired, who) = (self.trace, self.released?, self.one);
        let (delivered, ended_at) = (trace.event(self.one)?.at, trace.event(expired)?.at);
        let steps = self.pass.steps.iter().filter(|id| trace.concerns(**id, self.message));
        let begun = steps.filter_map(|id| Some(trace.event(*id)?.sent_at)).min();
        let reason = match begun {
            _ if self.pass.end == PassOutcome::Done && !self.is_answered() => {
                return say!(trace, [expired] => why_not_acknowledged(who(who)));
            }
            _ if !self.pass.outlasts(expired) => None,
            _ if !matches!(trace.kind(expired)?, EventKind::LeaseEnded { .. }) => None,
            _ if begun > Some(ended_at) => say!(trace, [expired] => why_lease_expired_prefetched(lease(), who(who))),
            Some(begun) if begun - delivered > PREFETCHED && self.pass.steps.len() > 1 => {
                say!(trace, [expired] => why_lease_expired_after_waiting(lease(), duration(begun - delivered), who(who)))
            }
            _ => say!(trace, [expired] => why_lease_expired_at_work(lease(), who(who))),
        };
        Some(reason?.and(trace.leases_of_batch(self.pass)))
    }

    /// Deliveries are counted per consumer group, so a second one with the count 1 went to another group.
    fn other_group(&self) -> Option<Reason> {
        let (trace, again, queue) = (self.trace, self.again, Relation::Queue(self.message.0));
        let is_own = |id| id > self.one && trace.block_at(id) == trace.block_at(again);
        let mut later = trace.events_of(self.message).filter(|(id, _)| is_own(*id));
        let is_first = later.any(|(_, kind)| matches!(kind, EventKind::Delivery { deliveries: 1, .. }));
        let reason = say!(trace, [again] => why_other_group(who(self.one), place(queue), who(again)));
        reason.filter(|_| is_first && trace.is_partitioned(self.message.0))
    }

    fn rebalanced(&self) -> Option<Reason> {
        let (trace, queue) = (self.trace, Relation::Queue(self.message.0));
        let rebalance = trace.last_before(self.again, |event| matches!(event.kind, EventKind::Rebalanced { .. }))?;
        let is_cause = rebalance > self.one && trace.is_partitioned(self.message.0);
        say!(trace, [rebalance] => why_rebalanced(place(queue), who(self.one))).filter(|_| is_cause)
    }
}
