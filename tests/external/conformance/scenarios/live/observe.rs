//! Reads what the servers have stored.

use super::super::broker::{StoredMessage, row_of};
use super::super::protocol::{Answer, encode};
use super::super::scheduler::ObservedWorld;
use super::process::BROKER;
use super::stage::Stage;
use crashpoint::base::value::Row;
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::model::expression::ErrorClass;
use serde::Deserialize;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

/// The content of a message.
#[derive(Deserialize)]
pub struct Body {
    /// Number of its publish in the run.
    publish: usize,
    pub fields: BTreeMap<String, Json>,
}

impl Body {
    pub fn write(publish: usize, row: &Row) -> String {
        let fields: BTreeMap<&str, Json> = row.fields().map(|(name, value)| (&**name, encode(value))).collect();
        json!({ "publish": publish, "fields": fields }).to_string()
    }

    pub fn read(text: &str) -> Result<Body, String> {
        serde_json::from_str(text).map_err(|error| format!("a message is unreadable: {error}"))
    }
}

#[derive(Clone, Deserialize)]
pub struct Stored {
    id: String,
    body: String,
    redelivered: bool,
}

impl PartialEq for Stored {
    fn eq(&self, other: &Stored) -> bool {
        (&self.id, &self.body) == (&other.id, &other.body)
    }
}

#[derive(Deserialize)]
struct Contents {
    accepted: Vec<Stored>,
    remaining: Vec<Stored>,
    dead: Vec<Stored>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct BrokerState {
    queues: Vec<Contents>,
    in_doubt: bool,
}

impl Stage {
    fn observe(&self, change: impl FnOnce(&mut ObservedWorld)) {
        self.observed.borrow_mut().as_mut().map(change);
    }

    pub fn take_effect(&self, outside: u16, row: Row) -> Answer {
        match self.effects.borrow_mut().apply(outside, &row) {
            Ok(true) => self.observe(|world| world.outside(outside, row, self.next_number(), self.now())),
            Ok(false) => {}
            Err(refusal) => return Answer::failed(ErrorClass::Refused, refusal),
        }
        Answer::Ok(Json::Null)
    }

    pub async fn collect_rows(&self, database: u16) -> Result<(), String> {
        let changes = self.admin.read_committed(usize::from(database), &self.program).await;
        let changes = changes.map_err(|error| error.to_string())?;
        self.observe(|world| world.committed(database, changes, self.stamp()));
        Ok(())
    }

    /// Kafka has no record of a message that it has deleted.
    pub async fn collect_before_expiry(&self) -> Result<(), String> {
        if self.system == "kafka" && !self.run.down.borrow().contains(&BROKER) {
            self.collect_messages().await?;
        }
        Ok(())
    }

    async fn collect_messages(&self) -> Result<BrokerState, String> {
        let state = self.broker.call("read", self.layout()).await?;
        let state: BrokerState = serde_json::from_value(state).map_err(|error| error.to_string())?;
        let mut accepted = self.run.accepted.borrow_mut();
        for (queue, contents) in (0..).zip(&state.queues) {
            let known = accepted.entry(queue).or_default();
            for stored in &contents.accepted {
                if !known.contains(stored) {
                    known.push(stored.clone());
                }
            }
        }
        Ok(state)
    }

    /// Returns the final state, after all processes have ended.
    pub async fn finish(&self, ended: Ended) -> Result<ObservedWorld, String> {
        for database in 0..self.program.databases.len() as u16 {
            self.collect_rows(database).await?;
        }
        let state = self.collect_messages().await?;
        let prepared = self.admin.prepared().await.map_err(|error| error.to_string())?;
        let mut world = self.observed.take().ok_or("the state was read twice")?;
        let mut known: Vec<Stored> = Vec::new();
        let mut read = |queue: u16, stored: &Stored| {
            if !known.contains(stored) {
                known.push(stored.clone());
            }
            let body = Body::read(&stored.body)?;
            let message = StoredMessage {
                publication: known.iter().take_while(|other| *other != stored).count() as u32 + 1,
                row: row_of(&self.program, queue, &body.fields),
                redelivered: stored.redelivered,
            };
            Ok::<_, String>((message, self.run.publishes.borrow()[body.publish].1))
        };
        for (queue, accepted) in self.run.accepted.take() {
            let messages: Result<Vec<_>, _> = accepted.iter().map(|stored| read(queue, stored)).collect();
            let mut messages = messages?;
            let partitions = self.stated.queues[usize::from(queue)].get("partitions");
            // Only a partition has an order.
            if partitions.is_some_and(|count| count != "1") {
                messages.sort_by_key(|(_, stamp)| stamp.event);
            }
            (messages.into_iter()).for_each(|(message, stamp)| world.accept(queue, message, stamp));
        }
        for (queue, contents) in (0..).zip(&state.queues) {
            let mut left = Vec::new();
            for stored in contents.remaining.iter().chain(&contents.dead) {
                let (message, _) = read(queue, stored)?;
                world.accept_moved(queue, &message, self.stamp());
                if contents.dead.contains(stored) {
                    world.dead.push((queue, message.publication));
                }
                let counts = self.run.deliveries.borrow();
                let own = counts
                    .iter()
                    .filter(|((of, _, id), _)| *of == queue && *id == stored.id);
                left.push((message, own.map(|(_, count)| *count).max().unwrap_or(0)));
            }
            world.remaining.push(left);
        }
        world.ended = ended;
        world.at = self.now();
        world.waits = state.in_doubt || !prepared.is_empty();
        Ok(world)
    }
}
