//! The items of a promise's set: all that were ever in it, and those at the end.

use super::CheckContext;
use super::evidence::{Evidence, QueuedMessage};
use super::promise_rows::PromiseRows;
use crate::base::fact::{Change, EventId, Fact, INITIAL, Log, Stamp};
use crate::base::sorting::{Inserting, SharedSort};
use crate::base::value::{Name, Row, Value};
use crate::model::expression::{Expr, is_true};
use crate::model::program::{CAUSE, OWN, Relation, RowSet};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Time of a fact, comparable between parties; initial rows come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FactTime(Option<EventId>);

impl FactTime {
    pub fn of(stamp: Stamp) -> FactTime {
        FactTime((stamp != INITIAL).then_some(stamp.event))
    }

    /// Returns the event; `None` for an initial row.
    pub fn event(self) -> Option<EventId> {
        self.0
    }
}

/// A row, message or outside call that was in a set at some time, with all its versions.
#[derive(Clone, Debug)]
pub(super) struct SetItem {
    /// Its identity in the relation; several if equal causes were merged.
    pub identities: Vec<u64>,
    /// The versions that satisfy the set's `where`, the first one first. Never empty.
    pub versions: Vec<(Row, FactTime)>,
}

impl SetItem {
    /// Returns the first version, which is the one to display.
    pub fn row(&self) -> &Row {
        // Never empty: `items_ever` creates an item from its first version, and versions are never removed.
        &self.versions[0].0
    }

    /// Returns the last version.
    pub fn last_row(&self) -> &Row {
        self.versions.last().map_or(self.row(), |(row, _)| row)
    }

    pub fn since(&self) -> FactTime {
        self.versions[0].1
    }
}

/// Returns all items that were ever in the set, in the order of their first version.
pub(super) fn items_ever(context: &CheckContext<'_>, set: &RowSet) -> Vec<SetItem> {
    let evidence = context.evidence;
    let scope = context.scope();
    let mut items: Vec<SetItem> = Vec::new();
    let mut known: BTreeMap<u64, usize> = BTreeMap::new();
    // Versions with the same key are one item.
    let mut add = |key: u64, identity: u64, row: Row, time: FactTime| {
        if !contains(set.filter.as_ref(), &row, scope) {
            return;
        }
        match known.get(&key).and_then(|position| items.get_mut(*position)) {
            Some(item) => item.versions.push((row, time)),
            None => {
                known.insert(key, items.len());
                items.push(SetItem {
                    identities: vec![identity],
                    versions: vec![(row, time)],
                });
            }
        }
    };
    match set.relation {
        Relation::Changes { database, table } => {
            let mut names = ChangeNames::default();
            let facts = evidence.facts(Relation::Table { database, table });
            for (number, fact) in changes(facts).enumerate() {
                add(
                    number as u64,
                    fact.identity,
                    names.change(fact),
                    FactTime::of(fact.stamp),
                );
            }
        }
        Relation::Dead(queue) => {
            // Redriven messages are no longer dead letters. The time is that of acceptance.
            let dead: BTreeMap<u64, Row> = evidence
                .given_up(&context.scenario.program, queue)
                .into_iter()
                .map(|m| (m.identity, m.row))
                .inserted();
            for fact in evidence.facts(Relation::Queue(queue)).iter() {
                if let Some(row) = dead.get(&fact.identity) {
                    add(fact.identity, fact.identity, row.clone(), FactTime::of(fact.stamp));
                }
            }
        }
        Relation::Table { .. } => {
            let facts: Vec<&Fact> = evidence.facts(set.relation).iter().collect();
            for fact in committed(&facts) {
                add(fact.identity, fact.identity, fact.row.clone(), FactTime::of(fact.stamp));
            }
        }
        Relation::Queue(_) | Relation::Outside(_) => {
            for fact in evidence.facts(set.relation).iter() {
                add(fact.identity, fact.identity, fact.row.clone(), FactTime::of(fact.stamp));
            }
        }
    }
    items
}

/// Returns the causes of a promise with these conditions. A message that `dedupe` has dropped is one of them if it differs from its
/// original in a field that the promise reads.
pub(super) fn causes_ever(context: &CheckContext<'_>, set: &RowSet, conditions: &[&Expr]) -> Vec<SetItem> {
    let mut items = items_ever(context, set);
    let copies = match set.relation {
        Relation::Queue(queue) => context.evidence.unlike_copies(queue),
        _ => Vec::new(),
    };
    if copies.is_empty() {
        return items;
    }

    let mut read = Vec::from_iter(conditions.iter().flat_map(|condition| condition.fields_of(CAUSE)));
    read.extend(set.filter.iter().flat_map(|filter| filter.fields_of(OWN)));
    // No message of the queue has such a number.
    let identities = (0..u64::from(u32::MAX)).rev();
    for ((copy, original), identity) in copies.into_iter().zip(identities) {
        let differs = read.iter().any(|name| copy.row.get(name) != original.row.get(name));
        if differs && contains(set.filter.as_ref(), &copy.row, context.scope()) {
            items.push(SetItem {
                identities: vec![identity],
                versions: vec![(copy.row.clone(), FactTime::of(copy.stamp))],
            });
        }
    }
    items.sort_shared_by_key(SetItem::since);
    items
}

