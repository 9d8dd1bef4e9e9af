//! The presets of the slowest tests: all of them, or a sample if `CRASHPOINT_SAMPLE` is set, as it is by `make room`.

use crashpoint::catalog::scenarios::{self, Preset};

/// Returns the distance between two presets of the sample. A test divides its least number of cases by it.
pub fn distance() -> usize {
    match std::env::var_os("CRASHPOINT_SAMPLE") {
        Some(_) => 10,
        None => 1,
    }
}

pub fn presets() -> Vec<&'static Preset> {
    scenarios::all().iter().step_by(distance()).collect()
}
