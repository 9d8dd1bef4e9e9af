//! Finds the effects that no promise of a scenario covers.

use super::arrivals::name_subjects;
use super::counts::{PromiseCount, counts};
use super::outdated::{OutdatedRow, outdated_rows};
use super::strikes::OtherRuns;
use super::undisturbed::{changes, unchecked};
use super::{CheckContext, Note};
use crate::base::sorting::Inserting;
use crate::engine::simulation::World;
use crate::model::program::design::Design;
use crate::model::program::{Exhausted, PromiseScope, Relation, Scenario, tables_of};
use std::cell::LazyCell;
use std::collections::BTreeSet;

fn is_outside(relation: &Relation) -> bool {
    matches!(relation, Relation::Outside(_))
}

/// Returns the gaps in the promises: relations that no promise mentions, repeated calls of a party that is only a cause, and promises with
/// nothing to check.
pub(super) fn gaps(scenario: &Scenario, world: &World, runs: &OtherRuns) -> Vec<Note> {
    if scenario.promises.is_empty() {
        let written = scenario
            .program
            .relations()
            .filter(|relation| changes(world, *relation) > 0);
        return written.map(Note::Unmentioned).collect();
    }
    let (mentioned, limited) = (mentioned(scenario), limited(scenario));
    let is_disturbed = world.strikes().any(|struck| struck);
    // Another run costs as much as this one, so it is made only if it can matter.
    let usual = |party: &Relation| match is_disturbed {
        true => runs.undisturbed(scenario).changes.get(party).copied().unwrap_or(0),
        false => changes(world, *party),
    };
    let design = LazyCell::new(|| Design::of(scenario));
    let mut notes = Vec::new();
    for relation in scenario.program.relations() {
        let calls = changes(world, relation);
        if !mentioned.contains(&relation) {
            // Also count the calls without faults: a fault may have prevented the only call.
            if (calls > 0 || usual(&relation) > 0) && !guards_promised_effects(&design, relation, &limited) {
                notes.push(Note::Unmentioned(relation));
            }
        } else if is_outside(&relation)
            && !limited.contains(&relation)
            && !scenario.program.settings.allows_any_difference(relation)
            && calls > 1
        {
            let usual = usual(&relation);
            if (1..calls).contains(&usual) {
                notes.push(Note::Repeated {
                    party: relation,
                    calls,
                    usual,
                });
            }
        }
    }
    let unchecked = unchecked(scenario, world);
    // A fault may prevent the cause of one promise, or be the cause of another.
    let usual = match is_disturbed && !unchecked.is_empty() {
        true => &runs.undisturbed(scenario).unchecked,
        false => &unchecked,
    };
    let is_still_so = |(line, _): &&(u32, Note)| unchecked.iter().any(|(other, _)| other == line);
    notes.extend(usual.iter().filter(is_still_so).map(|(_, note)| note.clone()));
    notes.dedup();
    if counts(scenario, world)
        .any(|count| matches!(count, PromiseCount::Each { causes, effects, .. } if (1..causes).contains(&effects)))
    {
        notes.extend_from_slice(&runs.undisturbed(scenario).ambiguous);
    }
    notes
}

/// True for an inbox whose handlers all make a promised effect. It needs no promise of its own.
fn guards_promised_effects(design: &Design<'_>, table: Relation, promised: &BTreeSet<Relation>) -> bool {
    let mut handlers = design.blocks.iter().filter(|block| block.inserts_into(table));
    design.is_inbox(table) && handlers.all(|block| block.targets().any(|target| promised.contains(&target)))
}

/// Returns a note for each promise that holds only through an earlier version of a row.
pub(super) fn outdated(scenario: &Scenario, world: &World, runs: &OtherRuns) -> Vec<Note> {
    let is_disturbed = world.strikes().any(|struck| struck);
    let is_usual = |row: &OutdatedRow| {
        !is_disturbed
            || runs
                .undisturbed(scenario)
                .outdated
                .iter()
                .any(|usual| usual.is_like(row))
    };
    let mut rows = outdated_rows(&CheckContext::new(scenario, world));
    rows.retain(|row| !(row.may_be_meant && is_usual(row)));
    rows.dedup_by_key(|row| row.promise);
    name_subjects(scenario, world, rows.iter_mut().map(|row| &mut row.subject).collect());
    rows.into_iter().map(|row| Note::Outdated(Box::new(row))).collect()
}

/// Returns the relations whose entries a promise limits or requires: all of its relations except causes.
fn limited(scenario: &Scenario) -> BTreeSet<Relation> {
    let mut found = BTreeSet::new();
    for promise in &scenario.promises {
        match promise.scope() {
            PromiseScope::Pairs { effect, waiting, .. } => {
                found.extend([effect].into_iter().chain(waiting).map(|set| set.relation));
            }
            PromiseScope::History(set) | PromiseScope::End(set) => {
                found.insert(set.relation);
            }
            PromiseScope::Query { database, select } => found.extend(tables_of(database, select)),
            PromiseScope::Ends { cause, effect } => found.extend([cause.relation, effect.relation]),
        }
        found.extend(
            promise
                .queries()
                .into_iter()
                .flat_map(|query| tables_of(query.database, &query.select)),
        );
    }
    found.into_iter().map(Relation::source).inserted()
}

/// Returns the relations of all promises: tables, queues and outside parties.
pub(crate) fn mentioned(scenario: &Scenario) -> BTreeSet<Relation> {
    let causes = scenario.promises.iter().filter_map(|promise| match promise.scope() {
        PromiseScope::Pairs { cause, .. } => Some(cause.relation.source()),
        _ => None,
    });
    let mut found = limited(scenario);
    found.extend(causes);
    // A promise about a queue also covers its dead letters.
    for (queue, schema) in (0..).zip(&scenario.program.queues) {
        if let (true, Exhausted::Dead(dead)) = (found.contains(&Relation::Queue(queue)), schema.exhausted) {
            found.insert(Relation::Queue(dead));
        }
    }
    found
}
