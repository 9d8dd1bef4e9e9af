//! Queues: messages that are ready, in flight, delayed or dead.

use super::{
    BTreeMap, Instants, MessagePlace, Party, QueueMessage, QueueView, ROWS_MAX, Row, RowChange, Value, ViewContext,
    World,
};
use crate::base::sorting::{Inserting, Sorting};
use crate::base::texts::{self, time_of_run};
use crate::base::value::{Millis, Name};
use crate::engine::simulation::{GroupState, Message, TransactionOwner};
use crate::model::program::{Exhausted, Relation};

pub(super) fn queues(context: &ViewContext<'_>, instants: &Instants) -> Vec<QueueView> {
    let program = context.program;
    let queue = |(index, schema): (usize, &crate::model::program::QueueSchema)| {
        let index = index as u16; // queues have 16-bit numbers
        let (messages, more) = messages(context, instants, index);
        let broker = program.brokers.get(usize::from(schema.broker));
        QueueView {
            broker: broker.map_or_else(String::new, crate::analysis::describe::broker_label),
            name: schema.name.to_string(),
            dead_letter: program
                .queues
                .iter()
                .any(|other| other.exhausted == Exhausted::Dead(index)),
            more: match more {
                0 => String::new(),
                more => texts::more(context.language, &more),
            },
            groups: groups(context, &instants.now, index, schema),
            messages,
            down: instants.now.down_until(Party::Broker(schema.broker)).is_some(),
        }
    };
    program.queues.iter().enumerate().map(queue).collect()
}

/// Offsets and members of each consumer group.
fn groups(
    context: &ViewContext<'_>,
    world: &World,
    queue: u16,
    schema: &crate::model::program::QueueSchema,
) -> Vec<String> {
    let language = context.language;
    let groups = schema.groups.iter().zip(world.groups(queue));
    let line = |(name, group): (&Name, GroupState)| {
        let reader = |receiver: &u32| world.instance_of(*receiver);
        let members = group.members.iter().filter_map(reader);
        let members: Vec<String> = members
            .map(|instance| context.program.instance_name(instance))
            .collect();
        let positions = group.positions.iter();
        let positions = positions.map(|(at, end)| texts::group_position(language, end, at));
        let members = match members.is_empty() {
            true => texts::group_empty(language).to_owned(),
            false => members.join(", "),
        };
        let positions = positions.collect::<Vec<_>>().join(", ");
        texts::group_positions(language, &group.generation, name, &members, &positions)
    };
    groups.map(line).collect()
}

struct PlacedMessage<'a> {
    row: &'a Row,
    deliveries: u32,
    place: MessagePlace,
    holder: Option<u32>,
    identifier: Option<&'a Name>,
    until: Option<Millis>,
    /// Ready, and hidden by another message of its group.
    held_back: bool,
}

/// A message's number, which is its place in line. Messages that a transaction holds and that have no number yet come last.
type QueuePlace = (bool, u32);

impl PlacedMessage<'_> {
    fn is_like(&self, other: &PlacedMessage) -> bool {
        let same = (self.place, self.until, self.held_back) == (other.place, other.until, other.held_back);
        same && self.deliveries == other.deliveries
    }
}

/// The messages of a queue by their places. A list: a queue may hold a hundred thousand, and only some are shown.
fn found<'a>(world: &'a World, queue: u16) -> Vec<(QueuePlace, PlacedMessage<'a>)> {
    let state = world.queue(queue);
    let mut found = Vec::new();
    let mut add = |message: &'a Message, place, holder, until| {
        let here = PlacedMessage {
            row: &message.row,
            deliveries: message.deliveries,
            place,
            holder,
            identifier: None,
            until,
            held_back: state.is_held_back(message.number),
        };
        found.push(((false, message.number), here));
    };
    for message in state.ready() {
        add(message, MessagePlace::Ready, None, None);
    }
    for message in state.dead() {
        add(message, MessagePlace::Dead, None, None);
    }
    for held in state.in_flight() {
        add(
            &held.message,
            MessagePlace::InFlight,
            Some(held.receiver),
            held.lease_ends,
        );
    }
    for (due, message) in state.delayed() {
        add(message, MessagePlace::Delayed, None, Some(*due));
    }
    for (index, held) in (0..).zip(world.held(queue)) {
        let (place, holder, identifier) = match held.holder {
            TransactionOwner::Open(receiver) => (MessagePlace::Held, Some(receiver), None),
            TransactionOwner::Prepared(identifier) => (MessagePlace::InDoubt, None, Some(identifier)),
        };
        let key = held.message.map_or((true, index), |message| (false, message.number));
        let held = PlacedMessage {
            row: held.row,
            deliveries: held.message.map_or(0, |message| message.deliveries),
            place,
            holder,
            identifier,
            until: None,
            held_back: false,
        };
        found.push((key, held));
    }
    found.arrange_by_key(|(place, _)| *place);
    // A message may be in line and held as well: then it is shown as held.
    found.dedup_by(|later, one| {
        let is_same = later.0 == one.0;
        if is_same {
            std::mem::swap(later, one);
        }
        is_same
    });
    found
}

