//! Switches of a design, and moved steps.

mod meaning;
mod moves;
mod round_trip;
mod service_calls;

use crate::support::{faults, read};
use crashpoint::catalog::scenarios;
use crashpoint::change::edits::switches::{Switch, find, switches};
use crashpoint::engine::simulation;
use crashpoint::judge::verdict;
use crashpoint::model::program::Fingerprint;

fn preset(id: &str) -> &'static str {
    scenarios::find(id).expect("a preset").text
}

fn switch(text: &str, key: &str) -> Switch {
    let all = switches(text, &read(text));
    find(&all, key)
        .unwrap_or_else(|| panic!("no switch {key} in\n{text}"))
        .clone()
}

/// Sets switches in turn: `"ack first, inbox off"`.
fn set(text: &str, settings: &str) -> String {
    settings.split(", ").fold(text.to_owned(), |text, setting| {
        let (key, choice) = setting.split_once(' ').expect("a key and a choice");
        let changed = switch(&text, key).apply(&text, &read(&text), choice);
        changed.unwrap_or_else(|| panic!("no choice {setting} in\n{text}"))
    })
}

fn design(text: &str) -> Fingerprint {
    Fingerprint::of(&read(text))
}

/// The verdict of a text with its own faults.
fn outcome(text: &str) -> &'static str {
    let scenario = read(text);
    let faults = faults(&scenario);
    let (world, ended) = simulation::end_of(&scenario.program, &faults, 10_000);
    verdict::assess(&scenario, &faults, &world, ended).verdict.name()
}
