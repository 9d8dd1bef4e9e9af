//! Decides whether a design qualifies after its thorough check, and writes its offer.

use super::Findings;
use crate::change::edits::design::candidate::Candidate;
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::accepted_failure::AcceptedFailure;
use crate::change::edits::offer::design_costs::DesignCosts;
use crate::change::edits::offer::edited_services::EditedServices;
use crate::change::edits::offer::service_cure::PartialResult;
use crate::change::edits::offer::{Caveat, Offer, OfferKind};
use crate::change::edits::rules::choices;
use crate::change::edits::rules::shortlist::{self, OfferSlot, Shortlisted};
use crate::change::edits::rules::{caveats, judgement, progress, vetoes};
use crate::change::edits::table::{EditTrait, Weaker};
use crate::search::{Assumption, CheckState, CrashOutcomes, DesignCheck, PointCount};

impl Findings {
    /// The offer of that design, without the caveats that only its thorough check can find.
    pub fn likely_offer(&self, slot: OfferSlot, design: &Swept) -> Offer {
        let mut offer = Offer {
            kind: if slot.is_partial() {
                OfferKind::Step
            } else {
                OfferKind::Repair
            },
            partial_result: self.partial_result(slot, design),
            services: EditedServices::of(design.proposal()),
            ..self.bare_offer(&design.candidate, design.count, design.outcomes.clone())
        };
        self.add_declared_features(&mut offer, &design.candidate);
        offer.state_safeguards(&design.candidate);
        offer
    }

    fn bare_offer(&self, offered: &Candidate, after: PointCount, outcomes: CrashOutcomes) -> Offer {
        Offer {
            kind: OfferKind::Sibling,
            edits: offered.proposal.names(),
            text: offered.run.text.clone(),
            sibling: None,
            before: self.original.count,
            after,
            outcomes,
            assumptions: Vec::new(),
            earlier_assumptions: Vec::new(),
            remaining: Vec::new(),
            difference: Vec::new(),
            setting: offered.proposal.setting.clone(),
            kind_in_copy: None,
            partial_result: None,
            services: EditedServices::default(),
            is_textbook_form: offered.proposal.is_textbook_form,
            choice: None,
            answers_shown_failure: true,
            slow_lock: None,
            design_costs: DesignCosts::default(),
            regressions: Vec::new(),
            doubts: Vec::new(),
            client_rules: Vec::new(),
        }
    }

    /// The faults of the text can hide that a feature is needed, so one that an edit declares is always named.
    fn add_declared_features(&self, offer: &mut Offer, offered: &Candidate) {
        let before = Assumption::all(self.original.candidate.program());
        for feature in Assumption::all(offered.program()) {
            if !before.contains(&feature) && !offer.assumptions.contains(&feature) {
                offer.assumptions.push(feature);
            }
        }
        offer.earlier_assumptions = before;
    }

    /// The offer of a shortlisted design, if it qualifies.
    pub(super) fn offer(&self, shortlisted: &Shortlisted, offered: &Candidate, check: &DesignCheck) -> Option<Offer> {
        let offer = Offer {
            assumptions: check.assumptions(),
            ..self.bare_offer(offered, check.count()?, check.outcomes())
        };
        match shortlisted {
            Shortlisted::OtherDesign(preset) => (holds(offered, check) && self.needs_other_design(offered, &offer))
                .then_some(Offer {
                    sibling: Some(preset),
                    ..offer
                }),
            Shortlisted::Edited(slot, design) => {
                let qualifies = self.qualifies(*slot, design, offered, check);
                qualifies.then(|| self.of_edits(offer, *slot, design, offered, check))
            }
        }
    }

    /// True if no offered edit holds, or each needs an assumption while the other design solves the same task without one.
    fn needs_other_design(&self, design: &Candidate, offer: &Offer) -> bool {
        let is_better =
            offer.assumptions.is_empty() && shortlist::has_same_task(self.original.scenario(), &design.run.scenario);
        let holds = |other: &&Offer| other.kind != OfferKind::Choice && other.setting.is_none() && other.holds();
        self.offers
            .iter()
            .filter(holds)
            .filter(|other| other.party_of_unlikely_key().is_none())
            .all(|other| is_better && !other.assumptions.is_empty())
    }

    fn qualifies(&self, slot: OfferSlot, design: &Swept, offered: &Candidate, check: &DesignCheck) -> bool {
        let is_partial = slot.is_partial();
        let is_good = match slot {
            // Its design is the original.
            OfferSlot::PartialChoice(Weaker::AtLeastOne, _) => check.state() == CheckState::Done,
            _ if is_partial => progress::is_progress_in_variations(&self.original, design, check),
            _ => holds(offered, check) && !self.holds_by_luck(design, check),
        };
        if !is_good || self.is_needless_choice(slot, design) {
            return false;
        }
        let may_repeat = is_partial && !design.worst().is_healthy();
        !self.does_harm(slot, design, check, may_repeat) && !judgement::only_outlasts_fault(&self.original, offered)
    }

