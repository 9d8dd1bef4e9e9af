//! Casts (`x::int`), types of quoted literals, type names in messages.

use super::{error, number};
use crate::base::value::{Duration, Millis, Value};
use crate::model::expression::{Failure, SqlType};

/// PostgreSQL's name of a value's type. All numbers are called integer.
pub(crate) fn type_name(value: &Value) -> &'static str {
    match value {
        Value::Null => "unknown",
        Value::Bool(_) => "boolean",
        Value::Int(_) => "integer",
        Value::Text(_) => "text",
        Value::Time(_) => "timestamp with time zone",
        Value::Interval(_) => "interval",
        Value::Row(_) => "record",
        Value::List(_) => "list",
        Value::Receipt { .. } => "receipt",
        Value::Handle(_) => "publish handle",
        Value::Numeric(_) => "numeric",
    }
}

impl SqlType {
    /// The type in PostgreSQL's messages.
    pub fn name(self) -> &'static str {
        match self {
            SqlType::Int => "integer",
            SqlType::BigInt => "bigint",
            SqlType::Text => "text",
            SqlType::Boolean => "boolean",
            SqlType::Timestamptz => "timestamp with time zone",
            SqlType::Interval => "interval",
            SqlType::Numeric => "numeric",
        }
    }
}

/// An explicit cast; null stays null.
pub(crate) fn cast(value: &Value, kind: SqlType) -> Result<Value, Failure> {
    match (value, kind) {
        (Value::Null, _)
        | (Value::Int(_), SqlType::BigInt)
        | (Value::Bool(_), SqlType::Boolean)
        | (Value::Text(_), SqlType::Text)
        | (Value::Time(_), SqlType::Timestamptz)
        | (Value::Interval(_), SqlType::Interval)
        | (Value::Numeric(_), SqlType::Numeric) => Ok(value.clone()),
        (Value::Int(n), SqlType::Numeric) => Ok(Value::Numeric((*n).into())),
        (Value::Numeric(n), SqlType::Int | SqlType::BigInt) => match number::whole(*n) {
            Some(whole) => cast(&Value::Int(whole), kind),
            None => Err(error(format!("{} out of range", kind.name()))),
        },
        (Value::Int(n), SqlType::Int) => match i32::try_from(*n) {
            Ok(_) => Ok(value.clone()),
            Err(_) => Err(error("integer out of range")),
        },
        (Value::Int(n), SqlType::Boolean) => Ok(Value::Bool(*n != 0)),
        (Value::Bool(known), SqlType::Int) => Ok(Value::Int(i64::from(*known))),
        (Value::Bool(_) | Value::Int(_) | Value::Numeric(_) | Value::Time(_) | Value::Interval(_), SqlType::Text) => {
            Ok(Value::text(value.to_string()))
        }
        (Value::Text(text), _) => parse(text, kind),
        _ => Err(error(format!(
            "cannot cast type {} to {}",
            type_name(value),
            kind.name()
        ))),
    }
}

/// A cast to `timestamptz` that also reads an instant which the run has written into a text or into JSON.
pub(super) fn to_instant(value: &Value) -> Result<Value, Failure> {
    if let Value::Text(text) = value
        && let written = text.trim_matches('"')
        && let Some(time) = parse_interval(written)
        && Duration(time).to_string() == written
    {
        return Ok(Value::Time(time));
    }
    cast(value, SqlType::Timestamptz)
}

/// Converts a quoted literal to the type of the other operand.
pub(super) fn literal_like(literal: Value, other: &Value) -> Result<Value, Failure> {
    let kind = match other {
        Value::Bool(_) => SqlType::Boolean,
        // Accepts 64 bits; an error message says `integer`, the usual type.
        Value::Int(_) => return cast(&literal, SqlType::BigInt).or_else(|_| cast(&literal, SqlType::Int)),
        Value::Time(_) => SqlType::Timestamptz,
        Value::Interval(_) => SqlType::Interval,
        Value::Numeric(_) => SqlType::Numeric,
        _ => return Ok(literal),
    };
    cast(&literal, kind)
}

fn parse(text: &str, kind: SqlType) -> Result<Value, Failure> {
    let trimmed = text.trim_matches(|c: char| c.is_ascii_whitespace());
    let read = match kind {
        SqlType::Int | SqlType::BigInt => return parse_number(text, trimmed, kind),
        SqlType::Text => Some(Value::text(text)),
        SqlType::Boolean => parse_boolean(trimmed).map(Value::Bool),
        SqlType::Interval => parse_interval(trimmed).map(Value::Interval),
        SqlType::Numeric if number::is_written_number(trimmed) => return number::value(number::parse(trimmed)),
        SqlType::Numeric => None,
        // Virtual time has no calendar, so no date is an instant.
        SqlType::Timestamptz => None,
    };
    read.ok_or_else(|| invalid(text, kind))
}

