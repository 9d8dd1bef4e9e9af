//! Lanes of the timeline from top to bottom.
//!
//! Each service's instances, and below the first that writes to them the queues, the outside parties and the tables that a promise
//! speaks of: messages go down.

use crate::app::core::scenario::LoadedScenario;
use crate::program::{Destination, Instruction, Program, Relation, Request, Scenario, Service};
use crate::simulation::trace::{InstanceId, Party};
use crate::sorting::Inserting;
use crate::sql::Statement;
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneOwner {
    Instance(InstanceId),
    Queue(u16),
    Outside(u16),
    Database(u16),
    /// A table that a promise speaks of.
    Table {
        database: u16,
        table: u16,
    },
}

/// Instances of one service that have a lane. A page that draws thousands does not respond.
const INSTANCES_MAX: u16 = 20;

/// The instances that have a lane: the first of each service, and those that a fault names.
pub fn instances(loaded: &LoadedScenario) -> BTreeSet<InstanceId> {
    let mut shown: BTreeSet<InstanceId> = (0..loaded.faults.len())
        .filter_map(|marker| loaded.instance_of(marker))
        .inserted();
    for (_, _, own) in loaded.program().processes() {
        shown.extend(own.take(usize::from(INSTANCES_MAX)));
    }
    shown
}

/// Number of instances of the service without a lane, if this instance has the last one.
pub fn hidden_after(program: &Program, shown: &BTreeSet<InstanceId>, instance: InstanceId) -> usize {
    let mut processes = program.processes();
    let Some((_, _, own)) = processes.find(|(_, _, own)| own.contains(&instance)) else {
        return 0;
    };
    match shown.range(own.clone()).next_back() == Some(&instance) {
        true => own.len() - shown.range(own).count(),
        false => 0,
    }
}

/// The same program and the same faulty parties give the same lanes, so none moves during a drag. Only a dead-letter queue comes
/// and goes: it is last, and has a lane while there is something in it.
pub fn of(loaded: &LoadedScenario) -> Vec<LaneOwner> {
    let program = loaded.program();
    let shown = instances(loaded);
    let promised = promised_tables(&loaded.scenario);
    let mut lanes = Vec::new();
    for (_, service, own) in program.processes() {
        lanes.extend(shown.range(own).copied().map(LaneOwner::Instance));
        for below in written(program, service) {
            let is_table = matches!(below, LaneOwner::Table { .. });
            if !lanes.contains(&below) && (!is_table || promised.contains(&below)) {
                lanes.push(below);
            }
        }
    }
    // Tables that only have initial rows.
    let unwritten: Vec<LaneOwner> = promised.into_iter().filter(|table| !lanes.contains(table)).collect();
    lanes.extend(unwritten);
    lanes.extend(faulty_databases(loaded));
    let used = |queue: &u16| !loaded.run.trace.last.facts(Relation::Queue(*queue)).is_empty();
    // Queues have 16-bit numbers.
    let others = (0..program.queues.len() as u16).filter(|queue| !lanes.contains(&LaneOwner::Queue(*queue)));
    let others: Vec<LaneOwner> = others.filter(used).map(LaneOwner::Queue).collect();
    lanes.extend(others);
    lanes
}

fn promised_tables(scenario: &Scenario) -> Vec<LaneOwner> {
    let mut tables = Vec::new();
    for promise in &scenario.promises {
        for relation in promise.relations() {
            if let Relation::Table { database, table } = relation.source() {
                let lane = LaneOwner::Table { database, table };
                if !tables.contains(&lane) {
                    tables.push(lane);
                }
            }
        }
    }
    tables
}

/// Queues a service publishes to, outside parties it calls and tables it changes, in text sequence.
fn written(program: &Program, service: &Service) -> Vec<LaneOwner> {
    let mut found = Vec::new();
    for instruction in &service.code {
        let Instruction::Step { request, .. } = instruction else {
            continue;
        };
        match request {
            Request::Publish {
                destination: Destination::Queue(queue),
                ..
            } => found.push(LaneOwner::Queue(*queue)),
            Request::Publish {
                destination: Destination::Topic(topic),
                ..
            } => {
                let queues = program
                    .topics
                    .get(usize::from(*topic))
                    .map(|topic| topic.queues.as_slice());
                found.extend(queues.unwrap_or_default().iter().copied().map(LaneOwner::Queue));
            }
            Request::CallOutside { outside, .. } => found.push(LaneOwner::Outside(*outside)),
            Request::Sql {
                database, statement, ..
            } => changed_tables(*database, statement, &mut found),
            _ => {}
        }
    }
    found
}

fn changed_tables(database: u16, statement: &Statement, found: &mut Vec<LaneOwner>) {
    let table = match statement {
        Statement::Insert(insert) => insert.table,
        Statement::Update(update) => update.table,
        Statement::Delete(delete) => delete.table,
        Statement::With(with) => {
            return with.steps.iter().for_each(|step| changed_tables(database, step, found));
        }
        _ => return,
    };
    found.push(LaneOwner::Table { database, table });
}

/// Databases that a fault takes down or cuts off. Others need no lane.
fn faulty_databases(loaded: &LoadedScenario) -> Vec<LaneOwner> {
    let named = |name: &str| {
        let mut parties = loaded.faults.iter().flat_map(|line| line.fault.parties());
        parties.any(|party| &**party == name)
    };
    let databases = loaded.program().databases.iter().enumerate();
    // Databases have 16-bit numbers.
    databases
        .filter(|(_, database)| named(&database.name))
        .map(|(index, _)| LaneOwner::Database(index as u16))
        .collect()
}

/// The lanes of a party: a broker's are its queues.
pub fn of_party(program: &Program, lanes: &[LaneOwner], party: Party) -> Vec<usize> {
    let belongs = |lane: &LaneOwner| match (lane, party) {
        (LaneOwner::Database(own), Party::Database(party)) => *own == party,
        (LaneOwner::Outside(own), Party::Outside(party)) => *own == party,
        (LaneOwner::Queue(queue), Party::Broker(party)) => program
            .queues
            .get(usize::from(*queue))
            .is_some_and(|queue| queue.broker == party),
        (LaneOwner::Instance(instance), Party::Service(party)) => {
            program.process(*instance).is_some_and(|(service, ..)| service == party)
        }
        _ => false,
    };
    lanes
        .iter()
        .enumerate()
        .filter(|(_, lane)| belongs(lane))
        .map(|(index, _)| index)
        .collect()
}

pub fn name(program: &Program, lane: LaneOwner) -> String {
    match lane {
        LaneOwner::Instance(instance) => program.instance_name(instance),
        LaneOwner::Queue(queue) => program.short_relation_name(Relation::Queue(queue)).to_owned(),
        LaneOwner::Outside(outside) => program.party_name(Party::Outside(outside)).to_string(),
        LaneOwner::Database(database) => program.party_name(Party::Database(database)).to_string(),
        LaneOwner::Table { database, table } => program
            .short_relation_name(Relation::Table { database, table })
            .to_owned(),
    }
}
