//! The conditions of a statement on one table.

use super::{Program, Relation};
use crate::base::value::Value;
use crate::model::expression::{Expr, Function, Operator};
use crate::model::sql::Statement;

/// Visits each `where` on a table: that of the statement, and those of its selects.
pub(crate) fn visit_conditions<'e>(statement: &'e Statement, on: Relation, each: &mut dyn FnMut(&'e Expr)) {
    let mut selects = statement.selects();
    let inner = std::iter::from_fn(|| selects.pop().inspect(|select| selects.extend(select.selects())));
    let inner = inner.map(|select| select.first_table().zip(select.filter.as_ref()));
    for (filtered, filter) in statement.steps().into_iter().map(filter_of).chain(inner).flatten() {
        if matches!(on, Relation::Table { table, .. } if table == filtered) {
            filter.visit(each);
        }
    }
}

/// The table of a statement, and its condition.
fn filter_of(statement: &Statement) -> Option<(u16, &Expr)> {
    match statement {
        Statement::Select(select) => select.first_table().zip(select.filter.as_ref()),
        Statement::Update(update) => Some((update.table, update.filter.as_ref()?)),
        Statement::Delete(delete) => Some((delete.table, delete.filter.as_ref()?)),
        _ => None,
    }
}

/// The columns of a table that the conditions of a statement read.
pub(crate) fn condition_columns(statement: &Statement, table: Relation) -> Vec<u16> {
    let mut columns = Vec::new();
    visit_conditions(statement, table, &mut |part| {
        if let Expr::Column { depth: 0, column } = part {
            columns.push(*column);
        }
    });
    columns
}

/// True for statements such as `update … where id = :row.id`. They belong to a pass that has the row already.
pub(crate) fn is_by_key(program: &Program, table: Relation, statement: &Statement) -> bool {
    let Some(((_, filter), schema)) = filter_of(statement).zip(program.table_schema(table)) else {
        return false;
    };
    let mut by_key = false;
    filter.visit(&mut |part| {
        if let Expr::Binary(Operator::Equal, column, value) = part
            && let Expr::Column { depth: 0, column } = &**column
            && matches!(**value, Expr::Parameter(_))
        {
            by_key |= schema.uniques.iter().any(|unique| unique.columns.contains(column));
        }
    });
    by_key
}

/// True if a part of a statement's conditions on a table is like this.
fn has_condition(statement: &Statement, table: Relation, is_it: impl Fn(&Expr) -> bool) -> bool {
    let mut found = false;
    visit_conditions(statement, table, &mut |part| found |= is_it(part));
    found
}

/// True for a condition such as `id > :last`.
pub(crate) fn reads_behind(statement: &Statement, table: Relation) -> bool {
    has_condition(statement, table, |part| {
        matches!(part, Expr::Binary(Operator::Greater | Operator::GreaterOrEqual, ..))
    })
}

/// True for a column that is the id, a unique key or a number that never changes, unless the statement compares it by size.
pub(crate) fn names_key(
    program: &Program,
    statement: &Statement,
    (table, name): (Relation, &str),
    is_fixed: bool,
) -> bool {
    use Operator::{Greater, GreaterOrEqual, Less, LessOrEqual};
    let Some((schema, column)) = program
        .table_schema(table)
        .and_then(|own| Some((own, own.column(name)?)))
    else {
        return false;
    };
    let is_it = |side: &Expr| matches!(side, Expr::Column { depth: 0, column: own } if *own == column);
    let is_range = |part: &Expr| matches!(part, Expr::Binary(Greater | GreaterOrEqual | Less | LessOrEqual, one, other) if is_it(one) || is_it(other));
    let is_key = is_fixed || name == "id" || schema.uniques.iter().any(|key| key.columns == [column]);
    is_key && !has_condition(statement, table, is_range)
}

/// True for a condition such as `state = 'new'` or `state in ('new', 'failed')` with this value.
pub(crate) fn asks_for(statement: &Statement, table: Relation, value: &Value) -> bool {
    let is_value = |own: &Expr| matches!(own, Expr::Literal(own) if own == value);
    let names = |part: &Expr| match part {
        Expr::Binary(Operator::Equal, _, own) => is_value(own),
        Expr::InList(_, items) => items.iter().any(is_value),
        _ => false,
    };
    let excludes = |part: &Expr| matches!(part, Expr::Not(inner) if names(inner));
    has_condition(statement, table, names) && !has_condition(statement, table, excludes)
}

/// True for a condition such as `run_at <= now()`.
pub(crate) fn compares_time(statement: &Statement, table: Relation) -> bool {
    has_condition(statement, table, |part| matches!(part, Expr::Call(Function::Now, ..)))
}
