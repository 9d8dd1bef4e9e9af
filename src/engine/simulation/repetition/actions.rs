//! Tells the watch what a run does: its requests, answers and events, without the values that cannot end it.

use super::super::kernel::Kernel;
use super::super::trace::{Event, EventKind, InstanceId, StepOutcome};
use super::super::world::{Payload, RepeatedWork, SentRequest, StepRole, TaskId};
use super::{ACTIONS_MIN, signature};
use crate::base::value::Value;
use crate::model::expression::Failure;
use crate::model::program::value_flow::Holder;
use crate::model::program::{Destination, Instruction, Relation, Request, TriggerKind};
use std::rc::Rc;

impl Kernel<'_> {
    /// Watches a request with its values, and with the counters of its pass.
    pub(in crate::engine::simulation) fn watch_request(&mut self, id: TaskId, sent: &SentRequest) {
        self.world.line_counts.add_runs(sent.line, 1);
        let Some((watch, task)) = self.world.watch.as_ref().zip(self.world.tasks.get(&id)) else {
            return;
        };
        let (instance, idle) = (task.instance, Rc::clone(&watch.counters));
        let service = self.world.instance(instance).service;
        let is_counter =
            |(_, value): &(u16, &Value)| matches!(value, Value::Int(_) | Value::Time(_) | Value::Interval(_));
        let counters = (0..).zip(&task.locals).filter(is_counter);
        let counters =
            Vec::from_iter(counters.map(|(slot, value)| idle.hidden(Some(Holder::Local(service, slot)), value)));
        let state = signature(&(instance, counters));
        // A heartbeat sends the same every time, too, but has read nothing.
        let has_item = task
            .locals
            .iter()
            .any(|value| matches!(value, Value::Row(_) | Value::List(_)));
        let is_timer = matches!(self.trigger(instance, task.trigger), TriggerKind::Every(_));
        self.world.note_action(state, instance, None);
        let entries = sent.batch.iter().flat_map(|batch| batch.entries.iter());
        for payload in entries
            .map(|entry| &entry.payload)
            .chain(sent.batch.is_none().then_some(&sent.payload))
        {
            let (request, target) = (self.request_at(instance, sent.pc), self.target(instance, sent.pc));
            let mut work = RepeatedWork::Step(sent.line, StepRole::Asks);
            let values = match (payload, request, target) {
                (Payload::Receipt(..) | Payload::Confirm(_) | Payload::Sleep(_), ..) => Payload::Nothing,
                (Payload::Row(row) | Payload::Buffer(row), _, Some(to)) => {
                    let hidden = idle.hidden_in(to, row);
                    // With a counter as its key, each message is about another item.
                    if has_item && hidden.values().first() == row.values().first() {
                        work = RepeatedWork::Sent(to, row.clone());
                    }
                    Payload::Row(hidden)
                }
                (Payload::Sql(values), Some(Request::Sql { parameters, .. }), _) => {
                    Payload::Sql(idle.hidden_among(service, parameters, values).into())
                }
                (Payload::Arguments(values), Some(Request::CallService { arguments, .. }), _) => {
                    Payload::Arguments(idle.hidden_among(service, arguments, values).into())
                }
                _ => payload.clone(),
            };
            let mut action = signature(&(instance, sent.pc, &values));
            let program = self.program;
            if let Some(Instruction::Step { request, .. }) =
                program.services[usize::from(service)].code.get(sent.pc as usize)
                && let Some(masked) = self.world.masked_payload(&values, request, program)
            {
                let draws = is_timer && !program.written_by(request).is_empty();
                work = RepeatedWork::Step(sent.line, if draws { StepRole::Draws } else { StepRole::Asks });
                action = signature(&(instance, sent.pc, masked));
            }
            self.world.note_action(action, instance, Some(work));
        }
    }

    /// Counts instructions that a task has run in one go for the line at which it stands.
    pub(in crate::engine::simulation) fn count_loop_without_request(&mut self, id: TaskId, instructions: u32) {
        let Some(task) = self.world.tasks.get(&id) else { return };
        let code = &self.service_of(task.instance).code;
        let next = match code.get(task.pc as usize) {
            Some(Instruction::Jump(to)) => *to,
            _ => task.pc,
        };
        let line = code
            .iter()
            .skip(next as usize)
            .find_map(|instruction| match instruction {
                Instruction::Set { line, .. } | Instruction::Append { line, .. } | Instruction::Unless { line, .. } => {
                    Some(*line)
                }
                _ => None,
            });
        if let Some(line) = line {
            self.world.line_counts.add_runs(line, instructions);
        }
    }

    /// The queue or outside party of a request; of a topic its first queue.
    fn target(&self, instance: InstanceId, pc: u32) -> Option<Relation> {
        match self.request_at(instance, pc)? {
            Request::Publish { destination, .. } => Some(Relation::Queue(match *destination {
                Destination::Queue(queue) => queue,
                Destination::Topic(topic) => *self.program.topics[usize::from(topic)].queues.first()?,
            })),
            Request::CallOutside { outside, .. } => Some(Relation::Outside(*outside)),
            _ => None,
        }
    }

    pub(in crate::engine::simulation) fn watch_answer(&mut self, id: TaskId, answer: &Result<Value, Failure>) {
        if let Some(watch) = &self.world.watch
            && !matches!(answer, Ok(Value::Handle(_)))
            && let Some(instance) = self.world.instance_of(id)
        {
            let answer = answer.as_ref().map(|value| vec![watch.counters.hidden(None, value)]);
            let answer = answer.map(|values| self.world.masked(&values).unwrap_or(values));
            self.world.note_action(signature(&(instance, answer)), instance, None);
        }
    }

    /// Watches deliveries, failed passes, and the memory of the process.
    pub(in crate::engine::simulation) fn watch_event(&mut self, event: &Event) {
        if let EventKind::Step { line, .. } = event.kind {
            self.world.line_counts.add_event(line);
        }
        let (Some(watch), Some(instance)) = (&self.world.watch, event.instance) else {
            return;
        };
        let is_of_backlog = event.cause.is_none_or(|cause| cause < watch.new_at);
        let state = self.world.instance(instance);
        let hidden = |(slot, value)| watch.counters.hidden(Some(Holder::Memory(state.service, slot)), value);
        let memory = Vec::from_iter((0..).zip(state.memory.iter()).map(hidden));
        let is_first_step = event.cause.is_none() || event.cause == state.started_by;
        let memory = self.world.masked(&memory).unwrap_or(memory);
        // A list that grows with each retry would take quadratic time, and a search has many such runs.
        if self.program.settings.is_abridged {
            self.world.work += memory.iter().filter_map(Value::weight).sum::<u64>();
        }
        self.world.note_action(signature(&(instance, memory)), instance, None);
        match &event.kind {
            EventKind::Delivery { deliveries: 1, .. } | EventKind::Followed { .. } if is_of_backlog => {
                self.world.begin_quiet_period();
            }
            &EventKind::Delivery {
                queue,
                message,
                deliveries: deliveries @ 2..,
            } => {
                let stored = self
                    .world
                    .queue(queue)
                    .present()
                    .take(ACTIONS_MIN)
                    .find(|stored| stored.number == message);
                let work = stored.map(|stored| RepeatedWork::Delivered(queue, stored.row.clone()));
                self.world.note_action(signature(&(queue, message)), instance, work);
                if self.program.queues[usize::from(queue)].rules.attempts.is_some()
                    && self.world.queue(queue).has_counted(message, deliveries - 1)
                {
                    self.world.note_progress();
                }
            }
            EventKind::Step {
                step,
                line,
                outcome: StepOutcome::Ok | StepOutcome::Rows(1..),
                ..
            } => {
                let request = self.service_of(instance).request(*step, *line);
                if request.is_some_and(|request| !self.program.written_by(request).is_empty()) {
                    let role = if is_first_step {
                        StepRole::Starts
                    } else {
                        StepRole::Changes
                    };
                    let work = RepeatedWork::Step(*line, role);
                    self.world
                        .note_action(signature(&(instance, line, role)), instance, Some(work));
                }
            }
            EventKind::PassFailed { line, failure } => {
                let work = RepeatedWork::Failed(*line, failure.clone());
                self.world
                    .note_action(signature(&(line, failure)), instance, Some(work));
            }
            _ => {}
        }
    }
}
