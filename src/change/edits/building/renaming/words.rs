//! Lets the words follow a renaming that are no parts: the consumer of an inbox, the target of an outbox row and, in a built system, the fields.
//!
//! The columns of a typed text stand for a real schema, so they stay.

use crate::change::edits::building::item::{Item, noun_of};
use crate::change::edits::building::named::Named;
use crate::change::edits::building::names::{self, BUILT_ID};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::TARGET;
use crate::change::edits::switches::with_set_aside_changed;
use crate::language::outline::{Block, Outline, Word, WordKind, Words};
use crate::model::program::part::Part;
use crate::model::program::{Relation, Scenario};

/// The column in which an inbox has the name of its service.
const CONSUMER: &str = "consumer";
/// The column in which an inbox has the id of a message.
const MESSAGE_ID: &str = "message_id";

/// `text` has the new name already. `None` if no word follows.
pub(super) fn following(text: &str, scenario: &Scenario, renamed: Named, old: &str) -> Option<String> {
    let labelled = with_labels(text, old, renamed.name(&scenario.program));
    let changed = match renamed {
        Named::Part(part @ (Part::Table { .. } | Part::Queue(_))) if *scenario.id == *BUILT_ID => {
            let with_fields = with_fields(&Editable::new(&labelled, scenario), part.relation()?, old);
            with_fields.unwrap_or(labelled)
        }
        _ => labelled,
    };
    (changed != text).then_some(changed)
}

/// True for a text in a line about the consumer of an inbox, or the target of an outbox row.
pub(super) fn is_label(line: &Block<'_>, word: &Word<'_>) -> bool {
    word.kind == WordKind::Text && (line.words.has(CONSUMER) || line.words.has(TARGET))
}

/// A label is the name, or has it beside a dot: `'Shop.packed'`, `'Billing.request'`.
fn with_labels(text: &str, old: &str, new: &str) -> String {
    let changed = with_words(text, &|line, word| {
        let parts = format!(".{}.", word.text.trim_matches('\''));
        let renamed = parts.replace(&format!(".{old}."), &format!(".{new}."));
        (is_label(line, word) && renamed != parts).then(|| format!("'{}'", &renamed[1..renamed.len() - 1]))
    });
    if changed == text {
        return changed;
    }
    // The rows that the text states for its end.
    let stated = |line: &str| match line.starts_with("-- end ") {
        true => line.replace(&format!(" {old} "), &format!(" {new} ")),
        false => line.to_owned(),
    };
    changed.split_inclusive('\n').map(stated).collect()
}

/// `None` if the fields are named after another table or queue of the same name.
fn with_fields(editable: &Editable<'_>, relation: Relation, old: &str) -> Option<String> {
    let program = &editable.scenario.program;
    let noun = |relation: Relation| noun_of(relation, program.short_relation_name(relation));
    let (old_noun, new_noun) = (noun_of(relation, old), noun(relation));
    let has_namesake = program
        .relations()
        .any(|other| other != relation && noun(other) == old_noun);
    if has_namesake && Item::all(editable).iter().all(|item| item.relation != relation) {
        return None;
    }

    let old_prefix = names::id_prefix(old);
    let is_queue = matches!(relation, Relation::Queue(_));
    let declared = Vec::from_iter(Named::all(program).map(|named| named.name(program)));
    Some(with_words(editable.text, &|line, word| match word.kind {
        WordKind::Text if is_queue && word.text == old_prefix => {
            Some(names::id_prefix(program.short_relation_name(relation)))
        }
        WordKind::Name if !declared.contains(&word.text) && !is_column_of_inbox(line, word) => {
            renamed_field(word.text, &old_noun, &new_noun)
        }
        _ => None,
    }))
}

/// Renames what the additions and switches make of a noun: `order_id`, `order_id2`, `new_order`.
fn renamed_field(field: &str, old: &str, new: &str) -> Option<String> {
    let renamed_behind = |start: &str| {
        let rest = field.strip_prefix(start)?.strip_prefix(old)?;
        let is_made = match rest.trim_end_matches(|last: char| last.is_ascii_digit()) {
            "_id" | "_key" | "_body" => true,
            "" => !start.is_empty(),
            _ => false,
        };
        is_made.then(|| format!("{start}{new}{rest}"))
    };
    ["", "new_"].into_iter().find_map(renamed_behind)
}

/// The `message_id` of an inbox is not named after a table `messages`. The value that it gets can be: `:m.message_id`.
fn is_column_of_inbox(line: &Block<'_>, word: &Word<'_>) -> bool {
    let is_value = |before: &Word<'_>| before.span().end == word.at && (before.is(".") || before.is(":"));
    word.is(MESSAGE_ID) && line.words.has(CONSUMER) && !line.words.iter().any(is_value)
}

/// Replaces words, also in the lines that switches have set aside. `replacement` gets each word with its line.
pub(super) fn with_words(text: &str, replacement: &dyn Fn(&Block<'_>, &Word<'_>) -> Option<String>) -> String {
    let replace = |text: &str| {
        let outline = Outline::new(text);
        let mut splices = Vec::new();
        for line in outline.blocks.iter().flat_map(Block::descendants) {
            let words = line.words.iter();
            splices.extend(words.filter_map(|word| Some((word.span(), replacement(line, word)?))));
        }
        outline.spliced(splices)
    };
    replace(&with_set_aside_changed(text, &|text| Some(replace(text))))
}
