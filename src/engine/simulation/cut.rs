//! Two parties cannot reach each other for a time (`cut`).

use super::agenda::AgendaEntry;
use super::kernel::Kernel;
use super::trace::{EventKind, InstanceId, Party};
use super::world::{Cut, RunningTask, TaskId, TaskState};
use crate::base::value::Millis;
use crate::model::program::TriggerKind;

impl Kernel<'_> {
    pub(super) fn cut(&mut self, between: (Party, Party), fault: u16, time: Millis) {
        let until = self.world.now.saturating_add(time);
        let event = self.record(None, None, EventKind::Cut { fault, until });
        self.note_strike(fault, event);
        self.world.cuts.push(Cut { between, until, fault });
        self.world.agenda.add(until, AgendaEntry::Heal);
        self.suspend_unreachable_receivers();
        if let (Party::Service(service), Party::Broker(broker)) | (Party::Broker(broker), Party::Service(service)) =
            between
        {
            for instance in 0..self.world.instances.len() as InstanceId {
                if self.world.instance(instance).service == service {
                    self.schedule_heartbeat_timeout(instance, Some(broker), time);
                }
            }
        }
    }

    /// Cancels the pending receives of consumers that are cut off from their party.
    fn suspend_unreachable_receivers(&mut self) {
        let unreachable = |task: &RunningTask| {
            let party = self.polled_party(task)?;
            self.cut_between(task.instance, party).map(|_| party)
        };
        for id in self.world.tasks_where(|task| unreachable(task).is_some()) {
            if let Some(party) = self.world.tasks.get(&id).and_then(|task| self.polled_party(task)) {
                self.cancel_receive(id, party);
            }
        }
    }

    /// Returns the party that an idle consumer polls. A listener does not poll: its connection stays open.
    fn polled_party(&self, task: &RunningTask) -> Option<Party> {
        match (task.state, self.trigger(task.instance, task.trigger)) {
            (_, TriggerKind::Receive { queue, .. }) if task.in_line => {
                let queue = &self.program.queues[usize::from(*queue)];
                (!queue.rules.at_most_once).then_some(Party::Broker(queue.broker))
            }
            (TaskState::Idle, TriggerKind::Follow { database, .. }) => Some(Party::Database(*database)),
            _ => None,
        }
    }

    /// Cancels a pending receive; retries when the party can be reached again.
    fn cancel_receive(&mut self, id: TaskId, party: Party) {
        let was_waiting = match party {
            Party::Broker(broker) => {
                let (now, mut events) = (self.world.now, Vec::new());
                let queues = &self.program.queues;
                let was_waiting = self.world.broker.stop_receiving_from(queues, Some(broker), id);
                self.world
                    .broker
                    .member_unreachable(queues, broker, id, now, &mut events);
                self.process_broker_events(events, None);
                was_waiting
            }
            _ => {
                let before = self.world.followers.len();
                self.world.followers.retain(|follower| *follower != id);
                self.world.followers.len() < before
            }
        };
        if was_waiting {
            self.set_in_line(id, false);
            self.world.unreached.push(id);
        }
    }

    pub(super) fn heal(&mut self) {
        let now = self.world.now;
        let before = self.world.cuts.len();
        self.world.silent_changes += 1;
        self.world.cuts.retain(|cut| cut.until > now);
        if self.world.cuts.len() < before {
            self.record(None, None, EventKind::Healed);
            for instance in 0..self.world.instances.len() as InstanceId {
                if self.world.instance(instance).paused_until <= now {
                    self.resume_heartbeats(instance);
                }
            }
            self.ask_again();
        }
    }

    /// The `cut` fault between an instance and a party, if one lasts.
    pub(super) fn cut_between(&self, instance: InstanceId, party: Party) -> Option<u16> {
        self.cuts_between(instance, party).next().map(|cut| cut.fault)
    }

    /// Time at which an instance can reach a party again, if it is cut off.
    pub(super) fn cut_off_until(&self, instance: InstanceId, party: Party) -> Option<Millis> {
        self.cuts_between(instance, party).map(|cut| cut.until).max()
    }

    fn cuts_between(&self, instance: InstanceId, party: Party) -> impl Iterator<Item = &Cut> {
        let service = Party::Service(self.world.instance(instance).service);
        let blocks = move |cut: &&Cut| cut.between == (service, party) || cut.between == (party, service);
        self.world.cuts.iter().filter(blocks)
    }
}
