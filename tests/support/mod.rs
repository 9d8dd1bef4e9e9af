//! Shared by several test files: parsed presets, their faults, golden files.
#![allow(dead_code, reason = "each test file uses its own part")]

mod golden;
pub mod random;
pub mod sample;
mod sweeps;

pub use golden::golden;
pub use sweeps::{sweep, whole_sweep};

use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::{EVENTS_MAX, Trace, run};
use crashpoint::judge::verdict;
use crashpoint::language;
use crashpoint::model::program::{Fault, Scenario};

/// The presets of the sample, parsed.
pub fn presets() -> Vec<(&'static str, Scenario)> {
    sample::presets().into_iter().map(parsed).collect()
}

/// For golden files, which are always whole.
pub fn all_presets() -> Vec<(&'static str, Scenario)> {
    scenarios::all().iter().map(parsed).collect()
}

fn parsed(preset: &scenarios::Preset) -> (&'static str, Scenario) {
    let scenario = language::parse(preset.text).unwrap_or_else(|found| panic!("{}: {found:?}", preset.id));
    (preset.id, scenario)
}

pub fn faults(scenario: &Scenario) -> Vec<Fault> {
    scenario.faults.iter().map(|line| line.fault.clone()).collect()
}

/// Faults kept in a sweep: all except crashes and pauses.
pub fn faults_of_a_sweep(scenario: &Scenario) -> Vec<Fault> {
    faults(scenario)
        .into_iter()
        .filter(|fault| !matches!(fault, Fault::Crash(..) | Fault::Pause(..)))
        .collect()
}

/// Parses a scenario text.
pub fn read(text: &str) -> Scenario {
    language::parse(text).unwrap_or_else(|found| panic!("{found:?}\n{text}"))
}

/// Runs a scenario text with its own faults.
pub fn run_text(text: &str) -> Trace {
    let scenario = read(text);
    run(&scenario.program, &faults(&scenario), EVENTS_MAX)
}

/// Kinds of the findings, worst first, and the trace.
pub fn traced(text: &str) -> (Vec<&'static str>, Trace) {
    let (scenario, trace) = (read(text), run_text(text));
    let findings = verdict::judge(&scenario, &trace.last);
    (findings.iter().map(|finding| finding.kind.name()).collect(), trace)
}

pub fn kinds(text: &str) -> Vec<&'static str> {
    traced(text).0
}

/// The names of all edits that an offer can have.
pub fn edit_names() -> Vec<&'static str> {
    Vec::from_iter(crashpoint::change::edits::EDITS.iter().map(|edit| edit.name))
}
