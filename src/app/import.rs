//! New scenarios from what people have: a sequence diagram, a PostgreSQL log, a `create table` script.
//!
//! The text of the scenario is the only source of the run. It carries a diagram with its answers (`core::carried`); of a log or a script
//! this feature remembers which answers led to which text. So undo takes an answer back, and an edit by hand is recognised.

#[cfg(target_arch = "wasm32")]
pub mod component;
mod receiving;
mod rereading;
mod rewriting;
mod source;
mod state;
pub mod table;
mod table_state;
mod update;
pub mod view;

pub use state::{ImportState, TAB, is_diagram};
pub use update::{ImportMessage, update};
