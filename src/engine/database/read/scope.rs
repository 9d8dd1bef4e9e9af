//! Scopes of the expressions of a statement.

use super::conditions::depends_on_outer_row;
use super::{ExpressionLocks, SnapshotReader, join};
use crate::base::value::{Millis, Row, Value};
use crate::model::expression::{AdvisoryLock, Failure, Scope, Slot};
use crate::model::sql::Select;

/// One row and its outer scope.
pub(in crate::engine::database) struct ReadScope<'a> {
    pub(super) reader: &'a SnapshotReader<'a>,
    pub(super) row: Option<&'a Row>,
    pub(super) outer: &'a dyn Scope,
}

impl Scope for ReadScope<'_> {
    fn spend(&self, steps: u64) -> Result<(), Failure> {
        self.reader.meter.spend(steps)
    }
    fn column(&self, depth: u8, column: u16) -> Value {
        match depth.checked_sub(1) {
            Some(depth) => self.outer.column(depth, column),
            None => self
                .row
                .and_then(|row| row.values().get(usize::from(column)).cloned())
                .unwrap_or(Value::Null),
        }
    }
    fn local(&self, slot: Slot) -> Value {
        self.outer.local(slot)
    }
    fn memory(&self, slot: Slot) -> Value {
        self.outer.memory(slot)
    }
    fn parameter(&self, slot: Slot) -> Value {
        self.outer.parameter(slot)
    }
    fn me(&self) -> Value {
        self.outer.me()
    }
    fn now(&self) -> Millis {
        self.reader.meter.clock_reads.update(|reads| reads + 1);
        self.outer.now()
    }
    fn explain_clock(&self, holds_for: Option<Millis>) {
        let meter = self.reader.meter;
        meter.clock_reads.update(|reads| reads - 1);
        meter
            .holds_for
            .set(meter.holds_for.get().into_iter().chain(holds_for).min());
        self.outer.explain_clock(holds_for);
    }
    fn fresh(&self, prefix: &str) -> i64 {
        self.outer.fresh(prefix)
    }
    fn select(&self, select: &Select) -> Result<Vec<Row>, Failure> {
        self.reader.sub_select(select, self)
    }
    fn exists(&self, select: &Select) -> Result<bool, Failure> {
        match select.lock.is_some() && depends_on_outer_row(select) && self.reader.locks.is_some() {
            // As in PostgreSQL only the first row is locked.
            true => Ok(!self.reader.select_with_locks(select, 1, self)?.is_empty()),
            false => Ok(!self.select(select)?.is_empty()),
        }
    }
    fn clock(&self) -> Millis {
        self.reader.meter.clock_reads.update(|reads| reads + 1);
        self.outer.clock()
    }
    fn uuid(&self) -> Value {
        self.reader.meter.is_volatile.set(true);
        self.reader.locks.map_or(Value::Null, ExpressionLocks::uuid)
    }
    fn transaction_id(&self) -> Value {
        self.reader.meter.is_volatile.set(true);
        self.reader
            .locks
            .map_or(Value::Null, ExpressionLocks::take_transaction_id)
    }
    fn snapshot(&self) -> Value {
        self.outer.snapshot()
    }
    fn row_xmin(&self, table: u16, ctid: &Value) -> Value {
        let table = self.reader.tables.get(usize::from(table));
        let Some((table, identity)) = table.zip(join::identity_of(ctid)) else {
            return Value::Null;
        };
        let is_own = table
            .pending
            .get(&identity)
            .is_some_and(|own| Some(own.session) == self.reader.session);
        let writer = match is_own {
            true => self.reader.locks.and_then(|locks| locks.transaction_id),
            false => table.writers.get(&identity).copied(),
        };
        writer.map_or(Value::Null, |id| Value::Int(id.cast_signed()))
    }
    fn advisory(&self, key: i64, lock: Option<AdvisoryLock>) -> Result<Value, Failure> {
        match self.reader.locks {
            Some(locks) => locks.advisory(key, lock),
            None => Ok(Value::Null),
        }
    }
}

/// The outer scope of a statement: its parameters, and the start of its transaction as `now()`.
pub(in crate::engine::database) struct StatementScope<'a> {
    pub parameters: &'a [Value],
    pub now: Millis,
    /// The current instant.
    pub clock: Millis,
    /// `pg_current_snapshot()`.
    pub snapshot: Value,
}

impl Scope for StatementScope<'_> {
    fn parameter(&self, slot: Slot) -> Value {
        self.parameters.get(usize::from(slot)).cloned().unwrap_or(Value::Null)
    }
    fn now(&self) -> Millis {
        self.now
    }
    fn clock(&self) -> Millis {
        self.clock
    }
    fn snapshot(&self) -> Value {
        self.snapshot.clone()
    }
}
