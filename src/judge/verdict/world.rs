//! Implements [`Evidence`] for the simulated world.

use super::evidence::{Evidence, QueuedMessage};
use crate::base::fact::{Fact, Log};
use crate::base::sorting::SharedSort;
use crate::base::value::{Millis, Row, Value};
use crate::engine::broker::Message;
use crate::engine::simulation::{Attempts, World};
use crate::model::expression::{Failure, Scope, Slot};
use crate::model::program::{Program, Relation};
use crate::model::sql::Select;

impl Evidence for World {
    fn now(&self) -> Millis {
        World::now(self)
    }

    fn facts(&self, relation: Relation) -> &Log<Fact> {
        World::facts(self, relation)
    }

    fn unlike_copies(&self, queue: u16) -> Vec<(&Fact, &Fact)> {
        self.queue(queue).unlike_copies().collect()
    }

    fn rows(&self, database: u16, table: u16) -> Vec<(u64, Row)> {
        World::rows(self, database, table)
    }

    fn changing(&self, database: u16, table: u16) -> Vec<u64> {
        let pending = self.pending(database, table).into_iter();
        pending.map(|row| row.identity).collect()
    }

    fn messages(&self, queue: u16) -> Vec<QueuedMessage> {
        let present = self.queue(queue).present();
        let mut messages: Vec<QueuedMessage> = present
            .map(|message| QueuedMessage {
                held_back: self.queue(queue).is_held_back(message.number),
                ..queued(queue, message)
            })
            .collect();
        messages.sort_shared_by_key(|message| message.identity);
        messages
    }

    fn given_up(&self, program: &Program, queue: u16) -> Vec<QueuedMessage> {
        let dead = self.dead_letters(program, queue).into_iter();
        dead.map(|message| queued(queue, message)).collect()
    }

    fn select(&self, database: u16, select: &Select) -> Result<Vec<Row>, Failure> {
        self.select_with(database, select, &[])
    }

    fn select_with(&self, database: u16, select: &Select, parameters: &[Value]) -> Result<Vec<Row>, Failure> {
        let scope = SelectScope {
            parameters,
            now: World::now(self),
        };
        self.database(database).select(select, &scope)
    }

    fn attempts(&self, program: &Program) -> Attempts {
        World::attempts(self, program)
    }
}

/// The outer scope of a promise's select.
struct SelectScope<'a> {
    parameters: &'a [Value],
    now: Millis,
}

impl Scope for SelectScope<'_> {
    fn parameter(&self, slot: Slot) -> Value {
        self.parameters.get(usize::from(slot)).cloned().unwrap_or(Value::Null)
    }

    fn now(&self) -> Millis {
        self.now
    }
}

fn queued(queue: u16, message: &Message) -> QueuedMessage {
    let (accepted_by, number) = message.origin;
    let identity = if accepted_by == queue { number } else { message.number };
    QueuedMessage {
        identity: u64::from(identity),
        origin: (accepted_by, u64::from(number)),
        row: message.row.clone(),
        deliveries: message.deliveries,
        held_back: false,
    }
}
