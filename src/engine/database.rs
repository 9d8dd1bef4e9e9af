//! A transactional database in memory, with the behaviour of PostgreSQL 15.
//!
//! | behaviour | module | tests |
//! |---|---|---|
//! | read committed: a snapshot for each statement; a lock wait re-reads only the locked row | `statement` | `read_committed` |
//! | row lock, `skip locked`, `nowait`, deadlock; there is no lock timeout | `locks` | `locks` |
//! | unique violation, `on conflict do nothing` | `index`, `unique_keys` | `unique_violations` |
//! | savepoint, aborted transaction | `transaction` | `savepoints` |
//! | advisory lock | `advisory` | `advisory` |
//! | transaction id, `pg_current_snapshot()`, `xmin` | `transaction_ids` | `transaction_ids` |
//! | repeatable read: one snapshot; no phantom, no lost update | `snapshot` | `repeatable_read` |
//! | serializable: write skew ends in a serialization failure | `serializable` | `serializable` |
//! | two-phase commit, prepared transaction | `prepared` | `prepared` |
//!
//! The database is a value: a clone shares all rows and costs a few reference counts at any size. The caller executes one
//! statement of one session at a time, and resumes the sessions that were reported as woken.
//! Must not depend on services, brokers or faults; time is only the stamps that the caller gives.

mod advisory;
mod asked_rows;
mod fingerprint;
mod found_rows;
mod index;
mod invariants;
mod lock_target;
mod locks;
mod meter;
mod mysql;
mod prepared;
mod read;
mod renumber;
mod serializable;
mod snapshot;
mod statement;
mod table;
mod transaction;
mod transaction_ids;
mod unique_keys;
mod unmet_conditions;

pub use unmet_conditions::UnmetCondition;

use crate::base::fact::{Fact, INITIAL, Log, Stamp};
use crate::base::limits;
use crate::base::tree::Tree;
use crate::base::value::{Millis, Name, Row, Value};
use crate::model::expression::{ErrorClass, Failure, Scope};
use crate::model::sql::{DatabaseSchema, Select, Statement, TableSchema};
use locks::Wait;
use meter::{Meter, STEPS_PER_WORK};
use prepared::identifier;
use read::SnapshotReader;
use serializable::Serializable;
use statement::{Execution, Interruption};
use std::rc::Rc;
use table::StoredTable;
use transaction::Transaction;

/// A client connection. The caller chooses the numbers; an unknown number is a new, idle session.
pub type SessionId = u32;

/// The session that loads the initial rows.
const LOADER: SessionId = SessionId::MAX;

/// A database: its committed state and its open sessions.
#[derive(Clone, Debug, PartialEq)]
pub struct Database {
    /// The tables of the schema, and one whose row locks are the advisory locks.
    tables: Vec<Rc<StoredTable>>,
    sessions: Tree<SessionId, Rc<DatabaseSession>>,
    /// The session that holds each prepared transaction.
    prepared: Tree<Name, SessionId>,
    serializable: Serializable,
    /// Number of the last commit that changed rows.
    commits: u32,
    /// Number of the last wait.
    waits: u64,
    /// Work of all statements.
    visited: u64,
    /// Statements whose result depended on more than the rows.
    volatile_reads: u64,
    /// The first time at which a comparison with the clock gets another result.
    clock_matters_at: Option<Millis>,
    /// A statement was ended at the limit of steps.
    has_exceeded_steps: bool,
    /// Number of the last `gen_random_uuid()`.
    uuids: u64,
    /// Tells its uuids from those of other databases.
    id_series: u16,
    /// `None`: transactions have no ids.
    last_transaction_id: Option<u64>,
}

