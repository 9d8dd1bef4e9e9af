//! The field that identifies a message.

use super::editable::Editable;
use crate::base::value::Name;
use crate::model::expression::Expr;
use crate::model::program::{CAUSE, EFFECT, Program, PromiseKind, Request, Scenario, Service};

/// True for the name of a field that identifies a message, and not the entity that the message is about.
pub fn is_message_id(field: &str) -> bool {
    const OWNERS: [&str; 10] = [
        "",
        "message",
        "msg",
        "event",
        "command",
        "request",
        "outbox",
        "idempotency",
        "dedup",
        "deduplication",
    ];
    let name = field.to_lowercase().replace('_', "");
    let mut owners = ["id", "uuid", "guid", "key"]
        .into_iter()
        .filter_map(|end| name.strip_suffix(end));
    !["key", "messagekey", "msgkey", "eventkey"].contains(&&*name) && owners.any(|owner| OWNERS.contains(&owner))
}

/// The field that identifies a message of a queue: its id, or else a field that is not its partition key. That is the first one by which
/// a promise finds an effect, if there is one.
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
    let best = others.min_by_key(|(name, _)| !is_matched(editable.scenario, name));
    best.map_or("id", |(name, _)| name)
}

/// The parameter that identifies a call of a handler: its id, or else the first one by which a promise finds an effect, or the first.
pub fn identifying_parameter<'p>(scenario: &Scenario, parameters: &[&'p str]) -> Option<&'p str> {
    let id = parameters.iter().find(|name| is_message_id(name));
    let matched = || parameters.iter().find(|name| is_matched(scenario, &Name::from(**name)));
    id.or_else(matched).or(parameters.first()).copied()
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
