//! Messages that come too early, and requests that must not move to a relay.

use crate::base::value::Value;
use crate::model::expression::Expr;
use crate::model::program::conditions::condition_columns;
use crate::model::program::design::{BlockFacts, StepFacts, WriteKind};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Instruction, TriggerKind};

/// A request tells of what its open transaction writes, and that may never be committed. Where nothing runs the block again, each
/// message in a transaction does. A poller sends committed rows while it locks them, unless a receiver needs what it has changed.
pub(super) fn is_sent_before_commit<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, all: &[BlockFacts<'p>]) -> bool {
    if !step.sends() || step.open_databases().next().is_none() {
        return false;
    }
    if block.steps.iter().any(|write| is_news_of(step, write, block)) {
        return true;
    }
    if !step.publishes() {
        return false;
    }
    if matches!(block.kind, TriggerKind::At { .. } | TriggerKind::Handle { .. }) {
        return true;
    }

    let changed = block.uncommitted_at(step);
    steps_of_other_receivers(block, all).any(|other| changed.iter().any(|table| other.uses(*table)))
}

/// A message tells of all the work in its transaction. A call is itself work, and tells only of the rows that are inserted before it.
fn is_news_of<'p>(request: &StepFacts<'p>, write: &StepFacts<'p>, block: &BlockFacts<'p>) -> bool {
    let shares_transaction = write.writes()
        && write
            .transaction()
            .is_some_and(|open| request.transactions.contains(&open));
    let inserted = write.tables_with(WriteKind::Insert);
    if !shares_transaction || !write.is_usual || write.is_inbox_entry() {
        return false;
    }
    request.publishes() && !block.fetches_rows()
        || write.pc < request.pc && inserted.iter().any(|table| block.is_counted(*table))
}

/// An update behind a publish sets a state for which a receiver asks. That can arrive first, and then finds no work.
pub(super) fn sets_state_after_publish<'p>(
    step: &StepFacts<'p>,
    block: &BlockFacts<'p>,
    all: &[BlockFacts<'p>],
) -> bool {
    if !step.is_usual
        || !block
            .before(step)
            .iter()
            .any(|other| other.is_usual && other.publishes())
    {
        return false;
    }
    step.assignments().into_iter().any(|(table, column, _)| {
        let users = steps_of_other_receivers(block, all).filter(|other| other.uses(table));
        users
            .filter_map(StepFacts::statement)
            .any(|statement| condition_columns(statement, table).contains(&column))
    })
}

fn steps_of_other_receivers<'a, 'p>(
    block: &BlockFacts<'p>,
    all: &'a [BlockFacts<'p>],
) -> impl Iterator<Item = &'a StepFacts<'p>> {
    all.iter()
        .filter(|other| other.receives() && other.block != block.block)
        .flat_map(|other| &other.steps)
}

/// The block marks a row after this publish, and a relay sends the rows without that mark. A second outbox would let it mark rows that
/// are not sent yet.
pub(super) fn is_backed_by_outbox<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, all: &[BlockFacts<'p>]) -> bool {
    if !step.publishes() {
        return false;
    }
    let marked = Vec::from_iter(
        block
            .behind(step)
            .iter()
            .filter(|other| other.writes())
            .flat_map(StepFacts::targets),
    );
    all.iter()
        .filter(|relay| relay.polls() && relay.block != block.block)
        .any(|relay| {
            let reads_marked_table = relay
                .steps
                .iter()
                .flat_map(StepFacts::selected_tables)
                .any(|table| marked.contains(&table));
            reads_marked_table && relay.steps.iter().any(|other| other.targets() == step.targets())
        })
}

/// An `on` block notes, announces or answers that this call has failed. It would not run if a relay made the call.
pub(super) fn is_handled_call<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    if !step.calls() || block.service.handlers_of(step.pc).next().is_none() {
        return false;
    }
    // Only the compiled handler has the answers of a method whose caller ignores them.
    let siblings = TriggerBlock::all(&block.scenario.program).filter(|other| other.service == block.block.service);
    siblings
        .map(|other| BlockFacts::of(block.scenario, other))
        .any(|other| {
            other
                .steps
                .iter()
                .any(|copy| copy.line == step.line && reacts_to_failure(copy, &other))
        })
}

fn reacts_to_failure(step: &StepFacts<'_>, block: &BlockFacts<'_>) -> bool {
    block.service.handlers_of(step.pc).any(|handler| {
        let handling = block.error_handling(handler.pc);
        let answers = handling.iter().any(|pc| match block.instruction(*pc) {
            Instruction::Return { value, .. } => *value != Expr::Literal(Value::Null),
            _ => false,
        });
        answers || block.steps_in(&handling).any(StepFacts::has_effect)
    })
}

/// A row is inserted before the call and deleted after it. A relay would call without that lock.
pub(super) fn is_call_under_lock_row<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>, _: &[BlockFacts<'p>]) -> bool {
    step.is_slow() && block.holds_row_during_work(WriteKind::Insert, WriteKind::Delete)
}
