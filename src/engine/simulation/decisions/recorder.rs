//! Follows the instructions of a run, and notes each branch with the reads behind its condition.

use super::super::branch::{Branch, BranchExecution, BranchRead, Decisions, Lookup};
use super::super::process::TaskScope;
use super::super::recorder::Recorder;
use super::super::world::{RunningTask, TaskId, World};
use super::variables::{MemoryWrites, VariableOrigins};
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::value::Value;
use crate::model::expression::{Scope, Slot};
use crate::model::program::{AssignTarget, InstanceId, Instruction, Pc, Program, Request, Service, TriggerKind};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Rounds of a loop whose branches are kept even without an event between them. Of the later ones, only the last is.
const ROUNDS_MAX: i64 = 64;

/// The number of events before a branch, its instance and place, the side taken, and the round of its loop.
type BranchKey = (EventId, InstanceId, Pc, Pc, i64);

/// The state of one pass of a task.
#[derive(Default)]
struct PassState {
    number: u32,
    last_event: Option<EventId>,
    first_step: Rc<Cell<Option<EventId>>>,
    locals: BTreeMap<Slot, Vec<BranchRead>>,
    /// The `if` or step before, whose result shows in the next instruction.
    open: Option<(Pc, Vec<Vec<BranchRead>>)>,
}

pub(super) struct DecisionRecorder<'a> {
    program: &'a Program,
    passes: BTreeMap<TaskId, PassState>,
    /// By instance and life.
    memory: BTreeMap<(InstanceId, u32), BTreeMap<Slot, MemoryWrites>>,
    /// With their numbers in the run. The key lets a poll without work replace the one before.
    branches: BTreeMap<BranchKey, (u64, Branch)>,
    branch_count: u64,
    decisions: Decisions,
}

impl Recorder for DecisionRecorder<'_> {
    fn instruction(&mut self, world: &World, id: TaskId) {
        let Some(task) = world.tasks.get(&id) else { return };
        let service = &self.program.services[usize::from(world.instance(task.instance).service)];
        if self.passes.get(&id).is_none_or(|known| known.number != task.pass) {
            self.begin(world, id, task, service);
        }
        if let Some((pc, reads)) = self.passes.entry(id).or_default().open.take() {
            self.complete(world, (id, task), (pc, &service.code[pc as usize]), reads);
        }
        self.execute(world, id, task, service);
    }
}

