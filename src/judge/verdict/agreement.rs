//! `promise COPY agrees with SOURCE matching … comparing …`: wrong value.
//!
//! A table counts with its rows at the end. Of messages, calls and changes, the last one for each key counts.

use super::excuses::Excuses;
use super::items::{SetItem, at_end, causes_ever, contains, events, items_ever, messages, stamps_by_identity};
use super::join::{RowJoin, equality, flatten};
use super::promise_rows::PromiseRows;
use super::subject::whole;
use super::{CheckContext, FindingDetails, Subject, Violation};
use crate::base::fact::Stamp;
use crate::base::value::{Name, Row, Value};
use crate::model::expression::{Expr, Operator, Slot, evaluate, is_true};
use crate::model::program::{CAUSE, EFFECT, FindingKind, Relation, RowSet};
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn judge(
    context: &CheckContext<'_>,
    effect: &RowSet,
    cause: &RowSet,
    matching: &Expr,
    comparing: Option<&Expr>,
    excuses: &Excuses<'_>,
) -> Vec<Violation> {
    let side = |set, slot| ComparedSet::new(context, set, slot, matching, comparing);
    let (effects, causes) = (side(effect, EFFECT), side(cause, CAUSE));
    let rows = effects.rows.iter().map(|(_, row)| row.clone()).collect();
    let join = RowJoin::new(Some(matching), CAUSE, EFFECT, context.scope(), rows);
    let violation = |cause, effect, compared| disagreement(context, [(&causes, cause), (&effects, effect)], compared);
    let (mut differing, mut unpaired, mut paired) = (Vec::new(), Vec::new(), BTreeSet::new());
    for (index, (_, row)) in causes.rows.iter().enumerate() {
        let partners = join.partners(row, usize::MAX);
        paired.extend(partners.iter().copied());
        if excuses.cover(row) {
            continue;
        }
        if partners.is_empty() {
            unpaired.push(violation(Some(index), None, Default::default()));
        }
        differing.extend(partners.into_iter().find_map(|partner| {
            let scope = context.scope().with(CAUSE, row).with(EFFECT, &effects.rows[partner].1);
            Some(violation(Some(index), Some(partner), differences(comparing?, &scope)?))
        }));
    }
    let surplus = (0..effects.rows.len()).filter(|effect| !paired.contains(effect));
    unpaired.extend(surplus.map(|effect| violation(None, Some(effect), Default::default())));
    differing.extend(unpaired);
    differing
}

/// Returns the identities and rows of a set: those at the end for a table, else all in their order.
pub(super) fn entries(context: &CheckContext<'_>, set: &RowSet) -> Vec<(u64, Row)> {
    if let Relation::Table { .. } = set.relation {
        let rows = at_end(context, set.relation).into_iter();
        let rows = rows.filter(|row| contains(set.filter.as_ref(), &row.row, context.scope()));
        return rows.map(|row| (row.identity, row.row)).collect();
    }
    first_versions(items_ever(context, set))
}

fn first_versions(items: Vec<SetItem>) -> Vec<(u64, Row)> {
    let first = |item: SetItem| (item.identities[0], item.row().clone());
    items.into_iter().map(first).collect()
}

/// One of the two sets.
struct ComparedSet {
    relation: Relation,
    /// The rows, without duplicates in the columns that the promise reads.
    rows: Vec<(u64, Row)>,
    stamps: BTreeMap<u64, Vec<Stamp>>,
}

impl ComparedSet {
    fn new(
        context: &CheckContext<'_>,
        set: &RowSet,
        slot: Slot,
        matching: &Expr,
        comparing: Option<&Expr>,
    ) -> ComparedSet {
        let mut columns = matching.fields_of(slot);
        if let (Relation::Table { .. }, Some(comparing)) = (set.relation, comparing) {
            columns.extend(comparing.fields_of(slot));
        }
        let mut rows = match set.relation {
            Relation::Queue(_) if slot == CAUSE => {
                let conditions = Vec::from_iter(comparing.into_iter().chain([matching]));
                first_versions(causes_ever(context, set, &conditions))
            }
            _ => entries(context, set),
        };
        let mut seen = BTreeSet::new();
        rows.reverse();
        rows.retain(|(_, row)| seen.insert(columns.iter().map(|name| row.get(name).cloned()).collect::<Vec<_>>()));
        rows.reverse();
        ComparedSet {
            relation: set.relation,
            rows,
            stamps: stamps_by_identity(set.relation, context.evidence),
        }
    }

    fn stamps(&self, index: usize) -> &[Stamp] {
        self.stamps.get(&self.rows[index].0).map_or(&[], Vec::as_slice)
    }

    /// The event of the subject is the last change of the row.
    fn subject(&self, context: &CheckContext<'_>, index: usize) -> Subject {
        Subject {
            made: events(self.stamps(index)).last(),
            ..context.subject(self.relation, &self.rows[index].1)
        }
    }
}

/// Returns the columns of effect and cause in the conditions that are false; `None` if the rows agree. Two nulls agree.
fn differences(comparing: &Expr, scope: &PromiseRows<'_>) -> Option<[Vec<Name>; 2]> {
    let is_null = |expr: &Expr| evaluate(expr, scope) == Ok(Value::Null);
    let mut conditions = flatten(comparing, Operator::And);
    conditions.retain(|condition| {
        let are_null = equality(condition, EFFECT, CAUSE).is_some_and(|(one, other)| is_null(one) && is_null(other));
        !are_null && is_true(condition, scope) != Ok(true)
    });
    let columns = |slot| {
        conditions
            .iter()
            .flat_map(|condition| condition.fields_of(slot))
            .cloned()
            .collect()
    };
    (!conditions.is_empty()).then(|| [columns(EFFECT), columns(CAUSE)])
}

/// `pair` has the cause and the effect, at least one of them. The finding is about the effect if there is one.
fn disagreement(
    context: &CheckContext<'_>,
    pair: [(&ComparedSet, Option<usize>); 2],
    compared: [Vec<Name>; 2],
) -> Violation {
    let [cause, effect] = pair.map(|(side, index)| index.map(|index| side.subject(context, index)));
    let present = || pair.into_iter().filter_map(|(side, index)| Some((side, index?)));
    let subject = effect.clone().or_else(|| cause.clone());
    Violation {
        kind: FindingKind::WrongValue,
        subject: subject.unwrap_or_else(|| whole(pair[1].0.relation)),
        facts: present().flat_map(|(side, index)| events(side.stamps(index))).collect(),
        messages: present()
            .flat_map(|(side, index)| messages(side.relation, &[side.rows[index].0]))
            .collect(),
        details: FindingDetails::Disagreement {
            cause,
            effect,
            compared,
        },
    }
}
