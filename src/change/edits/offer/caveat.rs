//! The caveats of an offer, and their sentences.

use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::judge::describe;
use crate::judge::verdict::Verdict;
use crate::model::program::FindingKind;
use crate::search::FaultFilter;

/// Something that the reader of an offer must know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Caveat {
    /// The crash points of a choice are counted under its weaker promise.
    WeakerPromise,
    /// The original broke a promise without a crash, and this design does not.
    HoldsWithoutCrash,
    /// Crash points that do not hold; for a choice, under the original promise. `gone` is the worst kind of the original, if that is cured.
    CrashPoints {
        gone: Option<FindingKind>,
        verdict: Verdict,
        points: usize,
        /// The effects are messages or calls, not rows.
        are_sent: bool,
    },
    /// The verdict with the faults of the text, or with none.
    OwnFaults(Verdict),
    OtherTiming(Verdict),
    SecondItem(Verdict),
    NoSecondItem,
    OtherFaults(FindingKind, Vec<FaultFilter>),
    /// Empty if no fault is needed.
    NewDeadLetters(Vec<FaultFilter>),
    /// A transaction now stays open during a call of this outside party or service.
    CallInTransaction(Name),
    /// The new value of a number holds, and a nearer one may hold, too. The *border* is the last value that holds.
    NoExactBorder,
    /// The new value outlasts the faults of the check, but may not outlast longer faults.
    LongerFaults,
}

impl Caveat {
    pub(super) fn is_warning(&self) -> bool {
        match self {
            Caveat::OtherFaults(kind, _) => matches!(kind, FindingKind::Lost | FindingKind::Phantom),
            Caveat::WeakerPromise
            | Caveat::NewDeadLetters(_)
            | Caveat::LongerFaults
            | Caveat::OwnFaults(_)
            | Caveat::OtherTiming(_)
            | Caveat::SecondItem(_) => true,
            Caveat::HoldsWithoutCrash
            | Caveat::CrashPoints { .. }
            | Caveat::NoSecondItem
            | Caveat::CallInTransaction(_)
            | Caveat::NoExactBorder => false,
        }
    }

    pub fn sentence(&self, language: Language) -> String {
        let listed = |faults: &[FaultFilter]| {
            let faults = faults.iter().map(|filter| describe::fault_filter(filter, language));
            faults.collect::<Vec<_>>().join(", ")
        };
        match self {
            Caveat::WeakerPromise => texts::offer_weaker_promise(language).to_owned(),
            Caveat::HoldsWithoutCrash => texts::offer_holds_without_crash(language).to_owned(),
            Caveat::CrashPoints {
                gone,
                verdict,
                points,
                are_sent,
            } => {
                let is_sent_twice = *are_sent && verdict.kind() == Some(FindingKind::Duplicate);
                let failure = texts::offer_points_fail(
                    language,
                    points,
                    if is_sent_twice { "sent-twice" } else { verdict.slug() },
                );
                match gone {
                    Some(kind) => texts::offer_cured_but(language, &failure, Verdict::Broken(*kind).slug()),
                    None => format!("{failure}."),
                }
            }
            Caveat::OwnFaults(verdict) => texts::offer_own_run_fails(language, &verdict.word(language)),
            Caveat::OtherTiming(verdict) => texts::offer_other_timing(language, &verdict.word(language)),
            Caveat::SecondItem(verdict) => texts::offer_second_item(language, &verdict.word(language)),
            Caveat::NoSecondItem => texts::offer_no_second_item(language).to_owned(),
            Caveat::OtherFaults(kind, faults) => {
                texts::offer_other_faults(language, &listed(faults), &describe::finding_kind(*kind, language))
            }
            Caveat::NewDeadLetters(faults) if faults.is_empty() => {
                texts::offer_dead_letter_without_fault(language).to_owned()
            }
            Caveat::NewDeadLetters(faults) => texts::offer_new_dead_letters(language, &listed(faults)),
            Caveat::CallInTransaction(party) => texts::offer_call_in_transaction(language, party),
            Caveat::NoExactBorder => texts::offer_no_exact_border(language).to_owned(),
            Caveat::LongerFaults => texts::offer_longer_faults(language).to_owned(),
        }
    }
}
