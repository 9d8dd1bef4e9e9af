//! The instructions between two requests, which take no virtual time.

use super::super::agenda::AgendaEntry;
use super::super::fault::FaultOutcome;
use super::super::kernel::Kernel;
use super::super::trace::InstanceId;
use super::super::world::{TaskId, TaskState};
use super::PassEnd;
use crate::base::fact::EventId;
use crate::base::value::{Millis, Value};
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Expr, Failure, Slot, evaluate, is_true};
use crate::model::program::{AssignTarget, Instruction, Side, TriggerKind};
use std::rc::Rc;

/// Instructions of a task per turn of the kernel. A loop without requests continues in the next turn.
const INSTRUCTIONS_PER_TURN: u32 = 10_000;

impl Kernel<'_> {
    pub(in crate::engine::simulation) fn set_state(&mut self, id: TaskId, state: TaskState) {
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.state = state;
        }
    }

    /// Continues a task: with a reply that came while its process was frozen, a change, a prefetched message, or its
    /// code.
    pub(in crate::engine::simulation) fn advance_task(&mut self, id: TaskId) {
        let Some(task) = self.world.tasks.get(&id) else { return };
        // After a pause, a receiver's `Ask` can begin the pass that this entry was meant for. Its step must not be sent twice.
        if !matches!(task.state, TaskState::Ready | TaskState::Idle) {
            return;
        }
        let idle = task.state == TaskState::Idle;
        let (answered, trigger) = (task.answer.is_some(), self.trigger(task.instance, task.trigger));
        if idle && matches!(trigger, TriggerKind::Follow { .. }) {
            self.deliver_change(id);
        } else if idle && matches!(trigger, TriggerKind::Receive { .. }) {
            self.begin_passes(id);
        } else if idle && matches!(trigger, TriggerKind::Keep { .. }) {
            self.begin_round(id);
        } else if answered {
            self.leave_crash_point(id);
        } else {
            self.set_state(id, TaskState::Ready);
            self.run_instructions(id);
        }
    }

    /// Injects the faults at the crash point after an answered step, then stores the reply.
    pub(in crate::engine::simulation) fn leave_crash_point(&mut self, id: TaskId) {
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        let Some(sent) = task.request.as_ref().asserted() else {
            return;
        };
        let (step, line, visits) = (sent.step, sent.line, sent.visits());
        if self.strike_points(id, Side::After, step, visits) == FaultOutcome::Interrupted {
            self.continue_later(id);
            return;
        }
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        let Some(answer) = task.answer.take().asserted() else {
            return;
        };
        task.request = None;
        match answer {
            _ if self.world.has_outlived_its_pass(id) => self.end_pass(id, PassEnd::Done),
            Ok(value) => {
                self.store_answer(id, value);
                self.run_instructions(id);
            }
            Err(failure) => self.raise(id, line, failure),
        }
    }

    /// A frozen process continues at the same crash point.
    pub(in crate::engine::simulation) fn continue_later(&mut self, id: TaskId) {
        if self.task_state(id).is_some_and(|state| state == TaskState::Ready) {
            self.world
                .agenda
                .add(self.world.now, AgendaEntry::Continue { task: id });
        }
    }

    fn store_answer(&mut self, id: TaskId, value: Value) {
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        let (instance, pc) = (task.instance, task.pc);
        task.pc += 1;
        if let Instruction::Step { into: Some(place), .. } | Instruction::SendBatch { into: Some(place), .. } =
            self.code(instance)[pc as usize]
        {
            self.store(id, place, value);
        }
    }

    fn code(&self, instance: InstanceId) -> &[Instruction] {
        &self.service_of(instance).code
    }

    fn store(&mut self, id: TaskId, place: AssignTarget, value: Value) {
        let id = self.world.owner_of_variables(id);
        let Some(task) = self.world.tasks.get_mut(&id) else {
            return;
        };
        match place {
            AssignTarget::Local(slot) => task.locals[usize::from(slot)] = value,
            AssignTarget::Memory(slot) => {
                let (instance, live) = (task.instance, task.live);
                let state = self.world.instance_mut(instance);
                let memory = &mut Rc::make_mut(&mut state.memory)[usize::from(slot)];
                let is_change = *memory != value;
                *memory = value;
                self.world.silent_changes += u64::from(is_change);
                if is_change && live {
                    self.end_idle_stretch();
                }
            }
        }
    }

    fn load(&self, id: TaskId, place: AssignTarget) -> Value {
        let Some(task) = self.world.tasks.get(&self.world.owner_of_variables(id)) else {
            return Value::Null;
        };
        match place {
            AssignTarget::Local(slot) => task.locals[usize::from(slot)].clone(),
            AssignTarget::Memory(slot) => self.world.instance(task.instance).memory[usize::from(slot)].clone(),
        }
    }

    fn jump(&mut self, id: TaskId, pc: u32) {
        if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
            task.pc = pc;
        }
    }

    /// Runs instructions until the task sends a request, waits, or ends.
    pub(in crate::engine::simulation) fn run_instructions(&mut self, id: TaskId) {
        if self.world.has_outlived_its_pass(id) {
            return self.end_pass(id, PassEnd::Done);
        }
        let program = self.program;
        for _ in 0..INSTRUCTIONS_PER_TURN {
            self.world.work += 1;
            let Some(task) = self.world.tasks.get(&id).asserted() else {
                return;
            };
            let (pc, instance) = (task.pc, task.instance);
            let service = &program.services[usize::from(self.world.instance(instance).service)];
            let Some(instruction) = service.code.get(pc as usize) else {
                return self.end_pass(id, PassEnd::Done);
            };
            self.recorder.instruction(self.world, id);
            match self.execute(id, pc, instruction) {
                Ok(NextInstruction::Next) => self.jump(id, pc + 1),
                Ok(NextInstruction::Jump(to)) => self.jump(id, to),
                Ok(NextInstruction::Stop) => return,
                Err((line, failure)) => match self.handler_of(id, pc, failure.class) {
                    Some(to) => self.jump(id, to),
                    None => return self.end_pass(id, PassEnd::Failed { line, failure }),
                },
            }
        }
        self.count_loop_without_request(id, INSTRUCTIONS_PER_TURN);
        // Ends the turn so that the kernel can check the budget.
        self.world
            .agenda
            .add(self.world.now, AgendaEntry::Continue { task: id });
    }

    fn execute(&mut self, id: TaskId, pc: u32, instruction: &Instruction) -> Result<NextInstruction, (u32, Failure)> {
        match instruction {
            Instruction::Step { line, request, .. } if self.is_batch_entry(id, pc) => {
                self.add_entry(id, pc, request).map_err(|failure| (*line, failure))?;
                Ok(NextInstruction::Next)
            }
            Instruction::SendBatch { step, into, fails } => {
                if self.send_batch(id, *step, *fails) {
                    return Ok(NextInstruction::Stop);
                }
                if let Some(place) = into {
                    self.store(id, *place, Value::List(Rc::default()));
                }
                Ok(NextInstruction::Next)
            }
            Instruction::Step {
                step,
                line,
                request,
                within,
                ..
            } => {
                self.send(id, pc, (*step, *line), request, *within);
                Ok(NextInstruction::Stop)
            }
            Instruction::Keep {
                line, message, every, ..
            } => {
                self.start_renewal(id, pc, message, *every)
                    .map_err(|failure| (*line, failure))?;
                Ok(NextInstruction::Next)
            }
            Instruction::Spawn(trigger) => {
                self.spawn(id, *trigger);
                Ok(NextInstruction::Next)
            }
            Instruction::Set { place, value, line } => {
                let value = self.evaluate_in(id, value).map_err(|failure| (*line, failure))?;
                self.store(id, *place, value);
                Ok(NextInstruction::Next)
            }
            Instruction::Append { value, place, line } => {
                let value = self.evaluate_in(id, value).map_err(|failure| (*line, failure))?;
                self.append(id, *place, value).map_err(|failure| (*line, failure))?;
                Ok(NextInstruction::Next)
            }
            Instruction::Unless {
                condition,
                otherwise,
                line,
            } => {
                let holds = self.condition(id, condition).map_err(|failure| (*line, failure))?;
                Ok(if holds {
                    NextInstruction::Next
                } else {
                    NextInstruction::Jump(*otherwise)
                })
            }
            Instruction::Jump(to) => Ok(NextInstruction::Jump(*to)),
            Instruction::ForStart {
                list,
                items,
                index,
                line,
            } => {
                let list = self.evaluate_in(id, list).map_err(|failure| (*line, failure))?;
                let list = items_of(list).map_err(|failure| (*line, failure))?;
                self.store(id, AssignTarget::Local(*items), Value::List(list));
                self.store(id, AssignTarget::Local(*index), Value::Int(0));
                Ok(NextInstruction::Next)
            }
            Instruction::ForNext {
                items,
                index,
                item,
                end,
            } => Ok(self.next_item(id, *items, *index, *item, *end)),
            Instruction::Pause { every, since } => {
                self.wait_for_next_round(id, *every, *since);
                Ok(NextInstruction::Stop)
            }
            Instruction::Done => {
                self.end_pass(id, PassEnd::Done);
                Ok(NextInstruction::Stop)
            }
            Instruction::Fail { line } => {
                let failure = Failure::new(ErrorClass::Refused, Failure::OF_FAIL);
                self.end_pass(id, PassEnd::Failed { line: *line, failure });
                Ok(NextInstruction::Stop)
            }
            Instruction::Return { value, line } => {
                let value = self.evaluate_in(id, value).map_err(|failure| (*line, failure))?;
                if let Some(task) = self.world.tasks.get_mut(&id).asserted() {
                    task.returned = value;
                }
                self.end_pass(id, PassEnd::Done);
                Ok(NextInstruction::Stop)
            }
            Instruction::Exit { restart, line } => {
                let task = self
                    .world
                    .tasks
                    .get(&id)
                    .asserted()
                    .map(|task| (task.instance, task.last_event));
                if let Some((instance, cause)) = task {
                    self.exit(instance, cause, Some(*line), *restart);
                }
                Ok(NextInstruction::Stop)
            }
        }
    }

    fn is_batch_entry(&self, id: TaskId, pc: u32) -> bool {
        let instance = self.world.instance_of(id).asserted();
        instance.is_some_and(|instance| self.service_of(instance).is_batch_entry(pc))
    }

    /// `if`: a list is true when not empty, a row is true; anything else follows SQL (null is not true).
    fn condition(&mut self, id: TaskId, condition: &Expr) -> Result<bool, Failure> {
        self.with_scope(id, |scope| match condition {
            Expr::Local(_) | Expr::Memory(_) | Expr::Field(..) => Ok(evaluate(condition, scope)?.is_truthy()),
            Expr::Not(inner) if matches!(**inner, Expr::Local(_) | Expr::Memory(_) | Expr::Field(..)) => {
                Ok(!evaluate(inner, scope)?.is_truthy())
            }
            _ => is_true(condition, scope),
        })
    }

    fn append(&mut self, id: TaskId, place: AssignTarget, value: Value) -> Result<(), Failure> {
        let mut list = items_of(self.load(id, place))?;
        // The list itself counts as one. The sizes of its items are checked when it is read.
        if list.len() as u64 + 1 >= crate::base::limits::VALUE_ITEMS {
            return Err(Failure::value_too_large());
        }
        // Clear the variable first: the list then has one owner and is not copied.
        self.store(id, place, Value::Null);
        if Rc::strong_count(&list) > 1 {
            // Shared with a message or row: appending copies the list.
            self.world.work += list.len() as u64;
        }
        Rc::make_mut(&mut list).push(value);
        self.store(id, place, Value::List(list));
        Ok(())
    }

    fn next_item(&mut self, id: TaskId, items: Slot, index: Slot, item: Slot, end: u32) -> NextInstruction {
        let owner = self.world.owner_of_variables(id);
        let Some(task) = self.world.tasks.get_mut(&owner) else {
            return NextInstruction::Stop;
        };
        let Value::Int(position) = task.locals[usize::from(index)] else {
            return NextInstruction::Jump(end);
        };
        let Value::List(list) = &task.locals[usize::from(items)] else {
            return NextInstruction::Jump(end);
        };
        match usize::try_from(position)
            .ok()
            .and_then(|position| list.get(position).cloned())
        {
            Some(value) => {
                task.locals[usize::from(item)] = value;
                task.locals[usize::from(index)] = Value::Int(position + 1);
                NextInstruction::Next
            }
            None => NextInstruction::Jump(end),
        }
    }

    /// Pause between two rounds of `repeat … every`.
    fn wait_for_next_round(&mut self, id: TaskId, every: Millis, since: Slot) {
        let (now, place) = (self.world.now, AssignTarget::Local(since));
        let since = self.load(id, place);
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        let began = match since {
            Value::Time(at) => at,
            _ => task.round_began,
        };
        let next = began.saturating_add(every).max(now);
        self.store(id, place, Value::Time(next));
        let Some(task) = self.world.tasks.get_mut(&id).asserted() else {
            return;
        };
        task.pc += 1;
        task.state = TaskState::Ready;
        // Time passes between the rounds, so the next one begins with its own crash point.
        task.begun &= next == now;
        self.world.agenda.add(next, AgendaEntry::Continue { task: id });
    }

    /// A clean stop leaves the consumer groups at once, without a session timeout.
    pub(in crate::engine::simulation) fn leave_groups(&mut self, instance: InstanceId, event: EventId) {
        let of_instance = self.world.tasks.iter().filter(|(_, task)| task.instance == instance);
        let leaving: Vec<TaskId> = of_instance.map(|(id, _)| *id).collect();
        let mut events = Vec::new();
        for task in leaving {
            self.world.broker.leave(task, &mut events);
        }
        self.process_broker_events(events, Some(event));
    }

    fn handler_of(&self, id: TaskId, pc: u32, class: ErrorClass) -> Option<u32> {
        let task = self.world.tasks.get(&id).asserted()?;
        let (instance, trigger) = (task.instance, task.trigger);
        // The `on` lines around a `keep` block belong to the pass.
        let own = match self.trigger(instance, trigger) {
            TriggerKind::Keep { end, .. } => self.service_of(instance).triggers[usize::from(trigger)].entry..*end,
            _ => 0..u32::MAX,
        };
        let catches = |h: &&crate::model::program::Handler| {
            let covers = (h.from..h.to).contains(&pc) && own.start <= h.from && h.to <= own.end;
            covers && h.classes.iter().any(|c| *c == class || *c == ErrorClass::Error)
        };
        self.service_of(instance)
            .handlers
            .iter()
            .find(catches)
            .map(|handler| handler.pc)
    }

    pub(in crate::engine::simulation) fn raise(&mut self, id: TaskId, line: u32, failure: Failure) {
        let Some(task) = self.world.tasks.get(&id).asserted() else {
            return;
        };
        match self.handler_of(id, task.pc, failure.class) {
            Some(to) => {
                self.jump(id, to);
                self.run_instructions(id);
            }
            None => self.end_pass(id, PassEnd::Failed { line, failure }),
        }
    }
}

enum NextInstruction {
    Next,
    Jump(u32),
    /// The task waits or has ended.
    Stop,
}

fn items_of(value: Value) -> Result<Rc<Vec<Value>>, Failure> {
    match value {
        Value::List(items) => Ok(items),
        Value::Null => Ok(Rc::new(Vec::new())),
        row @ Value::Row(_) => Ok(Rc::new(vec![row])),
        other => Err(Failure::new(
            ErrorClass::Error,
            format!("expected a list, found {other}"),
        )),
    }
}
