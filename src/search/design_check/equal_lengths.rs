//! Remembers which lengths of a fault are as good as one that was tried, at each place.
//!
//! If a run only idles when its fault ends, a longer fault changes nothing, up to the next thing that is due. The exception is an age:
//! a program notices it only afterwards, so each length beyond one is tried (`FaultLengths::ages_from`).

use super::fault_lengths::MARGIN;
use crate::base::value::Millis;
use crate::model::program::FaultLocation;
use std::collections::{BTreeMap, BTreeSet};

/// For one kind of fault: at each place the last length that was tried, and the longest that is equal to it.
#[derive(Default)]
pub(super) struct EqualLengths(BTreeMap<FaultLocation, (Millis, Millis)>);

impl EqualLengths {
    /// A place can have several faults, such as outages of two parties. The least idle time counts.
    pub fn note(&mut self, place: FaultLocation, length: Millis, idle_time: Millis) {
        let up_to = length.saturating_add(idle_time - MARGIN);
        let known = self.0.entry(place).or_insert((length, up_to));
        *known = (length, if known.0 == length { known.1.min(up_to) } else { up_to });
    }

    /// The places at which a length must be tried. `None`: all, since none is known.
    pub fn open_at(&self, length: Millis) -> Option<BTreeSet<FaultLocation>> {
        let open = self
            .0
            .iter()
            .filter(|(_, (tried, up_to))| !(tried..=up_to).contains(&&length));
        (!self.0.is_empty()).then(|| open.map(|(place, _)| place.clone()).collect())
    }
}
