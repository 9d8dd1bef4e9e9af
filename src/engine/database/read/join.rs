//! Joined rows: `from` with several parts, selects in `from`, `update … from`, `delete … using`, and `row_number()`.

use super::conditions::{collect_conditions, equality};
use super::union::Rounds;
use super::{RowQuery, SnapshotReader, compare_keys};
use crate::base::limits;
use crate::base::sorting::SharedSort;
use crate::base::value::{Row, Value};
use crate::model::expression::{Expr, Failure, Operator, Scope, SqlType, array_items, evaluate, is_true};
use crate::model::sql::{Join, JoinPart, RowSource, Window};
use std::rc::Rc;

/// Text of the `ctid` of a row.
pub(in crate::engine::database) fn ctid(identity: u64) -> Value {
    Value::text(format!("(0,{identity})"))
}

/// The row that a `ctid` names.
pub(in crate::engine::database) fn identity_of(ctid: &Value) -> Option<u64> {
    let Value::Text(text) = ctid else { return None };
    text.strip_prefix("(0,")?.strip_suffix(')')?.parse().ok()
}

/// A joined row while its parts are found.
struct Joining<'a> {
    join: &'a Join,
    query: RowQuery<'a>,
    /// The parts in the order in which they are found.
    order: Vec<usize>,
    wanted: usize,
    outer: &'a dyn Scope,
    values: Vec<Value>,
    /// The row of the first part, which an `update` or `delete` changes.
    first: u64,
    found: Vec<(u64, Row)>,
}

