//! The words of an SQL statement: a cursor for reading them, and their text in a scenario.

use crate::import::sql_notes::{Applied, SHOWN_MAX, SqlNote};
use crate::language::identifier;
use std::borrow::Cow;

#[derive(Clone, Debug, PartialEq)]
pub(in crate::import) struct SqlWord {
    pub kind: SqlWordKind,
    /// Without quotes.
    pub text: String,
    /// Its first character, which can be its opening quote.
    pub first: char,
    /// A space or a comment stands before it.
    pub is_spaced: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::import) enum SqlWordKind {
    /// A keyword, or a name without quotes.
    Plain,
    /// A name in quotes.
    Name,
    Text,
    Number,
    Sign,
    /// Stands for a value of a log, by its index.
    Variable(usize),
    /// A quote or a comment without an end, with all that follows it.
    Unclosed,
}

impl SqlWord {
    /// True for one of these keywords or signs, which spaces separate.
    pub fn is(&self, words: &str) -> bool {
        let mut words = words.as_bytes().split(|letter| *letter == b' ');
        matches!(self.kind, SqlWordKind::Plain | SqlWordKind::Sign)
            && words.any(|word| word.eq_ignore_ascii_case(self.text.as_bytes()))
    }

    pub fn is_name(&self) -> bool {
        matches!(self.kind, SqlWordKind::Plain | SqlWordKind::Name)
    }

    pub fn names(&self, name: &str) -> bool {
        self.is_name() && self.text.eq_ignore_ascii_case(name)
    }

    fn nesting(&self) -> i32 {
        i32::from(self.is("( [")) - i32::from(self.is(") ]"))
    }
}

/// The words that are not yet read. A phrase is keywords and signs with spaces between them; `|` separates several phrases.
#[derive(Clone, Copy)]
pub(in crate::import) struct SqlWords<'w>(pub &'w [SqlWord]);

impl<'w> SqlWords<'w> {
    pub fn at(mut self, phrases: &str) -> bool {
        self.eat(phrases)
    }

    pub fn eat(&mut self, phrases: &str) -> bool {
        self.one_of(phrases).is_ok()
    }

    /// Consumes the first of these phrases that comes next.
    pub fn one_of<'p>(&mut self, phrases: &'p str) -> Applied<&'p str> {
        for phrase in phrases.split(['|']) {
            let (mut wanted, mut rest) = (phrase.split([' ']), self.0.iter());
            if wanted.all(|word| rest.next().is_some_and(|next| next.is(word))) {
                self.0 = rest.as_slice();
                return Ok(phrase);
            }
        }
        Err(SqlNote::NotSimulated)
    }

    /// True if one of these keywords follows anywhere.
    pub fn has(self, words: &str) -> bool {
        self.0.iter().any(|word| word.is(words))
    }

    /// The words behind the first place of a phrase.
    pub fn after(mut self, phrase: &str) -> Option<&'w [SqlWord]> {
        while !self.eat(phrase) {
            self.take(1).first()?;
        }
        Some(self.0)
    }

    pub fn take(&mut self, count: usize) -> &'w [SqlWord] {
        let (taken, rest) = self.0.split_at(count.min(self.0.len()));
        self.0 = rest;
        taken
    }

    pub fn name(&mut self) -> Applied<String> {
        let name = self.0.first().filter(|word| word.is_name());
        self.take(usize::from(name.is_some()));
        name.map(|word| word.text.clone()).ok_or(SqlNote::NotSimulated)
    }

    /// A name with its schema, if one is written.
    pub fn qualified(&mut self) -> Applied<(Option<String>, String)> {
        let (mut schema, mut name) = (None, self.name()?);
        while self.eat(".") {
            schema = Some(std::mem::replace(&mut name, self.name()?));
        }
        Ok((schema, name))
    }

    /// The words within the parentheses that come next.
    pub fn group(&mut self) -> Option<&'w [SqlWord]> {
        self.0.first().filter(|word| word.is("("))?;
        let mut depth = 0;
        let end = self.0.iter().position(|word| {
            depth += word.nesting();
            depth == 0
        })?;
        self.take(end + 1).get(1..end)
    }

    /// The next word, and those up to one of `ends` outside of parentheses.
    pub fn until(&mut self, ends: &str) -> &'w [SqlWord] {
        let mut depth = 0;
        let end = self.0.iter().enumerate().position(|(index, word)| {
            // `'x'::character varying` is one value.
            let is_end = index > 0 && depth == 0 && word.is(ends) && !self.0[index - 1].is("::");
            depth += word.nesting();
            is_end
        });
        self.take(end.unwrap_or(self.0.len()))
    }
}

/// Splits a list at its commas outside of parentheses.
pub(in crate::import) fn items(list: &[SqlWord]) -> Vec<&[SqlWord]> {
    let mut depth = 0;
    let items = list.split(|word| {
        depth += word.nesting();
        depth == 0 && word.is(",")
    });
    items.filter(|item| !item.is_empty()).collect()
}

/// The words on one line, as the language writes them.
pub(in crate::import) fn printed(words: &[SqlWord]) -> String {
    let mut text = String::new();
    for word in words {
        let written = match word.kind {
            SqlWordKind::Name => Cow::Owned(identifier(&word.text)),
            SqlWordKind::Text => Cow::Owned(quoted_text(&word.text)),
            _ if word.text.starts_with(char::is_control) => Cow::Borrowed(" "),
            _ => Cow::Borrowed(word.text.as_str()),
        };
        // A name that has lost its quotes must not join the word before.
        let is_letter = |letter: char| letter.is_alphanumeric() || letter == '_';
        if !text.is_empty() && word.is_spaced || text.ends_with(is_letter) && written.starts_with(is_letter) {
            text.push(' ');
        }
        text.push_str(&written);
    }
    text
}

/// A statement up to its first value, which may be personal data.
pub(in crate::import) fn without_values(words: &[SqlWord]) -> String {
    let is_shown = |word: &&SqlWord| {
        !matches!(
            word.kind,
            SqlWordKind::Text | SqlWordKind::Number | SqlWordKind::Unclosed
        )
    };
    let end = words.iter().take(SHOWN_MAX).take_while(is_shown).count();
    let rest = if end < words.len() { " …" } else { "" };
    printed(&words[..end]) + rest
}

pub(in crate::import) fn quoted_text(text: &str) -> String {
    format!("'{}'", text.replace(char::is_control, " ").replace('\'', "''"))
}
