//! Keeps the values of the rows that a script inserts above a change of their column.
//!
//! A run makes the tables in their last form, and then inserts all rows. So before a default, a sequence or a type changes, the
//! earlier inserts get the values that they would have stored.

use crate::base::value::Value;
use crate::language::ast::{
    ColumnSyntax, DatabaseSyntax, Expression, ExpressionKind, FromItem, FromRows, Ident, InsertSyntax, SelectItem,
    SelectSyntax, TableSyntax, TypeDetail,
};
use crate::language::cursor::Parsed;
use crate::language::diagnostics::{Diagnostic, Mistake, Problem, Span};
use std::rc::Rc;

/// The `using` of a changed type.
pub struct Conversion {
    /// An error counts only if there are rows to convert.
    pub value: Parsed<Expression>,
    /// Its words, in lower case. Some are columns.
    pub words: Vec<String>,
}

impl DatabaseSyntax {
    /// Writes the present default of a column into the rows that rely on it.
    pub(super) fn write_default(&mut self, table: usize, column: usize) -> Parsed<()> {
        let (table, column) = (&self.tables[table], &self.tables[table].columns[column]);
        if column.serial {
            return self.draw_numbers(&self.sequence_of(table, column).0);
        }
        let null = node(column.name.span, ExpressionKind::Literal(Value::Null));
        for insert in self.initial.iter_mut().filter(|insert| is_into(insert, table)) {
            for value in defaults(insert, table, column)? {
                *value = column.default.clone().unwrap_or_else(|| null.clone());
            }
        }
        Ok(())
    }

    /// Writes the numbers of a sequence into the rows that draw from it.
    pub(super) fn draw_numbers(&mut self, sequence: &str) -> Parsed<()> {
        let columns = self
            .tables
            .iter()
            .flat_map(|table| table.columns.iter().map(move |column| (table, column)));
        let drawing = Vec::from_iter(
            columns.filter(|(table, column)| column.serial && self.sequence_of(table, column).0 == sequence),
        );
        let Some((_, mut numbering)) = drawing.first().map(|(table, column)| self.sequence_of(table, column)) else {
            return Ok(());
        };
        for insert in &mut self.initial {
            for (table, column) in &drawing {
                if !is_into(insert, table) {
                    continue;
                }
                for value in defaults(insert, table, column)? {
                    *value = node(value.span, ExpressionKind::Literal(Value::Int(numbering.next())));
                    numbering.last = Some(numbering.next());
                }
            }
        }
        self.sequences.insert(sequence.to_owned(), numbering);
        Ok(())
    }

    /// Converts the values of a column, which still has its old type.
    pub(super) fn convert_rows(&mut self, table: usize, column: usize, using: Option<Conversion>) -> Parsed<()> {
        let declared = self.tables[table].clone();
        let changed = &declared.columns[column];
        let rounds = matches!(changed.detail, TypeDetail::Decimal { .. });
        if !(rounds || using.is_some()) || !self.initial.iter().any(|insert| is_into(insert, &declared)) {
            return Ok(());
        }
        let (conversion, words) = match using {
            Some(using) => (using.value?, using.words),
            None => (
                node(changed.name.span, ExpressionKind::Name(vec![changed.name.clone()])),
                Vec::new(),
            ),
        };
        let mut read = Vec::new();
        for (position, other) in declared.columns.iter().enumerate() {
            if position == column || words.contains(&other.name.text.to_lowercase()) {
                self.write_default(table, position)?;
                read.push(other);
            }
        }

        for insert in self.initial.iter_mut().filter(|insert| is_into(insert, &declared)) {
            require_values(insert)?;
            let positions = Vec::from_iter(read.iter().map(|column| position_in(insert, &declared, column)));
            let target = position_in(insert, &declared, changed);
            for (_, values) in &mut insert.rows {
                let stored = read.iter().zip(&positions).filter_map(|(column, position)| {
                    Some(SelectItem::Expression(
                        as_stored(values.get(*position)?, column),
                        Some(column.name.clone()),
                    ))
                });
                let converted = over_row(&conversion, &declared.name, stored.collect());
                if let Some(value) = values.get_mut(target) {
                    *value = converted;
                }
            }
        }
        Ok(())
    }
}

pub(super) fn is_into(insert: &InsertSyntax, table: &TableSyntax) -> bool {
    insert.table.name.text.eq_ignore_ascii_case(&table.name.text)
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
            Some(named) => named.iter().any(|name| is_column(name, column)),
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
    let given = insert.rows.first().map_or(0, |(_, values)| values.len());
    let first_columns = || {
        table
            .columns
            .iter()
            .take(given)
            .map(|column| column.name.clone())
            .collect()
    };
    let names = insert.columns.get_or_insert_with(first_columns);
    if let Some(position) = names.iter().position(|name| is_column(name, column)) {
        return position;
    }
    names.push(column.name.clone());
    for (span, values) in &mut insert.rows {
        values.push(node(*span, ExpressionKind::Default));
    }
    names.len() - 1
}

fn is_column(name: &Ident, column: &ColumnSyntax) -> bool {
    name.text.eq_ignore_ascii_case(&column.name.text)
}

fn as_stored(value: &Expression, column: &ColumnSyntax) -> Expression {
    let cast = match column.detail {
        TypeDetail::Plain | TypeDetail::Array(_) => ExpressionKind::Cast(value.clone(), column.kind),
        detail => ExpressionKind::DetailedCast(value.clone(), column.kind, detail),
    };
    node(value.span, cast)
}

/// `(select VALUE from (select ROW) as TABLE)`.
fn over_row(value: &Expression, table: &Ident, row: Vec<SelectItem>) -> Expression {
    let span = value.span;
    let from = FromItem {
        span,
        rows: FromRows::Select(Box::new(select(span, row, Vec::new()))),
        alias: Some(table.clone()),
        columns: Vec::new(),
        optional: false,
        on: None,
    };
    let item = SelectItem::Expression(value.clone(), None);
    node(span, ExpressionKind::Scalar(select(span, vec![item], vec![from])))
}

fn select(span: Span, items: Vec<SelectItem>, from: Vec<FromItem>) -> SelectSyntax {
    SelectSyntax {
        span,
        with: Vec::new(),
        from,
        items,
        filter: None,
        group_by: Vec::new(),
        having: None,
        order_by: Vec::new(),
        limit: None,
        offset: None,
        lock: None,
    }
}

fn node(span: Span, kind: ExpressionKind) -> Expression {
    Expression {
        span,
        levels: 1,
        node: Rc::new(kind),
    }
}
