//! The order of enum values. They are texts, so each operation that orders them works on their positions.

use super::super::types::Type;
use super::{Compiler, Typed, typed};
use crate::base::value::Value;
use crate::language::ast::{Expression, Ident};
use crate::model::expression::{Expr, Function, Operator, SqlType};
use crate::model::sql::EnumType;
use std::rc::Rc;

/// The label at a position. No label has a line break, since no literal has one.
pub(super) fn label(position: Expr, kind: &EnumType) -> Expr {
    let text = |text: &str| Expr::Literal(Value::text(text));
    let from_one = Expr::Binary(
        Operator::Add,
        Box::new(position),
        Box::new(Expr::Literal(Value::Int(1))),
    );
    Expr::Call(
        Function::SplitPart,
        vec![text(&kind.labels.join("\n")), text("\n"), from_one],
    )
}

/// The enum type that orders these values: some have it, and the others are its labels or of unknown type.
pub(super) fn common_order<'v>(values: impl Iterator<Item = &'v Typed> + Clone) -> Option<&'v Rc<EnumType>> {
    let kind = values.clone().find_map(|value| value.kind.enum_order())?;
    let fits = |value: &Typed| match &value.expr {
        Expr::Literal(Value::Text(label)) => kind.position(label).is_ok(),
        _ => value.kind.enum_order() == Some(kind) || !value.kind.is_known() || value.kind == Type::UntypedText,
    };
    values.clone().all(fits).then_some(kind)
}

impl Compiler<'_> {
    /// A cast to a type that is not created gives a plain text.
    pub(super) fn enum_cast(&mut self, operand: &Expression, name: &Ident, whole: &Expression) -> Typed {
        let text = self.cast(operand, SqlType::Text, whole.span);
        match self.symbols.declared.enum_type(&name.text) {
            Some(kind) => typed(text.expr, Type::Label(kind)),
            None => text,
        }
    }
}
