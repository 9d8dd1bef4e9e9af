//! Collects what the promises read.

use super::{Followed, Reader};
use crate::model::program::value_flow::Holder;
use crate::model::program::{PromiseKind, Scenario};
use std::collections::BTreeSet;

/// The columns and the fields of messages that the conditions and selects of the promises read.
pub(in crate::model::program::value_flow) fn read_by_promises(scenario: &Scenario) -> BTreeSet<Holder> {
    let mut reader = Reader::new(&scenario.program, Followed::AllValues);
    let mut holders = BTreeSet::new();
    for promise in &scenario.promises {
        for (relation, name) in promise.fields() {
            let schema = scenario.program.table_schema(relation);
            let column = schema.and_then(|schema| schema.column(name));
            holders.insert(Holder::in_row(relation, column.unwrap_or(u16::MAX).into(), name));
        }
        if let PromiseKind::Value { database, select, .. } = &promise.kind {
            reader.database = *database;
            reader.select(select);
        }
        for query in promise.queries() {
            reader.database = query.database;
            reader.select(&query.select);
        }
    }
    holders.extend(reader.flow.assignments.into_iter().flat_map(|item| item.from));
    holders.extend(reader.flow.decisions.into_iter().flat_map(|condition| condition.reads));
    holders
}
