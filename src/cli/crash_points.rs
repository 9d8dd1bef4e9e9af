//! Tries the crash points of a design on all threads.

use super::workers::{Part, SLICE, Workers, spans, spans_of_sweep};
use crate::base::limits::QUICK_CHECK_EVENTS;
use crate::base::texts::Language;
use crate::engine::simulation::trace::{CrashPoint, Ended};
use crate::engine::simulation::{Trace, end_of};
use crate::judge::verdict::{self, Breach, Verdict};
use crate::model::program::{Fault, Point, RESTART_DEFAULT, Scenario};
use crate::search::{
    CheckLimits, CheckOptions, DesignCheck, ShortSweep, SweepObstacle, SweptPoint, events_in_sweep, is_slow_to_sweep,
    kept_in_sweeps,
};
use std::rc::Rc;

pub(super) struct SharedSweep<'a> {
    pub text: &'a str,
    /// Of the run without a crash.
    pub points: &'a [CrashPoint],
    /// Limit of events in each run.
    pub events_max: u32,
    /// In the units of [`DesignCheck::advance`].
    pub work_max: u64,
    /// From [`short_sweep`].
    pub short: Option<ShortSweep>,
}

/// The result of a crash, in a form that can cross threads.
#[derive(Clone)]
pub(super) struct TriedPoint {
    pub verdict: Verdict,
    /// It changes the outcome.
    pub differs: bool,
    /// The worst first.
    pub breaches: Vec<Breach>,
}

impl SharedSweep<'_> {
    /// Returns the result of each crash point. One that was not tried is unknown.
    pub fn tried(&self, workers: &Workers) -> Vec<TriedPoint> {
        let events_max = self.events_max;
        let job = |scenario: &Rc<Scenario>, part: &Part<'_>| {
            let options = CheckOptions::limited(&scenario.bare_faults(), events_max);
            let mut check = DesignCheck::part(scenario, options, CheckLimits::events(events_max), part.events.clone());
            let (mut shown, mut is_over) = (0, false);
            while !is_over {
                is_over = check.advance(SLICE) || !part.spend(SLICE);
                let tried = check.tally().singles;
                workers.bar.inc((tried - std::mem::replace(&mut shown, tried)) as u64);
            }
            let known = |(index, swept): (usize, &SweptPoint)| {
                let verdict = swept.verdict.filter(|verdict| *verdict != Verdict::Unknown)?;
                let breaches = check.partial_sweep().breaches.get(&swept.point);
                let tried = TriedPoint {
                    verdict,
                    differs: check.differs_at(&swept.point),
                    breaches: breaches.map_or_else(Vec::new, |own| own.to_vec()),
                };
                part.is_needed().then_some((index, tried))
            };
            let points = check.partial_sweep().points.iter();
            points.enumerate().filter_map(known).collect::<Vec<_>>()
        };
        let spans = match self.short {
            Some(_) => spans(self.points, 1),
            None => spans_of_sweep(self.points),
        };
        // A part can take minutes, so the bar also counts crash points.
        let points = self
            .short
            .as_ref()
            .map_or(self.points.len(), |short| short.places.len());
        workers
            .bar
            .update(|state| state.set_len(state.len().unwrap_or(0) + points as u64));
        let parts = workers.in_parts(self.text, spans, self.work_max, job);
        let unknown = TriedPoint {
            verdict: Verdict::Unknown,
            differs: false,
            breaches: Vec::new(),
        };
        let mut tried = vec![unknown; self.points.len()];
        for (index, result) in parts.into_iter().flatten() {
            if let Some(entry) = tried.get_mut(index) {
                *entry = result;
            }
        }
        tried
    }
}

/// The crash points that the check of a design will try, unless that is all of them. `without` is its run without a crash.
pub(super) fn short_sweep(scenario: &Scenario, without: &Trace) -> Option<ShortSweep> {
    if !is_slow_to_sweep(without) {
        return None;
    }
    let assessment = verdict::assess(scenario, without.faults(), &without.last, without.ended);
    ShortSweep::of(without, assessment.verdict)
}

pub(super) fn crash_at(point: &Point) -> Fault {
    Fault::Crash(point.clone(), Some(RESTART_DEFAULT))
}

/// Returns the faults of the run for a crash point.
pub(super) fn with_crash(scenario: &Scenario, point: &Point) -> Vec<Fault> {
    let mut faults = kept_in_sweeps(&scenario.bare_faults());
    faults.push(crash_at(point));
    faults
}

/// Returns the work that a design repeats for ever without a crash, as a sentence.
pub(super) fn endless(scenario: &Scenario) -> Option<String> {
    let obstacle = events_in_sweep(scenario, &scenario.bare_faults(), QUICK_CHECK_EVENTS).err();
    let repeats = obstacle.filter(SweepObstacle::repeats);
    repeats.map(|obstacle| obstacle.sentence(scenario, |_| String::new()))
}

/// Says why the result of a crash point is unknown.
pub(super) fn why_unknown(scenario: &Scenario, point: &Point, events_max: u32) -> String {
    let faults = with_crash(scenario, point);
    let (world, ended) = end_of(&scenario.program, &faults, events_max);
    let assessment = verdict::assess(scenario, &faults, &world, ended);
    match (assessment.verdict, ended) {
        (Verdict::Unknown, Ended::Bound) if world.stopped_statement().is_none() && !world.is_endless() => format!(
            "With `crash {point}` the run does not end within {events_max} events. Raise `--events`, or add this line to the text: `crashpoint trace` then shows what goes on."
        ),
        (Verdict::Unknown, _) => format!(
            "With `crash {point}`: {}",
            assessment.sentence(scenario, &faults, Language::En)
        ),
        _ => format!("`crash {point}` was not tried: the limit of work or memory was reached."),
    }
}
