//! Sweeps the user's text and its edits at their whole size.

use crate::base::limits::{QUICK_CHECK_EVENTS, REPAIR_EVENTS};
use crate::change::edits::design::candidate::Candidate;
use crate::engine::simulation::{end_of, trace::Ended};
use crate::model::program::Scenario;
use crate::search::{CheckStage, CheckState, KeptChecks, SmallCopy, StagedCheck};
use std::rc::Rc;

#[derive(Clone)]
pub(crate) struct Sweeper {
    /// `None`: nobody else needs the sweeps.
    pub kept: Option<KeptChecks>,
    /// The stage that the search waits for.
    pub stage: CheckStage,
    events_max: u32,
}

impl Sweeper {
    /// Makes its own sweeps. A long run is allowed if it ends, and the search can be made in a small copy.
    pub fn private(text: &str, scenario: &Scenario) -> Sweeper {
        let ends_within = |events| end_of(&scenario.program, &[], events).1 != Ended::Bound;
        let is_large = SmallCopy::with_two_of_each(scenario).of(text) != text
            && !ends_within(REPAIR_EVENTS)
            && ends_within(QUICK_CHECK_EVENTS);
        Sweeper {
            kept: None,
            stage: CheckStage::Sweep,
            events_max: if is_large { QUICK_CHECK_EVENTS } else { REPAIR_EVENTS },
        }
    }

    /// Uses the kept checks, unless their larger limit of events would change the final offers.
    pub fn sharing(kept: &KeptChecks, stage: CheckStage, text: &str, scenario: &Rc<Scenario>) -> Sweeper {
        let check = kept.of(text, scenario, &scenario.bare_faults());
        let is_endless = check.whole().state() == CheckState::Endless;
        let events_max = match check.is_too_large() {
            // Only its first visits will ever be tried.
            true => kept.limits.events_max,
            false if is_endless || has_long_run(&check) => return Sweeper::private(text, scenario),
            false => REPAIR_EVENTS,
        };
        Sweeper {
            kept: Some(kept.clone()),
            stage,
            events_max,
        }
    }

    /// Waits for the doubts of each text, too.
    pub fn with_doubts(kept: &KeptChecks, text: &str, scenario: &Rc<Scenario>) -> Sweeper {
        let check = kept.of(text, scenario, &scenario.bare_faults());
        Sweeper {
            kept: Some(kept.clone()),
            stage: CheckStage::Whole,
            events_max: if has_long_run(&check) {
                kept.limits.events_max
            } else {
                REPAIR_EVENTS
            },
        }
    }

    pub fn up_to(&self, stage: CheckStage) -> Sweeper {
        Sweeper { stage, ..self.clone() }
    }

    pub fn original(&self, text: &str, scenario: &Rc<Scenario>) -> (Candidate, StagedCheck) {
        let original = Candidate::original_within(text, Rc::clone(scenario), self.events_max);
        let check = self.check(&original, text, scenario);
        (original, check)
    }

    /// The check of the text that *Apply* opens.
    pub fn edited(&self, candidate: &Candidate) -> Option<StagedCheck> {
        let text = candidate.run.text_with_expectation();
        Some(self.check(candidate, &text, &crate::change::edits::read(&text)?))
    }

    fn check(&self, candidate: &Candidate, text: &str, scenario: &Rc<Scenario>) -> StagedCheck {
        match &self.kept {
            Some(kept) => kept.of(text, scenario, &scenario.bare_faults()),
            None => StagedCheck::new(candidate.whole_check()),
        }
    }
}

fn has_long_run(check: &StagedCheck) -> bool {
    check.whole().partial_sweep().cost > REPAIR_EVENTS as usize
}
