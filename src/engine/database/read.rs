//! Reads of a snapshot: finds, sorts and projects rows, and gives expressions their scope.
//!
//! Must not change the database: `statement` takes the locks that a read has noted.

mod aggregate;
pub(super) mod conditions;
mod expression_locks;
pub(super) mod join;
mod lock_attempt;
mod lookup;
mod predicate;
mod scope;
mod union;

pub(super) use expression_locks::{ExpressionLocks, advisory_table};
pub(super) use lock_attempt::{LockAttempt, LockConflict};
pub(super) use predicate::ReadRecorder;
pub(super) use scope::{ReadScope, StatementScope};

use super::SessionId;
use super::meter::{Meter, SCAN_STEPS};
use super::table::StoredTable;
use crate::base::sorting::SharedSort;
use crate::base::value::{Row, Value};
use crate::model::expression::{ErrorClass, Expr, Failure, Scope, evaluate, is_true};
use crate::model::sql::{Delete, Extent, Items, Join, OrderBy, Select, Statement, Update};
use aggregate::Group;
use lookup::Scan;
use std::cell::RefCell;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A locking sub-select and its rows.
pub(super) type LockingSubselect = (Rc<Select>, Vec<Row>);

/// A finished step of a `with` and the rows that it returned.
pub(super) type FinishedStep = (Rc<Statement>, Vec<Row>);

/// Evaluated sub-selects by their address: their rows, unless they depend on the outer row.
type EvaluatedSubselects = BTreeMap<*const Select, Option<Vec<Row>>>;

/// Reads a snapshot with the uncommitted changes of one session.
pub(super) struct SnapshotReader<'a> {
    tables: &'a [Rc<StoredTable>],
    /// `None`: only committed rows.
    session: Option<SessionId>,
    /// The statement's locking sub-selects, which ran before it.
    locked: &'a [LockingSubselect],
    /// Results of sub-selects that do not depend on the outer row; like PostgreSQL's InitPlans they run once. The statement outlives
    /// the reader, so an address identifies a select.
    memo: RefCell<EvaluatedSubselects>,
    /// The rows of the last round of the innermost recursive union.
    working_table: RefCell<Vec<Row>>,
    pub(super) meter: &'a Meter,
    /// Records the reads of a serializable transaction.
    recorder: Option<&'a ReadRecorder>,
    /// The finished steps of the same `with`.
    steps: &'a [FinishedStep],
    /// Locks that expressions take; `None` where they cannot.
    locks: Option<&'a ExpressionLocks>,
}

/// The part of a statement that finds rows.
#[derive(Clone, Copy)]
pub(super) struct RowQuery<'a> {
    pub table: u16,
    pub join: Option<&'a Join>,
    /// The first part of the join is the table of an `update` or `delete`.
    pub changes: bool,
    pub filter: Option<&'a Expr>,
    pub order_by: &'a [OrderBy],
}

impl<'a> RowQuery<'a> {
    pub(super) fn of(select: &'a Select) -> RowQuery<'a> {
        RowQuery {
            table: select.table,
            join: select.join.as_deref(),
            changes: false,
            filter: select.filter.as_ref(),
            order_by: &select.order_by,
        }
    }

    /// The rows to change.
    pub(super) fn of_update(update: &'a Update) -> RowQuery<'a> {
        RowQuery::unordered(update.table, update.join.as_deref(), update.filter.as_ref())
    }

    /// The rows to delete.
    pub(super) fn of_delete(delete: &'a Delete) -> RowQuery<'a> {
        RowQuery::unordered(delete.table, delete.join.as_deref(), delete.filter.as_ref())
    }

    /// Rows in any sequence; those of the first part of a join are to be changed.
    pub(super) fn unordered(table: u16, join: Option<&'a Join>, filter: Option<&'a Expr>) -> RowQuery<'a> {
        RowQuery {
            table,
            join,
            changes: join.is_some(),
            filter,
            order_by: &[],
        }
    }
}

impl<'a> SnapshotReader<'a> {
    pub(super) fn new(
        tables: &'a [Rc<StoredTable>],
        session: Option<SessionId>,
        locked: &'a [LockingSubselect],
        meter: &'a Meter,
    ) -> SnapshotReader<'a> {
        SnapshotReader {
            tables,
            session,
            locked,
            memo: RefCell::default(),
            working_table: RefCell::new(Vec::new()),
            meter,
            recorder: None,
            steps: &[],
            locks: None,
        }
    }

    /// Gives the reader what a whole statement has: the steps before it, and the locks of its expressions.
    pub(super) fn in_statement(mut self, steps: &'a [FinishedStep], locks: &'a ExpressionLocks) -> SnapshotReader<'a> {
        self.steps = steps;
        self.locks = Some(locks);
        self
    }

