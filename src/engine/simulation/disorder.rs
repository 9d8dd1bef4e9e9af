//! Faults of a broker alone: it delivers a message again (`deliver again`), or in another order (`reorder`).

use super::kernel::Kernel;
use super::trace::EventKind;
use super::world::TaskId;
use crate::base::value::{Millis, Row};
use crate::engine::broker::{Broker, BrokerEvent};
use crate::model::expression::Failure;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{FaultKind, Program, Relation, Request, StepId, TriggerKind};

fn stores_messages(program: &Program, queue: u16) -> bool {
    program.queues[usize::from(queue)].rules.stores_messages()
}

fn may_reorder(program: &Program, queue: u16) -> bool {
    program.settings.queue(queue).unordered && stores_messages(program, queue)
}

/// The steps, each as service and name, at which one of these two kinds of faults can strike.
pub(super) fn sites(program: &Program, kind: FaultKind) -> impl Iterator<Item = (u16, u16)> {
    let is_unordered = move |to: &Relation| matches!(*to, Relation::Queue(queue) if may_reorder(program, queue));
    let is_site = move |block: TriggerBlock, request: &Request| match (kind, block.kind(program), request) {
        (FaultKind::DeliverAgain, TriggerKind::Receive { queue, .. }, _) => stores_messages(program, *queue),
        // A message that was kept in memory is acknowledged by another block.
        (FaultKind::DeliverAgain, _, Request::Ack(_)) => true,
        (FaultKind::Reorder, _, Request::Publish { .. }) => program.written_by(request).iter().any(is_unordered),
        _ => false,
    };
    TriggerBlock::all(program).flat_map(move |block| {
        let steps = block.steps(program);
        steps.filter_map(move |(_, step, request)| is_site(block, request).then_some((block.service, step)))
    })
}

impl Kernel<'_> {
    /// Lets `deliver again` strike a step that begins: the queue makes a copy of the message whose `receipt` the step sends, or else
    /// of the one that the task works on.
    pub(super) fn deliver_again(&mut self, id: TaskId, step: StepId, receipt: Option<(u16, u32)>) {
        let Some(fault) = self.strikes_visit(step, FaultKind::DeliverAgain) else {
            return;
        };
        let handled = receipt.or_else(|| self.world.tasks.get(&id)?.delivery_at_work());
        let Some((queue, delivery)) = handled.filter(|(queue, _)| stores_messages(self.program, *queue)) else {
            return;
        };
        // With `+`, copies of copies would never end.
        let is_first_strike = self.world.struck[usize::from(fault)].is_none();
        let original = self.world.broker.copyable(queue, delivery);
        let Some(original) = original.filter(|message| is_first_strike || message.deliveries == 1) else {
            return;
        };
        let (message, cause) = (original.number, original.ready_by);
        let (stamp, mut events) = (self.stamp(), Vec::new());
        let broker = &mut self.world.broker;
        broker.copy(&self.program.queues, queue, delivery, stamp, &mut events);
        let event = self.record(None, Some(cause), EventKind::Copied { fault, queue, message });
        self.note_strike(fault, event);
        self.process_broker_events(events, Some(event));
    }

    /// Stores the message of a publish in one queue, and lets `reorder` strike it.
    pub(super) fn publish_to(
        &mut self,
        step: Option<StepId>,
        queue: u16,
        row: Row,
        after: Option<Millis>,
        events: &mut Vec<BrokerEvent>,
    ) -> Result<u32, Failure> {
        let (queues, stamp) = (&self.program.queues, self.stamp());
        let fault = step.and_then(|step| self.strikes_visit(step, FaultKind::Reorder));
        let is_free = |_: &u16| may_reorder(self.program, queue) && Broker::has_no_group(queues, queue, &row);
        let Some(fault) = fault.filter(is_free) else {
            return self.world.broker.publish(queues, queue, row, after, stamp, events);
        };
        let time = self.world.armed[usize::from(fault)].time;
        let (after, known) = (after.unwrap_or(0).saturating_add(time), events.len());
        let broker = &mut self.world.broker;
        let message = broker.publish(queues, queue, row, Some(after), stamp, events)?;
        // A duplicate is not stored.
        if !matches!(events.get(known), Some(BrokerEvent::Copy { .. })) {
            broker.let_pass(queue, message);
            let until = stamp.at.saturating_add(after);
            events.push(BrokerEvent::HeldBack {
                queue,
                message,
                until,
                fault,
            });
        }
        Ok(message)
    }
}
