//! Finds `for each` promises that hold only through a version of a row that was later changed or deleted.
//!
//! Such a promise is not broken, but leaves open whether the end is right. These changes belong to the story, and are not reported:
//! - a row of a work list is deleted (see `work_lists`), or cause and effect are both deleted;
//! - the effect has moved on to a later cause;
//! - a row moves on out of its set, or a cause changes after its one message or call, as they do without faults, too;
//! - another promise is about the end of these rows.

use super::each::effects_of_causes;
use super::excuses::Excuses;
use super::items::{FactTime, SetItem, at_end, contains, items_ever, merge_equal};
use super::join::flatten;
use super::work_lists::is_work_list;
use super::{CheckContext, Subject};
use crate::expression::{Expr, Operator, Slot, is_true};
use crate::fact::Change;
use crate::program::{CAUSE, EFFECT, EffectCount, OWN, Promise, PromiseKind, PromiseScope, Relation, RowSet};
use crate::sorting::Inserting;
use crate::value::{Name, Row};
use std::collections::{BTreeMap, BTreeSet};

/// A row through whose earlier version a promise holds.
#[derive(Clone, Debug, PartialEq)]
pub struct OutdatedRow {
    /// Index into the scenario's promises.
    pub promise: usize,
    pub subject: Subject,
    /// The columns that the promise reads and that have changed; empty if the row was deleted.
    pub changed: Vec<Name>,
    /// It can be meant, so it counts only if the run without faults does not have it.
    pub(super) may_be_meant: bool,
}

impl OutdatedRow {
    /// Returns true if the same happened to a row of the same relation.
    pub(super) fn is_like(&self, other: &OutdatedRow) -> bool {
        let kind = |row: &OutdatedRow| {
            (
                row.promise,
                row.subject.relation,
                row.changed.is_empty(),
                row.may_be_meant,
            )
        };
        kind(self) == kind(other)
    }
}

/// Returns the outdated rows of all promises, one of each kind.
pub(super) fn outdated_rows(context: &CheckContext<'_>) -> Vec<OutdatedRow> {
    let mut found: Vec<OutdatedRow> = Vec::new();
    for (index, promise) in context.scenario.promises.iter().enumerate() {
        for row in EndCheck::new(context, index, promise)
            .map(|check| check.rows())
            .unwrap_or_default()
        {
            if !found.iter().any(|known| known.is_like(&row)) {
                found.push(row);
            }
        }
    }
    found.retain(|row| !is_work(context, row) && !is_decided(context, row));
    found
}

fn is_work(context: &CheckContext<'_>, row: &OutdatedRow) -> bool {
    let program = &context.scenario.program;
    row.changed.is_empty()
        && matches!(row.subject.relation, Relation::Table { database, table } if is_work_list(program, database, table))
}

/// Returns true if another promise says how the deleted row's table ends, or the changed columns of the effect.
fn is_decided(context: &CheckContext<'_>, row: &OutdatedRow) -> bool {
    let (scenario, is_deleted) = (context.scenario, row.changed.is_empty());
    let pair = scenario.promises[row.promise].relations();
    let table = if is_deleted { row.subject.relation } else { pair[1] };
    let has_column = |names: Vec<&Name>| is_deleted || names.iter().any(|name| row.changed.contains(name));
    scenario.promises.iter().any(|other| match other.scope() {
        PromiseScope::Ends { .. } => pair.iter().all(|relation| other.relations().contains(relation)),
        PromiseScope::End(set) => {
            set.relation == table && has_column(set.filter.iter().flat_map(|filter| filter.fields_of(OWN)).collect())
        }
        PromiseScope::Query { database, select } => {
            let names = scenario.program.table_schema(table).map(|schema| &schema.names);
            let names = select.join.as_ref().map(|join| &join.names).or(names);
            let mut read = Vec::new();
            for expr in select.exprs() {
                expr.visit(&mut |part| {
                    if let Expr::Column { column, .. } = part {
                        read.extend(names.and_then(|names| names.get(usize::from(*column))));
                    }
                });
            }
            super::coverage::tables_of(database, select).contains(&table) && has_column(read)
        }
        PromiseScope::Pairs { .. } | PromiseScope::History(_) => false,
    })
}

