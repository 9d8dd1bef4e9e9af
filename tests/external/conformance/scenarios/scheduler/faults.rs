//! Fault injection into real processes and connections: SIGKILL, SIGSTOP, proxies.

use super::agenda::AgendaEntry;
use super::{HarnessError, Party, Scheduler, TRAVEL, TaskState};
use crashpoint::base::value::Millis;
use crashpoint::model::program::{Fault, FaultTime, Side, StepName, StepVisits, TriggerKind};
use std::time::{Duration, Instant};

const WAIT_MAX: Duration = Duration::from_secs(5);

impl Scheduler<'_> {
    fn step(&self, name: &StepName) -> Option<(usize, u16)> {
        let id = self.program.step_id(name)?;
        Some((usize::from(id.instance), id.step))
    }

    /// Injects the faults at this crash point. True if the process crashed or froze.
    pub(super) fn inject_at(&mut self, id: u32, side: Side, step: u16, visit: u32) -> Result<bool, HarnessError> {
        let Some(instance) = self.tasks.get(&id).map(|task| task.instance) else {
            return Ok(true);
        };
        for index in 0..self.faults.len() {
            let fault = self.faults[index].clone();
            let point = match &fault {
                Fault::Crash(point, _) | Fault::Pause(point, _) => point,
                Fault::Down(_, FaultTime::Point(point), _) => point,
                _ => continue,
            };
            let here = point.side == side && point.step.visit == visit;
            if self.injected[index] || !here || self.step(&point.step) != Some((instance, step)) {
                continue;
            }
            self.injected[index] = true;
            if side == Side::During && !matches!(fault, Fault::Down(..)) {
                self.send_early(id)?;
            }
            match fault {
                Fault::Crash(_, restart) => {
                    self.count_event();
                    self.stop(instance, restart.map(|time| self.now + time))?;
                    return Ok(true);
                }
                Fault::Pause(_, time) => {
                    self.pause(instance, time)?;
                    return Ok(true);
                }
                Fault::Down(name, _, time) => {
                    if let Some(party) = self.program.party(&name) {
                        self.go_down(party, time)?;
                    }
                }
                _ => {}
            }
            if self.tasks.get(&id).is_none_or(|task| task.state == TaskState::Orphan) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Index of a fault of this kind for this occurrence of a step.
    pub(super) fn fault_at(&self, occurrence: (usize, u16, u32), which: impl Fn(&Fault) -> bool) -> Option<usize> {
        let (instance, step, visit) = occurrence;
        let hit = |(index, fault): &(usize, &Fault)| {
            let (Fault::LoseRequest(visits)
            | Fault::LoseReply(visits)
            | Fault::Refuse(visits)
            | Fault::Delay(visits, _)) = fault
            else {
                return false;
            };
            let StepVisits { first, and_all_later } = visits;
            let same = self.step(first) == Some((instance, step));
            let visited = first.visit == visit || (*and_all_later && visit > first.visit);
            same && visited && which(fault) && (*and_all_later || !self.injected[*index])
        };
        self.faults.iter().enumerate().find(hit).map(|(index, _)| index)
    }

    pub(super) fn fault_of(&self, id: u32, which: impl Fn(&Fault) -> bool) -> Option<usize> {
        let task = self.tasks.get(&id)?;
        let sent = task.sent.as_ref()?;
        self.fault_at((task.instance, sent.step, sent.visit?), which)
    }

    pub(super) fn mark_injected(&mut self, id: u32, which: impl Fn(&Fault) -> bool) {
        if let Some(fault) = self.fault_of(id, which) {
            self.injected[fault] = true;
        }
    }

    pub(super) fn delay_of(&mut self, instance: usize, step: u16, visit: u32) -> Millis {
        let delays = |fault: &Fault| matches!(fault, Fault::Delay(..));
        let Some(fault) = self.fault_at((instance, step, visit), delays) else {
            return 0;
        };
        self.injected[fault] = true;
        match self.faults[fault] {
            Fault::Delay(_, time) => time,
            _ => 0,
        }
    }

    /// Kills the process. Requests that it has sent are still completed.
    pub(super) fn stop(&mut self, instance: usize, restart_at: Option<Millis>) -> Result<(), HarnessError> {
        let state = &mut self.instances[instance];
        state.life += 1;
        state.paused_until = 0;
        let life = state.life;
        if let Some(at) = restart_at {
            self.agenda.add(at, AgendaEntry::Restart { instance, life });
        }
        let tasks: Vec<u32> = self
            .tasks
            .iter()
            .filter(|(_, t)| t.instance == instance)
            .map(|(id, _)| *id)
            .collect();
        for line in &mut self.waiting_receivers {
            line.retain(|id| !tasks.contains(id));
        }
        self.followers.retain(|id| !tasks.contains(id));
        self.flush(instance, true)?;
        let of_instance = tasks.clone();
        // Requests that left the process before the crash still arrive, also those of the same instant.
        for id in self.requests_in_flight(instance) {
            let late = self.tasks[&id].sent.as_ref().is_some_and(|sent| sent.late);
            match self.party_of(id) {
                Some(Party::Broker(_)) if late => self.hold_at_proxy(id)?,
                _ => self.send_early(id)?,
            }
        }
        self.end_connections(|task| of_instance.contains(&task), |scheduler| scheduler.kill(instance))?;
        self.await_listeners()?;
        let mut callers = Vec::new();
        for id in tasks {
            let local = self.party_of(id).is_none();
            let Some(task) = self.tasks.get_mut(&id) else { continue };
            callers.extend(task.caller);
            match task.state {
                TaskState::Waiting | TaskState::InFlight if !local => task.state = TaskState::Orphan,
                TaskState::Orphan => {}
                _ => _ = self.tasks.remove(&id),
            }
        }
        self.retry_when_up.retain(|id| self.tasks.contains_key(id));
        for caller in callers {
            self.callee_crashed(caller);
        }
        self.check_waiting()
    }

    /// Sends SIGKILL and waits until PostgreSQL has noticed: an idle session ends, a session that waits for a lock
    /// stays.
    fn kill(&mut self, instance: usize) -> Result<(), HarnessError> {
        let Some(mut process) = self.instances[instance].process.take() else {
            return Ok(());
        };
        process.kill();
        self.orphaned_proxies
            .insert(instance, std::mem::take(&mut process.brokers));
        for pid in std::mem::take(&mut process.pids) {
            let start = Instant::now();
            while self.admin.has_session(pid) && !self.admin.waits_for_lock(pid) {
                if start.elapsed() > WAIT_MAX {
                    return Err(HarnessError::new("a session outlives its client"));
                }
                std::thread::sleep(Duration::from_millis(1));
            }
        }
        Ok(())
    }

    fn callee_crashed(&mut self, caller: u32) {
        match self.tasks.get(&caller).map(|task| task.state) {
            Some(TaskState::InFlight) => {
                self.record_failure(caller);
                self.answer_late(caller);
            }
            Some(TaskState::Orphan) => _ = self.tasks.remove(&caller),
            _ => {}
        }
    }

    fn pause(&mut self, instance: usize, time: Millis) -> Result<(), HarnessError> {
        // Requests that left the process before the pause still arrive.
        for id in self.requests_in_flight(instance) {
            self.send_early(id)?;
        }
        self.flush(instance, false)?;
        self.count_event();
        let until = self.now + time;
        let state = &mut self.instances[instance];
        state.paused_until = until;
        let life = state.life;
        if let Some(process) = &state.process {
            process.freeze();
        }
        self.agenda.add(until, AgendaEntry::Resume { instance, life });
        self.begin_silence(instance, time);
        Ok(())
    }

    /// Tasks with a request on its way.
    fn requests_in_flight(&self, instance: usize) -> Vec<u32> {
        let leaves = |id: &u32, task: &super::Task| {
            let sent = task.sent.as_ref().is_some_and(|sent| sent.early_result.is_none());
            task.instance == instance && task.state == TaskState::InFlight && sent && !self.calls.contains_key(id)
        };
        let requests_in_flight = self.tasks.iter().filter(|(id, task)| leaves(id, task));
        requests_in_flight.map(|(id, _)| *id).collect()
    }

    pub(super) fn resume(&mut self, instance: usize, life: u32) -> Result<(), HarnessError> {
        let now = self.now;
        let state = &mut self.instances[instance];
        if state.life == life
            && state.paused_until <= now
            && let Some(process) = &state.process
        {
            process.thaw();
            self.count_event();
            // Its consumers can receive again.
            self.broker_changed = true;
            self.end_silence(instance)?;
        }
        Ok(())
    }

    pub(super) fn restart(&mut self, instance: usize, life: u32) -> Result<(), HarnessError> {
        let service = Party::Service(self.instances[instance].service as u16);
        let until = self
            .down
            .iter()
            .filter(|(party, ..)| *party == service)
            .map(|(.., until)| *until)
            .max();
        if let Some(until) = until.filter(|until| *until > self.now) {
            self.agenda.add(until, AgendaEntry::Restart { instance, life });
            return Ok(());
        }
        if self.instances[instance].life == life && self.instances[instance].process.is_none() {
            self.count_event();
            self.start_instance(instance, false)?;
        }
        Ok(())
    }

    /// The connection between a task and a party is closed: its deliveries are requeued.
    pub(super) fn break_connection(&mut self, id: u32, party: Option<Party>) -> Result<(), HarnessError> {
        match party {
            Some(Party::Database(_)) => {
                if let Some(pid) = self.tasks.get(&id).and_then(|task| task.pid) {
                    self.await_session_end(pid);
                }
            }
            Some(Party::Broker(broker)) => {
                self.end_connections(|task| task == id, |_| Ok(()))?;
                let from = |queue: u16| self.program.queues[usize::from(queue)].broker;
                let Some(task) = self.tasks.get(&id) else { return Ok(()) };
                let TriggerKind::Receive { queue, .. } = *self.trigger(task.instance, task.trigger) else {
                    return Ok(());
                };
                let listens = self.listens(queue);
                if from(queue) == broker && (task.is_waiting || !task.fetched.is_empty()) {
                    for line in &mut self.waiting_receivers {
                        line.retain(|other| *other != id);
                    }
                    if let Some(task) = self.tasks.get_mut(&id) {
                        task.is_waiting = false;
                        // A listener keeps what it has received.
                        if !listens {
                            task.connection += 1;
                            task.fetched.clear();
                        }
                    }
                    self.await_listeners()?;
                    self.agenda.add(self.now + TRAVEL, AgendaEntry::Ask { task: id });
                }
            }
            _ => {}
        }
        Ok(())
    }
}
