//! Explains why a run kept its promises: the fault that changed a journey, the recovery, and last the protection.

mod absorbed;

use super::Explanation;
use super::counterfactual::{run_without, struck};
use super::deciding::DecidingWrite;
use super::incident::Incident;
use super::reason::{Reason, Sign};
use super::trace_query::TraceQuery;
use crate::base::fact::{Change, EventId};
use crate::base::sorting::SharedSort;
use crate::base::value::Millis;
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::engine::simulation::{Pass, PassOutcome};
use crate::model::program::{FaultKind, Party, Relation};
use std::cmp::Reverse;

/// A statement that takes longer has waited for a lock.
const LOCK_WAIT: Millis = 100;

/// Limit of faults that are examined.
const FAULTS_MAX: usize = 8;

pub(super) fn explain(trace: &TraceQuery<'_>) -> Explanation {
    let mut faults = struck(trace.trace);
    faults.sort_shared_by_key(|fault| trace.trace.struck[*fault]);
    faults.truncate(FAULTS_MAX);
    let stories = faults.into_iter().filter_map(|fault| story_of(trace, fault));
    // Prefer a fault that changed a journey, then the one with the most recovery steps, then the earliest.
    let is_on_journey = |part: &Reason| !trace.items_of(part.events.iter().copied()).is_empty();
    let best = stories.min_by_key(|parts| Reverse((parts.iter().any(is_on_journey), parts.len())));
    let mut parts = best.unwrap_or_else(|| without_faults(trace));
    // The last part names the protection.
    let mut events = Vec::from_iter(parts.iter().rev().flat_map(|part| part.events.clone()));
    if let Some((_, others)) = events.split_first_mut() {
        others.sort_shared();
    }
    events.dedup();
    // The page shows the last sentence in any case.
    let protection = parts.pop().map(Reason::into_one_sentence);
    let told = parts.into_iter().map(Some).fold(Reason::default(), Reason::and);
    let whole = told.and(protection);
    Explanation {
        events,
        sentences: whole.sentences,
        symptoms: Vec::new(),
        named: Vec::new(),
        is_unknown: false,
        names_interrupted_step: whole.names_interrupted_step,
    }
}

/// Returns the effect of a fault, the recovery, and the step that absorbed a second attempt caused by this fault.
fn story_of(trace: &TraceQuery<'_>, fault: usize) -> Option<Vec<Reason>> {
    let (strike, other) = (trace.strike(fault), run_without(trace.trace, fault));
    let from = trace.trace.struck[fault]?.min(strike.map_or(EventId::MAX, |strike| strike.event));
    let absorbed = other.and_then(|other| absorbed::after(trace, from, Some(&other)));
    let Some(strike) = strike.filter(|_| trace.trace.faults()[fault].kind() != FaultKind::Delay) else {
        return Some([trace.state_fault(fault), absorbed].into_iter().flatten().collect());
    };
    let hit = trace.ids_from(strike.event).find_map(|id| {
        let incident = trace.incident(id);
        let has_interrupted = trace.failure(id).is_some() || incident.pass.is_some() && trace.outcome(id).is_none();
        (has_interrupted && trace.fault_behind(id) == Some(fault)).then_some(incident)
    });
    let at = strike.event;
    let has_ended_delivery = matches!(trace.kind(at + 1), Some(EventKind::Returned { .. }));
    let parts = match (hit, trace.kind(at)?) {
        (Some(hit), _) => recovery(trace, hit, absorbed),
        (None, EventKind::Pause { until, .. }) => match (waited_for_lock(trace, at), absorbed) {
            (None, None) if *until <= trace.trace.ended_at => {
                [say!(trace, [at] => survived_paused(who(at))), None, None]
            }
            (waited, absorbed) => [trace.state(Some(strike)), waited, absorbed],
        },
        (None, _) if absorbed.is_some() => [trace.state(Some(strike)), None, absorbed],
        (None, _) if has_ended_delivery && trace.who(at).is_none() => [trace.state(Some(strike)), None, None],
        (None, EventKind::Copied { .. } | EventKind::HeldBack { .. }) => [trace.state(Some(strike)), None, None],
        (None, EventKind::Down { .. }) => [harmless(trace, strike), None, None],
        (None, _) => [trace.state(Some(strike)), harmless(trace, strike), None],
    };
    Some(parts.into_iter().flatten().collect::<Vec<_>>()).filter(|parts| !parts.is_empty())
}