    /// True if it is no known cure, and another fault brings the failure back.
    fn holds_by_luck(&self, design: &Swept, check: &DesignCheck) -> bool {
        // Some outage outlasts any limit, so a changed number may keep the failure. It is offered as a partial fix.
        let is_number = design.proposal().setting.is_some();
        !is_number && design.is_no_known_cure(&self.original) && judgement::keeps_failure(&self.original, check)
    }

    /// A queue may get a message twice only if nothing can prevent it. A broker that drops copies does so only for some time.
    fn is_needless_choice(&self, slot: OfferSlot, design: &Swept) -> bool {
        let is_at_queue = matches!(slot, OfferSlot::Choice(_)) && choices::party_of_choice(design).is_none();
        let is_repair = |offer: &Offer| {
            offer.kind_if_checked() == OfferKind::Repair && !offer.has_trait(EditTrait::NeedsRareBroker)
        };
        is_at_queue && self.offers.iter().any(is_repair)
    }

    /// `may_repeat`: a new duplicate under another kind of fault is no harm.
    fn does_harm(&self, slot: OfferSlot, design: &Swept, check: &DesignCheck, may_repeat: bool) -> bool {
        let Some(baseline) = &self.baseline else { return true };

        // Only the choice "perhaps never" accepts work that the record of a message can outlive.
        let may_skip = slot.weaker() == Some(Weaker::AtMostOne);
        if vetoes::forbids_offer(self.original.scenario(), design.scenario(), may_skip) {
            return true;
        }
        if judgement::adds_harm(&baseline.failures, check, may_repeat) {
            return true;
        }
        !self.is_known_trade(slot, design)
            && judgement::fails_where_original_held(&self.original, &baseline.survived, check)
    }

    /// A request before the commit fails without a crash. Behind it, it can be lost, as the offer says.
    fn is_known_trade(&self, slot: OfferSlot, design: &Swept) -> bool {
        slot == OfferSlot::PartialFix
            && self.original.fails_without_crash()
            && design.proposal().is_only(EditTrait::MayLoseRequest)
    }

    /// True if a loss is the declared price of this design.
    pub fn may_lose(&self, shortlisted: &Shortlisted) -> bool {
        matches!(shortlisted, Shortlisted::Edited(slot, design) if self.is_known_trade(*slot, design))
            || shortlisted.slot().weaker() == Some(Weaker::AtMostOne)
    }

    fn partial_result(&self, slot: OfferSlot, design: &Swept) -> Option<PartialResult> {
        let accepted = match slot {
            OfferSlot::PartialFix => None,
            OfferSlot::PartialChoice(weaker, promise) => Some((promise, weaker.accepts())),
            _ => return None,
        };
        Some(PartialResult::of(&self.original, design, accepted))
    }

    /// Completes the offer of an edited text.
    fn of_edits(
        &self,
        mut offer: Offer,
        slot: OfferSlot,
        design: &Swept,
        offered: &Candidate,
        check: &DesignCheck,
    ) -> Offer {
        offer.kind = match slot {
            OfferSlot::PartialFix => OfferKind::Step,
            OfferSlot::Choice(weaker) | OfferSlot::PartialChoice(weaker, _) => {
                offer.edits.insert(0, weaker.name());
                let is_bundle = !slot.is_partial() && choices::is_bundle(&self.original, design);
                let promises = slot.weakened_promises(design);
                offer.choice = Some(AcceptedFailure::new(weaker, design.scenario(), promises, is_bundle));
                OfferKind::Choice
            }
            _ => OfferKind::Repair,
        };
        offer.answers_shown_failure = progress::answers_shown_failure(&self.original.candidate, offered);
        let failures = self.baseline.as_ref().map_or(&[][..], |baseline| &baseline.failures);
        offer.remaining = caveats::all(&self.original, failures, design, check);
        offer.remaining.extend(
            offered
                .parties_in_transaction
                .iter()
                .cloned()
                .map(Caveat::CallInTransaction),
        );
        if design.proposal().setting.is_some() {
            // A limit that outlasts the faults of the check still fails under longer faults.
            offer.kind = OfferKind::Step;
            offer.remaining.insert(0, Caveat::LongerFaults);
            offer.remaining.push(Caveat::NoExactBorder);
        }
        if offer.kind == OfferKind::Choice {
            offer.remaining.insert(0, Caveat::WeakerPromise);
            offer.outcomes = design.outcomes.clone();
        }
        self.add_declared_features(&mut offer, offered);
        offer.partial_result = self.partial_result(slot, design);
        offer.services = EditedServices::of(design.proposal());
        offer.take_text(offered, &self.original.proposal().text);
        let may_repeat = design.proposal().has_trait(EditTrait::MayRepeat);
        offer.design_costs = DesignCosts::between(self.original.scenario(), design.scenario(), may_repeat);
        offer
    }
}

fn holds(offered: &Candidate, check: &DesignCheck) -> bool {
    check.holds() && offered.run.assessment.verdict.is_healthy()
}
