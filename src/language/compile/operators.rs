//! Type rules of operators and casts, as in PostgreSQL.

use super::types::Type;
use crate::base::value::Value;
use crate::language::interval;
use crate::model::expression::{Operator, SqlType, cast, parse_interval};

pub fn is_comparison(operator: Operator) -> bool {
    use Operator::*;
    matches!(
        operator,
        Equal | NotEqual | Less | LessOrEqual | Greater | GreaterOrEqual
    )
}

/// Type of `left operator right`; `None` if there is no such operator. The operands of `and` and `or` are checked elsewhere.
pub fn result(operator: Operator, left: &Type, right: &Type) -> Option<Type> {
    use Operator::*;
    match operator {
        And | Or => Some(Type::Bool),
        Equal | NotEqual | Less | LessOrEqual | Greater | GreaterOrEqual => comparison(left, right),
        Concatenate => concatenation(left, right),
        Add | Subtract | Multiply | Divide | Modulo => arithmetic(operator, left.general(), right.general()),
    }
}

fn comparison(left: &Type, right: &Type) -> Option<Type> {
    let comparable = |kind: &Type| !matches!(kind, Type::List(_) | Type::Row(_));
    let fits = left.fits(right) || (left.is_number() && right.is_number());
    (comparable(left) && comparable(right) && fits).then_some(Type::Bool)
}

/// One operand must be a text; the other is converted.
fn concatenation(left: &Type, right: &Type) -> Option<Type> {
    let scalar = |kind: &Type| !matches!(kind, Type::List(_) | Type::Row(_) | Type::Receipt | Type::Handle);
    let may_be_text = |kind: &Type| kind.is_text() || !kind.is_known();
    let possible = scalar(left) && scalar(right) && (may_be_text(left) || may_be_text(right));
    possible.then_some(Type::Text)
}

fn arithmetic(operator: Operator, left: &Type, right: &Type) -> Option<Type> {
    use Type::{BigInt, Int, Interval, Numeric, Time};
    if left.is_number() && right.is_number() && [left, right].contains(&&Numeric) {
        return Some(Numeric);
    }
    if left.is_whole() && right.is_whole() {
        return Some(left.join(right));
    }
    match (operator, left, right) {
        (Operator::Multiply, Interval, Numeric) | (Operator::Multiply, Numeric, Interval) => return Some(Interval),
        (Operator::Divide, Interval, Int | BigInt | Numeric) => return Some(Interval),
        // The other one can be an interval.
        (Operator::Multiply | Operator::Divide, other, Numeric) | (Operator::Multiply, Numeric, other)
            if !other.is_known() =>
        {
            return Some(other.clone());
        }
        (_, other, Numeric) | (_, Numeric, other) if !other.is_known() => return Some(Numeric),
        _ => {}
    }
    let known: &[(Type, Type, Type)] = match operator {
        Operator::Add => &[
            (Int, Int, Int),
            (Time, Interval, Time),
            (Interval, Time, Time),
            (Interval, Interval, Interval),
        ],
        Operator::Subtract => &[
            (Int, Int, Int),
            (Time, Interval, Time),
            (Time, Time, Interval),
            (Interval, Interval, Interval),
        ],
        Operator::Multiply => &[(Int, Int, Int), (Int, Interval, Interval), (Interval, Int, Interval)],
        _ => &[(Int, Int, Int)],
    };
    let mut possible = known
        .iter()
        .filter(|(a, b, _)| a.fits(left) && b.fits(right))
        .map(|(_, _, result)| result);
    let first = possible.next()?;
    let same = possible.all(|result| result == first);
    Some(if same { first.clone() } else { Type::Any })
}

/// True if PostgreSQL has this cast.
pub fn can_cast(from: &Type, to: SqlType) -> bool {
    match (from.general(), to) {
        _ if from.is_text() || !from.is_known() => true,
        (Type::Row(_) | Type::List(_) | Type::Receipt | Type::Handle, _) => false,
        (_, SqlType::Text) => true,
        (Type::Int | Type::BigInt, SqlType::Boolean) | (Type::Bool, SqlType::Int) => true,
        (Type::Int | Type::BigInt, SqlType::Numeric) | (Type::Numeric, SqlType::Int | SqlType::BigInt) => true,
        (from, to) => from.fits(&Type::from(to)),
    }
}

/// Converts a quoted literal to the type that its context requires. `None` if it has no such value.
pub fn read_literal(text: &str, wanted: &Type) -> Option<Value> {
    let text = text.trim();
    match wanted.general() {
        Type::Int | Type::BigInt => text.parse().ok().map(Value::Int),
        Type::Bool => match text.to_ascii_lowercase().as_str() {
            "true" | "t" | "yes" | "on" | "1" => Some(Value::Bool(true)),
            "false" | "f" | "no" | "off" | "0" => Some(Value::Bool(false)),
            _ => None,
        },
        Type::Interval => (interval::parse(text).or_else(|| parse_interval(text))).map(Value::Interval),
        Type::Numeric => cast(&Value::text(text), SqlType::Numeric).ok(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arithmetic_follows_postgresql() {
        use Operator::*;
        assert_eq!(result(Subtract, &Type::Time, &Type::Time), Some(Type::Interval));
        assert_eq!(result(Add, &Type::Time, &Type::Time), None);
        assert_eq!(result(Add, &Type::Int, &Type::Text), None);
        assert_eq!(result(Add, &Type::Any, &Type::Int), Some(Type::Int));
        assert_eq!(result(Add, &Type::Any, &Type::Interval), Some(Type::Any));
        assert_eq!(result(Concatenate, &Type::Int, &Type::Int), None);
        assert_eq!(result(Concatenate, &Type::Int, &Type::Text), Some(Type::Text));
        assert_eq!(result(Equal, &Type::Int, &Type::Text), None);
    }
}
