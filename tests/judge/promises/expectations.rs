//! An `expect` line judges the faults that it was written for.

use super::assessed;
use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::judge::verdict::{unmet_expectation, unmet_expectation_in_sweep};

fn unmet(text: &str) -> Option<String> {
    let (scenario, assessment) = assessed(text);
    unmet_expectation(&scenario, &assessment, Language::En)
}

/// The dual write, which loses its event, with another fault line.
fn dual_write(fault: &str) -> String {
    let lines = scenarios::find("O1").expect("a preset").text.lines();
    let lines = lines.map(|line| if line.starts_with("crash ") { fault } else { line });
    lines.map(|line| format!("{line}\n")).collect()
}

#[test]
fn the_expectation_of_a_preset_does_not_judge_other_faults() {
    for fault in ["", "crash after Shop.publish-events.1"] {
        let text = dual_write(fault);
        assert!(assessed(&text).1.verdict.is_healthy());
        assert_eq!(unmet(&text), None);
    }
}

#[test]
fn an_expectation_of_ones_own_is_judged_whatever_the_faults() {
    assert!(unmet(&dual_write("").replace("scenario O1", "scenario mine")).is_some());
    assert!(unmet(&dual_write("").replace("expect lost", "expect duplicate")).is_some());
}

#[test]
fn without_a_crash_line_any_crash_of_a_sweep_can_meet_the_expectation() {
    let lost = assessed(scenarios::find("O1").expect("a preset").text).1.findings;
    let is_met = |fault: &str, expected: &str, swept| {
        let text = dual_write(fault)
            .replace("scenario O1", "scenario mine")
            .replace("expect lost", expected);
        let (scenario, assessment) = assessed(&text);
        unmet_expectation_in_sweep(&scenario, &assessment, swept, Language::En).is_none()
    };
    assert!(is_met("", "expect lost", &lost));
    assert!(!is_met("", "expect lost", &[]));
    assert!(!is_met("", "expect duplicate", &lost));
    assert!(!is_met("crash after Shop.publish-events.1", "expect lost", &lost));
}
