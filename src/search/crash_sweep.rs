//! Tries one text in one timing: without an added fault, with its own faults, and with a fault at each place.
//!
//! By default that is one crash at each crash point, with a restart after 5 s. The text's own crashes and pauses are left out then; its
//! other faults strike in every run. Only [`super::DesignCheck`] may start a sweep, so that all results agree.

use super::comparison::{Comparison, Difference, OutcomePrint};
use super::doubt::Doubt;
use super::sample::{Sample, Sampling};
use super::short_sweep::ShortSweep;
use super::ways_to_fail::WaysToFail;
use super::{Search, SearchAnswer, SearchQuery, TriedSet, events_with_fault};
use crate::base::limits::HISTORY_EVENTS;
use crate::base::meter::WorkMeter;
use crate::base::translated::Translated;
use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{FaultFilter, World, end_of, run};
use crate::judge::inputs_alone::InputsAlone;
use crate::judge::verdict::{Breach, Finding, OtherRuns, Tolerance, Verdict, conclude};
use crate::model::program::{Fault, FaultLocation, Point, Scenario};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Range;
use std::rc::Rc;

/// Crashes with differences that are reported for one sweep.
const DIFFERENCES_MAX: usize = 5;

/// Returns the faults that a sweep keeps: all but crashes and pauses.
pub fn kept_in_sweeps(faults: &[Fault]) -> Vec<Fault> {
    let is_kept = |fault: &&Fault| !fault.kind().is_replaced_in_sweeps();
    faults.iter().filter(is_kept).cloned().collect()
}

/// The runs of a check.
#[derive(Clone, Debug)]
pub struct CheckOptions {
    /// The faults of every run.
    pub(crate) standing: Vec<Fault>,
    /// Faults of one extra run, in place of the standing ones.
    pub(crate) extra_run: Option<Vec<Fault>>,
    /// Kinds of the faults that are added, and their largest number in one run.
    pub(crate) filters: Vec<FaultFilter>,
    pub(crate) faults_max: usize,
    pub(crate) tolerance: Tolerance,
    /// Limit of events in a run with an added fault, from the events of the run without it.
    pub(crate) events_max: EventLimit,
    /// Adds faults only at these places.
    pub(crate) among: Option<Rc<BTreeSet<FaultLocation>>>,
    /// Compares the end of each run with that of the run without a crash.
    pub(crate) compares: bool,
    /// Tries only a `sample` of the places of a long run.
    pub(crate) sampling: Option<Sampling>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum EventLimit {
    /// The limit from [`events_with_fault`].
    Usual,
    /// Lower, for kinds of faults that often make a run endless.
    Short,
    /// A fixed limit. An endless run is also swept up to it.
    Fixed(u32),
}

impl CheckOptions {
    /// One crash at each crash point, in place of the crashes and pauses among `faults`.
    pub fn crashes(faults: &[Fault]) -> CheckOptions {
        CheckOptions {
            standing: kept_in_sweeps(faults),
            extra_run: None,
            filters: vec![FaultFilter::CRASH],
            faults_max: 1,
            tolerance: Tolerance::default(),
            events_max: EventLimit::Usual,
            among: None,
            compares: false,
            sampling: None,
        }
    }

    /// Also judges the run with all `faults`.
    pub fn with_own_run(faults: &[Fault]) -> CheckOptions {
        CheckOptions {
            extra_run: Some(faults.to_vec()),
            ..CheckOptions::crashes(faults)
        }
    }

    /// For faults that were written for another design. Those that do not happen in this one are named among the assumptions.
    pub fn with_foreign_faults(faults: &[Fault]) -> CheckOptions {
        let mut options = CheckOptions::crashes(faults);
        options.tolerance.missed_faults = true;
        options
    }

    /// With one limit of events for all runs. An endless run is checked up to this limit.
    pub fn limited(faults: &[Fault], events_max: u32) -> CheckOptions {
        CheckOptions {
            events_max: EventLimit::Fixed(events_max),
            ..CheckOptions::crashes(faults)
        }
    }
}

/// The faults of a run in addition to the standing ones.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum RunFaults {
    Added(Vec<Fault>),
    /// [`CheckOptions::extra_run`].
    Own,
}

