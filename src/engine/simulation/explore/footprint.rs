//! Footprints for partial-order reduction: the data that a step reads and writes. Steps with disjoint footprints
//! commute.
//!
//! A table has three resources: committed rows, keys (unique keys and serial numbers, touched by inserts and deletes)
//! and row locks. Footprints are upper bounds: a whole table instead of a row, every table that a service writes at the
//! end of its transactions.
//!
//! The facts that one promise compares are another resource, written by every step that adds one: their order can
//! change the verdict.

mod statement;

use super::super::fingerprint::group_of;
use crate::model::expression::Function;
use crate::model::program::{Destination, Instruction, Outside, Program, Relation, Request, Service, TriggerKind};
use crate::model::sql::Statement;
use statement::needs_whole_database;

/// Reads and writes, one bit per resource.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Footprint {
    reads: u128,
    writes: u128,
}

pub(super) const NOTHING: Footprint = Footprint { reads: 0, writes: 0 };
pub(super) const EVERYTHING: Footprint = Footprint::writing(u128::MAX);
/// The counters of `fresh`, shared by all processes.
const FRESH: u128 = 1 << 127;

impl Footprint {
    const fn writing(things: u128) -> Footprint {
        Footprint {
            reads: 0,
            writes: things,
        }
    }

    /// True if one writes what the other reads or writes.
    pub fn conflicts_with(self, other: Footprint) -> bool {
        self.writes & (other.reads | other.writes) != 0 || self.reads & other.writes != 0
    }

    pub fn union(self, other: Footprint) -> Footprint {
        Footprint {
            reads: self.reads | other.reads,
            writes: self.writes | other.writes,
        }
    }
}

fn all(touches: impl Iterator<Item = Footprint>) -> Footprint {
    touches.fold(NOTHING, Footprint::union)
}

/// Footprints of the parties, processes and statements of a program.
#[derive(Clone, Debug)]
pub(super) struct Footprints {
    databases: Vec<DatabaseFootprint>,
    /// By broker and by outside party, with the facts of their relations.
    pub brokers: Vec<Footprint>,
    pub outsides: Vec<Footprint>,
    pub processes: Vec<ProcessFootprint>,
    /// By service and instruction.
    statements: Vec<Vec<Option<StatementFootprint>>>,
}

#[derive(Clone, Debug)]
struct DatabaseFootprint {
    tables: Vec<TableFootprint>,
    /// Counts as one resource; see `needs_whole_database`.
    indivisible: bool,
}

#[derive(Clone, Copy, Debug)]
struct TableFootprint {
    rows: u128,
    keys: u128,
    locks: u128,
    /// Its facts, if a promise compares them with other relations.
    facts: u128,
}

/// Footprint of a process: alone, and with everything it can reach before its next request.
#[derive(Clone, Copy, Debug)]
pub(super) struct ProcessFootprint {
    pub own: Footprint,
    pub reach: Footprint,
    /// Footprint of a crash: locks and keys are released, deliveries return.
    pub crash: Footprint,
    /// Uses `fresh`.
    pub uses_fresh: bool,
}

/// Footprint of a statement: with autocommit, and within a transaction, which its failure ends.
#[derive(Clone, Copy, Debug)]
struct StatementFootprint {
    database: u16,
    alone: Footprint,
    within: Footprint,
}

/// Assigns one bit per resource. Beyond 127 resources, the rest share all bits.
struct BitAllocator(u32);

impl BitAllocator {
    fn next(&mut self) -> u128 {
        self.0 += 1;
        match self.0 {
            1..=127 => 1 << (self.0 - 1),
            _ => u128::MAX,
        }
    }
}

