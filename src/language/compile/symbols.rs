//! Symbol table: the global names of a file, and their resolution.

mod brokers;
mod callbacks;
mod groups;
mod resolve;

pub use resolve::unknown;

use super::declared_types::DeclaredTypes;
use super::types::Type;
use crate::base::limits;
use crate::base::sorting::SharedSort;
use crate::base::value::Name;
use crate::language::ast::{self, File, Ident};
use crate::language::diagnostics::{Diagnostic, NameKind, Problem};
use crate::model::program::{BrokerSchema, Outside, QueueSchema, Relation, Topic};
use crate::model::sql::{Column, DatabaseSchema, TableSchema};
use std::cell::Cell;
use std::rc::Rc;

#[derive(Default)]
pub struct Symbols {
    pub declared: DeclaredTypes,
    pub databases: Vec<DatabaseSchema>,
    /// The SQL schemas that tables are declared in, such as `public`.
    pub schemas: Vec<Name>,
    pub brokers: Vec<BrokerSchema>,
    pub queues: Vec<QueueSchema>,
    pub topics: Vec<Topic>,
    pub outsides: Vec<Outside>,
    pub services: Vec<ServiceHead>,
    /// From queue to queue: moves of messages without a publish.
    pub ways: Vec<(u16, u16)>,
    pub inferred: Inferred,
    /// Parts of expressions and selects that were compiled; see [`limits::EXPRESSION_PARTS`].
    pub parts: Cell<u64>,
}

/// Declaration of a service, as other services see it.
pub struct ServiceHead {
    pub name: Name,
    pub databases: Vec<u16>,
    pub handlers: Vec<HandlerHead>,
}

pub struct HandlerHead {
    pub name: Name,
    pub parameters: usize,
    /// Index into the service's triggers.
    pub trigger: u16,
}

/// Types inferred so far.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inferred {
    /// By queue, by field.
    pub fields: Vec<Vec<Type>>,
    /// By service, by slot.
    pub locals: Vec<Vec<Type>>,
    /// By service, by slot.
    pub memory: Vec<Vec<Type>>,
}

impl Inferred {
    /// Sets all types to unknown.
    pub fn forget(&mut self) {
        let all = [&mut self.fields, &mut self.locals, &mut self.memory];
        all.into_iter().flatten().flatten().for_each(|kind| *kind = Type::Any);
    }
}

/// Checks the names of the parties, and returns a table without declarations.
pub fn empty(file: &File, diagnostics: &mut Vec<Diagnostic>) -> Symbols {
    check_parties(file, diagnostics);
    let tables = file.databases.iter().flat_map(|database| &database.tables);
    Symbols {
        declared: DeclaredTypes::of(file),
        schemas: tables.map(|table| table.schema.clone()).collect(),
        ..Symbols::default()
    }
}

/// Declares the brokers and services.
pub fn declare(file: &File, symbols: &mut Symbols, diagnostics: &mut Vec<Diagnostic>) {
    brokers::declare(file, symbols, diagnostics);
    services(file, symbols, diagnostics);
    callbacks::declare(file, symbols, diagnostics);
    brokers::message_fields(file, symbols);
    groups::declare(file, symbols, diagnostics);
}

/// An index as the program stores it. [`check_twice`] limits the number of names.
pub fn number(index: usize) -> u16 {
    u16::try_from(index).unwrap_or(u16::MAX)
}

/// Databases, brokers, outside parties and services share one namespace, because faults and promises refer to them by name.
fn check_parties(file: &File, diagnostics: &mut Vec<Diagnostic>) {
    let names: Vec<&Ident> = (file.databases.iter().map(|party| &party.name))
        .chain(file.brokers.iter().map(|party| &party.name))
        .chain(file.outsides.iter().map(|party| &party.record.name))
        .chain(file.services.iter().map(|party| &party.name))
        .collect();
    check_twice(NameKind::Party, &names, diagnostics);
}

/// Reports duplicate names, and more than [`limits::NAMES`].
pub fn check_twice(thing: NameKind, names: &[&Ident], diagnostics: &mut Vec<Diagnostic>) {
    let mut seen = std::collections::BTreeSet::new();
    let mut in_source_order = names.to_vec();
    in_source_order.sort_shared_by_key(|name| name.span);
    for name in &in_source_order {
        if !seen.insert(&name.text) {
            let problem = Problem::Twice {
                thing,
                name: name.text.clone(),
            };
            diagnostics.push(Diagnostic::new(name.span, problem));
        }
    }
    if let Some(beyond) = in_source_order.get(limits::NAMES) {
        let names_max = limits::NAMES;
        diagnostics.push(Diagnostic::new(beyond.span, Problem::TooManyNames { names_max }));
    }
}

fn services(file: &File, symbols: &mut Symbols, diagnostics: &mut Vec<Diagnostic>) {
    let mut instances = 0;
    for service in &file.services {
        let before = instances;
        instances += u32::from(service.instances);
        if instances > limits::INSTANCES && before <= limits::INSTANCES {
            let instances_max = limits::INSTANCES;
            let problem = Problem::TooManyInstances { instances_max };
            diagnostics.push(Diagnostic::new(service.name.span, problem));
        }
        let mut databases = Vec::new();
        for name in &service.databases {
            match symbols.database(name) {
                Ok(database) => databases.push(database),
                Err(problem) => diagnostics.push(problem),
            }
        }
        let names: Vec<&Ident> = service.databases.iter().collect();
        check_twice(NameKind::Database, &names, diagnostics);
        let handlers = handlers(service, diagnostics);
        symbols.services.push(ServiceHead {
            name: service.name.text.clone(),
            databases,
            handlers,
        });
    }
}

fn handlers(service: &ast::ServiceSyntax, diagnostics: &mut Vec<Diagnostic>) -> Vec<HandlerHead> {
    let mut names = Vec::new();
    let mut heads = Vec::new();
    for (index, trigger) in service.triggers.iter().enumerate() {
        if let ast::TriggerKindSyntax::Handle { name, parameters } = &trigger.kind {
            names.push(name);
            check_twice(NameKind::Variable, &parameters.iter().collect::<Vec<_>>(), diagnostics);
            heads.push(HandlerHead {
                name: name.text.clone(),
                parameters: parameters.len(),
                trigger: number(index),
            });
        }
    }
    check_twice(NameKind::Handler, &names, diagnostics);
    heads
}

/// The type of a column.
pub fn type_of(column: &Column) -> Type {
    match &column.enum_type {
        Some(kind) => Type::Enum(Rc::clone(kind)),
        None => column.kind.into(),
    }
}

impl Symbols {
    /// The columns with their types.
    pub fn table_shape(&self, relation: Relation, table: &TableSchema) -> Vec<(Name, Type)> {
        let mut shape = Vec::from_iter(
            table
                .columns
                .iter()
                .map(|column| (column.name.clone(), type_of(column))),
        );
        self.declared.refine(relation, &mut shape);
        shape
    }
}
