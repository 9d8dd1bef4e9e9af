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
            let instructions = change.instructions.iter();
            let others = instructions.filter_map(|instruction| name_against(failure, change, instruction, language));
            for name in self
                .patterns_against(failure, change, language)
                .into_iter()
                .chain(others)
            {
                if !names.contains(&name) {
                    names.push(name);
                }
            }
        }
        (!names.is_empty()).then(|| names.join(" + "))
    }

    fn patterns_against(&self, failure: &Failure, change: &PartChange, language: Language) -> Vec<String> {
        let [inbox, outbox] = ["inbox", "outbox"].map(|name| texts::repair_rule(language, name).to_string());
        let mut names = Vec::new();
        if change.gains_inbox && failure.is_repeat() {
            if begins_in(failure, change) {
                names.push(inbox);
            } else if self.makes_effect(&change.part, failure) {
                names.push(texts::review_cure_at(language, &inbox, &change.part));
            }
        }
        if change.gains_outbox && begins_in(failure, change) {
            names.push(outbox);
        }
        names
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

fn begins_in(failure: &Failure, change: &PartChange) -> bool {
    change.handler.is_some() && change.handler == failure.handler
}

/// `None` if the instruction does nothing against this failure.
fn name_against(
    failure: &Failure,
    change: &PartChange,
    instruction: &Instruction,
    language: Language,
) -> Option<String> {
    let (is_there, is_repeat) = (begins_in(failure, change), failure.is_repeat());
    let edit = match instruction {
        Instruction::IdempotencyKey { party, .. } if is_repeat && failure.effect.as_ref() == Some(party) => {
            "idempotency-key"
        }
        Instruction::DeadLetterQueues { .. } if !is_repeat => "dead-letter",
        Instruction::OneTransaction | Instruction::Transaction { .. }
            if is_there && !is_repeat && !change.gains_outbox =>
        {
            "one-transaction"
        }
        Instruction::Move { .. } if is_there => return Some(texts::review_cure_order(language).to_owned()),
        _ => return None,
    };
    Some(texts::repair_rule(language, edit).to_string())
}
