//! Ends of connections: one receiver disconnects, or the broker goes down.

use super::context::Context;
use super::{Broker, BrokerEvent, InFlight, Receiver};
use crate::base::fact::{EventId, Stamp};
use crate::model::program::QueueSchema;
use rpds::RedBlackTreeMap;

/// A request that a broker is processing while its connection ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingRequest {
    pub broker: u16,
    /// The delivery of the request: queue and number.
    pub delivery: Option<(u16, u32)>,
}

impl Broker {
    /// The connection of a receiver to one broker ended, or its process (none): its transactions roll back and its
    /// connection-bound deliveries return, except what the request `except` needs, which a broker is processing.
    pub fn disconnect(
        &mut self,
        schemas: &[QueueSchema],
        broker: Option<u16>,
        receiver: Receiver,
        except: Option<PendingRequest>,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) {
        let context = &mut Context { schemas, stamp, events };
        match broker {
            Some(broker) if except.is_none() => self.discard_with_connection(broker, receiver),
            _ => self.discard(broker, except.map(|request| request.broker), receiver),
        }
        let except = except.and_then(|request| request.delivery);
        let ended = |schema: &&QueueSchema| broker.is_none_or(|broker| schema.broker == broker);
        for (queue, schema) in schemas.iter().enumerate().filter(|(_, schema)| ended(schema)) {
            let queue = queue as u16;
            self.stop_receiving(queue, receiver);
            if schema.rules.at_most_once {
                // A process keeps the messages that it received before its connection ended.
                let is_lost = |held: &InFlight| broker.is_none() && held.receiver == receiver;
                self.drop_deliveries(queue, context.events, is_lost);
                continue;
            }
            if self.has_partitions(queue) {
                if broker.is_none() {
                    self.drop_poll(schema, queue, receiver);
                }
                self.member_disconnected(schemas, queue, receiver, stamp.at, context.events);
                continue;
            }
            self.return_with_connection(queue, context, |held| {
                held.receiver == receiver && except != Some((queue, held.delivery))
            });
            self.unpin(queue, receiver, context);
        }
    }

    /// The broker process stops: connection-bound deliveries return, volatile messages are lost. Returns the receivers
    /// that waited.
    pub fn down(
        &mut self,
        schemas: &[QueueSchema],
        broker: u16,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> Vec<Receiver> {
        let context = &mut Context { schemas, stamp, events };
        self.discard_all(broker);
        let mut cut_off = Vec::new();
        for (queue, schema) in schemas.iter().enumerate().filter(|(_, s)| s.broker == broker) {
            let waiting = std::mem::take(&mut self.queues[queue].receivers);
            cut_off.extend(waiting.iter().copied());
            self.queues[queue].group_owners = RedBlackTreeMap::new();
            if schema.rules.at_most_once {
                continue;
            }
            if schema.rules.volatile {
                self.queues[queue].clear();
            }
            self.drop_transient(queue);
            if self.has_partitions(queue as u16) {
                if !self.settings.broker(broker).keeps_groups {
                    self.remove_all_members(queue as u16, stamp);
                }
                continue;
            }
            self.return_with_connection(queue as u16, context, |_| true);
        }
        cut_off
    }

    /// The messages that this event has published will not outlast a restart.
    pub(crate) fn make_transient(&mut self, event: EventId) {
        for state in self.queues.iter_mut() {
            let accepted = &state.accepted;
            let newest = (0..accepted.len()).rev().map_while(|index| accepted.get(index));
            let published = newest.take_while(|fact| fact.stamp.event == event);
            for number in Vec::from_iter(published.map(|fact| fact.identity as u32)) {
                state.transient.insert_mut(number);
            }
        }
    }

    /// A message stays transient in a dead-letter queue.
    fn drop_transient(&mut self, queue: usize) {
        let present = self.queues[queue].present();
        let lost = present.filter(|message| self.queue(message.origin.0).is_transient(message.origin.1));
        for number in Vec::from_iter(lost.map(|message| message.number)) {
            self.queues[queue].delete(number);
        }
    }

    /// Returns those of the deliveries that end with their connection.
    fn return_with_connection(&mut self, queue: u16, context: &mut Context, which: impl Fn(&InFlight) -> bool) {
        let ends_leases = self.settings.queue(queue).lease_ends_with_connection;
        let is_bound = |held: &InFlight| (ends_leases || held.lease_ends.is_none()) && which(held);
        if self.settings.queue(queue).closed_session_uncounted && context.schema(queue).rules.grouped {
            let ended = self.queue(queue).in_flight().filter(|held| is_bound(held));
            for message in Vec::from_iter(ended.map(|held| held.message.clone())) {
                self.uncount_delivery(queue, &message);
            }
        }
        self.return_deliveries(queue, context, is_bound);
    }
}
