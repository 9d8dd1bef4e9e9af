//! The parts of a system: all that has a box in the picture.

use super::{Party, Program, Relation};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Part {
    Service(u16),
    Database(u16),
    Broker(u16),
    Table { database: u16, table: u16 },
    Queue(u16),
    Outside(u16),
}

impl Part {
    pub fn of_party(party: Party) -> Part {
        match party {
            Party::Service(service) => Part::Service(service),
            Party::Database(database) => Part::Database(database),
            Party::Broker(broker) => Part::Broker(broker),
            Party::Outside(outside) => Part::Outside(outside),
        }
    }

    pub fn of_relation(relation: Relation) -> Part {
        match relation {
            Relation::Table { database, table } | Relation::Changes { database, table } => {
                Part::Table { database, table }
            }
            Relation::Queue(queue) | Relation::Dead(queue) => Part::Queue(queue),
            Relation::Outside(outside) => Part::Outside(outside),
        }
    }

    /// The services, then the tables, queues and outside parties, then the databases and brokers.
    pub fn all(program: &Program) -> Vec<Part> {
        let services = (0..program.services.len() as u16).map(Part::Service);
        let databases = (0..program.databases.len() as u16).map(Part::Database);
        let brokers = (0..program.brokers.len() as u16).map(Part::Broker);
        let relations = program.relations().map(Part::of_relation);
        services.chain(relations).chain(databases).chain(brokers).collect()
    }

    /// Finds a part by its [`key`](Self::key).
    pub fn find(program: &Program, key: &str) -> Option<Part> {
        Part::all(program).into_iter().find(|part| part.key(program) == key)
    }

    /// `service:Shop`, `table:shop.orders`. Unlike the number of a part, it outlasts the edits of other parts.
    pub fn key(self, program: &Program) -> String {
        match self.relation() {
            Some(relation) => format!("{}:{}", self.kind(), program.relation_name(relation)),
            None => format!("{}:{}", self.kind(), self.name(program)),
        }
    }

    /// The key of one input of a service: `service:Shop/2`.
    pub fn key_of_input(key: &str, input: usize) -> String {
        format!("{key}/{input}")
    }

    /// Returns the key of the part, and the number of the input if the key has one.
    pub fn split_key(key: &str) -> (&str, Option<usize>) {
        match key.split_once('/') {
            Some((part, input)) => (part, input.parse().ok()),
            None => (key, None),
        }
    }

    /// The word that declares it.
    pub fn kind(self) -> &'static str {
        match self {
            Part::Service(_) => "service",
            Part::Database(_) => "database",
            Part::Broker(_) => "broker",
            Part::Table { .. } => "table",
            Part::Queue(_) => "queue",
            Part::Outside(_) => "outside",
        }
    }

    /// Without its database or broker.
    pub fn name(self, program: &Program) -> &str {
        match self.relation() {
            Some(relation) => program.short_relation_name(relation),
            None => program.party_name(self.party(program)),
        }
    }

    pub fn relation(self) -> Option<Relation> {
        match self {
            Part::Table { database, table } => Some(Relation::Table { database, table }),
            Part::Queue(queue) => Some(Relation::Queue(queue)),
            Part::Outside(outside) => Some(Relation::Outside(outside)),
            Part::Service(_) | Part::Database(_) | Part::Broker(_) => None,
        }
    }

    /// The party that it is, or that holds it.
    pub fn party(self, program: &Program) -> Party {
        match self {
            Part::Service(service) => Party::Service(service),
            Part::Database(database) | Part::Table { database, .. } => Party::Database(database),
            Part::Broker(broker) => Party::Broker(broker),
            Part::Queue(queue) => Party::Broker(program.queues[usize::from(queue)].broker),
            Part::Outside(outside) => Party::Outside(outside),
        }
    }

    /// The tables of a database, or the queues of a broker.
    pub fn members(self, program: &Program) -> Vec<Part> {
        let parts = program.relations().map(Part::of_relation);
        let is_member = |part: &Part| *part != self && Part::of_party(part.party(program)) == self;
        parts.filter(is_member).collect()
    }
}
