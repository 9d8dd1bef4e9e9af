//! Suggests promises, as lines of text that can be inserted.
//!
//! They come from the undisturbed run: an effect belongs to the earliest row, message or call that has its key. The promise that is
//! suggested says so, and names the places where a cause can wait. Each is checked against that run first (see `trial`).
//!
//! If crashes change what no promise sees, users get only promises that catch this (`catching`).

mod answers;
mod blocks;
mod candidates;
mod catching;
mod correction;
mod deciding;
mod field;
mod flow;
mod form;
mod key;
mod observed;
mod pairing;
mod promised;
mod state;
mod sums;
mod trial;
mod written;

use crate::base::limits::UNDISTURBED_EVENTS;
use crate::engine::simulation::{World, end_of};
use crate::judge::verdict::Note;
use crate::judge::verdict::coverage::mentioned;
use crate::judge::verdict::join::all_of;
use crate::model::expression::{Expr, Operator};
use crate::model::program::{EFFECT, EffectCount, OWN, Program, Promise, PromiseKind, Relation, RowSet, Scenario};
pub(crate) use answers::{DoubtAnswers, with_kept_promise};
pub(crate) use catching::CatchingSearch;
pub use correction::{BrokenPromise, broken_without_fault};
use flow::Flow;
use key::PairingKey;
pub(crate) use pairing::{Pairing, pairings};
use state::open_condition;
use std::collections::BTreeSet;
use written::{binary, column, promise_text, text_value};

/// A promise that is missing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    /// The relation that the promises leave open.
    pub about: Relation,
    /// The promise: a line, and an indented line for each place where a cause can wait.
    pub text: String,
}

/// Returns a promise for each outcome of the undisturbed run that no promise mentions, and for the notes on a run: for each party with
/// repeated calls, and for each promise that leaves the end open.
pub fn suggestions(scenario: &Scenario, notes: &[Note]) -> Vec<Suggestion> {
    let (world, _) = end_of(&scenario.program, &[], UNDISTURBED_EVENTS);
    let flow = Flow::of(scenario, &world);
    let mut mentioned = mentioned(scenario);
    mentioned.extend(
        scenario
            .program
            .relations()
            .filter(|relation| scenario.program.settings.allows_any_difference(*relation)),
    );
    let is_repeated = |relation: &Relation| {
        let mut notes = notes.iter();
        notes.any(|note| matches!(note, Note::Repeated { party, .. } if party == relation))
    };
    let mut pairs: Vec<(Relation, Relation, PairingKey)> = Vec::new();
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
    let program = &scenario.program;
    let suggestion = |about, promise: &Promise| {
        Some(Suggestion {
            about,
            text: promise_text(promise, program)?,
        })
    };
    let tried = |about, kind| {
        let promise = Promise {
            condition: "".into(),
            line: 0,
            kind,
            unless: Vec::new(),
            sentences: Vec::new(),
        };
        trial::passes(scenario, &world, &promise).then(|| suggestion(about, &promise))?
    };
    let mut suggestions: Vec<Suggestion> = Vec::new();
    for note in notes {
        if let Note::Outdated(row) = note
            && let Some(promise) = deciding::agreement(scenario, row)
            && trial::decides(scenario, &world, &promise, row)
        {
            suggestions.extend(suggestion(row.subject.relation, &promise));
        }
    }
    let (mut suggested, mut is_refuted) = (BTreeSet::new(), false);
    let mut promised = mentioned.clone();
    for (effect, cause, key) in &pairs {
        let about = if mentioned.contains(effect) && !is_repeated(effect) {
            cause
        } else {
            effect
        };
        let waiting = waiting(program, &world, &flow, (*effect, *cause), key);
        let holders: Vec<Relation> = waiting.iter().map(|set| set.relation).collect();
        match tried(*about, each(&flow, (*effect, *cause), key, waiting)) {
            Some(found) => {
                suggestions.push(found);
                suggested.extend([*effect, *cause]);
                promised.extend([*effect, *cause].into_iter().chain(holders));
            }
            None => is_refuted = true,
        }
    }
    // In place of a refuted promise, weaker ones would call a run healthy that may not be.
    for relation in program.relations().filter(|_| !is_refuted) {
        if !promised.contains(&relation) || is_repeated(&relation) && !suggested.contains(&relation) {
            let kind = without_cause(program, &world, &flow, relation, &promised);
            suggestions.extend(kind.and_then(|kind| tried(relation, kind)));
        }
    }
    suggestions
}

