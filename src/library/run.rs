//! One run, with its verdict and its explanations.

use super::{LANGUAGE, Simulation, write_lines};
use crate::base::fact::EventId;
use crate::base::printable;
use crate::base::sorting::SharedSort;
use crate::base::texts::instant;
use crate::engine::simulation::{self, Trace};
use crate::judge::describe;
use crate::judge::verdict::{self, Assessment, Finding, Verdict};
use crate::judge::why::Explainer;
use crate::model::program::{Fault, FindingKind};
use crate::search::{CheckLimits, CheckOptions, DesignCheck};
use std::fmt;

/// Findings, and events of each, that a run prints.
const FINDINGS_SHOWN: usize = 5;
const EVENTS_SHOWN: usize = 20;

/// A finished run. It prints its verdict, its faults, and its first findings with their causes.
#[non_exhaustive]
#[must_use]
pub struct Run {
    simulation: Simulation,
    faults: Vec<Fault>,
    trace: Trace,
    assessment: Assessment,
}

/// A breach of a promise, and its cause.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExplainedFinding {
    /// The way in which the promise is broken.
    pub kind: FindingKind,
    /// Line of the promise, from 1.
    pub line: u32,
    /// The damage: "Order 1001 is saved, but its event was never sent."
    pub message: String,
    /// The cause, in a few sentences. If the runs show none, they say so.
    pub why: String,
    /// The signs by which an operator recognises the damage.
    pub signature: String,
    /// The events that led to it, in the order of the run, as in [`Run::events`].
    pub events: Vec<String>,
}

impl Run {
    pub(super) fn of_text(simulation: &Simulation) -> Run {
        Run::with_faults(simulation, simulation.own_faults())
    }

    pub(super) fn with_faults(simulation: &Simulation, faults: Vec<Fault>) -> Run {
        let scenario = &simulation.scenario;
        let trace = simulation::run(&scenario.program, &faults, simulation.events_max);
        Run {
            assessment: verdict::assess(scenario, &faults, &trace.last, trace.ended),
            simulation: simulation.clone(),
            faults,
            trace,
        }
    }

    /// Returns the verdict. It is healthy only if something was promised, every promise holds and every fault struck. An `expect`
    /// line has no part in it.
    pub fn verdict(&self) -> Verdict {
        self.simulation.confirmed(self.assessment.verdict)
    }

    /// Returns the faults of the run, as lines of a scenario: `crash after Shop.commit.1 restart 5s`.
    pub fn faults(&self) -> Vec<String> {
        self.faults.iter().map(ToString::to_string).collect()
    }

    /// Returns the breaches, worst first. Explaining them takes further runs.
    pub fn findings(&self) -> Vec<ExplainedFinding> {
        self.first_findings(usize::MAX)
    }

    /// Returns the reason for the verdict: the cause of the worst finding, the step that absorbed the faults, or why there is no answer.
    pub fn why(&self) -> String {
        let scenario = &self.simulation.scenario;
        let explainer = Explainer::new(scenario, &self.trace);
        let explanation = match (self.verdict(), self.assessment.findings.first()) {
            (Verdict::Broken(_), Some(worst)) => explainer.why(worst),
            (Verdict::Healthy, _) => explainer.why_healthy(),
            _ if self.assessment.verdict.is_healthy() => return self.simulation.notes().join(" "),
            _ => return self.assessment.sentence(scenario, &self.faults, LANGUAGE),
        };
        explanation.conclusion(&scenario.program, LANGUAGE)
    }

    /// Returns remarks beside the verdict: faults that never struck, effects that no promise mentions, assumptions and doubts.
    pub fn notes(&self) -> Vec<String> {
        let scenario = &self.simulation.scenario;
        let mut notes = self.simulation.notes();
        let of_run = self.assessment.notes.iter();
        notes.extend(of_run.map(|note| note.sentence(scenario, &self.faults, LANGUAGE)));
        if self.assessment.verdict.is_healthy() {
            let options = CheckOptions::crashes(&self.faults);
            let design = DesignCheck::of(&self.simulation.text, scenario, options, CheckLimits::QUICK)
                .finish()
                .result();
            notes.extend(design.conditions(LANGUAGE));
            notes.extend(design.doubts.iter().map(|doubt| doubt.sentence(LANGUAGE).to_owned()));
        }
        notes.extend(self.simulation.spelling_notes(self.assessment.verdict));
        notes.extend(self.simulation.assumed_settings(self.trace.ended_at));
        notes
    }

    /// Compares the run with the `expect` line of the text: "Expected lost, came out healthy." `None` if it is met, if there is no such
    /// line, or if the faults are not those of the text.
    pub fn unmet_expectation(&self) -> Option<String> {
        let unmet = verdict::unmet_expectation(&self.simulation.scenario, &self.assessment, LANGUAGE);
        unmet.filter(|_| self.faults == self.simulation.own_faults())
    }

    /// Returns each event as its time and a sentence, like `crashpoint trace`.
    pub fn events(&self) -> impl Iterator<Item = String> {
        (0..).map_while(|id| self.event(id))
    }

    fn event(&self, id: EventId) -> Option<String> {
        let event = self.trace.events.get(id as usize)?;
        let sentence = describe::event(event, &self.trace.program, &self.faults, LANGUAGE);
        Some(format!("{}  {sentence}", instant(event.at, LANGUAGE)))
    }

    fn first_findings(&self, count: usize) -> Vec<ExplainedFinding> {
        let scenario = &self.simulation.scenario;
        let explainer = Explainer::new(scenario, &self.trace);
        let explained = |finding: &Finding| {
            let mut why = explainer.why(finding);
            why.events.sort_shared();
            ExplainedFinding {
                kind: finding.kind,
                line: finding.line,
                message: verdict::sentence(finding, scenario, LANGUAGE),
                why: why.conclusion(&scenario.program, LANGUAGE),
                signature: why.signature(finding, scenario, LANGUAGE),
                events: why.events.iter().filter_map(|id| self.event(*id)).collect(),
            }
        };
        self.assessment.findings.iter().take(count).map(explained).collect()
    }

    fn headline(&self) -> String {
        match self.verdict() == self.assessment.verdict {
            true => self
                .assessment
                .headline(&self.simulation.scenario, &self.faults, LANGUAGE),
            false => format!("{}.", self.verdict().word(LANGUAGE)),
        }
    }
}

impl fmt::Display for Run {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let headline = self.headline();
        write!(f, "{}: {}", self.simulation.id(), printable::escaped(&headline))?;
        write_lines(f, "  fault: ", &self.faults())?;
        write_lines(f, "  ", self.unmet_expectation().as_slice())?;
        for finding in self.first_findings(FINDINGS_SHOWN) {
            let breach = format!("{}, line {}: {}", finding.kind.name(), finding.line, finding.message);
            write_lines(f, "  ", &[breach])?;
            write_lines(f, "    why: ", &[finding.why])?;
            let (shown, others) = finding.events.split_at(finding.events.len().min(EVENTS_SHOWN));
            write_lines(f, "      ", shown)?;
            if !others.is_empty() {
                write!(f, "\n      … {} more", others.len())?;
            }
        }
        if self.assessment.findings.len() > FINDINGS_SHOWN {
            write!(f, "\n  … {} more", self.assessment.findings.len() - FINDINGS_SHOWN)?;
        }
        let mut notes = self.notes();
        notes.retain(|note| !headline.ends_with(note.as_str()));
        write_lines(f, "  note: ", &notes)
    }
}

debug_as_display!(Run);
