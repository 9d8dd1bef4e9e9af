//! The client of a consumer group's member: its settings, and the timer of its automatic commits.

use super::agenda::AgendaEntry;
use super::kernel::Kernel;
use super::trace::{InstanceId, Party};
use super::world::{TaskId, TaskState};
use crate::engine::broker::{AutoCommit, BrokerEvent, MemberRules};
use crate::engine::invariant::Asserted;
use crate::model::program::settings::{ClientSettings, OtherRule};
use crate::model::program::{Intake, Service, TriggerKind};

impl Kernel<'_> {
    pub(super) fn client(&self, instance: InstanceId, broker: u16) -> ClientSettings {
        let service = self.world.instance(instance).service;
        self.program.settings.client(service, broker)
    }

    /// A receiver joins its group, or renews its membership.
    pub(super) fn join_group(&mut self, id: TaskId, queue: u16, group: u16, events: &mut Vec<BrokerEvent>) {
        let Some(instance) = self.world.instance_of(id).asserted() else {
            return;
        };
        let (program, mut rules) = (self.program, self.member_rules(instance, queue, group));
        let intake = self
            .world
            .tasks
            .get(&id)
            .map_or(Intake::PLAIN, |task| self.intake(task));
        rules.poll_size = rules.poll_size.filter(|_| intake == Intake::PLAIN);
        if intake.handlers > 1 {
            // The thread that polls is free while the handlers work: it commits what it has handed out, and follows a rebalance at once.
            rules.auto_commit = rules.auto_commit.map(|_| AutoCommit::Received);
            rules.rebalance_waits = false;
            rules.polls_during_work = program.queues[usize::from(queue)].rules.session.is_some();
        }
        let polls = !self.world.broker.is_within_poll(queue, id);
        if let Some(task) = self.world.tasks.get_mut(&id).filter(|task| polls && task.commit_is_due) {
            task.commit_is_due = false;
            self.world.broker.auto_commit(queue, id, events);
        }
        let broker = &mut self.world.broker;
        broker.join(&program.queues, (queue, group), id, rules, events);
        self.schedule_auto_commit(id, queue);
    }

    /// A receiver has waited for a message all along, but the lease of one of its handlers has cost it its membership.
    pub(super) fn rejoin_group(&mut self, id: TaskId, queue: u16, group: Option<u16>) {
        if let Some(group) = group.filter(|_| !self.world.broker.is_member(queue, id)) {
            let mut events = Vec::new();
            self.join_group(id, queue, group, &mut events);
            self.process_broker_events(events, None);
        }
    }

    fn member_rules(&self, instance: InstanceId, queue: u16, group: u16) -> MemberRules {
        let broker = self.program.queues[usize::from(queue)].broker;
        let (client, of_broker) = (self.client(instance, broker), self.program.settings.broker(broker));
        let is_there = |service: &Service| service.from == 0 && groups_of(service, queue).any(|own| own == group);
        let is_known = client.offset_stored && self.program.services.iter().any(is_there);
        MemberRules {
            is_new_group: client.starts_at_end && !is_known,
            starts_at_end: client.starts_at_end,
            reads_uncommitted: client.reads_uncommitted,
            auto_commit: client.auto_commit.map(|_| match client.commits_finished {
                true => AutoCommit::Finished,
                false => AutoCommit::Received,
            }),
            rebalance_waits: of_broker.rebalance_waits,
            offset_goes_back: of_broker.offset_goes_back,
            poll_size: client.poll_size,
            polls_during_work: false,
            fetches_by_partition: client.poll_size.is_some(),
            prefers_newest: self.program.settings.other_rule == Some(OtherRule::NewestPartitionFirst),
        }
    }

    /// True if some group reads the messages of open transactions from a queue.
    pub(super) fn is_read_uncommitted(&self, queue: u16) -> bool {
        let broker = self.program.queues[usize::from(queue)].broker;
        (0..).zip(&self.program.services).any(|(number, service)| {
            self.program.settings.client(number, broker).reads_uncommitted && groups_of(service, queue).next().is_some()
        })
    }

    /// Schedules the next tick of a receiver's timer, which runs from its start. Only ticks after a change are scheduled, so that a run
    /// can come to rest.
    pub(super) fn schedule_auto_commit(&mut self, id: TaskId, queue: u16) {
        let schema = &self.program.queues[usize::from(queue)];
        let Some(task) = self.world.tasks.get(&id) else { return };
        let every = self.client(task.instance, schema.broker).auto_commit;
        let Some(every) = every.filter(|_| schema.rules.partitions.is_some()) else {
            return;
        };
        let is_own = |entry: &AgendaEntry| matches!(entry, AgendaEntry::AutoCommit { task, .. } if *task == id);
        if !self.world.agenda.entries().any(|(_, entry)| is_own(entry)) {
            let (now, every) = (self.world.now, every.max(1));
            let at = now.saturating_add(every - (now - task.round_began) % every);
            self.world.agenda.add(at, AgendaEntry::AutoCommit { task: id, queue });
        }
    }

    pub(super) fn auto_commit(&mut self, id: TaskId, queue: u16) {
        let Some(task) = self.world.tasks.get(&id) else { return };
        let broker = self.program.queues[usize::from(queue)].broker;
        let polls = task.state == TaskState::Idle && !self.world.broker.is_within_poll(queue, id);
        if !polls && self.client(task.instance, broker).commits_finished {
            // The Java client looks at its timer only when the program polls.
            if let Some(task) = self.world.tasks.get_mut(&id) {
                task.commit_is_due = true;
            }
            return;
        }
        let broker = Party::Broker(broker);
        let back = self
            .cut_off_until(task.instance, broker)
            .max(self.world.down_until(broker));
        if let Some(until) = back.filter(|until| *until > self.world.now) {
            return self
                .world
                .agenda
                .add(until, AgendaEntry::AutoCommit { task: id, queue });
        }
        if task.state != TaskState::Orphan {
            let mut events = Vec::new();
            self.world.broker.auto_commit(queue, id, &mut events);
            self.process_broker_events(events, None);
        }
    }

    /// Draws the consequences of a turn for the logs. Transactions end and members get ready in too many ways to do it at each.
    pub(super) fn settle_logs(&mut self) {
        if self.program.queues.iter().all(|queue| queue.rules.partitions.is_none()) {
            return;
        }
        let (stamp, mut events) = (self.stamp_of_last(), Vec::new());
        self.world
            .broker
            .decide_records(&self.program.queues, None, stamp, &mut events);
        self.world
            .broker
            .resume_readers(&self.program.queues, stamp, &mut events);
        self.world.broker.resume_rebalances(&mut events);
        self.process_broker_events(events, Some(stamp.event));
    }
}

/// The consumer groups in which a service reads a queue.
fn groups_of(service: &Service, queue: u16) -> impl Iterator<Item = u16> + '_ {
    service.triggers.iter().filter_map(move |trigger| match trigger.kind {
        TriggerKind::Receive { queue: own, group, .. } if own == queue => group,
        _ => None,
    })
}
