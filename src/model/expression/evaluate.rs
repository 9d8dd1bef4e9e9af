//! Evaluation of expressions by PostgreSQL's rules.
//!
//! Types are checked at evaluation (PostgreSQL checks them when it plans the statement). Integers have 64 bits; the compiler
//! casts the result of two `int`s. A quoted literal takes the type of the other operand (`id = '5'`), as PostgreSQL's literals of unknown type do; no
//! other text is converted to a number implicitly. `and` and `or` stop at the first operand that decides the result.

mod arguments;
mod arithmetic;
mod array;
mod cast;
mod clock;
mod collation;
mod declared_type;
mod float;
mod function;
mod json;
mod json_order;
mod json_tree;
mod number;
mod regex;
mod sql_function;
mod typed_function;

pub(crate) use array::array_items;
pub(crate) use cast::{cast, parse_interval, type_name};
pub(crate) use declared_type::normal_uuid;
pub use function::aggregate;
pub(crate) use json::{is_json, looks_like_json};
pub(crate) use regex::regex;

use super::{ErrorClass, Expr, Failure, FloatStep, Function, Operator, Scope, SqlType};
use crate::base::limits;
use crate::base::value::{Name, Row, Value};
use std::cmp::Ordering;
use std::rc::Rc;

/// Evaluates an expression. Fails with class `Error` on a type mismatch, a failed cast or an overflow.
pub fn evaluate(expr: &Expr, scope: &dyn Scope) -> Result<Value, Failure> {
    let value = value_of(expr, scope)?;
    let bytes = match (&value, expr) {
        (Value::Text(text), Expr::Call(..)) if text.len() > limits::FUNCTION_TEXT_BYTES => {
            let limit = limits::FUNCTION_TEXT_BYTES;
            return Err(error(format!("the result of a function has at most {limit} bytes")));
        }
        // A new text takes memory; one that is only read is shared.
        (Value::Text(text), Expr::Call(..) | Expr::Binary(..)) => text.len() as u64,
        (Value::Row(_), Expr::Record(..) | Expr::Column { .. }) => {
            value.weight().ok_or_else(Failure::value_too_large)?
        }
        _ => reading_steps(&value),
    };
    scope.spend(1 + bytes)?;
    Ok(value)
}

/// Steps of comparing a value.
fn reading_steps(value: &Value) -> u64 {
    match value {
        Value::Text(text) => text.len() as u64 / 32,
        _ => 0,
    }
}

/// Steps of going through a text or a list.
fn length(value: &Value) -> u64 {
    match value {
        Value::Text(text) => text.len() as u64,
        Value::List(items) => items.len() as u64,
        _ => 0,
    }
}

