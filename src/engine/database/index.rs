//! Unique indexes: the key of each committed row, and the keys that open transactions claim.
//!
//! Must not depend on lock waits; `statement` and `locks` handle conflicts.

use super::SessionId;
use crate::base::tree::Tree;
use crate::base::value::{Row, Value};
use crate::model::expression::{Expr, Failure, Function, Scope, SqlType, TypeDetail, evaluate, is_true};
use crate::model::sql::{TableSchema, Unique};
use std::rc::Rc;

/// One unique index. A key is a single value, or a list of values if the index has several columns.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) struct Index {
    pub columns: Rc<[(u16, SqlType)]>,
    /// For each column, the function that gives equal values one spelling, if its type has several.
    pub spellings: Rc<[Option<Function>]>,
    pub primary: bool,
    /// Condition of a partial index.
    pub filter: Option<Rc<Expr>>,
    /// Key to committed row.
    pub holders: Tree<Value, u64>,
    /// Keys that open transactions have inserted. A claim lasts until the transaction ends, even if its row is deleted before.
    pub claims: Tree<Value, KeyClaim>,
}

/// Values of the columns of an index, each with true if it is null: nulls are last.
pub(super) type IndexEntry = Vec<(bool, Value)>;

#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) struct KeyClaim {
    pub session: SessionId,
    /// The last row that got the key.
    pub identity: u64,
}

/// Reason why a row cannot have a key now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum KeyConflict {
    /// Unique violation: this row has the key.
    Duplicate(u64),
    /// The key is free or taken when the transaction of this session has ended.
    Uncommitted(SessionId),
}

/// For each of these columns, the function that gives its equal values one spelling.
pub(super) fn spellings(table: &TableSchema, columns: &[u16]) -> Vec<Option<Function>> {
    let spelling = |column: &u16| match table.columns.get(usize::from(*column))?.detail {
        TypeDetail::CaseFree => Some(Function::Lower),
        TypeDetail::Json { is_binary: true } => Some(Function::NormalJson),
        _ => None,
    };
    columns.iter().map(spelling).collect()
}

pub(super) fn spell_alike(values: &mut [Value], spellings: &[Option<Function>]) -> Result<(), Failure> {
    for (value, spelling) in values.iter_mut().zip(spellings) {
        if let Some(function) = spelling {
            *value = evaluate(&function.call(vec![Expr::Literal(value.clone())]), &NoRow)?;
        }
    }
    Ok(())
}

impl Index {
    pub(super) fn new(unique: &Unique, table: &TableSchema) -> Index {
        let kind = |column: &u16| {
            table
                .columns
                .get(usize::from(*column))
                .map(|found| (*column, found.kind))
        };
        Index {
            columns: unique.columns.iter().filter_map(kind).collect(),
            spellings: spellings(table, &unique.columns).into(),
            primary: unique.primary,
            filter: unique.filter.clone().map(Rc::new),
            holders: Tree::new(),
            claims: Tree::new(),
        }
    }

    /// The row's key; `None` if a column is null, because nulls never conflict, and for a row that a partial index does not have.
    pub(super) fn key(&self, row: &Row) -> Option<Value> {
        if let Some(filter) = &self.filter
            && is_true(filter, row) != Ok(true)
        {
            return None;
        }
        let value = |(column, _): &(u16, SqlType)| row.values().get(usize::from(*column)).cloned();
        self.key_of(self.columns.iter().map(value).collect::<Option<Vec<Value>>>()?)
    }

    /// The key made of the values of its columns; `None` if one is null.
    pub(super) fn key_of(&self, mut values: Vec<Value>) -> Option<Value> {
        if values.contains(&Value::Null) {
            return None;
        }
        spell_alike(&mut values, &self.spellings).ok()?;
        match values.len() {
            1 => values.pop(),
            _ => Some(Value::List(Rc::new(values))),
        }
    }

    /// The place of a row in the order of the index.
    pub(super) fn entry(&self, row: &Row) -> IndexEntry {
        let values = self.columns.iter().map(|(column, _)| Scope::column(row, 0, *column));
        values.map(|value| (value == Value::Null, value)).collect()
    }

    /// True if two versions of a row differ in a column of the index or of its condition.
    pub(super) fn changes(&self, before: &Row, after: &Row) -> bool {
        let differs = |column: u16| Scope::column(before, 0, column) != Scope::column(after, 0, column);
        let mut changes = self.columns.iter().any(|(column, _)| differs(*column));
        if let Some(filter) = &self.filter {
            filter.visit(&mut |expr| changes |= matches!(expr, Expr::Column { column, .. } if differs(*column)));
        }
        changes
    }
}

struct NoRow;

impl Scope for NoRow {}
