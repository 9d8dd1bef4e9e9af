//! The search for offers as the page shows it: an offer is listed once it holds in the small copy and at the first visits of the user's
//! text. The whole sweeps follow. The *favourite* is listed even before its thorough check in the copy, which is most of the search.
//!
//! If the sweeps show anything else, the search begins again with what they have shown, so it ends with the offers of an [`OfferSearch`].
//! A listed offer keeps its place, also if it has failed.

use super::candidate::{Candidate, Swept};
use super::confirmation::Confirmation;
use super::offer::Offer;
use super::search::{EarlyOffer, OfferSearch, SearchHalt};
use super::sweeper::Sweeper;
use crate::analysis::search::{CheckStage, KeptChecks, StagedCheck};
use crate::base::texts::Language;
use crate::model::program::Scenario;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OfferState {
    Checking,
    Checked,
    /// The user's text has too many crash points for the rest of the check.
    TooLarge,
    Failed,
}

#[derive(Clone, Debug)]
pub(crate) struct ListedOffer {
    /// Until it is checked, its counts are estimates that no user may see.
    pub offer: Rc<Offer>,
    pub state: OfferState,
}

pub(crate) struct EarlySearch {
    text: Rc<str>,
    scenario: Rc<Scenario>,
    sweeper: Sweeper,
    search: OfferSearch,
    /// Number of its offers that are in the list.
    taken: usize,
    /// Of this search and of earlier ones.
    early: Vec<EarlyOffer>,
    /// The user's text, once all its crash points are known.
    whole: Option<Rc<Swept>>,
    favourite: Favourite,
    /// `None` at the end.
    step: Option<EarlyStep>,
    pub list: Vec<ListedOffer>,
}

enum Favourite {
    Awaited,
    /// It is the first of the list.
    Listed(Rc<Swept>),
    Decided,
}

enum EarlyStep {
    Search,
    TryFavourite(Rc<Swept>, Confirmation),
    SweepOriginal(Box<Candidate>, StagedCheck),
    /// With the index of the offer in the list.
    Confirm(usize, Confirmation),
}

impl EarlySearch {
    pub fn new(text: &Rc<str>, scenario: &Rc<Scenario>, kept: &KeptChecks) -> EarlySearch {
        let sweeper = Sweeper::sharing(kept, CheckStage::FirstVisits, text, scenario);
        EarlySearch::with_sweeper(text, scenario, sweeper)
    }

    /// For a design with a doubt. Only a whole check shows that it is gone, so no offer is listed early.
    pub fn for_doubts(text: &Rc<str>, scenario: &Rc<Scenario>, kept: &KeptChecks) -> EarlySearch {
        EarlySearch::with_sweeper(text, scenario, Sweeper::with_doubts(kept, text, scenario))
    }

    fn with_sweeper(text: &Rc<str>, scenario: &Rc<Scenario>, sweeper: Sweeper) -> EarlySearch {
        EarlySearch {
            text: Rc::clone(text),
            scenario: Rc::clone(scenario),
            search: OfferSearch::with_sweeper(text, scenario, sweeper.clone()),
            sweeper,
            taken: 0,
            early: Vec::new(),
            whole: None,
            favourite: Favourite::Awaited,
            step: Some(EarlyStep::Search),
            list: Vec::new(),
        }
    }

    /// Continues for about this much work. Returns true at the end.
    pub fn advance(&mut self, work: u64) -> bool {
        if let Some(step) = self.try_favourite() {
            self.step = Some(step);
            return false;
        }

        let is_over = match &mut self.step {
            None => true,
            Some(EarlyStep::Search) => self.advance_search(work),
            Some(EarlyStep::SweepOriginal(_, check)) => check.advance(CheckStage::Sweep, work),
            Some(EarlyStep::TryFavourite(_, confirmation) | EarlyStep::Confirm(_, confirmation)) => {
                confirmation.advance(work)
            }
        };
        if let Some(step) = self.step.take_if(|_| is_over) {
            self.step = match step {
                EarlyStep::Search => self.after_search(),
                EarlyStep::TryFavourite(design, confirmation) => {
                    self.list_favourite(design, confirmation);
                    Some(EarlyStep::Search)
                }
                EarlyStep::SweepOriginal(original, check) => self.after_sweep(original.swept(&check.whole())),
                EarlyStep::Confirm(index, confirmation) => self.after_confirmation(index, confirmation),
            };
        }
        self.step.is_none()
    }

    /// "outbox + inbox", if an edited text is under examination.
    pub fn examined(&self, language: Language) -> Option<String> {
        match self.step.as_ref()? {
            EarlyStep::Search | EarlyStep::TryFavourite(..) => self.search.examined(language),
            EarlyStep::SweepOriginal(..) => Some(self.list.first()?.offer.name(language)),
            EarlyStep::Confirm(index, _) => Some(self.list[*index].offer.name(language)),
        }
    }

    pub fn remark(&self, language: Language) -> Option<String> {
        self.search.remark(language)
    }

    fn try_favourite(&mut self) -> Option<EarlyStep> {
        let is_awaited = matches!(
            (&self.favourite, &self.step),
            (Favourite::Awaited, Some(EarlyStep::Search))
        );
        if !is_awaited || !self.list.is_empty() || self.sweeper.stage != CheckStage::FirstVisits {
            return None;
        }
        let (slot, design) = self.search.in_copy()?.favourite()?;
        self.favourite = Favourite::Decided;
        let confirmation = Confirmation::new(slot, design, self.search.whole()?, &self.sweeper)?;
        Some(EarlyStep::TryFavourite(Rc::clone(design), confirmation))
    }

