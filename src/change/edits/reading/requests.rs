//! The requests that can go through an outbox: messages, calls of outside parties, and calls of services whose result nothing reads.

use super::editable::{Editable, name_before_columns};
use super::field_types::FieldSample;
use super::words::{action, catches_refusal, does, is_inline, lines_of, mentions, name, variable};
use crate::engine::simulation::trace::EventKind;
use crate::language::outline::Word;
use crate::language::outline::{Block, Body, Statement, StatementKind, Words};
use crate::model::program::Request;
use crate::model::program::design::StepFacts;
use crate::model::program::value_flow::Holder;

/// Steps of a handler at which its arguments are looked up. Each costs a part of a run.
const LOOKUPS_MAX: usize = 8;

/// True for the `publish` or `call` itself, and not for a `try` or method around it.
pub fn is_request(editable: &Editable<'_>, statement: &Statement<'_>) -> bool {
    let line = statement.block;
    let is_sent = statement.kind == StatementKind::Send && does(line, &["publish", "call"]);
    is_sent || is_one_way_call(editable, line) && !is_inline(line)
}

/// True for a call of a service whose arguments a row can hold, and whose result nothing reads.
pub fn is_one_way_call(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    called_handler(editable, line).is_some_and(|handler| !is_result_read(editable, line) && !takes_rows(handler))
}

/// The requests of a block. Neighbours share a group, since a request that is made directly would overtake a stored one before it.
pub fn request_groups<'b, 'd>(editable: &Editable<'_>, body: &'b Body<'d>) -> Vec<&'b [Statement<'d>]> {
    let can_join = |request: &Statement<'_>| is_request(editable, request) && !is_awaited_call(editable, body, request);
    let groups = body.statements.chunk_by(|one, next| can_join(one) && can_join(next));
    groups.filter(|group| is_request(editable, &group[0])).collect()
}

/// True for a call of a service whose outcome its block records. It stays out of a group, so that its neighbours can leave without it.
fn is_awaited_call(editable: &Editable<'_>, body: &Body<'_>, request: &Statement<'_>) -> bool {
    let reacts = |handler: &Block<'_>| catches_refusal(handler) || editable.block_runs(handler, StepFacts::has_effect);
    let later = body
        .statements
        .iter()
        .filter(|other| other.lines.start >= request.lines.end);
    let mut later_lines = later.flat_map(lines_of);
    calls_service(editable, request.block)
        && (request.handlers.iter().any(reacts) || later_lines.any(|line| editable.runs(line, StepFacts::changes_rows)))
}

pub fn calls_service(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    editable.steps_at(line).any(StepFacts::calls_service)
}

/// The name of the queue, topic or outside party of a request; for a service `Billing.request`.
pub fn target<'d>(editable: &Editable<'d>, send: &'d Block<'d>) -> &'d str {
    let words = action(send).get(1..).unwrap_or_default();
    match words.locate("(").filter(|_| calls_service(editable, send)) {
        Some(open) => &editable.text[words[..open.start].span()],
        None => name(words).unwrap_or_default(),
    }
}

/// Each `publish` to a queue, or to a topic that has it, with its fields.
pub fn publishes<'e>(editable: &'e Editable<'e>, queue: &str) -> Vec<(&'e Block<'e>, &'e [Word<'e>])> {
    let mut topics = Vec::from_iter(editable.members("broker", "topic"));
    topics.retain(|topic| topic.words.behind("to").is_some_and(|queues| queues.has(queue)));
    let leads_there = |name: &str| name == queue || topics.iter().any(|topic| topic.name() == name);
    let lines = editable.service_blocks().filter(|line| does(line, &["publish"]));
    let sent = lines.filter(|line| name_before_columns(action(line)).is_some_and(leads_there));
    sent.filter_map(|line| Some((line, action(line).inside()?))).collect()
}

/// The `handle` that a line calls over the network.
pub fn called_handler<'e>(editable: &'e Editable<'_>, line: &Block<'_>) -> Option<&'e Block<'e>> {
    let (service, trigger) = editable.steps_at(line).find_map(|step| match step.request {
        Request::CallService { service, trigger, .. } => Some((usize::from(*service), usize::from(*trigger))),
        _ => None,
    })?;
    let handler = &editable.scenario.program.services[service].triggers[trigger];
    editable.path_to(handler.line).get(1).copied()
}

/// The lines that call a handler over the network.
pub fn calls_of_handler<'e>(editable: &'e Editable<'_>, handler: &Block<'_>) -> Vec<&'e Block<'e>> {
    let calls_it = |line: &&Block<'_>| called_handler(editable, line).is_some_and(|called| called.line == handler.line);
    editable.service_blocks().filter(calls_it).collect()
}

pub fn parameters<'d>(handler: &Block<'d>) -> Vec<&'d str> {
    let items = handler.words.inside().unwrap_or_default().items();
    items.into_iter().map(|item| item[0].text).collect()
}

/// The type of a new column for an argument of a handler.
pub fn argument_type(editable: &Editable<'_>, handler: &Block<'_>, parameter: &str) -> String {
    let (trace, lines) = (editable.trace(), editable.lines_run_by(handler));
    let steps = (0..).zip(&trace.events).filter_map(|(number, event)| match event.kind {
        EventKind::Step { line, .. } if lines.iter().any(|other| other.line == line) => Some((number, event.instance?)),
        _ => None,
    });
    let sample = steps.take(LOOKUPS_MAX).find_map(|(event, instance)| {
        let mut variables = trace.world_at(event).variables(&trace.program, instance).into_iter();
        let (name, value) = variables.find(|(name, _)| **name == *parameter)?;
        let (number, service, _) = trace.program.process(instance)?;
        let (slot, _) = (0..).zip(&service.local_names).find(|(_, local)| **local == name)?;
        let origins = editable.assignments().origins_of(Holder::Local(number, slot));
        Some(FieldSample { name, value, origins })
    });
    sample.map_or_else(|| "text".to_owned(), |sample| sample.column_type(editable))
}

fn is_result_read(editable: &Editable<'_>, call: &Block<'_>) -> bool {
    let (Some(result), [service, trigger, ..]) = (variable(call), &editable.path_to(call.line)[..]) else {
        return false;
    };
    let memories = service.children.iter().filter(|member| member.is("memory"));
    let mut lines = memories.chain(trigger.descendants());
    lines.any(|line| mentions(line.words.request(), result))
}

/// True if an argument is a row or a list, which no column can hold.
fn takes_rows(handler: &Block<'_>) -> bool {
    let lines = handler.descendants();
    parameters(handler).into_iter().any(|parameter| {
        let uses = [format!("{parameter} ."), format!("in {parameter}")];
        lines
            .iter()
            .any(|line| uses.iter().any(|phrase| line.words.has(phrase)))
    })
}
