//! State and facts that a verdict depends on.

use crate::base::fact::{Fact, Log};
use crate::base::value::{Millis, Row, Value};
use crate::engine::simulation::Attempts;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{Program, Relation};
use crate::model::sql::Select;

/// State at the end of a run, and the facts of the whole run.
pub trait Evidence {
    /// The time at which the run ended.
    fn now(&self) -> Millis;
    /// All facts of a [`Relation::Table`], [`Relation::Queue`] or [`Relation::Outside`], in their order. Never called for others.
    fn facts(&self, relation: Relation) -> &Log<Fact>;
    /// Each message that `dedupe` has dropped although it differs from its original, with that original.
    fn unlike_copies(&self, _queue: u16) -> Vec<(&Fact, &Fact)> {
        Vec::new()
    }
    /// The committed rows of a table, by ascending identity.
    fn rows(&self, database: u16, table: u16) -> Vec<(u64, Row)>;
    /// The identities of the rows that open transactions have changed.
    fn changing(&self, database: u16, table: u16) -> Vec<u64>;
    /// The messages of a queue that are ready, in flight or delayed, in the order of their acceptance.
    fn messages(&self, queue: u16) -> Vec<QueuedMessage>;
    /// The dead letters of this queue, except those that were redriven.
    fn given_up(&self, program: &Program, queue: u16) -> Vec<QueuedMessage>;
    /// Runs a select on committed rows.
    fn select(&self, database: u16, select: &Select) -> Result<Vec<Row>, Failure>;
    /// Runs a select that has parameters. Evidence that cannot bind them keeps this default.
    fn select_with(&self, database: u16, select: &Select, parameters: &[Value]) -> Result<Vec<Row>, Failure> {
        match parameters {
            [] => self.select(database, select),
            _ => Err(Failure::new(ErrorClass::Error, "parameters are not supported")),
        }
    }
    /// The rows and messages that a service still tries to process.
    fn attempts(&self, program: &Program) -> Attempts;
}

/// A message in a queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueuedMessage {
    /// Identity in the facts of this queue; another unique number if another queue accepted the message.
    pub identity: u64,
    /// The queue that first accepted the message, and its identity there. Differs for messages in a dead-letter queue.
    pub origin: (u16, u64),
    pub row: Row,
    pub deliveries: u32,
    /// Ready, but not delivered before an earlier message of its group is done.
    pub held_back: bool,
}
