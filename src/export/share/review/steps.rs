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
    let steps = Vec::from_iter(change.instructions.iter().map(|step| sentence(step, language))).join(" ");
    let text = match &change.handler {
        Some(handler) => format!(", {}: {steps}", handler_words(handler, language)),
        None => format!(": {steps}"),
    };
    Sentence::led(&change.part, text)
}

fn relay(tables: &[DatabaseStorage], language: Language) -> Sentence {
    let databases = |marks_first: bool| {
        let has_one =
            |storage: &&DatabaseStorage| storage.outboxes.iter().any(|table| table.marks_first == marks_first);
        let names = tables
            .iter()
            .filter(has_one)
            .map(|storage| format!("`{}`", storage.database));
        Some(Vec::from_iter(names).join(", ")).filter(|names| !names.is_empty())
    };
    let usual = databases(false).map(|names| texts::review_relay_explained(language, &names));
    let lossy = databases(true).map(|names| texts::review_relay_marks_first(language, &names));
    let text = Vec::from_iter(usual.into_iter().chain(lossy)).join(" ");
    Sentence::led(texts::review_relay(language), format!(": {text}"))
}

fn sentence(instruction: &Instruction, language: Language) -> String {
    let request = |is_call: &bool| if *is_call { "call" } else { "message" };
    match instruction {
        Instruction::OneTransaction => texts::review_one_transaction(language).to_owned(),
        Instruction::Transaction { first, last } if first == last => texts::review_own_transaction(language, first),
        Instruction::Transaction { first, last } => texts::review_transaction(language, first, last),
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
        Instruction::DeadLetterQueue { queue } => texts::review_dead_letters(language, queue),
        Instruction::Database { name } => texts::review_database(language, name),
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
