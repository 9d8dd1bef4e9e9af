//! Runs the program of a trace again and collects its passes.

use super::super::kernel::{Budget, Kernel};
use super::super::run::Trace;
use super::super::trace::{Event, EventKind, InstanceId};
use super::super::world::{Payload, RunningTask, SentRequest, TaskId, Tasks, World};
use super::used_statements::{StatementRecorder, UsedNow};
use super::{ChangedRow, Pass, PassOutcome, RunHistory, StepDetail};
use crate::base::fact::{Change, EventId};
use crate::base::value::{Millis, Row};
use crate::model::program::Relation;
use std::collections::BTreeMap;
use std::rc::Rc;

impl Trace {
    /// The passes of the run, collected at the first call.
    pub fn history(&self) -> &RunHistory {
        self.history.get_or_init(|| Rc::new(collect_history(self)))
    }
}

fn collect_history(trace: &Trace) -> RunHistory {
    let mut builder = HistoryBuilder {
        trace,
        history: RunHistory::default(),
        passes: BTreeMap::new(),
        callers: BTreeMap::new(),
        uncommitted: BTreeMap::new(),
    };
    let mut world = trace.world_at_start();
    let budget = Budget::events(trace.budget().min(RunHistory::EVENTS_MAX));
    loop {
        let (first, before) = (world.events, world.tasks.clone());
        let mut recorder = StatementRecorder {
            program: &trace.program,
            used: Vec::new(),
            received: Vec::new(),
        };
        let mut kernel = Kernel {
            program: &trace.program,
            world: &mut world,
            recorder: &mut recorder,
            budget,
        };
        let ended = kernel.turn();
        builder.add_statements(&recorder.used, &before);
        let calls = world.tasks.iter().filter_map(|(id, task)| Some((*id, task.caller?)));
        builder.callers.extend(calls);
        for event in first..world.events {
            builder.add_event(event, &before, &world, &recorder.used);
        }
        for deliveries in recorder.received {
            builder.history.add_received(deliveries, trace, first..world.events);
        }
        if ended.is_some() {
            break;
        }
    }
    for task in world.tasks.values().filter(|task| task.is_at_work()) {
        let step = task.request.as_ref().filter(|sent| sent.event.is_none());
        builder.end_pass(task, PassOutcome::Running(step.map(|sent| sent.step)));
    }
    builder.history.join_batches();
    builder.history
}

struct HistoryBuilder<'a> {
    trace: &'a Trace,
    history: RunHistory,
    /// By task: its last pass, and the task that called it.
    passes: BTreeMap<TaskId, usize>,
    callers: BTreeMap<TaskId, TaskId>,
    /// Newest versions of the rows that open transactions have changed.
    uncommitted: BTreeMap<(Relation, u64), Option<Row>>,
}

