//! The use of a table in the whole scenario: whether a promise counts it, and whether its rows decide anything.

use crate::model::program::routes::TriggerBlock;
use crate::model::program::table_access::TableAccess;
use crate::model::program::{Instruction, Program, PromiseKind, Relation, Request, Scenario};
use crate::model::sql::Statement;
use std::collections::BTreeSet;

/// A promise that only limits the rows does not count them: an outbox can have such a one.
pub(super) fn is_counted(scenario: &Scenario, table: Relation) -> bool {
    let is_table = matches!(table, Relation::Table { .. });
    is_table
        && scenario.promises.iter().any(|promise| {
            let only_limits_rows = matches!(promise.kind, PromiseKind::No(_) | PromiseKind::AtMost(..));
            !only_limits_rows && promise.subjects().iter().any(|subject| subject.source() == table)
        })
}

pub(super) fn only_fills_unread_table(scenario: &Scenario, request: &Request) -> bool {
    match TableAccess::of(request) {
        Some((table, TableAccess::Inserts)) => only_written_tables(scenario).contains(&table),
        _ => false,
    }
}

/// The tables that no promise names, and whose rows decide nothing in any service.
pub fn only_written_tables(scenario: &Scenario) -> Vec<Relation> {
    let program = &*scenario.program;
    let mut used = BTreeSet::new();
    for promise in &scenario.promises {
        let named = promise.subjects().into_iter().chain(promise.excuses());
        used.extend(named.map(Relation::source));
    }
    for (database, schema) in (0..).zip(&program.databases) {
        let parents = schema.foreign_keys().map(|(_, key)| key.parent.table);
        used.extend(parents.map(|table| Relation::Table { database, table }));
    }
    for block in TriggerBlock::all(program) {
        used.extend(block.followed_table(program));
        used.extend(block.position_table(program));
    }
    for instruction in program.services.iter().flat_map(|service| &service.code) {
        if let Instruction::Step { request, into, .. } = instruction {
            used.extend(consulted(program, request, into.is_some()));
        }
    }
    let is_unused = |table: &Relation| matches!(table, Relation::Table { .. }) && !used.contains(table);
    program.relations().filter(is_unused).collect()
}

/// The tables whose rows decide what a request returns, whether it fails, or what it writes to another table.
fn consulted(program: &Program, request: &Request, has_result: bool) -> Vec<Relation> {
    let (Some((_, statement)), Some((written, _))) = (request.sql(), TableAccess::of(request)) else {
        return Vec::new();
    };
    let mut tables = request.read_relations();
    match statement {
        Statement::Update(_) | Statement::Delete(_) if !has_result => tables.retain(|table| *table != written),
        Statement::Insert(insert) if !has_result => {
            let is_upsert = insert
                .on_conflict
                .as_ref()
                .is_some_and(|conflict| conflict.update.is_some());
            tables.extend((!is_upsert && has_chosen_key(program, written)).then_some(written));
        }
        _ => tables.extend(program.written_by(request)),
    }
    tables
}

/// True if a unique key of the table has no serial number, so that it can refuse a row.
fn has_chosen_key(program: &Program, table: Relation) -> bool {
    let mut keys = program.table_schema(table).into_iter();
    keys.any(|schema| schema.uniques.iter().any(|key| schema.is_chosen(key)))
}
