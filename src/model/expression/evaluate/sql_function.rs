//! Functions that exist in SQL only.

use super::arguments::{count, no_function, values_of};
use super::arithmetic::times;
use super::{array, cast, compare, error, first_field, length, number, regex};
use crate::base::value::{Decimal, Millis, Value};
use crate::model::expression::{Expr, Failure, Function, Operator, Scope};
use md5::{Digest, Md5};
use rust_decimal::RoundingStrategy;
use std::cmp::Ordering;

/// Steps of a function that takes a lock or a new value.
const EFFECT_STEPS: u64 = 128;

/// Steps to compile a regular expression.
const REGEX_STEPS: u64 = 512;

/// PostgreSQL counts microseconds.
const EPOCH_PLACES: i64 = 6;

pub(super) fn call(function: Function, arguments: &[Expr], scope: &dyn Scope) -> Result<Value, Failure> {
    let values = values_of(arguments, scope)?;
    if function.has_effects() {
        scope.spend(EFFECT_STEPS)?;
    }
    match function {
        Function::Clock => return Ok(Value::Time(scope.clock())),
        Function::Uuid => return Ok(scope.uuid()),
        Function::TransactionId => return Ok(scope.transaction_id()),
        Function::Snapshot => return Ok(scope.snapshot()),
        Function::Array => return Ok(array::text(&values)),
        Function::Least => return extreme(&values, Ordering::Less),
        Function::Greatest => return extreme(&values, Ordering::Greater),
        Function::Concat => {
            let known = values.iter().filter(|value| **value != Value::Null);
            return Ok(Value::text(known.map(Value::to_string).collect::<String>()));
        }
        Function::Like | Function::ILike | Function::Matches | Function::IMatches if !values.contains(&Value::Null) => {
            // The pattern can be tried at every position.
            scope.spend(values.iter().map(length).product::<u64>() / 4)?;
        }
        Function::Notify => return notify(&values),
        Function::NullIf => return null_if(arguments, values),
        // Appending to null makes a new array, and null is an item.
        Function::ArrayAppend | Function::ArrayRemove => {}
        _ if values.contains(&Value::Null) => return Ok(Value::Null),
        _ => {}
    }
    match (function, values.as_slice()) {
        (Function::Epoch, [Value::Time(span) | Value::Interval(span)]) => {
            number::value(number::to_places(Decimal::new(*span, 3), EPOCH_PLACES, number::HALF_UP))
        }
        (Function::ToTimestamp, [seconds]) => times(seconds, 1_000)
            .map(Value::Time)
            .ok_or_else(|| error("timestamp out of range")),
        (Function::MakeInterval, parts) => make_interval(parts),
        (Function::Absolute, [Value::Int(n)]) => n
            .checked_abs()
            .map(Value::Int)
            .ok_or_else(|| error("bigint out of range")),
        (Function::Absolute, [Value::Numeric(n)]) => Ok(Value::Numeric(n.abs())),
        (Function::Round, _) => rounded(&values, number::HALF_UP),
        (Function::Truncate, _) => rounded(&values, RoundingStrategy::ToZero),
        (Function::Floor, _) => rounded(&values, RoundingStrategy::ToNegativeInfinity),
        (Function::Ceiling, _) => rounded(&values, RoundingStrategy::ToPositiveInfinity),
        (Function::Power, [base, exponent]) => power(base, exponent),
        (Function::Lower, [Value::Text(text)]) => Ok(Value::text(text.to_lowercase())),
        (Function::Upper, [Value::Text(text)]) => Ok(Value::text(text.to_uppercase())),
        (Function::Like, [Value::Text(text), Value::Text(pattern)]) => Ok(Value::Bool(like(text, pattern))),
        (Function::ILike, [Value::Text(text), Value::Text(pattern)]) => {
            Ok(Value::Bool(like(&text.to_lowercase(), &pattern.to_lowercase())))
        }
        (Function::Matches | Function::IMatches, [Value::Text(text), Value::Text(pattern)]) => {
            scope.spend(REGEX_STEPS)?;
            regex(pattern, function == Function::IMatches)
                .map(|regex| Value::Bool(regex.is_match(text)))
                .ok_or_else(|| error("invalid regular expression"))
        }
        (Function::ToArray, [Value::Text(text)]) => array::items(text).map(|items| array::text(&items)),
        (Function::ToArray, [Value::List(items)]) => {
            let values: Vec<Value> = items.iter().map(field_of).collect();
            Ok(array::text(&values))
        }
        (Function::ArrayAppend, [Value::Null, item]) => Ok(array::text([item])),
        (Function::ArrayAppend, [Value::Text(text), item]) => {
            let mut items = array::items(text)?;
            items.push(item.clone());
            Ok(array::text(&items))
        }
        (Function::ArrayRemove, [Value::Null, _]) => Ok(Value::Null),
        (Function::ArrayRemove, [Value::Text(text), item]) => {
            let mut items = array::items(text)?;
            let item = match item {
                Value::Null => Value::Null,
                other => Value::text(other.to_string()),
            };
            items.retain(|other| *other != item);
            Ok(array::text(&items))
        }
        (Function::Cardinality, [Value::Text(text), ..]) => Ok(count(array::items(text)?.len())),
        (Function::Hash, [Value::Text(text), ..]) => Ok(Value::Int(hash(text))),
        (Function::JsonType, [Value::Text(json)]) => json_type(json)
            .map(Value::text)
            .ok_or_else(|| error("invalid input syntax for type json")),
        (Function::Md5, [Value::Text(text)]) => {
            let digits = Md5::digest(text.as_bytes())
                .into_iter()
                .map(|byte| format!("{byte:02x}"));
            Ok(Value::text(digits.collect::<String>()))
        }
        (Function::Substring, [Value::Text(text), Value::Int(from), count @ ..]) => {
            substring(text, *from, count.first())
        }
        (Function::StartsWith, [Value::Text(text), Value::Text(prefix)]) => {
            Ok(Value::Bool(text.starts_with(&**prefix)))
        }
        (Function::Bits, [Value::Text(digits), Value::Int(bits)]) => bits_of(digits, *bits),
        (Function::Exponential, [exponent]) if let Some(exponent) = exponent.as_decimal() => {
            number::exponential(exponent)
        }
        (Function::AdvisoryLock(lock), keys) => scope.advisory(lock_key(keys)?, Some(lock)),
        (Function::AdvisoryUnlock, keys) => scope.advisory(lock_key(keys)?, None),
        (Function::RowXmin, [Value::Int(table), ctid]) => {
            Ok(u16::try_from(*table).map_or(Value::Null, |table| scope.row_xmin(table, ctid)))
        }
        (Function::SnapshotXmin, [Value::Text(snapshot)]) => Ok(Value::Int(open_transactions(snapshot)?.0)),
        (Function::SnapshotXmax, [Value::Text(snapshot)]) => Ok(Value::Int(open_transactions(snapshot)?.1)),
        (Function::VisibleInSnapshot, [Value::Int(id), Value::Text(snapshot)]) => {
            let (_, xmax, open) = open_transactions(snapshot)?;
            Ok(Value::Bool(*id < xmax && !open.contains(id)))
        }
        (other, values) => Err(no_function(&format!("{other:?}").to_lowercase(), values)),
    }
}

