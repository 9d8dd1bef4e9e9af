//! Names of rows and relations: `order 1001`, `shop.orders`.

use super::item_key::item_key;
use super::uuid_names::{ItemName, UuidNames};
use super::{Subject, nouns};
use crate::base::short_names::with_short_uuids;
use crate::base::texts::{self, Language};
use crate::base::value::Value;
use crate::judge::describe;
use crate::model::expression::Expr;
use crate::model::program::{Program, Promise, Relation, Request, Scenario, Service};
use std::fmt::Display;

/// The name of a subject in reports. Programs read it, so null keys and the names of dead-letter queues are not replaced.
pub fn subject_label(subject: &Subject, program: &Program) -> String {
    match (&subject.row, &subject.name) {
        (Some(_), None) if let Some(noun) = singular(program.short_relation_name(subject.relation)) => {
            format!("{noun} {}", subject.key)
        }
        _ => named(subject, &subject.key, program, Language::En),
    }
}

/// The [`entry_name`] of a subject: `order 1001`. A relation as a whole has its full name.
pub fn subject_name(subject: &Subject, program: &Program, language: Language) -> String {
    readable(subject, &subject.shown_key(), program, language)
}

/// As [`subject_name`], but the cause of a promise has the name of its item.
pub(crate) fn item_name(subject: &Subject, scenario: &Scenario, language: Language) -> String {
    let row = subject.row.as_ref().filter(|_| subject.name.is_none());
    let key = row.and_then(|row| item_key(&scenario.program, &scenario.promises, subject.relation, row));
    let key = key.unwrap_or_else(|| subject.shown_key());
    with_short_uuids(&readable(subject, &key, &scenario.program, language))
}

/// As [`named`], with the name of its item in place of a generated key.
fn readable(subject: &Subject, key: &Value, program: &Program, language: Language) -> String {
    if let Some(item) = &subject.item {
        return item.of_entry_in(subject.relation, program, language);
    }
    let name = named(subject, key, program, language);
    subject.uuid_names.in_sentence(&name, program, language)
}

impl ItemName {
    /// "trip 4".
    fn spelled(&self, program: &Program, language: Language) -> String {
        entry_name(program, self.relation, &self.key, language)
    }

    /// "contract 3" in the table of contracts, "the job of contract 3" in that of jobs.
    pub(crate) fn of_entry_in(&self, relation: Relation, program: &Program, language: Language) -> String {
        let (noun, item) = (entry_noun(program, relation, language), self.spelled(program, language));
        if noun == entry_noun(program, self.relation, language) {
            return item;
        }
        texts::entry_of_item(language, &noun, &item)
    }
}

impl UuidNames {
    /// Puts names in place of uuids. One without quotes follows a noun, and so gets only the key.
    pub(crate) fn in_sentence(&self, text: &str, program: &Program, language: Language) -> String {
        self.replaced(text, &|name, is_quoted| match is_quoted {
            true => format!("'{}'", name.spelled(program, language)),
            false => name.key.clone(),
        })
    }

    /// Puts names in place of the uuids in the description of an event: "receives message 'trip 4'".
    pub(crate) fn in_event(&self, text: &str, program: &Program, language: Language) -> String {
        self.replaced(text, &|name, _| format!("'{}'", name.spelled(program, language)))
    }
}

fn named(subject: &Subject, key: &Value, program: &Program, language: Language) -> String {
    match (&subject.row, &subject.name) {
        (None, _) => program.relation_name(subject.relation),
        (Some(_), Some(name)) => texts::subject(language, key, name),
        (Some(_), None) => entry_name(program, subject.relation, key, language),
    }
}

impl Subject {
    /// The key for a reader. The key of a group is the value that its rows share, even if that is null.
    pub(super) fn shown_key(&self) -> Value {
        match (&self.row, &self.name) {
            (Some(row), None) => describe::key_or_first_value(&self.key, row),
            _ => self.key.clone(),
        }
    }
}

/// Returns the noun for an entry of a relation, and its key: "order 1001", "Bestellung 1001", or "row 1001 of movies".
pub fn entry_name(program: &Program, relation: Relation, key: &dyn Display, language: Language) -> String {
    let (relation, key) = (origin(program, relation), key.to_string());
    let Some(noun) = sure_noun(program, relation, language) else {
        let (kind, name) = (nouns::kind(relation), program.short_relation_name(relation));
        return with_short_uuids(&texts::entry_without_noun(language, &key, kind, &name));
    };
    if begins_with_word(&key, &noun) {
        return with_short_uuids(&key);
    }
    with_short_uuids(&format!("{noun} {key}"))
}

