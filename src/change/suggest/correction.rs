//! Promises that the undisturbed run already breaks, with the likely correction: turned round, or another key.

use super::Relation;
use super::flow::Flow;
use super::key::PairingKey;
use super::observed::Observed;
use super::written::expr_text;
use crate::base::limits::UNDISTURBED_EVENTS;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::engine::simulation::end_of;
use crate::engine::simulation::trace::Ended;
use crate::judge::verdict::{Verdict, assess, judge};
use crate::language::parse;
use crate::model::program::{EFFECT, FindingKind, PromiseKind, Scenario};

/// Keys that are tried at most.
const KEYS_MAX: usize = 8;

/// A promise that is broken without any fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokenPromise {
    /// Index into the scenario's promises.
    pub promise: usize,
    /// Line of the promise, from 1.
    pub line: u32,
    /// A promise that the undisturbed run keeps, as one line to replace this one with. `None`: the program is at fault, not the promise.
    pub correction: Option<String>,
    /// The correction turns the promise round.
    pub is_swapped: bool,
}

impl BrokenPromise {
    /// `line` is that of the promise as the reader counts it.
    pub fn sentence(&self, line: u32, language: Language) -> String {
        match self.is_swapped {
            true => texts::promise_sides_swapped(language, &line),
            false => texts::broken_without_fault(language, &line),
        }
    }

    /// Returns the text with the corrected promise.
    pub fn corrected(&self, text: &str) -> Option<String> {
        let correction = self.correction.as_ref()?;
        Some(replaced(text, self.line, correction))
    }
}

/// Returns the promises of a text that its run breaks without any fault.
pub fn broken_without_fault(text: &str) -> Vec<BrokenPromise> {
    let Ok(scenario) = parse(text) else { return Vec::new() };
    let (world, ended) = end_of(&scenario.program, &[], UNDISTURBED_EVENTS);
    // An item that is still under way when `until` ends the run breaks no promise.
    if ended == Ended::Bound || assess(&scenario, &[], &world, ended).verdict == Verdict::Unknown {
        return Vec::new();
    }
    let mut broken: Vec<(usize, FindingKind)> = Vec::new();
    for finding in judge(&scenario, &world) {
        if !broken.iter().any(|(promise, _)| *promise == finding.promise) {
            broken.push((finding.promise, finding.kind));
        }
    }
    broken.sort_shared();
    let flow = Flow::of(&scenario, &world);
    let is_kept = |promise: usize, line: &str| {
        let changed = parse(&replaced(text, scenario.promises[promise].line, line));
        changed.is_ok_and(|changed| {
            let findings = judge(&changed, &world);
            changed.promises.len() == scenario.promises.len() && findings.iter().all(|found| found.promise != promise)
        })
    };
    let broken = broken.into_iter().map(|(promise, kind)| {
        let candidates = candidates(text, &scenario, &flow, promise, kind);
        let kept = candidates.into_iter().find(|(line, _)| is_kept(promise, line));
        BrokenPromise {
            promise,
            line: scenario.promises[promise].line,
            is_swapped: kept.as_ref().is_some_and(|(_, is_swapped)| *is_swapped),
            correction: kept.map(|(line, _)| line),
        }
    });
    broken.collect()
}

/// Returns promises that may have been meant, as lines, and whether each has the sides swapped.
fn candidates(text: &str, scenario: &Scenario, flow: &Flow, promise: usize, kind: FindingKind) -> Vec<(String, bool)> {
    let promise = &scenario.promises[promise];
    let PromiseKind::Each { effect, cause, .. } = &promise.kind else {
        return Vec::new();
    };
    let head = head(text, promise.line);
    let parts = || {
        let (count, rest) = head.split_once("one ")?;
        let (effects, rest) = rest.split_once(" for each ")?;
        let (causes, matching) = rest.split_once(" matching ")?;
        Some((format!("{count}one"), effects.trim(), causes.trim(), matching.trim()))
    };
    let Some((count, effects, causes, matching)) = parts() else {
        return Vec::new();
    };
    let keys = |effect: Relation, cause: Relation| -> Vec<String> {
        let observed = flow.observed(effect).zip(flow.observed(cause));
        let between = |(effects, causes): (&Observed, &Observed)| PairingKey::between(effects, causes);
        let keys = observed.map(between).unwrap_or_default().into_iter();
        // Each effect has one cause. Equal values in unrelated columns are more likely swapped arguments than the key.
        let keys = keys
            .filter(|(quality, _)| quality.unique == 100 && quality.has_fitting_names)
            .take(KEYS_MAX);
        keys.filter_map(|(_, key)| expr_text(&key.condition(EFFECT))).collect()
    };
    let mut lines = Vec::new();
    // The same code brings about both, in the other order. Elsewhere an early effect is an error of the program.
    if kind == FindingKind::Phantom && flow.blocks.are_together(effect.relation, cause.relation) {
        let swapped = matching
            .replace("effect.", "\0")
            .replace("cause.", "effect.")
            .replace('\0', "cause.");
        let turned = std::iter::once(swapped).chain(keys(cause.relation, effect.relation));
        lines.extend(turned.map(|key| (format!("{count} {causes} for each {effects} matching {key}"), true)));
    }
    let others = keys(effect.relation, cause.relation)
        .into_iter()
        .filter(|key| key != matching);
    lines.extend(others.map(|key| (format!("{count} {effects} for each {causes} matching {key}"), false)));
    lines
}

/// Returns a promise without its `waiting in` lines and sentences, as one line.
fn head(text: &str, line: u32) -> String {
    let lines = text.lines().skip((line as usize).saturating_sub(1));
    let mut words: Vec<&str> = Vec::new();
    for (index, line) in lines.enumerate() {
        let is_deeper = line.starts_with(char::is_whitespace) || line.is_empty();
        // A line that continues the promise, not one of its own lines.
        let continues = ["for each", "matching", "and ", "or ", "where"];
        let is_head = index == 0 || is_deeper && continues.iter().any(|word| line.trim_start().starts_with(word));
        if !is_head {
            break;
        }
        let code = line.split(" --").next().unwrap_or(line);
        words.extend(code.split_whitespace());
    }
    words.join(" ")
}

/// Returns the text with another promise in place of one, without that one's `waiting in` lines and sentences.
fn replaced(text: &str, line: u32, promise: &str) -> String {
    let first = (line as usize).saturating_sub(1);
    let mut kept: Vec<&str> = text.lines().take(first).collect();
    kept.push(promise);
    let later = text.lines().skip(first + 1);
    kept.extend(later.skip_while(|line| line.starts_with(char::is_whitespace) || line.is_empty()));
    kept.join("\n") + "\n"
}
