//! Foreign keys, checked at the end of a statement as by PostgreSQL's triggers. A deferred one is checked at the end of its transaction.
//!
//! A check that waits for a lock begins again afterwards, so it must be repeatable.

use super::{Executor, Interruption, LockPurpose, LockedRow};
use crate::base::value::{Row, Value};
use crate::engine::database::index::{spell_alike, spellings};
use crate::engine::database::meter::SCAN_STEPS;
use crate::engine::database::read::RowQuery;
use crate::engine::database::snapshot::serialization_failure;
use crate::model::expression::{ErrorClass, Expr, Failure, Function, Operator};
use crate::model::sql::{ForeignKey, LockStrength, LockWait, ReferentialAction, RowLock};

#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) struct UncheckedRow {
    pub table: u16,
    pub identity: u64,
    /// `None`: the row was inserted.
    pub before: Option<Row>,
}

/// Keeps a row and its key until the transaction ends.
const KEY_SHARE: LockPurpose = LockPurpose::Select(RowLock {
    strength: LockStrength::KeyShare,
    wait: LockWait::Wait,
});

impl Executor<'_> {
    /// `at_commit`: the row has been changed by an earlier statement.
    pub(super) fn check_foreign_keys(&mut self, changed: &UncheckedRow, at_commit: bool) -> Result<(), Interruption> {
        let has_later_commit = self.database.is_in_block(self.session);
        self.claim_cascaded()?;
        let table = self.database.table(changed.table);
        let after = table
            .and_then(|table| table.visible(Some(self.session), changed.identity))
            .cloned();
        let versions =
            |columns: &[u16]| [&changed.before, &after].map(|row| row.as_ref().map(|row| values(row, columns)));
        let schema = self.schema;
        for (child_table, key) in schema.foreign_keys() {
            self.reader.meter.spend(SCAN_STEPS)?;
            let is_due = at_commit == (key.is_deferred && has_later_commit);
            if key.parent.table == changed.table
                && let [Some(old), new] = versions(&self.parent_columns(key))
                && new.as_ref() != Some(&old)
                && !old.contains(&Value::Null)
            {
                let action = match new {
                    Some(_) => key.parent.on_update,
                    None => key.parent.on_delete,
                };
                let acts_now = match action {
                    ReferentialAction::NoAction => is_due,
                    _ => !at_commit,
                };
                if acts_now {
                    self.follow_parent(child_table, (key, action), &old, new)?;
                }
            }
            if is_due
                && child_table == changed.table
                && let [old, Some(new)] = versions(&key.columns)
                && old.as_ref() != Some(&new)
                && !new.contains(&Value::Null)
                && !self.lock_parent(key, &new)?
            {
                let (table, name) = (&self.table_schema(child_table)?.name, &key.name);
                let detail =
                    format!("insert or update on table \"{table}\" violates foreign key constraint \"{name}\"");
                return Err(Failure::new(ErrorClass::Error, detail).into());
            }
        }
        Ok(())
    }

    fn parent_columns(&self, key: &ForeignKey) -> Vec<u16> {
        let parent = self.schema.tables.get(usize::from(key.parent.table));
        let unique = parent.and_then(|parent| parent.uniques.get(usize::from(key.parent.unique)));
        unique.map_or_else(Vec::new, |unique| unique.columns.clone())
    }

    fn spellings(&self, key: &ForeignKey) -> Result<Vec<Option<Function>>, Failure> {
        Ok(spellings(
            self.table_schema(key.parent.table)?,
            &self.parent_columns(key),
        ))
    }

    /// Locks the parent row with these values. Returns false if the row is missing.
    fn lock_parent(&mut self, key: &ForeignKey, values: &[Value]) -> Result<bool, Interruption> {
        let binary = |operator, left, right| Expr::Binary(operator, Box::new(left), Box::new(right));
        let spellings = self.spellings(key)?;
        let columns = self.parent_columns(key).into_iter().zip(values).zip(&spellings);
        let equal = columns.map(|((column, value), spelling)| {
            let spelled = |side| match spelling {
                Some(function) => function.call(vec![side]),
                None => side,
            };
            let (stored, wanted) = (Expr::Column { depth: 0, column }, Expr::Literal(value.clone()));
            binary(Operator::Equal, spelled(stored), spelled(wanted))
        });
        let filter = equal.reduce(|one, other| binary(Operator::And, one, other));
        let query = RowQuery::unordered(key.parent.table, None, filter.as_ref());
        let Some(seen) = self.reader.find(query, 1, self.scope)?.pop() else {
            return Ok(false);
        };
        self.report_reads()?;
        Ok(self
            .lock_matching(key.parent.table, filter.as_ref(), &seen, KEY_SHARE)?
            .is_some())
    }

    /// Applies the action of a foreign key to the rows that refer to `old`. `new` is `None` if the parent was deleted.
    fn follow_parent(
        &mut self,
        child_table: u16,
        (key, action): (&ForeignKey, ReferentialAction),
        old: &[Value],
        new: Option<Vec<Value>>,
    ) -> Result<(), Interruption> {
        let new = match action {
            ReferentialAction::NoAction if self.lock_parent(key, old)? => return Ok(()),
            ReferentialAction::NoAction | ReferentialAction::Restrict => {
                return self.refuse_children(child_table, key, old);
            }
            ReferentialAction::Cascade => new,
            ReferentialAction::SetNull => Some(vec![Value::Null; old.len()]),
        };
        let set: Option<Vec<(u16, Expr)>> = new.map(|new| {
            key.columns
                .iter()
                .copied()
                .zip(new.into_iter().map(Expr::Literal))
                .collect()
        });
        let purpose = set
            .as_ref()
            .map_or(LockPurpose::Delete, |set| self.purpose(child_table, set, None));
        for identity in self.children(child_table, key, old)? {
            let Some(child) = self.lock_child(child_table, key, identity, old, purpose)? else {
                continue;
            };
            if !self.database.sees_newest(self.session, child_table, identity) {
                return Err(serialization_failure("update").into());
            }
            let after = set
                .as_ref()
                .map(|set| self.updated(child_table, set, &child))
                .transpose()?;
            self.change(child_table, identity, Some(&child), after)?;
            self.progress.cascaded = set.is_some().then_some(UncheckedRow {
                table: child_table,
                identity,
                before: Some(child),
            });
            self.claim_cascaded()?;
        }
        Ok(())
    }

    fn claim_cascaded(&mut self) -> Result<(), Interruption> {
        if let Some(row) = self.progress.cascaded.clone() {
            self.claim_keys(row.table, row.identity, row.before.as_ref())?;
            self.progress.cascaded = None;
        }
        Ok(())
    }

    fn refuse_children(&mut self, child_table: u16, key: &ForeignKey, old: &[Value]) -> Result<(), Interruption> {
        for identity in self.children(child_table, key, old)? {
            if self.lock_child(child_table, key, identity, old, KEY_SHARE)?.is_some() {
                let (parent, child) = (self.table_schema(key.parent.table)?, self.table_schema(child_table)?);
                let detail = format!(
                    "update or delete on table \"{}\" violates foreign key constraint \"{}\" on table \"{}\"",
                    parent.name, key.name, child.name
                );
                return Err(Failure::new(ErrorClass::Error, detail).into());
            }
        }
        Ok(())
    }

    /// The newest rows that refer to a key, also those that the transaction's snapshot does not show.
    fn children(&self, child_table: u16, key: &ForeignKey, old: &[Value]) -> Result<Vec<u64>, Failure> {
        let mut found = Vec::new();
        let (table, spellings) = (self.database.table(child_table), self.spellings(key)?);
        for (identity, row) in table.into_iter().flat_map(|table| table.rows(Some(self.session))) {
            self.reader.meter.read_row()?;
            if refers_to(row, key, old, &spellings)? {
                found.push(identity);
            }
        }
        Ok(found)
    }

    /// Locks a row, and returns it if it still refers to the key.
    fn lock_child(
        &mut self,
        child_table: u16,
        key: &ForeignKey,
        identity: u64,
        old: &[Value],
        purpose: LockPurpose,
    ) -> Result<Option<Row>, Interruption> {
        Ok(match self.lock_row(child_table, identity, purpose)? {
            LockedRow::Locked(row) if refers_to(&row, key, old, &self.spellings(key)?)? => Some(row),
            _ => None,
        })
    }
}

fn refers_to(child: &Row, key: &ForeignKey, parent: &[Value], spellings: &[Option<Function>]) -> Result<bool, Failure> {
    let (mut own, mut parent) = (values(child, &key.columns), parent.to_vec());
    spell_alike(&mut own, spellings)?;
    spell_alike(&mut parent, spellings)?;
    Ok(own == parent)
}

fn values(row: &Row, columns: &[u16]) -> Vec<Value> {
    let value = |column: &u16| row.values().get(usize::from(*column)).cloned();
    columns.iter().filter_map(value).collect()
}
