//! Confirms an offer that was found in a small copy: sweeps the same edit of the user's text, and takes text and counts from there.

use super::candidate::{Candidate, Swept};
use super::vetoes;

use super::finalists::OfferSlot;
use super::offer::{Caveat, Offer};
use super::sweeper::Sweeper;
use crate::analysis::search::{CheckStage, StagedCheck};
use std::rc::Rc;

pub(super) struct Confirmation {
    slot: OfferSlot,
    /// The user's text.
    whole: Rc<Swept>,
    /// The edited design in the copy.
    expected: Rc<Swept>,
    /// With the promises of the original; for a choice then with the weaker ones.
    sweeps: Vec<(Candidate, StagedCheck)>,
    stage: CheckStage,
}

impl Confirmation {
    /// `None` if the edit does harm in the user's text that the copy has not shown.
    pub fn new(slot: OfferSlot, expected: &Rc<Swept>, whole: &Rc<Swept>, sweeper: &Sweeper) -> Option<Confirmation> {
        let mut proposals = vec![expected.proposal().clone()];
        proposals.extend(matches!(slot, OfferSlot::Choice(_)).then(|| slot.offered(expected)));

        let mut sweeps = Vec::new();
        for proposal in proposals {
            let candidate = vetoes::admitted(proposal, &whole.candidate)?;
            let check = sweeper.edited(&candidate)?;
            sweeps.push((candidate, check));
        }
        Some(Confirmation {
            slot,
            whole: Rc::clone(whole),
            expected: Rc::clone(expected),
            sweeps,
            stage: sweeper.stage,
        })
    }

    /// Continues for about this much work. Returns true at the end.
    pub fn advance(&mut self, work: u64) -> bool {
        self.sweeps.iter().all(|(_, check)| check.advance(self.stage, work))
    }

    pub fn is_too_large(&self) -> bool {
        self.sweeps.iter().any(|(_, check)| check.is_too_large())
    }

    /// Returns the offer for the user's text, if all that it says is true there.
    pub fn confirmed(self, mut offer: Offer) -> Option<Offer> {
        let designs = self
            .sweeps
            .into_iter()
            .map(|(candidate, check)| candidate.swept(&check.at(self.stage)));
        let designs: Vec<Swept> = designs.collect::<Option<_>>()?;
        let (design, offered) = (designs.first()?, designs.last()?);
        let is_alike = design.verdicts() == self.expected.verdicts()
            && design.without_crash == self.expected.without_crash
            && self.slot.takes(&self.whole, design);
        if !is_alike || self.slot != OfferSlot::PartialFix && !offered.holds() {
            return None;
        }

        for caveat in &mut offer.remaining {
            match caveat {
                Caveat::CrashPoints { verdict, points, .. } => {
                    *points = design.points_with(*verdict);
                }
                Caveat::RepeatsInQueue(points) => *points = self.whole.failing.len(),
                _ => {}
            }
        }
        offer.after = offered.count;
        offer.outcomes = design.outcomes.clone();
        offer.take_text(&offered.candidate, &self.whole.proposal().text);
        Some(offer)
    }
}
