//! Token cursor of the parser.
//!
//! It collects the tokens that the parser tried without success since it last advanced; a syntax error lists them as expected.

mod errors;
mod literals;
mod names;

use super::diagnostics::{Diagnostic, Expected, Problem, Span, TokenClass};
use super::keywords;
use super::lexer::{Token, TokenKind, one_line};
use std::rc::Rc;

/// Parsed syntax, or a syntax error.
pub type Parsed<T> = Result<T, Box<Diagnostic>>;

/// The symbol at which a completion ends its text. It is no token of the language, so the parser reports what it expects there.
pub const CARET: &str = "";

/// Maximum nesting of expressions. Each level costs a few stack frames in the parser, the compiler and the evaluation.
pub const EXPRESSION_LEVELS_MAX: u32 = crate::base::limits::EXPRESSION_LEVELS;

pub struct Cursor<'t> {
    tokens: Vec<Token<'t>>,
    at: usize,
    expected: Vec<Expected>,
    /// Nesting of the current expression.
    levels: u32,
    /// In an SQL statement: names can be in double quotes, and expressions have SQL's own words.
    sql: bool,
}

impl<'t> Cursor<'t> {
    pub fn new(tokens: Vec<Token<'t>>) -> Cursor<'t> {
        Cursor {
            tokens,
            at: 0,
            expected: Vec::new(),
            levels: 0,
            sql: false,
        }
    }

    /// Enters or leaves an SQL statement. Returns the state before.
    pub fn set_sql(&mut self, sql: bool) -> bool {
        std::mem::replace(&mut self.sql, sql)
    }

    pub fn in_sql(&self) -> bool {
        self.sql
    }

    /// Appends the tokens of a continuation.
    pub fn extend(&mut self, tokens: Vec<Token<'t>>) {
        self.tokens.extend(tokens);
    }

    // --- Lookahead --------------------------------------------------------------------------------------------

    pub fn peek(&self) -> Option<&Token<'t>> {
        self.tokens.get(self.at)
    }

