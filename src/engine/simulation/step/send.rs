//! A request is sent: crash point, visit, payload, and faults at the time of sending.

use super::super::agenda::AgendaEntry;
use super::super::fault::FaultOutcome;
use super::super::kernel::Kernel;
use super::super::timing::TRAVEL;
use super::super::trace::{Injectable, InstanceId, StepOccurrence};
use super::super::world::{Payload, SentRequest, TaskId, TaskState};
use super::{PollActivity, poll_activity, row_with_columns};
use crate::base::value::{Millis, Name, Row, Value};
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Expr, Failure};
use crate::model::program::{Destination, ReplyTimeout, Request, Side, StepId};
use std::rc::Rc;

impl Kernel<'_> {
    pub(in crate::engine::simulation) fn send(
        &mut self,
        id: TaskId,
        pc: u32,
        (step, line): (u16, u32),
        request: &Request,
        within: Option<ReplyTimeout>,
    ) {
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        let (instance, live) = (task.instance, task.live);
        let counts = live || poll_activity(request) == PollActivity::Always;
        let visit = counts.then(|| self.visits(instance, step) + 1);
        if let Some(visit) = visit {
            self.reach_crash_point(id, step, visit, line);
            if self.strike_point(id, Side::Before, step, visit) == FaultOutcome::Interrupted {
                return self.continue_later(id);
            }
        }
        match self.payload(id, request) {
            Ok(payload) => self.dispatch(
                id,
                instance,
                SentRequest {
                    pc,
                    step,
                    line,
                    visit,
                    sent_at: self.world.now,
                    event: None,
                    payload,
                    arrived: false,
                    unanswered: false,
                    repeats: false,
                    within,
                    batch: None,
                },
            ),
            Err(failure) => self.fail_at(id, line, failure),
        }
    }

    /// Records the crash point before the first step of a pass; before a later step, its name as the next one.
    pub(super) fn reach_crash_point(&mut self, id: TaskId, step: u16, visit: u32, line: u32) {
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        let instance = task.instance;
        if task.begun {
            let service = usize::from(self.world.instance(instance).service);
            let name = &self.program.services[service].steps[usize::from(step)];
            return self.recorder.next(instance, name, visit);
        }
        self.record_crash_point(instance, Side::Before, step, visit, line);
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.begun = true;
        }
    }

    pub(super) fn dispatch(&mut self, id: TaskId, instance: InstanceId, mut sent: SentRequest) {
        self.watch_request(id, &sent);
        let (step, visit, visits) = (sent.step, sent.visit, sent.visits());
        let mut delay = 0;
        for visit in visits.clone() {
            self.count_visit(instance, step);
            // Local steps have no request to delay, except an asynchronous publish.
            let asks = !sent.payload.is_local() || matches!(sent.payload, Payload::Buffer(_));
            let injectable = if asks { Injectable::Whole } else { Injectable::Local };
            let party = self.party_for(instance, &sent);
            let step = StepId { instance, step, visit };
            self.recorder.visit(StepOccurrence {
                step,
                injectable,
                party,
            });
            if asks {
                delay = delay.max(self.delay_of(step));
            }
            self.deliver_again(id, step, sent.receipt_at(visit));
        }
        self.fetch_metadata(instance, sent.pc);
        self.limit_blocking(instance, &mut sent);
        if let Payload::Buffer(row) = &sent.payload {
            sent.payload = Payload::Buffered(self.buffer(id, &sent, row.clone(), delay));
        }
        if let Some(number) = self.queue_behind(id, instance, &sent, delay) {
            sent.payload = Payload::Queued(number);
        }
        let at = self.reaches(&sent, delay);
        let (local, within) = (sent.payload.is_local(), sent.within);
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        task.live |= visit.is_some();
        task.state = TaskState::InFlight;
        task.requests += 1;
        task.request = Some(sent);
        let request = task.requests;
        match at {
            Some(at) if local => self.world.agenda.add(at, AgendaEntry::Finish { task: id, request }),
            Some(at) => self.world.agenda.add(at, AgendaEntry::Arrive { task: id, request }),
            None => {}
        }
        self.schedule_give_up(id, request, within);
        self.strike_points(id, Side::During, step, visits);
    }

    /// Time at which a request arrives, or a local step ends. None: `confirm` waits for a result.
    fn reaches(&self, sent: &SentRequest, delay: Millis) -> Option<Millis> {
        let now = self.world.now;
        match &sent.payload {
            Payload::Sleep(time) => Some(now.saturating_add(*time)),
            Payload::Confirm(number) => self.has_result(*number, sent.within).then_some(now),
            Payload::Queued(_) => None,
            local if local.is_local() => Some(now),
            _ => Some(now.saturating_add(TRAVEL).saturating_add(delay)),
        }
    }

    pub(in crate::engine::simulation) fn visits(&self, instance: InstanceId, step: u16) -> u32 {
        self.world.instance(instance).visits[usize::from(step)]
    }

    pub(in crate::engine::simulation) fn count_visit(&mut self, instance: InstanceId, step: u16) {
        Rc::make_mut(&mut self.world.instance_mut(instance).visits)[usize::from(step)] += 1;
    }

    /// Evaluates the expressions of a request.
    pub(super) fn payload(&mut self, id: TaskId, request: &Request) -> Result<Payload, Failure> {
        match request {
            Request::Sql { parameters, .. } => Ok(Payload::Sql(self.evaluate_all(id, parameters)?.into())),
            Request::Publish {
                destination,
                fields,
                asynchronous,
                ..
            } => {
                let row = self.message(id, *destination, fields)?;
                Ok(if *asynchronous {
                    Payload::Buffer(row)
                } else {
                    Payload::Row(row)
                })
            }
            Request::Confirm(handle) => self.handle_of(id, handle).map(Payload::Confirm),
            Request::Transaction { action, .. } => self.transaction_payload(id, action),
            Request::Ack(message) | Request::Nack { message, .. } | Request::Extend { message, .. } => {
                let (queue, delivery) = self.receipt(id, message)?;
                Ok(Payload::Receipt(queue, delivery))
            }
            Request::Redrive { .. } => Ok(Payload::Nothing),
            Request::CallOutside { outside, fields } => {
                let names = self.program.outsides[usize::from(*outside)].record.names.clone();
                Ok(Payload::Row(Row::new(names, self.evaluate_all(id, fields)?)))
            }
            Request::CallService { arguments, .. } => {
                Ok(Payload::Arguments(Rc::new(self.evaluate_all(id, arguments)?)))
            }
            Request::Sleep(time) => match self.evaluate_in(id, time)? {
                Value::Interval(time) if time >= 0 => Ok(Payload::Sleep(time)),
                other => Err(Failure::new(
                    ErrorClass::Error,
                    format!("sleep expects a time, found {other}"),
                )),
            },
        }
    }

    pub(super) fn evaluate_all(&mut self, id: TaskId, exprs: &[Expr]) -> Result<Vec<Value>, Failure> {
        exprs.iter().map(|expr| self.evaluate_in(id, expr)).collect()
    }

    pub(super) fn message(&mut self, id: TaskId, to: Destination, fields: &[(Name, Expr)]) -> Result<Row, Failure> {
        let mut values = Vec::with_capacity(fields.len());
        for (_, expr) in fields {
            values.push(self.evaluate_in(id, expr)?);
        }
        if let Destination::Queue(queue) = to {
            let all = &self.program.queues[usize::from(queue)].fields;
            return Ok(row_with_columns(all, fields.iter().map(|(name, _)| name).zip(values)));
        }
        let names: Rc<[Name]> = fields.iter().map(|(name, _)| name.clone()).collect();
        Ok(Row::new(names, values))
    }

    pub(in crate::engine::simulation) fn receipt(&mut self, id: TaskId, message: &Expr) -> Result<(u16, u32), Failure> {
        let value = self.evaluate_in(id, message)?;
        let receipt = match &value {
            Value::Row(row) => row.get("receipt").cloned(),
            other => Some(other.clone()),
        };
        match receipt {
            Some(Value::Receipt { queue, delivery }) => Ok((queue, delivery)),
            _ => Err(Failure::new(
                ErrorClass::Error,
                format!("expected a received message, found {value}"),
            )),
        }
    }

    /// An expression failed, so no request is sent.
    pub(super) fn fail_at(&mut self, id: TaskId, line: u32, failure: Failure) {
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        task.requests += 1;
        let request = task.requests;
        task.request = None;
        task.failed_line = line;
        task.state = TaskState::Answered;
        self.world.agenda.add(
            self.world.now,
            AgendaEntry::Reply {
                task: id,
                request,
                answer: Err(failure),
            },
        );
    }
}
