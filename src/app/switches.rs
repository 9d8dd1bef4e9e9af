//! Changes of the design without typing: the menu of each box, *Design*, and the switches of a lesson's task.
//!
//! A menu has the switches and numbers of its part, and can add, rename and remove. The *row* is the list of all switches and numbers. It
//! is found once for each design, not for each place of a fault. The *tray* of the open one shows what each choice or value leads to.
//! Outcomes and additions are computed in slices, only for what is open, and never during a drag.

mod choices;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod connection;
mod featured;
mod menu;
mod row;
mod slider;
mod state;
mod stops;
mod update;
pub mod view;

pub use connection::ConnectionMessage;
pub use menu::{MENU, MenuMessage};
pub use state::SwitchesState;
pub use stops::Stops;
pub use update::{BorderSide, SwitchesMessage, update};
