//! The one reading of a design: its handlers, their steps and transactions, and the roles of its parts.
//!
//! Picture, verdict, offers, switches and review all ask the [`Design`]. It is computed from the compiled program and the promises, by
//! structure and by the flow of values. So neither a name nor a spelling changes an answer.
//!
//! | role | is |
//! |---|---|
//! | counted | a table whose rows a promise counts. It has business data, and is no inbox or outbox |
//! | inbox | a table in which each handler that writes it learns whether it has seen its message before |
//! | relay | a block that reads the rows of a table, and sends their fields |
//! | outbox | a table that a relay empties on its own, where that relay writes to a counted table only the answer to a call |
//! | worker | a service that gets all its work from tables |
//! | status | a column whose written texts the steps set and ask for |
//! | only written | a table whose rows decide nothing, such as an audit log |

mod block;
mod inbox;
mod jobs;
mod relay;
mod status;
mod step;
mod usage;
mod variables;

pub(crate) use block::BlockFacts;
pub(crate) use step::{StepFacts, WriteKind, operands};
pub use usage::only_written_tables;

use super::routes::TriggerBlock;
use super::{Relation, Scenario, TriggerKind};
use crate::base::value::Name;

pub struct Design<'p> {
    pub scenario: &'p Scenario,
    /// In the order of the text. A method, which is a handler that no `call` names, is only a part of the blocks that run it.
    pub(crate) blocks: Vec<BlockFacts<'p>>,
}

impl<'p> Design<'p> {
    pub fn of(scenario: &'p Scenario) -> Design<'p> {
        let program = &*scenario.program;
        let blocks = TriggerBlock::all(program).filter(|block| !block.is_method(program));
        Design {
            scenario,
            blocks: blocks.map(|block| BlockFacts::of(scenario, block)).collect(),
        }
    }

    pub(crate) fn blocks_of(&self, service: u16) -> impl Iterator<Item = &BlockFacts<'p>> {
        self.blocks.iter().filter(move |facts| facts.block.service == service)
    }

    pub(crate) fn steps(&self) -> impl Iterator<Item = &StepFacts<'p>> {
        self.blocks.iter().flat_map(|block| &block.steps)
    }

    pub fn is_counted(&self, table: Relation) -> bool {
        usage::is_counted(self.scenario, table)
    }

    pub fn is_inbox(&self, table: Relation) -> bool {
        let inserts = Vec::from_iter(self.steps().filter(|step| step.inserts_into(table)));
        !inserts.is_empty() && inserts.iter().all(|insert| insert.inbox == Some(table))
    }

    pub fn is_outbox(&self, table: Relation) -> bool {
        self.blocks.iter().any(|block| self.outbox_of(block) == Some(table))
    }

    /// The outbox whose relay is this block.
    pub(crate) fn outbox_of(&self, block: &BlockFacts<'p>) -> Option<Relation> {
        if !block.is_standing() && !matches!(block.kind, TriggerKind::At { times: 2.., .. }) {
            return None;
        }
        let table = block.relay()?.table;
        let own_work = block.steps.iter().filter(|step| !block.records_answer(step, table));
        let writes_business_data = own_work
            .flat_map(StepFacts::targets)
            .any(|target| self.is_counted(target));
        let is_filled = self.steps().any(|step| step.inserts_into(table));
        (is_filled && !writes_business_data && !self.is_counted(table)).then_some(table)
    }

    /// The services that are nothing but the relay of an outbox.
    pub fn relays(&self) -> impl Iterator<Item = Name> {
        let services = (0..).zip(&self.scenario.program.services);
        let relays = services.filter(|(service, _)| {
            self.is_worker(*service) && self.blocks_of(*service).all(|block| self.outbox_of(block).is_some())
        });
        relays.map(|(_, service)| service.name.clone())
    }

    pub fn is_worker(&self, service: u16) -> bool {
        let is_asked = self.blocks_of(service).any(BlockFacts::is_asked);
        !is_asked && self.blocks_of(service).any(|block| block.source().is_some())
    }

    /// True if a block works on the rows of this table without being called or sent a message.
    pub(crate) fn is_handed_on(&self, table: Relation) -> bool {
        let mut takers = self.blocks.iter().filter(|block| block.takes_over(table));
        takers.any(|block| !block.receives() && !block.is_handler())
    }

    /// True if it has more loops that write within one transaction than an earlier design.
    pub(crate) fn shares_more_transactions_than(&self, earlier: &Design<'_>) -> bool {
        self.loops_in_transactions() > earlier.loops_in_transactions()
    }

    fn loops_in_transactions(&self) -> usize {
        self.blocks.iter().map(BlockFacts::loops_in_transaction).sum()
    }
}
