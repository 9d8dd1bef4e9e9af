//! Lessons, exercises and *Predict first*: a step opens its scenario on the real page, and covers what the reader is to find out.
//!
//! A step belongs to the document that it has opened, so it comes and goes with undo and redo. An exercise is also open while the
//! text's `scenario` line names it, as its released links require.

#[cfg(target_arch = "wasm32")]
pub mod component;
mod exam;
pub mod keys;
mod opening;
mod progress;
mod state;
mod update;
pub mod view;
mod visit;

pub use opening::{open, predict};
pub use progress::{Progress, ProgressMark};
pub use state::{DIALOG, LessonState};
pub use update::{LessonMessage, advance, update};
