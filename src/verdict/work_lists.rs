//! Tables whose rows are work to be passed on, such as an outbox or a list of jobs. Deleting a row there ends its work and undoes nothing.

use super::join::flatten;
use crate::expression::{Expr, Operator};
use crate::program::{Instruction, Program, Relation, Request, TriggerKind};
use crate::sql::Statement;
use crate::value::Value;

/// Returns true if code passes the rows of the table on, and deletions are its own or those of a cleanup.
pub(super) fn is_work_list(program: &Program, database: u16, table: u16) -> bool {
    let uses: Vec<TableUse> = program
        .blocks()
        .map(|(trigger, code)| TableUse::of(program, (database, table), trigger, code))
        .collect();
    let mut relays = uses.iter().filter(|block| block.passes_on());
    let is_withdrawn = uses.iter().any(|block| block.deletes_on_request);
    relays.any(|relay| relay.updates || relay.deletes || !is_withdrawn)
}

/// What the code of one trigger does with the table.
#[derive(Default)]
struct TableUse {
    reads: bool,
    inserts: bool,
    updates: bool,
    deletes: bool,
    /// A request or message names the row to delete.
    deletes_on_request: bool,
    /// Publishes a message or makes a call.
    sends: bool,
    writes_other_table: bool,
}

impl TableUse {
    fn of(program: &Program, own: (u16, u16), trigger: &TriggerKind, code: &[Instruction]) -> TableUse {
        let mut found = TableUse {
            reads: matches!(*trigger, TriggerKind::Follow { database, table, .. } if (database, table) == own),
            ..TableUse::default()
        };
        let is_request = matches!(
            trigger,
            TriggerKind::At { .. } | TriggerKind::Handle { .. } | TriggerKind::Receive { .. }
        );
        for instruction in code {
            let Instruction::Step { request, .. } = instruction else {
                continue;
            };
            for written in program.written_by(request) {
                match written {
                    Relation::Table { database, table } => found.writes_other_table |= (database, table) != own,
                    _ => found.sends = true,
                }
            }
            match request {
                Request::CallService { .. } => found.sends = true,
                Request::Sql {
                    database, statement, ..
                } if *database == own.0 => found.add(statement, own.1, is_request),
                _ => {}
            }
        }
        found
    }

    fn add(&mut self, statement: &Statement, table: u16, is_request: bool) {
        for step in statement.steps() {
            match step {
                Statement::Insert(insert) if insert.table == table => self.inserts = true,
                Statement::Update(update) if update.table == table => {
                    self.updates = true;
                    self.reads |= update.returning.is_some();
                }
                Statement::Delete(delete) if delete.table == table => {
                    self.deletes = true;
                    self.reads |= delete.returning.is_some();
                    self.deletes_on_request |= is_request && delete.filter.as_ref().is_some_and(names_row);
                }
                _ => self.reads |= step.tables_read().contains(&table),
            }
        }
    }

    /// Code that fills the table reads it only to recognise duplicates, unless it sends its own row at once and then deletes it.
    fn passes_on(&self) -> bool {
        match self.inserts {
            true => self.sends && self.deletes,
            false => self.reads && (self.sends || self.writes_other_table),
        }
    }
}

/// Returns true for `id = :id` and `id = 7`, false for `sent`, `sent = true` and `created < …`.
fn names_row(filter: &Expr) -> bool {
    let is_key = |value: &Expr| matches!(value, Expr::Parameter(_) | Expr::Literal(Value::Int(_)));
    let mut conditions = flatten(filter, Operator::And).into_iter();
    conditions.any(|condition| matches!(condition, Expr::Binary(Operator::Equal, a, b) if is_key(a) || is_key(b)))
}
