//! Numbers whose operators differ from those of their general type: `smallint`, `real` and `double precision`.

use super::super::types::Type;
use super::{Typed, typed};
use crate::model::expression::{Expr, FloatStep, FloatWidth, Function, SqlType};

/// If one operand is a floating-point number, returns the width that PostgreSQL computes in, and widens a `real` to it.
pub(super) fn common_width(mut operands: [&mut Typed; 2]) -> Option<FloatWidth> {
    let real = Type::Float(FloatWidth::Real);
    if !operands.iter().any(|operand| matches!(operand.kind, Type::Float(_))) {
        return None;
    }
    if operands.iter().all(|operand| operand.kind == real) {
        return Some(FloatWidth::Real);
    }
    for operand in operands.iter_mut().filter(|operand| operand.kind == real) {
        **operand = typed(
            step(FloatStep::RealAsDouble, operand.expr.clone()),
            Type::Float(FloatWidth::Double),
        );
    }
    Some(FloatWidth::Double)
}

/// Prepares a value for its conversion to a type.
pub(super) fn leaving_float(value: Typed, target: &Type) -> Expr {
    match (&value.kind, target) {
        (Type::Float(FloatWidth::Real), Type::Float(FloatWidth::Double)) => step(FloatStep::RealAsDouble, value.expr),
        (Type::Float(width), Type::Numeric) => step(FloatStep::AsNumeric(*width), value.expr),
        (Type::Float(width), Type::Text) => step(FloatStep::AsText(*width), value.expr),
        (Type::Float(_), _) if target.is_whole() => step(FloatStep::Whole, value.expr),
        _ => value.expr,
    }
}

/// The result of an operation on whole numbers with at most 32 bits, which fails if its type cannot hold it.
pub(super) fn checked(result: Expr, operands: [&Type; 2]) -> Typed {
    match operands {
        [Type::SmallInt, Type::SmallInt] => typed(Function::SmallInt.call(vec![result]), Type::SmallInt),
        _ => typed(Expr::Cast(Box::new(result), SqlType::Int), Type::Int),
    }
}

pub(super) fn step(step: FloatStep, number: Expr) -> Expr {
    Function::Float(step).call(vec![number])
}
