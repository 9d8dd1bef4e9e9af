//! The parts of a statement: its expressions, sub-selects, steps and tables.

use super::{Delete, Insert, Items, Join, NO_TABLE, RowSource, Select, Statement, Update};
use crate::model::expression::{Expr, Function};
use std::rc::Rc;

impl Select {
    /// All expressions of the select, but not those of its sub-selects.
    pub fn exprs(&self) -> impl Iterator<Item = &Expr> {
        let order_by = self.order_by.iter().map(|by| &by.expr);
        let items = self.items.exprs.iter();
        let limits = self.limit.iter().chain(&self.offset);
        let windows = self.windows.iter().flat_map(|window| {
            let order_by = window.order_by.iter().map(|by| &by.expr);
            window.partition_by.iter().chain(order_by)
        });
        let all = items.chain(&self.filter).chain(order_by).chain(limits);
        all.chain(windows)
            .chain(self.group_exprs())
            .chain(conditions(&self.join))
    }

    /// The keys of `group by`, and the condition of `having`.
    pub(crate) fn group_exprs(&self) -> impl Iterator<Item = &Expr> {
        self.groups
            .iter()
            .flat_map(|groups| groups.keys.iter().chain(&groups.having))
    }

    /// True if a row of its result stands for many rows: it has aggregates or groups.
    pub(crate) fn folds_rows(&self) -> bool {
        self.items.aggregates || self.groups.is_some()
    }

    /// The selects directly inside: those of its expressions, then those of `from`.
    pub fn selects(&self) -> Vec<&Rc<Select>> {
        inner_selects(self.exprs(), &self.join)
    }

    /// The first table in its `from`. `None` if it reads only other selects, such as a part of `with`, or nothing.
    pub(crate) fn first_table(&self) -> Option<u16> {
        Some(self.table).filter(|table| *table != NO_TABLE)
    }

    /// The tables in its `from`, without those of its inner selects.
    pub(crate) fn tables(&self) -> Vec<u16> {
        self.first_table()
            .map_or_else(Vec::new, |first| tables(first, &self.join))
    }

    /// As [`Select::first_table`], or else the first table that one of its inner selects reads.
    pub(crate) fn source_table(&self) -> Option<u16> {
        let inner = || self.selects().into_iter().find_map(|select| select.source_table());
        self.first_table().or_else(inner)
    }

    /// True if its rows depend on those of a recursive union around it.
    pub fn reads_working_table(&self) -> bool {
        let parts = self.join.iter().flat_map(|join| &join.parts);
        let reads = |rows: &RowSource| match rows {
            RowSource::WorkingTable => true,
            RowSource::Select(select) => select.reads_working_table(),
            RowSource::Union(union) => !union.recursive && union.selects.iter().any(|one| one.reads_working_table()),
            RowSource::Table(_) | RowSource::Step(_) | RowSource::Unnest(_) => false,
        };
        let mut found = parts.into_iter().any(|part| reads(&part.rows));
        for expr in self.exprs() {
            expr.visit(&mut |inner| found |= inner.sub_select().is_some_and(|select| select.reads_working_table()));
        }
        found
    }
}

impl Join {
    /// The selects in `from`, and the parts of a `with` that only read.
    pub(crate) fn selects(&self) -> impl Iterator<Item = &Select> {
        self.parts.iter().filter_map(|part| match &part.rows {
            RowSource::Select(select) => Some(&**select),
            _ => None,
        })
    }

    /// The tables in `from`, but not those of its selects.
    pub fn tables(&self) -> impl Iterator<Item = u16> {
        self.parts.iter().filter_map(|part| match part.rows {
            RowSource::Table(table) => Some(table),
            _ => None,
        })
    }
}

/// The tables that a statement reads itself, without its sub-selects.
pub fn tables(table: u16, join: &Option<Rc<Join>>) -> Vec<u16> {
    match join {
        Some(join) => join.tables().collect(),
        None => vec![table],
    }
}

impl Statement {
    pub fn exprs(&self) -> Vec<&Expr> {
        match self {
            Statement::Select(select) => select.exprs().collect(),
            Statement::Insert(insert) => {
                let values = insert.rows.iter().flatten();
                let update = insert.on_conflict.iter().flat_map(|conflict| &conflict.update);
                let update = update.flat_map(|update| update.set.iter().map(|(_, expr)| expr).chain(&update.filter));
                values.chain(update).chain(items(&insert.returning)).collect()
            }
            Statement::Update(update) => {
                let new = update.set.iter().map(|(_, expr)| expr);
                let all = update.filter.iter().chain(new).chain(items(&update.returning));
                all.chain(conditions(&update.join)).collect()
            }
            Statement::Delete(delete) => {
                let all = delete.filter.iter().chain(items(&delete.returning));
                all.chain(conditions(&delete.join)).collect()
            }
            Statement::With(with) => with.steps.iter().flat_map(|step| step.exprs()).collect(),
            Statement::PrepareTransaction(identifier)
            | Statement::CommitPrepared(identifier)
            | Statement::RollbackPrepared(identifier) => vec![identifier],
            Statement::Begin(_)
            | Statement::Commit
            | Statement::Rollback
            | Statement::Savepoint(_)
            | Statement::RollbackTo(_) => Vec::new(),
        }
    }