/// True for `order-1` and "order". Such a key is a whole name.
fn begins_with_word(key: &str, word: &str) -> bool {
    let Some((first, rest)) = key.split_at_checked(word.len()) else {
        return false;
    };
    first.eq_ignore_ascii_case(word) && rest.starts_with(|next: char| !next.is_alphabetic())
}

pub(super) fn entry_noun(program: &Program, relation: Relation, language: Language) -> String {
    let relation = origin(program, relation);
    sure_noun(program, relation, language)
        .unwrap_or_else(|| texts::entry_noun(language, nouns::kind(relation)).to_owned())
}

/// `None` for an English plural whose singular is not sure.
fn sure_noun(program: &Program, relation: Relation, language: Language) -> Option<String> {
    let name = program.short_relation_name(relation);
    match nouns::noun(program, relation, language) {
        Some(noun) => Some(noun.one.to_owned()),
        None if name.ends_with("outbox") => Some(texts::entry_noun(language, "outbox").to_owned()),
        None if let Some(noun) = nouns::of_model(name, language) => Some(noun.to_owned()),
        // A participle such as `failed` or `shipped` is the state of an entry, not its name.
        None if nouns::is_translated(language) || name.ends_with("ed") => {
            Some(texts::entry_noun(language, nouns::kind(relation)).to_owned())
        }
        None => own_noun(name, language)
            .or_else(|| own_noun(topic_name(program, relation)?, language))
            .or_else(|| singular(name)),
    }
}

/// The name of the only topic that fills a queue. It says what the messages are, where the queue is named after its reader.
fn topic_name(program: &Program, relation: Relation) -> Option<&str> {
    let Relation::Queue(queue) = relation else {
        return None;
    };
    let mut topics = program.topics_of(queue);
    match (topics.next(), topics.next()) {
        (Some(topic), None) => Some(&topic.name),
        _ => None,
    }
}

/// A dead letter keeps the name that it had in its queue, if only one queue moves its messages there.
fn origin(program: &Program, relation: Relation) -> Relation {
    let Relation::Queue(queue) = relation else {
        return relation;
    };
    let mut sources = program.sources_of_dead_letters(queue);
    match (sources.next(), sources.next()) {
        (Some(source), None) => Relation::Queue(source),
        _ => relation,
    }
}

/// Returns "1 order", "2 orders"; a relation without a noun gives "2 rows in outbox".
pub fn number_of(program: &Program, count: usize, relation: Relation, language: Language) -> String {
    let name = program.short_relation_name(relation);
    let has_own_words =
        matches!(relation, Relation::Changes { .. } | Relation::Dead(_)) || has_several_kinds(program, relation);
    let noun = match nouns::noun(program, relation, language) {
        Some(noun) => Some((noun.one.to_owned(), noun.several)),
        None => own_noun(name, language).map(|one| (one, name)),
    };
    match noun.filter(|_| !has_own_words) {
        Some((one, several)) => format!("{count} {}", if count == 1 { &one } else { several }),
        None => number_in(program, count, relation, language),
    }
}

/// True for a queue whose messages say that they are of different kinds. Its name fits only one: a cancellation is no payment.
fn has_several_kinds(program: &Program, relation: Relation) -> bool {
    let fields = program
        .services
        .iter()
        .flat_map(Service::requests)
        .flat_map(|(_, _, request)| match request {
            Request::Publish { fields, .. } if program.written_by(request).contains(&relation) => fields.as_slice(),
            _ => &[],
        });
    let mut kinds = fields
        .filter(|(name, _)| matches!(&**name, "kind" | "type"))
        .map(|(_, value)| value);
    let first = kinds.find(|kind| matches!(kind, Expr::Literal(_)));
    kinds.any(|kind| matches!(kind, Expr::Literal(_)) && Some(kind) != first)
}

/// Like `number_of`, but not with the noun of the cause: "1 order → 2 messages in orders".
pub fn number_of_effects(
    program: &Program,
    count: usize,
    [cause, effect]: [Relation; 2],
    language: Language,
) -> String {
    let named = |relation| number_of(program, count, relation, language);
    match cause != effect && named(cause) == named(effect) {
        true => number_in(program, count, effect, language),
        false => named(effect),
    }
}

