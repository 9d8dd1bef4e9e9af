//! The way of the work from one trigger to the next. A request in an outbox counts for the trigger that stores it.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::{Outbox, outboxes};
use crate::language::outline::Block;
use crate::model::program::design::{BlockFacts, StepFacts};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Relation, Request, TriggerKind};

pub(super) struct Flow<'d> {
    editable: &'d Editable<'d>,
    /// All triggers but those of relays, each with its steps and those that a relay makes for it.
    triggers: Vec<(&'d BlockFacts<'d>, Vec<&'d StepFacts<'d>>)>,
}

impl<'d> Flow<'d> {
    pub fn of(editable: &'d Editable<'d>) -> Flow<'d> {
        let outboxes = outboxes(editable);
        let mut relays = Vec::from_iter(
            outboxes
                .iter()
                .flat_map(|outbox| &outbox.relays)
                .map(|relay| relay.trigger.line),
        );
        relays.dedup();
        let with_steps = |block: &'d BlockFacts<'d>| {
            let relayed = block.steps.iter().flat_map(|step| sends_for(&outboxes, step));
            let relayed = relayed.flat_map(|send| editable.steps_at(send));
            (block, block.steps.iter().chain(relayed).collect())
        };
        let blocks = editable.passes().filter(|block| !relays.contains(&block.line()));
        Flow {
            editable,
            triggers: blocks.map(with_steps).collect(),
        }
    }

    /// The tables, queues and outside parties that a trigger writes to.
    pub fn targets(&self, block: TriggerBlock) -> Vec<Relation> {
        self.steps(block).flat_map(StepFacts::targets).collect()
    }

    pub fn writers(&self, relation: Relation) -> Vec<TriggerBlock> {
        let blocks = self.triggers.iter().map(|(facts, _)| facts.block);
        blocks
            .filter(|block| self.targets(*block).contains(&relation))
            .collect()
    }

    pub fn receivers(&self, queue: u16) -> Vec<TriggerBlock> {
        let receives = |facts: &&BlockFacts<'_>| matches!(facts.kind, TriggerKind::Receive { queue: other, .. } if *other == queue);
        self.editable
            .passes()
            .filter(receives)
            .map(|facts| facts.block)
            .collect()
    }

    /// These triggers, and those that get work from them by messages and calls.
    pub fn reached_from(&self, mut blocks: Vec<TriggerBlock>) -> Vec<TriggerBlock> {
        let mut done = 0;
        while let Some(block) = blocks.get(done).copied() {
            for next in self.steps(block).flat_map(|step| self.takers(step)) {
                blocks.extend(Some(next).filter(|next| !blocks.contains(next)));
            }
            done += 1;
        }
        blocks
    }

    /// True if these triggers, or one that they give work to, write to the relation.
    pub fn leads_to(&self, blocks: Vec<TriggerBlock>, relation: Relation) -> bool {
        let writers = self.writers(relation);
        self.reached_from(blocks).iter().any(|block| writers.contains(block))
    }

    fn takers(&self, step: &StepFacts<'_>) -> Vec<TriggerBlock> {
        if let Request::CallService { service, trigger, .. } = *step.request {
            return vec![TriggerBlock { service, trigger }];
        }
        let receivers = |target| match target {
            Relation::Queue(queue) => self.receivers(queue),
            _ => Vec::new(),
        };
        step.targets().into_iter().flat_map(receivers).collect()
    }

    fn steps(&self, block: TriggerBlock) -> impl Iterator<Item = &'d StepFacts<'d>> {
        let found = self.triggers.iter().filter(move |(facts, _)| facts.block == block);
        found.flat_map(|(_, steps)| steps.iter().copied())
    }
}

/// The lines of a relay that send what this step stores.
fn sends_for<'d>(outboxes: &[Outbox<'d>], step: &StepFacts<'_>) -> Vec<&'d Block<'d>> {
    let of_outbox = |outbox: &Outbox<'d>| {
        let insert = outbox.inserts.iter().find(|insert| insert.line == step.line)?;
        Some(outbox.sends_of(insert).unwrap_or_else(|| outbox.relay().sends.clone()))
    };
    outboxes.iter().find_map(of_outbox).unwrap_or_default()
}

/// The line of a trigger.
pub(super) fn line_of<'d>(editable: &'d Editable<'d>, block: TriggerBlock) -> Option<&'d Block<'d>> {
    let facts = editable.passes().find(|facts| facts.block == block)?;
    editable.path_to(facts.line()).get(1).copied()
}
