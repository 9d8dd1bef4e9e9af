//! Invariants of a broker: every message is in exactly one place, and none waits while a receiver does.

use super::{Broker, Queue, Receiver};
use crate::engine::invariant::{Checked, EndedTurn, require};
use crate::model::program::QueueSchema;
use std::collections::BTreeSet;

impl Broker {
    /// True once after each change of a queue.
    pub(in crate::engine) fn take_touched(&mut self, queue: u16) -> bool {
        self.queues[usize::from(queue)].take_touched()
    }

    pub(in crate::engine) fn check(&self, schema: &QueueSchema, queue: u16, turn: EndedTurn) -> Checked {
        let state = self.queue(queue);
        if !turn.affords(state.items()) {
            return Ok(());
        }
        for (delivery, held) in state.in_flight.iter() {
            let is_recorded = held.delivery == *delivery && state.message_of(*delivery) == Some(held.message.number);
            require(is_recorded, "a delivery has the message that it was made of", delivery)?;
        }
        if let Some(partitions) = &state.partitions {
            return partitions.check(state);
        }
        state.check_places()?;
        // A copy has the number of its original, so either can release the lock of their group.
        if state.copies == 0 && schema.rules.grouped {
            state.ready.check_groups(|number| state.has(number))?;
        }
        // Several listeners are offered a message, and take it in a turn of their own.
        let is_served = state.receivers.is_empty() || !state.ready.has_available() || schema.rules.at_most_once;
        let waits_for_owner = || !state.group_owners.is_empty() && state.next_pinned().is_none();
        require(
            is_served || waits_for_owner(),
            "a waiting receiver gets a ready message",
            queue,
        )?;
        self.check_in_doubt(queue)
    }

    fn check_in_doubt(&self, queue: u16) -> Checked {
        let in_doubt = &self.queue(queue).in_doubt;
        if in_doubt.is_empty() {
            return Ok(());
        }
        let mut unowned: BTreeSet<u32> = in_doubt.keys().copied().collect();
        for message in self.held(queue).filter_map(|held| held.message) {
            unowned.remove(&message.number);
        }
        let rule = "a message in doubt has a prepared transaction";
        require(unowned.is_empty(), rule, unowned)
    }
}

impl Queue {
    /// Size for the budget of the checks. Those of a log do not read its messages.
    pub(in crate::engine) fn items(&self) -> usize {
        let stored = match &self.partitions {
            Some(partitions) => partitions.offset_count() + self.in_flight.size(),
            None => self.message_count() + self.dead.size(),
        };
        stored + self.receivers.len()
    }

    pub(in crate::engine) fn waiting_receivers(&self) -> impl Iterator<Item = Receiver> {
        self.receivers.iter().copied()
    }

    /// A message is ready, in flight, delayed, in doubt, dead or gone. Each copy adds one place, until it meets its original.
    fn check_places(&self) -> Checked {
        let (accepted, copies) = (self.accepted_count() as usize, self.copies as usize);
        let here = self.message_count() + self.dead.size();
        if here > 1 {
            let mut seen = BTreeSet::new();
            let numbers = self.present().chain(self.dead()).map(|message| message.number);
            let twice: Vec<u32> = numbers.filter(|number| !seen.insert(*number)).collect();
            require(twice.len() <= copies, "a message is in one place only", twice)?;
        }
        let is_complete = (accepted..=accepted + copies).contains(&(here + self.gone as usize));
        let rule = "each accepted message is here or gone";
        require(is_complete, rule, (accepted, here, self.gone))
    }
}
