//! "Predict first": a bet on the run of any scenario.

use super::design::{LessonDesign, Loaded};
use super::outcome::{LessonOutcome, OutcomeClause, RunClause};
use super::run::{LessonRun, is_decided};
use super::{Answer, Step, Task, Wording};
use crate::base::sorting::SharedSort;
use crate::base::texts;
use crate::judge::verdict::Verdict;
use crate::model::program::{EffectCount, FindingKind, Promise, PromiseKind};

/// Limit of answers in addition to "healthy".
const FINDINGS_MAX: usize = 3;

/// Makes a bet whose answers are results that the promises of the text can have.
///
/// # Errors
/// The reason why there is nothing to bet on: the text has errors, or its run has no verdict.
pub fn predict(text: &str) -> Result<Step, Wording> {
    let design = Loaded::read(text, &mut 0).map_err(|_| Wording::of(texts::exercise_unreadable))?;
    let run = LessonRun::new(&design, &design.faults(), &mut 0);
    if !is_decided(run.assessment.verdict) {
        return Err(run.headline());
    }
    let verdicts = [Verdict::Healthy]
        .into_iter()
        .chain(offered(&run).into_iter().map(Verdict::Broken));
    Ok(Step {
        id: "predict".to_owned(),
        line: 1,
        task_line: 1,
        title: Wording::of(texts::lesson_predict_title),
        text: match run.trace.faults() {
            [] => Wording::of(texts::lesson_predict_no_fault),
            faults => run.describe(faults),
        },
        task: Task::Bet(verdicts.map(answer).collect()),
        design: LessonDesign {
            line: 1,
            base: text.into(),
            ..LessonDesign::default()
        },
        ..Step::default()
    })
}

/// Returns the worst kind that the run has, plus likely kinds that it does not have, so that exactly one answer is true.
fn offered(run: &LessonRun) -> Vec<FindingKind> {
    let mut possible: Vec<_> = run.design.scenario.promises.iter().flat_map(possible_kinds).collect();
    possible.sort_shared_by_key(|(rank, _)| *rank);
    let found = run.kinds();
    let mut kinds = Vec::from_iter(found.first().copied());
    for (_, kind) in possible {
        if kinds.len() < FINDINGS_MAX && !kinds.contains(&kind) && !found.contains(&kind) {
            kinds.push(kind);
        }
    }
    // The place of an answer must not tell whether it is true.
    kinds.sort_shared_by_key(|kind| (*kind == FindingKind::Phantom, *kind));
    kinds
}

/// Returns the findings that a promise can have, each with a rank: 0 for those that the promise is mainly about.
fn possible_kinds(promise: &Promise) -> Vec<(u8, FindingKind)> {
    use FindingKind::{Blocked, Duplicate, Growth, Lost, OutOfOrder, Phantom, Stuck, WrongValue};
    match &promise.kind {
        PromiseKind::Each { count, waiting, .. } => {
            let (at_least, at_most) = (*count != EffectCount::AtMostOne, *count != EffectCount::AtLeastOne);
            let kinds = [
                (at_least, 0, Lost),
                (at_most, 0, Duplicate),
                (true, 1, Phantom),
                (at_least && !waiting.is_empty(), 2, Stuck),
            ];
            kinds
                .into_iter()
                .filter_map(|(is_possible, rank, kind)| is_possible.then_some((rank, kind)))
                .collect()
        }
        PromiseKind::InOrder { .. } => vec![(0, OutOfOrder)],
        PromiseKind::No(_) => vec![(1, Stuck), (2, Blocked)],
        PromiseKind::AtMost(..) => vec![(0, Growth)],
        PromiseKind::Value { .. } | PromiseKind::Agree { .. } => vec![(0, WrongValue)],
    }
}

fn answer(verdict: Verdict) -> Answer {
    let clause = verdict.kind().map_or(RunClause::Healthy, RunClause::Finding);
    Answer {
        label: Wording::of(|language| verdict.word(language)),
        detail: Wording::of(|language| texts::lesson_predict_detail(language, verdict.slug())),
        line: 1,
        outcome: LessonOutcome(vec![OutcomeClause::Run(clause)]),
        design: None,
    }
}
