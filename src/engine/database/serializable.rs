//! Serializable snapshot isolation (SSI): prevents write skew and all other anomalies of snapshots.
//!
//! If a concurrent transaction writes what this one has read, there is an *rw-antidependency* (rw-conflict) from reader to writer:
//! the reader is first in any serial order. An anomaly needs the dangerous structure T1 → pivot → T3 of two of them, where T3
//! commits first. As soon as it appears one of the three gets a serialization failure, the pivot if possible.
//! The conditions are those of PostgreSQL 15 (`predicate.c`; Ports and Grittner, "Serializable Snapshot Isolation in PostgreSQL", 2012).
//!
//! SIREAD locks are those of a small table, whose rows are on one page and whose indexes have one leaf page each: an index scan
//! locks the page of the index and the row versions that it reaches, a sequential scan the table. So the read of a key conflicts
//! with the insert of another key, but not with an update of another row that changes no key. A table of several hundred rows has
//! more pages, and PostgreSQL fails less often there.
//! As in PostgreSQL a unique conflict takes no SIREAD lock, so `on conflict do nothing`, and a unique violation rolled back to a
//! savepoint, can give answers that no serial order gives.
//!
//! A committed transaction is kept while an open one overlaps it. Transactions of other levels do not appear here.
//! Must not depend on rows, sessions or row locks.

use crate::base::tree::Tree;
use crate::base::value::Row;
use crate::model::expression::{ErrorClass, Failure};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Number of a serializable transaction.
pub(super) type TransactionNumber = u64;

/// Most row versions that a transaction locks one by one; then it locks their page (`max_pred_locks_per_page`).
const ROWS_MAX: usize = 2;

/// Part of a scan by a serializable transaction, in the order of the scan.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Read {
    /// Sequential scan: reads every version of every row.
    Table(u16),
    /// Index scan, with the position of the unique index.
    Index(u16, usize),
    /// A row version reached by an index scan. `own`: the transaction has made it.
    Row {
        table: u16,
        identity: u64,
        version: Row,
        own: bool,
    },
    /// An index entry of a version that this concurrent transaction has made.
    Unseen(TransactionNumber),
    /// An index entry of a version that the transaction itself has deleted, or given another key.
    Replaced,
}

/// SIREAD locks of a transaction.
#[derive(Clone, Debug, Default, PartialEq, Hash)]
struct SireadLocks {
    tables: BTreeSet<u16>,
    /// The page with all rows of a table.
    pages: BTreeSet<u16>,
    indexes: BTreeSet<(u16, usize)>,
    rows: BTreeMap<(u16, u64), Row>,
}

/// A new version of a row, and the one that it replaces.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) struct RowWrite {
    pub table: u16,
    pub identity: u64,
    pub before: Option<Row>,
    pub after: Option<Row>,
}

/// The open serializable transactions, and the committed ones that overlap them.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) struct Serializable {
    transactions: Tree<TransactionNumber, Rc<SerializableTransaction>>,
    next: TransactionNumber,
    /// Counts preparations and commits.
    clock: u64,
}

/// One transaction. Times are values of the clock.
#[derive(Clone, Debug, Default, PartialEq, Hash)]
struct SerializableTransaction {
    snapshot: u64,
    prepared: Option<u64>,
    committed: Option<u64>,
    reads: SireadLocks,
    /// Each with the length of the undo log before it.
    writes: Vec<(RowWrite, usize)>,
    /// Has written, even if a rollback to a savepoint has undone it.
    wrote: bool,
    /// Chosen to transaction a serialization failure.
    doomed: bool,
    /// Transactions with an rw-antidependency to this one.
    rw_in: BTreeSet<TransactionNumber>,
    /// Transactions to which this one has an rw-antidependency.
    rw_out: BTreeSet<TransactionNumber>,
    /// One of `rw_out` committed before this one.
    out_committed_first: bool,
}

impl SerializableTransaction {
    /// True only after the commit: before, it can still write.
    fn read_only(&self) -> bool {
        self.committed.is_some() && !self.wrote
    }

    fn active(&self) -> bool {
        self.committed.is_none() && !self.doomed
    }

    /// True if it was not yet committed when that snapshot was taken.
    fn overlaps(&self, snapshot: u64) -> bool {
        self.committed.is_none_or(|at| at > snapshot)
    }
}

