//! `real` and `double precision`. The four operations of IEEE 754 are exact, and so the same natively and in Wasm.

use super::{error, number};
use crate::base::value::{Decimal, Value};
use crate::model::expression::{Failure, FloatStep, FloatWidth, Operator};
use rust_decimal::RoundingStrategy;

/// Any value but a number stays as it is.
pub(super) fn converted(value: &Value, step: FloatStep) -> Result<Value, Failure> {
    let Some(number) = value.as_decimal() else {
        return Ok(value.clone());
    };
    match step {
        FloatStep::To(width) => shortest(binary(number, width), width),
        FloatStep::RealAsDouble => shortest(binary(number, FloatWidth::Real), FloatWidth::Double),
        FloatStep::Whole => number::value(number::to_places(number, 0, RoundingStrategy::MidpointNearestEven)),
        FloatStep::AsNumeric(width) => {
            let rounded = number.round_sf(sure_digits(width)).unwrap_or(number);
            number::value(Some(rounded.normalize()))
        }
        FloatStep::AsText(width) => Ok(Value::text(
            with_exponent(number, width).unwrap_or_else(|| number.to_string()),
        )),
    }
}

fn sure_digits(width: FloatWidth) -> u32 {
    if width == FloatWidth::Real { 6 } else { 15 }
}

/// `1.5e+07`. `None` for a number that PostgreSQL writes out.
fn with_exponent(number: Decimal, width: FloatWidth) -> Option<String> {
    let written = format!("{:e}", binary(number, FloatWidth::Double));
    let (digits, exponent) = written.split_once('e')?;
    let exponent: i64 = exponent.parse().ok()?;
    (!(-4..i64::from(sure_digits(width))).contains(&exponent)).then(|| format!("{digits}e{exponent:+03}"))
}

/// `None` for `%`, which these types lack, and for operands that are no numbers.
pub(super) fn compute(operator: Operator, operands: [&Value; 2], width: FloatWidth) -> Option<Result<Value, Failure>> {
    let [left, right] = operands.map(|value| Some(binary(value.as_decimal()?, width)));
    let result = match (operator, left?, right?) {
        (Operator::Add, left, right) => left + right,
        (Operator::Subtract, left, right) => left - right,
        (Operator::Multiply, left, right) => left * right,
        (Operator::Divide, _, 0.0) => return Some(Err(error("division by zero"))),
        (Operator::Divide, left, right) => left / right,
        _ => return None,
    };
    Some(shortest(result, width))
}

fn binary(number: Decimal, width: FloatWidth) -> f64 {
    let digits = number.to_string();
    let parsed = match width {
        FloatWidth::Real => digits.parse::<f32>().map(f64::from),
        FloatWidth::Double => digits.parse(),
    };
    parsed.unwrap_or_default()
}

fn shortest(number: f64, width: FloatWidth) -> Result<Value, Failure> {
    let digits = match width {
        FloatWidth::Real => (number as f32).to_string(),
        FloatWidth::Double => number.to_string(),
    };
    number::value(digits.parse::<Decimal>().ok().map(|number| number.normalize()))
}
