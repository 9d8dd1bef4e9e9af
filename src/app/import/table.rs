//! The table of a diagram: its rows in words, and the choices of the open row.

use super::source::ImportedText;
use super::state::ImportState;
use super::update::ImportMessage;
use super::view::question;
use crate::app::core::kept::DocumentId;
use crate::app::core::session::Session;
use crate::base::texts::{self, Language};
use crate::import::{Row, RowId, RowState, TableError};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MeaningTableView {
    pub document: DocumentId,
    pub is_shown: bool,
    pub guesses: usize,
    /// "Confirm 4 guesses, and the draft becomes a result."
    pub status: String,
    /// Each with its line.
    pub errors: Vec<String>,
    pub rows: Vec<MeaningRowView>,
    /// A change of the program replaces what was edited.
    pub is_edited: bool,
    pub is_copied: bool,
    /// Says whether the link has the diagram.
    pub note: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MeaningRowView {
    pub id: RowId,
    /// "Arrows", in the first row of its kind.
    pub heading: Option<&'static str>,
    /// 0: none.
    pub line: u32,
    /// "API → Postgres".
    pub subject: String,
    /// "INSERT payment".
    pub label: String,
    /// "write payments".
    pub meaning: String,
    /// "adds a row to payments".
    pub explanation: String,
    pub state: RowState,
    /// Only the open row has some.
    pub choices: Option<ChoicesView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChoicesView {
    pub list: Vec<MeaningView>,
    /// The reason why a typed meaning was not taken; mostly empty.
    pub refusal: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MeaningView {
    pub text: String,
    /// For the answer to a question: its result, and the slug of its verdict.
    pub outcome: Option<(String, &'static str)>,
    pub is_draft: bool,
    pub is_chosen: bool,
    pub message: ImportMessage,
}

/// The table of the diagram that the open text is from. Logs and scripts have none, and that of the exact form has no rows.
pub fn table(state: &ImportState, session: &Session) -> Option<MeaningTableView> {
    let (imported, language) = (state.open()?, session.language);
    let table = &imported.version().import.table;
    let is_changed_diagram = imported.is_edited && imported.version().diagram().is_some();
    if table.rows.is_empty() && table.errors.is_empty() && !is_changed_diagram || session.cover.hides_design() {
        return None;
    }
    // Switches and repairs change what the answers and promises say.
    let is_current = |row: &&Row| !imported.is_edited || !matches!(row.id, RowId::Question(_) | RowId::Promise(_));
    let rows = || table.rows.iter().filter(is_current);
    let above = std::iter::once(None).chain(rows().map(|row| Some(heading(row.id, language))));
    let row = |(row, above): (&Row, Option<&str>)| MeaningRowView {
        id: row.id,
        heading: Some(heading(row.id, language)).filter(|own| Some(*own) != above),
        line: row.line,
        subject: row.subject.clone(),
        label: row.label.clone(),
        meaning: row.meaning.clone(),
        explanation: row.explanation(language),
        state: row.state,
        choices: (state.table.current == Some(row.id)).then(|| ChoicesView {
            list: choices(row, imported, language),
            refusal: (state.table.refusal.as_ref()).map_or_else(String::new, |error| error.text(language)),
        }),
    };
    let numbered = |error: &TableError| texts::import_line(language, &error.line, &error.text(language));
    let guesses = table.rows.iter().filter(|row| row.state == RowState::Guess).count();
    Some(MeaningTableView {
        document: session.document,
        is_shown: state.table.is_shown,
        guesses,
        status: match guesses {
            1.. if table.unmodelled.is_empty() => texts::reading_guesses(language, &guesses),
            _ if !table.unmodelled.is_empty() => texts::reading_unmodelled(language).to_owned(),
            _ if session.loaded.draft().is_some() => texts::reading_unread(language).to_owned(),
            _ if imported.is_edited => texts::reading_changed(language).to_owned(),
            _ => texts::reading_done(language).to_owned(),
        },
        errors: table.errors.iter().map(numbered).collect(),
        rows: rows().zip(above).map(row).collect(),
        is_edited: imported.is_edited,
        is_copied: state.table.is_copied,
        note: match imported.version().is_linked {
            true => texts::reading_in_link(language),
            false => texts::reading_not_in_link(language),
        },
    })
}

fn heading(id: RowId, language: Language) -> &'static str {
    match id {
        RowId::Party(_) => texts::reading_parties(language),
        RowId::Promise(_) => texts::reading_promises(language),
        _ => texts::reading_arrows(language),
    }
}

/// The choices of a question are its answers, each with its verdict.
fn choices(row: &Row, imported: &ImportedText, language: Language) -> Vec<MeaningView> {
    let Some(asked) = imported.questions().find(|own| RowId::Question(own.id) == row.id) else {
        let choice = |meaning: &String| MeaningView {
            text: meaning.clone(),
            outcome: None,
            is_draft: false,
            is_chosen: *meaning == row.meaning,
            message: ImportMessage::SetRow(row.id, meaning.clone()),
        };
        return row.choices.iter().map(choice).collect();
    };
    let answers = question(asked, false, language).answers.into_iter();
    let choices = answers.map(|answer| MeaningView {
        text: answer.text.to_owned(),
        outcome: Some((answer.outcome, answer.slug)),
        is_draft: answer.is_draft,
        is_chosen: answer.is_chosen,
        message: ImportMessage::AnswerRow(asked.id, answer.kind),
    });
    choices.collect()
}
