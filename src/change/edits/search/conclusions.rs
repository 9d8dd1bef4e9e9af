//! The way in which the search goes on after each of its steps.

use super::{CheckSubject, OfferSearch, SearchHalt, SearchStep};
use crate::change::edits::design::candidate::Candidate;
use crate::change::edits::design::doubted_places::DoubtedPlaces;
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::Offer;
use crate::change::edits::rules::shortlist::Shortlisted;
use crate::change::edits::search::confirmation::{Confirmation, Confirmed, CopyOffer};
use crate::change::edits::search::copies::Copies;
use crate::change::edits::search::examination::{OfferExamination, StageResult};
use crate::change::edits::search::findings::Findings;
use crate::search::{CheckStage, CheckState, DesignCheck, PointCount, StagedCheck};
use std::rc::Rc;

impl OfferSearch {
    /// Checks the next copy. After the last one the search goes on in the user's text.
    fn try_larger_copy(&mut self) {
        let Some(copies) = &mut self.copies else { return };
        if let Some(copy) = copies.next_copy() {
            let check = copy.check_with_doubts().unwrap_or_else(|| copy.check());
            self.stage = Some(SearchStep::Check(CheckSubject::Copy(copy), check));
        } else if copies.whole.is_estimate {
            self.halt = Some(SearchHalt::NoCopy);
        } else if let Some(whole) = copies.last_resort() {
            self.search_in(whole);
        } else {
            self.is_cut = true;
        }
    }

    /// Begins the search anew. The offers of a smaller copy stay, since they are confirmed.
    fn search_in(&mut self, original: Rc<Swept>) {
        let mut findings = Findings::new(original, self.scope);
        if let Some(earlier) = self.findings.take() {
            findings.offers = earlier.offers;
            findings.settled = earlier.settled;
            findings.party_of_choice = earlier.party_of_choice;
        }
        self.findings = Some(findings);
        self.work = 0;
    }

    pub(super) fn conclude(&mut self, stage: SearchStep) {
        match stage {
            SearchStep::Original(original, check) => self.conclude_original(original, check),
            SearchStep::Check(subject, check) => self.conclude_check(subject, &check),
            SearchStep::Examination(shortlisted, examination) => self.conclude_examination(shortlisted, examination),
            SearchStep::Confirmation(confirmation) => self.conclude_confirmation(confirmation),
        }
    }

    fn conclude_original(&mut self, mut original: Candidate, check: StagedCheck) {
        let mut doubted = DoubtedPlaces::default();
        if self.sweeper.stage == CheckStage::Whole && original.run.failure().is_none() {
            doubted = DoubtedPlaces::of(&check.whole().doubts());
            original.doubts_of_original.clone_from(&doubted);
        }

        // Without a sweep, the first visits tell how the text fails, and its small copy which doubts it has.
        if check.is_too_large() {
            self.sweeper.stage = CheckStage::FirstVisits;
        }
        let check = check.at(self.sweeper.stage);
        let whole = original.swept(&check).map(|whole| Swept { doubted, ..whole });
        self.copies = whole.map(|whole| Copies::new(whole, &check));
        self.is_cut = self.copies.is_none();
        self.try_larger_copy();
    }

    fn conclude_check(&mut self, subject: CheckSubject, check: &DesignCheck) {
        self.is_cut |= check.state() == CheckState::TooLarge;
        match (subject, &mut self.findings) {
            (CheckSubject::Copy(copy), _) => self.conclude_copy(copy, check),
            (CheckSubject::Baseline, Some(findings)) => findings.set_baseline(check),
            (CheckSubject::Proposal(candidate), Some(findings)) => findings.add(candidate, check),
            (CheckSubject::Recount(slot, candidate), Some(findings)) => findings.add_recounted(slot, candidate, check),
            (_, None) => {}
        }
    }

    fn conclude_copy(&mut self, copy: Candidate, check: &DesignCheck) {
        let Some(copies) = &self.copies else { return };
        match copy.swept(check) {
            Some(copy) if copies.stands_in(&copy) => self.search_in(Rc::new(copy)),
            _ => self.try_larger_copy(),
        }
    }

    fn conclude_examination(&mut self, shortlisted: Shortlisted, examination: OfferExamination) {
        self.is_cut |= examination.is_cut();

        // Nobody else needs the check of a copy.
        let kept = match self.in_copy() {
            Some(_) => None,
            None => self.sweeper.kept.as_ref(),
        };
        let Some(findings) = &mut self.findings else { return };
        match examination.conclude(&shortlisted, findings, kept) {
            StageResult::Next(next) => self.stage = Some(SearchStep::Examination(shortlisted, next)),
            StageResult::Passed(offer) => self.confirm(shortlisted, offer),
            StageResult::Failed => {}
        }
    }

    /// Accepts an offer, after its confirmation if it is from a copy.
    fn confirm(&mut self, shortlisted: Shortlisted, mut offer: Offer) {
        let is_from_copy = self.in_copy().is_some();
        let Some(copies) = &self.copies else { return };
        let Some(findings) = &mut self.findings else { return };
        match shortlisted {
            Shortlisted::Edited(slot, design) if is_from_copy => {
                self.begin_confirmation(CopyOffer { offer, slot, design })
            }
            _ => {
                offer.before = match copies.whole.is_estimate {
                    true => PointCount::default(),
                    false => copies.whole.count,
                };
                findings.accept(&shortlisted, offer);
            }
        }
    }

    fn begin_confirmation(&mut self, found: CopyOffer) {
        match self
            .whole()
            .and_then(|whole| Confirmation::new(found, whole, &self.sweeper))
        {
            Some(confirmation) => self.stage = Some(SearchStep::Confirmation(confirmation)),
            None => self.try_larger_copy(),
        }
    }

    fn conclude_confirmation(&mut self, confirmation: Confirmation) {
        let found = confirmation.found.clone();
        match (confirmation.conclude(), self.sweeper.stage) {
            (Confirmed::TooLarge(_), CheckStage::Sweep) => {
                self.sweeper.stage = CheckStage::FirstVisits;
                self.begin_confirmation(found);
            }
            (Confirmed::Agrees(offer) | Confirmed::TooLarge(offer), _) => {
                self.accept_confirmed(CopyOffer { offer, ..found })
            }
            (Confirmed::Disagrees, CheckStage::FirstVisits) => self.halt = Some(SearchHalt::OfferFailed),
            (Confirmed::Disagrees, _) => self.try_larger_copy(),
        }
    }

    fn accept_confirmed(&mut self, found: CopyOffer) {
        if !found.offer.is_checked() {
            self.unchecked.push(found.clone());
        }
        if let Some(findings) = &mut self.findings {
            findings.accept(&Shortlisted::Edited(found.slot, found.design), found.offer);
        }
    }
}
