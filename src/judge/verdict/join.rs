//! Hash join: finds the pairs of rows that match a condition without trying every pair.
//!
//! In `a.x = f(b) and …` each side of the equality depends on one row only: the right rows are indexed by the value of their side and
//! looked up by the value of the other. Each alternative of an `or` has its own index. The whole condition is then evaluated for each
//! candidate, so an index saves time but never changes the result.

use super::items::{FactTime, SetItem};
use super::promise_rows::PromiseRows;
use crate::base::sorting::SharedSort;
use crate::base::value::{Row, Value};
use crate::model::expression::{Expr, Function, Operator, Slot, evaluate, is_true};
use std::collections::{BTreeMap, BTreeSet};

/// Index of the right rows of a condition.
pub(super) struct RowJoin<'a> {
    condition: Option<&'a Expr>,
    left: Slot,
    right: Slot,
    scope: PromiseRows<'a>,
    rows: Vec<Row>,
    alternatives: Vec<JoinAlternative<'a>>,
}

/// An operand of the condition's `or`; the whole condition if it has none.
struct JoinAlternative<'a> {
    /// The sides of its equalities that depend on the left row.
    left_keys: Vec<&'a Expr>,
    /// Its other conditions that depend on the left row only.
    left_filters: Vec<&'a Expr>,
    /// No other condition depends on both rows.
    is_indexed: bool,
    /// Positions of the right rows by the values of the equalities' other sides.
    index: BTreeMap<Vec<Value>, Vec<usize>>,
}

