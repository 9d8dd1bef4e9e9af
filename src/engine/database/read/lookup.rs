//! Access paths: by a unique key, in the order of an index, or sequential.
//!
//! They only reduce or order the rows; the whole filter is still applied to each row. The choice is PostgreSQL's for tables of
//! unknown size: an index is used for a condition on its columns and for the order of the primary key.

use super::conditions::{collect_conditions, collect_equalities, is_index_condition};
use super::{RowQuery, SnapshotReader};
use crate::base::sorting::SharedSort;
use crate::base::value::{Row, Value};
use crate::engine::database::index::Index;
use crate::engine::database::table::StoredTable;
use crate::model::expression::{Expr, Scope, SqlType, cast, evaluate};
use crate::model::sql::OrderBy;

/// The rows that can match a query.
pub(super) struct Scan<'r> {
    pub rows: Box<dyn Iterator<Item = (u64, &'r Row)> + 'r>,
    pub access: Access<'r>,
    /// The rows come in the order of the query.
    pub is_sorted: bool,
    /// The statement takes the rows one by one, until it has enough.
    pub one_by_one: bool,
}

/// Data that a scan reads.
pub(super) enum Access<'r> {
    /// No row can match.
    Nothing,
    Table,
    Index {
        /// Position in the list of unique indexes.
        unique: usize,
        index: &'r Index,
        descending: bool,
    },
}

impl SnapshotReader<'_> {
    pub(super) fn scan<'r>(&self, table: &'r StoredTable, query: RowQuery, outer: &dyn Scope) -> Scan<'r> {
        let is_sorted = query.order_by.is_empty();
        if let Some((access, rows)) = self.by_key(table, query.filter, outer) {
            let rows = Box::new(rows.into_iter());
            return Scan {
                rows,
                access,
                is_sorted,
                one_by_one: false,
            };
        }
        let ordered = index_with_order(table, query.order_by);
        let useful = ordered.or_else(|| index_with_conditions(table, query.filter));
        match useful {
            Some((unique, index, descending)) => Scan {
                rows: self.in_index_order(table, index, descending),
                access: Access::Index {
                    unique,
                    index,
                    descending,
                },
                is_sorted: is_sorted || ordered.is_some(),
                one_by_one: false,
            },
            None => Scan {
                rows: Box::new(table.rows(self.session)),
                access: Access::Table,
                is_sorted,
                one_by_one: false,
            },
        }
    }

    /// The rows that can match a filter that compares all columns of a unique index for equality; `None` for any other filter.
    fn by_key<'r>(
        &self,
        table: &'r StoredTable,
        filter: Option<&Expr>,
        outer: &dyn Scope,
    ) -> Option<(Access<'r>, Vec<(u64, &'r Row)>)> {
        let mut equalities = Vec::new();
        collect_equalities(filter?, &mut equalities);
        let (unique, index, values) = full_indexes(table)
            .find_map(|(unique, index)| Some((unique, index, self.values_for(index, &equalities, outer)?)))?;
        let Some(key) = index.key_of(values) else {
            // No value equals null.
            return Some((Access::Nothing, Vec::new()));
        };
        let claimed = index
            .claims
            .get(&key)
            .filter(|claim| Some(claim.session) == self.session);
        let mut found: Vec<u64> = index.holders.get(&key).copied().into_iter().collect();
        found.extend(claimed.map(|claim| claim.identity));
        found.sort_shared();
        found.dedup();
        let visible = |identity| Some((identity, table.visible(self.session, identity)?));
        let access = Access::Index {
            unique,
            index,
            descending: false,
        };
        Some((access, found.into_iter().filter_map(visible).collect()))
    }

    /// The values to which the filter compares all columns of an index, if they have the columns' types.
    fn values_for(&self, index: &Index, equalities: &[(u16, &Expr)], outer: &dyn Scope) -> Option<Vec<Value>> {
        let value = |(column, kind): &(u16, SqlType)| {
            let (_, expr) = equalities.iter().find(|(named, _)| named == column)?;
            // The full scan raises this error if there is a row.
            let value = evaluate(expr, &self.rowless_scope(outer)).ok()?;
            match (expr, &value, kind) {
                (Expr::Literal(_), Value::Text(_), _) => cast(&value, *kind).ok(),
                (_, Value::Null, _)
                | (_, Value::Int(_), SqlType::Int | SqlType::BigInt)
                | (_, Value::Text(_), SqlType::Text)
                | (_, Value::Bool(_), SqlType::Boolean)
                | (_, Value::Time(_), SqlType::Timestamptz)
                | (_, Value::Interval(_), SqlType::Interval) => Some(value),
                _ => None,
            }
        };
        index.columns.iter().map(value).collect()
    }

    /// All rows in the order of an index.
    fn in_index_order<'r>(
        &self,
        table: &'r StoredTable,
        index: &'r Index,
        descending: bool,
    ) -> Box<dyn Iterator<Item = (u64, &'r Row)> + 'r> {
        let session = self.session;
        if !index.primary {
            // Rows with a null have no key.
            let mut rows: Vec<(u64, &Row)> = table.rows(session).collect();
            rows.sort_by_cached_key(|(_, row)| index.entry(row));
            return Box::new(rows.into_iter());
        }
        // The keys that the session has inserted are in the claims; a committed holder counts only if its row still has the key.
        let current = move |(key, identity): (&'r Value, u64)| {
            let row = table.visible(session, identity)?;
            (index.key(row).as_ref() == Some(key)).then_some((key, identity, row))
        };
        let holders = if descending {
            index.holders.iter_descending()
        } else {
            index.holders.iter()
        };
        let claims = if descending {
            index.claims.iter_descending()
        } else {
            index.claims.iter()
        };
        let mut holders = holders
            .map(|(key, identity)| (key, *identity))
            .filter_map(current)
            .peekable();
        let mut claims = claims
            .filter(move |(_, claim)| Some(claim.session) == session)
            .map(|(key, claim)| (key, claim.identity))
            .filter_map(current)
            .peekable();
        Box::new(std::iter::from_fn(move || {
            let own_first = match (holders.peek(), claims.peek()) {
                (Some((_, held, _)), Some((_, own, _))) if held == own => {
                    // A row that gave up its key and took it again is in both.
                    claims.next();
                    false
                }
                // The snapshot can show a row whose key has been freed since and taken by this transaction: two rows with one key.
                (Some((held, ..)), Some((own, ..))) => held != own && (own < held) != descending,
                (held, _) => held.is_none(),
            };
            let (_, identity, row) = if own_first { claims.next() } else { holders.next() }?;
            Some((identity, row))
        }))
    }
}

