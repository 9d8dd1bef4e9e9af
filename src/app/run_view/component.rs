//! Components that several features draw.

mod buttons;
mod caption;
mod event_list;
mod player;

pub use buttons::buttons;
pub use caption::caption;
pub use event_list::EventList;
pub use player::Player;
