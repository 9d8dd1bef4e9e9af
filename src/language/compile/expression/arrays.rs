//! Arrays. A run has them as texts, so the compiler follows their types.

use super::super::types::Type;
use super::{Compiler, Typed, typed};
use crate::language::ast::Expression;
use crate::language::diagnostics::Span;
use crate::model::expression::{Expr, Function, SqlType};

impl Compiler<'_> {
    /// `x::int[]`.
    pub(super) fn array_cast(&mut self, operand: &Expression, items: SqlType, span: Span) -> Typed {
        let array = match self.field_of_each(operand) {
            Some(list) => Expr::Call(Function::ToArray, vec![list.expr]),
            None => {
                self.builtin(Function::ToArray, std::slice::from_ref(operand), span)
                    .expr
            }
        };
        typed(array, Type::Array(items))
    }
}

/// The type of the array that a function makes from arguments of these types. `None` for other functions.
pub(super) fn result(function: Function, arguments: &[Type]) -> Option<Type> {
    match (function, arguments) {
        (Function::ArrayAppend | Function::ArrayRemove, [array @ Type::Array(_), _]) => Some(array.clone()),
        (Function::ArrayAppend | Function::ArrayRemove, [_, item]) => Some(Type::Array(item.as_item())),
        (Function::Array, items) => {
            let mut kinds = items.iter().map(Type::as_item).filter(|kind| *kind != SqlType::Text);
            let decimal = items.contains(&Type::Numeric).then_some(SqlType::Numeric);
            Some(Type::Array(decimal.or(kinds.next()).unwrap_or(SqlType::Text)))
        }
        _ => None,
    }
}

/// `left || right`. `None` if neither is an array.
pub(super) fn concatenation(left: &Typed, right: &Typed) -> Option<Typed> {
    let kind = [&left.kind, &right.kind]
        .into_iter()
        .find(|kind| matches!(kind, Type::Array(_)))?;
    let as_array = |operand: &Typed| match (&operand.expr, &operand.kind) {
        // As in PostgreSQL, a quoted literal is read as an array.
        (Expr::Literal(_), Type::UntypedText | Type::Nothing) | (_, Type::Array(_) | Type::List(_)) => {
            operand.expr.clone()
        }
        _ => Expr::Call(Function::Array, vec![operand.expr.clone()]),
    };
    let joined = Function::JoinedArrays.call(vec![as_array(left), as_array(right)]);
    Some(typed(joined, kind.clone()))
}
