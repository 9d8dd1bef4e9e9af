//! The parts of a checked file: scenarios with their places, and remarks about its lines.

use super::identity::DiagramIdentity;
use crate::language::input::{self, ScenarioPart};
use std::sync::Arc;

/// A scenario text and its place in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckedDocument {
    pub file: SourceFile,
    /// Lines of the file before the text.
    pub lines_before: u32,
    pub text: String,
    pub origin: Option<DiagramOrigin>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceFile {
    /// With `/` on every system.
    pub name: String,
    /// Characters of each line, before the text was cleaned.
    widths: Arc<[u32]>,
}

/// A sentence about a line of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineRemark {
    pub line: u32,
    pub text: String,
}

/// Reason why a diagram or block is not checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeftOut {
    Skipped,
    NotAnnotated,
    StoresNothing,
    OtherKind,
    SkippedBlock,
    /// Some lines of a diagram that is checked.
    Lines,
}

/// A part of a file.
pub enum Found {
    Scenario(CheckedDocument),
    /// A file or diagram that was not read completely. It is not judged: the verdict could be wrong either way.
    Unread(SourceFile, Vec<LineRemark>),
    LeftOut(SourceFile, LeftOut),
    /// A diagram that stores nothing if its guesses are right.
    GuessedEmpty {
        file: SourceFile,
        line: u32,
        guesses: Vec<String>,
        must_be_confirmed: bool,
    },
    Note(SourceFile, LineRemark),
}

fn width(line: &str) -> u32 {
    u32::try_from(line.trim_end().chars().count()).unwrap_or(u32::MAX)
}

impl SourceFile {
    pub fn new(name: String, text: &str) -> SourceFile {
        let widths = input::with_line_feeds(text).lines().map(width).collect();
        SourceFile { name, widths }
    }

    /// Returns the number of characters in a line.
    pub fn width(&self, line: u32) -> u32 {
        let index = (line as usize).saturating_sub(1);
        self.widths.get(index).copied().unwrap_or(0)
    }

    pub fn unread(&self, line: u32, text: String) -> Found {
        Found::Unread(self.clone(), vec![LineRemark { line, text }])
    }

    pub fn note(&self, line: u32, text: String) -> Found {
        Found::Note(self.clone(), LineRemark { line, text })
    }

    pub fn left_out(&self, reason: LeftOut) -> Found {
        Found::LeftOut(self.clone(), reason)
    }

    pub fn scenarios(&self, parts: Vec<ScenarioPart>) -> Vec<Found> {
        let document = |ScenarioPart { lines_before, text }| CheckedDocument {
            file: self.clone(),
            lines_before,
            text,
            origin: None,
        };
        parts.into_iter().map(document).map(Found::Scenario).collect()
    }
}

impl CheckedDocument {
    pub fn line(&self, line: u32) -> &str {
        let index = (line as usize).saturating_sub(1);
        self.text.lines().nth(index).unwrap_or_default()
    }

    /// Line and column in the file of a place in the text. A line that no arrow of a diagram has caused belongs to its beginning.
    pub fn place(&self, line: u32, column: u32) -> (u32, u32) {
        if let Some(origin) = &self.origin {
            return (origin.source(line).max(self.lines_before + 1), 1);
        }
        // Cleaning changes the start of a line, so the column is counted from its end.
        let (in_file, own) = (self.lines_before + line, width(self.line(line)));
        (in_file, (column + self.file.width(in_file)).saturating_sub(own).max(1))
    }
}

/// The diagram behind a scenario text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiagramOrigin {
    /// See [`crate::import::Import::sources`].
    pub sources: Vec<u32>,
    /// The questions with their assumed answers.
    pub assumptions: String,
    pub identity: DiagramIdentity,
    /// The guesses that are not confirmed, each with its line.
    pub guesses: Vec<String>,
    /// Somebody meant it to be checked: it is annotated, or its file was named.
    pub must_be_confirmed: bool,
}

impl DiagramOrigin {
    /// Returns the line of the file for a line of the scenario, or 0. A promise belongs to the arrow of its effect.
    pub fn source(&self, line: u32) -> u32 {
        self.sources
            .get((line as usize).saturating_sub(1))
            .copied()
            .unwrap_or(0)
    }
}
