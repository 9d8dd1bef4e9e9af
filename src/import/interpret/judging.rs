//! Turns a diagram into its scenario, with the outcome of its crashes and its questions.

use super::Reading;
use crate::import::read::exact_form::ExactForm;
use crate::import::table::slips::{Slip, TableError};
use crate::import::table::{RowId, RowState};
use crate::import::{Diagram, GuessKind, Import, ImportAnswers, ImportGuess};
use crate::model::draft::{Draft, Unmodelled};

/// Understands a diagram with these answers. They take precedence over its comments.
pub fn import(diagram: &Diagram, answers: &ImportAnswers) -> Import {
    let mut import = ExactForm::of(diagram).map_or_else(|| of_sketch(diagram, answers), of_exact_form);
    import.unread.clone_from(&diagram.unread);
    import
}

fn of_exact_form(exact: ExactForm) -> Import {
    if exact.errors.is_empty() {
        return sourced((exact.text, exact.sources));
    }
    let draft = Draft {
        guesses: exact.errors.len(),
        ..Draft::default()
    };
    let mut import = Import::plain(format!("scenario diagram\n{}\n", draft.mark().concat()));
    import.table.errors = exact.errors;
    import
}

fn of_sketch(diagram: &Diagram, answers: &ImportAnswers) -> Import {
    let mut reading = Reading::of(diagram, answers);
    let mut import = sourced(reading.scenario(&reading.answers));
    let (mut refused, outcome) = (refused_lines(&import), reading.qualified(import.outcome.clone()));
    // With its promises the scenario would be green although it leaves something out.
    reading.is_unjudged = outcome != import.outcome || !refused.is_empty();
    refused.append(&mut import.table.errors);
    reading.table.errors.append(&mut refused);
    if reading.is_unjudged {
        import = sourced(reading.scenario(&reading.answers));
    }
    import.outcome = reading.qualified(import.outcome);
    // An answer that was given can be taken back, whatever it changes by now.
    let kept = Vec::from_iter(answers.iter().map(|(question, _)| *question));
    import.questions = reading.questions(&import.text, &import.outcome, &kept);
    // With an answer of the user, a broken run can be what the answer means.
    import.guesses = reading.guesses(outcome.fails_without_crash && answers.is_empty());
    let lines = reading
        .table
        .rows
        .iter()
        .filter(|row| matches!(row.id, RowId::Arrow(_) | RowId::Block(_)));
    import.readings = lines.flat_map(|row| row.readings.clone()).collect();
    let has_two_phases = reading
        .table
        .unmodelled
        .iter()
        .any(|(_, what)| *what == Unmodelled::TwoPhaseCommit);
    import.stores_something = reading.outline.stores_something() || has_two_phases;
    import.table = reading.table;
    import
}

/// Judges a scenario that has the diagram's line for each of its lines.
fn sourced((text, mut sources): (String, Vec<u32>)) -> Import {
    let import = Import::plain(text.clone());
    // The lines of the added crash have no source.
    let added = import.text.lines().count().saturating_sub(text.lines().count());
    let promise = text.lines().position(|line| line.starts_with("promise"));
    let at = promise.unwrap_or(sources.len());
    sources.splice(at..at, std::iter::repeat_n(0, added));
    Import { sources, ..import }
}

/// Judging turns a statement that the language refuses into a comment, in front of its indentation.
fn refused_lines(import: &Import) -> Vec<TableError> {
    let lines = import.text.lines().zip(&import.sources);
    let dropped = lines.filter(|(line, source)| line.starts_with("-- ") && **source > 0);
    let mut refused: Vec<TableError> = dropped.map(|(_, source)| Slip::Refused.at(*source)).collect();
    refused.dedup();
    refused
}

impl Reading {
    /// Returns the guessed rows, behind a warning if the run without a crash fails.
    fn guesses(&self, fails_without_crash: bool) -> Vec<ImportGuess> {
        let guess = |line, kind, party| ImportGuess { line, kind, party };
        let first = self
            .outline
            .passes
            .first()
            .filter(|_| fails_without_crash && self.table.guesses() > 0);
        let warning = first.map(|pass| {
            guess(
                pass.line,
                GuessKind::BrokenWithoutCrash,
                self.outline.parties[pass.party].label.clone(),
            )
        });
        let rows = self.table.rows.iter().filter(|row| row.state == RowState::Guess);
        let rows = rows.map(|row| guess(row.line, GuessKind::Row, format!("{}: {}", row.subject, row.meaning)));
        warning.into_iter().chain(rows).collect()
    }
}
