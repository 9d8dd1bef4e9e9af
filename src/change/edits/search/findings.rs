//! The results of a search so far: the designs that were tried, and the offers among them.

mod offering;

use super::exploration::{Exploration, is_within_reach};
use super::textbook_form;
use crate::base::sorting::SharedSort;
use crate::base::value::Name;
use crate::change::edits::design::candidate::{Candidate, Proposal};
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::{Offer, OfferKind};
use crate::change::edits::rules::choices;
use crate::change::edits::rules::judgement::{self, Baseline};
use crate::change::edits::rules::progress::answers_shown_failure;
use crate::change::edits::rules::rank::{ListFacts, OfferRank, rank};
use crate::change::edits::rules::shortlist::{self, OfferSlot, Shortlisted};
use crate::change::edits::rules::vetoes;
use crate::change::edits::table::{EditTrait, Weaker};
use crate::judge::describe::reaches_people;
use crate::model::program::FindingKind::{Duplicate, OutOfOrder, WrongValue};
use crate::search::{CheckState, DesignCheck};
use std::rc::Rc;

/// The failures that a search is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SearchScope {
    /// Only edits of one service that end the failure on show are swept, and the first offer ends the search.
    ShownFailure,
    /// The textbook form, and then the failure on show.
    OwnSystem,
    Design,
}

pub(crate) struct Findings {
    /// As in [`SearchScope::ShownFailure`]. A search of the whole design gets here when the textbook form has mended that.
    is_for_shown_failure: bool,
    pub original: Rc<Swept>,
    /// `None` until the first thorough check needs it.
    pub baseline: Option<Baseline>,
    /// `None` after the exploration has ended.
    pub exploration: Option<Exploration>,
    tried: Vec<Rc<Swept>>,
    /// The names of all edits that were tried, also in texts that were dropped at once.
    pub tried_edits: Vec<&'static str>,
    /// Designs that wait for the thorough check, in order.
    pub shortlist: Vec<Shortlisted>,
    pub offers: Vec<Offer>,
    /// The first offers, which keep their places whatever the search still finds.
    pub settled: usize,
    pub party_of_choice: Option<Name>,
    /// The textbook form is offered, and leaves nothing that another edit could mend.
    pub is_mended: bool,
}

impl Findings {
    pub fn new(original: Rc<Swept>, scope: SearchScope) -> Findings {
        let kinds = original.kinds_to_cure();
        let mut exploration = match scope {
            SearchScope::ShownFailure | SearchScope::OwnSystem => Exploration::by_service(),
            SearchScope::Design => Exploration::default(),
        };
        if scope != SearchScope::ShownFailure
            && !kinds.is_empty()
            && let Some(textbook_form) = textbook_form::of(&original.candidate)
        {
            // The search for the failure on show finds a single edit by itself, unless that failure has no cure.
            let is_no_step = textbook_form.edits.len() > 1 || choices::promise_without_cure(&original).is_some();
            let is_first = scope == SearchScope::OwnSystem && is_no_step && !original.fails_without_crash();
            exploration.begin_with(textbook_form, is_first);
        }
        Findings {
            is_for_shown_failure: scope != SearchScope::Design,
            original,
            baseline: None,
            exploration: (!kinds.is_empty()).then_some(exploration),
            tried: Vec::new(),
            tried_edits: Vec::new(),
            shortlist: Vec::new(),
            offers: Vec::new(),
            settled: 0,
            party_of_choice: None,
            is_mended: false,
        }
    }

    /// True if nothing is left to try.
    pub fn is_complete(&self) -> bool {
        self.exploration.is_none() && self.shortlist.is_empty()
    }

    /// False for an edited text that needs no sweep, since it is outside the scope.
    pub fn is_in_scope(&self, edited: &Candidate) -> bool {
        let original = &self.original.candidate;
        let answers = || original.run.failure().is_some() && answers_shown_failure(original, edited);
        !self.is_for_shown_failure || edited.proposal.is_textbook_form || answers()
    }

    pub fn note_tried_edits(&mut self, proposal: &Proposal) {
        for name in proposal.names() {
            if !self.tried_edits.contains(&name) {
                self.tried_edits.push(name);
            }
        }
    }

    /// A check that was cut ends the search, since no design can be judged without it.
    pub fn set_baseline(&mut self, check: &DesignCheck) {
        if check.state() == CheckState::TooLarge {
            self.exploration = None;
            self.shortlist.clear();
            return;
        }
        self.baseline = Some(Baseline::of(&self.original, check));
    }

