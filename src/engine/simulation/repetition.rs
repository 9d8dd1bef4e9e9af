//! Recognises work that repeats, and stops a run that would repeat it for ever.
//!
//! A run is endless if it has done nothing new for a long time, or a timer adds items for ever, and nothing is left that could end this. In doubt it must go
//! on: the limit of events ends it then, without the claim "for ever".

use super::agenda::AgendaEntry;
use super::kernel::Kernel;
use super::trace::{Event, EventKind, InstanceId, StepOutcome};
use super::world::{ArmedSite, Payload, RepeatedWork, Repetition, SentRequest, StepRole, Tally, TaskId, Watch, World};
use crate::base::fact::{Change, EventId, Fact};
use crate::base::fingerprint::{Fingerprint, Reference};
use crate::base::limits::REPEATED_EVENTS;
use crate::base::value::Value;
use crate::model::expression::Failure;
use crate::model::program::value_flow::{Holder, ValueFlow};
use crate::model::program::{Destination, Instruction, Program, Relation, Request, TriggerKind};
use crate::model::sql::Statement;
use std::collections::BTreeSet;
use std::hash::Hash;
use std::rc::Rc;

/// Rounds from which work counts as repeated.
const ROUNDS_MIN: u32 = 3;

/// Different actions that a watch remembers at least. A run with more makes progress, and is watched again when it is twice as long.
const ACTIONS_MIN: usize = 512;

/// Events after which a run with a source of ever new items is stopped. They are enough to show what becomes of the items.
const SOURCE_EVENTS: u32 = 3_000;

/// Deliveries of one message up to which a run is swept.
const SWEPT_DELIVERIES_MAX: u32 = 1_000;

fn signature(parts: &impl Hash) -> u64 {
    let mut print = Fingerprint::new(Reference::default());
    print.exact(parts);
    print.finish().0
}

