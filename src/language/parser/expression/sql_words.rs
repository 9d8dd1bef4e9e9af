//! Expressions with words that only SQL has. Outside SQL all functions find nothing.

use super::order::order_keys;
use super::{binary, cast_to_type, concatenation, expression, list, node};
use crate::base::value::Value;
use crate::language::ast::{Expression, ExpressionKind};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Problem, Span};
use crate::language::lexer::TokenKind;
use crate::language::parser::{at_select, sub_select};
use crate::model::expression::{Function, Operator, SqlType, cast};

fn refused(span: Span, words: &str) -> Box<Diagnostic> {
    Box::new(Diagnostic::new(span, Problem::NotInSql(words.to_owned())))
}

fn not(cursor: &Cursor<'_>, negated: bool, of: Expression) -> Parsed<Expression> {
    match negated {
        true => node(cursor, of.span, of.levels + 1, ExpressionKind::Not(of)),
        false => Ok(of),
    }
}

fn builtin(cursor: &Cursor<'_>, start: Span, function: Function, arguments: Vec<Expression>) -> Parsed<Expression> {
    let levels = arguments.iter().map(|argument| argument.levels).max().unwrap_or(0) + 1;
    node(cursor, start, levels, ExpressionKind::Builtin(function, arguments))
}

/// `2 ^ 3 ^ 2`, from the left.
pub fn power(cursor: &mut Cursor<'_>, operand: fn(&mut Cursor<'_>) -> Parsed<Expression>) -> Parsed<Expression> {
    let mut left = operand(cursor)?;
    while cursor.sql_symbol("^") {
        let right = operand(cursor)?;
        left = builtin(cursor, left.span, Function::Power, vec![left, right])?;
    }
    Ok(left)
}

/// `= any (…)`, `<> all (…)`.
pub fn quantified(cursor: &mut Cursor<'_>, symbol: &str, left: &Expression) -> Parsed<Option<Expression>> {
    let is_call = cursor.peek_second().is_some_and(|token| token.is_symbol("("));
    let quantifier = ["any", "some", "all"].into_iter().find(|word| cursor.at_word(word));
    let Some(quantifier) = quantifier.filter(|_| is_call && cursor.in_sql()) else {
        return Ok(None);
    };
    let negated = match (symbol, quantifier) {
        ("=", "any" | "some") => false,
        ("<>" | "!=", "all") => true,
        _ => return Err(refused(cursor.span(), &format!("{symbol} {quantifier}"))),
    };
    cursor.sql_words(quantifier);
    cursor.require_symbol("(")?;
    let (start, levels) = (left.span, left.levels);
    let is_array =
        cursor.peek_second().is_some_and(|token| token.is_symbol("(")) && cursor.sql_eat("array") && cursor.symbol("(");
    let found = if is_array || at_select(cursor) {
        let select = sub_select(cursor)?;
        if is_array {
            cursor.require_symbol(")")?;
        }
        node(
            cursor,
            start,
            levels + 1,
            ExpressionKind::InSelect(left.clone(), select),
        )?
    } else {
        let items = expression(cursor)?;
        cursor.require_symbol(")")?;
        let levels = levels.max(items.levels) + 1;
        node(cursor, start, levels, ExpressionKind::InValue(left.clone(), items))?
    };
    not(cursor, negated, found).map(Some)
}

/// Each with its negation. `pg_dump` writes `like` as `~~`.
const MATCHING_SIGNS: [(&str, &str, Function); 4] = [
    ("~", "!~", Function::Matches),
    ("~*", "!~*", Function::IMatches),
    ("~~", "!~~", Function::Like),
    ("~~*", "!~~*", Function::ILike),
];