    /// Puts a design at the head of the shortlist, if its exact count still qualifies it.
    pub fn add_recounted(&mut self, slot: OfferSlot, candidate: Candidate, check: &DesignCheck) {
        let Some(design) = candidate.swept(check) else { return };
        if slot.takes(&self.original, &design) {
            self.shortlist.insert(0, Shortlisted::Edited(slot, Rc::new(design)));
        }
    }

    /// Records the result of a proposal. An `InternalRepair` ends the exploration, so a candidate for it is shortlisted at once.
    pub fn add(&mut self, candidate: Candidate, check: &DesignCheck) {
        if check.state() == CheckState::Endless {
            return;
        }
        let (Some(design), Some(exploration)) = (candidate.swept(check).map(Rc::new), &mut self.exploration) else {
            return;
        };
        if design.proposal().is_textbook_form {
            let slot = shortlist::slot_of_textbook_form(&self.original, &design);
            self.shortlist
                .extend(slot.map(|slot| Shortlisted::Edited(slot, design)));
            return;
        }
        let is_plain = design.proposal().setting.is_none() && !design.candidate.holds_locks_longer();
        if design.holds()
            && design.proposal().is_internal()
            && is_plain
            && !shortlist::only_hides(&self.original, design.proposal(), &self.tried)
        {
            self.shortlist
                .push(Shortlisted::Edited(OfferSlot::InternalRepair, Rc::clone(&design)));
        }
        if !self.is_for_shown_failure || !shortlist::is_plain_cure(&self.original, &design) {
            exploration.continue_from(&self.original, &design, &self.tried);
        }
        if let Some(party) = choices::party_to_get_key(&design) {
            exploration.complete_choice(&self.original, &design, party);
        }
        self.tried.push(design);
    }

    /// Lets the search go on with the edits of one service. Returns false if it has done so before, or if an edited design holds.
    pub fn narrow_exploration(&mut self) -> bool {
        let Some(exploration) = self.exploration.as_mut().filter(|exploration| !exploration.is_narrowed) else {
            return false;
        };
        if self.tried.iter().any(|design| design.holds()) {
            return false;
        }
        exploration.narrow(&self.original, &self.tried);
        true
    }

    pub fn end_exploration(&mut self) {
        self.exploration = None;
        self.shortlist = shortlist::all(
            &self.original,
            &self.tried,
            self.offers
                .iter()
                .find(|offer| offer.kind_if_checked() == OfferKind::Repair && !offer.is_textbook_form)
                .map(|repair| &*repair.edits),
        );
        if self.is_for_shown_failure {
            self.shortlist = shortlist::for_shown_failure(&self.original, std::mem::take(&mut self.shortlist));
        }
    }

    /// Returns the offer of a shortlisted design that qualifies. It still lacks its doubts.
    pub fn judge(&mut self, shortlisted: &Shortlisted, offered: &Candidate, check: &DesignCheck) -> Option<Offer> {
        let offer = self.offer(shortlisted, offered, check);
        if let (None, Shortlisted::Edited(_, design), Some(exploration)) = (&offer, shortlisted, &mut self.exploration)
        {
            exploration.extend(&self.original, design, &judgement::kinds_in_variations(check));
        }
        offer
    }

