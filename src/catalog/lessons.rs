//! The files of the built-in lessons, from `src/catalog/lessons/`. `lessons` reads and grades them.

/// File names without extension, and their texts.
pub(crate) static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));
