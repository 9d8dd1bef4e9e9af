//! The form that a declared type gives its values: the spelling of a uuid or of `jsonb`, the decimal places of a number.

use super::{array, first_field, float, json, number};
use crate::base::value::Value;
use crate::model::expression::{Failure, FloatStep, StoredForm};
use std::rc::Rc;

/// The usual spelling of a text that PostgreSQL reads as a uuid: it may have capitals, braces, and a hyphen behind any four digits.
pub(crate) fn normal_uuid(text: &str) -> Option<String> {
    let in_braces = text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}'));
    let groups = in_braces.unwrap_or(text).split('-');
    let is_group = |group: &str| {
        !group.is_empty() && group.len().is_multiple_of(4) && group.bytes().all(|digit| digit.is_ascii_hexdigit())
    };
    if !groups.clone().all(is_group) {
        return None;
    }

    let digits = groups.collect::<String>().to_ascii_lowercase();
    (digits.len() == 32).then(|| {
        [0..8, 8..12, 12..16, 16..20, 20..32]
            .map(|group| &digits[group])
            .join("-")
    })
}

/// A placeholder such as `'e1'` stays as it is.
pub(super) fn uuid(value: &Value) -> Value {
    match value {
        Value::Text(text) if let Some(normal) = normal_uuid(text) => Value::text(normal),
        Value::Row(row) => uuid(&first_field(row)),
        other => other.clone(),
    }
}

pub(super) fn uuids(all: &Value) -> Result<Value, Failure> {
    Ok(match all {
        Value::List(items) => Value::List(Rc::new(items.iter().map(uuid).collect())),
        Value::Text(text) => array::text(&Vec::from_iter(array::items(text)?.iter().map(uuid))),
        other => other.clone(),
    })
}

impl StoredForm {
    pub(crate) fn of(self, value: &Value) -> Result<Value, Failure> {
        match (self, value) {
            (StoredForm::Decimal { digits, places }, Value::Numeric(number)) => number::fitted(*number, digits, places),
            (StoredForm::Decimal { .. }, _) => Ok(value.clone()),
            (StoredForm::Float(width), _) => float::converted(value, FloatStep::To(width)),
            (StoredForm::Uuid, _) => Ok(uuid(value)),
            (StoredForm::Jsonb, _) => Ok(json::as_stored(value)),
        }
    }
}
