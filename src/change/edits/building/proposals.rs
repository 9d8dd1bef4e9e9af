//! The table of additions: which of them the menu of each part lists, and which a drag from its "+" can make.

use super::answers::{ItemRow, input_for, read_by};
use super::draft::{AdditionKind, Draft, Proposal};
use super::refunds::refunding;
use super::refusal::Refusal;
use super::refusing::refusing;
use super::{callbacks, consumers, jobs, steps};
use crate::change::edits::reading::editable::Editable;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;

/// `input` is the number of the input of a service.
pub(super) fn of_menu(editable: &Editable<'_>, part: Part, input: usize) -> Vec<Proposal> {
    match part {
        Part::Service(service) => of_service(editable, service, input).unwrap_or_default(),
        Part::Queue(queue) => [consumers::proposals(editable, queue), readers(editable, queue)].concat(),
        Part::Outside(party) => of_provider(editable, party),
        Part::Table { .. } => vec![Proposal::new(
            AdditionKind::Job,
            Vec::from_iter(jobs::polling(editable, part)),
        )],
        Part::Database(_) | Part::Broker(_) => Vec::new(),
    }
}

/// Each has the part on which the "+" is dropped.
pub(super) fn of_drag(editable: &Editable<'_>, part: Part, input: usize) -> Vec<Proposal> {
    let mut proposals = match part {
        Part::Service(service) => answers(editable, service, input),
        Part::Queue(queue) => [readers(editable, queue), refunds(editable, queue)].concat(),
        Part::Outside(party) => of_provider(editable, party),
        Part::Table { .. } | Part::Database(_) | Part::Broker(_) => Vec::new(),
    };
    proposals.retain(|proposal| proposal.other.is_some());
    proposals
}

fn of_service(editable: &Editable<'_>, service: u16, input: usize) -> Option<Vec<Proposal>> {
    let program = &editable.scenario.program;
    let input = ServiceInput::all(program, service).into_iter().nth(input)?;
    let mut proposals = steps::proposals(editable, &input);
    if input.queue(program).is_some() {
        proposals.push(Proposal::new(
            AdditionKind::Refusal,
            refusing(editable, input.blocks[0]),
        ));
    }
    if let Some(refusal) = Refusal::of(editable) {
        proposals.push(Proposal::new(
            AdditionKind::Undo,
            read_by(editable, refusal.queue, service, None),
        ));
    }
    Some(proposals)
}

fn readers(editable: &Editable<'_>, queue: u16) -> Vec<Proposal> {
    let services = 0..editable.scenario.program.services.len() as u16;
    let reader = |service| {
        Proposal::new(AdditionKind::Reader, read_by(editable, queue, service, None)).with(Part::Service(service))
    };
    let can_read = |service: &u16| {
        input_for(editable, queue, *service).is_none() && ItemRow::of_service(editable, *service).is_some()
    };
    services.filter(can_read).map(reader).collect()
}

fn of_provider(editable: &Editable<'_>, party: u16) -> Vec<Proposal> {
    let Some(caller) = callbacks::caller_of(editable, party) else {
        return Vec::new();
    };
    vec![
        Proposal::new(
            AdditionKind::Callback,
            callbacks::calling_back(editable, party).unwrap_or_default(),
        )
        .with(Part::Service(caller)),
        Proposal::new(AdditionKind::Refund, refunding(editable, party).unwrap_or_default()),
    ]
}

/// From the queue of the refusals to each provider.
fn refunds(editable: &Editable<'_>, queue: u16) -> Vec<Proposal> {
    if !Refusal::of(editable).is_some_and(|refusal| refusal.queues(editable).contains(&queue)) {
        return Vec::new();
    }
    let refund = |party| {
        Proposal::new(AdditionKind::Refund, refunding(editable, party).unwrap_or_default()).with(Part::Outside(party))
    };
    let providers = 0..editable.scenario.program.outsides.len() as u16;
    providers.map(refund).collect()
}

/// From a service to another: *sends an event*, and *read by* that other one.
fn answers(editable: &Editable<'_>, sender: u16, input: usize) -> Vec<Proposal> {
    let program = &editable.scenario.program;
    let input = ServiceInput::all(program, sender).into_iter().nth(input);
    let mut steps = input
        .map_or_else(Vec::new, |input| steps::proposals(editable, &input))
        .into_iter();
    let events = steps
        .find(|step| step.kind == AdditionKind::Event)
        .map_or_else(Vec::new, |event| event.drafts);

    let answer = |reader: u16| {
        let drafts = events.iter().filter_map(|event| read_event(editable, event, reader));
        Proposal::new(AdditionKind::Answer, drafts.flatten().collect()).with(Part::Service(reader))
    };
    let readers = (0..program.services.len() as u16).filter(|reader| *reader != sender);
    readers
        .filter(|reader| ItemRow::of_service(editable, *reader).is_some())
        .map(answer)
        .collect()
}

fn read_event(editable: &Editable<'_>, event: &Draft, reader: u16) -> Option<Vec<Draft>> {
    let drafts = editable.then(&event.text, |now| {
        match Part::find(&now.scenario.program, event.new_part.as_ref()?)? {
            Part::Queue(queue) => Some(read_by(now, queue, reader, None)),
            _ => None,
        }
    })?;
    Some(
        drafts
            .into_iter()
            .map(|draft| Draft {
                replaces_promise: false,
                ..draft
            })
            .collect(),
    )
}
