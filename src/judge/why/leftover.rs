//! Reasons for a row or message that stays unprocessed: an obstacle, or no service that reads it.

mod excluded;
mod found_row;
mod obstacle;
mod recovery_at_start;
mod row;

pub(super) use obstacle::fails;
pub(super) use row::row_left;

use super::case::Case;
use super::reason::{Reason, Sign};
use super::trace_query::{MessageRef, TraceQuery};
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::trace::EventKind::{Exhausted, Expired, LeaseEnded, Overflowed, Returned};
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::engine::simulation::{Pass, PassOutcome};
use crate::judge::describe;
use crate::judge::verdict::{FindingDetails, Subject, is_final_result, subject};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{PromiseKind, Relation, TriggerKind};
use crate::model::sql::Statement;

/// A pass that began less than this before the end of the run may not have had its answer.
const POLL_TIME: i64 = 100;

/// True for a pass that the end of the run has just interrupted. It does not hang.
fn is_cut_off(trace: &TraceQuery<'_>, pass: &Pass) -> bool {
    let began = trace.event(pass.began_at()).map_or(0, |event| event.at);
    began + POLL_TIME > trace.trace.ended_at && matches!(pass.end, PassOutcome::Running(_))
}

/// The row or message that is left.
fn held<'a>(case: &Case<'a, '_>) -> Option<&'a Subject> {
    match &case.finding.details {
        FindingDetails::Pairing { held: Some(held), .. } | FindingDetails::Left(held) => Some(&held.subject),
        _ => None,
    }
}

/// A transaction that was prepared and is neither committed nor rolled back.
pub(super) fn in_doubt(case: &Case<'_, '_>) -> Option<Reason> {
    let (trace, last) = (case.trace, &case.trace.trace.last);
    (last.in_doubt().next().is_some() || last.brokers_in_doubt().next().is_some()).then_some(())?;
    let prepared = trace.ids_from(0).rfind(|id| {
        trace.outcome(*id) == Some(&StepOutcome::Ok)
            && matches!(trace.statement(*id), Some(Statement::PrepareTransaction(_)))
    })?;
    let end = trace.interruption(prepared)?;
    say!(trace, [end.event, prepared] => why_in_doubt(clause(end)))
}

pub(super) fn row(case: &Case<'_, '_>) -> Option<Reason> {
    let held = held(case).filter(|held| matches!(held.relation, Relation::Table { .. }))?;
    let reason = row_left(case.trace, case.trace.journeys.entry_of(held, case.trace.trace)?)?;
    let has_condition = matches!(case.promise, Some(PromiseKind::No(set)) if set.filter.is_some());
    let is_result = has_condition && is_final_result(case.finding, case.promise, case.trace.program);
    (!is_result || !reason.signs.contains(&Sign::Unread) || !reason.incidents.is_empty()).then_some(reason)
}

pub(super) fn message(case: &Case<'_, '_>) -> Option<Reason> {
    let Relation::Queue(queue) = held(case).filter(|held| !is_dead(case.trace, held.relation))?.relation else {
        return None;
    };
    let mut messages = case.finding.messages.iter().filter(|message| message.0 == queue);
    messages.find_map(|message| message_left(case.trace, *message))
}

fn is_dead(trace: &TraceQuery<'_>, relation: Relation) -> bool {
    match relation {
        Relation::Queue(queue) => trace.program.sources_of_dead_letters(queue).next().is_some(),
        _ => matches!(relation, Relation::Dead(_)),
    }
}