fn invalid(text: &str, kind: SqlType) -> Failure {
    error(format!("invalid input syntax for type {}: \"{text}\"", kind.name()))
}

fn parse_number(text: &str, trimmed: &str, kind: SqlType) -> Result<Value, Failure> {
    let digits = trimmed.strip_prefix(['+', '-']).unwrap_or(trimmed);
    if digits.is_empty() || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return Err(invalid(text, kind));
    }
    let smallest = if kind == SqlType::Int {
        i64::from(i32::MIN)
    } else {
        i64::MIN
    };
    let largest = if kind == SqlType::Int {
        i64::from(i32::MAX)
    } else {
        i64::MAX
    };
    match trimmed.parse::<i64>() {
        Ok(n) if (smallest..=largest).contains(&n) => Ok(Value::Int(n)),
        _ => Err(error(format!(
            "value \"{text}\" is out of range for type {}",
            kind.name()
        ))),
    }
}

/// Accepts 1, 0, and any unambiguous prefix of true, false, yes, no, on, off.
fn parse_boolean(text: &str) -> Option<bool> {
    let text = text.to_ascii_lowercase();
    let begins = |word: &str, at_least: usize| text.len() >= at_least && word.starts_with(&text);
    if begins("true", 1) || begins("yes", 1) || text == "on" || text == "1" {
        Some(true)
    } else if begins("false", 1) || begins("no", 1) || begins("off", 2) || text == "0" {
        Some(false)
    } else {
        None
    }
}

/// Numbers with units: `30s`, `1 hour 30 min`, `1.5s`, or `00:00:30`. A number without a unit is in seconds.
pub(crate) fn parse_interval(text: &str) -> Option<Millis> {
    if text.contains(':') {
        return parse_clock(text);
    }
    let mut rest = text;
    let mut total: Millis = 0;
    if rest.is_empty() {
        return None;
    }
    while !rest.is_empty() {
        let number_end = rest
            .find(|c: char| !c.is_ascii_digit() && !matches!(c, '.' | '-' | '+'))
            .unwrap_or(rest.len());
        let (number, after) = rest.split_at(number_end);
        let after = after.trim_start();
        let unit_end = after.find(|c: char| !c.is_ascii_alphabetic()).unwrap_or(after.len());
        let (unit, after) = after.split_at(unit_end);
        total = total.checked_add(scaled(number, unit_size(unit)?)?)?;
        rest = after.trim_start();
    }
    Some(total)
}

/// `hours:minutes` or `hours:minutes:seconds`.
fn parse_clock(text: &str) -> Option<Millis> {
    let (negative, digits) = match text.strip_prefix('-') {
        Some(digits) => (true, digits),
        None => (false, text),
    };
    let parts: Vec<&str> = digits.split(':').collect();
    let (hours, minutes, seconds) = match parts.as_slice() {
        [hours, minutes] => (hours, minutes, &"0"),
        [hours, minutes, seconds] => (hours, minutes, seconds),
        _ => return None,
    };
    let hours = scaled(hours, 3_600_000)?;
    let minutes = scaled(minutes, 60_000).filter(|minutes| *minutes < 3_600_000)?;
    let seconds = scaled(seconds, 1_000).filter(|seconds| *seconds < 60_000)?;
    let total = hours.checked_add(minutes + seconds)?;
    Some(if negative { -total } else { total })
}

fn unit_size(unit: &str) -> Option<Millis> {
    Some(match unit.to_ascii_lowercase().as_str() {
        "ms" | "msec" | "msecs" | "millisecond" | "milliseconds" => 1,
        "" | "s" | "sec" | "secs" | "second" | "seconds" => 1_000,
        "m" | "min" | "mins" | "minute" | "minutes" => 60_000,
        "h" | "hr" | "hrs" | "hour" | "hours" => 3_600_000,
        "d" | "day" | "days" => 86_400_000,
        "w" | "week" | "weeks" => 604_800_000,
        _ => return None,
    })
}

/// A decimal number times a unit, rounded towards zero to milliseconds.
fn scaled(number: &str, unit: Millis) -> Option<Millis> {
    let (negative, digits) = match number.strip_prefix('-') {
        Some(digits) => (true, digits),
        None => (false, number.strip_prefix('+').unwrap_or(number)),
    };
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let is_number = |text: &str| text.bytes().all(|b| b.is_ascii_digit());
    if (whole.is_empty() && fraction.is_empty()) || !is_number(whole) || !is_number(fraction) || fraction.len() > 9 {
        return None;
    }
    let read = |text: &str| {
        if text.is_empty() {
            Some(0)
        } else {
            text.parse::<i64>().ok()
        }
    };
    let fraction_scale = 10_i64.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    let part = read(fraction)?.checked_mul(unit)? / fraction_scale;
    let span = read(whole)?.checked_mul(unit)?.checked_add(part)?;
    Some(if negative { -span } else { span })
}
