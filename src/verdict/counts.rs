//! The numbers behind a verdict: "1 order → 1 event".

use super::items::{at_end, in_set, items_ever};
use super::{CheckContext, each};
use crate::program::{PromiseScope, Relation, Scenario};
use crate::simulation::World;

/// Rows, messages or calls that a promise speaks of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PromiseCount {
    /// Causes, equal ones counted once, and effects.
    Each {
        causes: usize,
        cause: Relation,
        effects: usize,
        effect: Relation,
    },
    /// `in order`: items that were ever in the set.
    InOrder { items: usize, relation: Relation },
    /// `no`, `at most`: rows or messages at the end.
    Left { rows: usize, relation: Relation },
    /// `value`: there is nothing to count.
    Value,
}

/// Returns the numbers of all promises, in their order.
pub(super) fn counts<'a>(scenario: &'a Scenario, world: &'a World) -> impl Iterator<Item = PromiseCount> + 'a {
    let context = CheckContext::new(scenario, world);
    let count = move |scope: PromiseScope<'_>| match scope {
        PromiseScope::Pairs { effect, cause, .. } => {
            let (causes, effects) = each::count(&context, effect, cause);
            PromiseCount::Each {
                causes,
                cause: cause.relation,
                effects,
                effect: effect.relation,
            }
        }
        PromiseScope::History(set) => PromiseCount::InOrder {
            items: items_ever(&context, set).len(),
            relation: set.relation,
        },
        PromiseScope::End(set) => PromiseCount::Left {
            rows: in_set(&context, set, &at_end(&context, set.relation)).count(),
            relation: set.relation,
        },
        PromiseScope::Query { .. } => PromiseCount::Value,
    };
    scenario.promises.iter().map(move |promise| count(promise.scope()))
}