impl Kernel<'_> {
    /// Begins or ends the watch of a run without `until`. Returns true if the run is endless.
    pub(super) fn is_endless(&mut self) -> bool {
        let world = &mut *self.world;
        let events = world.events;
        if self.program.until.is_some() || events < world.watch_from {
            return false;
        }
        let sequence = world.agenda.sequence();
        let watch = world
            .watch
            .get_or_insert_with(|| Watch::new(events, sequence, ValueFlow::of(self.program).idle_counters()));
        if watch.actions.size() > ACTIONS_MIN.max(events as usize / 8) {
            let has_source = events >= SOURCE_EVENTS && world.has_endless_source(self.program);
            match &mut world.watch {
                Some(watch) if has_source => (watch.is_endless, watch.has_source) = (true, true),
                _ => (world.watch, world.watch_from) = (None, events.saturating_mul(2)),
            }
            return has_source;
        }
        world.check_for_end(self.program)
    }

    /// Watches a request with its values, and with the counters of its pass.
    pub(super) fn watch_request(&mut self, id: TaskId, sent: &SentRequest) {
        let Some((watch, task)) = self.world.watch.as_ref().zip(self.world.tasks.get(&id)) else {
            return;
        };
        let (instance, idle) = (task.instance, Rc::clone(&watch.counters));
        let service = self.world.instance(instance).service;
        let is_counter =
            |(_, value): &(u16, &Value)| matches!(value, Value::Int(_) | Value::Time(_) | Value::Interval(_));
        let counters = (0..).zip(&task.locals).filter(is_counter);
        let counters =
            Vec::from_iter(counters.map(|(slot, value)| idle.hidden(Some(Holder::Local(service, slot)), value)));
        let state = signature(&(instance, counters));
        // A heartbeat sends the same every time, too, but has read nothing.
        let has_item = task
            .locals
            .iter()
            .any(|value| matches!(value, Value::Row(_) | Value::List(_)));
        self.world.note_action(state, instance, None);
        let entries = sent.batch.iter().flat_map(|batch| batch.entries.iter());
        for payload in entries
            .map(|entry| &entry.payload)
            .chain(sent.batch.is_none().then_some(&sent.payload))
        {
            let (request, target) = (self.request_at(instance, sent.pc), self.target(instance, sent.pc));
            let mut work = RepeatedWork::Step(sent.line, StepRole::Asks);
            let values = match (payload, request, target) {
                (Payload::Receipt(..) | Payload::Confirm(_) | Payload::Sleep(_), ..) => Payload::Nothing,
                (Payload::Row(row) | Payload::Buffer(row), _, Some(to)) => {
                    let hidden = idle.hidden_in(to, row);
                    // With a counter as its key, each message is about another item.
                    if has_item && hidden.values().first() == row.values().first() {
                        work = RepeatedWork::Sent(to, row.clone());
                    }
                    Payload::Row(hidden)
                }
                (Payload::Sql(values), Some(Request::Sql { parameters, .. }), _) => {
                    Payload::Sql(idle.hidden_among(service, parameters, values).into())
                }
                (Payload::Arguments(values), Some(Request::CallService { arguments, .. }), _) => {
                    Payload::Arguments(idle.hidden_among(service, arguments, values).into())
                }
                _ => payload.clone(),
            };
            let action = signature(&(instance, sent.pc, values));
            self.world.note_action(action, instance, Some(work));
        }
    }

    /// The queue or outside party of a request; of a topic its first queue.
    fn target(&self, instance: InstanceId, pc: u32) -> Option<Relation> {
        match self.request_at(instance, pc)? {
            Request::Publish { destination, .. } => Some(Relation::Queue(match *destination {
                Destination::Queue(queue) => queue,
                Destination::Topic(topic) => *self.program.topics[usize::from(topic)].queues.first()?,
            })),
            Request::CallOutside { outside, .. } => Some(Relation::Outside(*outside)),
            _ => None,
        }
    }

    pub(super) fn watch_answer(&mut self, id: TaskId, answer: &Result<Value, Failure>) {
        if let Some(watch) = &self.world.watch
            && !matches!(answer, Ok(Value::Handle(_)))
            && let Some(instance) = self.world.instance_of(id)
        {
            let answer = answer.as_ref().map(|value| watch.counters.hidden(None, value));
            self.world.note_action(signature(&(instance, answer)), instance, None);
        }
    }

    /// Watches deliveries, failed passes, and the memory of the process.
    pub(super) fn watch_event(&mut self, event: &Event) {
        let (Some(watch), Some(instance)) = (&self.world.watch, event.instance) else {
            return;
        };
        let is_of_backlog = event.cause.is_none_or(|cause| cause < watch.new_at);
        let state = self.world.instance(instance);
        let hidden = |(slot, value)| watch.counters.hidden(Some(Holder::Memory(state.service, slot)), value);
        let memory = signature(&(instance, Vec::from_iter((0..).zip(state.memory.iter()).map(hidden))));
        let is_first_step = event.cause.is_none() || event.cause == state.started_by;
        self.world.note_action(memory, instance, None);
        match &event.kind {
            EventKind::Delivery { deliveries: 1, .. } | EventKind::Followed { .. } if is_of_backlog => {
                self.world.note_progress();
            }
            &EventKind::Delivery {
                queue,
                message,
                deliveries: 2..,
            } => {
                let stored = self
                    .world
                    .queue(queue)
                    .present()
                    .take(ACTIONS_MIN)
                    .find(|own| own.number == message);
                let work = stored.map(|stored| RepeatedWork::Delivered(queue, stored.row.clone()));
                self.world.note_action(signature(&(queue, message)), instance, work);
                if self.program.queues[usize::from(queue)].rules.attempts.is_some() {
                    self.world.note_progress();
                }
            }
            EventKind::Step {
                step,
                line,
                outcome: StepOutcome::Ok | StepOutcome::Rows(1..),
                ..
            } => {
                let request = self.service_of(instance).request(*step, *line);
                if request.is_some_and(|request| !self.program.written_by(request).is_empty()) {
                    let role = if is_first_step {
                        StepRole::Starts
                    } else {
                        StepRole::Changes
                    };
                    let work = RepeatedWork::Step(*line, role);
                    self.world
                        .note_action(signature(&(instance, line, role)), instance, Some(work));
                }
            }
            EventKind::PassFailed { line, failure } => {
                let work = RepeatedWork::Failed(*line, failure.clone());
                self.world
                    .note_action(signature(&(line, failure)), instance, Some(work));
            }
            _ => {}
        }
    }
}

impl World {
    fn note_action(&mut self, action: u64, instance: InstanceId, work: Option<RepeatedWork>) {
        let (now, events) = (self.now, self.events);
        let Some(watch) = &mut self.watch else { return };
        let known = watch.actions.get(&action);
        // A message can expire on its way to its last delivery.
        let work = work.or_else(|| known?.work.clone());
        let tally = Tally {
            rounds: known.map_or(1, |known| known.rounds.saturating_add(1)),
            every: known.map_or(0, |known| now - known.at),
            first: known.map_or(events, |known| known.first),
            began: known.map_or(now, |known| known.began),
            at: now,
            instance,
            work,
        };
        let is_new = known.is_none();
        watch.actions.insert_mut(action, tally);
        if is_new {
            self.note_progress();
        }
    }

