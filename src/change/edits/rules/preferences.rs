//! The order of the designs that compete for one slot. The first preference that tells two designs apart decides; else they keep
//! the order in which they were tried, the smallest first.
//!
//! Each has a witness in `tests/fixtures/offers/ranking.tsv`.

use super::progress::answers_shown_failure;
use super::witnesses::is_active;
use crate::base::sorting::SharedSort;
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::service_cure::edited_service;
use crate::change::edits::table::EditRole;
use crate::judge::verdict::Verdict;
use crate::model::program::FaultKind;
use std::cmp::Reverse;
use std::rc::Rc;

/// A name, and the cost of a design. The arguments are the original and that design.
pub(super) type Preference = (&'static str, fn(&Swept, &Swept) -> PreferenceCost);

/// The lowest wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum PreferenceCost {
    Count(usize),
    /// Verdicts sort worst first.
    Worst(Reverse<Verdict>),
}

pub(super) const AMONG_REPAIRS: &[Preference] = &[("repair-with-short-locks", short_locks)];

pub(super) const AMONG_CHOICES: &[Preference] = &[
    ("choice-assumes-nothing", no_assumption),
    ("choice-holds-without-crash", holds_without_crash),
    ("smallest-choice", smallest),
];

/// The place where a fix helps decides first, and then how well it helps.
pub(super) const AMONG_PARTIAL_FIXES: &[Preference] = &[
    ("fix-of-shown-failure", shown_failure),
    ("plain-flaw-assumes-nothing", plain_flaw_without_assumption),
    ("plain-flaw-with-short-locks", plain_flaw_with_short_locks),
    ("plain-flaw-with-fewest-edits", plain_flaw_with_fewest_edits),
    ("fix-leaves-mildest-failure", mildest_failure),
    ("fix-of-first-service", first_service),
    ("fix-leaves-fewest-failures", fewest_failures),
];

pub(super) fn best_first<'t>(
    preferences: &[Preference],
    original: &Swept,
    designs: Vec<&'t Rc<Swept>>,
) -> Vec<&'t Rc<Swept>> {
    let costs = |design: &Swept| {
        let active = preferences.iter().filter(|(name, _)| is_active(name));
        Vec::from_iter(active.map(|(_, cost)| cost(original, design)))
    };
    let mut ranked = Vec::from_iter(designs.into_iter().map(|design| (costs(design), design)));
    ranked.sort_shared_by(|(one, _), (other, _)| one.cmp(other));
    ranked.into_iter().map(|(_, design)| design).collect()
}

#[cfg(feature = "test-rooms")]
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    let all = AMONG_REPAIRS.iter().chain(AMONG_CHOICES).chain(AMONG_PARTIAL_FIXES);
    all.map(|(name, _)| *name)
}

fn avoid(is_so: bool) -> PreferenceCost {
    PreferenceCost::Count(usize::from(is_so))
}

fn smallest(_: &Swept, design: &Swept) -> PreferenceCost {
    PreferenceCost::Count(design.proposal().size)
}

fn short_locks(_: &Swept, design: &Swept) -> PreferenceCost {
    avoid(design.candidate.holds_locks_longer())
}

fn no_assumption(_: &Swept, design: &Swept) -> PreferenceCost {
    avoid(design.proposal().has(EditRole::Assumption))
}

fn holds_without_crash(_: &Swept, design: &Swept) -> PreferenceCost {
    avoid(design.fails_without_crash())
}

fn shown_failure(original: &Swept, design: &Swept) -> PreferenceCost {
    avoid(!answers_shown_failure(&original.candidate, &design.candidate))
}

/// A *plain flaw* fails in the run of the text without a crash. The user came with it, so it gets its plainest cure, and no key that
/// only hides it.
fn for_plain_flaw(original: &Swept, cost: PreferenceCost) -> PreferenceCost {
    let is_plain_flaw = original.candidate.run.failure().is_some() && !original.candidate.has_fault(FaultKind::Crash);
    if is_plain_flaw { cost } else { avoid(false) }
}

fn plain_flaw_without_assumption(original: &Swept, design: &Swept) -> PreferenceCost {
    for_plain_flaw(original, no_assumption(original, design))
}

fn plain_flaw_with_short_locks(original: &Swept, design: &Swept) -> PreferenceCost {
    for_plain_flaw(original, short_locks(original, design))
}

fn plain_flaw_with_fewest_edits(original: &Swept, design: &Swept) -> PreferenceCost {
    for_plain_flaw(original, PreferenceCost::Count(design.proposal().names().len()))
}

fn mildest_failure(_: &Swept, design: &Swept) -> PreferenceCost {
    PreferenceCost::Worst(Reverse(design.worst()))
}

/// Among the services that have a failing crash point, in the order in which the item passes them.
fn first_service(original: &Swept, design: &Swept) -> PreferenceCost {
    let service = edited_service(design.proposal());
    let mut along_the_way = original.weak_services.iter();
    let position = along_the_way.position(|weak| Some(weak) == service.as_ref());
    PreferenceCost::Count(position.unwrap_or(usize::MAX))
}

fn fewest_failures(_: &Swept, design: &Swept) -> PreferenceCost {
    PreferenceCost::Count(design.failures().len())
}
