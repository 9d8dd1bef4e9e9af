//! `select … for update`.

use super::{Executor, Interruption, LockPurpose, LockedRow};
use crate::base::value::Row;
use crate::engine::database::read::join::{ctid_column, fill, identity_of};
use crate::engine::database::read::{ReadRecorder, RowQuery};
use crate::model::expression::{ErrorClass, Expr, Failure};
use crate::model::sql::{Join, RowSource, Select};
use std::rc::Rc;

impl Executor<'_> {
    /// Locks rows in the order of the select until its limit is reached. Skipped and deleted rows, and rows that match no longer, do
    /// not count. A row that has changed since the snapshot keeps its position.
    pub(super) fn select_and_lock(&mut self, select: &Select) -> Result<Vec<Row>, Interruption> {
        if select.folds_rows() {
            let detail = "FOR UPDATE is not allowed with aggregate functions";
            return Err(Failure::new(ErrorClass::Error, detail).into());
        }
        let Some(lock) = select.lock else {
            return Ok(self.reader.select(select, self.scope)?);
        };
        // As in PostgreSQL the rows before the offset are locked, too.
        let offset = self.reader.offset(select, self.scope)?;
        let limit = self.reader.limit(select, self.scope)?.saturating_add(offset);
        let purpose = LockPurpose::Select(lock);
        self.continue_reads(select)?;
        while self.progress.result.len() < limit {
            let Some(seen) = self.next_row(select, limit)? else {
                break;
            };
            self.report_reads_up_to(self.progress.position)?;
            let locked = match &select.join {
                Some(join) => self.lock_joined(join, select.filter.as_ref(), &seen.1, purpose)?,
                None => self.lock_matching(select.table, select.filter.as_ref(), &seen, purpose)?,
            };
            if let Some(row) = locked {
                let row = self.reader.project(&select.items, &row, self.scope)?;
                self.progress.result.push(row);
            }
            self.progress.position += 1;
        }
        self.finish_reads(self.progress.result.len() < limit)?;
        let mut rows = std::mem::take(&mut self.progress.result);
        rows.drain(..offset.min(rows.len()));
        Ok(rows)
    }

    /// Locks the rows of a joined row, and returns it with their newest versions if it still matches.
    fn lock_joined(
        &mut self,
        join: &Join,
        filter: Option<&Expr>,
        seen: &Row,
        purpose: LockPurpose,
    ) -> Result<Option<Row>, Interruption> {
        let mut values = seen.values().to_vec();
        for (number, part) in join.parts.iter().enumerate() {
            let RowSource::Table(table) = part.rows else { continue };
            let ctid = seen.values().get(ctid_column(join, number));
            let Some(identity) = ctid.and_then(identity_of).filter(|_| part.locked) else {
                continue;
            };
            match self.lock_row(table, identity, purpose)? {
                LockedRow::Locked(newest) => fill(join, number, identity, &newest, &mut values),
                LockedRow::Deleted | LockedRow::Skipped => return Ok(None),
            }
        }
        let newest = Row::new(Rc::clone(seen.names()), values);
        if newest == *seen {
            return Ok(Some(newest));
        }
        let mut matches = self.reader.matches(filter, &newest, self.scope)?;
        for part in join.parts.iter().filter(|part| !part.optional) {
            matches = matches && self.reader.matches(part.on.as_ref(), &newest, self.scope)?;
        }
        Ok(matches.then_some(newest))
    }

    /// The current row. Looks up as many rows as the limit says, then twice as many each time they do not reach it.
    fn next_row(&mut self, select: &Select, limit: usize) -> Result<Option<(u64, Row)>, Failure> {
        while self.progress.position >= self.progress.rows.len() && self.progress.rows.len() >= self.progress.wanted {
            let wanted = self.progress.wanted.saturating_mul(2).max(limit);
            self.find_rows_to_lock(select, wanted)?;
            if self.progress.wanted == usize::MAX {
                break;
            }
        }
        Ok(self.progress.rows.get(self.progress.position).cloned())
    }

    fn find_rows_to_lock(&mut self, select: &Select, wanted: usize) -> Result<(), Failure> {
        self.reads.into_iter().for_each(ReadRecorder::begin_anew);
        self.progress.rows = self.reader.find(RowQuery::of(select), wanted, self.scope)?;
        self.progress.wanted = wanted;
        Ok(())
    }

    /// After a wait the scan of a serializable transaction continues behind the current row, and reads what others have written
    /// meanwhile.
    fn continue_reads(&mut self, select: &Select) -> Result<(), Failure> {
        let Some(reads) = self.reads.filter(|_| self.progress.wanted > 0) else {
            return Ok(());
        };
        self.find_rows_to_lock(select, self.progress.wanted)?;
        while reads.next_up_to(self.progress.position).is_some() {}
        Ok(())
    }

    /// `exhausted`: the scan has reached its end. Else it has not reached further rows, but reads of the select items remain.
    fn finish_reads(&mut self, exhausted: bool) -> Result<(), Failure> {
        if exhausted {
            return self.report_reads();
        }
        self.report_reads_up_to(0)?;
        self.reads.into_iter().for_each(ReadRecorder::clear);
        Ok(())
    }
}
