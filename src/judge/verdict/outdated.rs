//! Finds `for each` promises that hold only through a version of a row that was later changed or deleted.
//!
//! Such a promise is not broken, but leaves open whether the end is right. These changes are normal, and are not reported:
//! - a row of a work list is deleted (see `work_lists`), or cause and effect are both deleted;
//! - the effect has moved on to a later cause;
//! - a row moves on out of its set, or a cause is deleted after its message or call, as they are without faults, too;
//! - another promise is about the end of these rows.

mod versioned_set;
mod work_lists;

use super::each::effects_of_causes;
use super::excuses::Excuses;
use super::items::{contains, items_ever, merge_equal};
use super::join::flatten;
use super::{CheckContext, Subject};
use crate::base::value::Name;
use crate::model::expression::{Expr, Operator, is_true};
use crate::model::program::design::Design;
use crate::model::program::tables_of;
use crate::model::program::{CAUSE, EFFECT, EffectCount, OWN, Program, Promise, PromiseKind, Relation, RowSet};
use crate::model::sql::Select;
use versioned_set::VersionedSet;
use work_lists::{WorkList, work_list};

/// A row through whose earlier version a promise holds.
#[derive(Clone, Debug, PartialEq)]
pub struct OutdatedRow {
    /// Index into the scenario's promises.
    pub promise: usize,
    pub subject: Subject,
    /// The columns that the promise reads and that have changed; empty if the row was deleted.
    pub changed: Vec<Name>,
    /// The change may be intended, so it counts only if the run without faults does not have it.
    pub(super) may_be_meant: bool,
}

impl OutdatedRow {
    /// Returns true if the same happened to a row of the same relation.
    pub(crate) fn is_like(&self, other: &OutdatedRow) -> bool {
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
pub(crate) fn outdated_rows(context: &CheckContext<'_>) -> Vec<OutdatedRow> {
    let mut found: Vec<OutdatedRow> = Vec::new();
    for (index, promise) in context.scenario.promises.iter().enumerate() {
        let check = EndCheck::new(context, index, promise);
        for row in check.iter().flat_map(EndCheck::rows) {
            if !found.iter().any(|known| known.is_like(&row)) {
                found.push(row);
            }
        }
    }
    found.retain_mut(|row| {
        let work = row
            .changed
            .is_empty()
            .then(|| work_list(&Design::of(context.scenario), row.subject.relation))
            .flatten();
        row.may_be_meant |= work == Some(WorkList::SentAtOnce);
        let mut others = context.scenario.promises.iter();
        work != Some(WorkList::Relayed) && !others.any(|other| decides(context, other, row))
    });
    found
}

/// Returns true if this promise checks the final state of the deleted row's table, or of the changed columns in the effect.
fn decides(context: &CheckContext<'_>, promise: &Promise, row: &OutdatedRow) -> bool {
    let (program, is_deleted) = (&context.scenario.program, row.changed.is_empty());
    let pair = context.scenario.promises[row.promise].relations();
    let table = if is_deleted { row.subject.relation } else { pair[1] };
    let is_changed = |name: &&Name| row.changed.contains(name);
    let reads = |expr: &Expr| {
        [EFFECT, CAUSE, OWN]
            .iter()
            .any(|slot| expr.fields_of(*slot).iter().any(is_changed))
    };
    let had_row = |set: &RowSet| {
        row.subject
            .row
            .iter()
            .any(|row| contains(set.filter.as_ref(), row, context.scope()))
    };
    match &promise.kind {
        PromiseKind::Agree {
            effect,
            cause,
            matching,
            comparing,
        } => {
            let mut conditions = [matching]
                .into_iter()
                .chain(comparing)
                .chain(&effect.filter)
                .chain(&cause.filter);
            pair.contains(&effect.relation) && pair.contains(&cause.relation) && (is_deleted || conditions.any(reads))
        }
        PromiseKind::No(set) | PromiseKind::AtMost(_, set) => {
            set.relation == table && (is_deleted && had_row(set) || set.filter.iter().any(reads))
        }
        PromiseKind::Value { database, select, .. } => {
            tables_of(*database, select).contains(&table)
                && (is_deleted || columns_read(program, table, select).iter().any(is_changed))
        }
        PromiseKind::Each { .. } | PromiseKind::InOrder { .. } => false,
    }
}

/// Returns the names of the columns that a select of this table reads.
fn columns_read<'p>(program: &'p Program, table: Relation, select: &'p Select) -> Vec<&'p Name> {
    let of_table = program.table_schema(table).map(|schema| &schema.names);
    let names = select.join.as_ref().map(|join| &join.names).or(of_table);
    let mut read = Vec::new();
    for expr in select.exprs() {
        expr.visit(&mut |part| {
            if let Expr::Column { column, .. } = part {
                read.extend(names.and_then(|names| names.get(usize::from(*column))));
            }
        });
    }
    read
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
    causes: VersionedSet<'a>,
    effects: VersionedSet<'a>,
}

impl<'a> EndCheck<'a> {
    /// Returns `None` for another kind of promise, or if no row changed in a way that the promise can see.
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
        let (mut causes, mut effects) = (
            VersionedSet::new(cause, CAUSE, matching),
            VersionedSet::new(effect, EFFECT, matching),
        );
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
        let is_in = |side: &VersionedSet<'_>, item| side.now(item).is_some_and(|row| side.contains(self.context, row));
        let mut present = effects.iter().copied().filter(|effect| is_in(&self.effects, *effect));
        // A message or call cannot be deleted with its cause.
        let is_record = !matches!(self.effects.set.relation, Relation::Table { .. });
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
                    false => self.row(&self.causes, cause, false),
                })
            }
        }
    }

    fn row(&self, side: &VersionedSet<'_>, item: usize, may_be_meant: bool) -> OutdatedRow {
        OutdatedRow {
            promise: self.index,
            subject: self.context.subject(side.set.relation, side.items[item].row()),
            changed: side.changed(item),
            may_be_meant,
        }
    }
}
