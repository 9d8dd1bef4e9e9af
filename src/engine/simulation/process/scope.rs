//! Values that the expressions of a program can read.

use super::super::kernel::Kernel;
use super::super::trace::InstanceId;
use super::super::world::{RunningTask, TaskId, World};
use crate::base::value::{Millis, Value};
use crate::model::expression::{ErrorClass, Expr, Failure, Scope, Slot, evaluate};
use crate::model::program::{Program, Service};
use rpds::RedBlackTreeMap;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// For a task: its variables, the instance's memory, the present instant.
pub(in crate::engine::simulation) struct TaskScope<'a> {
    /// The task that has the variables.
    pub(super) task: &'a RunningTask,
    pub(super) world: &'a World,
    pub(super) program: &'a Program,
    pub(super) fresh: RefCell<RedBlackTreeMap<Rc<str>, i64>>,
    /// The prefix of each id that was drawn.
    drawn: RefCell<Vec<Rc<str>>>,
    /// `now()` was used.
    is_volatile: Cell<bool>,
}

/// For the initial values of an instance's memory.
pub(in crate::engine::simulation) struct LifeScope<'a> {
    pub world: &'a World,
    pub program: &'a Program,
    pub instance: InstanceId,
    pub fresh: RefCell<RedBlackTreeMap<Rc<str>, i64>>,
}

/// Always with the number, unlike the labels of the page: released scenarios store and compare this value.
fn me(program: &Program, world: &World, instance: InstanceId) -> Value {
    let state = world.instance(instance);
    let service = &program.services[usize::from(state.service)].name;
    Value::text(format!("{service}#{}", state.number))
}

impl<'a> TaskScope<'a> {
    /// `task` has the variables.
    pub fn of(program: &'a Program, world: &'a World, task: &'a RunningTask) -> TaskScope<'a> {
        TaskScope {
            task,
            world,
            program,
            fresh: RefCell::new(world.fresh.clone()),
            drawn: RefCell::default(),
            is_volatile: Cell::new(false),
        }
    }
}

impl Scope for TaskScope<'_> {
    fn local(&self, slot: Slot) -> Value {
        self.task.locals.get(usize::from(slot)).cloned().unwrap_or(Value::Null)
    }
    fn memory(&self, slot: Slot) -> Value {
        self.world
            .instance(self.task.instance)
            .memory
            .get(usize::from(slot))
            .cloned()
            .unwrap_or(Value::Null)
    }
    fn me(&self) -> Value {
        me(self.program, self.world, self.task.instance)
    }
    fn now(&self) -> Millis {
        self.is_volatile.set(true);
        self.world.now
    }
    fn fresh(&self, prefix: &str) -> i64 {
        self.drawn.borrow_mut().push(prefix.into());
        next_fresh(&self.fresh, prefix)
    }
}

fn next_fresh(counters: &RefCell<RedBlackTreeMap<Rc<str>, i64>>, prefix: &str) -> i64 {
    let mut counters = counters.borrow_mut();
    let next = counters.get(prefix).copied().unwrap_or(0) + 1;
    counters.insert_mut(Rc::from(prefix), next);
    next
}

impl Scope for LifeScope<'_> {
    fn me(&self) -> Value {
        me(self.program, self.world, self.instance)
    }
    fn now(&self) -> Millis {
        self.world.now
    }
    fn fresh(&self, prefix: &str) -> i64 {
        next_fresh(&self.fresh, prefix)
    }
}

impl Kernel<'_> {
    /// Evaluates an expression of a task's program. `fresh` numbers come from the world; the size of the value counts
    /// as work.
    pub(in crate::engine::simulation) fn evaluate_in(&mut self, task: TaskId, expr: &Expr) -> Result<Value, Failure> {
        let value = self.with_scope(task, |scope| evaluate(expr, scope))?;
        self.world.work += value.weight().ok_or_else(Failure::value_too_large)?;
        Ok(value)
    }

    pub(super) fn with_scope<T>(
        &mut self,
        task: TaskId,
        ask: impl FnOnce(&TaskScope<'_>) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let gone = || Failure::new(ErrorClass::Error, "the process has ended");
        let owner = self.world.owner_of_variables(task);
        let task = self.world.tasks.get(&owner).ok_or_else(gone)?;
        let scope = TaskScope::of(self.program, self.world, task);
        let answer = ask(&scope);
        let (fresh, is_volatile) = (scope.fresh.into_inner(), scope.is_volatile.get());
        let drawn = scope.drawn.into_inner();
        if !drawn.is_empty() && !task.live {
            self.note_drawn_ids(task.instance, task.trigger, drawn);
        }
        self.world.silent_changes += u64::from(is_volatile);
        self.world.fresh = fresh;
        answer
    }

    /// As `Program::service_of`, but without a search: the kernel asks at every step.
    pub(in crate::engine::simulation) fn service_of(&self, instance: InstanceId) -> &Service {
        &self.program.services[usize::from(self.world.instance(instance).service)]
    }
}
