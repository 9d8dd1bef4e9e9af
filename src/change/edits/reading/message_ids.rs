//! The values that identify a message or a call.

use super::editable::Editable;
use super::outbox::outboxes;
use super::requests::parameters;
use super::requests::{calls_of_handler, publishes};
use crate::base::value::Name;
use crate::language::outline::Block;
use crate::language::outline::Words;
use crate::model::expression::{Expr, Slot};
use crate::model::program::design::BlockFacts;
use crate::model::program::value_flow::{WorkIds, is_message_id};
use crate::model::program::{CAUSE, EFFECT, Program, PromiseKind, Relation, Request, Scenario, Service, TriggerKind};

/// The field that identifies a message of a queue: its id, or else one that identifies its cause. Without either, it is the first that
/// is not the partition key, and by which a promise finds an effect.
pub fn identity<'p>(editable: &Editable<'p>, queue: &str) -> &'p str {
    let fields = first_published(&editable.scenario.program, queue);
    let ids = fields
        .iter()
        .map(|(name, _)| &**name)
        .filter(|name| is_message_id(name));
    if let Some(id) = ids.min_by_key(|name| *name != "id") {
        return id;
    }

    let key = fields.iter().find(|(name, _)| &**name == "key").map(|(_, value)| value);
    let others = fields.iter().filter(|(_, value)| Some(value) != key);
    let (ids, relation) = (
        WorkIds::of(editable.scenario),
        queue_named(&editable.scenario.program, queue),
    );
    let identifies = |name: &Name| relation.is_some_and(|queue| ids.are_in_fields(queue, std::slice::from_ref(name)));
    let best = others.min_by_key(|(name, _)| (!identifies(name), !is_matched(editable.scenario, name)));
    best.map_or("id", |(name, _)| name)
}

fn queue_named(program: &Program, name: &str) -> Option<Relation> {
    let mut queues = (0..).zip(&program.queues);
    queues.find_map(|(index, queue)| (*queue.name == *name).then_some(Relation::Queue(index)))
}

/// The parameter that identifies a call of a handler, and whether it really does. Of several, one with the name of an id comes first,
/// then one by which a promise finds an effect.
pub fn identifying_parameter<'p>(editable: &Editable<'_>, handler: &Block<'p>) -> Option<(&'p str, bool)> {
    let facts = editable.facts_of(handler)?;
    let TriggerKind::Handle { parameters: slots, .. } = facts.kind else {
        return None;
    };
    let ids = WorkIds::of(editable.scenario);
    let identifies = |slot: &Slot| ids.are_in_values(facts.block.service, &[&Expr::Local(*slot)]);
    let candidates = parameters(handler).into_iter().zip(slots.iter().map(identifies));
    candidates.min_by_key(|(name, identifies)| {
        (
            !identifies,
            !is_message_id(name),
            !is_matched(editable.scenario, &Name::from(*name)),
        )
    })
}

/// True if a receiver or handler gets a value that identifies its work. The key of a cause does so only if that leads to one request.
pub fn gets_work_id(editable: &Editable<'_>, trigger: &Block<'_>) -> bool {
    let Some(facts) = editable.facts_of(trigger) else {
        return false;
    };
    let TriggerKind::Receive { queue, message, .. } = facts.kind else {
        let Some((name, true)) = identifying_parameter(editable, trigger) else {
            return false;
        };
        return is_message_id(name) && name != "id" || is_one_request(editable, &calls_of_handler(editable, trigger));
    };

    let name = &editable.scenario.program.queues[usize::from(*queue)].name;
    let (field, sent) = (identity(editable, name), publishes(editable, name));
    if !sent
        .iter()
        .all(|(_, fields)| fields.items().iter().any(|item| item.begins(field)))
    {
        return false;
    }
    let value = Expr::Field(Box::new(Expr::Local(*message)), field.into());
    let lines = Vec::from_iter(sent.iter().map(|(line, _)| *line));
    is_message_id(field)
        || is_one_request(editable, &lines)
            && WorkIds::of(editable.scenario).are_in_values(facts.block.service, &[&value])
}

/// True if these lines stand for one request, which no loop over entries makes. A relay's request is made where its row is inserted.
fn is_one_request(editable: &Editable<'_>, sends: &[&Block<'_>]) -> bool {
    let outboxes = outboxes(editable);
    let mut origins = Vec::new();
    for send in sends {
        let has_it = |lines: &[&Block<'_>]| lines.iter().any(|line| line.line == send.line);
        match outboxes.iter().find(|outbox| has_it(&outbox.relay().sends)) {
            Some(outbox) => {
                let inserts = outbox.inserts.iter();
                origins.extend(inserts.filter(|insert| outbox.sends_of(insert).is_none_or(|own| has_it(&own))));
            }
            None => origins.push(*send),
        }
    }
    matches!(origins[..], [only] if !is_for_each_entry(editable, only))
}

/// True in a loop over the entries of one piece of work. For a poller, each row is such a piece.
pub fn is_for_each_entry(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    let loops = editable.path_to(line.line).into_iter().filter(|owner| owner.is("for"));
    loops.count() > usize::from(editable.is_run_by(line, BlockFacts::fetches_rows))
}

/// The fields of the first `publish` that reaches a queue.
fn first_published<'p>(program: &'p Program, queue: &str) -> &'p [(Name, Expr)] {
    for (.., request) in program.services.iter().flat_map(Service::requests) {
        if let Request::Publish { fields, .. } = request
            && program
                .written_by(request)
                .into_iter()
                .any(|target| program.short_relation_name(target) == queue)
        {
            return fields;
        }
    }
    &[]
}

fn is_matched(scenario: &Scenario, field: &Name) -> bool {
    scenario.promises.iter().any(|promise| match &promise.kind {
        PromiseKind::Each { matching, .. } | PromiseKind::Agree { matching, .. } => [EFFECT, CAUSE]
            .into_iter()
            .any(|side| matching.fields_of(side).contains(&field)),
        _ => false,
    })
}
