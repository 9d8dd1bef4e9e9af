//! The edit that removes an error, and its label.

use crate::base::texts::{self, Language};
use std::ops::{Range, RangeInclusive};

/// Edit of the text that removes an error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fix {
    pub action: FixAction,
    /// The replaced part of the text, in bytes.
    pub range: Range<usize>,
    pub text: String,
}

/// Kind of a fix, for its label.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FixAction {
    Write(String),
    Insert(String),
    Remove(String),
    Declare(String),
    Indent,
    /// Moves lines to this column (from 1).
    Column(usize),
    ReplaceTabs,
    /// Moves this clause, or this line to its declaration.
    Move(String),
    BeginLine,
}

impl FixAction {
    /// True if the edit only changes the indentation of lines.
    pub fn moves_lines(&self) -> bool {
        matches!(self, FixAction::Indent | FixAction::Column(_))
    }
}

impl Fix {
    /// The text with this edit. A range outside of the text changes nothing.
    pub fn apply(&self, text: &str) -> String {
        match (text.get(..self.range.start), text.get(self.range.end..)) {
            (Some(before), Some(after)) => format!("{before}{}{after}", self.text),
            _ => text.to_owned(),
        }
    }

    /// Label of a button, such as "Write `Shop`".
    pub fn label(&self, language: Language) -> String {
        match &self.action {
            FixAction::Write(text) => texts::fix_write(language, &short(text)),
            FixAction::Insert(text) => texts::fix_insert(language, &short(text)),
            FixAction::Remove(text) => texts::fix_remove(language, &short(text)),
            FixAction::Declare(text) => texts::fix_declare(language, &short(text)),
            FixAction::Indent => texts::fix_indent(language).to_owned(),
            FixAction::Column(column) => texts::fix_column(language, column),
            FixAction::ReplaceTabs => texts::fix_spaces(language).to_owned(),
            FixAction::Move(text) => texts::fix_move(language, &short(text)),
            FixAction::BeginLine => texts::fix_line(language).to_owned(),
        }
    }

    /// Numbers of the lines that the edit changes (from 1).
    pub fn replaced_lines(&self, text: &str) -> RangeInclusive<u32> {
        let breaks = |end: usize| text.get(..end).map_or(0, |before| before.matches('\n').count());
        let number = |end: usize| u32::try_from(breaks(end) + 1).unwrap_or(u32::MAX);
        number(self.range.start)..=number(self.range.end)
    }
}

/// The text as far as a button has room for it.
fn short(text: &str) -> String {
    const LENGTH_MAX: usize = 60;
    let line = text.trim().lines().next().unwrap_or_default();
    match line.char_indices().nth(LENGTH_MAX) {
        Some((end, _)) => format!("{}…", line.get(..end).unwrap_or_default()),
        None => line.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fix(range: Range<usize>, text: &str) -> Fix {
        let action = FixAction::Write(text.to_owned());
        let text = text.to_owned();
        Fix { action, range, text }
    }

    #[test]
    fn a_fix_replaces_its_range() {
        assert_eq!(fix(2..4, "ü").apply("abcdef"), "abüef");
        assert_eq!(fix(2..9, "x").apply("abc"), "abc", "a range outside of the text");
    }
}
