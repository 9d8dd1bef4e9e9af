//! The subject of a finding, and the key that identifies it to a reader.

use super::evidence::Evidence;
use super::items::SetItem;
use super::uuid_names::UuidNames;
use super::{CheckContext, Subject};
use crate::base::value::{Name, Row, Value};
pub(crate) use crate::judge::describe::message_key;
use crate::model::expression::{Expr, SqlType};
use crate::model::program::{Instruction, Program, Relation, Request};
use crate::model::sql::{Default, Statement, TableSchema};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Key columns in which the rows of a relation differ, for relations with several key columns.
pub(super) type DistinguishingColumns = RefCell<BTreeMap<Relation, Rc<[u16]>>>;

impl CheckContext<'_> {
    /// Returns the subject for a row of a relation.
    pub(super) fn subject(&self, relation: Relation, row: &Row) -> Subject {
        let (keys, key) = match self.scenario.program.table_schema(relation) {
            Some(schema) => self.keys(schema, relation, row),
            None => {
                let key = message_key(row);
                (vec![key.clone()], key)
            }
        };
        Subject {
            relation,
            key,
            keys,
            name: None,
            row: Some(row.clone()),
            made: None,
            item: None,
            uuid_names: UuidNames::default(),
        }
    }

    /// Returns the subject for an item of a set: its first version.
    pub(super) fn item(&self, relation: Relation, item: &SetItem) -> Subject {
        Subject {
            made: item.since().event(),
            ..self.subject(relation, item.row())
        }
    }

    /// Returns all values of a row's key, and the key to display.
    fn keys(&self, schema: &TableSchema, relation: Relation, row: &Row) -> (Vec<Value>, Value) {
        let columns = key_columns(schema);
        if let [only] = columns {
            let key = cell(row, *only);
            return (vec![key.clone()], key);
        }
        let keys = columns.iter().map(|column| cell(row, *column)).collect();
        let columns = self.distinguishing_columns(columns, relation);
        let key = match *columns {
            [only] => cell(row, only),
            _ => Value::Row(part(schema, &columns, row)),
        };
        (keys, key)
    }

    /// Returns the key columns in which the rows of a relation differ, including past ones; all of them if none differs.
    fn distinguishing_columns(&self, key: &[u16], relation: Relation) -> Rc<[u16]> {
        if let Some(known) = self.distinguishing.borrow().get(&relation) {
            return Rc::clone(known);
        }
        let columns = varying(&self.scenario.program, relation, key);
        let found: Rc<[u16]> = differing(&columns, relation.source(), self.evidence).into();
        self.distinguishing.borrow_mut().insert(relation, Rc::clone(&found));
        found
    }
}

fn differing(columns: &[u16], relation: Relation, evidence: &dyn Evidence) -> Vec<u16> {
    let facts = evidence.facts(relation);
    let differs = |column: &u16| {
        let mut values = facts.iter().map(|fact| fact.row.values().get(usize::from(*column)));
        let first = values.next();
        values.any(|value| Some(value) != first)
    };
    let differing: Vec<u16> = columns.iter().copied().filter(differs).collect();
    if differing.is_empty() || columns.len() == 1 {
        columns.to_vec()
    } else {
        differing
    }
}

/// Returns true if every insert in the scenario text has the same literal in this column.
fn is_constant(program: &Program, database: u16, table: u16, column: u16) -> bool {
    let initial = program
        .databases
        .get(usize::from(database))
        .map(|schema| &schema.initial);
    let in_services = program
        .services
        .iter()
        .flat_map(|service| &service.code)
        .filter_map(|instruction| match instruction {
            Instruction::Step {
                request:
                    Request::Sql {
                        database: d,
                        statement: Statement::Insert(insert),
                        ..
                    },
                ..
            } if *d == database => Some(insert),
            _ => None,
        });
    let inserts = initial
        .into_iter()
        .flatten()
        .chain(in_services)
        .filter(|insert| insert.table == table);
    let mut values = inserts.flat_map(|insert| {
        let position = insert.columns.iter().position(|other| *other == column);
        insert
            .rows
            .iter()
            .map(move |row| match position.and_then(|position| row.get(position)) {
                Some(Expr::Literal(value)) => Some(value),
                _ => None,
            })
    });
    match values.next() {
        Some(Some(first)) => values.all(|value| value == Some(first)),
        _ => false,
    }
}

/// Returns a row's key without the columns that are constant in the scenario text.
pub(crate) fn shown_key(program: &Program, relation: Relation, row: &Row) -> Value {
    let Some(schema) = program.table_schema(relation) else {
        return message_key(row);
    };
    match varying(program, relation, key_columns(schema)).as_slice() {
        [only] => cell(row, *only),
        columns => Value::Row(part(schema, columns, row)),
    }
}

/// Returns the key columns that are not constant in the scenario text; all of them if each is constant.
fn varying(program: &Program, relation: Relation, key: &[u16]) -> Vec<u16> {
    let constant = |column: u16| match relation {
        Relation::Table { database, table } | Relation::Changes { database, table } => {
            is_constant(program, database, table, column)
        }
        _ => false,
    };
    // A time names a row only if nothing else does.
    let columns = program.table_schema(relation).map_or(&[][..], |schema| &schema.columns);
    let is_time = |column: u16| columns.get(usize::from(column)).map(|own| own.kind) == Some(SqlType::Timestamptz);
    let without = |key: &[u16], is_it: &dyn Fn(u16) -> bool| {
        let others = Vec::from_iter(key.iter().copied().filter(|column| !is_it(*column)));
        if others.is_empty() { key.to_vec() } else { others }
    };
    without(&without(key, &is_time), &constant)
}

/// Returns the subject for a whole relation.
pub(super) fn whole(relation: Relation) -> Subject {
    Subject {
        relation,
        key: Value::Null,
        keys: Vec::new(),
        name: None,
        row: None,
        made: None,
        item: None,
        uuid_names: UuidNames::default(),
    }
}

/// Returns the columns of the primary key, else of the first unique constraint, else the first column.
fn key_columns(schema: &TableSchema) -> &[u16] {
    let primary = schema.uniques.iter().find(|unique| unique.primary);
    let unique = primary.or(schema.uniques.first());
    match unique.map(|unique| unique.columns.as_slice()) {
        Some(columns) if !columns.is_empty() => columns,
        _ => &[0],
    }
}

/// Returns true if the database numbers the key.
pub(super) fn has_serial_key(schema: &TableSchema) -> bool {
    let mut columns = key_columns(schema)
        .iter()
        .filter_map(|column| schema.columns.get(usize::from(*column)));
    columns.all(|column| matches!(column.default, Default::Serial))
}

fn cell(row: &Row, column: u16) -> Value {
    row.values().get(usize::from(column)).cloned().unwrap_or(Value::Null)
}

/// Returns some columns of a row.
fn part(schema: &TableSchema, columns: &[u16], row: &Row) -> Row {
    let names = columns
        .iter()
        .filter_map(|column| schema.names.get(usize::from(*column)));
    let names: Rc<[Name]> = names.cloned().collect();
    Row::new(names, columns.iter().map(|column| cell(row, *column)).collect())
}
