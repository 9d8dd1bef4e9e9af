//! Scheduler of a cell: lets real processes act one at a time, in the order of virtual time.
//!
//! It uses the engine's time rules (1 ms per message, timers, restarts) and stops every process at every crash point.
//! The effects and answers of requests come from the real servers. Real time passes only where a server uses its own
//! clock: heartbeats, deduplication, deadlocks. Must not depend on the engine's prediction or on the rules of a product.

mod agenda;
mod async_publish;
mod collect;
mod dedupe_windows;
mod down;
mod effects;
mod error;
mod faults;
mod followers;
mod heartbeats;
mod leases;
mod local;
mod lock_waits;
mod lookup;
mod observed_world;
mod passes;
mod process;
mod queues;
mod sending;
mod start;
mod steps;
mod task;

use super::admin_session::AdminSession;
use super::broker::Queues;
use super::outside::{Call, Outside};
use super::protocol::Fresh;
use super::proxy::Proxy;
use super::server_control::ServerControl;
use super::written::ServerDefaults;
use agenda::{Agenda, AgendaEntry};
use async_publish::AsyncPublish;
use crashpoint::base::value::Millis;
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::model::program::{Fault, FaultTime, Program, TriggerKind};
pub use error::HarnessError;
pub use observed_world::ObservedWorld;
use process::Process;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use std::time::{Duration, Instant};
pub use steps::makes_live;
use task::{EarlyResult, InFlightDelivery, Instance, SentRequest, Task, TaskState};
use tokio::runtime::Handle;

pub use crashpoint::engine::simulation::trace::Party;

/// The engine's travel time of a message, request timeout and deadlock timeout.
const TRAVEL: Millis = 1;
const TIMEOUT: Millis = 5_000;
const DEADLOCK_AFTER: Millis = 1_000;

/// Bounds of a cell.
const CELL_TIME_MAX: Duration = Duration::from_secs(240);
const TURNS: u32 = 20_000;

/// Configuration of a cell.
pub struct CellContext<'m> {
    pub runtime: Handle,
    pub text: String,
    pub system: &'static str,
    pub is_quorum: bool,
    pub defaults: ServerDefaults,
    /// Prefix of all names of this cell.
    pub prefix: String,
    pub postgres: u16,
    pub broker: u16,
    pub monitoring: u16,
    /// Control of the servers, if the cell runs alone.
    pub server_control: Option<&'m ServerControl>,
    /// Pauses between messages, so that their ids differ in age.
    pub spaced_out: bool,
    /// Prints each agenda entry.
    pub trace: bool,
}

pub struct Scheduler<'m> {
    context: CellContext<'m>,
    program: Rc<Program>,
    faults: Vec<Fault>,
    injected: Vec<bool>,
    admin: AdminSession,
    queues: Queues,
    outside: Outside,
    observed: ObservedWorld,
    agenda: Agenda,
    now: Millis,
    /// Remaining travel time of a request that is sent early.
    lead: Millis,
    /// Number of events so far, counted like the engine's.
    events: u32,
    instances: Vec<Instance>,
    tasks: BTreeMap<u32, Task>,
    next_task: u32,
    fresh: Fresh,
    /// By queue, consumers in the order in which they began to wait.
    waiting_receivers: Vec<VecDeque<u32>>,
    async_publishes: BTreeMap<u32, AsyncPublish>,
    /// Followers that wait for the next change.
    followers: Vec<u32>,
    in_flight: BTreeMap<(u16, u32), InFlightDelivery>,
    /// By delivery, the number of its publish.
    delivered: BTreeMap<(u16, u32), u32>,
    deliveries: Vec<u32>,
    /// By queue and message id, the last acceptance.
    ids: BTreeMap<(u16, String), dedupe_windows::Accepted>,
    /// A waiting consumer may have a message since the last check.
    broker_changed: bool,
    /// Number of publishes so far.
    publications: u32,
    calls: BTreeMap<u32, Call>,
    silences: Vec<heartbeats::Silence>,
    /// Instances and brokers that have closed their connections with them, until the processes notice.
    disconnected: Vec<(usize, u16)>,
    /// Broker proxies of killed processes, by instance.
    orphaned_proxies: BTreeMap<usize, Vec<Proxy>>,
    down: Vec<(Party, Millis, Millis)>,
    retry_when_up: Vec<u32>,
    idle_pollers: (u64, u32),
    started_at: Instant,
}

