//! Imports a text that was typed into the field, pasted or dropped, and opens its scenario.

use super::source::ImportedText;
use super::state::ImportState;
use crate::app::core::command::{Command, Opening};
use crate::app::core::session::{NoticeKind, Overlay, Session};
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

/// Opens the field's text if it has one scenario, alone or in a chat answer.
pub(super) fn open_scenario(state: &mut ImportState) -> Vec<Command> {
    let Ok([scenario]) = <[_; 1]>::try_from(input::scenarios_in_any_text(&state.draft)) else {
        return Vec::new();
    };
    state.set_draft("".into());
    vec![
        Command::Show(None),
        Command::Open(Opening::Design(scenario.text.into())),
    ]
}
