//! Tables of the documents that repeat a list of the code.

use super::commands::{options_by_command, options_in};
use super::{Document, code_spans};
use crashpoint::Verdict;
use crashpoint::base::limits;
use crashpoint::base::texts::{self, Language};
use crashpoint::catalog::scenarios;
use crashpoint::change::edits::switches::SwitchKind;
use crashpoint::model::program::{FaultKind, FindingKind, product};
use std::collections::{BTreeMap, BTreeSet};

#[test]
fn commands_and_their_options() {
    let document = Document::read("docs/command-line.md");
    let stated = document.rows("command").into_iter().map(|row| {
        let name = row[0].split(['`', ' ']).nth(1).expect("a command");
        (name.to_owned(), options_in(row[2]).map(String::from).collect())
    });
    assert_eq!(BTreeMap::from_iter(stated), options_by_command());
}

#[test]
fn switches() {
    let document = Document::read("docs/change-a-design.md");
    let rows = document.rows("switch");
    let stated: Vec<&str> = rows.iter().map(|row| row[0].trim_matches('`')).collect();
    assert_eq!(stated, SwitchKind::ALL.map(SwitchKind::name));
}

#[test]
fn repairs() {
    let document = Document::read("docs/change-a-design.md");
    let rows = document.rows("name");
    let stated = rows.iter().flat_map(|row| row[0].split(", "));
    let names = crate::support::edit_names()
        .into_iter()
        .map(|name| texts::repair_rule(Language::En, name));
    assert_eq!(BTreeSet::from_iter(stated), BTreeSet::from_iter(names));
}

#[test]
fn fault_lines() {
    let document = Document::read("docs/write-a-scenario.md");
    let scenario = document.code_blocks()[0].text;
    let rows = document.rows("fault line");
    let lines: Vec<&str> = rows.iter().map(|row| row[0].trim_matches('`')).collect();
    for line in &lines {
        let simulation = crashpoint::load(&format!("{scenario}{line}\n")).unwrap_or_else(|error| panic!("{error}"));
        // The scenario has one message, which nothing can overtake.
        let is_hit = simulation.run().verdict() != Verdict::NotHit;
        assert_eq!(is_hit, !line.starts_with("reorder"), "{line}");
    }
    let kinds = FaultKind::ALL.into_iter().chain(FaultKind::BY_NAME);
    for words in kinds.map(|kind| kind.name().replace('-', " ")) {
        assert!(lines.iter().any(|line| line.starts_with(&words)), "{words}");
    }
}

#[test]
fn findings_and_their_presets() {
    let document = Document::read("docs/concepts.md");
    let rows = document.rows("finding");
    let stated: Vec<&str> = rows.iter().map(|row| row[0]).collect();
    assert_eq!(stated, FindingKind::ALL.map(FindingKind::name), "the worst comes first");
    for row in rows {
        for id in code_spans(row[2]) {
            let preset = crashpoint::load(scenarios::find(id).expect(id).text).expect(id);
            let verdict = preset.run().verdict();
            assert_eq!(verdict.name().replace('-', " "), row[0].replace('-', " "), "{id}");
        }
    }
}

#[test]
fn broker_products_and_whether_they_are_compared() {
    let document = Document::read("docs/brokers.md");
    let rows = document.rows("`like`");
    let stated = rows.iter().flat_map(|row| {
        let is_compared = row[2].contains("compared with the real server");
        code_spans(row[0]).map(move |name| (name, is_compared))
    });
    let products = product::all().iter().map(|one| (one.name, one.details().compared));
    assert_eq!(BTreeMap::from_iter(stated), BTreeMap::from_iter(products));
}

/// Reads `256 KiB` or `4,096`.
fn number(shown: &str) -> u64 {
    let (digits, unit) = shown.split_once(' ').unwrap_or((shown, ""));
    let (_, shift) = [("", 0), ("KiB", 10), ("MiB", 20)]
        .into_iter()
        .find(|(name, _)| *name == unit)
        .expect("a unit");
    digits.replace(',', "").parse::<u64>().expect("a number") << shift
}

#[test]
fn limits() {
    let document = Document::read("docs/limits.md");
    let rows = document.rows("what");
    let all = BTreeMap::from_iter(limits::ALL.iter().copied());
    for row in rows {
        let name = row[2].trim_matches('`');
        assert_eq!(Some(&number(row[1])), all.get(name), "{name}");
    }
}
