//! Finds a comparison of the clock with a Unix time. A run counts from its start and has no date, so that time would always lie in the future.

use super::reader::{self, Followed};
use super::{Holder, ValueFlow};
use crate::base::value::Value;
use crate::model::expression::Expr;
use crate::model::program::{Program, Relation};
use std::collections::BTreeSet;

/// Returns the first line with such a comparison.
pub(crate) fn line_with_date(program: &Program) -> Option<u32> {
    let flow = reader::read(program, Followed::Literals);
    let dates = flow.reached(written_dates(program, &flow), |_| true);
    let times = flow.reached(BTreeSet::from([Holder::Clock]), |_| true);
    let mut orderings = flow
        .decisions
        .iter()
        .filter(|decision| decision.is_ordering && decision.line > 0);
    let found = orderings.find(|decision| {
        let reads = |holders: &BTreeSet<Holder>| decision.reads.iter().any(|holder| holders.contains(holder));
        reads(&dates) && reads(&times)
    });
    Some(found?.line)
}

/// The literals that are Unix times, and the columns and fields of JSON that get one.
fn written_dates(program: &Program, flow: &ValueFlow) -> BTreeSet<Holder> {
    let mut dates = BTreeSet::new();
    let sources = flow.assignments.iter().flat_map(|assignment| &assignment.from);
    for holder in sources.chain(flow.decisions.iter().flat_map(|decision| &decision.reads)) {
        if let Holder::Literal(value) = holder {
            add(&mut dates, holder, value);
        }
    }
    for (database, schema) in (0..).zip(&program.databases) {
        for insert in &schema.initial {
            let table = Relation::Table {
                database,
                table: insert.table,
            };
            for (column, expr) in insert.rows.iter().flat_map(|row| insert.columns.iter().zip(row)) {
                expr.visit(&mut |part| {
                    if let Expr::Literal(value) = part {
                        add(&mut dates, &Holder::Column(table, *column), value);
                    }
                });
            }
        }
    }
    dates
}

fn add(dates: &mut BTreeSet<Holder>, holder: &Holder, value: &Value) {
    let text = value.to_string();
    if begins_with_date(&text) {
        dates.insert(holder.clone());
    }
    for (before, after) in text.match_indices("\":").map(|(at, _)| (&text[..at], &text[at + 2..])) {
        if begins_with_date(after.trim_start_matches([' ', '"'])) {
            dates.extend(before.rsplit('"').next().map(|key| Holder::Field(key.into())));
        }
    }
}

/// True for the seconds or milliseconds of a day from 2001 to 2096. Nobody means a smaller or larger number as a date near today.
fn begins_with_date(text: &str) -> bool {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    matches!(digits, 10 | 13) && text.starts_with(['1', '2', '3'])
}
