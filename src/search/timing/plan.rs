//! Chooses the timings to try, the most dangerous first.
//!
//! A timeout that is too short does harm when other processes act just before the slow work is recorded. Evenly spaced phases rarely hit
//! that moment with several timers, so all other timers are made to fire just before the end of each wait, in each order.

use super::inputs::InputSpacing;
use super::timer::{IDLE_PASS, Timer, timers};
use super::{Horizon, Timing};
use crate::base::sorting::SharedSort;
use crate::base::value::Millis;
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::{Event, EventKind, InstanceId};
use crate::language::outline::Outline;
use crate::model::program::Program;

/// Limit of event times from which the phases of a slow timer are chosen.
const INSTANTS_MAX: usize = 64;

/// Shortest delay that counts as a wait.
const WAIT_MIN: Millis = 100;

/// Steps after a wait that may record its work, and the limit of such steps in a run.
const STEPS_AFTER_WAIT: usize = 4;
const ENDS_MAX: usize = 8;

/// Times between the rounds that are put before such a step: room for a pass with several requests, and for a single request.
const DISTANCES: [Millis; 2] = [20, 1];

/// Limits and options of the search for a failing timing.
#[derive(Clone, Debug)]
pub(crate) struct TimingPlan {
    pub horizon: Horizon,
    /// Phases of one timer while the others keep theirs, and the distance between two of them.
    pub phases_max: usize,
    pub step: Millis,
    /// Limit of timings in which all timers fire at the end of a wait.
    pub meetings_max: usize,
    /// Durations of the text: an event may come this much later after a crash.
    pub durations: Vec<Millis>,
    /// Also spaces the inputs differently.
    pub moves_inputs: bool,
    /// Timings that are tried first, whatever they cost.
    pub suspects: Vec<Timing>,
    /// Work of the check after which no other phases are begun.
    pub work_max: u64,
}

impl TimingPlan {
    /// A few phases of each timer: enough for a race, too few for the exact border of a number.
    pub fn coarse(work_max: u64) -> TimingPlan {
        TimingPlan {
            horizon: Horizon::default(),
            phases_max: 3,
            step: 100,
            meetings_max: 24,
            durations: Vec::new(),
            moves_inputs: false,
            suspects: Vec::new(),
            work_max,
        }
    }

    /// False if the timing must be tried even after the work is used up.
    pub fn may_skip(&self, timing: Timing) -> bool {
        timing.shifts_timers() && !self.suspects.contains(&timing)
    }

    /// `run` gives the run of a timing without a crash.
    pub fn timings(
        &self,
        outline: &Outline<'_>,
        program: &Program,
        run: &mut dyn FnMut(Timing) -> Option<Trace>,
    ) -> Vec<Timing> {
        let mut timings = vec![Timing::LONGER];
        timings.extend(&self.suspects);
        let spaced = InputSpacing::all(outline, program)
            .into_iter()
            .filter(|_| self.moves_inputs);
        timings.extend(spaced.map(|spacing| Timing {
            spacing: Some(spacing),
            ..Timing::LONGER
        }));
        let timers = timers(outline);
        let Some(trace) = timers.first().and_then(|_| run(Timing::default())) else {
            return timings;
        };
        let mut meetings = meetings(&timers, Timing::LONGER, &trace);
        let prompt = prompt(&timers, &trace).and_then(|timing| Some((timing, run(timing)?)));
        meetings.extend(
            prompt
                .iter()
                .flat_map(|(timing, trace)| self::meetings(&timers, *timing, trace)),
        );
        for ranked in [meetings, self.single_phases(&timers, &trace)]
            .into_iter()
            .zip([self.meetings_max, usize::MAX])
        {
            let (mut ranked, most) = ranked;
            ranked.sort_shared_by_key(|(rank, _)| *rank);
            timings.extend(ranked.into_iter().map(|(_, timing)| timing).take(most));
        }
        timings
    }

    /// The timers take turns, so that each gets its likely phases before the work is used up.
    fn single_phases(&self, timers: &[Timer<'_, '_>], trace: &Trace) -> Vec<(usize, Timing)> {
        let step = self.step;
        let mut seen: Vec<Millis> = trace.events.iter().map(|event| event.at / step * step).collect();
        seen.dedup();
        seen.truncate(INSTANTS_MAX);
        let later = seen
            .iter()
            .flat_map(|at| self.durations.iter().map(move |time| at + time));
        let instants: Vec<Millis> = seen.iter().copied().chain(later).collect();
        let of_timer = |(index, timer)| {
            let phases = self.phases(timer, &instants).into_iter();
            phases.map(move |by| Timing::LONGER.with_phase(index, by)).enumerate()
        };
        timers.iter().enumerate().flat_map(of_timer).collect()
    }

    /// Returns the delays of one timer: half its period, those that put a round at one of the `instants`, then evenly spaced ones.
    fn phases(&self, timer: &Timer<'_, '_>, instants: &[Millis]) -> Vec<Millis> {
        let (step, most) = (self.step, self.phases_max as i64);
        let count = (timer.period + step - 1) / step;
        // A timer drifts by the time of its passes, so the step before is tried too.
        let near = instants
            .iter()
            .flat_map(|instant| [0, step].map(|before| instant - before));
        let near = near.map(|time| (time - timer.first).rem_euclid(timer.period) / step);
        let spread = (1..most).map(|part| count * part / most);
        let mut phases = Vec::new();
        for phase in std::iter::once(count / 2)
            .chain(near)
            .chain(spread)
            .map(|index| index * step)
        {
            if phase > 0 && phases.len() < self.phases_max && !phases.contains(&phase) {
                phases.push(phase);
            }
        }
        phases
    }
}

