//! One crash at each crash point.

use super::run::Run;
use super::{Doubt, LANGUAGE, Simulation, write_lines};
use crate::engine::simulation;
use crate::judge::verdict::Verdict;
use crate::model::program::{Fault, Point, RESTART_DEFAULT};
use crate::search::{
    CheckLimits, CheckOptions, DesignCheck, SweptPoint, events_in_sweep, failed_trial, kept_in_sweeps, written_failure,
};
use std::fmt;

/// Failing crash points that a sweep prints.
const POINTS_SHOWN: usize = 20;

/// The results of one crash at each crash point. It prints the points that fail, and explains the worst.
#[non_exhaustive]
#[must_use]
pub struct Sweep {
    /// With the limit of events of this sweep.
    simulation: Simulation,
    verdict: Verdict,
    crashes: Vec<CrashResult>,
    doubts: Vec<Doubt>,
    /// The text of the worst trial, if that fails.
    failed_trial: Option<String>,
    notes: Vec<String>,
    is_tried: bool,
}

/// A crash point of a [`Sweep`], and the result of a crash there.
#[derive(Clone)]
#[non_exhaustive]
pub struct CrashResult {
    simulation: Simulation,
    point: Point,
    verdict: Verdict,
}

impl Sweep {
    pub(super) fn of(simulation: &Simulation) -> Sweep {
        let mut notes = simulation.notes();
        match events_in_sweep(&simulation.scenario, &simulation.own_faults(), simulation.events_max) {
            Ok(events_max) => Sweep::tried(simulation.clone().with_event_limit(events_max), notes),
            Err(obstacle) => {
                notes.push(obstacle.sentence(&simulation.scenario, |limit| format!("with_event_limit({limit})")));
                Sweep {
                    simulation: simulation.clone(),
                    verdict: simulation.confirmed(obstacle.verdict),
                    doubts: Vec::new(),
                    failed_trial: None,
                    crashes: Vec::new(),
                    notes,
                    is_tried: false,
                }
            }
        }
    }

    fn tried(simulation: Simulation, mut notes: Vec<String>) -> Sweep {
        let (scenario, events_max) = (&simulation.scenario, simulation.events_max);
        let standing = kept_in_sweeps(&simulation.own_faults());
        let options = CheckOptions::limited(&standing, events_max);
        let check = DesignCheck::of(&simulation.text, scenario, options, CheckLimits::events(events_max)).finish();
        let design = check.result();
        let length = simulation::run(&scenario.program, &standing, events_max).ended_at;
        notes.extend(design.conditions(LANGUAGE));
        notes.extend(simulation.spelling_notes(design.verdict_of_crashes));
        notes.extend(simulation.assumed_settings(length));
        let result = |swept: &SweptPoint| CrashResult {
            simulation: simulation.clone(),
            point: swept.point.clone(),
            verdict: simulation.confirmed(swept.verdict.unwrap_or(Verdict::Unknown)),
        };
        let crashes = check.partial_sweep().points.iter().map(result).collect();
        let written = written_failure(scenario, events_max).unwrap_or(Verdict::Healthy);
        Sweep {
            verdict: simulation.confirmed(design.verdict.min(written)),
            failed_trial: failed_trial(&design.doubts).and_then(|trial| trial.text.clone()),
            doubts: design.doubts.iter().map(Doubt::of).collect(),
            simulation,
            crashes,
            notes,
            is_tried: true,
        }
    }

    /// Returns the worst verdict of all runs that were tried: each crash point, the run without a crash, the run as written, and trials
    /// such as a slow step or a lost reply. It is [`Verdict::Unknown`] if the run without a crash has no end, and has broken no promise.
    pub fn verdict(&self) -> Verdict {
        self.verdict
    }

    /// Returns what the trials have found in a design whose crash points hold. A trial that breaks a promise comes first, and makes the
    /// verdict [`Verdict::Broken`]. The others do not change it, so a strict test asserts that there are none.
    pub fn doubts(&self) -> &[Doubt] {
        &self.doubts
    }

    /// Returns each crash point with its result, in the order of the run.
    pub fn crashes(&self) -> &[CrashResult] {
        &self.crashes
    }

    /// Returns the first run that has the verdict of the sweep, unless that is healthy, nothing was tried, or no text can state that
    /// run. A trial whose work has no end counts as blocked; the verdict of its run is unknown.
    pub fn worst_run(&self) -> Option<Run> {
        if self.verdict.is_healthy() || !self.is_tried && self.verdict.kind().is_none() {
            return None;
        }
        let undisturbed = Run::with_faults(&self.simulation, kept_in_sweeps(&self.simulation.own_faults()));
        if undisturbed.verdict() == self.verdict {
            return Some(undisturbed);
        }
        let worst = self.crashes.iter().find(|crash| crash.verdict == self.verdict);
        let written = || Some(self.simulation.run()).filter(|run| run.verdict() == self.verdict);
        let trial = || {
            Some(
                super::load(self.failed_trial.as_ref()?)
                    .ok()?
                    .with_event_limit(self.simulation.events_max)
                    .run(),
            )
        };
        worst.map(CrashResult::run).or_else(written).or_else(trial)
    }

    /// Returns remarks beside the verdict: assumptions of the design, or why nothing was tried.
    pub fn notes(&self) -> Vec<String> {
        self.notes.clone()
    }
}

impl CrashResult {
    /// Returns the place, as a fault line names it: `after Shop.commit.1`.
    pub fn point(&self) -> String {
        self.point.to_string()
    }

    /// Returns the verdict with a crash at this point.
    pub fn verdict(&self) -> Verdict {
        self.verdict
    }

    /// Repeats the run with this crash, for its findings and events.
    pub fn run(&self) -> Run {
        let mut faults = kept_in_sweeps(&self.simulation.own_faults());
        faults.push(Fault::Crash(self.point.clone(), Some(RESTART_DEFAULT)));
        Run::with_faults(&self.simulation, faults)
    }
}

impl fmt::Display for CrashResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: crash {}", self.verdict, self.point)
    }
}

impl fmt::Display for Sweep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.simulation.id(), self.verdict)?;
        let failing = self.crashes.iter().filter(|crash| !crash.verdict.is_healthy());
        let failing: Vec<String> = failing.map(ToString::to_string).collect();
        if self.is_tried && !self.simulation.is_draft() {
            let points = self.crashes.len();
            write!(f, "; crash points that hold: {} of {points}", points - failing.len())?;
        }
        let (shown, others) = failing.split_at(failing.len().min(POINTS_SHOWN));
        write_lines(f, "  ", shown)?;
        if !others.is_empty() {
            write!(f, "\n  … {} more", others.len())?;
        }
        for doubt in &self.doubts {
            let label = if doubt.is_failure { "  fails: " } else { "  doubt: " };
            write_lines(f, label, &[doubt.to_string()])?;
        }
        match self.worst_run() {
            Some(run) => write!(f, "\n{run}"),
            None => write_lines(f, "  note: ", &self.notes),
        }
    }
}

debug_as_display!(Sweep);
debug_as_display!(CrashResult);