fn value_of(expr: &Expr, scope: &dyn Scope) -> Result<Value, Failure> {
    Ok(match expr {
        Expr::Literal(value) => value.clone(),
        Expr::Column { depth, column } => scope.column(*depth, *column),
        Expr::Local(slot) => scope.local(*slot),
        Expr::Memory(slot) => scope.memory(*slot),
        Expr::Parameter(slot) => scope.parameter(*slot),
        Expr::Field(of, name) => field(evaluate(of, scope)?, name)?,
        Expr::Me => scope.me(),
        Expr::Not(of) => unknown_or(truth(&evaluate(of, scope)?, "NOT")?.map(|known| !known)),
        Expr::Negate(of) => arithmetic::negate(&evaluate(of, scope)?)?,
        Expr::Binary(Operator::And, left, right) => and_or(left, right, scope, false)?,
        Expr::Binary(Operator::Or, left, right) => and_or(left, right, scope, true)?,
        Expr::Binary(operator, left, right) => binary(*operator, left, right, scope)?,
        Expr::IsNull(of) => Value::Bool(evaluate(of, scope)? == Value::Null),
        Expr::InList(needle, items) => in_list(needle, items, scope)?,
        Expr::InValue(needle, list) => in_value(needle, list, scope)?,
        Expr::InSelect(needle, select) => {
            let rows = scope.select(select)?;
            match &**needle {
                Expr::Tuple(fields) => is_row_in(fields, &rows, scope)?,
                needle => is_in(needle, rows.iter().map(first_field), scope)?,
            }
        }
        Expr::Exists(select) => Value::Bool(scope.exists(select)?),
        Expr::Scalar(select) => match scope.select(select)?.as_slice() {
            [] => Value::Null,
            [row] => first_field(row),
            _ => return Err(several_rows()),
        },
        Expr::Cast(of, SqlType::Timestamptz) if !is_quoted(of) => cast::to_instant(&evaluate(of, scope)?)?,
        Expr::Cast(of, kind) => cast(&evaluate(of, scope)?, *kind)?,
        Expr::Call(function, arguments) => function::call(*function, arguments, scope)?,
        Expr::Aggregate(kind, of) => function::aggregate_of_list(*kind, of.as_deref(), scope)?,
        Expr::EmptyList => Value::List(Default::default()),
        Expr::Case(branches, otherwise) => {
            for (condition, value) in branches {
                if truth(&evaluate(condition, scope)?, "CASE/WHEN")? == Some(true) {
                    return evaluate(value, scope);
                }
            }
            match otherwise {
                Some(otherwise) => evaluate(otherwise, scope)?,
                None => Value::Null,
            }
        }
        Expr::Tuple(fields) => {
            let fields = fields.iter().map(|field| evaluate(field, scope));
            Value::List(Rc::new(fields.collect::<Result<Vec<Value>, Failure>>()?))
        }
        Expr::EnumPosition(of, kind) => match evaluate(of, scope)? {
            Value::Text(label) => arguments::count(kind.position(&label)?),
            other => other,
        },
        Expr::Record(names, columns) => {
            let values = columns.iter().map(|column| evaluate(column, scope));
            let values = values.collect::<Result<Vec<Value>, Failure>>()?;
            Value::Row(Row::new(Rc::clone(names), values))
        }
        // `insert` replaces it by the column's default.
        Expr::Default => Value::Null,
        Expr::Query(query) => {
            let parameters = query.parameters.iter().map(|parameter| evaluate(parameter, scope));
            Value::List(scope.query(query, parameters.collect::<Result<_, _>>()?)?)
        }
        Expr::Only(rows) => only(&evaluate(rows, scope)?)?,
    })
}

/// The first field of the single row of a list.
fn only(rows: &Value) -> Result<Value, Failure> {
    match rows {
        Value::List(rows) => match rows.as_slice() {
            [Value::Row(row)] => Ok(first_field(row)),
            [_, _, ..] => Err(several_rows()),
            _ => Ok(Value::Null),
        },
        _ => Ok(Value::Null),
    }
}

/// The error of a select that stands for one value.
pub(crate) fn several_rows() -> Failure {
    error("more than one row returned by a subquery used as an expression")
}

/// Evaluates a condition: false if the value is false or null. Fails if it is not a boolean.
pub fn is_true(expr: &Expr, scope: &dyn Scope) -> Result<bool, Failure> {
    Ok(truth(&evaluate(expr, scope)?, "WHERE")? == Some(true))
}

/// An error of class `Error`.
fn error(detail: impl AsRef<str>) -> Failure {
    Failure::new(ErrorClass::Error, detail)
}

/// The truth value; `None` for null. Lists and rows have that of the language's `if`.
fn truth(value: &Value, place: &str) -> Result<Option<bool>, Failure> {
    match value {
        Value::Null => Ok(None),
        Value::Bool(known) => Ok(Some(*known)),
        Value::List(_) | Value::Row(_) => Ok(Some(value.is_truthy())),
        other => Err(error(format!(
            "argument of {place} must be type boolean, not type {}",
            type_name(other)
        ))),
    }
}

fn unknown_or(known: Option<bool>) -> Value {
    known.map_or(Value::Null, Value::Bool)
}

