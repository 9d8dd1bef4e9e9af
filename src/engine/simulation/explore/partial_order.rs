//! Orders of simultaneous agenda entries that can lead to different states (partial-order reduction).
//!
//! Entries with disjoint footprints commute. At each instant it is enough to try every entry of one *persistent set*
//! first: the first entry and all that conflict with it, directly or through others. Entries added within the instant
//! touch no more than the entry that added them.
//!
//! The footprint of an entry is an upper bound. If that conflicts, the entry is executed on a clone: an entry that only
//! takes a process to its next request touches nothing but the process, in any order, unless another entry touches that
//! process. If a fault can strike there, the footprint of a crash is added, because the run under that fault branches
//! into the same orders.

use super::super::agenda::{AgendaEntry, AgendaKey};
use super::super::injection::FaultFilter;
use super::super::kernel::{Budget, Kernel};
use super::super::recorder::NullRecorder;
use super::super::step::party_of;
use super::super::trace::{InstanceId, Party};
use super::super::world::{RunningTask, TaskId, TaskState, World};
use super::footprint::{EVERYTHING, Footprint, Footprints, NOTHING, ProcessFootprint};
use crate::base::value::Millis;
use crate::model::program::{Fault, FaultKind, Instruction, Program, Relation, StepName, StepVisits, TriggerKind};
use std::cell::OnceCell;

#[derive(Clone, Debug)]
pub(in super::super) struct PartialOrder {
    map: Footprints,
    budget: Budget,
    /// Some fault kinds can stop more than one process.
    stops_several_processes: bool,
}

/// An entry of the instant, with its footprint.
struct SimultaneousEntry<'a> {
    key: AgendaKey,
    entry: &'a AgendaEntry,
    estimate: Footprint,
    exact: OnceCell<Footprint>,
}

impl PartialOrder {
    /// `compared`: groups of relations whose facts are compared with one another, each relation in one at most.
    pub fn new(program: &Program, compared: &[Vec<Relation>], filters: &[FaultFilter], budget: Budget) -> PartialOrder {
        PartialOrder {
            map: Footprints::new(program, compared),
            budget,
            stops_several_processes: filters.iter().any(|filter| filter.kind.names_party()),
        }
    }

    /// The other entries of this instant that must also be tried first; empty if the first entry commutes with all.
    /// `before` and `after` are the worlds around the first entry. `may_crash`: faults can still be added.
    pub fn alternatives(&self, program: &Program, before: &World, after: &World, may_crash: bool) -> Vec<AgendaKey> {
        let simultaneous = before.coming();
        let [(_, first), rest @ ..] = &*simultaneous else {
            return Vec::new();
        };
        let rest: Vec<SimultaneousEntry> = rest
            .iter()
            .map(|(key, entry)| self.simultaneous(program, before, *key, entry))
            .collect();
        // Grow the persistent set until no other entry conflicts with it.
        let mut persistent = self.footprint_after(program, before, after, first, may_crash);
        let mut included = vec![false; rest.len()];
        let exact = |place: usize| self.exact((program, before), first, &rest, place, may_crash);
        let conflicts = |place: usize, with: Footprint| {
            rest[place].estimate.conflicts_with(with) && exact(place).conflicts_with(with)
        };
        while let Some(next) = (0..rest.len()).find(|next| !included[*next] && conflicts(*next, persistent)) {
            included[next] = true;
            persistent = persistent.union(exact(next));
        }
        let keys = rest.iter().zip(included).filter(|(_, included)| *included);
        keys.map(|(other, _)| other.key).collect()
    }

