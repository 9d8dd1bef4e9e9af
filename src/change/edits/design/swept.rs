//! A design with the results of its sweep, and the ways to compare two of them.

use super::candidate::{Candidate, Proposal};
use super::doubted_places::DoubtedPlaces;
use crate::base::sorting::Inserting;
use crate::base::value::Name;
use crate::change::edits::read;
use crate::change::edits::table::EDITS;
use crate::judge::verdict::{BrokenHow, Note, Verdict};
use crate::model::program::{FaultKind, FindingKind, Relation, Scenario};
use crate::search::{CheckState, CrashOutcomes, DesignCheck, PointCount, WaysToFail};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A candidate with the result of a crash at each crash point.
pub(crate) struct Swept {
    pub candidate: Candidate,
    pub count: PointCount,
    pub outcomes: CrashOutcomes,
    /// Only a sample of the crash points was tried.
    pub is_estimate: bool,
    /// The verdict with the faults that a sweep keeps, and no crash.
    pub without_crash: Verdict,
    /// The verdict of each crash point that does not hold.
    pub failing: Vec<Verdict>,
    /// The kinds of these verdicts, each with the line of its crash point.
    pub weak_lines: BTreeSet<(u32, Verdict)>,
    /// The services that have such a crash point, in the order of the run.
    pub weak_services: Vec<Name>,
    pub ways: WaysToFail,
    /// The promises that break in its sweep, or with the faults of the text.
    pub broken: BTreeSet<usize>,
    /// Empty unless the candidate counts doubts.
    pub doubted: DoubtedPlaces,
}

impl Candidate {
    /// `None` if a limit has left it open whether a doubt is gone.
    fn doubted_places(&self, check: &DesignCheck) -> Option<DoubtedPlaces> {
        if !self.counts_doubts() {
            return Some(DoubtedPlaces::default());
        }
        let result = check.result();
        let is_original = self.proposal.edits.is_empty();
        let is_known = is_original || result.unfinished.is_none() || result.rests_on_copy;
        is_known.then(|| self.doubts_of_original.after_edit(&result.doubts))
    }

    /// True if its run does the same work again and again.
    fn repeats_work(&self) -> bool {
        let mut notes = self.run.assessment.notes.iter();
        notes.any(|note| matches!(note, Note::Repeats(repetition) if repetition.is_same_work()))
    }

    /// `None` unless the check has tried every crash point, or a run without an end has broken a promise or repeats its work. That has
    /// no crash points.
    pub fn swept(self, check: &DesignCheck) -> Option<Swept> {
        let is_loop = check.state() == CheckState::Endless && self.repeats_work();
        let sweep = check.decided_sweep().or(is_loop.then(|| check.partial_sweep()))?;
        let verdicts = sweep.points.iter().filter_map(|swept| swept.verdict);
        let ways = check.tally().ways.clone();
        let written = self.run.assessment.findings.iter().map(|finding| finding.promise);
        let mut weak_services = Vec::new();
        for swept in &sweep.points {
            let service = &swept.point.step.service;
            if swept.verdict.is_some_and(|verdict| !verdict.is_healthy()) && !weak_services.contains(service) {
                weak_services.push(service.clone());
            }
        }
        let by_line = sweep
            .lines
            .iter()
            .zip(&sweep.points)
            .filter_map(|(line, swept)| Some((*line, swept.verdict?)));
        Some(Swept {
            weak_lines: by_line.filter(|(_, verdict)| !verdict.is_healthy()).inserted(),
            count: check.count().unwrap_or_default(),
            outcomes: check.outcomes(),
            is_estimate: !sweep.estimated.is_empty(),
            without_crash: sweep.without,
            failing: verdicts.filter(|verdict| !verdict.is_healthy()).collect(),
            broken: ways.iter().map(|way| way.promise).chain(written).inserted(),
            weak_services,
            ways,
            doubted: self.doubted_places(check)?,
            candidate: self,
        })
    }
}

impl Swept {
    pub fn proposal(&self) -> &Proposal {
        &self.candidate.proposal
    }

    pub fn scenario(&self) -> &Rc<Scenario> {
        &self.candidate.run.scenario
    }

    /// The scenario of the proposal's text, for further edits. Moving a fault changes no line number.
    pub fn written(&self) -> Rc<Scenario> {
        let whole = self.candidate.copy.as_ref().and_then(|_| read(&self.proposal().text));
        whole.unwrap_or_else(|| Rc::clone(self.scenario()))
    }

