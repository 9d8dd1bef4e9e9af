//! Assesses a run completely: broken promises, verdict, and notes.
//!
//! The rules, in this order:
//! 1. Without any promise the verdict is *nothing promised*.
//! 2. A breach wins over everything else. At a limit only breaches count that no later event can repair; in a run that only
//!    repeats itself, also those that are older than the repetition.
//! 3. A run that was stopped, at a limit or because it only repeats itself, is *unknown*. So is a run that `until` ended too early (see
//!    `later`): a finding disappears afterwards, a promise is broken afterwards, or work fails or is done again without an end.
//! 4. A fault that never struck makes it *not hit*, unless another fault struck first and left it nothing to hit (see `strikes`).
//! 5. It is *nothing promised* if the promises leave open what a fault can break: an outside party without a promise that gets a call,
//!    here or without faults; one that is only a cause and gets more calls than without faults; promises that check nothing; a
//!    `matching` that lets one effect count for two rows; a promise that holds only through an earlier version of a row (see `outdated`);
//!    or one whose select fails. That promise's findings are dropped.

use super::arrivals::name_findings;
use super::counts::{PromiseCount, counts};
use super::coverage::{gaps, outdated};
use super::later::{failures_at_rest, is_final, later_failures, outlasts, separate_work_in_progress};
use super::spanned::is_spanned;
use super::strikes::OtherRuns;
use super::{CheckContext, Evidence, Finding, Note, Tolerance, Verdict};
use crate::base::meter;
use crate::base::sorting::SharedSort;
use crate::engine::simulation::World;
use crate::engine::simulation::trace::Ended;
use crate::model::program::{Fault, FindingKind, MissingSite, Program, Relation, Scenario};

/// Events that are judged in about the time of one unit of work.
const EVENTS_PER_WORK: u32 = 2;

/// A run with its verdict and everything that explains it.
#[derive(Clone, Debug, PartialEq)]
pub struct Assessment {
    pub verdict: Verdict,
    /// The breaches, worst first.
    pub findings: Vec<Finding>,
    pub notes: Vec<Note>,
    /// Causes, effects and rows that the promises speak of, by promise.
    pub counts: Vec<PromiseCount>,
}

impl Assessment {
    /// Puts the findings into the order in which the page and a slide tell them. Among those of one kind an outside party comes first,
    /// since nobody can take back what it did.
    pub(crate) fn in_shown_order(mut self, scenario: &Scenario) -> Assessment {
        let is_outside = |finding: &Finding| {
            let effect = scenario.promises[finding.promise].relations().pop();
            matches!(effect, Some(Relation::Outside(_)))
        };
        self.findings
            .sort_shared_by_key(|finding| (finding.kind, !is_outside(finding)));
        self
    }
}

/// Assesses a run under `faults`: `world` is its last state.
pub fn assess(scenario: &Scenario, faults: &[Fault], world: &World, ended: Ended) -> Assessment {
    let runs = OtherRuns::default();
    let conclusion = conclude(scenario, faults, world, ended, &runs, &Tolerance::default());
    let mut notes = Vec::new();
    if scenario.promises.is_empty() {
        notes.push(Note::NoPromise);
    }
    if ended == Ended::Bound {
        notes.extend(stop_notes(&scenario.program, world));
    }
    notes.extend(conclusion.open);
    for (fault, _) in world.strikes().enumerate().filter(|(_, struck)| !struck) {
        notes.push(match runs.was_prevented(scenario, faults, world, fault) {
            // The fault strikes in a longer run, so it may have been prevented only by the limit of events.
            true if ended == Ended::Bound => continue,
            true => Note::NothingLeftToHit { fault },
            false => Note::NotHit {
                fault,
                missing: faults
                    .get(fault)
                    .map_or(MissingSite::NotReached, |fault| scenario.program.missing_site(fault)),
            },
        });
    }
    notes.extend(failed_selects(scenario, world));
    if matches!(conclusion.verdict, Verdict::NothingPromised | Verdict::NotHit) {
        notes.extend(outdated(scenario, world, &runs));
    }
    notes.extend(gaps(scenario, world, &runs));
    notes.retain(|note| !matches!(note, Note::Unmentioned(relation) if is_spanned(scenario, *relation)));
    // Two causes with one effect each look like duplicates if the promise cannot tell them apart.
    if conclusion.verdict == Verdict::Broken(FindingKind::Duplicate) && conclusion.findings.len() > 1 {
        notes.extend_from_slice(&runs.undisturbed(scenario).ambiguous);
        notes.dedup();
    }
    Assessment {
        verdict: conclusion.verdict,
        findings: conclusion.findings,
        notes,
        counts: counts(scenario, world).collect(),
    }
}