    fn simultaneous<'a>(
        &self,
        program: &Program,
        before: &World,
        key: AgendaKey,
        entry: &'a AgendaEntry,
    ) -> SimultaneousEntry<'a> {
        SimultaneousEntry {
            key,
            entry,
            estimate: self.upper_bound(program, before, entry),
            exact: OnceCell::new(),
        }
    }

    /// Executes the entry on a clone, unless other entries of the instant may change its effect.
    fn exact(
        &self,
        (program, before): (&Program, &World),
        first: &AgendaEntry,
        rest: &[SimultaneousEntry],
        place: usize,
        may_crash: bool,
    ) -> Footprint {
        let candidate = &rest[place];
        *candidate.exact.get_or_init(|| {
            let Some(own) = self.process_of(before, candidate.entry).map(|process| process.own) else {
                return candidate.estimate;
            };
            let mut others = rest.iter().enumerate().filter(|(other, _)| *other != place);
            let of_first = self.upper_bound(program, before, first);
            if of_first.conflicts_with(own) || others.any(|(_, other)| other.estimate.conflicts_with(own)) {
                return candidate.estimate;
            }
            let mut after = before.clone();
            after.agenda.bring_forward(candidate.key);
            let mut kernel = Kernel {
                program,
                world: &mut after,
                recorder: &mut NullRecorder,
                budget: self.budget,
            };
            match kernel.turn() {
                None => self.footprint_after(program, before, &after, candidate.entry, may_crash),
                Some(_) => candidate.estimate,
            }
        })
    }

    /// The process that an entry continues.
    fn process_of(&self, world: &World, entry: &AgendaEntry) -> Option<ProcessFootprint> {
        let instance = match entry {
            AgendaEntry::Fire { instance, .. } => Some(*instance),
            AgendaEntry::Reply { task, .. } | AgendaEntry::Continue { task } | AgendaEntry::Deliver { task, .. } => {
                world.instance_of(*task)
            }
            _ => None,
        };
        instance.map(|instance| self.process(instance))
    }

    fn process(&self, instance: InstanceId) -> ProcessFootprint {
        self.map.processes[usize::from(instance)]
    }

    /// Footprint of an entry before its execution.
    fn upper_bound(&self, program: &Program, world: &World, entry: &AgendaEntry) -> Footprint {
        let reach = |instance: InstanceId| self.process(instance).reach;
        match entry {
            AgendaEntry::Fire { instance: at, .. }
            | AgendaEntry::Restart { instance: at, .. }
            | AgendaEntry::Resume { instance: at, .. } => reach(*at),
            AgendaEntry::Reply { task, .. } | AgendaEntry::Continue { task } | AgendaEntry::Deliver { task, .. } => {
                world.instance_of(*task).map_or(NOTHING, reach)
            }
            AgendaEntry::Ask { task } => world
                .tasks
                .get(task)
                .map_or(NOTHING, |task| self.fetch_footprint(program, world, task)),
            AgendaEntry::Arrive { task, .. }
            | AgendaEntry::Finish { task, .. }
            | AgendaEntry::Woken { task, .. }
            | AgendaEntry::Deadlock { task, .. } => world
                .tasks
                .get(task)
                .map_or(NOTHING, |found| self.request_footprint(program, world, *task, found)),
            AgendaEntry::Offer { queue, .. }
            | AgendaEntry::LeaseEnds { queue, .. }
            | AgendaEntry::DelayOver { queue, .. }
            | AgendaEntry::Expires { queue, .. } => self.queue(program, *queue),
            _ => EVERYTHING,
        }
    }

    fn queue(&self, program: &Program, queue: u16) -> Footprint {
        self.map.brokers[usize::from(program.queues[usize::from(queue)].broker)]
    }

    fn fetch_footprint(&self, program: &Program, world: &World, task: &RunningTask) -> Footprint {
        let process = self.process(task.instance);
        let service = &program.services[usize::from(world.instance(task.instance).service)];
        match service.triggers[usize::from(task.trigger)].kind {
            // The receiver may begin a pass with a message from its buffer.
            TriggerKind::Receive { .. } if !task.fetched.is_empty() => process.reach,
            TriggerKind::Receive { queue, .. } => process.own.union(self.queue(program, queue)),
            _ => process.reach,
        }
    }

    /// Footprint of a request at its party.
    fn request_footprint(&self, program: &Program, world: &World, id: TaskId, task: &RunningTask) -> Footprint {
        let process = self.process(task.instance);
        // After the request the party ends everything else that the crashed process left open.
        if task.state == TaskState::Orphan {
            return process.reach;
        }
        let Some(sent) = task.request.as_ref() else {
            return process.own;
        };
        let service = world.instance(task.instance).service;
        let request = match program.services[usize::from(service)].code.get(sent.pc as usize) {
            Some(Instruction::Step { request, .. }) => request,
            _ => return process.own,
        };
        process.own.union(match party_of(program, request, &sent.payload) {
            Some(Party::Database(database)) => {
                let within = world.database(database).in_transaction(id);
                let statement = self.map.statement(service, sent.pc, within, has_lock_waits(world));
                statement.unwrap_or_else(|| self.map.database(database))
            }
            Some(Party::Broker(broker)) => self.map.brokers[usize::from(broker)],
            Some(Party::Outside(outside)) => self.map.outsides[usize::from(outside)],
            Some(Party::Service(_)) => EVERYTHING,
            // A local step.
            None => NOTHING,
        })
    }

    /// Footprint of an executed entry: only its process, if that got no further than its next request.
    fn footprint_after(
        &self,
        program: &Program,
        before: &World,
        after: &World,
        entry: &AgendaEntry,
        may_crash: bool,
    ) -> Footprint {
        let task = match entry {
            AgendaEntry::Reply { task, .. } | AgendaEntry::Continue { task } | AgendaEntry::Deliver { task, .. } => {
                Some(*task)
            }
            AgendaEntry::Fire { .. } => after.tasks.newest().filter(|task| *task >= before.next_task),
            _ => None,
        };
        let only_sent_request = task.and_then(|id| {
            let task = after.tasks.get(&id)?;
            let travels = task.request.as_ref().is_some_and(|sent| !sent.payload.is_local());
            let same_pass = before.tasks.get(&id).is_none_or(|earlier| earlier.pass == task.pass);
            let asked = task.state == TaskState::InFlight && travels && same_pass && before.struck == after.struck;
            // A fault with `+` strikes again without a new entry in `struck`.
            let may_copy = before.armed.iter().any(|armed| armed.kind == FaultKind::DeliverAgain);
            let process = self.process(task.instance);
            // An answer can abort a transaction at a broker.
            (asked && !process.uses_fresh && !may_copy && !task.connections.has_aborted()).then_some(
                match (may_crash, self.stops_several_processes || has_lock_waits(before)) {
                    (false, _) => process.own,
                    (true, false) => process.crash,
                    (true, true) => return None,
                },
            )
        });
        only_sent_request.unwrap_or_else(|| self.upper_bound(program, before, entry))
    }
}

