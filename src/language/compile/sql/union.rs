//! `union`, and the recursion of `with recursive`.

use super::super::expression::{Compiler, NamedRows, typed};
use super::super::types::Type;
use super::from::SourceShape;
use crate::base::value::Name;
use crate::language::ast::{Ident, UnionSyntax};
use crate::language::diagnostics::{Problem, Span};
use crate::model::expression::Expr;
use crate::model::sql::{RowSource, Select, Union};
use std::rc::Rc;

impl Compiler<'_> {
    pub(super) fn union(&mut self, database: u16, union: &UnionSyntax) -> Option<(RowSource, SourceShape)> {
        let recursive = self.recursive.take();
        let (last, first) = union.selects.split_last()?;
        let (mut selects, mut shapes, mut shape) = (Vec::new(), Vec::new(), SourceShape::new());
        for select in first {
            let (compiled, own) = self.select(database, select)?;
            shape = self.common_shape(shape, &own, select.span);
            selects.push(Rc::new(compiled));
            shapes.push(own);
        }
        let outer = self.with.len();
        if let Some((name, columns)) = recursive.filter(|_| !first.is_empty()) {
            let mut shape = shape.clone();
            self.rename_columns(&mut shape, &columns);
            let rows = RowSource::WorkingTable;
            self.with.push(NamedRows { name, rows, shape });
        }
        let compiled = self.select(database, last);
        self.with.truncate(outer);
        let (compiled, own) = compiled?;
        shape = self.common_shape(shape, &own, last.span);
        let recursive = compiled.reads_working_table();
        selects.push(Rc::new(compiled));
        shapes.push(own);
        for (select, own) in selects.iter_mut().zip(&shapes) {
            widen_items(Rc::make_mut(select), own, &shape);
        }
        let union = Union {
            selects,
            all: union.all,
            spellings: Vec::from_iter(shape.iter().map(|(_, kind)| kind.spelling())),
            recursive,
        };
        Some((RowSource::Union(Rc::new(union)), shape))
    }

    /// The columns of a union have the names of the first select, and types that fit all of them.
    fn common_shape(&mut self, known: SourceShape, next: &[(Name, Type)], span: Span) -> SourceShape {
        if known.is_empty() {
            return next.to_vec();
        }
        if known.len() != next.len() {
            let (columns, values) = (known.len(), next.len());
            self.report(span, Problem::ValueCount { columns, values });
        }
        let both = known.into_iter().zip(next);
        let common = both.map(|((name, one), (_, other))| {
            let is_common = other.fits(&one) || one.is_number() && other.is_number();
            if !is_common {
                let problem = Problem::WrongType {
                    wanted: one.name(),
                    found: other.name(),
                };
                self.report(span, problem);
            }
            let kind = one.common(other);
            (name, kind)
        });
        common.collect()
    }

    /// `as NAME (a, b)`: new names for the first columns.
    pub(super) fn rename_columns(&mut self, shape: &mut [(Name, Type)], names: &[Ident]) {
        if let Some(name) = names.get(shape.len()) {
            let (columns, values) = (names.len(), shape.len());
            self.report(name.span, Problem::ValueCount { columns, values });
        }
        for ((name, _), column) in shape.iter_mut().zip(names) {
            *name = column.text.clone();
        }
    }
}

/// Gives the items of one select the common types of its union.
fn widen_items(select: &mut Select, own: &[(Name, Type)], common: &[(Name, Type)]) {
    for (item, ((_, kind), (_, common))) in select.items.exprs.iter_mut().zip(own.iter().zip(common)) {
        let mut value = typed(item.clone(), kind.clone());
        value.widen(common);
        *item = value.expr;
    }
}

/// The rows of a part of `with`. A union is read directly: as in PostgreSQL, its rounds end when the statement has enough rows.
pub(super) fn rows_of_part(select: Rc<Select>) -> RowSource {
    let is_all = |width: u16| {
        let columns = (0..width).map(|column| Expr::Column { depth: 0, column });
        columns.eq(select.items.exprs.iter().cloned())
    };
    let is_plain = select.filter.is_none() && select.order_by.is_empty() && select.limit.is_none();
    match select.join.as_ref().map(|join| join.parts.as_slice()) {
        Some([part])
            if is_plain
                && select.offset.is_none()
                && matches!(part.rows, RowSource::Union(_))
                && is_all(part.width) =>
        {
            part.rows.clone()
        }
        _ => RowSource::Select(select),
    }
}
