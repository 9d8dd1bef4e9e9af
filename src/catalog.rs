//! The built-in content, as data files that `build.rs` collects: presets, lessons, exercises and broker products.
//!
//! | module | job |
//! |---|---|
//! | `scenarios` | the presets |
//! | `lessons` | the files of the lessons; `lessons` reads them |
//! | `challenges` | the exercises: broken designs to repair |
//! | `questions` | what people ask, and the presets that answer it |
//! | `conformance` | the results of the comparison with real servers |
//!
//! The folder `products` has only data. `model::program::product` reads it, because language and engine need the rules.
//!
//! # To add content
//!
//! CONTRIBUTING.md has the steps for a preset.
//!
//! - **A question** with a plain page of its own is a block in `src/catalog/questions.txt`. Try each claim of its answer in a run.
//! - **A lesson** is a file in `src/catalog/lessons` (`docs/lessons.md`), with at most twelve questions, in both languages.
//! - **An exercise** is a file in `src/catalog/challenges`, and a step in `src/catalog/lessons/exercises.lesson`.

pub mod challenges;
pub mod conformance;
pub(crate) mod lessons;
pub(crate) mod questions;
pub mod scenarios;
