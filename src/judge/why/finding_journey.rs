//! The journey of one finding: the events, passes and entries of its items.
//!
//! An *item* is a thing that users count, such as order 7. An *entry* is one row or message that carries it. The *subject* is the entry for
//! which a promise is broken.

use super::trace_query::{MessageRef, TraceQuery, entry};
use crate::base::fact::EventId;
use crate::base::sorting::Inserting;
use crate::base::value::Row;
use crate::engine::simulation::Pass;
use crate::judge::journey::{Entry, HopKind, ItemId};
use crate::judge::verdict::{Finding, FindingDetails, Subject};
use crate::model::program::{InstanceId, Relation};
use std::collections::BTreeSet;

/// Enough for a chain over several services with a few attempts each. Beyond that, only the first and last passes are kept.
const PASSES_MAX: usize = 200;

/// Events of each end of a journey that an explanation shows.
const SHOWN_MAX: usize = 100;

pub(super) struct FindingJourney<'a, 's> {
    trace: &'a TraceQuery<'s>,
    pub items: Vec<ItemId>,
    pub events: BTreeSet<EventId>,
    /// In the order in which they began.
    pub passes: Vec<&'s Pass>,
    /// The rows and messages of the items, in the order of their first events.
    pub entries: Vec<Entry>,
}

impl TraceQuery<'_> {
    pub fn items_of_subject(&self, subject: &Subject) -> &[ItemId] {
        let entry = self.journeys.entry_of(subject, self.trace);
        entry.map_or(&[], |entry| self.journeys.of_entry_at(entry, subject.made))
    }

    /// The item of an event that works on a neighbour of the subject: another order, say, in the same loop.
    pub fn other_item(&self, id: EventId) -> Option<ItemId> {
        let &[item] = self.journeys.of_event(id) else {
            return None;
        };
        if !self.is_neighbour_of_subject(item) {
            return None;
        }

        // In a pass with several items, a step can be counted to the wrong one. There it must have used the key.
        let is_sure = self.uses_key_of(id, item) || self.items_of(self.pass(id).into_iter()) == [item];
        is_sure.then_some(item)
    }

    /// True if the item comes from the same table or queue as an item of the subject, and has the key of none.
    fn is_neighbour_of_subject(&self, item: ItemId) -> bool {
        let items = self.journeys.items();
        let other = &items[item.0];
        let of_subject = self.subject.iter().map(|id| &items[id.0]);
        let alike = Vec::from_iter(of_subject.filter(|known| known.relation == other.relation));
        !alike.is_empty() && alike.iter().all(|known| known.key != other.key)
    }

    fn uses_key_of(&self, id: EventId, item: ItemId) -> bool {
        let stored = self
            .entries_used_by(id)
            .filter_map(|used| self.journeys.row(used, Some(id)));
        let mut values = stored.chain(self.values_sent_for_item(id)).flat_map(Row::values);
        values.any(|value| self.journeys.is_key_of(item, value))
    }

    /// The rows and messages that a step has read, answered or changed. The row behind a unique violation does not count.
    fn entries_used_by(&self, id: EventId) -> impl Iterator<Item = Entry> {
        let is_refused = self.row_that_refused(id).is_some();
        let found = self.found(id).filter(move |_| !is_refused);
        let sources = self.journeys.sources_of(id).into_iter();
        sources
            .chain(found)
            .chain(self.handled(id).map(entry))
            .chain(self.changed(id))
    }

    /// The values that a step has sent. `None` if they are computed from rows once in a pass, as a cursor is: they equal a key only by chance.
    fn values_sent_for_item(&self, id: EventId) -> Option<&Row> {
        let sent = self.history.step(id)?.sent.as_ref()?;
        let is_in_loop = self
            .pass(id)
            .iter()
            .any(|&other| other != id && self.is_same_step(other, id));
        (is_in_loop || self.journeys.sources_of(id).is_empty()).then_some(sent)
    }
}

impl<'a, 's> FindingJourney<'a, 's> {
    /// `known` are further events that belong to the journey.
    pub fn of_finding(trace: &'a TraceQuery<'s>, finding: &Finding, known: &[EventId]) -> FindingJourney<'a, 's> {
        let items = match (trace.items_of_subject(&finding.subject), &finding.details) {
            (items @ [_, ..], FindingDetails::Pairing { .. } | FindingDetails::Left(_)) => items.to_vec(),
            _ => trace.items_of(finding.facts.iter().copied()),
        };
        FindingJourney::new(
            trace,
            items,
            entries_of(finding, trace),
            &[&finding.facts, known].concat(),
        )
    }

    /// `entries` and `events` are known to belong to the journey. In a run too long for journey tracking, only they are available.
    pub fn new(
        trace: &'a TraceQuery<'s>,
        items: Vec<ItemId>,
        entries: Vec<Entry>,
        events: &[EventId],
    ) -> FindingJourney<'a, 's> {
        let mut journey = FindingJourney {
            trace,
            items,
            events: events.iter().copied().inserted(),
            passes: Vec::new(),
            entries: Vec::new(),
        };
        journey.add_events(&entries);
        journey.entries = journey.find_entries(entries);
        journey.passes = journey.find_passes();
        journey
    }

    /// Adds the events of its items, and those that find or answer one of the known entries.
    fn add_events(&mut self, known: &[Entry]) {
        let trace = self.trace;
        for id in trace.ids_from(0) {
            let mut touched = trace.found(id).chain(trace.handled(id).map(entry));
            let touches_known = touched.any(|other| known.contains(&other));
            if self.has_item(trace.journeys.of_event(id)) || touches_known && self.is_about(id) {
                self.events.insert(id);
            }
        }
    }

