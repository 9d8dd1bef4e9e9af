//! State fingerprint of a broker: everything that can affect the future of a run.
//!
//! Deliveries count from the last one of their queue. A handle counts only while its message is in the queue.

use super::ready_messages::ReadyMessages;
use super::{Broker, InFlight, Message, Queue};
use crate::base::fingerprint::Fingerprint;
use crate::base::sorting::Inserting;
use crate::model::program::{Dedupe, QueueSchema};
use std::collections::BTreeSet;

impl Broker {
    /// Number of deliveries so far, by queue.
    pub fn deliveries(&self) -> Vec<u32> {
        self.queues.iter().map(|queue| queue.delivery_count()).collect()
    }

    /// Hashes everything that a later request or the verdict can observe, except the facts (see [`Broker::facts`]).
    pub fn hash_into(&self, schemas: &[QueueSchema], print: &mut Fingerprint) {
        for (number, (queue, schema)) in (0..).zip(self.queues.iter().zip(schemas)) {
            queue.hash_into(number, schema, print);
        }
        if !self.transactions.is_empty() {
            self.transactions.hash_into(print);
            self.hash_undecided_into(print);
        }
    }
}

impl Queue {
    fn hash_into(&self, number: u16, schema: &QueueSchema, print: &mut Fingerprint) {
        self.ready.hash_into(print);
        print.count(self.in_flight.size());
        for held in self.in_flight.values() {
            held.hash_into(number, print);
        }
        print.count(self.delayed().count());
        for (at, message) in self.delayed() {
            print.instant(*at);
            message.hash_into(print);
        }
        for messages in [&self.in_doubt, &self.dead] {
            print.count(messages.size());
            messages.values().for_each(|message| message.hash_into(print));
        }
        print.count(self.receivers.len());
        for receiver in self.receivers.iter() {
            print.session(*receiver);
        }
        match &self.partitions {
            Some(partitions) => partitions.hash_into(number, schema.rules.stale_handle(), print),
            None => self.hash_handles_into(number, print),
        }
        print.number(self.accepted_count());
        print.count(self.moved_here.size());
        for (queue, message) in self.moved_here.keys() {
            print.number(*queue);
            print.number(*message);
        }
        if let Some(rule) = schema.rules.dedupe {
            self.hash_known_into(rule, print);
        }
        // Nothing for empty maps, so that a queue without these settings keeps its fingerprints.
        let uncounted = self.uncounted.iter().map(|(message, own)| (*message, own.count));
        let yielding = self.yielding.keys().map(|message| (*message, 0));
        for (message, count) in uncounted.chain(yielding).filter(|(message, _)| self.has(*message)) {
            print.number(message);
            print.number(count);
        }
        for message in self.transient.iter() {
            print.number(*message);
        }
        self.unlike_copies.iter().for_each(|copy| print.values(&copy.row));
        for (group, owner) in self.group_owners.iter() {
            print.value(group);
            print.session(*owner);
        }
    }

    /// Handles of messages that are still in the queue.
    fn hash_handles_into(&self, number: u16, print: &mut Fingerprint) {
        let here: BTreeSet<u32> = self
            .present()
            .chain(self.dead())
            .map(|message| message.number)
            .inserted();
        if here.is_empty() {
            return;
        }
        for (delivery, message) in (1..)
            .zip(self.delivered_messages())
            .filter(|(_, message)| here.contains(message))
        {
            print.delivery(number, delivery);
            print.number(message);
        }
    }

    /// Ids inside the deduplication window.
    fn hash_known_into(&self, rule: Dedupe, print: &mut Fingerprint) {
        for (id, (number, at)) in self.known_ids.iter() {
            let counts = match rule {
                Dedupe::Within(window) => print.origin() < at.saturating_add(window),
                Dedupe::WhileQueued => self.has(*number),
                Dedupe::Last(_) => true,
            };
            if counts {
                print.value(id);
                print.number(*number);
                print.instant(*at);
            }
        }
    }
}

impl ReadyMessages {
    fn hash_into(&self, print: &mut Fingerprint) {
        print.count(self.len());
        for message in self.iter() {
            message.hash_into(print);
            print.flag(self.is_held_back(message.number));
            print.flag(self.is_returned(message.number));
        }
    }
}

impl InFlight {
    fn hash_into(&self, queue: u16, print: &mut Fingerprint) {
        print.delivery(queue, self.delivery);
        print.session(self.receiver);
        print.optional(self.lease_ends, Fingerprint::instant);
        print.optional(self.ack_by, Fingerprint::instant);
        self.message.hash_into(print);
    }
}

impl Message {
    pub(super) fn hash_into(&self, print: &mut Fingerprint) {
        print.number(self.number);
        print.values(&self.row);
        print.number(self.deliveries);
        print.number(self.origin.0);
        print.number(self.origin.1);
        print.optional(self.group.as_ref(), |print, group| print.value(group));
        print.optional(self.expires_at, Fingerprint::instant);
    }
}
