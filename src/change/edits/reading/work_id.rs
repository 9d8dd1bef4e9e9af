//! Finds the expression by which a block can name the work that it is doing.

use super::consumer::Consumer;
use super::editable::Editable;
use super::message_ids::gets_work_id;
use super::words::{resolved, table};
use crate::language::outline::{Block, Words};
use crate::model::expression::TypeDetail;
use crate::model::program::design::BlockFacts;

/// The expression that identifies the work which a line is a part of: the key of a poller's row, or the id of the message or call.
pub fn work_id_at(editable: &Editable<'_>, line: &Block<'_>) -> Option<String> {
    if editable.is_run_by(line, BlockFacts::fetches_rows) {
        return key_of_row(editable, line);
    }
    let (bodies, trigger) = (editable.bodies(), editable.trigger_of(line)?);
    let [service, block, ..] = editable.path_to(line.line)[..] else {
        return None;
    };
    let consumer = Consumer::of(editable, &bodies, service, trigger)?;
    let place = consumer
        .places
        .iter()
        .find(|place| place.body().trigger.line == block.line)?;
    let is_known = place.has_id && !editable.takes_batch(trigger) && gets_work_id(editable, trigger);
    is_known.then(|| place.key.clone())
}

/// The primary key of the row in a loop. The prefix keeps it apart from the keys of other tables.
fn key_of_row(editable: &Editable<'_>, line: &Block<'_>) -> Option<String> {
    let each_row = editable.path_to(line.line).into_iter().rfind(|owner| owner.is("for"))?;
    let rows = resolved(each_row.words.behind("in")?, &editable.pass_of(line));
    let name = table(&rows[rows.iter().position(|word| !word.is("("))?..])?;
    let service = *editable.path_to(line.line).first()?;
    let program = &editable.scenario.program;
    let mut schemas = editable
        .facts_of(line)?
        .sources()
        .filter_map(|source| program.table_schema(source));
    let schema = schemas.find(|schema| schema.name.eq_ignore_ascii_case(name))?;
    let [key] = schema.uniques.iter().find(|key| key.primary)?.columns[..] else {
        return None;
    };
    let key = &schema.columns[usize::from(key)];
    let value = format!("{}.{}", each_row.name(), key.name);
    Some(match (key.detail == TypeDetail::Uuid, program.databases.len()) {
        (true, _) => value,
        (false, 1) => format!("'{name}-' || {value}"),
        (false, _) => format!("'{}-{name}-' || {value}", service.name()),
    })
}
