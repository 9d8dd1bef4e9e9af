//! The data panel: state of databases, queues, outside parties and processes at the play head, and the products of the brokers.

#[cfg(target_arch = "wasm32")]
pub mod component;
mod update;
pub mod view;

pub use update::{DataMessage, update};
pub use view::TAB;
