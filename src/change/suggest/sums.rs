//! Promises that a column follows the sum of the amounts in another table, as a balance follows its ledger. They hold whichever inputs come.

use super::flow::Flow;
use super::observed::Observed;
use super::written::expr_text;
use crate::base::value::{Name, Row, Value};
use crate::model::expression::Expr;
use crate::model::program::Relation;

/// The promises for a column of this row, without the word `promise`. Runs must decide which of them is true.
pub(super) fn sums(flow: &Flow, table: Relation, row: &Row, column: usize) -> Vec<String> {
    let Some(total) = flow
        .observed(table)
        .and_then(|rows| RunningTotal::of(rows, row, column))
    else {
        return Vec::new();
    };
    let others = flow.relations().filter(|other| is_beside(*other, table));
    let ledgers = others.filter_map(|other| flow.observed(other));
    ledgers.flat_map(|ledger| total.promises(ledger)).collect()
}

/// True for two different tables of one database.
pub(super) fn is_beside(one: Relation, other: Relation) -> bool {
    match (one, other) {
        (Relation::Table { database, .. }, Relation::Table { database: same, .. }) => database == same && one != other,
        _ => false,
    }
}

struct RunningTotal<'a> {
    table: &'a Observed,
    key_column: &'a Name,
    key: String,
    /// The select of its value.
    query: String,
    /// Its value before the run.
    start: String,
}

impl<'a> RunningTotal<'a> {
    fn of(table: &'a Observed, row: &'a Row, column: usize) -> Option<RunningTotal<'a>> {
        if !is_number(&row.values()[column]) {
            return None;
        }
        let (key_column, key) = row.fields().find(|(name, _)| table.is_key(name))?;
        let mut initial_rows = table.rows.iter().filter(|entry| entry.made.is_none());
        let name = &row.names()[column];
        let (value, start) = match initial_rows.find(|entry| entry.row.get(key_column) == Some(key)) {
            Some(initial) => (name.to_string(), literal(&initial.row.values()[column])?),
            // Without an input the row is missing.
            None => (sum_of(name), "0".to_owned()),
        };

        let key = literal(key)?;
        let query = format!("select {value} from {} where {key_column} = {key}", table.name);
        Some(RunningTotal {
            table,
            key_column,
            key,
            query,
            start,
        })
    }

    fn promises(&self, ledger: &Observed) -> Vec<String> {
        let Some(entry) = ledger.later().next() else {
            return Vec::new();
        };
        let columns = entry.row.names();
        let reference = columns.iter().find(|column| self.is_referred_to_by(ledger, column));
        let rows = match reference {
            Some(column) => format!("{} where {column} = {}", ledger.name, self.key),
            None => ledger.name.to_string(),
        };

        let mut promises = Vec::new();
        for column in columns.iter() {
            if Some(column) == reference || !is_amount(ledger, column) {
                continue;
            }
            for sign in ['+', '-'] {
                let expected = format!("{} {sign} {}", self.start, sum_of(column));
                let expected = expected.trim_start_matches("0 + ");
                promises.push(format!("value ({}) = (select {expected} from {rows})", self.query));
            }
        }
        promises
    }

    fn is_referred_to_by(&self, ledger: &Observed, column: &Name) -> bool {
        self.table.is_named_by(column) || column == self.key_column && !ledger.is_key(column)
    }
}

/// A column that is always 1 is left to the promise that counts rows.
fn is_amount(ledger: &Observed, column: &Name) -> bool {
    if ledger.is_key(column) || ledger.is_numbered(column) {
        return false;
    }
    let mut values = ledger.later().filter_map(|entry| entry.row.get(column));
    values.any(|value| is_number(value) && *value != Value::Int(1))
}

fn is_number(value: &Value) -> bool {
    matches!(value, Value::Int(_) | Value::Numeric(_))
}

fn sum_of(column: &str) -> String {
    format!("coalesce(sum({column}), 0)")
}

fn literal(value: &Value) -> Option<String> {
    expr_text(&Expr::Literal(value.clone()))
}
