//! Messages of the feature.

use super::state::State;
use super::template::TEMPLATES;
use super::{file, header};
use crate::app::core::command::{Command, Effect, Opening};
use crate::app::core::kept::{KeptKey, StorageAnswer, StorageRequest};
use crate::app::core::presets::in_language;
use crate::app::core::session::{Overlay, Session};
use crate::texts;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// The answer to [`Effect::Storage`].
    Answer(StorageAnswer),
    /// Opens a template, by its index.
    New(usize),
    Rename(KeptKey, String),
    Duplicate(KeptKey),
    Delete(KeptKey),
    /// Brings back what was deleted last.
    Restore,
    /// The contents of files that were chosen or dropped on the page, or a text that was pasted there.
    OpenFiles(Vec<String>),
    SaveFile,
    SaveAll,
}

impl Message {
    /// The text has been kept while somebody types: nothing that is shown has changed.
    pub fn is_silent(&self) -> bool {
        let Message::Answer(StorageAnswer::Written { document, is_copy, .. }) = self else {
            return false;
        };
        document.is_some() && !is_copy
    }
}

pub fn update(state: &mut State, message: Message, session: &Session) -> Vec<Command> {
    match message {
        Message::Answer(answer) => state.receive(answer, session),
        Message::New(index) => {
            let text = TEMPLATES.get(index).map(|template| template.text(session.language));
            text.map(open).into_iter().collect()
        }
        Message::Rename(key, title) => rename(state, key, title.trim(), session),
        Message::Duplicate(key) => {
            let Some(own) = state.find(key) else { return Vec::new() };
            let title = in_language(&own.summary().title, session.language).unwrap_or_default();
            let title = texts::copy_of(session.language, &title);
            let text = header::with_title(&own.kept.text, &title, session.language);
            vec![ask(StorageRequest::Add(vec![text.into()]))]
        }
        Message::Delete(key) => {
            let removed = state.delete(key).map(StorageRequest::Remove);
            removed.map(ask).into_iter().collect()
        }
        Message::Restore => {
            let deleted = state.deleted.take();
            let text = deleted.map(|own| StorageRequest::Add(vec![own.kept.text]));
            text.map(ask).into_iter().collect()
        }
        Message::OpenFiles(files) => {
            let texts: Vec<Rc<str>> = files.iter().flat_map(|text| file::split(text)).collect();
            match texts.as_slice() {
                [] => vec![Command::Import(files.join("\n").into())],
                [text] => vec![open(text.clone())],
                _ => vec![ask(StorageRequest::Add(texts)), Command::Show(Some(Overlay::Picker))],
            }
        }
        Message::SaveFile => {
            let title = in_language(&session.loaded.scenario.title, session.language);
            vec![Command::Do(Effect::SaveFile {
                name: file::name(&title.unwrap_or_default()),
                text: session.text.to_string(),
            })]
        }
        Message::SaveAll => vec![Command::Do(Effect::SaveFile {
            name: file::ALL.to_owned(),
            text: file::join(state.scenarios.iter().rev().map(|own| &*own.kept.text)),
        })],
    }
}

fn ask(request: StorageRequest) -> Command {
    Command::Do(Effect::Storage(request))
}

fn open(text: Rc<str>) -> Command {
    Command::Open(Opening::Design(text))
}

/// The name is the title in the text. Renaming the open scenario is an edit, which can be undone.
fn rename(state: &State, key: KeptKey, title: &str, session: &Session) -> Vec<Command> {
    let Some(own) = state.find(key).filter(|_| !title.is_empty()) else {
        return Vec::new();
    };
    if state.is_open(key, session) {
        return vec![Command::Edit(
            header::with_title(&session.text, title, session.language).into(),
        )];
    }
    vec![ask(StorageRequest::Write {
        document: None,
        before: Some(own.kept.clone()),
        text: header::with_title(&own.kept.text, title, session.language).into(),
    })]
}
