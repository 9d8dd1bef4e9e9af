//! The additions to a service: it saves a row, sends an event, calls a service or a provider, or sends a mail.

use super::draft::{AdditionKind, Draft, Proposal};
use super::flow::line_of;
use super::insertion::with_statement;
use super::item::ItemKey;
use super::names;
use super::places::{Place, places};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::{Outbox, outboxes};
use crate::change::edits::writing::declaring::{behind_last, new_database, new_service};
use crate::language::edit::insert_promise;
use crate::language::outline::{Block, Splice};
use crate::model::program::design::BlockFacts;
use crate::model::program::inputs::ServiceInput;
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
pub(super) struct Target {
    /// Its key: `table:shop.bookings`.
    pub part: String,
    /// The set of its effects, as a promise writes it.
    effects: String,
    pub declaration: Vec<Splice>,
    /// Gives the new statement for the key of an item.
    pub statement: Box<dyn Fn(&str) -> String>,
}

pub(super) fn proposals(editable: &Editable<'_>, input: &ServiceInput) -> Vec<Proposal> {
    let triggers = triggers_for(editable, input);
    let places = places(editable, &triggers);
    let proposal = |kind| {
        let target = |place: &Place<'_>| match kind {
            AdditionKind::Row => table(editable, place),
            AdditionKind::Event => queue(editable, &place.key, &names::QUEUES),
            AdditionKind::Service => called_service(editable, &place.key),
            AdditionKind::Mail => outside(editable, &place.key, &names::MAIL_SERVERS),
            _ => outside(editable, &place.key, &names::PROVIDERS),
        };
        let drafts = places.iter().filter_map(|place| draft(editable, place, target(place)?));
        Proposal::new(kind, drafts.collect())
    };
    KINDS.into_iter().map(proposal).collect()
}

/// The ways in which a trigger can call a new outside party, which gets the first free one of these names.
pub(super) fn calling<'d>(editable: &'d Editable<'d>, trigger: &'d Block<'d>, names: &[&str]) -> Vec<Draft> {
    let places = places(editable, &[trigger]).into_iter();
    places
        .filter_map(|place| draft(editable, &place, outside(editable, &place.key, names)?))
        .collect()
}

/// A relay that an edit has written only passes requests on. A new step belongs to the first input that stores them.
fn triggers_for<'d>(editable: &'d Editable<'d>, input: &ServiceInput) -> Vec<&'d Block<'d>> {
    let lines =
        |input: &ServiceInput| Vec::from_iter(input.blocks.iter().filter_map(|block| line_of(editable, *block)));
    let is_relay = |outbox: &Outbox<'_>| {
        let relay = outbox.relay();
        outbox.has_own_form()
            && relay.service.children.len() == 1
            && lines(input).iter().any(|line| line.line == relay.trigger.line)
    };
    let sender = outboxes(editable).into_iter().find(is_relay).and_then(|outbox| {
        let block = editable.facts_of(outbox.inserts[0])?.block;
        let mut inputs = ServiceInput::all(&editable.scenario.program, block.service).into_iter();
        inputs.find(|input| input.blocks.contains(&block))
    });
    lines(sender.as_ref().unwrap_or(input))
}

fn draft(editable: &Editable<'_>, place: &Place<'_>, target: Target) -> Option<Draft> {
    let is_write = target.part.starts_with("table:");
    let mut splices = Vec::new();
    for anchor in &place.anchors {
        let mut statement = (target.statement)(&anchor.value);
        // A provider that refuses one row must not keep a job from its other rows.
        if target.part.starts_with("outside:") && is_in_round_of_job(editable, anchor.line) {
            statement += "\non error continue";
        }
        splices.extend(with_statement(editable, anchor, &statement, is_write)?);
    }
    // A new service can begin where the statement ends, and must come second.
    splices.extend(target.declaration);
    let text = insert_promise(&editable.spliced(splices), &place.key.promise(&target.effects));
    Some(Draft::new(text, Some(target.part)))
}

/// True in the loop of a poller that is no relay of an outbox.
fn is_in_round_of_job(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    let is_job = |pass: &BlockFacts<'_>| pass.polls() && editable.design.outbox_of(pass).is_none();
    editable.facts_of(line).is_some_and(is_job) && editable.path_to(line.line).iter().any(|owner| owner.is("for"))
}

/// A table in the database of the item's own step, or else in the first one of the service, or in a new one.
fn table(editable: &Editable<'_>, place: &Place<'_>) -> Option<Target> {
    let service = *editable.path_to(place.anchors.first()?.line.line).first()?;
    let name = names::unused(editable, &names::TABLES);
    let line = place.key.table(&name);
    let first = editable.service(service)?.databases.first();
    let first = first.and_then(|database| editable.declaration(Part::Database(*database)));
    let (database, declaration) = match editable.database_at(place.anchors.first()?.line).or(first) {
        Some(database) => (database.name().to_owned(), vec![editable.with_table(database, &line)]),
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

/// A queue in the last broker that is not one of web hooks, or in a new one.
pub(super) fn queue(editable: &Editable<'_>, key: &ItemKey, names: &[&str]) -> Option<Target> {
    let (program, name) = (&editable.scenario.program, names::unused(editable, names));
    let has_hooks = |broker: &Part| {
        broker
            .members(program)
            .iter()
            .any(|part| matches!(part, Part::Queue(queue) if program.sender_of_hooks(*queue).is_some()))
    };
    let last = (0..program.brokers.len() as u16).rfind(|broker| !has_hooks(&Part::Broker(*broker)));
    let (broker, declaration) = match last.and_then(|broker| editable.declaration(Part::Broker(broker))) {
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
    let (needs_key, column) = (
        last.is_some_and(|broker| needs_key(editable, broker)),
        key.new_column.clone(),
    );
    Some(Target {
        part: format!("queue:{broker}.{name}"),
        effects: format!("{broker}.{name}"),
        declaration: vec![declaration],
        statement: Box::new(move |value| publish(&name, needs_key, &column, value)),
    })
}

/// The statement that sends an item to a queue that is there, or to its topic.
pub(super) fn publish_to(editable: &Editable<'_>, queue: u16, key: &ItemKey, value: &str) -> String {
    let program = &editable.scenario.program;
    let schema = &program.queues[usize::from(queue)];
    let name = program
        .topics_of(queue)
        .next()
        .map_or(&schema.name, |topic| &topic.name);
    publish(name, needs_key(editable, schema.broker), &key.new_column, value)
}

fn publish(queue: &str, needs_key: bool, column: &str, value: &str) -> String {
    let key = if needs_key {
        format!(", key = {value}")
    } else {
        String::new()
    };
    format!(
        "publish {queue} (id = {} || {}{key}, {column} = {value})",
        names::id_prefix(queue),
        operand(value)
    )
}

fn needs_key(editable: &Editable<'_>, broker: u16) -> bool {
    let product = editable.scenario.program.brokers[usize::from(broker)].product;
    product.is_some_and(|product| product.unsupported(Clause::PublishWithoutKey).is_some())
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
