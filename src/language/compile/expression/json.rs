//! Lowers the operators of `jsonb` to functions on texts. A run has no types, so all that is known about JSON is used here.

use super::super::types::Type;
use super::{Typed, typed};
use crate::base::value::Value;
use crate::model::expression::{Expr, Function, Operator, SqlType, is_json, looks_like_json};

impl Typed {
    /// True if it is read as JSON beside JSON. As in PostgreSQL, a variable takes the type of the other operand.
    fn may_be_json(&self) -> bool {
        match (&self.expr, &self.kind) {
            (Expr::Literal(Value::Text(text)), _) => is_json(text),
            (Expr::Literal(_), _) => false,
            (
                Expr::Parameter(_) | Expr::Local(_) | Expr::Memory(_) | Expr::Field(..),
                Type::Text | Type::Collated(_),
            ) => true,
            _ => self.kind == Type::Json || self.is_untyped(),
        }
    }

    fn is_untyped(&self) -> bool {
        self.kind == Type::UntypedText || !self.kind.is_known()
    }

    fn is_json_literal(&self) -> bool {
        matches!(&self.expr, Expr::Literal(Value::Text(text)) if looks_like_json(text) && is_json(text))
    }

    /// True for a value whose type cannot be known, such as the field of a message.
    fn needs_guess(&self) -> bool {
        self.is_untyped() && !matches!(self.expr, Expr::Literal(_))
    }
}

/// True if an operator takes both as `jsonb`.
pub fn are_json(left: &Typed, right: &Typed) -> bool {
    let shows_json = |one: &Typed, other: &Typed| {
        one.kind == Type::Json && other.may_be_json() || one.is_json_literal() && other.needs_guess()
    };
    shows_json(left, right) || shows_json(right, left)
}

/// `left || right`.
pub fn concatenation(left: Typed, right: Typed) -> Typed {
    if are_json(&left, &right) {
        return typed(Function::JsonMerge.call(vec![left.expr, right.expr]), Type::Json);
    }
    // A later round of type inference can find that one of them is JSON.
    let is_open = left.may_be_json() && right.may_be_json();
    let kind = if is_open { Type::UntypedText } else { Type::Text };
    typed(
        Expr::Binary(Operator::Concatenate, Box::new(left.expr), Box::new(right.expr)),
        kind,
    )
}

/// Makes JSON an operand of `=`.
pub fn normalise(value: &mut Expr) {
    *value = Function::NormalJson.call(vec![value.clone()]);
}

/// Makes JSON an operand of `<` or `order by`.
pub fn sort_key(value: Expr) -> Expr {
    Function::JsonSortKey.call(vec![value])
}

/// A value in `jsonb_build_object`. JSON is nested, and a cast marks a text that stays a string. Of others the run guesses.
pub fn field_value(value: Typed) -> Expr {
    match value.kind {
        Type::Json => Function::NestedJson.call(vec![value.expr]),
        Type::Array(items) => {
            let kind = Expr::Cast(Box::new(Expr::Literal(Value::Null)), items);
            Function::NestedJson.call(vec![Function::ArrayAsJson.call(vec![value.expr, kind])])
        }
        Type::Text | Type::Uuid | Type::CaseFree | Type::Label(_) => Expr::Cast(Box::new(value.expr), SqlType::Text),
        _ => value.expr,
    }
}
