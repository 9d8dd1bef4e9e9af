//! The edits that add a dead-letter queue. Two take a poison message out of the way: one that fails at each delivery, and so blocks
//! its queue. One keeps a sound message whose attempts an outage has used up.
//!
//! The promises decide whether that message may go. If one of them counts it, the check finds it *dead-lettered*.

use super::declarations::{supports, without_rule};
use super::errors::ERRORS_OF_OTHERS;
use crate::base::limits::REPAIR_EVENTS;
use crate::base::value::{Row, Value};
use crate::change::edits::reading::editable::{Editable, free};
use crate::change::edits::reading::message_ids::identity;
use crate::change::edits::reading::words::{action, is_inline, mentions};
use crate::change::edits::writing::blocks::{indented, replaced, with_block};
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{Pass, Trace, run};
use crate::language::outline::{Block, Body, Splice};
use crate::model::program::design::StepFacts;
use crate::model::program::part::Part;
use crate::model::program::product::Clause;
use crate::model::program::{
    EffectCount, Exhausted, FaultKind, Promise, PromiseKind, QueueSchema, Relation, Request, TriggerKind,
};
use std::cell::LazyCell;

/// Deliveries after which a message is given up. The message `edit-clause` and docs/change-a-design.md repeat the number.
const DELIVERIES_MAX: u32 = 5;

/// Gives each queue with a poison message a delivery limit and a dead-letter queue.
pub fn dead_letter(editable: &Editable<'_>) -> Vec<String> {
    let poisoned = poisoned_queues(editable, Clause::Attempts).into_iter();
    editable.texts(
        poisoned
            .map(|(line, schema)| with_dead_letters(editable, line, schema, &format!(" attempts {DELIVERIES_MAX}"))),
    )
}

/// Gives each queue that limits its attempts a dead-letter queue.
pub fn keep_dead_letters(editable: &Editable<'_>) -> Vec<String> {
    let limited = editable
        .queues()
        .filter(|(_, schema)| loses_exhausted(editable, schema));
    editable.texts(limited.map(|(line, schema)| with_dead_letters(editable, line, schema, "")))
}

/// The same for the queue of one receiver, if its promises ask for an effect.
pub fn in_handler(editable: &Editable<'_>, trigger: &Block<'_>) -> Vec<String> {
    let is_owed = editable.scenario.promises.iter().any(asks_for_effect);
    let Some(&TriggerKind::Receive { queue, .. }) = editable.facts_of(trigger).map(|block| block.kind) else {
        return Vec::new();
    };
    let schema = &editable.scenario.program.queues[usize::from(queue)];
    let line = editable.declaration(Part::Queue(queue));
    let line = line.filter(|_| is_owed && loses_exhausted(editable, schema));
    Vec::from_iter(line.map(|line| editable.spliced(with_dead_letters(editable, line, schema, ""))))
}

fn asks_for_effect(promise: &Promise) -> bool {
    match promise.kind {
        PromiseKind::Each { count, .. } => count != EffectCount::AtMostOne,
        _ => true,
    }
}

/// A dead-letter queue gets none of its own, and a queue that nobody reads needs none.
fn loses_exhausted(editable: &Editable<'_>, schema: &QueueSchema) -> bool {
    let queues = &editable.scenario.program.queues;
    let is_own = |queue: u16| std::ptr::eq(&queues[usize::from(queue)], schema);
    let is_read = editable
        .passes()
        .any(|block| matches!(block.kind, TriggerKind::Receive { queue, .. } if is_own(*queue)));
    let is_dead = queues
        .iter()
        .any(|other| matches!(other.exhausted, Exhausted::Dead(dead) if is_own(dead)));
    let is_limited = schema.rules.attempts.is_some() && !schema.has_dead_letter_queue();
    is_limited && is_read && !is_dead && supports(editable, schema, Clause::Dead)
}

