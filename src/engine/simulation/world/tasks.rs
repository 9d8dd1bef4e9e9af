//! The running tasks of a world.

use super::{RunningTask, TaskId};
use crate::base::tree::Tree;
use std::rc::Rc;

/// A task is large, and a branch changes few of them, so clones share each task until it changes.
#[derive(Clone, Debug)]
pub(in crate::engine::simulation) struct Tasks(Tree<TaskId, Rc<RunningTask>>);

impl Tasks {
    pub fn new() -> Tasks {
        Tasks(Tree::new())
    }

    pub fn get(&self, id: &TaskId) -> Option<&RunningTask> {
        self.0.get(id).map(Rc::as_ref)
    }

    pub fn get_mut(&mut self, id: &TaskId) -> Option<&mut RunningTask> {
        self.0.get_mut(id).map(Rc::make_mut)
    }

    pub fn contains_key(&self, id: &TaskId) -> bool {
        self.0.get(id).is_some()
    }

    pub fn insert(&mut self, id: TaskId, task: RunningTask) {
        self.0.insert(id, Rc::new(task));
    }

    pub fn remove(&mut self, id: &TaskId) {
        self.0.remove(id);
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn newest(&self) -> Option<TaskId> {
        self.0.iter_descending().next().map(|(id, _)| *id)
    }

    /// By ascending id.
    pub fn iter(&self) -> impl Iterator<Item = (&TaskId, &RunningTask)> {
        self.0.iter().map(|(id, task)| (id, &**task))
    }

    pub fn values(&self) -> impl Iterator<Item = &RunningTask> {
        self.iter().map(|(_, task)| task)
    }
}
