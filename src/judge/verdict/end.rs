//! Promises about the state at the end: `value (select …) = …` (wrong value) and `at most n SET` (growth).

use super::excuses::Excuses;
use super::items::{RemainingRow, at_end, events, in_set, stamps_by_identity};
use super::subject::whole;
use super::{CheckContext, FindingDetails, Violation};
use crate::base::fact::{EventId, INITIAL};
use crate::base::value::Value;
use crate::model::expression::{Expr, evaluate};
use crate::model::program::{FindingKind, Relation, RowSet};
use crate::model::sql::Select;

/// Checks that the first column of the first row (null without rows) equals the promised value. An expression that fails equals
/// nothing; null may be promised, because a sum over no rows is null.
pub(super) fn value(context: &CheckContext<'_>, database: u16, select: &Select, equals: &Expr) -> Vec<Violation> {
    let rows = context.evidence.select(database, select);
    let found = rows.map(|rows| {
        rows.first()
            .and_then(|row| row.values().first().cloned())
            .unwrap_or(Value::Null)
    });
    let scope = context.scope();
    let promised = evaluate(equals, &scope);
    if let (Ok(found), Ok(promised)) = (&found, &promised)
        && is_same(found, promised)
    {
        return Vec::new();
    }
    // A select without a table is about the whole database, for which its first table stands.
    let table = select.source_table().unwrap_or(0);
    let relation = Relation::Table { database, table };
    let facts = context.evidence.facts(relation).iter();
    vec![Violation {
        kind: FindingKind::WrongValue,
        subject: whole(relation),
        facts: facts
            .filter(|fact| fact.stamp != INITIAL)
            .map(|fact| fact.stamp.event)
            .collect(),
        messages: Vec::new(),
        details: FindingDetails::Values {
            found: found.unwrap_or(Value::Null),
            promised: promised.unwrap_or(Value::Null),
        },
    }]
}

/// A `numeric` column equals the whole number with its value.
fn is_same(one: &Value, other: &Value) -> bool {
    one == other
        || one
            .as_decimal()
            .is_some_and(|number| Some(number) == other.as_decimal())
}

/// Checks that the set has at most `allowed` rows at the end, without excused ones.
pub(super) fn at_most(context: &CheckContext<'_>, allowed: i64, set: &RowSet, excuses: &Excuses<'_>) -> Vec<Violation> {
    let all = at_end(context, set.relation);
    let rows = in_set(context, set, &all).filter(|row| !excuses.cover(&row.row));
    let rows: Vec<&RemainingRow> = rows.collect();
    let limit = usize::try_from(allowed).unwrap_or(0);
    let Some(first_excess) = rows.get(limit) else {
        return Vec::new();
    };
    vec![Violation {
        kind: FindingKind::Growth,
        subject: whole(set.relation),
        facts: created(context, set.relation, first_excess.identity)
            .into_iter()
            .collect(),
        messages: Vec::new(),
        details: FindingDetails::Size {
            found: rows.len(),
            allowed,
        },
    }]
}

/// Returns the event that created a row; `None` for an initial row.
fn created(context: &CheckContext<'_>, relation: Relation, identity: u64) -> Option<EventId> {
    let stamps = stamps_by_identity(relation, context.evidence);
    events(stamps.get(&identity)?.first_chunk::<1>()?).next()
}
