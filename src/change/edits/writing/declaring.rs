//! Writes new declarations: a database for a service, and a service with its own database.

use crate::change::edits::reading::editable::Editable;
use crate::language::outline::{Block, Splice, Words};

/// Inserts a declaration behind the last one of the first kind that the text has, or else before the first service.
pub(crate) fn behind_last(editable: &Editable<'_>, kinds: &[&str], declaration: &str) -> Option<Splice> {
    let last = kinds.iter().find_map(|kind| editable.declared(kind).next_back());
    let (at, like) = match last.map(|block| editable.lines(block)) {
        Some(lines) => (lines.end, lines.start),
        None => {
            let start = editable.lines(editable.declared("service").next()?).start;
            (start, start)
        }
    };
    Some(editable.new_lines(at, like, declaration))
}

/// Gives a service that has no database a new one, with one `table` line.
pub(crate) fn new_database(editable: &Editable<'_>, service: &Block<'_>, name: &str, table: &str) -> Vec<Splice> {
    let above = editable
        .declared("database")
        .chain(editable.declared("broker"))
        .filter(|declaration| declaration.line < service.line);
    let at = above
        .map(|declaration| editable.lines(declaration).end)
        .max()
        .unwrap_or(editable.lines(service).start);
    let declaration = format!("database {name}\n  {table}");
    let head = service.words.iter().skip(2).take_while(|word| !word.is("from")).count() + 2;
    let end = service.words[..head.min(service.words.len())].span().end;
    vec![
        editable.new_lines(at, editable.lines(service).start, &declaration),
        (end..end, format!(" on {name}")),
    ]
}

/// The variable in which a new receiver has its message.
pub(crate) const MESSAGE: &str = "m";

/// Declares a service with one trigger, and its database with these `table` lines.
pub(crate) fn new_service(
    editable: &Editable<'_>,
    name: &str,
    (database, tables): (&str, &[&str]),
    trigger: &str,
) -> Option<Vec<Splice>> {
    let tables = format!("database {database}\n  {}", tables.join("\n  "));
    let service = format!("\nservice {name} on {database}\n  {}", trigger.replace('\n', "\n  "));
    Some(vec![
        behind_last(editable, &["database", "broker"], &tables)?,
        behind_last(editable, &["service"], &service)?,
    ])
}

/// Removes the declaration of a table. A database without another one goes too, also from the services that are on it.
pub fn without_table(editable: &Editable<'_>, database: &Block<'_>, table: &Block<'_>) -> Vec<Splice> {
    if database.children.len() > 1 {
        return vec![(editable.lines(table), String::new())];
    }
    let mut splices = vec![(editable.lines(database), String::new())];
    for service in editable.declared("service") {
        let name = database.name();
        let listed = [format!("{name} ,"), format!(", {name}"), format!("on {name}")];
        let words = listed.iter().find_map(|phrase| service.words.locate(phrase));
        splices.extend(words.map(|words| editable.removed(&service.words[words])));
    }
    splices
}
