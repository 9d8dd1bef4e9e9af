//! Turns a script into the database part of a scenario: the tables as they are after its last statement.
//!
//! `statements`, `entries` and `rows` hand the script to the language's reader of schemas, and `dialect` translates the words of
//! other databases for it. `write` keeps what the language accepts.
//!
//! A key, a default or a statement that is left out or changed must get a note.

mod dialect;
mod entries;
mod rows;
mod stand_ins;
mod statements;
mod write;

use super::Import;
use super::script::{SqlWordKind, SqlWords, Statements, is_routine};
use super::sql_notes::{SqlNote, SqlNotes};
use crate::language;
use crate::language::without_passwords;
use crate::model::program::settings::SkippedDownPart;
use statements::Translation;

/// Translates the lines below a `database`: a script, and tables in the words of the language.
pub(crate) fn translated_tables(lines: &str) -> String {
    let statement = |line: &str| match line.trim_start().to_ascii_lowercase() {
        own if own.starts_with("table ") => format!(";create {line}\n"),
        own if own.starts_with("create ") || own.starts_with("insert ") => format!(";{line}\n"),
        _ => format!("{line}\n"),
    };
    let (lines, down_parts) = without_down_parts(lines);
    let (text, _) = written(&lines.lines().map(statement).collect::<String>(), &down_parts, true);
    let below = text.lines().skip_while(|line| !line.starts_with("database")).skip(1);
    let indented = below
        .filter(|line| !line.is_empty())
        .map(|line| format!("  {}", line.trim_start()));
    Vec::from_iter(indented).join("\n")
}

/// Texts and numbers in rows are replaced by harmless ones unless `keeps_values`.
pub fn tables(script: &str, keeps_values: bool) -> Import {
    let (script, down_parts) = without_down_parts(&without_passwords(script));
    let (text, notes) = written(&script, &down_parts, keeps_values);
    Import {
        guesses: notes.guesses(),
        stores_something: !notes.has(SqlNote::NoTable),
        ..Import::plain(text)
    }
}

/// Empties the lines of the Down parts, and returns these parts too.
fn without_down_parts(script: &str) -> (String, Vec<SkippedDownPart>) {
    let parts = language::down_parts_of_script(script);
    let mut lines = Vec::from_iter(script.split('\n'));
    for part in &parts {
        lines[part.first_line as usize - 1..part.last_line as usize].fill("");
    }
    (lines.join("\n"), parts)
}

fn written(script: &str, down_parts: &[SkippedDownPart], keeps_values: bool) -> (String, SqlNotes) {
    let mut translation = Translation::of(script, None);
    // Only the whole script tells which values belong to the design.
    if !keeps_values && !translation.values.is_empty() {
        translation = Translation::of(script, Some(translation.stand_ins_for_rows()));
    }
    let Translation {
        mut schema, mut notes, ..
    } = translation;
    for error in schema.disabled_foreign_keys() {
        notes.add(error.line, SqlNote::NotSimulated, "disable trigger all");
    }
    for table in schema.drop_empty_tables() {
        notes.add(
            table.span.line,
            SqlNote::NotSimulated,
            &format!("create table {} ()", table.text),
        );
    }
    let mut text = write::scenario(&schema, &mut notes);
    // These come last, so that many of them crowd out no other note.
    for part in down_parts {
        notes.add_down_part(part.first_line, part.last_line);
    }
    let mut comments = notes.comments();
    if let Some(product) = dialect::product(script) {
        // Results read this comment, and name the rules that differ.
        comments.insert_str(0, &format!("-- Translated from {product}.\n"));
    }
    if !comments.is_empty() {
        text = format!("{text}\n{comments}");
    }
    (text, notes)
}

/// True if a statement of the text makes or changes a table, or makes a function.
pub(super) fn is_script(text: &str) -> bool {
    Statements::of(text).any(|statement| {
        let mut words = SqlWords(&statement.words);
        let is_block = words.at("do")
            && statement
                .words
                .last()
                .is_some_and(|last| last.kind == SqlWordKind::Text);
        // `create Trigger` is a line of PlantUML.
        let has_body = is_routine(words.0) && words.has("returns execute");
        is_block
            || has_body
            || words.at("alter table")
            || statements::create_table(&mut words).is_some() && words.has("(")
    })
}