    /// The selects directly inside: those of its expressions, then those of `from`, `using` and `insert … select`.
    pub fn selects(&self) -> Vec<&Rc<Select>> {
        match self {
            Statement::Select(select) => select.selects(),
            Statement::Update(Update { join, .. }) | Statement::Delete(Delete { join, .. }) => {
                inner_selects(self.exprs().into_iter(), join)
            }
            Statement::Insert(insert) => {
                let mut found = inner_selects(self.exprs().into_iter(), &None);
                found.extend(&insert.select);
                found
            }
            Statement::With(with) => with.steps.iter().flat_map(|step| step.selects()).collect(),
            _ => Vec::new(),
        }
    }

    /// The steps of a `with` in their order, else the statement itself.
    pub fn steps(&self) -> Vec<&Statement> {
        match self {
            Statement::With(with) => with.steps.iter().map(|step| &**step).collect(),
            other => vec![other],
        }
    }

    /// The statement that gives the result.
    pub fn main(&self) -> &Statement {
        match self {
            Statement::With(with) => with.steps.get(with.main).map_or(self, |step| &**step),
            other => other,
        }
    }

    /// True if an expression at any depth calls a function that `wanted` accepts.
    pub fn calls(&self, wanted: &dyn Fn(Function) -> bool) -> bool {
        self.nested_exprs().into_iter().any(|expr| expr.calls(wanted))
    }

    /// Its expressions, and those of its selects at any depth.
    pub(crate) fn nested_exprs(&self) -> Vec<&Expr> {
        let (mut selects, mut exprs) = (self.selects(), self.exprs());
        while let Some(select) = selects.pop() {
            exprs.extend(select.exprs());
            selects.extend(select.selects());
        }
        exprs
    }

    /// The statement itself if it is a select, and its selects at any depth.
    pub(crate) fn nested_selects(&self) -> Vec<&Select> {
        let mut found = Vec::new();
        for step in self.steps() {
            if let Statement::Select(select) = step {
                found.push(&**select);
            }
        }
        let mut open = self.selects();
        while let Some(select) = open.pop() {
            found.push(select);
            open.extend(select.selects());
        }
        found
    }

    /// True if one of its selects has `for update`, or a lock of another strength.
    pub(crate) fn has_lock_clause(&self) -> bool {
        self.nested_selects().iter().any(|select| select.lock.is_some())
    }

    /// True for an insert with `on conflict`, which no unique key can make fail.
    pub(crate) fn ignores_conflict(&self) -> bool {
        matches!(self.main(), Statement::Insert(insert) if insert.on_conflict.is_some())
    }

    /// True if it updates or deletes rows with `returning`.
    pub(crate) fn returns_changed_rows(&self) -> bool {
        self.steps().into_iter().any(|step| match step {
            Statement::Update(Update { returning, .. }) | Statement::Delete(Delete { returning, .. }) => {
                returning.is_some()
            }
            _ => false,
        })
    }

    /// The tables whose rows it selects, updates or deletes, also in sub-selects; each once.
    pub fn tables_read(&self) -> Vec<u16> {
        let mut found = Vec::new();
        for step in self.steps() {
            match step {
                Statement::Select(select) => found.extend(select.tables()),
                Statement::Update(Update { table, join, .. }) | Statement::Delete(Delete { table, join, .. }) => {
                    found.extend(tables(*table, join));
                }
                _ => {}
            }
        }
        let mut selects = self.selects();
        while let Some(select) = selects.pop() {
            found.extend(select.tables());
            selects.extend(select.selects());
        }
        let mut known = std::collections::BTreeSet::new();
        found.retain(|table| known.insert(*table));
        found
    }

    /// The tables that it inserts into, updates or deletes from.
    pub fn tables_written(&self) -> Vec<u16> {
        let written = |step: &Statement| match step {
            Statement::Insert(Insert { table, .. })
            | Statement::Update(Update { table, .. })
            | Statement::Delete(Delete { table, .. }) => Some(*table),
            _ => None,
        };
        self.steps().into_iter().filter_map(written).collect()
    }

    /// True for statements that change rows (insert, update, delete).
    pub fn writes(&self) -> bool {
        matches!(
            self,
            Statement::Insert(_) | Statement::Update(_) | Statement::Delete(_) | Statement::With(_)
        )
    }
}

/// The expressions of a join: its conditions, and the arrays of `unnest`.
fn conditions(join: &Option<Rc<Join>>) -> impl Iterator<Item = &Expr> {
    let parts = join.iter().flat_map(|join| &join.parts);
    parts.flat_map(|part| {
        let arrays = match &part.rows {
            RowSource::Unnest(arrays) => arrays.as_slice(),
            _ => &[],
        };
        arrays.iter().map(|(array, _)| array).chain(&part.on)
    })
}

fn inner_selects<'s>(exprs: impl Iterator<Item = &'s Expr>, join: &'s Option<Rc<Join>>) -> Vec<&'s Rc<Select>> {
    let mut found = Vec::new();
    exprs.for_each(|expr| expr.visit(&mut |inner| found.extend(inner.sub_select())));
    for part in join.iter().flat_map(|join| &join.parts) {
        match &part.rows {
            RowSource::Select(select) => found.push(select),
            RowSource::Union(union) => found.extend(&union.selects),
            RowSource::Table(_) | RowSource::WorkingTable | RowSource::Step(_) | RowSource::Unnest(_) => {}
        }
    }
    found
}

fn items(items: &Option<Items>) -> impl Iterator<Item = &Expr> {
    items.iter().flat_map(|items| &items.exprs)
}
