//! Requests with several entries (`for each`), which can succeed in part.
//!
//! The entries travel together, and the party handles one after the other at one instant. Each is a visit of the step with an event
//! of its own, so `refuse` strikes one entry. Every other fault that names one of these visits strikes the whole request.

use super::super::agenda::AgendaEntry;
use super::super::fault::FaultOutcome;
use super::super::kernel::Kernel;
use super::super::trace::{Party, StepOutcome};
use super::super::world::{
    ArmedSite, BatchEntry, BatchRequest, ConnectionRole, Payload, RunningTask, SentRequest, TaskId, TaskState,
};
use super::StepAnswer;
use crate::base::value::{Millis, Value};
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Expr, Failure};
use crate::model::program::{FaultKind, Instruction, Pc, Request, Side, StepId};
use std::ops::Range;
use std::rc::Rc;

impl SentRequest {
    /// The visits of all its entries; empty while a poll has found no work.
    pub fn visits(&self) -> Range<u32> {
        let (current, count) = self
            .batch
            .as_ref()
            .map_or((0, 1), |batch| (batch.current, batch.entries.len()));
        let first = self.visit.map(|visit| visit - current as u32);
        first.map_or(0..0, |first| first..first + count as u32)
    }

    /// The queue and delivery that the entry with this visit acknowledges, returns or extends.
    pub fn receipt_at(&self, visit: u32) -> Option<(u16, u32)> {
        let index = visit.checked_sub(self.visits().start)? as usize;
        let entry = self.batch.as_ref().and_then(|batch| batch.entries.get(index));
        match entry.map_or(&self.payload, |entry| &entry.payload) {
            Payload::Receipt(queue, delivery) => Some((*queue, *delivery)),
            _ => None,
        }
    }

    /// Makes the entry with this visit the current one. Returns false if the request has no such entry.
    pub fn turn_to(&mut self, visit: u32) -> bool {
        let visits = self.visits();
        if let Some(batch) = self.batch.as_mut().filter(|_| visits.contains(&visit)) {
            batch.current = (visit - visits.start) as usize;
            batch.events.extend(self.event.take());
            (self.visit, self.payload) = (Some(visit), batch.entries[batch.current].payload.clone());
        }
        visits.contains(&visit)
    }
}

