//! The limit of events for users who choose none, and the note on a run that takes long to reach its limit.
//!
//! A run that keeps repeating a delivery, call or failure stops early if it has broken a promise for good, or has nothing left to wait for:
//! no input, fault or expiry, and it has lasted ten times the longest time in its text.

use crate::base::limits::CHECK_EVENTS;
use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{RepeatedWork, end_of};
use crate::judge::verdict::assess;
use crate::language::timers_of;
use crate::model::program::{Fault, Scenario};

/// Enough for the four days in which SQS delivers an unacknowledged message every 30 s.
const REPEATING_EVENTS: u32 = 40_000;
/// A program may wait for a multiple of a time that it names.
const TIME_MARGIN: i64 = 10;

/// Returns `usual`, unless the run repeats harmful work, and has broken a promise for good or has nothing left to wait for.
pub(super) fn default_limit(text: &str, scenario: &Scenario, faults: &[Fault], usual: u32) -> u32 {
    let (world, ended) = end_of(&scenario.program, faults, REPEATING_EVENTS);
    let repeats = world.repetition().is_some_and(|repetition| repetition.is_harmful());
    if ended != Ended::Bound || !repeats || world.is_endless() {
        return usual;
    }

    // Its rounds only look alike: each may be about another item.
    if world.has_masked_ids() && world.awaits_change(&scenario.program) {
        return usual;
    }

    let is_broken = assess(scenario, faults, &world, ended).verdict.kind().is_some();
    let may_end =
        world.awaits_change(&scenario.program) || world.now() / TIME_MARGIN < timers_of(text).longest().unwrap_or(0);
    if is_broken || !may_end { REPEATING_EVENTS } else { usual }
}

/// The note for a run with this limit, if it goes on where `check` would have stopped it.
pub(super) fn long_run_note(scenario: &Scenario, faults: &[Fault], events_max: u32) -> Option<String> {
    if events_max <= CHECK_EVENTS {
        return None;
    }
    let program = &scenario.program;
    let (world, ended) = end_of(program, faults, CHECK_EVENTS);
    let busiest = world.busiest_line(program).filter(|_| ended == Ended::Bound)?;
    let RepeatedWork::Busiest(line) = busiest.work else {
        return None;
    };
    let service = &program.service_of(busiest.instance)?.name;
    Some(format!(
        "The run has not ended within the limit of `check`, and goes on for up to {events_max} events. \
         Line {line}, in {service}, ran most often. To stop sooner, press Ctrl-C and add `--events {CHECK_EVENTS}`."
    ))
}
