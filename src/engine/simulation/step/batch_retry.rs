//! A client with `retries` repeats a request with several entries as a whole. Until then the entries are in the memory of its process.

use super::super::agenda::AgendaEntry;
use super::super::kernel::Kernel;
use super::super::timing::TRAVEL;
use super::super::trace::{ClientChange, EventKind};
use super::super::world::{TaskId, TaskState};
use crate::base::value::Millis;
use crate::model::expression::ErrorClass;
use crate::model::program::ReplyTimeout;

impl Kernel<'_> {
    /// Returns true if the client takes care of a request that got no answer. `retries`: the broker, and the time for all attempts.
    /// `is_known`: only the reply was lost, and the broker recognises a repetition.
    pub(in crate::engine::simulation) fn repeat_batch(
        &mut self,
        id: TaskId,
        retries: (u16, Millis),
        class: ErrorClass,
        is_known: bool,
    ) -> bool {
        let Some(batch) = self.world.tasks.get(&id).and_then(|task| task.batch_request().cloned()) else {
            return false;
        };
        let Some(again) = self.plan_attempt(id, retries, class, batch.since) else {
            return false;
        };
        if is_known {
            self.answer(id, batch.answer(), again + 2 * TRAVEL);
            return true;
        }
        self.cancel_give_up(id);
        if let Some(task) = self.world.tasks.get_mut(&id) {
            (task.state, task.request) = (TaskState::Ready, None);
            (task.entries, task.entries_since) = (batch.entries.to_vec(), Some(batch.since));
        }
        self.world.agenda.add(again, AgendaEntry::Continue { task: id });
        true
    }

    /// Records that the client will repeat a request whose first attempt was at `since`, and returns the time of the next attempt.
    /// `None`: its time is over, or its attempts are used up.
    pub(super) fn plan_attempt(
        &mut self,
        id: TaskId,
        (broker, mut time): (u16, Millis),
        class: ErrorClass,
        since: Millis,
    ) -> Option<Millis> {
        let task = self.world.tasks.get(&id)?;
        let (instance, cause, failures) = (task.instance, task.last_event, task.failed_attempts);
        if let Some(ReplyTimeout::After(within)) = task.request.as_ref()?.within {
            time = time.min(within);
        }
        let deadline = since.saturating_add(time);
        if self.failure_noticed_at(class) >= deadline {
            return None;
        }
        let (again, failures) = self.next_attempt((instance, broker), class, failures)?;
        self.world.tasks.get_mut(&id)?.failed_attempts = failures;
        let change = ClientChange::WillRepeat;
        self.record_for(instance, cause, EventKind::Client { broker, change });
        Some(again.min(deadline))
    }
}
