//! Decimal numbers with the digits of PostgreSQL's `numeric`.
//!
//! The library computes a value, and this module gives it PostgreSQL's scale. A number has 28 digits: further places are rounded,
//! and a larger whole part is an error.

use super::error;
use crate::base::value::{Decimal, Value};
use crate::model::expression::{Failure, Operator};
use rust_decimal::{MathematicalOps, RoundingStrategy};

/// PostgreSQL gives an inexact result at least so many digits.
const SIGNIFICANT_DIGITS: i64 = 16;

/// Digits in one of the groups in which PostgreSQL stores a number.
const GROUP_DIGITS: i64 = 4;

pub(super) const HALF_UP: RoundingStrategy = RoundingStrategy::MidpointAwayFromZero;

/// The value of a result that may have overflowed.
pub(super) fn value(number: Option<Decimal>) -> Result<Value, Failure> {
    let overflow = || error("value overflows numeric format: a number has at most 28 digits here");
    number.map(Value::Numeric).ok_or_else(overflow)
}

/// True for `12`, `-.5` and `1.5e3`.
pub(super) fn is_written_number(text: &str) -> bool {
    let are_digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let is_whole = |text: &str| are_digits(text.strip_prefix(['+', '-']).unwrap_or(text));
    let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    is_whole(&digits.replacen('.', "", 1)) && !digits.starts_with(".-") && is_whole(exponent)
}

/// `None` if a written number is too large.
pub(super) fn parse(text: &str) -> Option<Decimal> {
    let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (number, exponent) = (digits.parse::<Decimal>().ok()?, exponent.parse::<i64>().ok()?);
    let places = scale(number).saturating_sub(exponent).max(0);
    to_places(
        number.checked_mul(whole_power(Decimal::TEN, exponent)?)?,
        places,
        HALF_UP,
    )
}

/// Negative places round to tens, hundreds and so on.
pub(super) fn to_places(number: Decimal, places: i64, rounding: RoundingStrategy) -> Option<Decimal> {
    let Ok(places) = u32::try_from(places.min(Decimal::MAX_SCALE.into())) else {
        let Some(step) = whole_power(Decimal::TEN, places.saturating_neg()) else {
            return Some(Decimal::ZERO);
        };
        return to_places(number.checked_div(step)?, 0, rounding)?.checked_mul(step);
    };
    let mut rounded = number.round_dp_with_strategy(places, rounding);
    rounded.rescale(places);
    Some(if rounded.is_zero() { rounded.abs() } else { rounded })
}

/// The number as a `numeric(digits, places)` has it.
pub(super) fn fitted(number: Decimal, digits: i64, places: i64) -> Result<Value, Failure> {
    match to_places(number, places, HALF_UP) {
        Some(rounded) if rounded.is_zero() || magnitude(rounded) < digits.saturating_sub(places) => {
            Ok(Value::Numeric(rounded))
        }
        _ => Err(error("numeric field overflow")),
    }
}

/// Rounds half away from zero.
pub(super) fn whole(number: Decimal) -> Option<i64> {
    i64::try_from(to_places(number, 0, HALF_UP)?.mantissa()).ok()
}

/// `+`, `-`, `*`, `/` and `%`. `None` for an overflow and a division by zero.
pub(super) fn compute(operator: Operator, left: Decimal, right: Decimal) -> Option<Decimal> {
    let larger_scale = scale(left).max(scale(right));
    let (result, places) = match operator {
        Operator::Add => (left.checked_add(right), larger_scale),
        Operator::Subtract => (left.checked_sub(right), larger_scale),
        Operator::Multiply => (left.checked_mul(right), scale(left) + scale(right)),
        Operator::Divide => (left.checked_div(right), quotient_scale(left, right).max(larger_scale)),
        _ => (left.checked_rem(right), larger_scale),
    };
    to_places(result?, places, HALF_UP)
}

pub(super) fn power(base: Decimal, exponent: Decimal) -> Result<Value, Failure> {
    if base.is_zero() && exponent < Decimal::ZERO {
        return Err(error("zero raised to a negative power is undefined"));
    }
    let result = match whole(exponent).filter(|_| exponent.is_integer()) {
        Some(times) => whole_power(base, times),
        None if base < Decimal::ZERO => {
            return Err(error(
                "a negative number raised to a non-integer power yields a complex result",
            ));
        }
        None if base.is_zero() => Some(Decimal::ZERO),
        None => base
            .checked_ln()
            .and_then(|ln| natural_power(ln.checked_mul(exponent)?)),
    };
    value(result.and_then(|result| inexact(result, scale(base).max(scale(exponent)))))
}

pub(super) fn exponential(exponent: Decimal) -> Result<Value, Failure> {
    value(natural_power(exponent).and_then(|result| inexact(result, scale(exponent))))
}

/// A power that is too small for a number is zero.
fn whole_power(base: Decimal, exponent: i64) -> Option<Decimal> {
    let shrinks = (base.abs() < Decimal::ONE) == (exponent > 0);
    base.checked_powi(exponent).or(shrinks.then_some(Decimal::ZERO))
}

fn natural_power(exponent: Decimal) -> Option<Decimal> {
    let shrinks = exponent < Decimal::ZERO;
    exponent.checked_exp().or(shrinks.then_some(Decimal::ZERO))
}

/// A power has its significant digits, and no fewer places than its operands.
fn inexact(result: Decimal, places_min: i64) -> Option<Decimal> {
    // The logarithm to the base 10, rounded towards zero.
    let is_power_of_ten = result.normalize().mantissa().abs() == 1;
    let logarithm = magnitude(result) + i64::from(magnitude(result) < 0 && !is_power_of_ten);
    to_places(result, (SIGNIFICANT_DIGITS - logarithm).max(places_min), HALF_UP)
}

/// PostgreSQL estimates the size of a quotient from the first groups of its operands.
fn quotient_scale(dividend: Decimal, divisor: Decimal) -> i64 {
    let [(position, first), (other_position, other_first)] = [dividend, divisor].map(first_group);
    let groups = position - other_position - i64::from(first <= other_first);
    SIGNIFICANT_DIGITS - groups * GROUP_DIGITS
}

/// The position and the value of the first group that is not zero. The group in front of the point has the position 0.
fn first_group(number: Decimal) -> (i64, u128) {
    let position = magnitude(number).div_euclid(GROUP_DIGITS);
    let (digits, behind) = (
        number.mantissa().unsigned_abs(),
        scale(number) + position * GROUP_DIGITS,
    );
    let factor = 10_u128.pow(behind.unsigned_abs() as u32);
    (position, if behind < 0 { digits * factor } else { digits / factor })
}

/// The power of ten of the first digit: 2 for 123.4, -2 for 0.05, and 0 for zero.
fn magnitude(number: Decimal) -> i64 {
    let of_digits = number.mantissa().unsigned_abs().checked_ilog10();
    of_digits.map_or(0, |digits| i64::from(digits) - scale(number))
}

fn scale(number: Decimal) -> i64 {
    number.scale().into()
}
