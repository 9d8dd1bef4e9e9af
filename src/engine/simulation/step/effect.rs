//! Effects and replies: the event is recorded, and the reply returns, is lost, or times out.

use super::super::agenda::AgendaEntry;
use super::super::connection::ConnectionEnd;
use super::super::kernel::Kernel;
use super::super::timing::{TIMEOUT, TRAVEL};
use super::super::trace::{Event, EventKind, Injectable, Party, StepOccurrence, StepOutcome};
use super::super::world::{Connection, Executed, RunningTask, TaskId, TaskState};
use super::{PollActivity, StepAnswer, poll_activity, rows_of, timeout};
use crate::base::fact::EventId;
use crate::base::value::{Millis, Value};
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{FaultKind, Request, Side, StepId, TriggerKind};
use crate::model::sql::Statement;
use std::rc::Rc;

impl Kernel<'_> {
    /// Records the effect of a request and sends the reply. Returns the event, unless a poll has found no work yet.
    pub(in crate::engine::simulation) fn effect(
        &mut self,
        id: TaskId,
        answer: StepAnswer,
        message: Option<(u16, u32)>,
    ) -> Option<EventId> {
        let done = rows_of(&answer).map_or(StepOutcome::Ok, StepOutcome::Rows);
        self.effect_as(id, answer, message, done)
    }

    /// As [`Kernel::effect`], with `done` as the outcome of a success.
    pub(super) fn effect_as(
        &mut self,
        id: TaskId,
        answer: StepAnswer,
        message: Option<(u16, u32)>,
        done: StepOutcome,
    ) -> Option<EventId> {
        self.mark_live(id, &answer);
        let task = self.world.tasks.get(&id).asserted()?;
        let orphan = task.state == TaskState::Orphan;
        let local = task.request.as_ref().asserted()?.payload.is_local();
        let (place, party) = (self.step_of(task), self.party_of(task));
        // Nor has a sleep a reply that could be lost.
        let replied = self.step_for_fault(task, FaultKind::LoseReply).filter(|_| !local);
        let is_batch = task.batch_request().is_some();
        let held = done == StepOutcome::Held;
        let lost = replied.and_then(|step| self.strikes_visit(step, FaultKind::LoseReply));
        let outcome = match (&answer, lost) {
            (Err(failure), Some(_)) if is_batch => StepOutcome::Failed(Rc::new(failure.clone())),
            (_, Some(fault)) => StepOutcome::ReplyLost { fault },
            (Err(failure), None) => StepOutcome::Failed(Rc::new(failure.clone())),
            (Ok(_), None) => done,
        };
        // The transaction ends with its connection, so a held message is never published.
        let message = message.filter(|_| !held || lost.is_none());
        let event = place.and_then(|_| self.record_step(id, outcome, message));
        let Some(answer) = self.answer_or_next_entry(id, answer) else {
            return event;
        };
        let executed = answer.is_ok().then_some(Executed { message, held });
        if let (Some(fault), Some(event)) = (lost, event) {
            self.note_strike(fault, event);
        }
        match (orphan, lost.and(party)) {
            (true, _) => self.end_task(id),
            (false, Some(party)) => self.get_no_answer(id, party, executed),
            (false, None) => self.answer(id, answer, self.world.now + if local { 0 } else { TRAVEL }),
        }
        event
    }

    /// A poll has found its first row: from now on the pass records events. This step counts as a visit.
    pub(super) fn mark_live(&mut self, id: TaskId, answer: &StepAnswer) {
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        let has_rows = rows_of(answer).is_some_and(|rows| rows > 0);
        let decides = self
            .request_of(task)
            .is_some_and(|request| poll_activity(request) == PollActivity::WithRows);
        let Some(step) = task.request.as_ref().map(|sent| sent.step) else {
            return;
        };
        if task.live || !has_rows || !decides {
            return;
        }
        let (instance, party) = (task.instance, self.party_of(task));
        self.count_visit(instance, step);
        let visit = self.visits(instance, step);
        self.recorder.visit(StepOccurrence {
            step: StepId { instance, step, visit },
            injectable: Injectable::Answer,
            party,
        });
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.live = true;
            task.begun = true;
            if let Some(sent) = &mut task.request {
                sent.visit = Some(visit);
            }
        }
    }

    pub(super) fn record_step(
        &mut self,
        id: TaskId,
        outcome: StepOutcome,
        message: Option<(u16, u32)>,
    ) -> Option<EventId> {
        let task = self.world.tasks.get(&id).asserted()?;
        let sent = task.request.as_ref()?;
        let event = Event {
            at: self.world.now,
            sent_at: sent.sent_at,
            replied_at: None,
            cause: task.last_event,
            instance: Some(task.instance),
            kind: EventKind::Step {
                step: sent.step,
                visit: sent.visit?,
                line: sent.line,
                outcome,
                message,
                orphan: task.state == TaskState::Orphan,
            },
        };
        let instance = task.instance;
        let event = match self.only_reads(task, &event.kind) {
            true => self.record_read(event),
            false => self.record_event(event),
        };
        self.set_instance_event(instance, event);
        let task = self.world.tasks.get_mut(&id).asserted()?;
        task.last_event = Some(event);
        task.request.as_mut()?.event = Some(event);
        Some(event)
    }

    /// True for a step of a poll that has changed nothing: without a change elsewhere, the next poll does the same.
    fn only_reads(&self, task: &RunningTask, event: &EventKind) -> bool {
        let is_poll = matches!(self.trigger(task.instance, task.trigger), TriggerKind::Every(_));
        let changes_nothing = self.request_of(task).is_some_and(|request| match request {
            Request::Sql { statement, .. } => {
                matches!(statement.main(), Statement::Select(_)) || poll_activity(request) == PollActivity::Never
            }
            _ => poll_activity(request) == PollActivity::Never,
        });
        let is_done = matches!(
            event,
            EventKind::Step {
                outcome: StepOutcome::Ok | StepOutcome::Rows(_),
                ..
            }
        );
        is_poll && changes_nothing && is_done && task.began_in == self.world.idle_pollers.epoch
    }

    pub(in crate::engine::simulation) fn answer(&mut self, id: TaskId, answer: StepAnswer, at: Millis) {
        let (answer, at) = self.as_noticed(id, answer, at);
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        task.state = TaskState::Answered;
        let request = task.requests;
        self.world.agenda.add(
            at,
            AgendaEntry::Reply {
                task: id,
                request,
                answer,
            },
        );
    }

    /// The reply is lost: the caller gets a timeout.
    pub(super) fn answer_with_timeout(&mut self, id: TaskId, failure: Failure) {
        let is_unconfirmed = self.is_unconfirmed(id);
        let sent_at = self
            .world
            .tasks
            .get(&id)
            .asserted()
            .and_then(|task| task.request.as_ref())
            .map_or(0, |sent| sent.sent_at);
        if let Some(sent) = self
            .world
            .tasks
            .get_mut(&id)
            .asserted()
            .and_then(|task| task.request.as_mut())
        {
            sent.unanswered = true;
            if sent.within.is_some() && !is_unconfirmed {
                // `GiveUp` ends the wait, or nothing does.
                return self.set_state(id, TaskState::Answered);
            }
        }
        let at = sent_at.saturating_add(TIMEOUT).max(self.world.now + TRAVEL);
        self.answer(id, Err(failure), at);
    }

    /// The request is refused without an effect.
    pub(super) fn refuse(&mut self, id: TaskId, failure: Failure, answer_at: Millis) {
        self.record_without_effect(id, StepOutcome::Failed(Rc::new(failure.clone())));
        if self.task_state(id) == Some(TaskState::Orphan) {
            return self.end_task(id);
        }
        if self.client_repeats(id, failure.class, None) {
            return;
        }
        if failure.class == ErrorClass::Timeout {
            let sent = self.world.tasks.get(&id).and_then(|task| task.request.as_ref());
            if sent.is_some_and(|sent| sent.within.is_some()) {
                return self.answer_with_timeout(id, failure);
            }
        }
        self.answer(id, Err(failure), answer_at);
    }

    /// The request never arrives.
    pub(super) fn lose(&mut self, id: TaskId, party: Party, fault: u16) {
        self.record_without_effect(id, StepOutcome::RequestLost { fault });
        if self.task_state(id) == Some(TaskState::Orphan) {
            return self.end_task(id);
        }
        self.get_no_answer(id, party, None);
    }

    /// The connection ends. The client repeats the request on a new one, or reports a timeout.
    fn get_no_answer(&mut self, id: TaskId, party: Party, executed: Option<Executed>) {
        let goes_on = self.awaits_no_answer(id, party);
        self.end_connection(id, ConnectionEnd::NoAnswer(party));
        if goes_on {
            self.answer(id, Ok(Value::Null), self.world.now + TRAVEL);
        } else if !self.client_repeats(id, ErrorClass::Timeout, executed) {
            self.answer_with_timeout(id, timeout("no answer"));
        }
    }

    /// True for a publish whose loss shows only at a later request of its transaction. In a cut the client already waits when it
    /// looks up the destination.
    fn awaits_no_answer(&self, id: TaskId, party: Party) -> bool {
        let (Party::Broker(broker), Some(task)) = (party, self.world.tasks.get(&id)) else {
            return false;
        };
        self.program.settings.broker(broker).confirms_only_commit
            && task.connections.to(party) == Connection::InTransaction
            && matches!(self.request_of(task), Some(Request::Publish { .. }))
            && task.batch_request().is_none()
            && self.cut_between(task.instance, party).is_none()
    }

    /// The party went down during the request: the caller does not learn the outcome.
    pub(in crate::engine::simulation) fn abandon(&mut self, id: TaskId) {
        self.record_without_effect(id, StepOutcome::Failed(Rc::new(timeout("the party went down"))));
        if self.task_state(id) == Some(TaskState::Orphan) {
            return self.end_task(id);
        }
        if !self.client_repeats(id, ErrorClass::Timeout, None) {
            self.answer_with_timeout(id, timeout("the party went down"));
        }
    }

    pub(in crate::engine::simulation) fn reply(&mut self, id: TaskId, request: u32, answer: StepAnswer) {
        let Some(task) = self.world.tasks.get_mut(&id) else {
            return;
        };
        if task.requests != request || task.state != TaskState::Answered {
            return;
        }
        if task.request.as_ref().is_some_and(|sent| sent.repeats) {
            return self.send_again(id, request);
        }
        (task.state, task.failed_attempts) = (TaskState::Ready, 0);
        let (instance, failed_line) = (task.instance, task.failed_line);
        let Some(sent) = task.request.as_ref() else {
            // An expression failed, so no request was sent.
            return match answer {
                Err(failure) => self.raise(id, failed_line, failure),
                Ok(_) => self.run_instructions(id),
            };
        };
        let (step, visit, line, event) = (sent.step, sent.visit, sent.line, sent.event);
        if let (Some(event), false) = (event, sent.unanswered) {
            let earlier = sent.batch.iter().flat_map(|batch| batch.events.iter().copied());
            for event in earlier.chain([event]) {
                self.recorder.replied(event, self.world.now);
            }
        }
        let may_give_up = sent.within.is_some();
        let error = answer.as_ref().err().map(|failure| failure.class);
        task.answer = Some(answer);
        self.learn_from_answer(id, error);
        if may_give_up {
            self.cancel_give_up(id);
        }
        if let Some(visit) = visit {
            self.record_crash_point(instance, Side::After, step, visit, line);
        }
        self.leave_crash_point(id);
    }
}
