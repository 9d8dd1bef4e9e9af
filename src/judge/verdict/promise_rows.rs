//! The scope in which the expressions of promises are evaluated.

use super::evidence::Evidence;
use super::queries::{QueryResults, rows_of};
use crate::base::value::{Millis, Row, Value};
use crate::model::expression::{Failure, Query, Scope, Slot};
use crate::model::program::{CAUSE, EFFECT, OWN};
use std::rc::Rc;

/// The rows that a promise's expression refers to; missing ones are null.
#[derive(Clone, Copy, Default)]
pub(crate) struct PromiseRows<'a> {
    pub effect: Option<&'a Row>,
    pub cause: Option<&'a Row>,
    pub own: Option<&'a Row>,
    pub now: Millis,
    /// The tables of selects; without them a select has no rows.
    pub(super) evidence: Option<&'a dyn Evidence>,
    pub(super) results: Option<&'a QueryResults>,
}

impl<'a> PromiseRows<'a> {
    /// Returns a scope without rows.
    pub fn at(now: Millis) -> PromiseRows<'a> {
        PromiseRows {
            now,
            ..PromiseRows::default()
        }
    }

    /// Returns a scope without rows, in which selects read the end of a run.
    pub fn of(evidence: &'a dyn Evidence) -> PromiseRows<'a> {
        PromiseRows {
            evidence: Some(evidence),
            ..PromiseRows::at(evidence.now())
        }
    }

    /// Adds the row of a slot.
    pub fn with(mut self, slot: Slot, row: &'a Row) -> PromiseRows<'a> {
        match slot {
            EFFECT => self.effect = Some(row),
            CAUSE => self.cause = Some(row),
            _ => self.own = Some(row),
        }
        self
    }
}

impl Scope for PromiseRows<'_> {
    fn local(&self, slot: Slot) -> Value {
        #[cfg(test)]
        super::tests::ROW_READS.set(super::tests::ROW_READS.get() + 1);
        let row = match slot {
            EFFECT => self.effect,
            CAUSE => self.cause,
            OWN => self.own,
            _ => None,
        };
        row.map_or(Value::Null, |row| Value::Row(row.clone()))
    }

    fn now(&self) -> Millis {
        self.now
    }

    fn query(&self, query: &Rc<Query>, parameters: Vec<Value>) -> Result<Rc<Vec<Value>>, Failure> {
        match (self.evidence, self.results) {
            (Some(evidence), Some(results)) => results.of(evidence, query, parameters),
            (Some(evidence), None) => rows_of(evidence, query, &parameters),
            (None, _) => Ok(Rc::default()),
        }
    }
}
