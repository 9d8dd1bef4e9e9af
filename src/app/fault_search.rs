//! The search for the smallest set of faults that breaks a promise, and the map of all pairs of faults.

#[cfg(target_arch = "wasm32")]
pub mod component;
pub mod keys;
mod pairs;
mod state;
mod update;
pub mod view;
pub mod worker;

pub use state::{FaultSearchState, TAB};
pub use update::{FaultSearchMessage, update};
