//! Compares the keys and message ids of two attempts, by which a unique index or a duplicate filter could have recognised the second.

use super::super::trace_query::{MessageRef, TableAccess};
use super::Fork;
use crate::base::fact::EventId;
use crate::base::value::{Name, Row, Value};
use crate::model::program::Relation;

impl<'s> Fork<'_, 's> {
    /// The key that could identify a repetition but differs between the two attempts: a unique key of the effects, or the id of the
    /// messages that led to them.
    pub(super) fn different_key(&self) -> Option<(Name, Relation)> {
        self.different_key_of_effects().or_else(|| self.different_message_id())
    }

    fn different_key_of_effects(&self) -> Option<(Name, Relation)> {
        let (one, other) = self.rows?;
        let schema = self.trace.program.table_schema(self.relation)?;
        let keys = schema.uniques.iter().filter(|unique| schema.is_chosen(unique));
        let mut columns = keys.flat_map(|unique| &unique.columns);
        let name = columns.find_map(|column| schema.names.get(usize::from(*column)))?;
        equal_but_for(one, other, name).then(|| (name.clone(), self.relation))
    }

    fn different_message_id(&self) -> Option<(Name, Relation)> {
        let one = self.input_fields(self.first)?;
        let other = self.input_fields(self.second)?;
        if !equal_but_for(one, other, "id") {
            return None;
        }

        let (queue, _) = self.input(self.second)?;
        // Two inputs with equal fields are copies only for a receiver that compares ids.
        let are_copies = (self.may_check() && !self.are_different_inputs()) || self.compares_ids(queue);
        are_copies.then(|| ("id".into(), Relation::Queue(queue)))
    }

    /// True if the second attempt has a check in a table, or can have one in memory.
    fn may_check(&self) -> bool {
        !self.checked().is_empty()
            || self
                .trace
                .in_code(self.second, |block, program, _| block.writes_memory(program))
    }

    /// True if the receiver has an inbox, or its queue a duplicate filter.
    fn compares_ids(&self, queue: u16) -> bool {
        let trace = self.trace;
        let checks = self.checked();
        let has_inbox = checks
            .iter()
            .any(|check| trace.access(check.step) == Some(TableAccess::Inserts));
        has_inbox || trace.program.queues[usize::from(queue)].rules.dedupe.is_some()
    }

    /// True if the two effects come from messages with different ids, of which neither repeats the other.
    pub(super) fn are_different_inputs(&self) -> bool {
        self.input_id(self.first) != self.input_id(self.second) && !self.is_repetition()
    }

    /// The queue that accepted a second message with the same id, although it discards duplicates for a time.
    pub(super) fn forgetful_filter(&self) -> Option<Relation> {
        let trace = self.trace;
        let (one, other) = match self.relation {
            Relation::Queue(_) => (trace.handled(self.first)?, trace.handled(self.second)?),
            _ => (self.input(self.first)?, self.input(self.second)?),
        };
        let (queue, _) = one;
        let id = trace.field(one, "id")?;
        let is_copy = one != other && other.0 == queue && trace.field(other, "id") == Some(id);
        let schema = &trace.program.queues[usize::from(queue)];
        if !is_copy || schema.rules.dedupe.is_none() {
            return None;
        }

        // With Artemis the id has not expired: two open transactions both passed the duplicate check.
        if trace.program.settings.broker(schema.broker).duplicate_voids_transaction {
            return None;
        }
        Some(Relation::Queue(queue))
    }

    /// The message whose delivery led to a step.
    fn input(&self, step: EventId) -> Option<MessageRef> {
        let (_, message) = self.trace.delivery(step)?;
        Some(message)
    }

    fn input_fields(&self, step: EventId) -> Option<&'s Row> {
        let (_, fields) = self.trace.message(self.input(step)?)?;
        Some(fields)
    }

    fn input_id(&self, step: EventId) -> Option<&'s Value> {
        self.input_fields(step)?.get("id")
    }
}

/// True if two rows differ only in a key, and have some value beside it.
fn equal_but_for(one: &Row, other: &Row, key: &str) -> bool {
    let mut has_value = false;
    for (name, value) in one.fields() {
        if **name == *key {
            continue;
        }
        if other.get(name) != Some(value) {
            return false;
        }
        has_value |= *value != Value::Null;
    }
    has_value && one.get(key) != other.get(key)
}
