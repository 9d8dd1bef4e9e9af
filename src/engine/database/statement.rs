//! Execution of `select`, `insert`, `update` and `delete`, which can stop at a lock wait and be resumed.
//!
//! A statement finds its rows in its snapshot, then takes them one by one: lock, read the newest version, change.
//! Its progress is data ([`Execution`]). Locking sub-selects (`… for update skip locked` inside an `update`) run before it.

mod change;
mod foreign_keys;
mod insert;
mod keys;
mod row_lock;
mod select;
mod store;

use super::lock_target::LockTarget;
use super::meter::{KEY_STEPS, Meter, WRITE_STEPS};
use super::read::conditions::depends_on_outer_row;
use super::read::{ExpressionLocks, FinishedStep, LockingSubselect, ReadRecorder, SnapshotReader, StatementScope};
use super::serializable::RowWrite;
use super::table::StoredTable;
use super::transaction::Undo;
use super::{Database, SessionId};
use crate::base::value::{Millis, Row, Value};
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::sql::{DatabaseSchema, Extent, Items, Select, Statement, TableSchema};
use foreign_keys::UncheckedRow;
use row_lock::{LockPurpose, LockedRow};
use std::collections::{BTreeSet, VecDeque};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A statement and its progress.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Execution {
    /// The snapshot of the statement.
    pub(super) snapshot: Vec<Rc<StoredTable>>,
    /// `pg_current_snapshot()`.
    pub(super) snapshot_text: Value,
    /// Length of the transaction's undo log before the statement.
    pub(super) undo_mark: usize,
    /// The finished locking sub-selects.
    locked: Vec<LockingSubselect>,
    /// The finished steps of a `with`, and the result of its main step.
    steps: Vec<FinishedStep>,
    main: Value,
    progress: StatementProgress,
    /// The result, while foreign keys are checked.
    result: Option<Value>,
    /// Changed rows whose foreign keys are not yet checked.
    unchecked: VecDeque<UncheckedRow>,
    /// It only checks the deferred foreign keys of a transaction, which ends with it.
    pub(super) is_of_commit: bool,
    /// Work since the last resume.
    pub(super) meter: Meter,
}

/// Leaves out `meter`, which only counts work, and `is_of_commit`, which follows from the statement.
impl Hash for Execution {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Execution {
            snapshot,
            snapshot_text,
            undo_mark,
            locked,
            steps,
            main,
            progress,
            result,
            unchecked,
            is_of_commit: _,
            meter: _,
        } = self;
        (
            snapshot,
            snapshot_text,
            undo_mark,
            locked,
            steps,
            main,
            progress,
            result,
            unchecked,
        )
            .hash(state);
    }
}

/// Progress of the statement, or of its current locking sub-select.
#[derive(Clone, Debug, Default, PartialEq, Hash)]
struct StatementProgress {
    /// The rows to lock, as the snapshot shows them.
    rows: Vec<(u64, Row)>,
    /// Limit of the last look-up; if `rows` has fewer, there are no more.
    wanted: usize,
    /// Number of finished rows; for an insert, of rows of `values`.
    position: usize,
    /// Number of changed rows.
    count: i64,
    result: Vec<Row>,
    /// The row of an insert that waits for a conflicting transaction before it is stored.
    prepared: Option<Row>,
    /// A row that is stored but not yet in all unique indexes, and its version before.
    stored: Option<(u64, Option<Row>)>,
    /// The rows that `on conflict do update` has inserted or changed.
    touched: BTreeSet<u64>,
    /// A row that a foreign key has changed, and that is not yet in all unique indexes.
    cascaded: Option<UncheckedRow>,
}

/// Reason why a statement stops.
#[derive(Clone, Debug)]
pub(super) enum Interruption {
    Fails(Failure),
    /// The statement waits for a target that this session blocks.
    Waits(LockTarget, SessionId),
}

impl From<Failure> for Interruption {
    fn from(failure: Failure) -> Interruption {
        Interruption::Fails(failure)
    }
}

/// Runs a statement until it ends or has to wait.
struct Executor<'a> {
    database: &'a mut Database,
    schema: &'a DatabaseSchema,
    session: SessionId,
    reader: SnapshotReader<'a>,
    /// The reads of a serializable transaction that are not yet reported.
    reads: Option<&'a ReadRecorder>,
    scope: &'a StatementScope<'a>,
    progress: &'a mut StatementProgress,
    unchecked: &'a mut VecDeque<UncheckedRow>,
}

impl Default for Execution {
    fn default() -> Execution {
        Execution::new(Vec::new())
    }
}

