//! The places at which the runs of a design's doubts show harm. An edit cures a doubt if the whole check no longer finds its place.
//!
//! That check makes its own trials from the edited text, and excuses inputs that a crash has kept out. So the search needs no promise
//! about the harm, and no line of a trial can get into an offer.
//!
//! A repair ends all doubts that have a run; a partial fix ends some and adds none. Weaker promises, other designs and other numbers are
//! not offered. While the page shows the run of a doubt, offers still edit the user's text. That run becomes the user's text once it is
//! edited or opened from a link, and always for a `difference` or a `long-restart`.

use crate::base::sorting::Inserting;
use crate::search::Doubt;
use std::collections::BTreeSet;

/// Tables, columns, queues and outside parties. The kind of a doubt is left out: the same harm in another trial is no cure.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct DoubtedPlaces(BTreeSet<String>);

impl DoubtedPlaces {
    pub fn of(doubts: &[Doubt]) -> DoubtedPlaces {
        let with_run = doubts.iter().filter(|doubt| doubt.text.is_some());
        let places = with_run.flat_map(|doubt| doubt.subject.split(", "));
        DoubtedPlaces(places.map(str::to_owned).inserted())
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// True if a place is gone, and none is new.
    pub fn are_fewer_than(&self, before: &DoubtedPlaces) -> bool {
        self.0.len() < before.0.len() && self.0.is_subset(&before.0)
    }
}
