//! The two designs of a review, each with the result of its check.

use crate::base::texts::{self, Language};
use crate::engine::simulation::end_of;
use crate::export::share::AnswerTask;
use crate::judge::verdict::{self, Assessment, Breach, Verdict};
use crate::model::draft::Draft;
use crate::model::program::{Fault, Point, Scenario};
use crate::search::{CrashSweep, DesignResult, Doubt, SweptPoint, failed_trial, reservation};
use std::collections::BTreeMap;
use std::rc::Rc;

pub(super) struct CheckedDesign<'a> {
    pub text: &'a str,
    pub scenario: &'a Scenario,
    /// `None` if a crash at each crash point would take too long.
    pub points: Option<CheckedPoints>,
    pub result: Option<DesignResult>,
    /// The run with all faults of the text, which the check does not try if they are two crashes or a pause.
    pub own_run: Assessment,
    pub events_max: u32,
}

pub(super) struct CheckedPoints {
    /// Each with its line.
    pub all: Vec<(SweptPoint, u32)>,
    /// All that a crash at each point breaks.
    pub breaches: BTreeMap<Point, Rc<[Breach]>>,
    /// Those that hold, and all.
    counts: (usize, usize),
    proves_little: bool,
}

impl CheckedPoints {
    pub fn of(sweep: &CrashSweep) -> CheckedPoints {
        CheckedPoints {
            all: sweep.points.iter().cloned().zip(sweep.lines.iter().copied()).collect(),
            breaches: sweep.breaches.clone(),
            counts: sweep.holding(),
            proves_little: sweep.proves_little,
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
            own_run: task.answer.assessment.clone(),
            events_max: task.events_max,
        }
    }

    pub fn doubts(&self) -> &[Doubt] {
        self.result.as_ref().map_or(&[], |result| &result.doubts)
    }

    pub fn verdict(&self) -> Verdict {
        let checked = self.result.as_ref().map_or(Verdict::Unknown, |result| result.verdict);
        match checked.kind().is_none() && self.own_run.verdict.kind().is_some() {
            true => self.own_run.verdict,
            false => checked,
        }
    }

    pub fn symbol(&self) -> char {
        let proves_little = self.points.as_ref().is_none_or(|points| points.proves_little);
        let is_doubted = self.verdict().is_healthy() && (proves_little || !self.doubts().is_empty());
        match is_doubted || Draft::of(self.text).is_some() {
            true => '?',
            false => self.verdict().symbol(),
        }
    }

    /// "Lost", or "Healthy (with a doubt)".
    pub fn word(&self, language: Language) -> String {
        let (word, doubts) = (self.verdict().word(language), self.doubts().len());
        match self.verdict().is_healthy() && doubts > 0 {
            true => format!("{word} ({})", texts::design_doubts(language, &doubts)),
            false => word.to_owned(),
        }
    }

    /// "4 of 5 crash points hold".
    pub fn counts(&self, language: Language) -> String {
        let counts = match self.points.as_ref().map(|points| points.counts) {
            Some((holding, points)) if points > 0 => texts::crash_points_hold(language, &holding, &points),
            _ => texts::review_not_counted(language).to_owned(),
        };
        match failed_trial(self.doubts()).and_then(|_| reservation(self.doubts(), language)) {
            Some(trial) => format!("{counts}, {trial}"),
            None => counts,
        }
    }
}

pub(super) fn assessed(scenario: &Scenario, faults: &[Fault], events_max: u32) -> Assessment {
    let (end, ended) = end_of(&scenario.program, faults, events_max);
    verdict::assess(scenario, faults, &end, ended)
}