/// The incident, how the work went on, and last what prevented the damage.
fn recovery(trace: &TraceQuery<'_>, incident: Incident, absorbed: Option<Reason>) -> [Option<Reason>; 3] {
    let again = finishing_attempt(trace, incident);
    let undone = || rolled_back(trace, trace.pass_at(incident.pass?)?, incident);
    let over = || finished(trace, incident);
    let [before, last] = match (again, absorbed) {
        (Some(again), Some(absorbed)) if !absorbed.signs.contains(&Sign::Leads) => [Some(absorbed), Some(again)],
        (again, Some(absorbed)) => [again, Some(absorbed)],
        (Some(again), None) => [undone(), Some(again)],
        (None, None) => [None, undone().or_else(over).or_else(|| handled(trace, incident))],
    };
    [trace.state(Some(incident)), before, last]
}

/// A run without faults can still have a failed attempt, or a copy.
fn without_faults(trace: &TraceQuery<'_>) -> Vec<Reason> {
    let absorbed = absorbed::after(trace, 0, None);
    let ended = trace.passes().filter_map(|pass| trace.interruption(pass.began_at()));
    let failures = trace.ids_from(0).filter_map(|id| trace.failure(id));
    let is_absorbing = |incident: &Incident| absorbed.iter().any(|own| own.events.contains(&incident.event));
    let incidents = ended.chain(failures).filter(|incident| !is_absorbing(incident));
    let incident = incidents.min_by_key(|incident| incident.event);
    let is_lease_end = |id: &EventId| matches!(trace.kind(*id), Some(EventKind::LeaseEnded { .. }));
    let lease = trace.ids_from(0).find(is_lease_end);
    let parts = match (incident, lease) {
        (Some(incident), _) => recovery(trace, incident, absorbed),
        (None, _) if absorbed.is_some() => [absorbed, None, None],
        (None, Some(lease)) => [say!(trace, [lease] => survived_lease_ended(lease())), None, None],
        (None, None) => match trace.ids_from(0).find(|id| trace.is_nack(*id)) {
            Some(nack) => [say!(trace, [nack] => survived_refused_message(who(nack))), None, None],
            None => [say!(trace, [] => survived_nothing_failed()), None, None],
        },
    };
    parts.into_iter().flatten().collect()
}

/// A fault that interrupted no pass.
fn harmless(trace: &TraceQuery<'_>, strike: Incident) -> Option<Reason> {
    let (id, event) = (strike.event, trace.event(strike.event)?);
    let is_at_work = |own: &Pass| Some(own.instance) == event.instance && own.received_at() < id && own.outlasts(id);
    match event.kind {
        EventKind::StopRequested { .. } if trace.passes().any(is_at_work) => {
            say!(trace, [id] => survived_finished_before_stop(who(id)))
        }
        EventKind::Down {
            party: Party::Service(service),
            until,
            ..
        } if let Some(reason) = kept_in_queue(trace, service, id, until) => Some(reason),
        EventKind::Down { party, .. } => say!(trace, [id] => survived_not_needed(party(party))),
        _ => say!(trace, [] => survived_no_request_lost()),
    }
}

/// A message that was sent before the end of an outage reached its receiver afterwards.
fn kept_in_queue(trace: &TraceQuery<'_>, service: u16, down: EventId, until: Millis) -> Option<Reason> {
    let mut later = trace.passes().filter(|pass| pass.began_by > Some(down));
    later.find_map(|pass| {
        let (message, own) = (pass.message?, trace.program.process(pass.instance)?.0);
        let has_waited = own == service && trace.event(trace.message(message)?.0?)?.at < until;
        say!(trace, pass.began_by => survived_waited(place(Relation::Queue(message.0)))).filter(|_| has_waited)
    })
}

