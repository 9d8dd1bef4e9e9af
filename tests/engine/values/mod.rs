//! Uuids, chance, JSON and pasted migrations in whole scenarios. The expected results are model-labelled; the values of single
//! statements are compared with PostgreSQL in `external/conformance/database/cases`.

mod chance;
mod decimals;
mod declared_types;
mod json;
mod left_out;
mod migrations;
mod scripts;
mod skipped_lines;
mod uuids;

use crate::support;
use crate::texts::{fixture, swept};
use crashpoint::model::program::Relation;

fn example(name: &str) -> String {
    fixture(&format!("../values/{name}"))
}

fn verdict(text: &str) -> &'static str {
    let simulation = crashpoint::load(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    simulation.run().verdict().name()
}

/// The lines with a doubt of this kind, in a design that must hold.
fn doubted_lines(text: &str, kind: &str) -> Vec<u32> {
    let sweep = swept(text);
    assert!(sweep.verdict().is_healthy(), "{sweep}\n{text}");
    sweep
        .doubts()
        .iter()
        .filter(|doubt| doubt.kind == kind)
        .map(|doubt| doubt.line)
        .collect()
}

/// The values that a text passes to `call log (line = …)`.
fn logged(text: &str) -> Vec<String> {
    let trace = support::run_text(&format!("{text}\noutside log (line text)\n"));
    let calls = trace.last.facts(Relation::Outside(0)).iter();
    calls.map(|call| call.row.values()[0].to_string()).collect()
}

#[test]
fn sound_designs_are_healthy() {
    for name in [
        "json-merge",
        "json-time",
        "migrations",
        "sampled-cleanup",
        "uuid-two-databases",
    ] {
        let sweep = swept(&example(name));
        assert!(
            sweep.verdict().is_healthy() && sweep.doubts().is_empty(),
            "{name}: {sweep}"
        );
    }
}