/// Returns the committed versions: the last one of each row in each commit, without deletions.
fn committed<'f>(facts: &[&'f Fact]) -> Vec<&'f Fact> {
    let mut versions = Vec::with_capacity(facts.len());
    for commit in facts.chunk_by(|a, b| a.commit == b.commit && a.commit != 0) {
        let mut known = BTreeSet::new();
        let last = commit.iter().rev().filter(|fact| known.insert(fact.identity));
        let mut last: Vec<&Fact> = last.filter(|fact| fact.change != Change::Delete).copied().collect();
        last.reverse();
        versions.extend(last);
    }
    versions
}

/// Merges items with equal rows into the first of them, because equal causes count as one.
pub(super) fn merge_equal(items: Vec<SetItem>) -> Vec<SetItem> {
    let mut merged: Vec<SetItem> = Vec::new();
    let mut known: BTreeMap<Row, usize> = BTreeMap::new();
    for item in items {
        match known.get(item.row()).and_then(|position| merged.get_mut(*position)) {
            Some(first) => {
                first.identities.extend(item.identities);
                first.versions.extend(item.versions);
            }
            None => {
                known.insert(item.row().clone(), merged.len());
                merged.push(item);
            }
        }
    }
    merged
}

/// A row, message or outside call at the end.
#[derive(Clone, Debug)]
pub(super) struct RemainingRow {
    pub identity: u64,
    /// See [`QueuedMessage::origin`].
    pub origin: Option<(u16, u64)>,
    pub row: Row,
    /// Deliveries of a message; otherwise 0.
    pub deliveries: u32,
    /// See [`QueuedMessage::held_back`].
    pub held_back: bool,
}

/// Returns the content of the relation at the end, without a set's `where`. Outside calls and changes are never removed.
pub(super) fn at_end(context: &CheckContext<'_>, relation: Relation) -> Vec<RemainingRow> {
    let evidence = context.evidence;
    let queued = |message: QueuedMessage| RemainingRow {
        identity: message.identity,
        origin: Some(message.origin),
        row: message.row,
        deliveries: message.deliveries,
        held_back: message.held_back,
    };
    match relation {
        Relation::Table { database, table } => {
            let rows = evidence.rows(database, table).into_iter();
            rows.map(|(identity, row)| remaining(identity, row)).collect()
        }
        Relation::Queue(queue) => evidence.messages(queue).into_iter().map(queued).collect(),
        Relation::Dead(queue) => evidence
            .given_up(&context.scenario.program, queue)
            .into_iter()
            .map(queued)
            .collect(),
        Relation::Outside(_) => {
            let facts = evidence.facts(relation).iter();
            facts.map(|fact| remaining(fact.identity, fact.row.clone())).collect()
        }
        Relation::Changes { database, table } => {
            let mut names = ChangeNames::default();
            let facts = changes(evidence.facts(Relation::Table { database, table }));
            facts.map(|fact| remaining(fact.identity, names.change(fact))).collect()
        }
    }
}

fn remaining(identity: u64, row: Row) -> RemainingRow {
    RemainingRow {
        identity,
        origin: None,
        row,
        deliveries: 0,
        held_back: false,
    }
}

/// Filters the content of a relation by the set's `where`.
pub(super) fn in_set<'a>(
    context: &'a CheckContext<'a>,
    set: &'a RowSet,
    all: &'a [RemainingRow],
) -> impl Iterator<Item = &'a RemainingRow> {
    let scope = context.scope();
    all.iter()
        .filter(move |item| contains(set.filter.as_ref(), &item.row, scope))
}

/// Returns the stamps of all facts of a relation, by identity.
pub(super) fn stamps_by_identity(relation: Relation, evidence: &dyn Evidence) -> BTreeMap<u64, Vec<Stamp>> {
    let mut stamps: BTreeMap<u64, Vec<Stamp>> = BTreeMap::new();
    for fact in evidence.facts(relation.source()).iter() {
        stamps.entry(fact.identity).or_default().push(fact.stamp);
    }
    stamps
}

/// Returns the events of stamps; initial rows have none.
pub(super) fn events(stamps: &[Stamp]) -> impl Iterator<Item = EventId> {
    stamps
        .iter()
        .filter(|stamp| **stamp != INITIAL)
        .map(|stamp| stamp.event)
}

pub(super) fn contains(filter: Option<&Expr>, row: &Row, scope: PromiseRows<'_>) -> bool {
    filter.is_none_or(|filter| is_true(filter, &scope.with(OWN, row)) == Ok(true))
}

/// Returns inserts, updates and deletes, without initial rows.
fn changes(facts: &Log<Fact>) -> impl Iterator<Item = &Fact> {
    facts.iter().filter(|fact| fact.stamp != INITIAL)
}

/// Column names of the rows of `.changes`: those of the table, and `change`. All rows share them.
#[derive(Default)]
struct ChangeNames(Option<Rc<[Name]>>);

impl ChangeNames {
    fn change(&mut self, fact: &Fact) -> Row {
        let columns = fact.row.names();
        let change: Name = Rc::from("change");
        let names = self
            .0
            .get_or_insert_with(|| columns.iter().cloned().chain([change]).collect());
        let values = fact.row.values().iter().cloned();
        Row::new(names.clone(), values.chain([Value::text(fact.change.name())]).collect())
    }
}

/// Returns queue and identity of messages; empty for other relations.
pub(super) fn messages(relation: Relation, identities: &[u64]) -> Vec<(u16, u64)> {
    match relation {
        Relation::Queue(queue) | Relation::Dead(queue) => {
            identities.iter().map(|identity| (queue, *identity)).collect()
        }
        _ => Vec::new(),
    }
}
