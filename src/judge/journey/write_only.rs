//! Finds the tables that a scenario only writes, such as an audit log or a counter for statistics. Their rows cannot cause a finding.

use crate::judge::verdict::coverage::mentioned;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::table_access::TableAccess;
use crate::model::program::{Instruction, Program, Relation, Request, Scenario};
use crate::model::sql::Statement;

/// The tables that no promise names, and whose rows decide nothing in any service.
pub(super) fn tables(scenario: &Scenario) -> Vec<Relation> {
    let program = &scenario.program;
    let mut used = mentioned(scenario);
    let excuses = scenario.promises.iter().flat_map(|promise| &promise.unless);
    used.extend(excuses.map(|set| set.relation.source()));
    for (database, schema) in (0..).zip(&program.databases) {
        let parents = schema.foreign_keys().map(|(_, key)| key.parent.table);
        used.extend(parents.map(|table| Relation::Table { database, table }));
    }
    for block in TriggerBlock::all(program) {
        used.extend(
            block
                .followed_table(program)
                .into_iter()
                .chain(block.position_table(program)),
        );
    }
    for instruction in program.services.iter().flat_map(|service| &service.code) {
        if let Instruction::Step { request, into, .. } = instruction {
            used.extend(consulted(program, request, into.is_some()));
        }
    }
    let is_unused = |own: &Relation| matches!(own, Relation::Table { .. }) && !used.contains(own);
    let unused = program.relations().filter(is_unused);
    // Without a promise, every table can be the one that matters.
    unused.filter(|_| !scenario.promises.is_empty()).collect()
}

/// The tables whose rows decide what a request returns, whether it fails, or what it writes to another table.
fn consulted(program: &Program, request: &Request, has_result: bool) -> Vec<Relation> {
    let (Some((database, statement)), Some((own, _))) = (request.sql(), TableAccess::of(request)) else {
        return Vec::new();
    };
    let read = statement.tables_read().into_iter();
    let mut tables = Vec::from_iter(read.map(|table| Relation::Table { database, table }));
    match statement {
        Statement::Update(_) | Statement::Delete(_) if !has_result => tables.retain(|table| *table != own),
        Statement::Insert(insert) if !has_result => {
            let is_upsert = insert.on_conflict.as_ref().is_some_and(|own| own.update.is_some());
            tables.extend((!is_upsert && has_chosen_key(program, own)).then_some(own));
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