/// The end of a transaction can then continue other statements.
fn has_lock_waits(world: &World) -> bool {
    let mut tasks = world.tasks.values();
    tasks.any(|task| matches!(task.state, TaskState::Waiting | TaskState::Orphan))
}

/// A difference from the default order of simultaneous entries.
#[derive(Clone, Debug, PartialEq)]
pub struct Reordering {
    pub at: Millis,
    /// Delays that reproduce this order in a normal run, provided that only requests are overtaken and 1 ms changes
    /// nothing else.
    pub delays: Vec<Fault>,
}

impl Reordering {
    /// Executes an entry first at its instant.
    pub(super) fn putting_first(program: &Program, world: &World, key: AgendaKey) -> Reordering {
        let simultaneous = world.coming();
        let overtaken = simultaneous.iter().take_while(|(other, _)| *other != key);
        let delays = overtaken.filter_map(|(_, entry)| match entry {
            AgendaEntry::Arrive { task, .. } => delayed(program, world, *task),
            _ => None,
        });
        Reordering {
            at: key.0,
            delays: delays.collect(),
        }
    }
}

/// The shortest delay of the request that a task has sent.
fn delayed(program: &Program, world: &World, task: TaskId) -> Option<Fault> {
    let task = world.tasks.get(&task)?;
    let sent = task.request.as_ref()?;
    let instance = world.instance(task.instance);
    let service = &program.services[usize::from(instance.service)];
    let first = StepName {
        service: service.name.clone(),
        instance: instance.number,
        step: service.steps[usize::from(sent.step)].clone(),
        visit: sent.visit?,
    };
    let visits = StepVisits {
        first,
        and_all_later: false,
    };
    Some(Fault::Delay(visits, 1))
}

/// Replaces relations by those that hold their facts, and merges groups that overlap.
pub(super) fn merged(groups: &[Vec<Relation>]) -> Vec<Vec<Relation>> {
    let mut merged: Vec<Vec<Relation>> = Vec::new();
    for group in groups {
        let mut group: Vec<Relation> = group.iter().copied().map(holder_of_facts).collect();
        let (shared, apart): (Vec<_>, Vec<_>) = merged
            .into_iter()
            .partition(|other| other.iter().any(|relation| group.contains(relation)));
        group.extend(shared.into_iter().flatten());
        merged = apart;
        merged.push(group);
    }
    merged
}

/// A table holds the facts of its changes, a queue those of its dead letters.
fn holder_of_facts(relation: Relation) -> Relation {
    match relation {
        Relation::Changes { database, table } => Relation::Table { database, table },
        Relation::Dead(queue) => Relation::Queue(queue),
        other => other,
    }
}
