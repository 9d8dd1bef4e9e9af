//! `create index`.

use super::table::{name_of, tokens_of_item};
use crate::language::ast::{Ident, IndexSyntax};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::TokenClass;
use crate::language::parser::expression::written_expression;
use crate::language::parser::sql_names::qualified;
use crate::language::parser::unsupported::refused;

/// After `create index`. Only a unique index can change a result.
pub(super) fn index(cursor: &mut Cursor<'_>, is_unique: bool) -> Parsed<IndexSyntax> {
    cursor.sql_words("concurrently");
    let may_exist = cursor.sql_eat("if not exists");
    let name = match cursor.at_word("on") {
        true => None,
        false => Some(cursor.name()?),
    };
    cursor.require("on")?;
    if cursor
        .peek_second()
        .is_some_and(|name| !name.is_symbol("(") && !name.is_symbol(".") && !name.is_word("using"))
    {
        cursor.sql_words("only");
    }
    let table = qualified(cursor)?;
    if cursor.sql_eat("using") {
        cursor.name()?;
    }
    let mut columns = first_names_in_parentheses(cursor);
    if is_unique {
        cursor.require_symbol("(")?;
        columns = index_columns(cursor)?;
    } else {
        cursor.skip_parentheses();
    }
    if cursor.sql_words("include") {
        cursor.skip_parentheses();
    }
    if cursor.sql_words("nulls not distinct") {
        return Err(refused(cursor, "nulls not distinct"));
    }
    if cursor.sql_eat("with") {
        cursor.skip_parentheses();
    }
    if cursor.sql_words("tablespace") {
        cursor.name()?;
    }
    Ok(IndexSyntax {
        table,
        name,
        may_exist,
        is_unique,
        columns,
        filter: cursor.eat("where").then(|| written_expression(cursor)).transpose()?,
    })
}

/// The name with which each item in the next parentheses begins.
fn first_names_in_parentheses(cursor: &Cursor<'_>) -> Vec<Ident> {
    let tokens = tokens_of_item(cursor);
    let list = tokens.split(|token| token.is_symbol(")")).next().unwrap_or_default();
    let firsts = list
        .windows(2)
        .filter(|pair| pair[0].is_symbol("(") || pair[0].is_symbol(","));
    Vec::from_iter(firsts.map(|pair| Ident::new(name_of(&pair[1]), pair[1].span)))
}

fn index_columns(cursor: &mut Cursor<'_>) -> Parsed<Vec<Ident>> {
    let mut columns = Vec::new();
    loop {
        let is_expression = cursor.peek().is_some_and(|token| token.is_symbol("("))
            || cursor.peek_second().is_some_and(|token| token.is_symbol("("));
        if is_expression {
            return Err(refused(cursor, "unique index on an expression"));
        }
        columns.push(cursor.name_as(TokenClass::Column)?);
        if !cursor.eat("desc") {
            cursor.eat("asc");
        }
        if !cursor.sql_eat("nulls first") {
            cursor.sql_eat("nulls last");
        }
        if !cursor.symbol(",") {
            cursor.require_symbol(")")?;
            return Ok(columns);
        }
    }
}
