//! The tables that a statement reads, the columns that it sets, and the table that it is about.

use super::{Relation, Request};
use crate::model::expression::Expr;
use crate::model::sql::{OnConflict, Statement};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TableAccess {
    Reads,
    Inserts,
    Changes,
}

impl Request {
    /// The tables whose rows it selects, updates or deletes, or the queue that it empties.
    pub(crate) fn read_relations(&self) -> Vec<Relation> {
        if let Request::Redrive { from, .. } = *self {
            return vec![Relation::Queue(from)];
        }
        let Some((database, statement)) = self.sql() else {
            return Vec::new();
        };
        let tables = statement.tables_read().into_iter();
        tables.map(|table| Relation::Table { database, table }).collect()
    }

    /// Table, column and new value of each assignment of an update or an upsert.
    pub(crate) fn assignments(&self) -> Vec<(Relation, u16, &Expr)> {
        let Some((database, statement)) = self.sql() else {
            return Vec::new();
        };
        let mut found = Vec::new();
        for part in statement.steps() {
            let (table, set) = match part {
                Statement::Update(update) => (update.table, &update.set),
                Statement::Insert(insert)
                    if let Some(OnConflict {
                        update: Some(update), ..
                    }) = &insert.on_conflict =>
                {
                    (insert.table, &update.set)
                }
                _ => continue,
            };
            let table = Relation::Table { database, table };
            found.extend(set.iter().map(|(column, value)| (table, *column, value)));
        }
        found
    }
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
