//! `unnest`. Arrays are texts, so the type of their items comes from the way in which the array is written.

use super::super::expression::Compiler;
use super::super::types::Type;
use super::from::{FromParts, SourceShape};
use crate::base::value::Name;
use crate::language::ast::{Expression, ExpressionKind};
use crate::model::expression::{Expr, Function, SqlType};
use crate::model::sql::RowSource;
use std::rc::Rc;

impl Compiler<'_> {
    /// The rows of arrays that can read the parts `before` them. `counts`: `with ordinality`.
    pub(super) fn unnest(
        &mut self,
        database: u16,
        arrays: &[Expression],
        counts: bool,
        before: &FromParts,
    ) -> (RowSource, SourceShape) {
        let outer = self.enter(database, Rc::clone(&before.scope));
        let arrays: Vec<(Expr, SqlType)> = arrays.iter().map(|array| self.array(array)).collect();
        self.sql = outer;
        let columns = arrays.iter().map(|(_, kind)| (Name::from("unnest"), Type::from(*kind)));
        let shape = columns
            .chain(counts.then(|| (Name::from("ordinality"), Type::BigInt)))
            .collect();
        (RowSource::Unnest(arrays), shape)
    }

    fn array(&mut self, array: &Expression) -> (Expr, SqlType) {
        match &*array.node {
            ExpressionKind::ArrayCast(operand, kind) => (self.any(operand).expr, *kind),
            ExpressionKind::Builtin(Function::Array, items) => {
                let (items, kind) = self.coalesce(items);
                (Expr::Call(Function::Array, items), kind.as_item())
            }
            _ => {
                let array = self.any(array);
                (array.expr, array.kind.as_item())
            }
        }
    }
}
