//! The edit that gives each consumer its own entries in a shared inbox.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::tables::DeclaredTable;
use crate::change::edits::reading::words::{action, lookup_condition};
use crate::language::outline::{Block, Splice, Word, Words};

/// Adds the consumer to the key of an inbox that several consumers share.
pub fn key_by_consumer(editable: &Editable<'_>) -> Vec<String> {
    let shared = editable.tables().filter(|table| is_shared(editable, table));
    editable.texts(shared.filter_map(|table| keyed_by_consumer(editable, &table)))
}

/// True if several blocks insert into a table. Inputs do not count.
fn is_shared(editable: &Editable<'_>, table: &DeclaredTable<'_>) -> bool {
    let blocks = editable.passes().filter(|block| !block.is_input());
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

fn keyed_by_consumer(editable: &Editable<'_>, table: &DeclaredTable<'_>) -> Option<Vec<Splice>> {
    let mut splices = with_wider_key(editable, table)?;
    if table.schema.column("consumer").is_none() {
        splices.push(prepended(table.items().first()?, "consumer text, "));
        for service in editable.declared("service") {
            splices.extend(naming_consumer(editable, service, table)?);
        }
    }
    Some(splices)
}

/// Adds `consumer` to the list of a key's columns. A primary key that stands behind its column is replaced by such a list.
fn with_wider_key(editable: &Editable<'_>, table: &DeclaredTable<'_>) -> Option<Vec<Splice>> {
    for statement in editable.statements_of(table) {
        if let Some(key) = statement
            .words
            .behind("primary key (")
            .or(statement.words.behind("unique ("))
        {
            let has_consumer = key.split(|word| word.is(")")).next()?.has("consumer");
            return (!has_consumer).then(|| vec![prepended(key, "consumer, ")]);
        }
    }
    let columns = table.items();
    let id = columns.iter().find(|column| column[1..].has("primary key"))?;
    Some(vec![
        editable.removed(&id[id.locate("primary key")?]),
        editable.appended(columns.last()?, &format!(", unique (consumer, {})", id[0].text)),
    ])
}

/// Adds the name of a service to its inserts into the inbox and, if it has any, to its look-ups.
fn naming_consumer(editable: &Editable<'_>, service: &Block<'_>, inbox: &DeclaredTable<'_>) -> Option<Vec<Splice>> {
    let (lines, consumer) = (service.descendants(), service.name());
    let mut splices = Vec::new();
    for line in &lines {
        if editable.steps_at(line).any(|step| step.inserts_into(inbox.relation)) {
            let (head, values) = action(line).split_at(action(line).locate("values (")?.end);
            splices.extend(head.inside().map(|columns| prepended(columns, "consumer, ")));
            splices.push(prepended(values, &format!("'{consumer}', ")));
        }
    }
    if splices.is_empty() {
        return Some(splices);
    }

    // A condition with `or` would need parentheses.
    for line in lines
        .iter()
        .filter(|line| line.words.has("select") && !line.words.has("or"))
    {
        if let Some(condition) = lookup_condition(&line.words, &inbox.schema.name) {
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
