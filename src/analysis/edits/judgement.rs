//! Decides whether a checked design may be offered, and what its offer must say.
//!
//! - A *repair* holds in its own run and at every crash point, also with other timings and a second item.
//!   If it is no known cure for this failure, no other fault may bring the failure back.
//! - A *choice* does so under its weaker promise.
//! - A *partial fix* removes the worst kind of failure, every failure that needs no crash, or every failure of one service, also in
//!   these variations. It may bring duplicates in exchange for something worse or for items that stay behind, and no other new kind.
//!   The run with the faults of the text must not get worse, nor keep its failure.
//! - No offer loses or invents an item under a kind of fault where the original did neither, or leaves one stuck or wrong where it held.
//!   Nor does it do worse than repeat something under a single fault that the original survived at that place.
//!   "Send after commit" alone is exempt from that if the original fails without a crash.
//!   Only a partial fix may add a duplicate under a kind of fault that the original survived. Waiting for a process that is gone for
//!   good does not count.

use super::candidate::{Candidate, Swept};
use super::faults;
use super::offer::Caveat;
use super::own_faults::assessed;
use super::table::ALL_EDITS;
use crate::analysis::search::{CheckState, Circumstance, DesignCheck, DesignFailure, FaultFilter};
use crate::analysis::verdict::{Finding, Note, Verdict};
use crate::base::sorting::Inserting;
use crate::base::value::Millis;
use crate::model::program::FindingKind::{self, Blocked, DeadLettered, Duplicate, Lost, Phantom, Stuck, WrongValue};
use crate::model::program::{Fault, FaultKind};
use std::collections::BTreeSet;

/// Added to the doubled duration of a fault. It exceeds the interval of a relay that an edit adds.
const LONGER: Millis = 30_000;

/// The results of the original under each kind of fault.
pub(super) struct Baseline {
    pub failures: Vec<DesignFailure>,
    /// The single faults under which it holds.
    pub survived: Vec<Fault>,
}

impl Baseline {
    /// A run without an end gets no faults. It is taken to fail under each as it does without, so any other failure of an offer is new.
    pub fn of(original: &Swept, check: &DesignCheck) -> Baseline {
        let mut failures = check.failures().to_vec();
        if check.state() == CheckState::Endless {
            for (alone, verdict) in [(true, original.candidate.undisturbed), (false, original.without_crash)] {
                failures.extend(FaultFilter::all().into_iter().map(|filter| DesignFailure {
                    circumstance: Circumstance::Fault { filter, alone },
                    verdict,
                    fault: None,
                }));
            }
        }
        let survived = check.by_fault().filter(|(_, verdict)| verdict.is_healthy());
        Baseline {
            failures,
            survived: Vec::from_iter(survived.map(|(fault, _)| fault.clone())),
        }
    }
}

/// True if the design qualifies as a partial fix, judged without the variations.
pub(super) fn is_progress(original: &Swept, design: &Swept) -> bool {
    let (before, after) = (original.verdicts(), design.verdicts());
    let is_gone = |kind| before.contains(&Verdict::Broken(kind)) && !after.contains(&Verdict::Broken(kind));
    let may_repeat = [Phantom, Lost, Stuck, Blocked, DeadLettered].into_iter().any(is_gone);
    // `NothingPromised` may be new here only because a broken promise hid it in the original.
    let is_allowed = |verdict: &Verdict| match verdict {
        Verdict::NothingPromised => {
            design.candidate.undisturbed == original.candidate.undisturbed || only_lacks_promise(design)
        }
        _ => before.contains(verdict) || may_repeat && *verdict == Verdict::Broken(Duplicate),
    };
    // A failure that only moves behind `until` is not gone.
    let unknown = |design: &Swept| {
        let runs = [design.without_crash, design.candidate.run.assessment.verdict];
        design
            .failing
            .iter()
            .chain(&runs)
            .filter(|verdict| **verdict == Verdict::Unknown)
            .count()
    };
    let losses = |own: &Swept| {
        own.failing
            .iter()
            .filter(|verdict| verdict.kind() == Some(Lost))
            .count()
    };
    // Verdicts sort worst first, so the greater one is better.
    after.iter().all(is_allowed)
        && !worsens_own_run(original, design, may_repeat)
        && answers_own_failure(original, design)
        && losses(design) * original.count.points <= losses(original) * design.count.points
        && unknown(design) <= unknown(original)
        && design.worst() != Verdict::Unknown
        && (design.worst() > original.worst()
            || cures_a_service(original, design)
            || original.fails_without_crash() && !design.fails_without_crash())
}

/// True if the run of a design would be *healthy* but for an outside party that no promise mentions.
fn only_lacks_promise(design: &Swept) -> bool {
    let own = &design.candidate.run.assessment;
    let mut gaps = own.notes.iter().filter(|note| note.decides(Verdict::NothingPromised));
    own.verdict == Verdict::NothingPromised && gaps.all(|note| matches!(note, Note::Unmentioned(..)))
}

