//! Facts about one step: its tables, locks, requests and transaction.

use crate::base::value::{Millis, Value};
use crate::model::expression::{Expr, Function, Operator};
use crate::model::program::conditions::condition_columns;
use crate::model::program::control_flow::{OpenTransaction, TransactionBorder};
use crate::model::program::{Party, Pc, Program, Relation, Request};
use crate::model::sql::{Select, Statement};

pub struct StepFacts<'p> {
    pub(super) program: &'p Program,
    pub pc: Pc,
    pub line: u32,
    pub request: &'p Request,
    /// A variable takes its result.
    pub has_result: bool,
    /// The inbox in which it stores the id of its message.
    pub inbox: Option<Relation>,
    /// It can run without an error before it.
    pub is_usual: bool,
    /// It inserts a row after an error, into a table that no step and no promise reads.
    pub is_log: bool,
    pub border: Option<(Party, TransactionBorder)>,
    pub transactions: Vec<OpenTransaction>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteKind {
    Insert,
    Update,
    Delete,
}

impl<'p> StepFacts<'p> {
    pub fn statement(&self) -> Option<&'p Statement> {
        self.request.sql().map(|(_, statement)| statement)
    }

    pub fn writes(&self) -> bool {
        self.statement().is_some_and(Statement::writes)
    }

    pub fn publishes(&self) -> bool {
        matches!(self.request, Request::Publish { .. })
    }

    pub fn calls(&self) -> bool {
        matches!(self.request, Request::CallOutside { .. } | Request::CallService { .. })
    }

    pub fn sends(&self) -> bool {
        self.publishes() || self.calls()
    }

    pub fn acknowledges(&self) -> bool {
        matches!(self.request, Request::Ack(_))
    }

    pub fn commits(&self) -> bool {
        matches!(self.border, Some((_, TransactionBorder::Commit)))
    }

    pub fn begins(&self) -> bool {
        matches!(self.border, Some((_, TransactionBorder::Begin)))
    }

    pub fn is_border(&self) -> bool {
        self.border.is_some()
    }

    pub fn is_border_of_broker(&self) -> bool {
        matches!(self.border, Some((Party::Broker(_), _)))
    }

    pub fn reads(&self) -> bool {
        matches!(self.statement(), Some(Statement::Select(_)))
    }

    pub fn reads_or_writes(&self) -> bool {
        self.reads() || self.writes()
    }

    pub fn calls_service(&self) -> bool {
        matches!(self.request, Request::CallService { .. })
    }

    pub fn nacks(&self) -> bool {
        matches!(self.request, Request::Nack { .. })
    }

    /// True for `ack` and `nack`.
    pub fn answers(&self) -> bool {
        self.acknowledges() || self.nacks()
    }

    pub fn inserts_into(&self, table: Relation) -> bool {
        self.tables_with(WriteKind::Insert).contains(&table)
    }

    pub fn is_inbox_entry(&self) -> bool {
        self.inbox.is_some()
    }

    /// The tables that it updates or deletes from.
    pub fn changed_tables(&self) -> Vec<Relation> {
        [self.tables_with(WriteKind::Update), self.tables_with(WriteKind::Delete)].concat()
    }

    pub fn changes_rows(&self) -> bool {
        !self.changed_tables().is_empty()
    }

    pub fn changes_rows_of(&self, table: Relation) -> bool {
        self.changed_tables().contains(&table)
    }

    /// True if a condition of its statement reads this column.
    pub fn asks_for_column(&self, table: Relation, column: u16) -> bool {
        self.statement()
            .is_some_and(|statement| condition_columns(statement, table).contains(&column))
    }

    /// True if a condition on this table reads a column that is in no unique key.
    pub fn asks_for_state_of(&self, table: Relation) -> bool {
        let Some((statement, schema)) = self.statement().zip(self.program.table_schema(table)) else {
            return false;
        };
        let is_key = |column: &u16| schema.uniques.iter().any(|key| key.columns.contains(column));
        self.selected_tables().contains(&table) && !condition_columns(statement, table).iter().all(is_key)
    }

    /// True for a change of an existing row. An insert is the work itself, not its mark, and so is a count.
    pub fn marks(&self) -> bool {
        let only_counts = self.counts() && self.counted_columns().len() == self.assignments().len();
        self.changes_rows() && !only_counts
    }

    pub fn has_effect(&self) -> bool {
        self.writes() && !self.is_log || self.sends()
    }

    pub fn is_slow(&self) -> bool {
        self.calls() || matches!(self.request, Request::Sleep(_))
    }

    /// The time that a `sleep` of a fixed length or a call of an outside party takes.
    pub fn duration(&self) -> Millis {
        match self.request {
            Request::Sleep(Expr::Literal(Value::Interval(time))) => *time,
            Request::CallOutside { outside, .. } => self.program.outsides[usize::from(*outside)].takes,
            _ => 0,
        }
    }

    pub fn is_work(&self) -> bool {
        self.has_effect() || self.is_slow()
    }

    pub fn has_lock_clause(&self) -> bool {
        self.statement().is_some_and(Statement::has_lock_clause)
    }

    /// True for a read that locks its rows.
    pub fn only_locks(&self) -> bool {
        self.has_lock_clause() && !self.writes()
    }

    pub fn uses_advisory_lock(&self) -> bool {
        let is_advisory = |function| matches!(function, Function::AdvisoryLock(_) | Function::AdvisoryUnlock);
        self.statement().is_some_and(|statement| statement.calls(&is_advisory))
    }

    /// The transaction that this request is a part of. A call is part of none.
    pub fn transaction(&self) -> Option<OpenTransaction> {
        self.transactions.iter().copied().find(|open| match self.request.sql() {
            Some((database, _)) => open.party == Party::Database(database),
            None => matches!(open.party, Party::Broker(_)) && (self.publishes() || self.acknowledges()),
        })
    }

    /// The databases with an open transaction.
    pub fn open_databases(&self) -> impl Iterator<Item = u16> {
        self.transactions.iter().filter_map(|open| match open.party {
            Party::Database(database) => Some(database),
            _ => None,
        })
    }

    /// The tables, queues and outside parties that it writes to.
    pub fn targets(&self) -> Vec<Relation> {
        self.program.written_by(self.request)
    }

    /// The queue that it empties, or the tables whose rows it takes. A change takes its own rows only with `returning`.
    pub fn sources(&self) -> Vec<Relation> {
        let mut sources = self.request.read_relations();
        if !self.statement().is_some_and(Statement::returns_changed_rows) {
            let changed = self.changed_tables();
            sources.retain(|table| !changed.contains(table));
        }
        sources
    }

    pub fn selects(&self) -> Vec<&'p Select> {
        self.statement().map_or_else(Vec::new, Statement::nested_selects)
    }

    /// The tables that its selects read, also those within a write.
    pub fn selected_tables(&self) -> Vec<Relation> {
        let Some((database, _)) = self.request.sql() else {
            return Vec::new();
        };
        let tables = self.selects().into_iter().flat_map(Select::tables);
        tables.map(|table| Relation::Table { database, table }).collect()
    }

    pub fn uses(&self, table: Relation) -> bool {
        self.targets().contains(&table) || self.selected_tables().contains(&table)
    }

    pub fn tables_with(&self, kind: WriteKind) -> Vec<Relation> {
        let Some((database, statement)) = self.request.sql() else {
            return Vec::new();
        };
        let tables = statement.steps().into_iter().filter_map(|part| match (kind, part) {
            (WriteKind::Insert, Statement::Insert(insert)) => Some(insert.table),
            (WriteKind::Update, Statement::Update(update)) => Some(update.table),
            (WriteKind::Delete, Statement::Delete(delete)) => Some(delete.table),
            _ => None,
        });
        tables.map(|table| Relation::Table { database, table }).collect()
    }

    pub fn assignments(&self) -> Vec<(Relation, u16, &'p Expr)> {
        self.request.assignments()
    }

    /// The columns that it counts up or down, as for stock or attempts.
    pub fn counted_columns(&self) -> Vec<(Relation, u16)> {
        let mut counted = Vec::new();
        for (table, column, value) in self.assignments() {
            if terms(vec![value]).contains(&&Expr::Column { depth: 0, column }) {
                counted.push((table, column));
            }
        }
        counted
    }

    pub fn counts(&self) -> bool {
        !self.counted_columns().is_empty()
    }

    /// The value of the program behind a `:variable` of its statement.
    pub fn parameter(&self, part: &Expr) -> Option<&'p Expr> {
        match (part, self.request) {
            (Expr::Parameter(slot), Request::Sql { parameters, .. }) => parameters.get(usize::from(*slot)),
            (Expr::Cast(inner, _), _) => self.parameter(inner),
            _ => None,
        }
    }
}

/// The parts of these expressions that are added or subtracted.
pub fn terms(exprs: Vec<&Expr>) -> Vec<&Expr> {
    operands(exprs, &[Operator::Add, Operator::Subtract])
}

pub fn operands<'e>(exprs: Vec<&'e Expr>, operators: &[Operator]) -> Vec<&'e Expr> {
    let mut found = Vec::new();
    for expr in exprs {
        expr.visit(&mut |part| {
            if let Expr::Binary(operator, left, right) = part
                && operators.contains(operator)
            {
                found.extend([&**left, &**right]);
            }
        });
    }
    found
}
