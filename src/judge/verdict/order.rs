//! `promise SET in order of …`: out of order.
//!
//! Only the first effect of an item counts; duplicates are ignored. Each key has at most one finding, about the first item that came
//! after a later one.

use super::excuses::Excuses;
use super::items::{SetItem, items_ever};
use super::subject::has_serial_key;
use super::{CheckContext, FindingDetails, Subject, Violation};
use crate::base::sorting::SharedSort;
use crate::base::value::{Row, Value};
use crate::model::expression::{Expr, evaluate};
use crate::model::program::{FindingKind, OWN, Relation, RowSet};
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn judge(
    context: &CheckContext<'_>,
    set: &RowSet,
    of: &Expr,
    per: Option<&Expr>,
    excuses: &Excuses<'_>,
) -> Vec<Violation> {
    let mut items = items_ever(context, set);
    if let Relation::Queue(_) = set.relation {
        // A transactional record gets its log position at the publish, but is accepted at the commit. Sort by log position.
        items.sort_shared_by_key(|item| item.identities.first().copied());
    }
    let mut sequences: BTreeMap<Option<Value>, KeySequence<'_>> = BTreeMap::new();
    for item in items.iter().filter(|item| !excuses.cover(item.last_row())) {
        let value = |expr: &Expr| value(context, expr, item.row());
        let key = per.map(value);
        // An item without a position, or without a key, cannot be out of order.
        if let Some(position) = value(of)
            && key != Some(None)
        {
            sequences.entry(key.flatten()).or_default().add(position, item);
        }
    }
    let violations = sequences.into_iter().filter_map(|(key, sequence)| {
        let (late, overtaker) = sequence.late?;
        let named = |item| named(context, set.relation, item, of);
        Some(Violation {
            kind: FindingKind::OutOfOrder,
            subject: in_sequence(named(late), per.zip(key.as_ref())),
            facts: [late, overtaker]
                .iter()
                .filter_map(|item| item.since().event())
                .collect(),
            messages: Vec::new(),
            details: FindingDetails::Sequence {
                late: named(late),
                overtaker: named(overtaker),
                per: key,
                items: sequence
                    .positions
                    .into_iter()
                    .map(|position| shown(position, of))
                    .collect(),
            },
        })
    });
    violations.collect()
}

/// Returns the label for the position of an enum value. Any other position stays as it is.
fn shown(position: Value, of: &Expr) -> Value {
    let label = match (&position, of) {
        (Value::Int(index), Expr::EnumPosition(_, kind)) => {
            usize::try_from(*index).ok().and_then(|index| kind.labels.get(index))
        }
        _ => None,
    };
    label.map_or(position, Value::text)
}

/// Returns the subject for an item. A serial key only counts the arrivals, so such a row is named by its place in the promised order.
fn named(context: &CheckContext<'_>, relation: Relation, item: &SetItem, of: &Expr) -> Subject {
    let mut subject = context.item(relation, item);
    let schema = context.scenario.program.table_schema(relation);
    let position = value(context, of, item.row()).map(|position| shown(position, of));
    if let Some(position) = position.filter(|position| *position != subject.key)
        && schema.is_some_and(has_serial_key)
        && !matches!(relation, Relation::Changes { .. })
    {
        subject.keys.push(position.clone());
        subject.key = position;
    }
    subject
}

/// Returns the late item with the key of its sequence.
fn in_sequence(item: Subject, per: Option<(&Expr, &Value)>) -> Subject {
    let Some((expr, key)) = per else { return item };
    let name = match expr {
        Expr::Field(_, column) => Some(column.clone()),
        _ => None,
    };
    Subject {
        key: key.clone(),
        name,
        ..item
    }
}

fn value(context: &CheckContext<'_>, expr: &Expr, row: &Row) -> Option<Value> {
    let scope = context.scope();
    evaluate(expr, &scope.with(OWN, row))
        .ok()
        .filter(|value| *value != Value::Null)
}

/// The items of one key, in the order of their first effects.
#[derive(Default)]
struct KeySequence<'i> {
    positions: Vec<Value>,
    seen: BTreeSet<Value>,
    /// The item with the highest position so far.
    highest: Option<(Value, &'i SetItem)>,
    /// The first item that came after a later one, and the later one.
    late: Option<(&'i SetItem, &'i SetItem)>,
}

impl<'i> KeySequence<'i> {
    fn add(&mut self, position: Value, item: &'i SetItem) {
        if !self.seen.insert(position.clone()) {
            return;
        }
        self.positions.push(position.clone());
        match &self.highest {
            Some((highest, overtaker)) if position < *highest => {
                self.late.get_or_insert((item, overtaker));
            }
            _ => self.highest = Some((position, item)),
        }
    }
}
