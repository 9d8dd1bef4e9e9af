//! Messages of the feature.

use super::state::SavedState;
use super::template::TEMPLATES;
use super::{file, header};
use crate::app::core::command::{Command, Effect, Opening};
use crate::app::core::kept::{KeptKey, StorageAnswer, StorageRequest};
use crate::app::core::presets::in_language;
use crate::app::core::session::{NoticeKind, Overlay, Session};
use crate::base::texts;
use crate::language::input;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SavedMessage {
    /// The answer to [`Effect::Storage`].
    Answer(StorageAnswer),
    /// Opens a template, by its index.
    New(usize),
    Rename(KeptKey, String),
    /// Gives the open scenario another title.
    RenameOpen(String),
    Duplicate(KeptKey),
    Delete(KeptKey),
    /// Brings back what was deleted last.
    Restore,
    /// The texts of files, or a text that was pasted on the page.
    OpenFiles(Vec<String>),
    /// A file that was chosen, or dropped on the page, is no text.
    RefuseFile(input::NotText),
    SaveFile,
    SaveAll,
}

impl SavedMessage {
    pub fn of_files(read: Result<Vec<String>, input::NotText>) -> SavedMessage {
        read.map_or_else(SavedMessage::RefuseFile, SavedMessage::OpenFiles)
    }
}

impl SavedMessage {
    /// True if the message only confirms that typed text was stored, so that nothing needs a redraw.
    pub fn is_silent(&self) -> bool {
        let SavedMessage::Answer(StorageAnswer::Written { document, is_copy, .. }) = self else {
            return false;
        };
        document.is_some() && !is_copy
    }
}

pub fn update(state: &mut SavedState, message: SavedMessage, session: &Session) -> Vec<Command> {
    match message {
        SavedMessage::Answer(answer) => state.receive(answer, session),
        SavedMessage::New(index) => {
            let opening = TEMPLATES.get(index).map(|template| template.opening(session.language));
            opening.map(Command::Open).into_iter().collect()
        }
        SavedMessage::Rename(key, title) => rename(state, key, title.trim(), session),
        SavedMessage::RenameOpen(title) => rename_open(title.trim(), session),
        SavedMessage::Duplicate(key) => {
            let Some(saved) = state.find(key) else {
                return Vec::new();
            };
            let title = in_language(&saved.summary().title, session.language).unwrap_or_default();
            let title = texts::copy_of(session.language, &title);
            let text = header::with_title(&saved.kept.text, &title, session.language);
            vec![ask(StorageRequest::Add(vec![text.into()]))]
        }
        SavedMessage::Delete(key) => {
            let removed = state.delete(key).map(StorageRequest::Remove);
            removed.map(ask).into_iter().collect()
        }
        SavedMessage::Restore => {
            let deleted = state.deleted.take();
            let text = deleted.map(|saved| StorageRequest::Add(vec![saved.kept.text]));
            text.map(ask).into_iter().collect()
        }
        SavedMessage::OpenFiles(files) => open_files(&files),
        SavedMessage::RefuseFile(error) => vec![Command::Show(None), Command::Notify(NoticeKind::NotText(error))],
        SavedMessage::SaveFile => {
            let title = in_language(&session.loaded.scenario.title, session.language);
            vec![Command::Do(Effect::SaveFile {
                name: file::name(&title.unwrap_or_default()),
                text: session.text.to_string(),
            })]
        }
        SavedMessage::SaveAll => vec![Command::Do(Effect::SaveFile {
            name: file::ALL.to_owned(),
            text: input::joined(state.scenarios.iter().rev().map(|saved| &*saved.kept.text)),
        })],
    }
}

/// Opens a lesson. Otherwise keeps the scenarios of the files, and opens a single one. Other texts are imported.
fn open_files(files: &[String]) -> Vec<Command> {
    if let Some(lesson) = files.iter().find_map(|text| Opening::of_lesson(text)) {
        return vec![Command::Open(lesson)];
    }
    let texts: Vec<Rc<str>> = files.iter().flat_map(|text| scenarios(text)).collect();
    let shown = match texts.as_slice() {
        [] => return vec![Command::Import(files.join("\n").into())],
        [text] => open(text.clone()),
        _ => Command::Show(Some(Overlay::Picker)),
    };
    vec![ask(StorageRequest::Add(texts)), shown]
}

fn scenarios(file: &str) -> Vec<Rc<str>> {
    let parts = input::scenarios_in_any_text(file);
    parts.iter().map(|part| part.text.as_str().into()).collect()
}

fn ask(request: StorageRequest) -> Command {
    Command::Do(Effect::Storage(request))
}

fn open(text: Rc<str>) -> Command {
    Command::Open(Opening::Design(text))
}

/// Renaming the open scenario is an edit, which can be undone.
fn rename_open(title: &str, session: &Session) -> Vec<Command> {
    if title.is_empty() {
        return Vec::new();
    }
    let text = header::with_title(&session.text, title, session.language);
    vec![Command::Edit(text.into())]
}

/// The name is the title in the text.
fn rename(state: &SavedState, key: KeptKey, title: &str, session: &Session) -> Vec<Command> {
    let Some(saved) = state.find(key).filter(|_| !title.is_empty()) else {
        return Vec::new();
    };
    if state.is_open(key, session) {
        return rename_open(title, session);
    }
    vec![ask(StorageRequest::Write {
        document: None,
        before: Some(saved.kept.clone()),
        text: header::with_title(&saved.kept.text, title, session.language).into(),
    })]
}
