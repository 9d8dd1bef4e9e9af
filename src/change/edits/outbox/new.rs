//! Writes a new outbox and its relay.

use super::rows::Rows;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::{ITEM_KEY, POSITION};
use crate::language::outline::{Block, Splice};

/// The relay stands behind the service whose requests it makes.
pub(super) fn outbox_and_relay(
    editable: &Editable<'_>,
    (service, database): (&Block<'_>, &Block<'_>),
    rows: &Rows<'_>,
) -> Vec<Splice> {
    let target = rows
        .has_several_targets()
        .then_some((&*rows.target_column, "text not null"));
    let item = rows.item_column.map(|name| (name, "text not null"));
    let fields = rows.columns.iter().map(|column| (&*column.name, &*column.kind));
    let columns = Vec::from_iter(target.into_iter().chain(item).chain(fields));
    let names = String::from_iter(columns.iter().map(|(name, _)| format!(", {name}")));
    let typed = String::from_iter(columns.iter().map(|(name, kind)| format!(", {name} {kind}")));

    let table = &rows.table;
    let declaration = format!("table {table} ({POSITION}{typed}, sent boolean not null default false)");
    let poll = poll(table, &names, &rows.new_routes(), rows.item_column.is_some());
    let relay = format!(
        "\nservice {} on {}\n  every 10s\n    {}",
        relay_name(editable, service.name()),
        database.name(),
        poll.replace('\n', "\n    ")
    );
    let lines = editable.lines(service);
    vec![
        editable.with_table(database, &declaration),
        editable.new_lines(lines.end, lines.start, &relay),
    ]
}

/// The lines of one poll. `columns` has a comma before each name. After an error, a relay with items goes on with the other ones.
pub(in crate::change::edits) fn poll(table: &str, columns: &str, routes: &str, has_items: bool) -> String {
    let select = format!("rows = select position{columns} from {table} where not sent order by position");
    let sending = format!("{routes}\nmark: {}", mark(table));
    if !has_items {
        return format!("{select}\nfor row in rows\n  {}", sending.replace('\n', "\n  "));
    }
    let sending = sending.replace('\n', "\n    ");
    format!(
        "\
{select}
failed = []
for row in rows
  if row.{ITEM_KEY} in failed continue
  try
    {sending}
  on error
    append row.{ITEM_KEY} to failed"
    )
}

/// The lines by which the relays of a text go on with other items. They make an outbox no larger as a change.
pub(in crate::change::edits) fn lines_for_items(text: &str) -> usize {
    let [plain, with_items] = [false, true].map(|has_items| poll("", "", "", has_items).lines().count());
    text.matches(&format!("append row.{ITEM_KEY} to failed")).count() * (with_items - plain)
}

pub(in crate::change::edits) fn mark(table: &str) -> String {
    format!("update {table} set sent = true where position = :row.position")
}

/// A relay is named after its service, in the same style: `BillingRelay`, `seat-service-relay`. With one database, `Relay` says enough.
fn relay_name(editable: &Editable<'_>, service: &str) -> String {
    editable.unused(&match service {
        _ if editable.declared("database").count() == 1 => "Relay".to_owned(),
        _ if service.contains('_') => format!("{service}_relay"),
        _ if service.contains('-') || service.starts_with(char::is_lowercase) => format!("{service}-relay"),
        _ => format!("{service}Relay"),
    })
}
