#![doc = include_str!("language/grammar.md")]
//!
//! # Implementation
//!
//! `lexer` splits a line into tokens, `lines` builds the line tree, `parser` builds the abstract syntax tree (`ast`) and recovers from
//! syntax errors, `compile` resolves names and emits the instructions of [`crate::model::program`].
//! `pasted` leaves out the parts of a pasted schema that cannot be read and cannot matter, and `secrets` hides their texts.
//! `fault` parses and formats fault lines, [`edit`] changes them in a text, [`highlight()`] classifies the words of a line.
//! [`outline`] has the blocks of a text with their tokens, for all that reads or changes a text without compiling it.
//! `completion` finds the words and names that may stand at the caret.
//! `reference` explains a word by the reference of the language.
//! `fixes` explains errors by the mistake behind them, and finds the edits that remove them.
//!
//! Must not depend on the simulation or the verdict. There is no pretty-printer: a text stays as it was typed.
//!
//! # To extend the language
//!
//! - **A keyword** is read from `src/language/grammar.md`. Afterwards run `UPDATE_GOLDEN=1 cargo test the_grammar_has_the_keywords` for the
//!   editors' grammar, and add the word to `tests/generated/grammar.txt`. It must stay a valid name.
//! - **A statement** has a node of its own. The compiler lowers it to existing instructions where it can, as `continue` becomes a jump.
//! - **Advice for an error:** a foreign word with the same meaning goes into `src/language/editor/fixes/words.txt`, and something that is not
//!   simulated into `unsupported.txt` beside it.

pub(crate) mod ast;
mod compile;
mod cursor;
mod diagnostics;
pub mod edit;
mod editor;
mod fault;
pub mod fault_lines;
pub mod input;
mod interval;
mod keywords;
mod lexer;
mod lines;
pub mod outline;
mod parser;
mod passwords;
mod pasted;
pub mod product_choice;
pub(crate) mod safeguards;
mod secrets;
mod stand_ins;

pub(crate) use compile::is_uuid_function;
pub(crate) use diagnostics::other_broker_named;
pub use diagnostics::{Diagnostic, Expected, Fix, FixAction, Mistake, NameKind, Problem, Span, nearest};
pub use editor::completion::{Completions, Suggestion, completions, opens_block};
pub(crate) use editor::fixes::{foreign_tables, probable_type};
pub use editor::highlight::{Class, highlight};
pub use editor::reference::explain;
pub use fault::FAULT_LINE_WORDS;
pub(crate) use interval::parse as parse_interval;
pub use keywords::is_reserved;
pub(crate) use lexer::{TokenKind, first_token};
pub(crate) use lines::down_parts_of_script;
pub use outline::{TextBlock, blocks};
pub(crate) use parser::{Schema, identifier, session_setting};
pub(crate) use passwords::without_passwords;
pub(crate) use pasted::is_without_effect;
pub use secrets::without_secrets;
pub(crate) use stand_ins::without_texts;

use crate::base::sorting::SharedSort;
use crate::base::{limits, meter};
use crate::model::program::Scenario;
use std::rc::Rc;

/// Bytes that are read in about the time of one unit of work.
const BYTES_PER_WORK: usize = 4;

/// Bytes of a text.
pub const TEXT_MAX: usize = limits::TEXT_BYTES;

/// Reference of the language in Markdown, for this documentation and the page's help.
pub const GRAMMAR: &str = include_str!("language/grammar.md");

/// Guide from a bug report to a scenario in Markdown, for this documentation and the page's help:
///
#[doc = include_str!("language/guide.md")]
pub const GUIDE: &str = include_str!("language/guide.md");

/// Parses and compiles a scenario. Its initial rows are not inserted; [`crate::judge::load::read`] checks them too.
///
/// Errors: all diagnostics in source order, at least one.
pub fn parse(text: &str) -> Result<Scenario, Vec<Diagnostic>> {
    let checked = check(text);
    match checked.scenario {
        Some(scenario) if checked.diagnostics.is_empty() => Ok(scenario),
        scenario => Err(editor::fixes::explain(text, CheckedText { scenario, ..checked })),
    }
}

/// True if [`parse`] accepts the text.
pub(crate) fn is_valid(text: &str) -> bool {
    parse_if_valid(text).is_some()
}

/// Like [`parse`], but it searches for no cures, so it is fast for a text with errors, too.
pub(crate) fn parse_if_valid(text: &str) -> Option<Scenario> {
    let checked = check(text);
    checked.scenario.filter(|_| checked.diagnostics.is_empty())
}

/// The errors of a text, without their cures.
pub(crate) fn errors_of(text: &str) -> Vec<Diagnostic> {
    check(text).diagnostics
}

