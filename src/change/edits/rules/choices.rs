//! Decides where a weaker promise is offered.
//!
//! A *choice* weakens each promise that still breaks, so that the design holds. A *partial choice* weakens only the promise of the
//! failure on show, where that has no cure, and leaves the other failures to later offers.
//!
//! A party that reaches people seldom takes a key, so its repeats count as having no cure here. Its key is offered behind the choices.

use super::preferences::{AMONG_CHOICES, best_first};
use crate::base::value::Name;
use crate::change::edits::design::candidate::Proposal;
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::service_cure::{edited_service, makers_of, spans_services};
use crate::change::edits::table::{EditRole, Weaker, exactly_once_at, is_once_in_unread_queue};
use crate::judge::describe::reaches_people;
use crate::judge::verdict::{BrokenHow, Verdict};
use crate::model::program::FaultKind;
use crate::model::program::FindingKind::{Blocked, Duplicate, Lost, Stuck};
use crate::model::program::Scenario;
use crate::search::WayToFail;
use std::rc::Rc;

/// The weaker promises that may be offered for a design.
pub(super) fn weaker_promises(original: &Swept) -> impl Iterator<Item = Weaker> {
    let accepts_losses = may_accept_losses(original).then_some(Weaker::AtMostOne);
    [Weaker::AtLeastOne].into_iter().chain(accepts_losses)
}

/// To accept losses is no answer to a run that loses its item without a crash, or fails because of a refusal.
fn may_accept_losses(original: &Swept) -> bool {
    let is_lost = matches!(original.candidate.run.failure(), Some(Lost | Stuck | Blocked));
    let is_refused = original.candidate.has_fault(FaultKind::Refuse);
    match original.fails_without_crash() {
        true => !is_lost && !is_refused,
        false => !is_lost || !is_refused,
    }
}

/// The best first.
pub(super) fn whole_choices<'t>(original: &'t Rc<Swept>, tried: &'t [Rc<Swept>], weaker: Weaker) -> Vec<&'t Rc<Swept>> {
    let mut choices = Vec::from_iter(tried.iter().chain([original]));
    choices.retain(|design| design.proposal().setting.is_none() && is_choice(design, weaker));
    best_first(AMONG_CHOICES, original, choices)
}

/// The designs for a partial choice at this promise, the best first.
pub(super) fn partial_choices<'t>(
    original: &'t Rc<Swept>,
    tried: &'t [Rc<Swept>],
    (weaker, promise): (Weaker, usize),
) -> Vec<&'t Rc<Swept>> {
    let mut choices = Vec::from_iter(tried.iter().chain([original]));
    choices.retain(|design| is_partial_choice(original, design, (weaker, promise)));
    best_first(AMONG_CHOICES, original, choices)
}

/// "Twice" needs no edit. "Never" changes only the caller, ends the repetition, and adds nothing but the loss of that call.
pub(super) fn is_partial_choice(original: &Swept, design: &Swept, (weaker, promise): (Weaker, usize)) -> bool {
    let proposal = design.proposal();
    if weaker == Weaker::AtLeastOne {
        return proposal.names().is_empty();
    }
    if !proposal.has(EditRole::AtMostOnce) || changes_other_service(original, proposal, &[promise]) {
        return false;
    }
    let mut allowed = original.failures();
    allowed.remove(&(promise, Duplicate));
    allowed.insert((promise, Lost));
    design.failures().is_subset(&allowed) && design.verdicts().iter().all(|verdict| verdict.kind().is_some())
}

/// The promise of the failure on show, if only a crash repeats a call there and the party reaches people.
/// A repetition that needs no crash is a flaw of the design, and is not accepted on its own.
pub(crate) fn promise_without_cure(original: &Swept) -> Option<usize> {
    let (promise, kind) = original.candidate.run.shown_failure()?;
    let party = exactly_once_at(original.scenario(), promise)?;
    let repeats_anyway = |way: &WayToFail| way.how() == (promise, Duplicate) && way.crashed.is_none();
    let needs_crash = original.candidate.has_fault(FaultKind::Crash) && !original.ways.iter().any(repeats_anyway);
    (kind == Duplicate && needs_crash && reaches_people(party)).then_some(promise)
}

