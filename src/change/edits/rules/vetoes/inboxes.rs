//! Inboxes that take new work for a duplicate.

use crate::base::value::Name;
use crate::change::edits::reading::facts::{BlockFacts, StepFacts, WriteKind, operands, terms};
use crate::change::edits::reading::message_ids::is_message_id;
use crate::model::expression::{ErrorClass, Expr, Operator};
use crate::model::program::{CAUSE, Instruction, PromiseKind, Relation, Request, TriggerKind};

/// True for an insert into a table with the columns that the edit *inbox* writes.
pub(super) fn is_inbox(step: &StepFacts<'_>, block: &BlockFacts<'_>) -> bool {
    let tables = step.tables_with(WriteKind::Insert).into_iter();
    let mut schemas = tables.filter_map(|table| block.scenario.program.table_schema(table));
    schemas.any(|schema| schema.names.iter().map(|name| &**name).eq(["consumer", "message_id"]))
}

/// The receiver publishes to its own queue, and that retry would be taken for a duplicate.
pub(super) fn drops_retry<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    let TriggerKind::Receive { queue, .. } = block.kind else {
        return false;
    };
    is_inbox(step, block)
        && block
            .steps
            .iter()
            .any(|other| other.targets().contains(&Relation::Queue(*queue)))
}

/// It stores an amount, a part of a promise's key, or the argument by which a handler finds its row. Different requests share those.
pub(super) fn stores_no_id<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    let Some(field) = step
        .parameter(&Expr::Parameter(0))
        .filter(|_| is_inbox(step, block))
        .and_then(|value| block.name_of(value))
    else {
        return false;
    };
    if block.is_handler() && finds_row_by(block, field) {
        return true;
    }
    !is_message_id(field) && (is_amount(block, field) || is_part_of_key(block, field))
}

fn finds_row_by(block: &BlockFacts<'_>, field: &Name) -> bool {
    let mut updates = block
        .steps
        .iter()
        .filter(|step| !step.tables_with(WriteKind::Update).is_empty());
    updates.any(|update| sends_as_operand(block, update, field, &[Operator::Equal]))
}

fn is_amount(block: &BlockFacts<'_>, field: &Name) -> bool {
    let assigned = block.code().filter_map(|(_, instruction)| match instruction {
        Instruction::Set { value, .. } => Some(value),
        _ => None,
    });
    let is_added_in_code = terms(assigned.collect())
        .into_iter()
        .any(|term| block.name_of(term) == Some(field));
    is_added_in_code
        || block
            .steps
            .iter()
            .any(|step| sends_as_operand(block, step, field, &[Operator::Add, Operator::Subtract]))
}

/// True if a statement applies one of these operators to the field.
fn sends_as_operand<'p>(block: &BlockFacts<'p>, step: &StepFacts<'p>, field: &Name, operators: &[Operator]) -> bool {
    let Some(statement) = step.statement() else {
        return false;
    };
    let mut values = operands(statement.nested_exprs(), operators)
        .into_iter()
        .filter_map(|operand| step.parameter(step.inserted_value(operand).unwrap_or(operand)));
    values.any(|value| block.name_of(value) == Some(field))
}

fn is_part_of_key(block: &BlockFacts<'_>, field: &Name) -> bool {
    block.scenario.promises.iter().any(|promise| {
        let (PromiseKind::Each { matching, .. } | PromiseKind::Agree { matching, .. }) = &promise.kind else {
            return false;
        };
        let key = matching.fields_of(CAUSE);
        key.len() > 1 && key.contains(&field)
    })
}

/// It is committed before some of the work, or although the pass fails. The next delivery is then skipped.
pub(super) fn is_committed_before_work<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    if !is_inbox(step, block) {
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