impl<'a> RowJoin<'a> {
    /// Indexes `rows`, which the condition calls `right`; it calls the rows to look up `left`. Without a condition all pairs match.
    pub fn new(
        condition: Option<&'a Expr>,
        left: Slot,
        right: Slot,
        scope: PromiseRows<'a>,
        rows: Vec<Row>,
    ) -> RowJoin<'a> {
        let mut join = RowJoin {
            condition,
            left,
            right,
            scope,
            rows,
            alternatives: Vec::new(),
        };
        join.alternatives = match condition {
            None => vec![join.alternative(&[])],
            Some(condition) => flatten(condition, Operator::Or)
                .into_iter()
                .map(|alternative| join.alternative(&flatten(alternative, Operator::And)))
                .collect(),
        };
        join
    }

    /// Returns the positions of the first `limit` right rows that match `row`, ascending.
    pub fn partners(&self, row: &Row, limit: usize) -> Vec<usize> {
        let scope = self.scope(self.left, row);
        let mut found: Vec<usize> = Vec::new();
        for alternative in &self.alternatives {
            if !holds(&alternative.left_filters, &scope) {
                continue;
            }
            let Some(candidates) = key(&alternative.left_keys, &scope).and_then(|key| alternative.index.get(&key))
            else {
                continue;
            };
            found.extend(
                candidates
                    .iter()
                    .filter(|candidate| self.matches(&scope, **candidate))
                    .take(limit),
            );
        }
        if self.alternatives.len() > 1 {
            found.sort_shared();
            found.dedup();
            found.truncate(limit);
        }
        found
    }

    /// Returns the values that the condition reads from a left row. Rows with equal values have the same partners.
    pub fn values_read(&self, row: &Row) -> Vec<Option<Value>> {
        if self.alternatives.iter().any(|alternative| !alternative.is_indexed) {
            return vec![Some(Value::Row(row.clone()))];
        }
        let scope = self.scope(self.left, row);
        let read = self
            .alternatives
            .iter()
            .flat_map(|alternative| alternative.left_keys.iter().chain(&alternative.left_filters));
        read.map(|expr| evaluate(expr, &scope).ok()).collect()
    }

    /// Returns the versions of a left row, keeping only the earliest of those with equal partners. An endless run makes thousands.
    pub fn distinct<'i>(&self, item: &'i SetItem) -> Vec<&'i (Row, FactTime)> {
        let mut versions: Vec<_> = item.versions.iter().collect();
        if versions.len() > 1 {
            let mut seen = BTreeSet::new();
            versions.sort_shared_by_key(|(_, time)| *time);
            versions.retain(|(row, _)| seen.insert(self.values_read(row)));
        }
        versions
    }

    fn matches(&self, scope: &PromiseRows<'_>, candidate: usize) -> bool {
        let Some(row) = self.rows.get(candidate) else {
            return false;
        };
        let scope = scope.with(self.right, row);
        self.condition
            .is_none_or(|condition| is_true(condition, &scope) == Ok(true))
    }

    fn scope<'r>(&'r self, slot: Slot, row: &'r Row) -> PromiseRows<'r> {
        let scope: PromiseRows<'r> = self.scope;
        scope.with(slot, row)
    }

    fn alternative(&self, conjuncts: &[&'a Expr]) -> JoinAlternative<'a> {
        let (mut left_keys, mut right_keys) = (Vec::new(), Vec::new());
        let (mut left_filters, mut right_filters) = (Vec::new(), Vec::new());
        let mut is_indexed = true;
        for conjunct in conjuncts {
            if let Some((left, right)) = self.equality(conjunct) {
                left_keys.push(left);
                right_keys.push(right);
            } else if depends_only_on(conjunct, self.left) {
                left_filters.push(*conjunct);
            } else if depends_only_on(conjunct, self.right) {
                right_filters.push(*conjunct);
            } else {
                is_indexed = false;
            }
        }
        let mut index: BTreeMap<Vec<Value>, Vec<usize>> = BTreeMap::new();
        for (position, row) in self.rows.iter().enumerate() {
            let scope = self.scope(self.right, row);
            if holds(&right_filters, &scope)
                && let Some(key) = key(&right_keys, &scope)
            {
                index.entry(key).or_default().push(position);
            }
        }
        JoinAlternative {
            left_keys,
            left_filters,
            is_indexed,
            index,
        }
    }

    fn equality(&self, conjunct: &'a Expr) -> Option<(&'a Expr, &'a Expr)> {
        equality(conjunct, self.left, self.right)
    }
}

/// Returns the left and the right side of an equality, in either order, if each depends on one row only.
pub(super) fn equality(conjunct: &Expr, left: Slot, right: Slot) -> Option<(&Expr, &Expr)> {
    let Expr::Binary(Operator::Equal, a, b) = conjunct else {
        return None;
    };
    if depends_only_on(a, left) && depends_only_on(b, right) {
        Some((a, b))
    } else if depends_only_on(b, left) && depends_only_on(a, right) {
        Some((b, a))
    } else {
        None
    }
}

/// Returns the operands of a chain of `and`, or of `or`.
pub(crate) fn flatten(expr: &Expr, operator: Operator) -> Vec<&Expr> {
    let (mut open, mut parts) = (vec![expr], Vec::new());
    while let Some(next) = open.pop() {
        match next {
            Expr::Binary(found, a, b) if *found == operator => open.extend([&**b, &**a]),
            part => parts.push(part),
        }
    }
    parts
}

/// Returns the conjunction of conditions; `None` for an empty list.
pub(crate) fn all_of(conditions: impl IntoIterator<Item = Expr>) -> Option<Expr> {
    let and = |left, right| Expr::Binary(Operator::And, Box::new(left), Box::new(right));
    conditions.into_iter().reduce(and)
}

/// Returns the values of a key; `None` if one fails or is null, which equals nothing.
fn key(exprs: &[&Expr], scope: &PromiseRows<'_>) -> Option<Vec<Value>> {
    let part = |expr: &&Expr| match evaluate(expr, scope).ok()? {
        Value::Null => None,
        // `7.00` equals `7`.
        Value::Numeric(number) if number.is_integer() => {
            Some(i64::try_from(number).map_or(Value::Numeric(number), Value::Int))
        }
        other => Some(other),
    };
    exprs.iter().map(part).collect()
}

fn holds(filters: &[&Expr], scope: &PromiseRows<'_>) -> bool {
    filters.iter().all(|filter| is_true(filter, scope) == Ok(true))
}

/// Returns true if the value depends on the row in `slot` and on nothing else.
fn depends_only_on(expr: &Expr, slot: Slot) -> bool {
    let mut is_used = false;
    let is_only = depends_on_rows(expr, &mut |found| {
        is_used |= found == slot;
        found == slot
    });
    is_only && is_used
}

/// Returns true if the value depends only on locals for which `allowed` returns true.
fn depends_on_rows(expr: &Expr, allowed: &mut dyn FnMut(Slot) -> bool) -> bool {
    match expr {
        Expr::Local(slot) => allowed(*slot),
        Expr::Literal(_) | Expr::EmptyList | Expr::Me => true,
        Expr::Field(of, _)
        | Expr::Not(of)
        | Expr::Negate(of)
        | Expr::IsNull(of)
        | Expr::Cast(of, _)
        | Expr::Only(of) => depends_on_rows(of, allowed),
        Expr::Binary(_, a, b) | Expr::InValue(a, b) => depends_on_rows(a, allowed) && depends_on_rows(b, allowed),
        Expr::InList(of, items) => {
            depends_on_rows(of, allowed) && items.iter().all(|item| depends_on_rows(item, allowed))
        }
        Expr::Query(query) => query
            .parameters
            .iter()
            .all(|parameter| depends_on_rows(parameter, allowed)),
        Expr::Call(Function::Fresh, _)
        | Expr::Column { .. }
        | Expr::Memory(_)
        | Expr::Parameter(_)
        | Expr::InSelect(..)
        | Expr::Exists(_)
        | Expr::Scalar(_)
        | Expr::Aggregate(..)
        | Expr::Case(..)
        | Expr::Tuple(_)
        | Expr::Record(..)
        | Expr::EnumPosition(..)
        | Expr::Default => false,
        Expr::Call(_, arguments) => arguments.iter().all(|argument| depends_on_rows(argument, allowed)),
    }
}
