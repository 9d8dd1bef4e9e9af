//! The condition under which a row still waits: `not sent`, `status <> 'done'`.

use super::written::{binary, column, text_value};
use crate::base::fact::Change;
use crate::base::value::{Name, Row, Value};
use crate::engine::simulation::World;
use crate::model::expression::{Expr, Operator};
use crate::model::program::{OWN, Program, Relation};
use std::collections::BTreeMap;

/// First and last version of a row.
struct RowStates {
    first: Row,
    last: Row,
    is_deleted: bool,
}

/// Returns the condition of the rows that are not done yet, as the run's changes show it. `Some(None)`: done rows are deleted. `None`: the
/// run changes no row of the table.
pub(super) fn open_condition(program: &Program, world: &World, relation: Relation) -> Option<Option<Expr>> {
    let mut histories: BTreeMap<u64, RowStates> = BTreeMap::new();
    for fact in world.facts(relation).iter() {
        let history = histories.entry(fact.identity).or_insert_with(|| RowStates {
            first: fact.row.clone(),
            last: fact.row.clone(),
            is_deleted: false,
        });
        history.last = fact.row.clone();
        history.is_deleted = fact.change == Change::Delete;
    }
    let names = &program.table_schema(relation)?.names;
    let conditions = names.iter().enumerate().filter_map(|(column, name)| {
        let changes = histories.values().filter_map(|history| {
            let (first, last) = (history.first.values().get(column)?, history.last.values().get(column)?);
            (first != last).then_some((first, last))
        });
        condition(name, &changes.collect::<Vec<_>>())
    });
    let best = conditions.min_by_key(|(rank, _)| *rank).map(|(_, condition)| condition);
    match best {
        Some(condition) => Some(Some(condition)),
        None if histories.values().any(|history| history.is_deleted) => Some(None),
        None => written_condition(program, relation).map(Some),
    }
}

/// Returns the condition that the last update of the program's code ends: `set sent = true`. For runs in which no row gets so far.
fn written_condition(program: &Program, relation: Relation) -> Option<Expr> {
    let names = &program.table_schema(relation)?.names;
    let set = program.updates_of(relation).filter_map(|(column, value)| match value {
        Expr::Literal(value) => condition(&names[usize::from(column)], &[(&Value::Null, value)]),
        _ => None,
    });
    set.min_by_key(|(rank, _)| *rank).map(|(_, condition)| condition)
}

/// Returns the condition for a column that all done rows have changed in the same way, with its rank.
fn condition(name: &Name, changes: &[(&Value, &Value)]) -> Option<(u32, Expr)> {
    let cell = column(OWN, name);
    let (_, done) = changes.first()?;
    let is_same = changes.iter().all(|(_, last)| last == done);
    match done {
        Value::Bool(true) if is_same => Some((0, Expr::Not(Box::new(cell)))),
        Value::Bool(false) if is_same => Some((0, cell)),
        Value::Text(text) if is_same => Some((1, binary(Operator::NotEqual, cell, text_value(text)))),
        Value::Time(_) if changes.iter().all(|(first, _)| **first == Value::Null) => {
            Some((2, Expr::IsNull(Box::new(cell))))
        }
        _ => None,
    }
}