impl Execution {
    pub(super) fn new(snapshot: Vec<Rc<StoredTable>>) -> Execution {
        Execution {
            snapshot,
            snapshot_text: Value::Null,
            undo_mark: 0,
            locked: Vec::new(),
            steps: Vec::new(),
            main: Value::Null,
            progress: StatementProgress::default(),
            result: None,
            unchecked: VecDeque::new(),
            is_of_commit: false,
            meter: Meter::default(),
        }
    }

    /// The check of the deferred foreign keys that must precede a commit, if there is one.
    pub(super) fn of_commit(database: &Database, schema: &DatabaseSchema, session: SessionId) -> Option<Execution> {
        let transaction = database.session(session)?.transaction.as_ref()?;
        if transaction.aborted || !schema.foreign_keys().any(|(_, key)| key.is_deferred) {
            return None;
        }
        let mut unchecked = VecDeque::new();
        for undo in transaction.undo_log() {
            // The first change of a row has no pending version before it.
            if let &Undo::Change {
                table,
                identity,
                before: None,
                ..
            } = undo
            {
                let before = database.table(table)?.heap.get(&identity).cloned();
                unchecked.push_back(UncheckedRow {
                    table,
                    identity,
                    before,
                });
            }
        }
        Some(Execution {
            unchecked,
            is_of_commit: true,
            ..Execution::default()
        })
    }

    /// Runs until the statement ends, fails or has to wait.
    pub(super) fn run(
        &mut self,
        database: &mut Database,
        schema: &DatabaseSchema,
        session: SessionId,
        statement: &Statement,
        parameters: &[Value],
        clock: Millis,
    ) -> Result<Value, Interruption> {
        // The statement is searched for locking sub-selects, whether they are evaluated or not.
        let mut extent = Extent::after(0);
        extent.add_statement(statement, 0);
        self.meter.spend(extent.parts * 4)?;
        let now = database
            .transaction_mut(session)
            .asserted()
            .map_or(0, |transaction| transaction.started);
        let scope = StatementScope {
            parameters,
            now,
            clock,
            snapshot: self.snapshot_text.clone(),
        };
        if self.result.is_none() {
            self.result = Some(self.run_steps(database, schema, session, statement, &scope)?);
        }
        let at_commit = self.is_of_commit;
        while let Some(changed) = self.unchecked.front().cloned() {
            // As in PostgreSQL each check is a query of its own, which sees the changes of the statement.
            self.snapshot = database.snapshot(session);
            self.execute(database, schema, session, &scope, |executor| {
                executor.check_foreign_keys(&changed, at_commit)
            })?;
            self.unchecked.pop_front();
        }
        Ok(self.result.take().unwrap_or(Value::Null))
    }

    /// Runs the steps of a `with`, or the statement itself.
    fn run_steps(
        &mut self,
        database: &mut Database,
        schema: &DatabaseSchema,
        session: SessionId,
        statement: &Statement,
        scope: &StatementScope,
    ) -> Result<Value, Interruption> {
        let Statement::With(with) = statement else {
            return self.run_step(database, schema, session, statement, scope);
        };
        for (number, step) in with.steps.iter().enumerate().skip(self.steps.len()) {
            let value = self.run_step(database, schema, session, step, scope)?;
            let row = |item: &Value| match item {
                Value::Row(row) => Some(row.clone()),
                _ => None,
            };
            let rows = match &value {
                Value::List(rows) => rows.iter().filter_map(row).collect(),
                _ => Vec::new(),
            };
            self.steps.push((Rc::clone(step), rows));
            self.progress = StatementProgress::default();
            if number == with.main {
                self.main = value;
            }
        }
        Ok(self.main.clone())
    }

    /// Runs the locking sub-selects of a statement, then itself.
    fn run_step(
        &mut self,
        database: &mut Database,
        schema: &DatabaseSchema,
        session: SessionId,
        statement: &Statement,
        scope: &StatementScope,
    ) -> Result<Value, Interruption> {
        for select in locking_sub_selects(statement) {
            if self.locked.iter().any(|(done, _)| Rc::ptr_eq(done, &select)) {
                continue;
            }
            let rows = self.execute(database, schema, session, scope, |executor| {
                executor.select_and_lock(&select)
            })?;
            self.locked.push((select, rows));
            self.progress = StatementProgress::default();
        }
        self.execute(database, schema, session, scope, |executor| match statement {
            Statement::Select(select) if select.lock.is_some() => Ok(list(executor.select_and_lock(select)?)),
            Statement::Select(select) => Ok(list(executor.reader.select(select, executor.scope)?)),
            Statement::Insert(insert) => executor.insert(insert),
            Statement::Update(update) => executor.update(update),
            Statement::Delete(delete) => executor.delete(delete),
            // `run` and `Database::execute` handle these.
            Statement::With(_)
            | Statement::Begin(_)
            | Statement::Commit
            | Statement::Rollback
            | Statement::Savepoint(_)
            | Statement::RollbackTo(_)
            | Statement::PrepareTransaction(_)
            | Statement::CommitPrepared(_)
            | Statement::RollbackPrepared(_) => Ok(Value::Null),
        })
    }

