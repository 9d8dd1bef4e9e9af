//! Transactions: begin, commit, rollback, savepoints, and the undo log behind them.
//!
//! Every change to the tables goes through `lock`, `change` and `claim`, which write the undo log: rollback reads it backwards,
//! commit forwards. As in PostgreSQL an error rolls the transaction back to its last savepoint and frees the locks taken since;
//! the session then refuses every statement until `rollback`.

use super::index::KeyClaim;
use super::serializable::TransactionNumber;
use super::table::{KeyChange, Pending, StoredTable, hash_pending_into};
use super::{Database, Effects, SessionId};
use crate::base::fact::{INITIAL, Stamp};
use crate::base::fingerprint::Fingerprint;
use crate::base::value::{Millis, Name, Row, Value};
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::sql::{Isolation, LockStrength};
use rpds::Vector;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) struct Transaction {
    /// Started by `begin`. An implicit transaction has a single statement.
    pub explicit: bool,
    /// The value of `now()`.
    pub started: Millis,
    /// An error has rolled it back; the session refuses statements until `rollback`.
    pub aborted: bool,
    pub isolation: Isolation,
    /// It has executed a query, so its isolation level is fixed.
    pub queried: bool,
    /// The tables at its first statement; `None` at read committed.
    pub snapshot: Option<Rc<[Rc<StoredTable>]>>,
    /// Its current statement does not use that snapshot; see [`super::mysql`].
    pub reads_newest: bool,
    /// Its number in [`super::serializable`], from its first statement on.
    pub serializable: Option<TransactionNumber>,
    /// `pg_current_xact_id()`.
    pub id: Option<u64>,
    /// `pg_current_snapshot()`, from repeatable read on.
    pub snapshot_text: Option<Value>,
    undo: Vector<Undo>,
    savepoints: Vec<Savepoint>,
}

#[derive(Clone, Debug, PartialEq, Hash)]
struct Savepoint {
    name: Name,
    /// Length of the undo log at the savepoint.
    mark: usize,
}

/// One entry of the undo log.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) enum Undo {
    Lock {
        table: u16,
        identity: u64,
        /// The weaker lock that the session had on the row.
        before: Option<LockStrength>,
    },
    Change {
        table: u16,
        identity: u64,
        before: Option<Pending>,
        after: Option<Row>,
    },
    Claim {
        table: u16,
        unique: usize,
        key: Value,
        before: Option<KeyClaim>,
    },
}

impl Transaction {
    /// The transaction of a `begin`.
    pub(super) fn explicit(isolation: Isolation, started: Millis) -> Transaction {
        Transaction {
            explicit: true,
            isolation,
            ..Transaction::implicit(started)
        }
    }

    /// Hashes the undo log and the savepoints; `row` hashes a row by its table and identity.
    pub(super) fn hash_undo_into(&self, row: impl Fn(&mut Fingerprint, u16, u64), print: &mut Fingerprint) {
        print.count(self.undo.len());
        for undo in self.undo.iter() {
            match undo {
                Undo::Lock {
                    table,
                    identity,
                    before,
                } => {
                    print.number(1u8);
                    row(print, *table, *identity);
                    print.optional(before.as_ref(), |print, strength| print.number(*strength as u64));
                }
                Undo::Change {
                    table,
                    identity,
                    before,
                    after,
                } => {
                    print.number(2u8);
                    row(print, *table, *identity);
                    print.optional(before.as_ref(), hash_pending_into);
                    print.optional(after.as_ref(), |print, row| print.values(row));
                }
                Undo::Claim {
                    table,
                    unique,
                    key,
                    before,
                } => {
                    print.number(3u8);
                    print.number(*table);
                    print.count(*unique);
                    print.value(key);
                    print.optional(before.as_ref(), |print, claim| {
                        print.session(claim.session);
                        row(print, *table, claim.identity);
                    });
                }
            }
        }
        print.count(self.savepoints.len());
        for savepoint in &self.savepoints {
            print.text(&savepoint.name);
            print.count(savepoint.mark);
        }
    }

    /// The transaction of a single statement outside `begin`.
    pub(super) fn implicit(started: Millis) -> Transaction {
        Transaction {
            explicit: false,
            started,
            aborted: false,
            isolation: Isolation::ReadCommitted,
            queried: false,
            snapshot: None,
            reads_newest: false,
            serializable: None,
            id: None,
            snapshot_text: None,
            undo: Vector::new(),
            savepoints: Vec::new(),
        }
    }

    pub(super) fn undo_length(&self) -> usize {
        self.undo.len()
    }

    pub(super) fn undo_log(&self) -> impl Iterator<Item = &Undo> {
        self.undo.iter()
    }

    /// The rows of a table that it has locked.
    pub(super) fn locks_of(&self, wanted: u16) -> impl Iterator<Item = u64> {
        self.undo.iter().filter_map(move |undo| match undo {
            Undo::Lock { table, identity, .. } if *table == wanted => Some(*identity),
            _ => None,
        })
    }

