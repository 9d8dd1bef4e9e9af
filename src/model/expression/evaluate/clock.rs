//! Finds the time for which a comparison with the clock keeps its result, so that polls which wait for an age can be skipped.

use crate::base::value::Value;
use crate::model::expression::{Expr, Function, Operator, Scope, SqlType};

/// Tells the scope when a comparison such as `at < now() - interval '1 hour'` will change. Any other use of the clock stays unexplained.
pub(super) fn explain(left: (&Expr, &Value), right: (&Expr, &Value), scope: &dyn Scope) {
    let difference = match (left.1, right.1) {
        (Value::Time(one), Value::Time(other)) | (Value::Interval(one), Value::Interval(other)) => {
            Some(one.saturating_sub(*other))
        }
        (Value::Null, _) | (_, Value::Null) => None,
        _ => return,
    };
    let Some(rate) = rate(left.0).or_else(|| Some(-rate(right.0)?)) else {
        return;
    };
    let until_equal = difference.map(|difference| difference.saturating_mul(-rate));
    scope.explain_clock(until_equal.filter(|time| *time >= 0));
}

/// 1 for a sum that grows with the clock, and -1 for one that shrinks.
fn rate(expr: &Expr) -> Option<i64> {
    match expr {
        Expr::Call(Function::Now | Function::Clock, _) => Some(1),
        Expr::Cast(inner, SqlType::Timestamptz) => rate(inner),
        Expr::Binary(Operator::Add, left, right) => rate(left).or_else(|| rate(right)),
        Expr::Binary(Operator::Subtract, left, right) => rate(left).or_else(|| Some(-rate(right)?)),
        _ => None,
    }
}
