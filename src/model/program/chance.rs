//! Finds the instructions whose course a value of `random()` decides.
//!
//! Only variables are followed. A value in a row or message stays the same from one poll to the next.

use super::{AssignTarget, Instruction, Pc, Request, Service};
use crate::model::expression::{Expr, Function};
use crate::model::sql::Statement;
use std::collections::BTreeSet;

/// Returns each with the number of its service.
pub(crate) fn decisions(services: &[Service]) -> BTreeSet<(u16, Pc)> {
    let mut found = BTreeSet::new();
    for (number, service) in (0..=u16::MAX).zip(services) {
        let variables = RandomVariables::of(service);
        let deciding = (0..)
            .zip(&service.code)
            .filter(|(_, instruction)| variables.decide(instruction));
        found.extend(deciding.map(|(pc, _)| (number, pc)));
    }
    found
}

/// The variables of a service whose values depend on `random()`.
struct RandomVariables(Vec<AssignTarget>);

impl RandomVariables {
    fn of(service: &Service) -> RandomVariables {
        let mut variables = RandomVariables(Vec::new());
        loop {
            let count = variables.0.len();
            for instruction in &service.code {
                let new = variables
                    .assigned_by(instruction)
                    .filter(|place| !variables.0.contains(place));
                variables.0.extend(new);
            }
            if variables.0.len() == count {
                return variables;
            }
        }
    }

    /// The variable to which an instruction gives a random value.
    fn assigned_by(&self, instruction: &Instruction) -> Option<AssignTarget> {
        match instruction {
            Instruction::Set { place, value, .. } | Instruction::Append { place, value, .. } => {
                self.is_random(value, &[]).then_some(*place)
            }
            Instruction::Step {
                request: Request::Sql {
                    statement, parameters, ..
                },
                into,
                ..
            } => into.filter(|_| {
                statement
                    .nested_exprs()
                    .iter()
                    .any(|expr| self.is_random(expr, parameters))
            }),
            _ => None,
        }
    }

    fn decide(&self, instruction: &Instruction) -> bool {
        match instruction {
            // It can decide a later round, or another poll.
            _ if matches!(self.assigned_by(instruction), Some(AssignTarget::Memory(_))) => true,
            Instruction::Unless { condition: value, .. } | Instruction::ForStart { list: value, .. } => {
                self.is_random(value, &[])
            }
            Instruction::Step {
                request: Request::Sql {
                    statement, parameters, ..
                },
                ..
            } => {
                let mut exprs = statement.nested_exprs().into_iter();
                exprs.any(|expr| self.is_random(expr, parameters) && !only_gives_value(statement, expr))
            }
            _ => false,
        }
    }

    fn is_random(&self, expr: &Expr, parameters: &[Expr]) -> bool {
        expr.contains(&|part| match *part {
            Expr::Local(slot) => self.0.contains(&AssignTarget::Local(slot)),
            Expr::Memory(slot) => self.0.contains(&AssignTarget::Memory(slot)),
            Expr::Parameter(slot) => parameters
                .get(usize::from(slot))
                .is_some_and(|value| self.is_random(value, &[])),
            _ => matches!(part, Expr::Call(Function::Random, _)),
        })
    }
}

/// True for an expression that does not decide which rows its statement finds.
fn only_gives_value(statement: &Statement, expr: &Expr) -> bool {
    match statement {
        Statement::Select(select) => select.items.exprs.iter().any(|item| std::ptr::eq(item, expr)),
        Statement::Update(update) => update.set.iter().any(|(_, value)| std::ptr::eq(value, expr)),
        _ => false,
    }
}
