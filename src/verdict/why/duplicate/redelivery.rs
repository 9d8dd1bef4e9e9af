//! Reasons for redeliveries: the end of the delivery before.

use super::super::reason::{ReasonWithEvents, Repetition, point};
use super::super::trace_query::{MessageRef, TraceQuery};
use crate::fact::EventId;
use crate::program::{Program, Relation, Request};
use crate::simulation::PassOutcome;
use crate::simulation::trace::{EventKind, InstanceId, Party, StepOutcome};

/// Why a message was redelivered after its delivery `one`, at the latest as `other`.
pub(in super::super) fn redelivered(
    trace: &TraceQuery<'_>,
    message: MessageRef,
    one: EventId,
    other: EventId,
) -> Option<ReasonWithEvents> {
    let delivery = EndedDelivery {
        trace,
        message,
        one,
        who: trace.who(one)?,
        pass: trace.pass(one),
        released: released(trace, message, one, other),
        until: released(trace, message, one, other).unwrap_or(other),
    };
    let (reason, decisive) = delivery
        .process_ended()
        .or_else(|| delivery.acknowledgement_lost())
        .or_else(|| delivery.failed())
        .or_else(|| delivery.returned())
        .or_else(|| delivery.party_down())
        .or_else(|| delivery.frozen())
        .or_else(|| delivery.disconnected())
        .or_else(|| delivery.renewal_failed())
        .or_else(|| delivery.lease_expired())
        .or_else(|| delivery.other_group(other))?;
    let events = [decisive].into_iter().chain(delivery.released).collect();
    point(reason, events)
}

/// The event after which the message was ready again.
fn released(trace: &TraceQuery<'_>, message: MessageRef, one: EventId, other: EventId) -> Option<EventId> {
    let mut between = trace.between(one, other);
    let released = between.find(|(_, event)| match event.kind {
        EventKind::LeaseEnded { queue, message: m } | EventKind::Returned { queue, message: m } => {
            (queue, u64::from(m)) == message
        }
        _ => false,
    });
    released.map(|(id, _)| id)
}

struct EndedDelivery<'a, 's> {
    trace: &'a TraceQuery<'s>,
    message: MessageRef,
    one: EventId,
    who: InstanceId,
    pass: Vec<EventId>,
    released: Option<EventId>,
    /// The message was ready again, or delivered again, at this event.
    until: EventId,
}

type RedeliveryCause = Option<(Repetition, EventId)>;

impl EndedDelivery<'_, '_> {
    fn is_acked(&self) -> bool {
        self.pass.iter().any(|id| self.trace.is_ack(*id))
    }

    /// The process crashed or stopped before the acknowledgement, which can be in a later pass.
    fn process_ended(&self) -> RedeliveryCause {
        let end = self
            .trace
            .process_end(self.who, self.one, self.until.saturating_add(1))?;
        match self.trace.interruption(self.one).filter(|(_, at)| *at == end) {
            Some((crash, _)) => Some((Repetition::Redelivered(crash), end)),
            None if !self.is_acked() => Some((Repetition::StoppedBeforeAck(self.who), end)),
            None => None,
        }
    }

    fn acknowledgement_lost(&self) -> RedeliveryCause {
        let lost = |id: &&EventId| {
            self.trace.is_ack(**id)
                && matches!(
                    self.trace.outcome(**id),
                    Some(StepOutcome::RequestLost { .. } | StepOutcome::ReplyLost { .. })
                )
        };
        let ack = self.pass.iter().filter(|id| **id <= self.until).find(lost)?;
        Some((Repetition::AckLost(self.who), *ack))
    }

    fn failed(&self) -> RedeliveryCause {
        let (failure, at) = self.trace.interruption(self.one).filter(|(_, at)| *at <= self.until)?;
        Some((Repetition::Redelivered(failure), at))
    }

