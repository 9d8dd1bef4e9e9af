//! Explains errors by the mistake behind them, and finds the edits that remove them.
//!
//! A rule looks at one error and advises edits. Each edit is tried: if the mistake is known, the parser must accept the edited words and
//! the next one; after a guess, the whole statement must be free of errors.
//!
//! An edit keeps what was meant. A rule that would have to invent or drop a value, or put one setting for another, gives its message
//! without an edit; `tests/language/advice` checks this on respellings of the presets.

mod clauses;
mod columns;
mod context;
mod declare;
mod dialect;
mod faults;
mod forms;
mod headers;
mod hoist;
mod indentation;
mod instances;
mod lined_text;
mod literals;
mod names;
mod places;
mod promises;
mod rename;
mod requests;
mod rounds;
mod search;
mod signs;
mod sql;
mod trial;
mod types;
mod unsupported;
mod words;

use crate::language::CheckedText;
use crate::language::diagnostics::{Diagnostic, Fix, FixAction, Mistake, NameKind, Problem, Span};
use crate::language::lexer::{Token, TokenKind};
pub(crate) use columns::probable_type;
use context::ErrorContext;
pub(crate) use dialect::foreign_tables;
use lined_text::{LinedText, TextLine};
use std::ops::Range;

/// Errors of one text that are explained.
const EXPLAINED_MAX: usize = 20;

/// Result of a rule for an error.
struct Correction {
    /// Replaces the message of the parser or compiler.
    mistake: Option<Mistake>,
    /// Place of the mistake, if the error was noticed later.
    span: Option<Span>,
    /// Edits that can remove the error, the most probable one first.
    fixes: Vec<Fix>,
    /// A guess, dropped unless one of its edits removes the error.
    is_guess: bool,
}

impl Correction {
    /// A mistake that the text shows without doubt.
    fn known(mistake: Mistake, fixes: impl IntoIterator<Item = Fix>) -> Correction {
        Correction {
            mistake: Some(mistake),
            ..Correction::edit(fixes)
        }
    }

    fn guess(mistake: Mistake, fixes: impl IntoIterator<Item = Fix>) -> Correction {
        Correction {
            is_guess: true,
            ..Correction::known(mistake, fixes)
        }
    }

    /// An edit for an error whose message says enough.
    fn edit(fixes: impl IntoIterator<Item = Fix>) -> Correction {
        Correction {
            mistake: None,
            span: None,
            fixes: fixes.into_iter().collect(),
            is_guess: false,
        }
    }

    fn at(self, span: Span) -> Correction {
        Correction {
            span: Some(span),
            ..self
        }
    }
}

type FixRule = fn(&ErrorContext<'_, '_>) -> Vec<Correction>;

/// Rules for errors of the lexer and the parser, in the order in which they are asked.
const SYNTAX_RULES: [FixRule; 21] = [
    headers::rule,
    instances::rule,
    unsupported::rule,
    rename::rule,
    sql::duplicate_key,
    words::first_word,
    search::misspelled,
    literals::spaced_time,
    faults::rule,
    places::rule,
    indentation::rule,
    words::rule,
    columns::missing,
    names::syntax_rule,
    requests::rule,
    literals::rule,
    signs::rule,
    forms::rule,
    clauses::rule,
    search::rule,
    promises::rule,
];

/// Rules for errors of the compiler.
const NAME_RULES: [FixRule; 8] = [
    unsupported::rule,
    sql::rule,
    rename::rule,
    names::rule,
    indentation::rule,
    hoist::rule,
    types::mismatch,
    declare::rule,
];

/// The errors of a text, in source order, with the messages of known mistakes and the edits that remove them.
pub fn explain(text: &str, checked: CheckedText) -> Vec<Diagnostic> {
    if checked.diagnostics.iter().any(|found| found.problem.is_limit()) {
        return crate::language::sorted(checked.diagnostics);
    }
    let source = LinedText::new(text);
    if let Some(only) = headers::no_program(&source, &crate::language::sorted(checked.diagnostics.clone())) {
        return vec![only];
    }
    without_consequences(text, crate::language::sorted(rounds::all_errors(&source, checked)))
}

