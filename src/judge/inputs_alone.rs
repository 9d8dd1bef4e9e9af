//! Tells the harm of a fault from that of the inputs which it has changed.
//!
//! A fault can make an input late, or stop it before it has any effect or between two of its items. The text's promises were written for
//! its inputs as they are. So the run is made again without the fault, and with the inputs moved or left out in the same way. A promise
//! that breaks there too says nothing about the design.

use super::verdict::{BrokenHow, OtherRuns, Tolerance, conclude};
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::trace::{Ended, EventKind, StepOutcome};
use crate::engine::simulation::{Pass, PassOutcome, Trace, World, end_of, run};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, Point, Program, Request, Scenario, Side, Trigger, TriggerKind};
use crate::model::sql::Statement;
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

/// An input that is later by less than this has only waited for its turn.
const ON_TIME: Millis = 20;

pub(crate) struct InputsAlone {
    scenario: Rc<Scenario>,
    standing: Vec<Fault>,
    tolerance: Tolerance,
    events_max: u32,
    /// The run without an added fault.
    usual: OnceCell<Trace>,
    /// Many faults change the inputs in the same way.
    known: RefCell<Vec<(ChangedInputs, Vec<BrokenHow>)>>,
}

/// The promises that break without the fault, if the inputs are changed in the same way.
pub(crate) struct InputHarm {
    pub broken: Vec<BrokenHow>,
    /// An input or a part of it is left out, and not only late.
    pub lacks_input: bool,
}

#[derive(Clone, Default, PartialEq)]
struct ChangedInputs {
    /// The times at which each `at` block runs.
    rounds: Vec<(Millis, TriggerBlock)>,
    /// The blocks whose times are not those of the text.
    blocks: BTreeSet<TriggerBlock>,
    /// Ends an input between two of its items.
    stop: Option<Fault>,
    lacks_input: bool,
}

/// One run of an `at` block.
struct InputPass<'t> {
    trace: &'t Trace,
    pass: &'t Pass,
    block: TriggerBlock,
    /// Its steps that have written or called something for good.
    effects: Vec<EventId>,
}

impl InputsAlone {
    pub fn new(scenario: &Rc<Scenario>, standing: &[Fault], tolerance: &Tolerance, events_max: u32) -> InputsAlone {
        InputsAlone {
            scenario: Rc::clone(scenario),
            standing: standing.to_vec(),
            tolerance: tolerance.clone(),
            events_max,
            usual: OnceCell::new(),
            known: RefCell::default(),
        }
    }

    /// True if each promise that a crash breaks also breaks by the inputs alone.
    pub fn excuses_crash(&self, crash: &Fault) -> bool {
        let services = &self.scenario.program.services;
        let crashed = crash
            .process()
            .and_then(|process| services.iter().find(|service| service.name == process.service));
        let runs_inputs =
            |trigger: &Trigger| matches!(trigger.kind, TriggerKind::At { .. } | TriggerKind::Handle { .. });
        if crashed.is_some_and(|service| !service.triggers.iter().any(runs_inputs)) {
            return false;
        }
        let trace = self.run_with(crash);
        let Some(harm) = self.harm(&trace) else {
            return false;
        };
        let broken = self.broken(&self.scenario, &trace.last, trace.ended);
        broken.iter().all(|how| harm.broken.contains(how))
    }

    pub fn run_with(&self, fault: &Fault) -> Trace {
        let faults = [&self.standing[..], std::slice::from_ref(fault)].concat();
        run(&self.scenario.program, &faults, self.events_max)
    }

    /// `None` if the fault of this run has changed no input, or has stopped one in the middle of an item.
    pub fn harm(&self, faulted: &Trace) -> Option<InputHarm> {
        let usual = (self.usual).get_or_init(|| run(&self.scenario.program, &self.standing, self.events_max));
        if delays_lone_message(faulted) {
            return Some(InputHarm {
                broken: self.broken(&self.scenario, &faulted.last, faulted.ended),
                lacks_input: false,
            });
        }
        let changed = ChangedInputs::of(usual, faulted)?;
        let lacks_input = changed.lacks_input;
        if let Some((_, broken)) = self.known.borrow().iter().find(|(known, _)| *known == changed) {
            let broken = broken.clone();
            return Some(InputHarm { broken, lacks_input });
        }

        let mut scenario = Scenario::clone(&self.scenario);
        changed.apply(Rc::make_mut(&mut scenario.program));
        let faults = Vec::from_iter(self.standing.iter().chain(&changed.stop).cloned());
        let (world, ended) = end_of(&scenario.program, &faults, self.events_max);
        let mut broken = self.broken(&scenario, &world, ended);
        // A promise that breaks without any change has another cause.
        let anyway = self.broken(&self.scenario, &usual.last, usual.ended);
        broken.retain(|how| !anyway.contains(how));
        self.known.borrow_mut().push((changed, broken.clone()));
        Some(InputHarm { broken, lacks_input })
    }

