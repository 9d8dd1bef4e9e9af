//! The reader's own scenarios: new from a template, kept in the browser, opened from files and saved to them.

#[cfg(target_arch = "wasm32")]
pub mod component;
mod file;
mod look;
mod replacement;
mod state;
mod template;
mod update;
pub mod view;

pub use state::SavedState;
pub use update::{SavedMessage, update};
