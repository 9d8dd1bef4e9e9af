//! Skips retries that must fail again while a party is unreachable, so that an outage of a day costs as much as one of a minute.
//!
//! The events of such a retry count as no change. So `idle_rounds` skips a poller that fails after it has found its work, and in the same
//! way a receiver or follower that rests between two attempts. The data and its times stay the same. But the skipped events are missing,
//! and so are the visits, deliveries and sequence numbers that they would have used up. Only a search for faults asks for this, by `is_abridged`.

use super::agenda::AgendaEntry;
use super::kernel::Kernel;
use super::trace::{Event, EventKind, InstanceId, StepOutcome};
use super::world::{TaskId, TaskState, World};
use crate::base::value::Millis;
use crate::engine::invariant::Asserted;
use crate::model::program::{Program, Request, Service, TriggerKind};

/// By the number of messages in a queue: a number of rounds that each cycle of them divides.
const CYCLES: [i64; 7] = [1, 1, 2, 6, 12, 60, 60];

impl Kernel<'_> {
    pub(super) fn skips_retries(&self) -> bool {
        self.program.settings.is_abridged && self.world.has_unreachable_party()
    }

    /// Counts the last event as no change if a retry can have it.
    pub(super) fn note_futile_event(&mut self, event: &Event) {
        let is_futile = match &event.kind {
            EventKind::Step { outcome, step, .. } => {
                let service = event.instance.and_then(|instance| self.program.service_of(instance));
                let mut requests = service.into_iter().flat_map(Service::requests);
                let request = requests.find_map(|(other, _, request)| (other == *step).then_some(request));
                matches!(outcome, StepOutcome::Failed(_) | StepOutcome::RequestLost { .. })
                    || matches!(request, Some(Request::Sql { .. } | Request::Sleep(_)))
            }
            EventKind::Delivery { deliveries, .. } => *deliveries > 1,
            EventKind::PassFailed { .. } | EventKind::Returned { .. } | EventKind::Followed { .. } => true,
            _ => false,
        };
        let id = self.stamp_of_last().event;
        let mut newest_facts = self
            .program
            .relations()
            .map(|relation| self.world.facts(relation))
            .filter_map(|facts| facts.get(facts.len().checked_sub(1)?));
        if is_futile && newest_facts.all(|fact| fact.stamp.event < id) {
            self.world.idle_events += 1;
        }
    }

    /// A receiver or follower waits this long after a failed pass.
    pub(super) fn rest(&mut self, id: TaskId, wait: Millis) {
        let (until, skips) = (self.world.now + wait, self.skips_retries());
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        task.rests_until = until;
        let (instance, trigger) = (task.instance, task.trigger);
        if skips
            && !counts_attempts(self.program, self.world.instance(instance).service, trigger)
            && let Some(round) = self.world.poll_rounds.get_mut(&(instance, trigger))
        {
            round.idle_for = Some(until - round.began);
        }
    }

    /// Begins the attempt that follows a rest, or puts it off. Returns true if it was put off.
    pub(super) fn skip_futile_retries(&mut self, id: TaskId) -> bool {
        let rested = self
            .world
            .tasks
            .get(&id)
            .filter(|task| task.rests_until == self.world.now);
        let Some(retrier) = rested
            .map(|task| (task.instance, task.trigger))
            .filter(|_| self.skips_retries())
        else {
            return false;
        };
        let entry = AgendaEntry::Ask { task: id };
        // Messages can take turns, so only whole cycles of them are skipped.
        let messages = match *self.trigger(retrier.0, retrier.1) {
            TriggerKind::Receive { queue, .. } => self.world.queue(queue).present().take(CYCLES.len()).count(),
            _ => 1,
        };
        let cycle = CYCLES.get(messages).copied().unwrap_or(i64::MAX);
        let Some((rounds, period)) = self.rounds_to_skip(retrier, &entry, cycle) else {
            return false;
        };
        let until = self.world.now + rounds * period;
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.rests_until = until;
        }
        self.world.agenda.add(until, entry);
        true
    }
}

impl World {
    /// True for the timeout of a retry that repeats the one before it.
    pub(super) fn awaits_futile_reply(&self, entry: &AgendaEntry) -> bool {
        let AgendaEntry::Reply {
            task, answer: Err(_), ..
        } = entry
        else {
            return false;
        };
        let round = self
            .tasks
            .get(task)
            .and_then(|task| self.poll_rounds.get(&(task.instance, task.trigger)));
        self.has_unreachable_party()
            && round.is_some_and(|round| round.last_took.is_some() && round.changes == self.changes())
    }

    /// The instance and trigger of a task that waits for its next attempt.
    pub(super) fn resting(&self, id: TaskId) -> Option<(InstanceId, u16)> {
        let task = self.tasks.get(&id)?;
        (task.state == TaskState::Idle && task.rests_until >= self.now).then_some((task.instance, task.trigger))
    }
}

fn counts_attempts(program: &Program, service: u16, trigger: u16) -> bool {
    let service = &program.services[usize::from(service)];
    match service.triggers[usize::from(trigger)].kind {
        TriggerKind::Receive { queue, .. } => {
            program.queues[usize::from(queue)].rules.attempts.is_some() || service.reads_field("deliveries")
        }
        _ => false,
    }
}
