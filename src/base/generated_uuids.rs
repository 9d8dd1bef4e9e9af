//! Finds the uuids that a run has generated, in texts and rows.

use super::short_names::is_uuid;
use super::value::{Row, Value};

const UUID_LENGTH: usize = 36;
/// The version follows, 4 or 7.
const START: &str = "00000000-0000-";

pub(crate) fn generated_uuids(text: &str) -> impl Iterator<Item = &str> {
    text.match_indices(START)
        .filter_map(|(start, _)| text.get(start..start + UUID_LENGTH))
        .filter(|uuid| is_uuid(uuid) && uuid[START.len()..].starts_with(['4', '7']))
}

pub(crate) fn has_generated_uuid(text: &str) -> bool {
    generated_uuids(text).next().is_some()
}

pub(crate) fn generated_uuids_of(row: &Row) -> Vec<&str> {
    let mut uuids = Vec::new();
    for value in row.values() {
        match value {
            Value::Text(text) if text.len() >= UUID_LENGTH => uuids.extend(generated_uuids(text)),
            Value::Row(inner) => uuids.extend(generated_uuids_of(inner)),
            _ => {}
        }
    }
    uuids
}
