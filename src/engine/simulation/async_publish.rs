//! Asynchronous publishes and publisher confirms.
//!
//! The client buffers the message, which is the step's reply; the request reaches the broker later, which is the step's
//! effect and the target of its faults. The result waits in the process until `confirm` asks for it. A crash loses the
//! result, not the request, unless the client has a send buffer (`client`).

mod blocking;
mod client;
mod transaction;

use super::agenda::AgendaEntry;
use super::connection::ConnectionEnd;
use super::fault::Arrival;
use super::kernel::Kernel;
use super::timing::TRAVEL;
use super::trace::{Event, EventKind, InstanceId, Party, StepOutcome};
use super::world::{
    AsyncPublish, Executed, Payload, PublishResult, PublishStage, Sending, SentRequest, TaskId, TaskState, World,
};
use crate::base::fact::EventId;
use crate::base::value::{Millis, Row, Value};
use crate::engine::broker::BrokerEvent;
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Expr, Failure};
use crate::model::program::{FaultKind, Instruction, ReplyTimeout, Request, StepId};
use std::rc::Rc;

impl World {
    /// The message of an asynchronous publish, by its handle.
    pub(super) fn buffered_message(&self, number: u32) -> Option<Row> {
        let publish = self
            .async_publishes
            .get(&number)
            .filter(|publish| publish.has_message());
        publish.map(|publish| publish.row.clone())
    }
}

