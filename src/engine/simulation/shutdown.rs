//! Graceful shutdown: a process that is asked to stop takes nothing new, finishes its passes and exits. After the grace period it is
//! killed.
//!
//! A frozen process receives the signal when it continues; the kill does not wait for that.

use super::agenda::AgendaEntry;
use super::kernel::Kernel;
use super::trace::{EventKind, InstanceId};
use super::world::{RunningTask, Shutdown, TaskId, TaskState};
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::model::program::TriggerKind;

impl Kernel<'_> {
    /// Sends the signal. It does not reach a process that is down or already stopping.
    pub(super) fn request_stop(&mut self, instance: InstanceId, fault: u16, grace: Millis, restart: Option<Millis>) {
        let (state, now) = (self.world.instance(instance), self.world.now);
        if !state.up || state.shutdown.is_some() {
            return;
        }
        let (cause, until) = (state.last_event, now.saturating_add(grace));
        let event = self.record_for(instance, cause, EventKind::StopRequested { fault, until });
        self.note_strike(fault, event);
        self.set_shutdown(
            instance,
            Shutdown {
                fault,
                until,
                restart,
                received: false,
            },
        );
        self.world.agenda.add(now, AgendaEntry::StopSignal { instance });
        self.world.agenda.add(until, AgendaEntry::GraceEnds { instance });
    }

    fn set_shutdown(&mut self, instance: InstanceId, shutdown: Shutdown) {
        self.world.instance_mut(instance).shutdown = Some(shutdown);
    }

    /// The process has received the signal and takes nothing new.
    pub(super) fn is_stopping(&self, instance: InstanceId) -> bool {
        let shutdown = self.world.instance(instance).shutdown;
        shutdown.is_some_and(|shutdown| shutdown.received)
    }

    /// The process receives the signal: its timers end, its receivers ask for nothing more, and its `stop` blocks begin.
    pub(super) fn receive_stop_signal(&mut self, instance: InstanceId) {
        let Some(shutdown) = self.world.instance(instance).shutdown else {
            return;
        };
        let received = true;
        self.set_shutdown(instance, Shutdown { received, ..shutdown });
        self.cancel_timers(instance);
        let tasks = self
            .world
            .tasks_where(|task| task.instance == instance && is_alive(task));
        for id in &tasks {
            self.world.broker.stop_receiving_from(&self.program.queues, None, *id);
            self.set_in_line(*id, false);
        }
        for id in tasks {
            let task = self.world.tasks.get(&id);
            if task.is_some_and(|task| task.state == TaskState::Idle && task.parent.is_none() && task.handlers == 0) {
                self.close_task(id);
            }
        }
        let program = self.program;
        let service = &program.services[usize::from(self.world.instance(instance).service)];
        for (number, trigger) in (0..).zip(&service.triggers) {
            // An `exit` in one block ends the process.
            if trigger.kind == TriggerKind::Stop && self.is_stopping(instance) {
                let task = self.new_task(instance, number);
                self.run_instructions(task);
            }
        }
        self.exit_when_finished(instance);
    }

    /// Ends a task that has no pass: it leaves its consumer group and closes its connections.
    pub(super) fn close_task(&mut self, id: TaskId) {
        let (cause, mut events) = (self.stamp_of_last().event, Vec::new());
        self.world.broker.leave(id, &mut events);
        self.process_broker_events(events, Some(cause));
        self.end_task(id);
    }

    /// A stopping process exits after its last pass.
    pub(super) fn exit_when_finished(&mut self, instance: InstanceId) {
        let is_at_work = |task: &RunningTask| task.instance == instance && is_alive(task);
        if self.is_stopping(instance) && !self.world.tasks.values().any(is_at_work) {
            let cause = self.world.instance(instance).last_event;
            self.exit(instance, cause, None, None);
        }
    }

    /// A clean stop. Without a time of its own, a process that was asked to stop restarts as the fault says.
    pub(super) fn exit(
        &mut self,
        instance: InstanceId,
        cause: Option<EventId>,
        line: Option<u32>,
        restart: Option<Millis>,
    ) {
        let shutdown = self.world.instance(instance).shutdown;
        let restart = restart.or_else(|| shutdown?.restart);
        let restart_at = restart.map(|time| self.world.now.saturating_add(time));
        let event = self.record_for(instance, cause, EventKind::Exit { line, restart_at });
        self.leave_groups(instance, event);
        self.end_life(instance, restart_at);
    }

    /// The grace period is over: the process is killed.
    pub(super) fn grace_ends(&mut self, instance: InstanceId) {
        if let Some(Shutdown { fault, restart, .. }) = self.world.instance(instance).shutdown {
            self.crash(instance, Some(fault), restart);
        }
    }
}

/// True unless the task belongs to a process that has ended.
fn is_alive(task: &RunningTask) -> bool {
    task.state != TaskState::Orphan
}
