//! Starts processes and fires their triggers.

use super::super::protocol::{Command, Init};
use super::super::proxy::{Patterns, Proxy};
use super::agenda::AgendaEntry;
use super::process::Process;
use super::{HarnessError, Scheduler, TRAVEL, Task, TaskState};
use crashpoint::model::program::TriggerKind;
use std::collections::VecDeque;

/// NATS clients and servers also send pings.
const NATS: Patterns = Patterns {
    request: b"PUB ",
    answer: b"MSG ",
};

impl Scheduler<'_> {
    pub(super) fn start_instance(&mut self, instance: usize, first: bool) -> Result<(), HarnessError> {
        let process = self.start_process(instance)?;
        let state = &mut self.instances[instance];
        state.process = Some(process);
        let life = state.life;
        let triggers: Vec<TriggerKind> = self.service(instance).triggers.iter().map(|t| t.kind.clone()).collect();
        for (index, trigger) in (0..).zip(triggers) {
            let fire = AgendaEntry::Fire {
                instance,
                trigger: index,
                life,
                round: 1,
            };
            match trigger {
                TriggerKind::At { at, .. } if first => self.agenda.add(at, fire),
                TriggerKind::At { .. } | TriggerKind::Handle { .. } | TriggerKind::Stop | TriggerKind::Keep { .. } => {}
                TriggerKind::Every(_) => self.agenda.add_poll(self.now, fire),
                _ => self.agenda.add(self.now, fire),
            }
        }
        Ok(())
    }

    fn start_process(&self, instance: usize) -> Result<Process, HarnessError> {
        let proxy = |to, patterns| Proxy::new(&self.context.runtime, to, patterns).map_err(HarnessError::new);
        let patterns = match self.context.system {
            "jetstream" | "nats" => NATS,
            _ => Patterns::default(),
        };
        let databases: Result<Vec<_>, _> = self
            .program
            .databases
            .iter()
            .map(|_| proxy(self.context.postgres, Patterns::default()))
            .collect();
        let brokers: Result<Vec<_>, _> = self
            .program
            .brokers
            .iter()
            .map(|_| proxy(self.context.broker, patterns))
            .collect();
        let (databases, brokers) = (databases?, brokers?);
        let ports = databases.iter().map(Proxy::port);
        let init = Init {
            text: self.context.text.clone(),
            system: self.context.system.to_string(),
            service: self.instances[instance].service,
            number: self.instances[instance].number,
            databases: ports.zip(self.admin.schemas().iter().cloned()).collect(),
            brokers: brokers.iter().map(Proxy::port).collect(),
            heartbeat: self.heartbeat(),
            outside: self.outside.port(),
            prefix: self.context.prefix.clone(),
        };
        // A stopped server needs no blocking proxy.
        let cut = self.context.server_control.is_none();
        for (index, proxy) in databases.iter().enumerate() {
            proxy.set_down(cut && self.is_down(super::Party::Database(index as u16)));
        }
        for (index, proxy) in brokers.iter().enumerate() {
            proxy.set_down(cut && self.is_down(super::Party::Broker(index as u16)));
        }
        let mut process = Process::start(databases, brokers)?;
        process.ask(&Command::Init(init))?;
        Ok(process)
    }

    pub(super) fn fire(&mut self, instance: usize, trigger: u16, life: u32, round: u32) -> Result<(), HarnessError> {
        let kind = self.trigger(instance, trigger).clone();
        let up = self.instances[instance].process.is_some();
        if let TriggerKind::At { times, every, .. } = kind {
            if round < times {
                let again = AgendaEntry::Fire {
                    instance,
                    trigger,
                    life,
                    round: round + 1,
                };
                self.agenda.add(self.now + every, again);
            }
            if !up {
                self.count_event();
                return Ok(());
            }
        } else if self.instances[instance].life != life || !up {
            return Ok(());
        }
        let task = self.new_task(instance, trigger);
        match kind {
            TriggerKind::Receive { .. } | TriggerKind::Follow { .. } => {
                self.set(task, TaskState::Idle);
                self.agenda.add(self.now + TRAVEL, AgendaEntry::Ask { task });
                Ok(())
            }
            _ => self.start(task, Vec::new()),
        }
    }

    pub(super) fn new_task(&mut self, instance: usize, trigger: u16) -> u32 {
        let id = self.next_task;
        self.next_task += 1;
        let live = !matches!(self.trigger(instance, trigger), TriggerKind::Every(_));
        let task = Task {
            instance,
            trigger,
            state: TaskState::Ready,
            live,
            begun: false,
            requests: 0,
            wanted: None,
            sent: None,
            answer: None,
            deliveries: Vec::new(),
            position: None,
            is_waiting: false,
            fetched: VecDeque::new(),
            connection: 0,
            pass: 1,
            is_renewing: false,
            settles_at_commit: None,
            gave_back: false,
            setbacks: 0,
            rests_until: 0,
            caller: None,
            arguments: None,
            wait: 0,
            waits_since: None,
            pid: None,
            began_in: self.idle_pollers.0,
        };
        self.tasks.insert(id, task);
        id
    }
}