    pub(super) fn has_savepoints(&self) -> bool {
        !self.savepoints.is_empty()
    }
}

impl Database {
    /// Locks a row, unless the session has a lock that is as strong; no other session may hold a conflicting one.
    pub(super) fn lock(&mut self, session: SessionId, table: u16, identity: u64, strength: LockStrength) {
        let Some(found) = self.table_mut(table).asserted() else {
            return;
        };
        let before = found.lock_of(session, identity);
        if before.is_some_and(|held| held >= strength) {
            return;
        }
        found.set_lock(session, identity, Some(strength));
        let undo = Undo::Lock {
            table,
            identity,
            before,
        };
        self.log_undo(session, undo);
    }

    /// Writes the new version of a row; `None` deletes it.
    pub(super) fn change(&mut self, session: SessionId, table: u16, identity: u64, after: Option<Row>) {
        let Some(found) = self.table_mut(table).asserted() else {
            return;
        };
        let row = after.clone();
        let is_strongest = found.lock_of(session, identity) == Some(LockStrength::Update);
        let key_change = match found.pending.get(&identity).map(|pending| pending.key_change) {
            None if is_strongest => KeyChange::FirstVersion,
            Some(KeyChange::None) if is_strongest => KeyChange::LaterVersion,
            before => before.unwrap_or(KeyChange::None),
        };
        let before = found.pending.insert(
            identity,
            Pending {
                session,
                row,
                key_change,
            },
        );
        let undo = Undo::Change {
            table,
            identity,
            before,
            after,
        };
        self.log_undo(session, undo);
    }

    /// Inserts a key into a unique index.
    pub(super) fn claim(&mut self, session: SessionId, table: u16, unique: usize, key: Value, identity: u64) {
        let Some(index) = self
            .table_mut(table)
            .asserted()
            .and_then(|table| table.uniques.get_mut(unique))
        else {
            return;
        };
        let before = index.claims.insert(key.clone(), KeyClaim { session, identity });
        let undo = Undo::Claim {
            table,
            unique,
            key,
            before,
        };
        self.log_undo(session, undo);
    }

    fn log_undo(&mut self, session: SessionId, undo: Undo) {
        self.assign_id(session);
        if let Some(transaction) = self.transaction_mut(session).asserted() {
            transaction.undo.push_back_mut(undo);
        }
    }

    /// True between `begin` and the end of its transaction.
    pub(super) fn is_in_block(&self, session: SessionId) -> bool {
        let transaction = self.session(session).and_then(|found| found.transaction.as_ref());
        transaction.is_some_and(|transaction| transaction.explicit)
    }

    /// `commit`. Rolls back if the transaction is aborted, or must get a serialization failure.
    pub(super) fn commit_if_serializable(&mut self, session: SessionId, stamp: Stamp) -> Effects {
        if self.is_aborted(session) {
            return Effects::done(Ok(Value::Null), self.rollback(session));
        }
        let ready = self
            .serializable_number(session)
            .map_or(Ok(()), |number| self.serializable.prepare(number));
        match ready {
            Ok(()) => Effects::done(Ok(Value::Null), self.commit(session, stamp)),
            Err(failure) => Effects::done(Err(failure), self.rollback(session)),
        }
    }

    /// Commits the changes in the order they were made.
    pub(super) fn commit(&mut self, session: SessionId, stamp: Stamp) -> Vec<SessionId> {
        let Some(transaction) = self.end_transaction(session) else {
            return Vec::new();
        };
        let changes = transaction.undo.iter().any(|undo| matches!(undo, Undo::Change { .. }));
        if changes && stamp != INITIAL {
            self.commits += 1;
        }
        let is_lock = |undo: &&Undo| matches!(undo, Undo::Lock { .. });
        let (changes, locks) = transaction
            .undo
            .iter()
            .partition::<Vec<&Undo>, _>(|undo| !is_lock(undo));
        for undo in changes.into_iter().chain(locks) {
            self.make_permanent(session, undo, stamp, transaction.id);
        }
        if let Some(number) = transaction.serializable {
            self.serializable.commit(number);
        }
        self.wake_after(session)
    }

    fn make_permanent(&mut self, session: SessionId, undo: &Undo, stamp: Stamp, id: Option<u64>) {
        let commit = self.commits;
        match undo {
            Undo::Lock { table, identity, .. } => {
                if let Some(table) = self.table_mut(*table).asserted() {
                    table.set_lock(session, *identity, None);
                }
            }
            Undo::Change {
                table, identity, after, ..
            } => {
                if let Some(table) = self.table_mut(*table).asserted() {
                    match table.pending.remove(identity).map(|pending| pending.key_change) {
                        _ if after.is_none() => drop(table.key_changes.remove(identity)),
                        Some(KeyChange::FirstVersion | KeyChange::LaterVersion) => {
                            table.key_changes.insert(*identity, commit);
                        }
                        Some(KeyChange::None) | None => {}
                    }
                    table.commit(*identity, after.clone(), stamp, commit);
                    if let Some(id) = id {
                        table.writers.insert(*identity, id);
                    }
                }
            }
            Undo::Claim { table, unique, key, .. } => {
                if let Some(index) = self
                    .table_mut(*table)
                    .asserted()
                    .and_then(|table| table.uniques.get_mut(*unique))
                {
                    index.claims.remove(key);
                }
            }
        }
    }