/// Checks a notification as PostgreSQL does.
fn notify(arguments: &[Value]) -> Result<Value, Failure> {
    match arguments {
        [channel, _] if length(channel) == 0 => Err(error("channel name cannot be empty")),
        [channel, _] if length(channel) >= 64 => Err(error("channel name too long")),
        [_, payload] if length(payload) >= 8_000 => Err(error("payload string too long")),
        _ => Ok(Value::text("")),
    }
}

/// The type of a JSON value, by its first character.
fn json_type(json: &str) -> Option<&'static str> {
    Some(match json.trim_start().chars().next()? {
        '{' => "object",
        '[' => "array",
        '"' => "string",
        't' | 'f' => "boolean",
        'n' => "null",
        '-' | '0'..='9' => "number",
        _ => return None,
    })
}

/// The parts of a `pg_snapshot`: `12:15:12,14`.
fn open_transactions(snapshot: &str) -> Result<(i64, i64, Vec<i64>), Failure> {
    let parse = || {
        let (xmin, rest) = snapshot.split_once(':')?;
        let (xmax, open) = rest.split_once(':')?;
        let open = open.split(',').filter(|id| !id.is_empty()).map(|id| id.parse().ok());
        Some((
            xmin.parse().ok()?,
            xmax.parse().ok()?,
            open.collect::<Option<Vec<i64>>>()?,
        ))
    };
    parse().ok_or_else(|| error(format!("invalid input syntax for type pg_snapshot: \"{snapshot}\"")))
}

fn field_of(item: &Value) -> Value {
    match item {
        Value::Row(row) => first_field(row),
        other => other.clone(),
    }
}

/// `least` and `greatest` ignore nulls.
fn extreme(values: &[Value], wanted: Ordering) -> Result<Value, Failure> {
    let mut found = Value::Null;
    for value in values.iter().filter(|value| **value != Value::Null) {
        if found == Value::Null || compare(Operator::Less, value, &found)? == Some(wanted) {
            found = value.clone();
        }
    }
    Ok(found)
}

fn null_if(arguments: &[Expr], values: Vec<Value>) -> Result<Value, Failure> {
    let ([left, right], [a, b]) = (arguments, values.as_slice()) else {
        return Err(no_function("nullif", &values));
    };
    let (a, b) = super::typed_literals(left, a.clone(), right, b.clone(), cast::literal_like)?;
    let is_equal = compare(Operator::Equal, &a, &b)? == Some(Ordering::Equal);
    Ok(if is_equal { Value::Null } else { a })
}

