//! Finds the numbers that can lose digits: a value has only three decimal places.
//!
//! Each formula gets an upper bound of its places. A formula around it takes that over, and rounding or comparing it ends the matter,
//! because these see the exact result. What is left with more than three places is a [`CutNumber`].

use super::super::types::Type;
use super::{Compiler, Typed, typed};
use crate::base::value::Value;
use crate::language::ast::{Expression, ExpressionKind, TypeDetail};
use crate::language::diagnostics::Span;
use crate::model::expression::{Expr, Function, Operator, PLACES, SqlType, constant_places};
use crate::model::program::settings::CutNumber;
use std::rc::Rc;

/// Functions whose result has no more places than their arguments.
const KEEPING_PLACES: [&str; 8] = ["sum", "min", "max", "abs", "coalesce", "least", "greatest", "nullif"];

impl Compiler<'_> {
    /// Records the places of an expression whose operands are recorded.
    pub(super) fn record_places(&self, written: &Expression, value: &Typed) {
        let computed = self.places_from_operands(written, value);
        let is_decimal = value.kind == Type::Numeric || !value.kind.is_known() && computed > Some(0);
        if !is_decimal {
            return;
        }

        let places = constant_places(&value.expr).or(computed).unwrap_or(PLACES);
        let is_time_or_chance = |function| matches!(function, Function::Epoch | Function::Uuid | Function::Fresh);
        let cut = (places > PLACES && !value.expr.calls(&is_time_or_chance)).then(|| CutNumber {
            line: written.span.line,
            formula: formula(written),
            is_literal: literal_digits(written).is_some(),
            is_in_sql: self.sql.is_some() || self.is_default,
        });
        self.symbols.decimals.add(written, places, cut);
    }

    /// Takes over the operands whose exact result an expression sees. `None` if they do not tell its places.
    fn places_from_operands(&self, written: &Expression, value: &Typed) -> Option<u32> {
        let numbers = &self.symbols.decimals;
        match (&*written.node, &value.expr) {
            (ExpressionKind::Binary(Operator::Concatenate, ..), _) => None,
            (ExpressionKind::Binary(_, left, right), _) if value.kind == Type::Interval => {
                self.take_as_time(left);
                self.take_as_time(right);
                None
            }
            (ExpressionKind::Binary(_, left, right), Expr::Binary(operator, _, compiled_right)) => {
                let (left, right) = (numbers.take(left), numbers.take(right));
                let has_decimal =
                    value.kind == Type::Numeric || left > 0 || right > 0 || is_decimal_literal(compiled_right);
                has_decimal.then(|| match operator {
                    Operator::Multiply => left.saturating_add(right),
                    Operator::Divide => left.saturating_add(places_of_inverse(compiled_right)),
                    _ => left.max(right),
                })
            }
            // A field of JSON is a text with any number of places.
            (ExpressionKind::Cast(..), Expr::Cast(field, SqlType::Numeric)) if is_json_field(field) => None,
            (ExpressionKind::Negate(operand), _)
            | (ExpressionKind::Cast(operand, SqlType::Numeric | SqlType::Int | SqlType::BigInt), _) => {
                Some(numbers.take(operand))
            }
            (ExpressionKind::DetailedCast(operand, _, TypeDetail::Scale(places)), _) => {
                numbers.take(operand);
                u32::try_from(*places).ok()
            }
            (ExpressionKind::Call(_, operands) | ExpressionKind::Builtin(_, operands), compiled)
                if let Some(places) = self.places_of_call(operands, compiled) =>
            {
                Some(places)
            }
            (ExpressionKind::Call(name, operands), _) if KEEPING_PLACES.contains(&&*name.text.to_lowercase()) => {
                operands.iter().map(|operand| numbers.places_as_value(operand)).max()
            }
            (ExpressionKind::Name(path) | ExpressionKind::Variable(path), _) if value.kind == Type::Numeric => {
                self.symbols.declared.places(&path.last()?.text)
            }
            _ => None,
        }
    }

    fn places_of_call(&self, operands: &[Expression], compiled: &Expr) -> Option<u32> {
        let numbers = &self.symbols.decimals;
        match (compiled.as_call(), compiled) {
            (Some((Function::Rounded, [_, Expr::Literal(Value::Int(wanted))])), _) => {
                let wanted = u32::try_from(*wanted.max(&0)).unwrap_or(u32::MAX);
                Some(numbers.take(operands.first()?).min(wanted))
            }
            (_, Expr::Call(Function::Round | Function::Floor | Function::Ceiling, _)) => {
                numbers.take(operands.first()?);
                Some(0)
            }
            (_, Expr::Binary(Operator::Modulo, ..)) => operands.iter().map(|operand| numbers.take(operand)).max(),
            (_, Expr::Call(Function::MakeInterval | Function::ToTimestamp, _)) => {
                operands.iter().for_each(|operand| self.take_as_time(operand));
                None
            }
            _ => None,
        }
    }

    /// Takes over a number from which a time is computed: times have no more than milliseconds anyway. A long literal stays.
    fn take_as_time(&self, operand: &Expression) {
        if literal_digits(operand).is_none() {
            self.symbols.decimals.take(operand);
        }
    }

    /// Reads a quoted number with too many places as an unquoted one is read. False for any other literal.
    pub(super) fn read_long_literal(&self, value: &mut Typed, span: Span) -> bool {
        let number = Expr::Cast(Box::new(value.expr.clone()), SqlType::Numeric);
        let (Expr::Literal(digits), true) = (&value.expr, constant_places(&number) > Some(PLACES)) else {
            return false;
        };
        let written = Expression {
            span,
            levels: 1,
            node: Rc::new(ExpressionKind::Literal(digits.clone())),
        };
        *value = typed(number, Type::Numeric);
        self.record_places(&written, value);
        true
    }

    /// Rounds a number with too many places once, to those of its column. `places` is `None` if the column keeps all.
    pub(super) fn rounded_for_column(&self, written: &Expression, value: Expr, places: Option<i64>) -> Expr {
        match places {
            Some(places) if self.symbols.decimals.take(written) > PLACES => {
                Function::Rounded.call(vec![value, Expr::Literal(Value::Int(places))])
            }
            _ => value,
        }
    }
}