impl Footprints {
    /// `compared`: groups of relations whose facts a promise compares; each relation is in one group at most.
    pub fn new(program: &Program, compared: &[Vec<Relation>]) -> Footprints {
        let mut bits = BitAllocator(0);
        let groups: Vec<u128> = compared.iter().map(|_| bits.next()).collect();
        let facts = |relation: Relation| group_of(relation, compared).map_or(0, |group| groups[group]);
        let of_database = |(number, schema): (u16, &crate::model::sql::DatabaseSchema)| DatabaseFootprint {
            tables: (0..schema.tables.len() as u16)
                .map(|table| TableFootprint {
                    rows: bits.next(),
                    keys: bits.next(),
                    locks: bits.next(),
                    facts: facts(Relation::Table {
                        database: number,
                        table,
                    }),
                })
                .collect(),
            indivisible: false,
        };
        let databases = (0..).zip(&program.databases).map(of_database).collect();
        let of_broker = |broker: u16| {
            let queues = (0..).zip(&program.queues).filter(|(_, queue)| queue.broker == broker);
            let facts = queues.fold(0, |all, (queue, _)| all | facts(Relation::Queue(queue)));
            Footprint::writing(bits.next() | facts)
        };
        let brokers = Vec::from_iter((0..program.brokers.len() as u16).map(of_broker));
        let of_outside = |(outside, party): (u16, &Outside)| {
            let of_hooks = party.callback.map_or(NOTHING, |callback| {
                brokers[usize::from(program.queues[usize::from(callback.queue)].broker)]
            });
            Footprint::writing(bits.next() | facts(Relation::Outside(outside))).union(of_hooks)
        };
        let outsides = (0..).zip(&program.outsides).map(of_outside).collect();
        let mut map = Footprints {
            databases,
            brokers,
            outsides,
            processes: Vec::new(),
            statements: Vec::new(),
        };
        for (database, _) in statements(program).filter(|(_, statement)| needs_whole_database(statement)) {
            map.databases[usize::from(database)].indivisible = true;
        }
        for (footprint, schema) in map.databases.iter_mut().zip(&program.databases) {
            // A foreign key reads, locks and changes tables that its statement does not name.
            footprint.indivisible |=
                statement::has_default_with_effects(schema) || schema.foreign_keys().next().is_some();
        }
        let called = program.services.iter().any(calls_services);
        for service in &program.services {
            map.statements.push(map.statements_of(program, service));
            let brokers = map.brokers_of(program, service);
            let (reach, crash) = match called {
                true => (EVERYTHING, EVERYTHING),
                false => (
                    map.reach(service).union(brokers),
                    map.held(program, service).union(brokers),
                ),
            };
            for _ in 0..service.instances {
                let own = Footprint::writing(bits.next());
                map.processes.push(ProcessFootprint {
                    own,
                    reach: own.union(reach),
                    crash: own.union(crash),
                    uses_fresh: uses_fresh(service),
                });
            }
        }
        map
    }

    pub fn database(&self, database: u16) -> Footprint {
        let tables = &self.databases[usize::from(database)].tables;
        let of = |table: &TableFootprint| table.rows | table.keys | table.locks | table.facts;
        Footprint::writing(tables.iter().fold(0, |all, table| all | of(table)))
    }

    /// Footprint of a statement; the whole database if it `may_wake` a waiting statement.
    pub fn statement(&self, service: u16, pc: u32, within: bool, may_wake: bool) -> Option<Footprint> {
        let statement = self.statements[usize::from(service)].get(pc as usize)?.as_ref()?;
        Some(match (may_wake, within) {
            (true, _) => self.database(statement.database),
            (false, true) => statement.within,
            (false, false) => statement.alone,
        })
    }

    /// Databases that a service is connected to or follows, and `fresh`.
    fn reach(&self, service: &Service) -> Footprint {
        let followed = service.triggers.iter().filter_map(|trigger| match trigger.kind {
            TriggerKind::Follow { database, .. } => Some(database),
            _ => None,
        });
        let databases = service.databases.iter().copied().chain(followed);
        let reach = all(databases.map(|database| self.database(database)));
        match uses_fresh(service) {
            true => reach.union(Footprint::writing(FRESH)),
            false => reach,
        }
    }

    /// Resources that a service's transactions can hold.
    fn held(&self, program: &Program, service: &Service) -> Footprint {
        all(service
            .databases
            .iter()
            .map(|database| match self.databases[usize::from(*database)].indivisible {
                true => self.database(*database),
                false => Footprint::writing(self.end(program, service, *database).held),
            }))
    }

    /// The brokers that a service uses.
    fn brokers_of(&self, program: &Program, service: &Service) -> Footprint {
        // The queue of an acknowledgement is known only at run time.
        if service.code.iter().any(answers_a_broker) {
            return all(self.brokers.iter().copied());
        }
        let asked = service.code.iter().filter_map(|instruction| match instruction {
            Instruction::Step { request, .. } => broker_of(program, request),
            _ => None,
        });
        // Receivers ask their broker and return deliveries to it.
        let received = service.triggers.iter().filter_map(|trigger| match trigger.kind {
            TriggerKind::Receive { queue, .. } => Some(program.queues[usize::from(queue)].broker),
            _ => None,
        });
        all(asked.chain(received).map(|broker| self.brokers[usize::from(broker)]))
    }
}

