//! The switches and numbers of a design behind *Design*, that of a story beside its title, and the tray of the open one: what each choice or value leads to.
//!
//! The row is found once for each design, not for each place of a fault. Outcomes are computed in slices, only for the open tray, and
//! never during a drag.

mod choices;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod featured;
mod row;
mod slider;
mod state;
mod stops;
mod update;
pub mod view;

pub use state::SwitchesState;
pub use stops::Stops;
pub use update::{BorderSide, SwitchesMessage, update};
