//! The variants in which an input comes right after a pass of a poller that the times of the text keep away from it.
//!
//! A slow step can hold an input up until a poll has passed. But for the opposite race, the poll must have work while the input is yet to
//! come. Such passes are in the run in which the input stays away: the next one with work, and each later one that does something new.

use super::fault_lengths::{MARGIN, beyond};
use super::variant_text::{TimedPass, VariantText, can_race};
use crate::base::value::{Duration, Millis};
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::engine::simulation::{Trace, run};
use crate::judge::verdict::judge;
use crate::language::outline::{Outline, WordKind};
use crate::language::parse_if_valid;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, Pc, TriggerKind};
use crate::search::doubt::Inputs;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Inputs that are moved, from the first on.
const INPUTS_MAX: usize = 4;
/// Passes of pollers to which one input is moved.
const PASSES_MAX: usize = 3;

pub(super) fn all(design: &VariantText) -> Vec<VariantText> {
    let (program, passes) = (&design.scenario.program, design.passes());
    let mut seen = BTreeSet::new();
    let inputs = passes.iter().filter(|input| {
        matches!(input.block.kind(program), TriggerKind::At { .. })
            && seen.insert(input.block)
            && TriggerBlock::all(program).any(|block| is_rival_poller(design, input, block))
    });
    inputs
        .take(INPUTS_MAX)
        .flat_map(|input| beside_polls(design, input))
        .collect()
}

fn is_rival_poller(design: &VariantText, input: &TimedPass<'_>, block: TriggerBlock) -> bool {
    let program = &design.scenario.program;
    matches!(block.kind(program), TriggerKind::Every(_)) && can_race(program, input.block, block)
}

fn beside_polls(design: &VariantText, input: &TimedPass<'_>) -> Vec<VariantText> {
    let Some(absent) = without_input(design, input) else {
        return Vec::new();
    };
    let mut seen = BTreeSet::new();
    let polls = absent.passes().into_iter().filter(|poll| {
        poll.begins_at > input.begins_at
            && is_rival_poller(design, input, poll.block)
            && seen.insert((poll.block.service, work_of(absent.trace(), poll)))
    });
    let times = polls.take(PASSES_MAX).map(|poll| (poll.ends_at / MARGIN + 1) * MARGIN);
    // The inputs of a service keep their order.
    let program = &design.scenario.program;
    let next_input = design.passes().into_iter().find(|other| {
        other.begins_at > input.begins_at
            && other.block != input.block
            && other.block.service == input.block.service
            && matches!(other.block.kind(program), TriggerKind::At { .. })
    });
    times
        .filter(|time| next_input.as_ref().is_none_or(|next| *time < next.begins_at))
        .filter_map(|time| with_input_at(design, input.block, time))
        .collect()
}

/// The run in which the first step of the input is held up to the end.
fn without_input(design: &VariantText, input: &TimedPass<'_>) -> Option<VariantText> {
    let trace = design.trace();
    let held_up = Fault::Delay(trace.step_name_of(input.pass.steps[0])?.into(), beyond(trace.ended_at));
    let faults = [trace.faults(), &[held_up]].concat();
    let trace = run(&design.scenario.program, &faults, design.events_max());
    Some(VariantText::new(
        &design.text,
        Rc::clone(&design.scenario),
        trace,
        Inputs::Moved,
    ))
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

/// `None` if the input breaks a promise at that time: the order of the inputs is a part of the story.
fn with_input_at(design: &VariantText, input: TriggerBlock, time: Millis) -> Option<VariantText> {
    let line = input.service(&design.scenario.program).triggers[usize::from(input.trigger)].line;
    let outline = Outline::new(&design.text);
    let block = outline.members("service", "at").find(|block| block.line == line)?;
    let written = block
        .words
        .get(1)
        .filter(|word| matches!(word.kind, WordKind::Time(_)))?;
    let text = outline.spliced(vec![(written.span(), Duration(time).to_string())]);

    let scenario = parse_if_valid(&text)?;
    let trace = run(&scenario.program, design.trace().faults(), design.events_max());
    let holds = trace.can_be_swept() && judge(&scenario, &trace.last).is_empty();
    holds.then(|| VariantText {
        gap: Some(MARGIN),
        ..VariantText::new(&text, Rc::new(scenario), trace, Inputs::Moved)
    })
}
