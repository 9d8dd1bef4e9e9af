//! The edit that gives each consumer its own entries in a shared inbox.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::tables::Table;
use crate::change::edits::reading::words::lookup_condition;
use crate::language::outline::{Block, Splice, Word, Words};

/// Adds the consumer to the key of an inbox that several consumers share.
pub fn key_by_consumer(editable: &Editable<'_>) -> Vec<String> {
    let shared = editable.tables().filter(|table| is_shared(editable, table));
    editable.texts(shared.filter_map(|table| keyed_by_consumer(editable, &table)))
}

/// True if several lines insert into a table, in different blocks that are no inputs.
fn is_shared(editable: &Editable<'_>, table: &Table<'_>) -> bool {
    let blocks = editable.design.blocks.iter().filter(|block| !block.is_input());
    let mut inserts = blocks
        .flat_map(|block| &block.steps)
        .filter(|step| step.inserts_into(table.relation));
    let Some(first) = inserts
        .next()
        .and_then(|step| editable.path_to(step.line).get(1).copied())
    else {
        return false;
    };
    inserts.any(|step| !(first.line..=first.last_line).contains(&step.line))
}

fn keyed_by_consumer(editable: &Editable<'_>, table: &Table<'_>) -> Option<Vec<Splice>> {
    let (columns, name) = (table.items(), &table.schema.name);
    if table.schema.column("consumer").is_some() {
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
