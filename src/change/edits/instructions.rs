//! Turns the difference of two designs into what a team has to change, service by service.
//!
//! It reads only the two texts, so it does not matter whether an offer, a switch or the keyboard made the change. The lines of each
//! handler are compared. The textbook patterns get an [`Instruction`] of their own, and each other difference is given as lines.

mod declarations;
mod handler_change;
mod handler_name;
mod lines;
mod storage;

pub(crate) use handler_name::HandlerName;
pub(crate) use lines::on_one_line;
pub(crate) use storage::{DatabaseStorage, OutboxTable, storage};

use super::reading::editable::Editable;
use super::reading::outbox::{Outbox, outboxes};
use crate::language::outline::Block;
use crate::model::program::Scenario;
use crate::model::program::design::WriteKind;

/// One thing to do. Lines and fields are as the text has them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Instruction {
    /// All SQL statements of the handler share one transaction.
    OneTransaction,
    Transaction {
        first: String,
        last: String,
    },
    Inbox {
        consumer: String,
        id: String,
    },
    /// The message or call goes into the outbox, and is no longer sent by the handler.
    Outbox {
        target: String,
        is_call: bool,
    },
    /// A request that the handler still makes itself, now that it has a new transaction.
    DirectSend {
        target: String,
        is_call: bool,
        is_before_commit: bool,
    },
    NewField {
        target: String,
        field: String,
    },
    IdempotencyKey {
        party: String,
        key: String,
    },
    DeadLetterQueues {
        queues: Vec<String>,
    },
    Database {
        name: String,
    },
    Add {
        line: String,
        behind: Option<String>,
    },
    /// A new block around lines that were there before.
    Enclose {
        block: String,
    },
    Move {
        line: String,
        behind: Option<String>,
    },
    Replace {
        old: String,
        new: String,
    },
    Remove {
        line: String,
    },
}

/// The instructions for one handler, or for a service, database, broker or outside party as a whole. Never empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PartChange {
    pub part: String,
    pub handler: Option<HandlerName>,
    pub instructions: Vec<Instruction>,
    /// The handler has a further entry in an inbox, be it that of the textbook or one that the user has typed.
    pub gains_inbox: bool,
    pub gains_outbox: bool,
}

impl PartChange {
    fn of_whole(part: &Block<'_>, instructions: Vec<Instruction>) -> PartChange {
        PartChange {
            part: part.name().to_owned(),
            handler: None,
            instructions,
            gains_inbox: false,
            gains_outbox: false,
        }
    }
}

/// One of the two texts that are compared.
struct Version<'d> {
    editable: &'d Editable<'d>,
    /// Those of the textbook form, which the review can explain in general.
    outboxes: Vec<Outbox<'d>>,
}

impl<'d> Version<'d> {
    fn new(editable: &'d Editable<'d>) -> Version<'d> {
        let mut outboxes = outboxes(editable);
        outboxes.retain(|outbox| outbox.has_own_form() && outbox.relay().trigger.is("every"));
        Version { editable, outboxes }
    }

    fn service(&self, name: &str) -> Option<&'d Block<'d>> {
        self.editable.declared("service").find(|other| other.name() == name)
    }

    fn outbox_of_relay(&self, trigger: &Block<'_>) -> Option<&Outbox<'d>> {
        let mut outboxes = self.outboxes.iter();
        outboxes.find(|outbox| outbox.relay().trigger.line == trigger.line)
    }

    /// The numbers of lines of a handler that insert into an inbox, and into an outbox.
    fn entries_of(&self, handler: &Block<'_>) -> [usize; 2] {
        let lines = handler.descendants().into_iter();
        let steps = Vec::from_iter(lines.filter_map(|line| self.editable.steps_at(line).next()));
        let inserted = steps.iter().flat_map(|step| step.tables_with(WriteKind::Insert));
        [
            steps.iter().filter(|step| step.is_inbox_entry()).count(),
            inserted.filter(|table| self.editable.design.is_outbox(*table)).count(),
        ]
    }

    /// True for a service that is nothing but the relay of an outbox.
    fn is_relay(&self, service: &Block<'_>) -> bool {
        let mut triggers = service.children.iter();
        triggers.all(|trigger| self.outbox_of_relay(trigger).is_some())
    }
}

/// The changes of the services in the order of the new text, then those of the other declarations.
pub(crate) fn instructions(before: (&str, &Scenario), after: (&str, &Scenario)) -> Vec<PartChange> {
    let editables = [before, after].map(|(text, scenario)| Editable::new(text, scenario));
    let (before, after) = (Version::new(&editables[0]), Version::new(&editables[1]));

    let mut changes = Vec::new();
    for service in after.editable.declared("service") {
        changes.extend(service_changes(&before, &after, service));
    }
    changes.extend(declarations::changes(&before, &after));
    changes.retain(|change| !change.instructions.is_empty());
    changes
}

fn service_changes(before: &Version<'_>, after: &Version<'_>, service: &Block<'_>) -> Vec<PartChange> {
    let Some(old_service) = before.service(service.name()) else {
        return Vec::new();
    };
    let mut of_service = declarations::head_change(before, after, old_service, service);
    let mut of_handlers = Vec::new();
    for handler in &service.children {
        let name = HandlerName::of(service, handler);
        match name.find(before.editable) {
            Some(old) => {
                let (had, has) = (before.entries_of(old), after.entries_of(handler));
                of_handlers.push(PartChange {
                    handler: Some(name),
                    gains_inbox: has[0] > had[0],
                    gains_outbox: has[1] > had[1],
                    ..PartChange::of_whole(service, handler_change::between(before, old, after, handler))
                });
            }
            None => of_service.push(Instruction::Add {
                line: on_one_line(after.editable, handler),
                behind: None,
            }),
        }
    }
    let old_handlers = old_service.children.iter();
    let removed = old_handlers.filter(|old| HandlerName::of(old_service, old).find(after.editable).is_none());
    of_service.extend(removed.map(|old| Instruction::Remove {
        line: before.editable.code(&old.words),
    }));

    [vec![PartChange::of_whole(service, of_service)], of_handlers].concat()
}
