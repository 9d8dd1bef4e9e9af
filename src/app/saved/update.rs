//! Messages of the feature.

use super::file;
use super::state::SavedState;
use super::template::TEMPLATES;
use crate::app::core::command::{Command, Effect, Opening};
use crate::app::core::header;
use crate::app::core::kept::{KeptKey, StorageAnswer, StorageRequest};
use crate::app::core::presets::in_language;
use crate::app::core::session::{NoticeKind, Overlay, Session};
use crate::base::texts;
use crate::export::link;
use crate::language::input::{self, TextKind};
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
    /// Brings back a deleted scenario, by its index among those.
    Restore(usize),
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
        SavedMessage::Restore(index) => {
            let restored = state.take_deleted(index).map(StorageRequest::Restore);
            restored.map(ask).into_iter().collect()
        }
        SavedMessage::OpenFiles(files) => open_files(state, &files),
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

/// Stores the scenarios of all files. Opens a link, a lesson or a single scenario; several are listed. Other texts are imported.
fn open_files(state: &SavedState, files: &[String]) -> Vec<Command> {
    if let [text] = files
        && link::is_address(text)
    {
        return vec![Command::Show(None), Command::OpenLink(text.trim().into())];
    }

    let (mut lessons, mut texts, mut others) = (Vec::new(), Vec::new(), Vec::<Rc<str>>::new());
    for file in files {
        match (Opening::of_lesson(file), input::scenarios_in_any_text(file)) {
            (Some(lesson), _) => lessons.push(lesson),
            (None, parts) if parts.is_empty() => others.push(file.as_str().into()),
            (None, parts) => texts.extend(parts.into_iter().map(|part| part.text)),
        }
    }
    // A log and the script of its tables make one scenario.
    if lessons.is_empty() && texts.is_empty() {
        return vec![Command::Import(others.join("\n").into())];
    }

    let texts = as_stored(state, texts);
    let mut commands = vec![ask(StorageRequest::Add(texts.clone()))];
    let is_alone = others.is_empty();
    commands.extend((!is_alone).then_some(Command::ImportAll(others)));
    match (lessons.into_iter().next(), texts.as_slice()) {
        (Some(lesson), _) => commands.push(Command::Open(lesson)),
        (None, [text]) if is_alone => commands.push(open(text.clone())),
        // A search would hide the list.
        (None, _) => commands.extend([Command::KeepSearch("".into()), Command::Show(Some(Overlay::Picker))]),
    }
    commands
}

/// Puts the stored text in the place of each that comes back from a file. Saving and reading a file tidy a typed text.
fn as_stored(state: &SavedState, texts: Vec<String>) -> Vec<Rc<str>> {
    let tidied = |text: &str| input::clean(text, TextKind::Scenario).trim().to_owned();
    let stored = state.scenarios.iter().map(|saved| &saved.kept.text);
    let stored = Vec::from_iter(stored.map(|text| (tidied(text), text)));
    let find = |text: String| {
        let twin = stored.iter().find(|(tidy, _)| tidy == text.trim());
        twin.map_or_else(|| text.into(), |(_, stored)| Rc::clone(stored))
    };
    texts.into_iter().map(find).collect()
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
        unrepaired: saved.kept.unrepaired.clone(),
    })]
}
