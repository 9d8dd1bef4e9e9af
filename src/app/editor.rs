//! The editor, in the tab *Program*: the text of the scenario, to be read and edited. Its components send commands only.

#[cfg(target_arch = "wasm32")]
pub mod component;
pub mod field;
pub mod indenting;
pub mod keys;
pub mod typing;
pub mod undo;
pub mod view;

pub use view::TAB;