    /// `nack`, and the failure or look-up before it.
    fn returned(&self) -> RedeliveryCause {
        let nack = *self
            .pass
            .iter()
            .find(|id| matches!(self.trace.request(**id), Some(Request::Nack { .. })))?;
        let before = self.pass.iter().copied().filter(|id| *id < nack);
        let failed = before.rev().find_map(|id| Some((self.trace.failure(id)?, id)));
        match failed {
            Some((failure, at)) => Some((Repetition::ReturnedAfterFailure(failure), at)),
            None => Some((Repetition::Returned(self.who), nack)),
        }
    }

    /// An outage of the broker ends connections, and so deliveries without a lease.
    fn party_down(&self) -> RedeliveryCause {
        let broker = Party::Broker(self.trace.program.queues.get(usize::from(self.message.0))?.broker);
        let until = self.until.saturating_add(1);
        let mut between = self.trace.between(self.one, until);
        let down = between.find(|(_, event)| matches!(event.kind, EventKind::Down { party, .. } if party == broker))?;
        Some((Repetition::BrokerDown(self.who, broker), down.0))
    }

    /// A frozen process keeps its lease or its partitions only for a time.
    fn frozen(&self) -> RedeliveryCause {
        let mut between = self.trace.between(self.one, self.until);
        let pause = between
            .find(|(_, event)| event.instance == Some(self.who) && matches!(event.kind, EventKind::Pause { .. }))?;
        let reason = match is_partitioned(self.trace.program, self.message.0) {
            true => Repetition::PartitionLostInPause(self.who, Relation::Queue(self.message.0)),
            false => Repetition::LeaseExpiredInPause(self.who),
        };
        Some((reason, pause.0))
    }

    fn disconnected(&self) -> RedeliveryCause {
        let mut between = self.trace.between(self.one, self.until.saturating_add(1));
        let (id, _) = between.find(|(_, event)| {
            event.instance == Some(self.who) && matches!(event.kind, EventKind::Disconnected { .. })
        })?;
        Some((Repetition::Disconnected(self.who), id))
    }

    /// A renewal by `keep` is a step without a request in the program.
    fn renewal_failed(&self) -> RedeliveryCause {
        let trace = self.trace;
        let renewals = trace.between(self.one, self.released?).filter(|(id, event)| {
            event.instance == Some(self.who) && trace.outcome(*id).is_some() && trace.request(*id).is_none()
        });
        let (last, _) = renewals.last()?;
        trace.failure(last).map(|_| (Repetition::RenewalFailed(self.who), last))
    }

    /// Deliveries are counted by consumer group, so a second first delivery is that of another group.
    fn other_group(&self, other: EventId) -> RedeliveryCause {
        let is_first = matches!(self.trace.event(other)?.kind, EventKind::Delivery { deliveries: 1, .. });
        let reason = Repetition::OtherGroup(self.trace.who(other)?, self.who, Relation::Queue(self.message.0));
        (is_first && is_partitioned(self.trace.program, self.message.0)).then_some((reason, other))
    }

    fn lease_expired(&self) -> RedeliveryCause {
        let expired = self.released?;
        let at = self.trace.event(expired)?.at;
        let next = self.pass.iter().copied().find(|id| *id > expired);
        let steps = self.pass.iter().skip(1);
        let begun = steps
            .clone()
            .any(|id| self.trace.event(*id).is_some_and(|event| event.sent_at <= at));
        let reason = match (next, begun) {
            (Some(_), true) => Repetition::LeaseExpiredAtWork(self.who),
            (Some(_), false) => Repetition::LeaseExpiredPrefetched(self.who),
            (None, _) if matches!(self.trace.pass_at(self.one)?.end, PassOutcome::Running(_)) => {
                Repetition::LeaseExpiredAtWork(self.who)
            }
            (None, _) => Repetition::NotAcknowledged(self.who),
        };
        Some((reason, expired))
    }
}

pub(in super::super) fn is_partitioned(program: &Program, queue: u16) -> bool {
    let queue = program.queues.get(usize::from(queue));
    queue.is_some_and(|queue| queue.rules.partitions.is_some())
}
