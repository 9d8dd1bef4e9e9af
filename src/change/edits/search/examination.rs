//! Examines a design of the shortlist: its thorough check, then its runs beside the original, then the search for its doubts.

use super::findings::Findings;
use crate::change::edits::design::candidate::{Candidate, LIMITS};
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::Offer;
use crate::change::edits::offer::regressions::SideBySide;
use crate::change::edits::read;
use crate::change::edits::rules::shortlist::Shortlisted;
use crate::search::{CheckOptions, CheckState, DesignCheck, KeptChecks};

/// The running stage of an examination.
#[allow(clippy::large_enum_variant, reason = "a search has one")]
pub(crate) enum OfferExamination {
    Check(Candidate, DesignCheck),
    Comparison {
        offer: Offer,
        comparison: SideBySide,
        /// If so, the search for doubts need not repeat the timings.
        has_held_in_timings: bool,
    },
    /// It also finds the rules of clients that the offer rests on.
    Doubts(Offer, DesignCheck),
}

#[allow(clippy::large_enum_variant, reason = "it is never stored")]
pub(crate) enum StageResult {
    Next(OfferExamination),
    Passed(Offer),
    Failed,
}

impl OfferExamination {
    /// `None` if the design has no text that could be offered.
    pub fn new(shortlisted: &Shortlisted, original: &Swept) -> Option<OfferExamination> {
        let (candidate, check) = shortlisted.start(original)?;
        Some(OfferExamination::Check(candidate, check))
    }

    /// Continues for about this much work. Returns true at the end of the stage.
    pub fn advance(&mut self, work: u64) -> bool {
        match self {
            OfferExamination::Check(_, check) | OfferExamination::Doubts(_, check) => check.advance(work),
            OfferExamination::Comparison { comparison, .. } => comparison.advance(),
        }
    }

    /// True if a limit has ended the thorough check.
    pub fn is_cut(&self) -> bool {
        matches!(self, OfferExamination::Check(_, check) if check.state() == CheckState::TooLarge)
    }

    /// Judges the stage that has ended. A whole check of the offered text goes to `kept`.
    pub fn conclude(
        self,
        shortlisted: &Shortlisted,
        findings: &mut Findings,
        kept: Option<&KeptChecks>,
    ) -> StageResult {
        match self {
            OfferExamination::Check(candidate, check) => after_check(shortlisted, &candidate, &check, findings),
            OfferExamination::Comparison {
                mut offer,
                comparison,
                has_held_in_timings,
            } => {
                if comparison.has_severe_loss() && !findings.may_lose(shortlisted) {
                    return StageResult::Failed;
                }
                offer.regressions = comparison.regressions;
                seek_doubts(offer, has_held_in_timings)
            }
            OfferExamination::Doubts(offer, check) => after_doubts(offer, check, kept),
        }
    }
}

fn after_check(
    shortlisted: &Shortlisted,
    candidate: &Candidate,
    check: &DesignCheck,
    findings: &mut Findings,
) -> StageResult {
    let Some(offer) = findings.judge(shortlisted, candidate, check) else {
        return StageResult::Failed;
    };
    let has_held_in_timings = check.has_held_in_all_timings();

    // Another design has other steps and promises.
    if candidate.proposal.names().is_empty() {
        return seek_doubts(offer, has_held_in_timings);
    }
    StageResult::Next(OfferExamination::Comparison {
        offer,
        comparison: SideBySide::new([&findings.original.candidate, candidate]),
        has_held_in_timings,
    })
}

/// Begins a whole check of the offered text, if that can add a doubt or a rule of a client.
fn seek_doubts(offer: Offer, has_held_in_timings: bool) -> StageResult {
    let Some(scenario) = read(&offer.text) else {
        return StageResult::Passed(offer);
    };
    if !offer.may_have_doubts() && !DesignCheck::may_assume_client(&scenario) {
        return StageResult::Passed(offer);
    }

    let options = CheckOptions::crashes(&scenario.bare_faults());
    let mut check = DesignCheck::of(&offer.text, &scenario, options, LIMITS);
    if has_held_in_timings {
        check = check.without_timings();
    }
    StageResult::Next(OfferExamination::Doubts(offer, check))
}

fn after_doubts(mut offer: Offer, check: DesignCheck, kept: Option<&KeptChecks>) -> StageResult {
    let result = check.result();
    if offer.may_have_doubts() {
        offer.doubts = result.doubts;
    }
    offer.client_rules = result.client_rules;
    if let Some(kept) = kept {
        kept.adopt(&offer.text, check);
    }
    StageResult::Passed(offer)
}
