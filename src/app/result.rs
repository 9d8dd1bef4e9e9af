//! The verdict on the run, its findings and their explanations.

mod advice;
mod changes;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod design;
mod doubt_run;
mod null_test;
mod renaming;
mod update;
pub mod view;

pub use advice::AdviceAction;
pub use changes::{ChangeView, ChangesView, DIALOG};
pub use update::{ResultMessage, ResultState, update};

use crate::app::core::session::Tab;

/// The explanation of the selected finding.
pub const TAB: Tab = Tab("why");
