//! Incremental fingerprint of the facts of a run. Facts are only appended, so each is hashed once.
//!
//! Facts count in their order within a group of compared relations, without times. An inserted row counts with its
//! position among earlier inserts, a change with its distance from the previous change of the row. This determines the
//! rows and their order, whatever identities they have.

use crate::base::fact::{Change, EventId, Fact, INITIAL, Log};
use crate::base::fingerprint::{Fingerprint, Reference, is_relative};
use crate::base::sorting::SharedSort;
use crate::base::value::Row;
use crate::engine::simulation::World;
use crate::model::program::{Program, Relation};

/// Fingerprint of the facts hashed so far.
#[derive(Clone, Debug)]
pub(in crate::engine::simulation) struct FactsFingerprint {
    relations: Vec<RelationFingerprint>,
    groups: Vec<ComparedRelations>,
}

#[derive(Clone, Debug)]
struct RelationFingerprint {
    relation: Relation,
    group: usize,
    facts: usize,
    /// Number of the last commit.
    commit: u32,
    /// Highest identity so far.
    newest: u64,
}

/// Relations whose facts a promise compares.
#[derive(Clone, Debug)]
struct ComparedRelations {
    print: Fingerprint<'static>,
    /// Rows with values that count from a reference; they are hashed at the end.
    relative: Vec<Row>,
}

/// A fact with its position.
struct HashedFact<'a> {
    group: usize,
    /// 0 for initial rows.
    event: EventId,
    relation: usize,
    /// Committed together with the previous fact.
    same_commit: bool,
    /// Insert into a table: number of earlier inserts with a higher identity. Other change of a row: distance from its
    /// previous change. Message or effect: its identity.
    place: usize,
    fact: &'a Fact,
}

impl FactsFingerprint {
    /// `compared`: groups of relations whose facts a promise compares. Every other relation forms its own group.
    pub fn new(program: &Program, compared: &[Vec<Relation>]) -> FactsFingerprint {
        let relation = |(index, relation)| RelationFingerprint {
            relation,
            group: group_of(relation, compared).unwrap_or(compared.len() + index),
            facts: 0,
            commit: 0,
            newest: 0,
        };
        let relations: Vec<RelationFingerprint> = program.relations().enumerate().map(relation).collect();
        let group = ComparedRelations {
            print: Fingerprint::new(Reference::default()),
            relative: Vec::new(),
        };
        FactsFingerprint {
            groups: vec![group; compared.len() + relations.len()],
            relations,
        }
    }

    /// Number of facts not yet hashed.
    pub fn missing(&self, world: &World) -> usize {
        let missing = |known: &RelationFingerprint| world.facts(known.relation).len() - known.facts;
        self.relations.iter().map(missing).sum()
    }

    /// Hashes the new facts. The world must continue from the last one.
    pub fn advance(&mut self, world: &World) {
        let mut hashed = Vec::new();
        for (index, known) in self.relations.iter_mut().enumerate() {
            known.advance(index, world.facts(known.relation), &mut hashed);
        }
        // Stable sort: facts of one event keep the order of their log.
        hashed.sort_shared_by_key(|fact| (fact.group, fact.event));
        for fact in &hashed {
            self.groups[fact.group].take(fact);
        }
    }

    pub fn hash_into(&self, print: &mut Fingerprint) {
        for group in &self.groups {
            let (a, b) = group.print.finish();
            print.number(a);
            print.number(b);
            group.relative.iter().for_each(|row| print.values(row));
        }
    }
}

impl RelationFingerprint {
    fn advance<'a>(&mut self, index: usize, log: &'a Log<Fact>, hashed: &mut Vec<HashedFact<'a>>) {
        for at in self.facts..log.len() {
            let Some(fact) = log.get(at) else { return };
            let event = if fact.stamp == INITIAL { 0 } else { fact.stamp.event + 1 };
            hashed.push(HashedFact {
                group: self.group,
                event,
                relation: index,
                same_commit: fact.commit == std::mem::replace(&mut self.commit, fact.commit),
                place: self.place(log, at, fact),
                fact,
            });
            self.newest = self.newest.max(fact.identity);
        }
        self.facts = log.len();
    }

    fn place(&self, log: &Log<Fact>, at: usize, fact: &Fact) -> usize {
        let before = |at: usize| log.get(at).filter(|before| before.change == Change::Insert);
        match (self.relation, fact.change) {
            (Relation::Table { .. }, Change::Insert) if fact.identity < self.newest => (0..at)
                .filter_map(before)
                .filter(|before| before.identity > fact.identity)
                .count(),
            (Relation::Table { .. }, Change::Insert) => 0,
            (_, Change::Insert) => fact.identity as usize,
            _ => {
                let mut ago = (0..at).rev().filter_map(|at| log.get(at));
                ago.position(|before| before.identity == fact.identity)
                    .map_or(0, |ago| ago + 1)
            }
        }
    }
}

impl ComparedRelations {
    fn take(&mut self, hashed: &HashedFact) {
        let print = &mut self.print;
        print.count(hashed.relation);
        print.flag(hashed.same_commit);
        print.count(hashed.place);
        print.number(hashed.fact.change as u64);
        let row = &hashed.fact.row;
        let relative = row.values().iter().any(is_relative);
        print.flag(relative);
        if relative {
            self.relative.push(row.clone());
        } else {
            print.values(row);
        }
    }
}

/// The group that a relation's facts are in, if they are compared with those of others.
pub(in crate::engine::simulation) fn group_of(relation: Relation, compared: &[Vec<Relation>]) -> Option<usize> {
    compared.iter().position(|group| group.contains(&relation))
}
