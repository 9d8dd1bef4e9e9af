//! Golden files: traces, sweeps and explanations of all presets.
//!
//! `UPDATE_GOLDEN=1 cargo test --test main --test determinism -- golden:: committed_hash --include-ignored` writes them. Review the diff before committing it.

use crate::support;
use crate::support::whole_sweep;
use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::{EVENTS_MAX, run};
use crashpoint::export::json::{RunReport, SweepReport};
use crashpoint::judge::verdict;
use crashpoint::model::program::{Fault, Fingerprint, RESTART_DEFAULT, Scenario};
use std::fmt::Write;
use std::rc::Rc;

#[test]
fn traces() {
    for (id, scenario) in support::all_presets() {
        let trace = run(&scenario.program, &support::faults(&scenario), EVENTS_MAX);
        support::golden(&format!("traces/{id}.txt"), &trace.canonical());
    }
}

/// `O1 4 healthy, 1 lost`, then each crash point that breaks a promise. The picker shows the design numbers: `O1 O1 4 5`.
#[test]
fn sweeps() {
    let (mut text, mut numbers) = (String::new(), String::new());
    let mut designs: Vec<(&str, Fingerprint)> = Vec::new();
    for (id, scenario) in support::all_presets() {
        let scenario = Rc::new(scenario);
        let mut report = SweepReport::new(&scenario);
        let design = Fingerprint::of(&scenario);
        let first = designs.iter().find(|(_, known)| *known == design);
        let first = first.map_or(id, |(first, _)| *first);
        for swept in whole_sweep(&scenario, &support::faults(&scenario), EVENTS_MAX).points {
            report.add(&swept.point, swept.verdict.expect("a verdict"));
        }
        let counts: Vec<String> = report
            .counts
            .iter()
            .map(|(kind, count)| format!("{count} {kind}"))
            .collect();
        writeln!(text, "{id} {}", counts.join(", ")).expect("a String takes everything");
        let holding = report.points.iter().filter(|point| point.verdict == "healthy").count();
        writeln!(numbers, "{id} {first} {holding} {}", report.points.len()).expect("a String takes everything");
        designs.push((first, design));
        for point in report.points.iter().filter(|point| point.verdict != "healthy") {
            writeln!(text, "  {} {}", point.verdict, point.point).expect("a String takes everything");
        }
    }
    support::golden("sweeps.txt", &text);
    support::golden("../../src/catalog/scenarios/designs.txt", &numbers);
}

/// Explanations ("why") of each preset's worst finding: as written, and with a crash at each crash point.
#[test]
#[ignore = "slow: make test-all"]
fn explanations() {
    let presets = support::all_presets().into_iter();
    let text: String = presets.map(|(id, scenario)| explanations_of(id, &scenario)).collect();
    support::golden("explanations.txt", &text);
}

/// The quick part of that file.
#[test]
fn explanations_of_the_stories() {
    let golden = include_str!("../golden/explanations.txt");
    let is_story = |id: &str| PATTERNS.iter().any(|pattern| pattern.stories.contains(&id));
    for (id, scenario) in support::all_presets().into_iter().filter(|(id, _)| is_story(id)) {
        let below = golden.lines().skip_while(|line| *line != id).skip(1);
        let recorded = Vec::from_iter(below.take_while(|line| line.starts_with(' ')));
        let found = explanations_of(id, &scenario);
        assert_eq!(Vec::from_iter(found.lines().skip(1)), recorded, "{id}");
    }
}

fn explanations_of(id: &str, scenario: &Scenario) -> String {
    let mut text = String::new();
    let kept = support::faults_of_a_sweep(scenario);
    let mut runs = vec![(String::from("as written"), support::faults(scenario))];
    for crash_point in &run(&scenario.program, &kept, EVENTS_MAX).crash_points {
        let crash = Fault::Crash(crash_point.point.clone(), Some(RESTART_DEFAULT));
        runs.push((crash_point.point.to_string(), [kept.as_slice(), &[crash]].concat()));
    }
    // Each explanation once, with all its crash points.
    let mut explained: Vec<(String, Vec<String>)> = Vec::new();
    for (place, faults) in runs {
        let Some(explanation) = explanation(scenario, &faults) else {
            continue;
        };
        match explained.iter_mut().find(|(known, _)| *known == explanation) {
            Some((_, places)) => places.push(place),
            None => explained.push((explanation, vec![place])),
        }
    }
    writeln!(text, "{id}").expect("a String takes everything");
    for (explanation, places) in explained {
        writeln!(text, "  {explanation}\n    {}", places.join(", ")).expect("a String takes everything");
    }
    text
}

/// `lost order 1001: Shop …`; none if no promise is broken.
fn explanation(scenario: &Scenario, faults: &[Fault]) -> Option<String> {
    let trace = run(&scenario.program, faults, EVENTS_MAX);
    let mut assessment = verdict::assess(scenario, faults, &trace.last, trace.ended);
    // An explanation costs time, and only that of the worst finding is shown.
    assessment.findings.truncate(1);
    let report = RunReport::new(scenario, &trace, &assessment, Language::En);
    let worst = report.findings.first()?;
    let why = if worst.why.is_empty() {
        "(no explanation)"
    } else {
        &worst.why
    };
    Some(format!("{} {}: {why}", worst.kind, worst.subject))
}
