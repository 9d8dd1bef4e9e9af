//! Conditions that keep a row from a statement: for explanations of a run.

use super::Database;
use super::meter::Meter;
use super::read::join::{ctid_column, fill, identity_of};
use super::read::{RowQuery, SnapshotReader, StatementScope};
use crate::base::value::{Millis, Row, Value};
use crate::model::expression::{Expr, Operator, evaluate};
use crate::model::sql::{Join, JoinPart, RowSource, Select, Statement};
use std::rc::Rc;

/// A part of a condition that is not true for a row.
#[derive(Clone, Debug, PartialEq)]
pub enum UnmetCondition {
    /// The columns of the row that the part reads.
    Columns(Vec<u16>),
    /// `not in (select …)`, `not exists (select …)` or a `left join` finds these rows.
    RowsInTheWay(u16, Vec<u64>),
    /// `in (select …)`, `exists (select …)` or a join finds no row of this table.
    NoRows(u16),
}

impl UnmetCondition {
    pub(crate) fn columns(&self) -> impl Iterator<Item = u16> {
        match self {
            UnmetCondition::Columns(columns) => columns.iter().copied(),
            _ => [].iter().copied(),
        }
    }
}

impl Database {
    /// Returns the parts of the condition of a statement that keep a committed row of `table` from it. Also looks into sub-selects that
    /// choose the rows. `None` if the statement does not ask for rows of this table.
    pub fn unmet_conditions(
        &self,
        statement: &Statement,
        parameters: &[Value],
        now: Millis,
        (table, identity): (u16, u64),
    ) -> Option<Vec<UnmetCondition>> {
        let meter = Meter::default();
        let asked = AskedRow {
            reader: &SnapshotReader::new(&self.tables, None, &[], &meter),
            scope: &StatementScope {
                parameters,
                now,
                clock: now,
                snapshot: self.current_snapshot(None),
            },
            table,
            identity,
            row: self.table(table)?.visible(None, identity)?,
        };
        statement.steps().into_iter().find_map(|step| match step {
            Statement::Select(select) => asked.unmet_by_select(select),
            Statement::Insert(insert) => asked.unmet_by_select(insert.select.as_ref()?),
            Statement::Update(update) => asked.unmet_by(RowQuery::of_update(update)),
            Statement::Delete(delete) => asked.unmet_by(RowQuery::of_delete(delete)),
            _ => None,
        })
    }
}

struct AskedRow<'a> {
    reader: &'a SnapshotReader<'a>,
    scope: &'a StatementScope<'a>,
    table: u16,
    identity: u64,
    row: &'a Row,
}

