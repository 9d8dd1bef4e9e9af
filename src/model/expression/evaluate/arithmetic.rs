//! `+`, `-`, `*`, `/`, `%`, unary minus and `||`. An overflow is an error.

use super::cast::{self, type_name};
use super::{error, no_operator, number};
use crate::base::value::{Decimal, Millis, Value};
use crate::model::expression::{Failure, Operator};

/// A quoted literal becomes a number next to a number, and an interval next to an instant or an interval.
pub(super) fn literal_like(literal: Value, other: &Value) -> Result<Value, Failure> {
    match other {
        Value::Time(_) => cast::literal_like(literal, &Value::Interval(0)),
        _ => cast::literal_like(literal, other),
    }
}

pub(super) fn compute(operator: Operator, left: &Value, right: &Value) -> Result<Value, Failure> {
    use Value::{Int, Interval, Null, Numeric, Time};
    let (result, range): (Option<Value>, &str) = match (operator, left, right) {
        (_, Null, _) | (_, _, Null) => (Some(Null), ""),
        (Operator::Add, Int(a), Int(b)) => (a.checked_add(*b).map(Int), "bigint"),
        (Operator::Subtract, Int(a), Int(b)) => (a.checked_sub(*b).map(Int), "bigint"),
        (Operator::Multiply, Int(a), Int(b)) => (a.checked_mul(*b).map(Int), "bigint"),
        (Operator::Add, Time(a), Interval(b)) | (Operator::Add, Interval(a), Time(b)) => {
            (a.checked_add(*b).map(Time), "timestamp")
        }
        (Operator::Subtract, Time(a), Interval(b)) => (a.checked_sub(*b).map(Time), "timestamp"),
        (Operator::Subtract, Time(a), Time(b)) => (a.checked_sub(*b).map(Interval), "interval"),
        (Operator::Add, Interval(a), Interval(b)) => (a.checked_add(*b).map(Interval), "interval"),
        (Operator::Subtract, Interval(a), Interval(b)) => (a.checked_sub(*b).map(Interval), "interval"),
        (Operator::Multiply, Interval(a), Int(b)) | (Operator::Multiply, Int(a), Interval(b)) => {
            (a.checked_mul(*b).map(Interval), "interval")
        }
        (Operator::Divide | Operator::Modulo, _, _) if right.as_decimal() == Some(Decimal::ZERO) => {
            return Err(error("division by zero"));
        }
        (Operator::Divide, Int(a), Int(b)) => (a.checked_div(*b).map(Int), "bigint"),
        (Operator::Modulo, Int(a), Int(b)) => (Some(Int(a.wrapping_rem(*b))), "bigint"),
        (Operator::Multiply, Interval(span), factor @ Numeric(_))
        | (Operator::Multiply, factor @ Numeric(_), Interval(span)) => (times(factor, *span).map(Interval), "interval"),
        (Operator::Divide, Interval(span), _) if let Some(divisor) = right.as_decimal() => {
            let part = Decimal::from(*span).checked_div(divisor);
            (part.and_then(number::whole).map(Interval), "interval")
        }
        _ if let (Some(a), Some(b)) = (left.as_decimal(), right.as_decimal()) => {
            return number::value(number::compute(operator, a, b));
        }
        _ => return Err(no_operator(operator, left, right)),
    };
    result.ok_or_else(|| error(format!("{range} out of range")))
}

/// A multiple of a duration, in whole milliseconds. `None` for a factor that is no number, and on an overflow.
pub(super) fn times(factor: &Value, span: Millis) -> Option<Millis> {
    number::whole(factor.as_decimal()?.checked_mul(span.into())?)
}

pub(super) fn negate(value: &Value) -> Result<Value, Failure> {
    match value {
        Value::Null => Ok(Value::Null),
        Value::Int(n) => n
            .checked_neg()
            .map(Value::Int)
            .ok_or_else(|| error("bigint out of range")),
        Value::Numeric(_) => compute(Operator::Subtract, &Value::Int(0), value),
        Value::Interval(span) => match span.checked_neg() {
            Some(span) => Ok(Value::Interval(span)),
            None => Err(error("interval out of range")),
        },
        other => Err(error(format!("operator does not exist: - {}", type_name(other)))),
    }
}

/// PostgreSQL's limit is 1 GB; here a loop that doubles a text must not use up the memory of the page.
const TEXT_BYTES_MAX: usize = crate::base::limits::JOINED_TEXT_BYTES;

/// `||`: one operand must be text, the other is converted. Null if one is null.
pub(super) fn concatenate(left: &Value, right: &Value) -> Result<Value, Failure> {
    match (left, right) {
        (Value::Null, _) | (_, Value::Null) => Ok(Value::Null),
        (Value::List(_) | Value::Row(_), _) | (_, Value::List(_) | Value::Row(_)) => {
            Err(no_operator(Operator::Concatenate, left, right))
        }
        (Value::Text(_), _) | (_, Value::Text(_)) => {
            let text = format!("{left}{right}");
            if text.len() > TEXT_BYTES_MAX {
                return Err(error(format!("a text has at most {TEXT_BYTES_MAX} bytes")));
            }
            Ok(Value::text(text))
        }
        _ => Err(no_operator(Operator::Concatenate, left, right)),
    }
}
