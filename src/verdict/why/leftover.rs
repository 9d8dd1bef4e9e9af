//! Reasons for rows and messages that are left at the end: what is in the way, or why no service asks for them.

mod excluded;
mod obstacle;
mod row;

use super::interruption::Interruption;
use super::reason::{Loss, Obstacle, Reason, ReasonWithEvents, point};
use super::trace_query::{MessageRef, TraceQuery};
use crate::describe;
use crate::expression::ErrorClass;
use crate::fact::EventId;
use crate::program::{Party, Relation, Request, TriggerKind};
use crate::simulation::trace::{EventKind, StepOutcome};
use crate::simulation::{Pass, PassOutcome};
use crate::sql::Statement;
use crate::verdict::{Finding, Leftover, subject};

pub(super) fn explain(trace: &TraceQuery<'_>, finding: &Finding, held: &Leftover) -> Option<ReasonWithEvents> {
    if let Some(point) = in_doubt(trace) {
        return Some(point);
    }
    match held.subject.relation {
        Relation::Table { .. } => row::row_left(trace, &held.subject),
        Relation::Dead(_) => dead_letter(trace, finding),
        _ if trace.is_dead_letter_queue(held.subject.relation) => dead_letter(trace, finding),
        _ => finding
            .messages
            .iter()
            .find_map(|message| message_left(trace, *message)),
    }
}

/// A transaction that was prepared and is neither committed nor rolled back.
fn in_doubt(trace: &TraceQuery<'_>) -> Option<ReasonWithEvents> {
    let last = &trace.trace.last;
    if last.in_doubt().next().is_none() && last.brokers_in_doubt().next().is_none() {
        return None;
    }
    let prepares = |request: &Request| {
        matches!(
            request,
            Request::Sql {
                statement: Statement::PrepareTransaction(_),
                ..
            }
        )
    };
    let prepared = trace.since(0).filter(|(id, _)| {
        matches!(trace.outcome(*id), Some(StepOutcome::Ok)) && trace.request(*id).is_some_and(prepares)
    });
    let (prepared, _) = prepared.last()?;
    let (interruption, at) = trace.interruption(prepared)?;
    point(Obstacle::InDoubt(interruption), vec![at, prepared])
}

/// Why a message was given up: it was moved there, or all attempts failed.
fn dead_letter(trace: &TraceQuery<'_>, finding: &Finding) -> Option<ReasonWithEvents> {
    finding.messages.iter().find_map(|message| {
        let nacked = trace.since(0).filter(|(id, _)| {
            trace.handled(*id) == Some(*message) && matches!(trace.request(*id), Some(Request::Nack { dead: true, .. }))
        });
        if let Some((nack, event)) = nacked.last() {
            let pass = trace.pass(nack);
            let before = pass.iter().rev().copied().filter(|id| *id < nack);
            let failed = before.filter_map(|id| Some((trace.failure(id)?, id))).next();
            return Some(match failed {
                Some((failure, at)) => ReasonWithEvents::new(Obstacle::Fails(failure, 1), vec![at, nack]),
                None => ReasonWithEvents::new(Obstacle::MovedToDead(event.instance?), vec![nack]),
            });
        }
        attempts(trace, *message).or_else(|| {
            let expired = trace.since(0).find(|(_, event)| {
                matches!(event.kind, EventKind::Expired { queue, message: number, .. } if (queue, u64::from(number)) == *message)
            })?;
            point(Loss::Expired(Relation::Queue(message.0)), vec![expired.0])
        })
    })
}

pub(super) fn message_left(trace: &TraceQuery<'_>, message: MessageRef) -> Option<ReasonWithEvents> {
    let mut attempts_made = trace.history.passes.iter().filter(|pass| pass.message == Some(message));
    let Some(last) = attempts_made.next_back() else {
        return behind_other(trace, message).or_else(|| no_receiver(trace, message));
    };
    let began = last.began_by?;
    match last.end {
        PassOutcome::Running(step) => obstacle::old_snapshot(trace, last).or_else(|| {
            let at = last.steps.last().copied().unwrap_or(began);
            let renews = trace.since(began).any(|(id, event)| {
                event.instance == Some(last.instance)
                    && trace.handled(id) == Some(message)
                    && trace.request(id).is_none()
            });
            let step = step.or_else(|| trace.step_of(at))?;
            let reason = match renews {
                true => Obstacle::WaitsAndRenews((last.instance, step)),
                false => Obstacle::Waits((last.instance, step)),
            };
            point(reason, vec![at])
        }),
        // With a lease, the message returns later, and the earlier attempts say why it is still there.
        PassOutcome::ProcessEnded(_) if !was_released(trace, message, began) => {
            let earlier = attempts(trace, message).filter(|_| has_lease(trace, message));
            let (interruption, at) = trace.interruption(began)?;
            earlier.or_else(|| point(Obstacle::HeldByDead(interruption), vec![at]))
        }
        _ => attempts(trace, message),
    }
}

