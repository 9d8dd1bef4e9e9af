//! The search for offers as the page shows it. It lists an offer early, and finishes its check while the user reads.
//!
//! 1. An [`OfferSearch`] runs with only the first visits of the user's text, and each offer that it settles is listed.
//!    A likely offer is even listed before its thorough check, which is most of that search.
//! 2. The user's text is swept at all crash points.
//! 3. Each listed offer is confirmed there.
//!
//! If 2 or 3 shows something that the first visits did not, 1 begins again with that knowledge. So the list ends with the offers of an
//! [`OfferSearch`] that knew all from the start.
//!
//! All this is done twice. The first round tries the textbook form of a user's own system, and then seeks one offer for the failure on
//! show, sweeping only the edits that end it. The second is for the whole design, unless the textbook form has mended that; its offers
//! join the list below.

mod offer_list;

pub(crate) use offer_list::{ListedOffer, OfferState};

use super::design::candidate::Candidate;
use super::design::swept::Swept;
use super::search::confirmation::{Confirmation, Confirmed};
use super::search::findings::SearchScope;
use super::search::sweeper::Sweeper;
use super::search::{OfferSearch, SearchHalt};
use crate::base::texts::Language;
use crate::model::program::Scenario;
use crate::search::{CheckStage, KeptChecks, StagedCheck};
use offer_list::OfferList;
use std::rc::Rc;

pub(crate) struct EarlySearch {
    text: Rc<str>,
    scenario: Rc<Scenario>,
    sweeper: Sweeper,
    scope: SearchScope,
    search: OfferSearch,
    /// True until this search has had its one try at a likely offer.
    awaits_likely_offer: bool,
    list: OfferList,
    stage: EarlyStage,
}

#[allow(clippy::large_enum_variant, reason = "a search has one")]
enum EarlyStage {
    Searching,
    /// The search pauses while a likely offer is tried at the first visits.
    TryingLikelyOffer(Confirmation),
    SweepingOriginal(Candidate, StagedCheck),
    Confirming {
        /// The position of the offer in the list.
        index: usize,
        confirmation: Confirmation,
        /// The user's text with all its crash points.
        original: Rc<Swept>,
    },
    Over,
}

impl EarlySearch {
    /// A story is mended step by step. A system of the user's own begins with its textbook form.
    pub fn new(text: &Rc<str>, scenario: &Rc<Scenario>, kept: &KeptChecks, is_own: bool) -> EarlySearch {
        let sweeper = Sweeper::sharing(kept, CheckStage::FirstVisits, text, scenario);
        let scope = if is_own {
            SearchScope::OwnSystem
        } else {
            SearchScope::ShownFailure
        };
        EarlySearch::with_sweeper(text, scenario, sweeper, scope)
    }

    /// For a design with a doubt. Only a whole check shows that it is gone, so no offer is listed early.
    pub fn for_doubts(text: &Rc<str>, scenario: &Rc<Scenario>, kept: &KeptChecks) -> EarlySearch {
        let sweeper = Sweeper::with_doubts(kept, text, scenario);
        EarlySearch::with_sweeper(text, scenario, sweeper, SearchScope::Design)
    }

    fn with_sweeper(text: &Rc<str>, scenario: &Rc<Scenario>, sweeper: Sweeper, scope: SearchScope) -> EarlySearch {
        EarlySearch {
            text: Rc::clone(text),
            scenario: Rc::clone(scenario),
            search: OfferSearch::with_sweeper(text, scenario, sweeper.clone()).within(scope),
            scope,
            awaits_likely_offer: sweeper.stage == CheckStage::FirstVisits,
            sweeper,
            list: OfferList::default(),
            stage: EarlyStage::Searching,
        }
    }

    /// The offers so far. One that fails the rest of its check leaves the list.
    pub fn offers(&self) -> Vec<ListedOffer> {
        self.list.offers()
    }

    /// "outbox + inbox", if an edited text is under examination.
    pub fn examined(&self, language: Language) -> Option<String> {
        match &self.stage {
            EarlyStage::Searching | EarlyStage::TryingLikelyOffer(_) => self.search.examined(language),
            EarlyStage::SweepingOriginal(..) => self.list.first_name(language),
            EarlyStage::Confirming { index, .. } => self.list.name(*index, language),
            EarlyStage::Over => None,
        }
    }

    pub fn remark(&self, language: Language) -> Option<String> {
        let without_offers = self
            .list
            .is_empty()
            .then(|| self.search.remark_without_offers(language));
        without_offers.flatten().or_else(|| self.search.remark(language))
    }

    /// Continues for about this much work. Returns true at the end.
    pub fn advance(&mut self, work: u64) -> bool {
        if let Some(confirmation) = self.try_likely_offer() {
            self.stage = EarlyStage::TryingLikelyOffer(confirmation);
        } else if self.advance_stage(work) {
            let ended = std::mem::replace(&mut self.stage, EarlyStage::Over);
            self.stage = self.stage_after(ended);
        }
        if matches!(self.stage, EarlyStage::Over) && self.scope != SearchScope::Design && !self.is_mended() {
            self.scope = SearchScope::Design;
            self.stage = self.search_again(self.sweeper.stage);
        }
        matches!(self.stage, EarlyStage::Over)
    }

