//! A request reaches its party, which answers at once, blocks it on a lock, or takes time.

use super::super::agenda::AgendaEntry;
use super::super::fault::Arrival;
use super::super::kernel::Kernel;
use super::super::timing::{DEADLOCK_AFTER, TRAVEL};
use super::super::trace::{DisconnectReason, InstanceId, Party, StepOutcome};
use super::super::world::{ConnectionRole, Payload, RunningTask, SentRequest, TaskId, TaskState};
use super::{StepAnswer, party_of, row_with_columns, rows_of};
use crate::base::value::{Millis, Row, Value};
use crate::engine::broker::BrokerEvent;
use crate::engine::database::{Effects, Handled};
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{
    Destination, FaultKind, Instruction, QueueSchema, Request, StaleHandle, StepId, Unroutable,
};

impl Kernel<'_> {
    pub(in crate::engine::simulation) fn request_of(&self, task: &RunningTask) -> Option<&'_ Request> {
        let pc = task.request.as_ref()?.pc as usize;
        match self.service_of(task.instance).code.get(pc)? {
            Instruction::Step { request, .. } => Some(request),
            _ => None,
        }
    }

    pub(in crate::engine::simulation) fn party_of(&self, task: &RunningTask) -> Option<Party> {
        let payload = &task.request.as_ref()?.payload;
        party_of(self.program, self.request_of(task)?, payload)
    }

    /// The party that receives a request; for an asynchronous publish its broker.
    pub(super) fn party_for(&self, instance: InstanceId, sent: &SentRequest) -> Option<Party> {
        match self.service_of(instance).code.get(sent.pc as usize)? {
            Instruction::Step { request, .. } => match &sent.payload {
                Payload::Buffer(row) => party_of(self.program, request, &Payload::Row(row.clone())),
                payload => party_of(self.program, request, payload),
            },
            _ => None,
        }
    }

    /// The task, if this request is still in flight or in progress.
    pub(super) fn pending(&self, id: TaskId, request: u32) -> Option<&RunningTask> {
        let with = |task: &&RunningTask| {
            matches!(task.state, TaskState::InFlight | TaskState::Waiting | TaskState::Orphan)
                && task.requests == request
                && task.request.is_some()
        };
        self.world.tasks.get(&id).filter(with)
    }

    pub(super) fn step_of(&self, task: &RunningTask) -> Option<StepId> {
        let sent = task.request.as_ref()?;
        Some(StepId {
            instance: task.instance,
            step: sent.step,
            visit: sent.visit?,
        })
    }

    pub(in crate::engine::simulation) fn arrive(&mut self, id: TaskId, request: u32) {
        let Some(task) = self.pending(id, request) else { return };
        // Its client has taken the request back after an outage.
        let Some(party) = self.party_of(task) else { return };
        let role = self.role_of(task);
        if task.batch_request().is_some_and(|batch| batch.current > 0) {
            // The request has arrived with its first entry.
            return self.handle(id, request, (party, role));
        }
        let (instance, step) = (task.instance, self.step_for_fault(task, FaultKind::LoseRequest));
        let sent_at = task.request.as_ref().asserted().map_or(0, |sent| sent.sent_at);
        if let Some(sent) = self
            .world
            .tasks
            .get_mut(&id)
            .asserted()
            .and_then(|task| task.request.as_mut())
        {
            sent.arrived = true;
        }
        match self.arrival(step, instance, party, sent_at) {
            Arrival::Lost { .. } if role == ConnectionRole::Begin && self.begins_despite_cut(instance, party) => {
                self.handle(id, request, (party, role));
            }
            // Kafka's client refuses this rollback itself, so it does not wait for the end of a cut.
            Arrival::Lost { .. }
                if role == ConnectionRole::Rollback
                    && self.connection(id, party).refuses_rollback()
                    && self.cut_between(instance, party).is_some() =>
            {
                self.handle(id, request, (party, role));
            }
            Arrival::Lost { fault } => self.lose(id, party, fault),
            Arrival::Failed { failure, at } if failure.class == ErrorClass::Refused => {
                let failure = self.connection(id, party).failure(role).unwrap_or(failure);
                self.abort_after_refusal(id, party, role);
                self.refuse(id, failure, at);
            }
            Arrival::Failed { failure, at } => self.refuse(id, failure, at),
            Arrival::Arrived if self.has_too_many_entries(id, party) => {
                let failure = Failure::new(
                    ErrorClass::Refused,
                    "the request has more entries than the broker accepts",
                );
                self.refuse(id, failure, self.world.now + TRAVEL);
            }
            Arrival::Arrived => self.handle(id, request, (party, role)),
        }
    }

    /// True if the instance is cut off from a broker whose client sends nothing for `begin on`.
    fn begins_despite_cut(&self, instance: InstanceId, party: Party) -> bool {
        let is_local =
            matches!(party, Party::Broker(broker) if self.program.settings.broker(broker).confirms_only_commit);
        is_local && self.cut_between(instance, party).is_some()
    }

    /// True for a publish beyond the product's batch size. Acknowledgements have no limit, because libraries split them.
    fn has_too_many_entries(&self, id: TaskId, party: Party) -> bool {
        let (Party::Broker(broker), Some(task)) = (party, self.world.tasks.get(&id)) else {
            return false;
        };
        let Some(batch) = task.batch_request() else {
            return false;
        };
        let product = self.program.brokers[usize::from(broker)].product;
        let limit = product.and_then(|product| product.client().batch);
        matches!(self.request_of(task), Some(Request::Publish { .. }))
            && limit.is_some_and(|limit| batch.entries.len() > limit as usize)
    }

    fn handle(&mut self, id: TaskId, request: u32, (party, role): (Party, ConnectionRole)) {
        if let Err(failure) = self.admit(id, party, role) {
            return self.refuse(id, failure, self.world.now + TRAVEL);
        }
        if self.refuses_entry(id, party) {
            return;
        }
        let program = self.program;
        let Some(task) = self.pending(id, request).asserted() else {
            return;
        };
        let service = &program.services[usize::from(self.world.instance(task.instance).service)];
        let Some(sent) = task.request.as_ref().asserted() else {
            return;
        };
        let Some(Instruction::Step { request: asked, .. }) = service.code.get(sent.pc as usize) else {
            return;
        };
        let payload = sent.payload.clone();
        match (asked, payload) {
            (
                Request::Sql {
                    database, statement, ..
                },
                Payload::Sql(parameters),
            ) => {
                self.begin_atomic_batch(id);
                let (stamp, index) = (self.stamp(), usize::from(*database));
                let schema = &program.databases[index];
                let (found, now) = (&self.world.databases[index], self.world.now);
                self.recorder
                    .statement(id, *database, found, statement, &parameters, now);
                let effects = self.world.databases[index].execute(schema, id, statement, &parameters, stamp);
                self.database_answered(id, *database, effects);
            }
            (Request::CallOutside { outside, .. }, _) => {
                let takes = self.time_of_work(id, program.outsides[usize::from(*outside)].takes);
                self.world.agenda.add(
                    self.world.now.saturating_add(takes),
                    AgendaEntry::Finish { task: id, request },
                );
            }
            (Request::CallService { service, trigger, .. }, Payload::Arguments(arguments)) => {
                self.call(id, *service, *trigger, &arguments);
            }
            (asked, payload) => self.handle_by_broker(id, asked, payload),
        }
    }

    pub(super) fn handle_by_broker(&mut self, id: TaskId, asked: &Request, payload: Payload) {
        let program = self.program;
        let queues: &[QueueSchema] = &program.queues;
        let (stamp, mut events) = (self.stamp(), Vec::new());
        let (mut message, mut held) = (None, false);
        let receipt = match payload {
            Payload::Receipt(queue, delivery) => Some((queue, delivery)),
            _ => None,
        };
        let answer = match (asked, payload) {
            (Request::Publish { destination, after, .. }, Payload::Row(row)) => {
                let step = self.world.tasks.get(&id).and_then(|task| self.step_of(task));
                let (answer, first, within) = self.accept(step, Some(id), *destination, *after, row, &mut events);
                (message, held) = (first, within);
                answer
            }
            (Request::Ack(_), Payload::Receipt(queue, delivery)) => {
                let broker = &mut self.world.broker;
                message = broker.queue(queue).message_of(delivery).map(|number| (queue, number));
                let within = broker.hold_ack(queues, id, queue, delivery);
                held = within.is_some();
                let answer = within.unwrap_or_else(|| broker.ack(queues, queue, delivery, stamp, &mut events));
                self.start_transaction_clock(id, queues[usize::from(queue)].broker);
                answer.map(|()| Value::Null)
            }
            (Request::Transaction { broker, action }, payload) => {
                let answer = self.transact(id, *broker, action, payload, &mut events);
                answer.map(|first| {
                    message = first;
                    Value::Null
                })
            }
            (Request::Nack { after, dead, .. }, Payload::Receipt(queue, delivery)) => {
                let broker = &mut self.world.broker;
                message = broker.queue(queue).message_of(delivery).map(|number| (queue, number));
                let within = broker.hold_nack(queues, id, (queue, delivery), (*after, *dead));
                held = within.is_some();
                let answer =
                    within.unwrap_or_else(|| broker.nack(queues, queue, delivery, *after, *dead, stamp, &mut events));
                if held {
                    self.start_transaction_clock(id, queues[usize::from(queue)].broker);
                }
                answer.map(|()| Value::Null)
            }
            (Request::Extend { by, .. }, Payload::Receipt(queue, delivery)) => {
                let broker = &mut self.world.broker;
                message = broker.queue(queue).message_of(delivery).map(|number| (queue, number));
                broker
                    .extend(queues, queue, delivery, *by, stamp.at, &mut events)
                    .map(|()| Value::Null)
            }
            (Request::Redrive { from, to }, _) => {
                let moved = self.world.broker.redrive(queues, *from, *to, stamp, &mut events);
                Ok(Value::Int(i64::from(moved)))
            }
            _ => Err(Failure::new(
                ErrorClass::Error,
                "the party does not understand the request",
            )),
        };
        if let (Request::Publish { .. } | Request::Transaction { .. }, Some(instance)) =
            (asked, self.world.instance_of(id))
            && let Some(Party::Broker(broker)) = program.party_of(asked)
        {
            self.note_persistence(instance, broker);
        }
        if let (Request::Ack(_), Ok(_), Some(receipt), false) = (asked, &answer, receipt, held) {
            self.stop_renewal(id, receipt);
        }
        if let (
            Request::Nack {
                after: None,
                dead: false,
                ..
            },
            Ok(_),
            Some(task),
        ) = (asked, &answer, self.world.tasks.get_mut(&id))
        {
            let returns = |(queue, _): (u16, u32)| !queues[usize::from(queue)].rules.at_most_once;
            task.gave_back = message.is_some_and(returns);
            if let Some((queue, _)) = message.filter(|(queue, _)| !program.settings.queue(*queue).nacks_uncounted) {
                self.note_counted_return(id, queue);
            }
        }
        if let (Request::Transaction { .. }, Ok(_)) = (asked, &answer) {
            self.stop_renewal_after_ack(id);
        }
        let refused = matches!(asked, Request::Ack(_) | Request::Nack { .. }) && answer.is_err();
        let done = match (held, rows_of(&answer)) {
            (true, _) => StepOutcome::Held,
            (false, rows) => rows.map_or(StepOutcome::Ok, StepOutcome::Rows),
        };
        let event = self.effect_as(id, answer, message, done);
        self.process_broker_events(events, event);
        // A broker refuses an acknowledgement only because of its handle.
        let closes = |queue: &u16| refused && queues[usize::from(*queue)].rules.stale_handle() == StaleHandle::Closes;
        if let Some(queue) = message.map(|(queue, _)| queue).filter(closes) {
            self.close_connection(id, queue, DisconnectReason::StaleHandle);
        }
    }

    /// Publish to a topic without queues.
    fn unroutable(&self, topic: u16, events: &mut Vec<BrokerEvent>) -> StepAnswer {
        match self.program.topics[usize::from(topic)].unroutable {
            Unroutable::Refused => Err(Failure::new(ErrorClass::Refused, "unroutable")),
            Unroutable::Confirmed => {
                events.push(BrokerEvent::Unroutable { topic });
                Ok(Value::Null)
            }
        }
    }

    /// The refusal of a message that is beyond the limits of the queue's product.
    fn invalid_for(&self, queue: u16, row: &Row, after: Option<Millis>) -> Option<Failure> {
        let settings = self.program.settings.queue(queue);
        let detail = match settings.delay_max {
            Some(most) if after.is_some_and(|after| after > most) => "the delay exceeds the broker's limit",
            _ if settings.needs_key && row.get("key").is_none_or(|key| *key == Value::Null) => "the message has no key",
            _ => return None,
        };
        Some(Failure::new(ErrorClass::Refused, detail))
    }

    /// Publishes to a queue or to all queues of a topic. The third value is true if an open transaction holds the
    /// message.
    pub(in crate::engine::simulation) fn accept(
        &mut self,
        step: Option<StepId>,
        within: Option<TaskId>,
        to: Destination,
        after: Option<Millis>,
        row: Row,
        events: &mut Vec<BrokerEvent>,
    ) -> (StepAnswer, Option<(u16, u32)>, bool) {
        let (queues, stamp) = (&self.program.queues, self.stamp());
        let one;
        let (targets, topic) = match to {
            Destination::Queue(queue) => {
                one = [queue];
                (&one[..], false)
            }
            Destination::Topic(topic) => (&self.program.topics[usize::from(topic)].queues[..], true),
        };
        if let (Destination::Topic(topic), []) = (to, targets) {
            return (self.unroutable(topic, events), None, false);
        }
        if let Some(failure) = targets.iter().find_map(|queue| self.invalid_for(*queue, &row, after)) {
            return (Err(failure), None, false);
        }
        let copies = targets.iter().map(|queue| {
            let names = &queues[usize::from(*queue)].fields;
            let copy = match topic {
                true => row_with_columns(names, row.fields().map(|(name, value)| (name, value.clone()))),
                false => row.clone(),
            };
            (*queue, copy)
        });
        let copies: Vec<(u16, Row)> = copies.collect();
        let broker = match to {
            Destination::Queue(queue) => queues[usize::from(queue)].broker,
            Destination::Topic(topic) => self.program.topics[usize::from(topic)].broker,
        };
        if let Some(id) = within {
            self.start_transaction_clock(id, broker);
        }
        let transaction = within.and_then(|id| self.world.broker.transaction(broker, id));
        let partial = topic && self.program.brokers[usize::from(broker)].partial_publish;
        // Such a broker routes the messages of a transaction only at its commit.
        let is_deferred = self.program.settings.broker(broker).partial_commit && transaction.is_some();
        // Usually all queues of a topic accept the message, or none does.
        for (queue, copy) in copies.iter().filter(|_| !partial && !is_deferred) {
            if let Err(failure) = self.world.broker.check_capacity(queues, *queue, copy, stamp.at) {
                return (Err(failure), None, false);
            }
        }
        let (mut answer, mut first, mut held) = (Ok(Value::Null), None, false);
        for (queue, copy) in copies {
            let visible = transaction.filter(|_| self.is_read_uncommitted(queue));
            let broker = &mut self.world.broker;
            if visible.is_none() && within.is_some_and(|id| broker.hold_publish(queues, id, queue, copy.clone(), after))
            {
                held = true;
                continue;
            }
            let stored = match visible {
                Some(transaction) => broker.publish_uncommitted(queues, (queue, transaction), copy, stamp, events),
                None => self.publish_to(step, queue, copy, after, events),
            };
            match stored {
                Ok(number) => _ = first.get_or_insert((queue, number)),
                Err(failure) => answer = Err(failure),
            }
        }
        (answer, first, held)
    }

    pub(super) fn database_answered(&mut self, id: TaskId, database: u16, effects: Effects) {
        if self.world.database(database).has_exceeded_steps() {
            let sent = self
                .world
                .tasks
                .get(&id)
                .asserted()
                .and_then(|task| task.request.as_ref());
            self.world
                .stopped_statement
                .get_or_insert(sent.map_or(0, |sent| sent.line));
        }
        match effects.handled {
            Handled::Done(answer) => {
                self.effect(id, answer, None);
            }
            Handled::Waits => self.wait_for_lock(id),
        }
        self.wake(effects.woken);
        self.wake_followers(database);
    }

    pub(super) fn wait_for_lock(&mut self, id: TaskId) {
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        if task.state == TaskState::InFlight {
            task.state = TaskState::Waiting;
        }
        task.wait += 1;
        let wait = task.wait;
        self.world.agenda.add(
            self.world.now + DEADLOCK_AFTER,
            AgendaEntry::Deadlock { task: id, wait },
        );
    }

    /// A lock may be free: the database continues the waiting statement.
    pub(in crate::engine::simulation) fn woken(&mut self, id: TaskId, request: u32) {
        let program = self.program;
        let Some(task) = self.pending(id, request) else { return };
        let Some(sent) = task.request.as_ref().filter(|sent| sent.arrived) else {
            return;
        };
        let service = &program.services[usize::from(self.world.instance(task.instance).service)];
        let Some(Instruction::Step {
            request: Request::Sql {
                database, statement, ..
            },
            ..
        }) = service.code.get(sent.pc as usize)
        else {
            return;
        };
        let Payload::Sql(parameters) = sent.payload.clone() else {
            return;
        };
        let (stamp, index) = (self.stamp(), usize::from(*database));
        let effects = self.world.databases[index].resume(&program.databases[index], id, statement, &parameters, stamp);
        self.database_answered(id, *database, effects);
    }

    pub(in crate::engine::simulation) fn deadlock(&mut self, id: TaskId, wait: u32) {
        let Some(task) = self.world.tasks.get(&id).filter(|task| task.wait == wait) else {
            return;
        };
        let Some(Party::Database(database)) = self.party_of(task) else {
            return;
        };
        if let Some(effects) = self.world.databases[usize::from(database)].deadlock(id) {
            self.database_answered(id, database, effects);
        }
    }

    /// An outside party has finished its work, or a local step has ended.
    pub(in crate::engine::simulation) fn finish(&mut self, id: TaskId, request: u32) {
        let Some(task) = self.pending(id, request) else { return };
        let payload = task.request.as_ref().map(|sent| sent.payload.clone());
        match (self.party_of(task), payload) {
            (Some(Party::Outside(outside)), Some(Payload::Row(row))) => self.carry_out(id, outside, &row),
            (_, Some(Payload::Buffered(number))) => self.buffered(id, number),
            (_, Some(Payload::Queued(number))) => self.queued_result(id, number),
            (_, Some(Payload::Confirm(number))) => self.confirmed(id, number),
            _ => {
                self.effect(id, Ok(Value::Null), None);
            }
        }
    }
}