/// Why a message was given up: it was moved there, it expired, or all attempts failed.
pub(super) fn dead_letter(case: &Case<'_, '_>) -> Option<Reason> {
    let trace = case.trace;
    is_dead(trace, held(case)?.relation).then_some(())?;
    case.finding.messages.iter().find_map(|message| {
        let ends = trace.events_of(*message).filter(|(id, kind)| {
            matches!(kind, Expired { .. } | Exhausted { .. } | Overflowed { .. }) || trace.is_rejection(*id)
        });
        let (end, kind) = ends.min_by_key(|(_, kind)| matches!(kind, Exhausted { .. }))?;
        match kind {
            Exhausted { .. } => attempts_in_vain(trace, *message),
            Overflowed { .. } => say!(trace, [end] => why_overflowed(place(Relation::Queue(message.0)))),
            Expired { .. } => {
                let expired = say!(trace, [end] => why_expired(place(Relation::Queue(message.0))));
                Some(attempts_in_vain(trace, *message).unwrap_or_default().and(expired))
            }
            _ => after_failure(trace, end, say!(trace, [end] => why_moved_to_dead(who(end)))),
        }
    })
}

/// The reason about a step, led by the last failure of its pass before it.
pub(super) fn after_failure(trace: &TraceQuery<'_>, step: EventId, reason: Option<Reason>) -> Option<Reason> {
    let failure = trace.failures(trace.pass_at(step)?).rfind(|own| own.event < step);
    Some(trace.state(failure).unwrap_or_default().and(reason))
}

pub(super) fn message_left(trace: &TraceQuery<'_>, message: MessageRef) -> Option<Reason> {
    let whole = trace.attempts(message).rfind(|pass| !is_cut_off(trace, pass));
    let is_given_up = trace.is_given_up(message);
    let Some(last) = whole.or_else(|| trace.attempts(message).next_back()) else {
        return receivers_gone(trace, message).or_else(|| behind_other(trace, message));
    };
    let began = last.began_by?;
    let mut later = trace.events_of(message).filter(|(id, _)| *id > began);
    let is_released = later.any(|(_, kind)| matches!(kind, LeaseEnded { .. } | Returned { .. } | Exhausted { .. }));
    match last.end {
        PassOutcome::Running(_) if !is_given_up => obstacle::old_snapshot(trace, last)
            .or_else(|| outlasts_lease(trace, message))
            .or_else(|| waits(trace, last))
            .or_else(|| attempts_in_vain(trace, message)),
        _ if !is_given_up && let Some(reason) = receivers_gone(trace, message) => Some(reason),
        // With a lease, the message returns later, and the earlier attempts say why it is still there.
        PassOutcome::ProcessEnded(_) if !is_released => {
            let has_lease = trace.program.queues[usize::from(message.0)].rules.lease.is_some();
            let end = trace.interruption(began)?;
            let earlier =
                attempts_in_vain(trace, message).filter(|_| has_lease && trace.attempts(message).nth(1).is_some());
            earlier.or_else(|| say!(trace, [end.event] => why_held_by_dead(clause(end))))
        }
        _ => attempts_in_vain(trace, message),
    }
}

pub(super) fn waits(trace: &TraceQuery<'_>, pass: &Pass) -> Option<Reason> {
    let (PassOutcome::Running(step), who, at) = (pass.end, pass.instance, pass.last_event()?) else {
        return None;
    };
    let step = (who, step.or_else(|| trace.step_of(at))?);
    let mut events = pass.message.into_iter().flat_map(|message| trace.events_of(message));
    let is_renewal = |id| Some(id) > pass.began_by && trace.outcome(id).is_some() && trace.request(id).is_none();
    // A pass does not hang if an earlier one has taken as long: the run only ends during it.
    let lasted = |own: &Pass, end: Millis| Some(end - trace.event(own.began_at())?.at);
    let took = |own: &Pass| lasted(own, trace.event(own.last_event()?)?.at);
    let waited = lasted(pass, trace.trace.ended_at)?.max(1);
    let is_usual = |own: &Pass| {
        trace.block(own) == trace.block(pass)
            && took(own) >= Some(waited)
            && !matches!(own.end, PassOutcome::Running(_))
    };
    let loops = !trace.is_unanswered(at) && trace.before(at).any(|id| trace.is_same_step(id, at));
    match events.any(|(id, _)| is_renewal(id)) {
        // A loop without an exit is a poller by design.
        _ if trace.in_code(at, TriggerBlock::repeats_for_ever) || trace.passes().any(is_usual) => None,
        _ if loops && trace.in_code(at, TriggerBlock::repeats) => say!(trace, [at] => why_loops(step(step), who(who))),
        true => say!(trace, [at] => why_waits_and_renews(lease(), noun(step), who(who))),
        false => say!(trace, [at] => why_waits(noun(step), who(who))),
    }
}

