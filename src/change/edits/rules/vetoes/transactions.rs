//! Transactions that undo or hide more than they should.

use super::moves::EditedBlock;
use crate::model::program::Instruction;
use crate::model::program::design::{BlockFacts, StepFacts, WriteKind};
use crate::model::sql::{Isolation, Statement};

/// The pass can end without the commit of this write: by an early exit, or in a branch that notes a failure.
pub(super) fn can_stay_uncommitted<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    let Some(transaction) = step.transaction().filter(|_| step.writes()) else {
        return false;
    };
    let rest = block.up_to_border(step.pc, transaction.party);
    if !block.steps_in(&rest).any(|other| other.border.is_some()) {
        return true;
    }

    // The exit behind a write that only guards the work has nothing to commit.
    let is_guard = step.has_result || step.is_inbox_entry();
    !is_guard
        && rest
            .iter()
            .any(|pc| matches!(block.instruction(*pc), Instruction::Done | Instruction::Return { .. }))
}

/// The pass goes on after this write has failed. PostgreSQL refuses the rest of its transaction.
pub(super) fn goes_on_after_abort<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    let Some(transaction) = step.transaction().filter(|_| step.writes()) else {
        return false;
    };
    block.service.handlers_of(step.pc).any(|handler| {
        let rest = block.up_to_border(handler.pc, transaction.party);
        let next = block
            .steps_in(&rest)
            .filter(|other| other.pc >= handler.pc)
            .find(|other| other.statement().is_some());
        next.is_some_and(|next| {
            // A commit then rolls back, which misleads only the steps behind it.
            let ends_pass = next.commits() && block.behind(next).is_empty();
            !ends_pass && !matches!(next.statement(), Some(Statement::Rollback | Statement::RollbackTo(_)))
        })
    })
}

/// Each failure would undo a poller's count of attempts, so that its limit is never reached.
pub(super) fn rolls_back_attempt<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    // A count that ends the work advances a position, such as the next day of a schedule.
    let ends_work = step.is_usual && !block.behind(step).iter().any(|other| other.is_usual && other.is_work());
    block.polls() && !ends_work && step.transaction().is_some() && block.counts_attempts(step)
}

/// It reads a table that its transaction has changed. Two rivals miss each other's change, so each can leave the work to the other.
pub(super) fn reads_uncommitted_rows<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    step.selected_tables()
        .iter()
        .any(|table| block.uncommitted_at(step).contains(table))
}

/// Such a read adds rows up, and no lock keeps rivals out. Each total would lack the row of the other.
pub(super) fn adds_up_uncommitted_rows<'p>(
    step: &StepFacts<'p>,
    block: &BlockFacts<'p>,
    all: &[BlockFacts<'p>],
) -> bool {
    step.selects().iter().any(|select| select.folds_rows())
        && reads_uncommitted_rows(step, block, all)
        && !block.steps.iter().any(StepFacts::has_lock_clause)
}

/// A poller commits its claim first so that others see it, and so that a failure does not undo it.
pub(super) fn hides_claim(edit: &EditedBlock<'_>) -> bool {
    let has_claim = [WriteKind::Update, WriteKind::Delete]
        .into_iter()
        .any(|end| edit.before.holds_row_during_work(WriteKind::Update, end));
    edit.before.polls() && has_claim && edit.is_changed()
}

/// A rollback would now erase the record of a call: one that was committed behind it, or before it where nothing runs the block again.
pub(super) fn undoes_record_of_call(edit: &EditedBlock<'_>) -> bool {
    if commits_behind_call(edit.after) < commits_behind_call(edit.before) {
        return true;
    }
    let block = edit.after;
    if block.fetches_rows() || block.receives() || edit.before.steps.iter().any(StepFacts::begins) {
        return false;
    }
    block
        .steps
        .iter()
        .any(|step| step.calls() && !block.uncommitted_at(step).is_empty())
}

fn commits_behind_call(block: &BlockFacts<'_>) -> usize {
    block
        .steps
        .iter()
        .skip_while(|step| !step.calls())
        .filter(|step| step.commits())
        .count()
}

/// The transaction has only plain reads and then one write, which was atomic before. If it ends a race, it does so by its timing.
pub(super) fn only_shifts_timing<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    if !matches!(step.statement(), Some(Statement::Begin(Isolation::ReadCommitted))) {
        return false;
    }
    let mut rest = block
        .behind(step)
        .iter()
        .skip_while(|later| later.reads() && !later.has_lock_clause() && !later.uses_advisory_lock());
    let (Some(write), Some(end)) = (rest.next(), rest.next()) else {
        return false;
    };
    write.writes() && end.commits() && end.pc == write.pc + 1
}
