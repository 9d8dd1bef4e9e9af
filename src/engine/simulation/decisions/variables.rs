//! Keeps the reads behind each local variable, and the last writes of each variable in memory.

use super::super::branch::{BranchExecution, BranchRead, MemoryContent, ResultRow};
use super::super::process::TaskScope;
use crate::base::value::{Name, Value};
use crate::model::expression::{Expr, Operator, Scope, Slot, evaluate};
use std::collections::BTreeMap;

/// Reads behind one value, the latest. A sum over many results would otherwise take quadratic time.
const READS_MAX: usize = 8;

/// The writes that made the present value of a variable in memory.
#[derive(Default)]
pub(super) struct MemoryWrites {
    pub assigned: Option<BranchExecution>,
    /// Since then, with their values.
    pub appended: Vec<(Value, BranchExecution)>,
}

/// The variables that one task sees.
pub(super) struct VariableOrigins<'a> {
    pub scope: TaskScope<'a>,
    pub locals: Option<&'a BTreeMap<Slot, Vec<BranchRead>>>,
    pub memory: Option<&'a BTreeMap<Slot, MemoryWrites>>,
}

impl VariableOrigins<'_> {
    /// The reads that gave a condition its value.
    pub fn deciding(&self, condition: &Expr) -> Vec<BranchRead> {
        let parts = self.deciding_parts(condition).into_iter();
        parts.flat_map(|part| self.behind(part)).collect()
    }

    /// The fields of results that gave a condition its value.
    pub fn deciding_fields(&self, condition: &Expr) -> Vec<(ResultRow, Name)> {
        let mut fields = Vec::new();
        for part in self.deciding_parts(condition) {
            part.visit(&mut |expr| {
                if let Expr::Field(of, name) = expr
                    && let Expr::Local(slot) = **of
                {
                    let field = self.result_row(slot).map(|row| (row, name.clone()));
                    fields.extend(field.filter(|field| !fields.contains(field)));
                }
            });
        }
        fields
    }

    /// True for a field, a text, and a variable with a single value that comes from a read.
    pub fn is_value(&self, expr: &Expr) -> bool {
        match expr {
            Expr::Local(_) => {
                !self.behind(expr).is_empty() && !matches!(self.value(expr), Value::List(_) | Value::Row(_))
            }
            _ => matches!(expr, Expr::Field(..) | Expr::Literal(Value::Text(_))),
        }
    }

    /// The row in a variable, or the first one of its list, if a single statement returned it.
    pub fn result_row(&self, slot: Slot) -> Option<ResultRow> {
        let [BranchRead::Result(lookup)] = self.locals?.get(&slot)?[..] else {
            return None;
        };
        let first = match self.scope.local(slot) {
            Value::List(rows) => rows.first()?.clone(),
            value => value,
        };
        let Value::Row(row) = first else { return None };
        Some(ResultRow { lookup, row })
    }

    fn deciding_parts<'e>(&self, condition: &'e Expr) -> Vec<&'e Expr> {
        match condition {
            Expr::Not(inner) => self.deciding_parts(inner),
            Expr::Binary(operator @ (Operator::And | Operator::Or), one, other) => {
                let decides = |part: &&Expr| self.holds(part) == (*operator == Operator::Or);
                match [&**one, &**other].into_iter().find(decides) {
                    Some(part) => self.deciding_parts(part),
                    None => [self.deciding_parts(one), self.deciding_parts(other)].concat(),
                }
            }
            _ => vec![condition],
        }
    }

    fn holds(&self, condition: &Expr) -> bool {
        match condition {
            Expr::Not(inner) => !self.holds(inner),
            _ => self.value(condition).is_truthy(),
        }
    }

    pub fn value(&self, expr: &Expr) -> Value {
        evaluate(expr, &self.scope).unwrap_or(Value::Null)
    }

    /// The reads that a value is computed from.
    pub fn behind(&self, expr: &Expr) -> Vec<BranchRead> {
        let mut reads = Vec::new();
        match expr {
            Expr::Local(slot) => reads.extend(self.locals.and_then(|own| own.get(slot)).into_iter().flatten().cloned()),
            Expr::Memory(slot) => reads.push(self.whole(*slot)),
            Expr::InValue(needle, list) if let Expr::Memory(slot) = **list => {
                reads.push(self.member(slot, self.value(needle), self.holds(expr)));
            }
            _ => expr.for_each_operand(&mut |operand| reads.extend(self.behind(operand))),
        }
        reads.split_off(reads.len().saturating_sub(READS_MAX))
    }

    fn whole(&self, slot: Slot) -> BranchRead {
        let writes = self.memory.and_then(|own| own.get(&slot));
        let last = writes.and_then(|own| own.appended.last().map(|(_, write)| write).or(own.assigned.as_ref()));
        // A second owner of a list would make each `append` copy it, which counts as work of the run.
        let content = match self.scope.memory(slot) {
            Value::List(_) | Value::Row(_) => MemoryContent::Other,
            value => MemoryContent::Value(value),
        };
        let write = last.cloned();
        BranchRead::Memory { slot, content, write }
    }

    /// `needle in list` depends on the `append` of this value, and without one on the last assignment.
    fn member(&self, slot: Slot, needle: Value, is_member: bool) -> BranchRead {
        let writes = self.memory.and_then(|own| own.get(&slot));
        let appended = writes.filter(|_| is_member).and_then(|own| {
            let mut appended = own.appended.iter();
            appended.rfind(|(value, _)| *value == needle).map(|(_, write)| write)
        });
        let write = appended.or(writes.and_then(|own| own.assigned.as_ref())).cloned();
        let content = match is_member {
            true => MemoryContent::Member(needle),
            false => MemoryContent::Other,
        };
        BranchRead::Memory { slot, content, write }
    }
}
