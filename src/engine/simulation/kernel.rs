//! The kernel takes the next entry from the agenda and executes it.

use super::agenda::{AgendaEntry, LeaseRenewal};
use super::recorder::Recorder;
use super::trace::{Ended, InstanceId};
use super::world::{TaskId, TaskState, World};
use crate::base::meter;
use crate::engine::invariant::{Asserted, IS_CHECKED};
use crate::model::program::{Program, TriggerKind};

/// Limits of a run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Budget {
    pub events: u32,
    pub work: u64,
    /// The run lasts this many times as long as the scenario's `until` says.
    pub times_until: i64,
}

impl Budget {
    /// Limit on work, per allowed event.
    pub const WORK_PER_EVENT: u64 = crate::base::limits::WORK_PER_EVENT;

    /// Limits events, and also work that records no event: idle polls, loops without requests.
    pub fn events(events: u32) -> Budget {
        Budget {
            events,
            work: u64::from(events).saturating_mul(Budget::WORK_PER_EVENT),
            times_until: 1,
        }
    }
}

pub(super) struct Kernel<'a> {
    pub program: &'a Program,
    pub world: &'a mut World,
    pub recorder: &'a mut dyn Recorder,
    pub budget: Budget,
}

impl Kernel<'_> {
    /// Executes one entry of the agenda. Returns a reason if the run has ended.
    pub fn turn(&mut self) -> Option<Ended> {
        if self.world.stopped_statement.is_some() {
            return Some(Ended::Bound);
        }
        let Some(at) = self.world.agenda.next_at().filter(|_| !self.world.is_over()) else {
            return Some(Ended::Rest);
        };
        if self.world.events >= self.budget.events
            || self.world.work_done() >= self.budget.work
            || !self.world.expects_change() && self.is_endless()
        {
            return Some(Ended::Bound);
        }
        let until = self.program.until;
        match until.map(|until| until.saturating_mul(self.budget.times_until)) {
            Some(until) if at > until => {
                self.world.now = until;
                return Some(Ended::Until);
            }
            // With `until`, pollers may depend on the time, so the run continues to its end.
            None if self.world.is_quiescent() && !self.awaits_chance() => return Some(Ended::Rest),
            _ => {}
        }
        self.world.watch_end_of_fault();
        let (at, entry) = self.world.agenda.pop()?;
        self.world.now = at;

        self.execute_due(entry);
        if IS_CHECKED {
            self.world.assert_invariants(self.program);
        }
        None
    }

    /// Executes an entry that is due, unless its process is frozen. Every run passes here, so this is where its work is metered.
    pub(super) fn execute_due(&mut self, entry: AgendaEntry) {
        let before = self.world.work_done();
        self.world.work += 1;
        if !self.defer_while_frozen(&entry) {
            self.execute_entry(entry);
            self.settle_logs();
        }
        meter::spend(self.world.work_done() - before);
    }

    /// Postpones what a frozen process would do: replies wait in the socket, timers are late.
    fn defer_while_frozen(&mut self, entry: &AgendaEntry) -> bool {
        let Some(instance) = self.world.process_of(entry) else {
            return false;
        };
        let until = self.world.instance(instance).paused_until;
        if until <= self.world.now {
            return false;
        }
        match entry {
            AgendaEntry::Fire { trigger, .. } if self.is_poller(instance, *trigger) => {
                self.world.agenda.add_poll(until, entry.clone());
            }
            _ => self.world.agenda.add(until, entry.clone()),
        }
        true
    }

    fn is_poller(&self, instance: InstanceId, trigger: u16) -> bool {
        matches!(self.trigger(instance, trigger), TriggerKind::Every(_))
    }

    pub(super) fn trigger(&self, instance: InstanceId, trigger: u16) -> &TriggerKind {
        let service = usize::from(self.world.instance(instance).service);
        &self.program.services[service].triggers[usize::from(trigger)].kind
    }

    fn execute_entry(&mut self, entry: AgendaEntry) {
        match entry {
            AgendaEntry::Fire {
                instance,
                trigger,
                life,
                round,
            } => self.fire(instance, trigger, life, round),
            AgendaEntry::Arrive { task, request } => self.arrive(task, request),
            AgendaEntry::Finish { task, request } => self.finish(task, request),
            AgendaEntry::Woken { task, request } => self.woken(task, request),
            AgendaEntry::Reply { task, request, answer } => {
                self.watch_answer(task, &answer);
                self.reply(task, request, answer);
            }
            AgendaEntry::GiveUp { task, request } => self.give_up(task, request),
            AgendaEntry::Deadlock { task, wait } => self.deadlock(task, wait),
            AgendaEntry::Continue { task } => self.advance_task(task),
            AgendaEntry::Ask { task } => {
                if !self.skip_futile_retries(task) {
                    self.ask(task);
                }
            }
            AgendaEntry::Deliver { task, message } => self.deliver(task, message),
            AgendaEntry::Offer { queue, task } => self.accept_offer(queue, task),
            AgendaEntry::LeaseEnds { queue, delivery } => self.lease_ends(queue, delivery),
            AgendaEntry::DelayOver { queue, message } => self.message_due(queue, message),
            AgendaEntry::Expires { queue, message } => self.message_expires(queue, message),
            AgendaEntry::AckTimeout { queue, delivery } => self.ack_timeout(queue, delivery),
            AgendaEntry::HeartbeatTimeout { instance, life, broker } => self.heartbeat_timeout(instance, life, broker),
            AgendaEntry::Rebalance { queue, group, cause } => self.rebalance(queue, group, cause),
            AgendaEntry::SessionEnds { queue, receiver } => self.session_ends(queue, receiver),
            AgendaEntry::AutoCommit { task, queue } => self.auto_commit(task, queue),
            AgendaEntry::TransactionTimeout { number } => self.transaction_times_out(number),
            AgendaEntry::Renew(renewal) => self.renew(renewal),
            AgendaEntry::AsyncPublish { number, result } => self.advance_async_publish(number, result),
            AgendaEntry::Restart { instance, life } => self.restart(instance, life),
            AgendaEntry::Resume { instance, life } => self.resume(instance, life),
            AgendaEntry::TimedFault { fault } => self.strike_target(fault),
            AgendaEntry::StopSignal { instance } => self.receive_stop_signal(instance),
            AgendaEntry::GraceEnds { instance } => self.grace_ends(instance),
            AgendaEntry::Up { party } => self.up(party),
            AgendaEntry::Heal => self.heal(),
            AgendaEntry::SessionCloses { database, session } => self.close_session(session, database),
        }
    }

    pub(super) fn task_state(&self, task: TaskId) -> Option<TaskState> {
        self.world.tasks.get(&task).map(|task| task.state)
    }

    /// The database asks these waiting sessions to continue, in this order.
    pub(super) fn wake(&mut self, woken: Vec<TaskId>) {
        for task in woken {
            if let Some(request) = self.world.tasks.get(&task).asserted().map(|t| t.requests) {
                self.world
                    .agenda
                    .add(self.world.now, AgendaEntry::Woken { task, request });
            }
        }
    }
}

impl World {
    /// The process that must run for an entry to be executed.
    pub(super) fn process_of(&self, entry: &AgendaEntry) -> Option<InstanceId> {
        match entry {
            AgendaEntry::Fire { instance, .. } | AgendaEntry::StopSignal { instance } => Some(*instance),
            AgendaEntry::Reply { task, .. }
            | AgendaEntry::GiveUp { task, .. }
            | AgendaEntry::Continue { task }
            | AgendaEntry::Ask { task }
            | AgendaEntry::AutoCommit { task, .. }
            | AgendaEntry::Deliver { task, .. }
            | AgendaEntry::Renew(LeaseRenewal { task, sent: None, .. }) => self.instance_of(*task),
            _ => None,
        }
    }
}
