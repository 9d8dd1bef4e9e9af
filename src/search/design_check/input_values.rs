//! The numbers and texts that are written in the inputs and initial rows of a design, also within JSON.

use crate::base::short_names::is_uuid;
use crate::base::value::Value;
use crate::language::outline::{Block, Outline, Word, WordKind, Words};
use crate::model::program::value_flow::Holder;
use crate::model::program::{Program, Relation};
use std::ops::Range;

/// Added to each number of a copy, also within texts, so that `7` and `'evt-7'` still belong together.
const OFFSET: u64 = 1_000;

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

/// The values of the blocks that begin with one of these words.
pub(super) fn input_values<'t>(outline: &Outline<'t>, triggers: &[&str]) -> Vec<InputValue<'t>> {
    let inputs = triggers.iter().flat_map(|word| outline.members("service", word));
    let mut values = Vec::new();
    for Block { words, line, .. } in inputs.flat_map(Block::descendants) {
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

/// Each initial row as it is written, with the columns of its cells.
pub(super) fn initial_rows<'o, 't>(outline: &'o Outline<'t>, program: &Program) -> Vec<(&'o [Word<'t>], Vec<Holder>)> {
    let mut rows = Vec::new();
    for ((database, schema), declaration) in (0..).zip(&program.databases).zip(outline.declared("database")) {
        let blocks = declaration.children.iter().filter(|block| block.is("insert"));
        for (insert, block) in schema.initial.iter().zip(blocks) {
            let table = Relation::Table {
                database,
                table: insert.table,
            };
            let columns = Vec::from_iter(insert.columns.iter().map(|column| Holder::Column(table, *column)));
            let written = block.words.behind("values").unwrap_or_default().items();
            rows.extend(written.into_iter().map(|row| (row, columns.clone())));
        }
    }
    rows
}

/// The values of the initial rows. Outside of JSON, each is named by its column.
pub(super) fn initial_values<'t>(outline: &Outline<'t>, program: &Program) -> Vec<InputValue<'t>> {
    let mut values = Vec::new();
    for (row, columns) in initial_rows(outline, program) {
        for (cell, column) in row.inside().unwrap_or_default().items().into_iter().zip(columns) {
            let Some(word) = cell.first() else { continue };
            let own = match word.kind {
                WordKind::Text => values_of_text(word, word.line),
                WordKind::Int(_) => vec![InputValue {
                    text: word.text,
                    at: word.at,
                    line: word.line,
                    holder: column.clone(),
                }],
                _ => Vec::new(),
            };
            values.extend(own.into_iter().map(|value| match value.holder {
                Holder::Literal(_) => InputValue {
                    holder: column.clone(),
                    ..value
                },
                _ => value,
            }));
        }
    }
    values
}

/// The id of another item.
pub(super) fn other_id(id: &str) -> String {
    if is_uuid(id) {
        let first = if id.starts_with(['f', 'F']) { 'e' } else { 'f' };
        return format!("{first}{}", &id[1..]);
    }
    match renumbered(id) {
        same if same == id => format!("{id}-2"),
        other => other,
    }
}

fn renumbered(text: &str) -> String {
    let parts = text
        .as_bytes()
        .chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit());
    let changed = |part: &[u8]| {
        let part = String::from_utf8_lossy(part);
        let number = part.parse::<u64>().ok().and_then(|number| number.checked_add(OFFSET));
        number.map_or_else(|| part.to_string(), |number| number.to_string())
    };
    parts.map(changed).collect()
}

/// The text in which the numbers of `id = 1, account = 1` can be followed apart. It is only compiled, and never run.
pub(super) fn with_distinct_numbers(outline: &Outline<'_>, values: &[InputValue<'_>]) -> String {
    let numbers = values.iter().filter_map(|value| match value.holder {
        Holder::Literal(Value::Int(number)) => Some((value.span(), number.to_string())),
        _ => None,
    });
    outline.spliced(numbers.collect())
}

/// False for a limit, an instance, a time, and for the prefix in `'order-' || 7`.
fn is_value(words: &[Word<'_>], index: usize) -> bool {
    let follows_sign = ["(", ",", "=", "||", "select"]
        .iter()
        .any(|sign| words[index - 1].is(sign));
    match words[index].kind {
        _ if index > 1 && (words[index - 2].is("self") || words[index - 2].is("to_timestamp")) => false,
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
