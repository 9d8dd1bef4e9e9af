//! Snapshots of repeatable read and serializable transactions, and the serialization failure after a concurrent update. They prevent
//! phantoms and lost updates; `serializable` prevents write skew.
//!
//! A snapshot is the list of tables at one moment. The tables are persistent, so it costs one reference count and the rows changed
//! since. Every change makes a new row version, even with equal values, so `Row::is_same` detects it.

use super::serializable::{Read, RowWrite};
use super::table::StoredTable;
use super::transaction::Transaction;
use super::{Database, SessionId};
use crate::base::value::Row;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::sql::Isolation;
use std::rc::Rc;

/// Changes that other transactions have committed to a row since the snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LaterCommit {
    Nothing,
    Changed,
    Deleted,
}

impl Database {
    /// The tables as a new statement of a session sees them. The first statement takes the transaction's snapshot.
    pub(super) fn snapshot(&mut self, session: SessionId) -> Vec<Rc<StoredTable>> {
        let tables = self.tables.clone();
        let Some(transaction) = self.transaction_mut(session) else {
            return tables;
        };
        transaction.queried = true;
        if transaction.isolation == Isolation::ReadCommitted || transaction.reads_newest {
            return tables;
        }
        let Some(snapshot) = transaction.snapshot.clone() else {
            transaction.snapshot = Some(tables.as_slice().into());
            if transaction.isolation == Isolation::Serializable {
                let number = self.serializable.begin();
                if let Some(transaction) = self.transaction_mut(session) {
                    transaction.serializable = Some(number);
                }
            }
            return tables;
        };
        let visible = |(now, old): (&Rc<StoredTable>, &Rc<StoredTable>)| match Rc::ptr_eq(now, old) {
            true => Rc::clone(now),
            false => Rc::new(now.as_of(old)),
        };
        tables.iter().zip(&*snapshot).map(visible).collect()
    }

    /// The committed change of a row since the session's snapshot, which shows it as `seen`. `Nothing` without a snapshot, and for
    /// rows that it has changed itself.
    pub(super) fn later_commit(&self, session: SessionId, table: u16, identity: u64, seen: &Row) -> LaterCommit {
        let (Some(old), Some(now)) = (self.snapshot_table(session, table), self.table(table)) else {
            return LaterCommit::Nothing;
        };
        // Its own change was made to the version in the snapshot, and the row is locked since.
        let own = now
            .pending
            .get(&identity)
            .is_some_and(|pending| pending.session == session);
        match (old.heap.get(&identity), now.heap.get(&identity)) {
            (Some(old), Some(new)) if !own && !old.is_same(new) => LaterCommit::Changed,
            (Some(_), None) if !own => {
                let mut facts = (0..now.facts.len()).rev().filter_map(|at| now.facts.get(at));
                let deleted = facts.find(|fact| fact.identity == identity);
                // As in PostgreSQL a row that was updated before it was deleted counts as updated.
                match deleted.is_some_and(|fact| fact.row.is_same(seen)) {
                    true => LaterCommit::Deleted,
                    false => LaterCommit::Changed,
                }
            }
            _ => LaterCommit::Nothing,
        }
    }

    /// True if the session sees the newest version of a row.
    pub(super) fn sees_newest(&self, session: SessionId, table: u16, identity: u64) -> bool {
        let (Some(old), Some(now)) = (self.snapshot_table(session, table), self.table(table)) else {
            return true;
        };
        let own = now
            .pending
            .get(&identity)
            .is_some_and(|pending| pending.session == session);
        own || match (old.heap.get(&identity), now.heap.get(&identity)) {
            (Some(old), Some(new)) => old.is_same(new),
            _ => false,
        }
    }

    /// True from repeatable read on, after the first statement.
    pub(super) fn has_snapshot(&self, session: SessionId) -> bool {
        self.snapshot_table(session, 0).is_some()
    }

    fn snapshot_table(&self, session: SessionId, table: u16) -> Option<&StoredTable> {
        let transaction = self.session(session)?.transaction.as_ref()?;
        let snapshot = transaction.snapshot.as_ref().filter(|_| !transaction.reads_newest)?;
        snapshot.get(usize::from(table)).map(|table| &**table)
    }

    /// Reports a read of a serializable transaction.
    pub(super) fn record_read(&mut self, session: SessionId, read: Read) -> Result<(), Failure> {
        let Some(number) = self.serializable_number(session) else {
            return Ok(());
        };
        let has_rows = match &read {
            Read::Table(table) => self.table(*table).is_some_and(|table| table.next > 1),
            _ => true,
        };
        self.serializable.read(number, read, has_rows)
    }

    /// Reports an insert, update or delete of a serializable transaction, to be called before it.
    pub(super) fn record_write(&mut self, session: SessionId, write: RowWrite) -> Result<(), Failure> {
        let Some(number) = self.serializable_number(session) else {
            return Ok(());
        };
        let transaction = self.session(session).and_then(|found| found.transaction.as_ref());
        let position = transaction.map_or(0, Transaction::undo_length);
        let in_savepoint = transaction.is_some_and(Transaction::has_savepoints);
        let before = write.before.as_ref().map(|row| (write.identity, row));
        self.serializable.write_row(number, write.table, before, in_savepoint)?;
        self.serializable.wrote(number, write, position);
        Ok(())
    }

    /// Reports that a serializable transaction adds an entry to a unique index, or finds its key there.
    pub(super) fn record_index_write(&mut self, session: SessionId, table: u16, unique: usize) -> Result<(), Failure> {
        match self.serializable_number(session) {
            Some(number) => self.serializable.write_index(number, table, unique),
            None => Ok(()),
        }
    }

    /// The number of the session's serializable transaction, from its first statement on.
    pub(super) fn serializable_number(&self, session: SessionId) -> Option<super::serializable::TransactionNumber> {
        self.session(session)?.transaction.as_ref()?.serializable
    }

    /// `begin isolation level …` inside a transaction sets its level, but only before its first query.
    pub(super) fn set_isolation(&mut self, session: SessionId, level: Isolation) -> Result<(), Failure> {
        let Some(transaction) = self.transaction_mut(session) else {
            return Ok(());
        };
        // `begin` without a level changes nothing.
        if level == Isolation::ReadCommitted || level == transaction.isolation {
            return Ok(());
        }
        let reason = if transaction.queried {
            "must be called before any query"
        } else if transaction.has_savepoints() {
            "must not be called in a subtransaction"
        } else {
            transaction.isolation = level;
            return Ok(());
        };
        let detail = format!("SET TRANSACTION ISOLATION LEVEL {reason}");
        Err(Failure::new(ErrorClass::Error, detail))
    }
}

/// Serialization failure (SQLSTATE 40001) after a concurrent `update` or `delete`.
pub(super) fn serialization_failure(change: &str) -> Failure {
    let detail = format!("could not serialize access due to concurrent {change}");
    Failure::new(ErrorClass::Serialization, detail)
}
