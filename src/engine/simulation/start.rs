//! The start of a run, and each start of a process: memory and triggers.

use super::agenda::{Agenda, AgendaEntry};
use super::kernel::{Budget, Kernel};
use super::outside::OutsideState;
use super::process::LifeScope;
use super::recorder::NullRecorder;
use super::trace::{EventKind, InstanceId, Party};
use super::world::{ArmedFault, IdlePollers, Instance, Tasks, World};
use crate::base::copy_on_write::CopyOnWrite;
use crate::base::sorting::SharedSort;
use crate::base::value::{Millis, Name, Value};
use crate::engine::broker::Broker;
use crate::engine::database::Database;
use crate::model::expression::{Expr, Failure, evaluate};
use crate::model::program::{Fault, FaultLocation, Program, TriggerKind};
use crate::model::sql::DatabaseSchema;
use rpds::RedBlackTreeMap;
use std::cell::RefCell;
use std::rc::Rc;

/// The world before time 0: initial rows loaded, faults armed, first firings on the agenda in text order.
pub(super) fn begin(program: &Program, faults: &[Fault]) -> World {
    let mut world = World {
        now: 0,
        events: 0,
        agenda: Agenda::new(),
        instances: CopyOnWrite::default(),
        tasks: Tasks::new(),
        next_task: 1,
        databases: (0..program.databases.len())
            .map(|index| CopyOnWrite::from(load(program, index)))
            .collect(),
        broker: Broker::configured(program),
        outsides: program.outsides.iter().map(|_| OutsideState::new()).collect(),
        armed: Rc::new(faults.iter().map(|fault| ArmedFault::resolve(program, fault)).collect()),
        struck: Rc::new(vec![None; faults.len()]),
        down: Vec::new(),
        cuts: Vec::new(),
        fresh: RedBlackTreeMap::new(),
        async_publishes: RedBlackTreeMap::new(),
        next_publish_handle: 1,
        followers: Vec::new(),
        unreached: Vec::new(),
        idle_pollers: IdlePollers::default(),
        expected_change: None,
        poll_rounds: RedBlackTreeMap::new(),
        silent_changes: 0,
        spared_timeout: Millis::MAX,
        idle_events: 0,
        work: 0,
        stopped_statement: None,
        watch: None,
        failing_polls: RedBlackTreeMap::new(),
        watch_from: crate::base::limits::REPEATED_EVENTS,
        json_check_at: crate::base::limits::GROWING_JSON_EVENTS,
        line_counts: Default::default(),
    };
    schedule_timed_faults(&mut world, faults);
    for (index, service) in program.services.iter().enumerate() {
        for number in 1..=service.instances {
            let instance = Instance {
                service: index as u16,
                number,
                life: 0,
                up: false,
                paused_until: 0,
                shutdown: None,
                visits: Rc::new(vec![0; service.steps.len()]),
                memory: Rc::new(Vec::new()),
                known_destinations: Rc::default(),
                last_event: None,
                started_by: None,
                idle: Rc::new(vec![None; service.triggers.len()]),
                idle_epoch: Rc::new(vec![0; service.triggers.len()]),
            };
            world.instances.push(Rc::new(instance));
        }
    }
    Kernel {
        program,
        world: &mut world,
        // The start records no event.
        recorder: &mut NullRecorder,
        budget: Budget::events(0),
    }
    .start();
    world
}

/// [`check`] reports initial rows that a database refuses; a run continues without them.
fn load(program: &Program, index: usize) -> Database {
    let schema = &program.databases[index];
    Database::new(schema).unwrap_or_else(|_| {
        let without = DatabaseSchema {
            initial: Vec::new(),
            ..schema.clone()
        };
        // Only initial rows can be refused.
        Database::new(&without).expect("an empty database")
    })
}

/// Checks the initial rows: returns the first database that refuses them, and why.
pub fn check(program: &Program) -> Result<(), (Name, Failure)> {
    let refuses = |schema: &DatabaseSchema| {
        Database::new(schema)
            .err()
            .map(|failure| (schema.name.clone(), failure))
    };
    program.databases.iter().find_map(refuses).map_or(Ok(()), Err)
}

fn schedule_timed_faults(world: &mut World, faults: &[Fault]) {
    let mut timed: Vec<_> = (0..).zip(world.armed.iter()).collect();
    timed.sort_shared_by_key(|(_, armed)| armed.precedence());
    for (fault, _) in timed {
        if let FaultLocation::At(at) = faults[usize::from(fault)].location() {
            world.agenda.add(at, AgendaEntry::TimedFault { fault });
        }
    }
}

impl Kernel<'_> {
    fn start(&mut self) {
        for instance in 0..self.world.instances.len() as InstanceId {
            self.begin_life(instance, true);
        }
    }

    pub(super) fn restart(&mut self, instance: InstanceId, life: u32) {
        let state = self.world.instance(instance);
        let down_until = self.world.down_until(Party::Service(state.service));
        if let Some(until) = down_until.filter(|until| *until > self.world.now) {
            // The service is down: the instance restarts with it.
            return self.world.agenda.add(until, AgendaEntry::Restart { instance, life });
        }
        if state.life == life && !state.up {
            let (cause, is_first) = (state.last_event, state.life == 0);
            let kind = if is_first { EventKind::Start } else { EventKind::Restart };
            let event = self.record_for(instance, cause, kind);
            self.world.instance_mut(instance).started_by = Some(event);
            self.abort_abandoned_transactions(instance);
            self.begin_life(instance, false);
        }
    }

    /// Resets memory and schedules triggers. `at` requests come from outside: they are scheduled at the start of the run, also for a
    /// service that starts later, and are not repeated after a restart.
    fn begin_life(&mut self, instance: InstanceId, start_of_run: bool) {
        let state = self.world.instance(instance);
        let (service, life) = (&self.program.services[usize::from(state.service)], state.life);
        let is_late = start_of_run && service.from > 0;
        if is_late {
            self.world
                .agenda
                .add(service.from, AgendaEntry::Restart { instance, life });
        } else {
            self.reset_memory(instance);
        }
        for (index, trigger) in service.triggers.iter().enumerate() {
            let fire = AgendaEntry::Fire {
                instance,
                trigger: index as u16,
                life,
                round: 1,
            };
            match &trigger.kind {
                TriggerKind::At { at, .. } if start_of_run => self.world.agenda.add(*at, fire),
                TriggerKind::At { .. } | TriggerKind::Handle { .. } | TriggerKind::Stop | TriggerKind::Keep { .. } => {}
                _ if is_late => {}
                TriggerKind::Every(_) => self.world.agenda.add_poll(self.world.now, fire),
                TriggerKind::Start | TriggerKind::Receive { .. } | TriggerKind::Follow { .. } => {
                    self.world.agenda.add(self.world.now, fire);
                }
            }
        }
    }

    fn reset_memory(&mut self, instance: InstanceId) {
        let service = &self.program.services[usize::from(self.world.instance(instance).service)];
        let memory: Vec<Value> = service
            .memory
            .iter()
            .map(|(_, initial)| self.initial(instance, initial))
            .collect();
        let state = self.world.instance_mut(instance);
        state.up = true;
        state.memory = Rc::new(memory);
    }

    fn initial(&mut self, instance: InstanceId, expr: &Expr) -> Value {
        let scope = LifeScope {
            world: self.world,
            program: self.program,
            instance,
            fresh: RefCell::new(self.world.fresh.clone()),
        };
        let value = evaluate(expr, &scope).unwrap_or(Value::Null);
        self.world.fresh = scope.fresh.into_inner();
        value
    }
}