fn is_json_field(operand: &Expr) -> bool {
    matches!(operand, Expr::Call(Function::JsonText | Function::JsonPart, _))
}

fn is_decimal_literal(operand: &Expr) -> bool {
    matches!(operand, Expr::Literal(Value::Numeric(_)))
}

/// The places that a division by this expression adds.
fn places_of_inverse(divisor: &Expr) -> u32 {
    let one = Box::new(Expr::Literal(Value::Numeric(1000)));
    constant_places(&Expr::Binary(Operator::Divide, one, Box::new(divisor.clone()))).unwrap_or(u32::MAX)
}

/// The digits of a literal that is read from a text, as each one with more than three places is.
fn literal_digits(written: &Expression) -> Option<&str> {
    match &*written.node {
        ExpressionKind::Literal(Value::Text(digits)) => Some(digits),
        ExpressionKind::Cast(operand, _) | ExpressionKind::Negate(operand) => literal_digits(operand),
        _ => None,
    }
}

/// The arithmetic of an expression as it is written, with `…` for other operands.
fn formula(written: &Expression) -> String {
    let operand = |operand: &Expression| match &*operand.node {
        ExpressionKind::Binary(..) => format!("({})", formula(operand)),
        _ => formula(operand),
    };
    match &*written.node {
        ExpressionKind::Literal(number @ Value::Numeric(thousandths)) if thousandths % 1000 == 0 => {
            format!("{number}.0")
        }
        ExpressionKind::Literal(value) => value.to_string(),
        ExpressionKind::Name(path) => Vec::from_iter(path.iter().map(|name| &*name.text)).join("."),
        ExpressionKind::Variable(path) => format!(":{}", Vec::from_iter(path.iter().map(|name| &*name.text)).join(".")),
        ExpressionKind::Negate(of) => format!("-{}", operand(of)),
        ExpressionKind::Cast(..) if let Some(digits) = literal_digits(written) => digits.to_owned(),
        ExpressionKind::Cast(of, kind) => format!("{}::{}", operand(of), kind.name()),
        ExpressionKind::Binary(sign, left, right) => format!("{} {} {}", operand(left), sign.symbol(), operand(right)),
        ExpressionKind::Call(name, of) => {
            format!("{}({})", name.text, Vec::from_iter(of.iter().map(formula)).join(", "))
        }
        ExpressionKind::CountAll => "count(*)".to_owned(),
        _ => "…".to_owned(),
    }
}
