//! An answer in slices, for a page that must not wait: first the crash points and what the promises allow there, then the first
//! other design that holds, then the changes that can be offered.

use super::allowed::AllowedSearch;
use super::answer::whole_check;
use super::{Answer, ChangeNote, DesignNotes, HoldingDesign};
use crate::base::texts::{self, Language};
use crate::catalog::scenarios::{self, Preset};
use crate::change::edits::{Offer, OfferKind, OfferSearch};
use crate::language::parse_if_valid;
use crate::model::program::Scenario;
use crate::search::{CheckLimits, CheckStage, DesignCheck, DesignResult, KeptChecks, StagedCheck, failed_trial};
use std::rc::Rc;

pub struct AnswerTask {
    pub answer: Answer,
    pub holding: Option<HoldingDesign>,
    /// Designs that were not tried yet; the next one is last.
    others: Vec<OtherDesign>,
    /// `None`: done.
    stage: Option<AnswerStage>,
    notes: DesignNotes,
    /// Of the design itself, once it is checked.
    pub(crate) result: Option<DesignResult>,
    /// The repeats and losses that its promises allow, a sentence each.
    pub(super) allowed: Vec<String>,
    pub(super) best_offer: Option<Offer>,
    /// What the search for offers says beside them, or in their place.
    pub(super) offer_remark: Option<String>,
    kept: Option<KeptChecks>,
    pub(super) events_max: u32,
    language: Language,
}

/// A scenario with its text.
pub type OtherDesign = (Rc<str>, Rc<Scenario>);

enum AnswerStage {
    Own(StagedCheck),
    Allowed(AllowedSearch),
    Other(Rc<Scenario>, Box<DesignCheck>),
    Offers(Box<OfferSearch>),
}

impl AnswerTask {
    /// Returns the presets that a scenario names as its variants.
    pub(crate) fn variants(scenario: &Scenario) -> Vec<OtherDesign> {
        let presets = scenario.variants.iter().filter_map(|id| scenarios::find(id));
        let read = |preset: &Preset| Some((preset.text.into(), Rc::new(parse_if_valid(preset.text)?)));
        presets.filter_map(read).collect()
    }

    /// `others` are further designs of the same problem, the best known first.
    pub(crate) fn new(
        answer: Answer,
        mut others: Vec<OtherDesign>,
        kept: Option<&KeptChecks>,
        events_max: u32,
        language: Language,
    ) -> AnswerTask {
        others.reverse();
        let own = match kept.map(|kept| kept.of(&answer.text, &answer.scenario, &answer.faults())) {
            Some(check) if !check.is_too_large() => check,
            // A comment may take longer than the page.
            _ => StagedCheck::new(whole_check(&answer.text, &answer.scenario, events_max)),
        };
        AnswerTask {
            stage: Some(AnswerStage::Own(own)),
            kept: kept.cloned(),
            answer,
            holding: None,
            others,
            notes: DesignNotes::default(),
            result: None,
            allowed: Vec::new(),
            best_offer: None,
            offer_remark: None,
            events_max,
            language,
        }
    }

    /// The whole task at once. Its answer is that of [`Answer::of`].
    pub fn finished(
        text: &str,
        scenario: Scenario,
        others: Vec<OtherDesign>,
        events_max: u32,
        language: Language,
    ) -> AnswerTask {
        let task = AnswerTask::as_written(text, scenario, others, events_max, language);
        AnswerTask {
            answer: task.answer.with_some_crash(events_max),
            ..task
        }
    }

    /// The same without a crash that the text does not have.
    pub(crate) fn as_written(
        text: &str,
        scenario: Scenario,
        others: Vec<OtherDesign>,
        events_max: u32,
        language: Language,
    ) -> AnswerTask {
        let answer = Answer::judged(text.to_owned(), Rc::new(scenario), events_max);
        let mut task = AnswerTask::new(answer, others, None, events_max, language);
        while !task.advance(u64::MAX) {}
        task
    }

    /// Gives the answer its crash points while the doubts are still sought.
    pub(crate) fn take_early_sweep(&mut self) {
        if let (Some(AnswerStage::Own(check)), None) = (&self.stage, &self.answer.sweep) {
            self.answer.sweep = check.whole().to_sweep();
        }
    }

    pub fn notes(&self) -> DesignNotes {
        let allowed = ChangeNote::listed(texts::share_still_allowed(self.language), self.allowed.clone());
        let offered = ChangeNote::offered(self.offer_remark.clone(), self.best_offer.as_ref(), self.language);
        DesignNotes {
            changes: allowed.into_iter().chain(offered).collect(),
            ..self.notes.clone()
        }
    }

    /// Continues for about this much work. Returns true when everything is known, or not worth more work.
    pub fn advance(&mut self, work: u64) -> bool {
        let is_over = match &mut self.stage {
            Some(AnswerStage::Own(check)) => check.advance(CheckStage::Whole, work),
            Some(AnswerStage::Other(_, check)) => check.advance(work),
            Some(AnswerStage::Allowed(search)) => search.advance(work, &self.answer.scenario, self.language),
            Some(AnswerStage::Offers(search)) => search.advance(work),
            None => false,
        };
        match self.stage.take_if(|_| is_over) {
            Some(AnswerStage::Own(check)) => self.take_own(&check.whole()),
            Some(AnswerStage::Allowed(search)) => {
                self.allowed = search.found;
                self.begin_next();
            }
            Some(AnswerStage::Other(design, check)) => self.take_other(&design, &check),
            Some(AnswerStage::Offers(search)) => self.take_offers(&search),
            None => {}
        }
        self.stage.is_none()
    }

    fn take_own(&mut self, check: &DesignCheck) {
        let result = check.result();
        if result.verdict.is_healthy() && self.answer.assessment.verdict.is_healthy() {
            self.others.clear();
        }
        self.notes.assumptions = result.conditions_beside_doubts(self.language);
        self.result = Some(result);
        self.answer.sweep = check.to_sweep();
        self.stage = Some(AnswerStage::Allowed(AllowedSearch::new(
            &self.answer.scenario,
            self.events_max,
        )));
    }

    fn take_other(&mut self, design: &Scenario, check: &DesignCheck) {
        self.holding = HoldingDesign::checked(design, check, self.language);
        if self.holding.is_some() {
            self.notes.other_assumptions = check.result().reservations(self.language);
            self.others.clear();
        }
        self.begin_next();
    }

    fn take_offers(&mut self, search: &OfferSearch) {
        // The comment names one other design.
        let is_new = |offer: &&Offer| offer.kind != OfferKind::Sibling || self.holding.is_none();
        self.best_offer = search.offers().iter().find(is_new).cloned();
        self.offer_remark = search.remark(self.language);
    }

    fn begin_next(&mut self) {
        self.stage = match self.others.pop() {
            Some((text, design)) => {
                let other = whole_check(&text, &design, self.events_max);
                Some(AnswerStage::Other(design, Box::new(other)))
            }
            None if self.answer.can_break() => {
                let Answer { text, scenario, .. } = &self.answer;
                let has_only_trial =
                    self.answer.assessment.verdict.is_healthy() && failed_trial(self.answer.doubts()).is_some();
                let search = match &self.kept {
                    kept if has_only_trial => {
                        let kept = kept.clone().unwrap_or_else(|| KeptChecks::new(CheckLimits::QUICK));
                        OfferSearch::for_doubts(text, scenario, &kept)
                    }
                    Some(kept) => OfferSearch::sharing(text, scenario, kept),
                    None => OfferSearch::new(text, scenario),
                };
                Some(AnswerStage::Offers(Box::new(search)))
            }
            None => None,
        };
    }
}
