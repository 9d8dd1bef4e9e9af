//! Queues: messages that are ready, in flight, delayed or dead.

use super::{
    BTreeMap, Instants, MessagePlace, Party, QueueMessage, QueueView, ROWS_MAX, Row, RowChange, Value, ViewContext,
    World,
};
use crate::base::sorting::{Inserting, SharedSort};
use crate::base::texts::{self, time_of_run};
use crate::base::value::Name;
use crate::engine::simulation::GroupState;
use crate::export::queue_state::{PlacedMessage, QueuePlace, placed_messages};
use crate::model::program::{Exhausted, Relation};

pub(super) fn queues(context: &ViewContext<'_>, instants: &Instants) -> Vec<QueueView> {
    let program = context.program;
    let queue = |(index, schema): (usize, &crate::model::program::QueueSchema)| {
        let index = index as u16; // queues have 16-bit numbers
        let (messages, more) = messages(context, instants, index);
        let broker = program.brokers.get(usize::from(schema.broker));
        QueueView {
            broker: broker.map_or_else(String::new, crate::judge::describe::broker_label),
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

fn is_alike(one: &PlacedMessage, other: &PlacedMessage) -> bool {
    let shown = |own: &PlacedMessage| (own.place, own.until, own.held_back, own.deliveries());
    shown(one) == shown(other)
}

/// The messages of a queue that are shown, and the number of the others. Only visible messages are formatted.
fn messages(context: &ViewContext<'_>, instants: &Instants, queue: u16) -> (Vec<QueueMessage>, usize) {
    let before = instants
        .before
        .iter()
        .flat_map(|before| placed_messages(context.program, before, queue));
    let mut before: BTreeMap<QueuePlace, PlacedMessage<'_>> = before.inserted();
    let compare = instants.before.is_some();
    let now = placed_messages(context.program, &instants.now, queue)
        .into_iter()
        .map(|(number, now)| {
            let change = match before.remove(&number) {
                _ if !compare => RowChange::Same,
                None => RowChange::Inserted,
                Some(old) if is_alike(&old, &now) => RowChange::Same,
                Some(_) => RowChange::Updated,
            };
            (number, (&instants.now, now, change))
        });
    let mut lines: Vec<(QueuePlace, (&World, PlacedMessage<'_>, RowChange))> = now.collect();
    if let Some(world) = &instants.before {
        let gone = before.into_iter();
        lines.extend(gone.map(|(number, gone)| (number, (world, gone, RowChange::Deleted))));
        lines.sort_shared_by_key(|(number, _)| *number);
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
        deliveries: found.deliveries(),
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
