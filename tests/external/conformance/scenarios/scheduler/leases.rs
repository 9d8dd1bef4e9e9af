//! Leases and nack delays of the brokers, in virtual time.

use super::super::protocol::{Answer, Command, Event};
use super::agenda::{AgendaEntry, LeaseRenewal};
use super::{HarnessError, InFlightDelivery, Party, Scheduler, TRAVEL, TaskState};
use crashpoint::base::value::Millis;
use crashpoint::model::program::{Fault, Instruction, StaleHandle};

impl Scheduler<'_> {
    /// Nack with delay: the message is redelivered after it.
    pub(super) fn delayed(&mut self, delivery: (u16, u32), after: Millis) {
        let (over, (queue, number)) = (self.now + after, delivery);
        if let Some(held) = self.in_flight.get_mut(&delivery) {
            held.lease_ends = Some(over);
            held.is_delayed = true;
            let delivery = number;
            self.agenda.add(over, AgendaEntry::LeaseEnds { queue, delivery });
        }
    }

    /// Renews a lease.
    pub(super) fn prolong(&mut self, delivery: (u16, u32)) {
        let schema = &self.program.queues[usize::from(delivery.0)];
        let lease = schema.rules.lease.unwrap_or(0);
        // A stale receipt handle may still be valid for its message.
        let same = |(key, held): &(&(u16, u32), &InFlightDelivery)| {
            key.0 == delivery.0 && Some(&held.publication) == self.delivered.get(&delivery)
        };
        let present =
            match self.in_flight.contains_key(&delivery) || schema.rules.stale_handle() != StaleHandle::Accepted {
                true => delivery,
                false => self.in_flight.iter().find(same).map_or(delivery, |(key, _)| *key),
            };
        if let Some(held) = self.in_flight.get_mut(&present).filter(|held| !held.is_delayed) {
            held.lease_ends = Some(self.now + lease);
        }
    }

    /// A lease ends in virtual time.
    pub(super) fn lease_ends(&mut self, queue: u16, delivery: u32) -> Result<(), HarnessError> {
        let Some(held) = self.in_flight.get(&(queue, delivery)) else {
            return Ok(());
        };
        if let Some(at) = held.lease_ends.filter(|at| *at > self.now) {
            self.agenda.add(at, AgendaEntry::LeaseEnds { queue, delivery });
            return Ok(());
        }
        if !held.ended {
            self.expire_leases(queue)?;
        }
        self.in_flight.remove(&(queue, delivery));
        self.count_event();
        self.broker_changed = true;
        self.assign()
    }

    /// Expires all leases and delays that are over at the broker.
    fn expire_leases(&mut self, queue: u16) -> Result<(), HarnessError> {
        let (mut over, mut running) = (Vec::new(), Vec::new());
        for ((of, _), held) in &mut self.in_flight {
            if *of != queue || held.ended {
                continue;
            }
            held.ended = held.lease_ends.is_some_and(|at| at <= self.now);
            let replies = if held.ended { &mut over } else { &mut running };
            replies.extend(held.reply.clone());
        }
        self.queues.expire_leases(&over, &running).map_err(HarnessError::new)
    }

    /// Renews a lease in the background of a pass.
    pub(super) fn renew(&mut self, renewal: LeaseRenewal) -> Result<(), HarnessError> {
        let Some(task) = self.tasks.get(&renewal.task) else {
            return Ok(());
        };
        let (instance, is_renewing, pass, state) = (task.instance, task.is_renewing, task.pass, task.state);
        let code = &self.service(instance).code;
        let Some(Instruction::Keep { step, every, times, .. }) = code.get(renewal.pc as usize).cloned() else {
            return Ok(());
        };
        if let Some(visit) = renewal.sent {
            return self.renewal_arrives(&renewal, (instance, step, visit), state);
        }
        if !is_renewing || pass != renewal.pass || times.is_some_and(|times| renewal.round > times) {
            return Ok(());
        }
        let visits = &mut self.instances[instance].visits[usize::from(step)];
        *visits += 1;
        let visit = *visits;
        let delay = self.delay_of(instance, step, visit);
        let arrives = LeaseRenewal {
            sent: Some(visit),
            ..renewal.clone()
        };
        self.agenda
            .add(self.now + TRAVEL + delay, AgendaEntry::Renew { renewal: arrives });
        let next = LeaseRenewal {
            round: renewal.round + 1,
            ..renewal
        };
        self.agenda
            .add(self.now + every.max(1), AgendaEntry::Renew { renewal: next });
        Ok(())
    }

    fn renewal_arrives(
        &mut self,
        renewal: &LeaseRenewal,
        (instance, step, visit): (usize, u16, u32),
        state: TaskState,
    ) -> Result<(), HarnessError> {
        let (queue, delivery) = renewal.delivery;
        let occurrence = (instance, step, visit);
        let fails = |fault: &Fault| matches!(fault, Fault::LoseRequest(_) | Fault::Refuse(_));
        let fault = self.fault_at(occurrence, fails);
        let broker = Party::Broker(self.program.queues[usize::from(queue)].broker);
        let frozen = self.instances[instance].paused_until > self.now;
        let mut well = false;
        if let Some(fault) = fault {
            self.injected[fault] = true;
        } else if !self.is_down(broker) && state != TaskState::Orphan && !frozen {
            let process = self.process(instance)?;
            process.tell(&Command::Renew {
                task: renewal.task,
                queue,
                delivery,
            })?;
            let task = renewal.task;
            let reply = process.expect(|event| Self::answered(event, task), "the renewal of a lease")?;
            well = matches!(
                reply,
                Event::Answered {
                    answer: Answer::Ok(_),
                    ..
                }
            );
            if well {
                self.prolong((queue, delivery));
            } else if let Some(task) = self.tasks.get_mut(&task) {
                task.is_renewing = false;
            }
        }
        self.count_event();
        self.count_failures(instance, step, well);
        Ok(())
    }
}
