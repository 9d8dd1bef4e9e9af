//! Selects with `group by` or `having`.

use super::super::expression::{Aggregates, Compiler, RowScope, Typed, equality};
use super::super::types::RowShape;
use super::select::unnamed;
use crate::base::value::Value;
use crate::language::ast::{Expression, ExpressionKind, SelectItem, SelectSyntax};
use crate::language::diagnostics::Problem;
use crate::model::expression::Expr;
use crate::model::sql::{Groups, Select};
use std::rc::Rc;

impl Compiler<'_> {
    pub(super) fn select_groups(&mut self, database: u16, select: &SelectSyntax) -> Option<(Select, RowShape)> {
        if select.lock.is_some() {
            self.report(select.span, Problem::LockedAggregate);
        }
        let mut from = self.from(database, None, &select.from)?;
        let scope = Rc::clone(&from.scope);
        let before = self.enter(database, Rc::clone(&scope));
        let in_items = std::mem::replace(&mut self.in_items, false);
        self.join_conditions(&mut from, &select.from, 0);
        let filter = select.filter.as_ref().map(|filter| self.condition(filter));
        let written_keys = Vec::from_iter(select.group_by.iter().map(|key| self.group_key(key, select, &scope)));
        let (limit, offset) = self.limit_and_offset(select);

        // `check_grouped` judges the columns outside of aggregates.
        let (aggregated, bare) = (self.aggregated, std::mem::take(&mut self.bare));
        let (items, shape) = self.items_in_groups(&select.items, select.span);
        self.set_aggregates(Aggregates::Allowed);
        let having = select.having.as_ref().map(|having| self.condition(having));
        let order_by = self.order_by(select, &items, &shape);
        (self.aggregated, self.bare) = (aggregated, bare);

        let keys = Vec::from_iter(written_keys.iter().map(|key| key.expr.clone()));
        let sorted = order_by.iter().map(|key| &key.expr);
        let values = Vec::from_iter(items.exprs.iter().chain(&having).chain(sorted));
        self.check_grouped(&values, &keys, (database, &scope), select);
        (self.sql, self.in_items) = (before, in_items);

        let (table, join) = from.finish(0);
        let keys = written_keys.into_iter().map(equality::comparable).collect();
        let select = Select {
            table,
            join,
            items,
            filter,
            groups: Some(Groups { keys, having }),
            windows: Vec::new(),
            order_by,
            limit,
            offset,
            lock: None,
        };
        Some((select, shape))
    }

    fn group_key(&mut self, key: &Expression, select: &SelectSyntax, scope: &RowScope) -> Typed {
        let value = key_of(key, select, scope);
        match std::ptr::eq(value, key) {
            true => self.key_without_position("group by", key),
            false => self.any(value),
        }
    }

    /// Reports a column that can have several values in one group.
    fn check_grouped(
        &mut self,
        values: &[&Expr],
        keys: &[Expr],
        (database, scope): (u16, &RowScope),
        select: &SelectSyntax,
    ) {
        // A primary key decides all columns of its table.
        let mut known = keys.to_vec();
        for source in &scope.sources {
            let schema = source.table.and_then(|table| self.schema(database, table));
            let primary = schema.and_then(|schema| schema.uniques.iter().find(|unique| unique.primary));
            let is_key = |position: &u16| keys.contains(&column(source.start + position));
            if primary.is_some_and(|primary| primary.columns.iter().all(is_key)) {
                known.extend((source.start..).take(source.columns.len()).map(column));
            }
        }

        if let Some(found) = values.iter().find_map(|value| ungrouped(value, &known, 0)) {
            let name = self.column_name(&column(found)).unwrap_or_else(unnamed);
            let place = select.group_by.first().map_or(select.span, |key| key.span);
            self.report(place, Problem::Ungrouped(name));
        }
    }
}

/// The item that a key names by its position or, unless a column has that name, by its alias. Else the key itself.
fn key_of<'s>(key: &'s Expression, select: &'s SelectSyntax, scope: &RowScope) -> &'s Expression {
    let is_column = |name: &str| {
        let mut columns = scope.sources.iter().flat_map(|source| &source.columns);
        columns.any(|(column, _)| column.eq_ignore_ascii_case(name))
    };
    let mut items = (1..).zip(&select.items);
    let named = items.find_map(|(position, item)| {
        let SelectItem::Expression(value, alias) = item else {
            return None;
        };
        let is_named = match (&*key.node, alias) {
            (ExpressionKind::Literal(Value::Int(wanted)), _) => *wanted == position,
            (ExpressionKind::Name(path), Some(alias)) => {
                matches!(&path[..], [name] if name.text.eq_ignore_ascii_case(&alias.text) && !is_column(&name.text))
            }
            _ => false,
        };
        is_named.then_some(value)
    });
    named.unwrap_or(key)
}

/// The first column of the grouped rows that stands outside of aggregates and of the `known` values. `depth` counts sub-selects.
fn ungrouped(value: &Expr, known: &[Expr], depth: u8) -> Option<u16> {
    if depth == 0 && known.contains(value) || matches!(value, Expr::Aggregate(..)) {
        return None;
    }
    let mut found = match *value {
        Expr::Column {
            depth: own,
            column: position,
        } if own == depth && !known.contains(&column(position)) => Some(position),
        _ => None,
    };
    value.for_each_operand(&mut |operand| found = found.or_else(|| ungrouped(operand, known, depth)));
    let mut inner = value.sub_select().into_iter().flat_map(|select| select.exprs());
    found.or_else(|| inner.find_map(|expr| ungrouped(expr, known, depth.saturating_add(1))))
}

fn column(column: u16) -> Expr {
    Expr::Column { depth: 0, column }
}