    fn note_progress(&mut self) {
        if let Some(watch) = &mut self.watch {
            (watch.new_at, watch.new_sequence) = (self.events, self.agenda.sequence());
        }
    }

    /// Returns true if the run is endless. It is examined only after a long stretch without anything new.
    pub(super) fn check_for_end(&mut self, program: &Program) -> bool {
        let Some(watch) = self
            .watch
            .as_ref()
            .filter(|watch| self.events - watch.new_at >= REPEATED_EVENTS)
        else {
            return false;
        };
        let is_endless = !self.waits_for_change(program, watch.new_sequence)
            && !self.has_new_rows(program, watch)
            && !self.counts_rounds(program, watch);
        match &mut self.watch {
            Some(watch) if is_endless => watch.is_endless = true,
            _ => self.note_progress(),
        }
        is_endless
    }

    /// True if a timer writes in each round, before it has read or decided anything, and nothing is left that could stop it.
    fn has_endless_source(&self, program: &Program) -> bool {
        let Some(watch) = &self.watch else { return false };
        let is_source = |tally: &Tally| {
            let (Some(RepeatedWork::Step(line, StepRole::Starts | StepRole::Changes)), Some(service)) =
                (&tally.work, program.service_of(tally.instance))
            else {
                return false;
            };
            let timers = service
                .blocks()
                .filter(|(kind, _)| matches!(kind, TriggerKind::Every(_)));
            let mut first_steps = timers.filter_map(|(_, code)| code.iter().find(|own| !prepares(own)));
            first_steps.any(|step| matches!(step, Instruction::Step { line: own, request, .. } if own == line && always_adds(request)))
                && !service.code.iter().any(|own| matches!(own, Instruction::Exit { .. }))
        };
        self.repeated(watch).any(is_source) && !self.waits_for_change(program, watch.first_sequence)
    }

    /// True if an input, a fault or an agenda entry from before this sequence number is still to come.
    fn waits_for_change(&self, program: &Program, sequence: u64) -> bool {
        let is_coming = |((_, own), entry): (_, &AgendaEntry)| match *entry {
            AgendaEntry::Fire { instance, trigger, .. } => {
                let service = &program.services[usize::from(self.instance(instance).service)];
                own < sequence || matches!(service.triggers[usize::from(trigger)].kind, TriggerKind::At { .. })
            }
            // An expiry can end the deliveries of its message, and nothing else.
            AgendaEntry::Expires { queue, message } => {
                let mut oldest = self.queue(queue).present().take(ACTIONS_MIN);
                oldest.any(|own| own.number == message && own.deliveries > 1)
            }
            _ => own < sequence && !self.is_void(entry),
        };
        let is_approached = |site: &ArmedSite| match *site {
            ArmedSite::Point { step, .. } | ArmedSite::Visits { step, .. } => {
                (ROUNDS_MIN..step.visit).contains(&self.instance(step.instance).visits[usize::from(step.step)])
            }
            ArmedSite::Nowhere | ArmedSite::At(_) => false,
        };
        self.agenda.entries().any(is_coming) || self.armed.iter().any(|armed| is_approached(&armed.site))
    }

    /// True if an update or delete in the second half of the stretch has values that none in the first half had: a counter runs.
    fn has_new_rows(&self, program: &Program, watch: &Watch) -> bool {
        let since = watch.new_at;
        let middle = since.midpoint(self.events);
        let tables = program
            .relations()
            .filter(|relation| matches!(relation, Relation::Table { .. }));
        tables.map(|table| (table, self.facts(table))).any(|(table, facts)| {
            let values = |fact: &Fact| match fact.change {
                Change::Update => signature(&watch.counters.hidden_in(table, &fact.row)),
                _ => signature(&fact.row),
            };
            let recent = (0..facts.len()).rev().filter_map(|index| facts.get(index));
            let recent = recent.take_while(|fact| (since..=self.events).contains(&fact.stamp.event));
            let changes = recent.filter(|fact| fact.change != Change::Insert);
            let (late, early): (Vec<_>, Vec<_>) = changes.partition(|fact| fact.stamp.event > middle);
            let known: BTreeSet<u64> = early.iter().map(|fact| values(fact)).collect();
            late.iter().any(|fact| !known.contains(&values(fact)))
        })
    }

