//! Follows the instructions of a run, and keeps the sources of every variable beside its value.

use super::super::recorder::Recorder;
use super::rows::KnownRows;
use super::{Entry, Source, StepSources};
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::value::Value;
use crate::engine::simulation::Trace;
use crate::engine::simulation::agenda::AgendaEntry;
use crate::engine::simulation::trace::{EventKind, InstanceId};
use crate::engine::simulation::world::{RunningTask, TaskId, TaskState, World};
use crate::model::expression::Expr;
use crate::model::program::{AssignTarget, Instruction, Pc, Request, Service, TriggerKind};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::rc::Rc;

/// Sources of one value, the latest. A sum over thousands of messages would otherwise take quadratic time.
const SOURCES_MAX: usize = 64;

/// The sources of a value; of a list, those of each of its items.
type ValueSources = Rc<Vec<Vec<Source>>>;

/// The sources within one pass of a task.
#[derive(Default)]
struct PassSources {
    pass: u32,
    locals: BTreeMap<u16, ValueSources>,
    trigger: Vec<Source>,
    /// The open loops, the innermost last: their code, and the sources of their round.
    rounds: Vec<(Range<Pc>, Vec<Source>)>,
    /// The step whose answer is not stored yet.
    sent: Option<Pc>,
    /// Of a call to a service.
    arguments: Vec<ValueSources>,
    returned: ValueSources,
    /// Of each entry of a request with `for each`.
    entries: Vec<StepSources>,
}

pub(super) struct VariableRecorder<'a> {
    trace: &'a Trace,
    rows: KnownRows,
    passes: BTreeMap<TaskId, PassSources>,
    /// By instance, life and slot.
    memory: BTreeMap<(InstanceId, u32, u16), ValueSources>,
    /// By instance, step and visit.
    visits: BTreeMap<(InstanceId, u16, u32), StepSources>,
    /// The rows that statements have returned, until a variable gets them.
    results: BTreeMap<EventId, ValueSources>,
    /// Instances that did something in this turn of the kernel.
    active: BTreeSet<InstanceId>,
}

impl Recorder for VariableRecorder<'_> {
    fn instruction(&mut self, world: &World, id: TaskId) {
        let trace = self.trace;
        let Some(task) = world.tasks.get(&id) else { return };
        let service = &trace.program.services[usize::from(world.instance(task.instance).service)];
        self.active.insert(task.instance);
        if self.passes.get(&id).is_none_or(|known| known.pass != task.pass) {
            let begun = self.begin(task, service);
            self.passes.retain(|id, _| world.tasks.contains_key(id));
            self.passes.insert(id, begun);
        }
        let pass = self.passes.entry(id).or_default();
        pass.rounds.retain(|(code, _)| code.contains(&task.pc));
        // After an error the task continues at a handler, and the variable keeps its value.
        if let Some(sent) = pass.sent.take().filter(|sent| sent + 1 == task.pc) {
            self.store_answer(world, id, task, &service.code[sent as usize]);
            self.store_failed_entries(world, id, task, service, sent);
        }
        self.execute(world, id, task, service);
    }
}

