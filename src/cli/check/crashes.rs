//! Tries a crash at each crash point of a scenario, and groups the findings by the step after which they appear.

use crate::base::value::Name;
use crate::cli::crash_points::{SharedSweep, TriedPoint, why_unknown, with_crash};
use crate::cli::workers::Workers;
use crate::engine::simulation::trace::CrashPoint;
use crate::engine::simulation::{Trace, run};
use crate::judge::verdict::{self, Finding, Verdict};
use crate::model::program::{FindingKind, Point, Scenario, Side};
use crate::search::{CheckLimits, CheckOptions, DesignCheck, ShortSweep};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Index of a promise, and the kind in which it is broken.
pub type BrokenPromiseKind = (usize, FindingKind);

/// The results of all crashes of a scenario.
pub struct Crashes<'a> {
    scenario: &'a Scenario,
    points: &'a [CrashPoint],
    events_max: u32,
    /// For each crash point.
    found: Vec<TriedPoint>,
    short: Option<ShortSweep>,
}

/// The same breach at the same side of a step, in all executions of this step.
pub struct FindingGroup<'a> {
    pub breach: BrokenPromiseKind,
    pub first: &'a CrashPoint,
    /// Number of further executions.
    pub later: u32,
    /// The first of the consecutive crash points of the service that have this breach. It stands for their common cause.
    pub cause: &'a Point,
    /// Another group gives their finding its words. Set by [`mark_followers`].
    pub is_follower: bool,
}

impl<'a> Crashes<'a> {
    /// Only the findings that `scenario` does not expect are reported.
    pub fn tried(sweep: &SharedSweep<'a>, scenario: &'a Scenario, workers: &Workers) -> Crashes<'a> {
        Crashes {
            scenario,
            points: sweep.points,
            events_max: sweep.events_max,
            found: sweep.tried(workers),
            short: sweep.short.clone(),
        }
    }

    /// Completes the check of the design: its assumptions and its doubts, within this much work.
    pub fn check(&self, text: &str, work_max: u64) -> DesignCheck {
        let options = CheckOptions::limited(&self.scenario.bare_faults(), self.events_max);
        let limits = CheckLimits {
            work_max,
            ..CheckLimits::events(self.events_max)
        };
        let check = DesignCheck::of(text, &Rc::new(self.scenario.clone()), options, limits);
        let results = Vec::from_iter(self.found.iter().map(|found| (found.verdict, found.differs)));
        check.with_parts(&results).finish()
    }

    /// The crash points with their verdicts, without those that a short sweep leaves out.
    fn results(&self) -> impl Iterator<Item = (&'a CrashPoint, Verdict)> {
        let all = self.points.iter().zip(self.found.iter().map(|found| found.verdict));
        all.filter(|(place, _)| self.short.as_ref().is_none_or(|short| short.tries(&place.point)))
    }

    pub fn tried_points(&self) -> impl Iterator<Item = &'a Point> {
        self.results().map(|(place, _)| &place.point)
    }

    /// Number of crash points whose result is unknown.
    pub fn unknown(&self) -> usize {
        self.results()
            .filter(|(_, verdict)| *verdict == Verdict::Unknown)
            .count()
    }

    /// Returns the first crash point whose result is unknown, with the reason.
    pub fn first_unknown(&self) -> Option<(&'a CrashPoint, String)> {
        let (first, _) = self.results().find(|(_, verdict)| *verdict == Verdict::Unknown)?;
        Some((first, why_unknown(self.scenario, &first.point, self.events_max)))
    }

    /// Returns the groups of unexpected findings, in the order of the run.
    pub fn groups(&self) -> Vec<FindingGroup<'a>> {
        let mut groups: Vec<FindingGroup<'a>> = Vec::new();
        let mut indices: BTreeMap<(BrokenPromiseKind, &Name, &Name, Side), usize> = BTreeMap::new();
        // By service: the breaches of its last crash point, with their causes.
        let mut open: BTreeMap<&Name, BTreeMap<BrokenPromiseKind, &'a Point>> = BTreeMap::new();
        for (first, found) in self.points.iter().zip(&self.found) {
            let Point { step, side } = &first.point;
            let causes = open.entry(&step.service).or_default();
            let before = std::mem::take(causes);
            let unexpected = found
                .breaches
                .iter()
                .filter(|own| own.expected.is_none() || self.scenario.expected.is_empty());
            let (unexpected, mut known) = (unexpected.map(|own| (own.promise, own.kind)), BTreeSet::new());
            for breach in unexpected.filter(|breach| known.insert(*breach)) {
                let index = *indices
                    .entry((breach, &step.service, &step.step, *side))
                    .or_insert(groups.len());
                match groups.get_mut(index) {
                    Some(group) => group.later += 1,
                    None => groups.push(FindingGroup {
                        breach,
                        first,
                        later: 0,
                        cause: before.get(&breach).copied().unwrap_or(&first.point),
                        is_follower: false,
                    }),
                }
                causes.insert(breach, groups[index].cause);
            }
        }
        groups
    }

    /// Returns findings that meet each entry of the `expect` line that some crash meets.
    pub fn expected(&self) -> Vec<Finding> {
        let first_point = |entry: usize| {
            let meets = |found: &TriedPoint| found.breaches.iter().any(|own| own.expected == Some(entry));
            self.found.iter().position(meets)
        };
        let points: BTreeSet<usize> = (0..self.scenario.expected.len()).filter_map(first_point).collect();
        points
            .into_iter()
            .flat_map(|index| self.run_at(&self.points[index].point).1)
            .collect()
    }

    /// Returns the run with a crash at this point, and its findings.
    pub fn run_at(&self, point: &Point) -> (Trace, Vec<Finding>) {
        let faults = with_crash(self.scenario, point);
        let trace = run(&self.scenario.program, &faults, self.events_max);
        let findings = verdict::assess(self.scenario, &faults, &trace.last, trace.ended).findings;
        (trace, findings)
    }
}

/// Of the groups with one kind and cause, the first at the point of that cause speaks for all; see `findings`.
pub fn mark_followers(groups: &mut [FindingGroup<'_>]) {
    let mut leaders = BTreeMap::new();
    for (index, group) in groups.iter().enumerate() {
        if group.first.point == *group.cause {
            leaders.entry((group.breach.1, group.cause)).or_insert(index);
        }
    }
    for (index, group) in groups.iter_mut().enumerate() {
        let leader = leaders.get(&(group.breach.1, group.cause));
        group.is_follower = leader.is_some_and(|leader| *leader != index);
    }
}

/// The findings that the text's `expect` line does not name.
pub fn unexpected<'a>(scenario: &'a Scenario, findings: &'a [Finding]) -> impl Iterator<Item = &'a Finding> {
    let is_expected = |finding: &Finding| scenario.expected.iter().any(|expected| finding.meets(expected));
    findings.iter().filter(move |finding| !is_expected(finding))
}
