//! Resolves a foreign key: its parent, the key there, and the columns of both.

use super::super::symbols::{number, unknown};
use super::super::types::Type;
use crate::base::limits;
use crate::language::ast::{ForeignKeySyntax, Ident};
use crate::language::diagnostics::{Diagnostic, NameKind, Problem};
use crate::model::sql::{ForeignKey, ParentKey, TableSchema, Unique};

/// `own` is the index of the table that has the key.
pub(super) fn foreign_key(
    key: &ForeignKeySyntax,
    own: usize,
    tables: &[TableSchema],
) -> Result<ForeignKey, Diagnostic> {
    let name = &key.parent.name;
    let fail = |problem| Err(Diagnostic::new(name.span, problem));
    let Some(table) = tables
        .iter()
        .position(|table| table.name.eq_ignore_ascii_case(&name.text))
    else {
        return Err(unknown(
            NameKind::Table,
            name,
            tables.iter().map(|table| table.name.clone()).collect(),
        ));
    };
    let (child, parent) = (&tables[own], &tables[table]);
    let (columns, named) = (positions(child, &key.columns)?, positions(parent, &key.parent_columns)?);
    let is_meant = |unique: &Unique| match named.is_empty() {
        true => unique.primary,
        false => unique.columns.len() == named.len() && unique.columns.iter().all(|column| named.contains(column)),
    };
    let Some(unique) = parent
        .uniques
        .iter()
        .position(|unique| unique.filter.is_none() && is_meant(unique))
    else {
        return fail(Problem::NoParentKey(parent.name.clone()));
    };
    let wanted = &parent.uniques[unique].columns;
    if columns.len() != wanted.len() {
        return fail(Problem::ValueCount {
            columns: wanted.len(),
            values: columns.len(),
        });
    }
    // The key is compared as a row.
    let levels_max = limits::EXPRESSION_LEVELS;
    if columns.len() > levels_max as usize {
        return fail(Problem::ExpressionTooDeep { levels_max });
    }
    let mut ordered = Vec::new();
    for (position, target) in wanted.iter().enumerate() {
        let column = columns[named.iter().position(|named| named == target).unwrap_or(position)];
        let kind = |table: &TableSchema, column: u16| Type::from(table.columns[usize::from(column)].kind);
        let (found, wanted) = (kind(child, column), kind(parent, *target));
        if !found.fits(&wanted) {
            return fail(Problem::WrongType {
                wanted: wanted.name(),
                found: found.name(),
            });
        }
        ordered.push(column);
    }
    let parent = ParentKey {
        table: number(table),
        unique: number(unique),
        on_delete: key.on_delete,
        on_update: key.on_update,
    };
    Ok(ForeignKey {
        name: key.name_in(&child.name).into(),
        columns: ordered,
        is_deferred: key.is_deferred,
        parent,
    })
}

fn positions(table: &TableSchema, names: &[Ident]) -> Result<Vec<u16>, Diagnostic> {
    let position = |name: &Ident| {
        let found = table.column(&name.text);
        found.ok_or_else(|| unknown(NameKind::Column, name, table.names.to_vec()))
    };
    names.iter().map(position).collect()
}
