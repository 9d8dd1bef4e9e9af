//! Locks that expressions take while they are evaluated: advisory locks, and `for update` in a sub-select that depends on the outer row.
//!
//! An evaluation cannot change the database. It notes its locks here, and the statement takes them when the evaluation ends. If one
//! must wait, the evaluation fails, the statement waits, and the evaluation is repeated afterwards.

use super::{LockAttempt, LockConflict, RowQuery, SnapshotReader};
use crate::base::value::{Row, Value};
use crate::engine::database::lock_target::{LockQueue, LockTarget};
use crate::engine::database::snapshot::serialization_failure;
use crate::engine::database::table::StoredTable;
use crate::engine::database::{Database, SessionId};
use crate::model::expression::{AdvisoryLock, ErrorClass, Failure, Scope};
use crate::model::sql::{LockStrength, Select};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

pub(in crate::engine::database) struct ExpressionLocks {
    session: SessionId,
    /// The newest tables. The last one has the advisory locks.
    tables: Vec<Rc<StoredTable>>,
    /// Locks until the end of the transaction: table and row.
    taken: RefCell<Vec<(u16, u64, LockStrength)>>,
    /// Free advisory locks that another session gets next.
    promised: Vec<(u64, SessionId)>,
    /// The transaction has a snapshot, so that it fails at a row that was changed since.
    first_updater_wins: bool,
    /// Advisory locks of the session, once for each time they were taken.
    held: RefCell<Vec<u64>>,
    /// The lock to wait for, and its holder.
    waits: Cell<Option<(LockTarget, SessionId)>>,
    uuids: Cell<u64>,
    id_series: u16,
    /// The id that the transaction has, or gets when it is asked for.
    pub(super) transaction_id: Option<u64>,
    takes_transaction_id: Cell<bool>,
}

impl ExpressionLocks {
    pub(in crate::engine::database) fn new(database: &Database, session: SessionId) -> ExpressionLocks {
        ExpressionLocks {
            session,
            tables: database.tables.clone(),
            taken: RefCell::default(),
            promised: database.promised_advisory_locks(),
            first_updater_wins: database.has_snapshot(session),
            held: RefCell::new(
                database
                    .session(session)
                    .map_or_else(Vec::new, |found| found.advisory.clone()),
            ),
            waits: Cell::new(None),
            uuids: Cell::new(database.uuids),
            id_series: database.id_series,
            transaction_id: database.transaction_id(session),
            takes_transaction_id: Cell::new(false),
        }
    }

    /// Takes the locks. Returns the lock to wait for.
    pub(in crate::engine::database) fn apply(self, database: &mut Database) -> Option<(LockTarget, SessionId)> {
        if self.takes_transaction_id.get() {
            database.assign_id(self.session);
        }
        for (table, identity, strength) in self.taken.into_inner() {
            database.lock(self.session, table, identity, strength);
        }
        // Rows from before a wait keep their uuids.
        database.uuids = self.uuids.get();
        let waits = self.waits.take();
        // A repeated evaluation takes the locks of the session again.
        if waits.is_none() {
            database.set_advisory_locks(self.session, self.held.into_inner());
        }
        waits
    }

    pub(super) fn uuid(&self) -> Value {
        self.uuids.set(self.uuids.get() + 1);
        Value::text(format!(
            "00000000-0000-4000-8{:03x}-{:012x}",
            self.id_series,
            self.uuids.get()
        ))
    }

    pub(super) fn take_transaction_id(&self) -> Value {
        self.takes_transaction_id.set(true);
        self.transaction_id
            .map_or(Value::Null, |id| Value::Int(id.cast_signed()))
    }

    /// Fails the evaluation, which is repeated after the wait.
    fn wait(&self, target: LockTarget, holder: SessionId) -> Failure {
        self.waits.set(Some((target, holder)));
        Failure::new(ErrorClass::Error, "the statement waits for a lock")
    }

    pub(super) fn advisory(&self, key: i64, lock: Option<AdvisoryLock>) -> Result<Value, Failure> {
        let (table, key) = (advisory_table(&self.tables), key.cast_unsigned());
        let mut held = self.held.borrow_mut();
        let Some(lock) = lock else {
            let position = held.iter().position(|other| *other == key);
            position.map(|position| held.remove(position));
            return Ok(Value::Bool(position.is_some()));
        };
        let strength = LockStrength::Update;
        let found = self.tables.get(usize::from(table));
        let holder = found.and_then(|found| found.lock_holder(self.session, key, strength));
        let next = self.promised.iter().find(|(promised, _)| *promised == key);
        match holder.or(next.map(|(_, session)| *session)) {
            Some(_) if lock.tries => return Ok(Value::Bool(false)),
            Some(holder) => {
                let target = LockTarget::Row {
                    table,
                    identity: key,
                    strength,
                    queue: LockQueue::Advisory(key),
                };
                return Err(self.wait(target, holder));
            }
            None if lock.session => held.push(key),
            None => self.taken.borrow_mut().push((table, key, strength)),
        }
        Ok(if lock.tries { Value::Bool(true) } else { Value::text("") })
    }
}

/// Number of the table behind those of the schema, whose row locks are the advisory locks.
pub(in crate::engine::database) fn advisory_table(tables: &[Rc<StoredTable>]) -> u16 {
    u16::try_from(tables.len().saturating_sub(1)).unwrap_or(u16::MAX)
}

impl SnapshotReader<'_> {
    /// The rows of a locking sub-select for one outer row, at most `wanted`.
    pub(super) fn select_with_locks(
        &self,
        select: &Select,
        wanted: usize,
        outer: &dyn Scope,
    ) -> Result<Vec<Row>, Failure> {
        let (Some(locks), Some(lock), None) = (self.locks, select.lock, &select.join) else {
            return self.select(select, outer);
        };
        let Some(table) = locks.tables.get(usize::from(select.table)) else {
            return Ok(Vec::new());
        };
        let limit = self.limit(select, outer)?.min(wanted);
        let mut result = Vec::new();
        for (identity, seen) in self.find(RowQuery::of(select), usize::MAX, outer)? {
            if result.len() >= limit {
                break;
            }
            let attempt = LockAttempt {
                reader: self,
                session: locks.session,
                table: select.table,
                newest: table,
                identity,
                seen: &seen,
            };
            let newest = attempt.version(lock.strength);
            if locks.first_updater_wins && !newest.is_some_and(|newest| newest.is_same(&seen)) {
                return Err(serialization_failure("update"));
            }
            match attempt.conflict(lock.strength, lock.wait) {
                Some(LockConflict::Skip) => continue,
                Some(LockConflict::Refuse) => {
                    return Err(Failure::new(ErrorClass::Refused, "could not obtain lock on row"));
                }
                Some(LockConflict::Wait(target, holder)) => return Err(locks.wait(target, holder)),
                None => locks.taken.borrow_mut().push((select.table, identity, lock.strength)),
            }
            let Some(row) = newest else { continue };
            if *row == seen || self.matches(select.filter.as_ref(), row, outer)? {
                result.push(self.project(&select.items, row, outer)?);
            }
        }
        Ok(result)
    }
}
