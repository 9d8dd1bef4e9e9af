//! Relations that each trigger's block reads and writes, as the program's code says it.

use crate::base::sorting::Inserting;
use crate::model::program::design::{BlockFacts, Design};
use crate::model::program::{Exhausted, Relation, Request, TriggerKind};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The code of one trigger.
struct ProgramBlock {
    /// Only a request from outside starts it, and that request is not repeated.
    is_request: bool,
    reads: BTreeSet<Relation>,
    writes: BTreeSet<Relation>,
    /// Called handlers: service and trigger.
    calls: Vec<(u16, u16)>,
}

/// Pairs of relations of which the first can cause the second.
pub(super) struct Blocks {
    /// Queues with a receiver, and tables that a service follows or selects from.
    pub read: BTreeSet<Relation>,
    /// Relations that only requests from outside write.
    pub requested: BTreeSet<Relation>,
    /// Maps each table or queue to the relations that its consumers write.
    by_readers: BTreeMap<Relation, BTreeSet<Relation>>,
    /// Extends `by_readers` by the relations that one trigger writes together.
    later: BTreeMap<Relation, BTreeSet<Relation>>,
    /// The same by way of others, for the causes that were asked for.
    reached: RefCell<BTreeMap<Relation, BTreeSet<Relation>>>,
}

impl Blocks {
    pub fn of(design: &Design<'_>) -> Blocks {
        let program = &design.scenario.program;
        let mut blocks: BTreeMap<(u16, u16), ProgramBlock> = BTreeMap::new();
        for facts in &design.blocks {
            blocks.insert((facts.block.service, facts.block.trigger), ProgramBlock::of(facts));
        }
        // Handlers can call handlers: each round adds one level.
        for _ in 0..blocks.len().min(8) {
            let sets = |id: &(u16, u16)| blocks.get(id).map(|block| (block.reads.clone(), block.writes.clone()));
            let called: Vec<_> = blocks
                .iter()
                .map(|(id, block)| (*id, block.calls.iter().filter_map(sets).collect::<Vec<_>>()))
                .collect();
            for (id, called) in called {
                let Some(block) = blocks.get_mut(&id) else { continue };
                for (reads, writes) in called {
                    block.reads.extend(reads);
                    block.writes.extend(writes);
                }
            }
        }
        let mut later: BTreeMap<Relation, BTreeSet<Relation>> = BTreeMap::new();
        for block in blocks.values() {
            for relation in &block.reads {
                later.entry(*relation).or_default().extend(&block.writes);
            }
        }
        // A service can keep in its memory what one trigger reads, and write it in another one.
        for (number, _) in (0..)
            .zip(&program.services)
            .filter(|(_, service)| !service.memory.is_empty())
        {
            let of_service = || blocks.range((number, 0)..=(number, u16::MAX)).map(|(_, block)| block);
            for read in of_service().flat_map(|block| &block.reads) {
                later
                    .entry(*read)
                    .or_default()
                    .extend(of_service().flat_map(|block| &block.writes));
            }
        }
        let by_readers = later.clone();
        for block in blocks.values() {
            for relation in &block.writes {
                later.entry(*relation).or_default().extend(&block.writes);
            }
        }
        let written_by = |is_request: bool| {
            let blocks = blocks.values().filter(move |block| block.is_request == is_request);
            blocks
                .flat_map(|block| block.writes.iter().copied())
                .inserted::<BTreeSet<_>>()
        };
        Blocks {
            read: blocks.values().flat_map(|block| block.reads.iter().copied()).inserted(),
            requested: &written_by(true) - &written_by(false),
            by_readers,
            later,
            reached: RefCell::default(),
        }
    }

    /// Returns true if the same code writes both.
    pub fn are_together(&self, one: Relation, other: Relation) -> bool {
        let writes_after = |one, other| self.later.get(&one).is_some_and(|later| later.contains(&other));
        writes_after(one, other) && writes_after(other, one)
    }

    /// Returns true if the receiver of a queue can bring about the effect.
    pub fn passes_on(&self, queue: Relation, effect: Relation) -> bool {
        let mut written = self.by_readers.get(&queue).into_iter().flatten();
        written.any(|next| *next == effect || self.leads(*next, effect))
    }

    /// Returns true if a row of `cause` can bring about one of `effect`, perhaps by way of others.
    pub fn leads(&self, cause: Relation, effect: Relation) -> bool {
        let mut reached = self.reached.borrow_mut();
        reached
            .entry(cause)
            .or_insert_with(|| self.reached_from(cause))
            .contains(&effect)
    }

    fn reached_from(&self, cause: Relation) -> BTreeSet<Relation> {
        let (mut reached, mut open) = (BTreeSet::new(), vec![cause]);
        while let Some(next) = open.pop() {
            let later = self.later.get(&next).into_iter().flatten();
            open.extend(later.filter(|later| reached.insert(**later)));
        }
        reached
    }
}

impl ProgramBlock {
    fn of(facts: &BlockFacts<'_>) -> ProgramBlock {
        let mut block = ProgramBlock {
            is_request: facts.is_input() || facts.is_handler(),
            reads: facts.sources().inserted(),
            writes: facts.targets().inserted(),
            calls: Vec::new(),
        };
        if let TriggerKind::Receive { queue, .. } = *facts.kind
            && let Exhausted::Dead(dead) = facts.scenario.program.queues[usize::from(queue)].exhausted
        {
            block.writes.insert(Relation::Queue(dead));
        }
        for step in &facts.steps {
            match *step.request {
                Request::Redrive { to, .. } => block.writes.extend([Relation::Queue(to)]),
                Request::CallService { service, trigger, .. } => block.calls.push((service, trigger)),
                _ => {}
            }
        }
        block
    }
}
