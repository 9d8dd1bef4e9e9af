//! The item of an addition: the row or message for which it promises one effect.
//!
//! It is the cause that the promises count or, without a promise, the first row or message of the run. A service that does not know it
//! counts its own messages.

use super::promises::{head, promises};
use crate::base::fact::{Change, INITIAL};
use crate::base::sorting::SharedSort;
use crate::base::value::{Name, Value};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::writing::blocks::in_sql;
use crate::change::suggest::{Pairing, pairings};
use crate::judge::verdict::item_key::cause_columns;
use crate::judge::verdict::singular;
use crate::language::outline::{Block, Outline, Words};
use crate::model::program::{Promise, PromiseKind, Relation};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Item {
    pub relation: Relation,
    /// As a promise writes it, with its `where`.
    set: String,
    /// The column that tells one item from another.
    column: Name,
}

/// The way in which the entries of a table, queue or outside party name their item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ItemKey {
    pub item: Item,
    pub pairing: Pairing,
    /// The name and the type of a new column for the same value.
    pub new_column: String,
    pub new_type: String,
}

impl Item {
    /// The causes of the promises or, without any, the first row or message that the run writes.
    pub fn all(editable: &Editable<'_>) -> Vec<Item> {
        let mut items = Vec::new();
        for item in promises(editable).filter_map(|(block, promise)| Item::of_promise(editable, block, promise)) {
            if !items.contains(&item) {
                items.push(item);
            }
        }
        if items.is_empty() {
            items.extend(first_written(editable).and_then(|relation| Item::each_of(editable, relation)));
        }
        items
    }

    pub fn of_promise(editable: &Editable<'_>, block: &Block<'_>, promise: &Promise) -> Option<Item> {
        let PromiseKind::Each { cause, matching, .. } = &promise.kind else {
            return None;
        };
        let words = head(block);
        let rest = words.behind("for each")?;
        let relation = cause.relation.source();
        Some(Item {
            relation,
            set: editable.code(&rest[..rest.locate("matching")?.start]),
            column: match &cause_columns(matching)[..] {
                [column] => column.clone(),
                _ => key_column(editable, relation)?,
            },
        })
    }

    /// Each entry of a relation, for a block that does not know the item of the promises.
    pub fn each_of(editable: &Editable<'_>, relation: Relation) -> Option<Item> {
        Some(Item {
            relation,
            set: editable.scenario.program.relation_name(relation),
            column: key_column(editable, relation)?,
        })
    }

    /// Those of its rows that meet a condition.
    pub fn restricted(&self, condition: &str) -> Item {
        Item {
            set: format!("{} where {condition}", self.set),
            ..self.clone()
        }
    }

    /// Those of its rows that meet a condition at the end, each from its insert on.
    pub fn among(&self, editable: &Editable<'_>, condition: &str) -> Item {
        let (table, column) = (editable.scenario.program.relation_name(self.relation), &self.column);
        self.restricted(&format!("{column} in (select {column} from {table} where {condition})"))
    }

    /// The entries of another relation, told apart by the field in which they name this item.
    pub fn as_entries_of(&self, editable: &Editable<'_>, relation: Relation) -> Option<Item> {
        let key = self.keys_in(editable, relation).into_iter().next()?;
        Some(Item {
            column: key.pairing.column().clone(),
            ..Item::each_of(editable, relation)?
        })
    }

    /// The key of each item in the run without faults.
    pub fn keys<'e>(&self, editable: &'e Editable<'_>) -> Vec<&'e Value> {
        let facts = editable.end().facts(self.relation).iter();
        let inserts = facts.filter(|fact| fact.change == Change::Insert);
        inserts.filter_map(|fact| fact.row.get(&self.column)).collect()
    }

    /// Returns the ways in which the entries of a relation name this item in the run without faults, the best first.
    pub fn keys_in(&self, editable: &Editable<'_>, relation: Relation) -> Vec<ItemKey> {
        let end = editable.end();
        if end.facts(relation).is_empty() {
            return Vec::new();
        }
        let key = |pairing: Pairing| ItemKey {
            item: self.clone(),
            new_column: match pairing.is_equal() {
                true => self.column_elsewhere(editable),
                false => "message_id".to_owned(),
            },
            new_type: pairing
                .type_in_json()
                .map_or_else(|| editable.type_in(relation, pairing.column()), str::to_owned),
            pairing,
        };
        let mut found = pairings(editable.scenario, end, relation, self.relation, &self.column);
        // Two queues have their `order_id` in common, and not only the end of their ids.
        if matches!(self.relation, Relation::Queue(_)) && *self.column != *"id" {
            found.sort_shared_by_key(|pairing| *pairing.column() != self.column);
        }
        found.into_iter().map(key).collect()
    }

