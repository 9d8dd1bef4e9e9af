//! Seeks doubts in a small copy, if the budget for the user's text has run out. Otherwise they would vanish as a design grows.

use super::{CheckLimits, CheckState, DesignCheck};
use crate::judge::load;
use crate::judge::verdict::Verdict;
use crate::search::DoubtKind;
use crate::search::{CheckOptions, SmallCopy};
use std::rc::Rc;

/// The check of the copy, and the state in which that of the user's text has ended.
pub(super) struct CopyCheck {
    check: DesignCheck,
    final_state: CheckState,
}

impl DesignCheck {
    /// Ends the work on the user's text.
    pub(super) fn end_as(&mut self, final_state: CheckState) {
        self.copy = self
            .check_of_copy(final_state)
            .map(|check| Box::new(CopyCheck { check, final_state }));
        self.state = match self.copy {
            Some(_) => CheckState::Running,
            None => final_state,
        };
    }

    /// The state of the work on the user's text, which may have ended while the copy is still checked.
    pub(crate) fn state_without_copy(&self) -> CheckState {
        self.copy.as_ref().map_or(self.state, |copy| copy.final_state)
    }

    fn check_of_copy(&self, final_state: CheckState) -> Option<DesignCheck> {
        let doubting = self.doubting.as_ref()?;
        let is_cut = final_state != CheckState::Done || doubting.is_cut || self.lacks_phases;
        let is_open = |verdict| verdict == Verdict::NothingPromised || verdict == Verdict::Unknown && !self.is_swept;
        let may_pass = self.tally().failing.iter().all(|(verdict, _)| is_open(*verdict));
        if !is_cut || !may_pass {
            return None;
        }

        let text = SmallCopy::with_two_of_each(&self.subject.scenario).of(&doubting.text);
        if text == *doubting.text {
            return None;
        }
        let scenario = Rc::new(load::read(&text).ok()?);
        let faults = scenario.bare_faults();
        let mut options = CheckOptions::with_foreign_faults(&faults);
        options
            .tolerance
            .findings
            .clone_from(&self.subject.options.tolerance.findings);
        let limits = CheckLimits {
            work_max: self.limits.work_max.min(CheckLimits::QUICK.work_max),
            ..self.limits
        };
        Some(DesignCheck::of(&text, &scenario, options, limits))
    }

    pub(super) fn advance_copy(&mut self, work: u64) {
        let Some(copy) = self.copy.take_if(|copy| copy.check.advance(work)) else {
            return;
        };
        self.state = copy.final_state;

        // A copy can break a promise about a total, and leave another one unused. Neither says anything about the user's text.
        let may_pass = matches!(copy.check.verdict(), Verdict::Healthy | Verdict::NothingPromised);
        if let Some(doubting) = self.doubting.as_mut().filter(|_| may_pass) {
            let doubts = copy.check.doubts().into_iter();
            doubting.of_copy = Some(
                doubts
                    .filter(|doubt| !matches!(doubt.kind, DoubtKind::UnusedPromise | DoubtKind::LostInput))
                    .collect(),
            );
        }
    }
}
