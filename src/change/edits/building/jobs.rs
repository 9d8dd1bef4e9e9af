//! Adds a job to a table: a service on its database that takes the rows in their last status, and moves them on.

use super::answers::ItemRow;
use super::draft::Draft;
use super::names;
use super::statuses::Statuses;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::statuses::quoted;
use crate::change::edits::writing::declaring::behind_last;
use crate::model::program::part::Part;

/// The answers that do not depend on the job arrive before its first round, so that they take their place before its status.
const START: &str = "30s";

pub(super) fn polling(editable: &Editable<'_>, table: Part) -> Option<Draft> {
    let row = ItemRow::in_table(editable, table.relation()?)?;
    editable.then(&Statuses::with_column(editable, row.table)?, |now| {
        let (program, statuses) = (&now.scenario.program, Statuses::of(now, row.table)?);
        let (name, status) = (
            names::unused(now, &names::JOBS),
            names::unused_status(now, &names::POLLED),
        );
        let (key, is_open) = (
            row.key.pairing.column(),
            format!("{} in ({})", statuses.column, quoted(statuses.last())),
        );
        // A repair makes its keys from the primary key.
        let primary = program
            .table_schema(row.table)?
            .single_key()
            .filter(|primary| *primary != key);
        let columns = primary.map_or_else(|| key.to_string(), |primary| format!("{primary}, {key}"));

        let lines = [
            format!(
                "\nservice {name} on {} from {START}",
                program.party_name(table.party(program))
            ),
            "  every 1min".to_owned(),
            format!(
                "    rows = select {columns} from {} where {is_open}",
                table.name(program)
            ),
            "    for row in rows".to_owned(),
            format!(
                "      {}",
                statuses.update(now, &status, &format!("{key} = :row.{key} and {is_open}"))
            ),
        ];
        let service = behind_last(now, &["service"], &lines.join("\n"))?;
        let text = statuses.with_next(now, (statuses.last(), &status), vec![service]);
        Some(Draft {
            new_status: Some(status),
            ..Draft::new(text, Some(format!("service:{name}")))
        })
    })
}
