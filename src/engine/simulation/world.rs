//! The world: the complete state of a run at one instant, as a value.
//!
//! Cloning is cheap (clones share what has not changed), so branches and time travel are clones.

mod armed_fault;
mod connection;
mod instance;
mod line_counts;
mod publish;
mod request;
mod task;
mod tasks;
mod watch;

pub(super) use armed_fault::{ArmedFault, ArmedSite, hash_party_into};
pub(super) use connection::{Connection, ConnectionRole, Connections};
pub use instance::{Instance, Shutdown};
pub(super) use line_counts::LineCounts;
pub(super) use publish::{AsyncPublish, Executed, PublishResult, PublishStage, Sending};
pub(super) use request::{BatchEntry, BatchRequest, Payload, SentRequest};
pub use task::TaskId;
pub(super) use task::{HandedDelivery, RunningTask, TaskState};
pub(super) use tasks::Tasks;
pub(super) use watch::{DrawCounts, IdMask, StepRole, Tally, Watch};
pub(crate) use watch::{RepeatedWork, Repetition};

use super::agenda::{Agenda, AgendaEntry};
use super::outside::OutsideState;
use super::trace::{InstanceId, Party};
use crate::base::copy_on_write::CopyOnWrite;
use crate::base::fact::{EventId, Fact, Log};
use crate::base::sorting::SharedSort;
use crate::base::value::{Millis, Name, Row, Value};
use crate::engine::broker::{Broker, GroupState, HeldMessage, Queue};
use crate::engine::database::{Database, PendingRow};
use crate::model::expression::Failure;
use crate::model::program::{Program, Relation};
use rpds::RedBlackTreeMap;
use std::rc::Rc;

/// The state of a run between two entries of the agenda.
#[derive(Clone, Debug)]
pub struct World {
    pub(super) now: Millis,
    /// Events recorded so far; the next event's number.
    pub(super) events: EventId,
    pub(super) agenda: Agenda,
    pub(super) instances: CopyOnWrite<Vec<Rc<Instance>>>,
    pub(super) tasks: Tasks,
    pub(super) next_task: TaskId,
    pub(super) databases: Vec<CopyOnWrite<Database>>,
    pub(super) broker: Broker,
    pub(super) outsides: Vec<OutsideState>,
    pub(super) armed: Rc<Vec<ArmedFault>>,
    /// By fault: the event of its first strike.
    pub(super) struck: Rc<Vec<Option<EventId>>>,
    pub(super) down: Vec<DownTime>,
    pub(super) cuts: Vec<Cut>,
    /// Counters of `fresh(prefix)`.
    pub(super) fresh: RedBlackTreeMap<Rc<str>, i64>,
    /// Asynchronous publishes in flight and their publisher confirms, by handle.
    pub(super) async_publishes: RedBlackTreeMap<u32, AsyncPublish>,
    pub(super) next_publish_handle: u32,
    /// Followers that wait for the next commit.
    pub(super) followers: Vec<TaskId>,
    /// Receivers and followers whose party is unreachable. They ask again when one comes back.
    pub(super) unreached: Vec<TaskId>,
    pub(super) idle_pollers: IdlePollers,
    pub(super) expected_change: Option<ExpectedChange>,
    /// The last round of each poller.
    pub(super) poll_rounds: RedBlackTreeMap<(InstanceId, u16), PollRound>,
    /// Changes of a memory, and uses of `now()` in a program. No event records them.
    pub(super) silent_changes: u64,
    /// The first time at which a longer pause or cut would have ended a connection. It is no part of the state.
    pub(super) spared_timeout: Millis,
    /// Events that only mark idle polls, or belong to futile retries.
    pub(super) idle_events: EventId,
    /// Work so far (instructions, agenda entries, requests, values), limited by the budget.
    pub(super) work: u64,
    /// Line of the statement that reached the limit of steps. The run ends there: the limit caused the failure, not the design.
    pub(super) stopped_statement: Option<u32>,
    /// Only in long runs: from `watch_from` events on.
    pub(super) watch: Option<Watch>,
    pub(super) watch_from: EventId,
    /// Number of events at the next look for JSON that grows.
    pub(super) json_check_at: EventId,
    pub(super) line_counts: LineCounts,
    /// The pollers whose last pass failed before it had found a row. No event records that.
    pub(super) failing_polls: RedBlackTreeMap<(InstanceId, u16), (u32, Rc<Failure>)>,
}