    /// Records its reads.
    pub(super) fn recording(mut self, recorder: Option<&'a ReadRecorder>) -> SnapshotReader<'a> {
        self.recorder = recorder;
        self
    }

    /// The result rows of a select that takes no locks.
    pub(super) fn select(&self, select: &Select, outer: &dyn Scope) -> Result<Vec<Row>, Failure> {
        let (limit, offset) = (self.limit(select, outer)?, self.offset(select, outer)?);
        if let Some(groups) = &select.groups {
            let rows = self.grouped(select, groups, outer)?;
            return Ok(rows.into_iter().skip(offset).take(limit).collect());
        }
        let wanted = if select.items.aggregates {
            usize::MAX
        } else {
            limit.saturating_add(offset)
        };
        let rows = self.find_numbered(select, wanted, outer)?;
        let mut result = if select.items.aggregates {
            vec![self.fold(&select.items, &Group::of_all(rows), outer)?]
        } else {
            let project = |(_, row): &(u64, Row)| self.project(&select.items, row, outer);
            rows.iter()
                .skip(offset)
                .map(project)
                .collect::<Result<Vec<Row>, Failure>>()?
        };
        result.truncate(limit);
        Ok(result)
    }

    /// The rows of a select in `from` or `insert … select`, which ran before if it locks.
    pub(super) fn rows_of(&self, select: &Select, outer: &dyn Scope) -> Result<Vec<Row>, Failure> {
        self.sub_select(select, outer)
    }

    /// The rows of a select, with `row_number()` if it has one: that is counted before `order by` and `limit`.
    fn find_numbered(&self, select: &Select, wanted: usize, outer: &dyn Scope) -> Result<Vec<(u64, Row)>, Failure> {
        let query = RowQuery::of(select);
        if select.windows.is_empty() {
            return self.find(query, wanted, outer);
        }
        let rows = self.find(RowQuery { order_by: &[], ..query }, usize::MAX, outer)?;
        let rows = self.number_rows(&select.windows, rows, outer)?;
        self.sorted(rows, query.order_by, wanted, outer)
    }

    /// The value of `offset`.
    pub(super) fn offset(&self, select: &Select, outer: &dyn Scope) -> Result<usize, Failure> {
        match &select.offset {
            Some(offset) => Ok(self.row_count(offset, "OFFSET", outer)?.unwrap_or(0)),
            None => Ok(0),
        }
    }

    /// The version of a row that the snapshot shows.
    pub(super) fn version(&self, table: u16, identity: u64) -> Option<&Row> {
        let table = self.tables.get(usize::from(table))?;
        table.visible(self.session, identity)
    }

    /// The last commit before the snapshot that changed the keys of a row.
    pub(super) fn key_change(&self, table: u16, identity: u64) -> Option<u32> {
        let table = self.tables.get(usize::from(table))?;
        table.key_changes.get(&identity).copied()
    }

    /// The value of `limit`.
    pub(super) fn limit(&self, select: &Select, outer: &dyn Scope) -> Result<usize, Failure> {
        match &select.limit {
            Some(limit) => Ok(self.row_count(limit, "LIMIT", outer)?.unwrap_or(usize::MAX)),
            None => Ok(usize::MAX),
        }
    }

    /// `None` for null.
    fn row_count(&self, expr: &Expr, clause: &str, outer: &dyn Scope) -> Result<Option<usize>, Failure> {
        match evaluate(expr, &self.rowless_scope(outer))? {
            Value::Null => Ok(None),
            Value::Int(n) => match usize::try_from(n) {
                Ok(n) => Ok(Some(n)),
                Err(_) => Err(Failure::new(
                    ErrorClass::Error,
                    format!("{clause} must not be negative"),
                )),
            },
            other => {
                let kind = crate::model::expression::type_name(&other);
                let detail = format!("argument of {clause} must be type bigint, not type {kind}");
                Err(Failure::new(ErrorClass::Error, detail))
            }
        }
    }

    /// The first `wanted` matching rows, in the order of the query, else in the order of the index that finds them, else in
    /// insertion order.
    pub(super) fn find(&self, query: RowQuery, wanted: usize, outer: &dyn Scope) -> Result<Vec<(u64, Row)>, Failure> {
        // The sub-selects of the conditions must not take it.
        let one_by_one = self.recorder.is_some_and(ReadRecorder::take_one_by_one);
        self.count_analysis(query.filter)?;
        if self.is_constant_false(query.filter, outer) {
            return Ok(Vec::new());
        }
        if let Some(join) = query.join {
            let limit = if query.order_by.is_empty() { wanted } else { usize::MAX };
            let rows = self.joined(join, query, limit, outer)?;
            return self.sorted(rows, query.order_by, wanted, outer);
        }
        let Some(table) = self.tables.get(usize::from(query.table)) else {
            return Ok(Vec::new());
        };
        let mut scan = self.scan(table, query, outer);
        scan.one_by_one = one_by_one && scan.is_sorted;
        if scan.is_sorted {
            return self.matching(query, table, scan, wanted, outer);
        }
        let rows = self.matching(query, table, scan, usize::MAX, outer)?;
        self.sorted(rows, query.order_by, wanted, outer)
    }

    /// True if a condition that does not depend on the row is not true. As in PostgreSQL, which checks it once and first ("One-Time
    /// Filter"), no row is read then. An error in it is raised only if there is a row.
    fn is_constant_false(&self, filter: Option<&Expr>, outer: &dyn Scope) -> bool {
        let mut all = Vec::new();
        conditions::collect_conditions(filter, &mut all);
        let constant = all.into_iter().filter(|condition| conditions::is_constant(condition));
        let scope = self.rowless_scope(outer);
        constant
            .into_iter()
            .any(|condition| is_true(condition, &scope) == Ok(false))
    }

    fn matching<'s>(
        &'s self,
        query: RowQuery<'s>,
        table: &'s StoredTable,
        scan: Scan<'s>,
        limit: usize,
        outer: &'s dyn Scope,
    ) -> Result<Vec<(u64, Row)>, Failure> {
        let mut found = Vec::new();
        let mut reads = self.begin_reads(query, table, &scan, outer)?;
        let mut rows = scan.rows;
        while found.len() < limit
            && let Some((identity, row)) = rows.next()
        {
            self.meter.read_row()?;
            if let Some(reads) = &mut reads {
                reads.reach(identity, row)?;
            }
            if self.matches(query.filter, row, outer)? {
                found.push((identity, row.clone()));
                if let Some(reads) = &reads {
                    reads.matched();
                }
            }
        }
        if let Some(reads) = reads {
            reads.finish(found.len() < limit);
        }
        Ok(found)
    }

