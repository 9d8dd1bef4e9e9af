//! `insert`, with `on conflict`.

use super::row_lock::with_joined;
use super::{Executor, Interruption, LockedRow, store};
use crate::base::value::{Row, Value};
use crate::engine::database::snapshot::serialization_failure;
use crate::model::expression::{ErrorClass, Expr, Failure, evaluate};
use crate::model::sql::{ConflictUpdate, Default, Insert, Items};

impl Executor<'_> {
    pub(super) fn insert(&mut self, insert: &Insert) -> Result<Value, Interruption> {
        let table = insert.table;
        if let Some(select) = insert.select.as_ref().filter(|_| self.progress.wanted == 0) {
            let rows = self.reader.rows_of(select, self.scope)?;
            self.progress.rows = (1..).zip(rows).collect();
            self.progress.wanted = usize::MAX;
        }
        let count = match insert.select {
            Some(_) => self.progress.rows.len(),
            None => insert.rows.len(),
        };
        while self.progress.position < count {
            let identity = match self.progress.stored {
                Some((identity, _)) => identity,
                None => {
                    let row = match self.progress.prepared.take() {
                        Some(row) => row,
                        None => self.new_row(insert)?,
                    };
                    self.report_reads()?;
                    if self.handles_conflict(insert, &row)? {
                        continue;
                    }
                    let Some(identity) = self.next_identity(table) else {
                        break;
                    };
                    self.change(table, identity, None, Some(row))?;
                    identity
                }
            };
            let before = self.progress.stored.take().and_then(|(_, before)| before);
            self.progress.stored = Some((identity, before.clone()));
            self.claim_keys(table, identity, before.as_ref())?;
            if before.is_none()
                && let Some(stored) = self.database.table_mut(table)
            {
                stored.record_arrival(identity);
            }
            if insert
                .on_conflict
                .as_ref()
                .is_some_and(|conflict| conflict.update.is_some())
            {
                self.progress.touched.insert(identity);
            }
            self.finish_row(table, identity, insert.returning.as_ref(), None)?;
        }
        Ok(self.result(insert.returning.as_ref()))
    }

    /// Counts a row that is stored and has all its keys, and moves on to the next.
    pub(super) fn finish_row(
        &mut self,
        table: u16,
        identity: u64,
        returning: Option<&Items>,
        joined: Option<&Row>,
    ) -> Result<(), Failure> {
        let found = self.database.table(table);
        if let Some(row) = found
            .and_then(|found| found.visible(Some(self.session), identity))
            .cloned()
        {
            let row = match joined {
                Some(joined) => with_joined(row, joined),
                None => row,
            };
            self.count_row(returning, &row)?;
        }
        self.progress.stored = None;
        self.progress.position += 1;
        Ok(())
    }

    /// The current row with all its values. Values taken from sequences are never given back.
    fn new_row(&mut self, insert: &Insert) -> Result<Row, Failure> {
        let exprs = insert.rows.get(self.progress.position).map_or(&[][..], |exprs| exprs);
        let selected = self
            .progress
            .rows
            .get(self.progress.position)
            .map(|(_, row)| row.clone());
        let columns = self.table_schema(insert.table)?.columns.len();
        self.reader
            .meter
            .spend((columns * (4 + insert.columns.len() / 8)) as u64)?;
        let mut values = Vec::with_capacity(columns);
        for position in 0..columns {
            let named = insert
                .columns
                .iter()
                .position(|column| usize::from(*column) == position);
            if let (Some(named), Some(row)) = (named, &selected) {
                let value = row.values().get(named).cloned().unwrap_or(Value::Null);
                values.push(match self.table_schema(insert.table)?.columns.get(position) {
                    Some(column) => store::assign(column, &Expr::Default, value)?,
                    None => value,
                });
                continue;
            }
            let given = named.and_then(|named| exprs.get(named));
            let value = match given.filter(|expr| **expr != Expr::Default) {
                Some(expr) => {
                    let value = evaluate(expr, &self.reader.rowless_scope(self.scope))?;
                    match self.table_schema(insert.table)?.columns.get(position) {
                        Some(column) => store::assign(column, expr, value)?,
                        None => value,
                    }
                }
                None => self.default(insert.table, position)?,
            };
            values.push(value);
        }
        let row = store::row(self.table_schema(insert.table)?, values)?;
        self.check(insert.table, row)
    }

    /// Returns a row that meets the conditions of its table, or fails.
    pub(super) fn check(&self, table: u16, row: Row) -> Result<Row, Failure> {
        for check in &self.table_schema(table)?.checks {
            let value = evaluate(&check.condition, &self.reader.scope(&row, self.scope))?;
            if value == Value::Bool(false) {
                return Err(Failure::new(ErrorClass::Error, &check.violation));
            }
        }
        Ok(row)
    }

    fn default(&mut self, table: u16, position: usize) -> Result<Value, Failure> {
        let schema = self.table_schema(table)?;
        let Some(column) = schema.columns.get(position) else {
            return Ok(Value::Null);
        };
        match &column.default {
            Default::Null => Ok(Value::Null),
            Default::Expr(expr) => store::assign(column, expr, evaluate(expr, &self.reader.rowless_scope(self.scope))?),
            Default::Serial => {
                let (table, position) = column.sequence.shared_with.unwrap_or((table, position));
                let stored = self.database.table(table);
                let drawn = stored.and_then(|found| found.sequences.get(position).copied());
                let next = store::next_of_sequence(schema, column, drawn.unwrap_or(0))?;
                // A migration can have changed the type of the column.
                let typed = store::assign(column, &Expr::Default, Value::Int(next));
                let stored = self.database.table_mut(table);
                if let Some(drawn) = stored.and_then(|found| found.sequences.get_mut(position)) {
                    *drawn += 1;
                }
                typed
            }
        }
    }

    fn next_identity(&mut self, table: u16) -> Option<u64> {
        let found = self.database.table_mut(table)?;
        let identity = found.next;
        found.next += 1;
        Some(identity)
    }

    /// True if `on conflict` skips the row or updates the conflicting one. Waits for a transaction that may take one of its keys. If
    /// the transaction's snapshot does not show the conflicting row, this is a serialization failure.
    fn handles_conflict(&mut self, insert: &Insert, row: &Row) -> Result<bool, Interruption> {
        let Some(conflict) = &insert.on_conflict else {
            return Ok(false);
        };
        let keys: Vec<(usize, Value)> = match self.database.table(insert.table) {
            Some(found) => found
                .uniques
                .iter()
                .enumerate()
                .filter(|(position, _)| conflict.unique.is_none_or(|only| usize::from(only) == *position))
                .filter_map(|(position, index)| Some((position, index.key(row)?)))
                .collect(),
            None => Vec::new(),
        };
        for (unique, key) in keys {
            let found = match self.conflicting_row(insert.table, unique, &key, None) {
                Err(fails @ Interruption::Fails(_)) => return Err(fails),
                Err(waits) => Err(waits),
                Ok(None) => continue,
                Ok(Some(holder)) if !self.database.sees_newest(self.session, insert.table, holder) => {
                    return Err(serialization_failure("update").into());
                }
                Ok(Some(holder)) => match &conflict.update {
                    Some(update) => self.update_conflicting(insert, update, holder, row),
                    None => {
                        self.progress.position += 1;
                        Ok(())
                    }
                },
            };
            if let Err(Interruption::Waits(..)) = found {
                self.progress.prepared = Some(row.clone());
            }
            return found.map(|()| true);
        }
        Ok(false)
    }

    /// `do update`: locks the conflicting row and changes it if it meets the condition.
    fn update_conflicting(
        &mut self,
        insert: &Insert,
        update: &ConflictUpdate,
        holder: u64,
        row: &Row,
    ) -> Result<(), Interruption> {
        let table = insert.table;
        if self.progress.touched.contains(&holder) {
            let detail = "ON CONFLICT DO UPDATE command cannot affect row a second time";
            return Err(Failure::new(ErrorClass::Error, detail).into());
        }
        let purpose = self.purpose(table, &update.set, None);
        let LockedRow::Locked(existing) = self.lock_row(table, holder, purpose)? else {
            // Deleted since: the row is inserted in the next attempt.
            self.progress.prepared = Some(row.clone());
            return Ok(());
        };
        let names = existing.names().iter().chain(row.names().iter()).cloned();
        let values = existing.values().iter().chain(row.values()).cloned();
        let both = Row::new(names.collect(), values.collect());
        if !self.reader.matches(update.filter.as_ref(), &both, self.scope)? {
            self.progress.position += 1;
            return Ok(());
        }
        let after = self.updated(table, &update.set, &both)?;
        self.change(table, holder, Some(&existing), Some(after))?;
        // The next round of `insert` gives the row its keys and counts it.
        self.progress.stored = Some((holder, Some(existing)));
        Ok(())
    }
}
