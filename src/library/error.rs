//! The errors of a text, as plain data that can cross threads.

use super::LANGUAGE;
use crate::base::printable;
use crate::judge::load::TextError;
use crate::language::input::ScenarioPart;
use std::fmt;

/// A text that cannot be loaded. It prints each error with its line and, if one is known, its cure.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct LoadError {
    /// In the order of the text; at least one.
    pub errors: Vec<LineError>,
}

/// One error of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LineError {
    /// Number of the line, from 1.
    pub line: u32,
    /// The line, without the indentation that all lines share.
    pub source: String,
    /// Position in [`source`](LineError::source), in characters from 1.
    pub column: u32,
    /// The error, and what was expected.
    pub message: String,
    /// The edit that removes the error, in words.
    pub cure: Option<String>,
}

impl LoadError {
    pub(super) fn in_text(text: &str, errors: &[TextError]) -> LoadError {
        let errors = errors.iter().map(|error| LineError {
            line: error.line(),
            source: line_of(text, error.line()),
            column: error.column(),
            message: error.text(LANGUAGE),
            cure: error.fix().map(|fix| fix.label(LANGUAGE)),
        });
        LoadError {
            errors: errors.collect(),
        }
    }

    /// Points to the second scenario of a text.
    pub(super) fn several(parts: &[ScenarioPart]) -> LoadError {
        let second = parts.get(1).map(ScenarioPart::in_place).unwrap_or_default();
        let mut lines = (1..).zip(second.lines());
        let first = lines.find(|(_, line)| line.starts_with(char::is_alphabetic));
        let (line, source) = first.unwrap_or((1, ""));
        let error = LineError {
            line,
            source: source.to_owned(),
            column: 1,
            message: format!("The text has {} scenarios; expected one.", parts.len()),
            cure: Some("Load each scenario from a text of its own".to_owned()),
        };
        LoadError { errors: vec![error] }
    }
}

fn line_of(text: &str, number: u32) -> String {
    let line = text.lines().nth((number as usize).saturating_sub(1));
    line.unwrap_or_default().to_owned()
}

impl fmt::Display for LineError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let message = printable::escaped(&self.message);
        write!(f, "line {}, column {}: {message}", self.line, self.column)?;
        if !self.source.trim().is_empty() {
            write!(f, "\n  | {}", printable::escaped(&self.source))?;
        }
        super::write_lines(f, "  help: ", self.cure.as_slice())
    }
}

impl fmt::Display for LoadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let errors: Vec<String> = self.errors.iter().map(ToString::to_string).collect();
        f.write_str(&errors.join("\n"))
    }
}

debug_as_display!(LoadError);

impl std::error::Error for LoadError {}