    /// The verdicts other than *healthy* of its own run and of its sweep, worst first.
    pub fn verdicts(&self) -> BTreeSet<Verdict> {
        let runs = [self.without_crash, self.candidate.run.assessment.verdict];
        let all = self.failing.iter().copied().chain(runs);
        all.filter(|verdict| !verdict.is_healthy()).inserted()
    }

    /// The number of failing crash points with this verdict.
    pub fn points_with(&self, verdict: Verdict) -> usize {
        self.failing.iter().filter(|failing| **failing == verdict).count()
    }

    pub fn worst(&self) -> Verdict {
        self.verdicts().first().copied().unwrap_or(Verdict::Healthy)
    }

    pub fn kinds(&self) -> Vec<FindingKind> {
        self.verdicts().into_iter().filter_map(Verdict::kind).collect()
    }

    /// The kinds of failure that edits are chosen for. Endless repetition without a finding counts as duplicate and blocked.
    pub fn kinds_to_cure(&self) -> Vec<FindingKind> {
        // A difference has no kind.
        if !self.doubted.is_empty() {
            return FindingKind::ALL.to_vec();
        }
        match self.kinds() {
            kinds if kinds.is_empty() && self.candidate.repeats_work() => {
                vec![FindingKind::Duplicate, FindingKind::Blocked]
            }
            kinds => kinds,
        }
    }

    /// True for a change that is no known cure for the failures of the original. It may hold only because a fault misses it.
    pub fn is_no_known_cure(&self, original: &Swept) -> bool {
        let (proposal, kinds) = (self.proposal(), original.kinds_to_cure());
        let is_cure = |edit: &usize| EDITS[*edit].cures.iter().any(|kind| kinds.contains(kind));
        if proposal.is_textbook_form {
            return !proposal.edits.iter().any(is_cure);
        }
        proposal.setting.is_some() || proposal.edits.first().is_some_and(|first| !is_cure(first))
    }

    /// True if another design has only a part of these edits, and fails no more often in any way.
    pub fn adds_nothing_to(&self, part: &Swept) -> bool {
        let [all, others] = [self, part].map(|design| &design.proposal().edits);
        others.len() < all.len()
            && part.proposal().setting.is_none()
            && is_included(others, all)
            && part.without_crash >= self.without_crash
            && part.candidate.run.assessment.verdict >= self.candidate.run.assessment.verdict
            && is_included(&part.failing, &self.failing)
            && part.broken.is_subset(&self.broken)
            && part.verdicts().is_subset(&self.verdicts())
            && part.ways.iter().all(|way| self.ways.contains(way))
    }

    /// True if both have the same kinds of findings at the same lines, and the same doubts.
    pub fn fails_like(&self, other: &Swept) -> bool {
        self.without_crash == other.without_crash
            && self.weak_lines == other.weak_lines
            && self.broken == other.broken
            && self.doubted == other.doubted
    }

    /// Each promise that breaks with each kind of its findings, in the sweep or with the faults of the text.
    pub fn failures(&self) -> BTreeSet<BrokenHow> {
        let written = self.candidate.run.failures();
        self.ways.iter().map(|way| way.how()).chain(written).inserted()
    }

    pub fn holds(&self) -> bool {
        self.worst().is_healthy() && self.doubted.is_empty()
    }

    /// True if the effects of all broken promises are messages or calls, not rows.
    pub fn fails_only_in_requests(&self) -> bool {
        self.broken.iter().all(|promise| {
            let effect = self.scenario().promises[*promise].relations().pop();
            matches!(effect, Some(Relation::Queue(_) | Relation::Outside(_)))
        })
    }

    /// True if a promise breaks without a crash: under the other faults of the text, or without any fault.
    pub fn fails_without_crash(&self) -> bool {
        let has_crash = self.candidate.has_fault(FaultKind::Crash);
        self.without_crash.kind().is_some() || !has_crash && self.candidate.run.assessment.verdict.kind().is_some()
    }
}

/// True if `whole` has each item at least as often as `part`.
fn is_included<T: PartialEq>(part: &[T], whole: &[T]) -> bool {
    let count = |items: &[T], item| items.iter().filter(|other| *other == item).count();
    part.iter().all(|item| count(part, item) <= count(whole, item))
}
