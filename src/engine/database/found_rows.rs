//! Rows that a statement finds: for explanations of a run.

use super::index::KeyConflict;
use super::meter::Meter;
use super::read::join::{ctid_column, identity_of};
use super::read::{RowQuery, SnapshotReader, StatementScope};
use super::{Database, SessionId};
use crate::base::value::{Millis, Row, Value};
use crate::model::expression::{Scope, evaluate};
use crate::model::sql::{Default, Insert, RowSource, Select, Statement, TableSchema};
use std::rc::Rc;

impl Database {
    /// Returns table and identity of the rows that a session's statement finds; for an insert, of the rows that have its unique keys.
    pub fn found_rows(
        &self,
        schema: &[TableSchema],
        session: SessionId,
        statement: &Statement,
        parameters: &[Value],
        now: Millis,
    ) -> Vec<(u16, u64)> {
        // Taking a snapshot can change the session.
        let tables = self.clone().snapshot(session);
        let meter = Meter::default();
        let reader = SnapshotReader::new(&tables, Some(session), &[], &meter);
        let started = self.session(session).and_then(|found| found.transaction.as_ref());
        let scope = StatementScope {
            parameters,
            now: started.map_or(now, |transaction| transaction.started),
            clock: now,
            snapshot: self.current_snapshot(Some(session)),
        };
        let found = |step: &Statement| match step {
            Statement::Select(select) => selected(&reader, select, &scope),
            Statement::Update(update) => found_by(&reader, RowQuery::of_update(update), usize::MAX, &scope),
            Statement::Delete(delete) => found_by(&reader, RowQuery::of_delete(delete), usize::MAX, &scope),
            Statement::Insert(insert) => self.conflicting_rows(schema, session, insert, &reader, &scope),
            _ => Vec::new(),
        };
        statement.steps().into_iter().flat_map(found).collect()
    }

    /// The rows that have a unique key of a row to insert.
    fn conflicting_rows(
        &self,
        schema: &[TableSchema],
        session: SessionId,
        insert: &Insert,
        reader: &SnapshotReader<'_>,
        scope: &StatementScope<'_>,
    ) -> Vec<(u16, u64)> {
        let (Some(table), Some(schema)) = (self.table(insert.table), schema.get(usize::from(insert.table))) else {
            return Vec::new();
        };
        let given: Vec<Vec<Value>> = match &insert.select {
            Some(select) => {
                let rows = reader.rows_of(select, scope).unwrap_or_default();
                rows.iter().map(|row| row.values().to_vec()).collect()
            }
            None => {
                let value = |expr| evaluate(expr, scope).unwrap_or(Value::Null);
                let rows = insert.rows.iter();
                rows.map(|row| row.iter().map(value).collect()).collect()
            }
        };
        let mut found = Vec::new();
        for given in given {
            let value = |(column, definition): (u16, &crate::model::sql::Column)| {
                let named = insert.columns.iter().position(|named| *named == column);
                match (named, &definition.default) {
                    (Some(position), _) => given.get(position).cloned(),
                    (None, Default::Expr(expr)) => evaluate(expr, scope).ok(),
                    _ => None,
                }
                .unwrap_or(Value::Null)
            };
            let values = (0..).zip(&schema.columns).map(value).collect();
            let row = Row::new(Rc::clone(&schema.names), values);
            for (unique, index) in table.uniques.iter().enumerate() {
                let conflict = index.key(&row).and_then(|key| {
                    let claimed = index.claims.get(&key).map(|claim| claim.identity);
                    match table.conflict(unique, &key, session, None)? {
                        KeyConflict::Duplicate(identity) => Some(identity),
                        KeyConflict::Uncommitted(_) => index.holders.get(&key).copied().or(claimed),
                    }
                });
                found.extend(conflict);
            }
        }
        found.into_iter().map(|identity| (insert.table, identity)).collect()
    }
}

/// The rows of a select, or of the selects in its `from`.
fn selected(reader: &SnapshotReader<'_>, select: &Select, scope: &dyn Scope) -> Vec<(u16, u64)> {
    let limit = reader.limit(select, scope).unwrap_or(usize::MAX);
    let mut found = found_by(reader, RowQuery::of(select), limit, scope);
    for inner in select.join.iter().flat_map(|join| join.selects()) {
        found.extend(selected(reader, inner, scope));
    }
    found
}

/// The rows of all tables that a query joins.
fn found_by(reader: &SnapshotReader<'_>, query: RowQuery<'_>, limit: usize, scope: &dyn Scope) -> Vec<(u16, u64)> {
    let rows = reader.find(query, limit, scope).unwrap_or_default();
    let Some(join) = query.join else {
        return rows.into_iter().map(|(identity, _)| (query.table, identity)).collect();
    };
    let mut found = Vec::new();
    for (first, row) in rows {
        for (number, part) in join.parts.iter().enumerate() {
            if let RowSource::Table(table) = part.rows {
                let identity = match number {
                    0 => Some(first),
                    _ => row.values().get(ctid_column(join, number)).and_then(identity_of),
                };
                found.extend(identity.map(|identity| (table, identity)));
            }
        }
    }
    found
}
