//! Finds out what the services still try to process at the end of a run: continues it for one more pass of each poller, after all
//! outages.
//!
//! A row is tried if a statement asks for it, a message if it is delivered, and both if a pass that has not ended, or an open or
//! prepared transaction, has them. Must not change the world of the run.

use super::agenda::AgendaEntry;
use super::kernel::{Budget, Kernel};
use super::recorder::Recorder;
use super::trace::{Event, EventKind, InstanceId};
use super::world::{Payload, RunningTask, TaskId, TaskState, World};
use crate::base::limits::ATTEMPT_EVENTS;
use crate::base::value::{Millis, Row, Value};
use crate::engine::database::Database;
use crate::model::program::{Instruction, Program, Request, TriggerKind};
use crate::model::sql::Statement;
use std::collections::BTreeSet;

/// Rows and messages that a service still tries to process.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Attempts {
    /// Everything that is left, if nothing more is known.
    pub everything: bool,
    /// Database, table and identity.
    rows: BTreeSet<(u16, u16, u64)>,
    /// Queue and number.
    messages: BTreeSet<(u16, u64)>,
    /// Messages that an undecided prepared transaction has acknowledged.
    in_doubt: BTreeSet<(u16, u64)>,
    /// Rows and messages in variables of passes that wait.
    held: Vec<Row>,
}

impl Attempts {
    #[cfg(feature = "test-rooms")]
    pub fn add_row(&mut self, database: u16, table: u16, identity: u64) {
        self.rows.insert((database, table, identity));
    }

    pub fn add_message(&mut self, queue: u16, number: u64) {
        self.messages.insert((queue, number));
    }

    pub fn has_row(&self, database: u16, table: u16, identity: u64, row: &Row) -> bool {
        let is_held = |held: &Row| {
            let mut common = held
                .names()
                .iter()
                .zip(held.values())
                .filter(|(name, _)| row.get(name).is_some());
            let mut any = false;
            let equal = common.all(|(name, value)| {
                any = true;
                row.get(name) == Some(value)
            });
            any && equal
        };
        self.everything || self.rows.contains(&(database, table, identity)) || self.held.iter().any(is_held)
    }

    /// True for a message that is tried, for those behind it, and for one that a prepared transaction holds.
    pub fn has_message(&self, queue: u16, number: u64) -> bool {
        let first = self.messages.range((queue, 0)..).next();
        let is_behind = first.is_some_and(|(of, first)| *of == queue && *first <= number);
        self.everything || is_behind || self.in_doubt.contains(&(queue, number))
    }
}

impl World {
    /// Work that the services still try to process.
    pub fn attempts(&self, program: &Program) -> Attempts {
        let mut recorder = AttemptRecorder::default();
        for task in self.tasks.values().filter(|task| task.is_at_work()) {
            self.note_work(program, task, &mut recorder);
        }
        for (database, schema) in (0..).zip(&program.databases) {
            for table in 0..schema.tables.len() as u16 {
                let pending = self.pending(database, table).into_iter();
                recorder
                    .found
                    .rows
                    .extend(pending.map(|row| (database, table, row.identity)));
            }
        }
        for queue in 0..program.queues.len() as u16 {
            let held = self.held(queue).filter_map(|held| held.message);
            let numbers = held.map(|message| (queue, u64::from(message.number)));
            recorder.found.in_doubt.extend(numbers);
        }
        let mut world = self.clone();
        let budget = Budget::events(ATTEMPT_EVENTS);
        let (events, work) = (
            world.events.saturating_add(budget.events),
            world.work_done() + budget.work,
        );
        let mut polled: BTreeSet<(InstanceId, u16)> = BTreeSet::new();
        while world.events < events && world.work_done() < work {
            let Some((at, entry)) = world.agenda.pop() else { break };
            world.now = world.now.max(at);

            let outage_ends = world.outages_end();
            let mut kernel = Kernel {
                program,
                world: &mut world,
                recorder: &mut recorder,
                budget,
            };
            if let AgendaEntry::Fire { instance, trigger, .. } = entry
                && matches!(kernel.trigger(instance, trigger), TriggerKind::Every(_))
            {
                if let Some(at) = outage_ends {
                    world.agenda.add_poll(at, entry);
                    continue;
                }
                if !polled.insert((instance, trigger)) {
                    continue;
                }
            }
            kernel.execute_due(entry);
        }
        recorder.found
    }

    /// End of the last outage that has begun and not ended.
    fn outages_end(&self) -> Option<Millis> {
        let down = self.down.iter().map(|down| down.until);
        let cuts = self.cuts.iter().map(|cut| cut.until);
        down.chain(cuts).filter(|until| *until > self.now).max()
    }

    /// The message, variables and statement of a pass that has not ended.
    fn note_work(&self, program: &Program, task: &RunningTask, recorder: &mut AttemptRecorder) {
        for (queue, delivery) in task.deliveries() {
            let message = self.queue(queue).message_of(delivery);
            recorder
                .found
                .messages
                .extend(message.map(|number| (queue, u64::from(number))));
        }
        task.locals
            .iter()
            .for_each(|value| collect_rows(value, &mut recorder.found.held));
        let Some(sent) = &task.request else { return };
        let service = &program.services[usize::from(self.instance(task.instance).service)];
        if let (
            Some(Instruction::Step {
                request: Request::Sql {
                    database, statement, ..
                },
                ..
            }),
            Payload::Sql(parameters),
        ) = (service.code.get(sent.pc as usize), &sent.payload)
        {
            recorder.statement(0, *database, self.database(*database), statement, parameters, self.now);
        }
    }
}

impl RunningTask {
    /// The pass waits for a party and has not ended.
    pub(super) fn is_at_work(&self) -> bool {
        matches!(
            self.state,
            TaskState::InFlight | TaskState::Waiting | TaskState::Answered | TaskState::Ready
        )
    }
}

fn collect_rows(value: &Value, rows: &mut Vec<Row>) {
    match value {
        Value::Row(row) => rows.push(row.clone()),
        Value::List(items) => items.iter().for_each(|item| collect_rows(item, rows)),
        _ => {}
    }
}

#[derive(Default)]
struct AttemptRecorder {
    found: Attempts,
}

impl Recorder for AttemptRecorder {
    fn event(&mut self, event: Event) {
        if let EventKind::Delivery { queue, message, .. } = event.kind {
            self.found.add_message(queue, u64::from(message));
        }
    }

    fn statement(
        &mut self,
        _: TaskId,
        index: u16,
        database: &Database,
        statement: &Statement,
        parameters: &[Value],
        now: Millis,
    ) {
        let asked = database.asked_rows(statement, parameters, now).into_iter();
        self.found
            .rows
            .extend(asked.map(|(table, identity)| (index, table, identity)));
    }
}
