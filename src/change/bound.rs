//! Finds the values of a number with which a design holds: "at least 41 s: the bank takes 40 s".
//!
//! [`numbers`] lists the timeouts, retentions, attempts and intervals of a text. [`BoundSearch`] tries values of one of them, each with
//! the faults of the text, at every crash point and with the timers shifted (a `DesignCheck`; see `bound/trial.rs`), and gives a [`Bound`].
//! `bound/sentences.rs` puts it into the words of `locales/en/bound.ftl`.
//!
//! Every run comes from a complete text, so that the user can open it. A reason is stated only if changing it moved the border.

mod kind;
mod number;
mod outage;
mod outcome;
mod places;
mod reason;
mod result;
mod samples;
mod scale;
mod search;
mod sentences;
mod trial;
mod values;
mod witness;

pub use kind::NumberKind;
pub(crate) use number::all_numbers;
pub use number::{Number, numbers};
pub use outcome::{Outcome, ValueRange};
pub use result::{Border, Bound, BoundRow, BoundState};
pub use scale::Scale;
pub use search::BoundSearch;
pub use witness::Witness;
