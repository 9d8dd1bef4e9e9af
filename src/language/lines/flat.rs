//! A line before it has its place in the tree.

use crate::language::diagnostics::Span;
use crate::language::lexer::{self, Token, TokenKind};

/// True for one of these words or signs.
pub fn is_among(token: &Token<'_>, list: &str) -> bool {
    let own = match token.kind {
        TokenKind::Word => token.text,
        TokenKind::Symbol(sign) => sign,
        _ => return false,
    };
    // Each token of each text comes here several times, and to split bytes is much faster than to split a `str`.
    let mut words = list.as_bytes().split(|byte| *byte == b' ');
    words.any(|word| word.eq_ignore_ascii_case(own.as_bytes()))
}

pub(super) struct FlatLine<'t> {
    pub indentation: usize,
    pub number: u32,
    pub text: &'t str,
    pub tokens: Vec<Token<'t>>,
}

impl<'t> FlatLine<'t> {
    /// The text from its first token on.
    pub fn code(&self) -> &'t str {
        &self.text[self.tokens.first().map_or(0, |first| first.start)..]
    }

    /// True if it begins with one of these words, and not as the name of a variable.
    pub fn begins(&self, words: &str) -> bool {
        let is_name = self.tokens.get(1).is_some_and(|next| next.is_symbol("="));
        !is_name && self.tokens.first().is_some_and(|first| is_among(first, words))
    }

    /// True if it ends with one of these words or signs.
    pub fn ends_with(&self, words: &str) -> bool {
        self.tokens.last().is_some_and(|last| is_among(last, words))
    }
}

/// The text of each line.
pub(super) fn texts(text: &str) -> Vec<&str> {
    // Some editors start a file with a byte-order mark.
    Vec::from_iter(text.strip_prefix('\u{feff}').unwrap_or(text).split('\n'))
}

/// The lines that have a token besides comments.
pub(super) fn lines<'t>(texts: &[&'t str]) -> impl Iterator<Item = FlatLine<'t>> {
    let mut in_comment = false;
    texts.iter().zip(1..).filter_map(move |(text, number)| {
        let start = if in_comment { text.find("*/")? + 2 } else { 0 };
        let mut tokens = tokens_from(text, number, start);
        in_comment = tokens.last().is_some_and(is_open_comment);
        tokens.retain(|token| token.kind != TokenKind::Comment);
        Some(FlatLine {
            indentation: tokens.first()?.start,
            number,
            text,
            tokens,
        })
    })
}

/// The place of a `/*` that is never closed.
pub(super) fn unclosed_comment(texts: &[&str]) -> Option<Span> {
    let mut open = None;
    for (text, number) in texts.iter().zip(1..) {
        let start = match open {
            Some(_) => text.find("*/").map(|end| end + 2),
            None => text.contains("/*").then_some(0),
        };
        if let Some(start) = start {
            let last = tokens_from(text, number, start).pop().filter(is_open_comment);
            open = last.map(|comment| Span {
                length: 2,
                ..comment.span
            });
        }
    }
    open
}

/// The tokens of a line from one of its bytes on.
pub(super) fn tokens_from(line: &str, number: u32, start: usize) -> Vec<Token<'_>> {
    let (skipped, rest) = line.split_at(start);
    let columns = u32::try_from(skipped.chars().count()).unwrap_or(u32::MAX);
    let mut tokens = lexer::tokens(rest, number);
    for token in &mut tokens {
        token.start += start;
        token.span.column += columns;
    }
    tokens
}

fn is_open_comment(token: &Token<'_>) -> bool {
    token.kind == TokenKind::Comment && token.text.starts_with("/*") && !token.text.ends_with("*/")
}

/// Words that begin a statement with a block. Deeper lines below any other statement continue it.
const WITH_BLOCK: &str =
    "scenario database broker service promise at every start stop handle receive follow if else for repeat try on";

/// True if the lines below one with these tokens are statements of their own.
pub fn takes_block(tokens: &[Token<'_>]) -> bool {
    let is = |at: usize, words: &str| tokens.get(at).is_some_and(|token| is_among(token, words));
    // In `at 1s insert into …` the deeper lines continue the SQL statement.
    let mut depth = 0;
    let ends_with_sql = tokens.iter().skip(2).any(|token| {
        depth += i32::from(token.is_symbol("(")) - i32::from(token.is_symbol(")"));
        depth == 0 && is_among(token, "select insert update delete")
    });
    // The same words can name a variable or a step.
    (is(0, WITH_BLOCK) || is(0, "keep") && is(1, "every"))
        && !is(1, "= :")
        && (!ends_with_sql || is(0, "promise scenario"))
}
