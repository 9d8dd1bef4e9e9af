//! Finds the repeats and losses that the weaker promises of a design accept, by a sweep for each as if it promised exactly one.

use super::answer::check;
use super::{Answer, ChangeNote};
use crate::base::texts::{self, Language};
use crate::engine::simulation::end_of;
use crate::judge::verdict::{self, Finding};
use crate::model::program::{EffectCount, FindingKind, Promise, PromiseKind, Scenario};
use crate::search::DesignCheck;
use std::rc::Rc;

/// Promises that get a sweep. The lines of the run still name the others.
const SWEEPS_MAX: usize = 8;

pub(super) struct AllowedSearch {
    /// The last is tried first.
    checks: Vec<StrictCheck>,
    pub found: Vec<String>,
}

struct StrictCheck {
    allowed: FindingKind,
    /// The findings of the run without faults. An item that is refused there is not lost by a crash.
    usual: Vec<Finding>,
    check: DesignCheck,
}

impl AllowedSearch {
    pub fn new(scenario: &Scenario, events_max: u32) -> AllowedSearch {
        let strict = |promise: &Promise| {
            let (allowed, mut promise) = (verdict::allowed_by(promise)?, promise.clone());
            if let PromiseKind::Each { count, .. } = &mut promise.kind {
                *count = EffectCount::One;
            }
            let mut scenario = scenario.clone();
            scenario.promises = vec![promise];
            Some(StrictCheck {
                allowed,
                usual: verdict::judge(&scenario, &end_of(&scenario.program, &[], events_max).0),
                check: check(&Rc::new(scenario), events_max),
            })
        };
        let mut checks: Vec<_> = scenario.promises.iter().filter_map(strict).take(SWEEPS_MAX).collect();
        checks.reverse();
        AllowedSearch {
            checks,
            found: Vec::new(),
        }
    }

    /// Continues for about this much work. Returns true at the end.
    pub fn advance(&mut self, work: u64, scenario: &Scenario, language: Language) -> bool {
        if let Some(StrictCheck { allowed, usual, check }) = self.checks.pop_if(|last| last.check.advance(work)) {
            let sweep = check.partial_sweep();
            let worst = sweep.points.iter().filter_map(|swept| swept.worst.as_deref());
            let is_usual = |finding: &Finding| {
                usual
                    .iter()
                    .any(|other| (other.kind, &other.subject.keys) == (finding.kind, &finding.subject.keys))
            };
            let is_harm =
                |finding: &&Finding| finding.kind == allowed && (allowed != FindingKind::Lost || !is_usual(finding));
            let worst: Vec<&Finding> = worst.filter(is_harm).collect();
            let said = verdict::broken_points(&worst, &scenario.program, language);
            let points = sweep.holding().1;
            self.found
                .extend(said.iter().map(|what| texts::share_allowed_at(language, &points, what)));
        }
        self.checks.is_empty()
    }
}

impl Answer {
    /// Returns a line for each promise, unless the only one allows nothing: the head of the comment has that.
    pub(crate) fn promise_note(&self, language: Language) -> Option<ChangeNote> {
        let lines = self.assessment.promise_lines(&self.scenario, language);
        let is_needed = lines.len() > 1
            || self
                .scenario
                .promises
                .iter()
                .any(|own| verdict::allowed_by(own).is_some());
        let lines = lines.into_iter().filter(|_| is_needed);
        let lines = lines.map(|line| format!("{}{}", if line.is_broken { "✗ " } else { "" }, line.text));
        ChangeNote::listed(texts::promises_in_run(language), lines.collect())
    }
}
