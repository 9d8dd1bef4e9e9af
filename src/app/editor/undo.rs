//! Undo within the text field, a word at a time. Browsers take back single letters, because the page changes between them.

use super::typing::TextChange;
use std::ops::Range;

const STEPS_MAX: usize = 200;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct FieldVersion {
    text: String,
    selection: Range<usize>,
}

/// The kind of a keystroke. Keystrokes of one kind in a row form one undo step, and so do a word and the spaces after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Burst {
    Word,
    Spaces,
    Deletion,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FieldHistory {
    earlier: Vec<FieldVersion>,
    current: FieldVersion,
    later: Vec<FieldVersion>,
    burst: Option<Burst>,
}

impl FieldHistory {
    /// Notes the field before a key. If something else has changed the text, the page's own undo knows the way back.
    pub fn before_key(&mut self, text: &str, selection: &Range<usize>) {
        if self.current.text != text {
            *self = FieldHistory::default();
            text.clone_into(&mut self.current.text);
        }
        if self.current.selection != *selection {
            (self.current.selection, self.burst) = (selection.clone(), None);
        }
    }

    /// A paste with the mouse comes without a key.
    pub fn begin(&mut self, text: &str) {
        if *self == FieldHistory::default() {
            text.clone_into(&mut self.current.text);
        }
    }

    /// Notes the field after an input. False if it is as undo or redo has left it.
    pub fn after_input(&mut self, text: &str, caret: usize) -> bool {
        if self.current.text == text {
            return false;
        }
        let change = difference(&self.current.text, text);
        let mut typed = change.text.chars();
        let burst = match (typed.next(), typed.next()) {
            (None, _) if self.current.selection.is_empty() => Some(Burst::Deletion),
            (Some(' '), None) => Some(Burst::Spaces),
            (Some(letter), None) if letter != '\n' => Some(Burst::Word),
            _ => None,
        };
        let goes_on =
            burst.is_some() && burst == self.burst || (self.burst, burst) == (Some(Burst::Word), Some(Burst::Spaces));
        let (text, selection) = (text.to_owned(), caret..caret);
        let before = std::mem::replace(&mut self.current, FieldVersion { text, selection });
        self.earlier.extend((!goes_on).then_some(before));
        self.earlier.drain(..self.earlier.len().saturating_sub(STEPS_MAX));
        self.later.clear();
        self.burst = burst;
        true
    }

    /// Notes a correction that belongs to the last input.
    pub fn amend(&mut self, change: &TextChange) {
        self.current.text.replace_range(change.range.clone(), &change.text);
        self.current.selection = change.selection.clone();
    }

    /// Notes another form of the last input.
    pub fn replace(&mut self, text: &str) {
        if self.current.text != text {
            (self.current.text, self.current.selection) = (text.to_owned(), text.len()..text.len());
        }
    }

    /// The change that leads one step back or forward.
    pub fn step(&mut self, is_back: bool) -> Option<TextChange> {
        let (from, to) = match is_back {
            true => (&mut self.earlier, &mut self.later),
            false => (&mut self.later, &mut self.earlier),
        };
        let wanted = from.pop()?;
        let change = TextChange {
            selection: wanted.selection.clone(),
            ..difference(&self.current.text, &wanted.text)
        };
        to.push(std::mem::replace(&mut self.current, wanted));
        self.burst = None;
        Some(change)
    }
}

fn difference(old: &str, new: &str) -> TextChange {
    fn shared(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
        one.zip(other)
            .take_while(|(one, other)| one == other)
            .map(|(same, _)| same.len_utf8())
            .sum()
    }
    let start = shared(old.chars(), new.chars());
    let end = shared(old[start..].chars().rev(), new[start..].chars().rev());
    TextChange {
        range: start..old.len() - end,
        text: new[start..new.len() - end].to_owned(),
        selection: start..start,
    }
}
