//! Names in SQL: of tables, of columns, and aliases.

use crate::language::ast::{Ident, Qualified};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{TokenClass, nearest};
use crate::language::keywords;
use crate::language::lexer::{Token, TokenKind};

/// `orders` or `shop.orders`.
pub fn qualified(cursor: &mut Cursor<'_>) -> Parsed<Qualified> {
    let first = cursor.name()?;
    if cursor.symbol(".") {
        let name = cursor.field()?;
        return Ok(Qualified {
            owner: Some(first),
            name,
        });
    }
    Ok(Qualified {
        owner: None,
        name: first,
    })
}

/// Column names up to the closing parenthesis.
pub fn columns(cursor: &mut Cursor<'_>) -> Parsed<Vec<Ident>> {
    let mut columns = vec![cursor.name_as(TokenClass::Column)?];
    while cursor.symbol(",") {
        columns.push(cursor.name_as(TokenClass::Column)?);
    }
    cursor.require_symbol(")")?;
    Ok(columns)
}

/// Words that continue a statement, so that they are no alias without `as`.
const CLAUSES: [&str; 31] = [
    "by",
    "conflict",
    "cross",
    "except",
    "fetch",
    "filter",
    "for",
    "full",
    "group",
    "having",
    "inner",
    "intersect",
    "join",
    "left",
    "limit",
    "natural",
    "nowait",
    "offset",
    "on",
    "order",
    "over",
    "returning",
    "right",
    "set",
    "skip",
    "tablesample",
    "union",
    "using",
    "values",
    "where",
    "window",
];

/// Clauses that a misspelled word is compared with before it is an alias.
const NEAR_CLAUSES: [&str; 4] = ["from", "where", "limit", "returning"];

/// `as NAME`, or the name alone.
pub fn alias(cursor: &mut Cursor<'_>) -> Parsed<Option<Ident>> {
    if cursor.eat("as") {
        return cursor.name().map(Some);
    }
    let is_name = cursor.peek().is_some_and(|token| match token.kind {
        TokenKind::Quoted(_) => true,
        TokenKind::Word => {
            let word = token.text.to_ascii_lowercase();
            let is_clause = CLAUSES.contains(&word.as_str()) || nearest(&word, NEAR_CLAUSES).is_some();
            !is_clause && !keywords::is_reserved(&word)
        }
        _ => false,
    });
    match is_name && !at_reply_timeout(cursor) && cursor.in_sql() {
        true => cursor.name().map(Some),
        false => Ok(None),
    }
}

/// `within 5s` follows the statement: `within` is no alias.
pub(super) fn at_reply_timeout(cursor: &Cursor<'_>) -> bool {
    let is_time = |token: &Token<'_>| token.is_word("forever") || matches!(token.kind, TokenKind::Time(_));
    cursor.at_word("within") && cursor.peek_second().is_some_and(is_time)
}

/// A name as a text writes it: in quotes only if it needs them.
pub(crate) fn identifier(name: &str) -> String {
    const CONSTRAINTS: [&str; 7] = ["case", "check", "constraint", "exclude", "foreign", "primary", "unique"];
    let is_word =
        name.starts_with(|c: char| !c.is_ascii_digit()) && name.chars().all(|c| c.is_alphanumeric() || c == '_');
    match is_word && !keywords::is_reserved(name) && !CONSTRAINTS.iter().any(|word| name.eq_ignore_ascii_case(word)) {
        true => name.to_owned(),
        false => format!("\"{}\"", name.replace(char::is_control, " ").replace('"', "\"\"")),
    }
}
