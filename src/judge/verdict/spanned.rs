//! Finds the queues and outboxes between the cause and the effect of a promise. A loss there breaks that promise, so they need none.

use crate::model::program::routes::{Routes, TriggerBlock};
use crate::model::program::{EffectCount, Program, Promise, PromiseKind, Relation, Scenario};

pub(super) fn is_spanned(scenario: &Scenario, relation: Relation) -> bool {
    let program = &scenario.program;
    let mut ends = scenario.promises.iter().filter_map(cause_and_owed_effect);
    ends.any(|(cause, effect)| hands_on(program, relation, effect) && is_fed_by(program, relation, cause))
}

fn cause_and_owed_effect(promise: &Promise) -> Option<(Relation, Relation)> {
    match &promise.kind {
        PromiseKind::Each {
            count: EffectCount::AtMostOne,
            ..
        } => None,
        PromiseKind::Each { cause, effect, .. } | PromiseKind::Agree { cause, effect, .. } => {
            Some((cause.relation.source(), effect.relation))
        }
        _ => None,
    }
}

/// True if a service takes its work for the effect from there. A table that it only looks up does not count.
fn hands_on(program: &Program, relation: Relation, effect: Relation) -> bool {
    let routes = Routes::to(program, effect);
    let mut takers = routes.takers(relation);
    takers.any(|block| {
        matches!(relation, Relation::Queue(_))
            || block.followed_table(program) == Some(relation)
            || block.polls(program) && is_written_by_another(program, relation, block)
    })
}

fn is_written_by_another(program: &Program, table: Relation, poller: TriggerBlock) -> bool {
    TriggerBlock::all(program).any(|block| block != poller && block.outputs(program).any(|output| output == table))
}

/// True if a route leads there from the cause, or from a block that writes the cause.
fn is_fed_by(program: &Program, relation: Relation, cause: Relation) -> bool {
    let routes = Routes::to(program, relation);
    let feeding = TriggerBlock::all(program).filter(|block| routes.has_block(*block));
    routes.has(cause)
        || feeding
            .flat_map(|block| block.outputs(program))
            .any(|output| output == cause)
}