impl<'a> DecisionRecorder<'a> {
    pub fn new(program: &'a Program) -> DecisionRecorder<'a> {
        DecisionRecorder {
            program,
            passes: BTreeMap::new(),
            memory: BTreeMap::new(),
            branches: BTreeMap::new(),
            branch_count: 0,
            decisions: Decisions::default(),
        }
    }

    /// A pass that fails or crashes in its first step executes no instruction after it.
    pub fn note_first_steps(&self, world: &World) {
        for (id, pass) in self.passes.iter().filter(|(_, pass)| pass.first_step.get().is_none()) {
            let task = world.tasks.get(id).filter(|task| task.pass == pass.number);
            pass.first_step.set(task.and_then(|task| task.request.as_ref()?.event));
        }
    }

    pub fn finish(mut self) -> Decisions {
        let mut branches: Vec<(u64, Branch)> = self.branches.into_values().collect();
        branches.sort_shared_by_key(|(number, _)| *number);
        self.decisions.branches = branches.into_iter().map(|(_, branch)| branch).collect();
        self.decisions
    }

    fn begin(&mut self, world: &World, id: TaskId, task: &RunningTask, service: &Service) {
        let kind = &service.triggers[usize::from(task.trigger)].kind;
        let has_event = matches!(kind, TriggerKind::Receive { .. } | TriggerKind::Follow { .. });
        let begun = PassState {
            number: task.pass,
            last_event: task.last_event.filter(|_| has_event),
            ..PassState::default()
        };
        self.passes.retain(|id, _| world.tasks.contains_key(id));
        self.passes.insert(id, begun);
    }

    fn execute(&mut self, world: &World, id: TaskId, task: &RunningTask, service: &Service) {
        let (pc, variables) = (task.pc, self.variables(world, id, task));
        let open = match &service.code[pc as usize] {
            Instruction::Unless { .. } if is_loop_test(service, pc) => return,
            Instruction::Unless { condition, .. } => vec![variables.deciding(condition)],
            Instruction::Step {
                request: Request::Sql { parameters, .. },
                ..
            } => parameters.iter().map(|expr| variables.behind(expr)).collect(),
            Instruction::Step { .. } => Vec::new(),
            Instruction::Set { place, value, .. } => {
                let reads = variables.behind(value);
                return self.assign(world, (id, task), (pc, *place), reads);
            }
            Instruction::Append { place, value, .. } => {
                let (reads, value) = (variables.behind(value), variables.value(value));
                return match *place {
                    AssignTarget::Local(_) => self.assign(world, (id, task), (pc, *place), reads),
                    AssignTarget::Memory(slot) => {
                        let write = self.execution(world, (id, task), pc);
                        self.writes(world, task, slot).appended.push((value, write));
                    }
                };
            }
            Instruction::ForStart { list, items, .. } => {
                let reads = variables.behind(list);
                return self.assign(world, (id, task), (pc, AssignTarget::Local(*items)), reads);
            }
            Instruction::ForNext { items, item, .. } => {
                let reads = variables.locals.and_then(|own| own.get(items)).cloned();
                let place = (pc, AssignTarget::Local(*item));
                return self.assign(world, (id, task), place, reads.unwrap_or_default());
            }
            Instruction::Jump(to) if leaves_loop(service, (pc, *to), &variables.scope) => {
                return self.add_loop_exit(world, (id, task));
            }
            Instruction::Done if leaves_loop(service, (pc, Pc::MAX), &variables.scope) => {
                return self.add_loop_exit(world, (id, task));
            }
            _ => return,
        };
        self.passes.entry(id).or_default().open = Some((pc, open));
    }

    /// Notes the result of the instruction before.
    fn complete(
        &mut self,
        world: &World,
        own: (TaskId, &RunningTask),
        before: (Pc, &Instruction),
        reads: Vec<Vec<BranchRead>>,
    ) {
        let ((id, task), (pc, instruction)) = (own, before);
        match *instruction {
            Instruction::Unless { otherwise, .. } => {
                let not_taken = if task.pc == otherwise { pc + 1 } else { otherwise };
                self.add_branch(world, own, (pc, not_taken), reads.concat());
            }
            Instruction::Step { into, .. } => {
                let (instance, event) = (task.instance, task.last_event.filter(|_| task.live));
                let lookup = Lookup { instance, pc, event };
                self.passes.entry(id).or_default().last_event = event;
                if reads.iter().any(|own| !own.is_empty()) {
                    let last = Lookup { event: None, ..lookup };
                    self.decisions.parameters.insert(last, reads.clone());
                    self.decisions.parameters.insert(lookup, reads);
                }
                match into {
                    _ if task.pc != pc + 1 => {
                        self.add_branch(world, own, (pc, pc + 1), vec![BranchRead::Result(lookup)])
                    }
                    Some(place) => self.assign(world, own, (pc, place), vec![BranchRead::Result(lookup)]),
                    None => {}
                }
            }
            _ => {}
        }
    }

    fn add_branch(
        &mut self,
        world: &World,
        own: (TaskId, &RunningTask),
        (pc, not_taken): (Pc, Pc),
        reads: Vec<BranchRead>,
    ) {
        let variables = self.variables(world, own.0, own.1);
        let code = &self.program.services[usize::from(world.instance(own.1.instance).service)].code;
        let mut rounds = code[..pc as usize].iter().filter_map(|earlier| match *earlier {
            Instruction::ForNext { index, item, end, .. }
                if pc < end
                    && let Value::Int(number) = variables.scope.local(index) =>
            {
                Some((number, item))
            }
            _ => None,
        });
        let (mut fields, mut only_counts) = (Vec::new(), true);
        if let Instruction::Unless { condition, .. } = &code[pc as usize] {
            fields = variables.deciding_fields(condition);
            condition.visit(&mut |part| only_counts &= !variables.is_value(part));
        }
        let branch = Branch {
            execution: self.execution(world, own, pc),
            taken: own.1.pc,
            not_taken,
            reads,
            fields,
            rounds: Vec::from_iter(rounds.clone().filter_map(|(_, item)| variables.result_row(item))),
            only_counts,
        };

        let number = rounds.next_back().map_or(0, |(number, _)| number.min(ROUNDS_MAX));
        let key = (world.events, own.1.instance, pc, branch.taken, number);
        self.branch_count += 1;
        self.branches.insert(key, (self.branch_count, branch));
    }

    fn add_loop_exit(&mut self, world: &World, own: (TaskId, &RunningTask)) {
        let exit = self.execution(world, own, own.1.pc);
        let exits = &mut self.decisions.loop_exits;
        if exit.after.is_some() && exits.last().is_none_or(|last| last.after != exit.after) {
            exits.push(exit);
        }
    }

    fn assign(
        &mut self,
        world: &World,
        own: (TaskId, &RunningTask),
        (pc, place): (Pc, AssignTarget),
        reads: Vec<BranchRead>,
    ) {
        match place {
            AssignTarget::Local(slot) => {
                let owner = self.passes.entry(world.owner_of_variables(own.0)).or_default();
                owner.locals.insert(slot, reads);
            }
            AssignTarget::Memory(slot) => {
                let (assigned, appended) = (Some(self.execution(world, own, pc)), Vec::new());
                *self.writes(world, own.1, slot) = MemoryWrites { assigned, appended };
            }
        }
    }

    fn writes(&mut self, world: &World, task: &RunningTask, slot: Slot) -> &mut MemoryWrites {
        let life = (task.instance, world.instance(task.instance).life);
        self.memory.entry(life).or_default().entry(slot).or_default()
    }

    fn variables<'v>(&'v self, world: &'v World, id: TaskId, task: &'v RunningTask) -> VariableOrigins<'v> {
        let owner = world.owner_of_variables(id);
        VariableOrigins {
            scope: TaskScope::of(self.program, world, world.tasks.get(&owner).unwrap_or(task)),
            locals: self.passes.get(&owner).map(|pass| &pass.locals),
            memory: self.memory.get(&(task.instance, world.instance(task.instance).life)),
        }
    }

    fn execution(&self, world: &World, (id, task): (TaskId, &RunningTask), pc: Pc) -> BranchExecution {
        let pass = self.passes.get(&id);
        BranchExecution {
            instance: task.instance,
            pc,
            events: world.events,
            at: world.now,
            after: pass.and_then(|pass| pass.last_event),
            first_step: pass.map(|pass| Rc::clone(&pass.first_step)).unwrap_or_default(),
        }
    }
}

/// `repeat … times` tests a counter and decrements it. The user wrote no condition there.
fn is_loop_test(service: &Service, pc: Pc) -> bool {
    let [
        Instruction::Unless { line, otherwise, .. },
        Instruction::Set { line: next, .. },
        ..,
    ] = service.code[pc as usize..]
    else {
        return false;
    };
    // An `if` with an assignment in its line skips only that assignment.
    line == next && otherwise > pc + 2
}

/// True for a jump out of a `for` that has items left.
fn leaves_loop(service: &Service, (from, to): (Pc, Pc), scope: &TaskScope<'_>) -> bool {
    let is_left = |instruction: &Instruction| match *instruction {
        Instruction::ForNext { items, index, end, .. } if from < end && end <= to => {
            matches!((scope.local(items), scope.local(index)), (Value::List(list), Value::Int(next)) if next < list.len() as i64)
        }
        _ => false,
    };
    from < to && service.code[..from as usize].iter().any(is_left)
}