/// A sweep in progress or done.
pub struct CrashSweep {
    /// In the order of the run without a crash.
    pub points: Vec<SweptPoint>,
    /// Verdict without a crash.
    pub without: Verdict,
    /// Reason why the run without a crash ended.
    pub ended: Ended,
    /// Cost of the run without a crash, in events.
    pub cost: usize,
    /// Points that get the verdict of an earlier round, as in [`Sample::left_out`].
    pub(crate) estimated: Vec<(usize, usize)>,
    pub(super) tally: RunTally,
    /// The line of each point.
    pub(crate) lines: Vec<u32>,
    /// Of each point that breaks a promise, if the runs have one crash or are compared.
    pub(crate) breaches: BTreeMap<Point, Rc<[Breach]>>,
    /// Those of its check, for callers that keep only the sweep.
    pub(crate) doubts: Vec<Doubt>,
    /// Also from its check: the sentences on what the result rests on.
    pub(crate) conditions: Translated,
    /// Also from its check: no run had anything to promise, or a limit left variants untried.
    pub(crate) proves_little: bool,
    /// `None` if it was not asked for, or the run is too long.
    pub(super) comparison: Option<Rc<Comparison>>,
    /// Crashes that are still to compare.
    suspects: VecDeque<(Fault, OutcomePrint)>,
    inputs: Rc<InputsAlone>,
    /// `None` when it is over.
    search: Option<Search>,
    /// See [`crate::engine::simulation::Trace::can_be_swept`].
    pub(super) is_endless: bool,
    /// Set if only a few points are tried. The others end as unknown.
    pub(super) short: Option<ShortSweep>,
}

/// The results of all runs of a sweep.
#[derive(Clone, Debug, Default)]
pub(crate) struct RunTally {
    pub runs: usize,
    pub broken: usize,
    /// Runs with one added fault: all, the healthy ones, and those that break a promise.
    pub singles: usize,
    pub singles_holding: usize,
    pub singles_broken: usize,
    /// The first run for each pair of unhealthy verdict and number of faults, in the order tried.
    pub failing: Vec<(Verdict, RunFaults)>,
    /// The verdict of each run with one added fault.
    pub by_fault: Vec<(Fault, Verdict)>,
    /// Of the run without a crash, and of those with one.
    pub ways: WaysToFail,
    /// The faults of `standing` and `extra_run` that struck.
    pub struck: Vec<Fault>,
    /// The memory for visited states was full before all combinations were tried.
    pub is_cut: bool,
    /// Crashes that break no promise and change the outcome, each with the differences that no earlier one has shown.
    pub differences: Vec<(Fault, Vec<Difference>)>,
}

impl RunTally {
    pub(super) fn add(&mut self, verdict: Verdict, faults: RunFaults) {
        let size = |faults: &RunFaults| match faults {
            RunFaults::Added(added) => Some(added.len()),
            RunFaults::Own => None,
        };
        self.runs += 1;
        self.broken += usize::from(verdict.kind().is_some());
        if let RunFaults::Added(added) = &faults
            && let [fault] = &added[..]
        {
            self.by_fault.push((fault.clone(), verdict));
            self.singles += 1;
            self.singles_holding += usize::from(verdict.is_healthy());
            self.singles_broken += usize::from(verdict.kind().is_some());
        }
        let is_known = |(known, others): &(Verdict, RunFaults)| *known == verdict && size(others) == size(&faults);
        if !verdict.is_healthy() && !self.failing.iter().any(is_known) {
            self.failing.push((verdict, faults));
        }
    }

    pub(super) fn has_shown(&self, difference: &Difference) -> bool {
        let mut shown = self.differences.iter().flat_map(|(_, differences)| differences);
        shown.any(|known| known.place() == difference.place())
    }

    fn note_strikes(&mut self, faults: &[Fault], world: &World) {
        let struck = faults.iter().zip(world.strikes()).filter(|(_, has_struck)| *has_struck);
        self.struck.extend(struck.map(|(fault, _)| fault.clone()));
    }
}

/// A crash point, with the result of a crash there.
#[derive(Clone, Debug, PartialEq)]
pub struct SweptPoint {
    pub point: Point,
    /// The other name of the same point: *before* the next step.
    pub also: Option<Point>,
    /// `None`: not computed yet.
    pub verdict: Option<Verdict>,
    /// The worst finding, if a promise is broken.
    pub worst: Option<Rc<Finding>>,
}

