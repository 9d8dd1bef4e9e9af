//! Selects the designs that get the thorough check, for each slot in the list of offers.

use super::candidate::{Candidate, Proposal, Swept};
use super::editable::Editable;
use super::keys::takes_no_key;
use super::progress::is_progress;
use super::read;
use super::table::{EditRole, Weaker, exactly_once_at, is_once_in_unread_queue, weakened};
use super::vetoes;
use crate::analysis::search::DesignCheck;
use crate::analysis::verdict::Verdict;
use crate::base::sorting::SharedSort;
use crate::base::value::Name;
use crate::catalog::scenarios::{self, Preset};
use crate::model::program::FindingKind::{Blocked, Duplicate, Lost, Stuck};
use crate::model::program::{Design, FaultKind, Scenario};
use std::cmp::Reverse;
use std::rc::Rc;

/// Limit of designs per slot. Many candidates for a choice fail late: the weaker promise reveals a finding that a worse one hid.
const TRIES_MAX: usize = 24;

/// Limit of preset variants that are considered as siblings.
const SIBLINGS_MAX: usize = 12;

/// Edits that move statements or the borders of a transaction.
const REBUILDING: [&str; 5] = [
    "outbox",
    "one-transaction",
    "lock-rows",
    "mark-after-sending",
    "send-after-commit",
];

/// Edits that absorb or outlast a failure, and leave its cause.
const ABSORBING: [&str; 4] = [
    "idempotency-key",
    "deduplication",
    "more-attempts",
    "unlimited-attempts",
];

/// A position in the list of offers. It takes one offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OfferSlot {
    /// A repair that changes only what the user controls.
    OwnRepair,
    /// A repair in the user's system that only changes a number, or holds locks during slow work.
    LesserRepair,
    /// A repair that declares a feature of another system.
    AssumingRepair,
    PartialFix,
    Choice(Weaker),
    Sibling,
}

impl OfferSlot {
    /// The proposal as it is offered: a choice has weaker promises.
    pub fn offered(self, design: &Swept) -> Proposal {
        let mut proposal = design.proposal().clone();
        if let OfferSlot::Choice(weaker) = self {
            let promises: Vec<usize> = design.broken.iter().copied().collect();
            proposal.text = weakened(&Editable::new(&proposal.text, &design.written()), &promises, weaker);
        }
        proposal
    }

    /// True if the crash points of a design qualify it for this slot.
    pub fn takes(self, original: &Swept, design: &Swept) -> bool {
        match self {
            OfferSlot::PartialFix => is_progress(original, design),
            OfferSlot::Choice(weaker) => is_choice(design, weaker),
            _ => design.holds(),
        }
    }
}

pub(super) enum Finalist {
    Edited(OfferSlot, Rc<Swept>),
    Sibling(&'static Preset),
}

impl Finalist {
    pub fn place(&self) -> OfferSlot {
        match self {
            Finalist::Edited(place, _) => *place,
            Finalist::Sibling(_) => OfferSlot::Sibling,
        }
    }

    /// The names of its edits, or that of its choice.
    pub fn names(&self) -> Vec<&'static str> {
        match self {
            Finalist::Edited(OfferSlot::Choice(weaker), _) => vec![weaker.name()],
            Finalist::Edited(_, design) => design.proposal().names(),
            Finalist::Sibling(_) => Vec::new(),
        }
    }

    /// The text that would be offered, and its check.
    pub fn start(&self, original: &Swept) -> Option<(Candidate, DesignCheck)> {
        let (place, design) = match self {
            Finalist::Edited(place, design) => (place, design),
            Finalist::Sibling(preset) => {
                let scenario =
                    read(preset.text).filter(|scenario| Design::of(scenario) != Design::of(original.scenario()))?;
                let sibling = Candidate::original(preset.text, scenario);
                let check = sibling.check().with_assumptions();
                return Some((sibling, check));
            }
        };
        let candidate = vetoes::admitted(place.offered(design), &original.candidate)?;
        let check = candidate
            .check()
            .with_variations_of(&candidate.run.text, &original.candidate.run.text);
        let check = match design.is_no_known_cure(original) {
            true => check.with_moved_faults(),
            false => check,
        };
        Some((candidate, check.with_other_faults().with_assumptions()))
    }
}

