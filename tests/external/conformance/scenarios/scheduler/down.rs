//! Fault `down`: kills a service, stops a server, or blocks it with a proxy.

use super::super::protocol::Command;
use super::agenda::AgendaEntry;
use super::{HarnessError, Party, Scheduler, TaskState};
use crashpoint::base::value::Millis;
use crashpoint::model::program::Fault;

impl Scheduler<'_> {
    pub(super) fn is_down(&self, party: Party) -> bool {
        self.down.iter().any(|(down, ..)| *down == party)
    }

    pub(super) fn timed_fault(&mut self, fault: usize) -> Result<(), HarnessError> {
        if let Fault::Down(name, _, time) = self.faults[fault].clone()
            && let Some(party) = self.program.party(&name)
        {
            self.go_down(party, time)?;
        }
        Ok(())
    }

    /// Takes a party down: closes all its connections, or kills the processes of a service.
    pub(super) fn go_down(&mut self, party: Party, time: Millis) -> Result<(), HarnessError> {
        let until = self.now + time;
        self.count_event();
        self.down.push((party, self.now, until));
        self.agenda.add(until, AgendaEntry::Up { party });
        match party {
            Party::Service(service) => {
                for instance in 0..self.instances.len() {
                    let state = &self.instances[instance];
                    if state.service == usize::from(service) && state.process.is_some() {
                        self.count_event();
                        self.stop(instance, Some(until))?;
                    }
                }
            }
            Party::Database(database) => {
                let (cut_off, others) = std::mem::take(&mut self.followers)
                    .into_iter()
                    .partition(|id| self.follows(*id, database));
                self.followers = others;
                let cut_off: Vec<u32> = cut_off;
                self.retry_when_up.extend(cut_off);
                self.server_down(party);
            }
            Party::Broker(broker) => {
                let of_broker = |queue: usize| self.program.queues[queue].broker == broker;
                let cut_off: Vec<u32> = (0..self.waiting_receivers.len())
                    .filter(|queue| of_broker(*queue))
                    .flat_map(|queue| std::mem::take(&mut self.waiting_receivers[queue]))
                    .collect();
                for id in &cut_off {
                    if let Some(task) = self.tasks.get_mut(id) {
                        task.is_waiting = false;
                    }
                }
                self.retry_when_up.extend(cut_off);
                self.end_connections(
                    |_| true,
                    |scheduler| {
                        scheduler.server_down(party);
                        Ok(())
                    },
                )?;
            }
            Party::Outside(_) => {}
        }
        self.time_out_publishes(party)?;
        let with: Vec<u32> = self
            .tasks
            .keys()
            .copied()
            .filter(|id| self.is_with(*id, party))
            .collect();
        for id in with {
            self.record_failure(id);
            match self.tasks.get(&id).map(|task| task.state) {
                Some(TaskState::Orphan) => _ = self.tasks.remove(&id),
                _ => self.answer_late(id),
            }
        }
        Ok(())
    }

    fn is_with(&self, id: u32, party: Party) -> bool {
        let with =
            |task: &super::Task| matches!(task.state, TaskState::InFlight | TaskState::Waiting | TaskState::Orphan);
        self.tasks.get(&id).is_some_and(with) && self.party_of(id) == Some(party)
    }

    /// Stops the server if the cell has it alone; otherwise a proxy blocks it.
    fn server_down(&mut self, party: Party) {
        match self.context.server_control {
            Some(server_control) => server_control.stop(party),
            None => self.set_reachable(party, false),
        }
    }

    pub(super) fn server_up(&mut self, party: Party) -> Result<(), HarnessError> {
        let Some(server_control) = self.context.server_control else {
            self.set_reachable(party, true);
            return Ok(());
        };
        server_control.start(party).map_err(HarnessError::new)?;
        match party {
            Party::Database(_) => self.admin.reconnect(self.context.postgres).map_err(HarnessError::new),
            Party::Broker(_) => self.queues.reconnect(self.context.broker).map_err(HarnessError::new),
            Party::Outside(_) | Party::Service(_) => Ok(()),
        }
    }

    fn set_reachable(&mut self, party: Party, through: bool) {
        for process in self.instances.iter().filter_map(|instance| instance.process.as_ref()) {
            if let Some(proxy) = process.proxy(party) {
                proxy.set_down(!through);
            }
        }
    }

    /// An outage is long enough for each running process to notice that its connections are closed.
    fn await_disconnects(&mut self, party: Party) -> Result<(), HarnessError> {
        let (database, broker) = match party {
            Party::Database(database) => (Some(database), None),
            Party::Broker(broker) => (None, Some(broker)),
            Party::Outside(_) | Party::Service(_) => return Ok(()),
        };
        let awake = self.instances.iter_mut().filter(|of| of.paused_until < self.now);
        for process in awake.filter_map(|instance| instance.process.as_mut()) {
            process.ask(&Command::AwaitDisconnect { database, broker })?;
        }
        Ok(())
    }

    pub(super) fn up(&mut self, party: Party) -> Result<(), HarnessError> {
        let now = self.now;
        self.down.retain(|(down, _, until)| *down != party || *until > now);
        if self.is_down(party) || matches!(party, Party::Service(_)) {
            return Ok(());
        }
        self.count_event();
        self.await_disconnects(party)?;
        self.server_up(party)?;
        self.collect(Some(party))?;
        for task in std::mem::take(&mut self.retry_when_up) {
            self.agenda.add(now, AgendaEntry::Ask { task });
        }
        Ok(())
    }
}
