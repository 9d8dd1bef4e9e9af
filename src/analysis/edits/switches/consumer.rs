//! The code that handles a message or a request that can come twice.

use crate::analysis::edits::reading::{
    bodies_of, does, inlined, is_called_again, main_path, mentions, name, sends, writes,
};
use crate::analysis::edits::table::Editable;
use crate::analysis::edits::table::inbox::{identity, is_message_id};
use crate::language::outline::{Block, Body, Word, Words};
use crate::model::program::QueueSchema;

/// A `receive`, or a `handle` that another service can call again.
pub struct Consumer<'d> {
    pub service: &'d Block<'d>,
    pub trigger: &'d Block<'d>,
    /// Name of its queue or handler.
    pub source: &'d str,
    /// The block of the trigger, then the blocks of the handlers that it passes the message to.
    pub places: Vec<MessageScope<'d>>,
}

/// The block of a trigger or handler that knows the message.
#[derive(Clone)]
pub struct MessageScope<'d> {
    /// The outermost one first. Never empty.
    pub bodies: &'d [Body<'d>],
    /// The variable with the whole message.
    pub message: Option<&'d str>,
    /// The expression that identifies the message.
    pub key: String,
    /// False if the block only gets another field of the message, such as the id of an order.
    pub has_id: bool,
}

pub fn consumers<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Consumer<'d>> {
    let mut all = Vec::new();
    for service in editable.declared("service") {
        let triggers = service.children.iter();
        all.extend(triggers.filter_map(|trigger| Consumer::of(editable, bodies, service, trigger)));
    }
    all
}

impl<'d> Consumer<'d> {
    fn of(
        editable: &'d Editable<'d>,
        bodies: &'d [Body<'d>],
        service: &'d Block<'d>,
        trigger: &'d Block<'d>,
    ) -> Option<Consumer<'d>> {
        let (source, message, key) = if trigger.is("receive") {
            let (queue, message) = (name(&trigger.words[1..])?, trigger.words.behind("as")?.first()?.text);
            let field = identity(editable, queue);
            (queue, Some(message), format!("{message}.{field}"))
        } else if trigger.is("handle") && is_called_again(editable, service, trigger) {
            let parameters = trigger.words.inside()?;
            let id = parameters.iter().find(|own| is_message_id(own.text));
            (trigger.name(), None, id.or(parameters.first())?.text.to_owned())
        } else {
            return None;
        };
        let scope = MessageScope {
            bodies: bodies_of(bodies, trigger),
            message,
            key,
            has_id: true,
        };
        let calls = std::iter::once(trigger).chain(main_path(trigger));
        let handlers = calls.filter_map(|block| inlined(service, block));
        let mut places: Vec<MessageScope<'d>> = handlers
            .filter_map(|(handle, arguments)| scope.passed(editable, bodies_of(bodies, handle), &arguments))
            .collect();
        places.insert(0, scope);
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
        self.places.iter().flat_map(|place| main_path(place.body().trigger))
    }
}

impl<'d> MessageScope<'d> {
    pub fn body(&self) -> &'d Body<'d> {
        &self.bodies[0]
    }

    /// True for a line that takes time or has an effect.
    pub fn is_work(&self, block: &Block<'_>) -> bool {
        let runs_handler = inlined(self.body().service, block).is_some();
        writes(block) || sends(block) || does(block, &["sleep"]) || runs_handler
    }

    /// The same message in a handler that gets these arguments.
    fn passed(
        &self,
        editable: &Editable<'_>,
        bodies: &'d [Body<'d>],
        arguments: &[&[Word<'_>]],
    ) -> Option<MessageScope<'d>> {
        let parameters = bodies.first()?.trigger.words.inside()?.items();
        let (root, field) = self.key.split_at(self.key.find('.').unwrap_or(self.key.len()));
        let parameter = |is_it: &dyn Fn(&[Word<'_>]) -> bool| {
            let index = arguments.iter().position(|argument| is_it(argument))?;
            Some(parameters.get(index)?.first()?.text)
        };
        let message = parameter(&|argument| Some(&*editable.code(argument)) == self.message);
        let key = match message {
            Some(message) => format!("{message}{field}"),
            None => parameter(&|argument| editable.code(argument) == self.key)
                .or_else(|| parameter(&|argument| mentions(argument, root)))?
                .to_owned(),
        };
        let has_id = message.is_some() || arguments.iter().any(|argument| editable.code(argument) == self.key);
        Some(MessageScope {
            bodies,
            message,
            key,
            has_id,
        })
    }
}
