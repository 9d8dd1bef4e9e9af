//! Checks of stored values: types, ranges, `not null`, sequences.

use crate::base::value::{Row, Value};
use crate::model::expression::{ErrorClass, Expr, Failure, SqlType, cast, type_name};
use crate::model::sql::{Column, Sequence, TableSchema};
use std::rc::Rc;

/// Converts a value to the column's type. As in PostgreSQL a quoted literal is read as that type, and any value can be stored as
/// text; nothing else is converted.
pub(super) fn assign(column: &Column, expr: &Expr, value: Value) -> Result<Value, Failure> {
    if let (Some(kind), Value::Text(label)) = (&column.enum_type, &value) {
        kind.position(label)?;
    }
    match (&value, column.kind) {
        (Value::Null, _)
        | (Value::Int(_), SqlType::BigInt)
        | (Value::Text(_), SqlType::Text)
        | (Value::Bool(_), SqlType::Boolean)
        | (Value::Time(_), SqlType::Timestamptz)
        | (Value::Interval(_), SqlType::Interval)
        | (Value::Numeric(_), SqlType::Numeric) => Ok(value),
        (Value::Int(_), SqlType::Int | SqlType::Numeric)
        | (Value::Numeric(_), SqlType::Int | SqlType::BigInt | SqlType::Text)
        | (Value::Int(_) | Value::Bool(_) | Value::Time(_) | Value::Interval(_), SqlType::Text) => {
            cast(&value, column.kind)
        }
        (Value::Text(_), kind) if matches!(expr, Expr::Literal(_)) => cast(&value, kind),
        _ => Err(Failure::new(
            ErrorClass::Error,
            format!(
                "column \"{}\" is of type {} but expression is of type {}",
                column.name,
                column.kind.name(),
                type_name(&value)
            ),
        )),
    }
}

/// Makes the row, with each value in the form of its declared type, or fails with a not-null violation.
pub(super) fn row(schema: &TableSchema, values: Vec<Value>) -> Result<Row, Failure> {
    let stored = values.into_iter().zip(&schema.columns);
    let values = stored
        .map(|(value, column)| column.stored(value))
        .collect::<Result<Vec<Value>, Failure>>()?;

    let missing = schema
        .columns
        .iter()
        .zip(&values)
        .enumerate()
        .find(|(position, (column, value))| **value == Value::Null && is_not_null(schema, *position, column));
    match missing {
        Some((_, (column, _))) => Err(Failure::new(
            ErrorClass::Error,
            format!(
                "null value in column \"{}\" of relation \"{}\" violates not-null constraint",
                column.name, schema.name
            ),
        )),
        None => Ok(Row::new(Rc::clone(&schema.names), values)),
    }
}

/// `not null`, which serial and primary key columns are implicitly.
fn is_not_null(schema: &TableSchema, position: usize, column: &Column) -> bool {
    let in_primary_key = || {
        let mut primary = schema.uniques.iter().filter(|unique| unique.primary);
        primary.any(|unique| unique.columns.iter().any(|column| usize::from(*column) == position))
    };
    column.not_null || column.default == crate::model::sql::Default::Serial || in_primary_key()
}

/// The value of a column's sequence that follows so many earlier ones.
pub(super) fn next_of_sequence(schema: &TableSchema, column: &Column, drawn: i64) -> Result<i64, Failure> {
    let largest = if column.kind == SqlType::Int {
        i64::from(i32::MAX)
    } else {
        i64::MAX
    };
    let Sequence { first, step, .. } = column.sequence;
    let next = drawn.checked_mul(step).and_then(|distance| distance.checked_add(first));
    match next.filter(|next| *next <= largest) {
        Some(next) => Ok(next),
        None => Err(Failure::new(
            ErrorClass::Error,
            format!(
                "nextval: reached maximum value of sequence \"{}_{}_seq\" ({largest})",
                schema.name, column.name
            ),
        )),
    }
}
