//! Requests to brokers, services and outside parties.

use crate::language::ast::{Expression, ExpressionKind, Ident, RequestSyntax};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::parser::expression;
use crate::language::parser::sql_names::qualified;
use std::rc::Rc;

pub(super) fn request(cursor: &mut Cursor<'_>) -> Parsed<Option<RequestSyntax>> {
    let request = if cursor.eat("publish") {
        let destination = qualified(cursor)?;
        let fields = fields(cursor)?;
        let after = time_after(cursor, "after")?;
        let asynchronous = cursor.eat("async");
        RequestSyntax::Publish {
            destination,
            fields,
            after,
            asynchronous,
        }
    } else if !calls_a_handler(cursor) && cursor.eat("confirm") {
        RequestSyntax::Confirm(message(cursor)?)
    } else if cursor.eat("ack") {
        RequestSyntax::Ack(message(cursor)?)
    } else if cursor.eat("nack") {
        let message = message(cursor)?;
        let dead = cursor.eat("dead");
        let after = if dead { None } else { time_after(cursor, "after")? };
        RequestSyntax::Nack { message, after, dead }
    } else if cursor.eat("extend") {
        let message = message(cursor)?;
        let by = time_after(cursor, "by")?;
        RequestSyntax::Extend { message, by }
    } else if cursor.eat("redrive") {
        let from = qualified(cursor)?;
        cursor.require("to")?;
        let to = qualified(cursor)?;
        RequestSyntax::Redrive { from, to }
    } else if cursor.eat("call") {
        call(cursor)?
    } else if cursor.eat("sleep") {
        RequestSyntax::Sleep(expression::expression(cursor)?)
    } else {
        return Ok(None);
    };
    Ok(Some(request))
}

pub(super) fn time_after(cursor: &mut Cursor<'_>, word: &'static str) -> Parsed<Option<i64>> {
    if cursor.eat(word) {
        cursor.span_of_time().map(Some)
    } else {
        Ok(None)
    }
}

/// A word and `(`. The name of a handler can be a keyword that is not reserved.
pub(super) fn calls_a_handler(cursor: &Cursor<'_>) -> bool {
    cursor.peek_second().is_some_and(|token| token.is_symbol("("))
}

/// Variable with a received message, or with the handle of a publish.
pub(super) fn message(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let start = cursor.span();
    let path = expression::path(cursor)?;
    Ok(Expression {
        span: start.to(cursor.last_span()),
        levels: 1,
        node: Rc::new(ExpressionKind::Name(path)),
        written: None,
    })
}

/// After `call`.
fn call(cursor: &mut Cursor<'_>) -> Parsed<RequestSyntax> {
    let party = cursor.name()?;
    if !cursor.symbol(".") {
        let fields = fields(cursor)?;
        return Ok(RequestSyntax::CallOutside { outside: party, fields });
    }
    let handler = cursor.field()?;
    cursor.require_symbol("(")?;
    let arguments = expression::arguments(cursor)?;
    Ok(RequestSyntax::CallService {
        service: party,
        handler,
        arguments,
    })
}

/// `(name = expr, …)`.
fn fields(cursor: &mut Cursor<'_>) -> Parsed<Vec<(Ident, Expression)>> {
    cursor.require_symbol("(")?;
    let mut fields = Vec::new();
    loop {
        let name = cursor.field()?;
        cursor.require_symbol("=")?;
        fields.push((name, expression::expression(cursor)?));
        if !cursor.symbol(",") {
            break;
        }
    }
    cursor.require_symbol(")")?;
    Ok(fields)
}
