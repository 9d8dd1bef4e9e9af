//! The users of a handler or a table, in the whole scenario.

use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Instruction, Program, Promise, PromiseKind, Relation, Request, Scenario, Service};
use crate::model::sql::{Select, Statement};
use std::rc::Rc;

/// The block of each `call` of a handler.
pub(super) fn callers(program: &Program, callee: TriggerBlock) -> Vec<TriggerBlock> {
    let mut found = Vec::new();
    for block in TriggerBlock::all(program) {
        for (.., request) in block.steps(program) {
            if let Request::CallService { service, trigger, .. } = *request
                && callee == (TriggerBlock { service, trigger })
            {
                found.push(block);
            }
        }
    }
    found
}

pub(super) fn has_loop(program: &Program, block: TriggerBlock) -> bool {
    let code = &block.service(program).code;
    block
        .range(program)
        .any(|pc| matches!(code[pc as usize], Instruction::Jump(to) if to < pc))
}

pub(super) fn only_fills_unread_table(scenario: &Scenario, request: &Request) -> bool {
    let Some((database, Statement::Insert(insert))) = request.sql() else {
        return false;
    };
    let program = &*scenario.program;
    let table = Relation::Table {
        database,
        table: insert.table,
    };
    let name = program.short_relation_name(table);

    let requests = program.services.iter().flat_map(Service::requests);
    let is_read = requests
        .filter_map(|(.., other)| other.sql())
        .any(|(other, statement)| other == database && statement.tables_read().contains(&insert.table));
    let is_followed = TriggerBlock::all(program).any(|block| block.followed_table(program) == Some(table));
    let is_in_promise = scenario
        .promises
        .iter()
        .any(|promise| has_table(program, &counted(promise), name) || has_table(program, &excuses(promise), name));
    !is_read && !is_followed && !is_in_promise
}

/// True if a promise counts the rows of this table. It then holds business data and is not just an inbox or outbox.
pub fn is_promised(scenario: &Scenario, table: &str) -> bool {
    scenario.promises.iter().any(|promise| {
        let only_limits_rows = matches!(promise.kind, PromiseKind::No(_) | PromiseKind::AtMost(..));
        !only_limits_rows && has_table(&scenario.program, &counted(promise), table)
    })
}

fn has_table(program: &Program, relations: &[Relation], name: &str) -> bool {
    let mut tables = relations
        .iter()
        .filter(|relation| matches!(relation, Relation::Table { .. } | Relation::Changes { .. }));
    tables.any(|table| program.short_relation_name(*table).eq_ignore_ascii_case(name))
}

fn counted(promise: &Promise) -> Vec<Relation> {
    let mut relations = promise.relations();
    if let PromiseKind::Value { database, select, .. } = &promise.kind {
        relations.extend(selected(*database, select));
    }
    relations
}

/// The tables and queues of `unless`, `waiting in` and the selects in conditions.
fn excuses(promise: &Promise) -> Vec<Relation> {
    let mut relations = Vec::from_iter(promise.unless.iter().map(|set| set.relation));
    if let PromiseKind::Each { waiting, .. } = &promise.kind {
        relations.extend(waiting.iter().map(|set| set.relation));
    }
    for query in promise.queries() {
        relations.extend(selected(query.database, &query.select));
    }
    relations
}

fn selected(database: u16, select: &Select) -> Vec<Relation> {
    let tables = Statement::Select(Rc::new(select.clone())).tables_read();
    tables
        .into_iter()
        .map(|table| Relation::Table { database, table })
        .collect()
}
