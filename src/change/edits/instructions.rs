//! Says in plain words what a team has to build, to get from one design to another.
//!
//! Each sentence is read from the `Design` after the change, so it describes what was checked. The earlier design only selects the
//! handlers and settings that are worth telling. It does not matter whether an offer, a switch or the keyboard has made the change.
//!
//! | module | tells |
//! |---|---|
//! | `steps` | the steps of a handler, in their order |
//! | `relays`, `relay_steps` | the relays that an edit has written |
//! | `storage` | their outboxes, and the inboxes, for the SQL |
//! | `brokers` | how to send, acknowledge and fail on the broker of the design |
//! | `settings` | instances, tables, keys, and the rules of queues and clients |
//! | `made_edits` | the named edits that the change contains, and their costs |
//! | `promises` | the promises, and those that the change has weakened |

mod brokers;
mod handler_name;
mod made_edits;
mod promises;
mod relay_steps;
mod relays;
mod settings;
mod steps;
mod storage;

pub(crate) use brokers::on_each_product;
pub(crate) use handler_name::HandlerName;
pub(crate) use made_edits::MadeEdit;
pub(crate) use storage::{Storage, StoredRequest};

use super::reading::editable::Editable;
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::language::outline::Block;
use crate::model::program::Scenario;
use crate::model::program::design::StepFacts;
use relays::StandardRelay;
use steps::StepWriter;

/// One item of the list of changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Instruction {
    /// A service, database, queue or outside party; or a pattern, such as "Inbox".
    pub part: String,
    pub handler: Option<HandlerName>,
    pub text: String,
    /// It explains a word of the other items, and changes nothing itself.
    pub is_general: bool,
}

impl Instruction {
    fn about(part: impl Into<String>, text: String) -> Instruction {
        Instruction {
            part: part.into(),
            handler: None,
            text,
            is_general: false,
        }
    }

    fn general(part: &str, text: String) -> Instruction {
        Instruction {
            is_general: true,
            ..Instruction::about(part, text)
        }
    }

    fn for_handler(name: &HandlerName, steps: &str) -> Instruction {
        Instruction {
            handler: Some(name.clone()),
            ..Instruction::about(&name.service, format!("{}.", capitalised(steps)))
        }
    }
}

/// A design, and its words in one language.
pub(crate) struct DesignWords<'t> {
    editable: Editable<'t>,
    language: Language,
}

impl<'t> DesignWords<'t> {
    pub fn new(text: &'t str, scenario: &'t Scenario, language: Language) -> DesignWords<'t> {
        DesignWords {
            editable: Editable::new(text, scenario),
            language,
        }
    }

    /// The changed handlers in the order of the text, then the relays, the inbox, the brokers and the settings.
    pub fn instructions(&self, before: &DesignWords<'_>) -> Vec<Instruction> {
        let (editable, language) = (&self.editable, self.language);
        let mut relays = StandardRelay::all(editable);
        let mut changed = changed_handlers(&before.editable, editable);
        let mut instructions = Vec::new();
        let mut skips_known_ids = false;
        for (name, handler) in &changed {
            if relays.iter().any(|relay| relay.trigger().line == handler.line) {
                continue;
            }
            let earlier = name
                .find(&before.editable)
                .map_or_else(Vec::new, |old| code_of(&before.editable, old));
            let mut writer = StepWriter::new(editable, &relays, earlier, language);
            instructions.push(Instruction::for_handler(name, &writer.handler(handler)));
            skips_known_ids |= writer.skips_known_ids;
        }

        let removed = handlers_of(&before.editable).filter(|(name, _)| name.find(editable).is_none());
        instructions
            .extend(removed.map(|(name, _)| Instruction::for_handler(&name, texts::review_handler_gone(language))));

        let settings = settings::changed(&before.editable, editable, &relays, language);
        let is_touched = |line: &Block<'_>| {
            changed
                .iter()
                .any(|(_, handler)| editable.path_to(line.line)[1].line == handler.line)
        };
        relays.retain(|relay| is_touched(relay.trigger()) || relay.inserts().iter().any(|insert| is_touched(insert)));
        instructions.extend(relay_steps::instructions(editable, &before.editable, &relays, language));
        changed.extend(
            relays
                .iter()
                .filter_map(|relay| Some((HandlerName::at(editable, relay.trigger().line)?, relay.trigger()))),
        );

        let handlers = Vec::from_iter(changed.iter().map(|(_, handler)| *handler));
        let stores_event_id = handlers.iter().any(|handler| {
            let mut steps = handler
                .descendants()
                .into_iter()
                .flat_map(|line| editable.steps_at(line));
            steps.any(|step: &StepFacts<'_>| steps::stored_id(editable, step).is_some_and(|id| id == "id"))
        });
        let inbox = [
            stores_event_id.then(|| texts::review_inbox_id(language)),
            skips_known_ids.then(|| texts::review_inbox_known(language)),
        ];
        let inbox = Vec::from_iter(inbox.into_iter().flatten()).join(" ");
        instructions.extend((!inbox.is_empty()).then(|| Instruction::general(texts::review_inbox(language), inbox)));
        instructions.extend(brokers::instructions(editable, &handlers, language));
        instructions.extend(settings);
        instructions
    }

    /// "Shop, at 1 s: run `save(1001)`", for each request that the design gets.
    pub fn inputs(&self) -> Vec<String> {
        let (editable, language) = (&self.editable, self.language);
        let relays = StandardRelay::all(editable);
        let mut inputs = Vec::new();
        for service in editable.declared("service") {
            for input in service.children.iter().filter(|trigger| trigger.is("at")) {
                let steps = StepWriter::new(editable, &relays, Vec::new(), language).handler(input);
                inputs.extend(
                    steps::times_of(editable, input, language)
                        .map(|times| format!("{}, {times}: {steps}", service.name())),
                );
            }
        }
        inputs
    }

    pub fn storage(&self) -> Storage {
        Storage::of(&self.editable)
    }

    pub fn made_edits(&self, before: &DesignWords<'_>) -> Vec<MadeEdit> {
        made_edits::between(&before.editable, &self.editable)
    }

    /// The costs that an offer with these edits names.
    pub fn costs(&self, before: &DesignWords<'_>, edits: &[MadeEdit]) -> Vec<String> {
        made_edits::costs(&before.editable, &self.editable, edits, self.language)
    }
}

/// The triggers and methods.
fn handlers_of<'d>(editable: &'d Editable<'d>) -> impl Iterator<Item = (HandlerName, &'d Block<'d>)> {
    editable.declared("service").flat_map(|service| {
        let handlers = service
            .children
            .iter()
            .filter(|member| !member.is("client") && !member.is("memory"));
        handlers.map(move |handler| (HandlerName::of(service, handler), handler))
    })
}

/// Those that are new, or have other statements than before.
fn changed_handlers<'d>(before: &Editable<'_>, after: &'d Editable<'d>) -> Vec<(HandlerName, &'d Block<'d>)> {
    let mut handlers = Vec::from_iter(handlers_of(after));
    handlers.retain(|(name, new)| {
        name.find(before)
            .is_none_or(|old| code_of(before, old) != code_of(after, new))
    });
    handlers
}

/// The statements of a handler. The clauses of its trigger are settings.
fn code_of(editable: &Editable<'_>, handler: &Block<'_>) -> Vec<String> {
    if handler.children.is_empty() {
        return vec![editable.code(steps::inline_statement(editable, handler))];
    }
    let lines = handler.descendants().into_iter().skip(1);
    lines.map(|line| editable.code(&line.words)).collect()
}
