//! Every choice and every value is an edit of the text.

use super::choices::SwitchInText;
use super::connection::{self, ConnectionMessage};
use super::menu::{MENU, MenuMessage};
use super::state::SwitchesState;
use crate::app::core::command::Command;
use crate::app::core::scenario::{EVENTS_AT_ONCE, LoadedScenario};
use crate::app::core::session::{NoticeKind, Session};
use crate::judge::load;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SwitchesMessage {
    /// Opens the tray of the switch or number with this key, or closes it.
    Toggle(String),
    Close,
    /// Opens *Design*, with the tray of this key.
    OpenDesign(Option<String>),
    Menu(MenuMessage),
    Connection(ConnectionMessage),
    /// Takes the choice of this name in the open tray.
    Take(String),
    /// Previews a value while a pointer holds the slider.
    Slide(i64),
    /// The pointer is let go: one undo entry if the value has changed.
    SlideEnd,
    SlideCancel,
    /// Sets a value by a key. Keys in a row are one undo entry.
    SetValue(i64),
    /// Shows the run on one side of a border of a strip.
    ShowRun(BorderSide),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BorderSide {
    pub strip: usize,
    pub border: usize,
    pub is_above: bool,
}

impl SwitchesMessage {
    /// True if the message belongs to the present move of the slider; any other message ends it.
    pub fn continues_slide(&self) -> bool {
        matches!(
            self,
            SwitchesMessage::Slide(_) | SwitchesMessage::SlideEnd | SwitchesMessage::SlideCancel
        )
    }
}

pub fn update(state: &mut SwitchesState, message: SwitchesMessage, session: &Session) -> Vec<Command> {
    match message {
        // Outside a lesson, each tray stands in a menu.
        SwitchesMessage::Toggle(key) if session.has_menus() && session.overlay != Some(MENU) => {
            return open_design(state, Some(key), session);
        }
        SwitchesMessage::Toggle(key) => state.open = (state.open.as_ref() != Some(&key)).then_some(key),
        SwitchesMessage::Close => state.open = None,
        SwitchesMessage::OpenDesign(key) => return open_design(state, key, session),
        SwitchesMessage::Menu(message) => {
            let number = state.menu.number;
            state.is_renamed = message.is_renaming();
            let commands = state.menu.update(message, session);
            state.open.take_if(|_| state.menu.number != number);
            return commands;
        }
        SwitchesMessage::Connection(message) => {
            return connection::update(&mut state.connection, &mut state.menu, message, session);
        }
        SwitchesMessage::SlideEnd | SwitchesMessage::SlideCancel => {
            return end_slide(state, message == SwitchesMessage::SlideEnd);
        }
        _ if session.is_outdated() => return vec![Command::Notify(NoticeKind::ErrorsFirst)],
        SwitchesMessage::Take(choice) => return take(state, &choice, session).into_iter().collect(),
        SwitchesMessage::Slide(value) => return slide(state, value).unwrap_or_default(),
        SwitchesMessage::SetValue(value) => return set_value(state, value).into_iter().collect(),
        SwitchesMessage::ShowRun(side) => return show_run(state, side, session).into_iter().collect(),
    }
    Vec::new()
}

fn open_design(state: &mut SwitchesState, key: Option<String>, session: &Session) -> Vec<Command> {
    if !session.has_menus() {
        return Vec::new();
    }
    (state.menu, state.open) = (state.menu.next(None), key);
    vec![Command::Show(Some(MENU))]
}

fn take(state: &SwitchesState, choice: &str, session: &Session) -> Option<Command> {
    let text = SwitchInText::find(&session.text, state.open.as_ref()?)?.apply(choice)?;
    Some(Command::Edit(text.into()))
}

/// Returns the text with a value, which is kept within the scale.
fn with_value(state: &SwitchesState, value: i64) -> Option<(i64, Rc<str>)> {
    let slider = state.slider()?;
    let value = value.min(slider.scale.max).max(slider.scale.min);
    Some((value, slider.with_value(value).into()))
}

fn slide(state: &mut SwitchesState, value: i64) -> Option<Vec<Command>> {
    let (value, text) = with_value(state, value)?;
    let loaded = LoadedScenario::of(text, EVENTS_AT_ONCE).ok()?;
    let start = state.slide.replace(value).is_none().then_some(Command::StartPreview);
    Some(start.into_iter().chain([Command::Preview(Rc::new(loaded))]).collect())
}

fn end_slide(state: &mut SwitchesState, is_kept: bool) -> Vec<Command> {
    let Some(value) = state.slide.take() else {
        return Vec::new();
    };
    let has_changed = state.slider().is_some_and(|slider| slider.number.value != Some(value));
    vec![Command::EndPreview {
        keep: is_kept && has_changed,
    }]
}

fn set_value(state: &SwitchesState, value: i64) -> Option<Command> {
    let (_, text) = with_value(state, value)?;
    load::read(&text).is_ok().then_some(Command::Adjust(text))
}

fn show_run(state: &SwitchesState, side: BorderSide, session: &Session) -> Option<Command> {
    let bound = state.slider()?.bound.as_ref();
    let bound = bound.filter(|_| session.controls().shows_outcomes)?;
    let border = bound.rows.get(side.strip)?.borders.get(side.border)?;
    let witness = if side.is_above { &border.above } else { &border.below };
    Some(Command::Edit(witness.text.as_str().into()))
}
