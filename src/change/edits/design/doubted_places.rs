//! The places at which the runs of a design's doubts show harm. An edit cures a doubt if the whole check no longer finds its place.
//!
//! That check makes its own trials from the edited text, and excuses inputs that a crash has kept out. So the search needs no promise
//! about the harm, and no line of a trial can get into an offer.
//!
//! A repair ends all doubts that have a run; a partial fix ends some and adds none. Weaker promises, other designs and other numbers are
//! not offered. While the page shows the run of a doubt, offers still edit the user's text. That run becomes the user's text once it is
//! edited or opened from a link, and always for a `difference` or a `long-restart`.

use crate::search::Doubt;
use std::collections::BTreeSet;

#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct DoubtedPlaces {
    /// Tables, columns, queues and outside parties. The kind of a doubt is left out: the same harm in another trial is no cure.
    places: BTreeSet<String>,
    lacks_safeguard: bool,
}

impl DoubtedPlaces {
    pub fn of<'d>(doubts: impl IntoIterator<Item = &'d Doubt>) -> DoubtedPlaces {
        let mut doubted = DoubtedPlaces::default();
        for doubt in doubts.into_iter().filter(|doubt| doubt.text.is_some()) {
            doubted.places.extend(doubt.subject.split(", ").map(str::to_owned));
            doubted.lacks_safeguard |= doubt.lacks_safeguard;
        }
        doubted
    }

    /// The places of an edited text, if these are those of the original.
    ///
    /// The check asks for safeguards only if nothing else fails, so a cure can bring their lack to light. That is no new harm, and the
    /// offer will state them.
    pub fn after_edit(&self, doubts: &[Doubt]) -> DoubtedPlaces {
        DoubtedPlaces::of(
            doubts
                .iter()
                .filter(|doubt| self.lacks_safeguard || !doubt.lacks_safeguard),
        )
    }

    pub fn is_empty(&self) -> bool {
        self.places.is_empty()
    }

    /// True if a place is gone, and none is new.
    pub fn are_fewer_than(&self, before: &DoubtedPlaces) -> bool {
        self.places.len() < before.places.len() && self.places.is_subset(&before.places)
    }
}
