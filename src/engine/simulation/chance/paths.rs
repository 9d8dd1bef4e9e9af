//! The paths that the rounds of a poll have taken through its random conditions. Once it has taken all, further rounds show nothing new.

use super::super::recorder::Recorder;
use super::super::world::{TaskId, World};
use crate::model::program::{Instruction, Pc, Program};
use std::collections::BTreeSet;

/// Conditions of one round. With more, there can be more paths than rounds.
const CONDITIONS_MAX: usize = 12;

/// The results of the first conditions of a round.
type ChancePath = Vec<bool>;

pub(super) struct ChancePaths<'p> {
    program: &'p Program,
    current: ChancePath,
    /// Place of the last instruction, if that was a random condition.
    condition: Option<Pc>,
    taken: BTreeSet<ChancePath>,
    untried: BTreeSet<ChancePath>,
    /// The paths cannot be listed: they are too many, or chance decides within a statement.
    is_unbounded: bool,
}

impl<'p> ChancePaths<'p> {
    pub fn new(program: &'p Program) -> ChancePaths<'p> {
        ChancePaths {
            program,
            current: Vec::new(),
            condition: None,
            taken: BTreeSet::new(),
            untried: BTreeSet::from([Vec::new()]),
            is_unbounded: false,
        }
    }

    pub fn forget(&mut self) {
        *self = ChancePaths::new(self.program);
    }

    pub fn is_complete(&self) -> bool {
        self.untried.is_empty() && !self.is_unbounded
    }

    pub fn end_round(&mut self, has_drawn: bool) {
        let mut path = std::mem::take(&mut self.current);
        if !has_drawn {
            // The next round is the same.
            self.untried.clear();
            self.is_unbounded = false;
            return;
        }

        self.is_unbounded |= path.len() > CONDITIONS_MAX;
        while !self.is_unbounded && self.taken.insert(path.clone()) {
            self.untried.remove(&path);
            let Some(result) = path.pop() else { return };
            let other = [&path[..], &[!result]].concat();
            if !self.taken.contains(&other) {
                self.untried.insert(other);
            }
        }
    }
}

impl Recorder for ChancePaths<'_> {
    fn instruction(&mut self, world: &World, task: TaskId) {
        let Some(task) = world.tasks.get(&task) else { return };
        if let Some(condition) = self.condition.take() {
            self.current.push(task.pc == condition + 1);
        }

        let service = world.instance(task.instance).service;
        if !self.program.settings.chance_decisions.contains(&(service, task.pc)) {
            return;
        }
        match self.program.services[usize::from(service)].code[task.pc as usize] {
            Instruction::Unless { .. } => self.condition = Some(task.pc),
            _ => self.is_unbounded = true,
        }
    }
}