    /// True if a service that repeats work decides by the clock or by the number of deliveries.
    fn counts_rounds(&self, program: &Program, watch: &Watch) -> bool {
        let active: BTreeSet<InstanceId> = self.repeated(watch).map(|tally| tally.instance).collect();
        let mut services = active.into_iter().filter_map(|instance| program.service_of(instance));
        let waits_for_time = ValueFlow::of(program).compares_with_clock();
        services.any(|service| waits_for_time && service.reads_clock() || service.reads_field("deliveries"))
    }

    /// The actions that have been repeated up to now.
    fn repeated<'w>(&self, watch: &'w Watch) -> impl Iterator<Item = &'w Tally> {
        let now = self.now;
        let goes_on =
            move |tally: &&Tally| tally.rounds >= ROUNDS_MIN && now - tally.at <= tally.every.saturating_mul(2);
        watch.actions.values().filter(goes_on)
    }

    /// True if the run was stopped because it would repeat the same work for ever.
    pub(crate) fn is_endless(&self) -> bool {
        self.watch.as_ref().is_some_and(|watch| watch.is_endless)
    }

    /// True if the run has ended with the deliveries of one message, and they were too many to try a crash at each. Only a far limit
    /// ends them, if anything does: the four days of SQS, say.
    pub(crate) fn is_stalled(&self) -> bool {
        let Some(watch) = &self.watch else { return false };
        let mut long = self.repeated(watch).filter(|tally| tally.rounds > SWEPT_DELIVERIES_MAX);
        long.any(|tally| matches!(tally.work, Some(RepeatedWork::Delivered(..))))
    }

    /// True if an input, a fault, the end of an outage or an expiry may still end the work that the run repeats.
    #[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
    pub(crate) fn awaits_change(&self, program: &Program) -> bool {
        self.has_outage()
            || self
                .watch
                .as_ref()
                .is_none_or(|watch| self.waits_for_change(program, watch.first_sequence))
    }

    /// The event from which an endless run has only repeated itself.
    pub(crate) fn repeats_since(&self) -> Option<EventId> {
        Some(
            self.watch
                .as_ref()
                .filter(|watch| watch.is_endless && !watch.has_source)?
                .new_at,
        )
    }

    /// A poll that fails in each round. The run must be at rest: then nothing can change its result.
    pub(crate) fn failing_poll(&self, program: &Program) -> Option<Repetition> {
        self.failing_polls
            .iter()
            .find_map(|(&(instance, trigger), (line, failure))| {
                let service = program.service_of(instance).filter(|_| self.instance(instance).up)?;
                let TriggerKind::Every(every) = service.triggers[usize::from(trigger)].kind else {
                    return None;
                };
                Some(Repetition {
                    instance,
                    work: RepeatedWork::Failed(*line, failure.clone()),
                    every: Some(every),
                    failure: Some((*line, failure.clone())),
                    lasts_until: None,
                })
            })
    }

    /// The most telling work that a long run still repeats at its end.
    pub(crate) fn repetition(&self) -> Option<Repetition> {
        let watch = self.watch.as_ref()?;
        let all = || {
            self.repeated(watch)
                .filter_map(|tally| Some((tally, tally.work.as_ref()?)))
        };
        let (tally, work) = all().min_by_key(|(tally, work)| (work.rank(), tally.first))?;
        let service = |tally: &Tally| self.instance(tally.instance).service;
        let failure = all().find_map(|(other, work)| match work {
            RepeatedWork::Failed(line, failure) if service(other) == service(tally) => Some((*line, failure.clone())),
            _ => None,
        });
        // Work that comes in bursts has no period.
        let mean = (tally.at - tally.began) / i64::from(tally.rounds - 1);
        Some(Repetition {
            instance: tally.instance,
            work: work.clone(),
            every: Some(tally.every).filter(|last| *last >= mean / 2),
            failure,
            lasts_until: (!watch.is_endless).then_some(self.now),
        })
    }
}

fn prepares(instruction: &Instruction) -> bool {
    matches!(
        instruction,
        Instruction::Set { .. }
            | Instruction::Step {
                request: Request::Sql {
                    statement: Statement::Begin(_),
                    ..
                },
                ..
            }
    )
}

fn always_adds(request: &Request) -> bool {
    match request {
        Request::Sql {
            statement: Statement::Insert(insert),
            ..
        } => insert.select.is_none() && insert.on_conflict.is_none(),
        other => matches!(other, Request::Publish { .. } | Request::CallOutside { .. }),
    }
}
