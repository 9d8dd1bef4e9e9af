//! Importing, answering questions, and comparing their answers.

use super::receiving::{self, import, kept, receive};
use super::rewriting::rewritten;
use super::source::ImportInput;
use super::state::ImportState;
use crate::app::core::command::{Command, Effect, Opening};
use crate::app::core::play_head::PlayHead;
use crate::app::core::session::{NoticeKind, Overlay, Session};
use crate::app::core::{carried, header};
use crate::base::texts;
use crate::export::link::SharedComparison;
use crate::export::mermaid;
use crate::import::{self, AnswerKind, QuestionId, RowId, TableError};
use crate::judge::load;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImportMessage {
    /// The text in the field of the dialog. If it was pasted there and has one diagram, it is imported at once.
    SetDraft {
        text: Rc<str>,
        is_pasted: bool,
    },
    /// A text that was pasted on the page or dropped as a file.
    Receive(Rc<str>),
    /// Files that were opened together with others. Their scenarios are stored, and none is opened.
    ReceiveAll(Vec<Rc<str>>),
    /// A version of the followed file.
    Reread(Rc<str>),
    /// Imports one of the diagrams in the field, by its index.
    Import(usize),
    ImportExample,
    /// Whether a log keeps its values.
    KeepValues(bool),
    Answer(QuestionId, AnswerKind),
    /// Confirms or changes a row of the table, and goes on to the next guess.
    SetRow(RowId, String),
    /// The same for the row of a question.
    AnswerRow(QuestionId, AnswerKind),
    ConfirmAll,
    /// Shows the choices of a row, or hides them.
    ToggleRow(RowId),
    GoToGuess,
    ShowTable(bool),
    /// The diagram of the open design goes to the clipboard.
    CopyDiagram,
    /// The browser copied it (or could not).
    Copied(bool),
    /// Opens the answers of a question as designs side by side.
    Compare(QuestionId),
    /// Puts the imported text into the field again.
    EditText,
    /// Leaves an ordinary scenario.
    Close,
}

static EXAMPLE: &str = include_str!("example.mmd");

pub fn update(state: &mut ImportState, message: ImportMessage, session: &Session) -> Vec<Command> {
    match message {
        ImportMessage::SetDraft { text, is_pasted } => {
            if let Some(lesson) = Opening::of_lesson(&text).filter(|_| is_pasted) {
                return vec![Command::Open(lesson)];
            }
            state.set_draft(text);
            match state.choices.len() {
                1 if is_pasted => kept(import(state, 0)),
                0 if is_pasted => receiving::open_pasted(state),
                _ => Vec::new(),
            }
        }
        ImportMessage::Receive(text) => kept(receive(state, text, session)),
        ImportMessage::ReceiveAll(texts) => receiving::keep_all(state, &texts),
        ImportMessage::Reread(text) => super::rereading::reread(state, text, session),
        ImportMessage::Import(diagram) => kept(import(state, diagram)),
        ImportMessage::ImportExample => {
            state.set_draft(EXAMPLE.into());
            import(state, 0)
        }
        ImportMessage::KeepValues(keeps_values) => keep_values(state, keeps_values, session),
        ImportMessage::Answer(question, kind) => answer(state, question, kind, session),
        ImportMessage::SetRow(row, meaning) => {
            let set = |document: &str| import::set(document, 0, row, meaning.trim());
            match change_diagram(state, set, session) {
                Ok(commands) => go_on(state, Some(row), commands),
                Err(refusal) => {
                    (state.table.current, state.table.refusal) = (Some(row), Some(refusal));
                    Vec::new()
                }
            }
        }
        ImportMessage::AnswerRow(question, kind) => {
            let commands = answer(state, question, kind, session);
            go_on(state, Some(RowId::Question(question)), commands)
        }
        ImportMessage::ConfirmAll => {
            let commands = change_diagram(state, |document| Ok(import::confirm_all(document, 0)), session);
            go_on(state, None, commands.unwrap_or_default())
        }
        ImportMessage::ToggleRow(row) => {
            state.table.current = Some(row).filter(|row| state.table.current != Some(*row));
            state.table.refusal = None;
            Vec::new()
        }
        ImportMessage::GoToGuess => {
            state.table.is_shown = true;
            go_on(state, None, vec![Command::SelectTab(super::TAB)])
        }
        ImportMessage::ShowTable(is_shown) => {
            state.table.is_shown = is_shown;
            Vec::new()
        }
        ImportMessage::CopyDiagram if session.is_outdated() => vec![Command::Notify(NoticeKind::ErrorsFirst)],
        ImportMessage::CopyDiagram => Vec::from_iter(diagram(state, session).map(Effect::CopyDiagram).map(Command::Do)),
        ImportMessage::Copied(true) => {
            state.table.is_copied = true;
            vec![Command::Do(Effect::Announce(
                texts::copied(session.language).to_owned(),
            ))]
        }
        ImportMessage::Copied(false) => {
            state.set_draft(diagram(state, session).unwrap_or_default().into());
            let announced = Effect::Announce(texts::copy_by_hand(session.language).to_owned());
            vec![Command::Show(Some(Overlay::New)), Command::Do(announced)]
        }
        ImportMessage::Compare(question) => compare(state, question, session).into_iter().collect(),
        ImportMessage::EditText => {
            let text = state.open().map(|import| Rc::from(import.version().input.text().0));
            state.set_draft(text.unwrap_or_default());
            vec![Command::Show(Some(Overlay::New))]
        }
        ImportMessage::Close => {
            state.close();
            vec![Command::Edit(carried::without_diagram(&session.text).into())]
        }
    }
}

