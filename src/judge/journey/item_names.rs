//! Gives each item the one key that it is shown by.

use super::naming::{is_generated, shown};
use super::{Item, Journeys};
use crate::base::generated_uuids::has_generated_uuid;
use crate::base::short_names::is_uuid;
use crate::base::sorting::Inserting;
use crate::base::value::Value;
use crate::judge::describe::message_key;
use crate::judge::verdict::arrivals::key_of;
use crate::judge::verdict::item_key::{has_serial_key, item_key};
use crate::judge::verdict::shown_key;
use crate::model::program::{Program, Relation};
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn assign(journeys: &mut Journeys) {
    let program = &journeys.program;
    for item in &mut journeys.items {
        let key = key_of(program, &journeys.promises, item.relation, &item.row);
        if let Some(name) = journeys.uuid_names.get(&key) {
            item.named_after = name.relation;
            item.key = shown(&name.key);
            item.is_numbered = true;
            continue;
        }

        let promised = item_key(program, &journeys.promises, item.relation, &item.row);
        let key = promised.map_or(item.key.clone(), |key| key.to_string());
        let is_row_key = shown_key(program, item.relation, &item.row).to_string() == key;

        item.is_numbered = is_uuid(&key) || is_row_key && has_serial_key(program, item.relation);
        item.key = shown(&key);
    }
    tell_apart(program, &mut journeys.items);

    for write in &journeys.writes.all {
        if let (Relation::Queue(_), [item]) = (write.relation, write.items.as_slice()) {
            journeys.items[item.0]
                .message_ids
                .push(message_key(&write.row).to_string());
        }
    }
}

/// Adds a value to the keys of items that have the same one: two prices of product 7 are "7 (price 100)" and "7 (price 120)".
fn tell_apart(program: &Program, items: &mut [Item]) {
    let mut namesakes: BTreeMap<(Relation, String), Vec<usize>> = BTreeMap::new();
    for (index, item) in items.iter().enumerate() {
        namesakes
            .entry((item.relation, item.key.clone()))
            .or_default()
            .push(index);
    }

    for ((relation, key), group) in namesakes.into_iter().filter(|(_, group)| group.len() > 1) {
        let differs = |column: &usize| {
            let values = group.iter().map(|item| items[*item].row.values().get(*column));
            let values: BTreeSet<Option<&Value>> = values.inserted();
            values.len() == group.len()
        };
        let columns = (0..items[group[0]].row.values().len()).filter(differs);
        let first = items[group[0]].row.clone();
        let is_drawn = |column: usize| has_generated_uuid(&first.values()[column].to_string());
        let schema = program.table_schema(relation);
        let Some(column) = columns.min_by_key(|column| (is_drawn(*column), is_generated(schema, *column))) else {
            continue;
        };

        if is_drawn(column) {
            for (number, index) in (1..).zip(group) {
                items[index].key = format!("{key} ({number})");
            }
            continue;
        }

        for index in group {
            let field = items[index].row.fields().nth(column);
            if let Some(longer) = field.map(|(name, value)| format!("{key} ({name} {value})")) {
                items[index].key = shown(&longer);
            }
        }
    }
}
