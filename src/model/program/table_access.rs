//! The table that a statement is about.

use super::{Relation, Request};
use crate::model::sql::Statement;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TableAccess {
    Reads,
    Inserts,
    Changes,
}

impl TableAccess {
    /// The table of a statement, and what it does there.
    pub fn of(request: &Request) -> Option<(Relation, TableAccess)> {
        let (database, statement) = request.sql()?;
        let access = |statement: &Statement| match statement {
            Statement::Select(select) => Some((select.source_table()?, TableAccess::Reads)),
            Statement::Insert(insert) => Some((insert.table, TableAccess::Inserts)),
            Statement::Update(update) => Some((update.table, TableAccess::Changes)),
            Statement::Delete(delete) => Some((delete.table, TableAccess::Changes)),
            _ => None,
        };
        // A `with` is about the table that it changes, even if its last statement only selects.
        let steps = statement.steps();
        let (table, touch) = access(statement.main()).or_else(|| steps.into_iter().find_map(access))?;
        Some((Relation::Table { database, table }, touch))
    }
}
