//! Shared by all features: the open text and its run, the play head, the history, and the commands that a feature returns.
//!
//! Must not depend on a feature.

pub mod carried;
pub mod command;
pub mod cover;
pub mod design_controls;
pub mod design_text;
pub mod earlier_design;
pub mod examples;
pub mod header;
pub mod highlight;
pub mod history;
pub mod kept;
pub mod keys;
pub mod lanes;
pub mod line_difference;
pub mod long_run;
pub mod play_head;
pub mod presets;
pub mod revision;
pub mod scenario;
pub mod search_protocol;
pub mod session;
pub mod slices;
pub mod values;
