//! Chooses the few crash points that are tried in a design that fails without any crash, and repeats its work without an end.
//!
//! Only `until` or an expiry ends such a run. Its rounds are alike, and a crash in each would take time with the square of their number.

use crate::base::limits::{SHORT_SWEEP_EVENTS, WHOLE_ENDLESS_SWEEP_EVENTS};
use crate::base::sorting::Inserting;
use crate::base::texts::{self, Language};
use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{Outlook, Trace};
use crate::judge::verdict::Verdict;
use crate::model::program::{FaultLocation, Point};
use std::collections::BTreeSet;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ShortSweep {
    /// The crash points to try, and the requests before them.
    pub places: BTreeSet<FaultLocation>,
    tried: usize,
    all: usize,
}

impl ShortSweep {
    /// Takes the run without a crash, and its verdict. `None`: all crash points are to be tried.
    pub fn of(trace: &Trace, verdict: Verdict) -> Option<ShortSweep> {
        let fails = matches!(verdict, Verdict::Broken(_) | Verdict::Unknown);
        if !fails || sweep_events(trace) <= events_max(trace, verdict) || !repeats_to_its_end(trace) {
            return None;
        }

        let mut seen = BTreeSet::new();
        let first_visits = trace
            .crash_points
            .iter()
            .filter(|visit| seen.insert((visit.line, visit.point.side)));
        let tried = Vec::from_iter(
            first_visits
                .take(SHORT_SWEEP_EVENTS / trace.cost())
                .map(|visit| &visit.point),
        );
        let places = tried.iter().flat_map(|&point| {
            [
                FaultLocation::Point(point.clone()),
                FaultLocation::Step(point.step.clone()),
            ]
        });
        Some(ShortSweep {
            places: places.inserted(),
            tried: tried.len(),
            all: trace.crash_points.len(),
        })
    }

    pub fn tries(&self, point: &Point) -> bool {
        self.places.contains(&FaultLocation::Point(point.clone()))
    }

    /// Says what was left out.
    pub fn sentence(&self, language: Language) -> String {
        texts::short_sweep(language, &self.tried, &self.all)
    }
}

/// True if a crash at each crash point of this run takes seconds.
pub(crate) fn is_slow_to_sweep(trace: &Trace) -> bool {
    sweep_events(trace) > WHOLE_ENDLESS_SWEEP_EVENTS
}

fn sweep_events(trace: &Trace) -> usize {
    trace.crash_points.len().saturating_mul(trace.cost())
}

/// A text that shows a broken promise at its own `until`, as some presets do, has asked for a run of that length.
fn events_max(trace: &Trace, verdict: Verdict) -> usize {
    let has_own_until = trace.ended == Ended::Until && trace.program.settings.end_by_timers.is_none();
    match has_own_until && verdict.kind().is_some() {
        true => 5 * WHOLE_ENDLESS_SWEEP_EVENTS,
        false => WHOLE_ENDLESS_SWEEP_EVENTS,
    }
}

fn repeats_to_its_end(trace: &Trace) -> bool {
    match trace.ended {
        Ended::Until => {
            Outlook::of(&trace.program, &trace.last).is_some_and(|later| !later.is_calm && later.repetition().is_some())
        }
        Ended::Rest => trace.can_be_swept() && trace.last.has_redelivered_until_expiry(&trace.program),
        // It is swept only up to a limit that the user has chosen.
        Ended::Bound => false,
    }
}
