//! Outside parties (bank, mail service): their effects cannot be rolled back.
//!
//! A unique constraint is an idempotency key: a repeated call succeeds without another effect.

use crate::base::fact::{Change, Fact, Log, Stamp};
use crate::base::value::{Row, Value};
use crate::model::expression::{ErrorClass, Failure, SqlType, cast};
use crate::model::program::Outside;
use rpds::RedBlackTreeMap;

#[derive(Clone, Debug)]
pub(super) struct OutsideState {
    effects: Log<Fact>,
    /// Used idempotency keys: index of the constraint, values.
    keys: RedBlackTreeMap<(u16, Vec<Value>), ()>,
    /// Calls that had a used key. No later step depends on this number.
    pub dropped_calls: usize,
}

impl OutsideState {
    pub fn new() -> OutsideState {
        OutsideState {
            effects: Log::new(),
            keys: RedBlackTreeMap::new(),
            dropped_calls: 0,
        }
    }

    pub fn facts(&self) -> &Log<Fact> {
        &self.effects
    }

    /// Records the effect unless its idempotency key was used before. Both cases succeed.
    pub fn call(&mut self, outside: &Outside, row: &Row, stamp: Stamp) -> Result<Value, Failure> {
        let row = stored(outside, row);
        if let Some(reason) = outside.reason_to_refuse(&row) {
            return Err(Failure::new(ErrorClass::Refused, reason));
        }
        let keys: Vec<(u16, Vec<Value>)> = keys(outside, &row).collect();
        if keys.iter().any(|key| self.keys.contains_key(key)) {
            self.dropped_calls += 1;
            return Ok(Value::Null);
        }
        for key in keys {
            self.keys.insert_mut(key, ());
        }
        let identity = self.effects.len() as u64 + 1;
        self.effects.push(Fact {
            identity,
            change: Change::Insert,
            row,
            stamp,
            commit: 0,
        });
        Ok(Value::Null)
    }
}

/// The row with each value in the form of its declared type, as a table would store it. No value is refused.
fn stored(outside: &Outside, row: &Row) -> Row {
    let mut values = row.values().to_vec();
    for (column, value) in outside.record.columns.iter().zip(&mut values) {
        let is_rounded = matches!(
            (&*value, column.kind),
            (Value::Numeric(_), SqlType::Int | SqlType::BigInt)
        );
        if is_rounded && let Ok(whole) = cast(value, SqlType::BigInt) {
            *value = whole;
        }
        if let Ok(stored) = column.stored(value.clone()) {
            *value = stored;
        }
    }
    Row::new(outside.record.names.clone(), values)
}

fn keys<'a>(outside: &'a Outside, row: &'a Row) -> impl Iterator<Item = (u16, Vec<Value>)> + 'a {
    outside.record.uniques.iter().enumerate().filter_map(|(index, unique)| {
        let values: Vec<Value> = unique
            .columns
            .iter()
            .map(|c| row.values()[usize::from(*c)].clone())
            .collect();
        (!values.contains(&Value::Null)).then_some((index as u16, values))
    })
}
