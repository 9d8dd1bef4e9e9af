//! Plans the races between an input and a poller that the times of the text keep apart. The input is moved next to a pass of the poller,
//! and one step is slow for just long enough that they overlap.
//!
//! The passes come from a run in which the input stays away: the next one with work, and each later one that does something new, as
//! after an age that the poller waits for. A race counts only if the promises hold with the input before that pass, and with it behind.

use super::probe::{Probe, ProbeStandard, ProbedText};
use super::slow_step::{MARGIN, TimedPass, can_race, delay_until, rounded_up, shortest_timeout, timed_passes};
use crate::base::value::{Duration, Millis};
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::engine::simulation::{Trace, run};
use crate::judge::verdict::judge;
use crate::language::outline::{Outline, WordKind};
use crate::language::parse_if_valid;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, Pc, Request, Scenario, TriggerKind};
use crate::search::comparison::Comparison;
use crate::search::doubt::Inputs;
use crate::search::events_with_fault;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Inputs that are moved, from the first on.
const INPUTS_MAX: usize = 4;
/// Passes of pollers to which one input is moved.
const PASSES_MAX: usize = 3;

pub(super) fn poller_races(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let (program, passes) = (&subject.scenario.program, timed_passes(subject));
    let mut seen = Vec::new();
    let inputs = passes.iter().filter(|input| {
        let is_input = matches!(input.block.kind(program), TriggerKind::At { .. });
        if !is_input || seen.contains(&input.block) {
            return false;
        }
        seen.push(input.block);
        TriggerBlock::all(program).any(|block| is_rival_poller(subject, input, block))
    });
    inputs
        .take(INPUTS_MAX)
        .flat_map(|input| races_of(subject, input))
        .collect()
}

fn is_rival_poller(subject: &ProbedText, input: &TimedPass<'_>, block: TriggerBlock) -> bool {
    let program = &subject.scenario.program;
    matches!(block.kind(program), TriggerKind::Every(_)) && can_race(program, input.block, block)
}

fn races_of(subject: &ProbedText, input: &TimedPass<'_>) -> Vec<Probe> {
    let Some(absent) = without_input(subject, input) else {
        return Vec::new();
    };
    let mut seen = BTreeSet::new();
    let polls = timed_passes(&absent).into_iter().filter(|poll| {
        poll.begins_at > input.begins_at
            && is_rival_poller(subject, input, poll.block)
            && seen.insert((poll.block.service, work_of(absent.trace(), poll)))
    });
    let races = polls
        .take(PASSES_MAX)
        .filter_map(|poll| races_with(subject, input, &poll));
    races.flatten().collect()
}

/// The run in which the first step of the input is held up to the end.
fn without_input(subject: &ProbedText, input: &TimedPass<'_>) -> Option<ProbedText> {
    let first = subject.step_name(*input.pass.steps.first()?)?;
    let held_up = Fault::Delay(first.into(), subject.trace().ended_at + MARGIN);
    let trace = run(
        &subject.scenario.program,
        &subject.faults_with(&held_up),
        subject.events_max(),
    );
    Some(with_run(Rc::clone(&subject.text), Rc::clone(&subject.scenario), trace))
}

/// The places of the steps of a pass, each with whether it found nothing.
fn work_of(trace: &Trace, poll: &TimedPass<'_>) -> BTreeSet<(Pc, bool)> {
    let work = poll.pass.steps.iter().filter_map(|id| {
        let EventKind::Step { outcome, .. } = &trace.events.get(*id as usize)?.kind else {
            return None;
        };
        Some((trace.history().step(*id)?.pc, *outcome == StepOutcome::Rows(0)))
    });
    work.collect()
}

/// Either pass is slow while the other one runs.
fn races_with(subject: &ProbedText, input: &TimedPass<'_>, poll: &TimedPass<'_>) -> Option<Vec<Probe>> {
    let duration = rounded_up(input.ends_at - input.begins_at);
    let (early, late) = (poll.begins_at / MARGIN * MARGIN - duration, rounded_up(poll.ends_at));
    let has_steps = input.pass.steps.len() > 1 || poll.pass.steps.len() > 1;
    // A longer delay would ask another question: what a lease or a timeout does.
    if !has_steps || early < 0 || late + duration - early > shortest_timeout(subject) / 2 {
        return None;
    }

    let before = with_input_at(subject, input.block, early)?;
    let behind = with_input_at(subject, input.block, late)?;
    let mut probes = slowed(&before, (input.block, early), late);
    probes.extend(slowed(&behind, (poll.block, poll.begins_at), late + duration));
    Some(probes)
}

/// `None` if the input breaks a promise at that time: the order of the inputs is a part of the story.
fn with_input_at(subject: &ProbedText, input: TriggerBlock, time: Millis) -> Option<Rc<ProbedText>> {
    let line = input.service(&subject.scenario.program).triggers[usize::from(input.trigger)].line;
    let outline = Outline::new(&subject.text);
    let block = outline.members("service", "at").find(|block| block.line == line)?;
    let written = block
        .words
        .get(1)
        .filter(|word| matches!(word.kind, WordKind::Time(_)))?;
    let text = outline.spliced(vec![(written.span(), Duration(time).to_string())]);

    let scenario = parse_if_valid(&text)?;
    let trace = run(&scenario.program, subject.trace().faults(), subject.events_max());
    let holds = trace.can_be_swept() && judge(&scenario, &trace.last).is_empty();
    holds.then(|| Rc::new(with_run(text.into(), Rc::new(scenario), trace)))
}

fn with_run(text: Rc<str>, scenario: Rc<Scenario>, trace: Trace) -> ProbedText {
    let events_max = events_with_fault(trace.last.event_count());
    ProbedText {
        text,
        comparison: Rc::new(Comparison::new(&scenario, trace, events_max)),
        scenario,
        inputs: Inputs::Moved,
        is_lengthened: false,
        rule: None,
    }
}

/// One probe for each later step of the first pass that a block begins from a time on.
fn slowed(subject: &Rc<ProbedText>, (block, from): (TriggerBlock, Millis), until: Millis) -> Vec<Probe> {
    let passes = timed_passes(subject);
    let is_wanted = |timed: &&TimedPass<'_>| timed.block == block && (from..until).contains(&timed.begins_at);
    let Some(slow) = passes.iter().find(is_wanted) else {
        return Vec::new();
    };

    let (trace, mut seen) = (subject.trace(), BTreeSet::new());
    let steps = slow.pass.steps.iter().skip(1).copied();
    steps
        .filter(|id| !matches!(trace.request(*id), Some(Request::Sleep(_))))
        .filter(|id| seen.insert(trace.history().step(*id).map(|step| step.pc)))
        .filter_map(|id| delay_until(subject, id, until))
        .map(|fault| Probe {
            subject: Rc::clone(subject),
            fault,
            standard: ProbeStandard::Promises,
        })
        .collect()
}
