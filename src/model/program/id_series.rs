//! Gives each database a series of ids, so that no two of them draw the same uuid or the same random numbers.
//!
//! Ids choose partitions, and so the runs of released links. A database therefore keeps series 0, unless another one draws the same there.

use super::Service;
use crate::base::sorting::SharedSort;
use crate::model::expression::{Expr, Function};
use crate::model::sql::{DatabaseSchema, Default, Statement};

#[derive(Clone, Copy, PartialEq)]
enum DrawnKind {
    Uuid,
    OrderedUuid,
    Random,
}

pub(crate) fn assign(databases: &mut [DatabaseSchema], services: &[Service]) {
    if databases.len() < 2 {
        return;
    }

    let numbered = (0..).zip(&*databases);
    let mut drawn = Vec::from_iter(numbered.map(|(number, schema)| (number, drawn_by(number, schema, services))));
    // Those with uuids choose first.
    drawn.sort_shared_by_key(|(number, kinds)| (kinds.iter().all(|kind| *kind == DrawnKind::Random), *number));

    let (mut in_first_series, mut last_series) = (Vec::new(), 0);
    for (number, kinds) in drawn {
        if kinds.iter().any(|kind| in_first_series.contains(kind)) {
            last_series += 1;
            databases[usize::from(number)].id_series = last_series;
        } else {
            in_first_series.extend(kinds);
        }
    }
}

fn drawn_by(number: u16, schema: &DatabaseSchema, services: &[Service]) -> Vec<DrawnKind> {
    let mut kinds = Vec::new();
    for column in schema.tables.iter().flat_map(|table| &table.columns) {
        if let Default::Expr(value) = &column.default {
            add_kinds(value, &mut kinds);
        }
    }

    let initial = Vec::from_iter(schema.initial.iter().cloned().map(Statement::Insert));
    let requests = services.iter().flat_map(Service::requests);
    let sent = requests.filter_map(|(_, _, request)| request.sql());
    let received = sent.filter_map(|(database, statement)| (database == number).then_some(statement));
    for expr in initial.iter().chain(received).flat_map(Statement::nested_exprs) {
        add_kinds(expr, &mut kinds);
    }
    kinds
}

fn add_kinds(expr: &Expr, kinds: &mut Vec<DrawnKind>) {
    let kind = match expr {
        Expr::Call(Function::Uuid, _) => DrawnKind::Uuid,
        Expr::Call(Function::OrderedUuid, _) => DrawnKind::OrderedUuid,
        Expr::Call(Function::Random, _) => DrawnKind::Random,
        _ => return expr.for_each_operand(&mut |operand| add_kinds(operand, kinds)),
    };
    if !kinds.contains(&kind) {
        kinds.push(kind);
    }
}
