//! The presets of a test that goes over many: a sample, or more of them.
//!
//! | setting | most tests | tests that are slow for each preset |
//! |---|---|---|
//! | none: `make test` | the sample | the sample |
//! | `CRASHPOINT_ALL=1`: `make test-all`, CI | all | the sample |
//! | `CRASHPOINT_EXHAUSTIVE=1` | all | all |
//!
//! Golden files and the rules for a preset's own file do not use it: a new preset must meet them at once.
#![allow(dead_code, reason = "each test program uses its own part")]

use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::catalog::scenarios::{self, Preset};

/// Distance between two presets of the sample, apart from the stories.
const DISTANCE: usize = 16;

fn is_set(variable: &str) -> bool {
    std::env::var_os(variable).is_some_and(|value| !value.is_empty() && value != "0")
}

fn is_exhaustive() -> bool {
    is_set("CRASHPOINT_EXHAUSTIVE")
}

pub fn is_whole() -> bool {
    is_set("CRASHPOINT_ALL") || is_exhaustive()
}

/// Returns 1, or the distance of the sample. A test divides its number of cases by it.
pub fn distance() -> usize {
    if is_whole() { 1 } else { DISTANCE }
}

/// Returns the sample, which always has the stories of the three tours.
pub fn presets() -> Vec<&'static Preset> {
    with_distance(distance())
}

/// As [`distance`], for a test that is slow for each preset. On all of them, such tests would exceed the time of CI.
pub fn slow_distance() -> usize {
    if is_exhaustive() { 1 } else { DISTANCE }
}

/// The cases of a test that searches for offers or tries every fault in each: a third, or with `CRASHPOINT_EXHAUSTIVE=1` all.
pub fn third<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(if is_exhaustive() { 1 } else { 3 })
}

/// As [`presets`], for a test that is slow for each preset.
pub fn slow_presets() -> Vec<&'static Preset> {
    with_distance(slow_distance())
}

fn with_distance(distance: usize) -> Vec<&'static Preset> {
    let is_story = |id: &str| PATTERNS.iter().any(|pattern| pattern.stories.contains(&id));
    let numbered = scenarios::all().iter().enumerate();
    let chosen = numbered.filter(|(index, preset)| index % distance == 0 || is_story(preset.id));
    chosen.map(|(_, preset)| preset).collect()
}
