//! Decides whether a design that is no repair is a *partial fix*.
//!
//! It removes the worst kind of failure, every failure that needs no crash, or every failure of one service, also with other timings and
//! a second item. It may bring duplicates in exchange for something worse or for items that stay behind, and no other new kind.
//! The run with the faults of the text must not get worse, nor keep its failure.
//!
//! If the original has only doubts, a partial fix keeps every promise and ends some of them.

use super::candidate::Swept;
use super::judgement::{variations, worst_with_variations};
use super::table::ALL_EDITS;
use crate::analysis::search::{CheckState, DesignCheck, DesignFailure};
use crate::analysis::verdict::{Note, Verdict};
use crate::model::program::Fault;
use crate::model::program::FindingKind::{self, Blocked, DeadLettered, Duplicate, Lost, Phantom, Stuck};

/// A duplicate is a fair price for the end of one of these.
const WORTH_A_DUPLICATE: [FindingKind; 5] = [Phantom, Lost, Stuck, Blocked, DeadLettered];

/// True if the design qualifies as a partial fix, judged without the variations.
pub(super) fn is_progress(original: &Swept, design: &Swept) -> bool {
    if original.candidate.counts_doubts {
        return design.worst().is_healthy() && design.doubted.are_fewer_than(&original.doubted);
    }
    if is_worse_somewhere(original, design) || !answers_written_failure(original, design) {
        return false;
    }
    // Verdicts sort worst first, so the greater one is better.
    design.worst() > original.worst() || cures_a_service(original, design) || now_needs_crash(original, design)
}

/// True if the design still qualifies as a partial fix with other timings and a second item.
pub(super) fn is_progress_in_variations(original: &Swept, design: &Swept, check: &DesignCheck) -> bool {
    if original.candidate.counts_doubts {
        return check.holds();
    }
    if check.state() != CheckState::Done {
        return false;
    }
    let worst = worst_with_variations(design, check);
    if worst > original.worst() {
        return true;
    }
    if worst < original.worst().min(design.worst()) {
        return false;
    }

    if now_needs_crash(original, design) && variations(check).all(|failure| failure.fault.is_some()) {
        return true;
    }
    cures_a_service(original, design) && variations(check).all(|failure| is_at_weak_service(failure, design))
}

/// True if the original broke a promise without a crash, and the design does not.
pub(super) fn now_needs_crash(original: &Swept, design: &Swept) -> bool {
    original.fails_without_crash() && !design.fails_without_crash()
}

fn is_worse_somewhere(original: &Swept, design: &Swept) -> bool {
    // A failure that only moves behind `until` is not gone.
    if design.worst() == Verdict::Unknown || unknown_runs(design) > unknown_runs(original) {
        return true;
    }
    let loses_more_often = losses(design) * original.count.points > losses(original) * design.count.points;
    loses_more_often || adds_verdict(original, design) || worsens_written_run(original, design)
}

fn unknown_runs(design: &Swept) -> usize {
    let other_runs = [design.without_crash, design.candidate.run.assessment.verdict];
    let verdicts = design.failing.iter().chain(&other_runs);
    verdicts.filter(|verdict| **verdict == Verdict::Unknown).count()
}

fn losses(design: &Swept) -> usize {
    design.points_with(Verdict::Broken(Lost))
}

fn may_repeat(original: &Swept, design: &Swept) -> bool {
    let (before, after) = (original.kinds(), design.kinds());
    WORTH_A_DUPLICATE
        .iter()
        .any(|kind| before.contains(kind) && !after.contains(kind))
}

fn adds_verdict(original: &Swept, design: &Swept) -> bool {
    design
        .verdicts()
        .into_iter()
        .any(|verdict| !is_allowed(verdict, original, design))
}

fn is_allowed(verdict: Verdict, original: &Swept, design: &Swept) -> bool {
    match verdict {
        // It may be new only because a broken promise hid it in the original.
        Verdict::NothingPromised => {
            design.candidate.undisturbed == original.candidate.undisturbed || only_lacks_promise(design)
        }
        Verdict::Broken(Duplicate) if may_repeat(original, design) => true,
        _ => original.verdicts().contains(&verdict),
    }
}

/// True if the run of a design would be *healthy* but for an outside party that no promise mentions.
fn only_lacks_promise(design: &Swept) -> bool {
    let assessment = &design.candidate.run.assessment;
    if assessment.verdict != Verdict::NothingPromised {
        return false;
    }
    let mut gaps = assessment
        .notes
        .iter()
        .filter(|note| note.decides(Verdict::NothingPromised));
    gaps.all(|note| matches!(note, Note::Unmentioned(..)))
}

/// True if the run that the author sees has more findings, or fails in another way.
fn worsens_written_run(original: &Swept, design: &Swept) -> bool {
    // An edit can move a crash or a pause, so runs with one cannot be compared.
    let faults = &original.scenario().faults;
    if faults.iter().any(|line| line.fault.kind().is_replaced_in_sweeps()) {
        return false;
    }

    for kind in FindingKind::ALL {
        let is_excused = kind == Duplicate && may_repeat(original, design);
        if !is_excused && count_findings(design, kind) > count_findings(original, kind) {
            return true;
        }
    }
    false
}

fn count_findings(design: &Swept, kind: FindingKind) -> usize {
    let findings = &design.candidate.run.assessment.findings;
    findings.iter().filter(|finding| finding.kind == kind).count()
}

/// True if an edit is a known cure for the failure that the author sees, and the run then holds or only repeats something.
fn answers_written_failure(original: &Swept, design: &Swept) -> bool {
    let Some(failure) = original.candidate.run.failure() else {
        return true;
    };
    let proposal = design.proposal();
    let has_cure = proposal
        .edits
        .iter()
        .any(|edit| ALL_EDITS[*edit].cures.contains(&failure));
    if !has_cure && proposal.setting.is_none() {
        return false;
    }

    match design.candidate.run.failure() {
        None => true,
        Some(Duplicate) => failure != Duplicate,
        Some(_) => false,
    }
}

/// True if several services had failing crash points, and one of them has none now.
fn cures_a_service(original: &Swept, design: &Swept) -> bool {
    let (before, after) = (&original.weak_services, &design.weak_services);
    if design.fails_without_crash() || after.is_empty() {
        return false;
    }
    after.len() < before.len() && after.is_subset(before)
}

fn is_at_weak_service(failure: &DesignFailure, design: &Swept) -> bool {
    let process = failure.fault.as_ref().and_then(Fault::process);
    process.is_some_and(|process| design.weak_services.contains(&process.service))
}
