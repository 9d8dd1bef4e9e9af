//! What to change, in plain steps: one item for each handler, and the outbox and the inbox explained once.

use crate::base::texts::{self, Language};
use crate::change::edits::instructions::{DatabaseStorage, HandlerName, Instruction, PartChange};
use crate::export::share::document::{Part, Sentence};

pub(super) fn parts(changes: &[PartChange], tables: &[DatabaseStorage], language: Language) -> Vec<Part> {
    if changes.is_empty() {
        return Vec::new();
    }
    let mut items = Vec::from_iter(changes.iter().map(|change| item(change, language)));
    let mut instructions = changes.iter().flat_map(|change| &change.instructions);
    if instructions
        .clone()
        .any(|step| matches!(step, Instruction::Outbox { .. }))
    {
        items.push(relay(tables, language));
    }
    if instructions.any(|step| matches!(step, Instruction::Inbox { .. })) {
        let text = texts::review_inbox_explained(language);
        items.push(Sentence::led(texts::review_inbox(language), format!(": {text}")));
    }
    vec![Part::heading(texts::review_changes(language)), Part::List(items)]
}

/// "on a message from `placed`", "in `save`".
pub(super) fn handler_words(handler: &HandlerName, language: Language) -> String {
    texts::review_handler(language, &handler.kind, &handler.subject).to_string()
}

fn item(change: &PartChange, language: Language) -> Sentence {
    let steps = Vec::from_iter(
        change
            .instructions
            .iter()
            .map(|step| sentence(step, change.handler.is_some(), language)),
    )
    .join(" ");
    let text = match &change.handler {
        Some(handler) => format!(", {}: {steps}", handler_words(handler, language)),
        None => format!(": {steps}"),
    };
    Sentence::led(&change.part, text)
}

fn relay(tables: &[DatabaseStorage], language: Language) -> Sentence {
    let relays = |marks_first: bool| {
        let mut names = Vec::new();
        for storage in tables {
            let outboxes = storage.outboxes.iter().filter(|table| table.marks_first == marks_first);
            names.extend(outboxes.map(|table| texts::review_relay_on(language, &storage.database, &table.relay)));
        }
        (!names.is_empty()).then(|| names.join(", "))
    };
    let usual = relays(false).map(|names| texts::review_relay_explained(language, &names));
    let lossy = relays(true).map(|names| texts::review_relay_marks_first(language, &names));
    let text = Vec::from_iter(usual.into_iter().chain(lossy)).join(" ");
    Sentence::led(texts::review_relay(language), format!(": {text}"))
}

fn sentence(instruction: &Instruction, is_in_handler: bool, language: Language) -> String {
    let request = |is_call: &bool| if *is_call { "call" } else { "message" };
    match instruction {
        Instruction::OneTransaction => texts::review_one_transaction(language).to_owned(),
        Instruction::Transaction { first, last } if first == last => texts::review_own_transaction(language, first),
        Instruction::Transaction { first, last } => texts::review_transaction(language, first, last),
        Instruction::Inbox { consumer, id } if id.ends_with(".id") => texts::review_step_inbox_id(language, consumer),
        Instruction::Inbox { consumer, id } => texts::review_step_inbox(language, consumer, id),
        Instruction::Outbox { target, is_call } => texts::review_step_outbox(language, request(is_call), target),
        Instruction::DirectSend {
            target,
            is_call,
            is_before_commit,
        } => match is_before_commit {
            true => texts::review_send_before_commit(language, request(is_call), target),
            false => texts::review_send_after_commit(language, request(is_call), target),
        },
        Instruction::NewField { target, field } => texts::review_new_field(language, field, target),
        Instruction::IdempotencyKey { party, key } => texts::review_key(language, key, party),
        Instruction::DeadLetterQueues { queues } => texts::review_dead_letters(language, &queues.join("`, `")),
        Instruction::Database { name } => texts::review_database(language, name),
        Instruction::Enclose { block } => texts::review_enclose(language, block),
        Instruction::Add { line, behind: None } if is_in_handler => texts::review_add_first(language, line),
        Instruction::Add { line, behind: None } => texts::review_add(language, line),
        Instruction::Add {
            line,
            behind: Some(behind),
        } => texts::review_add_behind(language, behind, line),
        Instruction::Move { line, behind: None } => texts::review_move_first(language, line),
        Instruction::Move {
            line,
            behind: Some(behind),
        } => texts::review_move_behind(language, behind, line),
        Instruction::Replace { old, new } => texts::review_replace(language, new, old),
        Instruction::Remove { line } => texts::review_remove(language, line),
    }
}
