//! The two designs of a review, each with the result of its check.

use crate::base::texts::{self, Language};
use crate::export::share::answer::whole_check;
use crate::export::share::{AnswerTask, with_only_crash};
use crate::judge::load;
use crate::judge::verdict::Verdict;
use crate::model::draft::Draft;
use crate::model::program::Scenario;
use crate::search::{CheckStage, CrashSweep, DesignResult, Doubt, KeptChecks, StagedCheck, SweptPoint};
use std::rc::Rc;

/// The design before a change, while it is checked.
#[derive(Debug)]
pub struct EarlierDesign {
    /// Without its crash, so that the review does not depend on where a marker stood.
    text: String,
    scenario: Rc<Scenario>,
    check: StagedCheck,
    events_max: u32,
}

impl EarlierDesign {
    /// `None` for a text with errors.
    pub(crate) fn new(text: &str, kept: Option<&KeptChecks>, events_max: u32) -> Option<EarlierDesign> {
        let text = with_only_crash(text, None);
        let scenario = Rc::new(load::read(&text).ok()?);
        let kept = kept.map(|kept| kept.of(&text, &scenario, &scenario.bare_faults()));
        let check = kept.filter(|check| !check.is_too_large());
        Some(EarlierDesign {
            check: check.unwrap_or_else(|| StagedCheck::new(whole_check(&text, &scenario, events_max))),
            text,
            scenario,
            events_max,
        })
    }

    /// Continues for about this much work. Returns true at the end.
    pub(crate) fn advance(&self, work: u64) -> bool {
        self.check.advance(CheckStage::Whole, work)
    }

    pub(super) fn checked(&self) -> CheckedDesign<'_> {
        let check = self.check.whole();
        CheckedDesign {
            text: &self.text,
            scenario: &self.scenario,
            points: check.sweep().map(CheckedPoints::of),
            result: Some(check.result()),
            events_max: self.events_max,
        }
    }
}

pub(super) struct CheckedDesign<'a> {
    pub text: &'a str,
    pub scenario: &'a Scenario,
    /// `None` if a crash at each crash point would take too long.
    pub points: Option<CheckedPoints>,
    pub result: Option<DesignResult>,
    pub events_max: u32,
}

pub(super) struct CheckedPoints {
    /// Each with its line.
    pub all: Vec<(SweptPoint, u32)>,
    /// Those that hold, and all.
    counts: (usize, usize),
}

impl CheckedPoints {
    fn of(sweep: &CrashSweep) -> CheckedPoints {
        CheckedPoints {
            all: sweep.points.iter().cloned().zip(sweep.lines.iter().copied()).collect(),
            counts: sweep.holding(),
        }
    }
}

impl<'a> CheckedDesign<'a> {
    pub fn of_task(task: &'a AnswerTask) -> CheckedDesign<'a> {
        CheckedDesign {
            text: &task.answer.text,
            scenario: &task.answer.scenario,
            points: task.answer.sweep.as_ref().map(CheckedPoints::of),
            result: task.result.clone(),
            events_max: task.events_max,
        }
    }

    pub fn doubts(&self) -> &[Doubt] {
        self.result.as_ref().map_or(&[], |result| &result.doubts)
    }

    fn verdict(&self) -> Verdict {
        self.result.as_ref().map_or(Verdict::Unknown, |result| result.verdict)
    }

    pub fn symbol(&self) -> char {
        let is_doubted = self.verdict().is_healthy() && !self.doubts().is_empty();
        match is_doubted || Draft::of(self.text).is_some() {
            true => '?',
            false => self.verdict().symbol(),
        }
    }

    /// "Lost", "Draft · Lost", or "Healthy (with a doubt)".
    pub fn word(&self, language: Language) -> String {
        let (word, doubts) = (self.verdict().word(language), self.doubts().len());
        match Draft::of(self.text) {
            Some(_) => format!("{} · {word}", Draft::word(language)),
            None if self.verdict().is_healthy() && doubts > 0 => {
                format!("{word} ({})", texts::design_doubts(language, &doubts))
            }
            None => word.to_owned(),
        }
    }

    /// "4 of 5 crash points hold".
    pub fn counts(&self, language: Language) -> String {
        match self.points.as_ref().map(|points| points.counts) {
            Some((holding, points)) if points > 0 => texts::crash_points_hold(language, &holding, &points),
            _ => texts::review_not_counted(language).to_owned(),
        }
    }
}