impl CrashSweep {
    /// Makes the runs without an added fault, for at most `events_max` events. [`CrashSweep::advance`] makes the others.
    pub fn start(scenario: &Rc<Scenario>, options: &CheckOptions, events_max: u32) -> CrashSweep {
        let (standing, mut tally) = (&options.standing, RunTally::default());
        let mut judged = |faults: &[Fault], world: &World, ended, name: RunFaults| {
            let other_runs = OtherRuns::default();
            let conclusion = conclude(scenario, faults, world, ended, &other_runs, &options.tolerance);
            if name != RunFaults::Own {
                let findings = conclusion.findings.iter();
                tally
                    .ways
                    .add_run(None, findings.map(|finding| (finding.promise, finding.kind)));
            }
            let verdict = conclusion.verdict;
            tally.add(verdict, name);
            tally.note_strikes(faults, world);
            verdict
        };
        let trace = run(&scenario.program, standing, events_max);
        let without = judged(standing, &trace.last, trace.ended, RunFaults::Added(Vec::new()));
        let events = trace.last.event_count();
        let events_max = match options.events_max {
            EventLimit::Fixed(events_max) => events_max,
            _ if trace.ended == Ended::Bound => events_max,
            EventLimit::Usual => events_with_fault(events),
            EventLimit::Short => events.saturating_mul(4).saturating_add(1_000),
        };
        if let Some(faults) = options.extra_run.as_ref().filter(|faults| *faults != standing) {
            let (world, ended) = end_of(&scenario.program, faults, events_max);
            judged(faults, &world, ended, RunFaults::Own);
        }
        let points = trace.crash_points.iter().map(|crash_point| SweptPoint {
            point: crash_point.point.clone(),
            also: crash_point.also(),
            verdict: None,
            worst: None,
        });
        let points = Vec::from_iter(points);
        let sample = options
            .sampling
            .and_then(|sampling| Sample::of(&trace.crash_points, sampling));
        let (places, estimated) = sample.map(|sample| (sample.places, sample.left_out)).unzip();
        let short = options
            .among
            .is_none()
            .then(|| ShortSweep::of(&trace, without))
            .flatten();
        let places = short.as_ref().map(|short| short.places.clone()).or(places);
        let query = SearchQuery {
            standing: standing.clone(),
            faults_max: options.faults_max,
            among: places.map(Rc::new).or_else(|| options.among.clone()),
            ..SearchQuery::singles(options.filters.clone(), events_max)
        };
        let (ended, cost, is_endless) = (trace.ended, trace.cost(), !trace.can_be_swept());
        let lines = trace.crash_points.iter().map(|crash_point| crash_point.line).collect();
        let compares = options.compares && !is_endless && short.is_none() && events <= HISTORY_EVENTS;
        let comparison = compares.then(|| Rc::new(Comparison::new(scenario, trace, events_max)));
        let search = || Search::new(Rc::clone(scenario), query).with_options(options, comparison.clone());
        CrashSweep {
            points,
            without,
            ended,
            cost,
            estimated: estimated.unwrap_or_default(),
            tally,
            lines,
            breaches: BTreeMap::new(),
            doubts: Vec::new(),
            conditions: Translated::default(),
            proves_little: false,
            suspects: VecDeque::new(),
            inputs: Rc::new(InputsAlone::new(scenario, standing, &options.tolerance, events_max)),
            search: (options.faults_max > 0).then(search),
            comparison,
            is_endless,
            short,
        }
    }

    /// The results so far, as a sweep that tries nothing more.
    pub(super) fn results(&self) -> CrashSweep {
        CrashSweep {
            points: self.points.clone(),
            estimated: self.estimated.clone(),
            tally: self.tally.clone(),
            lines: self.lines.clone(),
            breaches: self.breaches.clone(),
            doubts: self.doubts.clone(),
            conditions: self.conditions.clone(),
            comparison: self.comparison.clone(),
            suspects: VecDeque::new(),
            inputs: Rc::clone(&self.inputs),
            search: None,
            short: self.short.clone(),
            ..*self
        }
    }

    /// Returns the part of this sweep that tries the crash points within these events of the run. The others end as unknown.
    pub fn within(self, events: Range<u32>) -> CrashSweep {
        let search = self.search.map(|search| search.first_fault_within(events));
        CrashSweep { search, ..self }
    }

    /// True if the runs of all crashes together have at most about this number of events.
    pub fn is_within(&self, events_max: usize) -> bool {
        self.ended != Ended::Bound && self.points.len().saturating_mul(self.cost) <= events_max
    }

