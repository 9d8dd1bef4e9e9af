//! Aggregates of a select, and its groups.

use super::{RowQuery, SnapshotReader, compare_keys};
use crate::base::sorting::SharedSort;
use crate::base::value::{Row, Value};
use crate::model::expression::{Aggregate, ErrorClass, Expr, Failure, Scope, aggregate, evaluate, is_true};
use crate::model::sql::{Groups, Items, Select};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Rows that give one row of a result.
pub(super) struct Group {
    rows: Vec<(u64, Row)>,
    /// Gives the columns outside of aggregates. `None` without `group by`.
    first: Option<Row>,
}

impl Group {
    pub(super) fn of_all(rows: Vec<(u64, Row)>) -> Group {
        Group { rows, first: None }
    }
}

impl SnapshotReader<'_> {
    /// The result of a select with groups, before its limit.
    pub(super) fn grouped(&self, select: &Select, groups: &Groups, outer: &dyn Scope) -> Result<Vec<Row>, Failure> {
        let query = RowQuery {
            order_by: &[],
            ..RowQuery::of(select)
        };
        let rows = self.find(query, usize::MAX, outer)?;
        let mut result = Vec::new();
        for group in self.divided(rows, &groups.keys, outer)? {
            if let Some(having) = &groups.having
                && !is_true(
                    &self.folded(having, &group, outer)?,
                    &self.scope_of_group(&group, outer),
                )?
            {
                continue;
            }
            let keys = self.values_of_group(select.order_by.iter().map(|by| &by.expr), &group, outer)?;
            result.push((keys, self.fold(&select.items, &group, outer)?));
        }

        self.count_sorting(result.len())?;
        result.sort_shared_by(|(a, _), (b, _)| compare_keys(a, b, &select.order_by));
        Ok(result.into_iter().map(|(_, row)| row).collect())
    }

    /// The groups, in the order of their first rows.
    fn divided(&self, rows: Vec<(u64, Row)>, keys: &[Expr], outer: &dyn Scope) -> Result<Vec<Group>, Failure> {
        if keys.is_empty() {
            return Ok(vec![Group::of_all(rows)]);
        }
        self.count_sorting(rows.len())?;
        let (mut groups, mut positions) = (Vec::new(), BTreeMap::new());
        for (identity, row) in rows {
            let scope = self.scope(&row, outer);
            let values = keys.iter().map(|key| evaluate(key, &scope));
            let key = values.collect::<Result<Vec<Value>, Failure>>()?;
            let position = *positions.entry(key).or_insert_with(|| {
                groups.push(Group {
                    rows: Vec::new(),
                    first: Some(row.clone()),
                });
                groups.len() - 1
            });
            groups[position].rows.push((identity, row));
        }
        Ok(groups)
    }

    /// The result row of a group.
    pub(super) fn fold(&self, items: &Items, group: &Group, outer: &dyn Scope) -> Result<Row, Failure> {
        let values = self.values_of_group(&items.exprs, group, outer)?;
        Ok(Row::new(Rc::clone(&items.names), values))
    }

    fn values_of_group<'e>(
        &self,
        exprs: impl IntoIterator<Item = &'e Expr>,
        group: &Group,
        outer: &dyn Scope,
    ) -> Result<Vec<Value>, Failure> {
        let scope = self.scope_of_group(group, outer);
        let value = |expr| evaluate(&self.folded(expr, group, outer)?, &scope);
        exprs.into_iter().map(value).collect()
    }

    fn scope_of_group<'s>(&'s self, group: &'s Group, outer: &'s dyn Scope) -> super::ReadScope<'s> {
        match &group.first {
            Some(row) => self.scope(row, outer),
            None => self.rowless_scope(outer),
        }
    }

    /// The expression with every aggregate replaced by its value, except those in sub-selects.
    fn folded(&self, expr: &Expr, group: &Group, outer: &dyn Scope) -> Result<Expr, Failure> {
        let fold = |expr: &Expr| self.folded(expr, group, outer);
        let boxed = |expr: &Expr| fold(expr).map(Box::new);
        let all = |exprs: &[Expr]| exprs.iter().map(fold).collect::<Result<Vec<Expr>, Failure>>();
        Ok(match expr {
            Expr::Aggregate(kind, of) => Expr::Literal(self.value(*kind, of.as_deref(), &group.rows, outer)?),
            Expr::Column { depth: 0, .. } if group.first.is_none() => {
                return Err(Failure::new(
                    ErrorClass::Error,
                    "a column must appear in the GROUP BY clause or be used in an aggregate function",
                ));
            }
            Expr::Field(of, name) => Expr::Field(boxed(of)?, Rc::clone(name)),
            Expr::Not(of) => Expr::Not(boxed(of)?),
            Expr::Negate(of) => Expr::Negate(boxed(of)?),
            Expr::IsNull(of) => Expr::IsNull(boxed(of)?),
            Expr::Cast(of, kind) => Expr::Cast(boxed(of)?, *kind),
            Expr::EnumPosition(of, kind) => Expr::EnumPosition(boxed(of)?, Rc::clone(kind)),
            Expr::Binary(operator, left, right) => Expr::Binary(*operator, boxed(left)?, boxed(right)?),
            Expr::InList(needle, items) => Expr::InList(boxed(needle)?, all(items)?),
            Expr::InValue(needle, list) => Expr::InValue(boxed(needle)?, boxed(list)?),
            Expr::InSelect(needle, select) => Expr::InSelect(boxed(needle)?, Rc::clone(select)),
            Expr::Call(function, arguments) => Expr::Call(*function, all(arguments)?),
            Expr::Tuple(fields) => Expr::Tuple(all(fields)?),
            Expr::Case(branches, otherwise) => {
                let branches = branches
                    .iter()
                    .map(|(condition, value)| Ok((fold(condition)?, fold(value)?)));
                Expr::Case(
                    branches.collect::<Result<_, Failure>>()?,
                    otherwise.as_deref().map(boxed).transpose()?,
                )
            }
            other => other.clone(),
        })
    }

    fn value(
        &self,
        kind: Aggregate,
        of: Option<&Expr>,
        rows: &[(u64, Row)],
        outer: &dyn Scope,
    ) -> Result<Value, Failure> {
        self.meter.spend(rows.len() as u64)?;
        let values = rows.iter().map(|(_, row)| match of {
            Some(of) => evaluate(of, &self.scope(row, outer)),
            // count(*): every row counts.
            None => Ok(Value::Bool(true)),
        });
        aggregate(kind, &values.collect::<Result<Vec<Value>, Failure>>()?)
    }
}
