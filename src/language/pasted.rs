//! Leaves out the parts of a pasted schema that cannot be read and cannot matter.
//!
//! | what cannot be read | becomes |
//! |---|---|
//! | a statement without effect; a table, function, view or type that no step or promise depends on | a note |
//! | a `check` of columns that no step writes; a column that nothing reads; a trigger that only notifies or sets such a column | an assumption |
//! | anything else: it can write a row, raise an error or make a key | an error |
//!
//! The parser and the compiler decide what can be read, so a valid text is never changed. `statements` answers their errors, and
//! `objects` judges what the line tree has taken out. Each omission can uncover a further error, so the caller repeats the first.
//!
//! The import has no steps, so by the same rule each part that it cannot read gets a note.

mod clauses;
mod objects;
mod statements;
mod tables;
mod triggers;
mod usage;
mod without_effect;
mod words;

pub(super) use triggers::has_column_as_text;
pub(crate) use without_effect::is_without_effect;

use super::diagnostics::Diagnostic;
use super::lexer::Token;
use super::lines::{ScriptObject, SourceLine};
use crate::base::sorting::SharedSort;
use crate::model::program::settings::LeftOutPart;
use std::collections::BTreeMap;
use tables::Tables;
use usage::Usage;

/// The scripts below the `database` lines of a text.
pub(super) struct Scripts<'o, 't> {
    /// By the line of their database.
    tables: BTreeMap<u32, Tables<'t>>,
    usage: Usage,
    objects: &'o [ScriptObject<'t>],
    left_out: Vec<LeftOutPart>,
}

/// The objects that matter.
#[derive(Default)]
pub(super) struct Refusals<'t> {
    pub errors: Vec<Diagnostic>,
    /// The tokens of those that may declare a name.
    pub declaring: Vec<Token<'t>>,
}

impl<'o, 't> Scripts<'o, 't> {
    /// `None` if there is nothing to leave out: the text has no objects, and no error below a `database`.
    pub fn of(lines: &[SourceLine<'t>], objects: &'o [ScriptObject<'t>], errors: &[Diagnostic]) -> Option<Self> {
        if objects.is_empty() && errors.iter().all(|error| database_at(lines, error.line).is_none()) {
            return None;
        }
        let usage = Usage::of(lines);
        let databases = lines.iter().filter(|line| line.starts_with("database"));
        Some(Scripts {
            tables: BTreeMap::from_iter(databases.map(|line| (line.number, Tables::of(line, &usage)))),
            usage,
            objects,
            left_out: Vec::new(),
        })
    }

    /// Leaves out what causes these errors, where the rule allows it. False if it allows nothing.
    pub fn leave_out(&mut self, lines: &mut [SourceLine<'t>], errors: &[Diagnostic]) -> bool {
        let before = self.left_out.len();
        for database in lines {
            if let Some(tables) = self.tables.get(&database.number) {
                let script = statements::Script {
                    tables,
                    usage: &self.usage,
                    objects: self.objects,
                };
                script.leave_out(&mut database.children, errors, &mut self.left_out);
            }
        }
        self.left_out.len() > before
    }

    /// Judges the objects, given the errors that have remained. Returns all that is left out, in the order of its lines.
    pub fn finish(mut self, lines: &[SourceLine<'t>], errors: &[Diagnostic]) -> (Vec<LeftOutPart>, Refusals<'t>) {
        let mut judge = objects::Judge::new(self.objects, &self.usage, lines, errors);
        let mut refused = Vec::new();
        for object in self.objects {
            let tables = database_at(lines, object.tokens[0].span.line).and_then(|line| self.tables.get(&line));
            match tables.and_then(|tables| judge.omission(object, tables)) {
                Some(part) => self.left_out.push(part),
                None => refused.push(object),
            }
        }
        self.left_out.sort_shared_by_key(|part| part.line);
        (self.left_out, judge.refusals(&refused))
    }
}

/// The line of the `database` that a line belongs to.
fn database_at(lines: &[SourceLine<'_>], line: u32) -> Option<u32> {
    let above = &lines[..lines.partition_point(|section| section.number <= line)];
    let database = above.last().filter(|section| section.starts_with("database"))?;
    Some(database.number)
}
