//! Finds the items of a run, and the rows that its promises assign to them.

use super::writes::Write;
use super::{Item, ItemId, Journeys, naming};
use crate::base::value::{Name, Row, Value};
use crate::engine::simulation::Trace;
use crate::judge::verdict::PromiseRows;
use crate::judge::verdict::item_key::cause_columns;
use crate::model::expression::{Expr, Slot, is_true};
use crate::model::program::{CAUSE, EFFECT, OWN, Promise, PromiseKind, Relation};
use std::collections::BTreeMap;

/// Writes that become items, unless they are on a journey already.
struct CauseSet<'a> {
    relation: Relation,
    filter: Option<&'a Expr>,
    /// Columns that tell the items apart; without any, the name of the row does.
    key: Vec<Name>,
    has_initial_rows: bool,
    /// Only for a run that has no other item.
    is_last_resort: bool,
}

impl Journeys {
    pub(super) fn find_items(&mut self, promises: &[Promise], trace: &Trace) {
        // Promises that divide one relation get their causes together, before one's items can spread to the rows of another.
        let divide = |one: &CauseSet<'_>, other: &CauseSet<'_>| {
            one.relation == other.relation && one.filter.is_some() && other.filter.is_some()
        };
        for sets in cause_sets(promises, &self.writes.all).chunk_by(divide) {
            let mut is_added = false;
            for set in sets {
                is_added |= (!set.is_last_resort || self.items.is_empty()) && self.add_causes(set);
            }
            if is_added {
                self.follow_forwards(promises, trace);
                if self.follow_backwards() {
                    self.follow_forwards(promises, trace);
                }
            }
        }
    }

    /// Returns true if a write has become a cause.
    fn add_causes(&mut self, set: &CauseSet<'_>) -> bool {
        let relation = set.relation.source();
        let mut known: BTreeMap<Vec<String>, ItemId> = BTreeMap::new();
        let mut is_added = false;
        for index in 0..self.writes.all.len() {
            let write = &self.writes.all[index];
            let is_free = write.relation == relation && write.items.is_empty();
            if !is_free || write.event.is_none() && !set.has_initial_rows {
                continue;
            }
            let row = with_change(write, set.relation);
            if !set
                .filter
                .is_none_or(|filter| holds(filter, &[(OWN, &row), (CAUSE, &row)]))
            {
                continue;
            }
            let name = naming::row_key(&self.program, relation, &write.row, &set.key);
            let values = set.key.iter().filter_map(|column| row.get(column));
            let mut words: Vec<String> = values
                .filter(|value| **value != Value::Null)
                .map(Value::to_string)
                .collect();
            if words.is_empty() {
                words.push(name.clone());
            }
            let is_same = |item: &Item| item.relation == relation && item.words.starts_with(&words);
            let earlier = known.is_empty().then(|| self.items.iter().position(is_same)).flatten();
            let item = *known
                .entry(words.clone())
                .or_insert(ItemId(earlier.unwrap_or(self.items.len())));
            if item.0 == self.items.len() {
                words.push(name.clone());
                self.items.push(Item {
                    relation,
                    key: name,
                    named_after: relation,
                    words,
                    is_numbered: false,
                    message_ids: Vec::new(),
                    row,
                });
            }
            // Each change is a cause of its own; a row is one with all its versions.
            let versions = write.entry().filter(|_| relation == set.relation);
            for version in versions.map_or(vec![index], |entry| self.writes.versions[&entry].clone()) {
                let version = &mut self.writes.all[version];
                (version.items, version.is_fixed) = (vec![item], true);
            }
            is_added = true;
        }
        is_added
    }

    /// Returns the candidates for which a promise counts a write as an effect, or as waiting.
    pub(super) fn promised(&self, promises: &[Promise], write: &Write, candidates: &[ItemId]) -> Vec<ItemId> {
        for promise in promises {
            let PromiseKind::Each {
                effect,
                cause,
                matching,
                waiting,
                ..
            } = &promise.kind
            else {
                continue;
            };
            let waiting = waiting
                .iter()
                .filter_map(|set| Some((set.relation, set.filter.as_ref()?)));
            for (relation, condition) in waiting.chain([(effect.relation, matching)]) {
                if relation.source() != write.relation || cause_columns(condition).is_empty() {
                    continue;
                }
                let row = with_change(write, relation);
                let matches = |item: &ItemId| {
                    let item = &self.items[item.0];
                    item.relation == cause.relation.source()
                        && holds(condition, &[(CAUSE, &item.row), (EFFECT, &row), (OWN, &row)])
                };
                let matched: Vec<ItemId> = candidates.iter().copied().filter(matches).collect();
                if !matched.is_empty() {
                    return matched;
                }
            }
        }
        Vec::new()
    }
}

/// The sets that can give items, the best first.
fn cause_sets<'a>(promises: &'a [Promise], writes: &[Write]) -> Vec<CauseSet<'a>> {
    let whole = |relation, is_last_resort, has_initial_rows| CauseSet {
        relation,
        filter: None,
        key: Vec::new(),
        has_initial_rows,
        is_last_resort,
    };
    let (mut sets, mut unfiltered, mut ordered) = (Vec::new(), Vec::new(), Vec::new());
    for promise in promises {
        match &promise.kind {
            PromiseKind::Each { cause, matching, .. } => {
                let is_changes = matches!(cause.relation, Relation::Changes { .. });
                sets.push(CauseSet {
                    filter: cause.filter.as_ref(),
                    key: cause_columns(matching),
                    ..whole(cause.relation, false, !is_changes)
                });
                // An order that never became "paid" has a name, too.
                unfiltered.extend(cause.filter.as_ref().filter(|_| !is_changes).map(|_| CauseSet {
                    key: cause_columns(matching),
                    ..whole(cause.relation, false, false)
                }));
            }
            PromiseKind::InOrder { set, .. } | PromiseKind::Agree { cause: set, .. } => {
                ordered.push(whole(set.relation, false, false))
            }
            PromiseKind::No(_) | PromiseKind::AtMost(..) | PromiseKind::Value { .. } => {}
        }
    }
    let mut written: Vec<Relation> = Vec::new();
    for write in writes.iter().filter(|write| write.event.is_some()) {
        if !written.contains(&write.relation) {
            written.push(write.relation);
        }
    }
    let queues = written.iter().filter(|relation| matches!(relation, Relation::Queue(_)));
    sets.extend(unfiltered);
    sets.extend(queues.map(|queue| whole(*queue, false, false)));
    sets.extend(ordered);
    sets.extend(written.iter().map(|relation| whole(*relation, true, false)));
    sets
}

/// The row of a write as a set of this relation has it.
fn with_change(write: &Write, relation: Relation) -> Row {
    if !matches!(relation, Relation::Changes { .. }) {
        return write.row.clone();
    }
    let names = write.row.names().iter().cloned().chain([Name::from("change")]);
    let values = write
        .row
        .values()
        .iter()
        .cloned()
        .chain([Value::text(write.change.name())]);
    Row::new(names.collect(), values.collect())
}

fn holds(condition: &Expr, rows: &[(Slot, &Row)]) -> bool {
    let scope = rows
        .iter()
        .fold(PromiseRows::at(0), |scope, (slot, row)| scope.with(*slot, row));
    is_true(condition, &scope).unwrap_or(false)
}
