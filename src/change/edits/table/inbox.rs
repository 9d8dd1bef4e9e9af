//! The edit that gives each consumer its own entries in a shared inbox.

use crate::change::edits::reading::editable::{Editable, tables};
use crate::change::edits::reading::facts::WriteKind;
use crate::change::edits::reading::words::lookup_condition;
use crate::language::outline::{Block, Splice, Word, Words};

/// Adds the consumer to the key of an inbox that several consumers share.
pub fn key_by_consumer(editable: &Editable<'_>) -> Vec<String> {
    let shared = editable
        .declared("database")
        .flat_map(tables)
        .filter(|(name, _)| is_shared(editable, name));
    editable.texts(shared.filter_map(|(name, declaration)| keyed_by_consumer(editable, name, declaration)))
}

/// True if several blocks insert into a table, apart from the inputs.
fn is_shared(editable: &Editable<'_>, name: &str) -> bool {
    let program = &editable.scenario.program;
    let steps = editable
        .facts
        .iter()
        .filter(|block| !block.is_input())
        .flat_map(|block| &block.steps);
    let mut inserts = steps.filter(|step| {
        step.tables_with(WriteKind::Insert)
            .into_iter()
            .any(|table| program.short_relation_name(table) == name)
    });
    let Some(first) = inserts
        .next()
        .and_then(|step| editable.path_to(step.line).get(1).copied())
    else {
        return false;
    };
    inserts.any(|step| !(first.line..=first.last_line).contains(&step.line))
}

fn keyed_by_consumer(editable: &Editable<'_>, name: &str, declaration: &Block<'_>) -> Option<Vec<Splice>> {
    let columns = declaration.words.inside()?.items();
    if columns.iter().any(|column| column.begins("consumer")) {
        return Some(vec![widened_key(&columns)?]);
    }

    let mut splices = with_consumer_column(editable, &columns)?;
    for service in editable.declared("service") {
        splices.extend(naming_consumer(service, name)?);
    }
    Some(splices)
}

/// Adds the existing column `consumer` to the key of its table.
fn widened_key(columns: &[&[Word<'_>]]) -> Option<Splice> {
    let constraint = columns
        .iter()
        .find(|column| column.begins("unique") || column.begins("primary key"))?;
    let key = constraint.inside()?;
    (!key.has("consumer")).then(|| prepended(key, "consumer, "))
}

/// Adds that column, and replaces the primary key by a key that includes it.
fn with_consumer_column(editable: &Editable<'_>, columns: &[&[Word<'_>]]) -> Option<Vec<Splice>> {
    let id = columns.iter().find(|column| column[1..].has("primary key"))?;
    Some(vec![
        prepended(columns[0], "consumer text, "),
        editable.removed(&id[id.locate("primary key")?]),
        editable.appended(columns.last()?, &format!(", unique (consumer, {})", id[0].text)),
    ])
}

/// Adds the name of a service to its inserts into the inbox and, if it has any, to its look-ups.
fn naming_consumer(service: &Block<'_>, inbox: &str) -> Option<Vec<Splice>> {
    let (lines, consumer) = (service.descendants(), service.name());
    let mut splices = Vec::new();
    for columns in lines
        .iter()
        .filter_map(|line| line.words.behind(&format!("insert into {inbox} (")))
    {
        splices.push(prepended(columns, "consumer, "));
        splices.push(prepended(columns.behind("values (")?, &format!("'{consumer}', ")));
    }
    if splices.is_empty() {
        return Some(splices);
    }

    // A condition with `or` would need parentheses.
    for line in lines
        .iter()
        .filter(|line| line.words.has("select") && !line.words.has("or"))
    {
        if let Some(condition) = lookup_condition(&line.words, inbox) {
            let end = line.words[..line.words.len() - condition.len()].span().end;
            splices.push((end..end, format!(" consumer = '{consumer}' and")));
        }
    }
    Some(splices)
}

fn prepended(words: &[Word<'_>], text: &str) -> Splice {
    let start = words.span().start;
    (start..start, text.to_owned())
}
