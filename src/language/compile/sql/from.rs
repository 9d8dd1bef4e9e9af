//! `from`, `using` and joins: the scope of columns, and the compiled parts.

use super::super::expression::{Compiler, RowScope, ScopeSource, shape_of};
use super::super::symbols::number;
use super::super::types::Type;
use crate::base::value::Name;
use crate::language::ast::{FromItem, FromRows, Ident};
use crate::language::diagnostics::Problem;
use crate::model::sql::{Join, JoinPart, NO_TABLE, RowSource};
use std::rc::Rc;

/// The columns of some rows.
pub(super) type SourceShape = Vec<(Name, Type)>;

/// The rows that a statement works on, while its expressions are compiled.
#[derive(Default)]
pub(super) struct FromParts {
    pub parts: Vec<JoinPart>,
    pub scope: Rc<RowScope>,
}

impl FromParts {
    fn add(&mut self, rows: RowSource, name: Name, columns: SourceShape, optional: bool) {
        let Some(scope) = Rc::get_mut(&mut self.scope) else {
            return; // the scope is shared only when it is complete
        };
        let (start, width) = (scope.width, number(columns.len()));
        scope.width = start.saturating_add(width);
        scope.sources.push(ScopeSource {
            name,
            columns,
            table: match rows {
                RowSource::Table(table) => Some(table),
                _ => None,
            },
            start,
            qualified_only: false,
        });
        self.parts.push(JoinPart {
            rows,
            start,
            width,
            on: None,
            optional,
            locked: false,
        });
    }

    /// The first table, and the join unless that table is all. Call it when all expressions are compiled.
    pub(super) fn finish(self, windows: usize) -> (u16, Option<Rc<Join>>) {
        let tables = self.parts.iter().filter_map(|part| match part.rows {
            RowSource::Table(table) => Some(table),
            _ => None,
        });
        let table = tables.into_iter().next().unwrap_or(NO_TABLE);
        let needs_ctid = self.scope.uses_ctid.get();
        if let ([one], false) = (self.parts.as_slice(), needs_ctid)
            && matches!(one.rows, RowSource::Table(_))
        {
            return (table, None);
        }
        let columns = self.scope.sources.iter().flat_map(|source| &source.columns);
        let mut names: Vec<Name> = columns.map(|(name, _)| name.clone()).collect();
        if needs_ctid {
            names.extend(self.parts.iter().map(|_| Name::from("ctid")));
            names.extend((0..windows).map(|_| Name::from("row_number")));
        }
        let join = Join {
            parts: self.parts,
            names: names.into(),
        };
        (table, Some(Rc::new(join)))
    }
}

impl Compiler<'_> {
    /// The rows of `items`, with the changed table of an `update` or `delete` in front.
    pub(super) fn from(
        &mut self,
        database: u16,
        changed: Option<(u16, &Ident)>,
        items: &[FromItem],
    ) -> Option<FromParts> {
        let mut from = FromParts::default();
        if let Some((table, name)) = changed {
            let columns = shape_of(self.symbols, database, table);
            from.add(RowSource::Table(table), name.text.clone(), columns, false);
        }
        for item in items {
            let (rows, mut columns) = self.rows_of(database, item, &from)?;
            self.rename_columns(&mut columns, &item.columns);
            self.check_columns(item.span, usize::from(from.scope.width) + columns.len())?;
            self.count(item.span, columns.len() as u64)?;
            let name = item.name().map_or_else(|| Name::from(""), |name| name.text.clone());
            from.add(rows, name, columns, item.optional);
        }
        Some(from)
    }

    fn rows_of(&mut self, database: u16, item: &FromItem, before: &FromParts) -> Option<(RowSource, SourceShape)> {
        let table = match &item.rows {
            FromRows::Select(select) => {
                let (select, shape) = self.select(database, select)?;
                return Some((RowSource::Select(Rc::new(select)), shape.to_vec()));
            }
            FromRows::Union(union) => return self.union(database, union),
            FromRows::Unnest(arrays, counts) => return Some(self.unnest(database, arrays, *counts, before)),
            FromRows::Table(table) => table,
        };
        let is_part = |name: &Name| table.owner.is_none() && name.eq_ignore_ascii_case(&table.name.text);
        if let Some(part) = self.with.iter().rev().find(|part| is_part(&part.name)) {
            let (rows, shape) = (part.rows.clone(), part.shape.clone());
            if shape.is_empty() {
                let words = format!("from {}, which returns no rows", table.name.text);
                self.report(table.name.span, Problem::NotInSql(words));
                return None;
            }
            return Some((rows, shape));
        }
        let index = self.own_table(database, table)?;
        let columns = shape_of(self.symbols, database, index);
        Some((RowSource::Table(index), columns))
    }

    /// The conditions of `on`, in the scope of all rows. `changed`: 1 if the changed table is in front.
    pub(super) fn join_conditions(&mut self, from: &mut FromParts, items: &[FromItem], changed: usize) {
        for (part, item) in from.parts.iter_mut().skip(changed).zip(items) {
            part.on = item.on.as_ref().map(|on| self.condition(on));
        }
    }
}
