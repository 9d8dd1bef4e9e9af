//! Parsed JSON whose numbers keep their digits, and its text as PostgreSQL writes `jsonb`.
//!
//! `serde_json::Value` would read `1.50` as a float. Its feature against that changes every program that uses this library.

use super::number;
use crate::base::sorting::SharedSort;
use serde_json::value::RawValue;
use std::collections::BTreeMap;

const LEVELS_MAX: u32 = 128;

pub(super) type Fields = BTreeMap<String, Json>;

#[derive(Clone)]
pub(super) enum Json {
    Null,
    Bool(bool),
    /// Without an exponent, unless it is too large for a decimal number.
    Number(String),
    String(String),
    Array(Vec<Json>),
    Object(Fields),
}

impl Json {
    pub fn parse(text: &str) -> Option<Json> {
        Json::of(serde_json::from_str(text).ok()?, LEVELS_MAX)
    }

    fn of(raw: &RawValue, levels: u32) -> Option<Json> {
        let (text, levels) = (raw.get(), levels.checked_sub(1)?);
        Some(match text.bytes().next()? {
            b'n' => Json::Null,
            first @ (b't' | b'f') => Json::Bool(first == b't'),
            b'"' => Json::String(serde_json::from_str(text).ok()?),
            b'[' => {
                let items: Vec<&RawValue> = serde_json::from_str(text).ok()?;
                Json::Array(items.iter().map(|item| Json::of(item, levels)).collect::<Option<_>>()?)
            }
            b'{' => {
                let mut fields = Fields::new();
                for (name, value) in serde_json::from_str::<BTreeMap<String, &RawValue>>(text).ok()? {
                    fields.insert(name, Json::of(value, levels)?);
                }
                Json::Object(fields)
            }
            _ => Json::Number(number::parse(text).map_or_else(|| text.to_owned(), |number| number.to_string())),
        })
    }

    /// `jsonb` has a space behind each comma and colon.
    pub fn written(&self) -> String {
        let quoted = |text: &str| serde_json::to_string(text).unwrap_or_default();
        match self {
            Json::Null => "null".to_owned(),
            Json::Bool(truth) => truth.to_string(),
            Json::Number(digits) => digits.clone(),
            Json::String(text) => quoted(text),
            Json::Array(items) => format!("[{}]", Vec::from_iter(items.iter().map(Json::written)).join(", ")),
            Json::Object(fields) => {
                let pairs = in_stored_order(fields).into_iter();
                let pairs = pairs.map(|(name, value)| format!("{}: {}", quoted(name), value.written()));
                format!("{{{}}}", Vec::from_iter(pairs).join(", "))
            }
        }
    }
}

/// `jsonb` has the shorter keys first.
pub(super) fn in_stored_order(fields: &Fields) -> Vec<(&String, &Json)> {
    let mut sorted = Vec::from_iter(fields);
    sorted.sort_shared_by_key(|(name, _)| (name.len(), name.as_str()));
    sorted
}
