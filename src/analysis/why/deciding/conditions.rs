//! The conditions of a statement on one table.

use super::super::trace_query::TraceQuery;
use crate::analysis::journey::Entry;
use crate::base::fact::EventId;
use crate::model::expression::{Expr, Operator};
use crate::model::program::Relation;
use crate::model::sql::Statement;

impl TraceQuery<'_> {
    /// The columns of a row that the conditions of a step read.
    pub fn columns_of_condition(&self, step: EventId, row: Entry) -> Vec<u16> {
        let statement = self.statement(step);
        statement.map_or_else(Vec::new, |statement| condition_columns(statement, row.relation))
    }
}

/// Visits each `where` on a table: that of the statement, and those of its selects.
pub(super) fn visit_conditions<'e>(statement: &'e Statement, on: Relation, each: &mut dyn FnMut(&'e Expr)) {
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
pub(in super::super) fn condition_columns(statement: &Statement, table: Relation) -> Vec<u16> {
    let mut columns = Vec::new();
    visit_conditions(statement, table, &mut |part| {
        if let Expr::Column { depth: 0, column } = part {
            columns.push(*column);
        }
    });
    columns
}

/// True for statements such as `update … where id = :row.id`. They belong to a pass that has the row already.
pub(in super::super) fn is_by_key(trace: &TraceQuery<'_>, table: Relation, statement: &Statement) -> bool {
    let Some(((_, filter), schema)) = filter_of(statement).zip(trace.program.table_schema(table)) else {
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

/// True for a condition such as `id > :last`.
pub(in super::super) fn reads_behind(statement: &Statement, table: Relation) -> bool {
    let mut found = false;
    visit_conditions(statement, table, &mut |part| {
        found |= matches!(part, Expr::Binary(Operator::Greater | Operator::GreaterOrEqual, ..));
    });
    found
}
