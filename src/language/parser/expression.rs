//! Parser for expressions, in the order of operator precedence from lowest to highest.

mod order;
mod primary;
mod sql_words;
mod types;

pub use order::order_keys;
pub use primary::text_or_variable;
pub use types::{collation, type_name};

use super::{at_select, sub_select};
use crate::base::value::Value;
use crate::language::ast::{Expression, ExpressionKind, Ident, TypeDetail};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Mistake, Problem, Span};
use crate::language::lexer::TokenKind;
use crate::model::expression::{Function, Operator, SqlType};
use primary::primary;
use std::rc::Rc;
use types::TypeLimit;

/// A whole expression.
pub fn expression(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    cursor.enter()?;
    let mut left = conjunction(cursor)?;
    while cursor.eat("or") {
        let right = conjunction(cursor)?;
        left = binary(cursor, Operator::Or, left, right)?;
    }
    cursor.leave();
    Ok(left)
}

/// An expression that keeps its text.
pub fn written_expression(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let (value, text) = cursor.with_text(expression)?;
    Ok(Expression {
        written: Some(text),
        ..value
    })
}

fn conjunction(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let mut left = negation(cursor)?;
    while cursor.eat("and") {
        let right = negation(cursor)?;
        left = binary(cursor, Operator::And, left, right)?;
    }
    Ok(left)
}

fn negation(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let start = cursor.span();
    if !cursor.eat("not") {
        return comparison(cursor);
    }
    cursor.enter()?;
    let operand = negation(cursor)?;
    cursor.leave();
    let levels = operand.levels + 1;
    node(cursor, start, levels, ExpressionKind::Not(operand))
}

const COMPARISONS: [(&str, Operator); 7] = [
    ("=", Operator::Equal),
    ("<>", Operator::NotEqual),
    ("!=", Operator::NotEqual),
    ("<=", Operator::LessOrEqual),
    (">=", Operator::GreaterOrEqual),
    ("<", Operator::Less),
    (">", Operator::Greater),
];

fn comparison(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let mut left = concatenation(cursor)?;
    let found = COMPARISONS.iter().find(|(symbol, _)| cursor.symbol(symbol));
    if let Some((symbol, operator)) = found {
        left = match sql_words::quantified(cursor, symbol, &left)? {
            Some(quantified) => quantified,
            None => {
                let right = concatenation(cursor)?;
                binary(cursor, *operator, left, right)?
            }
        };
    }
    loop {
        let start = left.span;
        if let Some(found) = sql_words::comparison(cursor, &left)? {
            left = found;
        } else if cursor.eat("is") {
            let negated = cursor.eat("not");
            cursor.require("null")?;
            let levels = left.levels + 1;
            left = node(cursor, start, levels, ExpressionKind::IsNull(left, negated))?;
        } else if cursor.eat("not in") {
            let inside = membership(cursor, left)?;
            let levels = inside.levels + 1;
            left = node(cursor, start, levels, ExpressionKind::Not(inside))?;
        } else if !in_order(cursor) && cursor.eat("in") {
            left = membership(cursor, left)?;
        } else {
            return Ok(left);
        }
    }
}

/// `in order of` belongs to a promise, not to its filter.
fn in_order(cursor: &Cursor<'_>) -> bool {
    cursor.at_word("in") && cursor.peek_second().is_some_and(|token| token.is_word("order"))
}

/// Right operand of `in`.
fn membership(cursor: &mut Cursor<'_>, left: Expression) -> Parsed<Expression> {
    let start = left.span;
    let levels = left.levels;
    if !cursor.symbol("(") {
        let list = concatenation(cursor)?;
        let levels = levels.max(list.levels) + 1;
        return node(cursor, start, levels, ExpressionKind::InValue(left, list));
    }
    if at_select(cursor) {
        let select = sub_select(cursor)?;
        return node(cursor, start, levels + 1, ExpressionKind::InSelect(left, select));
    }
    let items = list(cursor)?;
    let levels = items.iter().map(|item| item.levels).fold(levels, u32::max) + 1;
    node(cursor, start, levels, ExpressionKind::InList(left, items))
}

