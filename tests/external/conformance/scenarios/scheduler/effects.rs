//! Effect of a request at its party: reads the changes, then delivers, delays or drops the answer.

use super::super::protocol::{Answer, Command, Event};
use super::agenda::AgendaEntry;
use super::steps::makes_live;
use super::{HarnessError, Party, Scheduler, TIMEOUT, TRAVEL, TaskState};
use crashpoint::base::value::Millis;
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::Fault;

impl Scheduler<'_> {
    /// An outside party completes a call, or a sleep ends.
    pub(super) fn finished(&mut self, id: u32, request: u32) -> Result<(), HarnessError> {
        if !self.pending(id, request) {
            return Ok(());
        }
        let Some(call) = self.calls.remove(&id) else {
            let local = self.tasks[&id].sent.as_ref().map(|sent| sent.pc);
            let local = local.is_some_and(|pc| self.is_local_step(self.tasks[&id].instance, pc));
            let answer = match local {
                true => self.local_answer(id),
                false => Answer::Ok(serde_json::Value::Null),
            };
            return self.effect(id, answer);
        };
        let outside = call.outside;
        if let Some(row) = self.outside.finish(call) {
            self.observed.outside(outside, row, self.events, self.now);
        }
        let (instance, state) = (self.tasks[&id].instance, self.tasks[&id].state);
        let answer = match state {
            TaskState::Orphan => Answer::Ok(serde_json::Value::Null),
            _ => match self
                .process(instance)?
                .expect(|event| Self::answered(event, id), "the answer of an outside party")?
            {
                Event::Answered { answer, .. } => answer,
                _ => Answer::failed(ErrorClass::Error, "no answer"),
            },
        };
        self.effect(id, answer)
    }

    /// Reads the changes of a request and delivers or drops its answer.
    pub(super) fn effect(&mut self, id: u32, answer: Answer) -> Result<(), HarnessError> {
        let party = self.party_of(id);
        self.effect_without_waking(id, answer)?;
        if let Some(Party::Database(database)) = party {
            self.wake_followers(database);
        }
        self.check_waiting()
    }

    pub(super) fn effect_without_waking(&mut self, id: u32, answer: Answer) -> Result<(), HarnessError> {
        let party = self.party_of(id);
        self.update_live(id, &answer);
        self.collect(party)?;
        let Some(task) = self.tasks.get(&id) else { return Ok(()) };
        let Some(sent) = &task.sent else { return Ok(()) };
        let (visit, step, instance) = (sent.visit, sent.step, task.instance);
        let local = party.is_none();
        let lost = !local && self.loses_reply(id);
        if visit.is_some() {
            self.count_event();
            // The result of a buffered publish is not known yet.
            if self.tasks[&id]
                .sent
                .as_ref()
                .is_some_and(|sent| sent.buffered.is_none())
            {
                self.count_failures(instance, step, !lost && matches!(answer, Answer::Ok(_)));
            }
        }
        if self.tasks[&id].state == TaskState::Orphan {
            self.tasks.remove(&id);
        } else if lost {
            self.mark_injected(id, |fault| matches!(fault, Fault::LoseReply(_)));
            // Calls of outside parties use no proxy, so the process closes the connection itself.
            self.process(instance)?.ask(&Command::CloseConnection { task: id })?;
            self.break_connection(id, party)?;
            self.answer_late(id);
        } else {
            let at = self.now + if local { 0 } else { TRAVEL };
            self.answer(id, answer, at);
        }
        Ok(())
    }

    /// A poll counts as activity from its first row; only then does its step count as an occurrence.
    pub(super) fn update_live(&mut self, id: u32, answer: &Answer) {
        let Some(task) = self.tasks.get(&id) else { return };
        let decides = self
            .request_of(task)
            .is_some_and(|request| makes_live(&request) == (false, true));
        if task.live || !decides || answer.rows().is_none_or(|rows| rows == 0) {
            return;
        }
        let Some(task) = self.tasks.get_mut(&id) else { return };
        let Some(sent) = &mut task.sent else { return };
        let visits = &mut self.instances[task.instance].visits[usize::from(sent.step)];
        *visits += 1;
        sent.visit = Some(*visits);
        task.live = true;
        task.begun = true;
    }

    /// Counts consecutive failures of a step.
    pub(super) fn count_failures(&mut self, instance: usize, step: u16, well: bool) {
        let state = &mut self.instances[instance];
        state.repeated_failure = match (state.repeated_failure, well) {
            (Some((failed, times)), false) if failed == step => Some((step, times + 1)),
            (_, false) => Some((step, 1)),
            (Some((failed, _)), true) if failed == step => None,
            (before, true) => before,
        };
    }

    pub(super) fn answer(&mut self, id: u32, answer: Answer, at: Millis) {
        if let Some(task) = self.tasks.get_mut(&id) {
            task.state = TaskState::Answered;
            task.waits_since = None;
            let request = task.requests;
            self.agenda.add(
                at,
                AgendaEntry::Reply {
                    task: id,
                    request,
                    answer,
                },
            );
        }
    }

    /// The caller gets a timeout.
    pub(super) fn answer_late(&mut self, id: u32) {
        let sent_at = self
            .tasks
            .get(&id)
            .and_then(|task| task.sent.as_ref())
            .map_or(0, |sent| sent.sent_at);
        let at = (sent_at + TIMEOUT).max(self.now + TRAVEL);
        self.answer(id, Answer::failed(ErrorClass::Timeout, "no answer"), at);
    }

    pub(super) fn record_failure(&mut self, id: u32) {
        let Some(task) = self.tasks.get(&id) else { return };
        if let Some((step, instance)) = task
            .sent
            .as_ref()
            .filter(|s| s.visit.is_some())
            .map(|s| (s.step, task.instance))
        {
            self.count_event();
            self.count_failures(instance, step, false);
        }
    }

    /// The request had no effect.
    pub(super) fn refuse(&mut self, id: u32, answer: Answer, at: Millis) -> Result<(), HarnessError> {
        self.record_failure(id);
        match self.tasks.get(&id).map(|task| task.state) {
            Some(TaskState::Orphan) => _ = self.tasks.remove(&id),
            _ => self.answer(id, answer, at),
        }
        Ok(())
    }

    /// The request is lost and its connection closed.
    pub(super) fn lose(&mut self, id: u32, party: Party) -> Result<(), HarnessError> {
        self.mark_injected(id, |fault| matches!(fault, Fault::LoseRequest(_)));
        self.record_failure(id);
        self.break_connection(id, Some(party))?;
        self.answer_late(id);
        self.check_waiting()
    }

    pub(super) fn reply(&mut self, id: u32, request: u32, answer: Answer) -> Result<(), HarnessError> {
        let Some(task) = self.tasks.get_mut(&id) else {
            return Ok(());
        };
        if task.requests != request || task.state != TaskState::Answered {
            return Ok(());
        }
        task.state = TaskState::Ready;
        task.answer = Some(answer);
        self.leave_crash_point(id)
    }

    pub(super) fn callee_ended(&mut self, caller: u32, answer: Answer) -> Result<(), HarnessError> {
        match self.tasks.get(&caller).map(|task| task.state) {
            Some(TaskState::InFlight | TaskState::Orphan) => self.effect(caller, answer),
            _ => Ok(()),
        }
    }
}
