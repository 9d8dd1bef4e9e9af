//! `within`: a caller stops waiting for the reply. The party does not learn of it and completes the request.

use super::super::agenda::AgendaEntry;
use super::super::connection::ConnectionEnd;
use super::super::kernel::Kernel;
use super::super::trace::{EventKind, Party};
use super::super::world::{Payload, RunningTask, TaskId, TaskState};
use super::timeout;
use crate::engine::invariant::Asserted;
use crate::model::program::ReplyTimeout;
use rpds::Queue as Fifo;

impl Kernel<'_> {
    pub(super) fn schedule_give_up(&mut self, id: TaskId, request: u32, within: Option<ReplyTimeout>) {
        if let Some(ReplyTimeout::After(time)) = within {
            let at = self.world.now.saturating_add(time);
            self.world.agenda.add(at, AgendaEntry::GiveUp { task: id, request });
        }
    }

    /// The reply has come, or the process has ended.
    pub(in crate::engine::simulation) fn cancel_give_up(&mut self, id: TaskId) {
        let is_own = |entry: &AgendaEntry| matches!(entry, AgendaEntry::GiveUp { task, .. } if *task == id);
        self.world.agenda.cancel(is_own);
    }

    pub(in crate::engine::simulation) fn give_up(&mut self, id: TaskId, request: u32) {
        let waits = |task: &&RunningTask| {
            let state = matches!(
                task.state,
                TaskState::InFlight | TaskState::Waiting | TaskState::Answered
            );
            state && task.requests == request
        };
        let Some(task) = self.world.tasks.get(&id).filter(waits) else {
            return;
        };
        let Some(sent) = &task.request else { return };
        let (instance, cause, line) = (task.instance, task.last_event, sent.line);
        let is_with_party = task.state != TaskState::Answered && !sent.payload.is_local();
        // A lost request or reply has its event already.
        let gave_up = sent.visit.filter(|_| !sent.unanswered).map(|visit| EventKind::GaveUp {
            step: sent.step,
            visit,
            line,
        });
        let payload = sent.payload.clone();
        let left = is_with_party.then(|| self.leave_request_behind(id)).flatten();
        if let Some(kind) = gave_up {
            let event = self.record_for(instance, cause, kind);
            self.set_task_event(id, event);
        }
        if let Some(end) = left {
            self.end_connection(id, end);
        }
        if let Payload::Queued(number) = payload {
            self.give_up_queued(id, number);
        }
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.state = TaskState::Answered;
            task.request
                .iter_mut()
                .for_each(|sent| (sent.unanswered, sent.repeats) = (true, false));
        }
        self.reply(id, request, Err(timeout("no answer in time")));
    }

    /// Moves a request that a party has to a task of its own. Returns the end of the connection that follows from it.
    fn leave_request_behind(&mut self, id: TaskId) -> Option<ConnectionEnd> {
        let task = self.world.tasks.get(&id).asserted().cloned()?;
        let (request, wait, party) = (task.requests, task.wait, self.party_of(&task));
        let orphan = self.world.next_task;
        self.world.next_task += 1;
        let left = RunningTask {
            state: TaskState::Orphan,
            locals: Vec::new(),
            caller: None,
            delivery: None,
            batch: Vec::new(),
            receiver: None,
            in_line: false,
            fetched: Fifo::new(),
            renewing: false,
            ..task
        };
        self.world.tasks.insert(orphan, left);
        if let Some(Party::Service(_)) = party {
            for called in self.world.tasks_where(|task| task.caller == Some(id)) {
                if let Some(called) = self.world.tasks.get_mut(&called).asserted() {
                    called.caller = Some(orphan);
                }
            }
        }
        self.world.agenda.replace(|entry| match entry {
            AgendaEntry::Arrive { task, request: own } if (*task, *own) == (id, request) => {
                Some(AgendaEntry::Arrive { task: orphan, request })
            }
            AgendaEntry::Finish { task, request: own } if (*task, *own) == (id, request) => {
                Some(AgendaEntry::Finish { task: orphan, request })
            }
            AgendaEntry::Woken { task, request: own } if (*task, *own) == (id, request) => {
                Some(AgendaEntry::Woken { task: orphan, request })
            }
            AgendaEntry::Deadlock { task, wait: own } if (*task, *own) == (id, wait) => {
                Some(AgendaEntry::Deadlock { task: orphan, wait })
            }
            _ => None,
        });
        party.map(|party| ConnectionEnd::GaveUp { party, orphan })
    }
}