/// Pollers that have changed nothing since the last change; decides whether a run is quiescent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct IdlePollers {
    /// Number of the current stretch without a change.
    pub epoch: u64,
    pub pollers: u32,
}

/// A change that a poll will make by chance; see `chance`. It only saves trying the rounds again, and is no part of the state.
#[derive(Clone, Copy, Debug)]
pub(super) struct ExpectedChange {
    /// The stretch without a change in which it was found.
    pub epoch: u64,
    pub by: Millis,
}

/// A round of a poller; see `idle_rounds`.
#[derive(Clone, Debug)]
pub(super) struct PollRound {
    /// The count of changes when it began.
    pub changes: u64,
    pub began: Millis,
    /// Its duration, if it has ended without work.
    pub idle_for: Option<Millis>,
    /// The same of the round before, if nothing has changed since that began.
    pub last_took: Option<Millis>,
    /// The prefix of each id that it has drawn while it had no work.
    pub drawn: Vec<Name>,
}

/// A party that is down.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct DownTime {
    pub party: Party,
    pub since: Millis,
    pub until: Millis,
}

/// Network partition between two parties.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Cut {
    pub between: (Party, Party),
    pub until: Millis,
    pub fault: u16,
}

pub type QueueState<'a> = &'a Queue;

impl World {
    pub fn now(&self) -> Millis {
        self.now
    }

    /// Work so far, with the rows that databases visited.
    pub(super) fn work_done(&self) -> u64 {
        self.work + self.databases.iter().map(|database| database.visited()).sum::<u64>()
    }

    /// Line of the statement at which the run was stopped, because it reached the limit of steps.
    pub(crate) fn stopped_statement(&self) -> Option<u32> {
        self.stopped_statement
    }

    pub fn event_count(&self) -> EventId {
        self.events
    }

    /// All facts of a relation: commits of a table (also for `Changes`), messages accepted by a queue, outside effects.
    pub fn facts(&self, relation: Relation) -> &Log<Fact> {
        match relation {
            Relation::Table { database, table } | Relation::Changes { database, table } => {
                self.databases[usize::from(database)].facts(table)
            }
            Relation::Queue(queue) | Relation::Dead(queue) => self.broker.facts(queue),
            Relation::Outside(outside) => self.outsides[usize::from(outside)].facts(),
        }
    }

    /// Number of the calls that an outside party has recognised by their key, and not carried out. 0 for other relations.
    pub fn dropped_calls(&self, relation: Relation) -> usize {
        match relation {
            Relation::Outside(outside) => self.outsides[usize::from(outside)].dropped_calls,
            _ => 0,
        }
    }

    pub fn database(&self, database: u16) -> &Database {
        &self.databases[usize::from(database)]
    }

    /// Committed rows in the order of insertion, with their identities.
    pub fn rows(&self, database: u16, table: u16) -> Vec<(u64, Row)> {
        self.database(database)
            .rows(table)
            .map(|(identity, row)| (identity, row.clone()))
            .collect()
    }

    /// Prepared transactions that are not decided: database and identifier.
    pub fn in_doubt(&self) -> impl Iterator<Item = (u16, &Name)> {
        let databases = (0..).zip(&self.databases);
        databases.flat_map(|(index, database)| database.in_doubt().map(move |identifier| (index, identifier)))
    }

    /// Prepared transactions that are not decided: broker and identifier.
    pub fn brokers_in_doubt(&self) -> impl Iterator<Item = (u16, &Name)> {
        self.broker.in_doubt()
    }

    /// Consumer groups of a partitioned queue by group number; empty before its first use.
    pub fn groups(&self, queue: u16) -> Vec<GroupState> {
        self.broker.groups(queue)
    }

