//! Handles the events of the text area.

use crate::app::core::command::Command;
use crate::app::editor::field::{FieldState, KeyEffect};
use crate::app::editor::typing::{self, TextChange};
use crate::app::editor::view::EditorView;
use crate::app::ui::browser;
use crate::language;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The elements and the state that the handlers share. Each render makes a new one.
pub struct Field {
    /// The element that scrolls.
    pub panel: NodeRef,
    pub area: NodeRef,
    pub editor: Rc<EditorView>,
    /// Number of folded lines at the start.
    pub folded: u32,
    /// Not a Yew state: a key must be handled before the browser does. Must not be borrowed while the text is replaced or redrawn.
    pub state: Rc<RefCell<FieldState>>,
    pub redraw: UseForceUpdateHandle,
    pub explained: UseStateSetter<Option<String>>,
    pub unfolded: UseStateSetter<bool>,
    pub ask: Callback<Command>,
}

impl Field {
    pub fn callback<E: 'static>(self: &Rc<Self>, handle: fn(&Field, E)) -> Callback<E> {
        let field = self.clone();
        Callback::from(move |event| handle(&field, event))
    }

    /// Explains the word at the caret, and shows its line.
    pub fn follow_caret(&self) {
        let Some((text, selection)) = browser::field_text(&self.area) else {
            return;
        };
        let line = text[..selection.start].matches('\n').count() + 1;
        if line <= self.folded as usize {
            self.unfolded.set(true);
        }
        // The list of errors may have taken the room of this line.
        if selection.is_empty() {
            browser::reveal_line(&self.panel, u32::try_from(line).unwrap_or(1));
        }
        self.explained.set(language::explain(&text, selection.start));
    }

    /// Writes the suggestion with this index.
    pub fn choose(&self, index: usize) {
        let chosen = self.state.borrow_mut().choose(index);
        if let Some(change) = chosen {
            self.apply(&change);
        }
        self.redraw.force_update();
    }

    /// Selects the text of the error with this index.
    pub fn show_error(&self, index: usize) {
        if let Some(error) = self.editor.diagnostics.get(index) {
            browser::select_text(&self.area, &error.range(&self.editor.text));
            browser::reveal_line(&self.panel, error.line);
        }
    }

    pub fn on_input(&self, event: InputEvent) {
        let Some((text, selection)) = browser::field_text(&self.area) else {
            return;
        };
        let is_pasted_to_end = browser::is_pasted(&event) && selection.end >= text.trim_end().len();
        let (aligned, is_redrawn) = {
            let mut state = self.state.borrow_mut();
            let was_open = state.list.is_some();
            let is_typed = browser::inserts(&event) && !browser::is_pasted(&event);
            let aligned = state.input(&self.editor.text, &text, selection.end, is_typed);
            (aligned, was_open || state.list.is_some())
        };
        let text = match aligned {
            Some(change) => {
                let mut text = text;
                text.replace_range(change.range, &change.text);
                browser::set_field(&self.area, &text, &change.selection);
                text
            }
            None => text,
        };
        if is_redrawn {
            self.redraw.force_update();
        }
        let text = match browser::is_pasted(&event) {
            true => typing::pasted(text),
            false => text,
        };
        self.state.borrow_mut().cleaned(&text);
        self.ask.emit(match browser::is_keystroke(&event) {
            true => Command::Type(text.into()),
            false if is_pasted_to_end => Command::Paste(text.into()),
            false => Command::EditText(text.into()),
        });
    }

    pub fn on_key_down(&self, event: KeyboardEvent) {
        // Enter ends the composition of a word, in Japanese for instance.
        if event.is_composing() {
            return;
        }
        let key = browser::key_name(&event);
        let Some((text, selection)) = browser::field_text(&self.area) else {
            return;
        };
        let caret = selection.end;
        let (effect, is_redrawn) = {
            let mut state = self.state.borrow_mut();
            let before = state.list.clone();
            let effect = state.press(&key, &text, selection);
            (effect, before != state.list)
        };
        if effect != KeyEffect::Default {
            event.prevent_default();
        }
        match effect {
            KeyEffect::Default | KeyEffect::Nothing => {}
            KeyEffect::Change(change) => self.apply(&change),
            KeyEffect::PageUndo { is_back } => {
                self.ask.emit(Command::EditDone);
                self.ask.emit(if is_back { Command::Undo } else { Command::Redo });
            }
            KeyEffect::NextError => self.show_error(self.editor.error_after(caret)),
        }
        if is_redrawn {
            self.redraw.force_update();
        }
    }

    pub fn on_key_up(&self, _: KeyboardEvent) {
        self.follow_caret();
    }

    pub fn on_click(&self, _: MouseEvent) {
        if let Some((text, selection)) = browser::field_text(&self.area) {
            self.state.borrow_mut().clicked(&text, &selection);
        }
        self.close_suggestions();
        self.follow_caret();
    }

    /// Puts a caret that has not been moved yet into the first line that is shown.
    pub fn on_focus(&self, _: FocusEvent) {
        if browser::field_text(&self.area).is_some_and(|(_, selection)| selection == (0..0)) {
            browser::put_caret(self.folded + 1);
        }
    }

    pub fn on_blur(&self, _: FocusEvent) {
        self.close_suggestions();
        self.ask.emit(Command::EditDone);
    }

    fn close_suggestions(&self) {
        self.state.borrow_mut().close();
        self.redraw.force_update();
    }

    fn apply(&self, change: &TextChange) {
        browser::replace_text(&self.area, &change.range, &change.text);
        browser::select_text(&self.area, &change.selection);
    }
}