impl<'m> Scheduler<'m> {
    pub fn new(
        context: CellContext<'m>,
        program: Rc<Program>,
        faults: Vec<Fault>,
        admin: AdminSession,
        queues: Queues,
    ) -> Result<Scheduler<'m>, HarnessError> {
        let observed = ObservedWorld::new(&program, &admin)?;
        let mut instances = Vec::new();
        for (service, of) in program.services.iter().enumerate() {
            for number in 1..=of.instances {
                instances.push(Instance {
                    service,
                    number,
                    life: 0,
                    paused_until: 0,
                    process: None,
                    visits: vec![0; of.steps.len()],
                    idle_epoch: vec![0; of.triggers.len()],
                    repeated_failure: None,
                });
            }
        }
        let mut agenda = Agenda::default();
        for (index, fault) in faults.iter().enumerate() {
            if let Fault::Down(_, FaultTime::At(at), _) | Fault::Cut(_, _, FaultTime::At(at), _) = fault {
                agenda.add(*at, AgendaEntry::Fault { fault: index });
            }
        }
        Ok(Scheduler {
            outside: Outside::new(Rc::clone(&program)).map_err(HarnessError::new)?,
            waiting_receivers: program.queues.iter().map(|_| VecDeque::new()).collect(),
            deliveries: vec![0; program.queues.len()],
            injected: vec![false; faults.len()],
            context,
            program,
            faults,
            admin,
            queues,
            observed,
            agenda,
            now: 0,
            lead: 0,
            events: 0,
            instances,
            tasks: BTreeMap::new(),
            next_task: 1,
            fresh: Fresh::new(),
            async_publishes: BTreeMap::new(),
            followers: Vec::new(),
            in_flight: BTreeMap::new(),
            delivered: BTreeMap::new(),
            ids: BTreeMap::new(),
            broker_changed: false,
            publications: 0,
            calls: BTreeMap::new(),
            silences: Vec::new(),
            disconnected: Vec::new(),
            orphaned_proxies: BTreeMap::new(),
            down: Vec::new(),
            retry_when_up: Vec::new(),
            idle_pollers: (0, 0),
            started_at: Instant::now(),
        })
    }

    /// Runs the cell and returns the final state. Errors: the harness failed.
    pub fn run(mut self) -> Result<ObservedWorld, HarnessError> {
        let ended = self.run_to_its_end();
        let back: Result<(), HarnessError> =
            (self.down.clone().into_iter()).try_for_each(|(party, ..)| self.server_up(party));
        // All processes must have ended before the final state is read.
        let stopped = self.end_connections(
            |_| true,
            |scheduler| {
                for instance in &mut scheduler.instances {
                    instance.process = None;
                }
                Ok(())
            },
        );
        let found = back
            .and(ended)
            .and_then(|ended| stopped.and_then(|()| self.finish(ended)));
        self.admin.clear();
        self.queues.clear();
        found.map(|()| self.observed)
    }

    fn run_to_its_end(&mut self) -> Result<Ended, HarnessError> {
        for instance in 0..self.instances.len() {
            match self.service(instance).from {
                0 => self.start_instance(instance, true)?,
                from => self.agenda.add(from, AgendaEntry::Restart { instance, life: 0 }),
            }
        }
        for _ in 0..TURNS {
            if let Some(ended) = self.turn()? {
                return Ok(ended);
            }
            if self.started_at.elapsed() > CELL_TIME_MAX {
                return Err(HarnessError::new("the cell takes too long"));
            }
        }
        Err(HarnessError::new("the cell has too many events"))
    }

    fn turn(&mut self) -> Result<Option<Ended>, HarnessError> {
        self.assign()?;
        let Some(at) = self.agenda.next_at() else {
            return Ok(Some(Ended::Rest));
        };
        if self.pass_silence(self.program.until.map_or(at, |until| until.min(at)))? {
            return Ok(None);
        }
        match self.program.until {
            Some(until) if at > until => {
                self.now = until;
                return Ok(Some(Ended::Until));
            }
            None if self.agenda.only_polls() && self.pollers_are_idle() => {
                return Ok(Some(Ended::Rest));
            }
            _ => {}
        }
        let Some((at, entry)) = self.agenda.pop() else {
            return Ok(None);
        };
        self.now = at;
        if self.context.trace {
            println!("{at:>8} {entry:?}");
        }
        if !self.defer_while_frozen(&entry) {
            self.handle_entry(entry)?;
        }
        Ok(None)
    }

    /// True if every poller has found nothing, or has only read for a long time, as one that reads its own position does.
    fn pollers_are_idle(&self) -> bool {
        const UNCHANGED_MAX: Millis = 5 * 60_000;
        self.idle_pollers.1 >= self.agenda.polls()
            || self.now - self.observed.last_change().max(self.agenda.last_outage_end) > UNCHANGED_MAX
    }

    fn defer_while_frozen(&mut self, entry: &AgendaEntry) -> bool {
        let instance = match entry {
            AgendaEntry::Fire { instance, .. } => Some(*instance),
            AgendaEntry::Reply { task, .. }
            | AgendaEntry::Continue { task }
            | AgendaEntry::Ask { task }
            | AgendaEntry::Deliver { task, .. } => self.tasks.get(task).map(|task| task.instance),
            AgendaEntry::Renew { renewal } if renewal.sent.is_none() => {
                self.tasks.get(&renewal.task).map(|t| t.instance)
            }
            _ => None,
        };
        let Some(instance) = instance else { return false };
        let until = self.instances[instance].paused_until;
        if until <= self.now {
            return false;
        }
        let polls = match entry {
            AgendaEntry::Fire { trigger, .. } => matches!(self.trigger(instance, *trigger), TriggerKind::Every(_)),
            _ => false,
        };
        match polls {
            true => self.agenda.add_poll(until, entry.clone()),
            false => self.agenda.add(until, entry.clone()),
        }
        true
    }

    fn handle_entry(&mut self, entry: AgendaEntry) -> Result<(), HarnessError> {
        match entry {
            AgendaEntry::Fire {
                instance,
                trigger,
                life,
                round,
            } => self.fire(instance, trigger, life, round),
            AgendaEntry::Arrive { task, request } => self.arrive(task, request),
            AgendaEntry::Finish { task, request } => self.finished(task, request),
            AgendaEntry::Reply { task, request, answer } => self.reply(task, request, answer),
            AgendaEntry::Continue { task } => self.advance(task),
            AgendaEntry::Ask { task } => self.ask(task),
            AgendaEntry::Deliver { task, handed } => self.deliver(task, handed),
            AgendaEntry::LeaseEnds { queue, delivery } => self.lease_ends(queue, delivery),
            AgendaEntry::Deadlock { task, wait } => self.deadlock(task, wait),
            AgendaEntry::Renew { renewal } => self.renew(renewal),
            AgendaEntry::Publish { number, answer } => self.advance_publish(number, answer),
            AgendaEntry::Restart { instance, life } => self.restart(instance, life),
            AgendaEntry::Resume { instance, life } => self.resume(instance, life),
            AgendaEntry::Fault { fault } => self.timed_fault(fault),
            AgendaEntry::Up { party } => self.up(party),
        }
    }
}
