//! `insert`, `update` and `delete`.

use super::from::from;
use super::select::{filter, returning, select};
use crate::language::ast::{
    ConflictSyntax, DeleteSyntax, Expression, ExpressionKind, FromItem, Ident, InsertSyntax, UpdateSyntax,
};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Problem, TokenClass};
use crate::language::parser::expression::{arguments, expression, written_expression};
use crate::language::parser::sql_names::{alias, columns, qualified};
use crate::language::parser::unsupported::{refuse, refused};

/// After `insert into`.
pub fn insert(cursor: &mut Cursor<'_>) -> Parsed<InsertSyntax> {
    let before = cursor.set_sql(true);
    let mut insert = InsertSyntax {
        table: qualified(cursor)?,
        alias: None,
        columns: None,
        overrides: false,
        rows: Vec::new(),
        select: None,
        on_conflict: None,
        returning: None,
    };
    if cursor.sql_eat("as") {
        insert.alias = Some(cursor.name()?);
    }
    let selects = |cursor: &Cursor<'_>| cursor.peek_second().is_some_and(|token| token.is_word("select"));
    let has_columns = !["values", "select", "overriding"]
        .iter()
        .any(|word| cursor.at_word(word))
        && !selects(cursor);
    if has_columns {
        cursor.require_symbol("(")?;
        insert.columns = Some(columns(cursor)?);
    }
    insert.overrides = cursor.sql_words("overriding system value");
    if cursor.at_word("overriding") {
        return Err(refused(cursor, "overriding"));
    }
    if cursor.at_word("select") {
        insert.select = Some(select(cursor)?);
    } else if selects(cursor) && cursor.sql_symbol("(") {
        insert.select = Some(select(cursor)?);
        cursor.require_symbol(")")?;
    } else {
        cursor.require("values")?;
        loop {
            let start = cursor.span();
            cursor.require_symbol("(")?;
            let values = row(cursor)?;
            insert.rows.push((start.to(cursor.last_span()), values));
            if !cursor.symbol(",") {
                break;
            }
        }
    }
    insert.on_conflict = on_conflict(cursor)?;
    insert.returning = returning(cursor)?;
    cursor.set_sql(before);
    Ok(insert)
}

/// The values of a row, up to the closing parenthesis.
fn row(cursor: &mut Cursor<'_>) -> Parsed<Vec<Expression>> {
    if cursor.symbol(")") {
        return Ok(Vec::new());
    }
    let mut values = vec![written_expression(cursor)?];
    while cursor.symbol(",") {
        values.push(written_expression(cursor)?);
    }
    cursor.require_symbol(")")?;
    Ok(values)
}

fn on_conflict(cursor: &mut Cursor<'_>) -> Parsed<Option<ConflictSyntax>> {
    let span = cursor.span();
    if !cursor.eat("on conflict") {
        return Ok(None);
    }
    let mut conflict = ConflictSyntax {
        span,
        columns: Vec::new(),
        index_filter: None,
        constraint: None,
        update: None,
    };
    if cursor.symbol("(") {
        conflict.columns = columns(cursor)?;
        conflict.index_filter = filter(cursor)?;
    } else if cursor.sql_eat("on constraint") {
        conflict.constraint = Some(cursor.name()?);
    }
    if cursor.sql_eat("do update set") {
        conflict.update = Some((set(cursor)?, filter(cursor)?));
    } else {
        cursor.require("do nothing")?;
    }
    Ok(Some(conflict))
}

/// After `set`.
fn set(cursor: &mut Cursor<'_>) -> Parsed<Vec<(Ident, Expression)>> {
    let mut set = Vec::new();
    loop {
        if cursor.sql_symbol("(") {
            let columns = columns(cursor)?;
            cursor.require_symbol("=")?;
            let start = cursor.span();
            cursor.sql_eat("row");
            cursor.require_symbol("(")?;
            if cursor.at_word("select") {
                return Err(refused(cursor, "set (…) = (select …)"));
            }
            let values = arguments(cursor)?;
            if values.len() != columns.len() {
                let (columns, values) = (columns.len(), values.len());
                return Err(Box::new(Diagnostic::new(
                    start,
                    Problem::ValueCount { columns, values },
                )));
            }
            set.extend(columns.into_iter().zip(values));
        } else {
            let column = cursor.name_as(TokenClass::Column)?;
            cursor.require_symbol("=")?;
            set.push((column, expression(cursor)?));
        }
        if !cursor.symbol(",") {
            break;
        }
    }
    match set.iter().find(|(_, value)| *value.node == ExpressionKind::Default) {
        Some((_, value)) => Err(Box::new(Diagnostic::new(
            value.span,
            Problem::NotInSql("set … = default".to_owned()),
        ))),
        None => Ok(set),
    }
}

/// The list after this word, if the word is there.
fn listed_after(cursor: &mut Cursor<'_>, word: &'static str) -> Parsed<Vec<FromItem>> {
    match cursor.sql_eat(word) {
        true => from(cursor),
        false => Ok(Vec::new()),
    }
}

/// After `update`.
pub(super) fn update(cursor: &mut Cursor<'_>) -> Parsed<UpdateSyntax> {
    let before = cursor.set_sql(true);
    let table = qualified(cursor)?;
    let is_followed_by_set = cursor.peek_second().is_some_and(|token| token.is_word("set"));
    let alias = match cursor.at_word("as") || is_followed_by_set {
        true => alias(cursor)?,
        false => None,
    };
    cursor.require("set")?;
    let set = set(cursor)?;
    let from = listed_after(cursor, "from")?;
    let filter = filter(cursor)?;
    refuse(cursor)?;
    let returning = returning(cursor)?;
    cursor.set_sql(before);
    Ok(UpdateSyntax {
        table,
        alias,
        from,
        set,
        filter,
        returning,
    })
}

/// After `delete from`.
pub(super) fn delete(cursor: &mut Cursor<'_>) -> Parsed<DeleteSyntax> {
    let before = cursor.set_sql(true);
    let table = qualified(cursor)?;
    let alias = alias(cursor)?;
    let from = listed_after(cursor, "using")?;
    let filter = filter(cursor)?;
    refuse(cursor)?;
    let returning = returning(cursor)?;
    cursor.set_sql(before);
    Ok(DeleteSyntax {
        table,
        alias,
        from,
        filter,
        returning,
    })
}
