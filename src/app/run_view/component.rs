//! Components that several features draw.

mod buttons;
mod controls;
mod event_list;

pub use buttons::buttons;
pub use controls::{Controls, zoom};
pub use event_list::EventList;
