//! Finds the columns that hold the status of a row.
//!
//! The use of a column shows that, whatever it is called. A name such as `status` only adds the columns whose use shows nothing yet.

use crate::base::value::Name;
use crate::model::expression::{Expr, Operator, SqlType};
use crate::model::program::conditions::visit_conditions;
use crate::model::program::{Program, Relation, Service};
use crate::model::sql::{Column, Default};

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
        let schema = self.table_schema(table);
        let Some(column) = schema.and_then(|schema| schema.columns.get(usize::from(number))) else {
            return false;
        };
        if has_name_of_status(column) {
            return true;
        }
        let mut values = self.updates_of(table).filter(|(set, _)| *set == number);
        if matches!(&column.default, Default::Expr(first) if is_written_text(first)) {
            return values.next().is_some();
        }
        values.any(|(_, value)| is_written_text(value)) && self.asks_for_text(table, number)
    }

    /// The columns of a table that its updates and upserts set, with their values.
    pub(crate) fn updates_of(&self, table: Relation) -> impl Iterator<Item = (u16, &Expr)> {
        let requests = self.services.iter().flat_map(Service::requests);
        let assignments = requests.flat_map(|(.., request)| request.assignments());
        assignments.filter_map(move |(updated, column, value)| (updated == table).then_some((column, value)))
    }

    /// True if a condition has `phase = 'new'`, `phase <> 'new'` or `phase in ('new')`.
    fn asks_for_text(&self, table: Relation, column: u16) -> bool {
        let (wanted, mut asks) = (Expr::Column { depth: 0, column }, false);
        let requests = self.services.iter().flat_map(Service::requests);
        let reading = requests.filter(|(.., request)| request.read_relations().contains(&table));
        for (_, statement) in reading.filter_map(|(.., request)| request.sql()) {
            visit_conditions(statement, table, &mut |part| {
                asks |= match part {
                    Expr::Binary(Operator::Equal | Operator::NotEqual, left, right) => {
                        **left == wanted && is_written_text(right)
                    }
                    Expr::InList(left, values) => **left == wanted && values.iter().any(is_written_text),
                    _ => false,
                };
            });
        }
        asks
    }
}

fn has_name_of_status(column: &Column) -> bool {
    column.name.ends_with("status") || column.name.ends_with("state")
}

fn is_written_text(value: &Expr) -> bool {
    value.written_text().is_some_and(|text| !text.is_empty())
}
