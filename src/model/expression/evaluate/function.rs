//! Functions and aggregates.

use super::arguments::{count, no_function, values_of};
use super::{arithmetic, cast, error, evaluate};
use crate::base::value::Value;
use crate::model::expression::{Aggregate, Expr, Failure, Function, Operator, Scope, SqlType, UUID_PREFIXES};

pub(super) fn call(function: Function, arguments: &[Expr], scope: &dyn Scope) -> Result<Value, Failure> {
    match function {
        Function::Now => Ok(Value::Time(scope.now())),
        Function::Coalesce => coalesce(arguments, scope),
        Function::SplitPart => {
            let values = values_of(arguments, scope)?;
            match values.as_slice() {
                [Value::Text(text), Value::Text(delimiter), Value::Int(n)] => split_part(text, delimiter, *n),
                [_, _, _] if values.contains(&Value::Null) => Ok(Value::Null),
                _ => Err(no_function("split_part", &values)),
            }
        }
        Function::Length => {
            let values = values_of(arguments, scope)?;
            match values.as_slice() {
                [Value::Null] => Ok(Value::Null),
                [Value::Text(text)] => Ok(count(text.chars().count())),
                [Value::List(items)] => Ok(count(items.len())),
                _ => Err(no_function("length", &values)),
            }
        }
        Function::Fresh => {
            let values = values_of(arguments, scope)?;
            match values.as_slice() {
                [Value::Text(prefix)] if UUID_PREFIXES.contains(&&**prefix) => {
                    Ok(Value::text(format!("{prefix}-{:012}", scope.fresh(prefix))))
                }
                [Value::Text(prefix)] => Ok(Value::text(format!("{prefix}-{}", scope.fresh(prefix)))),
                _ => Err(no_function("fresh", &values)),
            }
        }
        Function::JsonPart
        | Function::JsonText
        | Function::JsonObject
        | Function::JsonMerge
        | Function::OrderedUuid
        | Function::Random
        | Function::FieldOfEach
        | Function::NestedJson
        | Function::NormalJson
        | Function::JsonSortKey
        | Function::ArrayAsJson
        | Function::JoinedArrays
        | Function::NormalUuid
        | Function::NormalUuids
        | Function::StoredJson
        | Function::SmallInt
        | Function::Float(_)
        | Function::CollationKey
        | Function::Fitted => super::typed_function::call(function, arguments, scope),
        other => super::sql_function::call(other, arguments, scope),
    }
}

fn coalesce(arguments: &[Expr], scope: &dyn Scope) -> Result<Value, Failure> {
    for argument in arguments {
        let value = evaluate(argument, scope)?;
        if value != Value::Null {
            return Ok(value);
        }
    }
    Ok(Value::Null)
}

/// The n-th part from 1, or from the end if n is negative; empty if it is missing. An empty delimiter does not split.
fn split_part(text: &str, delimiter: &str, n: i64) -> Result<Value, Failure> {
    let parts: Vec<&str> = match (text, delimiter) {
        ("", _) => Vec::new(),
        (_, "") => vec![text],
        _ => text.split(delimiter).collect(),
    };
    let distance = usize::try_from(n.unsigned_abs()).unwrap_or(usize::MAX);
    let found = match n {
        0 => return Err(error("field position must not be zero")),
        1.. => parts.get(distance - 1),
        _ => parts
            .len()
            .checked_sub(distance)
            .and_then(|position| parts.get(position)),
    };
    Ok(Value::text(found.copied().unwrap_or("")))
}

/// The aggregate of all values that are not null; without any, 0 for `count` and null for the others. For `count(*)` pass one value
/// that is not null for each row.
pub fn aggregate(kind: Aggregate, values: &[Value]) -> Result<Value, Failure> {
    let known = || values.iter().filter(|value| **value != Value::Null);
    match kind {
        Aggregate::Count => Ok(count(known().count())),
        Aggregate::Sum => known().try_fold(Value::Null, |sum, value| match (&sum, value) {
            (Value::Null, Value::Int(_) | Value::Interval(_) | Value::Numeric(_)) => Ok(value.clone()),
            (_, Value::Int(_) | Value::Interval(_) | Value::Numeric(_)) => {
                arithmetic::compute(Operator::Add, &sum, value)
            }
            _ => Err(no_function("sum", std::slice::from_ref(value))),
        }),
        Aggregate::Average => {
            let count = cast(&count(known().count()), SqlType::Numeric)?;
            arithmetic::compute(Operator::Divide, &aggregate(Aggregate::Sum, values)?, &count)
        }
        Aggregate::Min => ordered("min", known()).map(|values| values.min().cloned().unwrap_or(Value::Null)),
        Aggregate::Max => ordered("max", known()).map(|values| values.max().cloned().unwrap_or(Value::Null)),
    }
}

/// The values, if their type has `min` and `max`.
fn ordered<'a>(
    name: &str,
    mut values: impl Iterator<Item = &'a Value> + Clone,
) -> Result<impl Iterator<Item = &'a Value>, Failure> {
    let has_order = |value: &&Value| {
        matches!(
            value,
            Value::Int(_) | Value::Text(_) | Value::Time(_) | Value::Interval(_) | Value::Numeric(_)
        )
    };
    let all = values.clone();
    match values.find(|value| !has_order(value)) {
        Some(other) => Err(no_function(name, std::slice::from_ref(other))),
        None => Ok(all),
    }
}

/// An aggregate outside a select: over the items of a list, or over the first fields of its rows.
pub(super) fn aggregate_of_list(kind: Aggregate, of: Option<&Expr>, scope: &dyn Scope) -> Result<Value, Failure> {
    match of.map(|of| evaluate(of, scope)).transpose()? {
        Some(Value::List(items)) => {
            let values: Vec<Value> = items
                .iter()
                .map(|item| match item {
                    Value::Row(row) => super::first_field(row),
                    other => other.clone(),
                })
                .collect();
            aggregate(kind, &values)
        }
        _ => Err(error("aggregate functions are not allowed here")),
    }
}
