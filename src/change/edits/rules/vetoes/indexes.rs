//! Unique keys that refuse wanted rows, or no longer refuse a rival.

use super::moves::EditedBlock;
use crate::base::value::Value;
use crate::model::expression::{Aggregate, Expr, Operator};
use crate::model::program::design::{BlockFacts, StepFacts, WriteKind, operands};
use crate::model::program::{Instruction, Pc, Relation};
use crate::model::sql::Statement;

/// The tables that the block inserts into, and whose keys have changed.
fn rekeyed(edit: &EditedBlock<'_>) -> Vec<Relation> {
    let filled = edit
        .before
        .steps
        .iter()
        .flat_map(|step| step.tables_with(WriteKind::Insert));
    filled
        .filter(|table| {
            let [old, new] = [edit.before, edit.after].map(|block| block.scenario.program.table_schema(*table));
            old != new
        })
        .collect()
}

/// A row that its writer deletes again is a lock, which the services must share.
pub(super) fn splits_lock_row(edit: &EditedBlock<'_>) -> bool {
    let mut deleted = edit
        .before
        .steps
        .iter()
        .flat_map(|step| step.tables_with(WriteKind::Delete));
    deleted.any(|table| rekeyed(edit).contains(&table))
}

/// A look-up of the latest row or of an aggregate expects several rows for its key. So does a count, unless it only asks for any row.
pub(super) fn refuses_expected_rows(edit: &EditedBlock<'_>) -> bool {
    let (block, tables) = (edit.before, rekeyed(edit));
    let lookups = block
        .steps
        .iter()
        .filter(|step| step.selected_tables().iter().any(|table| tables.contains(table)));
    lookups.flat_map(StepFacts::selects).any(|select| {
        let is_count = matches!(select.items.exprs[..], [Expr::Aggregate(Aggregate::Count, _)]);
        !select.order_by.is_empty() || select.folds_rows() && !(is_count && compares_with_none(block))
    })
}

/// True if an `if` of the block tells no row from some.
fn compares_with_none(block: &BlockFacts<'_>) -> bool {
    let conditions = Vec::from_iter(block.code().filter_map(|(_, instruction)| match instruction {
        Instruction::Unless { condition, .. } => Some(condition),
        _ => None,
    }));
    let tests = [
        ([Operator::Equal, Operator::Greater], 0),
        ([Operator::Less, Operator::GreaterOrEqual], 1),
    ];
    tests
        .into_iter()
        .any(|(operators, limit)| operands(conditions.clone(), &operators).contains(&&Expr::Literal(Value::Int(limit))))
}

/// A pass that finds the row goes on with the work behind its branch, and a loop with its next item. A refused insert would skip that.
pub(super) fn skips_work_at_duplicate(edit: &EditedBlock<'_>) -> bool {
    let (block, tables) = (edit.before, rekeyed(edit));
    edit.kept_steps().any(|(old, new)| {
        let was_handled =
            block.on_duplicate(old.pc).is_some() || old.statement().is_some_and(Statement::ignores_conflict);
        let has_new_key = old
            .tables_with(WriteKind::Insert)
            .iter()
            .any(|table| tables.contains(table));
        let handler = edit.after.on_duplicate(new.pc);
        if was_handled || !has_new_key && handler.is_none() {
            return false;
        }
        let still_run = handler.map(|start| edit.after.reached_from(start)).unwrap_or_default();
        shared_work(edit.after, new).iter().any(|pc| !still_run.contains(pc))
    })
}

/// The next round of the loop around an insert, and the later effects that run whether it runs or not.
fn shared_work(block: &BlockFacts<'_>, insert: &StepFacts<'_>) -> Vec<Pc> {
    let mut work = Vec::from_iter(block.loop_around(insert).map(|round| round.start));
    let mut branches = block
        .usual
        .range(..insert.pc)
        .rev()
        .filter_map(|pc| block.decided_by(*pc));
    if let Some(decided) = branches.find(|decided| decided.contains(&insert.pc)) {
        let effects = block
            .behind(insert)
            .iter()
            .filter(|step| step.is_usual && step.has_effect());
        work.extend(effects.map(|step| step.pc).filter(|pc| !decided.contains(pc)));
    }
    work
}
