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
        if self.is_accepted(failure) {
            return texts::review_accepted(language).to_owned();
        }
        let named = self.named(failure, language);
        named.unwrap_or_else(|| texts::review_cure_below(language).to_owned())
    }

    /// For a failure that an offer may mend. `None` if it has nothing against it.
    pub fn offered(&self, failure: &Failure, offer: &Offer, language: Language) -> Option<String> {
        let is_whole = offer.kind != OfferKind::Step && offer.after.holding == offer.after.points;
        let named = self.named(failure, language);
        match offer.kind {
            OfferKind::Sibling => Some(offer.name(language)),
            _ if self.is_accepted(failure) => Some(texts::review_accept(language).to_owned()),
            _ if is_whole => named.or_else(|| Some(offer.name(language))),
            _ => named.map(|cure| texts::review_cure_in_part(language, &cure)),
        }
    }

    /// `None` if no change with a name answers it.
    fn named(&self, failure: &Failure, language: Language) -> Option<String> {
        let mut names: Vec<String> = Vec::new();
        for change in self.changes {
            for instruction in &change.instructions {
                let name = self.name_against(failure, change, instruction, language);
                names.extend(name.filter(|name| !names.contains(name)));
            }
        }
        (!names.is_empty()).then(|| names.join(" + "))
    }

    /// `None` if the instruction does nothing against this failure.
    fn name_against(
        &self,
        failure: &Failure,
        change: &PartChange,
        instruction: &Instruction,
        language: Language,
    ) -> Option<String> {
        let edit = |name: &str| texts::repair_rule(language, name).to_string();
        let (is_there, is_repeat) = (
            change.handler.is_some() && change.handler == failure.handler,
            failure.is_repeat(),
        );
        let has_outbox = (change.instructions.iter()).any(|other| matches!(other, Instruction::Outbox { .. }));
        match instruction {
            Instruction::Inbox { .. } if is_repeat && is_there => Some(edit("inbox")),
            Instruction::Inbox { .. } if is_repeat && self.makes_effect(&change.part, failure) => {
                Some(texts::review_cure_at(language, &edit("inbox"), &change.part))
            }
            Instruction::IdempotencyKey { party, .. } if is_repeat && failure.effect.as_ref() == Some(party) => {
                Some(edit("idempotency-key"))
            }
            Instruction::Outbox { .. } if is_there => Some(edit("outbox")),
            Instruction::DeadLetterQueues { .. } if !is_repeat => Some(edit("dead-letter")),
            Instruction::OneTransaction | Instruction::Transaction { .. } if is_there && !is_repeat && !has_outbox => {
                Some(edit("one-transaction"))
            }
            Instruction::Move { .. } if is_there => Some(texts::review_cure_order(language).to_owned()),
            _ => None,
        }
    }

    /// True if no promise of the changed design forbids the failure.
    fn is_accepted(&self, failure: &Failure) -> bool {
        let Some(effect) = self.effect(failure) else {
            return false;
        };
        let promises = self.changed.promises.iter();
        let mut about_it = promises.filter(|promise| promise.relations().last() == Some(&effect));
        about_it.all(|promise| verdict::allowed_by(promise) == Some(failure.kind))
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
