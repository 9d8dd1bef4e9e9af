//! Events of the parties themselves: deliveries, redelivery after a visibility timeout, delays, rebalances, new changes
//! in a commit log.

use super::super::agenda::AgendaEntry;
use super::super::kernel::Kernel;
use super::super::timing::TRAVEL;
use super::super::trace::{DisconnectReason, EventKind, Party};
use super::super::world::{HandedDelivery, TaskId};
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::broker::BrokerEvent;
use crate::engine::invariant::Asserted;
use crate::model::program::{Destination, TriggerKind};

impl Kernel<'_> {
    /// Records or schedules the events of a queue.
    pub(in crate::engine::simulation) fn process_broker_events(
        &mut self,
        events: Vec<BrokerEvent>,
        cause: Option<EventId>,
    ) {
        for item in events {
            match item {
                BrokerEvent::Delivered {
                    queue,
                    receiver,
                    delivery,
                    lease_ends,
                } => {
                    self.schedule_auto_commit(receiver, queue);
                    self.schedule_delivery(queue, receiver, delivery, lease_ends, false);
                    self.fill_batch(queue, receiver, delivery, cause);
                }
                BrokerEvent::Returned { queue, message } => {
                    self.record(None, cause, EventKind::Returned { queue, message });
                }
                BrokerEvent::Exhausted { queue, message, dead } => {
                    self.record(None, cause, EventKind::Exhausted { queue, message, dead });
                }
                BrokerEvent::RebalanceNeeded { queue, group } => {
                    let at = self.world.now + TRAVEL;
                    self.world
                        .agenda
                        .add(at, AgendaEntry::Rebalance { queue, group, cause });
                }
                BrokerEvent::RebalanceDeadline { queue, group, at } => {
                    let entry = AgendaEntry::Rebalance { queue, group, cause };
                    self.world.agenda.add(at, entry);
                }
                BrokerEvent::Record { queue, message, change } => {
                    self.record(None, cause, EventKind::Record { queue, message, change });
                }
                BrokerEvent::SessionTimeout { queue, receiver, at } => {
                    self.world.agenda.add(at, AgendaEntry::SessionEnds { queue, receiver });
                }
                BrokerEvent::Acknowledged { queue, message } => {
                    self.record(None, cause, EventKind::Acknowledged { queue, message });
                }
                BrokerEvent::Delayed { queue, message, due } => {
                    self.world.agenda.add(due, AgendaEntry::DelayOver { queue, message });
                }
                BrokerEvent::Leased {
                    queue,
                    delivery,
                    lease_ends,
                } => self
                    .world
                    .agenda
                    .add(lease_ends, AgendaEntry::LeaseEnds { queue, delivery }),
                BrokerEvent::AckBy { queue, delivery, at } => {
                    self.world
                        .agenda
                        .add_timer(at, AgendaEntry::AckTimeout { queue, delivery });
                }
                BrokerEvent::Copy { queue, message } => {
                    let (destination, copy_of) = (Destination::Queue(queue), Some(message));
                    self.record(None, cause, EventKind::Discarded { destination, copy_of });
                }
                BrokerEvent::Full { queue } => {
                    let (destination, copy_of) = (Destination::Queue(queue), None);
                    self.record(None, cause, EventKind::Discarded { destination, copy_of });
                }
                BrokerEvent::Offered { queue, receiver: task } => {
                    let offer = AgendaEntry::Offer { queue, task };
                    self.world.agenda.add(self.world.now, offer);
                }
                BrokerEvent::Dropped {
                    queue,
                    message,
                    delivered,
                } => {
                    let kind = EventKind::Dropped {
                        queue,
                        message,
                        delivered,
                    };
                    self.record(None, cause, kind);
                }
                BrokerEvent::Unroutable { topic } => {
                    let destination = Destination::Topic(topic);
                    self.record(
                        None,
                        cause,
                        EventKind::Discarded {
                            destination,
                            copy_of: None,
                        },
                    );
                }
                BrokerEvent::Expires { queue, message, at } => {
                    self.world.agenda.add_timer(at, AgendaEntry::Expires { queue, message });
                }
                BrokerEvent::Overflowed { queue, message, dead } => {
                    self.record(None, cause, EventKind::Overflowed { queue, message, dead });
                }
                BrokerEvent::HeldBack {
                    queue,
                    message,
                    until,
                    fault,
                } => {
                    let event = self.record(
                        None,
                        cause,
                        EventKind::HeldBack {
                            fault,
                            queue,
                            message,
                            until,
                        },
                    );
                    self.note_strike(fault, event);
                }
                BrokerEvent::CommittedInPart { queue, receiver } => {
                    self.close_connection(receiver, queue, DisconnectReason::PartialCommit);
                }
                BrokerEvent::Expired { queue, message, dead } => {
                    self.record(None, cause, EventKind::Expired { queue, message, dead });
                }
            }
        }
    }

    pub(in crate::engine::simulation) fn schedule_delivery(
        &mut self,
        queue: u16,
        receiver: TaskId,
        delivery: u32,
        lease_ends: Option<Millis>,
        is_behind: bool,
    ) {
        let Some(held) = self.world.broker.queue(queue).held(delivery) else {
            return;
        };
        let message = HandedDelivery {
            queue,
            delivery,
            number: held.message.number,
            deliveries: held.message.deliveries,
            row: held.message.row.clone(),
            ready_by: held.message.ready_by,
            is_behind,
        };
        let arrives = self.arrival_of_delivery(receiver, queue);
        let task = receiver;
        self.world.agenda.add(arrives, AgendaEntry::Deliver { task, message });
        if let Some(at) = lease_ends {
            self.world.agenda.add(at, AgendaEntry::LeaseEnds { queue, delivery });
        }
    }

    /// Only a listener gets messages while it is cut off; the network delivers them when the connection is back.
    /// The rest of a poll needs no network.
    fn arrival_of_delivery(&self, receiver: TaskId, queue: u16) -> Millis {
        let broker = Party::Broker(self.program.queues[usize::from(queue)].broker);
        let is_polled = self.program.queues[usize::from(queue)].rules.partitions.is_some() && !self.listens(queue);
        let instance = self.world.instance_of(receiver).filter(|_| !is_polled);
        let cut = instance.and_then(|instance| self.cut_off_until(instance, broker));
        cut.unwrap_or(self.world.now) + TRAVEL
    }

    pub(in crate::engine::simulation) fn accept_offer(&mut self, queue: u16, task: TaskId) {
        let (cause, mut events) = (self.offered_by(queue), Vec::new());
        self.world.broker.accept_offer(queue, task, &mut events);
        self.process_broker_events(events, cause);
    }

    /// The publish of the oldest message that is offered.
    fn offered_by(&self, queue: u16) -> Option<EventId> {
        let mut offered = self.world.broker.queue(queue).ready();
        offered.next().map(|message| message.ready_by)
    }

    pub(in crate::engine::simulation) fn lease_ends(&mut self, queue: u16, delivery: u32) {
        match self.world.broker.lease_ends(queue, delivery) {
            Some(at) if at > self.world.now => self.world.agenda.add(at, AgendaEntry::LeaseEnds { queue, delivery }),
            Some(_) if self.program.queues[usize::from(queue)].rules.redelivered_first => self.end_elapsed(queue),
            Some(_) => self.end_lease(queue, delivery),
            None => {}
        }
    }

    /// Ends the leases that are due at this instant, so that the messages of a batch return together.
    pub(in crate::engine::simulation) fn end_elapsed_leases(&mut self, queue: u16) {
        if self.program.queues[usize::from(queue)].rules.partitions.is_none() {
            let elapsed = self.world.broker.queue(queue).elapsed(self.world.now);
            for delivery in elapsed.into_iter().filter_map(|(_, delivery)| delivery) {
                self.end_lease(queue, delivery);
            }
        }
    }

    fn end_lease(&mut self, queue: u16, delivery: u32) {
        let Some(message) = self
            .world
            .broker
            .queue(queue)
            .held(delivery)
            .map(|held| held.message.number)
        else {
            return;
        };
        let (stamp, mut events) = (self.stamp(), Vec::new());
        let cause = self
            .world
            .broker
            .queue(queue)
            .held(delivery)
            .map(|held| held.message.ready_by);
        self.world
            .broker
            .end_lease(&self.program.queues, queue, delivery, stamp, &mut events);
        let event = self.record(None, cause, EventKind::LeaseEnded { queue, message });
        self.process_broker_events(events, Some(event));
    }

    /// Ends all elapsed leases and delays of a queue together, the oldest message first (`redelivered_first`).
    fn end_elapsed(&mut self, queue: u16) {
        let elapsed = self.world.broker.queue(queue).elapsed(self.world.now);
        for (message, delivery) in elapsed {
            match delivery {
                Some(delivery) => self.end_lease(queue, delivery),
                None => self.end_delay(queue, message),
            }
        }
    }

    /// Rebalance: one for all joins and leaves of the same instant.
    pub(in crate::engine::simulation) fn rebalance(&mut self, queue: u16, group: u16, cause: Option<EventId>) {
        let (stamp, mut events) = (self.stamp(), Vec::new());
        let broker = &mut self.world.broker;
        let rebalanced = broker.rebalance(&self.program.queues, queue, group, stamp, &mut events);
        let Some(generation) = rebalanced else {
            return self.process_broker_events(events, cause);
        };
        let members = broker
            .groups(queue)
            .get(usize::from(group))
            .asserted()
            .map_or(0, |group| group.members.len());
        let kind = EventKind::Rebalanced {
            queue,
            group,
            generation,
            members: members as u32, // no more than tasks, which have 32-bit numbers
        };
        let event = self.record(None, cause, kind);
        self.process_broker_events(events, Some(event));
    }

    pub(in crate::engine::simulation) fn session_ends(&mut self, queue: u16, receiver: TaskId) {
        let (now, mut events) = (self.world.now, Vec::new());
        let broker = &mut self.world.broker;
        broker.end_session(&self.program.queues, queue, receiver, now, &mut events);
        self.process_broker_events(events, None);
    }

    pub(in crate::engine::simulation) fn message_due(&mut self, queue: u16, message: u32) {
        match self.program.queues[usize::from(queue)].rules.redelivered_first {
            true => self.end_elapsed(queue),
            false => self.end_delay(queue, message),
        }
    }

    fn end_delay(&mut self, queue: u16, message: u32) {
        let (stamp, mut events) = (self.stamp(), Vec::new());
        if self
            .world
            .broker
            .due(&self.program.queues, queue, message, stamp, &mut events)
        {
            let event = self.record(None, None, EventKind::Due { queue, message });
            self.process_broker_events(events, Some(event));
        }
    }

    pub(in crate::engine::simulation) fn message_expires(&mut self, queue: u16, message: u32) {
        let (stamp, mut events) = (self.stamp(), Vec::new());
        let queues = &self.program.queues;
        if self.world.broker.expire(queues, queue, message, stamp, &mut events) {
            // The `Expired` event is the first of `events`.
            self.process_broker_events(events, None);
        }
    }

    pub(super) fn wake_followers(&mut self, database: u16) {
        if self.world.followers.is_empty() {
            return;
        }
        let waiting = std::mem::take(&mut self.world.followers);
        for id in waiting.iter().copied() {
            let Some(task) = self.world.tasks.get(&id).asserted() else {
                continue;
            };
            let (position, follows) = (
                task.position.asserted().unwrap_or(0),
                self.trigger(task.instance, task.trigger),
            );
            let news = match follows {
                TriggerKind::Follow {
                    database: followed,
                    table,
                    ..
                } if *followed == database => {
                    position < self.world.databases[usize::from(database)].facts(*table).len()
                }
                _ => false,
            };
            if news {
                self.world
                    .agenda
                    .add(self.world.now + TRAVEL, AgendaEntry::Continue { task: id });
            } else {
                self.world.followers.push(id);
            }
        }
    }
}
