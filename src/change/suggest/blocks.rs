//! Tells from the code of a design which relation can cause which other.

use crate::model::program::design::{BlockFacts, Design};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Exhausted, Relation, Request, TriggerKind};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

type Relations = BTreeSet<Relation>;

/// Pairs of relations of which the first can cause the second.
#[derive(Default)]
pub(super) struct Blocks {
    /// Queues with a receiver, and tables that a service follows or selects from.
    pub read: Relations,
    /// Relations that only requests from outside write.
    pub requested: Relations,
    /// Maps each table or queue to the relations that its consumers write.
    by_readers: BTreeMap<Relation, Relations>,
    /// Extends `by_readers` by the relations that one trigger writes together.
    later: BTreeMap<Relation, Relations>,
    /// The same by way of others, for the causes that were asked for.
    reached: RefCell<BTreeMap<Relation, Relations>>,
}

impl Blocks {
    pub fn of(design: &Design<'_>) -> Blocks {
        let (mut blocks, mut written_unasked) = (Blocks::default(), Relations::new());
        for block in &design.blocks {
            let (reads, writes) = reads_and_writes(design, block);
            // A service can keep in its memory what one trigger reads, and write it in another one.
            let mut consequences = writes.clone();
            if !block.service.memory.is_empty() {
                let siblings = design.blocks_of(block.block.service);
                consequences.extend(siblings.flat_map(|sibling| reads_and_writes(design, sibling).1));
            }
            for read in &reads {
                blocks.by_readers.entry(*read).or_default().extend(&consequences);
                blocks.later.entry(*read).or_default().extend(&consequences);
            }
            for written in &writes {
                blocks.later.entry(*written).or_default().extend(&writes);
            }
            blocks.read.extend(reads);
            match block.is_input() || block.is_handler() {
                true => blocks.requested.extend(writes),
                false => written_unasked.extend(writes),
            }
        }
        blocks.requested.retain(|relation| !written_unasked.contains(relation));
        blocks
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

/// Of a block and of the handlers that it calls, at any depth.
fn reads_and_writes<'d>(design: &'d Design<'_>, first: &'d BlockFacts<'_>) -> (Relations, Relations) {
    let (mut called, mut next) = (vec![first.block], 0);
    let (mut reads, mut writes) = (Relations::new(), Relations::new());
    while let Some(block) = design
        .blocks
        .iter()
        .find(|facts| called.get(next) == Some(&facts.block))
    {
        next += 1;
        reads.extend(block.sources());
        writes.extend(block.targets());
        for step in &block.steps {
            match *step.request {
                Request::Redrive { to, .. } => writes.extend([Relation::Queue(to)]),
                Request::CallService { service, trigger, .. }
                    if !called.contains(&TriggerBlock { service, trigger }) =>
                {
                    called.push(TriggerBlock { service, trigger });
                }
                _ => {}
            }
        }
    }
    if let TriggerKind::Receive { queue, .. } = *first.kind
        && let Exhausted::Dead(dead) = design.scenario.program.queues[usize::from(queue)].exhausted
    {
        writes.insert(Relation::Queue(dead));
    }
    (reads, writes)
}
