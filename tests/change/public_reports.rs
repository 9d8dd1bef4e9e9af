//! The golden file of the public reports: verdict, offers and cause of each, in one line.
//!
//! `make test-all` compares a sample. `make test-reports` compares all, and with `UPDATE_GOLDEN=1` writes the file.

use crate::{ROOT, support};
use crashpoint::change::edits::OfferSearch;
use std::path::{Path, PathBuf};

const GOLDEN: &str = "public-reports.txt";
/// Distance between two reports of the sample.
const DISTANCE: usize = 25;

fn folder() -> PathBuf {
    Path::new(ROOT).join("tests/fixtures/public-reports")
}

/// The names of all reports, sorted.
fn names() -> Vec<String> {
    let mut names = Vec::new();
    for entry in std::fs::read_dir(folder()).expect("the folder of the reports") {
        let file = entry.expect("an entry").file_name();
        names.extend(file.to_string_lossy().strip_suffix(".crash").map(str::to_owned));
    }
    names.sort();
    names
}

fn recorded() -> String {
    std::fs::read_to_string(Path::new(ROOT).join("tests/golden").join(GOLDEN)).expect("the golden file")
}

fn offers(text: &str) -> String {
    let mut search = OfferSearch::new(text, &support::read(text));
    while !search.advance(u64::MAX) {}

    let mut names = Vec::new();
    for offer in search.offers() {
        names.push(format!("{} {}", offer.kind.name(), offer.edits.join("+")));
    }
    if names.is_empty() {
        "-".to_owned()
    } else {
        names.join(", ")
    }
}

/// Verdict and cause are those of the run as written or, if that breaks no promise, of the worst single crash.
fn line(name: &str) -> String {
    let text = std::fs::read_to_string(folder().join(format!("{name}.crash"))).expect("a report");
    let simulation = crashpoint::load(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
    let mut run = simulation.run();
    if run.verdict().kind().is_none() {
        run = simulation.sweep().worst_run().unwrap_or(run);
    }
    format!("{name} | {} | {} | {}", run.verdict().name(), offers(&text), run.why())
}

#[test]
fn each_report_has_a_line() {
    let recorded = recorded();
    let listed: Vec<&str> = recorded.lines().filter_map(|line| line.split(" | ").next()).collect();
    assert_eq!(listed, names());
}

#[test]
#[ignore = "slow: make test-all"]
fn verdict_offers_and_cause_are_as_recorded() {
    if std::env::var_os("ALL_REPORTS").is_some() {
        let lines = names().into_iter().map(|name| line(&name) + "\n");
        let text: String = lines.inspect(|line| print!("{line}")).collect();
        return support::golden(GOLDEN, &text);
    }

    for (name, expected) in names().iter().zip(recorded().lines()).step_by(DISTANCE) {
        assert_eq!(
            line(name),
            expected,
            "`UPDATE_GOLDEN=1 make test-reports` records a change"
        );
    }
}

#[test]
fn each_report_begins_with_its_source() {
    for (name, text) in crate::texts::all_in("public-reports") {
        assert!(text.starts_with("-- Retold from https://"), "{name}");
    }
}
