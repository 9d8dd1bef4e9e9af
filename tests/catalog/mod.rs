//! The presets and the questions that come with the program.

mod golden;
mod questions;
mod scenarios;
