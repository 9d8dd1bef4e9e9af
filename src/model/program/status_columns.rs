//! Finds the columns that hold the status of a row.
//!
//! The use of a column shows that, whatever it is called. A name such as `status` only adds the columns whose use shows nothing yet.

use super::{Program, Relation, Service};
use crate::base::value::{Name, Value};
use crate::model::expression::{Expr, Operator, SqlType};
use crate::model::sql::{Column, Default, Statement};

impl Program {
    /// The text column of a table that has the status of its rows. Of several, one that is named so goes first.
    pub(crate) fn status_column(&self, table: Relation) -> Option<(u16, &Name)> {
        let Relation::Table { .. } = table else { return None };
        let columns = (0..).zip(&self.table_schema(table)?.columns);
        let statuses =
            columns.filter(|(number, column)| column.kind == SqlType::Text && self.is_status(table, *number));
        let (number, column) = statuses.min_by_key(|(_, column)| !has_name_of_status(column))?;
        Some((number, &column.name))
    }

    /// True for a column that begins with a written text and is updated, or that steps set to a written text and ask for one.
    pub(crate) fn is_status(&self, table: Relation, number: u16) -> bool {
        let Some(column) = self
            .table_schema(table)
            .and_then(|own| own.columns.get(usize::from(number)))
        else {
            return false;
        };
        if has_name_of_status(column) {
            return true;
        }
        let mut values = self.updates_of(table).filter(|(set, _)| *set == number);
        if matches!(&column.default, Default::Expr(first) if is_written_text(first)) {
            return values.next().is_some();
        }
        values.any(|(_, value)| is_written_text(value))
            && self.filters_of(table).any(|filter| asks_for_text(filter, number))
    }

    /// The columns of a table that its updates and upserts set, with their values.
    pub(crate) fn updates_of(&self, table: Relation) -> impl Iterator<Item = &(u16, Expr)> {
        self.statements_on(table).flat_map(|statement| match statement {
            Statement::Update(update) => &update.set[..],
            Statement::Insert(insert) => match insert.on_conflict.as_ref().and_then(|own| own.update.as_ref()) {
                Some(update) => &update.set[..],
                None => &[],
            },
            _ => &[],
        })
    }

    fn filters_of(&self, table: Relation) -> impl Iterator<Item = &Expr> {
        self.statements_on(table).filter_map(|statement| match statement {
            Statement::Select(select) => select.filter.as_ref(),
            Statement::Update(update) => update.filter.as_ref(),
            _ => None,
        })
    }

    /// The selects, inserts and updates whose first table is this one.
    fn statements_on(&self, wanted: Relation) -> impl Iterator<Item = &Statement> {
        let requests = self.services.iter().flat_map(Service::requests);
        requests
            .filter_map(|(.., request)| request.sql())
            .flat_map(move |(database, statement)| {
                statement.steps().into_iter().filter(move |step| {
                    let table = match step {
                        Statement::Select(select) => select.table,
                        Statement::Insert(insert) => insert.table,
                        Statement::Update(update) => update.table,
                        _ => return false,
                    };
                    wanted == Relation::Table { database, table }
                })
            })
    }
}

fn has_name_of_status(column: &Column) -> bool {
    column.name.ends_with("status") || column.name.ends_with("state")
}

fn is_written_text(value: &Expr) -> bool {
    matches!(value.written_operand(), Expr::Literal(Value::Text(text)) if !text.is_empty())
}

/// True if a filter has `phase = 'new'`, `phase <> 'new'` or `phase in ('new')`.
fn asks_for_text(filter: &Expr, column: u16) -> bool {
    let (wanted, mut asks) = (Expr::Column { depth: 0, column }, false);
    filter.visit(&mut |part| {
        asks |= match part {
            Expr::Binary(Operator::Equal | Operator::NotEqual, left, right) => {
                **left == wanted && is_written_text(right)
            }
            Expr::InList(left, values) => **left == wanted && values.iter().any(is_written_text),
            _ => false,
        };
    });
    asks
}
