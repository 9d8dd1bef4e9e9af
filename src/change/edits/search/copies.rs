//! Chooses the design in which offers are sought: the smallest copy that fails as the user's text does, or else that text.
//!
//! The first copy has two instances of each service and two inputs of each kind, the next one four. The search moves on if a copy does not
//! fail as the text does, or if the sweep of an offer in the text disagrees. Other faults and timings are tried only in the copy.

use crate::change::edits::design::candidate::{Candidate, LIMITS};
use crate::change::edits::design::swept::Swept;
use crate::search::{DesignCheck, SmallCopy};

use std::collections::VecDeque;
use std::rc::Rc;

/// A design with no more crash points is its own copy.
const SMALL_POINTS_MAX: usize = 30;

pub(crate) struct Copies {
    /// The user's text.
    pub whole: Rc<Swept>,
    /// The text fails, and has more than [`SMALL_POINTS_MAX`] crash points.
    pub is_large: bool,
    /// It is small enough to search in.
    is_searchable: bool,
    /// As in [`SmallCopy::by_size`].
    untried: VecDeque<Vec<SmallCopy>>,
}

impl Copies {
    /// `check` is that of the user's text.
    pub fn new(whole: Swept, check: &DesignCheck) -> Copies {
        let is_large = whole.count.points > SMALL_POINTS_MAX && !whole.kinds_to_cure().is_empty();
        Copies {
            untried: if is_large {
                SmallCopy::by_size(whole.scenario()).into()
            } else {
                VecDeque::new()
            },
            is_large,
            is_searchable: !is_large || check.partial_sweep().is_within(LIMITS.sweep_events_max),
            whole: Rc::new(whole),
        }
    }

    /// The next larger copy whose own run fits. It still needs its sweep.
    pub fn next_copy(&mut self) -> Option<Candidate> {
        let mut sizes = std::iter::from_fn(|| self.untried.pop_front());
        sizes.find_map(|copies| copies.iter().find_map(|copy| self.whole.candidate.in_copy(copy)))
    }

    /// True if a copy has fewer crash points, and fails as the user's text does.
    pub fn stands_in(&self, copy: &Swept) -> bool {
        copy.count.points < self.whole.count.points && copy.fails_like(&self.whole)
    }

    /// The design to search in when no copy is left.
    pub fn last_resort(&self) -> Option<Rc<Swept>> {
        self.is_searchable.then(|| Rc::clone(&self.whole))
    }
}
