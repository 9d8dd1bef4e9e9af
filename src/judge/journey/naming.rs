//! Names of rows, messages and calls, and the state of a row in a few words.

use super::{Entry, Item, ItemId, Journeys};
use crate::base::generated_uuids::has_generated_uuid;
use crate::base::short_names::{is_uuid, with_short_uuids};
use crate::base::texts::{self, Language};
use crate::base::value::{Name, Row, Value};
use crate::judge::verdict;
use crate::model::expression::{Function, SqlType};
use crate::model::program::{Program, Relation};
use crate::model::sql::{Column, Default, TableSchema};
use std::collections::BTreeMap;

/// Characters of a name. A longer value is a text, not an id, and is shortened.
const NAME_MAX: usize = 40;
/// Characters of a value that is shown beside a name, or in place of an item's key.
const VALUE_MAX: usize = 18;

pub(super) fn labels(journeys: &Journeys) -> BTreeMap<Entry, String> {
    let mut labels = BTreeMap::new();
    for (entry, versions) in &journeys.writes.versions {
        let first = &journeys.writes.all[versions[0]];
        labels.insert(*entry, label(journeys, entry.relation, &first.row, &first.items));
    }
    labels
}

pub(super) fn label(journeys: &Journeys, relation: Relation, row: &Row, items: &[ItemId]) -> String {
    let item = match items {
        [only] => Some(&journeys.items[only.0]),
        _ => None,
    };
    if let Some(item) = item.filter(|item| takes_name_of(item, &journeys.program, relation, row)) {
        return item.key.clone();
    }

    let of_item = |item: &Item| {
        let schema = journeys.program.table_schema(relation);
        let mut values = row
            .values()
            .iter()
            .enumerate()
            .filter(|(column, _)| !is_generated(schema, *column));
        let named = values
            .find(|(_, value)| mentions(value, item))
            .map(|(_, value)| value.to_string());
        named
            .filter(|text| text.chars().count() <= VALUE_MAX && !item.words.contains(text) && !text.starts_with('{'))
            .map_or(item.key.clone(), |text| shortened(&text))
    };
    let key = own_key(&journeys.program, relation, row).or_else(|| item.map(of_item));
    let label = key.unwrap_or_else(|| match journeys.program.table_schema(relation) {
        // The first column of a table without a key can change, as that of a counter does.
        Some(schema) if schema.uniques.is_empty() && updated_column(&journeys.program, relation) == Some(0) => {
            schema.names[0].to_string()
        }
        _ => row_key(&journeys.program, relation, row, &[]),
    });
    match journeys.uuid_names.get(&label) {
        Some(name) => shown(&name.key),
        None => with_short_uuids(&label),
    }
}

/// True if the key of a row or message would be a second name of its item, and one that no reader knows.
fn takes_name_of(item: &Item, program: &Program, relation: Relation, row: &Row) -> bool {
    if own_key(program, relation, row).is_none() {
        return item.is_numbered;
    }
    let key = verdict::shown_key(program, relation, row);
    let text = key.to_string();
    let is_message_id = item.message_ids.contains(&text);
    // A small story can be about the ids of its messages. In a large system they only distract.
    let is_foreign = matches!(key, Value::Int(_)) || program.has_many_processes() && !mentions(&key, item);
    matches!(key, Value::Row(_))
        || is_uuid(&text)
        || has_generated_uuid(&text)
        || is_message_id && (item.is_numbered || is_foreign)
}

/// Returns the value that identifies a row: its own key, else what the promise knows it by, else its first value.
pub(super) fn row_key(program: &Program, relation: Relation, row: &Row, promised: &[Name]) -> String {
    let schema = program.table_schema(relation);
    let telling = |(column, (_, value)): &(usize, (&Name, &Value))| {
        !is_generated(schema, *column) && matches!(value, Value::Int(_) | Value::Text(_))
    };
    let fields = || row.fields().enumerate().filter(telling).map(|(_, field)| field);
    let value = fields()
        .find(|(name, _)| promised.contains(name))
        .or_else(|| fields().next());
    own_key(program, relation, row).unwrap_or_else(|| {
        let value = value.map(|(_, value)| value).or(row.values().first());
        value
            .filter(|value| **value != Value::Null)
            .map_or("–".to_owned(), |value| shortened(&value.to_string()))
    })
}

/// Returns the id of a message, or the key of a row unless the database has generated it.
fn own_key(program: &Program, relation: Relation, row: &Row) -> Option<String> {
    if let Some(schema) = program.table_schema(relation) {
        let key = schema
            .uniques
            .iter()
            .find(|key| key.primary)
            .or(schema.uniques.first())?;
        if key
            .columns
            .iter()
            .any(|column| is_generated(Some(schema), usize::from(*column)))
        {
            return None;
        }
    }
    match verdict::shown_key(program, relation, row) {
        Value::Null => None,
        // A cut through a uuid would leave it long, and the same for all rows.
        key if key.to_string().len() > NAME_MAX => Some(shown(&key.to_string())),
        key => Some(shortened(&key.to_string())),
    }
}