impl Kernel<'_> {
    /// Buffers and sends a message. Returns its handle.
    pub(super) fn buffer(&mut self, id: TaskId, sent: &SentRequest, row: Row, delay: Millis) -> u32 {
        let client = self
            .world
            .instance_of(id)
            .asserted()
            .and_then(|own| Some(self.client(own, self.broker_at(own, sent.pc)?)));
        let linger = client.and_then(|client| client.send_buffer).unwrap_or(0);
        self.enter(id, sent, row, self.world.now.saturating_add(linger), delay)
    }

    /// Takes a request into the client, which sends it at `leaves_at`. Returns its handle.
    fn enter(&mut self, id: TaskId, sent: &SentRequest, row: Row, leaves_at: Millis, delay: Millis) -> u32 {
        let number = self.world.next_publish_handle;
        self.world.next_publish_handle += 1;
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return number;
        };
        let (instance, cause) = (task.instance, task.last_event);
        let Some(broker) = self.broker_at(instance, sent.pc).asserted() else {
            return number;
        };
        let arrives = leaves_at.saturating_add(TRAVEL).saturating_add(delay);
        let publish = AsyncPublish {
            task: id,
            instance,
            life: self.world.instance(instance).life,
            pc: sent.pc,
            broker,
            step: sent.step,
            visit: sent.visit.unwrap_or(0),
            line: sent.line,
            sent_at: sent.sent_at,
            row,
            transaction: self.believed_transaction(id, broker),
            cause,
            stage: PublishStage::InFlight,
            sending: Sending::new(self.client_for(instance, broker, sent.pc), leaves_at, arrives),
        };
        self.world.async_publishes.insert_mut(number, publish);
        self.world
            .agenda
            .add(arrives, AgendaEntry::AsyncPublish { number, result: None });
        number
    }

    /// The step's reply: the message is in the buffer.
    pub(super) fn buffered(&mut self, id: TaskId, number: u32) {
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        let (instance, cause) = (task.instance, task.last_event);
        let Some(sent) = task.request.as_ref() else { return };
        let kind = EventKind::Buffered {
            step: sent.step,
            visit: sent.visit.unwrap_or(0),
            line: sent.line,
        };
        let event = self.record_for(instance, cause, kind);
        if let Some(publish) = self.world.async_publishes.get_mut(&number) {
            publish.cause = Some(event);
        }
        self.set_task_event(id, event);
        if let Some(sent) = self
            .world
            .tasks
            .get_mut(&id)
            .asserted()
            .and_then(|task| task.request.as_mut())
        {
            sent.event = Some(event);
        }
        self.answer(id, Ok(Value::Handle(number)), self.world.now);
    }

    /// The request reaches its broker, or the publisher confirm reaches the process.
    pub(super) fn advance_async_publish(&mut self, number: u32, result: Option<PublishResult>) {
        match result {
            None => self.async_publish_arrives(number),
            Some(result) => self.async_publish_result(number, result),
        }
    }

    fn async_publish_arrives(&mut self, number: u32) {
        let Some(publish) = self.world.async_publishes.get(&number).cloned() else {
            return;
        };
        if publish.stage != PublishStage::InFlight || self.holds_back(number, &publish) {
            return;
        }
        let (instance, sent_at) = (publish.instance, publish.sent_at);
        let step = StepId {
            instance,
            step: publish.step,
            visit: publish.visit,
        };
        let party = Party::Broker(publish.broker);
        let now = self.world.now;
        match self.arrival(Some(step), instance, party, sent_at) {
            Arrival::Lost { fault } => {
                return self.async_publish_lost(number, StepOutcome::RequestLost { fault }, None);
            }
            Arrival::Failed { failure, at } => return self.async_publish_failed(number, failure, at),
            Arrival::Arrived => {}
        }
        let done = publish.sending.and_then(|sending| sending.done);
        if done.is_none()
            && let Err(failure) = self.admit_sent(&publish)
        {
            return self.async_publish_failed(number, failure, now + TRAVEL);
        }
        let mut events = Vec::new();
        let (answer, message, held) = match done {
            Some(Executed { message, held }) => {
                let message = message.filter(|_| publish.has_message());
                events.extend(message.map(|(queue, message)| BrokerEvent::Copy { queue, message }));
                (Ok(Value::Null), message, held)
            }
            None => self.execute_sent(&publish, &mut events),
        };
        self.note_persistence(instance, publish.broker);
        let lost = self.strikes_visit(step, FaultKind::LoseReply);
        let event = match (&answer, lost) {
            (_, Some(fault)) => {
                self.note_strike(fault, self.world.events);
                let (event, done) = (self.world.events, answer.is_ok().then_some(Executed { message, held }));
                self.async_publish_lost(number, StepOutcome::ReplyLost { fault }, done);
                event
            }
            (Err(failure), None) => {
                let outcome = StepOutcome::Failed(Rc::new(failure.clone()));
                self.async_publish_completed(number, outcome, (message, None), (answer.map(|_| ()), now + TRAVEL))
            }
            (Ok(_), None) => {
                let outcome = if held { StepOutcome::Held } else { StepOutcome::Ok };
                self.async_publish_completed(number, outcome, (message, None), (Ok(()), now + TRAVEL))
            }
        };
        self.process_broker_events(events, Some(event));
    }

    /// The broker executes a request of the client. Returns the same as [`Kernel::accept`].
    fn execute_sent(
        &mut self,
        publish: &AsyncPublish,
        events: &mut Vec<BrokerEvent>,
    ) -> (Result<Value, Failure>, Option<(u16, u32)>, bool) {
        let id = publish.task;
        self.fetch_metadata(publish.instance, publish.pc);
        let answer = match self.request_at(publish.instance, publish.pc).cloned() {
            Some(Request::Publish { destination, after, .. }) => {
                let within = publish.transaction.map(|_| id);
                let step = StepId {
                    instance: publish.instance,
                    step: publish.step,
                    visit: publish.visit,
                };
                return self.accept(Some(step), within, destination, after, publish.row.clone(), events);
            }
            Some(Request::Transaction { broker, action }) => {
                self.transact(id, broker, &action, Payload::Nothing, events)
            }
            _ => Err(Failure::new(
                ErrorClass::Error,
                "the party does not understand the request",
            )),
        };
        let message = answer.as_ref().ok().copied().flatten();
        (answer.map(|_| Value::Null), message, false)
    }

    fn async_publish_failed(&mut self, number: u32, failure: Failure, at: Millis) {
        let outcome = StepOutcome::Failed(Rc::new(failure.clone()));
        self.async_publish_completed(number, outcome, (None, None), (Err(failure), at));
    }

    /// The request or its reply is lost.
    fn async_publish_lost(&mut self, number: u32, outcome: StepOutcome, done: Option<Executed>) {
        let Some(publish) = self.world.async_publishes.get(&number) else {
            return;
        };
        let message = done.filter(|done| !done.held).and_then(|done| done.message);
        let timeout = Failure::new(ErrorClass::Timeout, "no answer");
        let at = self.timeout_at(publish.sent_at);
        self.async_publish_completed(number, outcome, (message, done), (Err(timeout), at));
    }

    /// Records the request's event and schedules the result for the process, or the client's next attempt.
    fn async_publish_completed(
        &mut self,
        number: u32,
        outcome: StepOutcome,
        (message, done): (Option<(u16, u32)>, Option<Executed>),
        (mut result, at): (PublishResult, Millis),
    ) -> EventId {
        let Some(publish) = self.world.async_publishes.get(&number).cloned() else {
            return self.stamp_of_last().event;
        };
        let orphan = self.world.instance(publish.instance).life != publish.life;
        let is_lost = matches!(outcome, StepOutcome::RequestLost { .. } | StepOutcome::ReplyLost { .. });
        let event = self.record_event(Event {
            at: self.world.now,
            sent_at: publish.sent_at,
            replied_at: None,
            cause: publish.cause,
            instance: Some(publish.instance),
            kind: EventKind::Step {
                step: publish.step,
                visit: publish.visit,
                line: publish.line,
                outcome,
                message,
                orphan,
            },
        });
        if !orphan {
            self.set_instance_event(publish.instance, event);
        }
        if is_lost {
            self.end_connection(publish.task, ConnectionEnd::NoAnswer(Party::Broker(publish.broker)));
        }
        if let Some(class) = result.as_ref().err().map(|failure| failure.class) {
            if !orphan && self.repeat_later(number, class, done, Some(event)) {
                return event;
            }
            self.abort_after_failure(&publish);
            if publish.is_overdue(self.world.now) && class.is_transient() {
                result = Err(Failure::new(ErrorClass::Timeout, "the client has given up"));
            }
        }
        if orphan {
            self.world.async_publishes.remove_mut(&number);
            return event;
        }
        if let Some(publish) = self.world.async_publishes.get_mut(&number) {
            publish.stage = PublishStage::Completed(event);
        }
        let result = Some(result);
        self.world.agenda.add(at, AgendaEntry::AsyncPublish { number, result });
        event
    }

    /// The process receives the result; tasks that wait in `confirm` continue.
    fn async_publish_result(&mut self, number: u32, result: PublishResult) {
        let Some(publish) = self.world.async_publishes.get_mut(&number) else {
            return;
        };
        let PublishStage::Completed(event) = publish.stage else {
            return;
        };
        let answered = !matches!(&result, Err(failure) if failure.class == ErrorClass::Timeout);
        let instance = publish.instance;
        publish.stage = PublishStage::ResultKnown(event, result);
        if answered {
            self.recorder.replied(event, self.world.now);
        }
        let waits = |task: &super::world::RunningTask| {
            let asks = |sent: &SentRequest| match sent.payload {
                Payload::Confirm(of) => of == number && (answered || sent.within.is_none()),
                Payload::Queued(of) => of == number,
                _ => false,
            };
            task.state == TaskState::InFlight && task.request.as_ref().is_some_and(asks)
        };
        let of_instance = self.world.tasks.iter().filter(|(_, task)| task.instance == instance);
        let waiting: Vec<(TaskId, u32)> = of_instance
            .filter(|(_, task)| waits(task))
            .map(|(id, task)| (*id, task.requests))
            .collect();
        for (task, request) in waiting {
            self.world
                .agenda
                .add(self.world.now, AgendaEntry::Finish { task, request });
        }
    }

    /// The handle in `confirm`. Fails if an earlier life or another process sent the publish.
    pub(super) fn handle_of(&mut self, id: TaskId, handle: &Expr) -> std::result::Result<u32, Failure> {
        let number = match self.evaluate_in(id, handle)? {
            Value::Handle(number) => number,
            other => {
                let detail = format!("expected the handle of an asynchronous publish, found {other}");
                return Err(Failure::new(ErrorClass::Error, detail));
            }
        };
        let instance = self.world.instance_of(id);
        match self.world.async_publishes.get(&number) {
            Some(publish) if Some(publish.instance) == instance => Ok(number),
            _ => {
                let detail = format!("publish {number} was sent by another process, or in an earlier life of this one");
                Err(Failure::new(ErrorClass::Error, detail))
            }
        }
    }

    /// True if `confirm` need not wait. With `within` it waits for the broker, not for the client's usual timeout.
    pub(super) fn has_result(&self, number: u32, within: Option<ReplyTimeout>) -> bool {
        let stage = self.world.async_publishes.get(&number).map(|publish| &publish.stage);
        match stage {
            Some(PublishStage::ResultKnown(_, Err(failure))) => {
                within.is_none() || failure.class != ErrorClass::Timeout
            }
            Some(PublishStage::ResultKnown(..)) => true,
            _ => false,
        }
    }

    /// The effect of `confirm`: the result of the publish, with its event as the cause.
    pub(super) fn confirmed(&mut self, id: TaskId, number: u32) {
        let stage = self
            .world
            .async_publishes
            .get(&number)
            .map(|publish| publish.stage.clone());
        let Some(PublishStage::ResultKnown(event, result)) = stage else {
            return;
        };
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.last_event = task.last_event.max(Some(event));
        }
        self.effect(id, result.map(|()| Value::Null), None);
    }

    /// The process has ended: its requests still arrive, their results are lost.
    pub(super) fn forget_results(&mut self, instance: InstanceId) {
        let all = self.world.async_publishes.iter();
        let over = all.filter(|(_, b)| b.instance == instance && b.stage != PublishStage::InFlight);
        let over: Vec<u32> = over.map(|(number, _)| *number).collect();
        for number in over {
            self.world.async_publishes.remove_mut(&number);
        }
    }

    /// A party went down: publishes in flight to it time out.
    pub(super) fn abandon_async_publishes(&mut self, party: Party) {
        let all = self.world.async_publishes.iter();
        let in_flight = all.filter(|(_, own)| {
            own.stage == PublishStage::InFlight
                && Party::Broker(own.broker) == party
                && !own.is_in_buffer(self.world.now)
        });
        let in_flight: Vec<(u32, Millis)> = in_flight.map(|(number, own)| (*number, own.sent_at)).collect();
        for (number, sent_at) in in_flight {
            let at = self.timeout_at(sent_at);
            self.async_publish_failed(number, Failure::new(ErrorClass::Timeout, "the party went down"), at);
        }
    }

    pub(super) fn request_at(&self, instance: InstanceId, pc: u32) -> Option<&Request> {
        match self.service_of(instance).code.get(pc as usize)? {
            Instruction::Step { request, .. } => Some(request),
            _ => None,
        }
    }

    fn broker_at(&self, instance: InstanceId, pc: u32) -> Option<u16> {
        match self.program.party_of(self.request_at(instance, pc)?)? {
            Party::Broker(broker) => Some(broker),
            _ => None,
        }
    }
}
