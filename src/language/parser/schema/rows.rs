//! Keeps the values of the rows that a script inserts above a change of their column.
//!
//! A run makes the tables in their last form, and then inserts all rows. So before a default, a sequence or a type changes, the
//! earlier inserts get the values that they would have stored.

use super::{Schema, ScriptInsert};
use crate::base::sorting::SharedSort;
use crate::language::ast::{ColumnSyntax, Expression, ExpressionKind, Ident, InsertSyntax, TableSyntax, TypeDetail};
use crate::language::cursor::Parsed;
use crate::language::diagnostics::{Diagnostic, Mistake, Problem};
use crate::language::parser::sql_names::identifier;

/// Parents above a table that are followed, each by a call on the stack.
const PARENTS_MAX: u32 = 64;

impl Schema {
    /// A table and the inserts into it.
    fn rows_of(&mut self, table: usize) -> (&TableSyntax, impl Iterator<Item = &mut InsertSyntax>) {
        let inserts = self
            .inserts
            .iter_mut()
            .filter(move |insert| insert.table == Some(table));
        (&self.tables[table], inserts.map(|insert| &mut insert.syntax))
    }

    /// Writes the present default of a column into the rows that rely on it.
    pub(super) fn write_default(&mut self, table: usize, column: usize) -> Parsed<()> {
        if let Some(sequence) = self.tables[table].columns[column].sequence.clone() {
            return self.draw_numbers(&sequence);
        }
        let (table, inserts) = self.rows_of(table);
        let column = &table.columns[column];
        for insert in inserts {
            for value in defaults(insert, table, column)? {
                *value = match &column.default {
                    Some(default) => default.clone(),
                    None => Expression::of_text("null", value.span)?,
                };
            }
        }
        Ok(())
    }

    /// Writes the numbers of a sequence into the rows that draw from it.
    pub(super) fn draw_numbers(&mut self, sequence: &str) -> Parsed<()> {
        let mut numbering = *self.numbering(sequence);
        for insert in &mut self.inserts {
            let Some(table) = insert.table.map(|table| &self.tables[table]) else {
                continue;
            };
            let columns = table.columns.iter();
            for column in columns.filter(|column| column.sequence.as_deref() == Some(sequence)) {
                for value in defaults(&mut insert.syntax, table, column)? {
                    *value = Expression::of_text(&numbering.next().to_string(), value.span)?;
                    numbering.last = Some(numbering.next());
                }
            }
        }
        *self.numbering(sequence) = numbering;
        Ok(())
    }

    /// Converts the values of a column, which still has its old type.
    pub(super) fn convert_rows(
        &mut self,
        table: usize,
        column: usize,
        using: Option<Parsed<Expression>>,
    ) -> Parsed<()> {
        let changed = self.tables[table].columns[column].clone();
        let rounds = matches!(changed.of_type.detail, TypeDetail::Decimal { .. });
        if !(rounds || using.is_some()) || self.rows_of(table).1.next().is_none() {
            return Ok(());
        }
        let itself = || Expression::of_text(&identifier(&changed.name.text), changed.name.span);
        let conversion = using.unwrap_or_else(itself)?;
        let columns = self.tables[table].columns.iter().enumerate();
        let read = columns.filter(|(position, other)| *position == column || conversion.names_column(&other.name.text));
        let read = Vec::from_iter(read.map(|(position, _)| position));
        for position in &read {
            self.write_default(table, *position)?;
        }

        let (table, inserts) = self.rows_of(table);
        for insert in inserts {
            require_values(insert)?;
            let read = read.iter().map(|column| &table.columns[*column]);
            let read = Vec::from_iter(read.map(|column| (column, position_in(insert, table, column))));
            let target = position_in(insert, table, &changed);
            for (_, values) in &mut insert.rows {
                let stored = read
                    .iter()
                    .filter_map(|(column, at)| Some(as_stored(values.get(*at)?, column)));
                let (row, name) = (Vec::from_iter(stored).join(", "), identifier(&table.name.text));
                let converted = format!("(select {} from (select {row}) as {name})", conversion.text());
                if let Some(value) = values.get_mut(target) {
                    *value = Expression::of_text(&converted, conversion.span)?;
                }
            }
        }
        Ok(())
    }

    /// Removes the values of a column that is about to be dropped.
    pub(super) fn drop_values(&mut self, table: usize, column: usize) -> Parsed<()> {
        self.require_independent_rows()?;
        let (table, inserts) = self.rows_of(table);
        for insert in inserts {
            let position = position_in(insert, table, &table.columns[column]);
            // A row needs at least one value.
            if insert.columns.as_ref().is_some_and(|names| names.len() == 1)
                && let Some(other) = table.columns.get(usize::from(column == 0))
            {
                position_in(insert, table, other);
            }
            insert.columns.iter_mut().for_each(|names| drop(names.remove(position)));
            for (_, values) in insert.rows.iter_mut().filter(|(_, values)| position < values.len()) {
                values.remove(position);
            }
        }
        Ok(())
    }

