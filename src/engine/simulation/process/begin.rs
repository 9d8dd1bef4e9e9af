//! Passes begin: a trigger fires, or a receiver or follower gets work. With prefetch a receiver holds several messages.

use super::super::agenda::AgendaEntry;
use super::super::kernel::Kernel;
use super::super::timing::TRAVEL;
use super::super::trace::{EventKind, InstanceId, Party};
use super::super::world::{Connections, HandedDelivery, RunningTask, TaskId, TaskState};
use crate::base::fact::EventId;
use crate::base::value::{Millis, Row, Value};
use crate::engine::broker::InFlight;
use crate::engine::invariant::Asserted;
use crate::model::expression::{Scope, Slot};
use crate::model::program::settings::OtherRule;
use crate::model::program::{FollowStart, TriggerKind};
use rpds::Queue as Fifo;
use std::rc::Rc;

impl Kernel<'_> {
    pub(in crate::engine::simulation) fn fire(&mut self, instance: InstanceId, trigger: u16, life: u32, round: u32) {
        let program = self.program;
        let service = &program.services[usize::from(self.world.instance(instance).service)];
        let fired = &service.triggers[usize::from(trigger)];
        if let TriggerKind::At { .. } = fired.kind {
            self.schedule_next_input(self.world.now, instance, trigger, life, round);
            if !self.world.instance(instance).up || self.is_stopping(instance) {
                self.record(Some(instance), None, EventKind::RequestRefused { line: fired.line });
                return;
            }
        } else if self.world.instance(instance).life != life || !self.world.instance(instance).up {
            return;
        }
        if matches!(fired.kind, TriggerKind::Every(_)) && self.skip_idle_rounds(instance, trigger, life) {
            return;
        }
        let task = self.new_task(instance, trigger);
        match fired.kind {
            TriggerKind::Receive { .. } | TriggerKind::Follow { .. } => {
                self.set_state(task, TaskState::Idle);
                self.world
                    .agenda
                    .add(self.world.now + TRAVEL, AgendaEntry::Ask { task });
            }
            _ => self.run_instructions(task),
        }
    }

    /// Adds the round of an `at` trigger that follows the one at this time, if there is one.
    pub(in crate::engine::simulation) fn schedule_next_input(
        &mut self,
        at: Millis,
        instance: InstanceId,
        trigger: u16,
        life: u32,
        round: u32,
    ) {
        if let TriggerKind::At { times, every, .. } = *self.trigger(instance, trigger)
            && round < times
        {
            let next = AgendaEntry::Fire {
                instance,
                trigger,
                life,
                round: round + 1,
            };
            self.world.agenda.add(at.saturating_add(every), next);
        }
    }

    pub(in crate::engine::simulation) fn new_task(&mut self, instance: InstanceId, trigger: u16) -> TaskId {
        let id = self.world.next_task;
        self.world.next_task += 1;
        let state = self.world.instance(instance);
        let service = &self.program.services[usize::from(state.service)];
        let fired = &service.triggers[usize::from(trigger)];
        let task = RunningTask {
            instance,
            trigger,
            parent: None,
            children: Vec::new(),
            pc: fired.entry,
            locals: vec![Value::Null; usize::from(service.locals)],
            state: TaskState::Ready,
            live: !matches!(fired.kind, TriggerKind::Every(_)),
            begun: false,
            answer: None,
            request: None,
            failed_line: 0,
            requests: 0,
            last_event: state.started_by,
            delivery: None,
            batch: Vec::new(),
            receiver: None,
            handlers: 0,
            collects_until: 0,
            entries: Vec::new(),
            entries_since: None,
            failed_attempts: 0,
            in_line: false,
            fetched: Fifo::new(),
            position: None,
            pass: 1,
            renewing: false,
            commit_is_due: false,
            gave_back: false,
            setbacks: 0,
            rests_until: 0,
            connections: Connections::default(),
            caller: None,
            returned: Value::Null,
            wait: 0,
            round_began: self.world.now,
            began_in: self.world.idle_pollers.epoch,
        };
        self.world.tasks.insert(id, task);
        id
    }

    /// A receiver with room in its prefetch buffer, or an idle follower, asks for the next message or change.
    pub(in crate::engine::simulation) fn ask(&mut self, id: TaskId) {
        let Some(task) = self.world.tasks.get(&id) else { return };
        let (instance, trigger, state) = (task.instance, task.trigger, task.state);
        if self.is_stopping(instance) {
            return;
        }
        match *self.trigger(instance, trigger) {
            TriggerKind::Receive { queue, group, .. } if task.receiver.is_none() => {
                if state == TaskState::Idle && !task.fetched.is_empty() && task.rests_until <= self.world.now {
                    // The wait after a failed pass is over, a batching window has closed, or a handler is free.
                    self.begin_passes(id);
                }
                // A fault may have ended the process in that pass.
                let Some(task) = self.world.tasks.get(&id) else { return };
                // A listener gets every message at once, whether it has room or not.
                let room = self.room(task) > 0 && !self.is_stalled(id, task, queue) || self.listens(queue);
                if task.state == TaskState::Orphan || !room {
                    return;
                }
                if task.in_line {
                    return self.rejoin_group(id, queue, group);
                }
                let broker = Party::Broker(self.program.queues[usize::from(queue)].broker);
                if self.is_down(broker) || self.cut_between(instance, broker).is_some() {
                    return self.ask_without_broker(id, queue);
                }
                self.set_in_line(id, true);
                let mut events = Vec::new();
                if let Some(group) = group {
                    self.join_group(id, queue, group, &mut events);
                }
                self.world
                    .broker
                    .receive(&self.program.queues, queue, id, self.stamp(), &mut events);
                self.process_broker_events(events, None);
            }
            TriggerKind::Follow { database, table, .. } if state == TaskState::Idle => {
                self.fetch_change(id, instance, database, table)
            }
            _ => {}
        }
    }

    /// The rest of a poll is in the process already. For anything else the receiver waits until it reaches the broker again.
    fn ask_without_broker(&mut self, id: TaskId, queue: u16) {
        let (stamp, mut events) = (self.stamp(), Vec::new());
        if self
            .world
            .broker
            .receive_polled(&self.program.queues, queue, id, stamp, &mut events)
        {
            self.set_in_line(id, true);
        } else {
            self.world.unreached.push(id);
        }
        self.process_broker_events(events, None);
    }

    /// True if the receivers of a queue only listen: at-most-once delivery.
    pub(in crate::engine::simulation) fn listens(&self, queue: u16) -> bool {
        self.program.queues[usize::from(queue)].rules.at_most_once
    }

    pub(in crate::engine::simulation) fn set_in_line(&mut self, id: TaskId, in_line: bool) {
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.in_line = in_line;
        }
    }

    pub(super) fn fetch_change(&mut self, id: TaskId, instance: InstanceId, database: u16, table: u16) {
        let party = Party::Database(database);
        if self.is_down(party) || self.cut_between(instance, party).is_some() {
            self.world.unreached.push(id);
            return;
        }
        let position = match self.world.tasks.get(&id).asserted().and_then(|task| task.position) {
            Some(position) => position,
            None => self.first_position(id, database),
        };
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.position = Some(position);
        }
        if position < self.world.databases[usize::from(database)].facts(table).len() {
            self.world
                .agenda
                .add(self.world.now + TRAVEL, AgendaEntry::Continue { task: id });
        } else {
            self.world.followers.push(id);
        }
    }

    /// Position at which a follower continues after a start of its process.
    pub(super) fn first_position(&mut self, id: TaskId, database: u16) -> usize {
        let program = self.program;
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return 0;
        };
        let (instance, trigger) = (task.instance, task.trigger);
        let service = &program.services[usize::from(self.world.instance(instance).service)];
        let TriggerKind::Follow { after, table, .. } = &service.triggers[usize::from(trigger)].kind else {
            return 0;
        };
        let value = match after {
            None => Value::Null,
            Some(FollowStart::End) => return self.world.databases[usize::from(database)].facts(*table).len(),
            Some(FollowStart::Expr(expr)) => self.evaluate_in(id, expr).unwrap_or(Value::Null),
            Some(FollowStart::Select(select)) => {
                let rows = self.world.databases[usize::from(database)]
                    .select(select, &NoScope)
                    .unwrap_or_default();
                rows.first()
                    .and_then(|row| row.values().first().cloned())
                    .unwrap_or(Value::Null)
            }
        };
        match value {
            Value::Int(position) => usize::try_from(position).unwrap_or(0),
            _ => 0,
        }
    }

    pub(super) fn deliver_change(&mut self, id: TaskId) {
        let program = self.program;
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        let instance = task.instance;
        let service = &program.services[usize::from(self.world.instance(instance).service)];
        let TriggerKind::Follow {
            database,
            table,
            change,
            ..
        } = service.triggers[usize::from(task.trigger)].kind
        else {
            return;
        };
        let position = task.position.asserted().unwrap_or(0);
        let log = self.world.databases[usize::from(database)].facts(table);
        let Some(fact) = log.get(position).cloned() else { return };
        let names = &program.databases[usize::from(database)].tables[usize::from(table)].names;
        let row = change_row(names, &fact, position);
        let cause = (fact.stamp != crate::base::fact::INITIAL).then_some(fact.stamp.event);
        let kind = EventKind::Followed {
            database,
            table,
            position: position as u32 + 1,
        };
        let event = self.record_for(instance, cause, kind);
        self.begin_pass(id, event, change, Value::Row(row), None);
    }

    /// Empties the prefetch buffer, drops the deliveries on their way, and asks again.
    pub(in crate::engine::simulation) fn drop_fetched(&mut self, id: TaskId) {
        let now = self.world.now;
        if let Some(queue) = self.listens_to(id) {
            return self.listen_again(id, queue);
        }
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        let other_rule = self.program.settings.other_rule;
        if task.in_line || !task.fetched.is_empty() || other_rule == Some(OtherRule::CountsOpenMessages) {
            task.in_line = false;
            if other_rule != Some(OtherRule::KeepsPrefetched) {
                task.fetched = Fifo::new();
            }
            self.cancel_deliveries(id);
            self.world.agenda.add(now + TRAVEL, AgendaEntry::Ask { task: id });
        }
    }

    fn cancel_deliveries(&mut self, id: TaskId) {
        let is_own = |entry: &AgendaEntry| matches!(entry, AgendaEntry::Deliver { task, .. } if *task == id);
        self.world.agenda.cancel(is_own);
    }

    /// The queue of a receiver that only listens.
    fn listens_to(&self, id: TaskId) -> Option<u16> {
        let task = self.world.tasks.get(&id).asserted()?;
        match self.trigger(task.instance, task.trigger) {
            TriggerKind::Receive { queue, .. } => Some(*queue).filter(|queue| self.listens(*queue)),
            _ => None,
        }
    }

    /// The connection of a listener has ended. It keeps what has reached its machine, and loses what a cut held back.
    fn listen_again(&mut self, id: TaskId, queue: u16) {
        let (now, broker) = (self.world.now, self.program.queues[usize::from(queue)].broker);
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        task.in_line = false;
        self.world.agenda.add(now + TRAVEL, AgendaEntry::Ask { task: id });
        let reached = task.fetched.iter().map(|(message, _)| message.delivery);
        let (mut reached, instance): (Vec<u32>, _) = (reached.collect(), task.instance);
        let passes = self
            .world
            .tasks
            .iter()
            .filter(|(own, task)| task.receiver.unwrap_or(**own) == id);
        reached.extend(
            passes
                .flat_map(|(_, task)| task.deliveries())
                .map(|(_, delivery)| delivery),
        );
        if self.cut_between(instance, Party::Broker(broker)).is_none() {
            return;
        }
        self.cancel_deliveries(id);
        let (cause, mut events) = (self.stamp_of_last().event, Vec::new());
        let lost = |held: &InFlight| held.receiver == id && !reached.contains(&held.delivery);
        self.world.broker.drop_deliveries(queue, &mut events, lost);
        self.process_broker_events(events, Some(cause));
    }

    pub(super) fn begin_pass(
        &mut self,
        id: TaskId,
        event: EventId,
        slot: Slot,
        value: Value,
        delivery: Option<(u16, u32)>,
    ) {
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        let service = self.service_of(task.instance);
        let entry = service.triggers[usize::from(task.trigger)].entry;
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.pc = entry;
            task.locals.fill(Value::Null);
            task.locals[usize::from(slot)] = value;
            task.state = TaskState::Ready;
            task.begun = false;
            task.last_event = Some(event);
            task.delivery = delivery;
        }
        self.run_instructions(id);
    }
}

/// The select for a follower's position uses no variables.
struct NoScope;

impl Scope for NoScope {}

fn change_row(columns: &Rc<[crate::base::value::Name]>, fact: &crate::base::fact::Fact, position: usize) -> Row {
    let extra = ["change", "commit", "row"].map(Rc::from);
    let names: Rc<[crate::base::value::Name]> = columns.iter().cloned().chain(extra).collect();
    let mut values = fact.row.values().to_vec();
    values.push(Value::text(fact.change.name()));
    values.push(Value::Int(i64::from(fact.commit)));
    values.push(Value::Int(position as i64 + 1));
    Row::new(names, values)
}

pub(super) fn message_row(message: &HandedDelivery) -> Row {
    let extra = ["deliveries", "receipt"].map(Rc::from);
    let names: Rc<[crate::base::value::Name]> = message.row.names().iter().cloned().chain(extra).collect();
    let mut values = message.row.values().to_vec();
    values.push(Value::Int(i64::from(message.deliveries)));
    values.push(Value::Receipt {
        queue: message.queue,
        delivery: message.delivery,
    });
    Row::new(names, values)
}