/// The times that the program of a text names.
pub(crate) fn timers_of(text: &str) -> crate::model::program::settings::Timers {
    read(text).0.timers
}

/// Parses a text as it is written, and returns its syntax errors too.
fn read(text: &str) -> (ast::File, Vec<Diagnostic>) {
    let mut parser = parser::Parser::default();
    let lines = lines::tree(text, &mut parser.diagnostics);
    (parser.file(&lines), parser.diagnostics)
}

/// A text after parsing and compiling.
struct CheckedText {
    scenario: Option<Scenario>,
    /// Unsorted.
    diagnostics: Vec<Diagnostic>,
    /// Number of diagnostics that the parser found. If there are any, the compiler can miss others.
    syntax_errors: usize,
}

/// A checked text, with the lines that were compiled and the objects of its scripts.
struct ReadText<'t> {
    checked: CheckedText,
    lines: Vec<lines::SourceLine<'t>>,
    objects: Vec<lines::ScriptObject<'t>>,
    /// One of the objects matters, and so is an error.
    refuses_objects: bool,
}

fn check(text: &str) -> CheckedText {
    if text.len() > TEXT_MAX {
        let start = Span {
            line: 1,
            column: 1,
            length: 0,
        };
        let bytes_max = TEXT_MAX;
        return CheckedText {
            scenario: None,
            diagnostics: vec![Diagnostic::new(start, Problem::TooLarge { bytes_max })],
            syntax_errors: 1,
        };
    }
    read_text(text).checked
}

fn read_text(text: &str) -> ReadText<'_> {
    let mut tree_errors = Vec::new();
    let (mut lines, skipped) = lines::tree_and_skipped(text, &mut tree_errors);
    let check_with = |lines: &[lines::SourceLine<'_>], refusals: &pasted::Refusals<'_>| {
        meter::spend((text.len() / BYTES_PER_WORK) as u64);
        check_lines(
            lines,
            [&tree_errors[..], &refusals.errors].concat(),
            &refusals.declaring,
        )
    };
    let no_refusals = pasted::Refusals::default();
    let mut checked = check_with(&lines, &no_refusals);

    let (mut left_out, mut refuses_objects) = (Vec::new(), false);
    if let Some(mut scripts) = pasted::Scripts::of(&lines, &skipped.objects, &checked.diagnostics) {
        let mut rounds = 0;
        while rounds < limits::OMISSION_ROUNDS && scripts.leave_out(&mut lines, &checked.diagnostics) {
            checked = check_with(&lines, &no_refusals);
            // Errors take longer to find than the text takes to read.
            rounds += 1 + checked.diagnostics.len() / limits::ERRORS;
        }
        let refusals;
        (left_out, refusals) = scripts.finish(&lines, &checked.diagnostics);
        refuses_objects = !refusals.errors.is_empty();
        if refuses_objects {
            checked = check_with(&lines, &refusals);
        }
    }
    if let Some(scenario) = &mut checked.scenario {
        let settings = Rc::make_mut(&mut Rc::make_mut(&mut scenario.program).settings);
        (settings.down_parts, settings.left_out) = (skipped.down_parts, left_out);
    }
    ReadText {
        checked,
        lines,
        objects: skipped.objects,
        refuses_objects,
    }
}

/// Parses and compiles the lines of a text, as far as they can be read. `diagnostics` and `unread` are of parts that are not among them.
fn check_lines(
    lines: &[lines::SourceLine<'_>],
    mut diagnostics: Vec<Diagnostic>,
    unread: &[lexer::Token<'_>],
) -> CheckedText {
    lines::token_errors(lines, &mut diagnostics);
    let mut parser = parser::Parser::default();
    parser.unread.add_tokens(unread);
    let file = parser.file(lines);
    diagnostics.append(&mut parser.diagnostics);
    let syntax_errors = diagnostics.len();

    let mut found = Vec::new();
    let scenario = compile::compile(&file, &mut found);
    diagnostics.extend(
        found
            .into_iter()
            .filter(|error| parser.unread.leaves_sure(&error.problem)),
    );
    CheckedText {
        scenario: parser.unread.is_empty().then_some(scenario),
        diagnostics,
        syntax_errors,
    }
}

/// The first diagnostics in source order, without the duplicates of handlers that are inlined several times.
fn sorted(mut diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
    diagnostics.sort_shared_by_key(|diagnostic| (diagnostic.line, diagnostic.column));
    diagnostics.truncate(limits::ERRORS);
    let mut distinct: Vec<Diagnostic> = Vec::new();
    for diagnostic in diagnostics {
        let mut same_line = distinct.iter().rev().take_while(|known| known.line == diagnostic.line);
        if !same_line.any(|known| known.covers(&diagnostic)) {
            distinct.push(diagnostic);
        }
    }
    distinct
}

#[cfg(test)]
mod tests;
