//! `unless SET`: a cause, row or message that has a partner in SET at the end is excused.
//!
//! An excused cause may lack its effect, but still has at most one. An excused row or message is not counted and not compared.

use super::CheckContext;
use super::items::at_end;
use super::join::RowJoin;
use crate::base::value::Row;
use crate::model::program::{CAUSE, OWN, RowSet};

/// The sets of a promise's `unless` lines, which are alternatives.
pub(super) struct Excuses<'a>(Vec<RowJoin<'a>>);

impl<'a> Excuses<'a> {
    pub fn new(context: &'a CheckContext<'a>, unless: &'a [RowSet]) -> Excuses<'a> {
        let join = |set: &'a RowSet| {
            let rows = at_end(context, set.relation).into_iter().map(|row| row.row);
            RowJoin::new(set.filter.as_ref(), CAUSE, OWN, context.scope(), rows.collect())
        };
        Excuses(unless.iter().map(join).collect())
    }

    pub fn cover(&self, row: &Row) -> bool {
        self.0.iter().any(|set| !set.partners(row, 1).is_empty())
    }
}