/// True if the run that the author sees has more findings, or fails in another way. An edit can move a crash or a pause, so runs
/// with one cannot be compared.
fn worsens_own_run(original: &Swept, design: &Swept, may_repeat: bool) -> bool {
    let mut faults = original.scenario().faults.iter();
    let [before, after] = [original, design].map(|own| &own.candidate.run.assessment.findings);
    let count = |findings: &[Finding], kind| findings.iter().filter(|own| own.kind == kind).count();
    let has_grown = |own: &Finding| count(after, own.kind) > count(before, own.kind);
    !faults.any(|line| line.fault.kind().is_replaced_in_sweeps())
        && after
            .iter()
            .any(|own| has_grown(own) && !(may_repeat && own.kind == Duplicate))
}

/// True if an edit is a known cure for the failure that the author sees, and the run then holds or only repeats something.
fn answers_own_failure(original: &Swept, design: &Swept) -> bool {
    let [before, after] = [original, design].map(|own| own.candidate.run.assessment.verdict.kind());
    let proposal = design.proposal();
    let cures =
        |kind| proposal.setting.is_some() || proposal.edits.iter().any(|edit| ALL_EDITS[*edit].cures.contains(&kind));
    before.is_none_or(|kind| cures(kind) && after.is_none_or(|own| own == Duplicate && own != kind))
}

/// True if several services had failing crash points, and one of them has none now.
fn cures_a_service(original: &Swept, design: &Swept) -> bool {
    let (before, after) = (&original.weak_services, &design.weak_services);
    !design.fails_without_crash() && (1..before.len()).contains(&after.len()) && after.is_subset(before)
}

/// True if the design still qualifies as a partial fix with other timings and a second item.
pub(super) fn is_progress_in_variations(original: &Swept, design: &Swept, check: &DesignCheck) -> bool {
    let worst = variations(check)
        .map(|failure| failure.verdict)
        .fold(design.worst(), Verdict::min);
    let needs_crash = !design.fails_without_crash() && variations(check).all(|failure| failure.fault.is_some());
    let is_no_worse = worst >= original.worst().min(design.worst());
    let is_at_weak_service = |failure: &DesignFailure| {
        let process = failure.fault.as_ref().and_then(Fault::process);
        process.is_some_and(|process| design.weak_services.contains(&process.service))
    };
    let is_cured = original.fails_without_crash() && needs_crash
        || cures_a_service(original, design) && variations(check).all(is_at_weak_service);
    check.state() == CheckState::Done && (worst > original.worst() || is_no_worse && is_cured)
}

/// True if a kind of fault does harm that it did not do to the original.
pub(super) fn adds_harm(before: &[DesignFailure], check: &DesignCheck, may_repeat: bool) -> bool {
    under_faults(check.failures()).any(|failure| {
        let had = |kinds: &[FindingKind]| has(before, &failure.circumstance, kinds);
        match failure.verdict.kind() {
            Some(Phantom | Lost) => !had(&[Phantom, Lost]),
            Some(Duplicate) => !may_repeat && !had(&[Phantom, Lost, Duplicate]),
            Some(Stuck | WrongValue) => !had(&[Phantom, Lost, Duplicate, Stuck, Blocked, WrongValue]),
            _ => false,
        }
    })
}

/// True if a fault that the original survives, at the same place, now does worse than repeat something.
pub(super) fn fails_where_original_held(survived: &[Fault], check: &DesignCheck) -> bool {
    check.by_fault().any(|(fault, verdict)| {
        let is_harm = matches!(verdict.kind(), Some(Phantom | Lost | Stuck | Blocked | WrongValue));
        is_harm && fault.restart() != Some(None) && survived.contains(fault)
    })
}

/// True if the failure comes back when the faults of the text last longer, although the edit is no limit that its offer names.
pub(super) fn only_outlasts_fault(original: &Swept, offered: &Candidate) -> bool {
    let (scenario, kind) = (&offered.run.scenario, original.candidate.run.assessment.verdict.kind());
    let longer = |fault: &Fault| fault.with_duration(fault.duration()?.saturating_mul(2).saturating_add(LONGER));
    let own = faults(scenario);
    let stretched = Vec::from_iter(own.iter().map(|fault| longer(fault).unwrap_or_else(|| fault.clone())));
    if offered.proposal.is_limit()
        || stretched == own
        || kind.is_none()
        || offered.run.assessment.verdict.kind() == kind
    {
        return false;
    }
    let (assessment, _) = assessed(scenario, &stretched);
    assessment.verdict.kind() == kind
}

/// True if another fault, or a fault of the text at another place, brings back a failure of the original.
pub(super) fn keeps_failure(original: &Swept, check: &DesignCheck) -> bool {
    let kinds = original.kinds();
    under_faults(check.failures()).any(|failure| failure.verdict.kind().is_some_and(|kind| kinds.contains(&kind)))
}

/// The kinds of failure in the variations, for further edits.
pub(super) fn kinds_in_variations(check: &DesignCheck) -> Vec<FindingKind> {
    variations(check).filter_map(|failure| failure.verdict.kind()).collect()
}

