//! The services or outside parties that each edit of an offer changes. Among several, "the consumer" would leave the reader to guess.

use crate::base::texts::{self, Language};
use crate::change::edits::design::candidate::Proposal;
use crate::change::edits::table::EditTrait;
use crate::language::outline::Outline;

/// With fewer, "the service" and "the consumer" are clear.
const SERVICES_MIN: usize = 3;

/// Pairs of an edit's name and a service; for a key, the party that gets it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct EditedServices(Vec<(&'static str, String)>);

impl EditedServices {
    pub fn of(proposal: &Proposal) -> EditedServices {
        let texts = proposal
            .earlier_texts
            .iter()
            .map(|text| &**text)
            .chain([&*proposal.text]);
        let texts = Vec::from_iter(texts);
        let services = declarations(texts[0], "service");
        let names_services = services.len() >= SERVICES_MIN;
        // An earlier edit may have added it.
        let is_relay =
            |name: &str| proposal.relays.contains(&name.into()) || services.iter().all(|(known, _)| *known != name);

        let mut pairs = Vec::new();
        for (index, edit) in proposal.rows().enumerate() {
            let kind = match edit.has_trait(EditTrait::GivesKey) {
                true => "outside",
                false if names_services => "service",
                false => continue,
            };
            let (before, after) = (declarations(texts[index], kind), declarations(texts[index + 1], kind));
            let changed = before.iter().filter(|service| !after.contains(service));
            for (name, _) in changed.filter(|(name, _)| !edit.has_trait(EditTrait::AddsRelay) || !is_relay(name)) {
                let pair = (edit.name, (*name).to_owned());
                if !pairs.contains(&pair) {
                    pairs.push(pair);
                }
            }
        }
        EditedServices(pairs)
    }

    /// "add an outbox to seat-service".
    pub fn heading(&self, edit: &str, language: Language) -> String {
        let heading = texts::offer_heading(language, &texts::repair_rule(language, edit), edit);
        match self.names(edit).split_last() {
            None => heading,
            Some((only, [])) => texts::offer_heading_in(language, &heading, only, edit),
            Some((last, others)) => {
                let all = texts::list_and(language, &others.join(", "), last);
                texts::offer_heading_in(language, &heading, &all, edit)
            }
        }
    }

    /// "seat-service saves its request in an outbox …"; "the statements commit together (seat-service)".
    pub fn clause(&self, edit: &str, language: Language) -> String {
        let general = texts::edit_clause(language, &texts::edit_party(language, edit), edit);
        let names = self.names(edit);
        let named = match &names[..] {
            [] => return general,
            [only] => texts::edit_clause(language, only, edit),
            _ => general.clone(),
        };
        match named == general {
            true => format!("{general} ({})", names.join(", ")),
            false => named,
        }
    }

    /// True if the headings of its edits would name more services than can be read at a glance.
    pub fn are_several(&self) -> bool {
        self.0.len() >= SERVICES_MIN
    }

    /// True if a sentence begins with the name of a service, which must keep its spelling.
    pub fn begins(&self, sentence: &str) -> bool {
        self.0.iter().any(|(_, name)| sentence.split(' ').next() == Some(name))
    }

    fn names(&self, edit: &str) -> Vec<&str> {
        let pairs = self.0.iter().filter(|(name, _)| *name == edit);
        pairs.map(|(_, service)| service.as_str()).collect()
    }
}

/// The name and the lines of each declaration of one kind.
fn declarations<'t>(text: &'t str, kind: &'static str) -> Vec<(&'t str, &'t str)> {
    let outline = Outline::new(text);
    let blocks = outline.declared(kind);
    blocks
        .map(|block| (block.name(), text[outline.lines(block)].trim_end()))
        .collect()
}
