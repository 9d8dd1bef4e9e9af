//! The send buffer of a client, and its own retries.
//!
//! One table holds all that a client has yet to send: asynchronous publishes, requests that it repeats, and requests that must not
//! overtake those. A step whose request is there waits for its result ([`Payload::Queued`]). A crash empties the buffer; a process that
//! exits closes its client, which sends the rest.

use super::super::agenda::AgendaEntry;
use super::super::kernel::Kernel;
use super::super::timing::{TIMEOUT, TRAVEL, retry_wait};
use super::super::trace::{ClientChange, EventKind, InstanceId, Party};
use super::super::world::{
    AsyncPublish, ConnectionRole, Executed, Payload, PublishStage, Sending, SentRequest, TaskId,
};
use crate::base::fact::EventId;
use crate::base::value::{Millis, Row, Value};
use crate::model::expression::ErrorClass;
use crate::model::program::Request;
use std::rc::Rc;

impl Kernel<'_> {
    /// Broker and row of a request that the producer's side of a client sends. A command of a transaction has an empty row.
    fn produced(&self, instance: InstanceId, sent: &SentRequest) -> Option<(u16, Row)> {
        let row = match (self.request_at(instance, sent.pc)?, &sent.payload) {
            (Request::Publish { .. }, Payload::Row(row)) => row.clone(),
            (Request::Transaction { .. }, Payload::Nothing) => Row::new(Rc::from([]), Vec::new()),
            _ => return None,
        };
        Some((self.broker_at(instance, sent.pc)?, row))
    }

    /// The requests of a process that have not reached a broker for good, from the oldest.
    fn unsent(&self, instance: InstanceId, life: u32, broker: u16) -> impl Iterator<Item = (u32, Sending)> + '_ {
        let all = self.world.async_publishes.iter();
        let own = all.filter(move |(_, own)| {
            own.stage == PublishStage::InFlight && (own.instance, own.life, own.broker) == (instance, life, broker)
        });
        own.filter_map(|(number, own)| Some((*number, own.sending?)))
    }

    /// Queues a request behind the unsent requests of its client. Returns `None` if no request is waiting.
    pub(in crate::engine::simulation) fn queue_behind(
        &mut self,
        id: TaskId,
        instance: InstanceId,
        sent: &SentRequest,
        delay: Millis,
    ) -> Option<u32> {
        if self.world.async_publishes.is_empty() || sent.batch.is_some() {
            return None;
        }
        let (broker, row) = self.produced(instance, sent)?;
        let now = self.world.now;
        let earlier = self.unsent(instance, self.world.instance(instance).life, broker);
        let leaves = earlier.map(|(_, own)| if own.failures > 0 { now } else { own.leaves_at.max(now) });
        let leaves_at = leaves.max()?;
        Some(self.enter(id, sent, row, leaves_at, delay))
    }

    /// The request of a step got no answer. True if its client repeats it; the step then waits for that.
    pub(in crate::engine::simulation) fn client_repeats(
        &mut self,
        id: TaskId,
        class: ErrorClass,
        done: Option<Executed>,
    ) -> bool {
        let Some(task) = self.world.tasks.get(&id) else {
            return false;
        };
        let (instance, cause, role) = (task.instance, task.last_event, self.role_of(task));
        let connection = self.party_of(task).map(|party| task.connections.to(party));
        let is_unnoticed = class == ErrorClass::Timeout && self.is_unconfirmed(id);
        let is_disconnected = connection.is_some_and(|connection| connection.failure(role).is_some());
        if is_unnoticed || is_disconnected {
            return false;
        }
        let produced = task
            .request
            .as_ref()
            .and_then(|sent| Some((sent, self.produced(instance, sent)?)));
        let Some((sent, (broker, row))) = produced else {
            return class.is_transient() && self.repeat_ack(id, class, done.is_some());
        };
        let client = self.client_for(instance, broker, sent.pc);
        let time = client.retries;
        if sent.batch.is_some() {
            let is_known = done.is_some() && (client.idempotent || self.world.broker.transaction(broker, id).is_some());
            return class.is_transient()
                && time.is_some_and(|time| self.repeat_batch(id, (broker, time), class, is_known));
        }
        if !class.is_transient() || time.is_none_or(|time| sent.sent_at.saturating_add(time) <= self.world.now) {
            return false;
        }
        let sent = sent.clone();
        let number = self.enter(id, &sent, row, self.world.now, 0);
        if let Some(sent) = self.world.tasks.get_mut(&id).and_then(|task| task.request.as_mut()) {
            sent.payload = Payload::Queued(number);
        }
        self.repeat_later(number, class, done, cause)
    }

    /// The time at which a client learns that an attempt has failed.
    pub(in crate::engine::simulation) fn failure_noticed_at(&self, class: ErrorClass) -> Millis {
        self.world.now + if class == ErrorClass::Timeout { TIMEOUT } else { TRAVEL }
    }

    /// The time of a client's next attempt, and the new count of its failures. `None` if it has no attempt left.
    ///
    /// A client that counts nothing tries again when the broker can be reached. The attempts in between would all fail, and are left out.
    pub(in crate::engine::simulation) fn next_attempt(
        &self,
        (instance, broker): (InstanceId, u16),
        class: ErrorClass,
        failures: u32,
    ) -> Option<(Millis, u32)> {
        let (noticed, party) = (self.failure_noticed_at(class), Party::Broker(broker));
        if let Some(count) = self.client(instance, broker).retry_count {
            return (failures < count).then(|| (noticed + retry_wait(failures), failures + 1));
        }
        let back = self.world.down_until(party).max(self.cut_off_until(instance, party));
        Some((back.unwrap_or(noticed).max(noticed), 1))
    }

    /// Schedules the next attempt, at the latest for the deadline.
    pub(super) fn repeat_later(
        &mut self,
        number: u32,
        class: ErrorClass,
        done: Option<Executed>,
        cause: Option<EventId>,
    ) -> bool {
        let now = self.world.now;
        let Some(publish) = self.world.async_publishes.get(&number) else {
            return false;
        };
        // Only a durable transaction is still there on the next connection, with all that the broker has executed in it.
        let service = self.world.instance(publish.instance).service;
        let is_durable = self.program.has_durable_transactions(service, publish.broker);
        if !is_durable && self.has_lost_transaction(publish) {
            return false;
        }
        let done = done.filter(|_| is_durable || self.role_of_sent(publish) != ConnectionRole::Begin);
        let failures = publish.sending.map_or(0, |sending| sending.failures);
        let Some((again, failures)) = self.next_attempt((publish.instance, publish.broker), class, failures) else {
            return false;
        };
        let Some(publish) = self.world.async_publishes.get_mut(&number) else {
            return false;
        };
        let Some(deadline) = publish.deadline().filter(|at| *at > now && class.is_transient()) else {
            return false;
        };
        let (instance, broker, done) = (
            publish.instance,
            publish.broker,
            done.filter(|_| publish.is_idempotent()),
        );
        publish.cause = cause;
        if let Some(sending) = &mut publish.sending {
            (sending.failures, sending.done) = (failures, sending.done.or(done));
        }
        let leaves_at = again.min(deadline);
        self.postpone(number, leaves_at, leaves_at + TRAVEL);
        let change = ClientChange::WillRepeat;
        self.record_for(instance, cause, EventKind::Client { broker, change });
        true
    }

    fn postpone(&mut self, number: u32, leaves_at: Millis, arrives_at: Millis) {
        let publish = self.world.async_publishes.get_mut(&number);
        if let Some(sending) = publish.and_then(|publish| publish.sending.as_mut()) {
            (sending.leaves_at, sending.arrives_at) = (leaves_at, arrives_at);
        }
        self.cancel_arrival(number);
        let entry = AgendaEntry::AsyncPublish { number, result: None };
        self.world.agenda.add(arrives_at, entry);
    }

    pub(super) fn cancel_arrival(&mut self, number: u32) {
        let is_own =
            |entry: &AgendaEntry| matches!(entry, AgendaEntry::AsyncPublish { number: own, .. } if *own == number);
        self.world.agenda.cancel(is_own);
    }

    /// Postpones a request that is due: a frozen process sends nothing, and an idempotent client keeps its order.
    pub(super) fn holds_back(&mut self, number: u32, publish: &AsyncPublish) -> bool {
        let Some(sending) = publish.sending else { return false };
        let (state, now) = (self.world.instance(publish.instance), self.world.now);
        let was_kept = sending.leaves_at > publish.sent_at && state.life == publish.life;
        let frozen =
            (was_kept && state.paused_until > now).then_some((state.paused_until, state.paused_until + TRAVEL));
        let first = self.unsent(publish.instance, publish.life, publish.broker).next();
        let ahead = first.filter(|(other, _)| *other < number && publish.is_idempotent());
        let ahead = ahead.map(|(_, other)| (other.leaves_at, other.arrives_at.max(now)));
        let Some((leaves_at, arrives_at)) = frozen.max(ahead) else {
            return false;
        };
        self.postpone(number, leaves_at, arrives_at);
        true
    }

    /// The process has crashed: requests that had not left it are gone.
    pub(in crate::engine::simulation) fn lose_send_buffer(&mut self, instance: InstanceId) {
        let (now, life) = (self.world.now, self.world.instance(instance).life);
        let all = self.world.async_publishes.iter();
        let lost = all.filter(|(_, own)| (own.instance, own.life) == (instance, life) && own.is_in_buffer(now));
        let lost: Vec<(u32, AsyncPublish)> = lost.map(|(number, own)| (*number, own.clone())).collect();
        for (number, publish) in lost {
            self.world.async_publishes.remove_mut(&number);
            self.cancel_arrival(number);
            if publish.has_message() && publish.sending.is_some_and(|sending| sending.done.is_none()) {
                let (broker, change) = (publish.broker, ClientChange::BufferLost);
                self.record(Some(instance), publish.cause, EventKind::Client { broker, change });
            }
        }
    }

    /// The step gets the result of its queued request, whose event is its effect.
    pub(in crate::engine::simulation) fn queued_result(&mut self, id: TaskId, number: u32) {
        let stage = self.world.async_publishes.get(&number).map(|own| own.stage.clone());
        let Some(PublishStage::ResultKnown(event, result)) = stage else {
            return;
        };
        self.world.async_publishes.remove_mut(&number);
        if let Some(task) = self.world.tasks.get_mut(&id) {
            task.last_event = Some(event);
            // The result has noted its reply, if there was one.
            task.request.iter_mut().for_each(|sent| sent.event = None);
        }
        self.answer(id, result.map(|()| Value::Null), self.world.now);
    }
}