/// `between`, `like`, `~`, `is true`, `is distinct from`, behind their left operand.
pub fn comparison(cursor: &mut Cursor<'_>, left: &Expression) -> Parsed<Option<Expression>> {
    let negated = cursor.at_word("not");
    let start = left.span;
    for (sign, negation, function) in MATCHING_SIGNS {
        let negated = cursor.sql_symbol(negation);
        if negated || cursor.sql_symbol(sign) {
            let pattern = concatenation(cursor)?;
            let found = builtin(cursor, start, function, vec![left.clone(), pattern])?;
            return not(cursor, negated, found).map(Some);
        }
    }
    let found = if cursor.sql_eat("between") || cursor.sql_eat("not between") {
        let low = concatenation(cursor)?;
        cursor.require("and")?;
        let high = concatenation(cursor)?;
        let low = binary(cursor, Operator::GreaterOrEqual, left.clone(), low)?;
        let high = binary(cursor, Operator::LessOrEqual, left.clone(), high)?;
        binary(cursor, Operator::And, low, high)?
    } else if cursor.sql_eat("like") || cursor.sql_eat("not like") {
        let pattern = concatenation(cursor)?;
        builtin(cursor, start, Function::Like, vec![left.clone(), pattern])?
    } else if cursor.sql_eat("ilike") || cursor.sql_eat("not ilike") {
        let pattern = concatenation(cursor)?;
        builtin(cursor, start, Function::ILike, vec![left.clone(), pattern])?
    } else {
        return is(cursor, left);
    };
    not(cursor, negated, found).map(Some)
}

/// `is [not] true`, `is [not] false`, `is [not] distinct from x`.
fn is(cursor: &mut Cursor<'_>, left: &Expression) -> Parsed<Option<Expression>> {
    let negated = cursor.at_word("is") && cursor.peek_second().is_some_and(|token| token.is_word("not"));
    let truth =
        |cursor: &mut Cursor<'_>, words: [&'static str; 2]| cursor.sql_eat(words[0]) || cursor.sql_eat(words[1]);
    let wanted = if truth(cursor, ["is true", "is not true"]) {
        true
    } else if truth(cursor, ["is false", "is not false"]) {
        false
    } else if truth(cursor, ["is distinct from", "is not distinct from"]) {
        let right = concatenation(cursor)?;
        return not_distinct(cursor, left, right).and_then(|same| not(cursor, !negated, same).map(Some));
    } else {
        return Ok(None);
    };
    // Null is neither true nor false.
    let is_null = node(
        cursor,
        left.span,
        left.levels + 1,
        ExpressionKind::IsNull(left.clone(), true),
    )?;
    let value = not(cursor, !wanted, left.clone())?;
    let found = binary(cursor, Operator::And, is_null, value)?;
    not(cursor, negated, found).map(Some)
}

/// True if both are equal or both are null; never null.
fn not_distinct(cursor: &Cursor<'_>, left: &Expression, right: Expression) -> Parsed<Expression> {
    let null = |of: &Expression, negated| {
        let is_null = ExpressionKind::IsNull(of.clone(), negated);
        node(cursor, of.span, of.levels + 1, is_null)
    };
    let neither = binary(cursor, Operator::And, null(left, true)?, null(&right, true)?)?;
    let both = binary(cursor, Operator::And, null(left, false)?, null(&right, false)?)?;
    let equal = binary(cursor, Operator::Equal, left.clone(), right)?;
    let equal = binary(cursor, Operator::And, neither, equal)?;
    binary(cursor, Operator::Or, both, equal)
}

/// A literal, which may be a number with decimal places: the lexer gives its parts.
pub fn with_decimals(cursor: &mut Cursor<'_>, start: Span, whole: Value) -> Parsed<Expression> {
    let part = cursor
        .peek_second()
        .filter(|token| matches!(token.kind, TokenKind::Int(_)));
    let (Value::Int(number), Some(part), true) = (&whole, part, cursor.at_symbol(".") && cursor.in_sql()) else {
        return node(cursor, start, 1, ExpressionKind::Literal(whole));
    };
    let digits = Value::text(format!("{number}.{}", part.text));
    cursor.symbol(".");
    cursor.int()?;

    let Ok(value) = cast(&digits, SqlType::Numeric) else {
        return Err(Box::new(Diagnostic::new(cursor.last_span(), Problem::NumberTooLarge)));
    };
    node(cursor, start, 1, ExpressionKind::Literal(value))
}

