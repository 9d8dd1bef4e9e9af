//! Reads the names in a statement that may have errors. All names are in lower case, and without their schema.

use crate::language::lexer::{Token, TokenKind, one_line};
use crate::language::lines::is_among;
use crate::model::program::settings::{LeftOutPart, Omission};

pub(super) fn name(token: &Token<'_>) -> Option<String> {
    match &token.kind {
        TokenKind::Word => Some(token.text.to_lowercase()),
        TokenKind::Quoted(name) => Some(name.to_lowercase()),
        _ => None,
    }
}

/// The name of a token, or all words within its quotes.
pub(super) fn names_within(token: &Token<'_>) -> Vec<String> {
    let text = token.text.to_lowercase();
    let words = text.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
    Vec::from_iter(
        words
            .filter(|word| !word.is_empty())
            .map(str::to_owned)
            .chain(name(token)),
    )
}

/// Position of the last part of the name that begins at `start`, behind `if not exists` and `only`.
pub(super) fn name_position(tokens: &[Token<'_>], start: usize) -> usize {
    let options = tokens
        .iter()
        .skip(start)
        .take_while(|token| is_among(token, "if not exists only"));
    let mut at = start + options.count();
    while is_at(tokens, at + 1, ".") {
        at += 2;
    }
    at
}

pub(super) fn name_at(tokens: &[Token<'_>], start: usize) -> Option<String> {
    name(tokens.get(name_position(tokens, start))?)
}

/// The names behind each of these words.
pub(super) fn names_behind(tokens: &[Token<'_>], words: &str) -> Vec<String> {
    let places = (0..tokens.len()).filter(|at| is_at(tokens, *at, words));
    Vec::from_iter(places.filter_map(|at| name_at(tokens, at + 1)))
}

/// The names that a parenthesis follows.
pub(super) fn calls(tokens: &[Token<'_>]) -> Vec<String> {
    let calls = tokens.windows(2).filter(|two| two[1].is_symbol("("));
    Vec::from_iter(calls.filter_map(|two| name(&two[0])))
}

pub(super) fn is_at(tokens: &[Token<'_>], at: usize, words: &str) -> bool {
    tokens.get(at).is_some_and(|token| is_among(token, words))
}

pub(super) fn has(tokens: &[Token<'_>], words: &str) -> bool {
    tokens.iter().any(|token| is_among(token, words))
}

pub(super) fn has_pair(tokens: &[Token<'_>], first: &str, second: &str) -> bool {
    (1..tokens.len()).any(|at| is_at(tokens, at - 1, first) && is_at(tokens, at, second))
}

pub(super) fn mentions(tokens: &[Token<'_>], wanted: &str) -> bool {
    let is_wanted = |token: &Token<'_>| match token.kind {
        TokenKind::Word if token.text.is_ascii() => token.text.eq_ignore_ascii_case(wanted),
        _ => name(token).is_some_and(|name| name == wanted),
    };
    tokens.iter().any(is_wanted)
}

/// False if a further statement has got into these tokens: in the same line, or in a deeper one.
pub(super) fn is_one_statement(tokens: &[Token<'_>]) -> bool {
    let Some((_, rest)) = tokens.split_first() else {
        return false;
    };
    let is_continued = rest.iter().rev().skip(1).any(|token| token.is_symbol(";"));
    let mut line_starts = (1..tokens.len()).filter(|at| tokens[at - 1].span.line < tokens[*at].span.line);
    !is_continued
        && !line_starts.any(|at| is_at(tokens, at, "table") && is_at(tokens, at + 2, "("))
        && !has_pair(rest, "create alter", "table unique index type")
        && !has_pair(rest, "insert", "into")
}

/// The record of a part that these tokens name.
pub(super) fn left_out(tokens: &[Token<'_>], reason: Omission) -> LeftOutPart {
    LeftOutPart {
        line: tokens.first().map_or(0, |first| first.span.line),
        code: one_line(tokens),
        reason,
    }
}

/// The beginning of a statement, up to the name behind the word at `keyword`.
pub(super) fn head<'a, 't>(tokens: &'a [Token<'t>], keyword: usize) -> &'a [Token<'t>] {
    tokens.get(..=name_position(tokens, keyword + 1)).unwrap_or(tokens)
}