    /// True if the textbook form is listed, and a second round could add nothing better.
    fn is_mended(&self) -> bool {
        self.search.has_mended_all() && !self.list.is_empty()
    }

    fn try_likely_offer(&mut self) -> Option<Confirmation> {
        if !self.awaits_likely_offer || !self.list.is_empty() || !matches!(self.stage, EarlyStage::Searching) {
            return None;
        }
        let likely = self.search.likely_first_offer()?;
        self.awaits_likely_offer = false;
        Confirmation::new(likely, self.search.whole()?, &self.sweeper)
    }

    /// Returns true at the end of the stage.
    fn advance_stage(&mut self, work: u64) -> bool {
        match &mut self.stage {
            EarlyStage::Searching => {
                let is_over = self.search.advance(work);
                self.list.follow(&self.search);
                is_over
            }
            EarlyStage::TryingLikelyOffer(confirmation) | EarlyStage::Confirming { confirmation, .. } => {
                confirmation.advance(work)
            }
            EarlyStage::SweepingOriginal(_, check) => check.advance(CheckStage::Sweep, work),
            EarlyStage::Over => true,
        }
    }

    fn stage_after(&mut self, ended: EarlyStage) -> EarlyStage {
        match ended {
            EarlyStage::Searching => self.after_search(),
            EarlyStage::TryingLikelyOffer(confirmation) => self.after_likely_offer(confirmation),
            EarlyStage::SweepingOriginal(original, check) => self.after_sweep(original.swept(&check.whole())),
            EarlyStage::Confirming {
                index,
                confirmation,
                original,
            } => self.after_confirmation(index, confirmation.conclude(), original),
            EarlyStage::Over => EarlyStage::Over,
        }
    }

    fn after_likely_offer(&mut self, confirmation: Confirmation) -> EarlyStage {
        let design = Rc::clone(&confirmation.found.design);
        if let Confirmed::Agrees(offer) = confirmation.conclude() {
            self.list.add_likely(offer, design);
        }
        EarlyStage::Searching
    }

    fn after_search(&mut self) -> EarlyStage {
        let is_first_round_empty =
            self.scope != SearchScope::Design && self.list.is_empty() && self.search.halt().is_none();
        match self.search.whole().cloned() {
            None => EarlyStage::Over,
            // The second round may find an offer before the user's text is swept.
            Some(_) if is_first_round_empty => EarlyStage::Over,
            Some(original) if original.is_estimate => {
                let (original, check) = self.sweeper.original(&self.text, &self.scenario);
                EarlyStage::SweepingOriginal(original, check)
            }
            Some(original) => self.compare_with_search(original),
        }
    }

    /// `None` if the user's text has too many crash points.
    fn after_sweep(&mut self, original: Option<Swept>) -> EarlyStage {
        let Some(original) = original else {
            self.list.end_as_too_large();
            return EarlyStage::Over;
        };
        self.compare_with_search(Rc::new(original))
    }

    /// The offers are confirmed if the search has seen all the failures of the original, and has come to its end.
    fn compare_with_search(&mut self, original: Rc<Swept>) -> EarlyStage {
        let has_seen_all = self.search.whole().is_some_and(|seen| seen.fails_like(&original));
        match self.search.halt() {
            _ if self.sweeper.stage != CheckStage::FirstVisits => self.confirm_next(original),
            None if has_seen_all => self.confirm_next(original),
            // The sweep of the original is kept by now, so first visits matter only for its edits.
            None | Some(SearchHalt::NoCopy) => self.search_again(CheckStage::FirstVisits),
            Some(SearchHalt::OfferFailed) => self.search_again(CheckStage::Sweep),
        }
    }

    fn search_again(&mut self, stage: CheckStage) -> EarlyStage {
        self.sweeper.stage = stage;
        self.search = OfferSearch::with_sweeper(&self.text, &self.scenario, self.sweeper.clone()).within(self.scope);
        self.awaits_likely_offer = stage == CheckStage::FirstVisits;
        self.list.follow_new_search();
        EarlyStage::Searching
    }

    fn confirm_next(&mut self, original: Rc<Swept>) -> EarlyStage {
        let Some((index, found)) = self.list.next_to_confirm(original.count) else {
            return EarlyStage::Over;
        };
        match Confirmation::new(found, &original, &self.sweeper.up_to(CheckStage::Sweep)) {
            Some(confirmation) => EarlyStage::Confirming {
                index,
                confirmation,
                original,
            },
            None => self.after_confirmation(index, Confirmed::Disagrees, original),
        }
    }

    fn after_confirmation(&mut self, index: usize, result: Confirmed, original: Rc<Swept>) -> EarlyStage {
        // The search has passed over other edits for the sake of this one.
        let has_missed_offers = matches!(result, Confirmed::Disagrees) && self.sweeper.stage == CheckStage::FirstVisits;
        self.list.conclude(index, result);
        match has_missed_offers {
            true => self.search_again(CheckStage::Sweep),
            false => self.confirm_next(original),
        }
    }
}
