//! Components that several features draw.

mod buttons;
mod caption;
mod design_line;
mod difference;
mod event_list;
mod player;

pub use buttons::buttons;
pub use caption::caption;
pub use design_line::design_line;
pub use difference::difference;
pub use event_list::EventList;
pub use player::Player;
