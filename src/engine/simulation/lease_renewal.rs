//! `keep`: background renewal of a delivery's lease (a heartbeat for its visibility timeout). Requests count as visits
//! of their step but open no crash points; they end with the pass or its acknowledgement.

use super::agenda::{AgendaEntry, LeaseRenewal};
use super::fault::Arrival;
use super::kernel::Kernel;
use super::timing::TRAVEL;
use super::trace::{Event, EventKind, Injectable, StepOccurrence, StepOutcome};
use super::world::{RunningTask, TaskId, TaskState};
use crate::base::value::Millis;
use crate::engine::invariant::Asserted;
use crate::model::expression::{Expr, Failure};
use crate::model::program::{Instruction, Party, StepId};
use std::rc::Rc;

impl Kernel<'_> {
    /// The first renewal follows after `every`.
    pub(super) fn start_renewal(&mut self, id: TaskId, pc: u32, message: &Expr, every: Millis) -> Result<(), Failure> {
        let receipt = self.receipt(id, message)?;
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return Ok(());
        };
        task.renewing = true;
        let renewal = LeaseRenewal {
            task: id,
            pass: task.pass,
            pc,
            round: 1,
            receipt,
            sent: None,
        };
        self.world
            .agenda
            .add(self.world.now.saturating_add(every), AgendaEntry::Renew(renewal));
        Ok(())
    }

    pub(super) fn renew(&mut self, renewal: LeaseRenewal) {
        let program = self.program;
        let Some(task) = self.world.tasks.get(&renewal.task) else {
            return;
        };
        let instance = task.instance;
        let service = &program.services[usize::from(self.world.instance(instance).service)];
        let Some(Instruction::Keep {
            step,
            line,
            every,
            times,
            ..
        }) = service.code.get(renewal.pc as usize)
        else {
            return;
        };
        if let Some((visit, sent_at)) = renewal.sent {
            let step = StepId {
                instance,
                step: *step,
                visit,
            };
            return self.renewal_arrives(&renewal, step, *line, sent_at);
        }
        let over = !task.renewing || task.pass != renewal.pass || times.is_some_and(|times| renewal.round > times);
        if over {
            return;
        }
        self.count_visit(instance, *step);
        let visit = self.visits(instance, *step);
        let step = StepId {
            instance,
            step: *step,
            visit,
        };
        self.recorder.visit(StepOccurrence {
            step,
            injectable: Injectable::Renewal,
            party: Some(Party::Broker(
                self.program.queues[usize::from(renewal.receipt.0)].broker,
            )),
        });
        let delay = self.delay_of(step);
        let now = self.world.now;
        let arrives = LeaseRenewal {
            sent: Some((visit, now)),
            ..renewal.clone()
        };
        self.world.agenda.add(now + TRAVEL + delay, AgendaEntry::Renew(arrives));
        let next = LeaseRenewal {
            round: renewal.round + 1,
            ..renewal
        };
        self.world
            .agenda
            .add(now.saturating_add((*every).max(1)), AgendaEntry::Renew(next));
    }

    fn renewal_arrives(&mut self, renewal: &LeaseRenewal, step: StepId, line: u32, sent_at: Millis) {
        let (queue, delivery) = renewal.receipt;
        let broker = Party::Broker(self.program.queues[usize::from(queue)].broker);
        let mut happened = Vec::new();
        let outcome = match self.arrival(Some(step), step.instance, broker, sent_at) {
            Arrival::Lost { fault } => StepOutcome::RequestLost { fault },
            Arrival::Failed { failure, .. } => StepOutcome::Failed(Rc::new(failure)),
            Arrival::Arrived => {
                let now = self.world.now;
                let broker = &mut self.world.broker;
                match broker.extend(&self.program.queues, queue, delivery, None, now, &mut happened) {
                    Ok(()) => StepOutcome::Ok,
                    Err(failure) => {
                        self.stop_renewal(renewal.task, renewal.receipt);
                        StepOutcome::Failed(Rc::new(failure))
                    }
                }
            }
        };
        let message = self
            .world
            .broker
            .queue(queue)
            .message_of(delivery)
            .map(|number| (queue, number));
        let task = self.world.tasks.get(&renewal.task);
        let cause = task.and_then(|task| task.last_event);
        let orphan = task.is_none_or(|task| task.state == TaskState::Orphan);
        let kind = EventKind::Step {
            step: step.step,
            visit: step.visit,
            line,
            outcome,
            message,
            orphan,
        };
        let (at, instance) = (self.world.now, Some(step.instance));
        let event = self.record_event(Event {
            at,
            sent_at,
            replied_at: Some(at + TRAVEL),
            cause,
            instance,
            kind,
        });
        self.set_instance_event(step.instance, event);
        self.process_broker_events(happened, Some(event));
    }

    /// Stops the renewal if the transaction has acknowledged the delivery.
    pub(super) fn stop_renewal_after_ack(&mut self, id: TaskId) {
        let deliveries = self.world.tasks.get(&id).asserted().map(RunningTask::deliveries);
        for (queue, delivery) in deliveries.unwrap_or_default() {
            if self.world.broker.queue(queue).held(delivery).is_none() {
                self.stop_renewal(id, (queue, delivery));
            }
        }
    }

    /// In a batch, the renewals of the other messages go on.
    pub(super) fn stop_renewal(&mut self, id: TaskId, receipt: (u16, u32)) {
        let Some(task) = self.world.tasks.get_mut(&id).filter(|task| task.renewing) else {
            return;
        };
        if task.batch.is_empty() {
            task.renewing = false;
            return;
        }
        self.world.agenda.cancel(|entry| {
            matches!(entry, AgendaEntry::Renew(own) if own.task == id && own.receipt == receipt && own.sent.is_none())
        });
    }
}