/// Says why a run was stopped. The most informative note comes first.
pub(crate) fn stop_notes(program: &Program, world: &World) -> Vec<Note> {
    if let Some(line) = world.stopped_statement() {
        return vec![Note::StatementStopped { line }];
    }
    let repetition = world
        .repetition()
        .filter(|repetition| repetition.is_harmful() || world.is_endless());
    let is_limit = repetition.is_none() || !world.is_endless();
    let repeats = repetition.into_iter().chain(world.busiest_line(program));
    repeats
        .map(Box::new)
        .map(Note::Repeats)
        .chain(is_limit.then_some(Note::Stopped))
        .collect()
}

/// Verdict and findings of a run, without notes.
pub(crate) struct Conclusion {
    pub verdict: Verdict,
    /// The breaches, worst first.
    pub findings: Vec<Finding>,
    /// Reasons why a later `until` may give another result.
    open: Vec<Note>,
}

/// As [`assess`], without notes. `faults` may lack those that were added during the run and struck.
pub(crate) fn conclude(
    scenario: &Scenario,
    faults: &[Fault],
    world: &World,
    ended: Ended,
    runs: &OtherRuns,
    tolerance: &Tolerance,
) -> Conclusion {
    meter::spend(u64::from(world.event_count() / EVENTS_PER_WORK));
    let repeats_since = world.repeats_since().filter(|_| ended == Ended::Bound);
    let context = CheckContext {
        is_endless: repeats_since.is_some(),
        ..CheckContext::new(scenario, world)
    };
    let (mut findings, failed) = (context.findings(), failed_selects(scenario, world));
    let is_certain =
        |finding: &Finding| is_final(finding) || repeats_since.is_some_and(|since| outlasts(finding, since));
    let has_failed = |promise: u32| {
        failed
            .iter()
            .any(|note| matches!(note, Note::FailedSelect { line, .. } if *line == promise))
    };
    findings.retain(|finding| !has_failed(finding.line) && !tolerance.findings.contains(&finding.kind));
    findings.retain(|finding| !tolerance.promises.contains(&finding.promise));
    name_findings(scenario, world, &mut findings);
    let (findings, open) = match ended {
        Ended::Rest => (findings, failures_at_rest(scenario, world)),
        Ended::Bound => (findings.into_iter().filter(is_certain).collect(), Vec::new()),
        Ended::Until if findings.is_empty() && tolerance.later_changes => (findings, Vec::new()),
        Ended::Until if findings.is_empty() && !scenario.promises.is_empty() => {
            (findings, later_failures(scenario, world, tolerance))
        }
        Ended::Until => separate_work_in_progress(scenario, world, findings),
    };
    let verdict = if scenario.promises.is_empty() {
        Verdict::NothingPromised
    } else if let Some(worst) = findings.first() {
        Verdict::Broken(worst.kind)
    } else if ended == Ended::Bound || !open.is_empty() {
        Verdict::Unknown
    } else if !tolerance.missed_faults && runs.is_missed(scenario, faults, world) {
        Verdict::NotHit
    } else if !failed.is_empty()
        || gaps(scenario, world, runs)
            .iter()
            .any(|note| note.decides(Verdict::NothingPromised))
        || !outdated(scenario, world, runs).is_empty()
    {
        Verdict::NothingPromised
    } else {
        Verdict::Healthy
    };
    Conclusion {
        verdict,
        findings,
        open,
    }
}

/// Returns a note for each promise with a select that fails. Such a promise neither holds nor is broken.
fn failed_selects(scenario: &Scenario, evidence: &dyn Evidence) -> Vec<Note> {
    let with_selects = scenario.promises.iter().filter(|promise| !promise.queries().is_empty());
    let notes = with_selects.filter_map(|promise| {
        let context = CheckContext::new(scenario, evidence);
        context.violations(promise);
        Some(Note::FailedSelect {
            line: promise.line,
            failure: context.results.failure()?,
        })
    });
    notes.collect()
}