/// Everything that still fails. `design` has the original promises; `check` is that of the offered text.
pub(super) fn caveats(original: &Swept, before: &[DesignFailure], design: &Swept, check: &DesignCheck) -> Vec<Caveat> {
    let worst = variations(check)
        .map(|failure| failure.verdict)
        .fold(design.worst(), Verdict::min);
    let known = design.verdicts();
    let others = under_other_faults(before, check, &known);
    let cured = original.worst().kind().filter(|_| worst > original.worst());
    let brings_back = |own: &Caveat| matches!(own, Caveat::OtherFaults(kind, _) if Some(*kind) == cured);
    let gone = cured.filter(|_| !others.iter().any(brings_back));
    let mut caveats = at_crash_points(design, gone);
    if original.fails_without_crash() && !design.fails_without_crash() && gone.is_none() {
        caveats.insert(0, Caveat::HoldsWithoutCrash);
    }
    for failure in variations(check).filter(|failure| !known.contains(&failure.verdict)) {
        let caveat = match failure.circumstance {
            Circumstance::SecondItem => Caveat::SecondItem(failure.verdict),
            _ => Caveat::OtherTiming(failure.verdict),
        };
        caveats.extend(Some(caveat).filter(|caveat| !caveats.contains(caveat)));
    }
    caveats.extend(others);
    if known.is_empty() && !check.has_second_item() {
        caveats.push(Caveat::NoSecondItem);
    }
    caveats
}

fn at_crash_points(design: &Swept, mut gone: Option<FindingKind>) -> Vec<Caveat> {
    let are_sent = design.fails_only_in_requests();
    let caveat = |verdict: Verdict| {
        let points = design.failing.iter().filter(|other| **other == verdict).count();
        match points == 0 || design.without_crash == verdict && verdict.kind().is_some() {
            true => Caveat::OwnFaults(verdict),
            false => Caveat::CrashPoints {
                gone: gone.take_if(|_| verdict != Verdict::NothingPromised),
                are_sent,
                verdict,
                points,
            },
        }
    };
    design.verdicts().into_iter().map(caveat).collect()
}

/// New dead letters, and the kinds of failure under other faults. Even one that the original had can now strike in other runs.
fn under_other_faults(before: &[DesignFailure], check: &DesignCheck, known: &BTreeSet<Verdict>) -> Vec<Caveat> {
    let is_own = |own: &DesignFailure| own.fault.is_none() && !needs_no_fault(own);
    let has_own_dead_letter =
        under_faults(check.failures()).any(|own| is_own(own) && own.verdict.kind() == Some(DeadLettered));
    let failures = || {
        let is_single =
            |failure: &&DesignFailure| matches!(failure.circumstance, Circumstance::Fault { alone: true, .. });
        let is_dead_letter = |failure: &DesignFailure| failure.verdict.kind() == Some(DeadLettered);
        let is_new =
            move |failure: &DesignFailure| !has(before, &failure.circumstance, failure.verdict.kind().as_slice());
        // The caveats about crash points tell of crashes only.
        let is_told = move |failure: &DesignFailure| {
            known.contains(&failure.verdict) && failure.fault.as_ref().is_some_and(|own| own.kind() == FaultKind::Crash)
        };
        under_faults(check.failures()).filter(move |failure| match is_dead_letter(failure) {
            // With the faults of the text, an added one plays no part if those leave a dead letter by themselves.
            true => is_new(failure) && (is_single(failure) || !has_own_dead_letter),
            false => is_single(failure) && failure.fault.is_some() && !is_told(failure),
        })
    };
    let kinds: BTreeSet<FindingKind> = failures().filter_map(|failure| failure.verdict.kind()).inserted();
    let caveat = |kind| {
        let of_kind = failures().filter(|failure| failure.verdict.kind() == Some(kind));
        let mut faults: Vec<FaultFilter> = of_kind
            .filter_map(|failure| failure.circumstance.filter().cloned())
            .collect();
        faults.dedup();
        match kind {
            DeadLettered if failures().any(|own| own.verdict.kind() == Some(kind) && needs_no_fault(own)) => {
                Caveat::NewDeadLetters(Vec::new())
            }
            DeadLettered => Caveat::NewDeadLetters(faults),
            _ => Caveat::OtherFaults(kind, faults),
        }
    };
    kinds.into_iter().map(caveat).collect()
}

fn needs_no_fault(failure: &DesignFailure) -> bool {
    failure.fault.is_none() && matches!(failure.circumstance, Circumstance::Fault { alone: true, .. })
}

fn has(failures: &[DesignFailure], circumstance: &Circumstance, kinds: &[FindingKind]) -> bool {
    let mut same = under_faults(failures).filter(|failure| failure.circumstance == *circumstance);
    same.any(|failure| failure.verdict.kind().is_some_and(|kind| kinds.contains(&kind)))
}

fn under_faults(failures: &[DesignFailure]) -> impl Iterator<Item = &DesignFailure> {
    failures
        .iter()
        .filter(|failure| failure.circumstance.filter().is_some() && !failure.is_waiting())
}

fn variations(check: &DesignCheck) -> impl Iterator<Item = &DesignFailure> {
    check
        .failures()
        .iter()
        .filter(|failure| failure.circumstance.filter().is_none())
}