/// `or` (`decides`: true) and `and` (`decides`: false).
fn and_or(left: &Expr, right: &Expr, scope: &dyn Scope, decides: bool) -> Result<Value, Failure> {
    let place = if decides { "OR" } else { "AND" };
    let left = truth(&evaluate(left, scope)?, place)?;
    if left == Some(decides) {
        return Ok(Value::Bool(decides));
    }
    let right = truth(&evaluate(right, scope)?, place)?;
    Ok(match (left, right) {
        (_, Some(known)) if known == decides => Value::Bool(decides),
        (Some(_), Some(_)) => Value::Bool(!decides),
        _ => Value::Null,
    })
}

fn binary(operator: Operator, left: &Expr, right: &Expr, scope: &dyn Scope) -> Result<Value, Failure> {
    let holds: fn(Ordering) -> bool = match operator {
        Operator::Equal => Ordering::is_eq,
        Operator::NotEqual => Ordering::is_ne,
        Operator::Less => Ordering::is_lt,
        Operator::LessOrEqual => Ordering::is_le,
        Operator::Greater => Ordering::is_gt,
        Operator::GreaterOrEqual => Ordering::is_ge,
        Operator::Concatenate => return arithmetic::concatenate(&evaluate(left, scope)?, &evaluate(right, scope)?),
        _ => {
            let (l, r) = (evaluate(left, scope)?, evaluate(right, scope)?);
            let (l, r) = typed_literals(left, l, right, r, arithmetic::literal_like)?;
            if let Expr::Call(Function::Float(FloatStep::To(width)), _) = right
                && let Some(result) = float::compute(operator, [&l, &r], *width)
            {
                return result;
            }
            return arithmetic::compute(operator, &l, &r);
        }
    };
    let (l, r) = (evaluate(left, scope)?, evaluate(right, scope)?);
    let (l, r) = typed_literals(left, l, right, r, cast::literal_like)?;
    clock::explain((left, &l), (right, &r), scope);
    Ok(unknown_or(compare(operator, &l, &r)?.map(holds)))
}

/// A quoted literal takes the type that `like` gives it next to the other operand.
fn typed_literals(
    left: &Expr,
    l: Value,
    right: &Expr,
    r: Value,
    like: fn(Value, &Value) -> Result<Value, Failure>,
) -> Result<(Value, Value), Failure> {
    Ok(match (is_quoted(left), is_quoted(right)) {
        (true, false) => (like(l, &r)?, r),
        (false, true) => {
            let r = like(r, &l)?;
            (l, r)
        }
        _ => (l, r),
    })
}

fn is_quoted(expr: &Expr) -> bool {
    matches!(expr, Expr::Literal(Value::Text(_)))
}

/// Compares two values of one type; `None` if either is null.
fn compare(operator: Operator, left: &Value, right: &Value) -> Result<Option<Ordering>, Failure> {
    use Value::{Bool, Int, Interval, Null, Numeric, Receipt, Text, Time};
    match (left, right) {
        (Null, _) | (_, Null) => Ok(None),
        (Bool(_), Bool(_))
        | (Int(_), Int(_))
        | (Text(_), Text(_))
        | (Time(_), Time(_))
        | (Interval(_), Interval(_))
        | (Receipt { .. }, Receipt { .. }) => Ok(Some(left.cmp(right))),
        (Int(_) | Numeric(_), Int(_) | Numeric(_)) => Ok(Some(left.as_decimal().cmp(&right.as_decimal()))),
        _ => Err(no_operator(operator, left, right)),
    }
}

/// PostgreSQL's `operator does not exist: integer = text`.
fn no_operator(operator: Operator, left: &Value, right: &Value) -> Failure {
    let sign = operator.symbol();
    error(format!(
        "operator does not exist: {} {sign} {}",
        type_name(left),
        type_name(right)
    ))
}

