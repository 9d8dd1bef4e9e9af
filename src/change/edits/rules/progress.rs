//! Decides whether a design that is no repair is a *partial fix*.
//!
//! A design fails in *ways*: a promise and a kind of finding, after the crash of a service or without a crash. A partial fix
//! - takes away a way, for all crashes of one service at least, with an edit that is a known cure for it;
//! - or ends the failure of the text's own run, and with it the worst kind of failure or every failure that needs no crash.
//!
//! That must also hold with other timings and a second item. It adds no way to fail, apart from a duplicate in exchange for something worse,
//! and the text's own run gets no worse. If that run still fails as before, the design as a whole must fail less.
//!
//! If the original has only doubts, a partial fix keeps every promise and ends some of them.

use super::judgement::{variations, worst_with_variations};
use crate::base::value::Name;
use crate::change::edits::design::candidate::Candidate;
use crate::change::edits::design::swept::Swept;
use crate::judge::verdict::{BrokenHow, Note, Verdict};
use crate::model::program::FindingKind::{self, Blocked, DeadLettered, Duplicate, Lost, Phantom, Stuck};
use crate::search::{CheckState, DesignCheck, WayToFail};

/// A duplicate is a fair price for the end of one of these.
const WORTH_A_DUPLICATE: [FindingKind; 5] = [Phantom, Lost, Stuck, Blocked, DeadLettered];

/// True if the design qualifies as a partial fix, judged without the variations.
pub(crate) fn is_progress(original: &Swept, design: &Swept) -> bool {
    if original.candidate.counts_doubts() {
        return design.worst().is_healthy() && design.doubted.are_fewer_than(&original.doubted);
    }
    if is_worse_somewhere(original, design) {
        return false;
    }
    // Verdicts sort worst first, so the greater one is better.
    let ends_worst = design.worst() > original.worst() || now_needs_crash(original, design);
    let has_cure = !cured_ways(original, design).is_empty();
    match answers_shown_failure(&original.candidate, &design.candidate) {
        true => ends_worst || has_cure,
        // A failure that vanishes without a cure for it is only hidden by other timings.
        false => has_cure && fails_less(original, design) && design.candidate.run.failure().is_some(),
    }
}

/// True if a larger share of the crash points holds, fewer promises can break, or the worst outcome is milder.
fn fails_less(original: &Swept, design: &Swept) -> bool {
    let (before, after) = (original.count, design.count);
    after.holding * before.points > before.holding * after.points
        || design.broken.len() < original.broken.len()
        || design.worst() > original.worst()
}

/// True if the design still qualifies as a partial fix with other timings and a second item.
pub(crate) fn is_progress_in_variations(original: &Swept, design: &Swept, check: &DesignCheck) -> bool {
    if original.candidate.counts_doubts() {
        return check.holds();
    }
    if check.state() != CheckState::Done {
        return false;
    }
    let worst = worst_with_variations(design, check);
    if worst < original.worst().min(design.worst()) {
        return false;
    }

    let needs_crash = now_needs_crash(original, design) && variations(check).all(|failure| failure.fault.is_some());
    let ends_worst = worst > original.worst() || needs_crash;
    ends_worst && answers_shown_failure(&original.candidate, &design.candidate)
        || cured_ways(original, design)
            .iter()
            .any(|way| !check.fails_in_variation(way))
}

/// The ways to fail that the design has ended. One that has moved to a new relay, or stays without any crash, is not among them.
fn ended_ways<'s>(original: &'s Swept, design: &Swept) -> impl Iterator<Item = &'s WayToFail> {
    let is_new = |service: &Name| original.candidate.program().instance(service, 1).is_none();
    let elsewhere = design.ways.iter().filter(|way| way.crashed.as_ref().is_none_or(is_new));
    let moved = Vec::from_iter(elsewhere.map(WayToFail::how));
    let ways = original.ways.iter();
    ways.filter(move |way| !design.ways.contains(way) && !moved.contains(&way.how()))
}

