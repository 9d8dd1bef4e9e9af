//! Passes end: open transactions roll back, a failed pass returns its delivery, and the next pass is scheduled.

use super::super::agenda::AgendaEntry;
use super::super::connection::ConnectionEnd;
use super::super::kernel::Kernel;
use super::super::timing::{FOLLOW_AGAIN, TRAVEL, backoff};
use super::super::trace::{EventKind, InstanceId};
use super::super::world::{TaskId, TaskState};
use super::PassEnd;
use crate::base::fact::EventId;
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{Intake, TriggerKind};
use std::rc::Rc;

impl Kernel<'_> {
    pub(super) fn end_pass(&mut self, id: TaskId, end: PassEnd) {
        let end = match self.world.has_outlived_its_pass(id) {
            true => PassEnd::Done,
            false => end,
        };
        self.end_idle_children(id);
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        let (instance, trigger, live) = (task.instance, task.trigger, task.live);
        let (cause, deliveries, caller, returned) =
            (task.last_event, task.deliveries(), task.caller, task.returned.clone());
        let failed = matches!(end, PassEnd::Failed { .. });
        match &end {
            // An outage ends by itself.
            PassEnd::Failed { line, failure } if !live && !failure.class.is_transient() => {
                let failed = (*line, Rc::new(failure.clone()));
                self.world.failing_polls.insert_mut((instance, trigger), failed);
            }
            _ if self.world.failing_polls.is_empty() => {}
            _ => {
                self.world.failing_polls.remove_mut(&(instance, trigger));
            }
        }
        let answer = match end {
            PassEnd::Done => Ok(returned),
            PassEnd::Failed { line, failure } => {
                let detail = Failure {
                    class: ErrorClass::Refused,
                    // The caller would take "the party is down" for the service that it has called.
                    detail: match failure.class {
                        ErrorClass::Unreachable => "it could not reach another party".into(),
                        _ => failure.detail.clone(),
                    },
                };
                if live {
                    let kind = EventKind::PassFailed {
                        line,
                        failure: Rc::new(failure),
                    };
                    let event = self.record_for(instance, cause, kind);
                    self.set_task_event(id, event);
                }
                Err(detail)
            }
        };
        let is_stored = deliveries.first().is_some_and(|(queue, _)| !self.listens(*queue));
        let returns = failed || is_stored && self.has_rolled_back(id);
        self.release_connections(id);
        match returns {
            true => self.give_back(id, &deliveries),
            false => {
                for (queue, delivery) in deliveries {
                    self.world.broker.finish_delivery(&self.program.queues, queue, delivery);
                }
            }
        }
        if let Some(caller) = caller {
            self.callee_ended(caller, answer);
        }
        self.next_pass(id, instance, trigger, live, failed);
    }

    /// A pass has failed: its messages that are not acknowledged return together, at once or when their leases end.
    fn give_back(&mut self, id: TaskId, deliveries: &[(u16, u32)]) {
        if deliveries.is_empty() {
            return;
        }
        let (stamp, mut events) = (self.stamp_of_last(), Vec::new());
        for &(queue, delivery) in deliveries {
            if !self.program.settings.queue(queue).nacks_uncounted
                || self.world.broker.queue(queue).held(delivery).is_some()
            {
                self.note_counted_return(id, queue);
            }
            let broker = &mut self.world.broker;
            broker.fail(&self.program.queues, queue, delivery, stamp, &mut events);
        }
        self.process_broker_events(events, Some(stamp.event));
        let returns = deliveries.iter().all(|&(queue, delivery)| {
            let is_leased = self.world.broker.queue(queue).held(delivery).is_some();
            !is_leased && !self.listens(queue)
        });
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.gave_back |= returns;
        }
        self.abandon_batch(id);
    }

    /// A pass has returned a message, and that is an attempt. If the product limits those, the next one follows without a backoff.
    pub(in crate::engine::simulation) fn note_counted_return(&mut self, id: TaskId, queue: u16) {
        let receiver = self.world.tasks.get(&id).and_then(|task| task.receiver).unwrap_or(id);
        if self.program.product_counts_deliveries(queue)
            && let Some(task) = self.world.tasks.get_mut(&receiver)
        {
            task.setbacks = 0;
        }
    }

    /// JMS gives back a message by recovering its session. That also returns the prefetched ones, so their order stays.
    fn recall_fetched(&mut self, id: TaskId) {
        let Some(task) = self.world.tasks.get(&id).filter(|task| task.gave_back) else {
            return;
        };
        let TriggerKind::Receive { queue, .. } = *self.trigger(task.instance, task.trigger) else {
            return;
        };
        let broker = self
            .program
            .settings
            .broker(self.program.queues[usize::from(queue)].broker);
        if !broker.rollback_redelivers || self.intake(task).handlers > 1 || self.listens(queue) {
            return;
        }
        let on_their_way = self.world.agenda.entries().filter_map(|(_, entry)| match entry {
            AgendaEntry::Deliver { task, message } if *task == id => Some(message),
            _ => None,
        });
        let unseen = task.fetched.iter().map(|(message, _)| message).chain(on_their_way);
        let unseen: Vec<u32> = unseen.map(|message| message.delivery).collect();
        if !unseen.is_empty() {
            let (queues, stamp, mut events) = (&self.program.queues, self.stamp_of_last(), Vec::new());
            self.drop_fetched(id);
            self.world
                .broker
                .recall(queues, (queue, id), &unseen, stamp, &mut events);
            self.process_broker_events(events, Some(stamp.event));
        }
    }

    /// A receiver goes on after a pass; after one that returned its message at once, with a backoff.
    pub(super) fn receive_again(&mut self, id: TaskId) {
        self.recall_fetched(id);
        let now = self.world.now;
        let is_plain = self
            .world
            .tasks
            .get(&id)
            .asserted()
            .is_some_and(|task| self.intake(task) == Intake::PLAIN);
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        task.setbacks = if std::mem::take(&mut task.gave_back) {
            task.setbacks + 1
        } else {
            0
        };
        let wait = backoff(task.setbacks);
        if wait > TRAVEL {
            self.rest(id, wait);
        } else if !task.fetched.is_empty() && is_plain {
            self.world.agenda.add(now, AgendaEntry::Continue { task: id });
        }
        self.world.agenda.add(now + wait, AgendaEntry::Ask { task: id });
    }

    /// Receivers and followers continue with the same task; pollers fire again.
    pub(super) fn next_pass(&mut self, id: TaskId, instance: InstanceId, trigger: u16, live: bool, failed: bool) {
        let now = self.world.now;
        match *self.trigger(instance, trigger) {
            TriggerKind::Keep { .. } => self.end_round(id),
            _ if let Some(receiver) = self.world.tasks.get(&id).asserted().and_then(|task| task.receiver) => {
                self.end_handler(id, receiver);
            }
            _ if self.is_stopping(instance) => self.close_task(id),
            TriggerKind::Receive { .. } => {
                self.make_idle(id, false);
                self.receive_again(id);
            }
            TriggerKind::Follow { .. } => {
                self.make_idle(id, !failed);
                let wait = if failed { FOLLOW_AGAIN } else { TRAVEL };
                if failed && self.skips_retries() {
                    self.rest(id, wait);
                }
                self.world.agenda.add(now + wait, AgendaEntry::Ask { task: id });
            }
            TriggerKind::Every(every) => {
                let life = self.world.instance(instance).life;
                let began_in = self.world.tasks.get(&id).asserted().map(|task| task.began_in);
                self.world.tasks.remove(&id);
                if !live {
                    self.record_idle(instance, trigger);
                }
                if !live && (!failed || self.world.has_unreachable_party()) || self.skips_retries() {
                    self.note_idle_round(instance, trigger);
                }
                // A pass that only read will do the same again.
                if began_in == Some(self.world.idle_pollers.epoch) {
                    self.count_idle_poller(instance, trigger);
                }
                self.world.agenda.add_poll(
                    now.saturating_add(every.max(1)),
                    AgendaEntry::Fire {
                        instance,
                        trigger,
                        life,
                        round: 1,
                    },
                );
            }
            TriggerKind::At { .. } | TriggerKind::Start | TriggerKind::Stop | TriggerKind::Handle { .. } => {
                self.world.tasks.remove(&id);
            }
        }
        self.exit_when_finished(instance);
    }

    pub(in crate::engine::simulation) fn make_idle(&mut self, id: TaskId, next_position: bool) {
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.state = TaskState::Idle;
            task.pass += 1;
            task.renewing = false;
            task.delivery = None;
            task.batch.clear();
            task.request = None;
            task.position = task.position.map(|position| position + usize::from(next_position));
        }
    }

    /// Ends a task with its sessions and connections.
    pub(in crate::engine::simulation) fn end_task(&mut self, id: TaskId) {
        self.end_connection(id, ConnectionEnd::TaskEnded);
        self.world.tasks.remove(&id);
        self.world.followers.retain(|follower| *follower != id);
    }

    pub(in crate::engine::simulation) fn set_task_event(&mut self, id: TaskId, event: EventId) {
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.last_event = Some(event);
        }
    }
}