impl AskedRow<'_> {
    fn unmet_by_select(&self, select: &Select) -> Option<Vec<UnmetCondition>> {
        if select.folds_rows() {
            return None;
        }
        self.unmet_by(RowQuery::of(select))
    }

    fn unmet_by(&self, query: RowQuery<'_>) -> Option<Vec<UnmetCondition>> {
        match query.join {
            Some(join) => self.unmet_by_join(query, join),
            None if query.table == self.table => self.unmet_of(conjuncts(query.filter), self.row, 0),
            None => None,
        }
    }

    fn unmet_of(&self, conditions: Vec<&Expr>, row: &Row, first_column: u16) -> Option<Vec<UnmetCondition>> {
        let mut unmet = Vec::new();
        for condition in conditions {
            // A sub-select of the same table that chooses the row has the condition that matters.
            if let Some(inner) = chooser(condition, row).and_then(|select| self.unmet_by_select(select)) {
                unmet.extend(inner);
            } else if !self.meets(condition, row) {
                unmet.push(self.unmet_condition(condition, row, first_column));
            }
        }
        Some(unmet)
    }

    fn unmet_by_join(&self, query: RowQuery<'_>, join: &Join) -> Option<Vec<UnmetCondition>> {
        // A select in `from` chooses the rows to change.
        if let Some(unmet) = join.selects().find_map(|select| self.unmet_by_select(select)) {
            return Some(unmet);
        }
        let is_asked = |part: &JoinPart| matches!(part.rows, RowSource::Table(table) if table == self.table);
        let number = join.parts.iter().position(is_asked)?;
        let join = &with_identities(join);
        let query = RowQuery {
            join: Some(join),
            ..query
        };
        let part = &join.parts[number];
        let mut values = vec![Value::Null; join.names.len()];
        fill(join, number, self.identity, self.row, &mut values);
        let row = Row::new(Rc::clone(&join.names), values);
        let mut conditions = conjuncts(query.filter);
        conditions.extend(conjuncts(part.on.as_ref()));
        // The other conditions depend on the rows that it is joined with.
        conditions.retain(|condition| {
            columns_of(condition)
                .iter()
                .all(|column| part.columns().contains(column))
        });
        let unmet = self.unmet_of(conditions, &row, part.start)?;
        if !unmet.is_empty() || self.is_joined(query, join, number) {
            return Some(unmet);
        }
        Some(self.unmet_by_others(query, join, number).into_iter().collect())
    }

    /// The first other table at which the row drops out of the join: it has no matching row there, or one that a `left join` must not find.
    fn unmet_by_others(&self, query: RowQuery<'_>, join: &Join, number: usize) -> Option<UnmetCondition> {
        for (other, part) in join.parts.iter().enumerate().filter(|(other, _)| *other != number) {
            let (joined, mut conditions) = (self.joined_up_to(other, query, join, number), conjuncts(query.filter));
            let is_known =
                |column: &u16| *column < part.start + part.width || join.parts[number].columns().contains(column);
            conditions.retain(|condition| columns_of(condition).iter().all(is_known));
            let meets_all = |row: &Row| conditions.iter().all(|condition| self.meets(condition, row));
            if joined.iter().any(meets_all) {
                continue;
            }

            let RowSource::Table(table) = part.rows else {
                return None;
            };
            let identities = joined
                .iter()
                .map(|row| identity_of(row.values().get(ctid_column(join, other))?));
            let found = Vec::from_iter(identities.flatten());
            return Some(match part.optional && !found.is_empty() {
                true => UnmetCondition::RowsInTheWay(table, found),
                false => UnmetCondition::NoRows(table),
            });
        }
        None
    }

    /// The joined rows that contain the row, if the parts behind `last` need not have a match. The filter is left out.
    fn joined_up_to(&self, last: usize, query: RowQuery<'_>, join: &Join, number: usize) -> Vec<Row> {
        let mut loose = join.clone();
        for (other, part) in loose.parts.iter_mut().enumerate() {
            part.optional |= other > last && other != number;
        }
        let all = RowQuery {
            filter: None,
            join: Some(&loose),
            ..query
        };
        let found = self.reader.find(all, usize::MAX, self.scope).unwrap_or_default();
        let rows = found.into_iter().map(|(_, row)| row);
        rows.filter(|row| self.has_row(row, join, number)).collect()
    }

    fn meets(&self, condition: &Expr, row: &Row) -> bool {
        self.reader.matches(Some(condition), row, self.scope).unwrap_or(false)
    }

    fn is_joined(&self, query: RowQuery<'_>, join: &Join, number: usize) -> bool {
        let found = self.reader.find(query, usize::MAX, self.scope).unwrap_or_default();
        found.iter().any(|(_, row)| self.has_row(row, join, number))
    }

    fn has_row(&self, row: &Row, join: &Join, number: usize) -> bool {
        row.values().get(ctid_column(join, number)).and_then(identity_of) == Some(self.identity)
    }

    fn unmet_condition(&self, condition: &Expr, row: &Row, first_column: u16) -> UnmetCondition {
        let within = self.reader.scope(row, self.scope);
        let rows = |select: &Select, needle: Option<&Expr>| {
            let found = self
                .reader
                .find(RowQuery::of(select), usize::MAX, &within)
                .unwrap_or_default();
            let wanted = needle.and_then(|needle| evaluate(needle, &within).ok());
            let equals = |row: &Row| {
                let projected = self.reader.project(&select.items, row, &within).ok();
                wanted.is_none() || projected.and_then(|row| row.values().first().cloned()) == wanted
            };
            let equal = found.into_iter().filter(|(_, row)| equals(row));
            equal.map(|(identity, _)| identity).collect()
        };
        let in_the_way = |select: &Select, needle: Option<&Expr>| {
            Some(UnmetCondition::RowsInTheWay(
                select.first_table()?,
                rows(select, needle),
            ))
        };
        let of_table = match condition {
            Expr::Not(inner) => match &**inner {
                Expr::InSelect(needle, select) => in_the_way(select, Some(needle)),
                Expr::Exists(select) => in_the_way(select, None),
                _ => None,
            },
            Expr::InSelect(_, select) | Expr::Exists(select) => select.first_table().map(UnmetCondition::NoRows),
            _ => None,
        };
        of_table.unwrap_or_else(|| columns(condition, first_column))
    }
}

/// The join with a `ctid` for each part, so that a joined row tells of which rows it is made.
fn with_identities(join: &Join) -> Join {
    let mut names = join.names.to_vec();
    names.resize(names.len().max(ctid_column(join, join.parts.len())), "ctid".into());
    Join {
        names: names.into(),
        ..join.clone()
    }
}

/// The select of `id = (select id …)` or `id in (select id …)`.
fn chooser<'e>(condition: &'e Expr, row: &Row) -> Option<&'e Select> {
    let (own, select) = match condition {
        Expr::InSelect(own, select) => (own, select),
        Expr::Binary(Operator::Equal, own, chosen) if let Expr::Scalar(select) = &**chosen => (own, select),
        _ => return None,
    };
    let name = match **own {
        Expr::Column { column, .. } => row.names().get(usize::from(column)),
        _ => None,
    };
    name.is_none_or(|name| select.items.names.contains(name))
        .then_some(select)
}

fn conjuncts(filter: Option<&Expr>) -> Vec<&Expr> {
    match filter {
        None => Vec::new(),
        Some(Expr::Binary(Operator::And, one, other)) => [conjuncts(Some(one)), conjuncts(Some(other))].concat(),
        Some(condition) => vec![condition],
    }
}

fn columns(condition: &Expr, first_column: u16) -> UnmetCondition {
    let columns = columns_of(condition).into_iter();
    UnmetCondition::Columns(columns.map(|column| column.saturating_sub(first_column)).collect())
}

fn columns_of(condition: &Expr) -> Vec<u16> {
    let mut columns = Vec::new();
    condition.visit(&mut |part| {
        if let Expr::Column { depth: 0, column } = part
            && !columns.contains(column)
        {
            columns.push(*column);
        }
    });
    columns
}
