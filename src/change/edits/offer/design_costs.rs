//! The costs of a change that show in the two designs. An offer and a review name them in the same words.

use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::judge::verdict::allowed_by;
use crate::model::program::design::Design;
use crate::model::program::value_flow::is_message_id;
use crate::model::program::{FindingKind, Party, Program, Request, Scenario, Service};
use std::collections::BTreeSet;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct DesignCosts {
    /// A new transaction spans a loop that writes.
    shares_transaction: bool,
    /// An edit trades losses for repetitions, and a promise hides them.
    hides_repeats: bool,
    /// The field that a new inbox takes for the id, if the message has none.
    borrowed_id: Option<Name>,
    /// The outside parties and services that a new relay calls.
    relayed_calls: Vec<Name>,
}

impl DesignCosts {
    /// `may_repeat`: one of the edits lets a fault repeat a message or a call.
    pub fn between(original: &Scenario, edited: &Scenario, may_repeat: bool) -> DesignCosts {
        let (before, after) = (Design::of(original), Design::of(edited));
        let known = borrowed_ids(&before);
        let borrowed = borrowed_ids(&after).into_iter().find(|id| !known.contains(id));
        let mut allowed = original.promises.iter().map(allowed_by);
        DesignCosts {
            shares_transaction: after.shares_more_transactions_than(&before),
            hides_repeats: may_repeat && allowed.any(|kind| kind == Some(FindingKind::Duplicate)),
            borrowed_id: borrowed.map(|(_, field)| field.clone()),
            relayed_calls: called_by_new_services(&original.program, &edited.program),
        }
    }

    pub fn sentences(&self, language: Language) -> Vec<String> {
        let sentences = [
            self.shares_transaction
                .then(|| texts::offer_shared_transaction(language).to_owned()),
            self.hides_repeats
                .then(|| texts::offer_allowed_repeats(language).to_owned()),
            self.borrowed_id
                .as_ref()
                .map(|field| texts::offer_borrowed_id(language, field)),
            (!self.relayed_calls.is_empty()).then(|| {
                texts::offer_relayed_call(language, &self.relayed_calls.len(), &self.relayed_calls.join(", "))
            }),
        ];
        sentences.into_iter().flatten().collect()
    }
}

fn called_by_new_services(original: &Program, edited: &Program) -> Vec<Name> {
    let is_new = |service: &&Service| original.instance(&service.name, 1).is_none();
    let requests = edited.services.iter().filter(is_new).flat_map(Service::requests);
    let parties = requests.filter_map(|(.., request)| match *request {
        Request::CallOutside { outside, .. } => Some(Party::Outside(outside)),
        Request::CallService { service, .. } => Some(Party::Service(service)),
        _ => None,
    });
    Vec::from_iter(BTreeSet::from_iter(
        parties.map(|party| edited.party_name(party).clone()),
    ))
}

/// The fields that an inbox stores although they are no id of a message, each with its service.
fn borrowed_ids<'p>(design: &Design<'p>) -> Vec<(&'p Name, &'p Name)> {
    let mut found = Vec::new();
    for block in &design.blocks {
        let ids = block.steps.iter().flat_map(|step| step.stored_ids());
        let fields = ids
            .filter_map(|id| block.name_of(id))
            .filter(|field| !is_message_id(field));
        found.extend(fields.map(|field| (&block.service.name, field)));
    }
    found
}
