//! Says why a variable in memory did not stop the second attempt.

use super::super::deciding::DecidingWrite;
use super::super::reason::{Reason, Sign};
use super::Fork;
use crate::base::value::Value;
use crate::engine::simulation::{Branch, BranchRead, MemoryContent, Pass, PassOutcome};
use crate::model::expression::{Expr, Slot};
use crate::model::program::{AssignTarget, InstanceId, Instruction, Pc};

/// A branch that compared the item with a variable in memory that its own block writes, and let it pass.
struct MemoryCheck<'s> {
    branch: &'s Branch,
    read: &'s BranchRead,
    slot: Slot,
    content: &'s MemoryContent,
}

impl<'s> Fork<'_, 's> {
    /// The first attempt made a note in memory, which the check of the second one did not see.
    pub(super) fn not_remembered(&self) -> Option<Reason> {
        let trace = self.trace;
        let process = trace.who(self.second)?;
        let check = self.memory_check(process)?;
        if !trace.is_by(self.first, process) {
            return None;
        }

        let earlier = trace.pass_at(self.first)?;
        let note = self.place_of_note(process, earlier, check.slot)?;
        if !self.got_past(earlier, note) {
            return None;
        }
        let reason = self.note_not_seen(process, earlier, &check)?;
        Some(reason.showing(Sign::Leads))
    }

    fn note_not_seen(&self, process: InstanceId, earlier: &Pass, check: &MemoryCheck<'_>) -> Option<Reason> {
        let Fork {
            trace, first, second, ..
        } = *self;
        if trace.who(first) != Some(process) {
            return say!(trace, [first] => why_memory_of_other(who(first), who(process)));
        }

        let overwrite = DecidingWrite::of_memory(check.read).filter(|write| self.is_by_later_pass(write));
        if trace.process_end(process, first, second).is_some() {
            // A number that has been written since the restart counts attempts.
            if overwrite.is_some() && matches!(check.content, MemoryContent::Value(Value::Int(_))) {
                return None;
            }
            return say!(trace, [first] => why_memory_lost(who(process)));
        }
        if let Some(write) = overwrite {
            return self.done_after(&write, second);
        }
        if earlier.outlasts(check.branch.execution.events) {
            return say!(trace, [first] => why_memory_too_late(who(process)));
        }
        None
    }

    /// True for a write of another pass after the first effect.
    fn is_by_later_pass(&self, write: &DecidingWrite) -> bool {
        let is_by_first = write
            .event
            .is_some_and(|event| self.trace.is_same_pass(event, self.first));
        write.after > self.first && !is_by_first
    }

    /// The first such check on the way to the second effect.
    fn memory_check(&self, process: InstanceId) -> Option<MemoryCheck<'s>> {
        let trace = self.trace;
        let pass = trace.pass_at(self.second)?;
        let effect = trace.history.step(self.second)?.pc;
        for branch in trace.branches(pass) {
            if !trace.guards(branch, effect) || self.tests_limit(process, branch) {
                continue;
            }
            for read in &branch.reads {
                if let BranchRead::Memory { slot, ref content, .. } = *read
                    && self.place_of_note(process, pass, slot).is_some()
                {
                    return Some(MemoryCheck {
                        branch,
                        read,
                        slot,
                        content,
                    });
                }
            }
        }
        None
    }

    /// A condition such as `calls < 100` is a limit, which recognises no item.
    fn tests_limit(&self, process: InstanceId, branch: &Branch) -> bool {
        let Some(Instruction::Unless { condition, .. }) = self.trace.instruction(process, branch.execution.pc) else {
            return false;
        };
        let Expr::Binary(_, _, bound) = condition else {
            return false;
        };
        matches!(**bound, Expr::Literal(Value::Int(2..)))
    }

    /// The first instruction that writes a variable in the block of a pass.
    fn place_of_note(&self, process: InstanceId, pass: &Pass, slot: Slot) -> Option<Pc> {
        let trace = self.trace;
        let mut places = trace.block(pass)?.range(trace.program);
        places.find(|pc| match trace.instruction(process, *pc) {
            Some(Instruction::Set { place, .. } | Instruction::Append { place, .. }) => {
                *place == AssignTarget::Memory(slot)
            }
            _ => false,
        })
    }

    /// True if a pass came to its end, or to a step behind an instruction.
    fn got_past(&self, pass: &Pass, pc: Pc) -> bool {
        let mut steps = pass.steps.iter().filter_map(|step| self.trace.history.step(*step));
        pass.end == PassOutcome::Done || steps.any(|step| step.pc > pc)
    }
}
