//! The promise that decides the end, for one that holds only through an earlier version of a row.

use crate::judge::verdict::OutdatedRow;
use crate::judge::verdict::join::{all_of, flatten};
use crate::model::expression::{Expr, Operator};
use crate::model::program::{CAUSE, EFFECT, Promise, PromiseKind, Scenario};

/// Returns the promise that the same two sets agree. The conditions on columns that have changed compare, the others pair the rows.
pub(super) fn agreement(scenario: &Scenario, row: &OutdatedRow) -> Option<Promise> {
    let promise = scenario.promises.get(row.promise)?;
    let PromiseKind::Each {
        effect,
        cause,
        matching,
        ..
    } = &promise.kind
    else {
        return None;
    };
    let slot = if row.subject.relation == effect.relation {
        EFFECT
    } else {
        CAUSE
    };
    let has_changed = |condition: &Expr| {
        let is_of_both = [CAUSE, EFFECT].iter().all(|row| !condition.fields_of(*row).is_empty());
        is_of_both
            && condition
                .fields_of(slot)
                .iter()
                .any(|column| row.changed.contains(column))
    };
    let (compared, keys): (Vec<Expr>, Vec<Expr>) = flatten(matching, Operator::And)
        .into_iter()
        .cloned()
        .partition(has_changed);
    let (matching, comparing) = match all_of(keys) {
        Some(keys) => (keys, all_of(compared)),
        None => (matching.clone(), None),
    };
    Some(Promise {
        condition: "".into(),
        kind: PromiseKind::Agree {
            effect: effect.clone(),
            cause: cause.clone(),
            matching,
            comparing,
        },
        sentences: Vec::new(),
        ..promise.clone()
    })
}
