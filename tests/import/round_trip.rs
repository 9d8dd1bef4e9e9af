//! The diagram of a design is read back as the same design.

use crate::support::sample;
use crate::support::whole_sweep;
use crashpoint::engine::simulation::EVENTS_MAX;
use crashpoint::export::mermaid;
use crashpoint::import::{ImportAnswers, diagrams, import};
use crashpoint::judge::verdict::Verdict;
use crashpoint::language;
use crashpoint::model::program::Scenario;
use std::rc::Rc;

fn verdicts(scenario: Scenario) -> Vec<Option<Verdict>> {
    let sweep = whole_sweep(&Rc::new(scenario), &[], EVENTS_MAX);
    sweep.points.iter().map(|swept| swept.verdict).collect()
}

#[test]
#[ignore = "slow: make test-all"]
fn a_design_comes_back_with_the_same_verdict_at_every_crash_point() {
    let mut different = Vec::new();
    let mut details = String::new();
    for preset in sample::slow_presets() {
        let scenario = language::parse(preset.text).expect("a preset");
        let diagram = mermaid::design(preset.text, &scenario);
        let found = diagrams(&diagram);
        let import = import(&found[0].read(), &ImportAnswers::new());
        let back = language::parse(&import.text).expect("a scenario");
        if verdicts(scenario) != verdicts(back) {
            different.push(preset.id);
            details.push_str(&format!("--- {}\n{diagram}\n{}\n", preset.id, import.text));
        }
    }
    assert!(different.is_empty(), "{different:?}\n{details}");
}

#[test]
fn a_run_has_few_arrows_and_shows_its_crashes() {
    for preset in sample::presets() {
        let scenario = language::parse(preset.text).expect("a preset");
        let diagram = mermaid::run(&scenario, crashpoint::base::texts::Language::En);
        let arrows = diagram
            .lines()
            .filter(|line| line.contains("->>") || line.contains("--x"))
            .count();
        assert!(arrows <= 25, "{}: {arrows} arrows\n{diagram}", preset.id);
        let crashes = scenario
            .faults
            .iter()
            .filter(|line| matches!(line.fault, crashpoint::model::program::Fault::Crash(..)))
            .count();
        assert!(
            diagram.matches('⚡').count() >= crashes.min(1),
            "{}\n{diagram}",
            preset.id
        );
    }
}
