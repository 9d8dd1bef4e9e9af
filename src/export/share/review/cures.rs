//! Names the changes that answer a failure.
//!
//! A loss is cured in the handler in which it begins. A repeat is cured there, too, or where its effect is made.

use super::failures::Failure;
use crate::base::texts::{self, Language};
use crate::change::edits::instructions::{Instruction, PartChange};
use crate::change::edits::{Offer, OfferKind};
use crate::judge::verdict;
use crate::model::program::{Relation, Scenario};

pub(super) struct Cures<'a> {
    changes: &'a [PartChange],
    /// The design with these changes.
    changed: &'a Scenario,
}

impl<'a> Cures<'a> {
    pub fn new(changes: &'a [PartChange], changed: &'a Scenario) -> Cures<'a> {
        Cures { changes, changed }
    }

    /// For a failure that the changed design no longer has.
    pub fn made(&self, failure: &Failure, language: Language) -> String {
        let named = self.named(failure, language);
        named.unwrap_or_else(|| texts::review_cure_below(language).to_owned())
    }

    /// For a failure that an offer may mend. `None` if it has nothing against it.
    pub fn offered(&self, failure: &Failure, offer: &Offer, language: Language) -> Option<String> {
        let is_whole = offer.kind != OfferKind::Step && offer.after.holding == offer.after.points;
        let named = self
            .named(failure, language)
            .filter(|_| offer.kind != OfferKind::Sibling);
        match is_whole {
            true => named.or_else(|| Some(offer.name(language))),
            false => named.map(|cure| texts::review_cure_in_part(language, &cure)),
        }
    }

    fn named(&self, failure: &Failure, language: Language) -> Option<String> {
        if let Some(accepted) = self.accepted(failure, language) {
            return Some(accepted);
        }
        let mut names: Vec<String> = Vec::new();
        for change in self.changes {
            let is_there = change.handler.is_some() && change.handler == failure.handler;
            let is_at_effect = failure.is_repeat() && self.makes_effect(&change.part, failure);
            for instruction in &change.instructions {
                let name = match name_against(instruction, failure.is_repeat(), language) {
                    Some(name) if is_there || matches!(instruction, Instruction::DeadLetterQueue { .. }) => name,
                    Some(name) if is_at_effect && drops_repeats(instruction) => {
                        texts::review_cure_at(language, &name, &change.part)
                    }
                    _ => continue,
                };
                if !names.contains(&name) {
                    names.push(name);
                }
            }
        }
        (!names.is_empty()).then(|| names.join(" + "))
    }

    /// Says that no promise of the changed design forbids the failure.
    fn accepted(&self, failure: &Failure, language: Language) -> Option<String> {
        let effect = self.effect(failure)?;
        let promises = self.changed.promises.iter();
        let mut allowed = promises
            .filter(|promise| promise.relations().last() == Some(&effect))
            .map(verdict::allowed_by);
        let is_accepted = allowed.all(|kind| kind == Some(failure.kind));
        is_accepted.then(|| texts::review_accepted(language).to_owned())
    }

    fn effect(&self, failure: &Failure) -> Option<Relation> {
        let program = &self.changed.program;
        let mut relations = program.relations();
        relations.find(|relation| Some(program.relation_name(*relation)) == failure.effect)
    }

    fn makes_effect(&self, service: &str, failure: &Failure) -> bool {
        let program = &self.changed.program;
        let mut services = program.services.iter().filter(|other| *other.name == *service);
        self.effect(failure)
            .is_some_and(|effect| services.any(|service| program.is_made_by(effect, service)))
    }
}

fn drops_repeats(instruction: &Instruction) -> bool {
    matches!(
        instruction,
        Instruction::Inbox { .. } | Instruction::IdempotencyKey { .. }
    )
}

/// `None` if it does nothing against this sort of failure.
fn name_against(instruction: &Instruction, is_repeat: bool, language: Language) -> Option<String> {
    let edit = match instruction {
        Instruction::Inbox { .. } if is_repeat => "inbox",
        Instruction::IdempotencyKey { .. } if is_repeat => "idempotency-key",
        Instruction::Outbox { .. } => "outbox",
        Instruction::DeadLetterQueue { .. } if !is_repeat => "dead-letter",
        Instruction::OneTransaction | Instruction::Transaction { .. } if !is_repeat => "one-transaction",
        Instruction::Move { .. } => return Some(texts::review_cure_order(language).to_owned()),
        Instruction::Add { .. } | Instruction::Replace { .. } | Instruction::Remove { .. } => {
            return Some(texts::review_cure_lines(language).to_owned());
        }
        _ => return None,
    };
    Some(texts::repair_rule(language, edit).to_string())
}