/// The messages of a queue that are shown, and the number of the others. Only visible messages are formatted.
fn messages(context: &ViewContext<'_>, instants: &Instants, queue: u16) -> (Vec<QueueMessage>, usize) {
    let before = instants.before.iter().flat_map(|before| found(before, queue));
    let mut before: BTreeMap<QueuePlace, PlacedMessage<'_>> = before.inserted();
    let compare = instants.before.is_some();
    let now = found(&instants.now, queue).into_iter().map(|(number, now)| {
        let change = match before.remove(&number) {
            _ if !compare => RowChange::Same,
            None => RowChange::Inserted,
            Some(old) if old.is_like(&now) => RowChange::Same,
            Some(_) => RowChange::Updated,
        };
        (number, (&instants.now, now, change))
    });
    let mut lines: Vec<(QueuePlace, (&World, PlacedMessage<'_>, RowChange))> = now.collect();
    if let Some(world) = &instants.before {
        let gone = before.into_iter();
        lines.extend(gone.map(|(number, gone)| (number, (world, gone, RowChange::Deleted))));
        lines.arrange_by_key(|(number, _)| *number);
    }
    let more = lines.len().saturating_sub(ROWS_MAX);
    let found = lines
        .into_iter()
        .take(ROWS_MAX)
        .map(|(_, (world, found, change))| line(context, world, (queue, &found), change));
    (found.collect(), more)
}

fn line(
    context: &ViewContext<'_>,
    world: &World,
    (queue, found): (u16, &PlacedMessage),
    change: RowChange,
) -> QueueMessage {
    let holder = found.holder.and_then(|receiver| world.instance_of(receiver));
    let holder = holder.map_or_else(|| "?".to_owned(), |instance| context.program.instance_name(instance));
    let language = context.language;
    let until = found.until.map(|until| time_of_run(until, language));
    let text = match (found.place, &until) {
        (MessagePlace::Ready, _) if found.held_back => texts::message_held_back(language).to_owned(),
        (MessagePlace::Ready, _) => texts::message_ready(language).to_owned(),
        (MessagePlace::InFlight, None) => texts::message_in_flight(language, &holder),
        (MessagePlace::InFlight, Some(until)) => texts::message_in_flight_until(language, until, &holder),
        (MessagePlace::Delayed, until) => texts::message_delayed(language, until.as_ref().map_or(&"", |until| until)),
        (MessagePlace::Dead, _) => texts::sign_given_up(language).to_owned(),
        (MessagePlace::Held, _) => texts::message_in_transaction(language, &holder),
        (MessagePlace::InDoubt, _) => texts::message_in_doubt(language, &found.identifier.map_or("", |name| name)),
    };
    QueueMessage {
        id: match found.row.get("id") {
            Some(Value::Null) | None => {
                let journeys = context.run.journeys(&context.loaded.scenario);
                journeys.label_of_row(Relation::Queue(queue), found.row, &[])
            }
            Some(id) => id.to_string(),
        },
        body: body(found.row),
        place: found.place,
        text,
        deliveries: found.deliveries,
        change,
    }
}

/// The body; of a message without one its other fields.
fn body(row: &Row) -> String {
    match row.get("body") {
        Some(body) if *body != Value::Null => body.to_string(),
        _ => {
            let fields = row
                .fields()
                .filter(|(name, value)| &***name != "id" && **value != Value::Null);
            let fields: Vec<String> = fields.map(|(name, value)| format!("{name} = {value}")).collect();
            fields.join(", ")
        }
    }
}
