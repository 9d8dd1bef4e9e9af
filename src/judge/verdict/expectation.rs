//! Compares runs with the `expect` line of their text. The verdict does not depend on it.

use super::{Assessment, Finding, Verdict};
use crate::base::texts::{self, Language};
use crate::catalog::scenarios;
use crate::language::parse;
use crate::model::program::{ExpectedFinding, FaultKind, Scenario};

/// Compares a run with the text's `expect` line: "Expected lost, came out healthy." `None` if it is met, if there is no such line, or if
/// the line is that of a preset and the faults are not.
pub fn unmet_expectation(scenario: &Scenario, assessment: &Assessment, language: Language) -> Option<String> {
    unmet_expectation_in_sweep(scenario, assessment, &[], language)
}

/// Like [`unmet_expectation`], for a design that was tried at every crash point, with the findings `swept`. In a text without a crash
/// of its own, an expected finding may come from any of these.
pub fn unmet_expectation_in_sweep(
    scenario: &Scenario,
    assessment: &Assessment,
    swept: &[Finding],
    language: Language,
) -> Option<String> {
    let has_crash = scenario.faults.iter().any(|line| line.fault.kind() == FaultKind::Crash);
    let swept = if has_crash { &[] } else { swept };
    if !scenario.has_expectation || is_met(&scenario.expected, assessment, swept) || has_other_faults(scenario) {
        return None;
    }
    let wanted = scenario.expected.iter().map(|expected| match &expected.subject {
        Some(subject) => format!("{} {subject}", expected.kind.name()),
        None => expected.kind.name().to_owned(),
    });
    let found = assessment
        .findings
        .iter()
        .map(|finding| format!("{} {}", finding.kind.name(), finding.subject.key));
    Some(texts::expectation_unmet(
        language,
        &listed(found, assessment.verdict),
        &listed(wanted, Verdict::Healthy),
    ))
}

fn is_met(expected: &[ExpectedFinding], assessment: &Assessment, swept: &[Finding]) -> bool {
    let is_found = |expected: &ExpectedFinding| {
        let mut same = assessment
            .findings
            .iter()
            .chain(swept)
            .filter(|finding| finding.kind == expected.kind);
        same.any(|finding| {
            expected
                .subject
                .as_ref()
                .is_none_or(|subject| finding.is_about(subject))
        })
    };
    let is_expected = |finding: &Finding| expected.iter().any(|expected| expected.kind == finding.kind);
    match expected.is_empty() {
        true => assessment.verdict.is_healthy(),
        false => expected.iter().all(is_found) && assessment.findings.iter().all(is_expected),
    }
}

/// Returns true for a preset whose faults were moved, added or removed, as by a link. Its `expect` line is about its own faults.
fn has_other_faults(scenario: &Scenario) -> bool {
    let preset = scenarios::find(&scenario.id).and_then(|preset| parse(preset.text).ok());
    preset.is_some_and(|preset| {
        let (of_preset, given) = (preset.faults.iter(), scenario.faults.iter());
        let is_same = preset.title == scenario.title || preset.program == scenario.program;
        is_same
            && preset.expected == scenario.expected
            && !of_preset.map(|line| &line.fault).eq(given.map(|line| &line.fault))
    })
}

/// Joins the different items; without any, names the verdict.
fn listed(items: impl Iterator<Item = String>, otherwise: Verdict) -> String {
    let mut different: Vec<String> = Vec::new();
    for item in items {
        if !different.contains(&item) {
            different.push(item);
        }
    }
    match different.is_empty() {
        true => otherwise.name().replace('-', " "),
        false => different.join(", "),
    }
}
