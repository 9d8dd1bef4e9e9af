//! Undo and redo.

use crate::app::core::kept::DocumentId;
use crate::app::core::play_head::PlayHead;
use crate::app::core::revision::Revision;
use std::rc::Rc;

pub const STEPS_MAX: usize = crate::base::limits::UNDO_STEPS;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryEntry {
    pub text: Rc<str>,
    pub document: DocumentId,
    pub head: PlayHead,
    pub opened: Option<Rc<str>>,
    pub revision: Option<Rc<Revision>>,
}

/// A new change clears what was undone.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct History {
    undo: Vec<HistoryEntry>,
    redo: Vec<HistoryEntry>,
    /// The line in which the last change was typed: further typing there is part of the same step.
    typed_line: Option<usize>,
}

impl History {
    pub fn push(&mut self, before: HistoryEntry) {
        self.typed_line = None;
        self.redo.clear();
        if self.undo.len() == STEPS_MAX {
            self.undo.remove(0);
        }
        self.undo.push(before);
    }

    /// Remembers what was open before the first of several typed changes in a line.
    pub fn push_typed(&mut self, before: HistoryEntry, text: &str) {
        let line = before
            .text
            .lines()
            .zip(text.lines())
            .take_while(|(old, new)| old == new)
            .count();
        if self.typed_line != Some(line) {
            self.push(before);
        }
        self.redo.clear();
        self.typed_line = Some(line);
    }

    /// The earlier texts of a document, the newest first.
    pub fn earlier_texts(&self, document: DocumentId) -> impl Iterator<Item = &Rc<str>> {
        let entries = self.undo.iter().rev();
        entries
            .take_while(move |entry| entry.document == document)
            .map(|entry| &entry.text)
    }

    /// True from a typed change until the editor is left.
    pub fn is_typing(&self) -> bool {
        self.typed_line.is_some()
    }

    /// The next typed change is a step of its own.
    pub fn end_typing(&mut self) {
        self.typed_line = None;
    }

    /// Returns the entry to go back to. [`History::redo`] returns to `now`.
    pub fn undo(&mut self, now: HistoryEntry) -> Option<HistoryEntry> {
        self.typed_line = None;
        let past = self.undo.pop()?;
        self.redo.push(now);
        Some(past)
    }

    pub fn redo(&mut self, now: HistoryEntry) -> Option<HistoryEntry> {
        self.typed_line = None;
        let future = self.redo.pop()?;
        self.undo.push(now);
        Some(future)
    }

    /// Forgets the last changes, as far as they were made in this document.
    pub fn forget(&mut self, document: DocumentId) {
        while self.undo.pop_if(|entry| entry.document == document).is_some() {}
        self.redo.clear();
    }

    pub fn can_undo(&self) -> bool {
        !self.undo.is_empty()
    }

    pub fn can_redo(&self) -> bool {
        !self.redo.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn past(text: &str) -> HistoryEntry {
        HistoryEntry {
            text: text.into(),
            document: 0,
            head: PlayHead::End,
            opened: None,
            revision: None,
        }
    }

    #[test]
    fn redo_reverses_undo() {
        let mut history = History::default();
        history.push(past("a"));
        history.push(past("b"));
        assert_eq!(history.undo(past("c")), Some(past("b")));
        assert_eq!(history.undo(past("b")), Some(past("a")));
        assert_eq!(history.undo(past("a")), None);
        assert_eq!(history.redo(past("a")), Some(past("b")));
        assert_eq!(history.redo(past("b")), Some(past("c")));
        assert_eq!(history.redo(past("c")), None);
    }

    #[test]
    fn a_new_change_clears_redo() {
        let mut history = History::default();
        history.push(past("a"));
        history.undo(past("b"));
        history.push(past("a"));
        assert!(!history.can_redo());
    }

    #[test]
    fn typing_is_one_step_until_the_editor_is_left() {
        let mut history = History::default();
        history.push_typed(past("a"), "ab");
        history.push_typed(past("ab"), "abc");
        history.end_typing();
        history.push_typed(past("abc"), "abcd");
        assert_eq!(history.undo(past("abcd")), Some(past("abc")));
        assert_eq!(history.undo(past("abc")), Some(past("a")));
        assert!(!history.can_undo());
    }

    #[test]
    fn typing_in_another_line_is_another_undo_step() {
        let mut history = History::default();
        history.push_typed(past("a\nx"), "ab\nx");
        history.push_typed(past("ab\nx"), "ab\nxy");
        history.push_typed(past("ab\nxy"), "ab\nxyz");
        assert_eq!(history.undo(past("ab\nxyz")), Some(past("ab\nx")));
        assert_eq!(history.undo(past("ab\nx")), Some(past("a\nx")));
    }

    #[test]
    fn the_oldest_steps_are_forgotten() {
        let mut history = History::default();
        for step in 0..=STEPS_MAX {
            history.push(past(&step.to_string()));
        }
        let mut back = 0;
        let mut last = None;
        while let Some(past) = history.undo(past("now")) {
            back += 1;
            last = Some(past);
        }
        assert_eq!(back, STEPS_MAX);
        assert_eq!(last, Some(past("1")));
    }
}