/// Why the attempts to process a message failed. Only events during a delivery count.
pub(super) fn attempts_in_vain(trace: &TraceQuery<'_>, message: MessageRef) -> Option<Reason> {
    let mut passes = trace.attempts(message).rev();
    outlasts_lease(trace, message).or_else(|| passes.find_map(|pass| obstacle::obstacle(trace, pass)))
}

/// The last lease that ended did so while its receiver was at work, and nothing had failed until then.
fn outlasts_lease(trace: &TraceQuery<'_>, message: MessageRef) -> Option<Reason> {
    let is_lease_end = |(_, kind): &(EventId, &EventKind)| matches!(kind, LeaseEnded { .. });
    let (ended, _) = trace.events_of(message).filter(is_lease_end).last()?;
    let pass = trace.attempts(message).rfind(|pass| pass.began_by < Some(ended))?;
    let has_failed = trace.failures(pass).any(|failure| failure.event < ended);
    let is_hanging = matches!(pass.end, PassOutcome::Running(_)) && trace.attempts(message).nth(1).is_none();
    (pass.outlasts(ended) && !has_failed && !is_hanging).then_some(())?;
    let is_refused = |id| trace.is_ack(id) && trace.failure(id).is_some();
    match trace.is_given_up(message) {
        true if trace.attempts(message).any(|later| later.began_by > Some(ended)) => None,
        true => say!(trace, [ended] => why_last_lease_expired(lease(), who(pass.instance))),
        false if !trace.events_of(message).any(|(id, _)| is_refused(id)) => None,
        false => say!(trace, [ended] => why_lease_too_short(lease(), who(pass.instance))),
    }
}

/// A message in front of this one that the queue or its receivers cannot get past.
fn behind_other(trace: &TraceQuery<'_>, message: MessageRef) -> Option<Reason> {
    let rules = &trace.program.queues[usize::from(message.0)].rules;
    let is_keyed = rules.grouped || rules.partitions > Some(1);
    let queued = trace.evidence.messages(message.0).into_iter();
    let earlier = queued.filter(|other| other.identity < message.1 && other.deliveries > 0);
    let head = earlier.max_by_key(|other| is_keyed && other.row.get("key") == trace.field(message, "key"))?;
    let found = message_left(&trace.about(&[]), (message.0, head.identity))?;
    let queue = Relation::Queue(message.0);
    let key = describe::key_or_first_value(&subject::message_key(&head.row), &head.row);
    say!(trace, found.events.clone() => why_behind_other(entry(queue, &key), reason(&found)))
}

/// No service receives from the queue, or all its receivers have ended for good.
fn receivers_gone(trace: &TraceQuery<'_>, message: MessageRef) -> Option<Reason> {
    let receives = |kind: &TriggerKind| matches!(*kind, TriggerKind::Receive { queue, .. } if queue == message.0);
    let processes = trace.program.processes();
    let receivers = processes.filter(|(_, service, _)| service.triggers.iter().any(|trigger| receives(&trigger.kind)));
    let mut receivers = receivers.flat_map(|(.., instances)| instances).peekable();
    let queue = Relation::Queue(message.0);
    if receivers.peek().is_none() {
        return say!(trace, trace.message(message)?.0 => why_no_receiver(place(queue)));
    }
    let end = trace.last_final_end(receivers)?;
    say!(trace, [end] => why_receiver_ended(clause(trace.incident(end)), place(queue)))
}