/// True if the edits give a key to a party that reaches people.
pub(crate) fn has_unlikely_key(original: &Swept, design: &Swept) -> bool {
    let (before, after) = (&original.scenario().program, &design.scenario().program);
    before.outsides.iter().zip(&after.outsides).any(|(old, new)| {
        reaches_people(&old.record.name) && old.record.uniques.is_empty() && !new.record.uniques.is_empty()
    })
}

/// True if a choice also mends a service that has no part in the effects whose promises it weakens.
pub(crate) fn is_bundle(original: &Swept, choice: &Swept) -> bool {
    let promises = Vec::from_iter(choice.broken.iter().copied());
    changes_other_service(original, choice.proposal(), &promises)
}

fn changes_other_service(original: &Swept, proposal: &Proposal, promises: &[usize]) -> bool {
    let Some(service) = edited_service(proposal) else {
        return spans_services(proposal);
    };
    let scenario = original.scenario();
    let effects = promises
        .iter()
        .filter_map(|promise| scenario.promises[*promise].relations().pop());
    let mut makers = effects.flat_map(|effect| makers_of(&scenario.program, effect));
    !makers.any(|maker| maker.name == service)
}

/// True if a weaker promise makes the design hold, and hides nothing that a key or an inbox would cure.
pub(super) fn is_choice(design: &Swept, weaker: Weaker) -> bool {
    holds_if_weakened(design, weaker) && !weakens_more_than_needed(design)
}

/// The choice for a repeat without a cure must not also accept the failure of a party which has a cure.
fn weakens_more_than_needed(design: &Swept) -> bool {
    let has_no_cure = |promise: &usize| repeats_without_cure(design.scenario(), *promise);
    design.broken.iter().any(has_no_cure) && !design.broken.iter().all(has_no_cure)
}

/// True for a promise whose repeats no edit of the design can prevent: at a party that reaches people, or in a queue that nobody reads.
fn repeats_without_cure(scenario: &Scenario, promise: usize) -> bool {
    exactly_once_at(scenario, promise).is_some_and(|party| reaches_people(party))
        || is_once_in_unread_queue(scenario, promise)
}

/// An outside party that must get a key before the design is the choice "perhaps twice".
pub(crate) fn party_to_get_key(design: &Swept) -> Option<&Name> {
    if !weakens_more_than_needed(design) || !holds_if_weakened(design, Weaker::AtLeastOne) {
        return None;
    }
    weakened_parties(design).find(|party| !reaches_people(party))
}

/// True if the design works without faults, and fails only in the way that the weaker promise accepts at an outside party. As it is,
/// it may also send twice to a queue whose receiver is not part of the text.
fn holds_if_weakened(design: &Swept, weaker: Weaker) -> bool {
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

/// The number of promises that a design breaks, without those whose repeats have no cure.
pub(super) fn other_flaws(design: &Swept) -> usize {
    let scenario = design.scenario();
    let has_no_cure = |(promise, kind): &BrokenHow| *kind == Duplicate && repeats_without_cure(scenario, *promise);
    let failures = design.failures().into_iter().filter(|failure| !has_no_cure(failure));
    let mut promises = Vec::from_iter(failures.map(|(promise, _)| promise));
    promises.dedup();
    promises.len()
}

/// True if all that is left is for the user to decide.
pub(crate) fn leaves_only_choices(design: &Swept) -> bool {
    design.holds() || !design.broken.is_empty() && other_flaws(design) == 0
}

/// The first outside party at which a choice weakens the promise. Either all of them reach people, or none does.
pub(crate) fn party_of_choice(design: &Swept) -> Option<Name> {
    weakened_parties(design).next().cloned()
}

fn weakened_parties(design: &Swept) -> impl Iterator<Item = &Name> {
    let promises = design.broken.iter();
    promises.filter_map(|promise| exactly_once_at(design.scenario(), *promise))
}
