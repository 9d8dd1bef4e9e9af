//! Lexer: splits one line of text into tokens with their spans.
//!
//! Must not depend on the grammar: the parser decides whether a word is a keyword or a name. Never fails: invalid input becomes
//! [`TokenKind::Wrong`].

use super::diagnostics::{Diagnostic, Problem, Span};
use crate::base::value::Millis;
use std::rc::Rc;

/// Longest time that can be written: 100 years, so that sums of times do not overflow.
pub const TIME_MAX: Millis = crate::base::limits::DAYS * 86_400_000;

#[derive(Clone, Debug, PartialEq)]
pub struct Token<'t> {
    pub kind: TokenKind,
    /// Source text of the token.
    pub text: &'t str,
    /// Start in its line, in bytes.
    pub start: usize,
    pub span: Span,
}

#[derive(Clone, Debug, PartialEq)]
pub enum TokenKind {
    /// Letters, digits and `_`, not starting with a digit.
    Word,
    Int(i64),
    /// `30s`, in milliseconds.
    Time(Millis),
    /// `'text'`, two quotes for one inside.
    Text(Rc<str>),
    /// `"text"`.
    Quoted(Rc<str>),
    Symbol(&'static str),
    /// `-- …` to the end of the line, or `/* … */`.
    Comment,
    /// `$1`, `?` or `@name`: a parameter in the notation of another client.
    Placeholder,
    /// Starts with a digit but is neither a number nor a time: part of a hyphenated name (`2pc`), or an error.
    NumberLike(Problem),
    Wrong(Problem),
}

impl Token<'_> {
    /// End in its line, in bytes.
    pub fn end(&self) -> usize {
        self.start + self.text.len()
    }

    /// True for this word, ignoring case.
    pub fn is_word(&self, word: &str) -> bool {
        matches!(self.kind, TokenKind::Word) && self.text.eq_ignore_ascii_case(word)
    }

    pub fn is_symbol(&self, symbol: &str) -> bool {
        matches!(self.kind, TokenKind::Symbol(s) if s == symbol)
    }

    /// True if it can follow a hyphen within a name.
    pub fn is_name_part(&self) -> bool {
        matches!(
            self.kind,
            TokenKind::Word | TokenKind::Int(_) | TokenKind::Time(_) | TokenKind::NumberLike(_)
        )
    }

    /// Error of a token that is invalid in every context.
    pub fn diagnostic(&self) -> Option<Diagnostic> {
        match &self.kind {
            TokenKind::Wrong(problem) => Some(Diagnostic::new(self.span, problem.clone())),
            _ => None,
        }
    }
}

/// Longest first, so that `<=` is not read as `<`.
const SYMBOLS: [&str; 34] = [
    "!~~*", "!~~", "!~*", "~~*", "!~", "~~", "~*", "~", "::", "<>", "!=", "<=", ">=", "||", "(", ")", ",", "=", "<",
    ">", "+", "-", "*", ":", ".", "#", "[", "]", "{", "}", "^", ";", "/", "%",
];

/// Tokens of one line, given without its line break. Whitespace is skipped.
pub fn tokens(line: &str, number: u32) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let mut rest = line;
    let mut column = 1;
    while let Some(first) = rest.chars().next() {
        let (kind, length) = match first {
            ' ' | '\r' => {
                rest = &rest[1..]; // one byte each
                column += 1;
                continue;
            }
            _ => token(rest, first),
        };
        // `length` is a character boundary: each branch of `token` adds up whole characters.
        let (text, after) = rest.split_at(length);
        let length = u32::try_from(text.chars().count()).unwrap_or(u32::MAX);
        let span = Span {
            line: number,
            column,
            length,
        };
        tokens.push(Token {
            kind,
            text,
            start: line.len() - rest.len(),
            span,
        });
        column += length;
        rest = after;
    }
    tokens
}