/// Weeks, days, hours, minutes and seconds; only the seconds can have a fraction.
fn make_interval(parts: &[Value]) -> Result<Value, Failure> {
    const UNITS: [Millis; 5] = [604_800_000, 86_400_000, 3_600_000, 60_000, 1_000];
    let mut parts = parts.iter().zip(UNITS).map(|(count, unit)| times(count, unit));
    let total = parts.try_fold(0, |total: Millis, part| total.checked_add(part?));
    total.map(Value::Interval).ok_or_else(|| error("interval out of range"))
}

/// The arguments are a number and, unless it is to be whole, its places.
fn rounded(arguments: &[Value], rounding: RoundingStrategy) -> Result<Value, Failure> {
    let (number, places) = match arguments {
        [number] => (number.as_decimal(), 0),
        [number, Value::Int(places)] => (number.as_decimal(), *places),
        _ => (None, 0),
    };
    let number = number.ok_or_else(|| no_function("round", arguments))?;
    number::value(number::to_places(number, places, rounding))
}

/// Of two whole numbers PostgreSQL computes a `double precision`, which has no zeros at its end.
fn power(base: &Value, exponent: &Value) -> Result<Value, Failure> {
    let numbers = base.as_decimal().zip(exponent.as_decimal());
    let (of, to) = numbers.ok_or_else(|| no_function("power", &[base.clone(), exponent.clone()]))?;
    Ok(match (base, exponent, number::power(of, to)?) {
        (Value::Int(_), Value::Int(_), Value::Numeric(result)) => Value::Numeric(result.normalize()),
        (.., result) => result,
    })
}

fn substring(text: &str, from: i64, count: Option<&Value>) -> Result<Value, Failure> {
    let end = match count {
        Some(Value::Int(count)) if *count < 0 => return Err(error("negative substring length not allowed")),
        Some(Value::Int(count)) => from.saturating_add(*count),
        _ => i64::MAX,
    };
    let position = |number: i64| usize::try_from(number.max(1) - 1).unwrap_or(usize::MAX);
    let (from, end) = (position(from), position(end));
    Ok(Value::text(
        text.chars()
            .skip(from)
            .take(end.saturating_sub(from))
            .collect::<String>(),
    ))
}

/// Reads hexadecimal digits as bits; missing ones are zero. A number of 32 bits has a sign, as `::int` gives it.
fn bits_of(digits: &str, bits: i64) -> Result<Value, Failure> {
    let invalid = || error(format!("\"{digits}\" is not a valid hexadecimal bit string"));
    let hexadecimal = digits.strip_prefix(['x', 'X']).ok_or_else(invalid)?;
    let padded: String = hexadecimal.chars().chain(std::iter::repeat('0')).take(16).collect();
    let all = u64::from_str_radix(&padded, 16).map_err(|_| invalid())?;
    match bits {
        32 => Ok(Value::Int(i64::from(((all >> 32) as u32).cast_signed()))),
        1..=64 => Ok(Value::Int((all >> (64 - bits)).cast_signed())),
        _ => Err(error("a bit string has up to 64 bits here")),
    }
}

/// `%` is any text, `_` any character, `\\` takes the next one as it is.
fn like(text: &str, pattern: &str) -> bool {
    let (text, pattern): (Vec<char>, Vec<char>) = (text.chars().collect(), pattern.chars().collect());
    let (mut at, mut next) = (0, 0);
    // Position after the last `%`, and the text that it has taken so far.
    let mut back = None;
    while at < text.len() {
        let found = match pattern.get(next) {
            Some('%') => {
                next += 1;
                back = Some((next, at));
                continue;
            }
            Some('_') => Some(1),
            Some('\\') => (pattern.get(next + 1) == text.get(at)).then_some(2),
            other => (other == text.get(at)).then_some(1),
        };
        match (found, back) {
            (Some(length), _) => {
                at += 1;
                next += length;
            }
            (None, Some((after, taken))) => {
                back = Some((after, taken + 1));
                (next, at) = (after, taken + 1);
            }
            (None, None) => return false,
        }
    }
    pattern.iter().skip(next).all(|c| *c == '%')
}

/// FNV-1a, with the range of `hashtext`.
fn hash(text: &str) -> i64 {
    let hash = text.bytes().fold(0x811c_9dc5_u32, |hash, byte| {
        (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)
    });
    i64::from(hash.cast_signed())
}

/// The key of an advisory lock: one number, or two of 32 bits, which are other keys than any single number in use.
fn lock_key(keys: &[Value]) -> Result<i64, Failure> {
    match keys {
        [Value::Int(key)] => Ok(*key),
        [Value::Int(a), Value::Int(b)] => Ok((a << 32) ^ (b & 0xffff_ffff) ^ (1 << 62)),
        _ => Err(no_function("pg_advisory_lock", keys)),
    }
}
