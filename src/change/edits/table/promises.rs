//! Changes of a promise. They are never part of a repair, and their offer says what it no longer promises.

use crate::base::value::Name;
use crate::change::edits::reading::editable::Editable;
use crate::language::outline::{Block, Splice};
use crate::model::program::{EffectCount, FindingKind, Promise, PromiseKind, Relation, Scenario, TriggerKind};

/// The two weaker promises for cases where exactly-once cannot be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weaker {
    AtLeastOne,
    AtMostOne,
}

impl Weaker {
    /// The finding that it accepts.
    pub fn accepts(self) -> FindingKind {
        match self {
            Weaker::AtLeastOne => FindingKind::Duplicate,
            Weaker::AtMostOne => FindingKind::Lost,
        }
    }

    /// Its name among the edits of an offer.
    pub fn name(self) -> &'static str {
        match self {
            Weaker::AtLeastOne => "perhaps-twice",
            Weaker::AtMostOne => "perhaps-never",
        }
    }
}

/// The effect of a promise of exactly one.
fn exactly_one(promise: &Promise) -> Option<Relation> {
    match &promise.kind {
        PromiseKind::Each {
            count: EffectCount::One,
            effect,
            ..
        } => Some(effect.relation),
        _ => None,
    }
}

/// Returns the outside party if this promise wants exactly one effect there, excuses only refused items, and the party has no idempotency key.
pub fn exactly_once_at(scenario: &Scenario, promise: usize) -> Option<&Name> {
    let is_strict = |own: &&Promise| own.unless.is_empty() || own.excusing_status(&scenario.program).is_some();
    let promise = scenario.promises.get(promise).filter(is_strict)?;
    let Relation::Outside(index) = exactly_one(promise)? else {
        return None;
    };
    let record = &scenario.program.outsides.get(usize::from(index))?.record;
    record.uniques.is_empty().then_some(&record.name)
}

/// True if this promise wants exactly one message in a queue that no service receives from.
pub fn is_once_in_unread_queue(scenario: &Scenario, promise: usize) -> bool {
    let Some(Relation::Queue(index)) = scenario.promises.get(promise).and_then(exactly_one) else {
        return false;
    };
    let mut triggers = scenario.program.services.iter().flat_map(|service| &service.triggers);
    !triggers.any(|trigger| matches!(trigger.kind, TriggerKind::Receive { queue, .. } if queue == index))
}

/// The text in which these promises of exactly one effect are weaker.
pub fn weakened(editable: &Editable<'_>, promises: &[usize], weaker: Weaker) -> String {
    let words = match weaker {
        Weaker::AtLeastOne => "at least one",
        Weaker::AtMostOne => "at most one",
    };
    let mut splices = Vec::new();
    for block in promises
        .iter()
        .filter_map(|index| editable.declared("promise").nth(*index))
    {
        splices.extend(block.words.get(1).map(|count| (count.span(), words.to_owned())));
        splices.extend(without_sentences(editable, block));
        // A missing effect needs no excuse any more.
        let excuses = block
            .children
            .iter()
            .filter(|child| weaker == Weaker::AtMostOne && child.is("unless"));
        splices.extend(excuses.map(|excuse| (editable.lines(excuse), String::new())));
    }
    editable.spliced(splices)
}

/// Removes the sentences of a promise, because they would be false after the change.
pub(in crate::change::edits) fn without_sentences(editable: &Editable<'_>, promise: &Block<'_>) -> Vec<Splice> {
    let sentences = promise.sentences();
    sentences
        .map(|sentence| (editable.lines(sentence), String::new()))
        .collect()
}