impl SireadLocks {
    fn lock_table(&mut self, table: u16) {
        self.tables.insert(table);
        self.pages.remove(&table);
        self.rows.retain(|(of, _), _| *of != table);
    }

    fn lock_row(&mut self, table: u16, identity: u64, version: Row) {
        if self.tables.contains(&table) || self.pages.contains(&table) {
            return;
        }
        self.rows.insert((table, identity), version);
        if self.rows.keys().filter(|(of, _)| *of == table).count() > ROWS_MAX {
            self.rows.retain(|(of, _), _| *of != table);
            self.pages.insert(table);
        }
    }

    fn has_row(&self, table: u16, identity: u64, version: &Row) -> bool {
        let locked = self.rows.get(&(table, identity));
        self.pages.contains(&table) || locked.is_some_and(|row| row.is_same(version))
    }
}

impl Serializable {
    pub(super) fn is_empty(&self) -> bool {
        self.transactions.iter().next().is_none()
    }

    pub(super) fn new() -> Serializable {
        Serializable {
            transactions: Tree::new(),
            next: 1,
            clock: 0,
        }
    }

    /// Registers a transaction that takes its snapshot now.
    pub(super) fn begin(&mut self) -> TransactionNumber {
        let number = self.next;
        self.next += 1;
        let transaction = SerializableTransaction {
            snapshot: self.clock,
            ..SerializableTransaction::default()
        };
        self.transactions.insert(number, Rc::new(transaction));
        number
    }

    /// Takes the SIREAD lock of a read and flags concurrent writers of what it read. As in PostgreSQL, a doomed transaction fails
    /// at the first row version that it visits, visible or not. It continues in a table that never had a row (`has_rows` is false).
    pub(super) fn read(&mut self, me: TransactionNumber, read: Read, has_rows: bool) -> Result<(), Failure> {
        let Some(transaction) = self.get_mut(me) else {
            return Ok(());
        };
        let writers = match read {
            Read::Index(table, unique) => {
                transaction.reads.indexes.insert((table, unique));
                return Ok(());
            }
            Read::Table(table) => {
                transaction.reads.lock_table(table);
                if !has_rows {
                    return Ok(());
                }
                self.concurrent(me, |other| other.writes.iter().any(|(write, _)| write.table == table))
            }
            Read::Unseen(writer) => vec![writer],
            Read::Replaced => Vec::new(),
            Read::Row {
                table,
                identity,
                version,
                own,
            } => {
                let replaces =
                    |(write, _): &(RowWrite, usize)| write.before.as_ref().is_some_and(|row| row.is_same(&version));
                let writers = self.concurrent(me, |other| other.writes.iter().any(replaces));
                if let Some(transaction) = self.get_mut(me).filter(|_| !own) {
                    transaction.reads.lock_row(table, identity, version);
                }
                writers
            }
        };
        self.fail_if_doomed(me)?;
        writers
            .into_iter()
            .try_for_each(|writer| self.flag_rw_conflict(me, me, writer))
    }

    /// Flags concurrent readers of a table, before an insert, or of a row version, before its update or delete.
    pub(super) fn write_row(
        &mut self,
        me: TransactionNumber,
        table: u16,
        before: Option<(u64, &Row)>,
        in_savepoint: bool,
    ) -> Result<(), Failure> {
        self.write(me, |reads| {
            let row = before.is_some_and(|(identity, version)| reads.has_row(table, identity, version));
            row || reads.tables.contains(&table)
        })?;
        // The row lock replaces the SIREAD lock, unless a rollback to a savepoint can release it.
        if let (Some((identity, version)), false, Some(transaction)) = (before, in_savepoint, self.get_mut(me))
            && transaction
                .reads
                .rows
                .get(&(table, identity))
                .is_some_and(|row| row.is_same(version))
        {
            transaction.reads.rows.remove(&(table, identity));
        }
        Ok(())
    }

    /// Flags concurrent readers of a unique index, before a new entry and before a unique violation is reported.
    pub(super) fn write_index(&mut self, me: TransactionNumber, table: u16, unique: usize) -> Result<(), Failure> {
        self.write(me, |reads| reads.indexes.contains(&(table, unique)))
    }