    fn broken(&self, scenario: &Scenario, world: &World, ended: Ended) -> Vec<BrokenHow> {
        let tolerance = Tolerance {
            missed_faults: true,
            later_changes: true,
            ..self.tolerance.clone()
        };
        let conclusion = conclude(
            scenario,
            &self.standing,
            world,
            ended,
            &OtherRuns::default(),
            &tolerance,
        );
        Vec::from_iter(
            conclusion
                .findings
                .iter()
                .map(|finding| (finding.promise, finding.kind)),
        )
    }
}

impl ChangedInputs {
    fn of(usual: &Trace, faulted: &Trace) -> Option<ChangedInputs> {
        let (mut changed, mut late) = (ChangedInputs::default(), Vec::new());
        let (usual_passes, mut passes) = (InputPass::all(usual), InputPass::all(faulted));
        for input in &usual_passes {
            // An input that is kept out has no pass, and a pause holds one back.
            let is_kept_out = input.is_kept_out_of(faulted, &passes);
            let position = passes.iter().position(|other| other.block == input.block);
            let found = position
                .filter(|_| !is_kept_out)
                .map(|position| passes.remove(position));
            let kept = found.as_ref().map_or(0, |found| found.effects.len());
            // A block that only finds no work was not stopped: the fault has struck elsewhere.
            let is_stopped = kept < input.effects.len() && found.as_ref().map_or(is_kept_out, InputPass::is_stopped);
            if is_stopped {
                changed.lacks_input = true;
                changed.blocks.insert(input.block);
            }
            match found {
                Some(_) if is_stopped && kept == 0 => {}
                Some(found) => {
                    if is_stopped {
                        changed.stop = Some(input.stop_before_item(kept)?);
                    }
                    match found.resumes_at(input) {
                        Some(time) => late.push((time, found.lateness(input), input)),
                        None => changed.rounds.push((input.begins_at(), input.block)),
                    }
                }
                None if is_stopped => {}
                None => changed.rounds.push((input.begins_at(), input.block)),
            }
        }

        // A late input must not meet another one: that race would be a fault of its own. But those that a pause holds back resume together.
        let resume_together = late.len() > 1 && matches!(faulted.faults().last(), Some(Fault::Pause(..)));
        let duration = usual_passes.iter().map(InputPass::duration).max().unwrap_or(0) + 1;
        for (index, (mut time, lateness, input)) in late.into_iter().enumerate() {
            if resume_together {
                // The pass that the pause has interrupted goes on first.
                time = input.begins_at() + lateness + Millis::from(index > 0);
            } else {
                while changed.rounds.iter().any(|(other, _)| (other - time).abs() < duration) {
                    time += duration;
                }
            }
            changed.rounds.push((time, input.block));
            changed.blocks.insert(input.block);
        }
        (!changed.blocks.is_empty()).then_some(changed)
    }

    fn apply(&self, program: &mut Program) {
        for block in &self.blocks {
            let triggers = &mut program.services[usize::from(block.service)].triggers;
            let written = triggers[usize::from(block.trigger)].clone();
            // Nothing calls this handler, so the block runs only at its new times.
            triggers[usize::from(block.trigger)].kind = TriggerKind::Handle {
                name: "".into(),
                parameters: Vec::new(),
            };
            for &(at, _) in self.rounds.iter().filter(|(_, other)| other == block) {
                let kind = TriggerKind::At { at, times: 1, every: 0 };
                triggers.push(Trigger { kind, ..written });
            }
        }
    }
}