/// The type `bit(64)`: its number of bits.
pub fn bits(cursor: &mut Cursor<'_>) -> Parsed<Option<Expression>> {
    if !cursor.at_word("bit") || !cursor.peek_second().is_some_and(|token| token.is_symbol("(")) {
        return Ok(None);
    }
    cursor.sql_words("bit");
    cursor.require_symbol("(")?;
    let start = cursor.span();
    let count = Value::Int(cursor.int()?);
    cursor.require_symbol(")")?;
    node(cursor, start, 1, ExpressionKind::Literal(count)).map(Some)
}

/// An expression that starts with a word of SQL.
pub fn primary(cursor: &mut Cursor<'_>, start: Span) -> Parsed<Option<Expression>> {
    if !cursor.in_sql() {
        return Ok(None);
    }
    let next = |symbol| cursor.peek_second().is_some_and(|token| token.is_symbol(symbol));
    let (calls, indexes) = (next("("), next("["));
    if cursor.at_word("case") && is_case(cursor) {
        return case(cursor, start).map(Some);
    }
    if cursor.at_word("default") {
        cursor.sql_eat("default");
        return node(cursor, start, 1, ExpressionKind::Default).map(Some);
    }
    if calls && cursor.at_word("array") {
        return Err(refused(start, "array(select …)"));
    }
    if indexes && cursor.sql_eat("array") {
        cursor.require_symbol("[")?;
        let mut items = Vec::new();
        while !cursor.symbol("]") {
            items.push(expression(cursor)?);
            if !cursor.symbol(",") {
                cursor.require_symbol("]")?;
                break;
            }
        }
        if items.is_empty() {
            return node(cursor, start, 1, ExpressionKind::Literal(Value::Text("{}".into()))).map(Some);
        }
        return builtin(cursor, start, Function::Array, items).map(Some);
    }
    if !calls {
        return Ok(None);
    }
    if cursor.sql_eat("cast") {
        cursor.require_symbol("(")?;
        let operand = expression(cursor)?;
        cursor.require("as")?;
        let cast = cast_to_type(cursor, operand)?;
        cursor.require_symbol(")")?;
        return Ok(Some(cast));
    }
    if cursor.sql_eat("row") {
        cursor.require_symbol("(")?;
        let fields = list(cursor)?;
        let levels = fields.iter().map(|field| field.levels).max().unwrap_or(0) + 1;
        return node(cursor, start, levels, ExpressionKind::Tuple(fields)).map(Some);
    }
    if cursor.sql_eat("extract") {
        cursor.require_symbol("(")?;
        let field = cursor.span();
        if !cursor.sql_eat("epoch") {
            let name = cursor.field()?;
            return Err(refused(field, &format!("extract({} from …)", name.text)));
        }
        cursor.require("from")?;
        let of = expression(cursor)?;
        cursor.require_symbol(")")?;
        return builtin(cursor, start, Function::Epoch, vec![of]).map(Some);
    }
    if cursor.sql_words("date_part") {
        return date_part(cursor, start).map(Some);
    }
    if cursor.sql_words("timezone") {
        // Every session has the time zone UTC.
        cursor.require_symbol("(")?;
        expression(cursor)?;
        cursor.require_symbol(",")?;
        let instant = expression(cursor)?;
        cursor.require_symbol(")")?;
        return Ok(Some(instant));
    }
    if cursor.sql_words("make_interval") {
        return make_interval(cursor, start).map(Some);
    }
    if cursor.sql_words("row_number") {
        return row_number(cursor, start).map(Some);
    }
    if cursor.peek_at(2).is_some_and(|token| token.is_word("distinct")) {
        return Err(refused(start, "distinct in an aggregate"));
    }
    Ok(None)
}

/// After `date_part`. Like `extract`, it knows only `epoch`.
fn date_part(cursor: &mut Cursor<'_>, start: Span) -> Parsed<Expression> {
    cursor.require_symbol("(")?;
    let field = cursor.text()?;
    if !field.eq_ignore_ascii_case("epoch") {
        return Err(refused(cursor.last_span(), &format!("date_part('{field}', …)")));
    }
    // A dump writes `'epoch'::text`.
    if cursor.symbol("::") {
        super::type_name(cursor)?;
    }

    cursor.require_symbol(",")?;
    let of = expression(cursor)?;
    cursor.require_symbol(")")?;
    builtin(cursor, start, Function::Epoch, vec![of])
}