    fn write(&mut self, me: TransactionNumber, has_read: impl Fn(&SireadLocks) -> bool) -> Result<(), Failure> {
        self.fail_if_doomed(me)?;
        if let Some(transaction) = self.get_mut(me) {
            transaction.wrote = true;
        }
        let readers = self.concurrent(me, |other| has_read(&other.reads));
        readers
            .into_iter()
            .try_for_each(|reader| self.flag_rw_conflict(me, reader, me))
    }

    /// Records a write for later readers. `position`: the length of the undo log.
    pub(super) fn wrote(&mut self, me: TransactionNumber, write: RowWrite, position: usize) {
        if let Some(transaction) = self.get_mut(me) {
            transaction.writes.push((write, position));
        }
    }

    /// The writes of concurrent transactions.
    pub(super) fn concurrent_writes(&self, me: TransactionNumber) -> Vec<(TransactionNumber, RowWrite)> {
        let others = self.concurrent(me, |other| !other.writes.is_empty());
        let writes = others
            .into_iter()
            .filter_map(|other| Some((other, &self.get(other)?.writes)));
        writes
            .flat_map(|(other, writes)| writes.iter().map(move |(write, _)| (other, write.clone())))
            .collect()
    }

    /// Rollback to a savepoint: drops the writes since the undo log had this length. SIREAD locks stay.
    pub(super) fn undo_to(&mut self, me: TransactionNumber, position: usize) {
        if let Some(transaction) = self.get_mut(me) {
            transaction.writes.retain(|(_, at)| *at < position);
        }
    }

    /// Check before `commit` and `prepare transaction`: the last moment at which the transaction can fail.
    pub(super) fn prepare(&mut self, me: TransactionNumber) -> Result<(), Failure> {
        self.fail_if_doomed(me)?;
        let readers = self.get(me).map(|transaction| transaction.rw_in.clone());
        for reader in readers.into_iter().flatten() {
            if !self.is_pivot_before(reader, me) {
                continue;
            }
            let Some(pivot) = self.get_mut(reader) else { continue };
            if pivot.prepared.is_some() {
                return Err(serialization_failure());
            }
            pivot.doomed = true;
        }
        self.clock += 1;
        let clock = self.clock;
        if let Some(transaction) = self.get_mut(me) {
            transaction.prepared = Some(clock);
        }
        Ok(())
    }

    /// True for T1 → `pivot` → `me` if `me` is the first to commit. T1 can be `me` itself.
    fn is_pivot_before(&self, pivot: TransactionNumber, me: TransactionNumber) -> bool {
        let is_first =
            |first: &TransactionNumber| *first == me || self.get(*first).is_some_and(SerializableTransaction::active);
        self.get(pivot)
            .is_some_and(|pivot| pivot.active() && pivot.rw_in.iter().any(is_first))
    }

    /// Commits a transaction after [`Serializable::prepare`].
    pub(super) fn commit(&mut self, me: TransactionNumber) {
        self.clock += 1;
        let clock = self.clock;
        let has_committed = |other: &TransactionNumber| {
            self.get(*other)
                .is_some_and(|transaction| transaction.committed.is_some())
        };
        let out_committed_first = self
            .get(me)
            .is_some_and(|transaction| transaction.wrote && transaction.rw_out.iter().any(has_committed));
        if let Some(transaction) = self.get_mut(me) {
            transaction.committed = Some(clock);
            transaction.out_committed_first = out_committed_first;
        }
        self.drop_old();
    }

    /// Removes a transaction that rolls back.
    pub(super) fn forget(&mut self, me: TransactionNumber) {
        self.remove(me);
        self.drop_old();
    }

    /// Drops committed transactions that no open one overlaps.
    fn drop_old(&mut self) {
        let open = self
            .transactions
            .iter()
            .filter(|(_, transaction)| transaction.committed.is_none());
        let oldest = open.map(|(_, transaction)| transaction.snapshot).min();
        let is_old = |transaction: &SerializableTransaction| {
            oldest.is_none_or(|oldest| !transaction.overlaps(oldest)) && transaction.committed.is_some()
        };
        let old = self
            .transactions
            .iter()
            .filter(|(_, transaction)| is_old(transaction))
            .map(|(number, _)| *number);
        for number in old.collect::<Vec<TransactionNumber>>() {
            self.remove(number);
        }
    }