    fn list_favourite(&mut self, design: Rc<Swept>, confirmation: Confirmation) {
        let Some(findings) = self.search.in_copy() else { return };
        if let Some(offer) = confirmation.confirmed(findings.favourite_offer(&design)) {
            self.list.push(ListedOffer {
                offer: Rc::new(offer),
                state: OfferState::Checking,
            });
            self.favourite = Favourite::Listed(design);
        }
    }

    fn follow_favourite(&mut self) {
        let Favourite::Listed(design) = &self.favourite else {
            return;
        };
        if self.search.is_finalist(design) {
            return;
        }
        let listed = &mut self.list[0];
        match self
            .search
            .offers()
            .iter()
            .find(|offer| offer.text == listed.offer.text)
        {
            Some(offer) => listed.offer = Rc::new(offer.clone()),
            None => listed.state = OfferState::Failed,
        }
        self.favourite = Favourite::Decided;
    }

    fn advance_search(&mut self, work: u64) -> bool {
        let is_over = self.search.advance(work);
        self.follow_favourite();
        let is_estimate = self.search.whole().is_some_and(|whole| whole.is_estimate);
        for offer in &self.search.settled_offers()[self.taken..] {
            let early = self.search.early.iter().find(|early| early.text == offer.text);
            self.early.extend(early.cloned());
            let new = ListedOffer {
                offer: Rc::new(offer.clone()),
                state: match is_estimate || early.is_some() {
                    true => OfferState::Checking,
                    false => OfferState::Checked,
                },
            };
            match self.list.iter_mut().find(|listed| listed.offer.text == offer.text) {
                Some(listed) => *listed = new,
                None => self.list.push(new),
            }
            self.taken += 1;
        }
        is_over
    }

    fn after_search(&mut self) -> Option<EarlyStep> {
        let searched = Rc::clone(self.search.whole()?);
        if searched.is_estimate {
            let (original, check) = self.sweeper.original(&self.text, &self.scenario);
            return Some(EarlyStep::SweepOriginal(Box::new(original), check));
        }
        self.go_on_with(searched)
    }

    fn after_sweep(&mut self, whole: Option<Swept>) -> Option<EarlyStep> {
        if whole.is_none() {
            for listed in self
                .list
                .iter_mut()
                .filter(|listed| listed.state == OfferState::Checking)
            {
                listed.state = OfferState::TooLarge;
            }
        }
        self.go_on_with(Rc::new(whole?))
    }

    fn go_on_with(&mut self, whole: Rc<Swept>) -> Option<EarlyStep> {
        let is_as_expected = self.search.whole()?.fails_like(&whole);
        self.whole = Some(whole);
        match self.search.halt {
            None if is_as_expected => self.confirm_next(),
            None | Some(SearchHalt::NoCopy) => Some(self.search_again(CheckStage::FirstVisits)),
            Some(SearchHalt::OfferFailed) => Some(self.search_again(CheckStage::Sweep)),
        }
    }

    /// The sweep of the user's text is kept by now, so the stage matters only for its edits.
    fn search_again(&mut self, stage: CheckStage) -> EarlyStep {
        self.sweeper.stage = stage;
        self.search = OfferSearch::with_sweeper(&self.text, &self.scenario, self.sweeper.clone());
        self.taken = 0;
        self.favourite = Favourite::Awaited;
        EarlyStep::Search
    }

    fn confirm_next(&mut self) -> Option<EarlyStep> {
        let whole = self.whole.as_ref()?;
        let index = self
            .list
            .iter()
            .position(|listed| listed.state == OfferState::Checking)?;
        let listed = &mut self.list[index];
        Rc::make_mut(&mut listed.offer).before = whole.count;

        let Some(early) = self.early.iter().rfind(|early| early.text == listed.offer.text) else {
            // A sibling lacked only that count. Any other is a favourite that the search has not offered.
            listed.state = match listed.offer.sibling {
                Some(_) => OfferState::Checked,
                None => OfferState::Failed,
            };
            return self.confirm_next();
        };
        match Confirmation::new(early.slot, &early.design, whole, &self.sweeper.up_to(CheckStage::Sweep)) {
            Some(confirmation) => Some(EarlyStep::Confirm(index, confirmation)),
            None => self.after_failure(index),
        }
    }

    fn after_confirmation(&mut self, index: usize, confirmation: Confirmation) -> Option<EarlyStep> {
        let listed = &mut self.list[index];
        if confirmation.is_too_large() {
            listed.state = OfferState::TooLarge;
        } else if let Some(offer) = confirmation.confirmed(Offer::clone(&listed.offer)) {
            (listed.offer, listed.state) = (Rc::new(offer), OfferState::Checked);
        } else {
            return self.after_failure(index);
        }
        self.confirm_next()
    }

    /// The search has passed over other edits for the sake of this one.
    fn after_failure(&mut self, index: usize) -> Option<EarlyStep> {
        self.list[index].state = OfferState::Failed;
        match self.sweeper.stage {
            CheckStage::FirstVisits => Some(self.search_again(CheckStage::Sweep)),
            _ => self.confirm_next(),
        }
    }
}
