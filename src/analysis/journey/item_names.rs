//! Gives each item the one key that it is shown by.

use super::naming::{is_generated, shown};
use super::{Item, Journeys};
use crate::analysis::describe::message_key;
use crate::analysis::verdict::item_key::{has_serial_key, item_key};
use crate::analysis::verdict::shown_key;
use crate::base::short_names::is_uuid;
use crate::base::sorting::Inserting;
use crate::base::value::Value;
use crate::model::program::{Program, Relation};
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn assign(journeys: &mut Journeys) {
    let program = &journeys.program;
    for item in &mut journeys.items {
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
        let Some(column) = columns.min_by_key(|column| is_generated(program.table_schema(relation), *column)) else {
            continue;
        };

        for index in group {
            let field = items[index].row.fields().nth(column);
            if let Some(longer) = field.map(|(name, value)| format!("{key} ({name} {value})")) {
                items[index].key = shown(&longer);
            }
        }
    }
}
