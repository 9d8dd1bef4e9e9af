//! The name that the result gives the item of a message: "claim 4711" for the message `n-9921`.

use super::TimelineContext;
use crate::base::short_names::{abridged, with_short_uuids};
use crate::judge::journey::{Entry, ItemId};
use crate::judge::verdict;
use crate::model::expression::Expr;
use crate::model::program::{CAUSE, PromiseScope, Relation, SentencePart};

/// Characters of the name. It shares a bar with the id and the state of the message.
const NAME_MAX: usize = 24;

/// None for a later copy, and if the `label` of the message has that name already.
pub(super) fn of(context: &TimelineContext<'_>, entry: Entry, label: &str) -> Option<String> {
    let (journeys, language) = (context.journeys, context.language);
    let (Relation::Queue(_), &[item]) = (entry.relation, journeys.of_entry(entry)) else {
        return None;
    };
    let (key, name) = in_own_sentence(context, item)
        .unwrap_or_else(|| (journeys.spelled_key(item, language), journeys.name(item, language)));
    let is_new = !has_word(label, &with_short_uuids(&key)) && journeys.copy_number(entry) == 1;
    is_new.then(|| abridged(&with_short_uuids(&name), NAME_MAX))
}

/// The value by which a scenario's own sentence names an item, without and with its noun.
fn in_own_sentence(context: &TimelineContext<'_>, item: ItemId) -> Option<(String, String)> {
    let journeys = context.journeys;
    let relation = journeys.items()[item.0].relation;
    let (before, field) = first_field(context, relation)?;
    let mut entries = journeys.hops().iter().map(|hop| hop.entry);
    let cause = entries.find(|entry| entry.relation == relation && journeys.of_entry(*entry) == [item])?;
    let value = journeys.row(cause, None)?.get(field)?.to_string();

    // The sentence may use another noun, or begin with another value than the name, such as an account.
    let name = verdict::entry_name(context.program, relation, &value, context.language);
    let has_noun = format!("{before}{value}")
        .to_lowercase()
        .ends_with(&name.to_lowercase());
    let name = match before.split_whitespace().next_back() {
        _ if has_noun => name,
        Some(noun) if noun.starts_with(char::is_uppercase) => format!("{noun} {value}"),
        _ => format!("{field} {value}"),
    };
    Some((value, name))
}

/// The first field of a cause in the sentences of its promise, and the words before it.
fn first_field<'a>(context: &TimelineContext<'a>, relation: Relation) -> Option<(&'a str, &'a str)> {
    let promises = context.view.loaded.scenario.promises.iter();
    let about_cause = promises
        .filter(|promise| matches!(promise.scope(), PromiseScope::Pairs { cause, .. } if cause.relation == relation));
    let mut sentences = about_cause
        .flat_map(|promise| &promise.sentences)
        .filter(|sentence| &*sentence.language == context.language.code());
    sentences.find_map(|sentence| {
        let mut before = "";
        for part in &sentence.parts {
            match part {
                SentencePart::Text(text) => before = text,
                SentencePart::Value(Expr::Field(row, field)) if **row == Expr::Local(CAUSE) => {
                    return Some((before, &**field));
                }
                SentencePart::Value(_) => before = "",
            }
        }
        None
    })
}

/// True for `evt-1003` and `1003`, but not for `evt-1003` and `1`.
fn has_word(text: &str, word: &str) -> bool {
    text.match_indices(word).any(|(at, _)| {
        !text[..at].ends_with(char::is_alphanumeric) && !text[at + word.len()..].starts_with(char::is_alphanumeric)
    })
}
