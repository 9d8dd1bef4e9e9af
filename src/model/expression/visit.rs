//! Traversal of expressions.

use super::{Expr, Function, Select, Slot};
use crate::base::value::Name;
use std::rc::Rc;

impl Expr {
    /// Calls `each` for the expression and its parts, but not for the inside of sub-selects.
    pub(crate) fn visit<'e>(&'e self, each: &mut dyn FnMut(&'e Expr)) {
        each(self);
        self.for_each_operand(&mut |operand| operand.visit(each));
    }

    /// Calls `each` for the expressions directly inside.
    pub(crate) fn for_each_operand<'e>(&'e self, each: &mut impl FnMut(&'e Expr)) {
        match self {
            Expr::Field(of, _)
            | Expr::Not(of)
            | Expr::Negate(of)
            | Expr::IsNull(of)
            | Expr::Cast(of, _)
            | Expr::Only(of)
            | Expr::EnumPosition(of, _) => each(of),
            Expr::Aggregate(_, of) => {
                if let Some(of) = of {
                    each(of);
                }
            }
            Expr::Binary(_, left, right) | Expr::InValue(left, right) => {
                each(left);
                each(right);
            }
            Expr::InList(needle, items) => {
                each(needle);
                items.iter().for_each(each);
            }
            Expr::InSelect(needle, _) => each(needle),
            Expr::Query(query) => query.parameters.iter().for_each(each),
            Expr::Call(_, arguments) | Expr::Tuple(arguments) | Expr::Record(_, arguments) => {
                arguments.iter().for_each(each);
            }
            Expr::Case(branches, otherwise) => {
                for (condition, value) in branches {
                    each(condition);
                    each(value);
                }
                if let Some(otherwise) = otherwise {
                    each(otherwise);
                }
            }
            Expr::Literal(_)
            | Expr::Column { .. }
            | Expr::Local(_)
            | Expr::Memory(_)
            | Expr::Parameter(_)
            | Expr::Me
            | Expr::Exists(_)
            | Expr::Scalar(_)
            | Expr::EmptyList
            | Expr::Default => {}
        }
    }

    /// True if it or one of its parts is wanted, outside of sub-selects.
    pub(crate) fn contains(&self, is_wanted: &dyn Fn(&Expr) -> bool) -> bool {
        let mut found = false;
        self.visit(&mut |part| found |= is_wanted(part));
        found
    }

    /// True if it calls a function that `wanted` accepts, outside of sub-selects.
    pub(crate) fn calls(&self, wanted: &dyn Fn(Function) -> bool) -> bool {
        self.contains(&|part| matches!(part, Expr::Call(function, _) if wanted(*function)))
    }

    /// Returns the names of the fields that it reads of a local row.
    pub(crate) fn fields_of(&self, slot: Slot) -> Vec<&Name> {
        let mut names = Vec::new();
        self.visit(&mut |part| match part {
            Expr::Field(of, name) if **of == Expr::Local(slot) && !names.contains(&name) => names.push(name),
            _ => {}
        });
        names
    }

    /// The sub-select directly in this expression, not in its operands.
    pub(crate) fn sub_select(&self) -> Option<&Rc<Select>> {
        match self {
            Expr::InSelect(_, select) | Expr::Exists(select) | Expr::Scalar(select) => Some(select),
            _ => None,
        }
    }
}
