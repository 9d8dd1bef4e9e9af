//! The order of the offers.
//!
//! Offers of one rank keep the order of their slots. So repairs within the user's system come first, then those that rely on another,
//! then those that hold a transaction open during a call or a `sleep`.
//!
//! The kind of an offer gives its rank, unless one of the named rules gives another. Each has a witness in `tests/fixtures/offers/ranking.tsv`.

use super::shortlist::OfferSlot;
use super::witnesses::is_active;
use crate::change::edits::offer::{Caveat, Offer, OfferKind};
use crate::change::edits::table::EditTrait;
use crate::model::program::Program;
use crate::search::Assumption;

/// The best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum OfferRank {
    Repair,
    TextbookForm,
    PartialFix,
    OnlyChoice,
    FixOfOtherFailure,
    Bundle,
    UnlikelyKey,
    PlainOtherDesign,
    ChoiceAtQueue,
    Guess,
    CostlyStep,
    Choice,
    AssumingOtherDesign,
}

impl OfferRank {
    /// The best rank that an offer for this slot can get. `is_choice_first` is known from the first choice on.
    pub fn best_of(slot: OfferSlot, is_choice_first: Option<bool>) -> OfferRank {
        match slot {
            OfferSlot::InternalRepair | OfferSlot::AssumingRepair | OfferSlot::LesserRepair => OfferRank::Repair,
            OfferSlot::PartialFix => OfferRank::PartialFix,
            OfferSlot::Choice(_) if is_choice_first == Some(false) => OfferRank::Choice,
            OfferSlot::Choice(_) | OfferSlot::PartialChoice(..) => OfferRank::OnlyChoice,
            OfferSlot::OtherDesign => OfferRank::PlainOtherDesign,
        }
    }
}

/// The facts about a list of offers that the rules need.
pub(crate) struct ListFacts<'o> {
    /// That of the original.
    pub program: &'o Program,
    /// The party of the choices reaches people.
    pub is_choice_first: bool,
    pub has_partial_choice: bool,
}

struct RankedOffer<'o> {
    offer: &'o Offer,
    kind: OfferKind,
    list: &'o ListFacts<'o>,
}

/// A name, the rank that it gives, and the offers that get it.
type RankRule = (&'static str, OfferRank, fn(&RankedOffer<'_>) -> bool);

/// The first that applies decides.
const RANK_RULES: &[RankRule] = &[
    ("textbook-form-first", OfferRank::TextbookForm, is_partial_textbook_form),
    ("party-may-lack-key", OfferRank::UnlikelyKey, has_unlikely_key),
    ("broker-may-lack-feature", OfferRank::Guess, relies_on_guess),
    ("lock-ends-race", OfferRank::PartialFix, ends_race_by_lock),
    ("fix-is-costly", OfferRank::CostlyStep, is_costly_fix),
    (
        "fix-is-for-other-failure",
        OfferRank::FixOfOtherFailure,
        is_fix_of_other_failure,
    ),
    (
        "choice-mends-other-services",
        OfferRank::Bundle,
        is_bundle_beside_plain_choice,
    ),
    ("choice-is-only-way", OfferRank::OnlyChoice, is_only_choice),
    ("queue-has-no-reader", OfferRank::ChoiceAtQueue, is_choice_at_queue),
    (
        "design-assumes-nothing",
        OfferRank::PlainOtherDesign,
        is_plain_other_design,
    ),
];

pub(crate) fn rank(offer: &Offer, list: &ListFacts<'_>) -> OfferRank {
    let ranked = RankedOffer {
        offer,
        kind: offer.kind_if_checked(),
        list,
    };
    let mut rules = RANK_RULES.iter().filter(|(name, ..)| is_active(name));
    if let Some((_, rank, _)) = rules.find(|(.., applies)| applies(&ranked)) {
        return *rank;
    }
    match ranked.kind {
        OfferKind::Repair => OfferRank::Repair,
        OfferKind::Step => OfferRank::PartialFix,
        OfferKind::Choice => OfferRank::Choice,
        OfferKind::Sibling => OfferRank::AssumingOtherDesign,
    }
}

#[cfg(feature = "test-rooms")]
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    RANK_RULES.iter().map(|(name, ..)| *name)
}

fn is_partial_textbook_form(ranked: &RankedOffer<'_>) -> bool {
    ranked.kind == OfferKind::Step && ranked.offer.is_textbook_form
}

fn has_unlikely_key(ranked: &RankedOffer<'_>) -> bool {
    ranked.offer.party_of_unlikely_key().is_some()
}

/// Few brokers drop copies, so a cure that asks this of a broker without a product is not known to be complete.
fn relies_on_guess(ranked: &RankedOffer<'_>) -> bool {
    let is_guess = |assumption: &Assumption| match assumption {
        Assumption::Deduplication { broker, .. } => {
            let mut brokers = ranked.list.program.brokers.iter();
            brokers.any(|declared| declared.name == *broker && declared.product.is_none())
        }
        _ => false,
    };
    matches!(ranked.kind, OfferKind::Repair | OfferKind::Step)
        && ranked.offer.has_trait(EditTrait::NeedsRareBroker)
        && ranked.offer.assumptions.iter().any(is_guess)
}

fn holds_locks(offer: &Offer) -> bool {
    let spans_call = |caveat: &Caveat| matches!(caveat, Caveat::CallInTransaction(_));
    offer.slow_lock.is_some() || offer.remaining.iter().any(spans_call)
}

/// The lock ends a race, which a weaker promise would only accept.
fn ends_race_by_lock(ranked: &RankedOffer<'_>) -> bool {
    let offer = ranked.offer;
    let only_locks = offer.edits.len() == 1 && offer.has_trait(EditTrait::LocksRows);
    ranked.kind == OfferKind::Step && only_locks && offer.remaining.contains(&Caveat::HoldsWithoutCrash)
}

fn is_costly_fix(ranked: &RankedOffer<'_>) -> bool {
    ranked.kind == OfferKind::Step && (holds_locks(ranked.offer) || ranked.offer.setting.is_some())
}

fn is_fix_of_other_failure(ranked: &RankedOffer<'_>) -> bool {
    ranked.kind == OfferKind::Step && !ranked.offer.answers_shown_failure
}

/// The cures that it bundles come one by one before it.
fn is_bundle_beside_plain_choice(ranked: &RankedOffer<'_>) -> bool {
    ranked.offer.is_bundle() && ranked.list.has_partial_choice
}

/// The party probably takes no idempotency key, and then nothing better exists.
fn is_only_choice(ranked: &RankedOffer<'_>) -> bool {
    ranked.kind == OfferKind::Choice && ranked.list.is_choice_first
}

/// True if the offer weakens a promise about a queue. That ranks high, since a consumer must handle duplicates anyway.
fn is_choice_at_queue(ranked: &RankedOffer<'_>) -> bool {
    ranked
        .offer
        .choice
        .as_ref()
        .is_some_and(|choice| choice.first_party.is_none())
}

fn is_plain_other_design(ranked: &RankedOffer<'_>) -> bool {
    ranked.kind == OfferKind::Sibling && ranked.offer.assumptions.is_empty()
}
