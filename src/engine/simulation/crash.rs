//! A process crashes, ends or freezes.

use super::agenda::AgendaEntry;
use super::connection::ConnectionEnd;
use super::kernel::Kernel;
use super::trace::{EventKind, InstanceId};
use super::world::{TaskId, TaskState};
use crate::base::value::Millis;
use crate::model::program::TriggerKind;
use rpds::Queue as Fifo;
use std::rc::Rc;

impl Kernel<'_> {
    /// Kills a process. Its memory is lost; the parties complete the requests that it has sent.
    pub(super) fn crash(&mut self, instance: InstanceId, fault: Option<u16>, restart: Option<Millis>) {
        let restart_at = restart.map(|time| self.world.now.saturating_add(time));
        let cause = self.world.instance(instance).last_event;
        let event = self.record_for(instance, cause, EventKind::Crash { fault, restart_at });
        if let Some(fault) = fault {
            self.note_strike(fault, event);
        }
        self.lose_send_buffer(instance);
        for id in self.world.tasks_where(|task| task.instance == instance) {
            self.world.broker.abandon_transactions(id, instance);
        }
        self.end_life(instance, restart_at);
    }

    /// Ends a life: a crash, or a clean exit whose event has been recorded.
    pub(super) fn end_life(&mut self, instance: InstanceId, restart_at: Option<Millis>) {
        let state = self.world.instance_mut(instance);
        state.up = false;
        state.life += 1;
        state.paused_until = 0;
        state.shutdown = None;
        state.known_destinations = Rc::default();
        state.end_idling();
        let life = state.life;
        if let Some(at) = restart_at {
            self.world.agenda.add(at, AgendaEntry::Restart { instance, life });
        }
        let tasks: Vec<TaskId> = self
            .world
            .tasks
            .iter()
            .filter(|(_, task)| task.instance == instance)
            .map(|(id, _)| *id)
            .collect();
        // All tasks stop receiving first. Otherwise one of them would get the messages that another returns.
        for task in &tasks {
            self.world.broker.stop_receiving_from(&self.program.queues, None, *task);
            self.keep_delivery_for_request(*task);
        }
        for task in tasks {
            self.orphan_or_end(task);
        }
        self.forget_results(instance);
        self.cancel_timers(instance);
    }

    /// Cancels the timers of a process. `at` triggers stay: they are requests from outside.
    pub(super) fn cancel_timers(&mut self, instance: InstanceId) {
        let service = &self.program.services[usize::from(self.world.instance(instance).service)];
        let own = |trigger: u16| !matches!(service.triggers[usize::from(trigger)].kind, TriggerKind::At { .. });
        let is_up = self.world.instance(instance).up;
        self.world.agenda.cancel(|due| match due {
            AgendaEntry::Fire {
                instance: at, trigger, ..
            } => *at == instance && own(*trigger),
            AgendaEntry::StopSignal { instance: at } | AgendaEntry::GraceEnds { instance: at } => {
                *at == instance && !is_up
            }
            _ => false,
        });
    }

    fn orphan_or_end(&mut self, id: TaskId) {
        self.end_idle_children(id);
        let Some(task) = self.world.tasks.get_mut(&id) else {
            return;
        };
        let is_local = task.request.as_ref().is_some_and(|sent| sent.payload.is_local());
        // The caller of an orphan has had its timeout, and may wait for another request by now.
        let caller = task.caller.filter(|_| task.state != TaskState::Orphan);
        let may_give_up = task.request.as_ref().is_some_and(|sent| sent.within.is_some());
        match task.state {
            TaskState::InFlight | TaskState::Waiting if !is_local => {
                task.state = TaskState::Orphan;
                (task.renewing, task.in_line, task.fetched) = (false, false, Fifo::new());
                self.end_connection(id, ConnectionEnd::Orphaned);
            }
            TaskState::Orphan => {}
            _ => self.end_task(id),
        }
        if may_give_up {
            self.cancel_give_up(id);
        }
        if let Some(caller) = caller {
            self.callee_died(caller);
        }
    }

    pub(super) fn pause(&mut self, instance: InstanceId, fault: u16, time: Millis) {
        let until = self.world.now.saturating_add(time);
        let cause = self.world.instance(instance).last_event;
        let event = self.record_for(instance, cause, EventKind::Pause { fault, until });
        self.note_strike(fault, event);
        let state = self.world.instance_mut(instance);
        state.paused_until = until;
        let life = state.life;
        self.world.agenda.add(until, AgendaEntry::Resume { instance, life });
        self.schedule_heartbeat_timeout(instance, None, time);
    }

    pub(super) fn resume(&mut self, instance: InstanceId, life: u32) {
        let state = self.world.instance(instance);
        if state.life == life && state.up && state.paused_until <= self.world.now {
            let cause = state.last_event;
            self.record_for(instance, cause, EventKind::Resume);
            self.resume_heartbeats(instance);
        }
    }
}