impl SnapshotReader<'_> {
    /// The joined rows that match, each with the identity of its first part.
    pub(super) fn joined(
        &self,
        join: &Join,
        query: RowQuery,
        wanted: usize,
        outer: &dyn Scope,
    ) -> Result<Vec<(u64, Row)>, Failure> {
        self.meter.spend(join.names.len() as u64)?;
        let mut order: Vec<usize> = (0..join.parts.len()).collect();
        if query.changes {
            // The rows of `from` look up the rows to change.
            order.rotate_left(1);
        }
        let mut joining = Joining {
            join,
            query,
            order,
            wanted,
            outer,
            values: vec![Value::Null; join.names.len()],
            first: 0,
            found: Vec::new(),
        };
        self.join_part(&mut joining, 0)?;
        Ok(joining.found)
    }

    fn join_part(&self, joining: &mut Joining, position: usize) -> Result<(), Failure> {
        let join = joining.join;
        let Some(number) = joining.order.get(position).copied() else {
            let row = Row::new(Rc::clone(&join.names), joining.values.clone());
            if self.matches(joining.query.filter, &row, joining.outer)? {
                joining.found.push((joining.first, row));
            }
            return Ok(());
        };
        let Some(part) = join.parts.get(number) else {
            return Ok(()); // the order has only existing parts
        };
        let mut has_match = false;
        if let RowSource::Union(union) = &part.rows {
            // The next round of a recursive union runs only if more rows are wanted.
            let mut rounds = Rounds::default();
            while joining.found.len() < joining.wanted
                && let Some(rows) = self.next_round(union, &mut rounds, joining.outer)?
            {
                has_match |= self.join_rows(joining, position, number, numbered(rows))?;
            }
        } else {
            let rows = self.part_rows(joining, position, part)?;
            self.meter.spend(rows.len() as u64)?;
            has_match = self.join_rows(joining, position, number, rows)?;
        }
        if part.optional && !has_match && joining.found.len() < joining.wanted {
            clear(join, number, &mut joining.values);
            self.join_part(joining, position + 1)?;
        }
        Ok(())
    }

    /// Joins rows of one part. Returns true if one of them meets the condition of the join.
    fn join_rows(
        &self,
        joining: &mut Joining,
        position: usize,
        number: usize,
        rows: Vec<(u64, Row)>,
    ) -> Result<bool, Failure> {
        let join = joining.join;
        let Some(part) = join.parts.get(number) else {
            return Ok(false); // checked by `join_part`
        };
        let mut has_match = false;
        for (identity, row) in rows {
            if joining.found.len() >= joining.wanted {
                return Ok(has_match);
            }
            self.meter.read_row()?;
            self.meter.spend(4 * join.names.len() as u64)?;
            fill(join, number, identity, &row, &mut joining.values);
            if number == 0 {
                joining.first = identity;
            }
            if let Some(on) = &part.on {
                let row = Row::new(Rc::clone(&join.names), joining.values.clone());
                if !is_true(on, &self.scope(&row, joining.outer))? {
                    continue;
                }
            }
            has_match = true;
            self.join_part(joining, position + 1)?;
        }
        Ok(has_match)
    }

    fn part_rows(&self, joining: &Joining, position: usize, part: &JoinPart) -> Result<Vec<(u64, Row)>, Failure> {
        match &part.rows {
            RowSource::Table(table) => self.table_rows(joining, position, part, *table),
            RowSource::Select(select) => self.sub_select(select, joining.outer).map(numbered),
            RowSource::Step(step) => {
                let found = self.steps.iter().find(|(known, _)| Rc::ptr_eq(known, step));
                Ok(numbered(found.map_or_else(Vec::new, |(_, rows)| rows.clone())))
            }
            RowSource::WorkingTable => Ok(numbered(self.working_table.borrow().clone())),
            RowSource::Unnest(arrays) => self.unnested(joining, part, arrays).map(numbered),
            RowSource::Union(_) => Ok(Vec::new()), // `join_part` takes its rounds one by one
        }
    }

    /// One row for each position of the longest array; shorter ones give null.
    fn unnested(&self, joining: &Joining, part: &JoinPart, arrays: &[(Expr, SqlType)]) -> Result<Vec<Row>, Failure> {
        let known = Row::new(Rc::clone(&joining.join.names), joining.values.clone());
        let scope = self.scope(&known, joining.outer);
        let mut columns = Vec::new();
        for (array, kind) in arrays {
            let items = array_items(&evaluate(array, &scope)?, *kind)?;
            self.meter
                .spend(items.iter().map(|item| 16 * item.weight().unwrap_or(1)).sum())?;
            columns.push(items);
        }
        let count = columns.iter().map(Vec::len).max().unwrap_or(0);
        let width = usize::from(part.width);
        self.meter.spend(4 * count as u64 * width as u64)?;
        let names = joining.join.names.iter().skip(usize::from(part.start));
        let names: Rc<[_]> = names.take(width).cloned().collect();
        let row = |(position, number): (usize, i64)| {
            let items = columns
                .iter()
                .map(|items| items.get(position).cloned().unwrap_or(Value::Null));
            Row::new(
                Rc::clone(&names),
                items.chain([Value::Int(number)]).take(width).collect(),
            )
        };
        Ok((0..count).zip(1..).map(row).collect())
    }

    /// The rows of a table that meet the conditions which compare it with constants and with the parts found so far.
    fn table_rows(
        &self,
        joining: &Joining,
        position: usize,
        part: &JoinPart,
        table: u16,
    ) -> Result<Vec<(u64, Row)>, Failure> {
        let earlier = joining.order.iter().take(position);
        let known: Vec<&JoinPart> = earlier.filter_map(|earlier| joining.join.parts.get(*earlier)).collect();
        let is_known = |column: u16| known.iter().any(|part| part.columns().contains(&column));
        let mut all = Vec::new();
        collect_conditions(part.on.as_ref(), &mut all);
        // The filter does not apply to the rows of an optional part before the join.
        if !part.optional {
            collect_conditions(joining.query.filter, &mut all);
        }
        self.count_analysis(all.iter().copied())?;
        let row = Row::new(Rc::clone(&joining.join.names), joining.values.clone());
        let scope = self.scope(&row, joining.outer);
        let filter = all.into_iter().filter_map(|condition| {
            let (column, value) = equality(condition, part.columns(), &is_known)?;
            let column = Expr::Column {
                depth: 0,
                column: column - part.start,
            };
            // The join raises this error if there is a row.
            let known = typed(value, evaluate(value, &scope).ok()?);
            Some(Expr::Binary(Operator::Equal, Box::new(column), Box::new(known)))
        });
        // Each condition nests the filter deeper. The join applies all of them again.
        let filter = filter.take(limits::EXPRESSION_LEVELS as usize);
        let filter = filter.reduce(|one, other| Expr::Binary(Operator::And, Box::new(one), Box::new(other)));
        let query = RowQuery::unordered(table, None, filter.as_ref());
        self.find(query, usize::MAX, joining.outer)
    }

    /// Adds the values of `row_number()` to the rows.
    pub(super) fn number_rows(
        &self,
        windows: &[Window],
        mut rows: Vec<(u64, Row)>,
        outer: &dyn Scope,
    ) -> Result<Vec<(u64, Row)>, Failure> {
        for (number, window) in windows.iter().enumerate() {
            self.count_sorting(rows.len())?;
            let mut keyed = Vec::with_capacity(rows.len());
            for (position, (_, row)) in rows.iter().enumerate() {
                self.meter.spend(8 + row.values().len() as u64)?;
                let scope = self.scope(row, outer);
                let partition = window.partition_by.iter().map(|key| evaluate(key, &scope));
                let order = window.order_by.iter().map(|by| evaluate(&by.expr, &scope));
                keyed.push((
                    partition.collect::<Result<Vec<Value>, Failure>>()?,
                    order.collect::<Result<Vec<Value>, Failure>>()?,
                    position,
                ));
            }
            keyed.sort_shared_by(|a, b| a.0.cmp(&b.0).then_with(|| compare_keys(&a.1, &b.1, &window.order_by)));
            let mut count = 0;
            let mut partition = None;
            for (own, _, position) in keyed {
                count = if partition.as_ref() == Some(&own) { count + 1 } else { 1 };
                partition = Some(own);
                if let Some((_, row)) = rows.get_mut(position) {
                    let mut values = row.values().to_vec();
                    let column = values.len() - windows.len() + number;
                    if let Some(value) = values.get_mut(column) {
                        *value = Value::Int(count);
                    }
                    *row = Row::new(Rc::clone(row.names()), values);
                }
            }
        }
        Ok(rows)
    }
}