pub(super) fn is_generated(schema: Option<&TableSchema>, column: usize) -> bool {
    match schema
        .and_then(|schema| schema.columns.get(column))
        .map(|column| &column.default)
    {
        Some(Default::Serial) => true,
        Some(Default::Expr(expr)) => expr.calls(&|function| function == Function::Uuid),
        Some(Default::Null) | None => false,
    }
}

/// True if a value has a key of the item as a whole word: `evt-1003` has `1003`.
pub(super) fn mentions(value: &Value, item: &Item) -> bool {
    let text = match value {
        Value::Int(_) | Value::Text(_) => value.to_string(),
        _ => return false,
    };
    item.words.iter().filter(|word| !word.is_empty()).any(|word| {
        text.match_indices(word.as_str()).any(|(at, _)| {
            !text[..at].ends_with(char::is_alphanumeric) && !text[at + word.len()..].starts_with(char::is_alphanumeric)
        })
    })
}

/// Returns the column that the program updates, else one that is neither in the name nor in a key.
pub(super) fn detail(program: &Program, relation: Relation, row: &Row, label: &str, language: Language) -> String {
    let Some(schema) = program.table_schema(relation) else {
        return String::new();
    };
    let cell = |column: usize| Some((schema.columns.get(column)?, row.values().get(column)?));
    // A result is shown like a status, without the name of its column.
    let is_status = |column: &Column| {
        let number = schema.column(&column.name);
        &*column.name == "result" || number.is_some_and(|number| program.is_status(relation, number))
    };
    if let Some((column, value)) = updated_column(program, relation).and_then(|column| cell(usize::from(column))) {
        return state(column, is_status(column), value, label, language);
    }
    let is_key = |column: usize| schema.uniques.iter().any(|key| key.columns.contains(&(column as u16)));
    let others = (0..schema.columns.len())
        .filter(|column| !is_key(*column))
        .filter_map(cell);
    let shown = others.filter(|(_, value)| {
        let text = value.to_string();
        matches!(value, Value::Int(_) | Value::Text(_) | Value::Numeric(_)) && text != label && text.len() <= VALUE_MAX
    });
    // An amount says more than an account number, which is a text.
    match shown.min_by_key(|(column, _)| (!is_status(column), column.kind == SqlType::Text)) {
        Some((column, value)) => state(column, is_status(column), value, label, language),
        // Two parcels of one order differ in their serial key only.
        None => match schema
            .columns
            .iter()
            .position(|column| column.default == Default::Serial)
            .and_then(cell)
        {
            Some((_, number)) if number.to_string() != label => texts::row_number(language, number),
            _ => String::new(),
        },
    }
}

fn state(column: &Column, is_status: bool, value: &Value, label: &str, language: Language) -> String {
    let name = &*column.name;
    let is_mark = matches!(column.kind, SqlType::Boolean | SqlType::Timestamptz);
    match value {
        Value::Null | Value::Bool(false) if is_mark && is_done_mark(name) => texts::row_open(language).to_owned(),
        Value::Bool(false) => texts::row_not(language, &name),
        Value::Null => texts::row_without(language, &name),
        Value::Bool(true) => texts::row_marked(language, name),
        Value::Time(_) if is_done_mark(name) => texts::row_marked(language, name.trim_end_matches("_at")),
        Value::Time(at) => format!("{name} {}", texts::instant(*at, language)),
        Value::Text(_) if is_status => shown(&value.to_string()),
        _ if name == label => shown(&value.to_string()),
        _ => format!("{name} {}", shown(&value.to_string())),
    }
}

/// True for the name of a column that says that the work on a row is done.
fn is_done_mark(name: &str) -> bool {
    let name = name.trim_start_matches("is_").trim_end_matches("_at");
    [
        "sent",
        "published",
        "processed",
        "done",
        "dispatched",
        "delivered",
        "handled",
    ]
    .contains(&name)
}

/// Returns the most telling column that an update of the program sets: a mark or status before a number, and that before a time.
pub(super) fn updated_column(program: &Program, relation: Relation) -> Option<u16> {
    let schema = program.table_schema(relation)?;
    let columns = program.updates_of(relation).map(|(number, _)| number);
    columns.min_by_key(|number| {
        let column = &schema.columns[usize::from(*number)];
        match column.kind {
            _ if is_done_mark(&column.name) || program.is_status(relation, *number) => 0,
            SqlType::Timestamptz => 2,
            _ => 1,
        }
    })
}

/// A value as a name.
pub(super) fn shown(text: &str) -> String {
    shortened(&with_short_uuids(text))
}

/// Control characters are left out, so that a name is one line.
fn shortened(text: &str) -> String {
    let mut letters = text
        .chars()
        .map(|letter| if letter.is_control() { ' ' } else { letter });
    let mut short: String = letters.by_ref().take(NAME_MAX).collect();
    if letters.next().is_some() {
        short.push('…');
    }
    short
}
