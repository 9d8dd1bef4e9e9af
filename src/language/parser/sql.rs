//! Parser for SQL statements, a subset of PostgreSQL's.

mod change;
mod foreign_key;
mod from;
mod index;
mod migration;
mod script;
mod select;
mod sequence;
mod table;

use super::at_select;
use super::expression::text_or_variable;
use super::sql_names::columns;
use super::unsupported::{other_statement, refused};
use crate::language::ast::{Ident, SqlSyntax, WithPart};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::lexer::{Token, TokenKind};
use crate::model::sql::Isolation;

use change::insert;
pub use script::script_line;
pub(crate) use script::session_setting;
pub use select::select;
pub use table::{limit_of, table};

/// An SQL statement with an optional semicolon; `None` if the next word does not start one.
pub fn statement(cursor: &mut Cursor<'_>) -> Parsed<Option<SqlSyntax>> {
    let sql = match with(cursor)? {
        Some(with) => Some(with),
        None => plain_statement(cursor)?,
    };
    if sql.is_some() {
        semicolon(cursor);
    }
    Ok(sql)
}

/// Ignores a semicolon at the end.
pub fn semicolon(cursor: &mut Cursor<'_>) {
    if cursor.peek().is_some_and(|token| token.is_symbol(";")) && cursor.peek_second().is_none() {
        cursor.symbol(";");
    }
}

/// `with NAME [(columns)] as (statement), … statement`.
fn with(cursor: &mut Cursor<'_>) -> Parsed<Option<SqlSyntax>> {
    let names_a_part = |token: &Token<'_>| is_name(token) && !token.is_word("time");
    if !cursor.at_word("with") || !cursor.peek_second().is_some_and(names_a_part) {
        return Ok(None);
    }
    let before = cursor.set_sql(true);
    let parts = parts_of_with(cursor)?;
    let main = part_of_with(cursor)?;
    cursor.set_sql(before);
    Ok(Some(SqlSyntax::With(parts, Box::new(main))))
}

/// `with NAME [(columns)] as (statement), …`.
fn parts_of_with(cursor: &mut Cursor<'_>) -> Parsed<Vec<WithPart>> {
    cursor.require("with")?;
    let recursive = cursor.sql_words("recursive");
    let mut parts = Vec::new();
    loop {
        let name = cursor.name()?;
        let columns = match cursor.symbol("(") {
            true => columns(cursor)?,
            false => Vec::new(),
        };
        cursor.require("as")?;
        if !cursor.sql_eat("not materialized") {
            cursor.sql_eat("materialized");
        }
        cursor.require_symbol("(")?;
        cursor.enter()?;
        let statement = part_of_with(cursor)?;
        cursor.leave();
        cursor.require_symbol(")")?;
        parts.push(WithPart {
            recursive,
            name,
            columns,
            statement,
        });
        if !cursor.symbol(",") {
            return Ok(parts);
        }
    }
}

fn part_of_with(cursor: &mut Cursor<'_>) -> Parsed<SqlSyntax> {
    match rows_statement(cursor)? {
        Some(statement) => Ok(statement),
        None => Err(cursor.failure()),
    }
}

fn plain_statement(cursor: &mut Cursor<'_>) -> Parsed<Option<SqlSyntax>> {
    let sql = if cursor.eat("begin") {
        let database = on(cursor)?;
        SqlSyntax::Begin(database, isolation(cursor)?)
    } else if cursor.eat("prepare transaction") {
        SqlSyntax::PrepareTransaction(text_or_variable(cursor)?, on(cursor)?)
    } else if cursor.eat("commit prepared") {
        SqlSyntax::CommitPrepared(text_or_variable(cursor)?, on(cursor)?)
    } else if cursor.eat("rollback prepared") {
        SqlSyntax::RollbackPrepared(text_or_variable(cursor)?, on(cursor)?)
    } else if cursor.eat("commit") || end_of_transaction(cursor) {
        SqlSyntax::Commit(on(cursor)?)
    } else if cursor.eat("rollback to") {
        cursor.eat("savepoint");
        SqlSyntax::RollbackTo(cursor.name()?, on(cursor)?)
    } else if cursor.eat("rollback") {
        SqlSyntax::Rollback(on(cursor)?)
    } else if cursor.eat("savepoint") {
        SqlSyntax::Savepoint(cursor.name()?, on(cursor)?)
    } else if cursor.at_word("notify") && cursor.peek_second().is_some_and(is_name) {
        SqlSyntax::Select(select::notify(cursor)?)
    } else {
        let rows = rows_statement(cursor)?;
        return match other_statement(cursor).filter(|_| rows.is_none()) {
            Some(words) => Err(refused(cursor, &words)),
            None => Ok(rows),
        };
    };
    Ok(Some(sql))
}

/// Consumes `end` as PostgreSQL's other word for `commit`. Alone in its line it is rather the end of a block, as other languages have it.
fn end_of_transaction(cursor: &mut Cursor<'_>) -> bool {
    let has_semicolon = cursor.peek_second().is_some_and(|token| token.is_symbol(";"));
    let before = cursor.set_sql(true);
    let is_found =
        cursor.sql_words("end transaction") || cursor.sql_words("end work") || has_semicolon && cursor.sql_words("end");
    cursor.set_sql(before);
    is_found
}

fn is_name(token: &Token<'_>) -> bool {
    matches!(token.kind, TokenKind::Word | TokenKind::Quoted(_))
}

/// A statement on rows.
fn rows_statement(cursor: &mut Cursor<'_>) -> Parsed<Option<SqlSyntax>> {
    let sql = if cursor.eat("insert into") {
        SqlSyntax::Insert(insert(cursor)?)
    } else if cursor.eat("update") {
        SqlSyntax::Update(change::update(cursor)?)
    } else if cursor.eat("delete from") {
        SqlSyntax::Delete(change::delete(cursor)?)
    } else if at_select(cursor) {
        SqlSyntax::Select(select(cursor)?)
    } else {
        cursor.eat("select"); // adds it to the expected words
        return Ok(None);
    };
    Ok(Some(sql))
}

/// `[on NAME]`.
fn on(cursor: &mut Cursor<'_>) -> Parsed<Option<Ident>> {
    if cursor.eat("on") {
        cursor.name().map(Some)
    } else {
        Ok(None)
    }
}

fn isolation(cursor: &mut Cursor<'_>) -> Parsed<Isolation> {
    if !cursor.eat("isolation level") {
        return Ok(Isolation::ReadCommitted);
    }
    if cursor.eat("read committed") {
        Ok(Isolation::ReadCommitted)
    } else if cursor.eat("repeatable read") {
        Ok(Isolation::RepeatableRead)
    } else if cursor.eat("serializable") {
        Ok(Isolation::Serializable)
    } else {
        Err(cursor.failure())
    }
}
