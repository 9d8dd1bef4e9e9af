//! Rewrites a diagram into the forms that the other rules know. Items keep their lines.

use super::diagram::{Diagram, DiagramItem, DiagramItemKind, DrawnMessage, FragmentKind};
use super::parties::{PartyRole, named_roles};
use super::words::{Dictionary, Meaning, Word};
use super::{GuessKind, ImportGuess};

pub(super) fn simplified(dictionary: &Dictionary, diagram: &Diagram) -> (Diagram, Vec<ImportGuess>) {
    let roles = named_roles(dictionary, diagram);
    let (mut simple, mut guesses) = (diagram.clone(), Vec::new());
    for (layer, participant) in diagram.participants.iter().enumerate() {
        let mut calls = diagram.messages();
        let database =
            calls.find(|call| call.from == layer && call.to != layer && roles[call.to] == Some(PartyRole::Database));
        let kind = if let Some(call) = database.filter(|_| dictionary.all(&participant.label).has(Meaning::Layer)) {
            inline_layer(&mut simple.items, layer, call.to);
            GuessKind::Layer
        } else if let Some(database) = database_of_outbox(dictionary, diagram, &roles, layer) {
            inline_outbox(dictionary, &mut simple.items, layer, database);
            GuessKind::Table
        } else {
            continue;
        };
        guesses.push(ImportGuess {
            line: participant.line,
            kind,
            party: participant.label.clone(),
        });
    }
    simple.items = with_failures_as_branches(dictionary, simple.items);
    (simple, guesses)
}

/// For a participant `Outbox` or `outbox table`: the database that its writer uses. An `Outbox DB` is a database of its own.
fn database_of_outbox(
    dictionary: &Dictionary,
    diagram: &Diagram,
    roles: &[Option<PartyRole>],
    outbox: usize,
) -> Option<usize> {
    let words = dictionary.words(&diagram.participants[outbox].label);
    let names_table = |word: &Word<'_>| {
        word.text.eq_ignore_ascii_case("table") || word.is(Meaning::Stop) && !word.is(Meaning::Database)
    };
    let rest = &words[words.iter().position(|word| word.is(Meaning::Outbox))? + 1..];
    let is_database = |call: &&DrawnMessage| call.to != outbox && roles[call.to] == Some(PartyRole::Database);
    let writer = diagram.messages().find(|call| call.to == outbox)?.from;
    let database = diagram
        .messages()
        .filter(is_database)
        .find(|call| call.from == writer)
        .map(|call| call.to)
        .or(Some(outbox).filter(|_| words[0].is(Meaning::Outbox)))?;
    let is_relay = diagram.messages().filter(is_database).any(|call| call.from == outbox);
    (rest.iter().all(names_table) && !is_relay).then_some(database)
}

/// Leads the arrows of an outbox to its database. Their texts name the table instead.
fn inline_outbox(dictionary: &Dictionary, items: &mut [DiagramItem], outbox: usize, database: usize) {
    for item in items {
        let DiagramItemKind::Message(message) = &mut item.kind else {
            continue;
        };
        if message.to == outbox && !dictionary.all(&message.text).has(Meaning::Outbox) {
            message.text = format!("{} outbox", message.text.replace(['+', ',', '\n'], " "));
        }
        for end in [&mut message.from, &mut message.to]
            .into_iter()
            .filter(|end| **end == outbox)
        {
            *end = database;
        }
    }
}

/// A repository runs in the process and the transaction of its caller, so its statements become those of the caller.
fn inline_layer(items: &mut Vec<DiagramItem>, layer: usize, database: usize) {
    let mut caller = layer;
    let mut called = vec![database];
    let mut index = 0;
    while index < items.len() {
        let mut later = items[index + 1..].iter().filter_map(DiagramItem::message);
        let is_passed_on = later
            .find(|next| next.from != next.to)
            .is_some_and(|next| (next.from, next.to) == (layer, database));
        if let DiagramItemKind::Message(message) = &mut items[index].kind {
            let is_call = message.to == layer && message.from != layer && !called.contains(&message.from);
            if is_call {
                (caller, message.to) = (message.from, database);
            }
            if is_call && is_passed_on || message.from == layer && message.to == caller {
                items.remove(index);
                continue;
            }
            called.extend((message.from == layer).then_some(message.to));
            for end in [&mut message.from, &mut message.to]
                .into_iter()
                .filter(|end| **end == layer)
            {
                *end = caller;
            }
        }
        index += 1;
    }
}

/// `== Insufficient funds ==` behind another section tells what happens instead, not what happens next.
fn with_failures_as_branches(dictionary: &Dictionary, items: Vec<DiagramItem>) -> Vec<DiagramItem> {
    let close = |line| DiagramItem {
        line,
        kind: DiagramItemKind::Close,
    };
    let (mut written, mut depth, mut has_section, mut open) = (Vec::new(), 0, false, None);
    for mut item in items {
        match &item.kind {
            DiagramItemKind::Open(..) => depth += 1,
            DiagramItemKind::Close => depth -= 1,
            DiagramItemKind::Divider(title) if depth == 0 => {
                written.extend(open.take().map(close));
                if std::mem::replace(&mut has_section, true) && dictionary.all(title).affirms(Meaning::Fail) {
                    open = Some(item.line);
                    item.kind = DiagramItemKind::Open(FragmentKind::Alternative, title.clone());
                }
            }
            _ => {}
        }
        written.push(item);
    }
    written.extend(open.map(close));
    written
}