impl<'a> VariableRecorder<'a> {
    pub fn new(trace: &'a Trace, start: &World) -> VariableRecorder<'a> {
        VariableRecorder {
            trace,
            rows: KnownRows::at_start(&trace.program, start),
            passes: BTreeMap::new(),
            memory: BTreeMap::new(),
            visits: BTreeMap::new(),
            results: BTreeMap::new(),
            active: BTreeSet::new(),
        }
    }

    /// Notes an event that has happened, and returns its sources if it is a step.
    pub fn add_event(&mut self, id: EventId, world: &World) -> Option<StepSources> {
        let event = &self.trace.events[id as usize];
        let instance = event.instance?;
        self.active.insert(instance);
        let (EventKind::Step { step, visit, .. }
        | EventKind::Buffered { step, visit, .. }
        | EventKind::GaveUp { step, visit, .. }) = event.kind
        else {
            return None;
        };
        let mut sources = self.visits.get(&(instance, step, visit))?.clone();
        if let Some(detail) = self.trace.history().step(id)
            && let Some(Request::Sql {
                database, statement, ..
            }) = self.trace.request(id)
        {
            sources.copied = self.rows.behind_inserts((*database, statement), detail, id);
            self.rows.add(detail);
            if let Some(rows) = reply(world, id) {
                let behind = self.rows.behind_result(rows, (*database, statement), detail, id);
                sources.returned = Some(behind.iter().flatten().map(|source| source.entry).collect());
                self.results.insert(id, Rc::new(behind));
            }
        }
        Some(sources)
    }

    pub fn take_active(&mut self) -> BTreeSet<InstanceId> {
        std::mem::take(&mut self.active)
    }

    /// Returns the sources of all that an instance has in memory.
    pub fn held(&self, world: &World, instance: InstanceId) -> Vec<Source> {
        let life = world.instance(instance).life;
        let memory = self.memory.range((instance, life, 0)..=(instance, life, u16::MAX));
        let mut held: Vec<Source> = memory.flat_map(|(_, value)| latest(value)).collect();
        for (id, task) in world.tasks.iter() {
            if task.instance != instance || task.state == TaskState::Orphan {
                continue;
            }
            held.extend(task.fetched.iter().take(SOURCES_MAX).map(|(message, event)| Source {
                at: Some(*event),
                entry: Entry::message(message.queue, message.number),
            }));
            let pass = self.passes.get(id).filter(|pass| pass.pass == task.pass);
            held.extend(pass.iter().flat_map(|pass| pass.locals.values()).flat_map(latest));
        }
        union(held)
    }

    fn begin(&self, task: &RunningTask, service: &Service) -> PassSources {
        let mut begun = PassSources {
            pass: task.pass,
            ..PassSources::default()
        };
        let outer = task.caller.or(task.parent.map(|(parent, _)| parent));
        let outer = outer.and_then(|outer| self.passes.get(&outer));
        begun.trigger = outer
            .map(|outer| outer.round().unwrap_or(&outer.trigger).clone())
            .unwrap_or_default();
        let (slot, source) = match &service.triggers[usize::from(task.trigger)].kind {
            TriggerKind::Receive { message, .. } if !task.batch.is_empty() => {
                let messages = task
                    .batch
                    .iter()
                    .map(|(_, event)| Vec::from_iter(self.delivered(*event)));
                let messages = Rc::new(messages.collect());
                begun.trigger = union(latest(&messages).collect());
                begun.locals.insert(*message, messages);
                return begun;
            }
            TriggerKind::Receive { message, .. } => (*message, task.last_event.and_then(|event| self.delivered(event))),
            TriggerKind::Follow { change, .. } => {
                (*change, task.last_event.and_then(|event| self.trace.followed(event)))
            }
            TriggerKind::Handle { parameters, .. } => {
                let arguments = outer.into_iter().flat_map(|caller| caller.arguments.iter().cloned());
                begun.locals.extend(parameters.iter().copied().zip(arguments));
                return begun;
            }
            _ => return begun,
        };
        begun.trigger = source.into_iter().collect();
        begun.locals.insert(slot, single(begun.trigger.clone()));
        begun
    }

    fn delivered(&self, event: EventId) -> Option<Source> {
        let (queue, number) = self.trace.events.get(event as usize)?.kind.message()?;
        Some(Source {
            at: Some(event),
            entry: Entry::message(queue, number),
        })
    }

    fn execute(&mut self, world: &World, id: TaskId, task: &RunningTask, service: &Service) {
        let instruction = &service.code[task.pc as usize];
        match instruction {
            Instruction::Step { step, .. } => {
                let arguments = instruction.exprs().into_iter();
                let arguments: Vec<ValueSources> = arguments.map(|expr| self.evaluate(world, id, expr)).collect();
                let pass = self.passes.entry(id).or_default();
                let sources = StepSources {
                    arguments: union(arguments.iter().flat_map(latest).collect()),
                    round: pass.round().cloned().unwrap_or_default(),
                    trigger: pass.trigger.clone(),
                    ..StepSources::default()
                };
                (pass.sent, pass.arguments, pass.returned) = (Some(task.pc), arguments, Rc::default());
                if service.is_batch_entry(task.pc) {
                    pass.entries.truncate(task.entries.len());
                    return pass.entries.push(sources);
                }
                let visit = world.instance(task.instance).visits[usize::from(*step)] + 1;
                self.visits.insert((task.instance, *step, visit), sources);
            }
            Instruction::SendBatch { step: pc, .. } => {
                let pass = self.passes.entry(id).or_default();
                pass.entries.truncate(task.entries.len());
                pass.sent = Some(task.pc);
                if let Instruction::Step { step, .. } = service.code[*pc as usize] {
                    let first = world.instance(task.instance).visits[usize::from(step)] + 1;
                    let visits = (first..).map(|visit| (task.instance, step, visit));
                    self.visits.extend(visits.zip(pass.entries.iter().cloned()));
                }
            }
            Instruction::Set { place, value, .. } => {
                *self.variable(world, id, *place) = self.evaluate(world, id, value)
            }
            Instruction::Append { place, value, .. } => {
                let added = union(latest(&self.evaluate(world, id, value)).collect());
                Rc::make_mut(self.variable(world, id, *place)).push(added);
            }
            Instruction::ForStart { list, items, .. } => {
                *self.variable(world, id, AssignTarget::Local(*items)) = self.evaluate(world, id, list);
            }
            Instruction::ForNext {
                items,
                index,
                item,
                end,
            } => {
                let (Value::List(list), Value::Int(index)) = (local(world, id, *items), local(world, id, *index))
                else {
                    return;
                };
                let all = self.variable(world, id, AssignTarget::Local(*items)).clone();
                let round = match all.len() == list.len() {
                    true => all.get(*index as usize).cloned().unwrap_or_default(),
                    false => union(latest(&all).collect()),
                };
                if (*index as usize) < list.len() {
                    *self.variable(world, id, AssignTarget::Local(*item)) = single(round.clone());
                    self.passes
                        .entry(id)
                        .or_default()
                        .rounds
                        .push((task.pc + 1..*end, round));
                }
            }
            Instruction::Return { value, .. } => {
                let returned = self.evaluate(world, id, value);
                if let Some(caller) = task.caller.and_then(|caller| self.passes.get_mut(&caller)) {
                    caller.returned = returned;
                }
            }
            _ => {}
        }
    }

    fn store_answer(&mut self, world: &World, id: TaskId, task: &RunningTask, sent: &Instruction) {
        let Instruction::Step {
            request,
            into: Some(place),
            ..
        } = sent
        else {
            return;
        };
        let pass = self.passes.entry(id).or_default();
        *self.variable(world, id, *place) = match request {
            Request::Sql { .. } => task
                .last_event
                .and_then(|event| self.results.remove(&event))
                .unwrap_or_default(),
            Request::CallService { .. } if !pass.returned.is_empty() => pass.returned.clone(),
            _ => single(union(pass.arguments.iter().flat_map(latest).collect())),
        };
    }

    /// The result of a request with `for each` is a part of its list, and each item keeps its sources.
    fn store_failed_entries(&mut self, world: &World, id: TaskId, task: &RunningTask, service: &Service, sent: Pc) {
        let Instruction::SendBatch {
            step,
            into: Some(place),
            ..
        } = service.code[sent as usize]
        else {
            return;
        };
        let Instruction::ForNext { items, .. } = service.code[step as usize - 1] else {
            return;
        };
        let result = match place {
            AssignTarget::Local(slot) => local(world, id, slot),
            AssignTarget::Memory(slot) => &world.instance(task.instance).memory[usize::from(slot)],
        };
        let (Value::List(all), Value::List(failed)) = (local(world, id, items), result) else {
            return;
        };
        let mut sent = all.iter().zip(&self.passes.entry(id).or_default().entries);
        let sources = failed.iter().filter_map(|item| sent.find(|(own, _)| *own == item));
        let sources = sources.map(|(_, entry)| entry.round.clone()).collect();
        *self.variable(world, id, place) = Rc::new(sources);
    }

    fn variable(&mut self, world: &World, id: TaskId, place: AssignTarget) -> &mut ValueSources {
        match place {
            AssignTarget::Local(slot) => {
                let owner = self.passes.entry(world.owner_of_variables(id)).or_default();
                owner.locals.entry(slot).or_default()
            }
            AssignTarget::Memory(slot) => {
                let instance = world.instance_of(id).unwrap_or_default();
                self.memory
                    .entry((instance, world.instance(instance).life, slot))
                    .or_default()
            }
        }
    }

    /// A variable keeps the sources of each item; any other expression has the union of its variables.
    fn evaluate(&mut self, world: &World, id: TaskId, expr: &Expr) -> ValueSources {
        if let Some(place) = place_of(expr) {
            return self.variable(world, id, place).clone();
        }
        let mut found = Vec::new();
        let mut is_field = false;
        expr.visit(&mut |part| {
            if let Some(place) = place_of(part) {
                let value = self.variable(world, id, place);
                // The field of a list is that of its first row.
                match is_field {
                    true => found.extend(value.first().into_iter().flatten()),
                    false => found.extend(latest(value)),
                }
            }
            is_field = matches!(part, Expr::Field(..));
        });
        match found.is_empty() {
            true => Rc::default(),
            false => single(union(found)),
        }
    }
}

impl PassSources {
    fn round(&self) -> Option<&Vec<Source>> {
        self.rounds
            .iter()
            .map(|(_, round)| round)
            .rfind(|round| !round.is_empty())
    }
}

/// Returns the rows in the reply to a statement that has just taken effect; none if that reply is lost.
fn reply(world: &World, event: EventId) -> Option<&[Value]> {
    world.agenda.entries().find_map(|(_, entry)| match entry {
        AgendaEntry::Reply {
            task,
            answer: Ok(Value::List(rows)),
            ..
        } => {
            let sent = world.tasks.get(task)?.request.as_ref()?;
            (sent.event == Some(event) && sent.batch.is_none()).then_some(rows.as_slice())
        }
        _ => None,
    })
}

fn place_of(expr: &Expr) -> Option<AssignTarget> {
    match expr {
        Expr::Local(slot) => Some(AssignTarget::Local(*slot)),
        Expr::Memory(slot) => Some(AssignTarget::Memory(*slot)),
        _ => None,
    }
}

fn local(world: &World, id: TaskId, slot: u16) -> &Value {
    let owner = world.tasks.get(&world.owner_of_variables(id));
    owner
        .and_then(|task| task.locals.get(usize::from(slot)))
        .unwrap_or(&Value::Null)
}

fn single(sources: Vec<Source>) -> ValueSources {
    Rc::new(vec![sources])
}

fn latest(value: &ValueSources) -> impl Iterator<Item = Source> + '_ {
    value.iter().flatten().rev().take(SOURCES_MAX).copied()
}

fn union(mut sources: Vec<Source>) -> Vec<Source> {
    sources.sort_shared();
    sources.dedup();
    sources.split_off(sources.len().saturating_sub(SOURCES_MAX))
}
