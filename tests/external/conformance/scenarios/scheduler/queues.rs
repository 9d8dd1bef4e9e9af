//! Delivery of messages: waiting consumers receive from the real queue in the order in which they began to wait.

use super::super::protocol::{Command, Event};
use super::agenda::{AgendaEntry, HandedDelivery};
use super::{HarnessError, InFlightDelivery, Party, Scheduler, TRAVEL, TaskState};
use crashpoint::model::program::TriggerKind;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

const WAIT_MAX: Duration = Duration::from_secs(1);

impl Scheduler<'_> {
    /// A consumer with free prefetch capacity waits for a message.
    pub(super) fn ask(&mut self, id: u32) -> Result<(), HarnessError> {
        let over = |task: &super::Task| task.state == TaskState::Idle && task.rests_until <= self.now;
        if self.tasks.get(&id).is_some_and(over) {
            self.start_next_message(id)?;
        }
        let Some(task) = self.tasks.get(&id) else { return Ok(()) };
        let (queue, prefetch) = match *self.trigger(task.instance, task.trigger) {
            TriggerKind::Receive { queue, prefetch, .. } => (queue, prefetch),
            TriggerKind::Follow { .. } if task.state == TaskState::Idle => return self.ask_log(id),
            _ => return Ok(()),
        };
        let with = task.fetched.len() + usize::from(!task.deliveries.is_empty());
        let full = with >= prefetch as usize && !self.listens(queue);
        if task.state == TaskState::Orphan || task.is_waiting || full {
            return Ok(());
        }
        if self.is_down(Party::Broker(self.program.queues[usize::from(queue)].broker)) {
            self.retry_when_up.push(id);
            return Ok(());
        }
        if let Some(task) = self.tasks.get_mut(&id) {
            task.is_waiting = true;
        }
        self.waiting_receivers[usize::from(queue)].push_back(id);
        self.broker_changed = true;
        Ok(())
    }

    /// Lets the waiting consumers receive while their queues have messages.
    pub(super) fn assign(&mut self) -> Result<(), HarnessError> {
        if !std::mem::take(&mut self.broker_changed) {
            return Ok(());
        }
        for queue in 0..self.waiting_receivers.len() as u16 {
            if self.listens(queue) {
                self.receive_arrived(queue)?;
                continue;
            }
            while let Some(id) = self.next_receiver(queue) {
                if !self.receive_message(queue, id)? {
                    break;
                }
            }
        }
        Ok(())
    }

    /// True if the receivers of a queue only listen: at-most-once delivery.
    pub(super) fn listens(&self, queue: u16) -> bool {
        self.program.queues[usize::from(queue)].rules.at_most_once
    }

    /// Takes over what the server has sent to the listeners. It has chosen who gets a message.
    fn receive_arrived(&mut self, queue: u16) -> Result<(), HarnessError> {
        let listeners = self.waiting_receivers[usize::from(queue)].clone();
        for id in listeners
            .into_iter()
            .filter(|id| self.is_awake(*id))
            .collect::<Vec<u32>>()
        {
            while self.receive_message(queue, id)? {}
        }
        Ok(())
    }

    /// Waits until the server knows that the processes of the others have ended.
    pub(super) fn await_listeners(&self) -> Result<(), HarnessError> {
        let is_up = |queue: &u16| !self.is_down(Party::Broker(self.program.queues[usize::from(*queue)].broker));
        let queues = (0..self.waiting_receivers.len() as u16).filter(|queue| self.listens(*queue));
        for queue in queues.filter(is_up) {
            let (start, listening) = (Instant::now(), self.waiting_receivers[usize::from(queue)].len());
            let is_known = |found: Option<usize>| found.is_none_or(|found| found <= listening);
            while !is_known(self.queues.listeners(queue).map_err(HarnessError::new)?) {
                if start.elapsed() > WAIT_MAX {
                    return Err(HarnessError::new("a listener outlives its process"));
                }
                std::thread::sleep(Duration::from_millis(1));
            }
        }
        Ok(())
    }

    /// The first waiting consumer whose process is not frozen.
    fn next_receiver(&self, queue: u16) -> Option<u32> {
        let mut waiting = self.waiting_receivers[usize::from(queue)].iter();
        waiting.find(|id| self.is_awake(**id)).copied()
    }

    fn is_awake(&self, id: u32) -> bool {
        let task = self.tasks.get(&id);
        task.is_some_and(|task| self.instances[task.instance].paused_until <= self.now)
    }

    /// True if the consumer received a message, or a batch of those that are ready.
    fn receive_message(&mut self, queue: u16, id: u32) -> Result<bool, HarnessError> {
        let (instance, trigger) = (self.tasks[&id].instance, self.tasks[&id].trigger);
        let size = self.batch_size(instance, trigger).unwrap_or(1);
        let mut handed = Vec::new();
        while handed.len() < size as usize
            && let Some(next) = self.fetch(queue, id)?
        {
            handed.push(next);
        }
        if handed.is_empty() {
            return Ok(false);
        }
        // Data sent to a frozen process has waited in its socket.
        let waited = self.listens(queue) && self.instances[instance].paused_until == self.now;
        let travel = if waited { 0 } else { TRAVEL };
        self.agenda
            .add(self.now + travel, AgendaEntry::Deliver { task: id, handed });
        Ok(true)
    }

    fn batch_size(&self, instance: usize, trigger: u16) -> Option<u32> {
        let service = self.instances[instance].service as u16;
        self.program.settings.intake(service, trigger).batch
    }

    /// Lets the consumer ask the server for one message.
    fn fetch(&mut self, queue: u16, id: u32) -> Result<Option<HandedDelivery>, HarnessError> {
        let delivery = self.deliveries[usize::from(queue)] + 1;
        let (instance, connection) = (self.tasks[&id].instance, self.tasks[&id].connection);
        let process = self.process(instance)?;
        process.tell(&Command::Get {
            task: id,
            queue,
            delivery,
        })?;
        let got = |event: &Event| matches!(event, Event::Received { task, .. } if *task == id);
        let Event::Received { message, .. } = process.expect(got, "the result of a receive")? else {
            return Ok(None);
        };
        let Some(message) = message else { return Ok(None) };
        self.deliveries[usize::from(queue)] = delivery;
        let listens = self.listens(queue);
        if !listens {
            self.waiting_receivers[usize::from(queue)].retain(|other| *other != id);
        }
        let lease_ends = self.program.queues[usize::from(queue)]
            .rules
            .lease
            .map(|lease| self.now + lease);
        if let Some(at) = lease_ends {
            self.agenda.add(at, AgendaEntry::LeaseEnds { queue, delivery });
        }
        self.delivered.insert((queue, delivery), message.publication);
        let held = InFlightDelivery {
            task: id,
            publication: message.publication,
            lease_ends,
            is_delayed: false,
            reply: message.reply.clone(),
            ended: false,
        };
        if !listens {
            self.in_flight.insert((queue, delivery), held);
        }
        let count = self.observed.count_delivery(queue, &message);
        let row = super::super::broker::row_of(&self.program, queue, &message.fields);
        Ok(Some(HandedDelivery {
            queue,
            delivery,
            connection,
            row,
            count,
        }))
    }

    /// A message reaches its consumer, which handles or prefetches it.
    pub(super) fn deliver(&mut self, id: u32, handed: Vec<HandedDelivery>) -> Result<(), HarnessError> {
        let here = |task: &&super::Task| task.state != TaskState::Orphan && task.connection == handed[0].connection;
        let Some(task) = self.tasks.get(&id).filter(here) else {
            return Ok(());
        };
        let busy = task.state != TaskState::Idle || !task.fetched.is_empty() || task.rests_until > self.now;
        let TriggerKind::Receive { prefetch, .. } = *self.trigger(task.instance, task.trigger) else {
            return Ok(());
        };
        self.count_event();
        let listens = self.listens(handed[0].queue);
        if let Some(task) = self.tasks.get_mut(&id) {
            task.is_waiting &= listens;
            if busy {
                task.fetched.push_back(handed.clone());
            }
        }
        if !busy {
            self.start_message(id, &handed)?;
        }
        let room =
            |task: &super::Task| task.fetched.len() + usize::from(!task.deliveries.is_empty()) < prefetch as usize;
        if prefetch > 1 && self.tasks.get(&id).is_some_and(room) {
            self.agenda.add(self.now + TRAVEL, AgendaEntry::Ask { task: id });
        }
        Ok(())
    }

    pub(super) fn start_next_message(&mut self, id: u32) -> Result<(), HarnessError> {
        match self.tasks.get_mut(&id).and_then(|task| task.fetched.pop_front()) {
            Some(handed) => self.start_message(id, &handed),
            None => Ok(()),
        }
    }

    fn start_message(&mut self, id: u32, handed: &[HandedDelivery]) -> Result<(), HarnessError> {
        let Some(task) = self.tasks.get_mut(&id) else {
            return Ok(());
        };
        task.begun = false;
        task.deliveries = handed.iter().map(|one| (one.queue, one.delivery)).collect();
        let (instance, trigger) = (task.instance, task.trigger);
        let TriggerKind::Receive { message: slot, .. } = *self.trigger(instance, trigger) else {
            return Ok(());
        };
        let message = |one: &HandedDelivery| Self::message(&one.row, one.count, (one.queue, one.delivery));
        let value = match self.batch_size(instance, trigger) {
            Some(_) => handed.iter().map(message).collect(),
            None => message(&handed[0]),
        };
        self.start(id, vec![(slot, value)])
    }

    /// A delivery was acknowledged or rejected.
    pub(super) fn settled(&mut self, id: u32, delivery: (u16, u32)) {
        match self.tasks.get_mut(&id).and_then(|task| task.settles_at_commit.as_mut()) {
            Some(later) => later.push(delivery),
            None => _ = self.in_flight.remove(&delivery),
        }
    }

    /// Runs `ends`, which closes connections, and waits until the broker has requeued their deliveries.
    pub(super) fn end_connections(
        &mut self,
        of: impl Fn(u32) -> bool,
        ends: impl FnOnce(&mut Scheduler<'_>) -> Result<(), HarnessError>,
    ) -> Result<(), HarnessError> {
        let bound = |(_, held): &(&(u16, u32), &InFlightDelivery)| held.lease_ends.is_none() && of(held.task);
        let returned: Vec<(u16, u32)> = self.in_flight.iter().filter(bound).map(|(key, _)| *key).collect();
        let mut queues: BTreeMap<u16, (Option<u32>, u32)> = BTreeMap::new();
        for (queue, _) in &returned {
            let ready = self.queues.ready(*queue);
            queues.entry(*queue).or_insert((ready, 0)).1 += 1;
        }
        ends(self)?;
        for key in &returned {
            self.in_flight.remove(key);
            self.count_event();
        }
        for (queue, (before, more)) in queues {
            self.await_ready(queue, before, more);
        }
        self.broker_changed = true;
        Ok(())
    }

    /// Waits until the queue has `more` ready messages. With a delivery limit they may be dead-lettered instead.
    pub(super) fn await_ready(&mut self, queue: u16, before: Option<u32>, more: u32) {
        self.broker_changed = true;
        let Some(before) = before else { return };
        let start = Instant::now();
        while start.elapsed() < WAIT_MAX && self.queues.ready(queue).is_some_and(|ready| ready < before + more) {
            std::thread::sleep(Duration::from_millis(1));
        }
    }
}
