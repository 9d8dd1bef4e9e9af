//! A set of a promise with the versions of its rows, and the rows at the end.

use crate::base::fact::Change;
use crate::base::sorting::Inserting;
use crate::base::value::{Name, Row};
use crate::judge::verdict::CheckContext;
use crate::judge::verdict::items::{FactTime, SetItem, at_end, contains};
use crate::judge::verdict::join::flatten;
use crate::model::expression::{Expr, Operator, Slot, is_true};
use crate::model::program::{CAUSE, EFFECT, OWN, Relation, RowSet};
use std::collections::{BTreeMap, BTreeSet};

/// The causes or the effects of a promise, with their rows at the end.
pub(super) struct VersionedSet<'a> {
    pub set: &'a RowSet,
    slot: Slot,
    /// The conditions of `matching` that read this side only.
    conditions: Vec<&'a Expr>,
    /// The columns that the promise reads.
    columns: Vec<&'a Name>,
    pub items: Vec<SetItem>,
    /// Rows of a table by identity; `None` for messages, calls and changes, which never change.
    rows: Option<BTreeMap<u64, Row>>,
    /// All versions of each row, also those outside the set.
    versions: BTreeMap<u64, Vec<Row>>,
}

impl<'a> VersionedSet<'a> {
    pub fn new(set: &'a RowSet, slot: Slot, matching: &'a Expr) -> VersionedSet<'a> {
        let other = if slot == CAUSE { EFFECT } else { CAUSE };
        let mut conditions = flatten(matching, Operator::And);
        conditions.retain(|condition| condition.fields_of(other).is_empty());
        let mut columns = matching.fields_of(slot);
        columns.extend(set.filter.iter().flat_map(|filter| filter.fields_of(OWN)));
        VersionedSet {
            set,
            slot,
            conditions,
            columns,
            items: Vec::new(),
            rows: None,
            versions: BTreeMap::new(),
        }
    }

    /// Returns true if a row was deleted, or changed in a column that the promise reads. Most runs have neither.
    pub fn has_changes(&self, context: &CheckContext<'_>) -> bool {
        let mut first: BTreeMap<u64, &Row> = BTreeMap::new();
        matches!(self.set.relation, Relation::Table { .. })
            && context.evidence.facts(self.set.relation).iter().any(|fact| {
                let first = first.entry(fact.identity).or_insert(&fact.row);
                fact.change == Change::Delete || !self.differing(first, &fact.row).is_empty()
            })
    }

    pub fn load(&mut self, context: &CheckContext<'_>, items: Vec<SetItem>) {
        self.items = items;
        for fact in context.evidence.facts(self.set.relation.source()).iter() {
            self.versions.entry(fact.identity).or_default().push(fact.row.clone());
        }
        self.rows = matches!(self.set.relation, Relation::Table { .. }).then(|| {
            let rows = at_end(context, self.set.relation).into_iter();
            rows.map(|row| (row.identity, row.row)).inserted()
        });
    }

    /// Returns the row of an item at the end; `None` if it was deleted.
    pub fn now(&self, item: usize) -> Option<&Row> {
        let item = &self.items[item];
        match &self.rows {
            Some(rows) => item.identities.iter().find_map(|identity| rows.get(identity)),
            None => Some(item.row()),
        }
    }

    pub fn contains(&self, context: &CheckContext<'_>, row: &Row) -> bool {
        let scope = context.scope().with(self.slot, row);
        contains(self.set.filter.as_ref(), row, context.scope())
            && self
                .conditions
                .iter()
                .all(|condition| is_true(condition, &scope) == Ok(true))
    }

    fn differing(&self, one: &Row, other: &Row) -> Vec<Name> {
        let columns = self
            .columns
            .iter()
            .filter(|column| one.get(column) != other.get(column));
        columns.map(|column| Name::clone(column)).collect()
    }

    /// Returns the columns in which a version of the item differs from its row at the end.
    pub fn changed(&self, item: usize) -> Vec<Name> {
        let Some(now) = self.now(item) else { return Vec::new() };
        let versions = self.items[item].versions.iter();
        let changed: BTreeSet<Name> = versions
            .flat_map(|(version, _)| self.differing(version, now))
            .inserted();
        changed.into_iter().collect()
    }

    /// Returns true if a row has left the set for a state that it had before it entered.
    pub fn went_back(&self, context: &CheckContext<'_>, item: usize) -> bool {
        let mut versions = self.items[item]
            .identities
            .iter()
            .flat_map(|identity| &self.versions[identity]);
        let is_as_now = |row: &Row| self.now(item).is_some_and(|now| self.differing(row, now).is_empty());
        versions.any(is_as_now) && versions.any(|row| self.contains(context, row))
    }

    /// Returns the time of the item's last version.
    pub fn time(&self, item: usize) -> Option<FactTime> {
        self.items[item].versions.iter().map(|(_, time)| *time).max()
    }
}
