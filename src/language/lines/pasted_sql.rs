//! Pasted SQL has its clauses in the same column as its first word. They continue the statement, since no statement begins like them.

use super::SourceLine;
use crate::language::lexer::Token;

const VERBS: [&str; 4] = ["select", "insert", "update", "delete"];

const CLAUSES: [&str; 20] = [
    "from",
    "where",
    "and",
    "or",
    "set",
    "values",
    "returning",
    "limit",
    "offset",
    "using",
    "join",
    "inner join",
    "left join",
    "order by",
    "for update",
    "for share",
    "for no key",
    "on conflict",
    "do nothing",
    "do update",
];

/// Parentheses that the lines above have left open. Pasted scripts have tabs there, and indentation means nothing.
#[derive(Default)]
pub(super) struct OpenParentheses {
    count: usize,
    /// Indentation of the line with the first one.
    outer: usize,
}

impl OpenParentheses {
    /// Removes the tabs of a line within parentheses, and returns its indentation. None for an empty line.
    pub fn indentation(&mut self, tokens: &mut Vec<Token<'_>>) -> Option<usize> {
        let first = tokens.first()?;
        let indentation = match first.text == "\t" && self.count > 0 {
            true => self.outer + 2,
            false => first.start,
        };
        if self.count == 0 || indentation < self.outer {
            *self = OpenParentheses {
                count: 0,
                outer: indentation,
            };
        }
        tokens.retain(|token| {
            self.count += usize::from(token.is_symbol("("));
            self.count = self.count.saturating_sub(usize::from(token.is_symbol(")")));
            self.count == 0 || token.text != "\t"
        });
        (!tokens.is_empty()).then_some(indentation)
    }
}

/// True if a line with these tokens continues the statement above it, which is indented equally far.
pub(super) fn continues_sql(statement: &SourceLine<'_>, next: &[Token<'_>]) -> bool {
    let begins_with = |symbol: &str| next.first().is_some_and(|token| token.is_symbol(symbol));
    let has = |word: &&str| statement.tokens.iter().any(|token| token.is_word(word));
    if !VERBS.iter().chain(&["with", "table"]).any(has) {
        return begins_with(")");
    }
    let is_main = || VERBS.iter().any(|verb| is_clause(next, verb)) && lacks_verb(statement);
    begins_with(")")
        || begins_with("(")
        || CLAUSES.iter().any(|clause| is_clause(next, clause))
        || has(&"with") && !has(&"table") && (ends_with_comma(statement) || is_main())
}

/// The same words can name a variable, a step or a handler: `limit = 5`, `set: …`, `join(1)`, `for update in updates`.
fn is_clause(tokens: &[Token<'_>], clause: &str) -> bool {
    let mut tokens = tokens.iter();
    let mut end = 0;
    for word in clause.split(' ') {
        match tokens.next().filter(|token| token.is_word(word)) {
            Some(token) => end = token.start + token.text.len(),
            None => return false,
        }
    }
    tokens.next().is_none_or(|next| {
        let is_call = next.is_symbol("(") && !["values", "and", "or", "where", "from", "on conflict"].contains(&clause);
        let is_attached = next.start == end && !next.is_symbol("(") && !next.is_symbol(";");
        !is_call && !is_attached && !next.is_symbol("=") && !next.is_word("in")
    })
}

fn ends_with_comma(line: &SourceLine<'_>) -> bool {
    match line.children.last() {
        Some(last) => ends_with_comma(last),
        None => line.tokens.last().is_some_and(|token| token.is_symbol(",")),
    }
}

/// True for a `with` whose parts are complete, and that has no statement behind them yet.
fn lacks_verb(statement: &SourceLine<'_>) -> bool {
    let (deeper, _) = statement.continuation();
    let tokens = statement
        .tokens
        .iter()
        .chain(&deeper)
        .skip_while(|token| !token.is_word("with"));
    let (mut depth, mut has_part) = (0, false);
    for token in tokens {
        depth += i32::from(token.is_symbol("(")) - i32::from(token.is_symbol(")"));
        let is_verb = VERBS.iter().any(|verb| token.is_word(verb));
        if is_verb && depth == 0 {
            return false;
        }
        has_part |= is_verb;
    }
    has_part && depth == 0
}
