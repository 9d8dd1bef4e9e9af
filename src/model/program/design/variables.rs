//! Follows a value through the variables of one block.

use super::block::BlockFacts;
use super::step::StepFacts;
use crate::model::expression::Expr;
use crate::model::program::{AssignTarget, Instruction};

/// A variable, and all that get a value from it: by an assignment, as the item of a loop, or as the argument of a method.
pub(super) struct Derived(Vec<AssignTarget>);

impl Derived {
    pub fn from_variable(start: AssignTarget, block: &BlockFacts<'_>) -> Derived {
        let mut derived = Derived(vec![start]);
        while let Some(next) = block.code().find_map(|(_, instruction)| derived.further(instruction)) {
            derived.0.push(next);
        }
        derived
    }

    /// `None` if no variable takes the result of the step.
    pub fn from_result(step: &StepFacts<'_>, block: &BlockFacts<'_>) -> Option<Derived> {
        match *block.instruction(step.pc) {
            Instruction::Step { into, .. } => Some(Derived::from_variable(into?, block)),
            _ => None,
        }
    }

    /// The variable to which an instruction passes a value on, if that is not yet known.
    fn further(&self, instruction: &Instruction) -> Option<AssignTarget> {
        let target = match *instruction {
            Instruction::Set { place, .. } | Instruction::Append { place, .. } if self.is_read_by(instruction) => place,
            Instruction::ForStart { items, .. } if self.is_read_by(instruction) => AssignTarget::Local(items),
            Instruction::ForNext { items, item, .. } if self.has(&Expr::Local(items)) => AssignTarget::Local(item),
            _ => return None,
        };
        (!self.0.contains(&target)).then_some(target)
    }

    /// True for an expression that is one of these variables.
    pub fn has(&self, variable: &Expr) -> bool {
        match *variable {
            Expr::Local(slot) => self.0.contains(&AssignTarget::Local(slot)),
            Expr::Memory(slot) => self.0.contains(&AssignTarget::Memory(slot)),
            _ => false,
        }
    }

    pub fn is_read_by(&self, instruction: &Instruction) -> bool {
        instruction.reads(&|part| self.has(part))
    }
}
