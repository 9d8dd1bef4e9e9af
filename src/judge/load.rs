//! Reads a scenario text, and reports the errors that the parser or its databases find.

use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::engine::simulation;
use crate::language::outline::Outline;
use crate::language::{self, Diagnostic, Fix};
use crate::model::expression::Failure;
use crate::model::program::{Program, Scenario};
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TextError {
    /// The parser does not accept it.
    Text(Diagnostic),
    /// A database refuses its initial rows.
    Rows {
        line: u32,
        database: Name,
        failure: Failure,
    },
}

/// Reads a scenario.
///
/// # Errors
/// All errors of the text, or the first database that refuses its initial rows.
pub fn read(text: &str) -> Result<Scenario, Vec<TextError>> {
    let errors = |found: Vec<Diagnostic>| found.into_iter().map(TextError::Text).collect::<Vec<_>>();
    let scenario = language::parse(text).map_err(errors)?;
    match TextError::in_rows(text, &scenario.program) {
        Some(error) => Err(vec![error]),
        None => Ok(scenario),
    }
}

impl fmt::Display for TextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = self.text(Language::En);
        write!(f, "line {}, column {}: {text}", self.line(), self.column())
    }
}

impl TextError {
    /// The error of a database that refuses its initial rows.
    fn in_rows(text: &str, program: &Program) -> Option<TextError> {
        let (database, failure) = simulation::check(program).err()?;
        let outline = Outline::new(text);
        let declared = outline.declared("database").find(|block| block.name() == &*database);
        let line = declared.map_or(1, |block| block.line);
        Some(TextError::Rows {
            line,
            database,
            failure,
        })
    }

    pub fn line(&self) -> u32 {
        match self {
            TextError::Text(diagnostic) => diagnostic.line,
            TextError::Rows { line, .. } => *line,
        }
    }

    pub fn column(&self) -> u32 {
        match self {
            TextError::Text(diagnostic) => diagnostic.column,
            TextError::Rows { .. } => 1,
        }
    }

    /// Length of the wrong text, in characters; 0 if something is missing there.
    pub fn length(&self) -> u32 {
        match self {
            TextError::Text(diagnostic) => diagnostic.length,
            TextError::Rows { .. } => 0,
        }
    }

    /// The edit that removes the error, if one is known.
    pub fn fix(&self) -> Option<&Fix> {
        match self {
            TextError::Text(diagnostic) => diagnostic.fix.as_deref(),
            TextError::Rows { .. } => None,
        }
    }

    /// The error and what was expected, without the line.
    pub fn text(&self, language: Language) -> String {
        match self {
            TextError::Text(diagnostic) => diagnostic.text(language),
            TextError::Rows { database, failure, .. } => texts::rows_refused(language, database, &failure.detail),
        }
    }
}
