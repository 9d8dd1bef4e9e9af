//! Widgets, and all calls of the browser's interfaces (`browser`).
//!
//! Must not depend on the rest of `app`. Only `browser` uses `web_sys`.
//!
//! Values and callbacks go down as properties, messages go up. A component whose properties did not change is not drawn again.
//! Everything on the timeline is SVG, because its positions are then attributes: a strict content policy forbids `style="…"`.
//!
//! Two rules avoid defects of Yew 0.23 (its issues 3262 and 4092): siblings of which some come and go all have a key or an element
//! of their own, and no component draws nothing at all.

pub mod band;
pub mod browser;
pub mod dialog;
pub mod icon;
pub mod list_item;
pub mod manual;
pub mod send;
pub mod splitter;
