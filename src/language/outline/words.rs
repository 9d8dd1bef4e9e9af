//! The tokens of an outline, and questions about a sequence of them.

use crate::base::value::Millis;
use crate::language::keywords::is_reserved;
use crate::language::lexer::{Token, TokenKind};
use std::ops::Range;

/// A token with its place in the whole text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Word<'t> {
    pub text: &'t str,
    pub kind: WordKind,
    /// Start in the text, in bytes.
    pub at: usize,
    /// From 1.
    pub line: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WordKind {
    /// A name or keyword.
    Name,
    Int(i64),
    Time(Millis),
    /// `'text'`.
    Text,
    /// `"text"`.
    Quoted,
    /// A sign, or an invalid token.
    Other,
}

impl<'t> Word<'t> {
    pub(super) fn new(token: &Token<'t>, line_starts: &[usize]) -> Word<'t> {
        let line = token.span.line;
        Word {
            text: token.text,
            kind: match token.kind {
                TokenKind::Word => WordKind::Name,
                TokenKind::Int(number) => WordKind::Int(number),
                TokenKind::Time(time) => WordKind::Time(time),
                TokenKind::Text(_) => WordKind::Text,
                TokenKind::Quoted(_) => WordKind::Quoted,
                _ => WordKind::Other,
            },
            at: line_starts[line as usize - 1] + token.start,
            line,
        }
    }

    /// True for this word or sign, ignoring case and needless quotes. `"order"` is not the keyword.
    pub fn is(&self, text: &str) -> bool {
        without_needless_quotes(self.text).eq_ignore_ascii_case(without_needless_quotes(text))
    }

    /// The table or column that it stands for.
    pub fn name(&self) -> &'t str {
        self.text.trim_matches('"')
    }

    /// Its bytes in the text.
    pub fn span(&self) -> Range<usize> {
        self.at..self.at + self.text.len()
    }

    pub(super) fn nesting(&self) -> i32 {
        i32::from(self.is("(")) - i32::from(self.is(")"))
    }
}

fn without_needless_quotes(word: &str) -> &str {
    match word.strip_circumfix('"', '"') {
        Some(name) if !is_reserved(name) => name,
        _ => word,
    }
}

/// Questions about a sequence of words. A *phrase* is words and signs with one space between them: `for update`, `fresh (`.
pub trait Words<'t> {
    /// From the first to the last word, in bytes of the text.
    fn span(&self) -> Range<usize>;
    fn begins(&self, phrase: &str) -> bool;
    /// Indices of the first occurrence.
    fn locate(&self, phrase: &str) -> Option<Range<usize>>;
    /// The words after the first occurrence.
    fn behind(&self, phrase: &str) -> Option<&[Word<'t>]>;
    /// The words within the first pair of parentheses.
    fn inside(&self) -> Option<&[Word<'t>]>;
    /// Splits at the commas outside parentheses.
    fn items(&self) -> Vec<&[Word<'t>]>;
    /// A statement without its label and the variable that takes its result.
    fn request(&self) -> &[Word<'t>];

    fn has(&self, phrase: &str) -> bool {
        self.locate(phrase).is_some()
    }
}

impl<'t> Words<'t> for [Word<'t>] {
    fn span(&self) -> Range<usize> {
        let ends = self.first().zip(self.last());
        ends.map_or(0..0, |(first, last)| first.at..last.span().end)
    }

    fn begins(&self, phrase: &str) -> bool {
        let mut words = self.iter();
        phrase
            .split(' ')
            .all(|part| words.next().is_some_and(|word| word.is(part)))
    }

    fn locate(&self, phrase: &str) -> Option<Range<usize>> {
        let start = (0..self.len()).find(|start| self[*start..].begins(phrase))?;
        Some(start..start + phrase.split(' ').count())
    }

    fn behind(&self, phrase: &str) -> Option<&[Word<'t>]> {
        self.get(self.locate(phrase)?.end..)
    }

    fn inside(&self) -> Option<&[Word<'t>]> {
        let rest = self.behind("(")?;
        let mut depth = 1;
        let end = rest.iter().position(|word| {
            depth += word.nesting();
            depth == 0
        })?;
        rest.get(..end)
    }

    fn items(&self) -> Vec<&[Word<'t>]> {
        let mut depth = 0;
        let items = self.split(|word| {
            depth += word.nesting();
            depth == 0 && word.is(",")
        });
        items.filter(|item| !item.is_empty()).collect()
    }

    fn request(&self) -> &[Word<'t>] {
        // A label may have hyphens, but no spaces.
        let joined = self.chunk_by(|one, next| one.span().end == next.at).next();
        let label = joined.and_then(|joined| joined.iter().position(|word| word.is(":") || word.is("(")));
        let rest = match label {
            Some(end) if self[end].is(":") => &self[end + 1..],
            _ => self,
        };
        match rest {
            [_, sign, request @ ..] if sign.is("=") => request,
            _ => rest,
        }
    }
}