    pub fn peek_second(&self) -> Option<&Token<'t>> {
        self.tokens.get(self.at + 1)
    }

    /// The token after `distance` others.
    pub fn peek_at(&self, distance: usize) -> Option<&Token<'t>> {
        self.tokens.get(self.at + distance)
    }

    pub fn at_word(&self, word: &str) -> bool {
        self.peek().is_some_and(|token| token.is_word(word))
    }

    pub fn at_end(&self) -> bool {
        self.at >= self.tokens.len()
    }

    /// True if this word follows anywhere.
    pub fn ahead(&self, word: &str) -> bool {
        self.tokens.iter().skip(self.at).any(|token| token.is_word(word))
    }

    /// Span of the next token; at the end, an empty span after the last one.
    pub fn span(&self) -> Span {
        self.span_at(self.at)
    }

    fn span_at(&self, at: usize) -> Span {
        match (self.tokens.get(at), self.tokens.last()) {
            (Some(token), _) => token.span,
            (None, Some(last)) => Span {
                column: last.span.column + last.span.length,
                length: 0,
                ..last.span
            },
            (None, None) => Span::default(),
        }
    }

    /// Span of the last consumed token.
    pub fn last_span(&self) -> Span {
        let last = self.at.checked_sub(1).and_then(|at| self.tokens.get(at));
        last.map_or_else(|| self.span(), |token| token.span)
    }

    // --- Consuming --------------------------------------------------------------------------------------------

    fn advance(&mut self) {
        self.at += 1;
        self.expected.clear();
    }

    fn expect(&mut self, expected: Expected) {
        self.expected.push(expected);
    }

    /// Consumes this word (or these words) if they come next.
    pub fn eat(&mut self, words: &'static str) -> bool {
        if !self.may_begin(words) {
            self.expect(Expected::Word(words));
            return false;
        }
        let mut at = self.at;
        for word in words.split(' ') {
            if !self.tokens.get(at).is_some_and(|token| token.is_word(word)) {
                self.expect(Expected::Word(words));
                return false;
            }
            debug_assert!(
                keywords::all().binary_search(&word).is_ok(),
                "`{word}` is missing in grammar.md"
            );
            at += 1;
        }
        self.at = at;
        self.expected.clear();
        true
    }

    /// The parser tries dozens of words at each token, and the first letter rules out most of them.
    fn may_begin(&self, words: &str) -> bool {
        let initial = |text: &str| text.as_bytes().first().map(u8::to_ascii_lowercase);
        self.peek().is_some_and(|token| initial(token.text) == initial(words))
    }

    /// Consumes words that only SQL has here. An error message does not list them, a completion does.
    pub fn sql_eat(&mut self, words: &'static str) -> bool {
        self.sql && self.may_follow(words) && self.eat(words)
    }

    /// Consumes words of SQL that are no keywords of the language: names of types, options without effect.
    pub fn sql_words(&mut self, words: &'static str) -> bool {
        if !self.sql || !self.may_follow(words) {
            return false;
        }
        for _ in words.split(' ') {
            if self.at_symbol(CARET) {
                self.expect(Expected::Word(words));
                return false;
            }
            self.advance();
        }
        true
    }

    /// True if these words come next, or those of them that come before [`CARET`].
    fn may_follow(&self, words: &str) -> bool {
        if !self.may_begin(words) {
            return self.at_symbol(CARET);
        }
        for (distance, word) in words.split(' ').enumerate() {
            match self.peek_at(distance) {
                Some(token) if token.is_symbol(CARET) => return true,
                Some(token) if token.is_word(word) => {}
                _ => return false,
            }
        }
        true
    }

    /// Returns what `read` has parsed, with its text.
    pub fn with_text<T>(&mut self, read: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<(T, Rc<str>)> {
        let start = self.at;
        let parsed = read(self)?;
        Ok((parsed, one_line(&self.tokens[start..self.at]).into()))
    }

    pub fn at_symbol(&self, symbol: &str) -> bool {
        self.peek().is_some_and(|token| token.is_symbol(symbol))
    }

    /// Consumes the precision or length of a type.
    pub fn skip_type_parentheses(&mut self) {
        let is_number = matches!(self.peek_second().map(|token| &token.kind), Some(TokenKind::Int(_)));
        if self.sql && is_number && self.at_symbol("(") {
            self.skip_parentheses();
        }
    }

    /// Consumes the rest of the statement, without its semicolon: another statement can follow in the same line.
    pub fn skip_rest(&mut self) {
        while !self.at_end() && !self.at_symbol(";") {
            self.advance();
        }
    }

    /// Consumes everything in parentheses, if an opening one comes next.
    pub fn skip_parentheses(&mut self) {
        let mut open = 0;
        while let Some(token) = self.peek() {
            open += i32::from(token.is_symbol("(")) - i32::from(token.is_symbol(")"));
            if open < 0 || open == 0 && !token.is_symbol(")") {
                return;
            }
            self.advance();
            if open <= 0 {
                return;
            }
        }
    }

    /// Skips the tokens up to the next comma outside of brackets, or to the end of the statement.
    pub fn skip_list_item(&mut self) {
        let mut open = 0;
        while let Some(token) = self.peek() {
            match token.text {
                "(" | "[" => open += 1,
                ")" | "]" => open -= 1,
                "," | ";" if open <= 0 => return,
                _ => {}
            }
            self.advance();
        }
    }

    /// Consumes a symbol that only SQL has here. An error message does not list it.
    pub fn sql_symbol(&mut self, symbol: &'static str) -> bool {
        self.sql && self.peek().is_some_and(|token| token.is_symbol(symbol)) && self.symbol(symbol)
    }

    pub fn require(&mut self, words: &'static str) -> Parsed<()> {
        if self.eat(words) { Ok(()) } else { Err(self.failure()) }
    }

    pub fn symbol(&mut self, symbol: &'static str) -> bool {
        let found = self.peek().is_some_and(|token| token.is_symbol(symbol));
        if found {
            self.advance();
        } else {
            self.expect(Expected::Symbol(symbol));
        }
        found
    }

    pub fn require_symbol(&mut self, symbol: &'static str) -> Parsed<()> {
        if self.symbol(symbol) {
            Ok(())
        } else {
            Err(self.failure())
        }
    }

    /// Requires the end of the line.
    pub fn finish(&mut self) -> Parsed<()> {
        if self.at_end() {
            return Ok(());
        }
        self.expect(Expected::A(TokenClass::EndOfLine));
        Err(self.failure())
    }

    /// Enters a nesting level of an expression; [`Cursor::leave`] leaves it.
    pub fn enter(&mut self) -> Parsed<()> {
        self.levels += 1;
        self.check_levels(self.levels)
    }

    pub fn leave(&mut self) {
        self.levels = self.levels.saturating_sub(1);
    }

    /// Fails if an expression with this many levels is nested too deeply.
    pub fn check_levels(&self, levels: u32) -> Parsed<()> {
        if levels <= EXPRESSION_LEVELS_MAX {
            return Ok(());
        }
        let levels_max = EXPRESSION_LEVELS_MAX;
        Err(Box::new(Diagnostic::new(
            self.span(),
            Problem::ExpressionTooDeep { levels_max },
        )))
    }
}