/// The text of these tokens, with one space wherever they do not touch.
pub fn one_line(tokens: &[Token<'_>]) -> String {
    let mut line = String::new();
    for (at, token) in tokens.iter().enumerate() {
        let touches = |before: &Token<'_>| before.span.line == token.span.line && before.end() == token.start;
        if !tokens[..at].last().is_none_or(touches) {
            line.push(' ');
        }
        line.push_str(token.text);
    }
    line
}

/// Kind and length of the first token of a script, in which a text in quotes can span lines.
pub(crate) fn first_token(script: &str) -> (TokenKind, usize) {
    token(script, script.chars().next().unwrap_or(' '))
}

/// Kind of the first token in `rest`, and its length in bytes.
fn token(rest: &str, first: char) -> (TokenKind, usize) {
    if rest.starts_with("--") {
        return (TokenKind::Comment, rest.trim_end_matches('\r').len());
    }
    if rest.starts_with("/*") {
        let end = rest.find("*/").map_or(rest.trim_end_matches('\r').len(), |end| end + 2);
        return (TokenKind::Comment, end);
    }
    if let Some(length) = placeholder_length(rest, first) {
        return (TokenKind::Placeholder, length);
    }
    if first.is_ascii_digit() {
        let length = word_length(rest);
        return (number(&rest[..length]), length);
    }
    if is_word_character(first) {
        return (TokenKind::Word, word_length(rest));
    }
    if first == '\'' || first == '"' {
        return quoted(rest, first);
    }
    if let Some(operator) = ["@>", "<@", "#>"]
        .into_iter()
        .find(|operator| rest.starts_with(operator))
    {
        return (TokenKind::Wrong(Problem::NotInSql(operator.to_owned())), operator.len());
    }
    match SYMBOLS.iter().find(|symbol| rest.starts_with(**symbol)) {
        Some(symbol) => (TokenKind::Symbol(symbol), symbol.len()),
        None if first == '\t' => (TokenKind::Wrong(Problem::Tab), 1),
        None => (TokenKind::Wrong(Problem::UnknownCharacter(first)), first.len_utf8()),
    }
}

fn placeholder_length(rest: &str, first: char) -> Option<usize> {
    let second = rest.chars().nth(1);
    match first {
        '?' => Some(1),
        '$' if second.is_some_and(|c| c.is_ascii_digit()) => Some(1 + word_length(&rest[1..])),
        '@' if second.is_some_and(is_word_character) => Some(1 + word_length(&rest[1..])),
        _ => None,
    }
}

fn is_word_character(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

fn word_length(rest: &str) -> usize {
    rest.find(|c| !is_word_character(c)).unwrap_or(rest.len())
}

/// Units of time and their milliseconds.
const UNITS: [(&str, Millis); 6] = [
    ("ms", 1),
    ("s", 1_000),
    ("min", 60_000),
    ("m", 60_000),
    ("h", 3_600_000),
    ("d", 86_400_000),
];

fn number(text: &str) -> TokenKind {
    let digits = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let (digits, unit) = text.split_at(digits);
    let Ok(count) = digits.parse::<i64>() else {
        return TokenKind::NumberLike(Problem::NumberTooLarge);
    };
    if unit.is_empty() {
        return TokenKind::Int(count);
    }
    match UNITS.iter().find(|(name, _)| *name == unit) {
        None => TokenKind::NumberLike(Problem::UnknownUnit(unit.to_owned())),
        Some((_, size)) => match count.checked_mul(*size).filter(|time| *time <= TIME_MAX) {
            Some(time) => TokenKind::Time(time),
            None => TokenKind::NumberLike(Problem::NumberTooLarge),
        },
    }
}

/// A text in quotes; inside, a doubled quote stands for one.
fn quoted(rest: &str, quote: char) -> (TokenKind, usize) {
    let mut content = String::new();
    let mut characters = rest.char_indices().skip(1).peekable();
    while let Some((at, c)) = characters.next() {
        if c != quote {
            content.push(c);
        } else if characters.next_if(|(_, next)| *next == quote).is_some() {
            content.push(quote);
        } else {
            let content = Rc::from(content);
            let kind = if quote == '"' {
                TokenKind::Quoted(content)
            } else {
                TokenKind::Text(content)
            };
            return (kind, at + 1);
        }
    }
    (
        TokenKind::Wrong(Problem::OpenText(quote)),
        rest.trim_end_matches('\r').len(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kinds(line: &str) -> Vec<TokenKind> {
        tokens(line, 1).into_iter().map(|token| token.kind).collect()
    }

    #[test]
    fn symbols_numbers_times_and_strings_are_tokens() {
        use TokenKind::*;
        assert_eq!(
            kinds("a <= 12::int || 'it''s' -- rest"),
            [
                Word,
                Symbol("<="),
                Int(12),
                Symbol("::"),
                Word,
                Symbol("||"),
                Text("it's".into()),
                Comment
            ]
        );
        assert_eq!(
            kinds("1ms 2s 3min 3m 1h 7d"),
            [1, 2_000, 180_000, 180_000, 3_600_000, 604_800_000].map(Time)
        );
        assert_eq!(kinds("Relay#2.mark.1").len(), 7);
    }

    #[test]
    fn columns_count_characters_not_bytes() {
        let tokens = tokens("  'ä' ü", 7);
        let spans: Vec<_> = tokens
            .iter()
            .map(|t| (t.span.line, t.span.column, t.span.length))
            .collect();
        assert_eq!(spans, [(7, 3, 3), (7, 7, 1)]);
    }

    #[test]
    fn invalid_tokens_have_a_problem() {
        use Problem::*;
        assert_eq!(kinds("'open"), [TokenKind::Wrong(OpenText('\''))]);
        assert_eq!(kinds("\t"), [TokenKind::Wrong(Tab)]);
        assert_eq!(kinds("€"), [TokenKind::Wrong(UnknownCharacter('€'))]);
        assert_eq!(
            kinds("5parsecs"),
            [TokenKind::NumberLike(UnknownUnit("parsecs".into()))]
        );
        assert_eq!(kinds("99999999999999999999"), [TokenKind::NumberLike(NumberTooLarge)]);
        assert_eq!(kinds("36501d"), [TokenKind::NumberLike(NumberTooLarge)]);
    }
}
