//! A run that shows the outcome of a value, as a complete text.

use super::trial::{RunConditions, TrialCrashes};
use crate::base::limits::BOUND_EVENTS;
use crate::base::texts::{self, Language};
use crate::base::translated::Translated;
use crate::engine::simulation::{Trace, run};
use crate::judge::describe;
use crate::judge::verdict::{self, Assessment, Verdict};
use crate::judge::why;
use crate::language::{self, edit, outline::Outline};
use crate::model::program::{FaultKind, Scenario};
use crate::search::{Horizon, events_with_fault};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    pub value: i64,
    pub verdict: Verdict,
    /// The scenario with the value, the crash and the phase of the timer; without an `expect` line.
    pub text: String,
    /// The number of findings of the run.
    pub(super) findings: usize,
    conditions: Translated,
    why: Translated,
}

impl Witness {
    /// `text` has the value already. Returns `None` if it is invalid.
    pub(super) fn new(text: &str, value: i64, case: &RunConditions, horizon: &Horizon) -> Option<Witness> {
        let outline = Outline::new(text);
        let mut shown = with_crashes(&case.timing.applied(&outline, horizon), &case.crashes);
        let (mut scenario, mut trace, mut assessment) = assessed(&shown, case)?;
        // A fault whose step the value has removed would turn a run that holds into "not hit".
        if trace.not_reached().next().is_some() {
            let lines: Vec<u32> = trace.not_reached().map(|index| scenario.faults[index].line).collect();
            shown = lines.iter().rev().fold(shown, |text, line| edit::remove(&text, *line));
            (scenario, trace, assessment) = assessed(&shown, case)?;
        }
        let why = assessment
            .findings
            .first()
            .map(|finding| why::why(finding, &scenario, &trace));
        let conclusion = |language| why.as_ref().map(|why| why.conclusion(&scenario.program, language));
        let crashes = || trace.faults().iter().filter(|fault| fault.kind() == FaultKind::Crash);
        let conditions = |language| {
            let crashes = crashes().map(|crash| describe::fault(crash, &scenario.program, language));
            let all: Vec<String> = crashes
                .chain(timing_clauses(&outline, case, horizon, language))
                .collect();
            all.join("; ")
        };
        Some(Witness {
            value,
            verdict: assessment.verdict,
            text: shown,
            findings: assessment.findings.len(),
            conditions: Translated::new(conditions),
            why: Translated::new(|language| conclusion(language).unwrap_or_default()),
        })
    }

    /// The crash and the timing of the run: "Claims crashes after begin; the timer of Cleaner runs 10 s earlier". May be empty.
    pub fn conditions(&self, language: Language) -> &str {
        self.conditions.get(language)
    }

    /// The explanation of its worst finding; empty without one.
    pub fn why(&self, language: Language) -> &str {
        self.why.get(language)
    }
}

fn with_crashes(text: &str, crashes: &TrialCrashes) -> String {
    let outline = Outline::new(text);
    let expectations = outline
        .declared("expect")
        .map(|block| (outline.lines(block), String::new()));
    let text = outline.spliced(expectations.collect());
    let lines = edit::fault_lines(&text);
    let replaced = lines
        .iter()
        .filter(|line| line.fault.kind() == FaultKind::Crash && *crashes != TrialCrashes::Own);
    let text = replaced.rev().fold(text, |text, line| edit::remove(&text, line.line));
    match crashes {
        TrialCrashes::One(crash) => edit::insert(&text, crash).0,
        TrialCrashes::None | TrialCrashes::Own => text,
    }
}

fn assessed(text: &str, case: &RunConditions) -> Option<(Scenario, Trace, Assessment)> {
    let scenario = language::parse(text).ok()?;
    let faults = scenario.bare_faults();
    let events_max = match case.crashes {
        TrialCrashes::One(_) => events_with_fault(BOUND_EVENTS),
        TrialCrashes::None | TrialCrashes::Own => BOUND_EVENTS,
    };
    let trace = run(&scenario.program, &faults, events_max);
    let assessment = verdict::assess(&scenario, &faults, &trace.last, trace.ended);
    Some((scenario, trace, assessment))
}

fn timing_clauses(outline: &Outline<'_>, case: &RunConditions, horizon: &Horizon, language: Language) -> Vec<String> {
    let shifts = case.timing.described(outline);
    let is_only_longer = shifts.is_empty() && case.timing.applied(outline, horizon) != outline.text;
    let longer = is_only_longer.then(|| texts::bound_longer_run(language).to_owned());
    shifts
        .iter()
        .map(|shift| shift.clause(language))
        .chain(longer)
        .collect()
}
