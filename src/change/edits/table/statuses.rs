//! The edit that lets a status only move forward. A message that comes late then no longer sets an earlier status.

use crate::base::value::Name;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::outboxes;
use crate::change::edits::reading::statuses::{column_name, histories, known_statuses, quoted};
use crate::change::edits::reading::words::{action, assignments};
use crate::language::outline::{Block, Splice, Words};
use crate::model::program::Relation;
use crate::model::program::design::{BlockFacts, StepFacts};

/// An update that sets a column to a text, or a column such as `status` to a variable.
struct StatusUpdate<'s, 'p> {
    block: &'s BlockFacts<'p>,
    step: &'s StepFacts<'p>,
    place: (Relation, u16),
    /// `None` if it comes with the message.
    status: Option<&'p Name>,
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
        let written = vec![Vec::from_iter(own.iter().filter_map(|update| update.status))];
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
    updates.retain(|update| update.block.line() == trigger.line && update.status.is_some());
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
        .passes()
        .filter(|block| block.receives() || block.is_called_again());
    let steps = blocks.flat_map(|block| block.steps.iter().map(move |step| (block, step)));
    for (block, step) in steps.filter(|(_, step)| step.is_usual) {
        for (table, column, value) in step.assignments() {
            let status = value.written_text();
            if status.is_some() || step.parameter(value).is_some() && editable.scenario.program.is_status(table, column)
            {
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

/// `None` for an update that asks for the status already, or has none to ask for.
fn guard(editable: &Editable<'_>, update: &StatusUpdate<'_, '_>, orders: &[Vec<&Name>]) -> Option<Splice> {
    let (table, column) = update.place;
    let words = Some(action(editable.block_at(update.step.line)?)).filter(|words| words.begins("update"))?;
    let filter = words
        .behind("where")
        .filter(|filter| !filter.has("or") && !update.step.asks_for_column(table, column))?;
    let filter = filter.split(|word| word.is("returning") || word.is("within")).next()?;

    let (name, known) = (
        column_name(editable, update.place)?,
        known_statuses(editable, update.place),
    );
    let may_leave = |status: &Name| Some(format!("{name} in ({})", earlier_than(status, &known, orders)?));
    let condition = match update.status {
        Some(status) => may_leave(status)?,
        None => {
            let changes = assignments(words.behind("set")?).items();
            let new = editable.code(changes.iter().find(|change| change.begins(name))?.get(2..)?);
            let case = |status: &&Name| Some(format!(" when {} then {}", quoted(status), may_leave(status)?));
            let cases = Some(String::from_iter(known.iter().filter_map(case))).filter(|cases| !cases.is_empty())?;
            format!("case {new}{cases} else true end")
        }
    };
    Some(editable.appended(filter, &format!(" and {condition}")))
}

/// Lists the statuses that do not follow this one. `None` for the first and the last status, and for one that a row returns to.
fn earlier_than(status: &Name, known: &[&Name], orders: &[Vec<&Name>]) -> Option<String> {
    let follows = |later: &Name, earlier: &Name| {
        let mut from_earlier = orders
            .iter()
            .flat_map(|order| order.iter().skip_while(|own| **own != earlier));
        later != earlier && from_earlier.any(|own| *own == later)
    };
    let (later, others): (Vec<&Name>, Vec<&Name>) = known.iter().partition(|other| follows(other, status));
    if later.is_empty() || later.iter().any(|other| follows(status, other)) {
        return None;
    }
    let earlier = Vec::from_iter(
        others
            .into_iter()
            .filter(|other| *other != status)
            .map(|other| quoted(other)),
    );
    (!earlier.is_empty()).then(|| earlier.join(", "))
}
