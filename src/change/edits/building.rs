//! Builds a system by clicks: adds, renames and removes its parts, as edits of the text.
//!
//! The program stays the only model, so each result is a text that a person could have typed. An addition is naive on purpose: it brings no
//! outbox, inbox or key, and only joins one that a repair has written. It promises one effect for each *item*, the cause that the promises of the text already count.
//!
//! Words and facts only propose an edit. The compiler and a run without faults decide whether it is made.

mod additions;
mod answers;
mod callbacks;
mod consumers;
mod draft;
mod fault_free;
mod flow;
mod insertion;
mod item;
mod jobs;
mod named;
mod names;
mod places;
mod promises;
mod proposals;
mod refunds;
mod refusal;
mod refusing;
mod removal;
mod renaming;
mod spelling;
mod statuses;
mod steps;
mod topics;
mod uses;

pub(crate) use additions::Additions;
pub(crate) use draft::{AdditionKind, Draft, Proposal};
pub(crate) use named::Named;
pub(crate) use removal::{Obstacle, without, without_input};
pub(crate) use renaming::{NameProblem, renamed, renamed_status, statuses_of};
pub(crate) use spelling::without_spaces;

use super::reading::editable::Editable;
use crate::model::program::Scenario;
use crate::model::program::part::Part;

/// Returns each part with the first and the last line of its declaration, in the order of [`Part::all`].
pub(crate) fn declared_lines(text: &str, scenario: &Scenario) -> Vec<(Part, u32, u32)> {
    let editable = Editable::new(text, scenario);
    let lines = |part| {
        editable
            .declaration(part)
            .map(|block| (part, block.line, block.last_line))
    };
    Part::all(&scenario.program).into_iter().filter_map(lines).collect()
}
