//! The end of a connection, for databases and brokers and for every reason.
//!
//! Only [`Kernel::end_connection`] may take a transaction or a session lock from a pass that goes on: it also marks the connection as
//! broken, so that the rest of the transaction does not take effect alone. `requests` asserts that.

mod requests;

use super::agenda::AgendaEntry;
use super::kernel::Kernel;
use super::trace::Party;
use super::world::{Connection, ConnectionRole, Connections, Payload, RunningTask, TaskId};
use crate::base::value::Millis;
use crate::engine::broker::PendingRequest;
use crate::engine::invariant::Asserted;
use crate::model::program::TriggerKind;
use crate::model::program::settings::OtherRule;

/// The reason why a connection ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ConnectionEnd {
    /// The task ends, and with it all its connections.
    TaskEnded,
    /// The process has ended while a party has a request of the task. The request keeps what it needs.
    Orphaned,
    /// The party goes down, and drops its side itself.
    Outage(Party),
    /// A request or its reply is lost.
    NoAnswer(Party),
    /// `within` has run out. The party completes the request for `orphan`.
    GaveUp { party: Party, orphan: TaskId },
    /// See [`DisconnectReason`](super::trace::DisconnectReason).
    ClosedByBroker(u16),
}

impl Kernel<'_> {
    /// Transactions roll back, session locks are freed, connection-bound deliveries return, and the prefetch buffer is emptied.
    pub(super) fn end_connection(&mut self, id: TaskId, end: ConnectionEnd) {
        let party = match end {
            ConnectionEnd::TaskEnded => {
                self.release_connections(id);
                return self.disconnect(id, None, None);
            }
            ConnectionEnd::Orphaned => return self.disconnect_orphan(id),
            ConnectionEnd::ClosedByBroker(broker) => Party::Broker(broker),
            ConnectionEnd::Outage(party) | ConnectionEnd::NoAnswer(party) | ConnectionEnd::GaveUp { party, .. } => {
                party
            }
        };
        // Handlers side by side share the connection of their receiver to a broker.
        let receiver = self.world.tasks.get(&id).and_then(|task| task.receiver);
        let owner = receiver.filter(|_| matches!(party, Party::Broker(_))).unwrap_or(id);
        let mut users = vec![owner];
        if let Party::Broker(_) = party {
            users.extend(self.world.tasks_where(|task| task.receiver == Some(owner)));
        }
        users.iter().for_each(|user| self.mark_broken(*user, party));
        if let ConnectionEnd::GaveUp { orphan, .. } = end {
            self.leave_to_orphan(id, party, orphan);
        }
        match (party, end) {
            (Party::Broker(broker), ConnectionEnd::Outage(_)) => self.drop_returned(id, broker),
            (_, ConnectionEnd::Outage(_)) | (Party::Outside(_) | Party::Service(_), _) => {}
            (Party::Database(database), _) => self.close_session(id, database),
            (Party::Broker(broker), _) => {
                for user in users {
                    self.world.broker.discard_with_connection(broker, user);
                }
                self.end_receiving(owner, broker, end);
            }
        }
    }

    /// The pass ends: its transactions roll back and its sessions close. A receiver stays connected to its broker.
    pub(super) fn release_connections(&mut self, id: TaskId) {
        self.world.broker.discard(None, None, id);
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        task.connections = Connections::default();
        let (program, instance) = (self.program, task.instance);
        for database in &program.services[usize::from(self.world.instance(instance).service)].databases {
            self.close_session(id, *database);
        }
    }

    fn mark_broken(&mut self, id: TaskId, party: Party) {
        let had_lock = matches!(party, Party::Database(database) if self.world.database(database).has_session_lock(id));
        let is_lost = match self.connection(id, party) {
            Connection::Broken { .. } | Connection::DeliveryLost => false,
            Connection::Open if self.needs_receiving_connection(id, party) => {
                return self.set_connection(id, party, Connection::DeliveryLost);
            }
            Connection::Open => had_lock,
            Connection::InTransaction
            | Connection::Committing
            | Connection::Aborted
            | Connection::TimedOut
            | Connection::Fenced => !self.has_durable_transactions(id, party),
        };
        if is_lost {
            self.set_connection(id, party, Connection::Broken { had_lock });
        }
    }

    /// True if the pass has an unacknowledged message of a broker whose transactions belong to the receiving session, as in JMS.
    fn needs_receiving_connection(&self, id: TaskId, party: Party) -> bool {
        let (Party::Broker(broker), Some(task)) = (party, self.world.tasks.get(&id)) else {
            return false;
        };
        let is_open = |(queue, delivery): (u16, u32)| {
            let state = self.world.broker.queue(queue);
            let is_there = state.message_of(delivery).is_some_and(|message| state.has(message));
            is_there && self.program.queues[usize::from(queue)].broker == broker
        };
        self.program.settings.broker(broker).transacts_where_received && task.deliveries().into_iter().any(is_open)
    }

    pub(super) fn close_session(&mut self, id: TaskId, database: u16) {
        if !self.world.database(database).has_session(id) {
            return;
        }
        if let Some(heals_at) = self.session_kept_until(id, database) {
            let session = self.world.next_task;
            self.world.next_task += 1;
            self.world.databases[usize::from(database)].renumber(id, session);
            return self
                .world
                .agenda
                .add(heals_at, AgendaEntry::SessionCloses { database, session });
        }
        let woken = self.world.databases[usize::from(database)].close(id);
        self.wake(woken);
    }

    /// Set if the end of a connection does not reach its database at once.
    fn session_kept_until(&self, id: TaskId, database: u16) -> Option<Millis> {
        let keeps = self.program.settings.other_rule == Some(OtherRule::KeepsSessionInCut);
        if !keeps || self.world.database(database).is_waiting(id) {
            return None;
        }
        let heals_at = self.cut_off_until(self.world.instance_of(id)?, Party::Database(database))?;
        (heals_at > self.world.now).then_some(heals_at)
    }

    /// The request is ahead of the end of its connection, so it keeps its transaction and the deliveries that it settles.
    fn leave_to_orphan(&mut self, id: TaskId, party: Party, orphan: TaskId) {
        match party {
            Party::Database(database) => self.world.databases[usize::from(database)].renumber(id, orphan),
            Party::Broker(broker) => {
                self.world.broker.renumber_transaction(broker, id, orphan);
                let settled = self.world.tasks.get(&id).map(|task| self.settled_by_request(task));
                for (queue, delivery) in settled.unwrap_or_default() {
                    if self.program.queues[usize::from(queue)].broker == broker && !self.listens(queue) {
                        self.world.broker.hand_over(queue, delivery, orphan);
                    }
                }
            }
            Party::Outside(_) | Party::Service(_) => {}
        }
    }

    fn settled_by_request(&self, task: &RunningTask) -> Vec<(u16, u32)> {
        match (self.role_of(task), &task.request) {
            (ConnectionRole::Commit | ConnectionRole::Prepare, _) => task.deliveries(),
            (_, Some(sent)) if matches!(sent.payload, Payload::Receipt(..)) => {
                sent.visits().filter_map(|visit| sent.receipt_at(visit)).collect()
            }
            _ => Vec::new(),
        }
    }

    fn end_receiving(&mut self, id: TaskId, broker: u16, end: ConnectionEnd) {
        let (Some(queue), Some(instance)) = (self.received_from(id, broker), self.world.instance_of(id)) else {
            return;
        };
        // A client that goes on by itself keeps what it has leased. The heartbeats of a Kafka consumer have a connection of their own.
        let goes_on = match end {
            ConnectionEnd::NoAnswer(_) => {
                self.client(instance, broker).retries.is_some() || self.program.settings.broker(broker).keeps_groups
            }
            _ => matches!(end, ConnectionEnd::GaveUp { .. }),
        };
        if !goes_on || self.program.is_bound_to_connection(queue) {
            self.disconnect(id, Some(broker), None);
            self.drop_fetched(id);
        }
    }

    /// Empties a prefetch buffer whose messages have returned in an outage. A message on its way to an idle receiver still arrives,
    /// and is handled as a copy. But one that is not persistent may have had no time to leave its broker.
    fn drop_returned(&mut self, id: TaskId, broker: u16) {
        let has_returned = |queue: u16| self.program.is_bound_to_connection(queue) && !self.listens(queue);
        let has_messages = self.world.tasks.get(&id).is_some_and(|task| task.messages() > 0);
        let may_be_stalled = self.program.settings.other_rule == Some(OtherRule::CountsOpenMessages);
        let is_dropped = |queue: u16| has_messages || may_be_stalled || self.world.broker.queue(queue).has_transient();
        if self
            .received_from(id, broker)
            .is_some_and(|queue| has_returned(queue) && is_dropped(queue))
        {
            self.drop_fetched(id);
        }
    }

    fn disconnect_orphan(&mut self, id: TaskId) {
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        let is_of = |queue: u16, broker: u16| self.program.queues[usize::from(queue)].broker == broker;
        let except = match self.party_of(task) {
            // The request may acknowledge any message of the batch. The connection ends when the request has.
            Some(Party::Broker(_)) if task.batch.len() > 1 => return,
            Some(Party::Broker(broker)) => Some(PendingRequest {
                broker,
                delivery: task.delivery.filter(|(queue, _)| is_of(*queue, broker)),
            }),
            _ => None,
        };
        self.disconnect(id, None, except);
    }

    fn disconnect(&mut self, id: TaskId, broker: Option<u16>, except: Option<PendingRequest>) {
        let (queues, stamp, mut events) = (&self.program.queues, self.stamp_of_last(), Vec::new());
        self.world
            .broker
            .disconnect(queues, broker, id, except, stamp, &mut events);
        self.process_broker_events(events, Some(stamp.event));
    }

    /// The queue of a task that receives from this broker.
    pub(super) fn received_from(&self, id: TaskId, broker: u16) -> Option<u16> {
        let task = self.world.tasks.get(&id)?;
        match *self.trigger(task.instance, task.trigger) {
            TriggerKind::Receive { queue, .. } if self.program.queues[usize::from(queue)].broker == broker => {
                Some(queue)
            }
            _ => None,
        }
    }
}