/// Returns the finalists of all slots except `OwnRepair`, the best of each slot first. If `repair` is given, only partial fixes towards it.
pub(super) fn all(original: &Rc<Swept>, tried: &[Rc<Swept>], repair: Option<&[&str]>) -> Vec<Finalist> {
    let mut finalists = Vec::new();
    let mut add = |place: OfferSlot, mut designs: Vec<&Rc<Swept>>| {
        // A transaction over a call or other slow work is worth its price only as a complete cure, or if the lock is the cure.
        designs.retain(|own| match place {
            _ if own.candidate.undisturbed.kind().is_some() && original.candidate.undisturbed.kind().is_none() => false,
            _ if only_hides(original, own.proposal(), tried) => false,
            _ if !own.candidate.holds_locks_longer() => true,
            OfferSlot::LesserRepair => true,
            // A crash during the call would roll back the mark on which "at most one" relies.
            OfferSlot::Choice(Weaker::AtMostOne) => false,
            _ => own.proposal().only_locks(),
        });
        finalists.extend(
            designs
                .into_iter()
                .take(TRIES_MAX)
                .map(|design| Finalist::Edited(place, Rc::clone(design))),
        );
    };
    add(OfferSlot::PartialFix, partial_fixes(original, tried, repair));
    if repair.is_some() {
        return finalists;
    }
    let holding =
        |is_it: &dyn Fn(&Swept) -> bool| Vec::from_iter(tried.iter().filter(|design| design.holds() && is_it(design)));
    let mut lesser = holding(&|design| {
        design.proposal().is_own() && (design.proposal().setting.is_some() || design.candidate.holds_locks_longer())
    });
    lesser.sort_shared_by_key(|design| (design.candidate.holds_locks_longer(), design.proposal().size));
    add(OfferSlot::LesserRepair, lesser);
    let assumes = |design: &&Rc<Swept>| {
        design.proposal().has(EditRole::Assumption) && !design.proposal().has(EditRole::AtMostOnce)
    };
    let mut assuming: Vec<_> = tried.iter().filter(|design| design.holds()).filter(assumes).collect();
    assuming.sort_shared_by_key(|design| (design.candidate.holds_locks_longer(), design.proposal().size));
    add(OfferSlot::AssumingRepair, assuming);
    // A design that keeps its promises needs no weaker one, and a sibling may have the same doubt.
    if original.candidate.counts_doubts {
        return finalists;
    }
    // To accept losses is no answer to a run that loses its item without a crash, or fails because of a refusal.
    let is_lost = matches!(
        original.candidate.run.assessment.verdict.kind(),
        Some(Lost | Stuck | Blocked)
    );
    let is_refused = original.candidate.has_fault(FaultKind::Refuse);
    let may_lose = match original.fails_without_crash() {
        true => !is_lost && !is_refused,
        false => !is_lost || !is_refused,
    };
    for weaker in [Weaker::AtLeastOne]
        .into_iter()
        .chain(may_lose.then_some(Weaker::AtMostOne))
    {
        let mut choices: Vec<_> = tried
            .iter()
            .chain([original])
            .filter(|design| design.proposal().setting.is_none() && is_choice(design, weaker))
            .collect();
        choices.sort_shared_by_key(|design| {
            (
                design.broken.len(),
                design.proposal().has(EditRole::Assumption),
                design.fails_without_crash(),
                design.proposal().size,
            )
        });
        add(OfferSlot::Choice(weaker), choices);
    }
    finalists.extend(siblings(original).into_iter().map(Finalist::Sibling));
    finalists
}

/// True if a failure that needs no fault would stay, and only be absorbed by a key or by further attempts.
pub(super) fn only_hides(original: &Swept, proposal: &Proposal, tried: &[Rc<Swept>]) -> bool {
    let absorbs = |own: &Proposal| own.names().iter().any(|name| ABSORBING.contains(name));
    let is_cure = |part: &Rc<Swept>| {
        let is_part = part
            .proposal()
            .names()
            .iter()
            .all(|name| proposal.names().contains(name));
        is_part
            && part.proposal().is_own()
            && !absorbs(part.proposal())
            && part.candidate.undisturbed.kind() != original.candidate.undisturbed.kind()
    };
    original.candidate.undisturbed.kind().is_some() && absorbs(proposal) && !tried.iter().any(is_cure)
}

