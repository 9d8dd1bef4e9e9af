//! Explains why a run kept its promises: the fault that changed a journey, the recovery, and last the protection.

mod absorbed;
mod recovery;

use super::Explanation;
use super::counterfactual::{run_without, struck};
use super::incident::Incident;
use super::reason::{Reason, Sign};
use super::trace_query::TraceQuery;
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::value::Millis;
use crate::engine::simulation::trace::EventKind;
use crate::model::program::{FaultKind, Party, Relation};
use std::cmp::Reverse;

/// A statement that takes longer has waited for a lock.
const LOCK_WAIT: Millis = 100;
/// Limit of faults that are examined.
const FAULTS_MAX: usize = 8;

/// The sentences about one fault, in the order in which they are told.
#[derive(Default)]
struct SurvivalStory {
    fault: Option<Reason>,
    /// How the work went on.
    recovery: Option<Reason>,
    /// The protection that prevented the damage.
    protection: Option<Reason>,
}

impl SurvivalStory {
    fn without_recovery(fault: Option<Reason>, protection: Option<Reason>) -> SurvivalStory {
        SurvivalStory {
            fault,
            recovery: None,
            protection,
        }
    }

    fn of_protection(protection: Option<Reason>) -> SurvivalStory {
        SurvivalStory::without_recovery(None, protection)
    }

    fn into_parts(self) -> Vec<Reason> {
        [self.fault, self.recovery, self.protection]
            .into_iter()
            .flatten()
            .collect()
    }
}

pub(super) fn explain(trace: &TraceQuery<'_>) -> Explanation {
    let mut parts = most_telling_story(trace).unwrap_or_else(|| without_faults(trace).into_parts());

    // The event of the protection is the decisive one, and comes first.
    let mut events = Vec::from_iter(parts.iter().rev().flat_map(|part| part.events.clone()));
    if let Some((_, others)) = events.split_first_mut() {
        others.sort_shared();
    }
    events.dedup();

    // The page shows the last sentence in any case.
    let protection = parts
        .pop()
        .map(|last| last.and(missed_requests(trace)).into_one_sentence());
    let told = parts.into_iter().map(Some).fold(Reason::default(), Reason::and);
    let whole = told.and(protection);
    Explanation {
        events,
        sentences: whole.sentences,
        symptoms: Vec::new(),
        named: Vec::new(),
        places: whole.places,
        is_unknown: false,
        cure: None,
        names_interrupted_step: whole.names_interrupted_step,
    }
}

/// Says where the items are that a process has never seen. No promise counts them, so the run is healthy without them.
fn missed_requests(trace: &TraceQuery<'_>) -> Option<Reason> {
    let is_missed = |id: &EventId| matches!(trace.kind(*id), Some(EventKind::RequestRefused { .. }));
    let first = trace.ids_from(0).find(is_missed)?;
    let later = trace.ids_from(first).filter(is_missed);
    let count = later.filter(|id| trace.who(*id) == trace.who(first)).count();
    say!(trace, [] => survived_requests_missed(plain(count), who(first)))
}

/// Prefers a fault that changed a journey, then the one with the most sentences, then the earliest.
fn most_telling_story(trace: &TraceQuery<'_>) -> Option<Vec<Reason>> {
    let mut faults = struck(trace.trace);
    faults.sort_shared_by_key(|fault| trace.trace.struck[*fault]);
    faults.truncate(FAULTS_MAX);

    let stories = faults.into_iter().filter_map(|fault| story_of(trace, fault));
    stories.min_by_key(|parts| Reverse((changes_journey(trace, parts), parts.len())))
}

fn changes_journey(trace: &TraceQuery<'_>, parts: &[Reason]) -> bool {
    parts
        .iter()
        .any(|part| !trace.items_of(part.events.iter().copied()).is_empty())
}

