//! Gives a text a further item, which a consumer can then refuse.

use crate::base::value::{Duration, Value};
use crate::change::edits::building::item::Item;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::statuses::quoted;
use crate::language::outline::{Block, Splice, Words};
use crate::model::program::{Relation, TriggerKind};

/// Between the last input and the new one.
const LATER: i64 = 1_000;

/// The text with a copy of its last input and, if it has several items, the text as it is. In each, the last item is to be refused.
pub(super) fn texts(editable: &Editable<'_>, table: Relation) -> Vec<String> {
    let keys = Item::each_of(editable, table).map_or_else(Vec::new, |item| item.keys(editable));
    let copied = keys.last().and_then(|key| with_copy(editable, table, &key.to_string()));
    let mut texts = Vec::from_iter(copied.map(|copy| editable.spliced(vec![copy])));
    texts.extend((keys.len() > 1).then(|| editable.text.to_owned()));
    texts
}

/// The key of the last item, as the program writes it. `None` if there is no other item.
pub(super) fn last_key(editable: &Editable<'_>, item: &Item) -> Option<String> {
    match &item.keys(editable)[..] {
        [_, .., Value::Int(number)] => Some(number.to_string()),
        [_, .., Value::Text(text)] => Some(quoted(text)),
        _ => None,
    }
}

/// The copy has the next number wherever the input has that of its key: 1002 for 1001, `'evt-1002'` for `'evt-1001'`.
fn with_copy(editable: &Editable<'_>, table: Relation, key: &str) -> Option<Splice> {
    let is_saving = |line: &&Block<'_>| {
        let mut steps = editable.facts_of(line).into_iter().flat_map(|facts| &facts.steps);
        line.is("at") && !line.words.has("times") && steps.any(|step| step.targets().contains(&table))
    };
    let input = editable.triggers().filter(is_saving).last()?;
    let TriggerKind::At { at, .. } = editable.facts_of(input)?.kind else {
        return None;
    };

    let lines = editable.lines(input);
    let rest = editable.whole(&(input.words.get(1)?.span().end..lines.end));
    let number = &key[key.trim_end_matches(|last: char| last.is_ascii_digit()).len()..];
    let rest = number.parse::<i64>().map_or_else(
        |_| rest.replace(&quoted(key), &quoted(&format!("{key}2"))),
        |last| {
            with_number(
                &rest,
                number,
                &format!("{:0width$}", last.saturating_add(1), width = number.len()),
            )
        },
    );
    let indentation = &editable.text[lines.start..input.words.span().start];
    Some((
        lines.end..lines.end,
        format!("{indentation}at {}{rest}", Duration(at + LATER)),
    ))
}

fn with_number(code: &str, old: &str, new: &str) -> String {
    let bytes = code
        .as_bytes()
        .chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit());
    let runs = bytes.map(String::from_utf8_lossy);
    runs.map(|run| if run == old { new.into() } else { run }).collect()
}
