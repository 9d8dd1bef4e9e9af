//! The reply to a false clause about all crash points: the crash that refutes it, or one that does less harm than was believed.

use super::decisive_event;
use crate::analysis::describe;
use crate::analysis::lessons::observation::{Observation, SweptRun};
use crate::analysis::lessons::outcome::SweepClause;
use crate::analysis::lessons::run::LessonRun;
use crate::analysis::lessons::{Scene, Wording};
use crate::analysis::verdict;
use crate::base::texts;
use crate::model::program::{Fault, FaultKind};

pub(super) fn reply(observation: &Observation, believed: SweepClause, spent: &mut u64) -> (Wording, Scene) {
    let refuting = refuting(observation, believed);
    let Some(shown) = refuting.or_else(|| example(observation, believed, spent)) else {
        return (belief(believed), observation.run.scene(None));
    };
    let run = LessonRun::new(&observation.run.design, &shown.faults, spent);
    let kind = believed.kind().filter(|_| refuting.is_some());
    let mut findings = run.assessment.findings.clone();
    findings.retain(|finding| kind.is_none_or(|kind| finding.kind == kind));
    let result = match findings.first() {
        Some(worst) => Wording::of(|language| verdict::sentence(worst, &run.design.scenario, language)),
        None => run.result(),
    };
    let crash = shown.faults.last().filter(|fault| fault.kind() == FaultKind::Crash);
    let lead = Wording::of(
        |language| match crash.map(|crash| describe::fault(crash, &run.trace.program, language)) {
            None => texts::lesson_refuted_without_crash(language).to_owned(),
            Some(crash) if refuting.is_some() => texts::lesson_refuting_crash(language, &crash),
            Some(crash) => texts::lesson_example_crash(language, &crash),
        },
    );
    let event = decisive_event(&run, kind).or_else(|| *run.trace.struck.last()?);
    (Wording::joined([belief(believed), lead, result]), run.scene(event))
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

/// Returns the first run with a failure beyond those that the clause allows.
fn refuting(observation: &Observation, believed: SweepClause) -> Option<&SweptRun> {
    let shows = |run: &&SweptRun| run.shows(believed);
    match believed {
        SweepClause::Holds | SweepClause::Never(_) => observation.swept.iter().find(shows),
        SweepClause::FailsAt(count) => observation.crashed().iter().filter(shows).nth(count),
        SweepClause::Fails | SweepClause::Sometimes(_) => None,
    }
}

/// Returns a crash without the predicted failure. Prefers one with another failure, then the crash that the learner most likely meant: that
/// of the design, or the one right after the first effect.
fn example<'o>(observation: &'o Observation, believed: SweepClause, spent: &mut u64) -> Option<&'o SweptRun> {
    let without = LessonRun::new(&observation.run.design, &observation.swept.first()?.faults, spent);
    let effects = verdict::effect_events(&without.design.scenario, &without.trace.last);
    let effect = effects.into_iter().flatten().next();
    let suspect = without.trace.crash_points.iter().find(|point| point.after >= effect);
    let written = observation.run.design.crashes_and_others().0.into_iter().next();
    let suspect = written.or_else(|| Some(Fault::Crash(suspect?.point.clone(), None)));
    let is_suspect = |run: &&SweptRun| matches!((run.faults.last(), &suspect), (Some(Fault::Crash(point, _)), Some(Fault::Crash(other, _))) if point == other);
    let others = || observation.crashed().iter().filter(|run| !run.shows(believed));
    let broken = others().find(|run| run.verdict.kind().is_some());
    broken
        .or_else(|| others().find(is_suspect))
        .or_else(|| others().next_back())
}
