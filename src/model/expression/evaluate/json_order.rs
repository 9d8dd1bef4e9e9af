//! Equality and order of `jsonb`, as texts that are compared by their bytes. A placeholder that is no JSON is compared as it is written.

use super::json::parsed;
use super::json_tree::{Json, in_stored_order};
use super::{first_field, number};
use crate::base::value::{Decimal, Value};
use std::rc::Rc;

/// The first sign of a sort key, in PostgreSQL's order.
#[derive(Clone, Copy)]
enum JsonRank {
    /// Only as the whole value.
    EmptyArray,
    Null,
    String,
    Number,
    Boolean,
    Array,
    Object,
    Placeholder,
}

/// Of a list, it gives what `in` compares with: its items, or the first fields of its rows.
pub(super) fn normal(value: &Value) -> Value {
    match value {
        Value::Text(text) if let Ok(mut json) = parsed(text) => {
            drop_zero_fractions(&mut json);
            Value::text(json.written())
        }
        Value::List(items) => Value::List(Rc::new(items.iter().map(normal).collect())),
        Value::Row(row) => normal(&first_field(row)),
        _ => value.clone(),
    }
}

/// `1.0` equals `1`.
fn drop_zero_fractions(json: &mut Json) {
    match json {
        Json::Array(items) => items.iter_mut().for_each(drop_zero_fractions),
        Json::Object(fields) => fields.values_mut().for_each(drop_zero_fractions),
        Json::Number(digits) if let Some(number) = number::parse(digits) => *digits = number.normalize().to_string(),
        _ => {}
    }
}

pub(super) fn sort_key(value: &Value) -> Value {
    let Value::Text(text) = value else { return value.clone() };
    Value::text(match parsed(text) {
        Err(_) => ranked(JsonRank::Placeholder, text),
        Ok(Json::Array(items)) if items.is_empty() => ranked(JsonRank::EmptyArray, ""),
        Ok(mut json) => {
            drop_zero_fractions(&mut json);
            key_of(&json)
        }
    })
}

/// The end sorts before every letter, and `jsonb` cannot contain it.
fn ranked(rank: JsonRank, key: &str) -> String {
    format!("{}{key}\0", rank as u8)
}

/// Arrays and objects sort by their size first.
fn key_of(json: &Json) -> String {
    match json {
        Json::Null => ranked(JsonRank::Null, ""),
        Json::String(text) => ranked(JsonRank::String, text),
        Json::Number(number) => ranked(JsonRank::Number, &key_of_number(number)),
        Json::Bool(truth) => ranked(JsonRank::Boolean, &truth.to_string()),
        Json::Array(items) => {
            let keys = String::from_iter(items.iter().map(key_of));
            ranked(JsonRank::Array, &format!("{:08x}{keys}", items.len()))
        }
        Json::Object(fields) => {
            let pairs = in_stored_order(fields).into_iter();
            let keys = String::from_iter(pairs.map(|(name, value)| ranked(JsonRank::String, name) + &key_of(value)));
            ranked(JsonRank::Object, &format!("{:08x}{keys}", fields.len()))
        }
    }
}

/// The next lower whole number and the rest, each with a fixed width.
fn key_of_number(digits: &str) -> String {
    let beyond = if digits.starts_with('-') {
        Decimal::MIN
    } else {
        Decimal::MAX
    };
    let number = number::parse(digits).unwrap_or(beyond);
    let mut rest = number - number.floor();
    rest.rescale(Decimal::MAX_SCALE);
    let whole = number.floor().mantissa() - Decimal::MIN.mantissa();
    format!("{whole:025x}{:024x}", rest.mantissa())
}
