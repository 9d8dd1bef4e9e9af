//! Chooses the limit of events for the runs of a sweep or search. A fault can make a run endless, and there are many runs.

use super::crash_sweep::kept_in_sweeps;
use super::events_with_fault;
use crate::base::limits::{ENDLESS_SWEEP_EVENTS, RUN_EVENTS};
use crate::base::texts::Language;
use crate::engine::simulation::end_of;
use crate::engine::simulation::trace::Ended;
use crate::judge::verdict::{Note, OtherRuns, Tolerance, Verdict, conclude, stop_notes};
use crate::model::program::{Fault, Scenario};

/// Reason why a design cannot be swept: its run without crashes does not end.
pub(crate) struct SweepObstacle {
    /// *Unknown*, unless that run has broken a promise for certain.
    pub verdict: Verdict,
    reason: Endlessness,
}

enum Endlessness {
    StatementStopped {
        line: u32,
    },
    /// It repeats the same work for ever.
    Repeats(Note),
    AtLimit {
        events_max: u32,
        /// Names the line that has run most often.
        busiest: Option<Note>,
    },
}

/// Returns the limit for each run: `events_max` if users chose it, otherwise that of [`events_with_fault`].
pub(crate) fn events_in_sweep(scenario: &Scenario, faults: &[Fault], events_max: u32) -> Result<u32, SweepObstacle> {
    let standing = kept_in_sweeps(faults);
    let (world, ended) = end_of(&scenario.program, &standing, events_max);
    let obstacle = |reason| {
        let worst = conclude(
            scenario,
            &standing,
            &world,
            ended,
            &OtherRuns::default(),
            &Tolerance::default(),
        )
        .verdict;
        let verdict = worst.kind().map_or(Verdict::Unknown, Verdict::Broken);
        SweepObstacle { verdict, reason }
    };
    if let Some(line) = world.stopped_statement() {
        return Err(obstacle(Endlessness::StatementStopped { line }));
    }
    // Work that only a far expiry ends, as after the four days of SQS, is as impossible to sweep as work without an end.
    let is_endless = world.is_endless() || world.is_stalled() && !world.has_outage();
    if is_endless
        && events_max > ENDLESS_SWEEP_EVENTS
        && let Some(note) = stop_notes(&scenario.program, &world).into_iter().next()
    {
        return Err(obstacle(Endlessness::Repeats(note)));
    }
    if ended == Ended::Bound && events_max > ENDLESS_SWEEP_EVENTS {
        let busiest = world.busiest_line(&scenario.program).map(Box::new).map(Note::Repeats);
        return Err(obstacle(Endlessness::AtLimit { events_max, busiest }));
    }
    match events_max {
        RUN_EVENTS => Ok(events_with_fault(world.event_count()).min(RUN_EVENTS)),
        chosen => Ok(chosen),
    }
}

impl SweepObstacle {
    /// True if the run repeats the same work for ever.
    pub fn repeats(&self) -> bool {
        matches!(self.reason, Endlessness::Repeats(_))
    }

    /// `option` returns the words with which users set a limit of events.
    pub fn sentence(&self, scenario: &Scenario, option: fn(u32) -> String) -> String {
        match self.reason {
            Endlessness::StatementStopped { line } => {
                Note::StatementStopped { line }.sentence(scenario, &[], Language::En)
            }
            Endlessness::Repeats(ref note) => {
                format!("{} No fault was tried.", note.sentence(scenario, &[], Language::En))
            }
            Endlessness::AtLimit {
                events_max,
                ref busiest,
            } => format!(
                "the run without crashes was stopped at the limit of {events_max} events, and a sweep repeats it for each crash \
                 point: add `until` to the scenario, or use `{}` or less{}",
                option(ENDLESS_SWEEP_EVENTS),
                busiest.as_ref().map_or_else(String::new, |note| format!(
                    ". {}",
                    note.sentence(scenario, &[], Language::En)
                ))
            ),
        }
    }
}
