//! Asynchronous publishes: the message is in the client's buffer while the program continues; `confirm` waits for the
//! result.
//!
//! The process sends the message at the virtual time at which it reaches the broker.

use super::super::protocol::{Answer, Command, Event, Payload, broker_of};
use super::super::proxy::{Loss, Proxy};
use super::agenda::AgendaEntry;
use super::{HarnessError, Party, Scheduler, TIMEOUT, TRAVEL, TaskState};
use crashpoint::base::value::Millis;
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Destination, Fault};
use std::time::Duration;

const WAIT_MAX: Duration = Duration::from_secs(10);

/// An asynchronous publish, from the buffer to its result.
pub(super) struct AsyncPublish {
    task: u32,
    instance: usize,
    life: u32,
    to: Destination,
    message: Payload,
    party: Party,
    occurrence: (usize, u16, u32),
    sent_at: Millis,
    stage: PublishStage,
}

#[derive(Clone, Debug, PartialEq)]
enum PublishStage {
    Travels,
    /// Sent early because the process crashed or froze; the broker's answer if there was one.
    Left(Option<Answer>),
    /// The broker has answered; the answer is on its way.
    Over,
    Known(Answer),
}

impl Scheduler<'_> {
    /// Puts the message into the buffer. Its number is the answer of the step.
    pub(super) fn buffer(&mut self, id: u32, to: Destination, delay: Millis) -> Result<u32, HarnessError> {
        let number = self.async_publishes.len() as u32 + 1;
        let task = &self.tasks[&id];
        let (instance, sent) = (task.instance, task.sent.as_ref());
        let occurrence = (
            instance,
            sent.map_or(0, |sent| sent.step),
            sent.and_then(|sent| sent.visit).unwrap_or(0),
        );
        let publish = AsyncPublish {
            task: id,
            instance,
            life: self.instances[instance].life,
            to,
            message: sent.map_or(Payload::Nothing, |sent| sent.payload.clone()),
            party: broker_of(&self.program, to),
            occurrence,
            sent_at: self.now,
            stage: PublishStage::Travels,
        };
        self.process(instance)?.ask(&Command::Buffer { task: id, number })?;
        self.async_publishes.insert(number, publish);
        let arrives = self.now + TRAVEL + delay;
        self.agenda.add(arrives, AgendaEntry::Publish { number, answer: None });
        Ok(number)
    }

    /// The message reaches its broker, or the result reaches the process.
    pub(super) fn advance_publish(&mut self, number: u32, answer: Option<Answer>) -> Result<(), HarnessError> {
        match answer {
            None => self.publish_arrives(number),
            Some(answer) => {
                self.publish_known(number, answer);
                Ok(())
            }
        }
    }

    fn publish_arrives(&mut self, number: u32) -> Result<(), HarnessError> {
        let Some(publish) = self.async_publishes.get(&number) else {
            return Ok(());
        };
        let (occurrence, party, sent_at) = (publish.occurrence, publish.party, publish.sent_at);
        let (task, now) = (publish.task, self.now);
        let (left, early) = match &publish.stage {
            PublishStage::Travels => (false, None),
            PublishStage::Left(answer) => (true, answer.clone()),
            PublishStage::Over | PublishStage::Known(_) => return Ok(()),
        };
        let strikes = |scheduler: &Scheduler<'_>, which: fn(&Fault) -> bool| scheduler.fault_at(occurrence, which);
        if let Some(fault) = strikes(self, |fault| matches!(fault, Fault::LoseRequest(_))) {
            self.injected[fault] = true;
            if !left && !self.is_down(party) {
                self.lose_publish(number, Loss::Request)?;
            }
            return self.publish_lost(number, (task, party), sent_at);
        }
        if self.is_down(party) {
            // The broker is down, so the message is not sent.
            let unknown = |(down, since, _): &(Party, Millis, Millis)| *down == party && sent_at < *since;
            let (class, at) = match self.down.iter().any(unknown) {
                true => (ErrorClass::Timeout, (sent_at + TIMEOUT).max(now + TRAVEL)),
                false => (ErrorClass::Unreachable, now + TRAVEL),
            };
            return self.publish_answered(number, Answer::failed(class, "the party is down"), at);
        }
        if let Some(fault) = strikes(self, |fault| matches!(fault, Fault::Refuse(_))) {
            self.injected[fault] = true;
            let refused = Answer::failed(ErrorClass::Refused, "refused");
            return self.publish_answered(number, refused, now + TRAVEL);
        }
        if let Some(fault) = strikes(self, |fault| matches!(fault, Fault::LoseReply(_))) {
            self.injected[fault] = true;
            if !left {
                self.lose_publish(number, Loss::Reply)?;
                self.collect(Some(party))?;
            }
            return self.publish_lost(number, (task, party), sent_at);
        }
        let answer = match early {
            Some(answer) => answer,
            None if left => Answer::failed(ErrorClass::Timeout, "no answer"),
            None => self.leave_buffer(number)?,
        };
        self.publish_answered(number, answer, now + TRAVEL)
    }

    /// Sends the buffered message and returns the broker's answer.
    fn leave_buffer(&mut self, number: u32) -> Result<Answer, HarnessError> {
        let answer = self.send_buffered(number, false)?;
        answer.ok_or_else(|| HarnessError::new("a buffered message has no answer"))
    }

    /// Sends the message. With `hold` the process only prepares it, and `None` is returned.
    fn send_buffered(&mut self, number: u32, hold: bool) -> Result<Option<Answer>, HarnessError> {
        let (instance, task) = (
            self.async_publishes[&number].instance,
            self.async_publishes[&number].task,
        );
        if let Payload::Row(row) = self.async_publishes[&number].message.clone() {
            self.expire_ids_for(self.async_publishes[&number].to, &row)?;
        }
        self.publications += 1;
        let command = Command::SendBuffered {
            number,
            hold,
            publication: self.publications,
            now: self.now,
        };
        self.broker_changed = true;
        let process = self.process(instance)?;
        process.tell(&command)?;
        if hold {
            let holding = |event: &Event| matches!(event, Event::Holding { task: of } if *of == task);
            process.expect(holding, "that it is ready to send")?;
            return Ok(None);
        }
        let sent = |event: &Event| matches!(event, Event::Sent { number: of, .. } if *of == number);
        match process.expect(sent, "the result of a buffered publish")? {
            Event::Sent { answer, .. } => Ok(Some(answer)),
            _ => Ok(None),
        }
    }

    fn lose_publish(&mut self, number: u32, loss: Loss) -> Result<(), HarnessError> {
        let publish = &self.async_publishes[&number];
        let (instance, task, Party::Broker(broker)) = (publish.instance, publish.task, publish.party) else {
            return Ok(());
        };
        self.send_buffered(number, true)?;
        let proxy = |scheduler: &mut Scheduler<'_>, act: &dyn Fn(&Proxy) -> bool| -> Result<bool, HarnessError> {
            let process = scheduler.process(instance)?;
            Ok(process.brokers.get(usize::from(broker)).is_some_and(act))
        };
        proxy(self, &|proxy| {
            proxy.lose(loss);
            true
        })?;
        self.process(instance)?.tell(&Command::Release { task })?;
        match proxy(self, &|proxy| proxy.wait_until_lost(WAIT_MAX))? {
            true => Ok(()),
            false => Err(HarnessError::new("the proxy had nothing to drop")),
        }
    }

    fn publish_lost(&mut self, number: u32, (task, party): (u32, Party), sent_at: Millis) -> Result<(), HarnessError> {
        let at = (sent_at + TIMEOUT).max(self.now + TRAVEL);
        self.publish_answered(number, Answer::failed(ErrorClass::Timeout, "no answer"), at)?;
        if self.tasks.contains_key(&task) {
            self.break_connection(task, Some(party))?;
        }
        Ok(())
    }

    /// Schedules the result for the process, if that is still running.
    fn publish_answered(&mut self, number: u32, answer: Answer, at: Millis) -> Result<(), HarnessError> {
        let Some(publish) = self.async_publishes.get_mut(&number) else {
            return Ok(());
        };
        let orphan = self.instances[publish.instance].life != publish.life;
        let (party, (instance, step, _)) = (publish.party, publish.occurrence);
        publish.stage = PublishStage::Over;
        self.collect(Some(party))?;
        self.count_event();
        self.count_failures(instance, step, matches!(answer, Answer::Ok(_)));
        if orphan {
            self.async_publishes.remove(&number);
        } else {
            let answer = Some(answer);
            self.agenda.add(at, AgendaEntry::Publish { number, answer });
        }
        Ok(())
    }

    fn publish_known(&mut self, number: u32, answer: Answer) {
        let Some(publish) = self.async_publishes.get_mut(&number) else {
            return;
        };
        publish.stage = PublishStage::Known(answer);
        let instance = publish.instance;
        let waits = |task: &super::Task| {
            let handle = task.sent.as_ref().map(|sent| &sent.payload);
            task.instance == instance
                && task.state == TaskState::InFlight
                && matches!(handle, Some(Payload::Handle(of)) if *of == number)
        };
        let waiting = self.tasks.iter().filter(|(_, task)| waits(task));
        let waiting: Vec<(u32, u32)> = waiting.map(|(id, task)| (*id, task.requests)).collect();
        for (task, request) in waiting {
            self.agenda.add(self.now, AgendaEntry::Finish { task, request });
        }
    }

    /// Result of a publish, if the process has received it.
    pub(super) fn known(&self, number: u32) -> Option<Answer> {
        match &self.async_publishes.get(&number)?.stage {
            PublishStage::Known(answer) => Some(answer.clone()),
            _ => None,
        }
    }

    /// Before a process freezes or crashes, its buffered messages are sent. A crashed process gets no results.
    pub(super) fn flush(&mut self, instance: usize, crashes: bool) -> Result<(), HarnessError> {
        let of_instance = self.async_publishes.iter().filter(|(_, of)| of.instance == instance);
        let all: Vec<(u32, PublishStage)> = of_instance.map(|(number, of)| (*number, of.stage.clone())).collect();
        for (number, stage) in all {
            if stage != PublishStage::Travels {
                // A message sent before a pause still arrives.
                if crashes && !matches!(stage, PublishStage::Left(_)) {
                    self.async_publishes.remove(&number);
                }
                continue;
            }
            let stopped = |fault: &Fault| matches!(fault, Fault::LoseRequest(_) | Fault::Refuse(_));
            let (occurrence, party) = (
                self.async_publishes[&number].occurrence,
                self.async_publishes[&number].party,
            );
            let answer = match self.is_down(party) || self.fault_at(occurrence, stopped).is_some() {
                true => None,
                false => Some(self.leave_buffer(number)?),
            };
            if let Some(publish) = self.async_publishes.get_mut(&number) {
                publish.stage = PublishStage::Left(answer);
            }
        }
        Ok(())
    }

    /// Publishes on their way to a party that goes down time out.
    pub(super) fn time_out_publishes(&mut self, party: Party) -> Result<(), HarnessError> {
        let travelling = self.async_publishes.iter();
        let travelling = travelling.filter(|(_, of)| of.party == party && of.stage == PublishStage::Travels);
        let travelling: Vec<(u32, Millis)> = travelling.map(|(number, of)| (*number, of.sent_at)).collect();
        for (number, sent_at) in travelling {
            let at = (sent_at + TIMEOUT).max(self.now + TRAVEL);
            let failed = Answer::failed(ErrorClass::Timeout, "the party went down");
            self.publish_answered(number, failed, at)?;
        }
        Ok(())
    }
}
