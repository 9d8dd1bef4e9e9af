//! Outbox and inbox as a Stateright model, written independently of the engine: no time, all interleavings, crashes at every step.
//!
//! Simplified where outcomes stay the same: a transaction is one step, because its changes are invisible before the commit; a
//! crashed process restarts at once with empty memory.

use stateright::{Checker, Model, Property};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

pub const ORDERS_MAX: usize = 5;

/// Outcome of one order: committed or not, number of messages, number of parcels.
pub type OrderOutcome = (bool, u8, u8);
pub type Outcome = Vec<OrderOutcome>;

type BitSet = u8;

pub struct Outbox {
    pub orders: usize,
    pub crashes: u8,
    outcomes: Arc<Mutex<BTreeSet<Outcome>>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OutboxState {
    /// Number of requests, whether the shop is processing the last one, and the committed orders.
    requests: u8,
    processing: bool,
    committed: BitSet,
    /// Outbox rows that are not marked as sent.
    unsent: BitSet,
    relay: Relay,
    /// Messages in the queue, oldest first.
    queue: Vec<u8>,
    warehouse: Warehouse,
    published: [u8; ORDERS_MAX],
    inbox: BitSet,
    parcels: [u8; ORDERS_MAX],
    crashes: u8,
}

/// The relay's memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Relay {
    Idle,
    /// Rows to publish.
    Selected(BitSet),
    /// A published row to mark as sent, then the remaining rows to publish.
    Published(u8, BitSet),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Warehouse {
    Idle,
    /// A message whose inbox row and parcel are not committed.
    Received(u8),
    /// A message to acknowledge.
    Committed(u8),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum OutboxStep {
    Request,
    Commit,
    Select,
    Publish,
    Mark,
    Receive,
    Process,
    Ack,
    CrashShop,
    CrashRelay,
    CrashWarehouse,
}

impl Outbox {
    pub fn new(orders: usize, crashes: u8) -> Outbox {
        Outbox {
            orders,
            crashes,
            outcomes: Arc::default(),
        }
    }

    /// Explores all states. Returns the outcomes and the number of states.
    pub fn outcomes(self) -> (BTreeSet<Outcome>, usize) {
        let outcomes = Arc::clone(&self.outcomes);
        let checker = self.checker().spawn_bfs().join();
        let states = checker.unique_state_count();
        let outcomes = outcomes.lock().expect("no worker has panicked").clone();
        (outcomes, states)
    }

    fn end(&self, state: &OutboxState) {
        let order = |i: usize| (has(state.committed, i as u8), state.published[i], state.parcels[i]);
        let outcome = (0..self.orders).map(order).collect();
        self.outcomes.lock().expect("no worker has panicked").insert(outcome);
    }
}

fn has(set: BitSet, member: u8) -> bool {
    set & 1 << member != 0
}

fn first(set: BitSet) -> Option<u8> {
    (set != 0).then(|| set.trailing_zeros() as u8)
}

impl Model for Outbox {
    type State = OutboxState;
    type Action = OutboxStep;

    fn init_states(&self) -> Vec<OutboxState> {
        vec![OutboxState {
            requests: 0,
            processing: false,
            committed: 0,
            unsent: 0,
            relay: Relay::Idle,
            queue: Vec::new(),
            warehouse: Warehouse::Idle,
            published: [0; ORDERS_MAX],
            inbox: 0,
            parcels: [0; ORDERS_MAX],
            crashes: self.crashes,
        }]
    }

    fn actions(&self, state: &OutboxState, actions: &mut Vec<OutboxStep>) {
        match state.processing {
            true => actions.push(OutboxStep::Commit),
            false if usize::from(state.requests) < self.orders => actions.push(OutboxStep::Request),
            false => {}
        }
        match state.relay {
            Relay::Idle if state.unsent != 0 => actions.push(OutboxStep::Select),
            Relay::Idle => {}
            Relay::Selected(_) => actions.push(OutboxStep::Publish),
            Relay::Published(..) => actions.push(OutboxStep::Mark),
        }
        match state.warehouse {
            Warehouse::Idle if !state.queue.is_empty() => actions.push(OutboxStep::Receive),
            Warehouse::Idle => {}
            Warehouse::Received(_) => actions.push(OutboxStep::Process),
            Warehouse::Committed(_) => actions.push(OutboxStep::Ack),
        }
        if actions.is_empty() {
            self.end(state);
        }
        if state.crashes > 0 {
            // A crash of an idle process changes nothing.
            if state.processing {
                actions.push(OutboxStep::CrashShop);
            }
            if state.relay != Relay::Idle {
                actions.push(OutboxStep::CrashRelay);
            }
            if state.warehouse != Warehouse::Idle {
                actions.push(OutboxStep::CrashWarehouse);
            }
        }
    }

    fn next_state(&self, last: &OutboxState, action: OutboxStep) -> Option<OutboxState> {
        let mut state = last.clone();
        if matches!(
            action,
            OutboxStep::CrashShop | OutboxStep::CrashRelay | OutboxStep::CrashWarehouse
        ) {
            state.crashes -= 1;
        }
        match (action, &last.relay, &last.warehouse) {
            (OutboxStep::Request, ..) => {
                state.requests += 1;
                state.processing = true;
            }
            (OutboxStep::Commit, ..) => {
                let order = 1 << (last.requests - 1);
                state.committed |= order;
                state.unsent |= order;
                state.processing = false;
            }
            (OutboxStep::Select, ..) => state.relay = Relay::Selected(last.unsent),
            (OutboxStep::Publish, Relay::Selected(rows), _) => {
                let row = first(*rows)?;
                state.queue.push(row);
                state.published[usize::from(row)] += 1;
                state.relay = Relay::Published(row, rows & !(1 << row));
            }
            (OutboxStep::Mark, Relay::Published(row, rest), _) => {
                state.unsent &= !(1 << row);
                state.relay = match rest {
                    0 => Relay::Idle,
                    rest => Relay::Selected(*rest),
                };
            }
            (OutboxStep::Receive, ..) => state.warehouse = Warehouse::Received(state.queue.remove(0)),
            (OutboxStep::Process, _, Warehouse::Received(message)) => {
                if !has(last.inbox, *message) {
                    state.inbox |= 1 << message;
                    state.parcels[usize::from(*message)] += 1;
                }
                state.warehouse = Warehouse::Committed(*message);
            }
            (OutboxStep::Ack, ..) => state.warehouse = Warehouse::Idle,
            (OutboxStep::CrashShop, ..) => state.processing = false,
            (OutboxStep::CrashRelay, ..) => state.relay = Relay::Idle,
            (OutboxStep::CrashWarehouse, _, Warehouse::Received(message) | Warehouse::Committed(message)) => {
                state.queue.insert(0, *message);
                state.warehouse = Warehouse::Idle;
            }
            _ => return None,
        }
        Some(state)
    }

    /// Stateright explores nothing without a property.
    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("one parcel at most", |_, state: &OutboxState| {
            state.parcels.iter().all(|parcels| *parcels <= 1)
        })]
    }
}
