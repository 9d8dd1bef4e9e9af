//! A complete run and its trace, with the world at any event.

use super::agenda::AgendaEntry;
use super::branch::Decisions;
use super::history::RunHistory;
use super::kernel::{Budget, Kernel};
use super::recorder::{NullRecorder, Recorder};
use super::start::begin;
use super::trace::{CrashPoint, Ended, Event, EventKind, InstanceId, StepOccurrence};
use super::world::World;
use crate::base::fact::EventId;
use crate::base::meter::WorkMeter;
use crate::base::value::{Millis, Name};
use crate::model::program::{Fault, Program};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Limit on events in the page.
pub const EVENTS_MAX: u32 = crate::base::limits::RUN_EVENTS;

/// Smallest limit of events in [`beyond_until`].
const BEYOND_UNTIL_MIN: u32 = 200;

/// [`beyond_until`] continues to at least this time: longer than usual leases and delays, shorter than a `sleep 1h` that means "for ever".
const HORIZON_MIN: Millis = 50 * 60_000;

/// Events between two checkpoints, more in long runs to save memory. `world_at` re-runs at most this many: 1 to 2 ms in
/// Wasm for the middle value.
fn checkpoint_distance(events: u32) -> u32 {
    match events {
        0..1_000 => 64,
        1_000..10_000 => 256,
        _ => 1_024,
    }
}

/// The result of a run, immutable.
#[derive(Clone, Debug)]
pub struct Trace {
    pub program: Rc<Program>,
    pub events: Vec<Event>,
    /// Crash points, in the sequence of the run.
    pub crash_points: Vec<CrashPoint>,
    /// Visits, in the sequence in which they were counted.
    pub visits: Vec<StepOccurrence>,
    /// By fault: the event of its first strike; none if it did not strike.
    pub struck: Vec<Option<EventId>>,
    pub ended: Ended,
    pub ended_at: Millis,
    /// The world at the end.
    pub last: World,
    faults: Rc<[Fault]>,
    checkpoints: Vec<World>,
    budget: u32,
    pub(super) history: OnceCell<Rc<RunHistory>>,
    pub(super) decisions: OnceCell<Rc<Decisions>>,
    /// For each message that was moved, its first queue and number.
    pub(super) origins: OnceCell<BTreeMap<(u16, u64), (u16, u64)>>,
}

/// Runs a program under faults until it is quiescent, reaches its `until`, or has used its budget.
pub fn run(program: &Rc<Program>, faults: &[Fault], events_max: u32) -> Trace {
    let mut running = RunInProgress::start(program, faults, events_max);
    while !running.advance(u64::MAX) {}
    running.into_trace()
}

/// A run in steps, for callers that must not block.
pub struct RunInProgress {
    program: Rc<Program>,
    faults: Rc<[Fault]>,
    events_max: u32,
    recorder: TraceRecorder,
    pub(super) world: World,
    checkpoints: Vec<World>,
    checkpoint_at: u32,
    ended: Option<Ended>,
}

impl RunInProgress {
    /// As [`run()`], before the first event.
    pub fn start(program: &Rc<Program>, faults: &[Fault], events_max: u32) -> RunInProgress {
        let mut running = RunInProgress {
            program: Rc::clone(program),
            faults: faults.into(),
            events_max,
            recorder: TraceRecorder::default(),
            world: begin(program, faults),
            checkpoints: Vec::new(),
            checkpoint_at: checkpoint_distance(0),
            ended: None,
        };
        running.checkpoints.push(running.world.clone());
        running
    }

    fn kernel(&mut self) -> Kernel<'_> {
        Kernel {
            program: &self.program,
            world: &mut self.world,
            recorder: &mut self.recorder,
            budget: Budget::events(self.events_max),
        }
    }

    /// Continues for about this much work (an event costs about 10; an idle poll or an instruction about 1). True at
    /// the end of the run.
    pub fn advance(&mut self, work: u64) -> bool {
        let slice = WorkMeter::start();
        while self.ended.is_none() && slice.spent() < work {
            self.ended = self.kernel().turn();
            if self.world.events >= self.checkpoint_at {
                self.checkpoints.push(self.world.clone());
                self.checkpoint_at = self.world.events + checkpoint_distance(self.world.events);
            }
        }
        self.ended.is_some()
    }

    pub fn events(&self) -> u32 {
        self.world.events
    }

    /// The trace up to now, also of a run that has not ended.
    pub fn into_trace(mut self) -> Trace {
        // Frees unused capacity: a trace is kept for long.
        self.recorder.events.shrink_to_fit();
        self.recorder.crash_points.shrink_to_fit();
        self.recorder.visits.shrink_to_fit();
        Trace {
            program: self.program,
            events: self.recorder.events,
            crash_points: self.recorder.crash_points,
            visits: self.recorder.visits,
            struck: self
                .world
                .struck
                .iter()
                .map(|struck| reached(*struck, self.world.events))
                .collect(),
            ended: self.ended.unwrap_or(Ended::Bound),
            ended_at: self.world.now,
            last: self.world,
            faults: self.faults,
            checkpoints: self.checkpoints,
            budget: self.events_max,
            history: OnceCell::new(),
            decisions: OnceCell::new(),
            origins: OnceCell::new(),
        }
    }
}

/// A delay may outlast the run: its strike is then moved to the last event.
fn reached(struck: Option<EventId>, events: EventId) -> Option<EventId> {
    Some(struck?.min(events.checked_sub(1)?))
}