/// The attempt that finished the work of an interrupted pass.
fn finishing_attempt(trace: &TraceQuery<'_>, incident: Incident) -> Option<Reason> {
    let (at, pass) = (incident.event, trace.pass_at(incident.pass?)?);
    let row_of = |step| trace.row_taken(step).map(|(_, row)| row);
    // A request has further events if it has several entries, or arrives after its caller gave up.
    let sent_at = |id| trace.event(id).map(|own| own.sent_at);
    let is_later = |id| id > at && sent_at(id) > sent_at(at);
    let is_again = |id: &EventId| {
        let is_same_item = row_of(*id) == row_of(at) && trace.journeys.of_event(*id) == trace.journeys.of_event(at);
        is_later(*id) && trace.is_same_step(*id, at) && is_same_item && trace.failure(*id).is_none()
    };
    let sent = |id| trace.history.step(id).and_then(|step| step.sent.as_ref());
    if let Some(again) = pass.first_step(|id| is_again(id) && sent(*id).zip(sent(at)).is_none_or(|(a, b)| a == b)) {
        return say!(trace, [again] => survived_tried_again(step(again), who(again)));
    }
    if let Some(message) = trace.message_at(at).or(pass.message) {
        let mut deliveries = trace.attempts(message).filter_map(|other| other.began_by);
        let later = deliveries.find(|began| Some(*began) > pass.began_by && trace.copy_behind(*began).is_none());
        let redrive = trace.ids_from(at).find(|id| trace.is_redrive(*id));
        let moved = redrive.filter(|_| trace.is_given_up(message));
        let moved = moved.and_then(|moved| say!(trace, [moved] => why_redriven(who(moved))));
        let mut events = trace.events_of(message);
        let end = events.find(|(_, kind)| matches!(kind, EventKind::Exhausted { .. }));
        let given_up = || say!(trace, [end?.0] => survived_given_up(place(Relation::Queue(message.0))));
        let again = || say!(trace, [later?] => survived_delivered_again());
        if let Some(reason) = moved.or_else(given_up).or_else(again) {
            return Some(reason);
        }
    }
    let mut later = trace.passes().filter(|other| other.began_by > Some(at));
    let change = |own: &Pass| Some((own.instance, trace.followed(own)?));
    if let Some(next) = later.find(|other| change(pass).is_some() && change(other) == change(pass)) {
        return say!(trace, next.began_by => survived_read_again(who(pass.instance)));
    }
    if let Some(call) = trace.call_of(pass) {
        return finishing_attempt(trace, trace.failure(call)?);
    }
    // If the pass handled the failure, only a later success of the same step counts as recovery.
    let is_redone =
        trace.failure(at).is_none() || trace.is_unanswered(at) || trace.ids_from(at).any(|id| is_again(&id));
    row_still_open(trace, pass, at).filter(|_| is_redone)
}

