//! The offers that the page lists, each with the state of its check. An entry moves only if one above it fails, since the user may
//! be about to click it.

use crate::base::texts::Language;
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::Offer;
use crate::change::edits::search::OfferSearch;
use crate::change::edits::search::confirmation::{Confirmed, CopyOffer};
use crate::search::PointCount;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OfferState {
    Checking,
    Checked,
    /// The user's text has too many crash points for the rest of the check.
    TooLarge,
}

#[derive(Clone, Debug)]
pub(crate) struct ListedOffer {
    /// Until it is checked, its counts are not those of the user's text.
    pub offer: Rc<Offer>,
    pub state: OfferState,
}

#[derive(Default)]
pub(super) struct OfferList {
    entries: Vec<OfferEntry>,
    /// The number of settled offers that the present search has given.
    taken: usize,
}

struct OfferEntry {
    offer: Rc<Offer>,
    check: EntryCheck,
}

enum EntryCheck {
    /// A likely offer, on whose design the search has still to decide.
    AwaitsSearch(Rc<Swept>),
    /// The search has offered it, but not settled its position.
    AwaitsPosition,
    AwaitsConfirmation(Box<CopyOffer>),
    /// Another design lacks only the count of the user's text.
    AwaitsCount,
    Ended(OfferState),
    /// It is no longer listed.
    Failed,
}

impl OfferList {
    pub fn offers(&self) -> Vec<ListedOffer> {
        let listed = |entry: &OfferEntry| ListedOffer {
            offer: Rc::clone(&entry.offer),
            state: match entry.check {
                EntryCheck::Ended(state) => state,
                _ => OfferState::Checking,
            },
        };
        self.listed().map(listed).collect()
    }

    fn listed(&self) -> impl Iterator<Item = &OfferEntry> {
        self.entries
            .iter()
            .filter(|entry| !matches!(entry.check, EntryCheck::Failed))
    }

    pub fn is_empty(&self) -> bool {
        self.listed().next().is_none()
    }

    pub fn first_name(&self, language: Language) -> Option<String> {
        Some(self.listed().next()?.offer.name(language))
    }

    pub fn name(&self, index: usize, language: Language) -> Option<String> {
        Some(self.entries.get(index)?.offer.name(language))
    }

    pub fn add_likely(&mut self, offer: Offer, design: Rc<Swept>) {
        self.put(offer, EntryCheck::AwaitsSearch(design));
    }

    /// Takes what a search has decided since the last call.
    pub fn follow(&mut self, search: &OfferSearch) {
        for entry in &mut self.entries {
            entry.follow_likely_offer(search);
        }
        let lacks_count = search.whole().is_some_and(|original| original.is_estimate);
        for offer in &search.settled_offers()[self.taken..] {
            let check = match search.still_to_confirm(offer) {
                Some(found) => EntryCheck::AwaitsConfirmation(Box::new(found)),
                None if lacks_count => EntryCheck::AwaitsCount,
                None => EntryCheck::Ended(OfferState::Checked),
            };
            self.put(offer.clone(), check);
            self.taken += 1;
        }
    }

    pub fn follow_new_search(&mut self) {
        self.taken = 0;
    }

    /// Returns the first offer that needs a sweep, and ends the checks of those before it. `count` is that of the user's text.
    pub fn next_to_confirm(&mut self, count: PointCount) -> Option<(usize, CopyOffer)> {
        for (index, entry) in self.entries.iter_mut().enumerate() {
            entry.check = match &entry.check {
                EntryCheck::AwaitsConfirmation(found) => return Some((index, CopyOffer::clone(found))),
                EntryCheck::AwaitsSearch(_) | EntryCheck::AwaitsPosition => EntryCheck::Failed,
                EntryCheck::AwaitsCount => {
                    Rc::make_mut(&mut entry.offer).before = count;
                    EntryCheck::Ended(OfferState::Checked)
                }
                EntryCheck::Ended(_) | EntryCheck::Failed => continue,
            };
        }
        None
    }

    pub fn conclude(&mut self, index: usize, result: Confirmed) {
        let entry = &mut self.entries[index];
        entry.check = match result {
            Confirmed::Agrees(offer) => {
                entry.offer = Rc::new(offer);
                EntryCheck::Ended(OfferState::Checked)
            }
            Confirmed::TooLarge(_) => EntryCheck::Ended(OfferState::TooLarge),
            Confirmed::Disagrees => EntryCheck::Failed,
        };
    }

    /// Ends all checks that are open.
    pub fn end_as_too_large(&mut self) {
        for entry in &mut self.entries {
            if !matches!(entry.check, EntryCheck::Ended(_) | EntryCheck::Failed) {
                entry.check = EntryCheck::Ended(OfferState::TooLarge);
            }
        }
    }

    /// An offer that is listed already stays where it is, and is not checked twice.
    fn put(&mut self, offer: Offer, check: EntryCheck) {
        let known = self.entries.iter().position(|entry| entry.offer.text == offer.text);
        let entry = OfferEntry {
            offer: Rc::new(offer),
            check,
        };
        match known {
            Some(index) if self.entries[index].has_passed() => {}
            Some(index) => self.entries[index] = entry,
            None => self.entries.push(entry),
        }
    }
}

impl OfferEntry {
    fn has_passed(&self) -> bool {
        matches!(
            self.check,
            EntryCheck::Ended(OfferState::Checked | OfferState::TooLarge)
        )
    }

    fn follow_likely_offer(&mut self, search: &OfferSearch) {
        if !matches!(&self.check, EntryCheck::AwaitsSearch(design) if !search.is_deciding_on(design)) {
            return;
        }
        match search.offers().iter().find(|offer| offer.text == self.offer.text) {
            Some(offer) => (self.offer, self.check) = (Rc::new(offer.clone()), EntryCheck::AwaitsPosition),
            None => self.check = EntryCheck::Failed,
        }
    }
}
