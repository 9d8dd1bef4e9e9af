//! What the trials of a design add to the verdict of its crashes.

use super::{Doubt, kept_in_sweeps};
use crate::base::limits::CHECK_EVENTS;
use crate::base::texts::{self, Language};
use crate::engine::simulation::{end_of, run};
use crate::judge::verdict::{self, Finding, Verdict};
use crate::judge::why::Explainer;
use crate::language::parse_if_valid;
use crate::model::program::Scenario;

/// The worst failure among the doubts of a design. A check puts it first.
pub(crate) fn failed_trial(doubts: &[Doubt]) -> Option<&Doubt> {
    doubts.first().filter(|doubt| doubt.failure.is_some())
}

/// The verdict of a design, given that of its crashes.
pub(crate) fn with_trials(of_crashes: Verdict, doubts: &[Doubt]) -> Verdict {
    doubts.iter().filter_map(Doubt::verdict).fold(of_crashes, Verdict::min)
}

/// The verdict of the run as written, if it breaks a promise with the crashes and pauses that a sweep leaves out.
pub(crate) fn written_failure(scenario: &Scenario, events_max: u32) -> Option<Verdict> {
    let faults = scenario.bare_faults();
    if kept_in_sweeps(&faults) == faults {
        return None;
    }
    let (world, ended) = end_of(&scenario.program, &faults, events_max);
    let verdict = verdict::assess(scenario, &faults, &world, ended).verdict;
    verdict.kind().map(Verdict::Broken)
}

/// Follows a count of crash points that hold: "but the design fails if a step is slow", or "with 2 doubts".
pub(crate) fn reservation(doubts: &[Doubt], language: Language) -> Option<String> {
    Some(match failed_trial(doubts) {
        Some(trial) => texts::count_but_fails(language, &trial.way_to_fail(language)),
        None if doubts.is_empty() => return None,
        None => texts::design_doubts(language, &doubts.len()),
    })
}

impl Doubt {
    /// "fails if a step is slow".
    pub fn way_to_fail(&self, language: Language) -> String {
        texts::design_fails_by(language, self.kind.name()).to_owned()
    }

    /// The cause of its failure, which takes further runs. `None` if no text can state its run.
    pub fn cause(&self, language: Language) -> Option<String> {
        let (failure, scenario) = (self.failure.as_ref()?, parse_if_valid(self.text.as_ref()?)?);
        let faults = scenario.bare_faults();
        let trace = run(&scenario.program, &faults, CHECK_EVENTS);
        let Some(known) = &failure.finding else {
            let notes = verdict::stop_notes(&scenario.program, &trace.last);
            return Some(notes.first()?.sentence(&scenario, &faults, language));
        };

        let findings = verdict::assess(&scenario, &faults, &trace.last, trace.ended).findings;
        let is_same = |own: &&Finding| (own.promise, own.kind) == (known.promise, known.kind);
        let explanation = Explainer::new(&scenario, &trace).why(findings.iter().find(is_same)?);
        Some(explanation.conclusion(&scenario.program, language))
    }
}
