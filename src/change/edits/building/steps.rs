//! The additions to a service: it saves a row, sends an event, calls a service or a provider, or sends a mail.

use super::draft::{AdditionKind, Draft, Proposal};
use super::insertion::with_statement;
use super::item::ItemKey;
use super::names;
use super::places::{Place, places};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::{Outbox, outboxes};
use crate::change::edits::writing::declaring::{behind_last, new_database, new_service};
use crate::language::edit::insert_promise;
use crate::language::outline::{Block, Splice};
use crate::model::program::part::Part;
use crate::model::program::product::Clause;

const KINDS: [AdditionKind; 5] = [
    AdditionKind::Row,
    AdditionKind::Event,
    AdditionKind::Service,
    AdditionKind::Provider,
    AdditionKind::Mail,
];

/// The table, queue, service or outside party that a new step goes to.
struct Target {
    /// Its key: `table:shop.bookings`.
    part: String,
    /// The set of its effects, as a promise writes it.
    effects: String,
    declaration: Vec<Splice>,
    /// Gives the new statement for the key of an item.
    statement: Box<dyn Fn(&str) -> String>,
}

pub(super) fn proposals(editable: &Editable<'_>, number: u16) -> Vec<Proposal> {
    let Some(service) = editable.declaration(Part::Service(number)) else {
        return Vec::new();
    };
    let service = sender_behind(editable, service).unwrap_or(service);
    // The inputs are one block: each of them brings some of the items.
    let triggers = service.children.iter().filter(|trigger| !editable.is_method(trigger));
    let triggers = triggers.filter(|trigger| editable.facts_of(trigger).is_some());
    let (inputs, others): (Vec<&Block<'_>>, Vec<&Block<'_>>) = triggers.partition(|trigger| trigger.is("at"));
    let blocks = std::iter::once(inputs).chain(others.into_iter().map(|trigger| vec![trigger]));

    let mut proposals = Vec::new();
    for triggers in blocks.filter(|triggers| !triggers.is_empty()) {
        let places = places(editable, &triggers);
        for kind in KINDS {
            let drafts = places.iter().filter_map(|place| draft(editable, service, kind, place));
            proposals.push(Proposal::new(
                kind,
                &trigger_name(editable, triggers[0]),
                drafts.collect(),
            ));
        }
    }
    proposals
}

/// A relay that an edit has written only passes requests on. A new step belongs to the service that stores them.
fn sender_behind<'d>(editable: &'d Editable<'d>, relay: &Block<'_>) -> Option<&'d Block<'d>> {
    let mut written = outboxes(editable).into_iter().filter(Outbox::has_own_form);
    let outbox = written.find(|outbox| outbox.relay().service.line == relay.line && relay.children.len() == 1)?;
    editable.path_to(outbox.inserts[0].line).first().copied()
}

/// `receive events`, `every 10s`, `start`.
fn trigger_name(editable: &Editable<'_>, trigger: &Block<'_>) -> String {
    let length = match trigger.words.get(2) {
        _ if trigger.is("start") || trigger.is("stop") => 1,
        Some(dot) if dot.is(".") => 4,
        _ => 2,
    };
    editable.code(&trigger.words[..length.min(trigger.words.len())])
}

fn draft(editable: &Editable<'_>, service: &Block<'_>, kind: AdditionKind, place: &Place<'_>) -> Option<Draft> {
    let key = &place.key;
    let target = match kind {
        AdditionKind::Row => table(editable, service, place)?,
        AdditionKind::Event => queue(editable, key)?,
        AdditionKind::Service => called_service(editable, key)?,
        AdditionKind::Mail => outside(editable, key, &names::MAIL_SERVERS)?,
        _ => outside(editable, key, &names::PROVIDERS)?,
    };
    let mut splices = Vec::new();
    for anchor in &place.anchors {
        let statement = (target.statement)(&anchor.value);
        splices.extend(with_statement(editable, anchor, &statement, kind == AdditionKind::Row)?);
    }
    // A new service can begin where the statement ends, and must come second.
    splices.extend(target.declaration);
    let promise = key.promise(&target.effects);
    Some(Draft {
        text: insert_promise(&editable.spliced(splices), &promise),
        new_part: Some(target.part),
        replaces_promise: false,
    })
}

