//! Removes one input of a service, and finds the inputs that go with a part.
//!
//! An input is first moved into a service of its own, which is then removed like any other. One that only sets a status goes with its
//! queue. Any other keeps that queue in the text.

use super::extent::Obstacle;
use crate::change::edits::building::flow::{Flow, line_of};
use crate::change::edits::building::refusal::Refusal;
use crate::change::edits::reading::editable::Editable;
use crate::language::outline::Words;
use crate::language::parse_if_valid;
use crate::model::program::design::StepFacts;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Program, Relation, Scenario};

/// One step of a removal. It has keys, because each step changes the numbers of the parts.
pub(super) enum Removed {
    Part(String),
    Input { service: String, queue: String },
}

impl Removed {
    fn input(program: &Program, service: u16, queue: u16) -> Removed {
        Removed::Input {
            service: Part::Service(service).key(program),
            queue: Part::Queue(queue).key(program),
        }
    }

    /// Returns a text in which it is a part. `None` if it is gone.
    pub fn as_part(&self, text: &str, scenario: &Scenario) -> Result<Option<(String, Scenario, Part)>, Obstacle> {
        let program = &scenario.program;
        let (service, queue) = match self {
            Removed::Part(key) => {
                return Ok(Part::find(program, key).map(|part| (text.to_owned(), scenario.clone(), part)));
            }
            Removed::Input { service, queue } => (Part::find(program, service), Part::find(program, queue)),
        };
        let (Some(Part::Service(service)), Some(Part::Queue(queue))) = (service, queue) else {
            return Ok(None);
        };
        let editable = Editable::new(text, scenario);
        let mut receivers = Flow::of(&editable).receivers(queue).into_iter();
        let Some(block) = receivers.find(|block| block.service == service) else {
            return Ok(None);
        };
        let split = in_own_service(&editable, block).and_then(|text| {
            let last = Part::Service(program.services.len() as u16);
            parse_if_valid(&text).map(|scenario| (text, scenario, last))
        });
        split
            .map(Some)
            .ok_or_else(|| Obstacle::NeededBy(Part::Service(service).name(program).to_owned()))
    }
}

fn in_own_service(editable: &Editable<'_>, block: TriggerBlock) -> Option<String> {
    let (service, lines) = (
        editable.declaration(Part::Service(block.service))?,
        editable.lines(line_of(editable, block)?),
    );
    let rest_of_head = &editable.text[service.words[1].span().end..service.words.span().end];
    let last = editable.lines(editable.declared("service").next_back()?);
    let head = editable.new_lines(
        last.end,
        last.start,
        &format!("service {}{rest_of_head}", editable.unused("Input")),
    );
    let moved = (last.end..last.end, editable.whole(&lines));
    Some(editable.spliced(vec![(lines, String::new()), head, moved]))
}

/// The part comes last.
pub(super) fn going_with_part(editable: &Editable<'_>, part: Part) -> Vec<Removed> {
    let (program, flow) = (&editable.scenario.program, Flow::of(editable));
    let only_from = |service: u16, queue: &u16| {
        let writers = flow.writers(Relation::Queue(*queue));
        !writers.is_empty() && writers.iter().all(|writer| writer.service == service)
    };
    let queues = match part {
        Part::Queue(queue) => with_other_refusals(editable, queue),
        Part::Outside(party) => Vec::from_iter(program.outsides[usize::from(party)].callback.map(|hooks| hooks.queue)),
        Part::Service(service) => (0..program.queues.len() as u16)
            .filter(|queue| only_from(service, queue))
            .collect(),
        _ => Vec::new(),
    };

    let mut removed = Vec::new();
    for queue in &queues {
        let readers = flow.receivers(*queue).into_iter();
        let readers =
            readers.filter(|block| Part::Service(block.service) != part && only_sets_status(editable, *block));
        removed.extend(readers.map(|block| Removed::input(program, block.service, *queue)));
    }
    let parts = match part {
        Part::Queue(_) => queues.into_iter().map(Part::Queue).collect(),
        _ => vec![part],
    };
    removed.extend(parts.into_iter().map(|part| Removed::Part(part.key(program))));
    removed
}

/// Web hooks and refusals go with the input for which they are sent.
pub(super) fn going_with_input(editable: &Editable<'_>, service: u16, input: usize) -> Vec<Removed> {
    let program = &editable.scenario.program;
    let inputs = ServiceInput::all(program, service);
    let Some(queue) = inputs.get(input).and_then(|input| input.queue(program)) else {
        return Vec::new();
    };
    let mut removed = vec![Removed::input(program, service, queue)];
    if program.sender_of_hooks(queue).is_some() || Refusal::of(editable).is_some_and(|refusal| refusal.queue == queue) {
        removed.extend(going_with_part(editable, Part::Queue(queue)));
    }
    removed
}

/// The queue in which the first service gets the refusals stands for all their copies.
fn with_other_refusals(editable: &Editable<'_>, queue: u16) -> Vec<u16> {
    let refusal = Refusal::of(editable).filter(|refusal| refusal.queue == queue);
    refusal.map_or_else(|| vec![queue], |refusal| refusal.queues(editable))
}

/// False for the only input of a service.
fn only_sets_status(editable: &Editable<'_>, block: TriggerBlock) -> bool {
    let program = &editable.scenario.program;
    let sets_status = |step: &StepFacts<'_>| match step.assignments()[..] {
        [(table, column, _)] => program.status_column(table).is_some_and(|(status, _)| status == column),
        _ => false,
    };
    let mut facts = editable.passes().filter(|facts| facts.block == block);
    ServiceInput::all(program, block.service).len() > 1
        && facts.all(|facts| {
            facts
                .steps
                .iter()
                .all(|step| !step.has_effect() || sets_status(step) || step.is_inbox_entry())
        })
}