/// The timing in which the process that waits finds its work at once. Only then can a second instance poll just before it, round
/// after round, without taking the work first.
fn prompt(timers: &[Timer<'_, '_>], trace: &Trace) -> Option<Timing> {
    let (_, worker) = *ends_of_waits(trace).first()?;
    let index = timers
        .iter()
        .position(|timer| is_of(timer, worker, trace) && timer.instance == 1)?;
    let steps = trace
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::Step { .. }));
    let input = steps.take_while(|step| step.instance != Some(worker)).last()?;
    Some(Timing::LONGER.with_phase(index, phase_for(&timers[index], input.at, 0, trace)))
        .filter(|timing| timing.shifts_timers())
}

/// Returns the timings in which the other timers have a round right before the end of a wait. `trace` is the run of `base`.
fn meetings(timers: &[Timer<'_, '_>], base: Timing, trace: &Trace) -> Vec<(usize, Timing)> {
    let mut found = Vec::new();
    for distance in DISTANCES {
        for (end, waiting) in ends_of_waits(trace) {
            // Shifting the first instance of the waiting service would shift the waiting process too.
            let service = trace.program.service_of(waiting).map_or("", |service| &service.name);
            let is_free = |timer: &Timer<'_, '_>| {
                !is_of(timer, waiting, trace)
                    && (timer.instance > 1 || timer.service() != service || !timer.trigger.is("every"))
            };
            let free: Vec<usize> = (0..timers.len()).filter(|index| is_free(&timers[*index])).collect();
            for order in orders(&free) {
                let mut timing = base;
                for (place, index) in (1..).zip(order) {
                    let timer = &timers[index];
                    let first = timers
                        .iter()
                        .position(|first| timer.instance > 1 && timer.has_same_start(first));
                    let moved = first.filter(|_| timer.is_alone).map_or(0, |first| timing.phases[first]);
                    // A request travels for 1 ms.
                    timing.phases[index] = phase_for(timer, end - 1 - place * distance, moved, trace);
                }
                found.push(timing);
            }
        }
    }
    found.dedup();
    found
        .into_iter()
        .filter(|timing| timing.shifts_timers())
        .enumerate()
        .collect()
}

/// The list in each rotation, forwards and backwards: all orders of up to three.
fn orders(list: &[usize]) -> Vec<Vec<usize>> {
    let mut orders: Vec<Vec<usize>> = Vec::new();
    for start in 0..list.len() {
        let rotated = [&list[start..], &list[..start]].concat();
        for order in [rotated.iter().rev().copied().collect(), rotated] {
            if !orders.contains(&order) {
                orders.push(order);
            }
        }
    }
    orders
}

/// The times of the first steps that a process makes after it has waited within a pass.
fn ends_of_waits(trace: &Trace) -> Vec<(Millis, InstanceId)> {
    let is_step = |event: &Event| matches!(event.kind, EventKind::Step { .. });
    let cause = |event: &Event| trace.events.get(event.cause? as usize).filter(|cause| is_step(cause));
    let has_waited = |step: &Event| {
        let before = std::iter::successors(cause(step), |step| cause(step)).take(STEPS_AFTER_WAIT);
        before.into_iter().any(|earlier| step.at - earlier.sent_at >= WAIT_MIN)
    };
    let ends = trace.events.iter().filter(|event| is_step(event) && has_waited(event));
    ends.filter_map(|step| Some((step.at, step.instance?)))
        .take(ENDS_MAX)
        .collect()
}

fn is_of(timer: &Timer<'_, '_>, instance: InstanceId, trace: &Trace) -> bool {
    trace.program.instance(timer.service(), timer.instance) == Some(instance)
}

/// The delay that gives a timer a round at this time. Its service starts `moved` later than in the text.
fn phase_for(timer: &Timer<'_, '_>, at: Millis, moved: Millis, trace: &Trace) -> Millis {
    // The interval of `every` starts at the end of a pass, so the real period is longer by the time of an idle pass.
    let measured = trace.events.iter().find_map(|event| match event.kind {
        EventKind::Idle {
            polls: polls @ 2..,
            until,
        } if is_of(timer, event.instance?, trace) => Some((until - event.at) / Millis::from(polls - 1))
            .filter(|interval| (0..WAIT_MIN).contains(&(interval - timer.period))),
        _ => None,
    });
    let distance = match timer.trigger.is("every") {
        true => measured.unwrap_or(timer.period + IDLE_PASS),
        false => timer.period,
    };
    let later = (at - timer.first - moved).rem_euclid(distance);
    // A start within the first period is only a phase, so it may move earlier. A service with other work stays; the rest is delayed.
    let starts_too_late = (0..timer.first).contains(&at) && timer.first <= timer.period;
    let is_fixed = !timer.is_alone && timer.trigger.is("every");
    match timer.instance == 1 && later > 0 && (starts_too_late || is_fixed) {
        true => later - distance,
        false => later,
    }
}
