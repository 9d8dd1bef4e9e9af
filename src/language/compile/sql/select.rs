//! Selects, as statements and as subqueries.

use super::super::expression::{Aggregates, Compiler, ScopeSource, Typed, equality, typed};
use super::super::operators;
use super::super::signatures::{self, Callee};
use super::super::symbols::unknown;
use super::super::types::{RowShape, Type};
use super::from::FromParts;
use crate::base::value::{Name, Value};
use crate::language::ast::{self, Expression, ExpressionKind, Ident, SelectItem};
use crate::language::diagnostics::{Mistake, NameKind, Problem, Span};
use crate::model::expression::{Aggregate, Expr, Operator, SqlType};
use crate::model::sql::{Items, OrderBy, RowLock, RowSource, Select};
use std::rc::Rc;

impl Compiler<'_> {
    /// A select on the tables of this database, and the shape of its rows.
    pub fn select(&mut self, database: u16, select: &ast::SelectSyntax) -> Option<(Select, RowShape)> {
        let outer_parts = self.with.len();
        for part in &select.with {
            if self.part(database, part)?.is_some() {
                let words = "with a change in a sub-select".to_owned();
                self.report(part.name.span, Problem::NotInSql(words));
                return None;
            }
        }
        let compiled = match select.group_by.is_empty() && select.having.is_none() {
            true => self.select_rows(database, select),
            false => self.select_groups(database, select),
        };
        self.with.truncate(outer_parts);
        let (compiled, shape) = compiled?;
        self.measure(select.span, &|extent| extent.add_select(&compiled, 0))?;
        Some((compiled, shape))
    }

    fn select_rows(&mut self, database: u16, select: &ast::SelectSyntax) -> Option<(Select, RowShape)> {
        let mut from = self.from(database, None, &select.from)?;
        let before = self.enter(database, Rc::clone(&from.scope));
        let outer_windows = std::mem::take(&mut self.windows);
        self.join_conditions(&mut from, &select.from, 0);
        let in_items = std::mem::replace(&mut self.in_items, true);
        let (items, shape) = self.items(&select.items, select.span);
        self.in_items = false;
        let filter = select.filter.as_ref().map(|filter| self.condition(filter));
        self.in_items = true;
        let order_by = self.order_by(select, &items, &shape);
        let (limit, offset) = self.limit_and_offset(select);
        self.sql = before;
        self.in_items = in_items;
        let windows = std::mem::replace(&mut self.windows, outer_windows);
        if (items.aggregates || !windows.is_empty()) && select.lock.is_some() {
            self.report(select.span, Problem::LockedAggregate);
        }
        let lock = select.lock.as_ref().map(|lock| self.lock(lock, &mut from));
        let (table, join) = from.finish(windows.len());
        let select = Select {
            table,
            join,
            items,
            filter,
            groups: None,
            windows,
            order_by,
            limit,
            offset,
            lock,
        };
        Some((select, shape))
    }

    /// As in PostgreSQL, a decimal number is rounded.
    pub(super) fn limit_and_offset(&mut self, select: &ast::SelectSyntax) -> (Option<Expr>, Option<Expr>) {
        let mut count = |written: &Expression| match self.any(written) {
            value if value.kind == Type::Numeric => Expr::Cast(Box::new(value.expr), SqlType::BigInt),
            value => self.fitted(value, &Type::Int, written.span).expr,
        };
        (select.limit.as_ref().map(&mut count), select.offset.as_ref().map(count))
    }

    /// A key that names no item of its select, so that a number is an error.
    pub(super) fn key_without_position(&mut self, clause: &'static str, key: &Expression) -> Typed {
        match *key.node {
            ExpressionKind::Literal(Value::Int(position)) => {
                self.report(key.span, Problem::Mistake(Mistake::NoItemAt { clause, position }))
            }
            _ => self.any(key),
        }
    }

    /// Marks the rows that a lock is for.
    fn lock(&mut self, lock: &ast::LockSyntax, from: &mut FromParts) -> RowLock {
        for name in &lock.of {
            if !from.scope.sources.iter().any(|source| source.is_called(name)) {
                let known = from.scope.sources.iter().map(|source| source.name.clone()).collect();
                self.diagnostics.push(unknown(NameKind::Table, name, known));
            }
        }
        for (part, source) in from.parts.iter_mut().zip(&from.scope.sources) {
            part.locked = lock.of.is_empty() || lock.of.iter().any(|name| source.is_called(name));
            // The lock is for all tables of a select in `from`, but not for those of `with`.
            if let RowSource::Select(select) = &mut part.rows
                && part.locked
                && let Some(select) = Rc::get_mut(select)
                && !select.folds_rows()
            {
                select.lock = select.lock.or(Some(lock.lock));
            }
        }
        if from.parts.len() > 1 {
            from.scope.uses_ctid.set(true);
        }
        lock.lock
    }

    /// `items` and `shape` are the compiled items of the select.
    pub(super) fn order_by(&mut self, select: &ast::SelectSyntax, items: &Items, shape: &RowShape) -> Vec<OrderBy> {
        let keys = select.order_by.iter().map(|(key, descending)| {
            let value = item_at(key, items, shape).unwrap_or_else(|| self.order_value(key, &select.items));
            OrderBy {
                expr: self.sort_key(value),
                descending: *descending,
            }
        });
        keys.collect()
    }

    /// A key of `order by`. As in PostgreSQL, the name of an item precedes a column.
    fn order_value(&mut self, key: &Expression, items: &[SelectItem]) -> Typed {
        if let ExpressionKind::Name(path) = &*key.node
            && let [name] = path.as_slice()
        {
            for item in items {
                let SelectItem::Expression(value, alias) = item else {
                    continue;
                };
                let shown = match (alias, &*value.node) {
                    (None, ExpressionKind::Name(column)) => column.last(),
                    _ => alias.as_ref(),
                };
                if shown.is_some_and(|shown| shown.text.eq_ignore_ascii_case(&name.text)) {
                    return self.any(value);
                }
            }
        }
        self.key_without_position("order by", key)
    }

    /// A select list or `returning` clause, in the scope of its rows.
    pub(super) fn items(&mut self, items: &[SelectItem], span: Span) -> (Items, RowShape) {
        let (aggregated, bare) = (std::mem::take(&mut self.aggregated), std::mem::take(&mut self.bare));
        let (mut items, shape) = self.items_in_groups(items, span);
        items.aggregates = std::mem::replace(&mut self.aggregated, aggregated);
        let found = std::mem::replace(&mut self.bare, bare);
        if let Some(column) = found.first().filter(|_| items.aggregates) {
            self.report(column.span, Problem::Ungrouped(column.text.clone()));
        }
        (items, shape)
    }

    /// The same, where columns may stand beside aggregates.
    pub(super) fn items_in_groups(&mut self, items: &[SelectItem], span: Span) -> (Items, RowShape) {
        self.set_aggregates(Aggregates::Allowed);
        let mut names = Vec::new();
        let mut values: Vec<Typed> = Vec::new();
        for item in items {
            let known = values.len();
            match item {
                SelectItem::All => self.all_columns(None, &mut names, &mut values),
                SelectItem::AllOf(table) => self.all_columns(Some(table), &mut names, &mut values),
                SelectItem::FieldsOf(row) => {
                    let compiled = self.any(row);
                    let Type::Row(shape) = &compiled.kind else {
                        self.report(
                            row.span,
                            Problem::NotInSql("(…).* of a value that is no row".to_owned()),
                        );
                        continue;
                    };
                    for (name, kind) in shape.iter() {
                        if self
                            .measure(span, &|extent| extent.add_expr(&compiled.expr, 0))
                            .is_none()
                        {
                            break;
                        }
                        let field = Expr::Field(Box::new(compiled.expr.clone()), name.clone());
                        names.push(name.clone());
                        values.push(typed(field, kind.clone()));
                    }
                }
                SelectItem::Expression(value, alias) => {
                    let compiled = self.any(value);
                    names.push(match (alias, self.column_name(&compiled.expr)) {
                        (Some(alias), _) => alias.text.clone(),
                        (None, Some(column)) => column,
                        (None, None) => item_name(value),
                    });
                    values.push(compiled);
                }
            }
            let mut added = values.iter().skip(known);
            let counted = added.try_for_each(|value| self.count_fields(span, &value.kind));
            if counted.and(self.check_columns(span, values.len())).is_none() {
                names.truncate(known);
                values.truncate(known);
                break;
            }
        }
        self.set_aggregates(Aggregates::Refused);
        let shape = names
            .iter()
            .cloned()
            .zip(values.iter().map(|value| value.kind.clone()))
            .collect();
        let items = Items {
            names: names.into(),
            exprs: values.into_iter().map(|value| value.expr).collect(),
            aggregates: false,
        };
        (items, shape)
    }

    /// `*` and `table.*`.
    fn all_columns(&mut self, table: Option<&Ident>, names: &mut Vec<Name>, values: &mut Vec<Typed>) {
        let Some(rows) = self.sql.as_ref().and_then(|sql| sql.levels.last().cloned()) else {
            return; // called inside SQL only
        };
        let is_wanted = |source: &&ScopeSource| match table {
            Some(table) => source.is_called(table),
            None => !source.qualified_only,
        };
        for source in rows.sources.iter().filter(is_wanted) {
            for (column, (name, kind)) in (source.start..).zip(&source.columns) {
                names.push(name.clone());
                values.push(typed(Expr::Column { depth: 0, column }, kind.clone()));
            }
        }
        if let Some(table) = table.filter(|_| !rows.sources.iter().any(|source| is_wanted(&source))) {
            let known = rows.sources.iter().map(|source| source.name.clone()).collect();
            self.diagnostics.push(unknown(NameKind::Table, table, known));
        }
    }

    /// The declared name of a column: a statement can write it with other capitals.
    pub(super) fn column_name(&self, expr: &Expr) -> Option<Name> {
        let Expr::Column { depth: 0, column } = expr else {
            return None;
        };
        let rows = self.sql.as_ref()?.levels.last()?;
        let columns = rows.sources.iter().flat_map(|source| &source.columns);
        columns.map(|(name, _)| name.clone()).nth(usize::from(*column))
    }

    /// The `returning` clause in the scope of its rows, and the type of the statement's result.
    pub(super) fn returning(&mut self, returning: Option<&(Span, Vec<SelectItem>)>) -> (Option<Items>, Type) {
        let Some((span, items)) = returning else {
            return (None, Type::Int);
        };
        let (items, shape) = self.items(items, *span);
        if items.aggregates {
            self.report(*span, Problem::AggregateHere);
        }
        (Some(items), Type::list(Type::Row(shape)))
    }

    /// A subquery within SQL.
    pub(super) fn sub_select(&mut self, select: &ast::SelectSyntax, span: Span) -> Option<(Rc<Select>, RowShape)> {
        let database = self.sql.as_ref()?.database;
        self.allows_select(span)?;
        let (select, shape) = self.select(database, select)?;
        Some((Rc::new(select), shape))
    }

    /// Type of the only column; several are an error.
    pub(super) fn one_column(&mut self, shape: &RowShape, span: Span) -> Type {
        match &**shape {
            [(_, kind)] => kind.clone(),
            several => {
                let count = several.len();
                self.report(span, Problem::OneColumn(count)).kind
            }
        }
    }

    pub(in crate::language::compile) fn in_select(
        &mut self,
        item: &Expression,
        select: &ast::SelectSyntax,
        span: Span,
    ) -> Typed {
        if let ExpressionKind::Tuple(fields) = &*item.node {
            return self.row_in_select(fields, select, span);
        }
        let mut value = self.any(item);
        let Some((mut select, shape)) = self.sub_select(select, span) else {
            return typed(Expr::Literal(Value::Null), Type::Any);
        };
        if let [(_, kind)] = &*shape {
            equality::normalise_with_column(&mut value, Rc::make_mut(&mut select), 0, kind);
        }
        match self.fits_column(&mut value, item.span, &shape, span) {
            Ok(()) => typed(Expr::InSelect(Box::new(value.expr), select), Type::Bool),
            Err(problem) => self.report(span, problem),
        }
    }

    /// Checks that the value in front of `in` can be compared with the only column of a select.
    pub(super) fn fits_column(
        &mut self,
        value: &mut Typed,
        place: Span,
        shape: &RowShape,
        span: Span,
    ) -> Result<(), Problem> {
        let kind = self.one_column(shape, span);
        self.adapt(value, &kind, place);
        match operators::result(Operator::Equal, &value.kind, &kind) {
            Some(_) => Ok(()),
            None => Err(Problem::Operator {
                operator: "=",
                left: value.kind.name(),
                right: Some(kind.name()),
            }),
        }
    }

    /// `(a, b) in (select c, d …)`.
    fn row_in_select(&mut self, fields: &[Expression], select: &ast::SelectSyntax, span: Span) -> Typed {
        let mut values: Vec<Typed> = fields.iter().map(|field| self.any(field)).collect();
        let Some((mut select, shape)) = self.sub_select(select, span) else {
            return typed(Expr::Literal(Value::Null), Type::Any);
        };
        if shape.len() != values.len() {
            let (columns, values) = (fields.len(), shape.len());
            return self.report(span, Problem::ValueCount { columns, values });
        }
        for (column, (value, (_, kind))) in values.iter_mut().zip(shape.iter()).enumerate() {
            self.adapt(value, kind, fields[column].span);
            equality::normalise_with_column(value, Rc::make_mut(&mut select), column, kind);
        }
        let fields = Expr::Tuple(values.into_iter().map(|value| value.expr).collect());
        typed(Expr::InSelect(Box::new(fields), select), Type::Bool)
    }

    pub(in crate::language::compile) fn exists(&mut self, select: &ast::SelectSyntax, span: Span) -> Typed {
        match self.sub_select(select, span) {
            Some((select, _)) => typed(Expr::Exists(select), Type::Bool),
            None => typed(Expr::Literal(Value::Null), Type::Any),
        }
    }

    pub(in crate::language::compile) fn scalar(&mut self, select: &ast::SelectSyntax, span: Span) -> Typed {
        match self.sub_select(select, span) {
            Some((select, shape)) => {
                let kind = self.one_column(&shape, span);
                typed(Expr::Scalar(select), kind)
            }
            None => typed(Expr::Literal(Value::Null), Type::Any),
        }
    }
}