/// Those of them for which an edit is a known cure. Any other may only be out of the reach of this run.
fn cured_ways<'s>(original: &'s Swept, design: &Swept) -> Vec<&'s WayToFail> {
    let proposal = design.proposal();
    let is_cure = |way: &&WayToFail| match proposal.setting {
        Some(_) => answers_shown_failure(&original.candidate, &design.candidate),
        None => proposal.cures(way.kind),
    };
    ended_ways(original, design).filter(is_cure).collect()
}

/// True if the original broke a promise without a crash, and the design does not.
pub(crate) fn now_needs_crash(original: &Swept, design: &Swept) -> bool {
    original.fails_without_crash() && !design.fails_without_crash()
}

fn is_worse_somewhere(original: &Swept, design: &Swept) -> bool {
    // A failure that only moves behind `until` is not gone.
    if design.worst() == Verdict::Unknown || unknown_runs(design) > unknown_runs(original) {
        return true;
    }
    let loses_more_often = losses(design) * original.count.points > losses(original) * design.count.points;
    loses_more_often
        || adds_failure(original, design)
        || adds_open_verdict(original, design)
        || worsens_written_run(original, design)
}

fn unknown_runs(design: &Swept) -> usize {
    let other_runs = [design.without_crash, design.candidate.run.assessment.verdict];
    let verdicts = design.failing.iter().chain(&other_runs);
    verdicts.filter(|verdict| **verdict == Verdict::Unknown).count()
}

fn losses(design: &Swept) -> usize {
    design.points_with(Verdict::Broken(Lost))
}

/// True if the design has ended something that is worse than a duplicate.
fn may_repeat(original: &Swept, design: &Swept) -> bool {
    let (before, after) = (original.kinds(), design.kinds());
    let is_ended = |kind: &FindingKind| {
        before.contains(kind) && !after.contains(kind) || ended_ways(original, design).any(|way| way.kind == *kind)
    };
    WORTH_A_DUPLICATE.iter().any(is_ended)
}

fn adds_failure(original: &Swept, design: &Swept) -> bool {
    let known = original.failures();
    let mut added = design.failures().into_iter().filter(|failure| !known.contains(failure));
    added.any(|(_, kind)| kind != Duplicate || !may_repeat(original, design))
}

/// The same for the verdicts that break no promise.
fn adds_open_verdict(original: &Swept, design: &Swept) -> bool {
    design.verdicts().into_iter().any(|verdict| match verdict {
        Verdict::Broken(_) => false,
        // It may be new only because a broken promise hid it in the original.
        Verdict::NothingPromised => {
            design.candidate.undisturbed != original.candidate.undisturbed && !only_lacks_promise(design)
        }
        _ => !original.verdicts().contains(&verdict),
    })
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
    // An edit can move a crash or a pause, so of runs with one only the verdicts can be compared.
    let faults = &original.scenario().faults;
    if faults.iter().any(|line| line.fault.kind().is_replaced_in_sweeps()) {
        let failures = original.candidate.run.failure().zip(design.candidate.run.failure());
        return failures.is_some_and(|(before, after)| after < before && after != Duplicate);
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

/// True if an edit is a known cure for the failure on show, and ends it. Where the run shows none, each edit answers.
pub(crate) fn answers_shown_failure(original: &Candidate, edited: &Candidate) -> bool {
    let Some(shown @ (_, shown_kind)) = original.run.shown_failure() else {
        return true;
    };
    if !edited.proposal.cures(shown_kind) && edited.proposal.setting.is_none() {
        return false;
    }

    // The run may keep its other failures, and repeat something in place of a worse one.
    let is_known = |failure: BrokenHow| original.run.failures().any(|known| known == failure);
    let is_traded = |(_, kind): BrokenHow| kind == Duplicate && shown_kind != Duplicate;
    let mut left = edited.run.failures();
    left.all(|failure| failure != shown && (is_known(failure) || is_traded(failure)))
}
