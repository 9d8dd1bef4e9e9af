//! Start, continuation and end of passes, by the engine's rules.

use super::super::protocol::{Answer, Command, Event, PassEnd, encode};
use super::agenda::{AgendaEntry, LeaseRenewal};
use super::{HarnessError, Scheduler, TRAVEL, TaskState};
use crashpoint::base::value::{Millis, Value};
use crashpoint::engine::simulation::backoff;
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Instruction, TriggerKind};
use serde_json::Value as Json;

impl Scheduler<'_> {
    pub(super) fn set(&mut self, task: u32, state: TaskState) {
        if let Some(task) = self.tasks.get_mut(&task) {
            task.state = state;
        }
    }

    /// Starts a pass with these locals.
    pub(super) fn start(&mut self, id: u32, locals: Vec<(u16, Json)>) -> Result<(), HarnessError> {
        let Some(task) = self.tasks.get_mut(&id) else {
            return Ok(());
        };
        task.state = TaskState::Ready;
        let (instance, trigger) = (task.instance, task.trigger);
        let command = Command::Start {
            task: id,
            trigger,
            locals,
            now: self.now,
            fresh: self.fresh.clone(),
        };
        let event = self.process(instance)?.ask(&command)?;
        self.handle_event(id, event)
    }

    fn proceed(&mut self, id: u32, answer: Answer) -> Result<(), HarnessError> {
        let Some(task) = self.tasks.get(&id) else { return Ok(()) };
        let instance = task.instance;
        let command = Command::Proceed {
            task: id,
            answer,
            now: self.now,
            fresh: self.fresh.clone(),
        };
        let event = self.process(instance)?.ask(&command)?;
        self.handle_event(id, event)
    }

    /// Handles the next request, pause or end of a pass.
    fn handle_event(&mut self, id: u32, event: Event) -> Result<(), HarnessError> {
        match event {
            Event::NextRequest {
                pc,
                payload,
                renewals,
                fresh,
            } => {
                self.fresh = fresh;
                self.schedule_renewals(id, renewals);
                if let Some(task) = self.tasks.get_mut(&id) {
                    task.wanted = Some((pc, payload));
                }
                self.send(id)
            }
            Event::Paused { until, renewals, fresh } => {
                self.fresh = fresh;
                self.schedule_renewals(id, renewals);
                if let Some(task) = self.tasks.get_mut(&id) {
                    task.begun &= until == self.now;
                }
                self.agenda.add(until, AgendaEntry::Continue { task: id });
                Ok(())
            }
            Event::Ended { end, fresh } => {
                self.fresh = fresh;
                self.end_pass(id, end)
            }
            _ => Err(HarnessError::new("unexpected answer of the process")),
        }
    }

    fn schedule_renewals(&mut self, id: u32, renewals: Vec<(u32, u16, u32)>) {
        for (pc, queue, delivery) in renewals {
            let Some(task) = self.tasks.get_mut(&id) else { return };
            task.is_renewing = true;
            let (instance, pass) = (task.instance, task.pass);
            let Some(Instruction::Keep { every, .. }) = self.service(instance).code.get(pc as usize) else {
                continue;
            };
            let at = self.now + every;
            let renewal = LeaseRenewal {
                task: id,
                pass,
                pc,
                round: 1,
                delivery: (queue, delivery),
                sent: None,
            };
            self.agenda.add(at, AgendaEntry::Renew { renewal });
        }
    }

    /// Continues a task.
    pub(super) fn advance(&mut self, id: u32) -> Result<(), HarnessError> {
        let Some(task) = self.tasks.get_mut(&id) else {
            return Ok(());
        };
        // After a pause, a consumer's `Ask` can begin the pass that this entry was meant for. Its step must not be sent twice.
        if task.state == TaskState::InFlight {
            return Ok(());
        }
        if task.state == TaskState::Idle {
            let (instance, trigger) = (task.instance, task.trigger);
            return match self.trigger(instance, trigger) {
                TriggerKind::Follow { .. } => self.start_with_change(id),
                _ => self.start_next_message(id),
            };
        }
        if task.answer.is_some() {
            return self.leave_crash_point(id);
        }
        if let Some(arguments) = task.arguments.take() {
            let slots = match self.trigger(self.tasks[&id].instance, self.tasks[&id].trigger) {
                TriggerKind::Handle { parameters, .. } => parameters.clone(),
                _ => Vec::new(),
            };
            return self.start(id, slots.into_iter().zip(arguments).collect());
        }
        task.state = TaskState::Ready;
        match task.wanted.is_some() {
            true => self.send(id),
            false => self.proceed(id, Answer::Ok(Json::Null)),
        }
    }

    /// Crash point after an answered step: injects its faults, then delivers the answer to the process.
    pub(super) fn leave_crash_point(&mut self, id: u32) -> Result<(), HarnessError> {
        let Some(task) = self.tasks.get(&id) else { return Ok(()) };
        if let Some((step, visit)) = task
            .sent
            .as_ref()
            .and_then(|sent| sent.visit.map(|visit| (sent.step, visit)))
        {
            let stops = self.inject_at(id, crashpoint::model::program::Side::After, step, visit)?;
            if stops {
                self.continue_later(id);
                return Ok(());
            }
        }
        let Some(task) = self.tasks.get_mut(&id) else {
            return Ok(());
        };
        let Some(answer) = task.answer.take() else {
            return Ok(());
        };
        task.sent = None;
        self.proceed(id, answer)
    }

    pub(super) fn continue_later(&mut self, id: u32) {
        if self.tasks.get(&id).is_some_and(|task| task.state == TaskState::Ready) {
            self.agenda.add(self.now, AgendaEntry::Continue { task: id });
        }
    }

    fn end_pass(&mut self, id: u32, end: PassEnd) -> Result<(), HarnessError> {
        let Some(task) = self.tasks.get(&id) else { return Ok(()) };
        let (instance, trigger, live) = (task.instance, task.trigger, task.live);
        let (mut returned, caller) = (task.deliveries.clone(), task.caller);
        if let PassEnd::Exit { restart } = end {
            self.count_event();
            return self.stop(instance, restart.map(|time| self.now + time));
        }
        let failed = matches!(end, PassEnd::Failed { .. });
        if failed && live {
            self.count_event();
        }
        let is_bound = |queue: u16| self.program.queues[usize::from(queue)].rules.lease.is_none();
        returned.retain(|delivery| failed && is_bound(delivery.0) && self.in_flight.contains_key(delivery));
        let before = returned.first().and_then(|(queue, _)| self.queues.ready(*queue));
        let give_back = returned.clone();
        self.process(instance)?.ask(&Command::EndPass { task: id, give_back })?;
        for delivery in &returned {
            self.in_flight.remove(delivery);
            self.count_event();
        }
        if let (Some(task), Some((queue, _))) = (self.tasks.get_mut(&id), returned.first()) {
            task.gave_back = true;
            self.await_ready(*queue, before, returned.len() as u32);
        }
        self.check_waiting()?;
        if let Some(caller) = caller {
            let answer = match end {
                PassEnd::Failed { detail, .. } => Answer::failed(ErrorClass::Refused, detail),
                PassEnd::Done(value) => Answer::Ok(value),
                PassEnd::Exit { .. } => Answer::Ok(Json::Null),
            };
            self.callee_ended(caller, answer)?;
        }
        self.next_pass(id, (instance, trigger), live, failed)
    }

    fn next_pass(
        &mut self,
        id: u32,
        (instance, trigger): (usize, u16),
        live: bool,
        failed: bool,
    ) -> Result<(), HarnessError> {
        let now = self.now;
        match self.trigger(instance, trigger).clone() {
            TriggerKind::Receive { queue, .. } => {
                let is_limited =
                    self.context.is_quorum || self.program.queues[usize::from(queue)].rules.attempts.is_some();
                let mut wait = TRAVEL;
                if let Some(task) = self.tasks.get_mut(&id) {
                    task.state = TaskState::Idle;
                    task.pass += 1;
                    task.is_renewing = false;
                    task.settles_at_commit = None;
                    task.deliveries.clear();
                    task.sent = None;
                    task.setbacks = match std::mem::take(&mut task.gave_back) && !is_limited {
                        true => task.setbacks + 1,
                        false => 0,
                    };
                    wait = backoff(task.setbacks);
                    if wait > TRAVEL {
                        task.rests_until = now + wait;
                    } else if !task.fetched.is_empty() {
                        self.agenda.add(now, AgendaEntry::Continue { task: id });
                    }
                }
                self.agenda.add(now + wait, AgendaEntry::Ask { task: id });
                return Ok(());
            }
            TriggerKind::Follow { .. } => {
                self.end_follower_pass(id, failed);
                return Ok(());
            }
            TriggerKind::Every(every) => {
                let began_in = self.tasks.get(&id).map(|task| task.began_in);
                if !live {
                    self.idle(instance, trigger, began_in == Some(self.idle_pollers.0));
                }
                let fire = AgendaEntry::Fire {
                    instance,
                    trigger,
                    life: self.instances[instance].life,
                    round: 1,
                };
                self.agenda.add_poll(now + every.max(1), fire);
            }
            _ => {}
        }
        self.tasks.remove(&id);
        self.process(instance)?.ask(&Command::EndTask { task: id })?;
        Ok(())
    }

    /// A poll found nothing. `undisturbed`: no event has happened since it began.
    fn idle(&mut self, instance: usize, trigger: u16, undisturbed: bool) {
        // The row that it failed at is not asked for any more.
        self.instances[instance].repeated_failure = None;
        let epoch = self.idle_pollers.0 + 1;
        let known = &mut self.instances[instance].idle_epoch[usize::from(trigger)];
        if undisturbed && *known != epoch {
            *known = epoch;
            self.idle_pollers.1 += 1;
        }
    }

    /// Calls a handler of the first running instance, preferably one that is not frozen.
    pub(super) fn call(
        &mut self,
        caller: u32,
        service: u16,
        trigger: u16,
        arguments: Vec<Json>,
    ) -> Result<(), HarnessError> {
        let now: Millis = self.now;
        let of_service = |i: &usize| self.instances[*i].service == usize::from(service);
        let up: Vec<usize> = (0..self.instances.len())
            .filter(of_service)
            .filter(|i| self.instances[*i].process.is_some())
            .collect();
        let awake = up.iter().find(|i| self.instances[**i].paused_until <= now);
        let Some(instance) = awake.or(up.first()).copied() else {
            let answer = Answer::failed(ErrorClass::Unreachable, "no instance is up");
            return self.refuse(caller, answer, now + TRAVEL);
        };
        let id = self.new_task(instance, trigger);
        if let Some(task) = self.tasks.get_mut(&id) {
            task.caller = Some(caller);
            task.arguments = Some(arguments);
        }
        self.agenda.add(now, AgendaEntry::Continue { task: id });
        Ok(())
    }

    /// A received message as value of the program.
    pub fn message(row: &crashpoint::base::value::Row, deliveries: u32, delivery: (u16, u32)) -> Json {
        let names = row
            .names()
            .iter()
            .cloned()
            .chain(["deliveries", "receipt"].map(Into::into));
        let names: std::rc::Rc<[crashpoint::base::value::Name]> = names.collect();
        let mut values = row.values().to_vec();
        values.push(Value::Int(i64::from(deliveries)));
        values.push(Value::Receipt {
            queue: delivery.0,
            delivery: delivery.1,
        });
        encode(&Value::Row(crashpoint::base::value::Row::new(names, values)))
    }
}