/// One or more expressions up to the closing parenthesis.
fn list(cursor: &mut Cursor<'_>) -> Parsed<Vec<Expression>> {
    let mut items = vec![expression(cursor)?];
    while cursor.symbol(",") {
        items.push(expression(cursor)?);
    }
    cursor.require_symbol(")")?;
    Ok(items)
}

/// Zero or more expressions up to the closing parenthesis.
pub fn arguments(cursor: &mut Cursor<'_>) -> Parsed<Vec<Expression>> {
    if cursor.symbol(")") {
        Ok(Vec::new())
    } else {
        list(cursor)
    }
}

/// `||`, `->` and `->>` have the same precedence.
fn concatenation(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let mut left = sum(cursor)?;
    loop {
        if at_arrow(cursor) {
            left = json_part(cursor, left)?;
        } else if cursor.symbol("||") {
            let right = sum(cursor)?;
            left = binary(cursor, Operator::Concatenate, left, right)?;
        } else {
            return Ok(left);
        }
    }
}

/// Outside SQL, `m->id` is taken for a field in another language, and gets that correction.
fn at_arrow(cursor: &Cursor<'_>) -> bool {
    let is_field = !cursor.in_sql() && cursor.peek_at(2).is_some_and(|token| token.kind == TokenKind::Word);
    cursor.at_symbol("-") && cursor.peek_second().is_some_and(|next| next.is_symbol(">")) && !is_field
}

/// At `->` or `->>`, which are compiled as calls.
fn json_part(cursor: &mut Cursor<'_>, document: Expression) -> Parsed<Expression> {
    let place = cursor.span();
    cursor.require_symbol("-")?;
    cursor.require_symbol(">")?;
    let operator = Ident::new(if cursor.symbol(">") { "->>" } else { "->" }, place);

    let key = sum(cursor)?;
    let (start, levels) = (document.span, document.levels.max(key.levels) + 1);
    node(
        cursor,
        start,
        levels,
        ExpressionKind::Call(operator, vec![document, key]),
    )
}

fn sum(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let mut left = product(cursor)?;
    loop {
        if at_arrow(cursor) {
            return Ok(left);
        }
        let operator = if cursor.symbol("+") {
            Operator::Add
        } else if cursor.symbol("-") {
            Operator::Subtract
        } else {
            return Ok(left);
        };
        let right = product(cursor)?;
        left = binary(cursor, operator, left, right)?;
    }
}

fn product(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let mut left = sql_words::power(cursor, sign)?;
    loop {
        let operator = if cursor.symbol("*") {
            Operator::Multiply
        } else if cursor.sql_symbol("/") {
            Operator::Divide
        } else if cursor.sql_symbol("%") {
            Operator::Modulo
        } else {
            return Ok(left);
        };
        let right = sql_words::power(cursor, sign)?;
        left = binary(cursor, operator, left, right)?;
    }
}

fn sign(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let start = cursor.span();
    if !cursor.symbol("-") {
        return cast(cursor);
    }
    cursor.enter()?;
    let operand = sign(cursor)?;
    cursor.leave();
    if let ExpressionKind::Literal(Value::Int(number)) = &*operand.node {
        let negated = ExpressionKind::Literal(Value::Int(-number));
        return node(cursor, start, 1, negated);
    }
    let levels = operand.levels + 1;
    node(cursor, start, levels, ExpressionKind::Negate(operand))
}