/// The field of a row, or of the first row of a list; null if it is missing.
fn field(of: Value, name: &Name) -> Result<Value, Failure> {
    match of {
        Value::Null => Ok(Value::Null),
        Value::Row(row) => Ok(row.get(name).cloned().unwrap_or(Value::Null)),
        Value::List(items) => items
            .first()
            .map_or(Ok(Value::Null), |first| field(first.clone(), name)),
        other => Err(error(format!(
            "cannot read field \"{name}\" of a value of type {}",
            type_name(&other)
        ))),
    }
}

fn first_field(row: &Row) -> Value {
    row.values().first().cloned().unwrap_or(Value::Null)
}

fn in_list(needle: &Expr, items: &[Expr], scope: &dyn Scope) -> Result<Value, Failure> {
    // The compiler does not know that the argument or result of a handler is a list.
    let only_variable = match items {
        [Expr::Parameter(slot)] => scope.parameter(*slot),
        [Expr::Local(slot)] => scope.local(*slot),
        _ => Value::Null,
    };
    if let Value::List(_) = only_variable {
        return in_value(needle, &items[0], scope);
    }

    let mut unknown = false;
    for item in items {
        match binary(Operator::Equal, needle, item, scope)? {
            Value::Bool(true) => return Ok(Value::Bool(true)),
            Value::Null => unknown = true,
            _ => {}
        }
    }
    Ok(unknown_or((!unknown).then_some(false)))
}

/// Compares with the items of a list, or with the first fields of its rows.
fn in_value(needle: &Expr, list: &Expr, scope: &dyn Scope) -> Result<Value, Failure> {
    match evaluate(list, scope)? {
        Value::Null => Ok(Value::Null),
        Value::List(items) => {
            let values = items.iter().map(|item| match item {
                Value::Row(row) => first_field(row),
                other => other.clone(),
            });
            is_in(needle, values, scope)
        }
        Value::Text(array) => {
            scope.spend(array.len() as u64)?;
            let needle = evaluate(needle, scope)?;
            let items = array::items(&array)?
                .into_iter()
                .map(|item| cast::literal_like(item, &needle));
            let items = items.collect::<Result<Vec<Value>, Failure>>()?;
            is_in(&Expr::Literal(needle), items.into_iter(), scope)
        }
        other => Err(error(format!(
            "IN needs a list, not a value of type {}",
            type_name(&other)
        ))),
    }
}

/// True if a value equals the needle, else null if one is null, else false.
fn is_in(needle: &Expr, values: impl Iterator<Item = Value>, scope: &dyn Scope) -> Result<Value, Failure> {
    let needle_value = evaluate(needle, scope)?;
    let mut unknown = false;
    for value in values {
        scope.spend(1 + reading_steps(&value))?;
        let needle_value = match is_quoted(needle) {
            true => cast::literal_like(needle_value.clone(), &value)?,
            false => needle_value.clone(),
        };
        match compare(Operator::Equal, &needle_value, &value)? {
            Some(Ordering::Equal) => return Ok(Value::Bool(true)),
            None => unknown = true,
            Some(_) => {}
        }
    }
    Ok(unknown_or((!unknown).then_some(false)))
}

/// `(a, b) in (select c, d …)`.
fn is_row_in(fields: &[Expr], rows: &[Row], scope: &dyn Scope) -> Result<Value, Failure> {
    let mut unknown = false;
    for row in rows {
        let mut equal = Some(true);
        for (field, value) in fields.iter().zip(row.values()) {
            match is_in(field, std::iter::once(value.clone()), scope)? {
                Value::Bool(true) => {}
                Value::Null if equal == Some(true) => equal = None,
                Value::Null => {}
                _ => equal = Some(false),
            }
        }
        match equal {
            Some(true) => return Ok(Value::Bool(true)),
            None => unknown = true,
            Some(false) => {}
        }
    }
    Ok(unknown_or((!unknown).then_some(false)))
}

#[cfg(test)]
mod tests;