/// The errors of one version of a text in source order, without those that only follow from a part that was not read.
fn own_errors(source: &LinedText<'_>, checked: &CheckedText) -> Vec<Diagnostic> {
    let mut diagnostics = crate::language::sorted(checked.diagnostics.clone());
    // Each `publish` declares the fields of its queue, so they are unknown while one cannot be read.
    let mut unread = checked
        .diagnostics
        .iter()
        .take(checked.syntax_errors.min(crate::base::limits::ERRORS));
    if unread.any(|found| is_in_publish(source, found.line)) {
        diagnostics.retain(|found| !is_unknown_field(&found.problem));
    }
    dialect::condensed(source, diagnostics)
}

fn is_in_publish(source: &LinedText<'_>, line: u32) -> bool {
    let index = (line as usize)
        .checked_sub(1)
        .filter(|index| *index < source.lines.len());
    index.is_some_and(|index| {
        let first = &source.lines[source.statement(index)];
        first.tokens.iter().any(|token| token.text == "publish")
    })
}

fn is_unknown_field(problem: &Problem) -> bool {
    matches!(problem, Problem::Unknown { thing, .. } if *thing == NameKind::Field)
}

/// True for errors of lines that are in the wrong column, or seem to be.
fn is_about_columns(problem: &Problem) -> bool {
    use Mistake::{BelongsBelow, Column, NoBlock, NoTrigger, TooDeep};
    matches!(
        problem,
        Problem::Tab
            | Problem::Indentation
            | Problem::Mistake(BelongsBelow { .. } | Column { .. } | NoBlock(_) | NoTrigger(_) | TooDeep { .. })
    )
}

/// Leaves out errors that the edit of an earlier one removes: it moves their lines, or replaces all tabs.
fn without_consequences(text: &str, diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
    let tab = diagnostics.iter().position(|found| found.problem == Problem::Tab);
    let mut kept: Vec<Diagnostic> = Vec::new();
    for (index, diagnostic) in diagnostics.into_iter().enumerate() {
        let moves_it = |earlier: &Diagnostic| {
            let fix = earlier.fix.as_ref().filter(|fix| fix.action.moves_lines());
            fix.is_some_and(|fix| fix.replaced_lines(text).contains(&diagnostic.line))
        };
        let is_consequence = tab.is_some_and(|tab| tab != index) || kept.iter().any(moves_it);
        if !(is_consequence && is_about_columns(&diagnostic.problem)) {
            kept.push(diagnostic);
        }
    }
    kept
}

/// True for errors of the lexer and the parser.
fn is_syntax_error(problem: &Problem) -> bool {
    matches!(
        problem,
        Problem::Expected { .. }
            | Problem::UnknownCharacter(_)
            | Problem::UnknownUnit(_)
            | Problem::OpenText(_)
            | Problem::Tab
            | Problem::Indentation
            | Problem::StrayOn
            | Problem::StrayElse
            | Problem::NotAStep
            | Problem::Reserved(_)
    )
}

fn replace(range: Range<usize>, text: impl Into<String>, action: FixAction) -> Fix {
    let text = text.into();
    Fix { action, range, text }
}

/// Writes something else, and says so.
fn write(range: Range<usize>, text: impl Into<String>) -> Fix {
    let text = text.into();
    let action = FixAction::Write(text.trim().to_owned());
    replace(range, text, action)
}

/// Inserts something with the spaces it needs.
fn insert(at: usize, text: &str) -> Fix {
    replace(at..at, text, FixAction::Insert(text.trim().to_owned()))
}

/// True if there is no space between two tokens.
fn is_adjacent(first: &Token<'_>, second: &Token<'_>) -> bool {
    first.span.line == second.span.line && first.end() == second.start
}

fn is_name(token: &Token<'_>) -> bool {
    token.kind == TokenKind::Word
}

/// True for a word of a list that is separated by spaces.
fn among(word: &str, list: &str) -> bool {
    list.split(' ').any(|one| one == word)
}

/// True for a word of such a list, ignoring case.
fn is_one_of(token: &Token<'_>, list: &str) -> bool {
    is_name(token) && among(&token.text.to_ascii_lowercase(), list)
}
