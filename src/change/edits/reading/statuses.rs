//! The statuses that the rows of a table can have. A *place* is a table with the number of one of its columns.

use super::editable::Editable;
use crate::base::value::{Name, Value};
use crate::model::program::Relation;
use crate::model::program::design::StepFacts;

/// For each row, the statuses that it has in the run without faults, in their order.
pub fn histories<'e>(editable: &'e Editable<'_>, (table, column): (Relation, u16)) -> Vec<Vec<&'e Name>> {
    let Some(name) = column_name(editable, (table, column)) else {
        return Vec::new();
    };
    let mut rows: Vec<(u64, Vec<&Name>)> = Vec::new();
    for fact in editable.end().facts(table).iter() {
        let Some(Value::Text(status)) = fact.row.get(name) else {
            continue;
        };
        match rows.iter_mut().find(|(row, _)| *row == fact.identity) {
            Some((_, history)) => history.push(status),
            None => rows.push((fact.identity, vec![status])),
        }
    }
    rows.into_iter().map(|(_, history)| history).collect()
}

/// Those that any step sets, also after an error.
pub fn written_statuses<'e>(editable: &'e Editable<'_>, place: (Relation, u16)) -> Vec<&'e Name> {
    let steps = editable.design.steps();
    steps.flat_map(|step| set_by(step, place)).collect()
}

pub fn set_by<'p>(step: &StepFacts<'p>, place: (Relation, u16)) -> impl Iterator<Item = &'p Name> + use<'p> {
    let assignments = step.assignments().into_iter();
    assignments.filter_map(move |(table, column, value)| value.written_text().filter(|_| (table, column) == place))
}

/// Those of the run, and then the other written ones.
pub fn known_statuses<'e>(editable: &'e Editable<'_>, place: (Relation, u16)) -> Vec<&'e Name> {
    let of_run = histories(editable, place).into_iter().flatten();
    let mut known = Vec::new();
    for status in of_run.chain(written_statuses(editable, place)) {
        known.extend(Some(status).filter(|status| !known.contains(status)));
    }
    known
}

pub fn column_name<'e>(editable: &'e Editable<'_>, (table, column): (Relation, u16)) -> Option<&'e Name> {
    editable
        .scenario
        .program
        .table_schema(table)?
        .names
        .get(usize::from(column))
}

pub fn quoted(status: &str) -> String {
    format!("'{}'", status.replace('\'', "''"))
}