fn has_lease(trace: &TraceQuery<'_>, message: MessageRef) -> bool {
    let queue = trace.program.queues.get(usize::from(message.0));
    queue.is_some_and(|queue| queue.rules.lease.is_some())
}

fn was_released(trace: &TraceQuery<'_>, message: MessageRef, after: EventId) -> bool {
    trace.since(after).any(|(_, event)| match event.kind {
        EventKind::LeaseEnded { queue, message: m }
        | EventKind::Returned { queue, message: m }
        | EventKind::Exhausted { queue, message: m, .. } => (queue, u64::from(m)) == message,
        _ => false,
    })
}

/// Why the attempts to process a message did not succeed.
pub(super) fn attempts(trace: &TraceQuery<'_>, message: MessageRef) -> Option<ReasonWithEvents> {
    let passes: Vec<&Pass> = trace
        .history
        .passes
        .iter()
        .filter(|pass| pass.message == Some(message))
        .collect();
    let times = u32::try_from(passes.len()).unwrap_or(u32::MAX);
    let mut found = passes
        .iter()
        .rev()
        .find_map(|pass| obstacle::obstacle(trace, pass, times))?;
    if let Reason::Obstacle(Obstacle::Fails(failure, times)) = &found.reason
        && let Interruption::Failed(.., failure) = failure
        && matches!(failure.class, ErrorClass::Unreachable | ErrorClass::Timeout)
        && let Some((down, party)) = outage(trace, &passes)
    {
        found.reason = Obstacle::RetriedInOutage(party, *times).into();
        found.events.insert(0, down);
    }
    Some(found)
}

/// The outage during which the passes failed.
fn outage(trace: &TraceQuery<'_>, passes: &[&Pass]) -> Option<(EventId, Party)> {
    let failed = passes.iter().filter_map(|pass| trace.event(*pass.steps.last()?));
    let last = failed.map(|event| event.at).max()?;
    trace.since(0).find_map(|(id, event)| match event.kind {
        EventKind::Down { party, until, .. } if event.at <= last && last <= until => Some((id, party)),
        _ => None,
    })
}

/// A message in front of this one that the queue or its receivers cannot get past.
fn behind_other(trace: &TraceQuery<'_>, message: MessageRef) -> Option<ReasonWithEvents> {
    let queued = trace.evidence.messages(message.0);
    let mut before = queued
        .iter()
        .filter(|other| other.identity < message.1 && other.deliveries > 0);
    let head = before.next_back()?;
    let found = message_left(trace, (message.0, head.identity))?;
    let key = describe::key_or_first_value(&subject::message_key(&head.row), &head.row);
    point(
        Obstacle::BehindOther(Box::new(found.reason), Relation::Queue(message.0), key),
        found.events,
    )
}

/// Nobody receives from the queue: no service does so, or all its receivers have stopped.
fn no_receiver(trace: &TraceQuery<'_>, message: MessageRef) -> Option<ReasonWithEvents> {
    let receives = |trigger: &crate::program::Trigger| matches!(trigger.kind, TriggerKind::Receive { queue, .. } if queue == message.0);
    let mut processes = trace.program.processes();
    let receivers: Vec<u16> = processes
        .by_ref()
        .filter(|(_, service, _)| service.triggers.iter().any(receives))
        .flat_map(|(.., own)| own)
        .collect();
    let ended = trace.since(0).filter(|(_, event)| {
        matches!(event.kind, EventKind::Crash { .. } | EventKind::Exit { .. })
            && event.instance.is_some_and(|who| receivers.contains(&who))
    });
    let accepted = trace.message(message).and_then(|(accepted, _)| accepted);
    point(
        Obstacle::NoReceiver(Relation::Queue(message.0)),
        ended.last().map(|(id, _)| id).or(accepted).into_iter().collect(),
    )
}
