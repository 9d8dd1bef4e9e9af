//! Inserts, updates and deletes.

use super::super::expression::{Compiler, InSql, RowScope, ScopeSource, typed};
use super::super::symbols::{check_twice, number, type_of, unknown};
use super::super::types::Type;
use crate::base::sorting::SharedSort;
use crate::base::value::Name;
use crate::language::ast::{self, Expression, ExpressionKind, Ident};
use crate::language::diagnostics::{Mistake, NameKind, Problem, Span};
use crate::model::expression::{Expr, SqlType};
use crate::model::sql::{ConflictUpdate, Delete, Insert, OnConflict, Statement, Update};
use std::rc::Rc;

impl Compiler<'_> {
    pub(super) fn columns(&mut self, database: u16, table: u16, names: &[&Ident]) -> Vec<Option<u16>> {
        check_twice(NameKind::Column, names, self.diagnostics);
        let Some(schema) = self.symbols.table_schema(database, table) else {
            return Vec::new(); // not reached: the table is resolved
        };
        let mut columns = Vec::new();
        for name in names {
            let column = schema.column(&name.text);
            if column.is_none() {
                self.diagnostics
                    .push(unknown(NameKind::Column, name, schema.names.to_vec()));
            }
            columns.push(column);
        }
        columns
    }

    /// A value for a column, in the current SQL scope.
    pub(super) fn column_value(&mut self, database: u16, table: u16, column: Option<u16>, value: &Expression) -> Expr {
        let column = column.and_then(|column| self.schema(database, table)?.columns.get(usize::from(column)));
        let Some(column) = column.cloned() else {
            return self.any(value).expr;
        };
        let mut stored = typed(self.stored(value, &column.name, column.kind), Type::Text);
        if column.enum_type.is_some() {
            self.adapt(&mut stored, &type_of(&column), value.span);
        }
        stored.expr
    }

    /// Reports a value for a column that is `generated always`. True if it is one.
    fn refuses_value(&mut self, database: u16, table: u16, column: Option<u16>, span: Span) -> bool {
        let column = column.and_then(|column| self.schema(database, table)?.columns.get(usize::from(column)));
        let Some(column) = column.filter(|column| column.sequence.is_always) else {
            return false;
        };
        let mistake = Mistake::GeneratedAlways(column.name.to_string());
        self.report(span, Problem::Mistake(mistake));
        true
    }

    pub(in crate::language::compile) fn insert(
        &mut self,
        database: u16,
        table: u16,
        insert: &ast::InsertSyntax,
    ) -> Option<(Insert, Type)> {
        let named = insert
            .columns
            .as_ref()
            .map(|columns| columns.iter().collect::<Vec<&Ident>>());
        let columns = match &named {
            Some(idents) => self.columns(database, table, idents),
            None => {
                let count = self.schema(database, table).map_or(0, |schema| schema.columns.len());
                (0..number(count)).map(Some).collect()
            }
        };
        // No columns are in scope in the values of an insert.
        let before = self.sql.replace(InSql {
            database,
            ..InSql::default()
        });
        // Without names the first columns get the values, and the others their defaults.
        let given = insert.rows.iter().map(|(_, values)| values.len()).max();
        let mut wanted = match &named {
            None => given.unwrap_or(columns.len()).min(columns.len()),
            Some(_) => columns.len(),
        };
        let mut rows = Vec::new();
        for (span, values) in &insert.rows {
            if values.len() != wanted {
                let (columns, values) = (wanted, values.len());
                self.report(*span, Problem::ValueCount { columns, values });
            }
            let pairs = columns.iter().zip(values);
            let value = |(column, value): (&Option<u16>, &Expression)| match &*value.node {
                ExpressionKind::Default => Expr::Default,
                _ if !insert.overrides && self.refuses_value(database, table, *column, value.span) => Expr::Default,
                _ => self.column_value(database, table, *column, value),
            };
            rows.push(pairs.map(value).collect());
        }
        self.sql = before;
        let mut select = None;
        if let Some(inner) = &insert.select {
            let (compiled, shape) = self.select(database, inner)?;
            if shape.len() != wanted && (named.is_some() || shape.len() > wanted) {
                let (columns, values) = (wanted, shape.len());
                self.report(inner.span, Problem::ValueCount { columns, values });
            }
            wanted = wanted.min(shape.len());
            for (column, (_, kind)) in columns.iter().zip(shape.iter()) {
                if insert.overrides || !self.refuses_value(database, table, *column, inner.span) {
                    self.check_column_type(database, table, *column, kind, inner.span);
                }
            }
            select = Some(Rc::new(compiled));
        }
        let name = insert.alias.as_ref().unwrap_or(&insert.table.name);
        let from = self.from(database, Some((table, name)), &[])?;
        let on_conflict = match &insert.on_conflict {
            None => None,
            Some(conflict) => Some(self.on_conflict(database, table, name, conflict)?),
        };
        let before = self.enter(database, from.scope);
        let (returning, kind) = self.returning(insert.returning.as_ref());
        self.sql = before;
        let columns = columns.into_iter().take(wanted).collect::<Option<Vec<u16>>>()?;
        let insert = Insert {
            table,
            columns,
            rows,
            select,
            on_conflict,
            returning,
        };
        Some((insert, kind))
    }

    /// Checks the type of a selected value for a column.
    fn check_column_type(&mut self, database: u16, table: u16, column: Option<u16>, kind: &Type, span: Span) {
        let schema = self.schema(database, table);
        let Some(column) = column.and_then(|column| schema?.columns.get(usize::from(column))) else {
            return; // reported already
        };
        let wanted = Type::from(column.kind);
        let converts = column.kind == SqlType::Text || (kind.is_number() && wanted.is_number());
        if !kind.fits(&wanted) && !converts {
            let (column, column_type, found) = (column.name.clone(), wanted.name(), kind.name());
            let problem = Problem::ColumnType {
                column,
                column_type,
                found,
            };
            self.report(span, problem);
        }
    }

    fn on_conflict(
        &mut self,
        database: u16,
        table: u16,
        name: &Ident,
        conflict: &ast::ConflictSyntax,
    ) -> Option<OnConflict> {
        let unique = self.conflict_target(database, table, name, conflict)?;
        let Some((set, filter)) = &conflict.update else {
            return Some(OnConflict { unique, update: None });
        };
        if unique.is_none() {
            // PostgreSQL needs to know which row to update.
            self.report(conflict.span, Problem::NoUnique);
        }
        let existing = self.from(database, Some((table, name)), &[])?;
        let mut scope = RowScope::default();
        for (start, name) in [(0, name.text.clone()), (existing.scope.width, Name::from("excluded"))] {
            let columns = existing.scope.sources.iter().flat_map(|source| source.columns.clone());
            scope.sources.push(ScopeSource {
                name,
                columns: columns.collect(),
                table: None,
                start,
                qualified_only: start > 0,
            });
            scope.width += existing.scope.width;
        }
        let before = self.enter(database, Rc::new(scope));
        let set = self.set(database, table, set);
        let filter = filter.as_ref().map(|filter| self.condition(filter));
        self.sql = before;
        let update = Some(ConflictUpdate { set, filter });
        Some(OnConflict { unique, update })
    }

    /// The unique constraint on exactly these columns; without columns, any.
    fn conflict_target(
        &mut self,
        database: u16,
        table: u16,
        name: &Ident,
        conflict: &ast::ConflictSyntax,
    ) -> Option<Option<u16>> {
        if conflict.columns.is_empty() && conflict.constraint.is_none() {
            return Some(None);
        }
        let columns = self.columns(database, table, &conflict.columns.iter().collect::<Vec<_>>());
        let mut wanted = columns.into_iter().collect::<Option<Vec<u16>>>()?;
        wanted.sort_shared();
        let from = self.from(database, Some((table, name)), &[])?;
        let before = self.enter(database, from.scope);
        let filter = conflict.index_filter.as_ref().map(|filter| self.condition(filter));
        self.sql = before;
        let uniques = self.schema(database, table).map_or(&[][..], |schema| &schema.uniques);
        let found = uniques.iter().position(|unique| {
            if let Some(constraint) = &conflict.constraint {
                return unique.name == constraint.text;
            }
            let mut columns = unique.columns.clone();
            columns.sort_shared();
            columns == wanted && (unique.filter.is_none() || unique.filter == filter)
        });
        if found.is_none() {
            self.report(conflict.span, Problem::NoUnique);
        }
        Some(found.map(number))
    }

    /// The new values of columns, in the scope of the changed row.
    fn set(&mut self, database: u16, table: u16, set: &[(Ident, Expression)]) -> Vec<(u16, Expr)> {
        let idents: Vec<&Ident> = set.iter().map(|(name, _)| name).collect();
        let columns = self.columns(database, table, &idents);
        let mut compiled = Vec::new();
        for (column, (_, value)) in columns.iter().zip(set) {
            self.refuses_value(database, table, *column, value.span);
            let value = self.column_value(database, table, *column, value);
            compiled.extend(column.map(|column| (column, value)));
        }
        compiled
    }

    pub(super) fn update(
        &mut self,
        database: u16,
        table: u16,
        update: &ast::UpdateSyntax,
    ) -> Option<(Statement, Type)> {
        let name = update.alias.as_ref().unwrap_or(&update.table.name);
        let mut from = self.from(database, Some((table, name)), &update.from)?;
        let before = self.enter(database, Rc::clone(&from.scope));
        self.join_conditions(&mut from, &update.from, 1);
        let set = self.set(database, table, &update.set);
        let filter = update.filter.as_ref().map(|filter| self.condition(filter));
        let (returning, kind) = self.returning(update.returning.as_ref());
        self.sql = before;
        let update = Update {
            table,
            join: from.finish(0).1,
            set,
            filter,
            returning,
        };
        Some((Statement::Update(update), kind))
    }

    pub(super) fn delete(
        &mut self,
        database: u16,
        table: u16,
        delete: &ast::DeleteSyntax,
    ) -> Option<(Statement, Type)> {
        let name = delete.alias.as_ref().unwrap_or(&delete.table.name);
        let mut from = self.from(database, Some((table, name)), &delete.from)?;
        let before = self.enter(database, Rc::clone(&from.scope));
        self.join_conditions(&mut from, &delete.from, 1);
        let filter = delete.filter.as_ref().map(|filter| self.condition(filter));
        let (returning, kind) = self.returning(delete.returning.as_ref());
        self.sql = before;
        let delete = Delete {
            table,
            join: from.finish(0).1,
            filter,
            returning,
        };
        Some((Statement::Delete(delete), kind))
    }
}
