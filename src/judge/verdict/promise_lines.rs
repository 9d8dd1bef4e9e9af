//! The result of a run promise by promise, with what each promise allows.

use super::counts::counts;
use super::label::shown_condition;
use super::{Assessment, Finding, FindingDetails, PromiseCount};
use crate::base::texts::{self, Language};
use crate::engine::simulation::World;
use crate::model::program::{EffectCount, FindingKind, Promise, PromiseKind, Scenario};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PromiseLine {
    /// Line of the promise.
    pub line: u32,
    /// "1 user → 2 mails (allowed)".
    pub text: String,
    /// The same without the cause; empty if the promise pairs nothing.
    pub effects: String,
    /// The same without what the promise allows.
    pub bare_effects: String,
    pub is_broken: bool,
    /// The run has a repeat or a loss that the promise allows.
    pub uses_allowance: bool,
}

/// Returns the kind of finding that a promise of `at least one` or `at most one` accepts.
pub(crate) fn allowed_by(promise: &Promise) -> Option<FindingKind> {
    match promise.kind {
        PromiseKind::Each {
            count: EffectCount::AtLeastOne,
            ..
        } => Some(FindingKind::Duplicate),
        PromiseKind::Each {
            count: EffectCount::AtMostOne,
            ..
        } => Some(FindingKind::Lost),
        _ => None,
    }
}

/// Returns the number of effects that are missing although their promises hold: `at most one` and `unless` allow that.
pub(crate) fn missing_effects(scenario: &Scenario, world: &World) -> usize {
    let missing = |(count, promise): (PromiseCount, &Promise)| match count {
        PromiseCount::Each { causes, effects, .. } | PromiseCount::Ends { causes, effects, .. }
            if allowed_by(promise) == Some(FindingKind::Lost) || !promise.unless.is_empty() =>
        {
            causes.saturating_sub(effects)
        }
        _ => 0,
    };
    counts(scenario, world).zip(&scenario.promises).map(missing).sum()
}

impl Assessment {
    pub(crate) fn promise_lines(&self, scenario: &Scenario, language: Language) -> Vec<PromiseLine> {
        let line = |(index, (promise, count)): (usize, (&Promise, &PromiseCount))| {
            let (is_broken, uses_allowance) = (self.breaks(index), self.uses_allowance(index, &scenario.promises));
            let allowance = match allowed_by(promise) {
                None => "",
                Some(_) if is_broken => "",
                Some(_) if uses_allowance => texts::count_allowed(language),
                Some(FindingKind::Duplicate) => texts::count_repeat_allowed(language),
                Some(_) => texts::count_loss_allowed(language),
            };
            let marked = |text: String| format!("{text} {allowance}").trim_end().to_owned();
            let effects = count.effects_in_words(&scenario.program, language).join(" → ");
            let bare_effects = effects + &self.excused(index, scenario, language);
            let condition = shown_condition(promise).unwrap_or_default();
            PromiseLine {
                line: promise.line,
                text: match *count {
                    PromiseCount::Value if is_broken => texts::count_value_wrong(language, &condition),
                    PromiseCount::Value => texts::count_value_right(language, &condition),
                    _ => marked(self.plain_count_text(index, scenario, language)),
                },
                effects: match bare_effects.is_empty() {
                    true => String::new(),
                    false => marked(bare_effects.clone()),
                },
                bare_effects,
                is_broken,
                uses_allowance,
            }
        };
        scenario
            .promises
            .iter()
            .zip(&self.counts)
            .enumerate()
            .map(line)
            .collect()
    }

    /// " (none for the 1 cancelled)", for a promise that holds although refused items have no effect. Else empty.
    pub(super) fn excused(&self, promise: usize, scenario: &Scenario, language: Language) -> String {
        let excuse = scenario
            .promises
            .get(promise)
            .and_then(|written| written.excusing_status(&scenario.program));
        match (excuse, self.counts.get(promise)) {
            (Some((_, status)), Some(&PromiseCount::Each { causes, effects, .. }))
                if causes > effects && self.findings.is_empty() =>
            {
                format!(" {}", texts::count_excused(language, &(causes - effects), status))
            }
            _ => String::new(),
        }
    }

    /// True for a promise whose count a result leaves out, since another one tells it better.
    pub(crate) fn is_counted_by_another(&self, promise: usize, scenario: &Scenario) -> bool {
        self.has_better_twin(promise) || self.awaits_decision(promise, scenario)
    }

    /// True if effects are missing while an item is stuck that may yet be refused. The promise then neither holds nor is broken.
    fn awaits_decision(&self, promise: usize, scenario: &Scenario) -> bool {
        let (program, promises) = (&scenario.program, &scenario.promises);
        let is_short = matches!(self.counts[promise], PromiseCount::Each { causes, effects, .. } if effects < causes);
        let mut broken = self.findings.iter().map(|finding| &promises[finding.promise]);
        is_short
            && !self.breaks(promise)
            && promises[promise].excusing_status(program).is_some()
            && broken.any(|broken| broken.final_statuses(program).is_some())
    }

    /// True for a row that is missing in a comparison, if another promise has lost it.
    pub(crate) fn repeats_loss(&self, finding: &Finding) -> bool {
        matches!(finding.details, FindingDetails::Disagreement { effect: None, .. })
            && self.has_better_twin(finding.promise)
    }

    /// True for one of two promises that pair the same rows, the one by their number and the other by their values. A result counts
    /// them once: with the broken promise, or else with the first kind.
    fn has_better_twin(&self, promise: usize) -> bool {
        let pairing = |index: usize| match self.counts[index] {
            PromiseCount::Each {
                effects, cause, effect, ..
            } => Some(((effects, cause, effect), false)),
            PromiseCount::Ends {
                effects, cause, effect, ..
            } => Some(((effects, cause, effect), true)),
            _ => None,
        };
        let Some((rows, compares)) = pairing(promise) else {
            return false;
        };
        let mut twins = (0..self.counts.len()).filter(|other| pairing(*other) == Some((rows, !compares)));
        twins.any(|twin| (!self.breaks(twin), !compares) < (!self.breaks(promise), compares))
    }

    fn breaks(&self, promise: usize) -> bool {
        self.findings.iter().any(|finding| finding.promise == promise)
    }

    /// True if a promise holds only because it allows a repeat or a loss.
    pub(crate) fn uses_allowance(&self, promise: usize, promises: &[Promise]) -> bool {
        let allowed = promises.get(promise).and_then(allowed_by);
        match (allowed, self.counts.get(promise)) {
            (Some(kind), Some(&PromiseCount::Each { causes, effects, .. })) => {
                kind.shows_in(causes, effects) && !self.breaks(promise)
            }
            _ => false,
        }
    }

    /// Returns the promise of the worst finding or, without one, the first that pairs causes and effects.
    pub(crate) fn main_promise(&self) -> Option<usize> {
        let pairs = |count: &PromiseCount| matches!(count, PromiseCount::Each { .. });
        let worst = self.findings.first().map(|worst| worst.promise);
        worst.or_else(|| self.counts.iter().position(pairs))
    }
}
