//! Compiler from the syntax tree to the program: name resolution, type checks and code generation.
//!
//! Type inference is a fixpoint iteration: services are compiled until the types of variables and message fields no longer change.
//! Only the last round reports diagnostics.

mod code;
mod declared_types;
mod expression;
mod operators;
mod product;
mod promise;
mod service;
mod settings;
mod signatures;
mod sql;
mod statement;
mod symbols;
mod tables;
mod types;
mod variables;

pub(crate) use expression::is_uuid_function;

use super::ast::File;
use super::diagnostics::{Diagnostic, Mistake, Problem, Span};
use crate::base::sorting::SharedSort;
use crate::base::value::Name;
use crate::model::expression::Function;
use crate::model::program::value_flow::{line_with_date, poll_waits_for_time};
use crate::model::program::{Program, Request, Scenario, Service, chance, id_series};
use crate::model::sql::{DatabaseSchema, Default, Statement};
use std::rc::Rc;
use symbols::{Inferred, Symbols};

/// True for a function that SQL has here.
pub(super) fn is_function(name: &str) -> bool {
    let has_signature = signatures::function(name).is_some() || signatures::sql_function(name).is_some();
    has_signature || expression::is_further_function(name)
}

/// Rounds of type inference. If types still change then, all count as unknown.
const ROUNDS_MAX: usize = 6;

/// Compiles a file without missing declarations, and reports errors to `diagnostics`.
pub fn compile(file: &File, diagnostics: &mut Vec<Diagnostic>) -> Scenario {
    with_variables(file, diagnostics).0
}

/// A variable of a service.
pub struct Variable {
    pub name: Name,
    /// Columns of its row, or of the rows of its list.
    pub fields: Vec<Name>,
}

/// Compiles a file, and returns the variables of each service with it.
pub fn with_variables(file: &File, diagnostics: &mut Vec<Diagnostic>) -> (Scenario, Vec<Vec<Variable>>) {
    let (applied, mut notes) = product::apply(file);
    let mut symbols = symbols::empty(&applied, diagnostics);
    tables::declare(&applied, &mut symbols, diagnostics);
    symbols::declare(&applied, &mut symbols, diagnostics);
    let mut settings = settings::resolve(file, &mut symbols, &mut notes, diagnostics);
    notes.sort_shared_by_key(|note| note.line);
    let file = &*applied;
    let services = services(file, &mut symbols, diagnostics);
    settings::complete_offsets(&mut settings, &services);
    settings::check_offsets(file, &settings, &services, &symbols, diagnostics);
    let promises = promise::promises(file, &symbols, diagnostics);
    settings.allowed_differences = promise::allowed_differences(file, &symbols, diagnostics);
    settings.open_collations = symbols.declared.open_collations.take();
    id_series::assign(&mut symbols.databases, &services);
    settings.chance_decisions = chance::decisions(&services);
    find_transaction_ids(&mut symbols.databases, &services);
    let variables = services.iter().enumerate();
    let variables = variables.map(|(index, service)| variables_of(service, index, &symbols.inferred));
    let variables = variables.collect();
    let head = &file.scenario;
    let mut program = Program {
        databases: symbols.databases,
        brokers: symbols.brokers,
        queues: symbols.queues,
        topics: symbols.topics,
        outsides: symbols.outsides,
        services,
        until: head.until,
        settings: Rc::new(settings),
    };
    // The code of a text with errors has gaps, and never runs.
    if diagnostics.is_empty() {
        diagnostics.extend(tables::ordered_cached_numbers(file, &program));
    }
    if diagnostics.is_empty() && file.converts_times {
        diagnostics.extend(line_with_date(&program).map(|line| {
            let place = Span {
                line,
                column: 1,
                length: 0,
            };
            Diagnostic::new(place, Problem::Mistake(Mistake::CalendarTime))
        }));
    }
    if diagnostics.is_empty() && poll_waits_for_time(&program) {
        let settings = Rc::make_mut(&mut program.settings);
        if program.until.is_some() {
            settings.wait_for_cut_off = file.timers.wait_for_cut_off();
        } else {
            program.until = Some(file.timers.until());
            settings.end_by_timers = Some(file.timers.clone());
        }
    }
    let scenario = Scenario {
        id: head.id.clone().unwrap_or_else(|| Name::from("")),
        title: head.title.clone(),
        about: head.about.clone(),
        variants: head.variants.clone(),
        system: head.system.clone(),
        pattern: head.pattern.clone(),
        reports: head.reports.clone(),
        faults: file.faults.clone(),
        promises,
        expected: file.expected.clone().unwrap_or_default(),
        has_expectation: file.expected.is_some(),
        notes,
        program: Rc::new(program),
    };
    (scenario, variables)
}

fn variables_of(service: &Service, index: usize, types: &Inferred) -> Vec<Variable> {
    let memory = service.memory.iter().map(|(name, _)| name);
    let memory = memory.zip(types.memory.get(index).into_iter().flatten());
    let locals = service.local_names.iter();
    let locals = locals.zip(types.locals.get(index).into_iter().flatten());
    let named = locals.chain(memory).filter(|(name, _)| !name.is_empty());
    named
        .map(|(name, kind)| Variable {
            name: name.clone(),
            fields: kind.fields(),
        })
        .collect()
}

/// Marks the databases that are asked for ids of transactions.
fn find_transaction_ids(databases: &mut [DatabaseSchema], services: &[Service]) {
    let asks = Function::reads_transaction_ids;
    let requests = services.iter().flat_map(Service::requests);
    for (_, _, request) in requests {
        if let Request::Sql {
            database, statement, ..
        } = request
            && statement.calls(&asks)
            && let Some(schema) = databases.get_mut(usize::from(*database))
        {
            schema.has_transaction_ids = true;
        }
    }
    for schema in databases {
        let mut columns = schema.tables.iter().flat_map(|table| &table.columns);
        let by_default = columns.any(|column| matches!(&column.default, Default::Expr(expr) if expr.calls(&asks)));
        let mut initial = schema.initial.iter().map(|insert| Statement::Insert(insert.clone()));
        schema.has_transaction_ids |= by_default || initial.any(|insert| insert.calls(&asks));
    }
}

fn services(file: &File, symbols: &mut Symbols, diagnostics: &mut Vec<Diagnostic>) -> Vec<Service> {
    let parts = symbols.parts.get();
    for round in 0.. {
        symbols.parts.set(parts);
        let mut found = Vec::new();
        let before = symbols.inferred.clone();
        let services = service::services(file, symbols, &mut found);
        let stable = symbols.inferred == before;
        if stable || found.iter().any(|d| d.problem.is_limit()) {
            diagnostics.extend(found);
            return services;
        }
        if round >= ROUNDS_MAX {
            symbols.inferred.forget();
        }
    }
    Vec::new() // not reached: forgotten types are stable
}
