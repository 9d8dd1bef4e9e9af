//! The reply to a false clause about all crash points: the crash that refutes it, or one that does less harm than was believed.

use super::decisive_event;
use crate::base::texts;
use crate::judge::describe;
use crate::judge::verdict;
use crate::lessons::observation::{Observation, SweptRun};
use crate::lessons::outcome::SweepClause;
use crate::lessons::run::LessonRun;
use crate::lessons::{Scene, Wording};
use crate::model::program::{Fault, FaultKind, FindingKind};

/// The purpose of the run that a reply shows.
#[derive(Clone, Copy)]
enum Role {
    /// The run has a failure that the clause rules out.
    Refutation,
    /// The run lacks the failure that the clause predicts.
    Example,
}

pub(super) fn reply(observation: &Observation, believed: SweepClause, spent: &mut u64) -> (Wording, Scene) {
    let Some((shown, role)) = run_to_show(observation, believed, spent) else {
        return (belief(believed), observation.run.scene(None));
    };
    let run = LessonRun::new(&observation.run.design, &shown.faults, spent);
    let kind = match role {
        Role::Refutation => believed.kind(),
        Role::Example => None,
    };

    let words = Wording::joined([belief(believed), introduction(shown, role, &run), result(&run, kind)]);
    let last_fault_event = run.trace.struck.last().copied().flatten();
    let event = decisive_event(&run, kind).or(last_fault_event);
    (words, run.scene(event))
}

fn belief(believed: SweepClause) -> Wording {
    Wording::of(|language| match believed {
        SweepClause::Holds => texts::lesson_believed_holds(language).to_owned(),
        SweepClause::Fails => texts::lesson_believed_fails(language).to_owned(),
        SweepClause::FailsAt(count) => texts::lesson_believed_count(language, &count),
        SweepClause::Never(kind) => texts::lesson_believed_never(language, &describe::finding_kind(kind, language)),
        SweepClause::Sometimes(kind) => {
            texts::lesson_believed_sometimes(language, &describe::finding_kind(kind, language))
        }
    })
}

/// Names the crash of the run that is shown.
fn introduction(shown: &SweptRun, role: Role, run: &LessonRun) -> Wording {
    let Some(crash) = shown.faults.last().filter(|fault| fault.kind() == FaultKind::Crash) else {
        return Wording::of(texts::lesson_refuted_without_crash);
    };
    Wording::of(|language| {
        let crash = describe::fault(crash, &run.trace.program, language);
        match role {
            Role::Refutation => texts::lesson_refuting_crash(language, &crash),
            Role::Example => texts::lesson_example_crash(language, &crash),
        }
    })
}

/// States the worst finding of a kind, or of any kind. Without one, states the result of the run.
fn result(run: &LessonRun, kind: Option<FindingKind>) -> Wording {
    let mut findings = run.assessment.findings.iter();
    let Some(worst) = findings.find(|finding| kind.is_none_or(|kind| finding.kind == kind)) else {
        return run.result();
    };
    Wording::of(|language| verdict::sentence(worst, &run.design.scenario, language))
}

fn run_to_show<'o>(
    observation: &'o Observation,
    believed: SweepClause,
    spent: &mut u64,
) -> Option<(&'o SweptRun, Role)> {
    if let Some(run) = refuting(observation, believed) {
        return Some((run, Role::Refutation));
    }
    let run = example(observation, believed, spent)?;
    Some((run, Role::Example))
}

/// Returns the first run with a failure beyond those that the clause allows.
fn refuting(observation: &Observation, believed: SweepClause) -> Option<&SweptRun> {
    match believed {
        SweepClause::Holds | SweepClause::Never(_) => observation.swept.iter().find(|run| run.shows(believed)),
        SweepClause::FailsAt(allowed) => {
            let mut failing = observation.crashed().iter().filter(|run| run.shows(believed));
            failing.nth(allowed)
        }
        SweepClause::Fails | SweepClause::Sometimes(_) => None,
    }
}

/// Returns a crash without the predicted failure. Prefers one with another failure, then the crash that the learner most likely meant.
fn example<'o>(observation: &'o Observation, believed: SweepClause, spent: &mut u64) -> Option<&'o SweptRun> {
    let without_crash = LessonRun::new(&observation.run.design, &observation.swept.first()?.faults, spent);
    let candidates = Vec::from_iter(observation.crashed().iter().filter(|run| !run.shows(believed)));

    if let Some(broken) = candidates.iter().find(|run| run.verdict.kind().is_some()) {
        return Some(broken);
    }
    if let Some(crash) = likely_crash(observation, &without_crash)
        && let Some(meant) = candidates.iter().find(|run| has_same_crash_point(run, &crash))
    {
        return Some(meant);
    }
    candidates.last().copied()
}

/// Returns the crash of the design, or else the one right after the first effect.
fn likely_crash(observation: &Observation, without_crash: &LessonRun) -> Option<Fault> {
    let (written, _) = observation.run.design.crashes_and_others();
    if let Some(crash) = written.into_iter().next() {
        return Some(crash);
    }

    let trace = &without_crash.trace;
    let effects = verdict::effect_events(&without_crash.design.scenario, &trace.last);
    let first_effect = effects.into_iter().flatten().next();
    let after_effect = trace.crash_points.iter().find(|point| point.after >= first_effect)?;
    Some(Fault::Crash(after_effect.point.clone(), None))
}

fn has_same_crash_point(run: &SweptRun, crash: &Fault) -> bool {
    match (run.faults.last(), crash) {
        (Some(Fault::Crash(point, _)), Fault::Crash(other, _)) => point == other,
        _ => false,
    }
}
