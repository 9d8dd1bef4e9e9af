//! An answer in slices, for a page that must not wait: first the crash points, then the first other design that holds, or a
//! repair.

use super::{Answer, HoldingDesign};
use crate::program::Scenario;
use crate::repair::{Repair, RepairSearch};
use crate::search::CrashSweep;
use crate::simulation::trace::Ended;
use crate::texts::Language;
use std::rc::Rc;

pub struct AnswerTask {
    pub answer: Answer,
    pub holding: Option<HoldingDesign>,
    /// Designs that were not tried yet; the next one is last.
    others: Vec<Rc<Scenario>>,
    /// The other design that is being tried; `None`: the answer's own.
    tried: Option<Rc<Scenario>>,
    /// `None`: done.
    sweep: Option<CrashSweep>,
    repair: Option<RepairSearch>,
    work: u64,
    events_max: u32,
    language: Language,
}

impl AnswerTask {
    /// `others` are further designs of the same problem, the best known first.
    pub fn new(answer: Answer, mut others: Vec<Rc<Scenario>>, events_max: u32, language: Language) -> AnswerTask {
        others.reverse();
        AnswerTask {
            sweep: Some(CrashSweep::new(&answer.scenario, &answer.faults(), events_max)),
            answer,
            holding: None,
            others,
            tried: None,
            repair: None,
            work: 0,
            events_max,
            language,
        }
    }

    /// The smallest change of the program that holds, if no other design does.
    pub fn repair(&self) -> Option<&Repair> {
        self.repair.as_ref()?.found()
    }

    /// Continues for about this much work. Returns true when everything is known, or not worth more work.
    pub fn advance(&mut self, work: u64) -> bool {
        let Some(mut sweep) = self.sweep.take() else {
            return self.repair.as_mut().is_none_or(|search| search.advance(work));
        };
        let is_tried = sweep.advance(work);
        self.work += work;
        if !is_tried && sweep.ended != Ended::Bound && self.work < super::answer::WORK_MAX {
            self.sweep = Some(sweep);
            return false;
        }
        let (holding, points) = sweep.holding();
        let holds = is_tried && points > 0 && holding == points;
        match self.tried.take() {
            None => {
                if holds && self.answer.assessment.verdict.is_healthy() {
                    self.others.clear();
                }
                self.answer.sweep = is_tried.then_some(sweep);
            }
            Some(design) if holds => {
                self.holding = Some(HoldingDesign::new(&design, points, self.language));
                self.others.clear();
            }
            Some(_) => {}
        }
        self.work = 0;
        self.tried = self.others.pop();
        self.sweep = self.tried.as_ref().map(|design| {
            let faults: Vec<_> = design.faults.iter().map(|line| line.fault.clone()).collect();
            CrashSweep::new(design, &faults, self.events_max)
        });
        if self.sweep.is_none() && self.holding.is_none() && self.answer.can_break() {
            self.repair = Some(RepairSearch::new(&self.answer.text, &self.answer.scenario));
        }
        false
    }
}