    /// Marks the inserts that a dropped key may have kept from storing a row.
    pub(super) fn forget_key(&mut self, table: usize) {
        let mut rows = 0;
        for insert in self.inserts.iter_mut().filter(|insert| insert.table == Some(table)) {
            rows += insert.syntax.rows.len();
            let may_conflict = rows > 1 || insert.syntax.select.is_some();
            insert.has_lost_its_key |= may_conflict && insert.syntax.on_conflict.is_some();
        }
    }

    /// A dump inserts its tables in the order of their names, and adds the foreign keys afterwards. A run has them from its start.
    pub(super) fn insert_parents_first(&mut self) {
        let is_added_later = |insert: &ScriptInsert| {
            let mut keys = insert.table.iter().flat_map(|table| &self.tables[*table].foreign_keys);
            keys.any(|key| key.parent.name.span > insert.syntax.table.name.span)
        };
        if !self.inserts.iter().any(is_added_later) || self.require_independent_rows().is_err() {
            return;
        }
        let mut ranks = vec![None; self.tables.len()];
        for table in 0..self.tables.len() {
            self.rank(table, &mut ranks, 0);
        }
        self.inserts.sort_shared_by_key(|insert| {
            (
                insert.table.and_then(|table| ranks[table]),
                insert.syntax.table.name.span,
            )
        });
    }

    /// The length of the longest chain of parents above a table. A cycle ends the chain.
    fn rank(&self, table: usize, ranks: &mut [Option<u32>], depth: u32) -> u32 {
        if let Some(rank) = ranks[table] {
            return rank;
        }
        ranks[table] = Some(0);
        let parents = self.tables[table]
            .foreign_keys
            .iter()
            .filter_map(|key| self.position(&key.parent));
        let others = parents.filter(|parent| *parent != table && depth < PARENTS_MAX);
        let rank = others
            .map(|parent| self.rank(parent, ranks, depth + 1) + 1)
            .max()
            .unwrap_or(0);
        *ranks[table].insert(rank)
    }

    /// An earlier `insert … select` would read the tables as they are after a renaming or a drop.
    pub(super) fn require_independent_rows(&self) -> Parsed<()> {
        self.inserts
            .iter()
            .try_for_each(|insert| require_values(&insert.syntax))
    }
}

fn require_values(insert: &InsertSyntax) -> Parsed<()> {
    let Some(select) = &insert.select else { return Ok(()) };
    let mistake = Mistake::NoSqlFor {
        construct: "insert … select; alter …".to_owned(),
        wanted: "insert … values (…); alter …".to_owned(),
    };
    Err(Box::new(Diagnostic::new(select.span, Problem::Mistake(mistake))))
}

/// The places where an insert leaves a column to its default.
fn defaults<'i>(
    insert: &'i mut InsertSyntax,
    table: &TableSyntax,
    column: &ColumnSyntax,
) -> Parsed<Vec<&'i mut Expression>> {
    if let Some(select) = &insert.select {
        let is_given = match &insert.columns {
            Some(named) => named.iter().any(|name| name.is(&column.name.text)),
            None => table
                .columns
                .iter()
                .take(select.items.len())
                .any(|other| other == column),
        };
        return if is_given {
            Ok(Vec::new())
        } else {
            require_values(insert).map(|()| Vec::new())
        };
    }
    let position = position_in(insert, table, column);
    let values = insert
        .rows
        .iter_mut()
        .filter_map(|(_, values)| values.get_mut(position));
    Ok(values.filter(|value| *value.node == ExpressionKind::Default).collect())
}

/// The position of a column among the values of an insert. A column that it lacks is added, with `default`.
fn position_in(insert: &mut InsertSyntax, table: &TableSyntax, column: &ColumnSyntax) -> usize {
    let mut names = insert.columns_in(table);
    let position = names.iter().position(|name| name.is(&column.name.text));
    if position.is_none() {
        names.push(column.name.clone());
        for (span, values) in &mut insert.rows {
            values.extend(Expression::of_text("default", *span));
        }
    }
    let last = names.len() - 1;
    insert.columns = Some(names);
    position.unwrap_or(last)
}

impl InsertSyntax {
    /// The columns that its rows have values for.
    pub fn columns_in(&self, table: &TableSyntax) -> Vec<Ident> {
        let given = self.rows.first().map_or(0, |(_, values)| values.len());
        let first = table.columns.iter().take(given).map(|column| column.name.clone());
        self.columns.clone().unwrap_or_else(|| first.collect())
    }
}

/// `VALUE::TYPE as COLUMN`. An enum counts as a text, since the script can drop it.
fn as_stored(value: &Expression, column: &ColumnSyntax) -> String {
    let kind = &column.of_type;
    let written = if kind.enum_type.is_some() {
        "text"
    } else {
        &kind.written
    };
    format!("({})::{written} as {}", value.text(), identifier(&column.name.text))
}
