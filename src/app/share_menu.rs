//! The menu *Share*: link, comment, picture and snippet of what is open.

mod change;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod drawings;
mod state;
mod update;
pub mod view;

use crate::app::core::session::Overlay;
pub use state::{CommentContent, Pane, ShareMenuState};
pub use update::{ShareMenuMessage, update};

pub const DIALOG: Overlay = Overlay::Dialog("share");
