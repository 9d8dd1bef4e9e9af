//! Tables whose rows are work to be passed on, such as an outbox or a list of jobs. Deleting a row there ends its work and undoes nothing.

use crate::base::value::Value;
use crate::judge::verdict::join::flatten;
use crate::model::expression::{Expr, Operator};
use crate::model::program::{Instruction, Program, Relation, Request, TriggerKind};
use crate::model::sql::Statement;

/// The way in which the rows of a table are passed on.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum WorkList {
    /// Other code reads and forwards the rows. Only that code or a cleanup deletes them.
    Relayed,
    /// The code that inserts a row sends something and deletes the row. That can be a compensation, too.
    SentAtOnce,
}

pub(super) fn work_list(program: &Program, relation: Relation) -> Option<WorkList> {
    let Relation::Table { database, table } = relation else {
        return None;
    };
    let uses: Vec<TableUse> = program
        .blocks()
        .map(|(trigger, code)| TableUse::of(program, (database, table), trigger, code))
        .collect();
    let mut relays = uses.iter().filter(|block| block.passes_on());
    let is_withdrawn = uses.iter().any(|block| block.deletes_on_request);
    if relays.any(|relay| relay.updates || relay.deletes || !is_withdrawn) {
        return Some(WorkList::Relayed);
    }
    let is_sent_at_once = uses.iter().any(|block| block.inserts && block.sends && block.deletes);
    is_sent_at_once.then_some(WorkList::SentAtOnce)
}

/// The use of the table by the code of one trigger.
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
    fn of(program: &Program, work_list: (u16, u16), trigger: &TriggerKind, code: &[Instruction]) -> TableUse {
        let mut found = TableUse {
            reads: matches!(*trigger, TriggerKind::Follow { database, table, .. } if (database, table) == work_list),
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
                    Relation::Table { database, table } => found.writes_other_table |= (database, table) != work_list,
                    _ => found.sends = true,
                }
            }
            match request {
                Request::CallService { .. } => found.sends = true,
                Request::Sql {
                    database, statement, ..
                } if *database == work_list.0 => found.add(statement, work_list.1, is_request),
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

    /// Code that fills the table reads it only to recognise duplicates.
    fn passes_on(&self) -> bool {
        self.reads && !self.inserts && (self.sends || self.writes_other_table)
    }
}

/// Returns true for `id = :id` and `id = 7`, false for `sent`, `sent = true` and `created < …`.
fn names_row(filter: &Expr) -> bool {
    let is_key = |value: &Expr| matches!(value, Expr::Parameter(_) | Expr::Literal(Value::Int(_)));
    let mut conditions = flatten(filter, Operator::And).into_iter();
    conditions.any(|condition| matches!(condition, Expr::Binary(Operator::Equal, a, b) if is_key(a) || is_key(b)))
}
