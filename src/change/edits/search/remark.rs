//! The remark of a search: why there is no repair, or why every repair has a condition.

use super::findings::Findings;
use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::change::edits::offer::OfferKind;
use crate::engine::simulation::trace::Ended;
use crate::judge::describe::reaches_people;

/// The sentence above a list of offers, or in its place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum OfferRemark {
    /// With the edits that were tried.
    NothingQualifies(Vec<&'static str>),
    /// There are offers, and none of them is a repair or a partial fix.
    NoRepair,
    /// The search reached a limit.
    Incomplete {
        /// The run does not come to rest, so an `until` can shorten it.
        can_end_sooner: bool,
    },
    NoExactlyOnce {
        party: Name,
        may_take_key: bool,
    },
}

impl OfferRemark {
    /// `ended` is about the user's text without faults.
    pub fn incomplete(ended: Ended) -> OfferRemark {
        OfferRemark::Incomplete {
            can_end_sooner: matches!(ended, Ended::Until | Ended::Bound),
        }
    }

    pub fn sentence(&self, language: Language) -> String {
        match self {
            OfferRemark::NothingQualifies(tried) if tried.is_empty() => texts::offer_nothing_fits(language).to_owned(),
            OfferRemark::NothingQualifies(edits) => {
                format!("{} {}", texts::offer_nothing(language), tried(edits, language))
            }
            OfferRemark::NoRepair => texts::offer_no_repair(language).to_owned(),
            OfferRemark::Incomplete { can_end_sooner } => match can_end_sooner {
                true => texts::offer_incomplete(language).to_owned(),
                false => texts::offer_too_large(language).to_owned(),
            },
            OfferRemark::NoExactlyOnce { party, may_take_key } => match may_take_key {
                true => texts::offer_once_needs_key(language, party),
                false => texts::offer_never_once(language, party),
            },
        }
    }
}

/// "Tried: outbox, inbox."
pub(crate) fn tried(edits: &[&str], language: Language) -> String {
    let names = Vec::from_iter(edits.iter().map(|name| texts::repair_rule(language, name)));
    texts::offer_tried(language, &names.join(", "))
}

/// The remark of a search that has ended. `is_cut`: a limit has left texts unchecked.
pub(crate) fn final_remark(findings: &Findings, ended: Ended, is_cut: bool) -> Option<OfferRemark> {
    if findings.original.kinds_to_cure().is_empty() {
        return None;
    }
    let offers = &findings.offers;
    let has_repair = offers
        .iter()
        .any(|offer| offer.kind_if_checked() == OfferKind::Repair && offer.party_of_unlikely_key().is_none());
    if let Some(remark) = remark_on_exactly_once(findings, has_repair) {
        return Some(remark);
    }
    // A partial fix says what is left, and leads on to a search that has less to do.
    if has_repair || offers.iter().any(|offer| offer.partial_result.is_some()) {
        return None;
    }
    // A run that only goes round in a loop shows more once an `until` ends it.
    if is_cut || ended == Ended::Bound && findings.original.without_crash.kind().is_none() {
        return Some(OfferRemark::incomplete(ended));
    }
    if offers.is_empty() {
        return Some(OfferRemark::NothingQualifies(findings.tried_edits.clone()));
    }

    // "No repair" would contradict the count of an offer that holds.
    let has_holding = offers
        .iter()
        .any(|offer| offer.kind != OfferKind::Choice && offer.holds());
    (!has_holding).then_some(OfferRemark::NoRepair)
}

fn remark_on_exactly_once(findings: &Findings, has_repair: bool) -> Option<OfferRemark> {
    let party = findings.party_of_choice.clone()?;
    let may_take_key = !reaches_people(&party);

    // For a failure without any fault it would point away from the cure, unless the party seldom takes a key.
    let fails_without_fault = findings.original.candidate.undisturbed.kind().is_some();
    if fails_without_fault && (has_repair || may_take_key) {
        return None;
    }
    Some(OfferRemark::NoExactlyOnce { party, may_take_key })
}
