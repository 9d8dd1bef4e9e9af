//! Imports a text that was typed into the field, pasted or dropped, and opens its scenario.

use super::source::ImportedText;
use super::state::{self, ImportState};
use crate::app::core::command::{Command, Effect, Opening};
use crate::app::core::kept::StorageRequest;
use crate::app::core::session::{NoticeKind, Overlay, Session};
use crate::export::link;
use crate::language::input;
use std::rc::Rc;

pub(super) fn receive(state: &mut ImportState, text: Rc<str>, session: &Session) -> Vec<Command> {
    let before = std::mem::take(&mut state.draft);
    state.set_draft(text);
    match state.choices.len() {
        1 => import(state, 0),
        // The dialog covers the notices, so it shows this error itself.
        0 if session.overlay == Some(Overlay::New) => Vec::new(),
        0 => {
            state.set_draft(before);
            vec![Command::Notify(NoticeKind::NoScenarioInFile)]
        }
        _ => vec![Command::Show(Some(Overlay::New))],
    }
}

pub(super) fn import(state: &mut ImportState, diagram: usize) -> Vec<Command> {
    let Some(imported) = ImportedText::read(&state.draft, diagram, state.keeps_values) else {
        return Vec::new();
    };
    let text = imported.version().text.clone();
    state.add(imported);
    if state.choices.len() == 1 {
        state.set_draft("".into());
    }
    // A question about replacing the open text would be behind the dialog.
    vec![Command::Show(None), Command::Open(Opening::Design(text))]
}

/// Adds the command that stores the scenario which these commands open. The example and a followed file need none.
pub(super) fn kept(mut commands: Vec<Command>) -> Vec<Command> {
    if let Some(Command::Open(Opening::Design(text))) = commands.last() {
        commands.insert(0, store(vec![text.clone()]));
    }
    commands
}

/// Stores the scenario of each diagram, log and script.
pub(super) fn keep_all(state: &mut ImportState, texts: &[Rc<str>]) -> Vec<Command> {
    let (mut scenarios, mut commands) = (Vec::new(), Vec::new());
    for text in texts {
        let all =
            (0..state::choices(text).len()).filter_map(|index| ImportedText::read(text, index, state.keeps_values));
        let found = Vec::from_iter(all.map(|imported| imported.version().text.clone()));
        if found.is_empty() {
            commands.push(Command::Notify(NoticeKind::FileLeftOut));
        }
        scenarios.extend(found);
    }
    commands.push(store(scenarios));
    commands
}

fn store(texts: Vec<Rc<str>>) -> Command {
    Command::Do(Effect::Storage(StorageRequest::Add(texts)))
}

/// A link or scenarios in the field are opened as if they were pasted on the page.
pub(super) fn open_pasted(state: &mut ImportState) -> Vec<Command> {
    let text = state.draft.clone();
    if !link::is_address(&text) && input::scenarios_in_any_text(&text).is_empty() {
        return Vec::new();
    }
    state.set_draft("".into());
    vec![Command::Show(None), Command::OpenPasted(text)]
}