/// Where the product counts no deliveries, the receiver itself moves a message that it must refuse to a dead-letter queue.
pub fn reject_poison(editable: &Editable<'_>) -> Vec<String> {
    let (bodies, mut poisoned) = (editable.bodies(), poisoned_queues(editable, Clause::NackDead));
    poisoned.retain(|(_, schema)| !supports(editable, schema, Clause::Attempts));
    editable.texts(poisoned.into_iter().filter_map(|(line, schema)| {
        let mut splices = with_dead_letters(editable, line, schema, "");
        let receives =
            |body: &&Body<'_>| body.is_outermost() && body.message().is_some_and(|(queue, _)| *queue == *schema.name);
        for body in bodies.iter().filter(receives) {
            splices.extend(rejecting(editable, body)?);
        }
        Some(splices)
    }))
}

/// The branch in which a receiver gives its message up rejects it. Without such a branch, an error that the message itself causes does.
fn rejecting(editable: &Editable<'_>, body: &Body<'_>) -> Option<Vec<Splice>> {
    let (_, message) = body.message().filter(|_| !editable.takes_batch(body.trigger))?;
    let reject = format!("nack {message} dead");
    let mut branches = editable.lines_run_by(body.trigger);
    branches.retain(|line| !editable.path_to(line.line).iter().any(|owner| owner.is("on")));
    let given_up = Vec::from_iter(branches.into_iter().filter_map(|line| match action(line) {
        [verb, _] if verb.is("nack") => Some(editable.appended(action(line), " dead")),
        [verb] if verb.is("fail") && is_inline(line) => Some(with_block(editable, line, &format!("{reject}\ndone"))),
        [verb] if verb.is("fail") => {
            let place = editable.lines(line);
            Some((
                place.clone(),
                editable
                    .new_lines(place.start, place.start, &format!("{reject}\ndone"))
                    .1,
            ))
        }
        _ => None,
    }));
    if !given_up.is_empty() {
        return Some(given_up);
    }

    let rollback = if editable.block_runs(body.trigger, StepFacts::begins) {
        "rollback\n  "
    } else {
        ""
    };
    let work = indented(editable, &body.statements)?;
    let guarded = format!("try\n{work}\non {ERRORS_OF_OTHERS} fail\non error\n  {rollback}{reject}");
    Some(vec![replaced(editable, &body.statements, &guarded)?])
}

/// The queues with a poison message whose product has dead letters and this clause, each with its line.
fn poisoned_queues<'e>(editable: &'e Editable<'_>, clause: Clause) -> Vec<(&'e Block<'e>, &'e QueueSchema)> {
    let program = &editable.scenario.program;
    // A refusal can stand for a bad message. After another fault a sound message fails, and has a better cure.
    let mut refusals = editable.scenario.bare_faults();
    refusals.retain(|fault| fault.kind() == FaultKind::Refuse);
    let trace = LazyCell::new(|| run(program, &refusals, REPAIR_EVENTS));

    let mut poisoned = Vec::new();
    for (queue, schema) in (0..).zip(&program.queues) {
        let has_clauses = [Clause::Dead, clause]
            .into_iter()
            .all(|own| supports(editable, schema, own));
        if has_clauses && can_give_up(editable, queue, schema) && has_poison_message(editable, &trace, queue) {
            poisoned.extend(editable.declaration(Part::Queue(queue)).map(|line| (line, schema)));
        }
    }
    poisoned
}

/// A receiver without any `ack` gets every message again, and needs that statement instead.
fn can_give_up(editable: &Editable<'_>, queue: u16, schema: &QueueSchema) -> bool {
    let mut receivers = editable
        .passes()
        .filter(|block| matches!(block.kind, TriggerKind::Receive { queue: source, .. } if *source == queue));
    schema.rules.attempts.is_none() && receivers.any(|receiver| receiver.steps.iter().any(StepFacts::acknowledges))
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

/// Gives a queue the words of a limit, and a dead-letter queue if it has none.
fn with_dead_letters(editable: &Editable<'_>, line: &Block<'_>, schema: &QueueSchema, limit: &str) -> Vec<Splice> {
    if matches!(schema.exhausted, Exhausted::Dead(_)) {
        return vec![editable.appended(&line.words, limit)];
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
