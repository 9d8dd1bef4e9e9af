//! Finds the columns and checks within a statement about a table, and what can stand in for them.

use super::words::{has, has_pair, is_at, name_position};
use crate::language::lexer::{Token, TokenKind};
use std::ops::Range;

/// Words that make a key of a column, or give it a name under which a step can read it.
pub(super) const KEYS: &str = "primary unique references exclude rename";

/// First words of the entries that define no column.
const NO_COLUMN: &str =
    "constraint primary unique check foreign exclude like not alter drop rename set enable force create";

fn nesting(token: &Token<'_>) -> i32 {
    i32::from(token.is_symbol("(") || token.is_symbol("[")) - i32::from(token.is_symbol(")") || token.is_symbol("]"))
}

/// The columns and constraints of a table, or the changes of an `alter table`.
pub(super) fn entries(tokens: &[Token<'_>]) -> Vec<Range<usize>> {
    let Some(keyword) = (0..3).find(|at| is_at(tokens, *at, "table")) else {
        return Vec::new();
    };
    let mut start = name_position(tokens, keyword + 1) + 1;
    match (tokens[0].is_word("alter"), is_at(tokens, start, "(")) {
        (true, _) => {}
        (false, true) => start += 1,
        (false, false) => return Vec::new(),
    }

    let (mut entries, mut depth) = (Vec::new(), 0);
    for (at, token) in tokens.iter().enumerate().skip(start) {
        depth += nesting(token);
        if depth < 0 || token.is_symbol(";") {
            entries.push(start..at);
            return entries;
        }
        if depth == 0 && token.is_symbol(",") {
            entries.push(start..at);
            start = at + 1;
        }
    }
    entries.extend((start < tokens.len()).then_some(start..tokens.len()));
    entries
}

/// Position of the name in an entry that defines a column.
pub(super) fn column_position(entry: &[Token<'_>]) -> Option<usize> {
    let at =
        (0..entry.len()).find(|at| !is_at(entry, *at, "add column if exists") && !is_at(entry, at + 1, "exists"))?;
    (!is_at(entry, at, NO_COLUMN)).then_some(at)
}

/// The `check (…)` that has the token at this position within its parentheses.
pub(super) fn check_around(tokens: &[Token<'_>], position: usize) -> Option<Range<usize>> {
    let start = (0..position).rfind(|at| is_at(tokens, *at, "check") && is_at(tokens, at + 1, "("))?;
    let mut depth = 0;
    let end = (start + 1..tokens.len()).find(|at| {
        depth += nesting(&tokens[*at]);
        depth == 0
    })?;
    (position <= end).then_some(start..end + 1)
}

/// A check with one word as its condition. It keeps its place, so that a later statement can drop it.
pub(super) fn check_of<'t>(condition: &'static str, check: &[Token<'t>]) -> Vec<Token<'t>> {
    let last = &check[check.len() - 1];
    vec![
        check[0].clone(),
        check[1].clone(),
        word(condition, &check[2]),
        last.clone(),
    ]
}

/// True if the database computes a value for the column of this definition.
pub(super) fn is_computed(column: &[Token<'_>]) -> bool {
    has(&column[1..], "default generated")
}

/// A column that takes any value. It keeps its place, so that an insert without names fits.
pub(super) fn text_column<'t>(column: &[Token<'t>]) -> Vec<Token<'t>> {
    let is_required = has_pair(column, "not", "null") && !is_computed(column) && !has(column, "check");
    let words: &[&str] = if is_required {
        &["text", "not", "null"]
    } else {
        &["text"]
    };
    let definition = words.iter().map(|text| word(text, &column[column.len() - 1]));
    [column[0].clone()].into_iter().chain(definition).collect()
}

fn word<'t>(text: &'static str, place: &Token<'t>) -> Token<'t> {
    Token {
        kind: TokenKind::Word,
        text,
        ..place.clone()
    }
}