    fn remove(&mut self, number: TransactionNumber) {
        let Some(transaction) = self.transactions.remove(&number) else {
            return;
        };
        for other in transaction.rw_in.iter().chain(&transaction.rw_out) {
            if let Some(other) = self.get_mut(*other) {
                other.rw_in.remove(&number);
                other.rw_out.remove(&number);
            }
        }
    }

    /// Fails if the transaction is doomed.
    fn fail_if_doomed(&self, me: TransactionNumber) -> Result<(), Failure> {
        match self.get(me) {
            Some(transaction) if transaction.doomed => Err(serialization_failure()),
            _ => Ok(()),
        }
    }

    /// The transactions that are concurrent with an open one, not doomed, and accepted by `matches`.
    fn concurrent(
        &self,
        me: TransactionNumber,
        matches: impl Fn(&SerializableTransaction) -> bool,
    ) -> Vec<TransactionNumber> {
        let Some(snapshot) = self.get(me).map(|transaction| transaction.snapshot) else {
            return Vec::new();
        };
        let concurrent = self
            .transactions
            .iter()
            .filter(|(number, other)| **number != me && !other.doomed && other.overlaps(snapshot) && matches(other));
        concurrent.map(|(number, _)| *number).collect()
    }

    /// Records an rw-antidependency between `me` and another transaction. If it completes a dangerous structure the writer gets the
    /// serialization failure, or `me` if the writer is prepared or committed.
    fn flag_rw_conflict(
        &mut self,
        me: TransactionNumber,
        reader: TransactionNumber,
        writer: TransactionNumber,
    ) -> Result<(), Failure> {
        let (Some(r), Some(w)) = (self.get(reader), self.get(writer)) else {
            return Ok(());
        };
        if r.rw_out.contains(&writer) {
            return Ok(());
        }
        let dangerous = self.is_writer_pivot(r, w) || self.is_reader_pivot(r, w);
        if dangerous && (writer == me || w.prepared.is_some()) {
            return Err(serialization_failure());
        }
        if let Some(transaction) = self.get_mut(writer) {
            transaction.doomed |= dangerous;
            transaction.rw_in.insert(reader);
        }
        if let Some(transaction) = self.get_mut(reader) {
            transaction.rw_out.insert(writer);
        }
        Ok(())
    }

    /// True for reader → writer → `last` if `last` commits first.
    fn is_writer_pivot(&self, reader: &SerializableTransaction, writer: &SerializableTransaction) -> bool {
        let first_to_commit = |last: &SerializableTransaction| {
            last.prepared.is_some_and(|at| {
                reader.committed.is_none_or(|then| at <= then)
                    && writer.committed.is_none_or(|then| at <= then)
                    && (!reader.read_only() || at <= reader.snapshot)
            })
        };
        writer.out_committed_first
            || writer
                .rw_out
                .iter()
                .any(|last| self.get(*last).is_some_and(first_to_commit))
    }

    /// True for `first` → reader → writer if the writer commits first.
    fn is_reader_pivot(&self, reader: &SerializableTransaction, writer: &SerializableTransaction) -> bool {
        let Some(at) = writer.prepared.filter(|_| !reader.read_only()) else {
            return false;
        };
        let later = |first: &SerializableTransaction| {
            !first.doomed
                && first.committed.is_none_or(|then| then >= at)
                && (!first.read_only() || first.snapshot >= at)
        };
        reader.rw_in.iter().any(|first| self.get(*first).is_some_and(later))
    }

    fn get(&self, number: TransactionNumber) -> Option<&SerializableTransaction> {
        self.transactions.get(&number).map(|transaction| &**transaction)
    }

    fn get_mut(&mut self, number: TransactionNumber) -> Option<&mut SerializableTransaction> {
        self.transactions.get(&number)?;
        let transaction = self.transactions.get_or_insert_with(number, Default::default);
        Some(Rc::make_mut(transaction))
    }

    #[cfg(test)]
    pub(super) fn count(&self) -> usize {
        self.transactions.iter().count()
    }
}

/// SQLSTATE 40001: the serialization failure of write skew.
fn serialization_failure() -> Failure {
    let detail = "could not serialize access due to read/write dependencies among transactions";
    Failure::new(ErrorClass::Serialization, detail)
}
