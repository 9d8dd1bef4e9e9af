//! The widths of a relation in each form in which it can be drawn.

use crate::export::text_width::bold;

/// Space between a key and its value.
pub const VALUE_GAP: i32 = 10;
/// Space before and after both.
pub const LINE_PADDING: i32 = 7;
/// Width of the ring of a lease with the space after it.
pub const RING: i32 = 18;

/// The width that is measured for an empty text.
const EMPTY: i32 = 1;

/// From the widest form to the narrowest. The layout takes the first that fits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Widths {
    /// Each row has its key and its value.
    pub whole: i32,
    /// Values that never change are left out.
    pub short: i32,
    /// Each value stands below its key.
    pub stacked: i32,
    /// No rows: only the name with the number of entries.
    pub folded: i32,
    /// The name and the notes. No form with rows is narrower.
    pub titles: i32,
    /// A row of a card. It has its key, or the words of a mark that a moved fault can bring, or both for a breach of this run.
    pub least_row: i32,
}

impl Widths {
    /// Makes room for a row: a key with its padding, and words that are never left out.
    pub fn fit_row(&mut self, key: i32, words: i32) {
        self.fit_in_one_line(key + beside_key(words));
        self.stacked = self.stacked.max(key).max(words + 2 * LINE_PADDING);
    }

    /// Makes room on a card for the words of a mark, beside a key of this width.
    pub fn fit_mark(&mut self, key: i32, words: i32) {
        self.least_row = self.least_row.max(2 * LINE_PADDING + key + VALUE_GAP / 2 + words);
    }

    /// Makes room for a name or a note.
    pub fn fit_title(&mut self, width: i32) {
        self.titles = self.titles.max(width);
        self.fit_row(width, 0);
    }

    /// Makes room for a text that the stacked form has in fewer words.
    pub fn fit_in_one_line(&mut self, width: i32) {
        self.whole = self.whole.max(width);
        self.short = self.short.max(width);
    }

    pub fn include(&mut self, other: Widths) {
        self.whole = self.whole.max(other.whole);
        self.short = self.short.max(other.short);
        self.stacked = self.stacked.max(other.stacked);
        self.folded = self.folded.max(other.folded);
        self.titles = self.titles.max(other.titles);
        self.least_row = self.least_row.max(other.least_row);
    }
}

/// Returns the width of a row; `value` is that of its value.
pub fn line_width(key: &str, value: i32) -> i32 {
    2 * LINE_PADDING + bold(key) + beside_key(value)
}

fn beside_key(value: i32) -> i32 {
    if value > EMPTY { VALUE_GAP + value } else { 0 }
}