/// The indexes that have all rows, with their positions: not the partial ones.
fn full_indexes(table: &StoredTable) -> impl Iterator<Item = (usize, &Index)> {
    let indexes = table.uniques.iter().enumerate();
    indexes.filter(|(_, index)| index.filter.is_none())
}

/// The primary key, if its order is that of the query, and whether that is descending.
fn index_with_order<'r>(table: &'r StoredTable, order_by: &[OrderBy]) -> Option<(usize, &'r Index, bool)> {
    let descending = order_by.first()?.descending;
    let gives_order = |(_, index): &(usize, &Index)| {
        // Columns after the whole key change nothing: the key is unique.
        index.primary
            && order_by.len() >= index.columns.len()
            && index.columns.iter().zip(order_by).all(|((column, _), by)| {
                by.descending == descending
                    && by.expr
                        == Expr::Column {
                            depth: 0,
                            column: *column,
                        }
            })
    };
    let (unique, index) = table.uniques.iter().enumerate().find(gives_order)?;
    Some((unique, index, descending))
}

/// The index that PostgreSQL uses for the conditions on its columns: the one with most of them, beginning with its first column.
fn index_with_conditions<'r>(table: &'r StoredTable, filter: Option<&Expr>) -> Option<(usize, &'r Index, bool)> {
    let mut conditions = Vec::new();
    collect_conditions(filter, &mut conditions);
    let use_of = |(unique, index): (usize, &'r Index)| {
        let of = |columns: &[(u16, SqlType)]| {
            let on_them = conditions
                .iter()
                .filter(|condition| is_index_condition(condition, columns));
            on_them.count()
        };
        let (first, all) = (of(index.columns.get(..1)?), of(&index.columns));
        (all > 0).then_some((first > 0, all, unique, index))
    };
    let usable = full_indexes(table).filter_map(use_of);
    let (_, _, unique, index) = usable.max_by_key(|(first, all, unique, _)| (*first, *all, *unique))?;
    Some((unique, index, false))
}