fn cast(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let mut operand = primary(cursor)?;
    loop {
        if cursor.symbol("::") {
            operand = cast_to_type(cursor, operand)?;
        } else if let Some(collation) = collation(cursor)? {
            let (start, levels) = (operand.span, operand.levels + 1);
            let collated = ExpressionKind::DetailedCast(operand, SqlType::Text, TypeDetail::Collated(collation));
            operand = node(cursor, start, levels, collated)?;
        } else if cursor.sql_eat("at time zone") {
            // Every session has the time zone UTC, and virtual time no calendar: the instant stays the same.
            primary(cursor)?;
            // A cast belongs to the name of the zone.
            while cursor.symbol("::") {
                type_name(cursor)?;
            }
        } else {
            return Ok(operand);
        }
    }
}

/// After `::` and `cast(x as`.
fn cast_to_type(cursor: &mut Cursor<'_>, operand: Expression) -> Parsed<Expression> {
    if let Some(bits) = sql_words::bits(cursor)? {
        let (start, levels) = (operand.span, operand.levels + 1);
        let cast = ExpressionKind::Builtin(Function::Bits, vec![operand, bits]);
        return node(cursor, start, levels, cast);
    }
    let before = cursor.set_sql(true);
    let is_padded = (cursor.at_word("char") || cursor.at_word("character"))
        && !cursor.peek_second().is_some_and(|next| next.is_word("varying"));
    let place = cursor.span();
    let kind = type_name(cursor)?;
    cursor.set_sql(before);
    let (start, levels) = (operand.span, operand.levels + 1);
    let length = match kind.limit {
        Some(TypeLimit::Characters(length)) => Some(length),
        _ => is_padded.then_some(1),
    };
    let cast = match kind.detail {
        _ if let Some(length @ 2..) = length.filter(|_| is_padded) => {
            let (found, wanted) = (format!("::char({length})"), format!("::varchar({length})"));
            let problem = Problem::Mistake(Mistake::Nearest { found, wanted });
            return Err(Box::new(Diagnostic::new(place, problem)));
        }
        // Unlike a column, a cast cuts a text that is too long.
        TypeDetail::Plain if let Some(length) = length => ExpressionKind::CutText(operand, length),
        TypeDetail::Plain if let Some(name) = kind.enum_type => ExpressionKind::EnumCast(operand, name),
        TypeDetail::Plain => ExpressionKind::Cast(operand, kind.kind),
        TypeDetail::Array(items) => ExpressionKind::ArrayCast(operand, items),
        detail => ExpressionKind::DetailedCast(operand, kind.kind, detail),
    };
    node(cursor, start, levels, cast)
}

/// `a.b` from its parts.
pub fn name(cursor: &Cursor<'_>, path: Vec<Ident>) -> Parsed<Expression> {
    let span = path.first().map_or(cursor.last_span(), |first| first.span);
    node(cursor, span, 1, ExpressionKind::Name(path))
}

/// `a.b.c`.
pub fn path(cursor: &mut Cursor<'_>) -> Parsed<Vec<Ident>> {
    let first = cursor.name()?;
    path_after(cursor, first)
}

fn path_after(cursor: &mut Cursor<'_>, first: Ident) -> Parsed<Vec<Ident>> {
    let mut path = vec![first];
    while cursor.symbol(".") {
        path.push(cursor.field()?);
        cursor.check_levels(u32::try_from(path.len()).unwrap_or(u32::MAX))?;
    }
    Ok(path)
}

pub fn binary(cursor: &Cursor<'_>, operator: Operator, left: Expression, right: Expression) -> Parsed<Expression> {
    let (start, levels) = (left.span, left.levels.max(right.levels) + 1);
    node(cursor, start, levels, ExpressionKind::Binary(operator, left, right))
}

/// Node from `start` to the last token. It checks the levels, because long chains of operators nest to the left.
pub fn node(cursor: &Cursor<'_>, start: Span, levels: u32, node: ExpressionKind) -> Parsed<Expression> {
    cursor.check_levels(levels)?;
    Ok(Expression {
        span: start.to(cursor.last_span()),
        levels,
        node: Rc::new(node),
        written: None,
    })
}