/// Returns the effect of a fault, the recovery, and the step that absorbed a second attempt caused by this fault.
fn story_of(trace: &TraceQuery<'_>, fault: usize) -> Option<Vec<Reason>> {
    let strike = trace.strike(fault);
    let from = trace.trace.struck[fault]?.min(strike.map_or(EventId::MAX, |strike| strike.event));
    let absorbed = run_without(trace.trace, fault).and_then(|other| absorbed::after(trace, from, Some(&other)));

    let is_delay = trace.trace.faults()[fault].kind() == FaultKind::Delay;
    let Some(strike) = strike.filter(|_| !is_delay) else {
        return Some(SurvivalStory::without_recovery(trace.state_fault(fault), absorbed).into_parts());
    };

    let story = match first_interruption(trace, fault, strike) {
        Some(incident) => after_interruption(trace, incident, absorbed),
        None => without_interruption(trace, strike, absorbed)?,
    };
    Some(story.into_parts()).filter(|parts| !parts.is_empty())
}

/// The first step that a fault made fail, or the first pass that it ended.
fn first_interruption(trace: &TraceQuery<'_>, fault: usize, strike: Incident) -> Option<Incident> {
    for id in trace.ids_from(strike.event) {
        let incident = trace.incident(id);
        let ends_pass = incident.pass.is_some() && trace.outcome(id).is_none();
        if (ends_pass || trace.failure(id).is_some()) && trace.fault_behind(id) == Some(fault) {
            return Some(incident);
        }
    }
    None
}

fn after_interruption(trace: &TraceQuery<'_>, incident: Incident, absorbed: Option<Reason>) -> SurvivalStory {
    let mut story = SurvivalStory {
        fault: trace.state(Some(incident)),
        ..SurvivalStory::default()
    };
    match (recovery::finishing_attempt(trace, incident), absorbed) {
        (Some(again), Some(absorbed)) if !absorbed.signs.contains(&Sign::Leads) => {
            story.recovery = Some(absorbed);
            story.protection = Some(again);
        }
        (again, Some(absorbed)) => {
            story.recovery = again;
            story.protection = Some(absorbed);
        }
        (Some(again), None) => {
            story.recovery = recovery::rolled_back(trace, incident);
            story.protection = Some(again);
        }
        (None, None) => {
            story.protection = recovery::rolled_back(trace, incident)
                .or_else(|| recovery::finished(trace, incident))
                .or_else(|| recovery::handled(trace, incident));
        }
    }
    story
}

fn without_interruption(trace: &TraceQuery<'_>, strike: Incident, absorbed: Option<Reason>) -> Option<SurvivalStory> {
    let at = strike.event;
    let kind = trace.kind(at)?;
    let fault = trace.state(Some(strike));

    if let EventKind::Pause { until, .. } = kind {
        let waited = waited_for_lock(trace, at);
        if waited.is_none() && absorbed.is_none() && *until <= trace.trace.ended_at {
            return Some(SurvivalStory::of_protection(
                say!(trace, [at] => survived_paused(who(at))),
            ));
        }
        return Some(SurvivalStory {
            fault,
            recovery: waited,
            protection: absorbed,
        });
    }

    let has_ended_delivery = trace.who(at).is_none() && matches!(trace.kind(at + 1), Some(EventKind::Returned { .. }));
    let is_about_message = matches!(kind, EventKind::Copied { .. } | EventKind::HeldBack { .. });
    if absorbed.is_some() || has_ended_delivery || is_about_message {
        return Some(SurvivalStory::without_recovery(fault, absorbed));
    }

    // The sentence about a harmless outage names the party itself.
    if matches!(kind, EventKind::Down { .. }) {
        return Some(SurvivalStory::of_protection(harmless(trace, at)));
    }
    Some(SurvivalStory::without_recovery(fault, harmless(trace, at)))
}

