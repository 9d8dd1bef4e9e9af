//! The field for a text, and the panel of an imported one, ready to be shown.

use super::rereading::is_answer;
use super::source::{ImportVersion, ImportedKind, ImportedText};
use super::state::{DiagramChoice, ImportState};
use crate::app::core::session::{Overlay, Session};
use crate::app::run_view::design_summary::AT_RISK;
use crate::base::texts::{self, Language};
use crate::import::{
    AnswerKind, GuessKind, ImportGuess, ImportOutcome, ImportQuestion, QuestionId, RowId, RowState, SqlNote, TEXT_MAX,
    UnreadReason,
};
use crate::model::draft::Draft;
use crate::search::failed_trial;
use std::rc::Rc;

/// Lines of a text that are shown, and letters of a line.
const LINES_MAX: usize = 600;
const LETTERS_MAX: usize = 300;

/// The part of the dialog for a new scenario; empty while it is closed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImportForm {
    pub draft: Rc<str>,
    /// Several diagrams, to choose one.
    pub choices: Rc<[DiagramChoice]>,
    pub can_import: bool,
    pub keeps_values: bool,
    /// The reason why nothing can be imported, or an instruction.
    pub message: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiagramPanel {
    /// "Mermaid, all 16 lines understood".
    pub source: String,
    pub lines: Rc<[ImportedLine]>,
    /// The line of the row that is open in the table; 0: none.
    pub current: u32,
    /// "… 1200 more lines"; empty if all are shown.
    pub more: String,
    /// "3 questions the diagram leaves open".
    pub title: String,
    /// The program is no longer that of the imported text.
    pub is_edited: bool,
    pub questions: Vec<QuestionView>,
    /// Guesses that are no row of the table, each with its line.
    pub guesses: Vec<(u32, String)>,
    /// The reading of each line, if no table has it.
    pub readings: Vec<(u32, String)>,
    /// Whether a log or a script keeps its values; nothing for a diagram.
    pub keeps_values: Option<bool>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportedLine {
    /// From 1, in the pasted text.
    pub number: u32,
    pub text: String,
    /// It is a comment with a row of the table.
    pub is_answer: bool,
    pub unread: Option<UnreadReason>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuestionView {
    /// The chosen answer is not confirmed.
    pub is_guess: bool,
    pub id: QuestionId,
    pub line: u32,
    pub text: String,
    pub answers: Vec<ImportAnswerView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportAnswerView {
    pub kind: AnswerKind,
    pub text: &'static str,
    pub is_chosen: bool,
    /// True if this choice gives a draft, even if the open text is confirmed.
    pub is_draft: bool,
    /// "Duplicate: 2 of 13 crash points fail".
    pub outcome: String,
    pub symbol: char,
    pub slug: &'static str,
}

pub fn form(state: &ImportState, session: &Session) -> ImportForm {
    if session.overlay != Some(Overlay::New) {
        return ImportForm::default();
    }
    let language = session.language;
    let count = state.choices.len();
    ImportForm {
        draft: state.draft.clone(),
        choices: if count > 1 { state.choices.clone() } else { Rc::new([]) },
        can_import: count == 1,
        keeps_values: state.keeps_values,
        message: match count {
            _ if state.draft.len() > TEXT_MAX => texts::import_too_large(language),
            0 if !state.draft.trim().is_empty() => texts::import_nothing_found(language),
            0 | 1 => "",
            _ => texts::import_choose(language),
        },
    }
}

/// The panel of the import that the open text is from.
pub fn panel(state: &ImportState, session: &Session) -> Option<DiagramPanel> {
    let language = session.language;
    let imported = state.open()?;
    let import = &imported.version().import;
    let row = |id: RowId| import.table.rows.iter().find(|row| row.id == id);
    let is_guess = |id| row(RowId::Question(id)).is_some_and(|row| row.state == RowState::Guess);
    let questions = imported
        .questions()
        .map(|own| question(own, is_guess(own.id), language));
    // The answers and their counts are those of the imported program.
    let questions: Vec<QuestionView> = questions.filter(|_| !imported.is_edited).collect();
    let (text, _) = imported.version().input.text();
    let guesses = import.guesses.iter().filter(|guess| guess.kind != GuessKind::Row);
    let guesses = guesses.map(|guess| (guess.line, guess.text(language)));
    let is_replaced = |guess: &ImportGuess| guess.kind == GuessKind::Sql(SqlNote::ValuesReplaced);
    let has_values = match imported.kind {
        ImportedKind::Diagram(_) => false,
        ImportedKind::PostgresLog => true,
        ImportedKind::Tables => imported.version().keeps_values() || import.guesses.iter().any(is_replaced),
    };
    Some(DiagramPanel {
        source: source(imported, language),
        lines: lines(imported.version(), imported.is_edited),
        current: state.table.current.and_then(row).map_or(0, |row| row.line),
        more: match text.trim_end().lines().count().saturating_sub(LINES_MAX) {
            0 => String::new(),
            more => texts::import_more_lines(language, &more),
        },
        title: match import.stores_something {
            _ if imported.is_edited => texts::import_changed(language).to_owned(),
            true => texts::import_questions(language, &questions.len()),
            false => import.nothing_stored(language).to_owned(),
        },
        is_edited: imported.is_edited,
        questions,
        guesses: guesses.collect(),
        readings: match import.table.rows.is_empty() {
            true => import.read_lines(language),
            false => Vec::new(),
        },
        keeps_values: has_values.then_some(imported.version().keeps_values()),
    })
}

fn lines(version: &ImportVersion, is_edited: bool) -> Rc<[ImportedLine]> {
    let (text, first) = version.input.text();
    let unread = |number: u32| version.import.unread.iter().find(|unread| unread.line == number);
    let line = |(text, number): (&str, u32)| ImportedLine {
        number,
        text: text.chars().take(LETTERS_MAX).collect(),
        is_answer: is_answer(text),
        unread: unread(number).map(|unread| unread.reason),
    };
    let lines = text.trim_end().lines().zip(first..).take(LINES_MAX).map(line);
    lines.filter(|line| !is_edited || !line.is_answer).collect()
}

fn source(imported: &ImportedText, language: Language) -> String {
    let notation = match imported.kind {
        ImportedKind::Diagram(notation) => notation,
        ImportedKind::PostgresLog => return texts::import_log(language).to_owned(),
        ImportedKind::Tables => return texts::import_tables(language).to_owned(),
    };
    let lines = imported.version().input.text().0.lines();
    let count = lines.filter(|line| !line.trim().is_empty() && !is_answer(line)).count();
    match imported.version().import.unread.len() {
        0 => texts::import_all_read(language, &count, &notation),
        unread => texts::import_some_read(language, &count, &notation, &count.saturating_sub(unread)),
    }
}

pub(super) fn question(question: &ImportQuestion, is_guess: bool, language: Language) -> QuestionView {
    let answers = question.answers.iter().enumerate();
    QuestionView {
        is_guess,
        id: question.id,
        line: question.line,
        text: question.text(language),
        answers: answers
            .map(|(index, (kind, outcome))| ImportAnswerView {
                kind: *kind,
                text: kind.text(language),
                is_chosen: index == question.chosen,
                is_draft: question.texts.get(index).is_some_and(|text| Draft::of(text).is_some()),
                outcome: outcome.as_ref().map_or_else(
                    || texts::import_not_tried(language).to_owned(),
                    |outcome| outcome_text(outcome, language),
                ),
                symbol: outcome
                    .as_ref()
                    .map_or(' ', |outcome| match failed_trial(&outcome.doubts) {
                        Some(_) => AT_RISK,
                        None => outcome.verdict.symbol(),
                    }),
                slug: outcome
                    .as_ref()
                    .filter(|own| own.doubts.is_empty())
                    .map_or("unknown", |own| own.verdict.slug()),
            })
            .collect(),
    }
}

fn outcome_text(outcome: &ImportOutcome, language: Language) -> String {
    let (points, failing) = (outcome.crash_points, outcome.crash_points - outcome.holding);
    match failing {
        _ if outcome.untried > 0 || !outcome.doubts.is_empty() => outcome.words(language),
        0 if outcome.verdict.is_healthy() => texts::import_answer_holds(language, &points),
        0 => outcome.verdict.word(language).to_owned(),
        _ => texts::import_answer_fails(language, &failing, &points, &outcome.words(language)),
    }
}