    /// "order".
    pub fn noun(&self, editable: &Editable<'_>) -> String {
        noun_of(
            self.relation,
            editable.scenario.program.short_relation_name(self.relation),
        )
    }

    /// Every message has the fields `id`, `key` and `body`, so elsewhere the `id` of an order is its `order_id`.
    fn column_elsewhere(&self, editable: &Editable<'_>) -> String {
        match self.column.to_lowercase().as_str() {
            column @ ("id" | "key" | "body") => format!("{}_{column}", self.noun(editable)),
            _ => self.column.to_string(),
        }
    }
}

impl ItemKey {
    /// The promise of one entry for each item, in a new table, queue or outside party.
    pub fn promise(&self, effects: &str) -> String {
        self.promise_by(effects, &self.pairing.copied_to(&self.new_column))
    }

    /// The same for the relation in which the key was found.
    pub fn promise_of_present(&self, effects: &str) -> String {
        self.promise_by(effects, &self.pairing)
    }

    fn promise_by(&self, effects: &str, pairing: &Pairing) -> String {
        let matching = pairing.matching(&self.item.column);
        format!("promise one {effects} for each {} matching {matching}", self.item.set)
    }

    /// The condition that pairs an `effect` in the relation of the key with its `cause`.
    pub fn matching(&self) -> String {
        self.pairing.matching(&self.item.column)
    }

    /// The condition for the row of the item that the entry in a variable names.
    pub fn finding_item(&self, variable: &str) -> String {
        match self.pairing.is_equal() {
            true => format!("{} = {}", self.item.column, self.value_in(variable)),
            false => self
                .pairing
                .condition(&format!("{variable}.{}", self.pairing.column()), &self.item.column),
        }
    }

    /// The condition for the items that have a row in the table of this key. `None` if that has the key in another form.
    pub fn having_row_in(&self, table: &str) -> Option<String> {
        let (column, own) = (&self.item.column, self.pairing.column());
        let condition = || format!("{column} in (select {own} from {table})");
        self.pairing.is_equal().then(condition)
    }

    /// The expression that reads the key from the row or message in a variable.
    pub fn value_in(&self, variable: &str) -> String {
        self.pairing.code(&format!("{variable}.{}", self.pairing.column()))
    }

    /// A table with a row for each effect. It has no key on the item, so it takes a duplicate.
    pub fn table(&self, name: &str) -> String {
        let (column, kind) = (&self.new_column, &self.new_type);
        format!("table {name} (id serial primary key, {column} {kind} not null)")
    }

    /// The insert into such a table. `value` is an expression of the program.
    pub fn insert(&self, table: &str, value: &str) -> String {
        let words = Outline::new(value).blocks.into_iter().flat_map(|block| block.words);
        format!(
            "insert into {table} ({}) values ({})",
            self.new_column,
            in_sql(&Vec::from_iter(words))
        )
    }
}

/// The word for an entry of a relation that has this name.
pub(super) fn noun_of(relation: Relation, name: &str) -> String {
    match relation {
        // `orders.created` says what has happened, and not what an entry is.
        Relation::Queue(_) if name.contains(['-', '.', '_']) => "message".to_owned(),
        _ => {
            let name = name.to_lowercase().replace('-', "_");
            singular(&name).unwrap_or(name)
        }
    }
}

fn key_column(editable: &Editable<'_>, relation: Relation) -> Option<Name> {
    match editable.scenario.program.table_schema(relation) {
        Some(schema) => schema.single_key().or(schema.names.first()).cloned(),
        None => Some("id".into()),
    }
}

fn first_written(editable: &Editable<'_>) -> Option<Relation> {
    let first_event = |relation: Relation| {
        let mut facts = editable.end().facts(relation).iter();
        Some((facts.find(|fact| fact.stamp != INITIAL)?.stamp.event, relation))
    };
    let written = editable.scenario.program.relations().filter_map(first_event);
    Some(written.min()?.1)
}
