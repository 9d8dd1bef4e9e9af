//! The number of a design, "4 of 5 crash points hold", is the same in the command line, in the matrix and on the timeline.

use crate::support::sample;
use crashpoint::app;
use crashpoint::app::comparison::crash_sweep::DesignSweep;
use crashpoint::app::core::command::{Command, Opening};
use crashpoint::app::core::scenario::{EVENTS_AT_ONCE, JudgedRun, LoadedScenario};
use crashpoint::app::core::session::{StartOptions, ThemeChoice};
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::FaultFilter;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Returns each crash point with its verdict, as `sweep --json` prints it.
fn swept_by_command_line(id: &str) -> Vec<(String, String)> {
    let output = crate::program::command().args(["sweep", id, "--json"]).output();
    let report: serde_json::Value =
        serde_json::from_slice(&output.expect("the program can be started").stdout).expect("one JSON object");
    let points = report["points"].as_array().expect("points").iter();
    let text = |value: &serde_json::Value| value.as_str().expect("a text").to_owned();
    points
        .map(|point| (text(&point["point"]), text(&point["verdict"])))
        .collect()
}

/// "Relay#1: 4 of 5 crash points hold" as numbers.
fn numbers(text: &str) -> [usize; 2] {
    let words: Vec<&str> = text.split(' ').collect();
    let of = words.iter().position(|word| *word == "of").expect("a fraction");
    [of - 1, of + 1].map(|at| words[at].parse().expect("a number"))
}

#[test]
#[ignore = "slow: make test-all"]
fn sweep_matrix_and_timeline_agree() {
    let (mut compared, mut counted) = (0, 0);
    for preset in sample::slow_presets() {
        let loaded = LoadedScenario::of(preset.text.into(), EVENTS_AT_ONCE).expect("a valid preset");
        let mut model = opened(preset.id);
        let summary = summary_of_timeline(&mut model);
        let sweep = sweep_of_matrix(&mut model, preset.text);
        let verdicts = swept_by_command_line(preset.id);
        assert_eq!(sweep.crashes.len() + sweep.more, verdicts.len(), "{}", preset.id);
        for (cell, (point, verdict)) in sweep.crashes.iter().zip(&verdicts) {
            assert_eq!(cell.point.to_string(), *point, "{}", preset.id);
            // The page tries long scenarios later.
            let Some(shown) = cell.verdict else { continue };
            assert_eq!(shown.name(), *verdict, "{} {point}", preset.id);
            compared += 1;
        }
        if summary.as_deref() == Some("This run fails without any fault.") {
            // Such a run shows its cause instead of a count.
            let without = JudgedRun::of(&loaded.scenario, &[], EVENTS_AT_ONCE, &loaded.undisturbed);
            assert!(!without.findings().is_empty(), "{}", preset.id);
        } else if let Some(summary) = summary.filter(|_| !verdicts.is_empty()) {
            let holding = verdicts.iter().filter(|(_, verdict)| verdict == "healthy").count();
            assert_eq!(numbers(&summary), [holding, verdicts.len()], "{}: {summary}", preset.id);
            counted += 1;
        }
    }
    assert!(compared > 1_000 / sample::slow_distance(), "{compared}");
    assert!(counted > 100 / sample::slow_distance(), "{counted}");
}

fn opened(id: &str) -> app::Model {
    let start = StartOptions {
        language: Language::En,
        theme: ThemeChoice::System,
        fragment: String::new(),
        first_drag_done: true,
        bests: BTreeMap::new(),
        invalid_edit: None,
        refused_edit: None,
        text_behind_address: None,
    };
    let (mut model, _) = app::open(&start);
    app::update(&mut model, Command::Open(Opening::Preset(id.into())));
    model
}

fn sweep_of_matrix(model: &mut app::Model, text: &str) -> Rc<DesignSweep> {
    model.comparison.choose(&[text], 0);
    app::update(model, Command::SelectTab(app::comparison::TAB));
    while model.comparison.is_pending(&model.session) {
        model.comparison.advance(&model.session);
    }
    let runs = model.comparison.runs().expect("a comparison");
    runs.list[runs.open].swept.clone().expect("a sweep")
}

/// The summary of the preview strips. `None` if it is not the number of the design, and says so, or if it is not complete.
fn summary_of_timeline(model: &mut app::Model) -> Option<String> {
    // An excerpt counts only the points of its item.
    app::update(model, Command::FollowItem(None));
    // The dots open with the kind of the preset's own fault.
    app::update(
        model,
        app::timeline::TimelineMessage::SetFaultFilter(FaultFilter::CRASH),
    );
    let timeline = app::view(model).timeline.clone();
    let summary = timeline.fault_filter.count.clone();
    let is_other = ["Together with", "lasts as long", "computed"];
    (!is_other.iter().any(|words| summary.contains(words))).then_some(summary)
}
