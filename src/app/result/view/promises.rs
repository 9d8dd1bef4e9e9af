//! The counts of the promises: all of them for *Why*, and for the card a line below the chain or a line of effects in its place.

use crate::app::run_view::ViewContext;
use crate::base::sorting::SharedSort;
use crate::base::texts::Language;
use crate::export::picture::original_text;
use crate::judge::verdict::{Assessment, Finding, PromiseCount};
use crate::model::program::{FindingKind, PromiseScope, Scenario};

/// From this many promises on, the card has a line of effects.
const EFFECTS_MIN: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PromiseView {
    pub line: u32,
    /// "1 user → 2 mails (allowed)".
    pub text: String,
    pub is_broken: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PromiseLine {
    /// "2 mails (allowed)".
    pub text: String,
    pub is_broken: bool,
    /// It is broken, and tells only what else is missing after the loss that the first line tells.
    pub follows_from_loss: bool,
}

/// Empty for a single promise: the chain says it.
pub(super) fn promises(context: &ViewContext<'_>) -> Vec<PromiseView> {
    let lines = context
        .run
        .assessment
        .promise_lines(&context.loaded.scenario, context.language);
    let all = lines.iter().filter(|_| lines.len() > 1);
    all.map(|line| PromiseView {
        line: line.line,
        text: line.text.clone(),
        is_broken: line.is_broken,
    })
    .collect()
}

/// A preset keeps its chain as long as that and one line below it tell all pairs of causes and effects.
pub(super) fn has_effects_line(scenario: &Scenario) -> bool {
    let promises = scenario.promises.iter();
    let pairs = promises.filter(|promise| matches!(promise.scope(), PromiseScope::Pairs { .. }));
    let is_own = || original_text(scenario).is_none();
    pairs.count() >= EFFECTS_MIN || scenario.promises.len() >= EFFECTS_MIN && is_own()
}

/// The effects of each promise: first the broken ones, then those with a repeat or a loss that they allow. Empty if the card has a chain.
pub(super) fn effects(assessment: &Assessment, scenario: &Scenario, language: Language) -> Vec<PromiseLine> {
    if !has_effects_line(scenario) {
        return Vec::new();
    }
    let mut lines = Vec::from_iter(assessment.promise_lines(scenario, language).into_iter().enumerate());
    lines.retain(|(index, _)| !assessment.is_counted_by_another(*index, scenario));
    let is_main = |index: usize| Some(index) == assessment.main_promise();
    lines.sort_shared_by_key(|(index, line)| {
        (
            !(line.is_broken && is_main(*index)),
            !line.is_broken,
            !line.uses_allowance,
        )
    });

    let is_missing = |finding: &Finding| {
        matches!(finding.kind, FindingKind::Lost | FindingKind::Stuck) || assessment.repeats_loss(finding)
    };
    let has_only_losses = assessment.findings.iter().all(is_missing);
    let mut effects = Vec::new();
    for (index, line) in lines {
        let has_one_cause = matches!(assessment.counts[index], PromiseCount::Each { causes: 1, .. });
        let is_usual = !line.is_broken && !line.uses_allowance;
        let text = match line.effects.is_empty() {
            false if is_usual => line.bare_effects,
            false if has_one_cause => line.effects,
            // "9 parcels" tells no harm without "10 orders".
            _ => line.text,
        };
        effects.push(PromiseLine {
            text,
            is_broken: line.is_broken,
            follows_from_loss: line.is_broken && has_only_losses && !effects.is_empty(),
        });
    }
    effects
}

/// A line for each promise that pairs causes and effects, beside that of the chain.
pub(super) fn promise_lines(context: &ViewContext<'_>) -> Vec<PromiseLine> {
    let (assessment, scenario) = (&context.run.assessment, &context.loaded.scenario);
    let lines = assessment
        .promise_lines(scenario, context.language)
        .into_iter()
        .enumerate();
    let mut pairs = Vec::from_iter(lines.filter(|(_, line)| !line.effects.is_empty()));
    if pairs.len() < 2 || has_effects_line(scenario) {
        return Vec::new();
    }
    pairs.retain(|(index, _)| Some(*index) != assessment.main_promise());
    pairs.sort_shared_by_key(|(_, line)| (!line.is_broken, !line.uses_allowance));
    let shown = pairs.into_iter().map(|(_, line)| PromiseLine {
        text: line.effects,
        is_broken: line.is_broken,
        follows_from_loss: false,
    });
    shown.collect()
}
