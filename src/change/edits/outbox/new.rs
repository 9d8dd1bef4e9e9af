//! Writes a new outbox and its relay.

use super::rows::Rows;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::POSITION;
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
    let fields = rows.columns.iter().map(|column| (&*column.name, &*column.kind));
    let columns = Vec::from_iter(target.into_iter().chain(fields));
    let names = String::from_iter(columns.iter().map(|(name, _)| format!(", {name}")));
    let typed = String::from_iter(columns.iter().map(|(name, kind)| format!(", {name} {kind}")));

    let table = &rows.table;
    let declaration = format!("table {table} ({POSITION}{typed}, sent boolean not null default false)");
    let relay = [
        format!(
            "\nservice {} on {}",
            relay_name(editable, service.name()),
            database.name()
        ),
        "  every 10s".to_owned(),
        format!("    rows = select position{names} from {table} where not sent order by position"),
        "    for row in rows".to_owned(),
        format!("      {}", rows.new_routes().replace('\n', "\n      ")),
        format!("      mark: update {table} set sent = true where position = :row.position"),
    ];
    let lines = editable.lines(service);
    vec![
        editable.with_table(database, &declaration),
        editable.new_lines(lines.end, lines.start, &relay.join("\n")),
    ]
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
