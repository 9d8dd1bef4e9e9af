//! New scenarios from what people have: a sequence diagram, a PostgreSQL log, a `create table` script.
//!
//! The text of the scenario is the only source of the run. This feature knows which answers led to which text, so undo takes an answer
//! back and an edit by hand is recognised.

#[cfg(target_arch = "wasm32")]
pub mod component;
mod rereading;
mod source;
mod state;
mod update;
pub mod view;

pub use state::{State, TAB};
pub use update::{Message, update};
