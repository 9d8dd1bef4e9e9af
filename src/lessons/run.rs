//! One judged run of a design.

use super::design::Loaded;
use super::outcome::{LessonOutcome, OutcomeClause, RunClause};
use super::{Scene, Wording};
use crate::base::fact::EventId;
use crate::base::limits::LESSON_EVENTS;
use crate::base::texts;
use crate::engine::simulation::{self, Trace};
use crate::judge::describe;
use crate::judge::verdict::{self, Assessment, Note, PromiseCount, Verdict};
use crate::model::program::{Fault, FindingKind};

pub(super) struct LessonRun {
    pub design: Loaded,
    pub trace: Trace,
    pub assessment: Assessment,
}

/// Returns true for a verdict that says whether the promises hold.
pub(super) fn is_decided(verdict: Verdict) -> bool {
    matches!(verdict, Verdict::Healthy | Verdict::Broken(_))
}

impl LessonRun {
    /// Runs a design with these faults in place of its own.
    pub fn new(design: &Loaded, faults: &[Fault], spent: &mut u64) -> LessonRun {
        let trace = simulation::run(&design.scenario.program, faults, LESSON_EVENTS);
        // An event costs about 10, and the verdict runs the scenario again.
        *spent += 20 * trace.cost() as u64;
        LessonRun {
            assessment: verdict::assess(&design.scenario, faults, &trace.last, trace.ended),
            design: design.clone(),
            trace,
        }
    }

    /// Returns `None` if the run has no verdict.
    pub fn is_true(&self, clause: RunClause) -> Option<bool> {
        let verdict = self.assessment.verdict;
        is_decided(verdict).then(|| match clause {
            RunClause::Healthy => verdict.is_healthy(),
            RunClause::Broken => !verdict.is_healthy(),
            RunClause::Finding(kind) => self.kinds().contains(&kind),
            RunClause::Effects(count) => self.effects().is_some_and(|(effects, _)| effects == count),
        })
    }

    /// Returns true if this run alone shows the outcome.
    pub fn meets(&self, outcome: &LessonOutcome) -> bool {
        let mut clauses = outcome.0.iter();
        clauses.all(|clause| matches!(clause, OutcomeClause::Run(clause) if self.is_true(*clause) == Some(true)))
    }

    /// Returns the kinds of its findings, worst first.
    pub fn kinds(&self) -> Vec<FindingKind> {
        let mut kinds: Vec<_> = self.assessment.findings.iter().map(|finding| finding.kind).collect();
        kinds.dedup();
        kinds
    }

    /// Returns the number of effects of the first promise that has some, also in words: "2 parcels".
    pub fn effects(&self) -> Option<(usize, Wording)> {
        self.assessment.counts.iter().find_map(|count| match *count {
            PromiseCount::Each {
                cause, effects, effect, ..
            } => {
                let words =
                    |language| verdict::number_of_effects(&self.trace.program, effects, [cause, effect], language);
                Some((effects, Wording::of(words)))
            }
            _ => None,
        })
    }

    /// "Lost. Order 1003 is saved, but its event was never sent."
    pub fn headline(&self) -> Wording {
        let Assessment { verdict, findings, .. } = &self.assessment;
        Wording::of(|language| match is_decided(*verdict) {
            true => verdict::headline(findings, &self.design.scenario, language),
            false => no_verdict(*verdict, language),
        })
    }

    /// The headline for a reply. It has no verdict word: "Healthy" after a wrong attempt reads as praise.
    pub fn result(&self) -> Wording {
        let Assessment { verdict, findings, .. } = &self.assessment;
        Wording::of(|language| match findings.first() {
            _ if !is_decided(*verdict) => no_verdict(*verdict, language),
            Some(worst) => verdict::sentence(worst, &self.design.scenario, language),
            None => verdict::healthy(&self.design.scenario, language),
        })
    }

    /// Returns the index of the first fault that never struck, and a sentence about it.
    pub fn missed_fault(&self) -> Option<(usize, Wording)> {
        self.assessment.notes.iter().find_map(|note| match note {
            Note::NotHit { fault: index, missing } => {
                let (fault, program) = (self.trace.faults().get(*index)?, &self.trace.program);
                let sentence = |language| format!("{}.", describe::missing_fault(fault, missing, program, language));
                Some((*index, Wording::of(sentence)))
            }
            _ => None,
        })
    }

    /// "Relay crashes after mark."; empty without faults.
    pub fn describe(&self, faults: &[Fault]) -> Wording {
        let sentence =
            |fault| Wording::of(|language| format!("{}.", describe::fault(fault, &self.trace.program, language)));
        Wording::joined(faults.iter().map(sentence))
    }

    pub fn scene(&self, event: Option<EventId>) -> Scene {
        let text = self.design.text_with(self.trace.faults());
        Scene { text, event }
    }
}

pub(super) fn no_verdict(verdict: Verdict, language: texts::Language) -> String {
    texts::lesson_no_verdict(language, verdict.slug()).to_owned()
}