impl Kernel<'_> {
    /// Adds the entry for the current item of the loop.
    pub(in crate::engine::simulation) fn add_entry(
        &mut self,
        id: TaskId,
        pc: Pc,
        request: &Request,
    ) -> Result<(), Failure> {
        let Some(instance) = self.world.instance_of(id).asserted() else {
            return Ok(());
        };
        let Instruction::ForNext { item, .. } = self.service_of(instance).code[pc as usize - 1] else {
            return Ok(());
        };
        let item = self.evaluate_in(id, &Expr::Local(item));
        let entry = item.and_then(|item| {
            Ok(BatchEntry {
                payload: self.payload(id, request)?,
                item,
            })
        });
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return Ok(());
        };
        match entry {
            Ok(entry) => task.entries.push(entry),
            Err(failure) => {
                task.entries.clear();
                return Err(failure);
            }
        }
        Ok(())
    }

    /// Sends the gathered entries of the step at `pc`. Returns false for an empty batch.
    pub(in crate::engine::simulation) fn send_batch(&mut self, id: TaskId, pc: Pc, fails: bool) -> bool {
        let Some(task) = self
            .world
            .tasks
            .get(&id)
            .asserted()
            .filter(|task| !task.entries.is_empty())
        else {
            return false;
        };
        let (instance, count) = (task.instance, task.entries.len() as u32);
        let Instruction::Step { step, line, within, .. } = self.service_of(instance).code[pc as usize] else {
            return false;
        };
        let first = self.visits(instance, step) + 1;
        self.reach_crash_point(id, step, first, line);
        if self.strike_points(id, Side::Before, step, first..first + count) == FaultOutcome::Interrupted {
            self.continue_later(id);
            return true;
        }
        let entries = self
            .world
            .tasks
            .get_mut(&id)
            .asserted()
            .map(|task| std::mem::take(&mut task.entries));
        let entries = Rc::new(entries.unwrap_or_default());
        let Some(payload) = entries.first().asserted().map(|entry| entry.payload.clone()) else {
            return true;
        };
        let since = self
            .world
            .tasks
            .get_mut(&id)
            .asserted()
            .and_then(|task| task.entries_since.take());
        let batch = BatchRequest {
            entries,
            current: 0,
            failed: rpds::Vector::new(),
            events: rpds::Vector::new(),
            has_worked: false,
            since: since.unwrap_or(self.world.now),
            fails,
        };
        let sent = SentRequest {
            pc,
            step,
            line,
            visit: Some(first),
            sent_at: self.world.now,
            event: None,
            payload,
            arrived: false,
            unanswered: false,
            repeats: false,
            within,
            batch: Some(Box::new(batch)),
        };
        self.dispatch(id, instance, sent);
        true
    }

    /// Lets the faults at the crash points of these visits strike, until one interrupts the task.
    pub(in crate::engine::simulation) fn strike_points(
        &mut self,
        id: TaskId,
        side: Side,
        step: u16,
        mut visits: Range<u32>,
    ) -> FaultOutcome {
        match visits.any(|visit| self.strike_point(id, side, step, visit) == FaultOutcome::Interrupted) {
            true => FaultOutcome::Interrupted,
            false => FaultOutcome::Continue,
        }
    }

    /// Returns the visit that stands for a whole request in a fault of this kind. Of a batch, that is an entry which the fault names.
    pub(super) fn step_for_fault(&self, task: &RunningTask, kind: FaultKind) -> Option<StepId> {
        let (own, sent) = (self.step_of(task)?, task.request.as_ref()?);
        if sent.batch.is_none() {
            return Some(own);
        }
        let visits = sent.visits();
        let mut named = self.world.armed.iter().filter_map(|armed| match armed.site {
            ArmedSite::Visits { step, .. } => Some(StepId {
                visit: step.visit.clamp(visits.start, visits.end - 1),
                ..own
            }),
            _ => None,
        });
        named.find(|step| self.strikes_visit(*step, kind).is_some())
    }

    /// Returns true if a fault refuses the current entry of a batch. The other entries go on.
    pub(super) fn refuses_entry(&mut self, id: TaskId, party: Party) -> bool {
        let task = self.world.tasks.get(&id).filter(|task| task.batch_request().is_some());
        let step = task.and_then(|task| self.step_of(task));
        let Some(fault) = step.and_then(|step| self.strikes_visit(step, FaultKind::Refuse)) else {
            return false;
        };
        self.note_strike(fault, self.world.events);
        self.abort_after_refusal(id, party, ConnectionRole::Work);
        self.effect(id, Err(Failure::new(ErrorClass::Refused, "refused")), None);
        true
    }

    /// Returns the time that an outside party needs: `takes` counts once for a whole batch.
    pub(super) fn time_of_work(&mut self, id: TaskId, takes: Millis) -> Millis {
        let sent = self
            .world
            .tasks
            .get_mut(&id)
            .asserted()
            .and_then(|task| task.request.as_mut());
        let batch = sent.and_then(|sent| sent.batch.as_mut());
        match batch.is_some_and(|batch| std::mem::replace(&mut batch.has_worked, true)) {
            true => 0,
            false => takes,
        }
    }

    /// Notes the result of an entry. Returns the answer to the whole request, or none if a further entry follows.
    pub(super) fn answer_or_next_entry(&mut self, id: TaskId, answer: StepAnswer) -> Option<StepAnswer> {
        let task = self.world.tasks.get_mut(&id).asserted()?;
        let Some(sent) = task.request.as_mut().filter(|sent| sent.batch.is_some()) else {
            return Some(answer);
        };
        let batch = sent.batch.as_mut()?;
        if let Err(failure) = answer {
            batch.failed.push_back_mut((batch.current, failure));
        }
        if batch.current + 1 == batch.entries.len() {
            self.end_atomic_batch(id);
            return Some(self.world.tasks.get(&id)?.batch_request()?.answer());
        }
        sent.turn_to(sent.visit? + 1);
        if task.state == TaskState::Waiting {
            task.state = TaskState::InFlight;
        }
        let request = task.requests;
        // The entry's own consequences come first, so the next one goes through the agenda.
        self.world
            .agenda
            .add(self.world.now, AgendaEntry::Arrive { task: id, request });
        None
    }

    /// Records a request that does not take effect: of a batch, the current entry and all later ones.
    pub(super) fn record_without_effect(&mut self, id: TaskId, outcome: StepOutcome) {
        let sent = self
            .world
            .tasks
            .get(&id)
            .asserted()
            .and_then(|task| task.request.as_ref());
        let later = sent.and_then(|sent| Some(sent.visit? + 1..sent.visits().end));
        self.record_step(id, outcome.clone(), None);
        for visit in later.unwrap_or(0..0) {
            if let Some(sent) = self
                .world
                .tasks
                .get_mut(&id)
                .asserted()
                .and_then(|task| task.request.as_mut())
            {
                sent.turn_to(visit);
            }
            self.record_step(id, outcome.clone(), None);
        }
    }
}

impl BatchRequest {
    pub(super) fn answer(&self) -> StepAnswer {
        match self.failed.first() {
            Some((_, failure)) if self.fails => Err(failure.clone()),
            _ => {
                let items = self.failed.iter().map(|(index, _)| self.entries[*index].item.clone());
                Ok(Value::List(Rc::new(items.collect())))
            }
        }
    }
}

impl RunningTask {
    pub(in crate::engine::simulation) fn batch_request(&self) -> Option<&BatchRequest> {
        self.request.as_ref()?.batch.as_deref()
    }
}