/// The causes or the effects of a promise, with their rows at the end.
struct Side<'a> {
    set: &'a RowSet,
    slot: Slot,
    /// The conditions of `matching` that read this side only.
    conditions: Vec<&'a Expr>,
    /// The columns that the promise reads.
    columns: Vec<&'a Name>,
    items: Vec<SetItem>,
    /// Rows of a table by identity; `None` for messages, calls and changes, which never change.
    rows: Option<BTreeMap<u64, Row>>,
    /// All versions of each row, also those outside the set.
    versions: BTreeMap<u64, Vec<Row>>,
}

impl<'a> Side<'a> {
    fn new(set: &'a RowSet, slot: Slot, matching: &'a Expr) -> Side<'a> {
        let other = if slot == CAUSE { EFFECT } else { CAUSE };
        let mut conditions = flatten(matching, Operator::And);
        conditions.retain(|condition| condition.fields_of(other).is_empty());
        let mut columns = matching.fields_of(slot);
        columns.extend(set.filter.iter().flat_map(|filter| filter.fields_of(OWN)));
        Side {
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
    fn has_changes(&self, context: &CheckContext<'_>) -> bool {
        let mut first: BTreeMap<u64, &Row> = BTreeMap::new();
        matches!(self.set.relation, Relation::Table { .. })
            && context.evidence.facts(self.set.relation).iter().any(|fact| {
                let first = first.entry(fact.identity).or_insert(&fact.row);
                fact.change == Change::Delete || !self.differing(first, &fact.row).is_empty()
            })
    }

    fn load(&mut self, context: &CheckContext<'_>, items: Vec<SetItem>) {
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
    fn now(&self, item: usize) -> Option<&Row> {
        let item = &self.items[item];
        match &self.rows {
            Some(rows) => item.identities.iter().find_map(|identity| rows.get(identity)),
            None => Some(item.row()),
        }
    }

    fn contains(&self, context: &CheckContext<'_>, row: &Row) -> bool {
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
    fn changed(&self, item: usize) -> Vec<Name> {
        let Some(now) = self.now(item) else { return Vec::new() };
        let versions = self.items[item].versions.iter();
        let changed: BTreeSet<Name> = versions
            .flat_map(|(version, _)| self.differing(version, now))
            .inserted();
        changed.into_iter().collect()
    }

    /// Returns true if a row has left the set for a state that it had before it entered.
    fn went_back(&self, context: &CheckContext<'_>, item: usize) -> bool {
        let mut versions = self.items[item]
            .identities
            .iter()
            .flat_map(|identity| &self.versions[identity]);
        let is_as_now = |row: &Row| self.now(item).is_some_and(|now| self.differing(row, now).is_empty());
        versions.any(is_as_now) && versions.any(|row| self.contains(context, row))
    }

    /// Returns the time of the item's last version.
    fn time(&self, item: usize) -> Option<FactTime> {
        self.items[item].versions.iter().map(|(_, time)| *time).max()
    }
}

/// A `for each` promise with its causes and effects at the end.
struct EndCheck<'a> {
    context: &'a CheckContext<'a>,
    index: usize,
    promise: &'a Promise,
    count: EffectCount,
    matching: &'a Expr,
    /// The conditions of `matching` that read both sides.
    links: Vec<&'a Expr>,
    causes: Side<'a>,
    effects: Side<'a>,
}

impl<'a> EndCheck<'a> {
    /// Returns `None` for another kind of promise, and if its rows are as they were.
    fn new(context: &'a CheckContext<'a>, index: usize, promise: &'a Promise) -> Option<EndCheck<'a>> {
        let PromiseKind::Each {
            count,
            effect,
            cause,
            matching,
            ..
        } = &promise.kind
        else {
            return None;
        };
        let (mut causes, mut effects) = (Side::new(cause, CAUSE, matching), Side::new(effect, EFFECT, matching));
        if !causes.has_changes(context) && !effects.has_changes(context) {
            return None;
        }
        causes.load(context, merge_equal(items_ever(context, cause)));
        effects.load(context, items_ever(context, effect));
        let mut links = flatten(matching, Operator::And);
        links.retain(|link| !link.fields_of(CAUSE).is_empty() && !link.fields_of(EFFECT).is_empty());
        Some(EndCheck {
            context,
            index,
            promise,
            count: *count,
            matching,
            links,
            causes,
            effects,
        })
    }

    fn rows(&self) -> Vec<OutdatedRow> {
        let pairs = effects_of_causes(self.context, &self.causes.items, &self.effects.items, self.matching);
        // For each effect, the time of the latest cause that it stands for at the end.
        let mut latest = vec![None; self.effects.items.len()];
        for (cause, effects) in &pairs {
            for effect in effects.iter().filter(|effect| self.is_linked(*cause, **effect)) {
                latest[*effect] = latest[*effect].max(self.causes.time(*cause));
            }
        }
        let excuses = Excuses::new(self.context, &self.promise.unless);
        let open = pairs.iter().filter(|(cause, effects)| {
            let has_moved_on =
                |effect: &usize| !self.is_linked(*cause, *effect) && latest[*effect] > self.causes.time(*cause);
            !effects.is_empty()
                && !effects.iter().any(has_moved_on)
                && !excuses.cover(self.causes.items[*cause].last_row())
        });
        open.filter_map(|(cause, effects)| self.outdated(*cause, effects))
            .collect()
    }

    fn is_linked(&self, cause: usize, effect: usize) -> bool {
        let rows = self.causes.now(cause).zip(self.effects.now(effect));
        rows.is_some_and(|(cause, effect)| {
            let scope = self.context.scope().with(CAUSE, cause).with(EFFECT, effect);
            self.links.iter().all(|link| is_true(link, &scope) == Ok(true))
        })
    }

    /// Returns the row that has changed, unless the cause and one of its effects still match, or all are gone.
    fn outdated(&self, cause: usize, effects: &[usize]) -> Option<OutdatedRow> {
        let is_in = |side: &Side<'_>, item| side.now(item).is_some_and(|row| side.contains(self.context, row));
        let mut present = effects.iter().copied().filter(|effect| is_in(&self.effects, *effect));
        // A message or call records a moment. It cannot follow its cause.
        let is_record = self.effects.rows.is_none();
        match (is_in(&self.causes, cause), present.clone().next_back()) {
            (false, None) => None,
            (false, Some(_)) => Some(self.row(&self.causes, cause, is_record || self.causes.now(cause).is_some())),
            (true, None) if self.count == EffectCount::AtMostOne => None,
            (true, None) => {
                let effect = *effects.last()?;
                let moves_on = self.effects.now(effect).is_some() && !self.effects.went_back(self.context, effect);
                Some(self.row(&self.effects, effect, moves_on))
            }
            _ if present.any(|effect| self.is_linked(cause, effect)) => None,
            (true, Some(effect)) => {
                let is_effect = !self.effects.changed(effect).is_empty()
                    && (self.causes.changed(cause).is_empty() || self.effects.time(effect) > self.causes.time(cause));
                Some(match is_effect {
                    true => self.row(&self.effects, effect, false),
                    false => self.row(&self.causes, cause, is_record && self.count != EffectCount::AtLeastOne),
                })
            }
        }
    }

    fn row(&self, side: &Side<'_>, item: usize, may_be_meant: bool) -> OutdatedRow {
        OutdatedRow {
            promise: self.index,
            subject: self.context.subject(side.set.relation, side.items[item].row()),
            changed: side.changed(item),
            may_be_meant,
        }
    }
}
