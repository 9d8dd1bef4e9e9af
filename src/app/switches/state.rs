//! The row, the open menu, the open tray, and the slider under the pointer.

use super::choices::Choices;
use super::connection::Connection;
use super::menu::{MENU, Menu};
use super::row::{SwitchEntry, SwitchRow};
use super::slider::Slider;
use crate::app::core::command::Command;
use crate::app::core::design_controls::Offered;
use crate::app::core::design_text::same_design;
use crate::app::core::kept::DocumentId;
use crate::app::core::session::Session;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct SwitchesState {
    /// That of an earlier design stays for a moment, until a slice has found the new one.
    pub(super) row: Option<Rc<SwitchRow>>,
    is_row_current: bool,
    /// Document, offered controls and text, as of the last change.
    seen: Option<(DocumentId, Offered, Rc<str>)>,
    /// Key of the entry whose tray is open.
    pub(super) open: Option<String>,
    /// The last message was a renaming, which can change that key.
    pub(super) is_renamed: bool,
    pub(super) tray: Option<Tray>,
    /// The menu that was opened last. The session says whether it still is.
    pub(super) menu: Menu,
    /// The "+" that a pointer holds.
    pub(super) connection: Option<Connection>,
    /// The value that is previewed while a pointer holds the slider.
    pub(super) slide: Option<i64>,
}

#[derive(Clone, Debug)]
pub(super) enum Tray {
    Choices(Choices),
    Slider(Slider),
}

impl SwitchesState {
    pub fn is_sliding(&self) -> bool {
        self.slide.is_some()
    }

    /// True until the row is that of the open design.
    pub fn needs_row(&self, session: &Session) -> bool {
        !self.is_row_current && !session.controls().offered.is_empty()
    }

    /// True while outcomes of the open tray are missing.
    pub fn needs_outcomes(&self, session: &Session) -> bool {
        let is_pending = |tray: &Tray| match tray {
            Tray::Choices(choices) => choices.is_pending(),
            Tray::Slider(slider) => slider.is_pending(),
        };
        session.controls().shows_outcomes && self.tray.as_ref().is_some_and(is_pending)
    }

    /// True while the open menu, or a dragged "+", waits for runs of its additions.
    pub fn needs_additions(&self, session: &Session) -> bool {
        match &self.connection {
            Some(connection) => connection.additions.is_pending(),
            None => session.overlay == Some(MENU) && self.menu.is_pending(session),
        }
    }

    pub fn check_additions(&mut self, session: &Session) {
        match &mut self.connection {
            Some(connection) => connection.additions.advance(),
            None => self.menu.advance(session),
        }
    }

    pub fn find_row(&mut self, session: &Session) {
        self.row = Some(Rc::new(SwitchRow::of(&session.loaded)));
        self.is_row_current = true;
    }

    /// Computes one slice of the outcomes.
    pub fn advance(&mut self, session: &Session) {
        match &mut self.tray {
            Some(Tray::Choices(choices)) => choices.advance(&session.checks),
            Some(Tray::Slider(slider)) => slider.advance(),
            None => {}
        }
    }

    /// Returns the command that closes a menu whose part is gone.
    pub fn sync(&mut self, session: &Session) -> Option<Command> {
        if session.is_dragging() {
            return None;
        }
        self.connection
            .take_if(|connection| connection.additions.text != session.loaded.text);
        let has_part = self.menu.part.is_none() || self.menu.part_in(session.loaded.program()).is_some();
        let is_open = session.overlay == Some(MENU);
        let stays_open = is_open && has_part && session.has_menus();
        if session.has_menus() && !stays_open {
            self.open = None;
        }
        let (offered, text) = (&session.controls().offered, &session.loaded.text);
        let seen = self.seen.replace((session.document, offered.clone(), text.clone()));
        if seen
            .as_ref()
            .is_none_or(|(document, before, _)| (*document, before) != (session.document, offered))
        {
            (self.open, self.tray) = (None, None);
        }
        if seen.is_none_or(|(_, _, before)| !Rc::ptr_eq(&before, text)) {
            self.is_row_current = self.row.as_ref().is_some_and(|row| same_design(&row.text, text));
        }
        if let Offered::Number(key) = offered {
            self.open = Some(key.clone());
        }
        // An open tray must not offer the choices of another design, even for a moment.
        let before_renaming = self.row.clone().filter(|_| self.is_renamed);
        self.is_renamed = false;
        if self.open.is_some() && !self.is_row_current {
            self.find_row(session);
        }
        if let Some(key) = before_renaming.and_then(|before| self.renamed_open_key(&before)) {
            self.open = Some(key);
        }
        self.tray = self.followed_tray(session);
        self.open.take_if(|_| self.tray.is_none());
        (is_open && !stays_open).then_some(Command::Show(None))
    }

    /// A renaming leaves each entry at its place in the row, unless it adds or removes one.
    fn renamed_open_key(&self, before: &SwitchRow) -> Option<String> {
        let (key, entries) = (self.open.as_ref()?, &self.row.as_ref()?.entries);
        let place = before.entries.iter().position(|entry| entry.key() == *key)?;
        (entries.len() == before.entries.len()).then(|| entries[place].key())
    }

    /// Returns the tray of the open entry, with its outcomes so far if they are still true.
    fn followed_tray(&mut self, session: &Session) -> Option<Tray> {
        let (key, loaded) = (self.open.as_ref()?, &session.loaded);
        let entries = self.row.as_ref()?.offered(&session.controls().offered);
        let entry = entries.into_iter().find(|entry| entry.key() == *key)?;
        match (entry, self.tray.take()) {
            (SwitchEntry::Switch(_), Some(Tray::Choices(own))) if own.switch.key() == *key && own.is_of(loaded) => {
                Some(Tray::Choices(own))
            }
            (SwitchEntry::Switch(switch), _) => Some(Tray::Choices(Choices::new(switch, loaded))),
            (SwitchEntry::Number(_), Some(Tray::Slider(own))) if own.number.key() == *key => {
                own.follow(loaded).map(Tray::Slider)
            }
            (SwitchEntry::Number(_), _) => Slider::new(key, loaded).map(Tray::Slider),
        }
    }

    pub(super) fn slider(&self) -> Option<&Slider> {
        match &self.tray {
            Some(Tray::Slider(slider)) => Some(slider),
            Some(Tray::Choices(_)) | None => None,
        }
    }
}
