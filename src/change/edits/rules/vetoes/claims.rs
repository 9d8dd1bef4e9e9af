//! Claims that must not be taken back, and checks of a claim that leave work half done.

use super::moves::EditedBlock;
use crate::base::value::Value;
use crate::model::expression::{Expr, Operator};
use crate::model::program::Relation;
use crate::model::program::conditions::{asks_for, compares_time, visit_conditions};
use crate::model::program::design::{BlockFacts, StepFacts, WriteKind};

/// The rows that a sweeper takes out of a state after some time.
#[derive(PartialEq)]
struct SweptState<'p> {
    table: Relation,
    column: u16,
    /// `None`: every value but null.
    value: Option<&'p Value>,
}

impl<'p> SweptState<'p> {
    fn of(step: &StepFacts<'p>) -> Option<SweptState<'p>> {
        let statement = step.statement()?;
        // The time may be that of another table, such as the heartbeat of the row's worker.
        let mut tables = step.changed_tables().into_iter().chain(step.selected_tables());
        if !tables.any(|table| compares_time(statement, table)) {
            return None;
        }

        let mut found = None;
        for (table, column, _) in step.assignments() {
            let tested = Expr::Column { depth: 0, column };
            visit_conditions(statement, table, &mut |test| {
                let value = match test {
                    Expr::Binary(Operator::Equal, left, right) if **left == tested && literal(right).is_some() => {
                        literal(right)
                    }
                    Expr::Not(inner) if matches!(&**inner, Expr::IsNull(operand) if **operand == tested) => None,
                    _ => return,
                };
                found.get_or_insert(SweptState { table, column, value });
            });
        }
        found
    }

    fn is_set_by(&self, step: &StepFacts<'p>, block: &BlockFacts<'p>) -> bool {
        step.assignments().into_iter().any(|(table, column, value)| {
            let constants = step
                .parameter(value)
                .map_or_else(|| Vec::from_iter(literal(value)), |variable| block.constants(variable));
            let is_claimed = self
                .value
                .map_or(constants != [&Value::Null], |claimed| constants.contains(&claimed));
            (table, column) == (self.table, self.column) && is_claimed
        })
    }

    fn claim_in<'b>(&self, block: &'b BlockFacts<'p>) -> Option<&'b StepFacts<'p>> {
        block.steps.iter().find(|step| self.is_set_by(step, block))
    }
}

fn literal(value: &Expr) -> Option<&Value> {
    match value {
        Expr::Literal(value) => Some(value),
        Expr::Cast(inner, _) => literal(inner),
        _ => None,
    }
}

/// A second sweeper would get ahead of the author's, which may give a row up instead.
pub(super) fn is_second_sweeper<'p>(step: &StepFacts<'p>, _: &BlockFacts<'p>, all: &[BlockFacts<'p>]) -> bool {
    let Some(state) = SweptState::of(step) else {
        return false;
    };
    let swept = all.iter().flat_map(|block| &block.steps).filter_map(SweptState::of);
    swept.filter(|other| *other == state).count() > 1
}

/// For another block the claimed state is final.
pub(super) fn sweeps_final_state<'p>(step: &StepFacts<'p>, _: &BlockFacts<'p>, all: &[BlockFacts<'p>]) -> bool {
    let Some(state) = SweptState::of(step).filter(|state| state.value.is_some()) else {
        return false;
    };
    all.iter().any(|block| {
        let last = block.steps.iter().rfind(|write| write.targets().contains(&state.table));
        last.is_some_and(|last| state.is_set_by(last, block) && SweptState::of(last).is_none())
    })
}

/// The sweeper restores the first of several open states, although the work depends on the state.
pub(super) fn restores_other_state<'p>(step: &StepFacts<'p>, _: &BlockFacts<'p>, all: &[BlockFacts<'p>]) -> bool {
    let Some(state) = SweptState::of(step) else {
        return false;
    };
    let tested = Expr::Column {
        depth: 0,
        column: state.column,
    };
    all.iter().filter(|block| state.claim_in(block).is_some()).any(|block| {
        let mut has_several = false;
        for statement in block.steps.iter().filter_map(StepFacts::statement) {
            visit_conditions(statement, state.table, &mut |test| {
                has_several |= matches!(test, Expr::InList(left, _) if **left == tested)
            });
        }
        has_several
            && block
                .scenario
                .program
                .columns_read_as_fields(state.table)
                .any(|column| column == state.column)
    })
}

/// Each new claim would repeat a count that is committed before the end of the work, such as a debit.
pub(super) fn repeats_count<'p>(step: &StepFacts<'p>, _: &BlockFacts<'p>, all: &[BlockFacts<'p>]) -> bool {
    let Some(state) = SweptState::of(step) else {
        return false;
    };
    all.iter().any(|block| {
        let Some(claim) = state.claim_in(block) else {
            return false;
        };
        let mut counts = block
            .steps
            .iter()
            .filter(|other| other.counts() && !other.targets().contains(&state.table));
        counts.any(|count| count.transaction().is_none_or(|open| open.begin < claim.pc))
    })
}

/// The pass that loses a claim would keep its lock, or not answer its message.
pub(super) fn loser_skips_release(edit: &EditedBlock<'_>) -> bool {
    if !edit.is_changed() {
        return false;
    }
    let mut releases = edit
        .kept_steps()
        .filter(|(old, _)| old.uses_advisory_lock() || old.acknowledges());
    edit.before.holds_row_during_work(WriteKind::Insert, WriteKind::Delete)
        || releases.any(|(old, new)| deciding_branches(edit.after, new) > deciding_branches(edit.before, old))
}

fn deciding_branches(block: &BlockFacts<'_>, step: &StepFacts<'_>) -> usize {
    block
        .code()
        .filter_map(|(pc, _)| block.decided_by(pc))
        .filter(|decided| decided.contains(&step.pc))
        .count()
}

/// The last update of a row can now change nothing. Later work would announce that result all the same, and a row that a rival has
/// opened again would be processed twice.
pub(super) fn ignores_unstored_result(edit: &EditedBlock<'_>) -> bool {
    let block = edit.before;
    let kept = Vec::from_iter(edit.kept_steps().map(|(old, _)| old.pc));
    let Some(end) = block
        .steps
        .iter()
        .find(|step| step.is_usual && !kept.contains(&step.pc))
    else {
        return false;
    };
    if block
        .behind(end)
        .iter()
        .any(|step| step.has_effect() && kept.contains(&step.pc))
    {
        return true;
    }

    let rivals = edit
        .all
        .iter()
        .filter(|other| other.block != block.block)
        .flat_map(|other| &other.steps);
    rivals.flat_map(StepFacts::assignments).any(|(table, _, value)| {
        let Some(state @ Value::Text(_)) = literal(value) else {
            return false;
        };
        end.targets().contains(&table)
            && block
                .steps
                .iter()
                .filter_map(StepFacts::statement)
                .any(|statement| asks_for(statement, table, state))
    })
}