    /// Counts a walk through expressions, with their sub-selects.
    fn count_analysis<'e>(&self, exprs: impl IntoIterator<Item = &'e Expr>) -> Result<(), Failure> {
        let mut extent = Extent::after(0);
        exprs.into_iter().for_each(|expr| extent.add_expr(expr, 0));
        self.meter.spend(SCAN_STEPS + 2 * extent.parts)
    }

    pub(super) fn matches(&self, filter: Option<&Expr>, row: &Row, outer: &dyn Scope) -> Result<bool, Failure> {
        match filter {
            Some(filter) => is_true(filter, &self.scope(row, outer)),
            None => Ok(true),
        }
    }

    /// Evaluates the select items for a row.
    pub(super) fn project(&self, items: &Items, row: &Row, outer: &dyn Scope) -> Result<Row, Failure> {
        self.meter.spend(4 * items.exprs.len() as u64)?;
        let scope = self.scope(row, outer);
        let values = items.exprs.iter().map(|expr| evaluate(expr, &scope));
        Ok(Row::new(
            Rc::clone(&items.names),
            values.collect::<Result<Vec<Value>, Failure>>()?,
        ))
    }

    /// Sorts as PostgreSQL does: nulls last, or first when descending; equal rows keep their order.
    fn sorted(
        &self,
        rows: Vec<(u64, Row)>,
        order_by: &[OrderBy],
        wanted: usize,
        outer: &dyn Scope,
    ) -> Result<Vec<(u64, Row)>, Failure> {
        if !order_by.is_empty() {
            self.count_sorting(rows.len())?;
        }
        let mut keyed = Vec::with_capacity(rows.len());
        for (identity, row) in rows {
            let scope = self.scope(&row, outer);
            let keys = order_by.iter().map(|by| evaluate(&by.expr, &scope));
            keyed.push((keys.collect::<Result<Vec<Value>, Failure>>()?, identity, row));
        }
        keyed.sort_shared_by(|(a, ..), (b, ..)| compare_keys(a, b, order_by));
        keyed.truncate(wanted);
        Ok(keyed.into_iter().map(|(_, identity, row)| (identity, row)).collect())
    }

    fn count_sorting(&self, rows: usize) -> Result<(), Failure> {
        self.meter.spend(rows as u64 * u64::from(rows.max(1).ilog2()))
    }

    pub(super) fn scope<'s>(&'s self, row: &'s Row, outer: &'s dyn Scope) -> ReadScope<'s> {
        ReadScope {
            reader: self,
            row: Some(row),
            outer,
        }
    }

    /// The scope of expressions that do not depend on a row: `limit`, looked-up keys, inserted values.
    pub(super) fn rowless_scope<'s>(&'s self, outer: &'s dyn Scope) -> ReadScope<'s> {
        ReadScope {
            reader: self,
            row: None,
            outer,
        }
    }

    fn sub_select(&self, select: &Select, scope: &dyn Scope) -> Result<Vec<Row>, Failure> {
        let rows = self.rows_once(select, scope)?;
        self.meter.spend(rows.len() as u64)?;
        Ok(rows)
    }

    /// Evaluates a sub-select, unless its rows are known.
    fn rows_once(&self, select: &Select, scope: &dyn Scope) -> Result<Vec<Row>, Failure> {
        if let Some((_, rows)) = self.locked.iter().find(|(locked, _)| std::ptr::eq(&**locked, select)) {
            return Ok(rows.clone());
        }
        let evaluated = self.memo.borrow().get(&std::ptr::from_ref(select)).cloned();
        if select.lock.is_some() && self.locks.is_some() {
            // The others that lock have run before the statement.
            return self.select_with_locks(select, usize::MAX, scope);
        }
        match evaluated {
            Some(Some(rows)) => Ok(rows),
            Some(None) => self.select(select, scope),
            None => {
                let rows = self.select(select, scope)?;
                let kept = (!conditions::depends_on_outer_row(select)).then(|| rows.clone());
                self.memo.borrow_mut().insert(std::ptr::from_ref(select), kept);
                Ok(rows)
            }
        }
    }
}

fn compare_keys(a: &[Value], b: &[Value], order_by: &[OrderBy]) -> Ordering {
    let nulls_last = |a: &Value, b: &Value| (*a == Value::Null).cmp(&(*b == Value::Null)).then_with(|| a.cmp(b));
    a.iter()
        .zip(b)
        .zip(order_by)
        .map(|((a, b), by)| match by.descending {
            false => nulls_last(a, b),
            true => nulls_last(b, a),
        })
        .find(|ordering| ordering.is_ne())
        .unwrap_or(Ordering::Equal)
}
