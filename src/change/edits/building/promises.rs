//! Reads and rewrites the promises of a text. A promise is known by its head: its words up to the end of `matching`.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::head_of;
use crate::change::edits::table::without_sentences;
use crate::language::outline::{Block, Splice, Word, Words};
use crate::model::program::Promise;

pub(super) fn head<'d>(promise: &'d Block<'d>) -> Vec<Word<'d>> {
    let (effect, rest) = head_of(promise);
    [effect, rest].concat()
}

/// Each promise with its lines.
pub(super) fn promises<'d>(editable: &'d Editable<'d>) -> impl Iterator<Item = (&'d Block<'d>, &'d Promise)> {
    editable.declared("promise").zip(&editable.scenario.promises)
}

/// Gives a promise another head. The places where its causes can wait stay.
pub(super) fn with_head(editable: &Editable<'_>, promise: &Block<'_>, new: String) -> Vec<Splice> {
    let mut splices = without_sentences(editable, promise);
    splices.push((head(promise).span(), new));
    splices
}
