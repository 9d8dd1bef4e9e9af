//! The journey of one finding: the events, passes and entries of its items.

use super::trace_query::{MessageRef, TraceQuery, entry};
use crate::analysis::journey::{Entry, HopKind, ItemId};
use crate::analysis::verdict::{Finding, FindingDetails, Subject};
use crate::base::fact::EventId;
use crate::base::sorting::Inserting;
use crate::base::value::Row;
use crate::engine::simulation::Pass;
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

    /// The item of an event, if it has a single one, of the kind of the subject and with another key.
    pub fn other_item(&self, id: EventId) -> Option<ItemId> {
        let &[item] = self.journeys.of_event(id) else {
            return None;
        };
        let all = self.journeys.items();
        let is_alike = |own: &&ItemId| all[own.0].relation == all[item.0].relation;
        let mut alike = self.subject.iter().filter(is_alike);
        let is_other = alike.clone().next().is_some() && alike.all(|own| all[own.0].key != all[item.0].key);
        // In a pass with several items a step can get that of its neighbour, so the key must be in what it used.
        let found = self.found(id).filter(|_| self.row_that_refused(id).is_none());
        let used = self.journeys.sources_of(id).into_iter().chain(found);
        let rows = used.chain(self.handled(id).map(entry)).chain(self.changed(id));
        let sent = self.history.step(id).and_then(|step| step.sent.as_ref());
        // A value that is computed once in a pass, such as a cursor, equals a key only by chance.
        let is_round = self.pass(id).iter().any(|&at| at != id && self.is_same_step(at, id));
        let sent = sent.filter(|_| is_round || self.journeys.sources_of(id).is_empty());
        let stored = rows.filter_map(|own| self.journeys.row(own, Some(id)));
        let mut values = stored.chain(sent).flat_map(Row::values);
        let has_key = values.any(|value| self.journeys.is_key_of(item, value));
        (is_other && (has_key || self.items_of(self.pass(id).into_iter()) == [item])).then_some(item)
    }
}

impl<'a, 's> FindingJourney<'a, 's> {
    /// `known` are further events that belong to the journey.
    pub fn of_finding(trace: &'a TraceQuery<'s>, finding: &Finding, known: &[EventId]) -> FindingJourney<'a, 's> {
        let mut subjects: Vec<&Subject> = vec![&finding.subject];
        match &finding.details {
            FindingDetails::Pairing { effects, held, .. } => {
                subjects.extend(effects.iter().take(2).chain(held.iter().map(|held| &held.subject)));
            }
            FindingDetails::Sequence { late, overtaker, .. } => subjects.extend([late, overtaker]),
            _ => {}
        }
        let entry_of = |subject: &Subject| trace.journeys.entry_of(subject, trace.trace);
        let messages = finding.messages.iter().take(PASSES_MAX).copied().map(entry);
        let entries = subjects.iter().filter_map(|subject| entry_of(subject)).chain(messages);
        let items = match (trace.items_of_subject(&finding.subject), &finding.details) {
            (items @ [_, ..], FindingDetails::Pairing { .. } | FindingDetails::Left(_)) => items.to_vec(),
            _ => trace.items_of(finding.facts.iter().copied()),
        };
        FindingJourney::new(trace, items, entries.collect(), &[&finding.facts, known].concat())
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
        for id in trace.ids_from(0) {
            let message = trace.handled(id).map(entry);
            let is_known = trace.found(id).chain(message).any(|other| entries.contains(&other));
            if journey.has_item(trace.journeys.of_event(id)) || is_known && journey.is_about(id) {
                journey.events.insert(id);
            }
        }
        let hops = journey.events.iter().flat_map(|id| trace.journeys.hops_of(*id));
        let of_item =
            hops.filter(|hop| hop.kind != HopKind::Refused && journey.has_item(trace.journeys.of_entry(hop.entry)));
        let mut known = BTreeSet::new();
        let all = entries.first().copied().into_iter().chain(of_item.map(|hop| hop.entry));
        journey.entries = Vec::from_iter(all.chain(entries).filter(|entry| known.insert(*entry)));
        journey.passes = journey.find_passes();
        journey
    }

    /// The passes of its events, and those that called them or were called by them.
    fn find_passes(&self) -> Vec<&'s Pass> {
        let history = self.trace.history;
        let mut found: BTreeSet<usize> = self.events.iter().filter_map(|id| history.pass_of(*id)).inserted();
        for (index, pass) in history.passes.iter().enumerate() {
            let is_called = pass.caller.is_some_and(|caller| found.contains(&caller));
            if is_called && pass.call.is_none_or(|call| self.is_about(call)) {
                found.insert(index);
            }
        }
        for (index, pass) in history.passes.iter().enumerate().rev() {
            found.extend(pass.caller.filter(|_| found.contains(&index)));
        }
        let dropped = PASSES_MAX / 2..found.len().saturating_sub(PASSES_MAX / 2);
        let kept = found.into_iter().enumerate();
        let kept = kept.filter(|(rank, _)| !dropped.contains(rank));
        kept.map(|(_, index)| &history.passes[index]).collect()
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
        let items = self.trace.journeys.of_event(id);
        // A refused insert of literal values has the item of the row that it ran into.
        let mut hops = self.trace.journeys.hops_of(id).iter();
        let is_refused = hops.any(|hop| hop.kind == HopKind::Refused);
        let follows_own = || self.trace.before(id).any(|step| self.events.contains(&step));
        items.is_empty() || self.items.is_empty() || self.events.contains(&id) || is_refused && follows_own()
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
