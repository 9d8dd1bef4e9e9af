//! The numbers and texts that are written in the inputs (`at`) of a design, also within JSON.

use crate::base::value::Value;
use crate::language::outline::{Block, Outline, Word, WordKind};
use crate::model::program::value_flow::Holder;
use std::ops::Range;

/// The first of the distinct numbers. It is rare in programs, and fits a `smallint`.
const FIRST_NUMBER: i64 = 31_013;

pub(super) struct InputValue<'t> {
    /// Without quotes.
    pub text: &'t str,
    /// Start in the design's text, in bytes.
    at: usize,
    /// The first line of its statement.
    pub line: u32,
    /// Its name in the program of [`with_distinct_numbers`].
    pub holder: Holder,
}

impl InputValue<'_> {
    pub fn span(&self) -> Range<usize> {
        self.at..self.at + self.text.len()
    }
}

/// In the order of the text.
pub(super) fn input_values<'t>(outline: &Outline<'t>) -> Vec<InputValue<'t>> {
    let mut values = Vec::new();
    for Block { words, line, .. } in outline.members("service", "at").flat_map(Block::descendants) {
        for index in (1..words.len()).filter(|index| is_value(words, *index)) {
            let word = &words[index];
            if word.kind == WordKind::Text {
                values.extend(values_of_text(word, *line));
                continue;
            }
            values.push(InputValue {
                text: word.text,
                at: word.at,
                line: *line,
                holder: Holder::Literal(Value::Int(FIRST_NUMBER + values.len() as i64)),
            });
        }
    }
    values
}

/// The text in which the numbers of `id = 1, account = 1` can be followed apart. It is only compiled, and never run.
pub(super) fn with_distinct_numbers(outline: &Outline<'_>, values: &[InputValue<'_>]) -> String {
    let numbers = values.iter().filter_map(|value| match value.holder {
        Holder::Literal(Value::Int(number)) => Some((value.span(), number.to_string())),
        _ => None,
    });
    outline.spliced(numbers.collect())
}

/// False for a limit, and for the prefix in `'order-' || 7`.
fn is_value(words: &[Word<'_>], index: usize) -> bool {
    let follows_sign = ["(", ",", "=", "||", "select"]
        .iter()
        .any(|sign| words[index - 1].is(sign));
    match words[index].kind {
        WordKind::Int(_) => follows_sign,
        WordKind::Text => follows_sign && words.get(index + 1).is_none_or(|next| !next.is("||")),
        _ => false,
    }
}

fn values_of_text<'t>(word: &Word<'t>, line: u32) -> Vec<InputValue<'t>> {
    let Some(text) = word.text.strip_prefix('\'').and_then(|rest| rest.strip_suffix('\'')) else {
        return Vec::new();
    };
    let whole = InputValue {
        text,
        at: word.at + 1,
        line,
        holder: Holder::Literal(Value::Text(text.replace("''", "'").into())),
    };
    if !text.trim_start().starts_with('{') {
        return vec![whole];
    }
    text.match_indices(':')
        .filter_map(|(colon, _)| json_field(&whole, colon))
        .collect()
}

/// The number or string behind a colon, if that follows the name of a field.
fn json_field<'t>(json: &InputValue<'t>, colon: usize) -> Option<InputValue<'t>> {
    let (_, name) = json.text[..colon].trim_end().strip_suffix('"')?.rsplit_once('"')?;
    let value = json.text[colon + 1..].trim_start();
    let (rest, length) = match value.strip_prefix('"') {
        Some(string) => (string, string.find(['"', '\\'])?),
        None => (value, value.find(|sign: char| !sign.is_ascii_digit())?),
    };
    (length > 0).then(|| InputValue {
        text: &rest[..length],
        at: json.span().end - rest.len(),
        line: json.line,
        holder: Holder::Field(name.into()),
    })
}
