//! Statements without a block.

use super::requests::{calls_a_handler, message, request, time_after};
use super::{is_assignment, times};
use crate::language::ast::{RequestSyntax, SqlSyntax, StatementKindSyntax};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Problem, Span, TokenClass};
use crate::language::parser::{batch, expression, sql};
use crate::model::program::ReplyTimeout;

/// A statement without a block.
pub(super) fn simple(cursor: &mut Cursor<'_>) -> Parsed<StatementKindSyntax> {
    let into = match is_assignment(cursor) {
        true => {
            let name = cursor.name()?;
            cursor.symbol("=");
            Some(name)
        }
        false => None,
    };
    let start = cursor.span();
    if let Some(sql) = sql::statement(cursor)? {
        let has_value = matches!(
            sql,
            SqlSyntax::Select(_)
                | SqlSyntax::Insert(_)
                | SqlSyntax::Update(_)
                | SqlSyntax::Delete(_)
                | SqlSyntax::With(..)
        );
        if let Some(each) = batch::for_each(cursor, batch::sql_has_entries(&sql))? {
            let entry = StatementKindSyntax::Sql(None, sql, reply_timeout(cursor, true)?);
            return Ok(each.around(entry, into, start));
        }
        check_value(into.is_some(), has_value, start)?;
        return Ok(StatementKindSyntax::Sql(into, sql, reply_timeout(cursor, true)?));
    }
    if let Some(request) = request(cursor)? {
        if let Some(each) = batch::for_each(cursor, batch::has_entries(&request))? {
            let entry = StatementKindSyntax::Request(None, request, reply_timeout(cursor, true)?);
            return Ok(each.around(entry, into, start));
        }
        let has_value = matches!(
            request,
            RequestSyntax::CallOutside { .. }
                | RequestSyntax::CallService { .. }
                | RequestSyntax::Publish { asynchronous: true, .. }
        );
        check_value(into.is_some(), has_value, start)?;
        let has_reply = !matches!(
            request,
            RequestSyntax::Sleep(_) | RequestSyntax::Publish { asynchronous: true, .. }
        );
        let within = reply_timeout(cursor, has_reply)?;
        return Ok(StatementKindSyntax::Request(into, request, within));
    }
    match into {
        Some(name) => Ok(StatementKindSyntax::Assign(name, expression::expression(cursor)?)),
        None => control(cursor),
    }
}

fn check_value(wanted: bool, has_value: bool, place: Span) -> Parsed<()> {
    match wanted && !has_value {
        true => Err(Box::new(Diagnostic::new(place, Problem::NoValue))),
        false => Ok(()),
    }
}

/// `within 5s`, `within forever`.
fn reply_timeout(cursor: &mut Cursor<'_>, has_reply: bool) -> Parsed<Option<ReplyTimeout>> {
    if !cursor.eat("within") {
        return Ok(None);
    }
    if !has_reply {
        return Err(Box::new(Diagnostic::new(cursor.last_span(), Problem::NoReply)));
    }
    match cursor.eat("forever") {
        true => Ok(Some(ReplyTimeout::Never)),
        false => cursor.span_of_time().map(|time| Some(ReplyTimeout::After(time))),
    }
}

fn control(cursor: &mut Cursor<'_>) -> Parsed<StatementKindSyntax> {
    if cursor.eat("done") {
        Ok(StatementKindSyntax::Done)
    } else if cursor.eat("fail") {
        Ok(StatementKindSyntax::Fail)
    } else if cursor.eat("break") {
        Ok(StatementKindSyntax::Break)
    } else if !calls_a_handler(cursor) && cursor.eat("continue") {
        Ok(StatementKindSyntax::Continue)
    } else if cursor.eat("return") {
        let value = if cursor.at_end() {
            None
        } else {
            Some(expression::expression(cursor)?)
        };
        Ok(StatementKindSyntax::Return(value))
    } else if cursor.eat("append") {
        let value = expression::expression(cursor)?;
        cursor.require("to")?;
        Ok(StatementKindSyntax::Append(value, cursor.name()?))
    } else if cursor.eat("exit") {
        time_after(cursor, "for").map(StatementKindSyntax::Exit)
    } else if cursor.eat("keep") {
        let message = message(cursor)?;
        cursor.require("every")?;
        let (every, times) = (cursor.span_of_time()?, times(cursor)?);
        Ok(StatementKindSyntax::Keep { message, every, times })
    } else if calls_a_handler(cursor) {
        let name = cursor.name()?;
        cursor.require_symbol("(")?;
        let arguments = expression::arguments(cursor)?;
        Ok(StatementKindSyntax::Inline(name, arguments))
    } else {
        Err(cursor.wanted(TokenClass::Statement))
    }
}
