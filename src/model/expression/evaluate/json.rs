//! JSON, which is stored as a text. It is parsed only when an operator reads it, and written as PostgreSQL writes `jsonb`.

use super::json_tree::{Fields, Json};
use super::{arithmetic, array_items, error, type_name};
use crate::base::value::Value;
use crate::model::expression::{Expr, Failure, Function, SqlType};

/// `document -> key`.
pub(super) fn part(document: &Value, key: &Value) -> Result<Value, Failure> {
    Ok(find(document, key)?.map_or(Value::Null, |found| Value::text(found.written())))
}

/// `document ->> key`.
pub(super) fn part_as_text(document: &Value, key: &Value) -> Result<Value, Failure> {
    Ok(match find(document, key)? {
        None | Some(Json::Null) => Value::Null,
        Some(Json::String(text)) => Value::text(text),
        Some(other) => Value::text(other.written()),
    })
}

/// A text names the field of an object. A number is a position in an array: from 0, or from its end if it is negative.
fn find(document: &Value, key: &Value) -> Result<Option<Json>, Failure> {
    let (Value::Text(text), Value::Text(_) | Value::Int(_)) = (document, key) else {
        return Err(error(format!(
            "operator does not exist: {} -> {}",
            type_name(document),
            type_name(key)
        )));
    };
    Ok(match (parsed(text)?, key) {
        (Json::Object(fields), Value::Text(name)) => fields.get(&**name).cloned(),
        (Json::Array(items), Value::Int(position)) => {
            let from_start = if *position < 0 {
                position + items.len() as i64
            } else {
                *position
            };
            usize::try_from(from_start)
                .ok()
                .and_then(|index| items.into_iter().nth(index))
        }
        _ => None,
    })
}

pub(super) fn parsed(text: &str) -> Result<Json, Failure> {
    Json::parse(text).ok_or_else(|| error("invalid input syntax for type json"))
}

/// A value as `jsonb` gives it back. A placeholder that is no JSON stays as it is.
pub(super) fn as_stored(value: &Value) -> Value {
    match value {
        Value::Text(text) if let Some(json) = Json::parse(text) => Value::text(json.written()),
        other => other.clone(),
    }
}

/// `jsonb_build_object`, with the values of its arguments.
pub(super) fn object(arguments: &[Expr], values: &[Value]) -> Result<Value, Failure> {
    let mut fields = Fields::new();
    for (pair, exprs) in values.as_chunks::<2>().0.iter().zip(arguments.as_chunks::<2>().0) {
        if pair[0] == Value::Null {
            return Err(error("key must not be null"));
        }
        let value = match (exprs[1].as_call(), &pair[1]) {
            (Some((Function::NestedJson, _)), Value::Text(text)) if let Ok(json) = parsed(text) => json,
            (_, Value::Text(text)) if matches!(exprs[1], Expr::Literal(_) | Expr::Cast(..)) => {
                Json::String(text.to_string())
            }
            (_, other) => converted(other),
        };
        fields.insert(pair[0].to_string(), value);
    }
    Ok(Value::text(Json::Object(fields).written()))
}

/// The JSON of an array whose items have this type.
pub(super) fn of_array(array: &Value, kind: SqlType) -> Result<Value, Failure> {
    if *array == Value::Null {
        return Ok(Value::Null);
    }

    let item = |value: &Value| match value {
        Value::Text(text) => Json::String(text.to_string()),
        other => converted(other),
    };
    let items = array_items(array, kind)?.iter().map(item).collect();
    Ok(Value::text(Json::Array(items).written()))
}

/// `left || right`. Of two objects, the right one's fields win; all other JSON becomes one array. A placeholder is joined as text.
pub(super) fn merged(left: &Value, right: &Value) -> Result<Value, Failure> {
    let merged = match (operand(left), operand(right)) {
        (Some(Json::Object(mut fields)), Some(Json::Object(further))) => {
            fields.extend(further);
            Json::Object(fields)
        }
        (Some(first), Some(last)) => Json::Array([first, last].into_iter().flat_map(items).collect()),
        _ => return arithmetic::concatenate(left, right),
    };
    Ok(Value::text(merged.written()))
}

fn operand(value: &Value) -> Option<Json> {
    match value {
        Value::Text(text) => parsed(text).ok(),
        Value::Row(_) | Value::List(_) => Some(converted(value)),
        _ => None,
    }
}

fn items(json: Json) -> Vec<Json> {
    match json {
        Json::Array(items) => items,
        single => vec![single],
    }
}

pub(crate) fn is_json(text: &str) -> bool {
    serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok()
}

/// True for a text that begins like an object or an array, unlike a placeholder such as `'x'`.
pub(crate) fn looks_like_json(text: &str) -> bool {
    text.trim_start().starts_with(['{', '['])
}

/// For a value whose type is not known: a text that is an object or an array counts as JSON.
fn converted(value: &Value) -> Json {
    match value {
        Value::Null => Json::Null,
        Value::Bool(truth) => Json::Bool(*truth),
        Value::Int(_) | Value::Numeric(_) => Json::Number(value.to_string()),
        Value::Text(text) if let Ok(json @ (Json::Object(_) | Json::Array(_))) = parsed(text) => json,
        Value::List(items) => Json::Array(items.iter().map(converted).collect()),
        Value::Row(row) => {
            let mut fields = Fields::new();
            fields.extend(row.fields().map(|(name, value)| (name.to_string(), converted(value))));
            Json::Object(fields)
        }
        other => Json::String(other.to_string()),
    }
}
