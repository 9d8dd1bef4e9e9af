//! The value that names the cause of a promise. Verdict, explanation, player, timeline and picture all take it from here.

use super::promise_rows::PromiseRows;
use super::subject::shown_key;
use crate::base::short_names::is_uuid;
use crate::base::value::{Name, Row, Value};
use crate::judge::describe::key_or_first_value;
use crate::model::expression::{Expr, Function, evaluate};
use crate::model::program::{CAUSE, Program, Promise, PromiseKind, Relation};

/// Returns the columns of the cause that a condition reads.
pub(crate) fn cause_columns(condition: &Expr) -> Vec<Name> {
    let mut columns = Vec::new();
    condition.visit(&mut |part| match part {
        Expr::Field(of, name) if **of == Expr::Local(CAUSE) && !columns.contains(name) => columns.push(name.clone()),
        _ => {}
    });
    columns
}

/// Returns the key that the program has given a cause. If it has none, or a generated one, the value that the promise matches
/// says more. `None` if no promise pairs the rows of this relation by a column.
pub(crate) fn item_key(program: &Program, promises: &[Promise], relation: Relation, row: &Row) -> Option<Value> {
    let matching = promises.iter().find_map(|promise| matching_of(promise, relation))?;
    let key = shown_key(program, relation, row);
    if key != Value::Null && !is_uuid(&key.to_string()) && has_written_key(program, relation) {
        return Some(key);
    }

    if let Some(field) = payload_field(matching, row) {
        return Some(field);
    }

    let matched = cause_columns(matching);
    let values = row
        .fields()
        .filter(|(name, _)| matched.contains(name))
        .map(|(_, value)| value);
    let mut names = values.filter(|value| matches!(value, Value::Int(_) | Value::Text(_)));
    Some(match names.next() {
        // A serial number is easier to remember than a uuid.
        Some(name) if !is_uuid(&name.to_string()) || !has_serial_key(program, relation) => name.clone(),
        _ => key_or_first_value(&key, row),
    })
}

fn matching_of(promise: &Promise, relation: Relation) -> Option<&Expr> {
    let PromiseKind::Each { cause, matching, .. } = &promise.kind else {
        return None;
    };
    (cause.relation.source() == relation.source() && !cause_columns(matching).is_empty()).then_some(matching)
}

/// The first value that a condition takes out of the cause's JSON.
fn payload_field(condition: &Expr, cause: &Row) -> Option<Value> {
    let mut values = Vec::new();
    condition.visit(&mut |part| {
        if let Expr::Call(Function::JsonText | Function::JsonPart, _) = part {
            values.extend(evaluate(part, &PromiseRows::at(0).with(CAUSE, cause)));
        }
    });
    values
        .into_iter()
        .find(|value| matches!(value, Value::Text(text) if !text.starts_with(['{', '['])))
}

/// True for a queue, and for a table with a key that the database does not number.
fn has_written_key(program: &Program, relation: Relation) -> bool {
    let has_key = program
        .table_schema(relation)
        .is_none_or(|schema| !schema.uniques.is_empty());
    has_key && !has_serial_key(program, relation)
}

pub(crate) fn has_serial_key(program: &Program, relation: Relation) -> bool {
    program
        .table_schema(relation)
        .is_some_and(super::subject::has_serial_key)
}
