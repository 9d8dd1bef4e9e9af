//! Every version of a row, every message and every call of a run, in the order of their events.

use super::ItemId;
use crate::base::fact::{Change, EventId, INITIAL};
use crate::base::sorting::SharedSort;
use crate::base::value::Row;
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{Entry, Lineage, Source, Trace};
use crate::model::program::{Relation, Request};
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub(super) struct Write {
    /// `None`: an initial row.
    pub event: Option<EventId>,
    /// The step that gave the values: for a message of a broker transaction the publish, not the commit.
    pub step: Option<EventId>,
    pub relation: Relation,
    /// `None`: a message or call that was sent and not stored by this event.
    pub identity: Option<u64>,
    pub change: Change,
    /// Of a delete, the last values.
    pub row: Row,
    pub items: Vec<ItemId>,
    /// The items are those of a cause, and are not derived from other writes.
    pub is_fixed: bool,
}

impl Write {
    pub fn entry(&self) -> Option<Entry> {
        Some(Entry {
            relation: self.relation,
            identity: self.identity?,
        })
    }

    fn new(event: Option<EventId>, relation: Relation, identity: Option<u64>, row: &Row) -> Write {
        Write {
            event,
            step: event,
            relation,
            identity,
            change: Change::Insert,
            row: row.clone(),
            items: Vec::new(),
            is_fixed: false,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Writes {
    pub all: Vec<Write>,
    /// Indices of each entry's versions.
    pub versions: BTreeMap<Entry, Vec<usize>>,
}

impl Writes {
    pub fn of(trace: &Trace, lineage: &Lineage) -> Writes {
        let mut all = stored(trace, lineage);
        for (moved, origin) in &lineage.moved {
            let row = all
                .iter()
                .find(|write| write.entry() == Some(origin.entry))
                .map(|write| write.row.clone());
            all.extend(row.map(|row| Write::new(origin.at, moved.relation, Some(moved.identity), &row)));
        }
        all.sort_shared_by_key(|write| write.event);
        let mut writes = Writes::default();
        let mut stored = all.into_iter().peekable();
        for event in std::iter::once(None).chain((0..lineage.events).map(Some)) {
            let before = writes.all.len();
            while let Some(mut write) = stored.next_if(|write| write.event == event) {
                write.step = writes.sender(trace, &write);
                writes.push(write);
            }
            if let Some(event) = event {
                writes.add_step(trace, event, writes.all.len() > before);
            }
        }
        writes
    }

    pub fn first(&self, entry: Entry) -> Option<&Write> {
        Some(&self.all[*self.versions.get(&entry)?.first()?])
    }

    /// Returns the index of the version that a source has read.
    pub fn at(&self, source: Source) -> Option<usize> {
        let versions = self.versions.get(&source.entry)?;
        let later = versions.partition_point(|write| self.all[*write].event <= source.at);
        versions.get(later.saturating_sub(1)).copied()
    }

    /// Returns the index of the version before a write.
    pub fn previous(&self, write: usize) -> Option<usize> {
        let versions = self.versions.get(&self.all[write].entry()?)?;
        let position = versions.partition_point(|other| *other < write);
        versions.get(position.checked_sub(1)?).copied()
    }

    /// Returns the indices of an event's writes.
    pub fn of_event(&self, event: EventId) -> std::ops::Range<usize> {
        let event = Some(event);
        self.all.partition_point(|write| write.event < event)..self.all.partition_point(|write| write.event <= event)
    }

    fn push(&mut self, write: Write) {
        if let Some(entry) = write.entry() {
            self.versions.entry(entry).or_default().push(self.all.len());
        }
        self.all.push(write);
    }

    fn add_step(&mut self, trace: &Trace, event: EventId, is_stored: bool) {
        let Some(step) = trace.history().step(event) else {
            return;
        };
        for changed in &step.changed {
            let (relation, identity) = (changed.relation, changed.identity);
            let last = self
                .versions
                .get(&Entry { relation, identity })
                .and_then(|versions| versions.last());
            let last = last.map(|write| self.all[*write].row.clone());
            let (change, row) = match (&changed.row, &last) {
                (Some(row), None) => (Change::Insert, row),
                (Some(row), Some(_)) => (Change::Update, row),
                (None, Some(row)) => (Change::Delete, row),
                (None, None) => continue,
            };
            let write = Write::new(Some(event), relation, Some(identity), row);
            self.push(Write { change, ..write });
        }
        let is_step = matches!(
            trace.events[event as usize].kind,
            EventKind::Step { .. } | EventKind::Buffered { .. }
        );
        if let Some(row) = step.sent.as_ref().filter(|_| is_step && !is_stored) {
            for relation in trace
                .request(event)
                .map(|request| trace.program.written_by(request))
                .unwrap_or_default()
            {
                self.push(Write::new(Some(event), relation, None, row));
            }
        }
    }

    /// Returns the step that sent a stored message or call.
    fn sender(&self, trace: &Trace, stored: &Write) -> Option<EventId> {
        let event = stored.event?;
        if !matches!(trace.request(event), Some(Request::Transaction { .. })) {
            return Some(event);
        }
        let is_same = |sent: &&Write| {
            let mut fields = sent.row.fields();
            sent.identity.is_none()
                && sent.relation == stored.relation
                && fields.all(|(name, value)| stored.row.get(name) == Some(value))
        };
        self.all.iter().rfind(is_same).map_or(Some(event), |sent| sent.event)
    }
}

/// Initial rows, accepted messages and calls.
fn stored(trace: &Trace, lineage: &Lineage) -> Vec<Write> {
    let mut writes = Vec::new();
    for relation in trace.program.relations() {
        let is_table = matches!(relation, Relation::Table { .. });
        for fact in trace.last.facts(relation).iter() {
            let event = (fact.stamp != INITIAL).then_some(fact.stamp.event);
            if event.is_some_and(|event| is_table || event >= lineage.events) {
                break;
            }
            let write = Write::new(event, relation, Some(fact.identity), &fact.row);
            if write.entry().is_some_and(|entry| !lineage.moved.contains_key(&entry)) {
                writes.push(write);
            }
        }
    }
    writes
}
