//! Makes a syntax error of the tokens that the parser has tried.

use super::Cursor;
use crate::base::sorting::SharedSort;
use crate::base::value::Name;
use crate::language::diagnostics::{Diagnostic, Expected, Problem, TokenClass, surely_meant};
use crate::language::lexer::{Token, TokenKind};

impl Cursor<'_> {
    /// Syntax error at the next token, where this class is expected too.
    pub fn wanted(&mut self, class: TokenClass) -> Box<Diagnostic> {
        self.expect(Expected::A(class));
        self.failure()
    }

    /// Syntax error at the next token, with everything that is expected there.
    pub fn failure(&self) -> Box<Diagnostic> {
        let (at, expected) = self.missing();
        let span = self.span_at(at);
        let Some(token) = self.tokens.get(at) else {
            return Box::new(Diagnostic::new(span, unexpected(None, expected)));
        };
        let problem = match &token.kind {
            TokenKind::NumberLike(problem) | TokenKind::Wrong(problem) => problem.clone(),
            TokenKind::Placeholder => self.placeholder(token),
            _ => unexpected(Some(token), expected),
        };
        Box::new(Diagnostic::new(span, problem))
    }

    /// The place where something is missing, and what. If the first words of a phrase such as `insert into` are there, only the others
    /// are missing.
    fn missing(&self) -> (usize, Vec<Expected>) {
        let begun = |expected: &Expected| {
            let Expected::Word(mut words) = *expected else {
                return None;
            };
            let mut at = self.at;
            while let Some((first, others)) = words.split_once(' ')
                && self.tokens.get(at).is_some_and(|token| token.is_word(first))
            {
                (words, at) = (others, at + 1);
            }
            (at > self.at).then_some((at, Expected::Word(words)))
        };
        let begun: Vec<(usize, Expected)> = self.expected.iter().filter_map(begun).collect();
        match begun.iter().map(|(at, _)| *at).max() {
            None => (self.at, self.expected.clone()),
            Some(last) => {
                let missing = begun.into_iter().filter(|(at, _)| *at == last);
                (last, missing.map(|(_, expected)| expected).collect())
            }
        }
    }

    fn placeholder(&self, token: &Token<'_>) -> Problem {
        match token.text.strip_prefix('@') {
            Some(name) if self.sql => Problem::NoColon(Name::from(name)),
            None if self.sql => Problem::Placeholder(token.text.to_owned()),
            _ => Problem::UnknownCharacter(token.text.chars().next().unwrap_or('?')),
        }
    }
}

fn unexpected(found: Option<&Token<'_>>, mut expected: Vec<Expected>) -> Problem {
    expected.sort_shared();
    expected.dedup();
    let words = expected.iter().filter_map(|what| match what {
        Expected::Word(word) => word.split(' ').next(),
        _ => None,
    });
    let near = found
        .filter(|token| token.kind == TokenKind::Word)
        .and_then(|token| surely_meant(&token.text.to_ascii_lowercase(), words))
        .map(Name::from);
    Problem::Expected {
        found: found.map(|token| token.text.to_owned()),
        expected,
        near,
    }
}
