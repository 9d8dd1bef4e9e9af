//! The parts that go with a removed one, or the part that still needs it.

use super::remainder::Remainder;
use crate::change::edits::reading::editable::Editable;
use crate::model::program::part::Part;
use crate::model::program::{Destination, Program, Promise, PromiseKind, Relation, Request, Topic, TriggerKind};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// The name of a part that does not work without it.
    NeededBy(String),
    /// The same, with the line in which it needs it.
    NeededInLine(String, u32),
    LastService,
}

impl Obstacle {
    /// Names the part that a promise is about. A promised value is about all of the system, which its first service stands for.
    pub(super) fn of_promise(program: &Program, promise: &Promise, removed: &[Part]) -> Obstacle {
        let effect = promise.relations().last().map(|effect| Part::of_relation(*effect));
        let mut parts = effect.into_iter().chain(Part::all(program));
        let remaining = parts.find(|part| !removed.contains(part));
        remaining.map_or(Obstacle::LastService, |part| {
            Obstacle::NeededBy(part.name(program).to_owned())
        })
    }

    pub(super) fn in_line(self, line: u32) -> Obstacle {
        match self {
            Obstacle::NeededBy(name) => Obstacle::NeededInLine(name, line),
            other => other,
        }
    }
}

/// A service that reads or writes a relation.
#[derive(Clone, Copy)]
struct Access {
    service: u16,
    relation: Relation,
    writes: bool,
}

pub(super) struct Extent<'p> {
    program: &'p Program,
    accesses: Vec<Access>,
    /// All that goes.
    pub parts: Vec<Part>,
    /// Queues that stay, and lose their last consumer.
    pub unread_queues: Vec<u16>,
}

impl<'p> Extent<'p> {
    pub fn of(editable: &Editable<'p>, part: Part) -> Result<Extent<'p>, Obstacle> {
        let mut extent = Extent {
            program: &editable.scenario.program,
            accesses: accesses(editable),
            parts: vec![part],
            unread_queues: Vec::new(),
        };
        if let Part::Service(service) = part {
            extent.add_all_of_service(service)?;
        }
        if let Part::Outside(party) = part {
            let hooks = extent.program.outsides[usize::from(party)].callback;
            extent.parts.extend(hooks.map(|hooks| Part::Queue(hooks.queue)));
        }
        extent.add_dead_letter_queues();
        for relation in extent.parts.iter().filter_map(|part| part.relation()) {
            if let Some(reader) = extent.remaining_user(relation, false) {
                return Err(extent.needed_by(Part::Service(reader)));
            }
        }
        for promise in &editable.scenario.promises {
            if let [cause, effect] = promise.relations()[..]
                && extent.has(cause)
                && !extent.has(effect)
            {
                return Err(extent.needed_for(promise));
            }
        }
        extent.add_emptied_owners();
        Ok(extent)
    }

    pub fn has(&self, relation: Relation) -> bool {
        self.parts.contains(&Part::of_relation(relation))
    }

    pub fn has_effect_of(&self, promise: &Promise) -> bool {
        promise.relations().last().is_some_and(|effect| self.has(*effect))
    }

    pub fn remainder(&self) -> Remainder<'_> {
        Remainder {
            program: self.program,
            removed: &self.parts,
        }
    }

    /// True for a promise that is about a removed part, or about the work of a removed consumer.
    pub fn ends(&self, promise: &Promise) -> bool {
        let mut selects = Vec::from_iter(
            promise
                .queries()
                .into_iter()
                .map(|query| (query.database, &query.select)),
        );
        let PromiseKind::Value { database, select, .. } = &promise.kind else {
            let mut unread = self.unread_queues.iter();
            return self.has_effect_of(promise) || unread.any(|queue| limits_messages(promise, *queue));
        };
        selects.push((*database, select));
        while let Some((database, select)) = selects.pop() {
            let mut tables = select.tables().into_iter();
            if tables.any(|table| self.has(Relation::Table { database, table })) {
                return true;
            }
            selects.extend(select.selects().into_iter().map(|inner| (database, &**inner)));
        }
        false
    }