    /// Runs one part, and takes the locks of its expressions.
    fn execute<T>(
        &mut self,
        database: &mut Database,
        schema: &DatabaseSchema,
        session: SessionId,
        scope: &StatementScope,
        run: impl FnOnce(&mut Executor) -> Result<T, Interruption>,
    ) -> Result<T, Interruption> {
        let number = database.serializable_number(session);
        let recorder = number.map(|number| ReadRecorder::new(database.serializable.concurrent_writes(number)));
        let reads = recorder.as_ref();
        let locks = ExpressionLocks::new(database, session);
        let reader = SnapshotReader::new(&self.snapshot, Some(session), &self.locked, &self.meter);
        let mut executor = Executor {
            database,
            schema,
            session,
            reader: reader.recording(reads).in_statement(&self.steps, &locks),
            reads,
            scope,
            progress: &mut self.progress,
            unchecked: &mut self.unchecked,
        };
        let mut outcome = run(&mut executor);
        if outcome.is_ok() {
            outcome = match executor.report_reads() {
                Ok(()) => outcome,
                Err(failure) => Err(failure.into()),
            };
        }
        match locks.apply(database) {
            Some((target, holder)) => Err(Interruption::Waits(target, holder)),
            None => outcome,
        }
    }
}

impl Executor<'_> {
    fn table_schema(&self, table: u16) -> Result<&TableSchema, Failure> {
        let found = self.schema.tables.get(usize::from(table));
        found.ok_or_else(|| Failure::new(ErrorClass::Error, format!("there is no table number {table}")))
    }

    /// Reports the reads so far to the serializable transactions. Must run before the next write or lock.
    fn report_reads(&mut self) -> Result<(), Failure> {
        self.report_reads_up_to(usize::MAX)
    }

    /// The same, but only up to the row at this position of a sorted scan.
    fn report_reads_up_to(&mut self, position: usize) -> Result<(), Failure> {
        while let Some(read) = self.reads.and_then(|reads| reads.next_up_to(position)) {
            self.database.record_read(self.session, read)?;
        }
        Ok(())
    }

    fn change(&mut self, table: u16, identity: u64, before: Option<&Row>, after: Option<Row>) -> Result<(), Failure> {
        let schema = self.table_schema(table)?;
        let (keys, columns) = (schema.uniques.len() as u64, schema.columns.len() as u64);
        self.reader.meter.spend(WRITE_STEPS + KEY_STEPS * keys + 16 * columns)?;
        self.report_reads()?;
        let write = RowWrite {
            table,
            identity,
            before: before.cloned(),
            after: after.clone(),
        };
        self.database.record_write(self.session, write)?;
        self.database.change(self.session, table, identity, after);
        if self
            .schema
            .foreign_keys()
            .any(|(child, key)| child == table || key.parent.table == table)
        {
            let before = before.cloned();
            self.unchecked.push_back(UncheckedRow {
                table,
                identity,
                before,
            });
        }
        Ok(())
    }

    /// Counts a changed row and adds it to the result of `returning`.
    fn count_row(&mut self, returning: Option<&Items>, row: &Row) -> Result<(), Failure> {
        if let Some(items) = returning {
            let projected = self.reader.project(items, row, self.scope)?;
            self.progress.result.push(projected);
        }
        self.progress.count += 1;
        Ok(())
    }

    /// The result of a statement that changes rows.
    fn result(&mut self, returning: Option<&Items>) -> Value {
        match returning {
            Some(_) => list(std::mem::take(&mut self.progress.result)),
            None => Value::Int(self.progress.count),
        }
    }
}

fn list(rows: Vec<Row>) -> Value {
    Value::List(Rc::new(rows.into_iter().map(Value::Row).collect()))
}

/// The sub-selects that lock rows and do not depend on the outer row, inner ones first.
fn locking_sub_selects(statement: &Statement) -> Vec<Rc<Select>> {
    let mut found = Vec::new();
    collect_locking(&statement.selects(), &mut found);
    found
}

fn collect_locking(selects: &[&Rc<Select>], found: &mut Vec<Rc<Select>>) {
    for select in selects {
        collect_locking(&select.selects(), found);
        if select.lock.is_some() && !depends_on_outer_row(select) {
            found.push(Rc::clone(select));
        }
    }
}
