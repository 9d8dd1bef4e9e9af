//! Rows of `union`, and the rounds of a recursive one.

use super::SnapshotReader;
use crate::base::value::{Row, Value};
use crate::engine::database::index::spell_alike;
use crate::model::expression::{Failure, Scope};
use crate::model::sql::Union;
use std::collections::BTreeSet;

/// Steps of finding out whether a row is new.
const DISTINCT_STEPS: u64 = 32;

/// Progress of a union. A union that is not recursive has one round.
#[derive(Default)]
pub(super) struct Rounds {
    /// The rows of the last round; `None` before the first.
    last: Option<Vec<Row>>,
    /// The rows so far, without `all`.
    seen: BTreeSet<Vec<Value>>,
}

impl SnapshotReader<'_> {
    /// The rows of the next round; `None` if there are no more.
    pub(super) fn next_round(
        &self,
        union: &Union,
        rounds: &mut Rounds,
        outer: &dyn Scope,
    ) -> Result<Option<Vec<Row>>, Failure> {
        let repeated = usize::from(union.recursive);
        let (first, last) = union.selects.split_at(union.selects.len() - repeated);
        let (selects, before) = match rounds.last.take() {
            None => (first, Vec::new()),
            Some(before) if union.recursive => (last, before),
            Some(_) => return Ok(None),
        };
        let around = self.working_table.replace(before);
        let mut found = Vec::new();
        for select in selects {
            found.extend(self.sub_select(select, outer)?);
        }
        self.working_table.replace(around);
        if !union.all {
            self.meter.spend(DISTINCT_STEPS * found.len() as u64)?;
            for row in std::mem::take(&mut found) {
                let mut key = row.values().to_vec();
                spell_alike(&mut key, &union.spellings)?;
                if rounds.seen.insert(key) {
                    found.push(row);
                }
            }
        }
        rounds.last = Some(found.clone());
        // A later round of a recursive union sees no rows, so it would find none.
        Ok((!found.is_empty()).then_some(found))
    }
}