    /// Adds an offer with its doubts. A repair is only a partial fix if a run shows a doubt, and the search goes on from it.
    pub fn accept(&mut self, shortlisted: &Shortlisted, mut offer: Offer) {
        let slot = shortlisted.slot();
        // The choice "perhaps never" pays with a loss for "never twice", so a mere race must not repeat the work.
        if slot.weaker() == Some(Weaker::AtMostOne) && offer.doubts.iter().any(|doubt| doubt.breaks_promise_by_race()) {
            return;
        }

        let is_checked = offer.is_checked();
        offer.set_checked(true);
        let is_doubtful = offer.kind == OfferKind::Repair && offer.doubts.iter().any(|doubt| doubt.text.is_some());
        if let Shortlisted::Edited(_, design) = shortlisted {
            if let Some(choice) = &offer.choice {
                self.party_of_choice.clone_from(&choice.first_party);
            }
            if let Some(exploration) = self.exploration.as_mut().filter(|_| is_doubtful) {
                exploration.extend(&self.original, design, &[Duplicate, WrongValue, OutOfOrder]);
            }
        }
        if is_doubtful {
            offer.kind = OfferKind::Step;
        }
        if offer.kind == OfferKind::Repair && offer.party_of_unlikely_key().is_none() {
            // It replaces a partial fix of the same name, and a textbook form that it completes.
            let mut open = self.offers.split_off(self.settled);
            let is_part =
                |known: &Offer| known.is_textbook_form && known.edits.iter().all(|edit| offer.edits.contains(edit));
            open.retain(|known| {
                known.kind_if_checked() != OfferKind::Step || known.edits != offer.edits && !is_part(known)
            });
            self.offers.append(&mut open);
            self.shortlist.retain(|other| match other {
                Shortlisted::Edited(OfferSlot::PartialFix, design) => {
                    shortlist::is_useful_beside_repair(&self.original, design)
                }
                _ => true,
            });
        }
        let is_extension = |known: &Offer| known.edits.iter().all(|edit| offer.edits.contains(edit));
        let is_needless = |known: &Offer| {
            known.kind_if_checked() == OfferKind::Step && known.holds() && (is_doubtful || is_extension(known))
        };
        // A smaller copy may have given it already, or the textbook form in other lines.
        let failing = |offer: &Offer| offer.after.points - offer.after.holding;
        let is_alike =
            |known: &Offer| known.is_textbook_form && known.edits == offer.edits && failing(known) == failing(&offer);
        let is_known = self
            .offers
            .iter()
            .any(|known| known.text == offer.text || is_alike(known));
        if !is_known && (offer.kind != OfferKind::Step || !self.offers.iter().any(is_needless)) {
            offer.set_checked(is_checked);
            self.offers.push(offer);
        }
        self.sort_open_offers();
        self.shortlist.retain(|other| other.slot() != slot);
        if let Some(design) = shortlisted.design().filter(|design| design.proposal().is_textbook_form) {
            let is_complete = choices::leaves_only_choices(design) && !is_within_reach(design.proposal());
            self.go_on_after_textbook_form(is_complete);
        } else if self.is_for_shown_failure {
            self.exploration = None;
            self.shortlist.clear();
        } else if slot == OfferSlot::InternalRepair && !is_doubtful {
            self.end_exploration();
        }
    }

    /// If it mends all that can be mended, only the step for the failure on show is still sought.
    fn go_on_after_textbook_form(&mut self, is_complete: bool) {
        if is_complete || self.is_for_shown_failure {
            self.settled = self.offers.len();
            self.is_for_shown_failure = true;
            self.exploration = self.original.candidate.run.failure().map(|_| Exploration::by_service());
        }
        self.is_mended = is_complete;
    }

    fn sort_open_offers(&mut self) {
        let list = self.list_facts();
        let mut open = self.offers[self.settled..].to_vec();
        open.sort_shared_by_key(|offer| rank(offer, &list));
        self.offers.splice(self.settled.., open);
    }

    fn list_facts(&self) -> ListFacts<'_> {
        let is_partial_choice = |offer: &Offer| offer.choice.is_some() && offer.partial_result.is_some();
        ListFacts {
            program: &self.original.scenario().program,
            is_choice_first: self.party_of_choice.as_deref().is_some_and(reaches_people),
            has_partial_choice: self.offers.iter().any(is_partial_choice),
        }
    }

    /// Settles the offers that no shortlisted design can outrank. None may be under examination.
    pub fn settle(&mut self) {
        if self.exploration.is_some() {
            return;
        }
        let is_choice_first = self.party_of_choice.as_deref().map(reaches_people);
        let waiting = self
            .shortlist
            .iter()
            .map(|shortlisted| OfferRank::best_of(shortlisted.slot(), is_choice_first));
        let best_to_come = waiting.min();
        for offer in &self.offers[self.settled..] {
            let rank = rank(offer, &self.list_facts());
            if best_to_come.is_some_and(|best| best < rank) {
                break;
            }
            self.settled += 1;
        }
    }

    /// The shortlisted design that will be the first offer, unless its thorough check finds something.
    pub fn likely_first_offer(&self) -> Option<(OfferSlot, &Rc<Swept>)> {
        let comes_first = |slot: OfferSlot| match slot {
            OfferSlot::InternalRepair | OfferSlot::AssumingRepair => true,
            OfferSlot::PartialFix => self.is_for_shown_failure,
            _ => false,
        };
        let (slot, design) = self.shortlist.iter().find_map(|shortlisted| match shortlisted {
            Shortlisted::Edited(slot, design) if comes_first(*slot) || design.proposal().is_textbook_form => {
                Some((*slot, design))
            }
            _ => None,
        })?;
        let may_rank_lower = design.candidate.holds_locks_longer()
            || design.proposal().has_trait(EditTrait::NeedsRareBroker)
            || choices::has_unlikely_key(&self.original, design);
        let is_unlikely = design.is_no_known_cure(&self.original)
            || vetoes::forbids_offer(self.original.scenario(), design.scenario(), false);
        (!may_rank_lower && !is_unlikely).then_some((slot, design))
    }
}