fn statements(program: &Program) -> impl Iterator<Item = (u16, &Statement)> {
    let services = program.services.iter();
    services.flat_map(|service| service.code.iter().filter_map(statement_of))
}

fn statement_of(instruction: &Instruction) -> Option<(u16, &Statement)> {
    match instruction {
        Instruction::Step {
            request: Request::Sql {
                database, statement, ..
            },
            ..
        } => Some((*database, statement)),
        _ => None,
    }
}

fn calls_services(service: &Service) -> bool {
    let calls = |instruction: &Instruction| {
        matches!(
            instruction,
            Instruction::Step {
                request: Request::CallService { .. },
                ..
            }
        )
    };
    service.code.iter().any(calls)
}

fn answers_a_broker(instruction: &Instruction) -> bool {
    match instruction {
        Instruction::Step { request, .. } => {
            matches!(request, Request::Ack(_) | Request::Nack { .. } | Request::Extend { .. })
        }
        Instruction::Keep { .. } => true,
        _ => false,
    }
}

fn broker_of(program: &Program, request: &Request) -> Option<u16> {
    let of_queue = |queue: &u16| program.queues[usize::from(*queue)].broker;
    match request {
        Request::Publish {
            destination: Destination::Queue(queue),
            ..
        } => Some(of_queue(queue)),
        Request::Publish {
            destination: Destination::Topic(topic),
            ..
        } => Some(program.topics[usize::from(*topic)].broker),
        Request::Redrive { from, .. } => Some(of_queue(from)),
        Request::Transaction { broker, .. } => Some(*broker),
        _ => None,
    }
}

/// Whether its code or the initial values of its memory call `fresh`.
fn uses_fresh(service: &Service) -> bool {
    let code = service.code.iter().flat_map(Instruction::exprs);
    let memory = service.memory.iter().map(|(_, initial)| initial);
    code.chain(memory)
        .any(|expr| expr.calls(&|function| function == Function::Fresh))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::simulation::{ExplorationControl, ExplorationPlan, Explorer, FaultFilter, World};
    use crate::language::parse;
    use crate::model::program::{Fault, FaultKind};
    use std::collections::BTreeSet;

    /// Two services that send at the same instant, with this id.
    fn text(id: &str) -> String {
        let service = |name: &str| format!("service {name}\n  at 0s\n    publish q (id = {id}, body = '{name}')\n");
        format!("scenario s\nbroker b\n  queue q\n{}{}", service("A"), service("B"))
    }

    #[test]
    fn only_calls_of_fresh_draw_fresh_names() {
        for (id, draws) in [("fresh('e')", true), ("'e-' || fresh('e')", true), ("'Fresh'", false)] {
            let program = parse(&text(id)).expect("a scenario").program;
            assert_eq!(uses_fresh(&program.services[0]), draws, "{id}");
        }
    }

    /// Ids and senders of all messages, for each order of the two requests.
    fn ends(id: &str, reduce: bool) -> BTreeSet<String> {
        let program = parse(&text(id)).expect("a scenario").program;
        let plan = ExplorationPlan {
            filters: vec![FaultFilter::of_kind(FaultKind::Crash)],
            among: None,
            faults: 0,
            standing: Vec::<Fault>::new(),
            events_max: 100,
            compared: Vec::new(),
            orders: true,
            reduce,
            recognise: false,
        };
        let mut ends = BTreeSet::new();
        let mut judge = |world: &World, _| {
            let messages = world
                .queue(0)
                .present()
                .map(|message| format!("{:?}", message.row.values()));
            messages.collect::<BTreeSet<String>>()
        };
        Explorer::new(&program, plan).advance(u64::MAX, &mut judge, &mut |set| {
            ends.insert(format!("{:?}", set.result));
            ExplorationControl::No
        });
        ends
    }

    #[test]
    fn partial_order_reduction_keeps_both_orders_of_fresh_names() {
        let both = ends("fresh('e')", false);
        assert_eq!(both.len(), 2, "{both:?}");
        assert_eq!(ends("fresh('e')", true), both);
    }
}