fn partial_fixes<'t>(original: &Swept, tried: &'t [Rc<Swept>], repair: Option<&[&str]>) -> Vec<&'t Rc<Swept>> {
    let is_step = |design: &&Rc<Swept>| match (design.proposal(), repair) {
        (proposal, Some(repair)) => {
            let names = proposal.names();
            let is_part = names.len() < repair.len() && names.iter().all(|name| repair.contains(name));
            is_part && !design.holds() && design.worst() > original.worst()
        }
        (proposal, None) if proposal.has(EditRole::Receiver) => design.holds(),
        // A caller that got no reply must ask again, so only a key helps. A design that holds with it has another slot.
        (proposal, None) if proposal.names() == ["idempotency-key"] => {
            original.candidate.has_fault(FaultKind::LoseReply) && !design.holds()
        }
        // Three changes are too many for a part of a cure, and a higher limit must save at least one crash point.
        (proposal, None) if proposal.names().len() > 2 || proposal.is_limit() && design.count.holding == 0 => false,
        // Together with another change, one that rebuilds a block has effects that neither cost describes.
        (proposal, None)
            if proposal.names().len() > 1 && proposal.names().iter().any(|own| REBUILDING.contains(own)) =>
        {
            false
        }
        // An outbox does nothing against duplicates, unless it completes another cure.
        (proposal, None) if proposal.names().contains(&"outbox") && original.kinds() == [Duplicate] => false,
        // If such a design holds, it belongs in `LesserRepair`.
        (proposal, None) if proposal.setting.is_some() || design.candidate.holds_locks_longer() => {
            proposal.is_own() && !design.holds()
        }
        (proposal, None) => proposal.is_own(),
    };
    let mut partial_fixes: Vec<_> = tried
        .iter()
        .filter(is_step)
        .filter(|design| is_progress(original, design))
        .collect();
    // A repeated request may be unavoidable; a repeated write to the service's database is not.
    partial_fixes.sort_shared_by_key(|design| {
        (
            Reverse(design.worst()),
            design.fails_without_crash(),
            !design.fails_only_in_requests(),
            design.candidate.holds_locks_longer(),
            design.proposal().size,
        )
    });
    partial_fixes
}

/// True if the design works without faults, and fails only in the way that the weaker promise accepts at an outside party. As it is,
/// it may also send twice to a queue whose receiver is not part of the text.
fn is_choice(design: &Swept, weaker: Weaker) -> bool {
    let may_repeat = weaker == Weaker::AtLeastOne && design.proposal().edits.is_empty();
    let is_elsewhere = |promise: &usize| {
        exactly_once_at(design.scenario(), *promise).is_some()
            || may_repeat && is_once_in_unread_queue(design.scenario(), *promise)
    };
    // An edit that accepts losses has no place in a choice that promises none.
    (weaker == Weaker::AtMostOne || !design.proposal().has(EditRole::AtMostOnce))
        && (weaker == Weaker::AtLeastOne || !design.fails_without_crash())
        && design.candidate.undisturbed.is_healthy()
        && design.verdicts().into_iter().eq([Verdict::Broken(weaker.accepts())])
        && !design.broken.is_empty()
        && design.broken.iter().all(is_elsewhere)
}

/// The outside party at which a choice weakens the promise. Prefers a party that accepts no idempotency key.
pub(super) fn party_of_choice(design: &Swept) -> Option<Name> {
    let parties = design
        .broken
        .iter()
        .filter_map(|promise| exactly_once_at(design.scenario(), *promise));
    parties.min_by_key(|party| !takes_no_key(party)).cloned()
}

/// The variants of a text that are known to hold at every crash point, those with the same task first.
fn siblings(original: &Swept) -> Vec<&'static Preset> {
    let numbers = scenarios::design_numbers();
    let holds = |preset: &&Preset| {
        numbers
            .get(preset.id)
            .is_some_and(|count| count.points > 0 && count.holding == count.points)
    };
    let variants = original.scenario().variants.iter().filter_map(|id| scenarios::find(id));
    let is_comparable =
        |preset: &&Preset| read(preset.text).is_some_and(|scenario| has_same_task(original.scenario(), &scenario));
    let (mut siblings, others): (Vec<_>, Vec<_>) = variants.filter(holds).take(SIBLINGS_MAX).partition(is_comparable);
    siblings.extend(others);
    siblings
}

/// False for a sibling that holds because it lacks a party: without a bank nothing is paid twice.
pub(super) fn has_same_task(original: &Scenario, sibling: &Scenario) -> bool {
    let (original, sibling) = (&original.program, &sibling.program);
    sibling.outsides.len() >= original.outsides.len()
        && (original.databases.is_empty() || !sibling.databases.is_empty())
}
