//! Connections closed by a broker: missed heartbeats, consumer timeout, stale receipt handles. Connection-bound
//! deliveries return, as after a network failure.

use super::agenda::AgendaEntry;
use super::connection::ConnectionEnd;
use super::kernel::Kernel;
use super::trace::{DisconnectReason, EventKind, InstanceId, Party};
use super::world::TaskId;
use crate::base::value::Millis;
use crate::model::program::TriggerKind;

impl Kernel<'_> {
    /// A process is frozen or cut off for `time`: from one broker, or from all (none). Missed heartbeats close the
    /// connection, and end memberships in consumer groups.
    pub(super) fn schedule_heartbeat_timeout(&mut self, instance: InstanceId, from: Option<u16>, time: Millis) {
        let (program, life) = (self.program, self.world.instance(instance).life);
        for (broker, schema) in program.brokers.iter().enumerate() {
            let broker = broker as u16; // brokers have 16-bit numbers
            let missed = program.settings.broker(broker).missed_heartbeats.unwrap_or(1);
            let silence = schema.heartbeat.map(|interval| interval * Millis::from(missed));
            if let Some(heartbeat) = silence.filter(|_| from.is_none_or(|from| from == broker))
                && self.outlasts(time, heartbeat)
            {
                let silent = AgendaEntry::HeartbeatTimeout { instance, life, broker };
                self.world.agenda.add(self.world.now.saturating_add(heartbeat), silent);
            }
        }
        for (id, queue, _) in self.receivers_of(instance) {
            let schema = &program.queues[usize::from(queue)];
            if schema.rules.partitions.is_some()
                && from.is_none_or(|from| from == schema.broker)
                && let Some(timeout) = schema.rules.session.or(schema.rules.lease)
                && self.outlasts(time, timeout)
            {
                let (now, mut events) = (self.world.now, Vec::new());
                let broker = &mut self.world.broker;
                broker.member_unreachable(&program.queues, schema.broker, id, now, &mut events);
                self.process_broker_events(events, None);
            }
        }
    }

    /// True if a silence that begins now lasts longer than a timeout. Otherwise no entry will show that timeout, so it is noted.
    fn outlasts(&mut self, silence: Millis, timeout: Millis) -> bool {
        if silence <= timeout {
            self.world.spared_timeout = self.world.spared_timeout.min(self.world.now.saturating_add(timeout));
        }
        silence > timeout
    }

    /// A process runs again or is reachable again. Receivers that waited meanwhile join their consumer groups again; the others do
    /// so when they ask for the next message.
    pub(super) fn resume_heartbeats(&mut self, instance: InstanceId) {
        for (id, queue, group) in self.receivers_of(instance) {
            let broker = Party::Broker(self.program.queues[usize::from(queue)].broker);
            if self.cut_between(instance, broker).is_some() {
                continue;
            }
            self.world.broker.member_reachable(id);
            let waits = self.world.tasks.get(&id).is_some_and(|task| task.in_line);
            if let Some(group) = group.filter(|_| waits) {
                let mut events = Vec::new();
                self.join_group(id, queue, group, &mut events);
                self.process_broker_events(events, None);
            }
        }
    }

    /// The receivers of an instance, with their queues and consumer groups.
    fn receivers_of(&self, instance: InstanceId) -> Vec<(TaskId, u16, Option<u16>)> {
        let of_instance = self.world.tasks_where(|task| task.instance == instance);
        let receiver = |id: TaskId| match self.trigger(instance, self.world.tasks.get(&id)?.trigger) {
            TriggerKind::Receive { queue, group, .. } => Some((id, *queue, *group)),
            _ => None,
        };
        of_instance.into_iter().filter_map(receiver).collect()
    }

    pub(super) fn heartbeat_timeout(&mut self, instance: InstanceId, life: u32, broker: u16) {
        let state = self.world.instance(instance);
        let frozen = state.paused_until > self.world.now;
        let cut_off = self.cut_between(instance, Party::Broker(broker)).is_some();
        if state.life != life || !state.up || !(frozen || cut_off) {
            return;
        }
        let of_instance = self.world.tasks.iter().filter(|(_, task)| task.instance == instance);
        let tasks: Vec<TaskId> = of_instance.map(|(id, _)| *id).collect();
        let transacts = |id: &TaskId| self.world.broker.transaction(broker, *id).is_some();
        if tasks
            .iter()
            .any(|id| self.received_from(*id, broker).is_some() || transacts(id))
        {
            self.record_disconnect(instance, broker, DisconnectReason::Silence);
            for id in tasks {
                self.end_connection(id, ConnectionEnd::ClosedByBroker(broker));
            }
        }
    }

    pub(super) fn ack_timeout(&mut self, queue: u16, delivery: u32) {
        let held = self.world.broker.queue(queue).held(delivery);
        if let Some((receiver, message)) = held.map(|held| (held.receiver, held.message.clone())) {
            self.world.broker.note_nack(queue, &message);
            self.close_connection(receiver, queue, DisconnectReason::NoAck);
        }
    }

    /// The broker of a queue closes its connection with a receiver.
    pub(super) fn close_connection(&mut self, receiver: TaskId, queue: u16, reason: DisconnectReason) {
        let broker = self.program.queues[usize::from(queue)].broker;
        if let Some(instance) = self.world.instance_of(receiver) {
            self.record_disconnect(instance, broker, reason);
        }
        self.end_connection(receiver, ConnectionEnd::ClosedByBroker(broker));
    }

    fn record_disconnect(&mut self, instance: InstanceId, broker: u16, reason: DisconnectReason) {
        let cause = self.world.instance(instance).last_event;
        self.record_for(instance, cause, EventKind::Disconnected { broker, reason });
    }
}
