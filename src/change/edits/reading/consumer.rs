//! The code that handles a message or a request that can come twice.

use super::editable::{Editable, free};
use super::message_ids::{identifying_parameter, identity};
use super::words::{bodies_of, inlined, name};
use crate::language::outline::{Block, Body, Splice, Words};
use crate::model::program::QueueSchema;
use crate::model::program::value_flow::is_message_id;

/// A `receive`, or a `handle` that another service can call again.
pub(crate) struct Consumer<'d> {
    pub service: &'d Block<'d>,
    pub trigger: &'d Block<'d>,
    /// Name of its queue or handler.
    pub source: &'d str,
    /// The block of the trigger, then the blocks of the methods that it runs.
    pub places: Vec<MessageScope<'d>>,
}

/// The block of a trigger or handler that knows the message.
#[derive(Clone)]
pub(crate) struct MessageScope<'d> {
    pub editable: &'d Editable<'d>,
    /// The outermost one first. Never empty.
    pub bodies: &'d [Body<'d>],
    /// The variable with the whole message.
    pub message: Option<&'d str>,
    /// The expression that identifies the message.
    pub key: String,
    /// False if the block does not get that id. It may get another field of the message, such as the id of an order.
    pub has_id: bool,
    /// The changes that hand the id down to it, as `key`. `None` if another caller has no such id.
    pub id_arguments: Option<Vec<Splice>>,
}

pub(crate) fn consumers<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Consumer<'d>> {
    let mut all = Vec::new();
    for service in editable.declared("service") {
        let triggers = service.children.iter();
        all.extend(triggers.filter_map(|trigger| Consumer::of(editable, bodies, service, trigger)));
    }
    all
}

impl<'d> Consumer<'d> {
    pub fn of(
        editable: &'d Editable<'d>,
        bodies: &'d [Body<'d>],
        service: &'d Block<'d>,
        trigger: &'d Block<'d>,
    ) -> Option<Consumer<'d>> {
        let (source, message, key) = if trigger.is("receive") {
            let (queue, message) = (name(&trigger.words[1..])?, trigger.words.behind("as")?.first()?.text);
            let field = identity(editable, queue);
            (queue, Some(message), format!("{message}.{field}"))
        } else if trigger.is("handle") && editable.is_called_again(trigger) {
            let (id, _) = identifying_parameter(editable, trigger)?;
            (trigger.name(), None, id.to_owned())
        } else {
            return None;
        };
        let scope = MessageScope {
            bodies: bodies_of(bodies, trigger),
            message,
            key,
            has_id: true,
            id_arguments: Some(Vec::new()),
            editable,
        };
        let mut places = scope.with_methods(bodies, service, trigger);
        places.retain(|place| !place.bodies.is_empty());
        Some(Consumer {
            service,
            trigger,
            source,
            places,
        })
    }

    pub fn queue(&self, editable: &'d Editable<'d>) -> Option<&'d QueueSchema> {
        let mut queues = editable.scenario.program.queues.iter();
        queues.find(|queue| self.trigger.is("receive") && *queue.name == *self.source)
    }

    /// The lines on the main paths of all its blocks.
    pub fn lines(&self) -> impl Iterator<Item = &'d Block<'d>> {
        self.places.iter().flat_map(|place| place.main_path())
    }
}

impl<'d> MessageScope<'d> {
    pub fn body(&self) -> &'d Body<'d> {
        &self.bodies[0]
    }

    pub fn main_path(&self) -> Vec<&'d Block<'d>> {
        self.editable.main_path(self.body().trigger)
    }

    /// This scope, and those of the methods that its trigger runs, at any depth.
    fn with_methods(
        self,
        bodies: &'d [Body<'d>],
        service: &'d Block<'d>,
        trigger: &'d Block<'d>,
    ) -> Vec<MessageScope<'d>> {
        let mut places = vec![self.clone()];
        for call in std::iter::once(trigger).chain(self.editable.main_path(trigger)) {
            if let Some(method) = self.editable.method_of(call)
                && let Some(inner) = self.passed(bodies_of(bodies, method), service, call)
            {
                places.extend(inner.with_methods(bodies, service, method));
            }
        }
        places
    }

    /// The same message in the method that this line runs.
    fn passed(&self, bodies: &'d [Body<'d>], service: &'d Block<'d>, call: &'d Block<'d>) -> Option<MessageScope<'d>> {
        let editable = self.editable;
        let (method, arguments) = inlined(service, call)?;
        let parameters = method.words.inside()?.items();
        let parameter = |value: &str| {
            let index = arguments.iter().position(|argument| editable.code(argument) == value)?;
            Some(parameters.get(index)?.first()?.text)
        };

        let field = self.key.rsplit('.').next()?;
        let message = self.message.and_then(parameter);
        let known = match message {
            Some(message) => Some(format!("{message}.{field}")),
            None => parameter(&self.key).map(str::to_owned),
        };
        let has_id = known.is_some();
        let key = known.unwrap_or_else(|| new_parameter(method, field));
        let id_arguments = if has_id {
            Some(Vec::new())
        } else {
            self.handed_down(method, &key)
        };
        Some(MessageScope {
            editable,
            bodies,
            message,
            key,
            has_id,
            id_arguments,
        })
    }

    /// Adds the id to the parameters of a method, and to its only call.
    fn handed_down(&self, method: &Block<'_>, parameter: &str) -> Option<Vec<Splice>> {
        let call = self.editable.only_call_of(method)?;
        let mut splices = self.id_arguments.clone()?;
        splices.extend([with_last_item(call, &self.key)?, with_last_item(method, parameter)?]);
        Some(splices)
    }
}

/// A field that is no message id keeps its name, so that the offer can warn of it.
fn new_parameter(method: &Block<'_>, field: &str) -> String {
    let lines = method.descendants();
    let is_taken = |name: &str| lines.iter().any(|line| line.words.has(name));
    let usual = ["message_id", "msg_id"]
        .into_iter()
        .find(|name| is_message_id(field) && !is_taken(name));
    free(usual.unwrap_or(field), is_taken)
}

/// Adds an item to the parentheses that end a line.
fn with_last_item(line: &Block<'_>, item: &str) -> Option<Splice> {
    let [.., before, close] = &line.words[..] else {
        return None;
    };
    let comma = if before.is("(") { "" } else { ", " };
    Some((close.at..close.at, format!("{comma}{item}")))
}
