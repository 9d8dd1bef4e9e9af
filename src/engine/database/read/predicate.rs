//! Reads of a serializable transaction, in the order of its scans.
//!
//! As in PostgreSQL an index scan reads only the versions that it reaches: those whose entries meet the conditions on the index,
//! up to the last row that the statement needs.

use super::conditions::{collect_conditions, is_index_condition};
use super::lookup::{Access, Scan};
use super::{RowQuery, SnapshotReader};
use crate::base::sorting::SharedSort;
use crate::base::value::Row;
use crate::engine::database::index::{Index, IndexEntry};
use crate::engine::database::serializable::{Read, RowWrite, TransactionNumber};
use crate::engine::database::table::StoredTable;
use crate::model::expression::{Expr, Failure, Scope};
use std::cell::{Cell, RefCell};
use std::cmp::Ordering;
use std::collections::VecDeque;

/// Collects reads until the statement reports them to [`crate::engine::database::serializable`].
#[derive(Debug, Default)]
pub(in crate::engine::database) struct ReadRecorder {
    /// Each with the number of rows that the current scan has returned before it, if it returns them one by one.
    reads: RefCell<VecDeque<(usize, Read)>>,
    returned: Cell<usize>,
    /// The next scan returns its rows one by one.
    one_by_one: Cell<bool>,
    /// The writes of concurrent transactions.
    writes: Vec<(TransactionNumber, RowWrite)>,
}

impl ReadRecorder {
    pub(in crate::engine::database) fn new(writes: Vec<(TransactionNumber, RowWrite)>) -> ReadRecorder {
        ReadRecorder {
            writes,
            ..ReadRecorder::default()
        }
    }

    /// The next read that is needed to find the row at this position.
    pub(in crate::engine::database) fn next_up_to(&self, position: usize) -> Option<Read> {
        let mut reads = self.reads.borrow_mut();
        let next = reads.iter().position(|(before, _)| *before <= position)?;
        reads.remove(next).map(|(_, read)| read)
    }

    /// Forgets the reads that are not reported.
    pub(in crate::engine::database) fn clear(&self) {
        self.reads.borrow_mut().clear();
    }

    /// Expects a scan that returns its rows one by one.
    pub(in crate::engine::database) fn begin_anew(&self) {
        self.clear();
        self.one_by_one.set(true);
    }

    /// True for the first scan after `begin_anew`.
    pub(super) fn take_one_by_one(&self) -> bool {
        self.one_by_one.replace(false)
    }

    fn add(&self, read: Read) {
        self.reads.borrow_mut().push_back((self.returned.get(), read));
    }
}

/// Progress of an index scan.
pub(super) struct IndexReads<'s> {
    recorder: &'s ReadRecorder,
    reader: &'s SnapshotReader<'s>,
    number: u16,
    table: &'s StoredTable,
    index: &'s Index,
    descending: bool,
    conditions: Vec<&'s Expr>,
    outer: &'s dyn Scope,
    one_by_one: bool,
    /// Versions that concurrent transactions have made or this one has replaced, in the order of the scan.
    unseen: VecDeque<(IndexEntry, Read)>,
}

impl SnapshotReader<'_> {
    /// Records the beginning of a scan. `None` if its rows need not be recorded one by one.
    pub(super) fn begin_reads<'s>(
        &'s self,
        query: RowQuery<'s>,
        table: &'s StoredTable,
        scan: &Scan<'s>,
        outer: &'s dyn Scope,
    ) -> Result<Option<IndexReads<'s>>, Failure> {
        let Some(recorder) = self.recorder else {
            return Ok(None);
        };
        let (unique, index, descending) = match &scan.access {
            Access::Nothing => return Ok(None),
            Access::Table => {
                recorder.add(Read::Table(query.table));
                return Ok(None);
            }
            Access::Index {
                unique,
                index,
                descending,
            } => (*unique, *index, *descending),
        };
        recorder.add(Read::Index(query.table, unique));
        let mut conditions = Vec::new();
        collect_conditions(query.filter, &mut conditions);
        conditions.retain(|condition| is_index_condition(condition, &index.columns));
        let mut reads = IndexReads {
            recorder,
            reader: self,
            number: query.table,
            table,
            index,
            descending,
            conditions,
            outer,
            one_by_one: scan.one_by_one,
            unseen: VecDeque::new(),
        };
        reads.find_unseen()?;
        Ok(Some(reads))
    }
}

impl IndexReads<'_> {
    /// Finds the entries of versions that the snapshot does not show. An update that changes no key adds no entry.
    fn find_unseen(&mut self) -> Result<(), Failure> {
        let mut unseen = Vec::new();
        for (writer, write) in self
            .recorder
            .writes
            .iter()
            .filter(|(_, write)| write.table == self.number)
        {
            let Some(row) = &write.after else { continue };
            let visible = self.table.visible(self.reader.session, write.identity);
            let has_entry = visible.is_none_or(|visible| self.table.has_new_entries(visible, row));
            if has_entry && self.is_in_range(row)? {
                unseen.push((self.index.entry(row), Read::Unseen(*writer)));
            }
        }
        for (identity, own) in self
            .table
            .pending
            .iter()
            .filter(|(_, own)| Some(own.session) == self.reader.session)
        {
            if let Some(old) = self.table.heap.get(identity)
                && own.row.as_ref().is_none_or(|new| self.table.has_new_entries(old, new))
                && self.is_in_range(old)?
            {
                unseen.push((self.index.entry(old), Read::Replaced));
            }
        }
        unseen.sort_shared_by(|(a, _), (b, _)| self.compare(a, b));
        self.unseen = unseen.into();
        Ok(())
    }

    fn is_in_range(&self, row: &Row) -> Result<bool, Failure> {
        for condition in &self.conditions {
            if !self.reader.matches(Some(condition), row, self.outer)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// The order of the scan.
    fn compare(&self, a: &IndexEntry, b: &IndexEntry) -> Ordering {
        match self.descending {
            true => b.cmp(a),
            false => a.cmp(b),
        }
    }

    /// Records the next row of the scan.
    pub(super) fn reach(&mut self, identity: u64, row: &Row) -> Result<(), Failure> {
        if !self.is_in_range(row)? {
            return Ok(());
        }
        let reached = self.index.entry(row);
        while let Some((entry, read)) = self.unseen.front()
            && self.compare(entry, &reached).is_le()
        {
            self.recorder.add(read.clone());
            self.unseen.pop_front();
        }
        let pending = self.table.pending.get(&identity);
        self.recorder.add(Read::Row {
            table: self.number,
            identity,
            version: row.clone(),
            own: pending.is_some_and(|pending| Some(pending.session) == self.reader.session),
        });
        Ok(())
    }

    /// The last row matches the whole condition.
    pub(super) fn matched(&self) {
        if self.one_by_one {
            self.recorder.returned.set(self.recorder.returned.get() + 1);
        }
    }

    /// `exhausted`: the scan has reached the end of the index.
    pub(super) fn finish(self, exhausted: bool) {
        let unseen = self.unseen.into_iter().filter(|_| exhausted);
        unseen.for_each(|(_, read)| self.recorder.add(read));
        if self.one_by_one {
            self.recorder.returned.set(0);
        }
    }
}