pub(super) fn number_in(program: &Program, count: usize, relation: Relation, language: Language) -> String {
    let name = program.short_relation_name(relation);
    match relation {
        Relation::Changes { .. } => texts::count_changes(language, &count, &name),
        Relation::Dead(_) => texts::count_dead_letters(language, &count, &name),
        Relation::Table { .. } => texts::count_rows(language, &count, &name),
        Relation::Queue(_) => texts::count_messages(language, &count, &name),
        Relation::Outside(_) => texts::count_calls(language, &count, &name),
    }
}

/// Returns an entry of a relation as the object of a sentence: "the event", "the call to bank".
pub(crate) fn the_entry(program: &Program, relation: Relation, language: Language) -> String {
    let name = program.short_relation_name(relation);
    match (relation, nouns::noun(program, relation, language)) {
        (Relation::Changes { .. }, _) => texts::the_entry(language, "changes", &name),
        (_, Some(noun)) => noun.object.to_owned(),
        _ if let Some(one) = own_noun(name, language) => texts::the_entry(language, "noun", &one),
        _ => texts::the_entry(language, nouns::kind(relation), &name),
    }
}

/// Returns the singular of a plural name. Only for English, the language of the names.
fn own_noun(name: &str, language: Language) -> Option<String> {
    singular(name).filter(|one| one != name && !nouns::is_translated(language))
}

/// The condition of a promise as it is written. A long one is cut.
pub(super) fn shown_condition(promise: &Promise) -> Option<String> {
    const LENGTH_MAX: usize = 100;
    let condition = Some(&*promise.condition).filter(|condition| !condition.is_empty())?;
    Some(match condition.char_indices().nth(LENGTH_MAX) {
        Some((end, _)) => format!("{} …", condition[..end].trim_end()),
        None => condition.to_owned(),
    })
}

/// A value inside a sentence: text in quotes, everything else bare.
pub(crate) fn quoted(value: &Value) -> String {
    match value {
        Value::Text(text) => format!("'{text}'"),
        Value::Row(row) => {
            let values: Vec<String> = row.values().iter().map(quoted).collect();
            values.join(", ")
        }
        other => other.to_string(),
    }
}

/// The singular of an English plural; other names stay as they are. `None` if the ending does not tell it: `movies`, `caches`.
pub(crate) fn singular(name: &str) -> Option<String> {
    const NOT_PLURAL: &str = "analytics apns aws cms dns fts gcs jms kms mms nats news postgres s ses sms sns sqs";
    /// Endings, the number of letters that each loses, and what takes their place. The first that fits decides.
    const RULES: [(&str, Option<(usize, &str)>); 5] = [
        ("series species ss us is", Some((0, ""))),
        (
            "ries ities arties lties nties cies plies milies anies copies bodies",
            Some((3, "y")),
        ),
        ("sses shes tches nches rches xes atuses buses", Some((2, ""))),
        (
            "ies ches zzes oes lves yses iases ndices trices nuses ruses puses",
            None,
        ),
        ("s", Some((1, ""))),
    ];
    if NOT_PLURAL.split(' ').any(|word| name.rsplit('_').next() == Some(word)) {
        return Some(name.to_owned());
    }
    let mut rules = RULES.into_iter();
    let rule = rules.find(|(endings, _)| endings.split(' ').any(|ending| name.ends_with(ending)));
    let (lost, instead) = rule.map_or(Some((0, "")), |(_, change)| change)?;
    Some(format!("{}{instead}", &name[..name.len() - lost]))
}

#[cfg(test)]
mod tests {
    use super::singular;

    #[test]
    fn plurals_become_singular_by_their_ending() {
        for (plural, one) in [
            ("orders", "order"),
            ("parcels", "parcel"),
            ("boxes", "box"),
            ("cases", "case"),
            ("entries", "entry"),
            ("replies", "reply"),
            ("batches", "batch"),
            ("addresses", "address"),
            ("houses", "house"),
            ("statuses", "status"),
            ("prizes", "prize"),
            ("invoices", "invoice"),
            ("order_lines", "order_line"),
        ] {
            assert_eq!(singular(plural).as_deref(), Some(one));
        }
    }

    #[test]
    fn an_ending_with_two_singulars_gives_none() {
        for plural in ["movies", "cookies", "ties", "caches", "heroes", "shelves", "analyses"] {
            assert_eq!(singular(plural), None, "{plural}");
        }
    }

    #[test]
    fn a_singular_name_stays_as_it_is() {
        for name in [
            "outbox",
            "bank",
            "status",
            "address",
            "paid",
            "series",
            "s",
            "events_dead",
            "Ömer",
        ] {
            assert_eq!(singular(name).as_deref(), Some(name));
        }
    }
}
