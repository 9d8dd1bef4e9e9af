//! The things that can be renamed: the parts of a system, and its topics.

use crate::change::edits::reading::editable::Editable;
use crate::language::outline::Block;
use crate::model::program::Program;
use crate::model::program::part::Part;

/// A renaming keeps the numbers of all parts and topics.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Named {
    Part(Part),
    Topic(usize),
}

impl Named {
    pub(super) fn all(program: &Program) -> impl Iterator<Item = Named> + use<> {
        let parts = Part::all(program).into_iter().map(Named::Part);
        parts.chain((0..program.topics.len()).map(Named::Topic))
    }

    pub(super) fn find(program: &Program, key: &str) -> Option<Named> {
        Named::all(program).find(|named| named.key(program) == key)
    }

    /// The first topic that fills this part, if it is a queue.
    pub fn topic_of(program: &Program, part: Part) -> Option<Named> {
        let Part::Queue(queue) = part else { return None };
        let mut topics = program.topics.iter();
        topics.position(|topic| topic.queues.contains(&queue)).map(Named::Topic)
    }

    /// The first table of this part's first database, if it is a service.
    pub fn table_of(program: &Program, part: Part) -> Option<Named> {
        let Part::Service(service) = part else { return None };
        let database = program.services[usize::from(service)].databases.first()?;
        let tables = Part::Database(*database).members(program);
        tables.first().copied().map(Named::Part)
    }

    /// As [`Part::key`].
    pub(super) fn key(self, program: &Program) -> String {
        match self {
            Named::Part(part) => part.key(program),
            Named::Topic(_) => format!("topic:{}.{}", self.owner(program).name(program), self.name(program)),
        }
    }

    /// The word that declares it.
    pub fn kind(self) -> &'static str {
        match self {
            Named::Part(part) => part.kind(),
            Named::Topic(_) => "topic",
        }
    }

    pub fn name(self, program: &Program) -> &str {
        match self {
            Named::Part(part) => part.name(program),
            Named::Topic(topic) => &program.topics[topic].name,
        }
    }

    /// The database or broker that holds it, or else itself.
    pub fn owner(self, program: &Program) -> Named {
        Named::Part(match self {
            Named::Part(part) => Part::of_party(part.party(program)),
            Named::Topic(topic) => Part::Broker(program.topics[topic].broker),
        })
    }

    /// True for a queue or a topic.
    pub(super) fn is_in_broker(self) -> bool {
        matches!(self, Named::Part(Part::Queue(_)) | Named::Topic(_))
    }

    pub(super) fn declaration<'d>(self, editable: &'d Editable<'d>) -> Option<&'d Block<'d>> {
        match self {
            Named::Part(part) => editable.declaration(part),
            Named::Topic(topic) => {
                let topic = &editable.scenario.program.topics[topic];
                let mut lines = editable.declaration(Part::Broker(topic.broker))?.children.iter();
                lines.find(|line| line.is("topic") && *line.name() == *topic.name)
            }
        }
    }
}