impl Trace {
    /// The world right after an event and the rest of its agenda entry.
    pub fn world_at(&self, event: EventId) -> World {
        if event.saturating_add(1) >= self.last.events {
            return self.last.clone();
        }
        let later = self.checkpoints.partition_point(|world| world.events <= event);
        let mut world = self.checkpoints[later.saturating_sub(1)].clone();
        let budget = Budget::events(self.budget);
        while world.events <= event {
            let kernel = &mut Kernel {
                program: &self.program,
                world: &mut world,
                recorder: &mut NullRecorder,
                budget,
            };
            if kernel.turn().is_some() {
                break;
            }
        }
        world
    }

    /// False if the run has no end, or one so far that no sweep could try its crash points.
    pub(crate) fn can_be_swept(&self) -> bool {
        self.ended != Ended::Bound && !self.last.is_stalled()
    }

    /// The faults that it was run with.
    pub fn faults(&self) -> &[Fault] {
        &self.faults
    }

    /// The limit of events of this run.
    pub(super) fn budget(&self) -> u32 {
        self.budget
    }

    /// The world before the first event.
    pub fn world_at_start(&self) -> World {
        // The first checkpoint is the world after `begin`.
        self.checkpoints[0].clone()
    }

    /// Cost of the run, in events. Includes idle polls and loops without requests, which record no event.
    pub fn cost(&self) -> usize {
        let quiet = self.last.work_done() / Budget::WORK_PER_EVENT;
        self.events.len().max(usize::try_from(quiet).unwrap_or(usize::MAX))
    }

    /// Indices of the faults that did not strike.
    pub fn not_reached(&self) -> impl Iterator<Item = usize> + '_ {
        // A run without events has no place for a strike, so the world is asked.
        let strikes = self.last.strikes().enumerate();
        strikes.filter(|(_, has_struck)| !has_struck).map(|(index, _)| index)
    }
}

/// As [`run()`], without a trace: the last world, and why the run ended.
pub fn end_of(program: &Rc<Program>, faults: &[Fault], events_max: u32) -> (World, Ended) {
    let mut world = begin(program, faults);
    let ended = run_on(program, &mut world, Budget::events(events_max));
    (world, ended)
}

/// One firing of an `at` trigger.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Input {
    pub at: Millis,
    pub instance: InstanceId,
    pub trigger: u16,
}

impl Trace {
    /// The end of this run if these inputs never come. They must be sorted. Up to the first of them, both runs are the same.
    pub(crate) fn end_without(&self, inputs: &[Input], events_max: u32) -> (World, Ended) {
        let first = inputs.first().map_or(Millis::MAX, |input| input.at);
        let is_before = |world: &World| world.agenda.next_at().is_some_and(|next| next < first);
        let mut world = self.checkpoints[self.checkpoints.partition_point(is_before).saturating_sub(1)].clone();
        let mut kernel = Kernel {
            program: &self.program,
            world: &mut world,
            recorder: &mut NullRecorder,
            budget: Budget::events(events_max),
        };
        loop {
            let next = kernel.world.agenda.entries().next().map(|((at, _), entry)| (at, entry));
            if let Some((
                at,
                &AgendaEntry::Fire {
                    instance,
                    trigger,
                    life,
                    round,
                },
            )) = next
                && inputs.binary_search(&Input { at, instance, trigger }).is_ok()
            {
                kernel.world.agenda.pop();
                kernel.schedule_next_input(at, instance, trigger, life, round);
            } else if let Some(ended) = kernel.turn() {
                return (world, ended);
            }
        }
    }
}

/// Continues a run that `until` ended, to ten times that time and at least to 50 minutes.
/// Shows which work was still in progress. Stops after as many events and as much
/// work as the run has had, and at least after a minimum of events.
pub fn beyond_until(program: &Program, world: &World) -> (World, Ended) {
    let mut world = world.clone();
    let more = Budget::events(world.events.max(BEYOND_UNTIL_MIN));
    let budget = Budget {
        events: world.events.saturating_add(more.events),
        work: world.work_done().saturating_add(more.work),
        times_until: (HORIZON_MIN / world.now.max(1)).max(10),
    };
    let ended = run_on(program, &mut world, budget);
    (world, ended)
}

/// Runs a world to its end without recording.
pub(super) fn run_on(program: &Program, world: &mut World, budget: Budget) -> Ended {
    loop {
        if let Some(ended) = (Kernel {
            program,
            world,
            recorder: &mut NullRecorder,
            budget,
        })
        .turn()
        {
            return ended;
        }
    }
}

#[derive(Default)]
struct TraceRecorder {
    events: Vec<Event>,
    crash_points: Vec<CrashPoint>,
    visits: Vec<StepOccurrence>,
}

impl Recorder for TraceRecorder {
    fn event(&mut self, event: Event) {
        self.events.push(event);
    }
    fn replied(&mut self, event: EventId, at: Millis) {
        if let Some(event) = self.events.get_mut(event as usize) {
            event.replied_at = Some(at);
        }
    }
    fn idle(&mut self, event: EventId, polls: u32, until: Millis) {
        if let Some(event) = self.events.get_mut(event as usize) {
            event.kind = EventKind::Idle { polls, until };
        }
    }
    fn crash_point(&mut self, crash_point: CrashPoint) {
        self.crash_points.push(crash_point);
    }
    fn next(&mut self, instance: InstanceId, step: &Name, visit: u32) {
        if let Some(crash_point) = self
            .crash_points
            .iter_mut()
            .rev()
            .find(|crash_point| crash_point.instance == instance)
        {
            crash_point.next.get_or_insert_with(|| (step.clone(), visit));
        }
    }
    fn visit(&mut self, visit: StepOccurrence) {
        self.visits.push(visit);
    }
}
