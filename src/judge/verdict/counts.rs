//! The numbers behind a verdict: "1 order → 1 event".

use super::excuses::Excuses;
use super::items::{at_end, in_set, items_ever};
use super::label::{number_in, number_of_effects};
use super::{CheckContext, agreement, each};
use crate::base::texts::{self, Language};
use crate::engine::simulation::World;
use crate::model::program::{Program, Promise, PromiseScope, Relation, Scenario};

/// Rows, messages or calls that a promise speaks of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PromiseCount {
    /// Causes, equal ones counted once, and effects.
    Each {
        causes: usize,
        cause: Relation,
        effects: usize,
        effect: Relation,
        /// Calls that an idempotency key has stopped. They were made, but are no effects.
        dropped_calls: usize,
    },
    /// `in order`: items that were ever in the set, without excused ones.
    InOrder { items: usize, relation: Relation },
    /// `no`, `at most`: rows or messages at the end, without excused ones.
    Left { rows: usize, relation: Relation },
    /// `value`: there is nothing to count.
    Value,
    /// `agrees with`: the rows of two tables at the end; all messages, calls and changes.
    Ends {
        causes: usize,
        cause: Relation,
        effects: usize,
        effect: Relation,
    },
}

impl PromiseCount {
    /// The effects in words: "1 parcel", or "2 calls to bank" and "1 carried out". Empty if the promise pairs nothing.
    pub(crate) fn effects_in_words(&self, program: &Program, language: Language) -> Vec<String> {
        let PromiseCount::Each {
            cause,
            effects,
            effect,
            dropped_calls,
            ..
        } = *self
        else {
            return Vec::new();
        };
        match dropped_calls {
            0 => vec![number_of_effects(program, effects, [cause, effect], language)],
            _ => vec![
                number_in(program, effects + dropped_calls, effect, language),
                texts::chain_carried_out(language, &effects),
            ],
        }
    }
}

/// Returns the numbers of all promises, in their order.
pub(super) fn counts<'a>(scenario: &'a Scenario, world: &'a World) -> impl Iterator<Item = PromiseCount> + 'a {
    let context = CheckContext::new(scenario, world);
    let count = move |promise: &Promise| match promise.scope() {
        PromiseScope::Pairs {
            effect,
            cause,
            matching,
            ..
        } => {
            let (causes, effects) = each::count(&context, effect, cause, matching);
            PromiseCount::Each {
                causes,
                cause: cause.relation,
                effects,
                effect: effect.relation,
                dropped_calls: world.dropped_calls(effect.relation),
            }
        }
        PromiseScope::History(set) => {
            let (excuses, items) = (Excuses::new(&context, &promise.unless), items_ever(&context, set));
            PromiseCount::InOrder {
                items: items.iter().filter(|item| !excuses.cover(item.last_row())).count(),
                relation: set.relation,
            }
        }
        PromiseScope::End(set) => {
            let (excuses, all) = (Excuses::new(&context, &promise.unless), at_end(&context, set.relation));
            PromiseCount::Left {
                rows: in_set(&context, set, &all)
                    .filter(|row| !excuses.cover(&row.row))
                    .count(),
                relation: set.relation,
            }
        }
        PromiseScope::Query { .. } => PromiseCount::Value,
        PromiseScope::Ends { cause, effect } => PromiseCount::Ends {
            causes: agreement::entries(&context, cause).len(),
            cause: cause.relation,
            effects: agreement::entries(&context, effect).len(),
            effect: effect.relation,
        },
    };
    scenario.promises.iter().map(count)
}

/// True if a promise has something to check in this run.
pub(crate) fn is_owing(scenario: &Scenario, world: &World) -> bool {
    counts(scenario, world).any(|count| match count {
        PromiseCount::Each { causes: items, .. } | PromiseCount::InOrder { items, .. } => items > 0,
        PromiseCount::Ends { cause: relation, .. } | PromiseCount::Left { relation, .. } => {
            !world.facts(relation).is_empty()
        }
        PromiseCount::Value => true,
    })
}
