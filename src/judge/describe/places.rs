//! Tables, queues and parties as sentences name them: "the outbox", "the queue “events”", "the broker".

use crate::base::texts::{self, Language};
use crate::model::program::{Exhausted, Party, Program, Relation};
use std::mem::discriminant;

/// A name has its database or broker only if another one has the same.
pub(crate) fn relation(program: &Program, relation: Relation, language: Language) -> String {
    let own = match relation {
        Relation::Dead(queue) => Relation::Queue(queue),
        other => other.source(),
    };
    let short = program.short_relation_name(own);
    let is_twin = |other: Relation| {
        other != own && discriminant(&other) == discriminant(&own) && program.short_relation_name(other) == short
    };
    let name = match program.relations().any(is_twin) {
        true => program.relation_name(own),
        false => short.to_owned(),
    };
    match relation {
        Relation::Table { .. } | Relation::Changes { .. } => texts::named_table(language, &name),
        Relation::Dead(queue)
            if let schema = &program.queues[usize::from(queue)]
                && (schema.exhausted != Exhausted::Keep || schema.rules.own_dead_letters) =>
        {
            texts::named_dead_letters(language, &name)
        }
        Relation::Queue(_) | Relation::Dead(_) => texts::named_queue(language, &name),
        Relation::Outside(_) => name,
    }
}

/// The name of a broker may be that of a product whose rules it lacks, so it is said only beside another broker.
pub(crate) fn party(program: &Program, party: Party, language: Language) -> String {
    let name = program.party_name(party);
    match (party, &*program.brokers) {
        (Party::Broker(_), [only]) => {
            let product = only.product.map(|product| product.short_title());
            product.unwrap_or(texts::the_broker(language)).to_owned()
        }
        (Party::Broker(_), _) => texts::named_broker(language, name),
        (Party::Database(_), _) => texts::named_database(language, name),
        (Party::Outside(_) | Party::Service(_), _) => name.to_string(),
    }
}

/// As [`party`], for the name in a fault line.
pub(crate) fn named_party(program: &Program, name: &str, language: Language) -> String {
    let known = program.party(name);
    known.map_or_else(|| name.to_owned(), |known| party(program, known, language))
}

/// Capitalises the article of a name that begins a sentence.
pub(crate) fn with_capitals(text: &str) -> String {
    let text = format!(". {text}")
        .replace(". the ", ". The ")
        .replace(". der ", ". Der ");
    text[2..].to_owned()
}