/// A table in the database of the item's own step, or else in the first one of the service, or in a new one.
fn table(editable: &Editable<'_>, service: &Block<'_>, place: &Place<'_>) -> Option<Target> {
    let name = names::unused(editable, &names::TABLES);
    let line = place.key.table(&name);
    let first = editable.service(service)?.databases.first();
    let first = first.and_then(|database| editable.declaration(Part::Database(*database)));
    let (database, declaration) = match editable.database_at(place.anchors.first()?.line).or(first) {
        Some(database) => {
            let lines = editable.lines(database);
            let in_empty = || editable.new_lines(lines.end, lines.start, &format!("  {line}"));
            let declaration = editable.with_table(database, &line).unwrap_or_else(in_empty);
            (database.name().to_owned(), vec![declaration])
        }
        None => {
            let database = names::database_of(editable, service.name());
            let declaration = new_database(editable, service, &database, &line);
            (database, declaration)
        }
    };
    let key = place.key.clone();
    Some(Target {
        part: format!("table:{database}.{name}"),
        effects: format!("{database}.{name}"),
        declaration,
        statement: Box::new(move |value| key.insert(&name, value)),
    })
}

/// A queue in the last broker, or in a new one.
fn queue(editable: &Editable<'_>, key: &ItemKey) -> Option<Target> {
    let name = names::unused(editable, &names::QUEUES);
    let (broker, declaration) = match editable.declared("broker").next_back() {
        Some(broker) => {
            let lines = editable.lines(broker);
            let declaration = match broker.children.last() {
                Some(last) => editable.new_lines(lines.end, editable.lines(last).start, &format!("queue {name}")),
                None => editable.new_lines(lines.end, lines.start, &format!("  queue {name}")),
            };
            (broker.name().to_owned(), declaration)
        }
        None => {
            let broker = names::unused(editable, &["bus"]);
            let declaration = behind_last(editable, &["database"], &format!("broker {broker}\n  queue {name}"))?;
            (broker, declaration)
        }
    };
    let product = editable
        .scenario
        .program
        .brokers
        .last()
        .and_then(|broker| broker.product);
    let needs_key = product.is_some_and(|product| product.unsupported(Clause::PublishWithoutKey).is_some());
    let prefix = names::id_prefix(&name);
    let column = key.new_column.clone();
    Some(Target {
        part: format!("queue:{broker}.{name}"),
        effects: format!("{broker}.{name}"),
        declaration: vec![declaration],
        statement: Box::new(move |value| {
            let key = if needs_key {
                format!(", key = {value}")
            } else {
                String::new()
            };
            format!(
                "publish {name} (id = {prefix} || {}{key}, {column} = {value})",
                operand(value)
            )
        }),
    })
}

/// An expression in parentheses, unless it is one word or field.
fn operand(value: &str) -> String {
    match value.contains([' ', '>']) {
        true => format!("({value})"),
        false => value.to_owned(),
    }
}

/// A service with its own database, and one handler that saves a row.
fn called_service(editable: &Editable<'_>, key: &ItemKey) -> Option<Target> {
    let (service, table) = names::consumer(editable);
    let database = names::database_of(editable, &service);
    let (handler, parameter) = (names::HANDLER, &key.new_column);
    let trigger = format!("handle {handler}({parameter})\n  {}", key.insert(&table, parameter));
    Some(Target {
        part: format!("service:{service}"),
        effects: format!("{database}.{table}"),
        declaration: new_service(editable, &service, (&database, &[&key.table(&table)]), &trigger)?,
        statement: Box::new(move |value| format!("call {service}.{handler}({value})")),
    })
}

fn outside(editable: &Editable<'_>, key: &ItemKey, names: &[&str]) -> Option<Target> {
    let (name, column) = (names::unused(editable, names), key.new_column.clone());
    let line = format!("outside {name} ({column} {})", key.new_type);
    Some(Target {
        part: format!("outside:{name}"),
        effects: name.clone(),
        declaration: vec![behind_last(editable, &["outside", "broker", "database"], &line)?],
        statement: Box::new(move |value| format!("call {name} ({column} = {value})")),
    })
}
