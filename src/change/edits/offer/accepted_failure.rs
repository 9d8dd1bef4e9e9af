//! The failure that a choice accepts, in words.

use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::change::edits::table::Weaker;
use crate::judge::describe::{is_mailer, reaches_people};
use crate::model::program::{Relation, Scenario};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AcceptedFailure {
    weaker: Weaker,
    /// The outside parties and queues whose promises are weakened, each once.
    effects: Vec<String>,
    /// The first outside party among them. Either all of them reach people, or none does.
    pub first_party: Option<Name>,
    /// The offer also mends a service that has no part in these effects.
    pub is_bundle: bool,
}

impl AcceptedFailure {
    /// `promises` are the ones that the offer weakens.
    pub fn new(weaker: Weaker, scenario: &Scenario, promises: Vec<usize>, is_bundle: bool) -> AcceptedFailure {
        let (mut effects, mut first_party) = (Vec::new(), None);
        for promise in promises {
            let Some(effect) = scenario.promises[promise].relations().pop() else {
                continue;
            };
            let name = scenario.program.short_relation_name(effect);
            if matches!(effect, Relation::Outside(_)) {
                first_party.get_or_insert_with(|| Name::from(name));
            }
            if !effects.iter().any(|known| known == name) {
                effects.push(name.to_owned());
            }
        }
        AcceptedFailure {
            weaker,
            effects,
            first_party,
            is_bundle,
        }
    }

    /// "accept that a mail can go out twice".
    pub fn phrase(&self, language: Language) -> String {
        let place = match (&self.first_party, &*self.effects) {
            (Some(party), [_]) if is_mailer(party) => "mail",
            (Some(_), _) => "party",
            (None, _) => "queue",
        };
        let names = match self.effects.split_last() {
            Some((last, others @ [_, ..])) => texts::list_and(language, &others.join(", "), last),
            _ => self.effects.concat(),
        };
        match self.weaker {
            Weaker::AtLeastOne => texts::offer_accept_twice(language, &names, place),
            Weaker::AtMostOne => texts::offer_accept_never(language, &names, place),
        }
    }

    /// True if the edits of the offer are only the means to this end.
    pub fn explains_edits(&self) -> bool {
        self.weaker == Weaker::AtMostOne && !self.is_bundle
    }

    /// The reason why nothing better may exist, if the party reaches people.
    pub fn only_way(&self, language: Language) -> Option<String> {
        let party = self.first_party.as_ref().filter(|party| reaches_people(party))?;
        Some(texts::offer_never_once(language, party))
    }
}