fn open_input(state: &ImportState) -> Option<ImportInput> {
    Some(state.open()?.version().input.clone())
}

fn keep_values(state: &mut ImportState, is_kept: bool, session: &Session) -> Vec<Command> {
    state.keeps_values = is_kept;
    let Some(ImportInput::Sql { text, answers, .. }) = open_input(state).filter(|_| session.overlay.is_none()) else {
        return Vec::new();
    };
    let input = ImportInput::Sql {
        text,
        answers,
        keeps_values: is_kept,
    };
    choose(state, input, session)
}

fn answer(state: &mut ImportState, question: QuestionId, kind: AnswerKind, session: &Session) -> Vec<Command> {
    let Some(mut input) = open_input(state) else {
        return Vec::new();
    };
    match &mut input {
        ImportInput::Diagram(diagram) => {
            *diagram = diagram.changed(&import::set_answer(&diagram.document(), 0, question, kind));
        }
        ImportInput::Sql { answers, .. } => {
            answers.retain(|(other, _)| *other != question);
            answers.push((question, kind));
        }
    }
    choose(state, input, session)
}

fn change_diagram(
    state: &mut ImportState,
    change: impl FnOnce(&str) -> Result<String, TableError>,
    session: &Session,
) -> Result<Vec<Command>, TableError> {
    let Some(ImportInput::Diagram(diagram)) = open_input(state) else {
        return Ok(Vec::new());
    };
    let changed = diagram.changed(&change(&diagram.document())?);
    Ok(choose(state, ImportInput::Diagram(changed), session))
}

/// Opens the next guess, and gives it the focus after these commands.
fn go_on(state: &mut ImportState, after: Option<RowId>, mut commands: Vec<Command>) -> Vec<Command> {
    state.table.go_to_guess(after);
    commands.push(Command::Do(Effect::FocusGuess));
    commands
}

/// Returns the reader's diagram with the table in its comments or, after a change of the program, the exact form of the new design.
fn diagram(state: &ImportState, session: &Session) -> Option<String> {
    if state.open()?.is_edited {
        return Some(mermaid::design(&session.text, &load::read(&session.text).ok()?));
    }
    let diagram = state.open()?.version().diagram()?;
    Some(diagram.changed(&import::annotate(&diagram.document(), 0)).text)
}

/// Writes the scenario with other answers.
fn choose(state: &mut ImportState, input: ImportInput, session: &Session) -> Vec<Command> {
    let Some(import) = state.open_mut() else {
        return Vec::new();
    };
    let before = import.version().clone();
    import.choose(input);
    let after = import.version().clone();
    state.table.follow(&after, session.document);
    vec![Command::Edit(rewritten(&session.text, &before, &after).into())]
}

/// The open text stays open; the other designs are named after their answers.
fn compare(state: &ImportState, question: QuestionId, session: &Session) -> Option<Command> {
    if session.is_outdated() {
        return Some(Command::Notify(NoticeKind::ErrorsFirst));
    }
    let question = state.open()?.questions().find(|own| own.id == question)?;
    let (language, asked) = (session.language, question.text(session.language));
    let answers = question.answers.iter().zip(&question.texts).enumerate();
    let texts = answers.map(|(index, ((answer, _), text))| match index == question.chosen {
        true => session.text.to_string(),
        false => header::with_title(text, &format!("{asked} {}", answer.text(language)), language),
    });
    Some(Command::Open(Opening::Comparison(SharedComparison {
        texts: texts.collect(),
        open: question.chosen,
        head: PlayHead::End,
    })))
}
