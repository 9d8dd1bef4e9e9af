//! Makes a written scenario readable, and finds out what a crash does to it.

use crate::base::limits::IMPORT_EVENTS;
use crate::base::sorting::SharedSort;
use crate::engine::simulation::end_of;
use crate::judge::verdict::Verdict;
use crate::language::{self, Diagnostic, FixAction, Problem};
use crate::model::program::{Fault, Point, RESTART_DEFAULT, Scenario};
use crate::search::{CheckLimits, CheckOptions, CrashSweep, DesignCheck, Doubt};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Result of a crash at each crash point of a scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct ImportOutcome {
    pub verdict: Verdict,
    pub holding: usize,
    pub crash_points: usize,
    /// A crash that gives this verdict.
    pub crash: Option<Point>,
    /// All verdicts of the crash points, worst first.
    pub(super) verdicts: Vec<Verdict>,
    pub(super) fails_without_crash: bool,
    /// Crash points that the limit of work left out; `crash_points` does not count them.
    pub(crate) untried: usize,
    /// Only of the scenario that an import gives, not of those of other answers.
    pub(crate) doubts: Vec<Doubt>,
}

/// Tries a crash at every crash point, and adds the one that shows the verdict.
pub(super) fn judged(text: String, scenario: Scenario) -> (String, ImportOutcome) {
    let limits = CheckLimits {
        work_max: WORK_MAX / weight(&scenario) as u64,
        ..CheckLimits::events(IMPORT_EVENTS)
    };
    let scenario = Rc::new(scenario);
    let check = DesignCheck::of(&text, &scenario, CheckOptions::crashes(&[]), limits).finish();
    let mut outcome = ImportOutcome::of(&check);
    if outcome.verdict == Verdict::Healthy {
        outcome.crash = most_telling(&scenario, check.partial_sweep()).or(outcome.crash);
    }
    let Some(point) = &outcome.crash else {
        return (text, outcome);
    };
    let fault = Fault::Crash(point.clone(), Some(RESTART_DEFAULT));
    (
        text.replacen("\n\npromise", &format!("\n\n{fault}\n\npromise"), 1),
        outcome,
    )
}

/// Returns the crash after which a design has the most to make up for. At the first crash point nothing would happen at all.
fn most_telling(scenario: &Scenario, sweep: &CrashSweep) -> Option<Point> {
    let tried = sweep.points.iter().take(EVENTS_OF_ANSWERS_MAX / sweep.cost.max(1));
    let events = |point: &&Point| {
        let crash = Fault::Crash((*point).clone(), Some(RESTART_DEFAULT));
        Reverse(end_of(&scenario.program, &[crash], IMPORT_EVENTS).0.event_count())
    };
    tried.map(|swept| &swept.point).min_by_key(events).cloned()
}

/// Makes a scenario readable. Returns its outcome, too, if trying all crashes takes no more than the events that are left.
pub(super) fn outcome_within(text: String, events: &mut usize) -> (String, Option<ImportOutcome>) {
    let (text, scenario) = readable(text).unwrap_or_else(|_| empty());
    let limits = CheckLimits {
        sweep_events_max: *events / weight(&scenario),
        ..CheckLimits::events(IMPORT_EVENTS)
    };
    let check = DesignCheck::new(&Rc::new(scenario), &[], limits).finish();
    let sweep = check.partial_sweep();
    *events = events.saturating_sub(sweep.points.len().saturating_mul(sweep.cost));
    (text, check.sweep().map(|_| ImportOutcome::of(&check)))
}

/// Cost of judging a run, compared with a usual diagram: each effect has a promise, and each promise may read all effects.
fn weight(scenario: &Scenario) -> usize {
    (scenario.promises.len() / 10).pow(2).max(1)
}

impl ImportOutcome {
    fn of(check: &DesignCheck) -> ImportOutcome {
        let (verdict, sweep) = (check.verdict(), check.partial_sweep());
        let shown = sweep.points.iter().find(|swept| swept.verdict == Some(verdict));
        let (holding, tried) = sweep.holding();
        let mut verdicts: Vec<Verdict> = sweep.points.iter().filter_map(|swept| swept.verdict).collect();
        verdicts.sort_shared();
        verdicts.dedup();
        ImportOutcome {
            verdict,
            holding,
            crash_points: tried,
            untried: sweep.points.len() - tried,
            fails_without_crash: matches!(sweep.without, Verdict::Broken(_) | Verdict::Unknown),
            crash: shown.or(sweep.points.first()).map(|swept| swept.point.clone()),
            verdicts,
            doubts: check.doubts(),
        }
    }
}

/// Work of trying the crashes of one scenario, in the units of a search.
const WORK_MAX: u64 = crate::base::limits::IMPORT_WORK;

/// Events for the outcomes of all other answers.
pub(super) const EVENTS_OF_ANSWERS_MAX: usize = crate::base::limits::IMPORT_ANSWERS_EVENTS;

/// Errors that are corrected one by one. Each correction reads the whole text several times.
const CORRECTIONS_MAX: usize = 20;

/// Rounds in which all lines with an error become comments. Such a line can take a name away from others.
const OMISSION_ROUNDS: usize = 10;

/// A text that has errors, whatever is left out of it.
pub(super) struct UnreadableText {
    pub text: String,
    pub error: Diagnostic,
}

/// Reads a written scenario. A line that the language does not accept is corrected, or becomes a comment.
pub(super) fn readable(written: String) -> Result<(String, Scenario), Box<UnreadableText>> {
    let mut text = written.clone();
    let mut corrections = 0;
    let mut omissions = 0;
    loop {
        let errors = match language::parse(&text) {
            Ok(scenario) => return Ok((text, scenario)),
            Err(errors) => errors,
        };
        let error = errors[0].clone();
        if omissions == OMISSION_ROUNDS || matches!(error.problem, Problem::TooLarge { .. }) {
            return Err(Box::new(UnreadableText { text: written, error }));
        }
        if corrections + errors.len() > CORRECTIONS_MAX {
            omissions += 1;
            let lines = BTreeSet::from_iter(language::errors_of(&text).iter().map(|error| error.line));
            text = commented(&text, &lines);
            continue;
        }
        corrections += 1;
        text = match &error.fix {
            Some(fix) if !matches!(fix.action, FixAction::Remove(_)) => fix.apply(&text),
            _ => commented(&text, &BTreeSet::from([error.line])),
        };
    }
}

/// Stands for a text that cannot be read.
pub(super) fn empty() -> (String, Scenario) {
    let text = "scenario diagram\n";
    let scenario = language::parse_if_valid(text).unwrap_or_else(|| unreachable!("an empty scenario is valid"));
    (text.to_owned(), scenario)
}

fn commented(text: &str, numbers: &BTreeSet<u32>) -> String {
    let lines = text
        .lines()
        .zip(1..)
        .map(|(line, number)| match numbers.contains(&number) {
            true => format!("-- {line}\n"),
            false => format!("{line}\n"),
        });
    lines.collect()
}