    /// The topics that lose a queue.
    pub fn shortened_topics(&self) -> impl Iterator<Item = &'p Topic> {
        let loses_queue = |topic: &&Topic| topic.queues.iter().any(|queue| self.has(Relation::Queue(*queue)));
        self.program.topics.iter().filter(loses_queue)
    }

    pub fn needed_for(&self, promise: &Promise) -> Obstacle {
        Obstacle::of_promise(self.program, promise, &self.parts)
    }

    fn needed_by(&self, part: Part) -> Obstacle {
        Obstacle::NeededBy(part.name(self.program).to_owned())
    }

    /// A service that stays, and writes or reads the relation.
    fn remaining_user(&self, relation: Relation, writes: bool) -> Option<u16> {
        let accesses = self.accesses.iter();
        let mut same = accesses.filter(|access| access.relation == relation && access.writes == writes);
        let found = same.find(|access| !self.parts.contains(&Part::Service(access.service)));
        found.map(|access| access.service)
    }

    fn add_all_of_service(&mut self, service: u16) -> Result<(), Obstacle> {
        if self.program.services.len() == 1 {
            return Err(Obstacle::LastService);
        }

        for Access { relation, writes, .. } in self
            .accesses
            .clone()
            .into_iter()
            .filter(|access| access.service == service)
        {
            let [has_writer, has_reader] = [true, false].map(|writes| self.remaining_user(relation, writes).is_some());
            let goes = match relation {
                // If another service reads it, that one needs this service.
                Relation::Queue(_) if writes => !has_writer,
                Relation::Queue(_) if has_reader => false,
                Relation::Queue(queue) => {
                    let is_own_copy = self.is_own_copy(queue);
                    if has_writer && !is_own_copy && !self.unread_queues.contains(&queue) {
                        self.unread_queues.push(queue);
                    }
                    is_own_copy
                }
                _ => !has_writer && !has_reader,
            };
            if goes && !self.has(relation) {
                self.parts.push(Part::of_relation(relation));
            }
        }
        Ok(())
    }

    /// True for a queue that gets only copies from topics which have another queue. No sender changes if it goes.
    fn is_own_copy(&self, queue: u16) -> bool {
        let topics = Vec::from_iter(self.program.topics_of(queue));
        let is_other = |other: &u16| *other != queue && !self.has(Relation::Queue(*other));
        let mut requests = (0..)
            .zip(&self.program.services)
            .filter(|(number, _)| !self.parts.contains(&Part::Service(*number)))
            .flat_map(|(_, service)| service.requests());
        let has_own_sender = requests.any(|(.., request)| {
            matches!(request, Request::Publish { destination, .. } if *destination == Destination::Queue(queue))
        });
        !topics.is_empty() && topics.iter().all(|topic| topic.queues.iter().any(is_other)) && !has_own_sender
    }

    fn add_dead_letter_queues(&mut self) {
        for queue in 0..self.program.queues.len() as u16 {
            let relation = Relation::Queue(queue);
            let sources = Vec::from_iter(self.program.sources_of_dead_letters(queue));
            let has_lost_sources =
                !sources.is_empty() && sources.iter().all(|source| self.has(Relation::Queue(*source)));
            if has_lost_sources && self.remaining_user(relation, true).is_none() {
                self.parts.push(Part::Queue(queue));
            }
        }
    }

    /// Adds the databases and brokers that have nothing left.
    fn add_emptied_owners(&mut self) {
        for owner in Part::all(self.program) {
            let members = owner.members(self.program);
            if !members.is_empty() && members.iter().all(|member| self.parts.contains(member)) {
                self.parts.push(owner);
            }
        }
    }
}

/// True for `promise no` and `promise at most` about a queue. Without a consumer its messages stay in it.
pub(super) fn limits_messages(promise: &Promise, queue: u16) -> bool {
    matches!(&promise.kind, PromiseKind::No(set) | PromiseKind::AtMost(_, set) if set.relation == Relation::Queue(queue))
}

fn accesses(editable: &Editable<'_>) -> Vec<Access> {
    let mut accesses = Vec::new();
    for facts in &editable.design.blocks {
        let service = facts.block.service;
        let mut add = |relations: Vec<Relation>, writes| {
            accesses.extend(relations.into_iter().map(|relation| Access {
                service,
                relation,
                writes,
            }));
        };
        match *facts.kind {
            TriggerKind::Receive { queue, .. } => add(vec![Relation::Queue(queue)], false),
            TriggerKind::Follow { database, table, .. } => add(vec![Relation::Table { database, table }], false),
            _ => {}
        }
        for step in &facts.steps {
            add(step.targets(), true);
            add(step.selected_tables(), false);
        }
    }
    accesses
}
