//! The edit that takes a poison message out of the way: one that fails at each delivery, and so blocks its queue.
//!
//! The promises decide whether that message may go. If one of them counts it, the check finds it *dead-lettered*.

use super::declarations::{supports, without_rule};
use crate::base::limits::REPAIR_EVENTS;
use crate::base::value::{Row, Value};
use crate::change::edits::reading::editable::{Editable, free};
use crate::change::edits::reading::facts::StepFacts;
use crate::change::edits::reading::message_ids::identity;
use crate::change::edits::reading::words::mentions;
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{Pass, Trace, run};
use crate::language::outline::{Block, Splice};
use crate::model::program::part::Part;
use crate::model::program::product::Clause;
use crate::model::program::{Exhausted, FaultKind, QueueSchema, Relation, Request, TriggerKind};
use std::cell::LazyCell;

/// Deliveries after which a message is given up. The message `edit-clause` and docs/change-a-design.md repeat the number.
const DELIVERIES_MAX: u32 = 5;

/// Gives each queue with a poison message a delivery limit and a dead-letter queue.
pub fn dead_letter(editable: &Editable<'_>) -> Vec<String> {
    let program = &editable.scenario.program;
    // A refusal can stand for a bad message. After another fault a sound message fails, and has a better cure.
    let mut refusals = editable.scenario.bare_faults();
    refusals.retain(|fault| fault.kind() == FaultKind::Refuse);
    let trace = LazyCell::new(|| run(program, &refusals, REPAIR_EVENTS));

    let mut changes = Vec::new();
    for (queue, schema) in (0..).zip(&program.queues) {
        if can_get_limit(editable, queue, schema) && has_poison_message(editable, &trace, queue) {
            let line = editable.declaration(Part::Queue(queue));
            changes.extend(line.map(|line| with_limit(editable, line, schema)));
        }
    }
    editable.texts(changes)
}

/// A receiver without any `ack` gets every message again, and needs that statement instead.
fn can_get_limit(editable: &Editable<'_>, queue: u16, schema: &QueueSchema) -> bool {
    let mut receivers = editable
        .facts
        .iter()
        .filter(|block| matches!(block.kind, TriggerKind::Receive { queue: source, .. } if *source == queue));
    schema.rules.attempts.is_none()
        && supports(editable, schema, Clause::Attempts)
        && supports(editable, schema, Clause::Dead)
        && receivers.any(|receiver| receiver.steps.iter().any(StepFacts::acknowledges))
}

fn has_poison_message(editable: &Editable<'_>, trace: &Trace, queue: u16) -> bool {
    let mut remaining = trace.last.queue(queue).present();
    remaining.any(|message| {
        message.deliveries > 1
            && !repeats_earlier_message(editable, trace, queue, message.number)
            && fails_from_the_start(trace, queue, message.number)
    })
}

/// A second copy fails because the first one has done its work. An inbox cures that.
fn repeats_earlier_message(editable: &Editable<'_>, trace: &Trace, queue: u16, message: u32) -> bool {
    let field = identity(editable, &editable.scenario.program.queues[usize::from(queue)].name);
    let messages = trace.last.facts(Relation::Queue(queue));
    let Some(copy) = messages.iter().find(|fact| fact.identity == u64::from(message)) else {
        return false;
    };
    let has_same_id = |row: &Row| match copy.row.get(field) {
        None | Some(Value::Null) => *row == copy.row,
        id => row.get(field) == id,
    };
    let mut earlier = messages.iter().filter(|fact| fact.identity < copy.identity);
    earlier.any(|fact| has_same_id(&fact.row))
}

/// True if the first two passes of a message end at one step, before its `ack`. A pass that gets further has done work which the next
/// one trips over, or has only outlasted its lease.
fn fails_from_the_start(trace: &Trace, queue: u16, message: u32) -> bool {
    let history = trace.history();
    let mut passes = history
        .passes
        .iter()
        .filter(|pass| pass.message == Some((queue, u64::from(message))) && !pass.is_kept && pass.caller.is_none());
    let (Some(first), Some(second)) = (passes.next(), passes.next()) else {
        return false;
    };
    let last_step = |pass: &Pass| Some(history.step(*pass.steps.last()?)?.pc);
    last_step(first) == last_step(second) && !acknowledges(trace, first)
}

fn acknowledges(trace: &Trace, pass: &Pass) -> bool {
    let service = trace.program.service_of(pass.instance);
    let mut events = pass.steps.iter().filter_map(|step| trace.events.get(*step as usize));
    events.any(|event| match (&event.kind, service) {
        (EventKind::Step { step, line, .. }, Some(service)) => {
            matches!(service.request(*step, *line), Some(Request::Ack(_)))
        }
        _ => false,
    })
}

fn with_limit(editable: &Editable<'_>, line: &Block<'_>, schema: &QueueSchema) -> Vec<Splice> {
    let limit = format!(" attempts {DELIVERIES_MAX}");
    if matches!(schema.exhausted, Exhausted::Dead(_)) {
        return vec![editable.appended(&line.words, &limit)];
    }

    let dead = free(&format!("{}_dead", schema.name), |name| {
        let mut members = editable.declared("broker").flat_map(|broker| &broker.children);
        members.any(|member| mentions(&member.words, name))
    });
    let lines = editable.lines(line);
    let mut splices = Vec::from_iter(
        ["keep", "drop"]
            .iter()
            .filter_map(|rule| without_rule(editable, line, rule, 0)),
    );
    splices.push(editable.appended(&line.words, &format!("{limit} dead {dead}")));
    splices.push(editable.new_lines(lines.end, lines.start, &format!("queue {dead}")));
    splices
}
