//! Publishing: capacity limits and deduplication.

use super::context::Context;
use super::message::group;
use super::{Broker, BrokerEvent, HandleOutcome, Message};
use crate::base::fact::{Change, Fact, Stamp};
use crate::base::value::{Millis, Name, Row, Value};
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{Dedupe, QueueSchema};

impl Broker {
    /// Refuses a message if the queue is full. A duplicate needs no room.
    pub fn check_capacity(&self, schemas: &[QueueSchema], queue: u16, row: &Row, now: Millis) -> HandleOutcome {
        let schema = &schemas[usize::from(queue)];
        if !self.has_room(schemas, queue) && self.duplicate_of(schema, queue, row, now).is_none() {
            let detail = format!("queue {} is full", schema.name);
            return Err(Failure::new(ErrorClass::Refused, detail));
        }
        Ok(())
    }

    /// False if the queue has as many messages as its capacity allows, and does not drop its oldest one.
    pub(super) fn has_room(&self, schemas: &[QueueSchema], queue: u16) -> bool {
        self.has_room_for(schemas, queue, 1)
    }

    pub(super) fn has_room_for(&self, schemas: &[QueueSchema], queue: u16, more: usize) -> bool {
        self.drops_oldest(schemas, queue) || self.is_within_capacity(schemas, queue, more)
    }

    pub(super) fn is_within_capacity(&self, schemas: &[QueueSchema], queue: u16, more: usize) -> bool {
        let (rules, state) = (&schemas[usize::from(queue)].rules, self.queue(queue));
        let counted = match rules.capacity_of_ready {
            true => state.ready.len(),
            false => state.message_count(),
        };
        rules
            .capacity
            .is_none_or(|capacity| counted + more <= capacity as usize)
    }

    /// Stores a message and returns its number within the queue; for a duplicate, the number of the original.
    ///
    /// Errors: as [`Broker::check_capacity`].
    pub fn publish(
        &mut self,
        schemas: &[QueueSchema],
        queue: u16,
        row: Row,
        after: Option<Millis>,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> Result<u32, Failure> {
        self.check_capacity(schemas, queue, &row, stamp.at)?;
        Ok(self.enqueue(queue, row, after, &mut Context { schemas, stamp, events }))
    }

    /// As [`Broker::publish`], without the limit on capacity.
    pub(super) fn enqueue(&mut self, queue: u16, row: Row, after: Option<Millis>, context: &mut Context) -> u32 {
        let schema = context.schema(queue);
        if let Some(message) = self.duplicate_of(schema, queue, &row, context.stamp.at) {
            match row.get("id").is_some_and(|id| *id != Value::Null) {
                true => self.note_unlike_copy(queue, message, row, context.stamp),
                false => self.note_other_group(queue, message, row, context.stamp),
            }
            context.events.push(BrokerEvent::Copy { queue, message });
            return message;
        }
        self.append(queue, row, after, context)
    }

    fn note_unlike_copy(&mut self, queue: u16, original: u32, row: Row, stamp: Stamp) {
        let state = &mut self.queues[usize::from(queue)];
        if state.acceptance_of(original.into()).is_some_and(|fact| fact.row != row) {
            state.unlike_copies.push(acceptance(original, row, stamp));
        }
    }

    /// A message with the body of one in another group is no copy of it. The queue has accepted it, and will never deliver it.
    fn note_other_group(&mut self, queue: u16, original: u32, row: Row, stamp: Stamp) {
        let state = &mut self.queues[usize::from(queue)];
        let is_known = |fact: &Fact| fact.identity >= u64::from(original) && fact.row == row;
        if !state.accepted.iter().any(is_known) {
            let number = state.next_message();
            state.accepted.push(acceptance(number, row, stamp));
            state.gone += 1;
        }
    }

    /// As [`Broker::enqueue`], also for a duplicate.
    pub(super) fn append(&mut self, queue: u16, row: Row, after: Option<Millis>, context: &mut Context) -> u32 {
        let number = self.queues[usize::from(queue)].next_message();
        let mut message = self.store(context.schema(queue), (queue, number), row, context.stamp);
        if let Some(after) = after.filter(|_| self.settings.queue(queue).age_begins_when_due) {
            message.expires_at = message.expires_at.map(|at| at.saturating_add(after));
        }
        context.events.extend(message.expiry(queue));
        let message = match self.append_to_partition(context.schemas, queue, message) {
            Ok(()) => {
                self.assign(queue, context);
                return number;
            }
            Err(message) => message,
        };
        let target = &mut self.queues[usize::from(queue)];
        match after {
            Some(after) => {
                let due = context.after(after);
                target.delay(message, due);
                context.events.push(BrokerEvent::Delayed {
                    queue,
                    message: number,
                    due,
                });
            }
            None => {
                target.ready.insert(message);
                self.assign(queue, context);
            }
        }
        self.drop_overflow(queue, context);
        number
    }

    /// Records the fact and builds the message; the caller puts it into the queue.
    pub(super) fn store(
        &mut self,
        schema: &QueueSchema,
        (queue, number): (u16, u32),
        row: Row,
        stamp: Stamp,
    ) -> Message {
        self.remember_id(schema, (queue, number), &row, stamp.at);
        let target = &mut self.queues[usize::from(queue)];
        target.accepted.push(acceptance(number, row.clone(), stamp));
        Message {
            number,
            group: group(schema, &row),
            row,
            deliveries: 0,
            ready_by: stamp.event,
            origin: (queue, number),
            expires_at: schema.rules.expires.map(|time| stamp.at.saturating_add(time)),
        }
    }

    /// The original of a duplicate, by the queue's deduplication rule.
    pub(super) fn duplicate_of(&self, schema: &QueueSchema, queue: u16, row: &Row, now: Millis) -> Option<u32> {
        let rule = schema.rules.dedupe?;
        let state = self.queue(queue);
        let (number, at) = state.known_ids.get(&self.id_of(queue, row)?).copied()?;
        let counts = match rule {
            Dedupe::Within(window) => now < at.saturating_add(window),
            Dedupe::WhileQueued => state.has(number),
            Dedupe::Last(count) => state.accepted_count() < number.saturating_add(count),
        };
        counts.then_some(number)
    }

    /// The value by which a queue recognises a duplicate.
    fn id_of(&self, queue: u16, row: &Row) -> Option<Value> {
        let id = row.get("id").filter(|id| **id != Value::Null).cloned();
        id.or_else(|| self.settings.queue(queue).dedupes_by_content.then(|| body(row)))
    }

    /// Starts the time in which a queue knows the id of a message.
    pub(super) fn remember_id(&mut self, schema: &QueueSchema, (queue, number): (u16, u32), row: &Row, now: Millis) {
        if let Some(id) = schema.rules.dedupe.and_then(|_| self.id_of(queue, row)) {
            self.queues[usize::from(queue)].known_ids.insert_mut(id, (number, now));
        }
    }
}

fn acceptance(number: u32, row: Row, stamp: Stamp) -> Fact {
    Fact {
        identity: u64::from(number),
        change: Change::Insert,
        row,
        stamp,
        commit: 0,
    }
}

/// The fields of a message without its group.
fn body(row: &Row) -> Value {
    let fields = row.fields().filter(|(name, _)| &***name != "key");
    let (names, values): (Vec<Name>, Vec<Value>) = fields.map(|(name, value)| (name.clone(), value.clone())).unzip();
    Value::Row(Row::new(names.into(), values))
}
