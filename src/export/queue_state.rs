//! The messages of a queue at one instant, each with its state. The picture and the data panel only put this list into words.

use crate::base::sorting::SharedSort;
use crate::base::value::{Millis, Name, Row};
use crate::engine::broker::{InFlight, Message};
use crate::engine::simulation::{TransactionOwner, World};
use crate::model::program::Program;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessagePlace {
    Ready,
    InFlight,
    Delayed,
    Dead,
    /// Published in a transaction that is still open.
    Held,
    /// Published or acknowledged by a prepared transaction.
    InDoubt,
}

pub struct PlacedMessage<'a> {
    /// None: a transaction has published it, and it has no number yet.
    pub message: Option<&'a Message>,
    pub row: &'a Row,
    pub place: MessagePlace,
    /// The receiver that has it, or whose open transaction has it.
    pub holder: Option<u32>,
    /// The prepared transaction that has it.
    pub identifier: Option<&'a Name>,
    /// The end of its lease or delay.
    pub until: Option<Millis>,
    /// Ready, and hidden by another message of its group.
    pub held_back: bool,
}

impl PlacedMessage<'_> {
    pub fn deliveries(&self) -> u32 {
        self.message.map_or(0, |message| message.deliveries)
    }
}

/// A message's number, which is its place in line. Messages that have no number yet come last.
pub type QueuePlace = (bool, u32);

/// The messages of a queue, each once, in the order of their places.
pub fn placed_messages<'a>(program: &Program, world: &'a World, queue: u16) -> Vec<(QueuePlace, PlacedMessage<'a>)> {
    let state = world.queue(queue);
    let mut found = Vec::new();
    let mut add = |message: &'a Message, place, holder, until| {
        let placed = PlacedMessage {
            message: Some(message),
            row: &message.row,
            place,
            holder,
            identifier: None,
            until,
            held_back: state.is_held_back(message.number),
        };
        found.push(((false, message.number), placed));
    };
    // A message can have several states, such as a record that two groups read. The one that is added last is shown.
    let (abandoned, delivered): (Vec<_>, Vec<_>) = state
        .in_flight()
        .partition(|held| is_abandoned(program, world, queue, held));
    let abandoned = abandoned.into_iter().map(|held| &held.message);
    for message in abandoned
        .filter(|message| state.is_unacknowledged(message.number))
        .chain(state.ready())
    {
        add(message, MessagePlace::Ready, None, None);
    }
    for message in state.dead() {
        add(message, MessagePlace::Dead, None, None);
    }
    for (due, message) in state.delayed() {
        add(message, MessagePlace::Delayed, None, Some(*due));
    }
    for held in delivered {
        add(
            &held.message,
            MessagePlace::InFlight,
            Some(held.receiver),
            held.lease_ends,
        );
    }
    for (index, held) in (0..).zip(world.held(queue)) {
        let (place, holder, identifier) = match held.holder {
            TransactionOwner::Open(receiver) => (MessagePlace::Held, Some(receiver), None),
            TransactionOwner::Prepared(identifier) => (MessagePlace::InDoubt, None, Some(identifier)),
        };
        let placed = PlacedMessage {
            message: held.message,
            row: held.row,
            place,
            holder,
            identifier,
            until: None,
            held_back: false,
        };
        found.push((
            held.message.map_or((true, index), |message| (false, message.number)),
            placed,
        ));
    }
    found.sort_shared_by_key(|(place, _)| *place);
    found.dedup_by(|later, one| {
        let is_same = later.0 == one.0;
        if is_same {
            std::mem::swap(later, one);
        }
        is_same
    });
    found
}

/// True for a record whose reader has ended. The engine keeps the delivery until the rebalance, but a log locks no record.
pub fn is_abandoned(program: &Program, world: &World, queue: u16, held: &InFlight) -> bool {
    let reader = world.instance_of(held.receiver);
    program.queues[usize::from(queue)].rules.partitions.is_some()
        && reader.is_none_or(|instance| !world.instance(instance).up)
}
