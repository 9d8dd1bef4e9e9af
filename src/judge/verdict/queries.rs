//! Selects in the conditions of promises. They read the committed rows at the end of the run.

use super::Evidence;
use crate::base::value::Value;
use crate::model::expression::{Failure, Query, several_rows};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

type Rows = Result<Rc<Vec<Value>>, Failure>;

/// The results of selects, by their parameters. A condition is evaluated for each row of its set.
#[derive(Default)]
pub(super) struct QueryResults(RefCell<Vec<(Rc<Query>, ByParameters)>>);

type ByParameters = BTreeMap<Vec<Value>, Rows>;

impl QueryResults {
    pub fn of(&self, evidence: &dyn Evidence, query: &Rc<Query>, parameters: Vec<Value>) -> Rows {
        let mut known = self.0.borrow_mut();
        let position = known.iter().position(|(other, _)| Rc::ptr_eq(other, query));
        let position = position.unwrap_or_else(|| {
            known.push((Rc::clone(query), BTreeMap::new()));
            known.len() - 1
        });
        // Cache a failure for all parameters: one failure leaves the promise unchecked, and hitting the step limit again is slow.
        let results = &mut known[position].1;
        if let Some(Err(failure)) = results.get(&[][..]) {
            return Err(failure.clone());
        }
        let rows = results.entry(parameters);
        let rows = rows
            .or_insert_with_key(|parameters| rows_of(evidence, query, parameters))
            .clone();
        if rows.is_err() {
            results.insert(Vec::new(), rows.clone());
        }
        rows
    }

    pub fn failure(&self) -> Option<Failure> {
        let known = self.0.borrow();
        let mut results = known.iter().flat_map(|(_, results)| results.values());
        results.find_map(|rows| rows.clone().err())
    }
}

pub(super) fn rows_of(evidence: &dyn Evidence, query: &Query, parameters: &[Value]) -> Rows {
    let rows = evidence.select_with(query.database, &query.select, parameters)?;
    match query.is_scalar && rows.len() > 1 {
        true => Err(several_rows()),
        false => Ok(Rc::new(rows.into_iter().map(Value::Row).collect())),
    }
}
