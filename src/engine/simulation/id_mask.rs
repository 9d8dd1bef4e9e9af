//! Hides ids that were just drawn from the watch for repeated work.
//!
//! A program that only stores, sends and looks up its ids treats all new ones alike. An older id stays visible: work on it shrinks a backlog.

use super::world::{DrawCounts, IdMask, Payload, World};
use crate::base::value::{Row, Value};
use crate::model::expression::{Expr, Function};
use crate::model::program::{Program, Request};
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The ids of one generator that were drawn in some span of a run. Each is a prefix and a number.
struct IdRange {
    prefix: String,
    radix: u32,
    numbers: RangeInclusive<u64>,
}

/// All ids that were drawn in some span of a run.
#[derive(Default)]
pub(super) struct NewIds(Vec<IdRange>);

impl IdRange {
    /// Removes the number of each such id, also within a longer text.
    fn masked(&self, text: &str) -> String {
        let mut parts = text.split(&self.prefix);
        let mut masked = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let rest = part.trim_start_matches(|letter: char| letter.is_digit(self.radix));
            let number = u64::from_str_radix(&part[..part.len() - rest.len()], self.radix);
            let is_new = number.is_ok_and(|number| self.numbers.contains(&number));
            let begins_word = !masked.ends_with(char::is_alphanumeric);
            masked.push_str(&self.prefix);
            masked.push_str(if is_new && begins_word { rest } else { part });
        }
        masked
    }
}

impl NewIds {
    fn masked(&self, value: &Value) -> Value {
        match value {
            _ if self.0.is_empty() => value.clone(),
            Value::Text(text) => Value::text(self.0.iter().fold(text.to_string(), |text, ids| ids.masked(&text))),
            Value::Row(row) => Value::Row(self.masked_row(row)),
            Value::List(items) => Value::List(Rc::new(items.iter().map(|item| self.masked(item)).collect())),
            _ => value.clone(),
        }
    }

    pub fn masked_row(&self, row: &Row) -> Row {
        Row::new(
            row.names().clone(),
            row.values().iter().map(|value| self.masked(value)).collect(),
        )
    }
}

impl World {
    pub(super) fn draw_counts(&self) -> DrawCounts {
        DrawCounts {
            events: self.events,
            at: self.now,
            fresh: self.fresh.clone(),
            uuids: self.databases.iter().map(|database| database.drawn_uuids()).collect(),
        }
    }

    pub(super) fn ids_since(&self, earlier: &DrawCounts, mask: &IdMask) -> NewIds {
        let mut ranges = Vec::new();
        for (prefix, &count) in &self.fresh {
            let before = earlier.fresh.get(prefix).copied().unwrap_or(0);
            ranges.extend((count > before).then(|| IdRange {
                prefix: format!("{prefix}-"),
                radix: 10,
                numbers: before.unsigned_abs() + 1..=count.unsigned_abs(),
            }));
        }
        for (database, &before) in self.databases.iter().zip(&earlier.uuids) {
            if database.drawn_uuids() > before {
                ranges.extend(database.uuid_prefixes().map(|prefix| IdRange {
                    prefix,
                    radix: 16,
                    numbers: before + 1..=database.drawn_uuids(),
                }));
            }
        }
        ranges.retain(|ids| !mask.rules.literals.iter().any(|text| text.contains(&ids.prefix)));
        NewIds(ranges)
    }

    /// Lets ids grow old: each is hidden for half a quiet period at least, and for a whole one at most.
    pub(super) fn age_ids(&mut self) {
        let Some(watch) = &self.watch else { return };
        if watch
            .mask
            .as_ref()
            .is_none_or(|mask| self.events - mask.newer.events < watch.quiet_events / 2)
        {
            return;
        }
        let counts = self.draw_counts();
        if let Some(mask) = self.mask_mut() {
            mask.older = std::mem::replace(&mut mask.newer, counts);
        }
    }

    pub(super) fn mask(&self) -> Option<&IdMask> {
        self.watch
            .as_ref()?
            .mask
            .as_deref()
            .filter(|mask| mask.from <= self.events)
    }

    pub(super) fn mask_mut(&mut self) -> Option<&mut IdMask> {
        self.watch.as_mut()?.mask.as_deref_mut()
    }

    /// Returns the values without their new ids; `None` if they have none.
    pub(super) fn masked(&mut self, values: &[Value]) -> Option<Vec<Value>> {
        let mask = self.mask()?;
        let ids = self.ids_since(&mask.older, mask);
        let masked = Vec::from_iter(values.iter().map(|value| ids.masked(value)));
        self.note_masking(values, masked)
    }

    /// The same for the values of a request.
    pub(super) fn masked_payload(
        &mut self,
        payload: &Payload,
        request: &Request,
        program: &Program,
    ) -> Option<Vec<Value>> {
        self.mask()?;
        match (payload, request) {
            (Payload::Row(row), Request::Publish { fields, .. }) => {
                let mut values = self.masked(row.values()).unwrap_or_else(|| row.values().to_vec());
                for (name, value) in row.names().iter().zip(&mut values) {
                    let is_generated = fields.iter().any(|(field, expr)| field == name && generates(expr));
                    if is_generated && *value != Value::Null && !program.may_read_message_field(name) {
                        *value = Value::Int(0);
                    }
                }
                self.note_masking(row.values(), values)
            }
            (Payload::Row(row), _) => self.masked(row.values()),
            (Payload::Sql(values), _) => self.masked(values),
            (Payload::Arguments(values), _) => self.masked(values),
            _ => None,
        }
    }

    fn note_masking(&mut self, values: &[Value], masked: Vec<Value>) -> Option<Vec<Value>> {
        if masked == values {
            return None;
        }
        self.mask_mut()?.used_at = Some(self.events);
        Some(masked)
    }

    /// True if the watch has taken work with different ids for the same.
    pub(crate) fn has_masked_ids(&self) -> bool {
        self.mask().is_some_and(|mask| mask.used_at.is_some())
    }
}

fn generates(expr: &Expr) -> bool {
    expr.calls(&|function| matches!(function, Function::Now | Function::Fresh))
}