/// Returns a promise about a relation whose rows have no known cause or effect: nothing may be left of the work that a service takes from
/// there, and an outside party may not get more calls than without a fault.
fn without_cause(
    program: &Program,
    world: &World,
    flow: &Flow,
    relation: Relation,
    promised: &BTreeSet<Relation>,
) -> Option<PromiseKind> {
    let set = |filter| RowSet { relation, filter };
    let has_unpromised_source = |queue: u16| {
        let mut sources = program.sources_of_dead_letters(queue);
        sources.any(|source| !promised.contains(&Relation::Queue(source)))
    };
    match relation {
        Relation::Queue(queue) if flow.is_received(relation) || has_unpromised_source(queue) => {
            Some(PromiseKind::No(set(None)))
        }
        Relation::Outside(_) => {
            let calls = flow.observed(relation)?.rows.len();
            Some(PromiseKind::AtMost(i64::try_from(calls).ok()?, set(None)))
        }
        Relation::Table { .. } if flow.is_received(relation) => {
            Some(PromiseKind::No(set(open_condition(program, world, relation)?)))
        }
        _ => None,
    }
}

/// Returns `promise one EFFECT for each CAUSE matching …`.
fn each(flow: &Flow, (effect, cause): (Relation, Relation), key: &PairingKey, waiting: Vec<RowSet>) -> PromiseKind {
    let is_optional = flow.is_optional(effect, cause);
    let follows_update = is_optional && flow.follows_update(effect, cause);
    let changes = |database, table, change: &str| RowSet {
        relation: Relation::Changes { database, table },
        filter: Some(binary(
            Operator::Equal,
            column(OWN, &"change".into()),
            text_value(change),
        )),
    };
    let causes = match cause {
        Relation::Table { database, table } if follows_update => changes(database, table, "update"),
        Relation::Table { database, table } if flow.has_only_new_causes(effect, cause, key) => {
            changes(database, table, "insert")
        }
        _ => RowSet {
            relation: cause,
            filter: flow.cause_filter(effect, cause, key),
        },
    };
    PromiseKind::Each {
        count: if is_optional && !follows_update {
            EffectCount::AtMostOne
        } else {
            EffectCount::One
        },
        effect: RowSet {
            relation: effect,
            filter: None,
        },
        cause: causes,
        matching: key.condition(EFFECT),
        waiting,
    }
}

/// Returns the places where a cause can wait for its effect.
fn waiting(
    program: &Program,
    world: &World,
    flow: &Flow,
    (effect, cause): (Relation, Relation),
    key: &PairingKey,
) -> Vec<RowSet> {
    let holders = flow.relations().filter(|holder| match *holder == cause {
        true => flow.is_received(cause),
        false => *holder != effect && flow.blocks.leads(cause, *holder) && flow.blocks.leads(*holder, effect),
    });
    let sets = holders.filter_map(|holder| {
        let open: Option<Expr> = match holder {
            Relation::Table { .. } => open_condition(program, world, holder)?,
            Relation::Queue(_) if flow.blocks.passes_on(holder, effect) => None,
            _ => return None,
        };
        let condition = flow.holds(holder, cause, key)?.condition(OWN);
        Some(RowSet {
            relation: holder,
            filter: all_of([condition].into_iter().chain(open)),
        })
    });
    sets.collect()
}