/// A run without faults can still have a failed attempt, or a copy.
fn without_faults(trace: &TraceQuery<'_>) -> SurvivalStory {
    let absorbed = absorbed::after(trace, 0, None);
    let absorbing_events = absorbed.as_ref().map_or(&[][..], |reason| &reason.events);

    let ended = trace.passes().filter_map(|pass| trace.interruption(pass.began_at()));
    let failures = trace.ids_from(0).filter_map(|id| trace.failure(id));
    let incidents = ended
        .chain(failures)
        .filter(|incident| !absorbing_events.contains(&incident.event));
    let first = incidents.min_by_key(|incident| incident.event);
    match first {
        Some(incident) => after_interruption(trace, incident, absorbed),
        None => SurvivalStory::of_protection(absorbed.or_else(|| without_incident(trace))),
    }
}

fn without_incident(trace: &TraceQuery<'_>) -> Option<Reason> {
    let lease_end = trace
        .ids_from(0)
        .find(|id| matches!(trace.kind(*id), Some(EventKind::LeaseEnded { .. })));
    if let Some(lease_end) = lease_end {
        return say!(trace, [lease_end] => survived_lease_ended(lease()));
    }
    if let Some(nack) = trace.ids_from(0).find(|id| trace.is_nack(*id)) {
        return say!(trace, [nack] => survived_refused_message(who(nack)));
    }
    say!(trace, [] => survived_nothing_failed())
}

/// A fault that interrupted no pass.
fn harmless(trace: &TraceQuery<'_>, strike: EventId) -> Option<Reason> {
    let event = trace.event(strike)?;
    if let EventKind::Down { party, until, .. } = event.kind {
        return kept_in_queue(trace, party, strike, until)
            .or_else(|| say!(trace, [strike] => survived_not_needed(party(party))));
    }

    let mut passes = trace.passes().filter(|pass| Some(pass.instance) == event.instance);
    let was_at_work = passes.any(|pass| pass.received_at() < strike && pass.outlasts(strike));
    if was_at_work && matches!(event.kind, EventKind::StopRequested { .. }) {
        return say!(trace, [strike] => survived_finished_before_stop(who(strike)));
    }
    say!(trace, [] => survived_no_request_lost())
}

/// A message that was sent before the end of an outage reached its receiver afterwards.
fn kept_in_queue(trace: &TraceQuery<'_>, party: Party, down: EventId, until: Millis) -> Option<Reason> {
    let mut later = trace.passes().filter(|pass| pass.began_by > Some(down));
    later.find_map(|pass| {
        let message = pass.message?;
        let (receiver, ..) = trace.program.process(pass.instance)?;
        let accepted = trace.message(message)?.0?;
        if Party::Service(receiver) != party || trace.event(accepted)?.at >= until {
            return None;
        }
        say!(trace, pass.began_by => survived_waited(place(Relation::Queue(message.0))))
    })
}

/// Another process waited for the lock of a paused one.
fn waited_for_lock(trace: &TraceQuery<'_>, pause: EventId) -> Option<Reason> {
    let locked = tables_locked_during(trace, pause);
    for id in trace.ids_from(pause) {
        let is_slow = trace.duration(id) > LOCK_WAIT && trace.delay_of(id).is_none();
        if is_slow
            && trace.who(id) != trace.who(pause)
            && let Some((table, _)) = trace.touches(id)
            && locked.contains(&table)
        {
            return say!(trace, [id] => survived_waited_for_lock(who(pause), place(table), who(id)));
        }
    }
    None
}

fn tables_locked_during(trace: &TraceQuery<'_>, pause: EventId) -> Vec<Relation> {
    let mut tables = Vec::new();
    for id in (0..pause).filter(|id| trace.who(*id) == trace.who(pause)) {
        if trace.pass_at(id).is_some_and(|pass| pass.outlasts(pause)) && trace.is_in_transaction(id) {
            tables.extend(trace.touches(id).map(|(table, _)| table));
        }
    }
    tables
}
