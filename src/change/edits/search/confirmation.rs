//! Confirms an offer that was found in a small copy: sweeps the same edit of the user's text, and takes text and counts from there.

use super::sweeper::Sweeper;
use crate::change::edits::design::candidate::Candidate;
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::{Caveat, Offer};
use crate::change::edits::rules::shortlist::OfferSlot;
use crate::change::edits::rules::vetoes;
use crate::search::{CheckStage, StagedCheck};
use std::rc::Rc;

/// An offer from a small copy, with all that is needed to confirm it.
#[derive(Clone)]
pub(crate) struct CopyOffer {
    pub offer: Offer,
    pub slot: OfferSlot,
    /// The edited design in the copy.
    pub design: Rc<Swept>,
}

pub(crate) struct Confirmation {
    pub found: CopyOffer,
    /// The user's text.
    whole: Rc<Swept>,
    /// With the promises of the original; for a choice then with the weaker ones.
    sweeps: Vec<(Candidate, StagedCheck)>,
    stage: CheckStage,
}

/// Each offer has the user's text. It is checked if all crash points were tried, and otherwise keeps the counts of the copy.
pub(crate) enum Confirmed {
    /// All that it says is true at the crash points that were tried.
    Agrees(Offer),
    TooLarge(Offer),
    Disagrees,
}

impl Confirmation {
    /// `None` if the edit does harm in the user's text that the copy has not shown.
    pub fn new(found: CopyOffer, whole: &Rc<Swept>, sweeper: &Sweeper) -> Option<Confirmation> {
        let mut proposals = vec![found.design.proposal().clone()];
        proposals.extend(found.slot.weaker().is_some().then(|| found.slot.offered(&found.design)));

        let mut sweeps = Vec::new();
        for proposal in proposals {
            let candidate = vetoes::admitted(proposal, &whole.candidate)?;
            let check = sweeper.edited(&candidate)?;
            sweeps.push((candidate, check));
        }
        Some(Confirmation {
            found,
            whole: Rc::clone(whole),
            sweeps,
            stage: sweeper.stage,
        })
    }

    /// Continues for about this much work. Returns true at the end.
    pub fn advance(&mut self, work: u64) -> bool {
        self.sweeps.iter().all(|(_, check)| check.advance(self.stage, work))
    }

    pub fn conclude(self) -> Confirmed {
        let CopyOffer {
            mut offer,
            slot,
            design: in_copy,
        } = self.found;
        if let Some((offered, _)) = self.sweeps.last() {
            offer.take_text(offered, &self.whole.proposal().text);
        }
        offer.set_checked(false);
        if self.sweeps.iter().any(|(_, check)| check.is_too_large_at(self.stage)) {
            return Confirmed::TooLarge(offer);
        }

        let sweeps = self.sweeps.into_iter();
        let designs: Option<Vec<Swept>> = sweeps
            .map(|(candidate, check)| candidate.swept(&check.at(self.stage)))
            .collect();
        let Some([design @ offered] | [design, offered]) = designs.as_deref() else {
            return Confirmed::Disagrees;
        };
        let is_alike = design.verdicts() == in_copy.verdicts()
            && design.without_crash == in_copy.without_crash
            && slot.takes(&self.whole, design);
        if !is_alike || !slot.is_partial() && !offered.holds() {
            return Confirmed::Disagrees;
        }
        if !self.whole.is_estimate && !design.is_estimate && !offered.is_estimate {
            take_counts(&mut offer, &self.whole, design, offered);
        }
        Confirmed::Agrees(offer)
    }
}

fn take_counts(offer: &mut Offer, original: &Swept, design: &Swept, offered: &Swept) {
    for caveat in &mut offer.remaining {
        if let Caveat::CrashPoints { verdict, points, .. } = caveat {
            *points = design.points_with(*verdict);
        }
    }
    (offer.before, offer.after) = (original.count, offered.count);
    offer.outcomes = design.outcomes.clone();
    offer.set_checked(true);
}
