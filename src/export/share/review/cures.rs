//! Names the changes that answer a failure.
//!
//! A loss is cured in the handler in which it begins. A repeat is cured there, too, or where its effect is made.

use super::failures::{Failure, ListedHarm};
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::change::edits::instructions::MadeEdit;
use crate::change::edits::{Offer, OfferKind};
use crate::judge::verdict;
use crate::model::program::{Program, Relation, Scenario};

pub(super) struct Cures<'a> {
    edits: &'a [MadeEdit],
    /// The design with the failures.
    failing: &'a Scenario,
    /// The design with these edits.
    changed: &'a Scenario,
}

impl<'a> Cures<'a> {
    pub fn new(edits: &'a [MadeEdit], (failing, changed): (&'a Scenario, &'a Scenario)) -> Cures<'a> {
        Cures {
            edits,
            failing,
            changed,
        }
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

    /// Lists the edits that cure a failure, each once. An edit outside the failing service names its own service.
    /// Returns `None` if no named edit cures the failure.
    fn named(&self, failure: &Failure, language: Language) -> Option<String> {
        let mut answers = Vec::from_iter(self.edits.iter().filter(|made| self.answers(made, failure)));
        // A changed declaration helps in general, and is named only if nothing else answers the failure.
        let is_general = |made: &&MadeEdit| made.handler.is_none() && made.target.is_none();
        if !answers.iter().all(is_general) {
            answers.retain(|made| !is_general(made));
        }
        answers.sort_shared_by_key(|made| made.handler != failure.handler);
        let mut names = Vec::new();
        for (index, made) in answers.iter().enumerate() {
            if answers[..index]
                .iter()
                .any(|earlier| earlier.edit.name == made.edit.name)
            {
                continue;
            }
            let name = texts::repair_rule(language, made.edit.name);
            names.push(
                match made
                    .handler
                    .as_ref()
                    .filter(|handler| Some(&handler.service) != failure.service.as_ref())
                {
                    Some(handler) => texts::review_cure_at(language, &name, &handler.service),
                    None => name.to_string(),
                },
            );
        }
        (!names.is_empty()).then(|| names.join(" + "))
    }

    fn answers(&self, made: &MadeEdit, failure: &Failure) -> bool {
        let mut harms = failure.harms.iter().filter(|harm| made.edit.cures.contains(&harm.kind));
        match (&made.handler, &made.target) {
            (_, Some(target)) => harms.any(|harm| harm.effect.as_ref() == Some(target)),
            (Some(handler), None) => harms.any(|harm| {
                let is_there = failure.handler.as_ref().is_none_or(|failing| failing == handler);
                is_there || harm.is_repeat() && self.makes_effect(&handler.service, harm)
            }),
            (None, None) => harms.next().is_some(),
        }
    }

    /// True if no promise of the changed design forbids the worst harm of the failure.
    fn is_accepted(&self, failure: &Failure) -> bool {
        let Some(effect) = effect_in(&self.changed.program, failure.worst()) else {
            return false;
        };
        let promises = self.changed.promises.iter();
        let mut about_it = promises.filter(|promise| promise.relations().last() == Some(&effect));
        about_it.all(|promise| verdict::allowed_by(promise) == Some(failure.worst().kind))
    }

    fn makes_effect(&self, service: &str, harm: &ListedHarm) -> bool {
        let program = &self.failing.program;
        let mut services = program.services.iter().filter(|other| *other.name == *service);
        effect_in(program, harm).is_some_and(|effect| services.any(|service| program.is_made_by(effect, service)))
    }
}

fn effect_in(program: &Program, harm: &ListedHarm) -> Option<Relation> {
    let mut relations = program.relations();
    relations.find(|relation| Some(program.relation_name(*relation)) == harm.effect)
}
