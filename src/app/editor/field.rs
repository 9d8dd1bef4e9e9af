//! Keys and completion of the program's text field. The field itself stays the browser's.

use super::indenting;
use super::keys::{EDITOR, EditorKey};
use super::typing::{self, TextChange};
use super::undo::FieldHistory;
use crate::app::core::keys;
use crate::language::{self, Completions, Suggestion};
use std::ops::Range;

/// Longest list of suggestions.
const SUGGESTIONS_MAX: usize = 60;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FieldState {
    pub list: Option<SuggestionList>,
    /// Escape was the last key: Tab now leaves the field.
    is_leaving: bool,
    /// The user has turned to the list. Until then Enter begins a line, so that no suggestion replaces a name of one's own.
    is_choosing: bool,
    history: FieldHistory,
}

/// An open list of suggestions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuggestionList {
    /// The typed part.
    pub typed: Range<usize>,
    /// At least one.
    pub suggestions: Vec<Suggestion>,
    pub chosen: usize,
}

/// Effect of a pressed key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyEffect {
    /// The browser's default action.
    Default,
    Nothing,
    Change(TextChange),
    NextError,
    /// The field has no step left, so the page takes back or repeats one of its own.
    PageUndo {
        is_back: bool,
    },
}

impl SuggestionList {
    /// The suggestions that are left after one more letter, without compiling the text again. None if that may miss some.
    fn narrowed(mut self, text: &str, caret: usize) -> Option<Completions> {
        if caret != self.typed.end + 1 || self.suggestions.len() == SUGGESTIONS_MAX {
            return None;
        }
        let typed = text.get(self.typed.start..caret)?.to_lowercase();
        self.suggestions
            .retain(|offer| offer.text.to_lowercase().starts_with(&typed));
        Some(Completions {
            start: self.typed.start,
            suggestions: self.suggestions,
        })
    }
}

impl FieldState {
    /// Handles a key, given as "Ctrl+Space".
    pub fn press(&mut self, key: &str, text: &str, selection: Range<usize>) -> KeyEffect {
        if ["Shift", "Control", "Alt", "Meta"]
            .iter()
            .any(|held| key.ends_with(held))
        {
            return KeyEffect::Default;
        }
        self.history.before_key(text, &selection);
        let was_leaving = std::mem::take(&mut self.is_leaving);
        if let Some(list) = &mut self.list {
            let count = list.suggestions.len();
            self.is_choosing |= key.starts_with("Arrow");
            match key {
                "ArrowDown" => list.chosen = (list.chosen + 1) % count,
                "ArrowUp" => list.chosen = (list.chosen + count - 1) % count,
                "Enter" | "Tab" if self.is_choosing || key == "Tab" => {
                    let chosen = list.chosen;
                    return self.choose(chosen).map_or(KeyEffect::Default, KeyEffect::Change);
                }
                "Escape" => self.list = None,
                _ if key.trim_start_matches("Shift+").chars().count() == 1 || key == "Backspace" => {
                    return KeyEffect::Default;
                }
                _ => {
                    self.list = None;
                    return self.press(key, text, selection);
                }
            }
            return KeyEffect::Nothing;
        }
        let Some(key) = keys::meaning(EDITOR, key) else {
            return KeyEffect::Default;
        };
        let change = match key {
            EditorKey::NewLine => indenting::new_line(text, selection),
            EditorKey::Erase => {
                return indenting::outdented(text, selection).map_or(KeyEffect::Default, KeyEffect::Change);
            }
            EditorKey::Undo | EditorKey::Redo => {
                let is_back = key == EditorKey::Undo;
                return self
                    .history
                    .step(is_back)
                    .map_or(KeyEffect::PageUndo { is_back }, KeyEffect::Change);
            }
            EditorKey::Indent | EditorKey::Outdent if was_leaving => return KeyEffect::Default,
            EditorKey::Indent => typing::indent(text, selection, true),
            EditorKey::Outdent => typing::indent(text, selection, false),
            EditorKey::Leave => {
                self.is_leaving = true;
                return KeyEffect::Default;
            }
            EditorKey::MoveUp | EditorKey::MoveDown => {
                let moved = typing::move_lines(text, selection, key == EditorKey::MoveUp);
                return moved.map_or(KeyEffect::Nothing, KeyEffect::Change);
            }
            EditorKey::Duplicate => typing::duplicate_lines(text, selection),
            EditorKey::Comment => typing::toggle_comment(text, selection),
            EditorKey::Complete => {
                self.open(language::completions(text, selection.end), selection.end);
                self.is_choosing = true;
                return KeyEffect::Nothing;
            }
            EditorKey::Find => return KeyEffect::Default,
            EditorKey::NextError => return KeyEffect::NextError,
        };
        KeyEffect::Change(change)
    }

    /// Notes an input into the field, which had the text `before`. Returns a correction of its line's indentation.
    pub fn input(&mut self, before: &str, text: &str, caret: usize, is_insertion: bool) -> Option<TextChange> {
        self.history.begin(before);
        if !self.history.after_input(text, caret) {
            return None;
        }
        let aligned = indenting::aligned(text, caret).filter(|_| is_insertion && text.len() <= before.len() + 4);
        match &aligned {
            Some(change) => {
                self.history.amend(change);
                self.list = None;
            }
            None => self.typed(text, caret, is_insertion),
        }
        aligned
    }

    /// Opens, narrows or closes the list after an input. Deleting opens no list.
    pub fn typed(&mut self, text: &str, caret: usize, is_insertion: bool) {
        self.is_choosing &= self.list.is_some();
        let last = text[..caret].chars().next_back().unwrap_or(' ');
        if !(last.is_alphanumeric() || "_-.:".contains(last)) || !is_insertion && self.list.is_none() {
            self.list = None;
            return;
        }
        let narrowed = self
            .list
            .take()
            .filter(|_| last.is_alphanumeric())
            .and_then(|list| list.narrowed(text, caret));
        let found = narrowed.unwrap_or_else(|| language::completions(text, caret));
        let typed = &text[found.start..caret];
        // A complete word needs no list: Enter begins the next line.
        let is_complete = found.suggestions.iter().any(|offer| *offer.text == *typed);
        match is_complete || typed.is_empty() && !".:".contains(last) {
            true => self.list = None,
            false => self.open(found, caret),
        }
    }

    fn open(&mut self, found: Completions, caret: usize) {
        let mut suggestions = found.suggestions;
        suggestions.truncate(SUGGESTIONS_MAX);
        self.list = (!suggestions.is_empty()).then_some(SuggestionList {
            typed: found.start..caret,
            suggestions,
            chosen: 0,
        });
    }

    /// Writes a suggestion in place of the typed part, and closes the list.
    pub fn choose(&mut self, index: usize) -> Option<TextChange> {
        let list = self.list.take()?;
        let text = list.suggestions.get(index)?.text.to_string();
        let end = list.typed.start + text.len();
        Some(TextChange {
            range: list.typed,
            text,
            selection: end..end,
        })
    }

    /// The caret moved or the field lost the focus.
    pub fn close(&mut self) {
        self.list = None;
        self.is_leaving = false;
    }

    /// Notes that a pasted text was cleaned.
    pub fn cleaned(&mut self, text: &str) {
        self.history.replace(text);
    }

    /// Notes the text and selection that a click has found.
    pub fn clicked(&mut self, text: &str, selection: &Range<usize>) {
        self.history.before_key(text, selection);
    }
}
