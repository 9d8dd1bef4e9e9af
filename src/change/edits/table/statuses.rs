//! The edit that lets a status only move forward. A message that comes late then no longer sets an earlier status.

use crate::base::value::{Name, Value};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::facts::{BlockFacts, StepFacts};
use crate::change::edits::reading::outbox::outboxes;
use crate::change::edits::reading::words::action;
use crate::language::outline::{Block, Splice, Words};
use crate::model::expression::Expr;
use crate::model::program::Relation;

/// An update that sets a column to a text.
struct StatusUpdate<'s, 'p> {
    block: &'s BlockFacts<'p>,
    step: &'s StepFacts<'p>,
    place: (Relation, u16),
    status: &'p Name,
}

/// Each update that a later one can overtake names the statuses that it may leave. Their order is that of the run without faults and,
/// in a second text, that of the lines.
pub fn forward_status(editable: &Editable<'_>) -> Vec<String> {
    let updates = status_updates(editable);
    let mut changes = Vec::new();
    for (index, first) in updates.iter().enumerate() {
        if updates[..index].iter().any(|earlier| earlier.place == first.place) {
            continue;
        }
        let own = Vec::from_iter(updates.iter().filter(|update| update.place == first.place));
        let written = vec![Vec::from_iter(own.iter().map(|update| update.status))];
        for orders in [histories(editable, first.place), written] {
            changes.push(Vec::from_iter(
                own.iter().filter_map(|update| guard(editable, update, &orders)),
            ));
        }
    }
    changes.retain(|splices| !splices.is_empty());
    changes.dedup();
    editable.texts(changes)
}

/// The same for one handler, if that tells nobody of its update. Nothing then makes the next status wait for it.
pub fn in_handler(editable: &Editable<'_>, trigger: &Block<'_>) -> Vec<String> {
    let mut updates = status_updates(editable);
    updates.retain(|update| update.block.line() == trigger.line);
    let is_stored = |step: &StepFacts<'_>| {
        let mut inserts = outboxes(editable).into_iter().flat_map(|outbox| outbox.inserts);
        inserts.any(|insert| insert.line == step.line)
    };
    updates.retain(|update| !update.block.steps.iter().any(|step| step.sends() || is_stored(step)));
    editable.each(
        updates
            .iter()
            .filter_map(|update| guard(editable, update, &histories(editable, update.place))),
    )
}

/// Those of the receivers and of the handlers that can be called again.
fn status_updates<'s, 'p>(editable: &'s Editable<'p>) -> Vec<StatusUpdate<'s, 'p>> {
    let mut updates = Vec::new();
    let blocks = editable
        .facts
        .iter()
        .filter(|block| block.receives() || block.is_called_again());
    let steps = blocks.flat_map(|block| block.steps.iter().map(move |step| (block, step)));
    for (block, step) in steps.filter(|(_, step)| step.is_usual) {
        for (table, column, value) in step.assignments() {
            if let Some(status) = text_of(value) {
                updates.push(StatusUpdate {
                    block,
                    step,
                    place: (table, column),
                    status,
                });
            }
        }
    }
    updates
}

/// For each row, the statuses that it has in the run without faults, in their order.
fn histories<'e>(editable: &'e Editable<'_>, (table, column): (Relation, u16)) -> Vec<Vec<&'e Name>> {
    let Some(schema) = editable.scenario.program.table_schema(table) else {
        return Vec::new();
    };
    let mut rows: Vec<(u64, Vec<&Name>)> = Vec::new();
    for fact in editable.end().facts(table).iter() {
        let Some(Value::Text(status)) = fact.row.get(&schema.names[usize::from(column)]) else {
            continue;
        };
        match rows.iter_mut().find(|(row, _)| *row == fact.identity) {
            Some((_, history)) => history.push(status),
            None => rows.push((fact.identity, vec![status])),
        }
    }
    rows.into_iter().map(|(_, history)| history).collect()
}

/// Those of the run, and those that any step sets, also after an error.
fn known_statuses<'e>(editable: &'e Editable<'_>, place: (Relation, u16)) -> Vec<&'e Name> {
    let assignments = editable
        .facts
        .iter()
        .flat_map(|block| &block.steps)
        .flat_map(StepFacts::assignments);
    let written = assignments.filter_map(|(table, column, value)| text_of(value).filter(|_| (table, column) == place));
    let mut known = Vec::new();
    for status in histories(editable, place).into_iter().flatten().chain(written) {
        known.extend(Some(status).filter(|status| !known.contains(status)));
    }
    known
}

fn text_of(value: &Expr) -> Option<&Name> {
    match value.written_operand() {
        Expr::Literal(Value::Text(text)) => Some(text),
        _ => None,
    }
}

/// `None` for the last status, for one that a row returns to, and for an update that asks for the status already.
fn guard(editable: &Editable<'_>, update: &StatusUpdate<'_, '_>, orders: &[Vec<&Name>]) -> Option<Splice> {
    let (table, column) = update.place;
    let follows = |later: &Name, earlier: &Name| {
        let mut orders = orders.iter();
        later != earlier && orders.any(|order| order.iter().skip_while(|own| **own != earlier).any(|own| *own == later))
    };
    let known = known_statuses(editable, update.place);
    let (later, others): (Vec<&Name>, Vec<&Name>) = known.iter().partition(|other| follows(other, update.status));
    let is_guarded = update.step.asks_for_column(table, column);
    if later.is_empty() || later.iter().any(|other| follows(update.status, other)) || is_guarded {
        return None;
    }

    let earlier = others.into_iter().filter(|other| *other != update.status);
    let listed = Vec::from_iter(earlier.map(|status| format!("'{}'", status.replace('\'', "''"))));
    let words = action(editable.path_to(update.step.line).pop()?);
    let filter = words
        .behind("where")
        .filter(|filter| words.begins("update") && !filter.has("or"))?;
    let filter = filter.split(|word| word.is("returning") || word.is("within")).next()?;
    let name = &editable.scenario.program.table_schema(table)?.names[usize::from(column)];
    (!listed.is_empty()).then(|| editable.appended(filter, &format!(" and {name} in ({})", listed.join(", "))))
}
