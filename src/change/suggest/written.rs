//! Builds the conditions of suggested promises, and writes a promise as text.

use crate::base::value::{Name, Value};
use crate::model::expression::{Expr, Function, Operator, Slot, SqlType};
use crate::model::program::{CAUSE, EFFECT, EffectCount, Program, Promise, PromiseKind, RowSet};

pub(super) fn column(row: Slot, name: &Name) -> Expr {
    Expr::Field(Box::new(Expr::Local(row)), name.clone())
}

pub(super) fn binary(operator: Operator, left: Expr, right: Expr) -> Expr {
    Expr::Binary(operator, Box::new(left), Box::new(right))
}

pub(super) fn text_value(text: &str) -> Expr {
    Expr::Literal(Value::text(text))
}

/// Writes a promise with its `waiting in` and `unless` lines. `None` if it has a part that cannot be written, such as a select.
pub(super) fn promise_text(promise: &Promise, program: &Program) -> Option<String> {
    let set = |set: &RowSet| {
        let name = program.relation_name(set.relation);
        Some(match &set.filter {
            Some(filter) => format!("{name} where {}", expr_text(filter)?),
            None => name,
        })
    };
    let below = |word: &str, sets: &[RowSet]| -> Option<String> {
        sets.iter()
            .map(|rows| Some(format!("\n  {word} {}", set(rows)?)))
            .collect()
    };
    let kind = match &promise.kind {
        PromiseKind::Each {
            count,
            effect,
            cause,
            matching,
            waiting,
        } => {
            let count = match count {
                EffectCount::One => "one",
                EffectCount::AtMostOne => "at most one",
                EffectCount::AtLeastOne => "at least one",
            };
            let (effect, cause, matching) = (set(effect)?, set(cause)?, expr_text(matching)?);
            format!(
                "{count} {effect} for each {cause} matching {matching}{}",
                below("waiting in", waiting)?
            )
        }
        PromiseKind::Agree {
            effect,
            cause,
            matching,
            comparing,
        } => {
            let comparing = match comparing {
                Some(comparing) => format!(" comparing {}", expr_text(comparing)?),
                None => String::new(),
            };
            format!(
                "{} agrees with {} matching {}{comparing}",
                set(effect)?,
                set(cause)?,
                expr_text(matching)?
            )
        }
        PromiseKind::No(rows) => format!("no {}", set(rows)?),
        PromiseKind::AtMost(most, rows) => format!("at most {most} {}", set(rows)?),
        PromiseKind::InOrder { .. } | PromiseKind::Value { .. } => return None,
    };
    Some(format!("promise {kind}{}", below("unless", &promise.unless)?))
}

pub(super) fn expr_text(expr: &Expr) -> Option<String> {
    let expr = expr.written_operand();
    let level = precedence(expr);
    let operand = |operand: &Expr, least: u8| {
        let text = expr_text(operand)?;
        Some(if precedence(operand) < least {
            format!("({text})")
        } else {
            text
        })
    };
    let list = |items: &[Expr]| Some(items.iter().map(expr_text).collect::<Option<Vec<String>>>()?.join(", "));
    if let Some((sign, json, key)) = json_field(expr) {
        return Some(format!("{}{sign}{}", operand(json, level)?, operand(key, level + 1)?));
    }
    Some(match expr {
        Expr::Literal(Value::Text(text)) => format!("'{}'", text.replace('\'', "''")),
        Expr::Literal(
            value @ (Value::Null | Value::Bool(_) | Value::Int(_) | Value::Numeric(_) | Value::Interval(_)),
        ) => value.to_string(),
        Expr::Field(row, name) => match **row {
            Expr::Local(EFFECT) => format!("effect.{name}"),
            Expr::Local(CAUSE) => format!("cause.{name}"),
            _ => name.to_string(),
        },
        Expr::Binary(operator, left, right) => {
            let left = operand(left, level + u8::from(level == COMPARISON))?;
            format!("{left} {} {}", operator.symbol(), operand(right, level + 1)?)
        }
        Expr::Not(of) => format!("not {}", operand(of, level)?),
        Expr::Negate(of) => format!("-{}", operand(of, level + 1)?),
        Expr::IsNull(of) => format!("{} is null", operand(of, level + 1)?),
        Expr::InList(of, items) => format!("{} in ({})", operand(of, level + 1)?, list(items)?),
        Expr::Cast(of, SqlType::Int) => format!("{}::int", operand(of, level)?),
        Expr::Cast(of, SqlType::BigInt) => format!("{}::bigint", operand(of, level)?),
        Expr::Cast(of, SqlType::Text) => format!("{}::text", operand(of, level)?),
        Expr::EnumPosition(of, _) => operand(of, level)?,
        Expr::Call(Function::Now, _) => "now()".to_owned(),
        Expr::Call(Function::SplitPart, arguments) => format!("split_part({})", list(arguments)?),
        Expr::Call(Function::Coalesce, arguments) => format!("coalesce({})", list(arguments)?),
        Expr::Call(Function::Length, arguments) => format!("length({})", list(arguments)?),
        _ => return None,
    })
}

/// The sign and the operands of `->` or `->>`.
fn json_field(expr: &Expr) -> Option<(&'static str, &Expr, &Expr)> {
    match expr.as_call()? {
        (Function::JsonPart, [json, key]) => Some(("->", json, key)),
        (Function::JsonText, [json, key]) => Some(("->>", json, key)),
        _ => None,
    }
}

const COMPARISON: u8 = 4;

/// As in the grammar: a higher number binds more tightly.
fn precedence(expr: &Expr) -> u8 {
    match expr {
        Expr::Binary(Operator::Or, ..) => 1,
        Expr::Binary(Operator::And, ..) => 2,
        Expr::Not(_) => 3,
        Expr::Binary(Operator::Concatenate, ..) => 5,
        _ if json_field(expr).is_some() => 5,
        Expr::Binary(Operator::Add | Operator::Subtract, ..) => 6,
        Expr::Binary(Operator::Multiply | Operator::Divide | Operator::Modulo, ..) => 7,
        Expr::Binary(..) | Expr::IsNull(_) | Expr::InList(..) => COMPARISON,
        Expr::Negate(_) => 8,
        _ => 9,
    }
}
