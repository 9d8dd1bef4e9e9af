//! Reads names: plain, in quotes, with hyphens, and as the label of a step.

use super::{Cursor, Parsed};
use crate::language::ast::Ident;
use crate::language::diagnostics::{Diagnostic, Problem, TokenClass};
use crate::language::keywords;
use crate::language::lexer::TokenKind;

/// Reserved words that are ordinary names outside SQL, and behind a colon.
const ONLY_IN_SQL: [&str; 6] = ["asc", "default", "desc", "limit", "order", "values"];

impl Cursor<'_> {
    /// A name: a word that is not reserved.
    pub fn name(&mut self) -> Parsed<Ident> {
        self.name_as(TokenClass::Name)
    }

    pub fn name_as(&mut self, class: TokenClass) -> Parsed<Ident> {
        match self.peek() {
            Some(token) if token.kind == TokenKind::Word => {
                let ident = Ident::new(token.text, token.span);
                let is_variable = self.at.checked_sub(1).is_some_and(|at| self.tokens[at].is_symbol(":"));
                let is_free = (!self.sql || is_variable) && ONLY_IN_SQL.iter().any(|word| token.is_word(word));
                if keywords::is_reserved(token.text) && !is_free {
                    let problem = Problem::Reserved(ident.text);
                    return Err(Box::new(Diagnostic::new(ident.span, problem)));
                }
                self.advance();
                Ok(ident)
            }
            _ => self.quoted_name(class),
        }
    }

    /// `"name"`, in SQL only.
    fn quoted_name(&mut self, class: TokenClass) -> Parsed<Ident> {
        match self.peek().map(|token| (&token.kind, token.span)) {
            Some((TokenKind::Quoted(text), span)) if self.sql => {
                let ident = Ident::new(text, span);
                self.advance();
                Ok(ident)
            }
            _ => Err(self.wanted(class)),
        }
    }

    /// A field after a dot: any word, also a reserved one.
    pub fn field(&mut self) -> Parsed<Ident> {
        match self.peek() {
            Some(token) if token.kind == TokenKind::Word => {
                let ident = Ident::new(token.text, token.span);
                self.advance();
                Ok(ident)
            }
            _ => self.quoted_name(TokenClass::Name),
        }
    }

    /// Letters, digits, `_` and `-` without spaces: the name of a step, or the id of a scenario.
    pub fn hyphenated(&mut self, class: TokenClass) -> Parsed<Ident> {
        let Some(length) = self.hyphenated_length() else {
            return Err(self.wanted(class));
        };
        let tokens = &self.tokens[self.at..self.at + length]; // the length counts existing tokens
        let text: String = tokens.iter().map(|token| token.text).collect();
        let span = tokens.iter().fold(self.span(), |span, token| span.to(token.span));
        self.at += length;
        self.expected.clear();
        Ok(Ident::new(&text, span))
    }

    /// Number of tokens in the hyphenated name that comes next.
    fn hyphenated_length(&self) -> Option<usize> {
        let first = self.peek()?;
        if first.kind != TokenKind::Word {
            return None;
        }
        let mut length = 1;
        let mut end = (first.span.line, first.end());
        let adjacent = |at: usize, end: (u32, usize)| {
            self.tokens
                .get(self.at + at)
                .filter(|token| (token.span.line, token.start) == end)
        };
        while let Some(hyphen) = adjacent(length, end).filter(|token| token.is_symbol("-"))
            && let Some(part) = adjacent(length + 1, (end.0, hyphen.end())).filter(|token| token.is_name_part())
        {
            end.1 = part.end();
            length += 2;
        }
        Some(length)
    }

    /// Name of a step, directly followed by `:`.
    pub fn label(&mut self) -> Option<Ident> {
        let length = self.hyphenated_length()?;
        let last = self.tokens.get(self.at + length - 1)?; // the length is at least 1
        let colon = self.tokens.get(self.at + length)?;
        if !colon.is_symbol(":") || (colon.span.line, colon.start) != (last.span.line, last.end()) {
            return None;
        }
        let label = self.hyphenated(TokenClass::Step).ok()?;
        self.symbol(":");
        Some(label)
    }
}
