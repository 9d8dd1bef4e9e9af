//! One step: the process sends its request, the party handles it, the answer returns. Times follow the engine; effects
//! and answers are real.

use super::super::protocol::{Answer, Command, Event, Payload, class_of, party_of};
use super::super::proxy::{Loss, Proxy};
use super::agenda::AgendaEntry;
use super::local::is_local;
use super::{EarlyResult, HarnessError, Party, Scheduler, SentRequest, TIMEOUT, TRAVEL, TaskState};
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Fault, Instruction, Request, Side};
use crashpoint::model::sql::Statement;

/// True if a poll becomes live when it sends this request, and when its answer has rows.
pub fn makes_live(request: &Request) -> (bool, bool) {
    match request {
        Request::Sleep(_) | Request::Transaction { .. } => (false, false),
        Request::Sql { statement, .. } => match statement {
            Statement::Select(_) | Statement::Update(_) | Statement::Delete(_) => (false, true),
            Statement::Insert(_) => (true, true),
            _ => (false, false),
        },
        _ => (true, true),
    }
}

impl Scheduler<'_> {
    /// Sends the next request, after the faults at its crash point.
    pub(super) fn send(&mut self, id: u32) -> Result<(), HarnessError> {
        let Some(task) = self.tasks.get(&id) else { return Ok(()) };
        let Some((pc, payload)) = task.wanted.clone() else {
            return Ok(());
        };
        let (instance, live) = (task.instance, task.live);
        let Some(Instruction::Step { step, request, .. }) = self.service(instance).code.get(pc as usize).cloned()
        else {
            return Err(HarnessError::new(
                "the process wants to send an instruction that is not a step",
            ));
        };
        let counts = live || makes_live(&request).0;
        let visit = counts.then(|| self.instances[instance].visits[usize::from(step)] + 1);
        if let Some(visit) = visit {
            if let Some(task) = self.tasks.get_mut(&id) {
                task.begun = true;
            }
            if self.inject_at(id, Side::Before, step, visit)? {
                self.continue_later(id);
                return Ok(());
            }
        }
        let now = self.now;
        let Some(task) = self.tasks.get_mut(&id) else {
            return Ok(());
        };
        task.wanted = None;
        task.requests += 1;
        let request_number = task.requests;
        if let Payload::Failure(_, class, detail) = payload {
            task.sent = None;
            task.state = TaskState::Answered;
            let answer = Answer::Failed(class, detail);
            let entry = AgendaEntry::Reply {
                task: id,
                request: request_number,
                answer,
            };
            self.agenda.add(now, entry);
            return Ok(());
        }
        let sleeps = match (&request, &payload) {
            (Request::Sleep(_), Payload::Time(time)) => Some(*time),
            _ => None,
        };
        task.live |= visit.is_some();
        task.state = TaskState::InFlight;
        task.sent = Some(SentRequest {
            pc,
            step,
            visit,
            sent_at: now,
            payload,
            late: false,
            buffered: None,
            early_result: None,
        });
        let mut delay = 0;
        if let Some(visit) = visit {
            self.instances[instance].visits[usize::from(step)] += 1;
            if sleeps.is_none() {
                delay = self.delay_of(instance, step, visit);
            }
        }
        if let Some(sent) = self.tasks.get_mut(&id).and_then(|task| task.sent.as_mut()) {
            sent.late = delay > 0;
        }
        let (sent_request, request) = (request, request_number);
        if let Some(to) = Self::buffers(&sent_request) {
            let number = self.buffer(id, to, delay)?;
            if let Some(sent) = self.tasks.get_mut(&id).and_then(|task| task.sent.as_mut()) {
                sent.buffered = Some(number);
            }
        }
        match sleeps {
            _ if matches!(sent_request, Request::Confirm(_)) => {
                // `confirm` is answered when the result arrives.
                let number = match self.tasks[&id].sent.as_ref().map(|sent| &sent.payload) {
                    Some(Payload::Handle(number)) => *number,
                    _ => 0,
                };
                if self.known(number).is_some() || !self.async_publishes.contains_key(&number) {
                    self.agenda.add(now, AgendaEntry::Finish { task: id, request });
                }
            }
            _ if is_local(&sent_request) => self.agenda.add(now, AgendaEntry::Finish { task: id, request }),
            Some(time) => self.agenda.add(now + time, AgendaEntry::Finish { task: id, request }),
            None => self
                .agenda
                .add(now + TRAVEL + delay, AgendaEntry::Arrive { task: id, request }),
        }
        if let Some(visit) = visit {
            self.inject_at(id, Side::During, step, visit)?;
        }
        Ok(())
    }

    pub(super) fn pending(&self, id: u32, request: u32) -> bool {
        self.tasks.get(&id).is_some_and(|task| {
            let with = matches!(task.state, TaskState::InFlight | TaskState::Waiting | TaskState::Orphan);
            with && task.requests == request && task.sent.is_some()
        })
    }

    /// Party that a request is for.
    pub(super) fn party_of(&self, id: u32) -> Option<Party> {
        let task = self.tasks.get(&id)?;
        let request = self.request_of(task)?;
        let payload = &task.sent.as_ref()?.payload;
        match is_local(&request) {
            true => None,
            false => party_of(&self.program, &request, payload),
        }
    }

    pub(super) fn proxy(&mut self, id: u32) -> Result<Option<&Proxy>, HarnessError> {
        let Some(party) = self.party_of(id) else {
            return Ok(None);
        };
        let instance = self.tasks[&id].instance;
        let process = self.process(instance)?;
        Ok(process.proxy(party))
    }

    pub(super) fn arrive(&mut self, id: u32, request: u32) -> Result<(), HarnessError> {
        if !self.pending(id, request) {
            return Ok(());
        }
        let Some(party) = self.party_of(id) else { return Ok(()) };
        if let Some(sent) = self.tasks.get_mut(&id).and_then(|task| task.sent.as_mut())
            && let Some(early_result) = sent.early_result.take()
        {
            return match early_result {
                EarlyResult::Done(answer) => self.effect(id, answer),
                EarlyResult::Waits => {
                    self.begin_to_wait(id);
                    Ok(())
                }
                EarlyResult::Lost => self.lose(id, party),
                EarlyResult::Refused => self.refuse_at_party(id),
                EarlyResult::Kept => {
                    self.forward_held(id, party)?;
                    self.effect(id, Answer::Ok(serde_json::Value::Null))
                }
            };
        }
        if !self.is_down(party) && self.connection_has_ended(id)? {
            // The library fails by itself, so no fault can strike the request.
            let answer = self.send_request(id)?;
            let answer = answer.filter(|answer| matches!(answer, Answer::Failed(..)));
            let answer = answer.ok_or_else(|| HarnessError::new("a closed connection has answered"))?;
            return self.refuse(id, answer, self.now + TRAVEL);
        }
        if self
            .fault_of(id, |fault| matches!(fault, Fault::LoseRequest(_)))
            .is_some()
        {
            if !self.is_down(party) {
                self.drop_at_proxy(id, Loss::Request)?;
            }
            return self.lose(id, party);
        }
        if self.is_down(party) {
            return self.arrive_at_down_party(id, party);
        }
        if self.fault_of(id, |fault| matches!(fault, Fault::Refuse(_))).is_some() {
            return self.refuse_at_party(id);
        }
        if self.loses_reply(id) && self.proxy(id)?.is_some() {
            if !self.drop_at_proxy(id, Loss::Reply)? {
                self.begin_to_wait(id);
                return Ok(());
            }
            return self.effect(id, Answer::failed(ErrorClass::Timeout, "no answer"));
        }
        self.handle(id, party, request)
    }

    /// Asks the process; one that is frozen or has crashed has sent its request before.
    fn connection_has_ended(&mut self, id: u32) -> Result<bool, HarnessError> {
        let event = self.ask_if_running(id, &Command::Probe { task: id })?;
        Ok(matches!(event, Some(Event::Probed { has_ended: true })))
    }

    fn ask_if_running(&mut self, id: u32, command: &Command) -> Result<Option<Event>, HarnessError> {
        let task = &self.tasks[&id];
        let instance = &mut self.instances[task.instance];
        let is_running = task.state != TaskState::Orphan && instance.paused_until <= self.now;
        let process = instance.process.as_mut().filter(|_| is_running);
        process.map(|process| process.ask(command)).transpose()
    }

    fn refuse_at_party(&mut self, id: u32) -> Result<(), HarnessError> {
        if let Some(Party::Database(_)) = self.party_of(id) {
            self.ask_if_running(id, &Command::Refuse { task: id })?;
            self.check_waiting()?;
        }
        let answer = Answer::failed(ErrorClass::Refused, "refused");
        self.refuse(id, answer, self.now + TRAVEL)
    }

    /// The process tries to reach a party that is down.
    pub(super) fn arrive_at_down_party(&mut self, id: u32, party: Party) -> Result<(), HarnessError> {
        let sent_at = self.tasks[&id].sent.as_ref().map_or(0, |sent| sent.sent_at);
        if self.proxy(id)?.is_some() {
            let answer = self.send_request(id)?;
            if answer.is_none_or(|answer| matches!(answer, Answer::Ok(_))) {
                return Err(HarnessError::new("a party that is down has answered"));
            }
        }
        let unknown = self
            .down
            .iter()
            .any(|(down, since, _)| *down == party && sent_at < *since);
        let (class, at) = match unknown {
            true => (ErrorClass::Timeout, sent_at + TIMEOUT),
            false => (ErrorClass::Unreachable, self.now + TRAVEL),
        };
        self.refuse(id, Answer::failed(class, "the party is down"), at)
    }

    /// The party handles the request.
    pub(super) fn handle(&mut self, id: u32, party: Party, request: u32) -> Result<(), HarnessError> {
        let task = &self.tasks[&id];
        let (sent_request, payload) = (
            self.request_of(task),
            task.sent.as_ref().map(|sent| sent.payload.clone()),
        );
        match (party, sent_request, payload) {
            (Party::Outside(outside), ..) => {
                self.transmit(id)?;
                let takes = self.program.outsides[usize::from(outside)].takes;
                self.agenda
                    .add(self.now + takes, AgendaEntry::Finish { task: id, request });
                Ok(())
            }
            (_, Some(Request::CallService { service, trigger, .. }), Some(Payload::Arguments(arguments))) => {
                self.call(id, service, trigger, arguments)
            }
            _ => match self.send_request(id)? {
                // The party is up, so the machine was too busy to connect in time.
                Some(Answer::Failed(class, detail)) if class_of(&class) == ErrorClass::Unreachable => Err(
                    HarnessError::new(format!("no connection to a running server: {detail}")),
                ),
                Some(answer) => self.effect(id, answer),
                None => {
                    self.begin_to_wait(id);
                    Ok(())
                }
            },
        }
    }
}
