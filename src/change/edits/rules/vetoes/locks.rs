//! Locks that keep nobody out.

use crate::model::program::Relation;
use crate::model::program::design::{BlockFacts, StepFacts, WriteKind};
use crate::model::sql::Statement;

/// Outside a transaction, a lock ends with its select.
pub(super) fn ends_at_once<'p>(step: &StepFacts<'p>, _: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    step.only_locks() && step.transaction().is_none()
}

/// PostgreSQL refuses a lock where a row of the result may have no row of a table, or several.
pub(super) fn is_of_derived_rows<'p>(step: &StepFacts<'p>, _: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    step.selects()
        .into_iter()
        .filter(|select| select.lock.is_some())
        .any(|select| {
            let mut parts = select.join.iter().flat_map(|join| &join.parts);
            select.folds_rows() || parts.any(|part| part.optional)
        })
}

/// A single poller locks a table whose rows nobody else changes. If that helps, it is by the transaction, which has other costs.
pub(super) fn has_no_rival<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, all: &[BlockFacts<'p>]) -> bool {
    if !step.only_locks() || !block.polls() || block.service.instances > 1 {
        return false;
    }
    let locked = step.selected_tables();
    let other_steps = all
        .iter()
        .filter(|other| other.block != block.block)
        .flat_map(|other| &other.steps);
    !other_steps
        .flat_map(tables_with_changed_rows)
        .any(|table| locked.first() == Some(&table))
}

fn tables_with_changed_rows(step: &StepFacts<'_>) -> Vec<Relation> {
    let updated = step.assignments().into_iter().map(|(table, ..)| table);
    updated.chain(step.tables_with(WriteKind::Delete)).collect()
}

/// An insert behind a look-up of its table ignores a conflict, in a transaction with further work. Until the commit a rival finds no
/// row, and then goes on with the same work.
pub(super) fn is_hidden_marker<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    let parts = step.statement().map_or_else(Vec::new, Statement::steps);
    let does_nothing_on_conflict = parts.into_iter().any(Statement::ignores_conflict) && step.assignments().is_empty();
    if !does_nothing_on_conflict || step.has_result || step.transaction().is_none() {
        return false;
    }

    let mut looked_up = block.before(step).iter().flat_map(StepFacts::selected_tables);
    looked_up.any(|table| step.targets().contains(&table)) && block.behind(step).iter().any(StepFacts::has_effect)
}
