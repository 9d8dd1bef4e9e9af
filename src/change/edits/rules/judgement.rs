//! Decides whether a checked design may be offered.
//!
//! - A *repair* holds in its own run and at every crash point, also with other timings and a second item.
//!   If it is no known cure for this failure, no other fault may bring the failure back.
//! - A *choice* does so under its weaker promise.
//! - A *partial fix* has its rules in `progress`.
//! - No offer loses or invents an item under a kind of fault where the original did neither, or leaves one stuck or wrong where it held.
//!   Nor does it do worse than repeat something under a single fault that the original survived at that place.
//!   "Send after commit" alone is exempt from that if the original fails without a crash.
//!   Only a partial fix may add a duplicate under a kind of fault that the original survived. Waiting for a process that is gone for
//!   good does not count.
//!
//! A key, deduplication or more attempts are not offered for a design that fails without any fault, unless another edit ends that failure.
//! A transaction over a call or a `sleep` holds locks during slow work: it is offered only as a repair, or where the lock is the cure.
//! If the original never ends, its crash points are not counted, and no offer may add a loss under any fault.

use crate::base::value::Millis;
use crate::change::edits::design::candidate::Candidate;
use crate::change::edits::design::own_faults::assessed;
use crate::change::edits::design::swept::Swept;
use crate::engine::simulation::run;
use crate::judge::verdict::Verdict;
use crate::model::program::Fault;
use crate::model::program::FindingKind::{self, Blocked, Duplicate, Lost, Phantom, Stuck, WrongValue};
use crate::search::{CheckState, Circumstance, Comparison, DesignCheck, DesignFailure, FaultFilter, events_with_fault};

/// Added to the doubled duration of a fault. It exceeds the interval of a relay that an edit adds.
const LONGER: Millis = 30_000;

/// The results of the original under each kind of fault.
pub(crate) struct Baseline {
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

/// True if a kind of fault does harm that it did not do to the original.
pub(crate) fn adds_harm(before: &[DesignFailure], check: &DesignCheck, may_repeat: bool) -> bool {
    under_faults(check.failures()).any(|failure| {
        let as_bad: &[FindingKind] = match failure.verdict.kind() {
            Some(Phantom | Lost) => &[Phantom, Lost],
            Some(Duplicate) if !may_repeat => &[Phantom, Lost, Duplicate],
            Some(Stuck | WrongValue) => &[Phantom, Lost, Duplicate, Stuck, Blocked, WrongValue],
            _ => return false,
        };
        !has_failure(before, &failure.circumstance, as_bad)
    })
}

/// True if a fault that the original survives, at the same place, now does worse than repeat something.
pub(crate) fn fails_where_original_held(original: &Swept, survived: &[Fault], check: &DesignCheck) -> bool {
    check.by_fault().any(|(fault, verdict)| {
        let is_harm = matches!(verdict.kind(), Some(Phantom | Lost | Stuck | Blocked | WrongValue));
        let never_restarts = fault.restart() == Some(None);
        is_harm && !never_restarts && survived.contains(fault) && !does_unpromised_harm(fault, &original.candidate)
    })
}

/// A design with a doubt can keep its promises under a fault, and still end with a wrong value. It has not survived that fault.
fn does_unpromised_harm(fault: &Fault, original: &Candidate) -> bool {
    if !original.counts_doubts() {
        return false;
    }
    let scenario = &original.run.scenario;
    let events_max = events_with_fault(original.end.event_count());
    let comparison = Comparison::new(scenario, run(&scenario.program, &[], events_max), events_max);
    !comparison.differences(fault).is_empty()
}

/// True if the failure comes back when the faults of the text last longer, although the edit is no limit that its offer names.
pub(crate) fn only_outlasts_fault(original: &Swept, offered: &Candidate) -> bool {
    let Some(failure) = original.candidate.run.failure() else {
        return false;
    };
    if offered.proposal.is_limit() || offered.run.failure() == Some(failure) {
        return false;
    }

    let written = offered.run.scenario.bare_faults();
    let longer = Vec::from_iter(written.iter().map(lengthened));
    if longer == written {
        return false;
    }
    let (assessment, _) = assessed(&offered.run.scenario, &longer);
    assessment.verdict.kind() == Some(failure)
}

fn lengthened(fault: &Fault) -> Fault {
    let Some(duration) = fault.duration() else {
        return fault.clone();
    };
    let longer = duration.saturating_mul(2).saturating_add(LONGER);
    fault.with_duration(longer).unwrap_or_else(|| fault.clone())
}

/// True if another fault, or a fault of the text at another place, brings back a failure of the original.
pub(crate) fn keeps_failure(original: &Swept, check: &DesignCheck) -> bool {
    let kinds = original.kinds();
    under_faults(check.failures()).any(|failure| failure.verdict.kind().is_some_and(|kind| kinds.contains(&kind)))
}

/// The kinds of failure in the variations, for further edits.
pub(crate) fn kinds_in_variations(check: &DesignCheck) -> Vec<FindingKind> {
    variations(check).filter_map(|failure| failure.verdict.kind()).collect()
}

pub(crate) fn worst_with_variations(design: &Swept, check: &DesignCheck) -> Verdict {
    variations(check)
        .map(|failure| failure.verdict)
        .fold(design.worst(), Verdict::min)
}

pub(crate) fn has_failure(failures: &[DesignFailure], circumstance: &Circumstance, kinds: &[FindingKind]) -> bool {
    let mut same = under_faults(failures).filter(|failure| failure.circumstance == *circumstance);
    same.any(|failure| failure.verdict.kind().is_some_and(|kind| kinds.contains(&kind)))
}

/// The failures under other kinds of fault.
pub(crate) fn under_faults(failures: &[DesignFailure]) -> impl Iterator<Item = &DesignFailure> {
    failures
        .iter()
        .filter(|failure| failure.circumstance.filter().is_some() && !failure.is_waiting())
}

/// The failures with other timings or a second item.
pub(crate) fn variations(check: &DesignCheck) -> impl Iterator<Item = &DesignFailure> {
    check
        .failures()
        .iter()
        .filter(|failure| failure.circumstance.filter().is_none())
}