    /// Undoes all changes and ends the transaction.
    pub(super) fn rollback(&mut self, session: SessionId) -> Vec<SessionId> {
        self.undo_to(session, 0);
        if let Some(number) = self
            .end_transaction(session)
            .and_then(|transaction| transaction.serializable)
        {
            self.serializable.forget(number);
        }
        self.wake_after(session)
    }

    /// After an error: rolls back to the last savepoint and refuses all statements until `rollback`.
    pub(super) fn abort(&mut self, session: SessionId) -> Vec<SessionId> {
        let Some(transaction) = self.transaction_mut(session) else {
            return Vec::new();
        };
        if !transaction.explicit {
            return self.rollback(session);
        }
        transaction.aborted = true;
        let savepoint = transaction.savepoints.last().map(|savepoint| savepoint.mark);
        self.undo_to(session, savepoint.unwrap_or(0));
        if savepoint.is_none() {
            self.release_snapshot(session);
        }
        self.wake_after(session)
    }

    /// An aborted transaction without savepoints can only roll back: it needs neither its snapshot nor its SIREAD locks.
    fn release_snapshot(&mut self, session: SessionId) {
        let Some(transaction) = self.transaction_mut(session).asserted() else {
            return;
        };
        transaction.snapshot = None;
        if let Some(number) = transaction.serializable.take() {
            self.serializable.forget(number);
        }
    }

    /// `savepoint`. An older one of the same name stays, but is hidden.
    pub(super) fn savepoint(&mut self, session: SessionId, name: &Name) -> Result<(), Failure> {
        let Some(transaction) = self.transaction_mut(session) else {
            return Err(outside_transaction("SAVEPOINT"));
        };
        transaction.savepoints.push(Savepoint {
            name: Rc::clone(name),
            mark: transaction.undo.len(),
        });
        Ok(())
    }

    /// `rollback to savepoint`: undoes the changes since the savepoint and frees the locks taken since. The savepoint stays.
    pub(super) fn rollback_to(&mut self, session: SessionId, name: &Name) -> Result<Vec<SessionId>, Failure> {
        let Some(transaction) = self.transaction_mut(session) else {
            return Err(outside_transaction("ROLLBACK TO SAVEPOINT"));
        };
        let Some(position) = transaction
            .savepoints
            .iter()
            .rposition(|savepoint| savepoint.name == *name)
        else {
            let detail = format!("savepoint \"{name}\" does not exist");
            return Err(Failure::new(ErrorClass::Error, detail));
        };
        transaction.savepoints.truncate(position + 1);
        transaction.aborted = false;
        let mark = transaction.savepoints.last().map_or(0, |savepoint| savepoint.mark);
        self.undo_to(session, mark);
        Ok(self.wake_after(session))
    }

    pub(super) fn undo_to(&mut self, session: SessionId, mark: usize) {
        if let Some(number) = self.serializable_number(session) {
            self.serializable.undo_to(number, mark);
        }
        while let Some(undo) = self.pop_undo(session, mark) {
            match undo {
                Undo::Lock {
                    table,
                    identity,
                    before,
                } => {
                    if let Some(table) = self.table_mut(table).asserted() {
                        table.set_lock(session, identity, before);
                    }
                }
                Undo::Change {
                    table,
                    identity,
                    before,
                    ..
                } => {
                    if let Some(table) = self.table_mut(table).asserted() {
                        match before {
                            Some(pending) => table.pending.insert(identity, pending),
                            None => table.pending.remove(&identity),
                        };
                    }
                }
                Undo::Claim {
                    table,
                    unique,
                    key,
                    before,
                } => {
                    if let Some(index) = self
                        .table_mut(table)
                        .asserted()
                        .and_then(|table| table.uniques.get_mut(unique))
                    {
                        match before {
                            Some(claim) => index.claims.insert(key, claim),
                            None => index.claims.remove(&key),
                        };
                    }
                }
            }
        }
    }

    fn pop_undo(&mut self, session: SessionId, mark: usize) -> Option<Undo> {
        let undo = &mut self.transaction_mut(session)?.undo;
        if undo.len() <= mark {
            return None;
        }
        let last = undo.last().cloned();
        undo.drop_last_mut();
        last
    }
}

fn outside_transaction(statement: &str) -> Failure {
    let detail = format!("{statement} can only be used in transaction blocks");
    Failure::new(ErrorClass::Error, detail)
}

pub(super) fn inside_transaction(statement: &str) -> Failure {
    let detail = format!("{statement} cannot run inside a transaction block");
    Failure::new(ErrorClass::Error, detail)
}
