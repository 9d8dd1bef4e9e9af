//! Rows that a statement asks for, also those that something keeps from it: a `limit`, the lock of another session, or a row that
//! `not in (select …)` or `not exists (select …)` excludes, or an older open transaction.

use super::Database;
use super::meter::Meter;
use super::read::{RowQuery, SnapshotReader, StatementScope};
use crate::base::value::{Millis, Value};
use crate::model::expression::{Expr, Function, Operator};
use crate::model::sql::{Join, Select, Statement};

impl Database {
    /// Returns table and identity of the committed rows that a select, update or delete asks for. Aggregates ask for no row.
    pub fn asked_rows(&self, statement: &Statement, parameters: &[Value], now: Millis) -> Vec<(u16, u64)> {
        let scope = StatementScope {
            parameters,
            now,
            clock: now,
            snapshot: self.current_snapshot(None),
        };
        let asked = |step: &Statement| match step {
            Statement::Select(select) => self.asked_by_select(select, &scope),
            Statement::Update(update) => self.asked_by(RowQuery::of_update(update), &scope),
            Statement::Delete(delete) => self.asked_by(RowQuery::of_delete(delete), &scope),
            _ => Vec::new(),
        };
        statement.steps().into_iter().flat_map(asked).collect()
    }

    fn asked_by_select(&self, select: &Select, scope: &StatementScope<'_>) -> Vec<(u16, u64)> {
        match select.folds_rows() {
            true => Vec::new(),
            false => self.asked_by(RowQuery::of(select), scope),
        }
    }

    /// With the rows of the selects that choose them, in the condition or in `from`.
    fn asked_by(&self, query: RowQuery<'_>, scope: &StatementScope<'_>) -> Vec<(u16, u64)> {
        let mut selects = Vec::from_iter(query.join.into_iter().flat_map(Join::selects));
        collect_selects(query.filter, &mut selects);
        let mut asked = self.matching(query.table, query.filter, scope);
        asked.extend(
            selects
                .into_iter()
                .flat_map(|select| self.asked_by_select(select, scope)),
        );
        asked
    }

    /// A condition that fails, such as that of a correlated sub-select, matches no row.
    fn matching(&self, table: u16, filter: Option<&Expr>, scope: &StatementScope<'_>) -> Vec<(u16, u64)> {
        let filter = filter.map(without_exclusions);
        let query = RowQuery::unordered(table, None, filter.as_ref());
        let meter = Meter::default();
        let reader = SnapshotReader::new(&self.tables, None, &[], &meter);
        let rows = reader.find(query, usize::MAX, scope).unwrap_or_default();
        rows.into_iter().map(|(identity, _)| (table, identity)).collect()
    }
}

/// The condition without the parts that other rows make false.
fn without_exclusions(filter: &Expr) -> Expr {
    match filter {
        Expr::Binary(Operator::And, one, other) => Expr::Binary(
            Operator::And,
            Box::new(without_exclusions(one)),
            Box::new(without_exclusions(other)),
        ),
        Expr::Not(condition) if matches!(**condition, Expr::InSelect(..) | Expr::Exists(_)) => {
            Expr::Literal(Value::Bool(true))
        }
        // `xmin < pg_snapshot_xmin(pg_current_snapshot())`: an open transaction is in the way.
        other if other.calls(&Function::reads_transaction_ids) => Expr::Literal(Value::Bool(true)),
        other => other.clone(),
    }
}

/// Sub-selects that choose rows: `id = (select …)`, `id in (select …)`.
fn collect_selects<'e>(filter: Option<&'e Expr>, found: &mut Vec<&'e Select>) {
    match filter {
        Some(Expr::Binary(_, one, other)) => {
            collect_selects(Some(one), found);
            collect_selects(Some(other), found);
        }
        Some(Expr::InSelect(_, select) | Expr::Scalar(select)) => found.push(select),
        _ => {}
    }
}
