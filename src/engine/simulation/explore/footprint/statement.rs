//! Footprint of a statement: alone, within a transaction, and at the end of the transaction.
//!
//! Read committed does not see uncommitted rows, so an open insert and a select commute. A database with other
//! isolation levels or prepared transactions counts as one resource.

use super::{Footprint, Footprints, NOTHING, StatementFootprint, TableFootprint, statement_of};
use crate::model::expression::{Expr, Function};
use crate::model::program::{Instruction, Program, Service};
use crate::model::sql::{DatabaseSchema, Default, Isolation, Join, Select, Statement, TableSchema, tables};
use std::rc::Rc;

/// Resources that a transaction holds until its end, and those that its commit adds.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TransactionEnd {
    pub held: u128,
    pub committed: u128,
}

impl Footprints {
    pub(super) fn statements_of(&self, program: &Program, service: &Service) -> Vec<Option<StatementFootprint>> {
        let ends: Vec<TransactionEnd> = (0..self.databases.len() as u16)
            .map(|database| self.end(program, service, database))
            .collect();
        let statement = |instruction: &Instruction| {
            let (database, statement) = statement_of(instruction)?;
            Some(self.statement_of(program, database, statement, ends[usize::from(database)]))
        };
        service.code.iter().map(statement).collect()
    }

    /// Upper bound over all transactions of a service.
    pub(super) fn end(&self, program: &Program, service: &Service, database: u16) -> TransactionEnd {
        let own = service.code.iter().filter_map(statement_of);
        let own = own.filter(|(of, _)| *of == database).map(|(_, statement)| statement);
        own.fold(TransactionEnd::default(), |end, statement| {
            let change = self.change(program, database, statement);
            TransactionEnd {
                held: end.held | change.held,
                committed: end.committed | change.committed,
            }
        })
    }

    fn statement_of(
        &self,
        program: &Program,
        database: u16,
        statement: &Statement,
        end: TransactionEnd,
    ) -> StatementFootprint {
        let either_way = |touches| StatementFootprint {
            database,
            alone: touches,
            within: touches,
        };
        if self.databases[usize::from(database)].indivisible {
            return either_way(self.database(database));
        }
        match statement {
            // Visible only to its session.
            Statement::Begin(_) | Statement::Savepoint(_) => either_way(NOTHING),
            Statement::Commit => either_way(Footprint::writing(end.held | end.committed)),
            Statement::Rollback | Statement::RollbackTo(_) => either_way(Footprint::writing(end.held)),
            _ => {
                let reads = self.reads(database, statement);
                let change = self.change(program, database, statement);
                let touches = |writes| Footprint { reads, writes };
                StatementFootprint {
                    database,
                    alone: touches(change.held | change.committed),
                    // A failure ends the transaction.
                    within: touches(change.held | end.held),
                }
            }
        }
    }

    /// Rows that a statement reads, with its sub-selects.
    fn reads(&self, database: u16, statement: &Statement) -> u128 {
        let all = &self.databases[usize::from(database)].tables;
        let rows = |table: u16, join: &Option<Rc<Join>>| {
            let read = tables(table, join)
                .into_iter()
                .filter_map(|table| all.get(usize::from(table)));
            read.fold(0, |rows, table| rows | table.rows)
        };
        let own = |statement: &Statement| match statement {
            Statement::Select(select) => rows(select.table, &select.join),
            Statement::Update(update) => rows(update.table, &update.join),
            Statement::Delete(delete) => rows(delete.table, &delete.join),
            // Inserts read only keys.
            _ => 0,
        };
        let steps = statement.steps().into_iter().fold(0, |all, step| all | own(step));
        sub_selects(statement)
            .iter()
            .fold(steps, |all, select| all | rows(select.table, &select.join))
    }

    fn change(&self, program: &Program, database: u16, statement: &Statement) -> TransactionEnd {
        if let Statement::With(with) = statement {
            let steps = with.steps.iter().map(|step| self.change(program, database, step));
            return steps.fold(TransactionEnd::default(), |all, step| TransactionEnd {
                held: all.held | step.held,
                committed: all.committed | step.committed,
            });
        }
        let locks = |select: &Select| {
            let all = &self.databases[usize::from(database)].tables;
            let locked = tables(select.table, &select.join).into_iter();
            let locked = locked.filter_map(|table| all.get(usize::from(table)));
            locked.fold(0, |locks, table| locks | table.locks)
        };
        let table = |table: u16| self.databases[usize::from(database)].tables[usize::from(table)];
        let schema = |table: u16| &program.databases[usize::from(database)].tables[usize::from(table)];
        let written = |of: TableFootprint, held| TransactionEnd {
            held,
            committed: of.rows | of.facts,
        };
        let mut change = match statement {
            Statement::Select(select) if select.lock.is_some() => TransactionEnd {
                held: locks(select),
                committed: 0,
            },
            Statement::Insert(insert) => {
                let of = table(insert.table);
                let updates = insert
                    .on_conflict
                    .as_ref()
                    .is_some_and(|conflict| conflict.update.is_some());
                written(of, of.keys | if updates { of.locks } else { 0 })
            }
            Statement::Update(update) => {
                let of = table(update.table);
                let keys = update
                    .set
                    .iter()
                    .any(|(column, _)| is_key(schema(update.table), *column));
                written(of, of.locks | if keys { of.keys } else { 0 })
            }
            Statement::Delete(delete) => {
                let of = table(delete.table);
                written(of, of.locks | of.keys)
            }
            _ => TransactionEnd::default(),
        };
        for select in sub_selects(statement).iter().filter(|select| select.lock.is_some()) {
            change.held |= locks(select);
        }
        change
    }
}

/// At any depth.
fn sub_selects(statement: &Statement) -> Vec<&Select> {
    let mut found = Vec::new();
    collect_sub_selects(statement.selects(), &mut found);
    found
}

fn collect_sub_selects<'e>(selects: Vec<&'e Rc<Select>>, found: &mut Vec<&'e Select>) {
    for select in selects {
        found.push(select);
        collect_sub_selects(select.selects(), found);
    }
}

/// True for a column that decides on the keys of a row, also by the condition of a partial index.
fn is_key(schema: &TableSchema, column: u16) -> bool {
    let decides = |filter: &Expr| filter.contains(&|part| *part == Expr::Column { depth: 0, column });
    let mut uniques = schema.uniques.iter();
    uniques.any(|unique| unique.columns.contains(&column) || unique.filter.as_ref().is_some_and(decides))
}

/// True if an expression draws a unique value, takes a lock that belongs to no table, or depends on all open transactions.
fn needs_whole_database_for(function: Function) -> bool {
    function.has_effects() || function.reads_transaction_ids()
}

/// True if a column gets such a value by default.
pub(super) fn has_default_with_effects(schema: &DatabaseSchema) -> bool {
    let mut columns = schema.tables.iter().flat_map(|table| &table.columns);
    columns.any(|column| matches!(&column.default, Default::Expr(default) if default.calls(&needs_whole_database_for)))
}

/// True for snapshots, dependencies between transactions, transactions that outlive their session, and advisory locks.
pub(super) fn needs_whole_database(statement: &Statement) -> bool {
    match statement {
        Statement::Begin(isolation) => *isolation != Isolation::ReadCommitted,
        Statement::PrepareTransaction(_) | Statement::CommitPrepared(_) | Statement::RollbackPrepared(_) => true,
        other => other.calls(&needs_whole_database_for),
    }
}
