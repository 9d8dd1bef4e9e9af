//! Failures that end too much of a pass, or that an acknowledgement hides.

use super::moves::EditedBlock;
use crate::model::expression::{ErrorClass, Expr};
use crate::model::program::design::StepFacts;
use crate::model::program::{Instruction, Pc, TriggerKind};

/// A message that fails at one of its entries would never get to the others, and a `repeat` is the author's own retry.
/// A loop over a received batch is harmless: each of its messages comes again, or is given up, by itself.
pub(super) fn fails_amid_entries(edit: &EditedBlock<'_>) -> bool {
    let block = edit.before;
    let TriggerKind::Receive { message: batch, .. } = block.kind else {
        return false;
    };
    let is_over_batch = |head: Pc| {
        let start = block.instruction(head.saturating_sub(1));
        matches!(start, Instruction::ForStart { list, .. } if *block.origin(list) == Expr::Local(*batch))
    };
    let has_other_loop = block.code().any(|(pc, instruction)| match instruction {
        Instruction::Jump(head) => *head <= pc && !is_over_batch(*head),
        _ => false,
    });
    has_other_loop && edit.is_changed()
}

/// Work that a timer takes from a list in memory is gone after a failed pass.
pub(super) fn fails_with_work_in_memory(edit: &EditedBlock<'_>) -> bool {
    let has_list = edit
        .before
        .service
        .memory
        .iter()
        .any(|(_, value)| *value == Expr::EmptyList);
    edit.before.polls() && has_list && edit.is_changed()
}

/// A `fail` could skip a poller's count of attempts, and so remove their limit.
pub(super) fn fails_before_count(edit: &EditedBlock<'_>) -> bool {
    let block = edit.before;
    block.polls() && edit.is_changed() && block.steps.iter().any(|step| block.counts_attempts(step))
}

/// The loop now ends at a failure, and the acknowledgement of the whole batch also covers the messages behind it.
pub(super) fn acknowledges_rest_of_batch(edit: &EditedBlock<'_>) -> bool {
    let block = edit.after;
    let TriggerKind::Receive { message: batch, .. } = block.kind else {
        return false;
    };
    // The `ack` of a list is a loop of one step.
    let acknowledges_all = block.steps.iter().filter(|step| step.acknowledges()).any(|ack| {
        let start = block.instruction(ack.pc.saturating_sub(2));
        matches!(start, Instruction::ForStart { list, .. } if *block.origin(list) == Expr::Local(*batch))
    });
    acknowledges_all && !block.steps.iter().any(StepFacts::nacks) && edit.is_changed()
}

/// A message is acknowledged in the loop, although its result is decided later: by a commit, or by the failures that the loop notes.
pub(super) fn acknowledges_before_result(edit: &EditedBlock<'_>) -> bool {
    let block = edit.before;
    let Some(round) = block.steps.iter().find_map(|step| block.loop_around(step)) else {
        return false;
    };
    let fails_later = block
        .usual
        .range(round.end..)
        .any(|pc| matches!(block.instruction(*pc), Instruction::Fail { .. }));
    let decides_later = block
        .steps
        .iter()
        .any(|step| step.pc >= round.end && step.is_usual && (step.commits() || step.nacks()));

    let mut handlers = block
        .service
        .handlers
        .iter()
        .filter(|handler| round.contains(&handler.pc));
    let goes_on = handlers.any(|handler| {
        handler.classes != [ErrorClass::Duplicate] && block.reached_from(handler.pc).contains(&round.start)
    });
    (fails_later || decides_later || goes_on) && edit.is_changed()
}
