//! A receiver's way from deliveries to passes: one receive returns several messages, the buffer holds them, and each free handler
//! takes one or a batch.
//!
//! With `parallel`, the receiver's task is the connection and the member of the consumer group, and each pass has a task of its own.

use super::super::agenda::AgendaEntry;
use super::super::kernel::Kernel;
use super::super::timing::TRAVEL;
use super::super::trace::EventKind;
use super::super::world::{HandedDelivery, RunningTask, TaskId, TaskState};
use super::begin::message_row;
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::value::Value;
use crate::engine::invariant::Asserted;
use crate::model::program::settings::OtherRule;
use crate::model::program::{Intake, TriggerKind};
use std::rc::Rc;

impl Kernel<'_> {
    pub(in crate::engine::simulation) fn intake(&self, task: &RunningTask) -> Intake {
        let service = self.world.instance(task.instance).service;
        self.program.settings.intake(service, task.trigger)
    }

    fn prefetch(&self, task: &RunningTask) -> usize {
        match *self.trigger(task.instance, task.trigger) {
            TriggerKind::Receive { prefetch, .. } => prefetch as usize,
            _ => 0,
        }
    }

    /// Returns the number of messages that a receiver can still take. A pass counts as a full batch.
    pub(super) fn room(&self, task: &RunningTask) -> usize {
        let intake = self.intake(task);
        let capacity = self.prefetch(task).max(intake.size() * intake.handlers as usize);
        capacity.saturating_sub(task.fetched.len() + task.passes() * intake.size())
    }

    /// True if unacknowledged messages fill the `prefetch` of a receiver. Only the end of its connection frees them.
    pub(super) fn is_stalled(&self, id: TaskId, task: &RunningTask, queue: u16) -> bool {
        let open = || {
            self.world
                .broker
                .queue(queue)
                .in_flight()
                .filter(|own| own.receiver == id && own.lease_ends.is_none())
        };
        self.program.settings.other_rule == Some(OtherRule::CountsOpenMessages)
            && open().count() >= self.prefetch(task).max(self.room(task) + task.messages())
    }

    /// Returns the number of messages that one receive asks for. `prefetch` gets several at once only from a product that has batches.
    fn receive_size(&self, task: &RunningTask, queue: u16) -> usize {
        let broker = &self.program.brokers[usize::from(self.program.queues[usize::from(queue)].broker)];
        let limit = || broker.product?.client().batch;
        let size = match self.intake(task).batch {
            _ if self.listens(queue) => 1,
            Some(size) => limit().map_or(size, |limit| limit.min(size)),
            None if self.prefetch(task) > 1 => limit().unwrap_or(1),
            None => 1,
        };
        (size as usize).min(self.room(task))
    }

    /// Schedules the further deliveries of a receive that got `first`.
    pub(in crate::engine::simulation) fn fill_batch(
        &mut self,
        queue: u16,
        receiver: TaskId,
        first: u32,
        cause: Option<EventId>,
    ) {
        let task = self.world.tasks.get(&receiver);
        let Some(size @ 2..) = task.map(|task| self.receive_size(task, queue)) else {
            return;
        };
        self.end_elapsed_leases(queue);
        let (queues, stamp, mut events) = (&self.program.queues, self.stamp_of_last(), Vec::new());
        let broker = &mut self.world.broker;
        for behind in broker.fill_batch(queues, (queue, first), size - 1, stamp, &mut events) {
            let lease_ends = self.world.broker.lease_ends(queue, behind);
            self.schedule_delivery(queue, receiver, behind, lease_ends, true);
        }
        self.process_broker_events(events, cause);
    }

    /// A message reaches its receiver with the rest of its batch. They are one reply, so no order of simultaneous events separates them.
    pub(in crate::engine::simulation) fn deliver(&mut self, id: TaskId, message: HandedDelivery) {
        let here = |task: &&RunningTask| task.state != TaskState::Orphan;
        let Some(task) = self.world.tasks.get(&id).filter(here) else {
            return;
        };
        let (intake, was_empty) = (self.intake(task), task.fetched.is_empty());
        let fetches_several = self.prefetch(task) > 1 || intake != Intake::PLAIN;
        let mut batch = vec![message];
        if fetches_several && !self.listens(batch[0].queue) {
            batch.extend(self.take_arriving(id));
            batch.sort_shared_by_key(|message| message.delivery);
        }
        batch
            .into_iter()
            .for_each(|message| self.add_to_buffer(id, message, intake));
        // A plain receiver with earlier messages in its buffer has its next pass on the agenda.
        let rests = |task: &RunningTask| task.rests_until > self.world.now;
        if (was_empty || intake != Intake::PLAIN) && !self.world.tasks.get(&id).is_some_and(rests) {
            self.begin_passes(id);
        }
        if fetches_several && self.world.tasks.get(&id).is_some_and(|task| self.room(task) > 0) {
            let at = self.world.now + TRAVEL;
            self.world.agenda.add(at, AgendaEntry::Ask { task: id });
        }
    }

    /// Takes the deliveries that reach a receiver at this instant off the agenda.
    fn take_arriving(&mut self, id: TaskId) -> Vec<HandedDelivery> {
        let own = |entry: &AgendaEntry| match entry {
            AgendaEntry::Deliver { task, message } if *task == id => Some(message.clone()),
            _ => None,
        };
        let due = self.world.now;
        let soon = self.world.agenda.entries().take_while(|((at, _), _)| *at <= due);
        let arriving: Vec<HandedDelivery> = soon.filter_map(|(_, entry)| own(entry)).collect();
        if !arriving.is_empty() {
            let is_taken = |message: HandedDelivery| arriving.iter().any(|own| own.delivery == message.delivery);
            self.world.agenda.cancel(|entry| own(entry).is_some_and(is_taken));
        }
        arriving
    }

    /// Records a delivery. The first message in the buffer opens the batching window.
    fn add_to_buffer(&mut self, id: TaskId, message: HandedDelivery, intake: Intake) {
        let Some(instance) = self.world.instance_of(id).asserted() else {
            return;
        };
        let kind = EventKind::Delivery {
            queue: message.queue,
            message: message.number,
            deliveries: message.deliveries,
        };
        let event = self.record_for(instance, Some(message.ready_by), kind);
        if !self.listens(message.queue) {
            self.set_in_line(id, false);
        }
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        if let Some(window) = intake.within.filter(|_| task.fetched.is_empty()) {
            task.collects_until = self.world.now.saturating_add(window);
            self.world
                .agenda
                .add(task.collects_until, AgendaEntry::Ask { task: id });
        }
        task.fetched.enqueue_mut((message, event));
    }

    /// Begins a pass for each free handler, as far as the buffer has messages.
    pub(super) fn begin_passes(&mut self, id: TaskId) {
        while let Some(task) = self.world.tasks.get(&id) {
            let (intake, now) = (self.intake(task), self.world.now);
            let is_free = task.state == TaskState::Idle && task.handlers < intake.handlers;
            let collects = task.collects_until > now && task.fetched.len() < intake.size();
            if !is_free || task.fetched.is_empty() || collects || self.is_stopping(task.instance) {
                return;
            }
            if intake.handlers == 1 {
                return self.begin_with_messages(id, id, intake);
            }
            let (instance, trigger) = (task.instance, task.trigger);
            if self.world.instance(instance).paused_until > now {
                // The pass before has frozen the process.
                return self.world.agenda.add(now, AgendaEntry::Ask { task: id });
            }
            let handler = self.new_task(instance, trigger);
            if let Some(task) = self.world.tasks.get_mut(&handler) {
                task.receiver = Some(id);
            }
            if let Some(task) = self.world.tasks.get_mut(&id) {
                task.handlers += 1;
            }
            self.begin_with_messages(id, handler, intake);
        }
    }

    /// Takes the messages of one pass from the buffer of a receiver, and begins the pass in the task `handler`.
    fn begin_with_messages(&mut self, receiver: TaskId, handler: TaskId, intake: Intake) {
        let Some(task) = self.world.tasks.get_mut(&receiver).asserted() else {
            return;
        };
        let taken: Vec<(HandedDelivery, EventId)> = task.fetched.iter().take(intake.size()).cloned().collect();
        taken.iter().for_each(|_| _ = task.fetched.dequeue_mut());
        let (instance, trigger) = (task.instance, task.trigger);
        let (Some((first, event)), TriggerKind::Receive { message: slot, .. }) =
            (taken.first(), self.trigger(instance, trigger))
        else {
            return;
        };
        let (slot, row) = (*slot, |message| Value::Row(message_row(message)));
        let value = match intake.batch {
            Some(_) => Value::List(Rc::new(taken.iter().map(|(message, _)| row(message)).collect())),
            None => row(first),
        };
        if let Some(task) = self
            .world
            .tasks
            .get_mut(&handler)
            .asserted()
            .filter(|_| intake.batch.is_some())
        {
            task.batch = taken
                .iter()
                .map(|(message, event)| (message.delivery, *event))
                .collect();
        }
        if handler != receiver || intake.within.is_some() {
            self.leave_line_if_full(receiver, first.queue, handler == receiver);
        }
        if intake != Intake::PLAIN {
            let deliveries: Vec<EventId> = taken.iter().map(|(_, event)| *event).collect();
            self.recorder.received(&deliveries);
        }
        self.begin_pass(handler, *event, slot, value, Some((first.queue, first.delivery)));
    }

    /// The window has closed while the receiver waited for more messages. `is_own`: it runs the pass itself.
    fn leave_line_if_full(&mut self, id: TaskId, queue: u16, is_own: bool) {
        let is_full = |task: &RunningTask| self.room(task) <= usize::from(is_own) * self.intake(task).size();
        let leaves = !self.listens(queue) && self.world.tasks.get(&id).asserted().is_some_and(is_full);
        if leaves && self.world.broker.stop_receiving(queue, id) {
            self.set_in_line(id, false);
        }
    }

    /// A pass beside others has ended: its receiver goes on, or closes after its last pass if the process is stopping.
    pub(super) fn end_handler(&mut self, id: TaskId, receiver: TaskId) {
        let gave_back = self.world.tasks.get(&id).asserted().is_some_and(|task| task.gave_back);
        self.world.tasks.remove(&id);
        let Some(task) = self.world.tasks.get_mut(&receiver).asserted() else {
            return;
        };
        task.handlers -= 1;
        task.gave_back = gave_back;
        let (instance, is_last) = (task.instance, task.handlers == 0);
        match self.is_stopping(instance) {
            true if is_last => self.close_task(receiver),
            true => {}
            false => self.receive_again(receiver),
        }
    }

    /// With message groups, an unhandled error ends the work on the messages that one receive has prefetched, so that none overtakes.
    /// They return when their leases end.
    pub(super) fn abandon_batch(&mut self, id: TaskId) {
        let is_grouped = |(queue, _): (u16, u32)| self.program.queues[usize::from(queue)].rules.grouped;
        let prefetches = |task: &&RunningTask| task.batch.is_empty() && task.delivery.is_some_and(is_grouped);
        let Some(task) = self.world.tasks.get(&id).asserted().filter(prefetches) else {
            return;
        };
        let receiver = task.receiver.unwrap_or(id);
        if let Some(task) = self.world.tasks.get_mut(&receiver).asserted() {
            while task.fetched.peek().is_some_and(|(message, _)| message.is_behind) {
                task.fetched.dequeue_mut();
            }
        }
    }

    /// The process ends. An acknowledgement that a handler has sent still arrives, so its delivery must outlive the shared connection.
    pub(in crate::engine::simulation) fn keep_delivery_for_request(&mut self, id: TaskId) {
        let is_sending = |task: &&RunningTask| task.receiver.is_some() && task.state == TaskState::InFlight;
        let deliveries = self
            .world
            .tasks
            .get(&id)
            .filter(is_sending)
            .map(RunningTask::deliveries);
        for (queue, delivery) in deliveries.unwrap_or_default() {
            self.world.broker.hand_over(queue, delivery, id);
        }
    }
}

impl RunningTask {
    /// Passes of a receiver that have begun and not ended.
    pub(in crate::engine::simulation) fn passes(&self) -> usize {
        self.handlers as usize + usize::from(self.delivery.is_some())
    }

    /// The delivery of the pass; of a batch, the message that a loop has reached, else the first.
    pub(in crate::engine::simulation) fn delivery_at_work(&self) -> Option<(u16, u32)> {
        let in_loop = self.locals.iter().rev().find_map(|value| match value {
            Value::Row(row) => match row.get("receipt") {
                Some(&Value::Receipt { queue, delivery }) => Some((queue, delivery)),
                _ => None,
            },
            _ => None,
        });
        in_loop.filter(|own| self.deliveries().contains(own)).or(self.delivery)
    }

    /// All deliveries that the pass handles: queue and number.
    pub(in crate::engine::simulation) fn deliveries(&self) -> Vec<(u16, u32)> {
        let Some((queue, first)) = self.delivery else {
            return Vec::new();
        };
        let further = self.batch.iter().skip(1).map(|(delivery, _)| *delivery);
        std::iter::once(first)
            .chain(further)
            .map(|delivery| (queue, delivery))
            .collect()
    }
}
