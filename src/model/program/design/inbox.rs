//! Finds the entries in an inbox: the inserts by which a handler learns whether it has seen its message before.

use super::block::BlockFacts;
use super::step::StepFacts;
use super::variables::Derived;
use crate::model::expression::{ErrorClass, Expr};
use crate::model::program::{Instruction, Relation, TriggerKind};
use crate::model::sql::Statement;

impl<'p> BlockFacts<'p> {
    /// `None` for an insert into a counted table, which is idempotent work.
    pub(super) fn inbox_entered_by(&self, step: &StepFacts<'p>) -> Option<Relation> {
        let (database, statement) = step.request.sql()?;
        let Statement::Insert(insert) = statement.main() else {
            return None;
        };
        let table = Relation::Table {
            database,
            table: insert.table,
        };
        let gets_messages = self.receives() || self.is_handler() || matches!(self.kind, TriggerKind::Follow { .. });
        (gets_messages && self.asks_for_row(step, table) && !self.is_counted(table)).then_some(table)
    }

    /// True if the pass takes another way when the row is there: by `on duplicate`, by the result of the insert, or by a look-up.
    fn asks_for_row(&self, insert: &StepFacts<'p>, table: Relation) -> bool {
        let mut handlers = self.service.handlers_of(insert.pc);
        if handlers.any(|handler| handler.classes.contains(&ErrorClass::Duplicate)) {
            return true;
        }
        if insert.statement().is_some_and(Statement::ignores_conflict) && self.branches_on(insert) {
            return true;
        }
        let mut lookups = self.steps.iter().filter(|step| step.selected_tables().contains(&table));
        lookups.any(|lookup| self.branches_on(lookup))
    }

    fn branches_on(&self, step: &StepFacts<'p>) -> bool {
        let Some(result) = Derived::from_result(step, self) else {
            return false;
        };
        self.code()
            .any(|(_, instruction)| matches!(instruction, Instruction::Unless { .. }) && result.is_read_by(instruction))
    }
}

impl<'p> StepFacts<'p> {
    /// The values of the program by which an entry in an inbox knows its message: `m.id`. They are those of its unique key; in an inbox
    /// without one, any value can be looked up.
    pub fn stored_ids(&self) -> Vec<&'p Expr> {
        let schema = self.inbox.and_then(|inbox| self.program.table_schema(inbox));
        let (Some(schema), Some(Statement::Insert(insert))) = (schema, self.statement().map(Statement::main)) else {
            return Vec::new();
        };
        let keys = schema.uniques.iter().filter(|key| schema.is_chosen(key));
        let key_columns = Vec::from_iter(keys.flat_map(|key| &key.columns));

        let mut ids = Vec::new();
        for (column, value) in insert.columns.iter().zip(insert.rows.first().into_iter().flatten()) {
            if key_columns.is_empty() || key_columns.contains(&column) {
                value.visit(&mut |part| ids.extend(self.parameter(part)));
            }
        }
        // A cast and its operand give the same value.
        ids.dedup();
        ids
    }
}