    /// Messages of a queue that transactions hold: publishes, and acknowledgements of prepared transactions.
    pub fn held(&self, queue: u16) -> impl Iterator<Item = HeldMessage<'_>> {
        self.broker.held(queue)
    }

    /// Rows that open transactions have changed.
    pub fn pending(&self, database: u16, table: u16) -> Vec<PendingRow> {
        self.database(database).pending(table)
    }

    /// The instance behind a database session or a receiver.
    pub fn instance_of(&self, session: TaskId) -> Option<InstanceId> {
        self.tasks.get(&session).map(|task| task.instance)
    }

    pub fn queue(&self, queue: u16) -> QueueState<'_> {
        self.broker.queue(queue)
    }

    /// Dead letters of a queue: in its dead-letter queue, or kept by the queue itself.
    pub fn dead_letters(&self, program: &Program, queue: u16) -> Vec<&crate::engine::broker::Message> {
        let mut found: Vec<_> = self.queue(queue).dead().collect();
        let others = (0..program.queues.len() as u16).filter(|other| *other != queue);
        for other in others.filter(|other| self.broker.queue(*other).has_taken_foreign()) {
            found.extend(self.queue(other).present().filter(|message| message.origin.0 == queue));
        }
        found
    }

    pub fn instance(&self, instance: InstanceId) -> &Instance {
        &self.instances[usize::from(instance)]
    }

    pub(super) fn instance_mut(&mut self, instance: InstanceId) -> &mut Instance {
        Rc::make_mut(&mut self.instances[usize::from(instance)])
    }

    pub fn instances(&self) -> impl Iterator<Item = &Instance> {
        self.instances.iter().map(Rc::as_ref)
    }

    /// Requests that wait for a lock: instance, source line, time of sending.
    pub fn lock_waits(&self) -> Vec<(InstanceId, u32, Millis)> {
        let waiting = |task: &&RunningTask| task.state == TaskState::Waiting || (task.state == TaskState::Orphan);
        let describe = |task: &RunningTask| {
            task.request
                .as_ref()
                .map(|sent| (task.instance, sent.line, sent.sent_at))
        };
        self.tasks.values().filter(waiting).filter_map(describe).collect()
    }

    /// Whether each fault has struck, in the order of the run's faults.
    pub fn strikes(&self) -> impl Iterator<Item = bool> + '_ {
        self.struck.iter().map(Option::is_some)
    }

    /// True while a fault lasts: a party is down or cut off, or a process is paused or waits for its restart.
    pub fn has_outage(&self) -> bool {
        let restarts = |entry: &AgendaEntry| matches!(entry, AgendaEntry::Restart { .. });
        self.has_unreachable_party() || self.has_pause() || self.agenda.entries().any(|(_, entry)| restarts(entry))
    }

    pub(super) fn has_unreachable_party(&self) -> bool {
        !self.down.is_empty() || !self.cuts.is_empty()
    }

    pub(super) fn has_pause(&self) -> bool {
        self.instances.iter().any(|instance| instance.paused_until > self.now)
    }

    /// True also without faults.
    pub fn last_fault_has_struck(&self) -> bool {
        self.struck.last().is_none_or(Option::is_some)
    }

    /// Matching tasks, ordered by instance and trigger, not by the time of their start.
    pub(super) fn tasks_where(&self, fits: impl Fn(&RunningTask) -> bool) -> Vec<TaskId> {
        let mut found: Vec<(InstanceId, u16, TaskId)> = Vec::with_capacity(self.tasks.len());
        let fitting = self.tasks.iter().filter(|(_, task)| fits(task));
        found.extend(fitting.map(|(id, task)| (task.instance, task.trigger, *id)));
        found.sort_shared();
        found.into_iter().map(|(.., id)| id).collect()
    }

    /// Quiescent: only polling is left, and every poller has changed nothing since the last change.
    pub fn is_quiescent(&self) -> bool {
        self.only_polls() && self.idle_pollers.pollers >= self.agenda.polls()
    }

    /// True if only polls and void timers are left.
    fn only_polls(&self) -> bool {
        self.agenda.only_polls_and_timers() && (self.agenda.timers() == 0 || !self.broker.waits_for_time())
    }

    /// The agenda has no work and no polls left.
    pub(super) fn is_over(&self) -> bool {
        self.agenda.polls() == 0 && self.only_polls()
    }

    /// End of a party's down time, if it is down.
    pub fn down_until(&self, party: Party) -> Option<Millis> {
        let of_party = self.down.iter().filter(|down| down.party == party);
        of_party.map(|down| down.until).max()
    }

    /// Local variables of an instance's current passes, by name.
    pub fn variables(&self, program: &Program, instance: InstanceId) -> Vec<(Name, Value)> {
        let service = &program.services[usize::from(self.instance(instance).service)];
        let mut shown = Vec::new();
        for task in self
            .tasks
            .values()
            .filter(|t| t.instance == instance && t.state != TaskState::Orphan)
        {
            let named = service.local_names.iter().zip(&task.locals);
            let known = named.filter(|(name, value)| !name.is_empty() && **value != Value::Null);
            shown.extend(known.map(|(name, value)| (name.clone(), value.clone())));
        }
        shown
    }
}
