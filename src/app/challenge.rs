//! Challenges: broken designs to repair, with the fewest changes.
//!
//! A challenge is open while the text's `scenario` line names it, so undo, links and Back come and go with it.

mod claim;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod count;
mod edits;
mod lines;
mod question;
mod state;
mod trial;
mod units;
mod update;
pub mod view;

pub use state::State;
pub use update::{Message, advance, update};
