//! Decides whether a poll that found nothing with one `fresh` id finds nothing with the later ones, too.
//!
//! That is certain if its block only stores the id, sends it, or asks for the rows that have it, and no row has a later id.

use super::kernel::Kernel;
use super::trace::InstanceId;
use super::world::World;
use crate::base::value::{Name, Value};
use crate::model::expression::{Expr, Function, Operator, Slot, SqlType};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{AssignTarget, Instruction, Relation, Request};
use crate::model::sql::Statement;

impl Kernel<'_> {
    /// `prefixes` are those of the ids that the poller has drawn in its last round.
    pub(super) fn may_find_work_by_id(&self, (instance, trigger): (InstanceId, u16), prefixes: &[Name]) -> bool {
        let service = self.world.instance(instance).service;
        let block = TriggerBlock { service, trigger };
        let range = block.range(self.program);
        let code = &block.service(self.program).code[range.start as usize..range.end as usize];

        let ids = DrawnIds(code.iter().filter_map(variable_of_id).collect());
        code.iter().any(|instruction| ids.may_decide(instruction))
            || block
                .inputs(self.program)
                .into_iter()
                .any(|input| self.world.has_future_id(input, prefixes))
    }
}

impl World {
    fn has_future_id(&self, relation: Relation, prefixes: &[Name]) -> bool {
        let Relation::Table { database, table } = relation else {
            return false;
        };
        let mut values = self.database(database).rows(table).flat_map(|(_, row)| row.values());
        values.any(|value| matches!(value, Value::Text(text) if self.is_future_id(text, prefixes)))
    }

    fn is_future_id(&self, text: &str, prefixes: &[Name]) -> bool {
        let Some((prefix, number)) = text.rsplit_once('-') else {
            return false;
        };
        prefixes.iter().any(|drawn| **drawn == *prefix) && number.parse::<i64>().ok() > self.fresh.get(prefix).copied()
    }
}

/// The variables of a block that get a `fresh` id.
struct DrawnIds(Vec<Slot>);

impl DrawnIds {
    fn may_decide(&self, instruction: &Instruction) -> bool {
        match instruction {
            _ if variable_of_id(instruction).is_some() => false,
            Instruction::Spawn(_) => true,
            Instruction::Step {
                request: Request::Sql {
                    statement, parameters, ..
                },
                ..
            } => {
                let mut with_ids = (0..).zip(parameters).filter(|(_, value)| self.are_in(value));
                with_ids.any(|(slot, value)| !self.is_id(value) || !only_stores_or_looks_up(statement, slot))
            }
            // A poll that gets here has work.
            Instruction::Step {
                request: Request::Publish { .. } | Request::CallOutside { .. } | Request::CallService { .. },
                ..
            } => false,
            _ => instruction.exprs().into_iter().any(|expr| self.are_in(expr)),
        }
    }

    fn is_id(&self, expr: &Expr) -> bool {
        draws_id(expr) || matches!(expr, Expr::Local(slot) if self.0.contains(slot))
    }

    fn are_in(&self, expr: &Expr) -> bool {
        let mut is_found = expr.calls(&|function| function == Function::Fresh);
        expr.visit(&mut |part| is_found |= self.is_id(part));
        is_found
    }
}

fn draws_id(expr: &Expr) -> bool {
    matches!(expr, Expr::Call(Function::Fresh, prefix) if matches!(prefix[..], [Expr::Literal(_) | Expr::Me]))
}

fn variable_of_id(instruction: &Instruction) -> Option<Slot> {
    match instruction {
        Instruction::Set {
            place: AssignTarget::Local(slot),
            value,
            ..
        } if draws_id(value) => Some(*slot),
        _ => None,
    }
}

/// True if a parameter stands only in `set column = :id`, or in a `column = :id` that each row must meet.
fn only_stores_or_looks_up(statement: &Statement, slot: Slot) -> bool {
    let (filter, join, set) = match statement {
        // A poll that inserts has work.
        Statement::Insert(_) => return true,
        Statement::Select(select) => (&select.filter, &select.join, &[][..]),
        Statement::Update(update) => (&update.filter, &update.join, &update.set[..]),
        Statement::Delete(delete) => (&delete.filter, &delete.join, &[][..]),
        _ => return false,
    };
    let stores = set.iter().filter(|(_, value)| is_parameter(value, slot)).count();
    // The column of a join can be computed.
    let lookups = filter
        .as_ref()
        .filter(|_| join.is_none())
        .map_or(0, |filter| lookups(filter, slot));

    let mut uses = 0;
    for expr in statement.nested_exprs() {
        expr.visit(&mut |part| uses += usize::from(*part == Expr::Parameter(slot)));
    }
    uses == stores + lookups
}

fn lookups(condition: &Expr, slot: Slot) -> usize {
    match condition {
        Expr::Binary(Operator::And, left, right) => lookups(left, slot) + lookups(right, slot),
        Expr::Binary(Operator::Equal, left, right) => match (&**left, &**right) {
            (Expr::Column { .. }, value) | (value, Expr::Column { .. }) => usize::from(is_parameter(value, slot)),
            _ => 0,
        },
        _ => 0,
    }
}

fn is_parameter(expr: &Expr, slot: Slot) -> bool {
    match expr {
        Expr::Cast(value, SqlType::Text) => is_parameter(value, slot),
        _ => *expr == Expr::Parameter(slot),
    }
}