    /// Each entry once: the first known one, which is the subject, then those that its items pass, then the other known ones.
    fn find_entries(&self, known: Vec<Entry>) -> Vec<Entry> {
        let journeys = &self.trace.journeys;
        let hops = self.events.iter().flat_map(|id| journeys.hops_of(*id));
        let passed = hops.filter(|hop| hop.kind != HopKind::Refused && self.has_item(journeys.of_entry(hop.entry)));

        let mut entries = Vec::from_iter(known.first().copied());
        entries.extend(passed.map(|hop| hop.entry));
        entries.extend(known);
        let mut seen = BTreeSet::new();
        entries.retain(|entry| seen.insert(*entry));
        entries
    }

    /// The passes of its events, and those that called them or were called by them.
    fn find_passes(&self) -> Vec<&'s Pass> {
        let history = self.trace.history;
        let mut found: BTreeSet<usize> = self.events.iter().filter_map(|id| history.pass_of(*id)).inserted();

        // A caller comes before the pass that it calls. So one walk forwards finds all called passes, and one backwards all callers.
        for (index, pass) in history.passes.iter().enumerate() {
            let is_called = pass.caller.is_some_and(|caller| found.contains(&caller));
            if is_called && pass.call.is_none_or(|call| self.is_about(call)) {
                found.insert(index);
            }
        }
        for (index, pass) in history.passes.iter().enumerate().rev() {
            if found.contains(&index) {
                found.extend(pass.caller);
            }
        }

        let mut passes = Vec::from_iter(found.into_iter().map(|index| &history.passes[index]));
        if passes.len() > PASSES_MAX {
            passes.drain(PASSES_MAX / 2..passes.len() - PASSES_MAX / 2);
        }
        passes
    }

    /// Leaves out the passes that had ended before an event.
    pub fn start_at(&mut self, event: EventId) {
        self.passes
            .retain(|pass| pass.began_at() > event || pass.steps.contains(&event));
        let is_later = |entry: &Entry| self.trace.commits(*entry).any(|commit| commit >= event);
        self.entries = self.entries.iter().copied().filter(is_later).collect();
    }

    fn has_item(&self, items: &[ItemId]) -> bool {
        items.iter().any(|item| self.items.contains(item))
    }

    /// False for an event that is about other items only, such as another round of a loop.
    pub fn is_about(&self, id: EventId) -> bool {
        let trace = self.trace;
        if trace.journeys.of_event(id).is_empty() || self.items.is_empty() || self.events.contains(&id) {
            return true;
        }

        // A refused insert of literal values has the item of the row that it ran into. The steps before it tell whose it is.
        let is_refused = trace
            .journeys
            .hops_of(id)
            .iter()
            .any(|hop| hop.kind == HopKind::Refused);
        is_refused && trace.before(id).any(|step| self.events.contains(&step))
    }

    /// The steps of its passes that are about it, the last pass and its last step first.
    pub fn steps_backwards(&self) -> impl Iterator<Item = (&'s Pass, EventId)> {
        let passes = self.passes.iter().rev();
        let steps = passes.flat_map(|pass| pass.steps.iter().rev().map(move |step| (*pass, *step)));
        steps.filter(|(_, step)| self.is_about(*step))
    }

    /// True if a service executed a step for it after an event, without a failure.
    pub fn succeeded_later(&self, (who, step): (InstanceId, u16), after: EventId) -> bool {
        let trace = self.trace;
        self.steps_backwards().any(|(pass, id)| {
            let is_same = trace.step_of(id) == Some(step) && trace.is_same_service(pass.instance, who);
            id > after && is_same && trace.outcome(id).is_some() && trace.failure(id).is_none()
        })
    }

    pub fn messages(&self) -> impl DoubleEndedIterator<Item = MessageRef> {
        self.entries.iter().filter_map(|entry| match entry.relation {
            Relation::Queue(queue) => Some((queue, entry.identity)),
            _ => None,
        })
    }

    /// Its committed rows.
    pub fn rows(&self) -> impl DoubleEndedIterator<Item = Entry> {
        let rows = self.entries.iter().copied();
        rows.filter(|row| matches!(row.relation, Relation::Table { .. }) && self.trace.is_stored(*row))
    }

    /// The events of the journey plus `shown` and `facts`. Keeps only both ends of a long journey, and the first facts.
    pub fn shown_with(&self, shown: &[EventId], facts: &[EventId]) -> BTreeSet<EventId> {
        let ends = self.events.iter().take(SHOWN_MAX);
        let ends = ends.chain(self.events.iter().rev().take(SHOWN_MAX));
        let facts = facts.iter().take(SHOWN_MAX);
        ends.chain(shown).chain(facts).copied().inserted()
    }
}

/// The rows and messages that a finding names; its subject first.
fn entries_of(finding: &Finding, trace: &TraceQuery<'_>) -> Vec<Entry> {
    let mut subjects = vec![&finding.subject];
    match &finding.details {
        FindingDetails::Pairing { effects, held, .. } => {
            subjects.extend(effects.iter().take(2));
            subjects.extend(held.iter().map(|held| &held.subject));
        }
        FindingDetails::Sequence { late, overtaker, .. } => subjects.extend([late, overtaker]),
        _ => {}
    }

    let entries = subjects
        .iter()
        .filter_map(|subject| trace.journeys.entry_of(subject, trace.trace));
    let messages = finding.messages.iter().take(PASSES_MAX).copied().map(entry);
    entries.chain(messages).collect()
}