/// A later pass worked on a row that the interrupted one had stored, or had taken and not finished.
fn row_still_open(trace: &TraceQuery<'_>, pass: &Pass, at: EventId) -> Option<Reason> {
    // The rest of a batch says nothing about the row that was at work.
    let taken = trace.row_taken(pass.last_event()?).map(|(_, row)| row);
    let steps = || pass.steps.iter().copied();
    let is_open = !trace.is_finished(pass) || trace.failures(pass).any(|own| !trace.is_unanswered(own.event));
    let found = steps().flat_map(|id| trace.found(id)).filter(|_| is_open);
    let mut rows = Vec::from_iter(found.filter(|row| taken.is_none_or(|own| own == *row)));
    rows.extend(steps().flat_map(|id| trace.changed(id).filter(move |row| trace.inserter(*row) == Some(id))));
    rows.retain(|row| taken.is_none_or(|own| own == *row || own.relation != row.relation));
    // The pass of another message has work of its own, and may only look at the row. So has the same code for another input.
    let may_resume = |other: &&Pass| {
        let first = other.began_at();
        let is_other_input = !trace.is_poll(first) && pass.has_step(|own| trace.is_same_step(own, first));
        let again = other.steps.iter().rfind(|id| trace.is_same_step(**id, at));
        let fails_too = again.is_some_and(|id| trace.failure(*id).is_some());
        first > at && (other.message.is_none() || pass.message.is_none()) && !is_other_input && !fails_too
    };
    trace.passes().filter(may_resume).find_map(|later| {
        let is_retry = trace.block(later) == trace.block(pass);
        let (look, row, work) = later.steps.iter().find_map(|&id| {
            let (look, row) = trace.row_taken(id).filter(|(_, row)| rows.contains(row))?;
            (absorbed::is_work(trace, id) && (is_retry || !trace.changes_row(id, row))).then_some((look, row, id))
        })?;
        let asked = trace.columns_of_condition(look, row);
        let is_release = |own: &DecidingWrite| own.after > at && own.is(Change::Update) && !asked.is_empty();
        let release = trace.last_write(row, &asked, look).filter(is_release);
        match release.filter(|own| trace.block_at(own.after) != trace.block(later)) {
            Some(write) => say!(trace, [write.after, work] => survived_row_released(who(work), write(&write))),
            None => say!(trace, [work] => survived_row_still_open(place(row.relation), who(work))),
        }
    })
}

fn finished(trace: &TraceQuery<'_>, end: Incident) -> Option<Reason> {
    let pass = trace.pass_at(end.pass?)?;
    let is_over = pass.end == PassOutcome::ProcessEnded(end.event) && trace.is_finished(pass);
    let is_over = is_over && !pass.has_step(|id| id > end.event && !trace.is_ack(id));
    say!(trace, [] => survived_finished(who(pass.instance))).filter(|_| is_over)
}

/// The pass had made changes in a transaction, and none of them stayed.
fn rolled_back(trace: &TraceQuery<'_>, pass: &Pass, end: Incident) -> Option<Reason> {
    let is_committed = pass.has_step(|id| !trace.facts_of(id).is_empty());
    let is_open =
        pass.has_step(|id| id <= end.event && trace.is_in_transaction(id) && trace.changed(id).next().is_some());
    let is_held = pass.has_step(|id| trace.outcome(id) == Some(&StepOutcome::Held));
    say!(trace, [] => survived_rolled_back()).filter(|_| !is_committed && (is_open || is_held))
}

/// An `on` line caught the error.
fn handled(trace: &TraceQuery<'_>, failure: Incident) -> Option<Reason> {
    let pass = trace.pass_at(trace.failure(failure.event)?.event)?;
    let is_failed_step = |id| trace.is_same_step(id, failure.event);
    let next = trace.after(failure.event).find(|id| !is_failed_step(*id))?;
    let is_caught = pass.has_step(|id| is_failed_step(id) && trace.is_asked(id));
    say!(trace, [next] => survived_handled(who(next))).filter(|_| is_caught && pass.end == PassOutcome::Done)
}

/// Another process waited for the lock of a paused one.
fn waited_for_lock(trace: &TraceQuery<'_>, pause: EventId) -> Option<Reason> {
    let table = |id| trace.touches(id).map(|(table, _)| table);
    let is_own = |id: &EventId| trace.who(*id) == trace.who(pause);
    let is_open = |id: &EventId| trace.pass_at(*id).is_some_and(|p| p.outlasts(pause)) && trace.is_in_transaction(*id);
    let locked = Vec::from_iter((0..pause).filter(is_own).filter(is_open).filter_map(table));
    let is_slow = |id: &EventId| !is_own(id) && trace.duration(*id) > LOCK_WAIT && trace.delay_of(*id).is_none();
    let in_locked = |id| Some((id, table(id).filter(|own| locked.contains(own))?));
    let (waiting, table) = trace.ids_from(pause).filter(is_slow).find_map(in_locked)?;
    say!(trace, [waiting] => survived_waited_for_lock(who(pause), place(table), who(waiting)))
}
