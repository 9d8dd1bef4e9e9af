//! The rows, messages or calls that the undisturbed run wrote into one relation.

use super::field::Field;
use super::promised::PromisedKey;
use crate::base::fact::{Change, EventId, INITIAL};
use crate::base::sorting::Inserting;
use crate::base::value::{Name, Row, Value};
use crate::engine::simulation::World;
use crate::model::program::value_flow::{Assignments, Origins};
use crate::model::program::{Relation, Scenario};
use crate::model::sql::{Default, TableSchema, Unique};
use std::collections::BTreeSet;

/// Rows from which the keys are chosen.
const COMPARED_MAX: usize = 40;

/// The rows, messages or calls of a relation.
pub(super) struct Observed {
    relation: Relation,
    /// Name without its party: `orders`.
    pub name: Name,
    /// In the order of their first versions.
    pub rows: Vec<ObservedRow>,
    /// Those of the compared rows.
    pub fields: Vec<ObservedField>,
    pub first_update: Option<EventId>,
    /// The columns of each unique key. That of a message is its `id`.
    keys: Vec<Vec<Name>>,
    promised_keys: Vec<PromisedKey>,
    /// Columns with a sequence.
    numbered: BTreeSet<Name>,
}

pub(super) struct ObservedRow {
    pub row: Row,
    values: Vec<(Field, Value)>,
    /// `None` for an initial row.
    pub made: Option<EventId>,
}

pub(super) struct ObservedField {
    pub field: Field,
    pub origins: Origins,
}

impl ObservedRow {
    pub fn value(&self, field: &Field) -> Option<&Value> {
        let (_, value) = self.values.iter().find(|(own, _)| own.is(field))?;
        Some(value)
    }
}

impl Observed {
    pub fn compared_rows(&self) -> &[ObservedRow] {
        compared(&self.rows)
    }

    pub fn is_queue(&self) -> bool {
        matches!(self.relation, Relation::Queue(_))
    }

    pub fn is_numbered(&self, column: &Name) -> bool {
        self.numbered.contains(column)
    }

    /// True for `order_id`, `orderId` and `order` if these are the `orders`.
    pub fn is_named_by(&self, column: &str) -> bool {
        let noun = column
            .strip_suffix("_id")
            .or(column.strip_suffix("Id"))
            .unwrap_or(column);
        self.name.to_lowercase().starts_with(&noun.to_lowercase()) && noun.len() > 2
    }

    /// True for a column that is a unique key, or part of one.
    pub fn is_key(&self, column: &Name) -> bool {
        self.keys.iter().any(|key| key.contains(column))
    }

    /// True if these fields have all columns of a unique key.
    pub fn has_key_among<'f>(&self, fields: impl Iterator<Item = &'f Field>) -> bool {
        let columns = Vec::from_iter(fields.filter(|field| field.path.is_empty()).map(|field| &field.column));
        let mut keys = self.keys.iter();
        keys.any(|key| key.iter().all(|column| columns.contains(&column)))
    }

    pub fn promised_keys_with(&self, other: &Observed) -> impl Iterator<Item = &PromisedKey> {
        let relation = other.relation;
        let keys = self.promised_keys.iter();
        keys.filter(move |key| key.other_relation == relation)
    }

    /// Returns the rows that were not there at the beginning.
    pub fn later(&self) -> impl Iterator<Item = &ObservedRow> {
        self.rows.iter().filter(|row| row.made.is_some())
    }

    pub fn first(&self) -> Option<EventId> {
        self.later().filter_map(|row| row.made).min()
    }
}

pub(super) fn observe(scenario: &Scenario, assignments: &Assignments, world: &World, relation: Relation) -> Observed {
    let (program, facts) = (&scenario.program, world.facts(relation));
    let mut known = BTreeSet::new();
    let first_versions = facts
        .iter()
        .filter(|fact| fact.change != Change::Delete && known.insert(fact.identity));
    let rows = Vec::from_iter(first_versions.map(|fact| ObservedRow {
        row: fact.row.clone(),
        values: Field::all_of(&fact.row),
        made: (fact.stamp != INITIAL).then_some(fact.stamp.event),
    }));

    let mut fields: Vec<ObservedField> = Vec::new();
    for (field, _) in compared(&rows).iter().flat_map(|row| &row.values) {
        if !fields.iter().any(|known| known.field.is(field)) {
            fields.push(ObservedField {
                field: field.clone(),
                origins: assignments.origins(program, relation, &field.column, &field.path),
            });
        }
    }

    let schema = program.table_schema(relation);
    let columns = schema.into_iter().flat_map(|schema| &schema.columns);
    let first_update = facts.iter().find(|fact| fact.change == Change::Update);
    Observed {
        relation,
        name: program.short_relation_name(relation).into(),
        rows,
        fields,
        first_update: first_update.map(|fact| fact.stamp.event),
        keys: schema.map_or_else(|| vec![vec![Name::from("id")]], unique_keys),
        promised_keys: PromisedKey::all_of(scenario, relation),
        numbered: columns
            .filter(|column| matches!(column.default, Default::Serial))
            .map(|column| column.name.clone())
            .inserted(),
    }
}

fn compared(rows: &[ObservedRow]) -> &[ObservedRow] {
    &rows[..rows.len().min(COMPARED_MAX)]
}

fn unique_keys(schema: &TableSchema) -> Vec<Vec<Name>> {
    let name = |column: &u16| schema.names.get(usize::from(*column)).cloned();
    let names = |unique: &Unique| unique.columns.iter().filter_map(name).collect();
    schema.uniques.iter().map(names).collect()
}
