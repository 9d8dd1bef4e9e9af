//! The run without faults. It shows the gaps in the promises that do not depend on a fault.

use super::counts::{PromiseCount, counts};
use super::outdated::{OutdatedRow, outdated_rows};
use super::{CheckContext, Note, each};
use crate::base::fact::INITIAL;
use crate::base::limits::UNDISTURBED_EVENTS;
use crate::engine::simulation::{World, end_of};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{EffectCount, PromiseKind, Relation, Scenario, Service};
use std::collections::BTreeMap;

/// Findings about the run without faults.
#[derive(Debug)]
pub(crate) struct Undisturbed {
    /// Numbers of calls, changes and messages.
    pub changes: BTreeMap<Relation, usize>,
    /// Notes on promises that find nothing to check.
    pub unchecked: Vec<(u32, Note)>,
    /// Notes on promises whose `matching` cannot tell two causes apart. Only faults may create a second row for one request.
    pub ambiguous: Vec<Note>,
    pub outdated: Vec<OutdatedRow>,
}

impl Undisturbed {
    pub fn of(scenario: &Scenario) -> Undisturbed {
        let (world, _) = end_of(&scenario.program, &[], UNDISTURBED_EVENTS);
        let relations = scenario.program.relations();
        Undisturbed {
            changes: relations.map(|one| (one, changes(&world, one))).collect(),
            unchecked: unchecked(scenario, &world),
            ambiguous: ambiguous(scenario, &world),
            outdated: outdated_rows(&CheckContext::new(scenario, &world)),
        }
    }
}

/// Number of calls, or of changes that events of the run have made.
pub(super) fn changes(world: &World, relation: Relation) -> usize {
    let facts = world.facts(relation);
    // Initial rows come first.
    facts.len() - facts.iter().take_while(|fact| fact.stamp == INITIAL).count()
}

pub(crate) fn ambiguous(scenario: &Scenario, world: &World) -> Vec<Note> {
    let context = CheckContext::new(scenario, world);
    let notes = scenario.promises.iter().filter_map(|promise| {
        let table = each::ambiguous_causes(&context, &promise.kind)?;
        Some(Note::AmbiguousMatching {
            line: promise.line,
            table,
        })
    });
    notes.collect()
}

/// Returns the lines of the promises that find nothing to check in this run.
pub(crate) fn unused_promises(scenario: &Scenario, world: &World) -> Vec<u32> {
    unchecked(scenario, world).into_iter().map(|(line, _)| line).collect()
}

/// Returns the line and a note for each promise that finds nothing to check: no cause, or no effect where it requires none. In a run that changes
/// nothing at all, that is every promise.
pub(super) fn unchecked(scenario: &Scenario, world: &World) -> Vec<(u32, Note)> {
    let is_empty = |relation: Relation| world.facts(relation.source()).is_empty();
    let is_idle = scenario
        .program
        .relations()
        .all(|relation| changes(world, relation) == 0);
    // Where services write and nobody takes, `no` promises that every write is undone.
    let is_kept_out = |relation: Relation| {
        let program = &*scenario.program;
        let mut requests = program.services.iter().flat_map(Service::requests);
        world.event_count() > 0
            && requests.any(|(.., request)| program.written_by(request).contains(&relation))
            && !TriggerBlock::all(program).any(|block| block.inputs(program).contains(&relation))
    };
    let (mut idle, mut is_any_checked) = (Vec::new(), false);
    for (count, promise) in counts(scenario, world).zip(&scenario.promises) {
        let requires_none = matches!(
            promise.kind,
            PromiseKind::Each {
                count: EffectCount::AtMostOne,
                ..
            }
        );
        match count {
            PromiseCount::Each {
                causes: 0,
                cause,
                effects: 0,
                ..
            } => idle.push((promise.line, cause)),
            PromiseCount::Each { effects: 0, effect, .. } if requires_none => idle.push((promise.line, effect)),
            PromiseCount::InOrder { items: 0, relation } if promise.unless.is_empty() => {
                idle.push((promise.line, relation))
            }
            // Sets that were emptied agree, too.
            PromiseCount::Ends { cause, effect, .. } if is_empty(cause) && is_empty(effect) => {
                idle.push((promise.line, cause))
            }
            PromiseCount::Left { relation, .. } if is_idle && is_empty(relation) && !is_kept_out(relation) => {
                idle.push((promise.line, relation))
            }
            PromiseCount::Left { .. } | PromiseCount::Value => {}
            _ => is_any_checked = true,
        }
    }
    let note = |(line, relation)| match is_any_checked {
        true => (line, Note::UnusedPromise { line }),
        false => (line, Note::NothingToCheck(relation)),
    };
    idle.into_iter().map(note).collect()
}
