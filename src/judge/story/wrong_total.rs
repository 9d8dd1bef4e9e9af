//! The steps that have made a total wrong. No single entry shows them, as it does for a duplicate.

use crate::base::fact::{EventId, INITIAL};
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::EventKind;
use crate::judge::journey::Journeys;
use crate::judge::why::Explanation;
use crate::model::program::Relation;

/// The repetition of a write that the cause names: its first run was right. Without one, as in a race, all steps of the cause.
pub(crate) fn steps_of_wrong_total(why: &Explanation, trace: &Trace, journeys: &Journeys) -> Vec<EventId> {
    let writes = committed_writes(trace);
    let is_same_work = |first: EventId, later: EventId| {
        let items = journeys.of_event(first);
        items.len() == 1 && items == journeys.of_event(later) && statement(trace, first) == statement(trace, later)
    };
    let repetition = |first: &EventId| {
        let mut later = writes.iter().copied().filter(|write| write > first);
        later.find(|write| is_same_work(*first, *write))
    };

    let mut named_writes = why.named.iter().filter(|event| writes.contains(event));
    match named_writes.find_map(repetition) {
        Some(repeated) => vec![repeated],
        None => why.named.clone(),
    }
}

/// For each table in the order of the run.
fn committed_writes(trace: &Trace) -> Vec<EventId> {
    let is_table = |relation: &Relation| matches!(relation, Relation::Table { .. });
    let tables = trace.program.relations().filter(is_table);
    let facts = tables.flat_map(|table| trace.last.facts(table).iter());
    let stamps = facts.map(|fact| fact.stamp).filter(|stamp| *stamp != INITIAL);
    stamps.map(|stamp| stamp.event).collect()
}

/// The line of a step, which all instances of its service share.
fn statement(trace: &Trace, event: EventId) -> Option<u32> {
    match trace.events.get(event as usize)?.kind {
        EventKind::Step { line, .. } => Some(line),
        _ => None,
    }
}