impl<'t> InputPass<'t> {
    /// Those of services with one instance. With more, each runs the same block.
    fn all(trace: &'t Trace) -> Vec<InputPass<'t>> {
        let program = &trace.program;
        let facts = program
            .relations()
            .flat_map(|relation| trace.last.facts(relation).iter());
        let lasting = BTreeSet::from_iter(facts.map(|fact| fact.stamp.event));
        let mut inputs = Vec::new();
        for (index, pass) in trace.history().passes.iter().enumerate() {
            let Some(block) = trace.block_of(pass) else { continue };
            if matches!(block.kind(program), TriggerKind::At { .. }) && block.service(program).instances == 1 {
                let effects = effects_of(trace, index, &lasting);
                inputs.push(InputPass {
                    trace,
                    pass,
                    block,
                    effects,
                });
            }
        }
        inputs
    }

    fn time_of(&self, step: EventId) -> Millis {
        self.trace.events[step as usize].at
    }

    fn begins_at(&self) -> Millis {
        self.trace.events[self.pass.steps[0] as usize].sent_at
    }

    fn duration(&self) -> Millis {
        self.pass
            .steps
            .last()
            .map_or(0, |last| self.time_of(*last) - self.begins_at())
    }

    fn is_stopped(&self) -> bool {
        let has_failed = |step: &EventId| match &self.trace.events[*step as usize].kind {
            EventKind::Step { outcome, .. } => {
                matches!(outcome, StepOutcome::Failed(_) | StepOutcome::RequestLost { .. })
            }
            _ => false,
        };
        self.pass.end != PassOutcome::Done || self.effects.is_empty() && self.pass.steps.iter().any(has_failed)
    }

    /// True if the process of this usual pass is not there at its time, or crashes before its first step has ended.
    fn is_kept_out_of(&self, faulted: &Trace, passes: &[InputPass<'_>]) -> bool {
        let line = self.block.service(&self.trace.program).triggers[usize::from(self.block.trigger)].line;
        let (begins_at, instance) = (self.begins_at(), Some(self.pass.instance));
        let has_begun = || {
            passes
                .iter()
                .any(|other| other.block == self.block && other.begins_at() == begins_at)
        };
        faulted.events.iter().any(|event| match event.kind {
            EventKind::RequestRefused { line: refused } => refused == line && event.at == begins_at,
            EventKind::Crash { .. } => {
                event.instance == instance
                    && (begins_at..=begins_at + self.duration()).contains(&event.at)
                    && !has_begun()
            }
            _ => false,
        })
    }

    /// The time by which its last effect is later than usual.
    fn lateness(&self, usual: &InputPass<'_>) -> Millis {
        // A client that repeats a request can add an effect.
        let count = self.effects.len().min(usual.effects.len());
        match (self.effects.last(), usual.effects[..count].last()) {
            (Some(last), Some(usual_last)) => self.time_of(*last) - usual.time_of(*usual_last),
            _ => 0,
        }
    }

    /// The time of the step that was held up or that its client has repeated, if the last effect is later than usual.
    fn resumes_at(&self, usual: &InputPass<'_>) -> Option<Millis> {
        let (last, lateness) = (self.effects.last()?, self.lateness(usual));
        if lateness < ON_TIME {
            return None;
        }
        let mut steps = self.pass.steps.iter().zip(&usual.pass.steps);
        let held = steps.find(|(step, other)| self.time_of(**step) - usual.time_of(**other) >= lateness - ON_TIME);
        Some(self.time_of(held.map_or(*last, |(step, _)| *step)))
    }

    /// The fault that ends this usual pass after some of its effects. `None` unless a new item begins there: the same statement comes
    /// again, or a message for the same queue.
    fn stop_before_item(&self, kept: usize) -> Option<Fault> {
        let (first, next) = (self.effects[0], self.effects[kept]);
        let (one, other) = (self.trace.request(first)?, self.trace.request(next)?);
        let is_like_first = match (one, other) {
            (Request::Publish { destination, .. }, Request::Publish { destination: same, .. }) => destination == same,
            _ => self.trace.line_of_step(first) == self.trace.line_of_step(next),
        };
        let before = Point {
            side: Side::Before,
            step: self.trace.step_name_of(next)?,
        };
        is_like_first.then_some(Fault::Crash(before, Some(1)))
    }
}

/// True if the fault holds up an input that is nothing but one message. That run is itself the run with the input moved, even if the
/// message has a number from a counter.
fn delays_lone_message(faulted: &Trace) -> bool {
    let Some(Fault::Delay(visits, _)) = faulted.faults().last() else {
        return false;
    };
    InputPass::all(faulted).iter().any(|input| match input.pass.steps[..] {
        [step] => {
            matches!(faulted.request(step), Some(Request::Publish { .. }))
                && input.pass.end == PassOutcome::Done
                && faulted.step_name_of(step).as_ref() == Some(&visits.first)
        }
        _ => false,
    })
}

/// The writing steps of a pass up to its last lasting change. `lasting` has the events of all such changes.
fn effects_of(trace: &Trace, pass: usize, lasting: &BTreeSet<EventId>) -> Vec<EventId> {
    let passes = &trace.history().passes;
    let called = passes
        .iter()
        .enumerate()
        .skip(pass)
        .filter(|(_, other)| other.caller == Some(pass));
    let mut effects = Vec::from_iter(called.flat_map(|(callee, _)| effects_of(trace, callee, lasting)));

    let steps = &passes[pass].steps;
    let end = steps
        .iter()
        .rposition(|step| lasting.contains(step))
        .map_or(0, |last| last + 1);
    effects.extend(steps[..end].iter().filter(|step| {
        let request = trace.request(**step);
        let is_commit = matches!(request.and_then(Request::sql), Some((_, Statement::Commit)));
        !is_commit && request.is_some_and(|request| !trace.program.written_by(request).is_empty())
    }));
    effects.sort_unstable();
    effects
}
