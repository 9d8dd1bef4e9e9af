//! Reads and changes an expression by way of its text, so that the import can still write it.

use crate::base::limits;
use crate::language::ast::Expression;
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Problem, Span};
use crate::language::lexer::{Token, TokenKind, tokens};
use crate::language::parser::expression::written_expression;
use crate::language::parser::sql_names::identifier;
use std::ops::Range;

impl Expression {
    /// Parses a text that stands nowhere in the script. All its errors have this place.
    pub(super) fn of_text(text: &str, place: Span) -> Parsed<Expression> {
        if text.len() > limits::TEXT_BYTES {
            let bytes_max = limits::TEXT_BYTES;
            return Err(Box::new(Diagnostic::new(place, Problem::TooLarge { bytes_max })));
        }
        let mut tokens = tokens(text, place.line);
        tokens.iter_mut().for_each(|token| token.span = place);
        let mut cursor = Cursor::new(tokens);
        cursor.set_sql(true);
        let value = written_expression(&mut cursor)?;
        cursor.finish().map(|()| value)
    }

    /// Empty for an expression that has not kept its text.
    pub fn text(&self) -> &str {
        self.written.as_deref().unwrap_or_default()
    }

    /// The names in it that can be columns.
    pub(super) fn column_names(&self) -> Vec<String> {
        Vec::from_iter(names_in(self.text()).into_iter().map(|(name, _)| name))
    }

    pub(super) fn names_column(&self, column: &str) -> bool {
        self.column_names().iter().any(|name| name.eq_ignore_ascii_case(column))
    }

    pub(super) fn rename_column(&mut self, old: &str, new: &str) -> Parsed<()> {
        let mut text = self.text().to_owned();
        for (name, place) in names_in(self.text()).into_iter().rev() {
            if name.eq_ignore_ascii_case(old) {
                text.replace_range(place, &identifier(new));
            }
        }
        if text != self.text() {
            *self = Expression::of_text(&text, self.span)?;
        }
        Ok(())
    }
}

/// The names in a text with their bytes, but not those of functions, types and tables.
fn names_in(text: &str) -> Vec<(String, Range<usize>)> {
    let tokens = tokens(text, 1);
    let is_no_column = |at: usize| {
        let follows_cast = |before: &Token<'_>| before.is_symbol("::") || before.is_word("as");
        // `interval '1 day'`.
        let has_part = |next: &Token<'_>| {
            next.is_symbol("(")
                || next.is_symbol(".")
                || tokens[at].is_word("interval") && matches!(next.kind, TokenKind::Text(_))
        };
        tokens[..at].last().is_some_and(follows_cast) || tokens.get(at + 1).is_some_and(has_part)
    };
    let name = |(at, token): (usize, &Token<'_>)| match &token.kind {
        _ if is_no_column(at) => None,
        TokenKind::Word => Some((token.text.to_owned(), token.start..token.end())),
        TokenKind::Quoted(name) => Some((name.to_string(), token.start..token.end())),
        _ => None,
    };
    tokens.iter().enumerate().filter_map(name).collect()
}