#[derive(Clone, Debug, Default, PartialEq, Hash)]
struct DatabaseSession {
    transaction: Option<Transaction>,
    waiting: Option<Wait>,
    /// Advisory locks that it holds beyond its transactions, once for each time they were taken.
    advisory: Vec<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Effects {
    pub handled: Handled,
    /// Other sessions whose lock wait may be over, oldest wait first. They wait until they are resumed.
    pub woken: Vec<SessionId>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Handled {
    /// The rows of `select` and `returning`, the row count of other changes, null for all other statements.
    Done(Result<Value, Failure>),
    /// The statement waits for the transaction of another session. Continue it with [`Database::resume`].
    Waits,
}

/// A row that an open transaction has changed.
#[derive(Clone, Debug, PartialEq)]
pub struct PendingRow {
    pub identity: u64,
    pub session: SessionId,
    pub before: Option<Row>,
    pub after: Option<Row>,
}

impl Database {
    /// Creates the tables and inserts the initial rows, stamped [`INITIAL`]. Fails if an initial insert fails.
    pub fn new(schema: &DatabaseSchema) -> Result<Database, Failure> {
        let advisory = TableSchema {
            name: Name::from("advisory locks"),
            names: Rc::new([]),
            columns: Vec::new(),
            uniques: Vec::new(),
            checks: Vec::new(),
            foreign_keys: Vec::new(),
            is_unlogged: false,
        };
        let tables = schema.tables.iter().chain([&advisory]);
        let mut database = Database {
            tables: tables.map(|table| Rc::new(StoredTable::new(table))).collect(),
            sessions: Tree::new(),
            prepared: Tree::new(),
            serializable: Serializable::new(),
            commits: 0,
            waits: 0,
            visited: 0,
            volatile_reads: 0,
            clock_matters_at: None,
            has_exceeded_steps: false,
            uuids: 0,
            id_series: schema.id_series,
            last_transaction_id: schema.has_transaction_ids.then_some(0),
        };
        for insert in &schema.initial {
            let statement = Statement::Insert(insert.clone());
            // There is no other transaction, so an initial insert never waits.
            if let Handled::Done(Err(failure)) = database.execute(schema, LOADER, &statement, &[], INITIAL).handled {
                return Err(failure);
            }
            if database.visited > limits::STATEMENT_STEPS / STEPS_PER_WORK {
                return Err(Failure::too_many_steps());
            }
        }
        database.close(LOADER);
        Ok(database)
    }

    /// Executes one statement of a session that does not wait. Outside `begin` the statement commits by itself.
    ///
    /// As in PostgreSQL these are no errors: a second `begin`, `commit` or `rollback` outside a transaction (they do nothing), and
    /// `commit` of an aborted transaction (it rolls back).
    pub fn execute(
        &mut self,
        schema: &DatabaseSchema,
        session: SessionId,
        statement: &Statement,
        parameters: &[Value],
        stamp: Stamp,
    ) -> Effects {
        if self.is_aborted(session) && !ends_transaction(statement) {
            return Effects::failed(Failure::new(
                ErrorClass::Aborted,
                "current transaction is aborted, commands ignored until end of transaction block",
            ));
        }
        match statement {
            Statement::Begin(level) => {
                let set = match self.in_transaction(session) {
                    true => self.set_isolation(session, *level),
                    false => {
                        self.session_mut(session).transaction = Some(Transaction::explicit(*level, stamp.at));
                        Ok(())
                    }
                };
                self.finish(session, set.map(|()| Value::Null), stamp)
            }
            Statement::Commit | Statement::PrepareTransaction(_) => match Execution::of_commit(self, schema, session) {
                Some(check) => self.run(schema, session, statement, parameters, stamp, check, None),
                None => self.commit_or_prepare(session, statement, parameters, stamp),
            },
            Statement::Rollback => Effects::done(Ok(Value::Null), self.rollback(session)),
            Statement::Savepoint(name) => {
                let set = self.savepoint(session, name);
                self.finish(session, set.map(|()| Value::Null), stamp)
            }
            Statement::RollbackTo(name) => match self.rollback_to(session, name) {
                Ok(woken) => Effects::done(Ok(Value::Null), woken),
                Err(failure) => self.finish(session, Err(failure), stamp),
            },
            Statement::CommitPrepared(id) | Statement::RollbackPrepared(id) => {
                let commits = matches!(statement, Statement::CommitPrepared(_));
                match self.end_prepared(session, identifier(id, parameters, stamp), commits, stamp) {
                    Ok(woken) => Effects::done(Ok(Value::Null), woken),
                    Err(failure) => self.finish(session, Err(failure), stamp),
                }
            }
            Statement::Select(_)
            | Statement::Insert(_)
            | Statement::Update(_)
            | Statement::Delete(_)
            | Statement::With(_) => {
                let transaction = &mut self.session_mut(session).transaction;
                let undo_mark = transaction
                    .get_or_insert_with(|| Transaction::implicit(stamp.at))
                    .undo_length();
                self.choose_read_view(schema, session, statement);
                let mut execution = Execution::new(self.snapshot(session));
                execution.undo_mark = undo_mark;
                execution.snapshot_text = self.snapshot_text(session);
                self.run(schema, session, statement, parameters, stamp, execution, None)
            }
        }
    }

    /// Continues the statement of a waiting session. Pass the same statement and parameters as to `execute`.
    pub fn resume(
        &mut self,
        schema: &DatabaseSchema,
        session: SessionId,
        statement: &Statement,
        parameters: &[Value],
        stamp: Stamp,
    ) -> Effects {
        match self.session_mut(session).waiting.take() {
            Some(mut wait) => {
                let execution = std::mem::take(&mut wait.execution);
                self.run(schema, session, statement, parameters, stamp, execution, Some(wait))
            }
            None => self.execute(schema, session, statement, parameters, stamp),
        }
    }

    /// Closes the connection and rolls back its transaction. Returns the woken sessions, oldest wait first.
    ///
    /// As in PostgreSQL a waiting session continues to wait: close it again when its statement has ended.
    pub fn close(&mut self, session: SessionId) -> Vec<SessionId> {
        if self.session(session).is_some_and(|found| found.waiting.is_some()) {
            return Vec::new();
        }
        self.set_advisory_locks(session, Vec::new());
        let woken = self.rollback(session);
        self.sessions.remove(&session);
        woken
    }

    /// Deadlock check of a waiting session; call it once, one second after the wait began (`deadlock_timeout`). If the session is in
    /// a deadlock, its statement fails and its transaction is aborted; otherwise returns `None`.
    pub fn deadlock(&mut self, session: SessionId) -> Option<Effects> {
        if !self.is_deadlocked(session) {
            return None;
        }
        let wait = self.session_mut(session).waiting.take();
        let woken = self.refuse(session, wait.is_some_and(|wait| wait.execution.is_of_commit));
        let failure = Failure::new(ErrorClass::Deadlock, "deadlock detected");
        Some(Effects::done(Err(failure), woken))
    }

    /// Server crash: all sessions end. Committed rows, prepared transactions and sequences survive.
    pub fn down(&mut self) {
        let prepared: Vec<SessionId> = self.prepared.iter().map(|(_, holder)| *holder).collect();
        for table in &mut self.tables {
            Rc::make_mut(table).drop_uncommitted(|session| prepared.contains(&session));
        }
        let (sessions, mut surviving) = (std::mem::replace(&mut self.sessions, Tree::new()), Tree::new());
        for (session, found) in sessions.iter() {
            match found.transaction.as_ref() {
                _ if prepared.contains(session) => drop(surviving.insert(*session, Rc::clone(found))),
                Some(transaction) => transaction
                    .serializable
                    .into_iter()
                    .for_each(|number| self.serializable.forget(number)),
                None => {}
            }
        }
        self.sessions = surviving;
    }

    /// After a crash, PostgreSQL empties each `unlogged` table.
    pub(crate) fn empty_unlogged_tables(&mut self, schema: &DatabaseSchema, stamp: Stamp) {
        for (table, declared) in self.tables.iter_mut().zip(&schema.tables) {
            if declared.is_unlogged {
                self.commits += 1;
                Rc::make_mut(table).empty(stamp, self.commits);
            }
        }
    }

    /// A statement fails before it is executed: the transaction is aborted or, if the statement `ends` it, rolled back. Returns the woken
    /// sessions.
    pub(crate) fn refuse(&mut self, session: SessionId, ends: bool) -> Vec<SessionId> {
        match ends {
            true => self.rollback(session),
            false => self.abort(session),
        }
    }

    pub(crate) fn has_session(&self, session: SessionId) -> bool {
        self.session(session).is_some()
    }

    /// True from `begin` to the end of the transaction, even if it is aborted, and while a single statement waits.
    pub fn in_transaction(&self, session: SessionId) -> bool {
        self.session(session).is_some_and(|found| found.transaction.is_some())
    }

    /// True if an error has aborted the session's transaction: it accepts only its rollback.
    pub fn is_aborted(&self, session: SessionId) -> bool {
        let transaction = self.session(session).and_then(|found| found.transaction.as_ref());
        transaction.is_some_and(|transaction| transaction.aborted)
    }

    /// The committed rows of a table with their identities, in insertion order.
    pub fn rows(&self, table: u16) -> impl Iterator<Item = (u64, &Row)> {
        self.table(table).into_iter().flat_map(|table| table.rows(None))
    }

    /// The uncommitted changes of a table, by identity.
    pub fn pending(&self, table: u16) -> Vec<PendingRow> {
        let Some(table) = self.table(table) else {
            return Vec::new();
        };
        let changes = table.pending.iter().map(|(identity, pending)| PendingRow {
            identity: *identity,
            session: pending.session,
            before: table.heap.get(identity).cloned(),
            after: pending.row.clone(),
        });
        // A row inserted and deleted by the same transaction is not shown.
        changes
            .filter(|row| row.before.is_some() || row.after.is_some())
            .collect()
    }

    /// The commit log of a table: every committed insert, update and delete.
    ///
    /// The changes of a transaction are logged together at its commit, in the order it made them. A row that it inserted and then
    /// updated or deleted has two facts with the same commit number.
    ///
    /// # Panics
    /// If the schema has no such table.
    pub fn facts(&self, table: u16) -> &Log<Fact> {
        // The tables are those of the schema and are never dropped.
        &self.tables[usize::from(table)].facts
    }

    /// The inserted rows that have a generated uuid, also those that were rolled back.
    pub(crate) fn arrivals(&self, table: u16) -> &Log<Row> {
        &self.tables[usize::from(table)].arrivals
    }

    /// Runs a select on the committed rows, without locks. `outer` gives the variables and the time.
    pub fn select(&self, select: &Select, outer: &dyn Scope) -> Result<Vec<Row>, Failure> {
        SnapshotReader::new(&self.tables, None, &[], &Meter::default()).select(select, outer)
    }

    /// True once a statement was ended at [`limits::STATEMENT_STEPS`]. PostgreSQL would have continued it.
    pub(crate) fn has_exceeded_steps(&self) -> bool {
        self.has_exceeded_steps
    }

    pub(crate) fn drawn_uuids(&self) -> u64 {
        self.uuids
    }

    /// Each uuid that it draws is one of these, of version 4 or 7, and its number in hexadecimal digits.
    pub(crate) fn uuid_prefixes(&self) -> [String; 2] {
        [4, 7].map(|version| format!("00000000-0000-{version}000-8{:03x}-", self.id_series))
    }

    /// Work of the statements so far: the rows that they have read, and more for those that compute or write much.
    pub fn visited(&self) -> u64 {
        self.visited
    }

    pub(in crate::engine) fn volatile_reads(&self) -> u64 {
        self.volatile_reads
    }

    pub(in crate::engine) fn clock_matters_at(&self) -> Option<Millis> {
        self.clock_matters_at
    }

    /// Runs or resumes a statement. Commits it if it is outside `begin`.
    #[allow(clippy::too_many_arguments)]
    fn run(
        &mut self,
        schema: &DatabaseSchema,
        session: SessionId,
        statement: &Statement,
        parameters: &[Value],
        stamp: Stamp,
        mut execution: Execution,
        waited: Option<Wait>,
    ) -> Effects {
        let mut outcome = execution.run(self, schema, session, statement, parameters, stamp.at);
        let meter = std::mem::take(&mut execution.meter);
        self.visited += meter.work();
        // When that time has come, it counts as a change. So each poller looks again, and tells its next such time.
        let has_come = self.clock_matters_at.take_if(|time| *time <= stamp.at).is_some();
        let next = meter.holds_for.get().map(|time| stamp.at.saturating_add(time));
        self.clock_matters_at = self.clock_matters_at.into_iter().chain(next).min();
        self.volatile_reads += u64::from(has_come || meter.is_volatile.get() || meter.clock_reads.get() != 0);
        if meter.is_exceeded() {
            self.has_exceeded_steps = true;
            outcome = Err(Failure::too_many_steps().into());
        }
        let has_waited = waited.is_some();
        let mut effects = match outcome {
            Ok(_) if execution.is_of_commit => self.commit_or_prepare(session, statement, parameters, stamp),
            Err(Interruption::Fails(failure)) if execution.is_of_commit => {
                Effects::done(Err(failure), self.rollback(session))
            }
            Ok(value) => {
                drop(execution);
                self.finish(session, Ok(value), stamp)
            }
            Err(Interruption::Fails(failure)) => self
                .undo_statement(schema, session, &failure, execution.undo_mark)
                .unwrap_or_else(|| self.finish(session, Err(failure), stamp)),
            Err(Interruption::Waits(target, on)) => {
                self.begin_wait(session, (target, on), waited, execution);
                Effects {
                    handled: Handled::Waits,
                    woken: Vec::new(),
                }
            }
        };
        // The statement may have left a queue, whose next waiter is first now.
        if has_waited {
            effects.woken.extend(self.wake());
        }
        effects
    }

    fn commit_or_prepare(
        &mut self,
        session: SessionId,
        statement: &Statement,
        parameters: &[Value],
        stamp: Stamp,
    ) -> Effects {
        match statement {
            Statement::PrepareTransaction(id) => self.prepare(session, identifier(id, parameters, stamp)),
            _ => self.commit_if_serializable(session, stamp),
        }
    }

    /// After a statement: aborts the transaction if it failed, commits it if it is implicit.
    fn finish(&mut self, session: SessionId, result: Result<Value, Failure>, stamp: Stamp) -> Effects {
        let explicit = self
            .session(session)
            .and_then(|found| found.transaction.as_ref())
            .is_none_or(|transaction| transaction.explicit);
        let woken = match (&result, explicit) {
            (Ok(_), true) => self.wake_for_advisory_locks(session),
            (Ok(_), false) => self.commit(session, stamp),
            (Err(_), _) => self.abort(session),
        };
        Effects::done(result, woken)
    }

    fn table(&self, table: u16) -> Option<&StoredTable> {
        self.tables.get(usize::from(table)).map(|table| &**table)
    }

    fn table_mut(&mut self, table: u16) -> Option<&mut StoredTable> {
        self.tables.get_mut(usize::from(table)).map(Rc::make_mut)
    }

    fn session(&self, session: SessionId) -> Option<&DatabaseSession> {
        self.sessions.get(&session).map(|found| &**found)
    }

    fn session_mut(&mut self, session: SessionId) -> &mut DatabaseSession {
        Rc::make_mut(self.sessions.get_or_insert_with(session, Default::default))
    }

    fn transaction_mut(&mut self, session: SessionId) -> Option<&mut Transaction> {
        self.session_mut(session).transaction.as_mut()
    }

    fn end_transaction(&mut self, session: SessionId) -> Option<Transaction> {
        self.session_mut(session).transaction.take()
    }
}

/// Statements that an aborted transaction accepts.
fn ends_transaction(statement: &Statement) -> bool {
    matches!(
        statement,
        Statement::Commit | Statement::Rollback | Statement::RollbackTo(_) | Statement::PrepareTransaction(_)
    )
}

impl Effects {
    fn done(result: Result<Value, Failure>, woken: Vec<SessionId>) -> Effects {
        Effects {
            handled: Handled::Done(result),
            woken,
        }
    }

    fn failed(failure: Failure) -> Effects {
        Effects::done(Err(failure), Vec::new())
    }
}

#[cfg(test)]
mod tests;
