//! The verdict on the run, its findings and their explanations.

mod advice;
mod alternatives;
mod card;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod design;
mod repairs;
mod update;
pub mod view;

pub use advice::Offer;
pub use alternatives::{AlternativeView, AlternativesView};
pub use update::{Message, State, update};
pub use view::TAB;
