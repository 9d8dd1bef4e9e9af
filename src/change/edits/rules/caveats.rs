//! Lists the failures that an offer must name.

use super::judgement::{has_failure, under_faults, variations, worst_with_variations};
use super::progress::now_needs_crash;
use super::shortlist::is_known_to_hold;
use crate::base::sorting::Inserting;
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::Caveat;
use crate::judge::verdict::Verdict;
use crate::model::program::FaultKind;
use crate::model::program::FindingKind::{self, DeadLettered};
use crate::search::{Circumstance, DesignCheck, DesignFailure};
use std::collections::BTreeSet;

/// Everything that still fails. `design` has the original promises; `check` is that of the offered text.
pub(crate) fn all(original: &Swept, before: &[DesignFailure], design: &Swept, check: &DesignCheck) -> Vec<Caveat> {
    let known = design.verdicts();
    let of_other_faults = under_other_faults(before, check, &known);
    let gone = cured_kind(original, worst_with_variations(design, check), &of_other_faults);

    let mut caveats = Vec::new();
    if gone.is_none() && now_needs_crash(original, design) {
        caveats.push(Caveat::HoldsWithoutCrash);
    }
    caveats.extend(at_crash_points(design, gone));
    caveats.extend(in_variations(check, &known));
    caveats.extend(of_other_faults);
    if known.is_empty() && !check.has_second_item() && !is_known_to_hold(original, design) {
        caveats.push(Caveat::NoSecondItem);
    }
    caveats
}

/// The worst kind of the original, if it is gone and no other fault brings it back.
fn cured_kind(original: &Swept, worst_now: Verdict, of_other_faults: &[Caveat]) -> Option<FindingKind> {
    if worst_now <= original.worst() {
        return None;
    }
    let cured = original.worst().kind()?;
    let comes_back = of_other_faults
        .iter()
        .any(|caveat| matches!(caveat, Caveat::OtherFaults(kind, _) if *kind == cured));
    (!comes_back).then_some(cured)
}

/// The first caveat about a failure at crash points also names the kind that is `gone`.
fn at_crash_points(design: &Swept, mut gone: Option<FindingKind>) -> Vec<Caveat> {
    let mut caveats = Vec::new();
    for verdict in design.verdicts() {
        let points = design.points_with(verdict);
        let needs_no_crash = design.without_crash == verdict && verdict.kind().is_some();
        if points == 0 || needs_no_crash {
            caveats.push(Caveat::OwnFaults(verdict));
            continue;
        }
        caveats.push(Caveat::CrashPoints {
            gone: match verdict {
                Verdict::NothingPromised => None,
                _ => gone.take(),
            },
            are_sent: design.fails_only_in_requests(),
            verdict,
            points,
        });
    }
    caveats
}

fn in_variations(check: &DesignCheck, known: &BTreeSet<Verdict>) -> Vec<Caveat> {
    let mut caveats = Vec::new();
    for failure in variations(check) {
        let caveat = match failure.circumstance {
            Circumstance::SecondItem => Caveat::SecondItem(failure.verdict),
            _ => Caveat::OtherTiming(failure.verdict),
        };
        if !known.contains(&failure.verdict) && !caveats.contains(&caveat) {
            caveats.push(caveat);
        }
    }
    caveats
}

/// New dead letters, and the kinds of failure under other faults. Even one that the original had can now strike in other runs.
fn under_other_faults(before: &[DesignFailure], check: &DesignCheck, known: &BTreeSet<Verdict>) -> Vec<Caveat> {
    let mut failures = Vec::from_iter(under_faults(check.failures()));
    failures.retain(|failure| match failure.verdict.kind() {
        Some(DeadLettered) => is_new_dead_letter(failure, before, check),
        _ => is_untold_single_fault(failure, known),
    });

    let kinds: BTreeSet<FindingKind> = failures.iter().filter_map(|failure| failure.verdict.kind()).inserted();
    kinds.into_iter().map(|kind| of_kind(kind, &failures)).collect()
}

fn is_new_dead_letter(failure: &DesignFailure, before: &[DesignFailure], check: &DesignCheck) -> bool {
    if has_failure(before, &failure.circumstance, &[DeadLettered]) {
        return false;
    }
    // An added fault plays no part if those of the text leave a dead letter by themselves.
    is_without_written_faults(failure) || !under_faults(check.failures()).any(is_dead_letter_of_written_faults)
}

fn is_dead_letter_of_written_faults(failure: &DesignFailure) -> bool {
    failure.verdict.kind() == Some(DeadLettered) && failure.fault.is_none() && !is_without_written_faults(failure)
}

fn is_untold_single_fault(failure: &DesignFailure, known: &BTreeSet<Verdict>) -> bool {
    let Some(fault) = &failure.fault else { return false };
    // The caveats about crash points tell of crashes only.
    let is_told = fault.kind() == FaultKind::Crash && known.contains(&failure.verdict);
    is_without_written_faults(failure) && !is_told
}

fn of_kind(kind: FindingKind, failures: &[&DesignFailure]) -> Caveat {
    let mut faults = Vec::new();
    let mut needs_no_fault = false;
    for failure in failures.iter().filter(|failure| failure.verdict.kind() == Some(kind)) {
        faults.extend(failure.circumstance.filter().cloned());
        needs_no_fault |= failure.fault.is_none() && is_without_written_faults(failure);
    }
    faults.dedup();

    match kind {
        DeadLettered if needs_no_fault => Caveat::NewDeadLetters(Vec::new()),
        DeadLettered => Caveat::NewDeadLetters(faults),
        _ => Caveat::OtherFaults(kind, faults),
    }
}

fn is_without_written_faults(failure: &DesignFailure) -> bool {
    matches!(failure.circumstance, Circumstance::Fault { alone: true, .. })
}
