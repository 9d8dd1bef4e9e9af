//! Inboxes and keys that take new work for a duplicate.

use crate::base::value::Name;
use crate::model::expression::{ErrorClass, Operator};
use crate::model::program::design::{BlockFacts, StepFacts, WriteKind, operands};
use crate::model::program::value_flow::WorkIds;
use crate::model::program::{Instruction, Relation, Request, TriggerKind};
use crate::model::sql::Statement;
use std::cell::LazyCell;

/// The receiver publishes to its own queue, and that retry would be taken for a duplicate.
pub(super) fn drops_retry<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    let TriggerKind::Receive { queue, .. } = block.kind else {
        return false;
    };
    step.is_inbox_entry()
        && block
            .steps
            .iter()
            .any(|other| other.targets().contains(&Relation::Queue(*queue)))
}

/// Counts the inbox entries and idempotency keys that different work can share, such as a recipient or an account.
pub(super) fn keys_of_other_work(blocks: &[BlockFacts<'_>]) -> usize {
    let ids = LazyCell::new(|| WorkIds::of(blocks[0].scenario));
    let is_shared = |step: &StepFacts<'_>, block: &BlockFacts<'_>| match step.request {
        Request::Sql { .. } if step.is_inbox_entry() => !ids.are_in_values(block.block.service, &step.stored_ids()),
        Request::CallOutside { outside, fields } => {
            let record = &block.scenario.program.outsides[usize::from(*outside)].record;
            record.uniques.first().is_some_and(|key| {
                let columns = key.columns.iter().map(|column| usize::from(*column));
                let names = Vec::from_iter(columns.clone().map(|column| record.names[column].clone()));
                let values = Vec::from_iter(columns.filter_map(|column| fields.get(column)));
                !ids.are_in_fields(Relation::Outside(*outside), &names)
                    && !ids.are_in_values(block.block.service, &values)
            })
        }
        _ => false,
    };
    let counts = blocks
        .iter()
        .map(|block| block.steps.iter().filter(|step| is_shared(step, block)).count());
    counts.sum()
}

/// A handler stores the argument by which it finds its row. Different requests about that row share it.
pub(super) fn stores_no_id<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    let mut fields = step.stored_ids().into_iter().filter_map(|id| block.name_of(id));
    block.is_handler() && fields.next().is_some_and(|field| finds_row_by(block, field))
}

fn finds_row_by(block: &BlockFacts<'_>, field: &Name) -> bool {
    let updates = block
        .steps
        .iter()
        .filter(|step| !step.tables_with(WriteKind::Update).is_empty());
    let mut values = updates.flat_map(|update| {
        let compared = operands(
            update.statement().map_or_else(Vec::new, Statement::nested_exprs),
            &[Operator::Equal],
        );
        compared.into_iter().filter_map(|operand| update.parameter(operand))
    });
    values.any(|value| block.name_of(value) == Some(field))
}

/// It is committed before some of the work, or although the pass fails. The next delivery is then skipped.
pub(super) fn is_committed_before_work<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    if !step.is_inbox_entry() {
        return false;
    }

    let handlers = block.steps.iter().flat_map(|other| block.service.handlers_of(other.pc));
    for handler in handlers.filter(|handler| handler.classes != [ErrorClass::Duplicate]) {
        if block
            .steps_in(&block.error_handling(handler.pc))
            .any(StepFacts::commits)
        {
            return true;
        }
    }

    let mut commits = block
        .behind(step)
        .iter()
        .filter(|other| other.is_usual && other.commits());
    commits.any(|commit| {
        let later = block
            .reached_from(block.past_known_result(commit.pc + 1))
            .split_off(&commit.pc);
        let fails = later
            .iter()
            .any(|pc| matches!(block.instruction(*pc), Instruction::Fail { .. }));
        fails
            || block
                .steps_in(&later)
                .any(|other| other.is_work() || matches!(other.request, Request::Nack { dead: false, .. }))
    })
}

/// The same in a handler. A skipped message is acknowledged, but a caller may ask again for ever.
pub(super) fn is_committed_before_answer<'p>(
    step: &StepFacts<'p>,
    block: &BlockFacts<'p>,
    all: &[BlockFacts<'p>],
) -> bool {
    !block.receives() && is_committed_before_work(step, block, all)
}