/// Rows without an identity of their own.
fn numbered(rows: Vec<Row>) -> Vec<(u64, Row)> {
    (1..).zip(rows).collect()
}

/// A known value instead of the expression that gave it. A text from a column must not become an untyped literal.
fn typed(expr: &Expr, value: Value) -> Expr {
    let is_text = matches!(value, Value::Text(_));
    match expr {
        Expr::Literal(_) => expr.clone(),
        _ if is_text => Expr::Cast(Box::new(Expr::Literal(value)), SqlType::Text),
        _ => Expr::Literal(value),
    }
}

/// Writes the columns of one part, and its `ctid` if the join has them.
pub(in crate::engine::database) fn fill(join: &Join, number: usize, identity: u64, row: &Row, values: &mut [Value]) {
    let Some(part) = join.parts.get(number) else { return };
    let columns = values
        .iter_mut()
        .skip(usize::from(part.start))
        .take(usize::from(part.width));
    columns.zip(row.values()).for_each(|(to, value)| *to = value.clone());
    if let Some(to) = values.get_mut(ctid_column(join, number)) {
        *to = ctid(identity);
    }
}

fn clear(join: &Join, number: usize, values: &mut [Value]) {
    let Some(part) = join.parts.get(number) else { return };
    let columns = values
        .iter_mut()
        .skip(usize::from(part.start))
        .take(usize::from(part.width));
    columns.for_each(|to| *to = Value::Null);
    if let Some(to) = values.get_mut(ctid_column(join, number)) {
        *to = Value::Null;
    }
}

/// Position of the `ctid` of a part; beyond the row if the join has none.
pub(in crate::engine::database) fn ctid_column(join: &Join, number: usize) -> usize {
    let width = join.parts.last().map_or(0, |last| last.start + last.width);
    usize::from(width) + number
}
