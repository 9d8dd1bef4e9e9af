//! Suggests promises, as lines of text that can be inserted.
//!
//! They come from the undisturbed run: an effect belongs to the earliest row, message or call that has its key. The promise that is
//! suggested says so, and names the places where a cause can wait.

mod blocks;
mod correction;
mod flow;
mod key;
mod state;

use super::Note;
use super::coverage::mentioned;
use crate::program::{Program, Relation, Scenario};
use crate::simulation::{World, end_of};
pub use correction::{BrokenPromise, broken_without_fault};
use flow::Flow;
use key::Key;
use state::open_condition;
use std::collections::BTreeSet;

/// Limit of events in the undisturbed run.
const EVENTS_MAX: u32 = 20_000;

/// A promise that is missing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    /// The relation that no promise mentions yet.
    pub about: Relation,
    /// The promise: a line, and an indented line for each place where a cause can wait.
    pub text: String,
}

/// Returns a promise for each outcome of the undisturbed run that no promise mentions, and for each party whose repeated calls are in the
/// notes on a run.
pub fn suggestions(scenario: &Scenario, notes: &[Note]) -> Vec<Suggestion> {
    let (world, _) = end_of(&scenario.program, &[], EVENTS_MAX);
    let flow = Flow::of(&scenario.program, &world);
    let mentioned = mentioned(scenario);
    let is_repeated = |relation: &Relation| {
        let mut notes = notes.iter();
        notes.any(|note| matches!(note, Note::Repeated { party, .. } if party == relation))
    };
    let mut pairs: Vec<(Relation, Relation, Key)> = Vec::new();
    for effect in flow.outcomes() {
        let Some((cause, key)) = flow.cause_of(effect) else {
            continue;
        };
        // A payment may come first, and a row belong to it.
        let is_new = !mentioned.contains(&effect)
            || is_repeated(&effect)
            || matches!(cause, Relation::Outside(_)) && !mentioned.contains(&cause);
        if is_new && !pairs.iter().any(|(other, of, _)| (*other, *of) == (cause, effect)) {
            pairs.push((effect, cause, key));
        }
    }
    let outcomes: Vec<Relation> = pairs.iter().map(|(effect, ..)| *effect).collect();
    pairs.retain(|(effect, _, key)| !flow.is_register(*effect, key, &outcomes));
    let mut promised = mentioned.clone();
    promised.extend(pairs.iter().flat_map(|(effect, cause, _)| [*effect, *cause]));
    let found = pairs.iter().map(|(effect, cause, key)| Suggestion {
        about: match mentioned.contains(effect) && !is_repeated(effect) {
            true => *cause,
            false => *effect,
        },
        text: each(&scenario.program, &world, &flow, (*effect, *cause), key, &mut promised),
    });
    let mut suggestions: Vec<Suggestion> = found.collect();
    for relation in scenario.program.relations().filter(|relation| {
        let is_suggested = pairs
            .iter()
            .any(|(effect, cause, _)| effect == relation || cause == relation);
        !promised.contains(relation) || is_repeated(relation) && !is_suggested
    }) {
        let text = without_cause(&scenario.program, &world, &flow, relation, &promised);
        suggestions.extend(text.map(|text| Suggestion { about: relation, text }));
    }
    suggestions
}

/// Writes a promise about a relation whose rows have no known cause or effect: nothing may be left of the work that a service takes from
/// there, and an outside party may not get more calls than without a fault.
fn without_cause(
    program: &Program,
    world: &World,
    flow: &Flow,
    relation: Relation,
    promised: &BTreeSet<Relation>,
) -> Option<String> {
    let name = program.relation_name(relation);
    let has_unpromised_source = |queue: u16| {
        let mut sources = program.sources_of_dead_letters(queue);
        sources.any(|source| !promised.contains(&Relation::Queue(source)))
    };
    match relation {
        Relation::Queue(queue) if flow.is_received(relation) || has_unpromised_source(queue) => {
            Some(format!("promise no {name}"))
        }
        Relation::Outside(_) => {
            let calls = flow.observed(relation)?.rows.len();
            Some(format!("promise at most {calls} {name}"))
        }
        Relation::Table { .. } if flow.is_received(relation) => Some(match open_condition(program, world, relation)? {
            Some(open) => format!("promise no {name} where {open}"),
            None => format!("promise no {name}"),
        }),
        _ => None,
    }
}

/// Writes `promise one EFFECT for each CAUSE matching …`, with its `waiting in` lines. Adds their relations to `promised`.
fn each(
    program: &Program,
    world: &World,
    flow: &Flow,
    (effect, cause): (Relation, Relation),
    key: &Key,
    promised: &mut BTreeSet<Relation>,
) -> String {
    let name = |relation: Relation| program.relation_name(relation);
    let is_optional = flow.is_optional(effect, cause);
    let follows_update = is_optional && flow.follows_update(effect, cause);
    let causes = match cause {
        _ if follows_update => format!("{}.changes where change = 'update'", name(cause)),
        Relation::Table { .. } if flow.has_only_new_causes(effect, cause, key) => {
            format!("{}.changes where change = 'insert'", name(cause))
        }
        _ => match flow.cause_filter(effect, cause, key) {
            Some(filter) => format!("{} where {filter}", name(cause)),
            None => name(cause),
        },
    };
    let count = if is_optional && !follows_update {
        "at most one"
    } else {
        "one"
    };
    let mut text = format!(
        "promise {count} {} for each {causes} matching {}",
        name(effect),
        key.text("effect.", "cause.")
    );
    let holders = flow.relations().filter(|holder| match *holder == cause {
        true => flow.is_received(cause),
        false => *holder != effect && flow.blocks.leads(cause, *holder) && flow.blocks.leads(*holder, effect),
    });
    for holder in holders {
        let condition = match holder {
            Relation::Table { .. } => match open_condition(program, world, holder) {
                Some(open) => open,
                None => continue,
            },
            Relation::Queue(_) if flow.is_received(holder) => None,
            _ => continue,
        };
        let Some(own) = flow.holds(holder, cause, key) else {
            continue;
        };
        promised.insert(holder);
        text.push_str(&format!(
            "\n  waiting in {} where {}",
            name(holder),
            own.text("", "cause.")
        ));
        if let Some(open) = condition {
            text.push_str(&format!(" and {open}"));
        }
    }
    text
}
