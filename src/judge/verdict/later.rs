//! Judges a run that ended at `until` by continuing it: work in progress is not a breach, and a *healthy* run must stay healthy.

use super::arrivals::name_findings;
use super::repetition::round_time_after;
use super::{Finding, FindingDetails, Note, Tolerance, judge};
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::value::Millis;
use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{Outlook, World, beyond_until};
use crate::model::program::{FindingKind, Relation, Scenario};

/// Returns true if no later event can repair the breach, as with a duplicate or a wrong order.
pub(super) fn is_final(finding: &Finding) -> bool {
    match finding.kind {
        FindingKind::Duplicate | FindingKind::OutOfOrder => true,
        // The cause of a queued message may still be committed.
        FindingKind::Phantom => !matches!(finding.subject.relation, Relation::Queue(_) | Relation::Dead(_)),
        FindingKind::Lost
        | FindingKind::WrongValue
        | FindingKind::Stuck
        | FindingKind::Blocked
        | FindingKind::DeadLettered
        | FindingKind::Growth => false,
    }
}

/// True for a breach that has stood through all the rounds that an endless run has made since this event.
pub(super) fn outlasts(finding: &Finding, since: EventId) -> bool {
    let decisive = match finding.details {
        FindingDetails::Values { .. } | FindingDetails::Disagreement { .. } => finding.facts.last().copied(),
        // A counter of attempts changes a row that is left, again and again.
        FindingDetails::Pairing { .. } => finding.subject.made,
        _ => finding.facts.first().copied(),
    };
    decisive.is_none_or(|event| event < since)
}

/// Separates breaches from work in progress: continues the run, and finds out which findings disappear.
pub(super) fn separate_work_in_progress(
    scenario: &Scenario,
    world: &World,
    findings: Vec<Finding>,
) -> (Vec<Finding>, Vec<Note>) {
    if findings.iter().all(is_final) {
        return (findings, Vec::new());
    }
    let (later, ended) = beyond_until(&scenario.program, world);
    // During an outage nothing can be finished.
    let ends_in_outage = ended == Ended::Bound && later.has_outage();
    let remaining = Remaining::of(scenario, &later);
    let remains = |finding: &Finding| is_final(finding) || !ends_in_outage && remaining.has(finding);
    let (mut findings, mut open): (Vec<Finding>, Vec<Finding>) = findings.into_iter().partition(remains);

    // A written `until` is the deadline of its author. Any other end must not decide the result.
    if let Some(timers) = &scenario.program.settings.end_by_timers
        && ended != Ended::Rest
    {
        let slow_timer_at = timers
            .too_slow()
            .map(|_| world.now().saturating_add(timers.longest_wait()));
        open.extend(take_those_before_timer(scenario, &later, slow_timer_at, &mut findings));
    }
    (findings, open.into_iter().map(Box::new).map(Note::InProgress).collect())
}

/// Only unfinished work can wait. A value that stays wrong for days is a breach, even if a later refresh corrects it.
pub(crate) fn can_wait(finding: &Finding) -> bool {
    matches!(
        finding.kind,
        FindingKind::Lost | FindingKind::Stuck | FindingKind::Blocked
    )
}

/// Takes out the findings that a timer may still repair. The run goes on with fewer idle polls, so that a cut-off of days costs little.
fn take_those_before_timer(
    scenario: &Scenario,
    world: &World,
    slow_timer_at: Option<Millis>,
    findings: &mut Vec<Finding>,
) -> Vec<Finding> {
    if !findings.iter().any(can_wait) {
        return Vec::new();
    }
    let Some(outlook) = Outlook::of(&scenario.program, world) else {
        return Vec::new();
    };

    // A busy run, as with a heartbeat, may not get as far as the timer.
    let is_undecided = !outlook.is_calm && slow_timer_at.is_some_and(|time| outlook.world.now() < time);
    let remaining = Remaining::of(scenario, &outlook.world);
    findings
        .extract_if(.., |finding| {
            can_wait(finding) && (is_undecided || !remaining.has(finding))
        })
        .collect()
}

/// The `until` that outlasts the longest wait of the program, if the end that was chosen for the run leaves out a timer.
pub(super) fn until_after_timers(scenario: &Scenario) -> Option<Millis> {
    let timers = scenario.program.settings.end_by_timers.as_ref()?;
    timers.too_slow()?;
    Some(round_time_after(timers.until().saturating_add(timers.longest_wait())))
}

/// The later course of a run that a written `until` ends before a poller finds a row old enough.
pub(crate) struct AfterCutOff {
    /// An end that waits for the cut-off.
    pub until: Millis,
    pub remaining: Remaining,
}

impl AfterCutOff {
    pub fn of(scenario: &Scenario, world: &World) -> Option<AfterCutOff> {
        let wait = scenario.program.settings.wait_for_cut_off?;
        if wait <= world.now() {
            return None;
        }
        let outlook = Outlook::of(&scenario.program, world)?;
        Some(AfterCutOff {
            until: round_time_after(world.now().saturating_add(wait)),
            remaining: Remaining::of(scenario, &outlook.world),
        })
    }
}

/// The findings in a later world, as sorted keys.
pub(crate) struct Remaining(Vec<(usize, bool, String)>);

impl Remaining {
    fn of(scenario: &Scenario, world: &World) -> Remaining {
        let mut keys = Vec::from_iter(judge(scenario, world).iter().map(identity));
        keys.sort_shared();
        Remaining(keys)
    }

    pub fn has(&self, finding: &Finding) -> bool {
        self.0.binary_search(&identity(finding)).is_ok()
    }
}

/// A key that identifies the same finding at two different times.
fn identity(finding: &Finding) -> (usize, bool, String) {
    let keys = finding.subject.keys.iter().map(|key| format!("{key}\0"));
    (finding.promise, is_final(finding), keys.collect())
}

/// Reports a poll that fails in each round, because such a run also counts as at rest.
pub(super) fn failures_at_rest(scenario: &Scenario, world: &World) -> Vec<Note> {
    Vec::from_iter(world.failing_poll(&scenario.program).map(Box::new).map(Note::Repeats))
}

/// Returns the reasons why a run that holds at `until` does not hold later.
pub(super) fn later_failures(scenario: &Scenario, world: &World, tolerance: &Tolerance) -> Vec<Note> {
    let Some(outlook) = Outlook::of(&scenario.program, world) else {
        return failures_at_rest(scenario, world);
    };
    let counts = |finding: &Finding| match finding.kind {
        kind if tolerance.findings.contains(&kind) => false,
        // A size limit applies only at the `until` of the text.
        FindingKind::Growth => false,
        FindingKind::DeadLettered => true,
        _ => outlook.is_calm || is_final(finding),
    };
    let mut broken = judge(scenario, &outlook.world).into_iter().find(counts);
    name_findings(scenario, &outlook.world, broken.as_mut_slice());
    let broken = broken.map(|finding| Note::BrokenLater {
        by: second_effect_at(&finding, &outlook.world).unwrap_or(outlook.changed_at),
        finding: Box::new(finding),
    });
    let repeats = outlook.repetition().map(Box::new).map(Note::Repeats);
    broken.into_iter().chain(repeats).collect()
}

/// The time from which a duplicate shows.
fn second_effect_at(finding: &Finding, world: &World) -> Option<Millis> {
    let FindingDetails::Pairing { effects, .. } = &finding.details else {
        return None;
    };
    let second = effects.get(1)?;
    let mut stamps = world.facts(second.relation).iter().map(|fact| fact.stamp);
    stamps
        .find(|stamp| Some(stamp.event) == second.made)
        .map(|stamp| stamp.at)
}