/// `case` is a name, unless `when` follows somewhere and the next word can start an expression.
fn is_case(cursor: &Cursor<'_>) -> bool {
    let starts_value = cursor.peek_second().is_some_and(|token| match &token.kind {
        TokenKind::Symbol(symbol) => ["(", ":", "-"].contains(symbol),
        TokenKind::Word => {
            !crate::language::keywords::is_reserved(token.text)
                || ["not", "exists"].iter().any(|word| token.is_word(word))
        }
        _ => true,
    });
    starts_value && cursor.ahead("when")
}

fn case(cursor: &mut Cursor<'_>, start: Span) -> Parsed<Expression> {
    cursor.enter()?;
    cursor.sql_eat("case");
    let compared = match cursor.at_word("when") {
        true => None,
        false => Some(expression(cursor)?),
    };
    let mut branches = Vec::new();
    while cursor.sql_eat("when") {
        let mut condition = expression(cursor)?;
        if let Some(compared) = &compared {
            condition = binary(cursor, Operator::Equal, compared.clone(), condition)?;
        }
        cursor.require("then")?;
        branches.push((condition, expression(cursor)?));
    }
    let otherwise = match cursor.sql_eat("else") {
        true => Some(expression(cursor)?),
        false => None,
    };
    cursor.require("end")?;
    cursor.leave();
    let parts = branches.iter().flat_map(|(condition, value)| [condition, value]);
    let levels = parts.chain(&otherwise).map(|part| part.levels).max().unwrap_or(0) + 1;
    node(cursor, start, levels, ExpressionKind::Case(branches, otherwise))
}

/// Names of the arguments that `make_interval` has here, in the order of [`Function::MakeInterval`].
const PARTS: [&str; 5] = ["weeks", "days", "hours", "mins", "secs"];

/// After `make_interval`: `secs => 30`, or the values in PostgreSQL's order, which begins with years and months.
fn make_interval(cursor: &mut Cursor<'_>, start: Span) -> Parsed<Expression> {
    let zero = node(cursor, start, 1, ExpressionKind::Literal(Value::Int(0)))?;
    let mut parts = vec![zero; PARTS.len()];
    cursor.require_symbol("(")?;
    let mut position = 0;
    while !cursor.symbol(")") {
        let is_named = cursor
            .peek_second()
            .is_some_and(|token| token.is_symbol("=") || token.is_symbol(":"));
        let place = cursor.span();
        if let Some(named) = PARTS.iter().position(|part| is_named && cursor.sql_words(part)) {
            cursor.symbol(":");
            cursor.require_symbol("=")?;
            cursor.symbol(">");
            parts[named] = expression(cursor)?; // a position in PARTS
        } else if is_named {
            return Err(refused(place, "make_interval with years or months"));
        } else {
            let value = expression(cursor)?;
            let is_zero = *value.node == ExpressionKind::Literal(Value::Int(0));
            match usize::checked_sub(position, 2).and_then(|part| parts.get_mut(part)) {
                Some(part) => *part = value,
                None if is_zero => {}
                None => return Err(refused(place, "make_interval with years or months")),
            }
            position += 1;
        }
        if !cursor.symbol(",") {
            cursor.require_symbol(")")?;
            break;
        }
    }
    builtin(cursor, start, Function::MakeInterval, parts)
}

/// After `row_number`.
fn row_number(cursor: &mut Cursor<'_>, start: Span) -> Parsed<Expression> {
    cursor.require_symbol("(")?;
    cursor.require_symbol(")")?;
    cursor.require("over")?;
    cursor.require_symbol("(")?;
    cursor.enter()?;
    let mut partition = Vec::new();
    if cursor.sql_eat("partition by") {
        partition.push(expression(cursor)?);
        while cursor.symbol(",") {
            partition.push(expression(cursor)?);
        }
    }
    let order = match cursor.eat("order by") {
        true => order_keys(cursor)?,
        false => Vec::new(),
    };
    cursor.leave();
    cursor.require_symbol(")")?;
    let parts = partition.iter().chain(order.iter().map(|(key, _)| key));
    let levels = parts.map(|part| part.levels).max().unwrap_or(0) + 1;
    node(cursor, start, levels, ExpressionKind::RowNumber(partition, order))
}