    /// Continues for about this much work, in the units of [`Search::advance`]. Returns true when all crashes have been tried.
    pub fn advance(&mut self, work: u64) -> bool {
        let Some(search) = &mut self.search else {
            return self.compare_suspects(work);
        };
        let (points, tally, inputs) = (&mut self.points, &mut self.tally, &self.inputs);
        let mut excused = Vec::new();
        let mut each = |tried: &TriedSet| {
            let mut tried = tried.clone();
            if let [crash @ Fault::Crash(point, Some(_))] = &*tried.faults
                && tried.kind().is_some()
                && inputs.excuses_crash(crash)
            {
                excused.push(point.clone());
                (tried.verdict, tried.worst) = (Verdict::Healthy, None);
            }
            // Larger combinations add nothing once a run has failed.
            if tried.faults.len() > 1 && !tally.failing.is_empty() {
                return;
            }
            if let [Fault::Crash(point, _)] = &*tried.faults {
                // The crashes come in the order of their points.
                let next = (tally.singles..points.len()).chain(0..tally.singles.min(points.len()));
                if let Some(index) = next.into_iter().find(|index| points[*index].point == *point) {
                    (points[index].verdict, points[index].worst) = (Some(tried.verdict), tried.worst.clone());
                }
            }
            tally.add(tried.verdict, RunFaults::Added(tried.faults.clone()));
        };
        let answer = search.advance(work, &mut each);

        self.suspects.extend(search.suspects.drain(..));
        for (point, breaches) in search.breaches.iter_mut().flat_map(|kept| kept.drain(..)) {
            if excused.contains(&point) {
                continue;
            }
            let broken = breaches.iter().map(|breach| (breach.promise, breach.kind));
            self.tally.ways.add_run(Some(&point.step.service), broken);
            self.breaches.insert(point, breaches);
        }
        let is_decided = search.progress().faults > 1 && !self.tally.failing.is_empty();
        if answer.is_none() && !is_decided {
            return false;
        }
        self.tally.is_cut = !is_decided && matches!(answer, Some(SearchAnswer::Full { .. }));
        for &(point, earlier) in &self.estimated {
            self.points[point].verdict = self.points[point].verdict.or(self.points[earlier].verdict);
        }
        let open = self.points.iter_mut().filter(|swept| swept.verdict.is_none());
        open.for_each(|swept| swept.verdict = Some(Verdict::Unknown));
        self.search = None;
        // Only a design that may pass has doubts.
        let is_failure = |(verdict, _): &(Verdict, RunFaults)| *verdict != Verdict::NothingPromised;
        self.suspects.retain(|_| !self.tally.failing.iter().any(is_failure));
        self.suspects.is_empty()
    }

    fn compare_suspects(&mut self, work: u64) -> bool {
        let slice = WorkMeter::start();
        while slice.spent() < work
            && let Some((crash, outcome)) = self.suspects.pop_front()
        {
            let comparison = self
                .comparison
                .as_ref()
                .filter(|_| self.tally.differences.len() < DIFFERENCES_MAX);
            if comparison.is_some_and(|comparison| !comparison.lacks_only_inputs(&crash, outcome)) {
                self.compare(crash);
            }
        }
        self.suspects.is_empty()
    }

    pub(super) fn compare(&mut self, crash: Fault) {
        let tally = &mut self.tally;
        let Some(comparison) = self
            .comparison
            .as_ref()
            .filter(|_| tally.differences.len() < DIFFERENCES_MAX)
        else {
            return;
        };
        let mut differences = comparison.differences(&crash);

        differences.retain(|difference| !tally.has_shown(difference));
        if !differences.is_empty() {
            tally.differences.push((crash, differences));
        }
    }

    /// Returns the number of crash points that hold, and of those that were tried: "4 of 5 crash points hold".
    pub fn holding(&self) -> (usize, usize) {
        let is_tried = |swept: &&SweptPoint| self.short.as_ref().is_none_or(|short| short.tries(&swept.point));
        let tried = self.points.iter().filter(is_tried).filter_map(|swept| swept.verdict);
        tried.fold((0, 0), |(holding, all), verdict| {
            (holding + usize::from(verdict.is_healthy()), all + 1)
        })
    }

    /// Returns the first of the worst crash points, if any breaks a promise.
    pub fn worst_point(&self) -> Option<&SweptPoint> {
        let is_broken = |swept: &&SweptPoint| matches!(swept.verdict, Some(Verdict::Broken(_)));
        self.points.iter().filter(is_broken).min_by_key(|swept| swept.verdict)
    }

    /// Returns the worst verdict of all crash points; without any, that of the run.
    pub fn verdict(&self) -> Verdict {
        let verdicts = self.points.iter().filter_map(|swept| swept.verdict);
        verdicts.min().unwrap_or(self.without)
    }
}
