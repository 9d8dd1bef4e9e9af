//! The arrows of a run: each time that an event reads, writes, acknowledges or runs into an entry.

use super::{Entry, Journeys};
use crate::base::fact::EventId;
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::model::expression::ErrorClass;
use crate::model::program::{Relation, Request};
use crate::model::sql::Statement;
use std::collections::BTreeSet;

/// One arrow between the instance of an event and an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hop {
    pub event: EventId,
    pub entry: Entry,
    pub kind: HopKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HopKind {
    /// From the entry: a select, a delivery, a followed change.
    Read,
    /// To the entry: an insert, update or delete, committed or not; an accepted message or call; a move to another queue.
    Write,
    /// To a message: an ack, nack or extension, also one that came too late.
    Answer,
    /// To the entry that is there already, so that a copy is refused or dropped.
    Refused,
}

pub(super) fn of(journeys: &Journeys, trace: &Trace) -> Vec<Hop> {
    let mut hops = Vec::new();
    for event in 0..journeys.lineage.events {
        let written = journeys
            .writes
            .of_event(event)
            .filter_map(|write| journeys.writes.all[write].entry());
        let written: Vec<Entry> = written.collect();
        let others = others(journeys, trace, event, &written);
        let all = others
            .into_iter()
            .chain(written.into_iter().map(|entry| (entry, HopKind::Write)));
        hops.extend(all.map(|(entry, kind)| Hop { event, entry, kind }));
    }
    hops
}

fn others(journeys: &Journeys, trace: &Trace, id: EventId, written: &[Entry]) -> Vec<(Entry, HopKind)> {
    let kind = &trace.events[id as usize].kind;
    let message = |hop| {
        Vec::from_iter(
            kind.message()
                .map(|(queue, number)| (Entry::message(queue, number), hop)),
        )
    };
    let outcome = match kind {
        EventKind::Delivery { .. } => return message(HopKind::Read),
        EventKind::Discarded { .. } => return message(HopKind::Refused),
        EventKind::Followed { .. } => return Vec::from_iter(trace.followed(id).map(|row| (row.entry, HopKind::Read))),
        EventKind::Step { outcome, .. } => outcome,
        _ => return Vec::new(),
    };
    let is_done = !matches!(outcome, StepOutcome::Failed(_) | StepOutcome::RequestLost { .. });
    let is_duplicate = matches!(outcome, StepOutcome::Failed(failure) if failure.class == ErrorClass::Duplicate);
    match trace.request(id) {
        Some(Request::Sql { statement, .. }) => {
            let hop = match statement.main() {
                Statement::Select(_) if is_done => HopKind::Read,
                Statement::Insert(_) if is_done || is_duplicate => HopKind::Refused,
                _ => return Vec::new(),
            };
            let returned = journeys.lineage.step(id).and_then(|step| step.returned.as_ref());
            if let Some(returned) = returned.filter(|_| hop == HopKind::Read) {
                let mut known = BTreeSet::new();
                return returned
                    .iter()
                    .filter(|entry| known.insert(**entry))
                    .map(|entry| (*entry, hop))
                    .collect();
            }
            let found = trace.history().step(id).into_iter().flat_map(|step| &step.found);
            let found = found.map(|&(relation, identity)| Entry { relation, identity });
            found
                .filter(|entry| !written.contains(entry))
                .map(|entry| (entry, hop))
                .collect()
        }
        Some(Request::CallOutside { outside, .. }) if is_done && written.is_empty() => {
            Vec::from_iter(earlier_call(journeys, trace, id, *outside).map(|entry| (entry, HopKind::Refused)))
        }
        Some(Request::Ack(_) | Request::Nack { .. } | Request::Extend { .. }) | None => message(HopKind::Answer),
        Some(_) => Vec::new(),
    }
}

/// Returns the call that has the idempotency key of this one.
fn earlier_call(journeys: &Journeys, trace: &Trace, event: EventId, outside: u16) -> Option<Entry> {
    let sent = trace.history().step(event)?.sent.as_ref()?;
    let keys = &trace.program.outsides[usize::from(outside)].record.uniques;
    let earlier = journeys.writes.all.iter().take_while(|write| write.event < Some(event));
    let mut calls = earlier.filter(|write| write.relation == Relation::Outside(outside) && write.identity.is_some());
    let first = calls.find(|call| {
        let is_same =
            |column: &u16| call.row.values().get(usize::from(*column)) == sent.values().get(usize::from(*column));
        keys.iter().any(|key| key.columns.iter().all(is_same))
    });
    first?.entry()
}
