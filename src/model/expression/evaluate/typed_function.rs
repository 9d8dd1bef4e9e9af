//! Functions for the types that a [`Value`] does not tell apart: JSON, uuids, arrays, and the kinds of numbers. They work in SQL and outside it.

use super::arguments::{no_function, values_of};
use super::{array, collation, declared_type, error, field, float, json, json_order, number};
use crate::base::value::{Decimal, Name, Value};
use crate::model::expression::{Expr, Failure, Function, Scope};
use md5::{Digest, Md5};
use std::rc::Rc;

pub(super) fn call(function: Function, arguments: &[Expr], scope: &dyn Scope) -> Result<Value, Failure> {
    let values = values_of(arguments, scope)?;
    match (function, values.as_slice()) {
        (Function::JsonObject, _) => json::object(arguments, &values),
        (Function::JoinedArrays, [first, last]) => array::joined(first, last),
        (Function::ArrayAsJson, [items, _]) if let [_, Expr::Cast(_, kind)] = arguments => json::of_array(items, *kind),
        _ if values.contains(&Value::Null) => Ok(Value::Null),
        (Function::Fitted, [Value::Numeric(number), Value::Int(digits), Value::Int(places)]) => {
            number::fitted(*number, *digits, *places)
        }
        (Function::SmallInt, [Value::Int(number)]) if i16::try_from(*number).is_err() => {
            Err(error("smallint out of range"))
        }
        (Function::CollationKey, [Value::Text(text)]) => Ok(collation::sort_key(text)),
        (Function::SmallInt | Function::CollationKey, [value]) => Ok(value.clone()),
        (Function::Float(step), [number]) => float::converted(number, step),
        (Function::StoredJson, [document]) => Ok(json::as_stored(document)),
        (Function::NormalUuid, [uuid]) => Ok(declared_type::uuid(uuid)),
        (Function::NormalUuids, [uuids]) => declared_type::uuids(uuids),
        (Function::JsonPart, [document, key]) => json::part(document, key),
        (Function::JsonText, [document, key]) => json::part_as_text(document, key),
        (Function::JsonMerge, [left, right]) => json::merged(left, right),
        (Function::NestedJson, [document]) => Ok(document.clone()),
        (Function::NormalJson, [document]) => Ok(json_order::normal(document)),
        (Function::JsonSortKey, [document]) => Ok(json_order::sort_key(document)),
        (Function::OrderedUuid, [Value::Text(uuid)]) => Ok(Value::text(uuid.replacen("-4", "-7", 1))),
        (Function::Random, [Value::Text(seed)]) => Ok(fraction(seed)),
        (Function::FieldOfEach, [Value::List(rows), Value::Text(name)]) => field_of_each(rows, name),
        (Function::FieldOfEach, [row, Value::Text(name)]) => field(row.clone(), name),
        _ => Err(no_function(&format!("{function:?}").to_lowercase(), &values)),
    }
}

/// A number from 0 up to 1, without 1.
fn fraction(seed: &str) -> Value {
    let digest = Md5::digest(seed.as_bytes());
    let thousandths = u32::from_le_bytes([digest[0], digest[1], digest[2], digest[3]]) % 1000;
    Value::Numeric(Decimal::new(thousandths.into(), 3))
}

/// A field that holds arrays stands for the array of the first row, as a field does everywhere else.
fn field_of_each(rows: &[Value], name: &Name) -> Result<Value, Failure> {
    let values: Vec<Value> = rows
        .iter()
        .map(|row| field(row.clone(), name))
        .collect::<Result<_, _>>()?;
    match values.iter().find(|value| **value != Value::Null) {
        Some(Value::Text(text)) if array::items(text).is_ok() => Ok(values[0].clone()),
        Some(Value::List(_)) => Ok(values[0].clone()),
        _ => Ok(Value::List(Rc::new(values))),
    }
}
