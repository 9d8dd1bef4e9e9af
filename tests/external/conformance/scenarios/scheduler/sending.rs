//! Sending of requests by the real processes, with or without loss at the proxy.

use super::super::protocol::{Answer, Command, Event, Payload};
use super::super::proxy::Loss;
use super::lock_waits::POLL_INTERVAL;
use super::{EarlyResult, HarnessError, Party, Scheduler, TRAVEL};
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Fault, Request, TransactionAction};
use std::time::{Duration, Instant};

const WAIT_MAX: Duration = Duration::from_secs(10);

impl Scheduler<'_> {
    /// Sends a call to an outside party.
    pub(super) fn transmit(&mut self, id: u32) -> Result<(), HarnessError> {
        if self.calls.contains_key(&id) {
            return Ok(());
        }
        self.tell_to_send(id, false)?;
        let call = self.outside.take().map_err(HarnessError::new)?;
        self.calls.insert(id, call);
        Ok(())
    }

    /// A process that is about to crash or freeze sends its request first.
    pub(super) fn send_early(&mut self, id: u32) -> Result<(), HarnessError> {
        let lost = |fault: &Fault| matches!(fault, Fault::LoseRequest(_));
        let refused = |fault: &Fault| matches!(fault, Fault::Refuse(_));
        let early_result = match self.party_of(id) {
            _ if self.fault_of(id, lost).is_some() => EarlyResult::Lost,
            _ if self.fault_of(id, refused).is_some() => EarlyResult::Refused,
            Some(Party::Outside(_)) => return self.transmit(id),
            Some(Party::Database(_) | Party::Broker(_)) => {
                self.lead = TRAVEL;
                let answer = self.send_request(id);
                self.lead = 0;
                answer?.map_or(EarlyResult::Waits, EarlyResult::Done)
            }
            _ => return Ok(()),
        };
        if let Some(sent) = self.tasks.get_mut(&id).and_then(|task| task.sent.as_mut()) {
            sent.early_result = Some(early_result);
        }
        Ok(())
    }

    /// A delayed request of a process that is about to crash: the proxy holds it back until it arrives.
    pub(super) fn hold_at_proxy(&mut self, id: u32) -> Result<(), HarnessError> {
        let instance = self.tasks[&id].instance;
        self.tell_to_send(id, true)?;
        let holding = |event: &Event| matches!(event, Event::Holding { task } if *task == id);
        self.process(instance)?.expect(holding, "that it is ready to send")?;
        if let Some(proxy) = self.proxy(id)? {
            proxy.hold_requests();
        }
        self.process(instance)?.tell(&Command::Release { task: id })?;
        if !self.proxy(id)?.is_some_and(|proxy| proxy.wait_until_lost(WAIT_MAX)) {
            return Err(HarnessError::new("the proxy had no request to hold back"));
        }
        // A request may consist of several TCP segments.
        std::thread::sleep(Duration::from_millis(20));
        if let Some(sent) = self.tasks.get_mut(&id).and_then(|task| task.sent.as_mut()) {
            sent.early_result = Some(EarlyResult::Kept);
        }
        Ok(())
    }

    /// Forwards the held request to its party.
    pub(super) fn forward_held(&mut self, id: u32, party: Party) -> Result<(), HarnessError> {
        let (instance, Party::Broker(broker)) = (self.tasks[&id].instance, party) else {
            return Ok(());
        };
        self.broker_changed = true;
        self.expire_ids_of(id)?;
        let orphaned_proxies = self.orphaned_proxies.get(&instance);
        let wire = orphaned_proxies.and_then(|orphaned_proxies| orphaned_proxies.get(usize::from(broker)));
        match wire.is_some_and(|wire| wire.forward_held(WAIT_MAX)) {
            true => Ok(()),
            false => Err(HarnessError::new("the held request has no answer")),
        }
    }

    pub(super) fn tell_to_send(&mut self, id: u32, hold: bool) -> Result<(), HarnessError> {
        self.expire_ids_of(id)?;
        let task = &self.tasks[&id];
        let instance = task.instance;
        let publishes = matches!(self.request_of(task), Some(Request::Publish { .. }));
        self.publications += u32::from(publishes);
        let command = Command::SendRequest {
            task: id,
            hold,
            publication: self.publications,
            now: self.now + self.lead,
        };
        self.process(instance)?.tell(&command)
    }

    /// Before a publish, expires message ids whose window is over.
    fn expire_ids_of(&mut self, id: u32) -> Result<(), HarnessError> {
        let task = &self.tasks[&id];
        let payload = task.sent.as_ref().map(|sent| sent.payload.clone());
        match (self.request_of(task), payload) {
            (Some(Request::Publish { destination, .. }), Some(Payload::Row(row))) => {
                self.expire_ids_for(destination, &row)
            }
            _ => Ok(()),
        }
    }

    /// Sends the request to its server. Returns the answer, or none if it waits for a lock.
    pub(super) fn send_request(&mut self, id: u32) -> Result<Option<Answer>, HarnessError> {
        self.tell_to_send(id, false)?;
        let instance = self.tasks[&id].instance;
        match self.party_of(id) {
            Some(Party::Database(_)) => self.await_statement(id),
            _ => {
                self.broker_changed = true;
                let reply = self
                    .process(instance)?
                    .expect(|event| Self::answered(event, id), "an answer")?;
                Ok(Some(self.settle(id, reply)))
            }
        }
    }

    /// Updates the deliveries after an answer.
    pub(super) fn settle(&mut self, id: u32, reply: Event) -> Answer {
        let Event::Answered { answer, closes, .. } = reply else {
            return Answer::failed(ErrorClass::Error, "no answer");
        };
        let payload = self.tasks[&id].sent.as_ref().map(|sent| sent.payload.clone());
        let request = self.request_of(&self.tasks[&id]);
        if let (Some(Request::Transaction { action, .. }), Answer::Ok(_)) = (&request, &answer) {
            self.transacted(id, action);
        }
        if let (Some(Payload::Delivery(queue, delivery)), Answer::Ok(_)) = (payload, &answer) {
            match request {
                Some(Request::Extend { .. }) => self.prolong((queue, delivery)),
                Some(Request::Nack { after: Some(after), .. }) => self.delayed((queue, delivery), after),
                _ => self.settled(id, (queue, delivery)),
            }
            match (request, self.tasks.get_mut(&id)) {
                (Some(Request::Ack(_)), Some(task)) => task.is_renewing = false,
                (
                    Some(Request::Nack {
                        after: None,
                        dead: false,
                        ..
                    }),
                    Some(task),
                ) => task.gave_back = true,
                _ => {}
            }
        }
        if closes {
            self.in_flight
                .retain(|(_, _), held| held.task != id || held.lease_ends.is_some());
        }
        answer
    }

    /// A broker transaction has begun or ended.
    fn transacted(&mut self, id: u32, action: &TransactionAction) {
        let Some(task) = self.tasks.get_mut(&id) else { return };
        let open = matches!(action, TransactionAction::Begin).then(Vec::new);
        let ended = std::mem::replace(&mut task.settles_at_commit, open);
        if matches!(action, TransactionAction::Commit) {
            for delivery in ended.unwrap_or_default() {
                self.settled(id, delivery);
            }
        }
    }

    pub(super) fn loses_reply(&self, id: u32) -> bool {
        self.fault_of(id, |fault| matches!(fault, Fault::LoseReply(_)))
            .is_some()
    }

    /// Lets the proxy drop the request or the reply. False if the request waits for a lock; its reply is dropped later.
    pub(super) fn drop_at_proxy(&mut self, id: u32, loss: Loss) -> Result<bool, HarnessError> {
        if self.proxy(id)?.is_none() {
            return Ok(true);
        }
        let instance = self.tasks[&id].instance;
        self.tell_to_send(id, true)?;
        let holding = |event: &Event| matches!(event, Event::Holding { task } if *task == id);
        self.process(instance)?.expect(holding, "that it is ready to send")?;
        if let Some(proxy) = self.proxy(id)? {
            proxy.lose(loss);
        }
        self.process(instance)?.tell(&Command::Release { task: id })?;
        let start = Instant::now();
        while !self
            .proxy(id)?
            .is_some_and(|proxy| proxy.wait_until_lost(POLL_INTERVAL))
        {
            if start.elapsed() > WAIT_MAX {
                return Err(HarnessError::new("the proxy had nothing to drop"));
            }
            self.receive_pid(id)?;
            if self.tasks[&id].pid.is_some_and(|pid| self.admin.waits_for_lock(pid)) {
                return Ok(false);
            }
        }
        self.broker_changed = true;
        self.process(instance)?.ask(&Command::CloseConnection { task: id })?;
        // The error message of the closed connection is not an answer.
        self.process(instance)?
            .receive(|event| Self::answered(event, id), Duration::ZERO)?;
        self.receive_pid(id)?;
        if let (Some(Party::Database(_)), Some(pid)) = (self.party_of(id), self.tasks[&id].pid) {
            self.await_session_end(pid);
        }
        Ok(true)
    }
}