/// Column name of a select item, as in PostgreSQL.
pub(super) fn item_name(item: &Expression) -> Name {
    match &*item.node {
        ExpressionKind::Name(path) => path.last().map_or_else(unnamed, |last| last.text.clone()),
        ExpressionKind::FieldOf(_, field) => field.text.clone(),
        ExpressionKind::Cast(inner, _)
        | ExpressionKind::DetailedCast(inner, ..)
        | ExpressionKind::EnumCast(inner, _)
        | ExpressionKind::CutText(inner, _)
        | ExpressionKind::ArrayCast(inner, _) => item_name(inner),
        ExpressionKind::CountAll => Name::from("count"),
        ExpressionKind::Call(name, _) => match signatures::function(&name.text) {
            Some(Callee::Aggregate(Aggregate::Count)) => Name::from("count"),
            _ => Name::from(name.text.to_ascii_lowercase()),
        },
        ExpressionKind::Exists(_) => Name::from("exists"),
        ExpressionKind::Case(..) => Name::from("case"),
        ExpressionKind::RowNumber(..) => Name::from("row_number"),
        ExpressionKind::Builtin(function, _) => match signatures::signature_of(*function) {
            Some(signature) if signature.result != signatures::Kind::Bool => Name::from(signature.name),
            _ => unnamed(),
        },
        ExpressionKind::Scalar(select) => match select.items.first() {
            Some(SelectItem::Expression(_, Some(alias))) => alias.text.clone(),
            Some(SelectItem::Expression(value, None)) => item_name(value),
            _ => unnamed(),
        },
        _ => unnamed(),
    }
}

pub(super) fn unnamed() -> Name {
    Name::from("?column?")
}

/// The second item, for `order by 2`.
fn item_at(key: &Expression, items: &Items, shape: &RowShape) -> Option<Typed> {
    let ExpressionKind::Literal(Value::Int(position)) = &*key.node else {
        return None;
    };
    let index = usize::try_from(*position).ok()?.checked_sub(1)?;
    Some(typed(items.exprs.get(index)?.clone(), shape.get(index)?.1.clone()))
}