impl HistoryBuilder<'_> {
    fn add_statements(&mut self, used: &[UsedNow], before: &Tasks) {
        for now in used {
            if let Some(task) = before.get(&now.session)
                && let Some(sent) = &task.request
            {
                let place = (task.instance, sent.pc);
                self.history.statements.insert(place, (now.parameters.clone(), now.at));
            }
        }
    }

    fn add_event(&mut self, id: EventId, before: &Tasks, world: &World, used: &[UsedNow]) {
        let Some(event) = self.trace.events.get(id as usize) else {
            return;
        };
        let Some(instance) = event.instance else { return };
        match &event.kind {
            EventKind::Delivery { queue, message, .. } => {
                self.begin_pass(id, instance, Some(id), Some((*queue, u64::from(*message))));
            }
            EventKind::Followed { .. } => self.begin_pass(id, instance, Some(id), None),
            EventKind::GaveUp { step, line, .. } => {
                let is_kept = self.is_kept(instance, *step, *line);
                self.attach(id, instance, event.cause, is_kept);
            }
            EventKind::Step { step, visit, line, .. } | EventKind::Buffered { step, visit, line, .. } => {
                let service = self.trace.program.service_of(instance);
                if service.is_none_or(|service| service.request(*step, *line).is_none()) {
                    return; // a lease renewal, which runs in the background
                }
                let is_kept = self.is_kept(instance, *step, *line);
                self.attach(id, instance, event.cause, is_kept);
                self.end_begun_in_flight(id, event);
                let found = task_of(id, instance, (*step, *visit), before, world);
                if let Some((session, request)) = found {
                    self.add_step(id, session, &request, world, used);
                    self.add_call(id, session);
                }
            }
            EventKind::PassFailed { .. } => {
                let pass = event.cause.and_then(|cause| self.history.pass_of(cause));
                let is_kept = pass.is_some_and(|pass| self.history.passes[pass].is_kept);
                self.attach(id, instance, event.cause, is_kept);
                if let Some(pass) = self.history.pass_of(id) {
                    self.history.passes[pass].end = PassOutcome::Failed(id);
                }
            }
            EventKind::Crash { .. } | EventKind::Exit { .. } => {
                // The pass that executes `exit` has ended.
                let exits =
                    |task: &RunningTask| matches!(event.kind, EventKind::Exit { .. }) && task.last_event == event.cause;
                let own = before.values().filter(|task| task.instance == instance && !exits(task));
                for task in own.filter(|task| task.is_at_work()) {
                    self.end_pass(task, PassOutcome::ProcessEnded(id));
                }
                if matches!(event.kind, EventKind::Crash { .. }) {
                    self.end_just_begun(id, instance, event.at);
                }
            }
            _ => {}
        }
    }

    /// A crash before the first step comes in the same turn as the delivery, so no earlier state has the task.
    fn end_just_begun(&mut self, crash: EventId, instance: InstanceId, at: Millis) {
        let events = &self.trace.events;
        let just_begun = |pass: &&mut Pass| {
            let delivered = pass.began_by.and_then(|event| events.get(event as usize));
            let delivered =
                delivered.filter(|event| pass.message.is_some() || matches!(event.kind, EventKind::Followed { .. }));
            pass.instance == instance && pass.steps.is_empty() && delivered.is_some_and(|event| event.at == at)
        };
        for pass in self.history.passes.iter_mut().filter(just_begun) {
            pass.end = PassOutcome::ProcessEnded(crash);
        }
    }

    /// The first request of a pass can take effect after its process has crashed. The pass then had no event at the crash.
    fn end_begun_in_flight(&mut self, id: EventId, event: &Event) {
        let pass = self.history.pass_of(id).map(|pass| &mut self.history.passes[pass]);
        let is_orphan = matches!(event.kind, EventKind::Step { orphan: true, .. });
        let Some(pass) = pass.filter(|pass| is_orphan && pass.steps == [id] && pass.end == PassOutcome::Done) else {
            return;
        };
        let is_crash = |own: &Event| {
            own.instance == event.instance && own.at >= event.sent_at && matches!(own.kind, EventKind::Crash { .. })
        };
        if let Some(crash) = self.trace.events[..id as usize].iter().position(is_crash) {
            pass.end = PassOutcome::ProcessEnded(crash as EventId);
        }
    }

    fn is_kept(&self, instance: InstanceId, step: u16, line: u32) -> bool {
        let service = self.trace.program.service_of(instance);
        service.is_some_and(|service| service.is_in_keep_block(step, line))
    }

    fn begin_pass(
        &mut self,
        event: EventId,
        instance: InstanceId,
        began_by: Option<EventId>,
        message: Option<(u16, u64)>,
    ) {
        // Restarts and polls have no pass before them.
        let caller = began_by
            .filter(|began| *began != event)
            .and_then(|began| self.history.pass_of(began));
        self.history.pass_of.insert(event, self.history.passes.len());
        self.history.passes.push(Pass {
            instance,
            began_by,
            message,
            caller,
            call: None,
            is_kept: false,
            steps: Vec::new(),
            end: PassOutcome::Done,
        });
    }

    /// Adds an event to the pass of its cause, or begins a new one. The first cause of a round of a `keep` block is in the pass beside it.
    fn attach(&mut self, id: EventId, instance: InstanceId, cause: Option<EventId>, is_kept: bool) {
        let same = cause.and_then(|cause| self.history.pass_of(cause));
        let same = same.filter(|pass| {
            let pass = &self.history.passes[*pass];
            pass.instance == instance && pass.is_kept == is_kept
        });
        match same {
            Some(pass) => _ = self.history.pass_of.insert(id, pass),
            None => self.begin_pass(id, instance, cause, None),
        }
        if let Some(pass) = self.history.pass_of(id) {
            let pass = &mut self.history.passes[pass];
            pass.steps.push(id);
            pass.is_kept = is_kept;
            if is_kept {
                pass.caller = None;
            }
        }
    }

    fn end_pass(&mut self, task: &RunningTask, end: PassOutcome) {
        if let Some(pass) = task.last_event.and_then(|last| self.history.pass_of(last)) {
            let pass = &mut self.history.passes[pass];
            // A task without an event of its own has the last event of its caller or of the pass beside it.
            let is_own = pass.instance == task.instance && pass.is_kept == task.parent.is_some();
            // A process that was asked to stop exits in the turn in which its last pass fails.
            if is_own && !matches!(pass.end, PassOutcome::Failed(_)) {
                pass.end = end;
            }
        }
    }

    /// Notes the task of a step, and links the passes that the task has called to their call.
    fn add_call(&mut self, id: EventId, task: TaskId) {
        let Some(own) = self.history.pass_of(id) else { return };
        self.passes.insert(task, own);
        let called: Vec<TaskId> = self
            .callers
            .iter()
            .filter(|(_, caller)| **caller == task)
            .map(|(called, _)| *called)
            .collect();
        for called in called {
            self.callers.remove(&called);
            let Some(pass) = self.passes.get(&called).copied().filter(|pass| *pass != own) else {
                continue;
            };
            let pass = &mut self.history.passes[pass];
            // The task of a crashed process stays until its last request has taken effect, which can be after the call has ended.
            if pass.call.is_none() {
                (pass.caller, pass.call) = (Some(own), Some(id));
            }
        }
    }

    fn add_step(&mut self, id: EventId, session: TaskId, request: &SentRequest, world: &World, used: &[UsedNow]) {
        let sent = match &request.payload {
            Payload::Row(row) | Payload::Buffer(row) => Some(row.clone()),
            Payload::Buffered(number) | Payload::Queued(number) => world.buffered_message(*number),
            _ => None,
        };
        let found = used.iter().rfind(|now| now.session == session);
        let parameters = found.map(|now| (id, now.parameters.clone()));
        self.history.parameters.extend(parameters);
        let changed = self.changed(id, session, world);
        let detail = StepDetail {
            pc: request.pc,
            sent,
            found: found.map(|now| now.found.clone()).unwrap_or_default(),
            changed,
        };
        self.history.steps.insert(id, detail);
        if let Some(batch) = &request.batch {
            self.history
                .entries
                .insert(id, (batch.current + 1, batch.entries.len()));
        }
    }

    /// Rows whose newest version the step has made.
    fn changed(&mut self, id: EventId, session: TaskId, world: &World) -> Vec<ChangedRow> {
        let mut changed = Vec::new();
        for relation in self.trace.program.relations() {
            let Relation::Table { database, table } = relation else {
                continue;
            };
            let mut add = |identity: u64, row: Option<Row>| {
                changed.push(ChangedRow {
                    relation,
                    identity,
                    row,
                });
            };
            let pending = world.pending(database, table);
            for row in pending.iter().filter(|row| row.session == session) {
                let place = (relation, row.identity);
                if self.uncommitted.get(&place) != Some(&row.after) {
                    self.uncommitted.insert(place, row.after.clone());
                    add(row.identity, row.after.clone());
                }
            }
            let facts = world.facts(relation);
            let latest = (0..facts.len()).rev().map_while(|position| facts.get(position));
            for fact in latest.take_while(|fact| fact.stamp.event == id) {
                if !self.uncommitted.contains_key(&(relation, fact.identity)) {
                    add(fact.identity, (fact.change != Change::Delete).then(|| fact.row.clone()));
                }
            }
            // Without the rows whose transaction has ended.
            self.uncommitted
                .retain(|(of, identity), _| *of != relation || pending.iter().any(|row| row.identity == *identity));
        }
        changed
    }
}

/// The task that made a step, and its request.
fn task_of(
    event: EventId,
    instance: InstanceId,
    (step, visit): (u16, u32),
    before: &Tasks,
    after: &World,
) -> Option<(TaskId, SentRequest)> {
    let made = |task: &RunningTask| task.request.as_ref().is_some_and(|sent| sent.event == Some(event));
    // The task of a crashed process ends with the effect of its last request.
    let had = |task: &RunningTask| {
        let has_visit =
            |sent: &SentRequest| sent.step == step && (sent.visit.is_none() || sent.visits().contains(&visit));
        task.instance == instance && task.request.as_ref().is_some_and(has_visit)
    };
    let found = after.tasks.iter().find(|(_, task)| made(task));
    let found = found.or_else(|| before.iter().find(|(_, task)| had(task)));
    let (id, task) = found?;
    let mut request = task.request.clone()?;
    request.turn_to(visit);
    Some((*id, request))
}
