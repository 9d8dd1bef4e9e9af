//! Rows and messages that held a cause without effect for a time.
//!
//! They do not change the verdict, but their events lead to the process that took the cause from there, such as a relay that marked an
//! outbox row as sent and crashed.

use super::CheckContext;
use super::items::{SetItem, events, items_ever, messages, stamps_by_identity};
use super::join::RowJoin;
use crate::base::fact::{EventId, Stamp};
use crate::model::program::{CAUSE, OWN, Relation, RowSet};
use std::collections::BTreeMap;

/// One entry for each `waiting in` set of a promise.
pub(super) struct PastHolders<'a>(Vec<PastHolder<'a>>);

struct PastHolder<'a> {
    relation: Relation,
    /// Identity of the row or message of each version.
    identities: Vec<u64>,
    join: RowJoin<'a>,
    stamps: BTreeMap<u64, Vec<Stamp>>,
}

/// Limit of rows or messages per set that explain a finding. An endless run can have thousands for each cause.
const HOLDERS_MAX: usize = 32;

impl<'a> PastHolders<'a> {
    pub fn new(context: &'a CheckContext<'a>, waiting: &'a [RowSet]) -> PastHolders<'a> {
        PastHolders(waiting.iter().map(|set| PastHolder::new(context, set)).collect())
    }

    /// Adds the events and messages of all rows and messages that held the cause.
    pub fn add_to(&self, cause: &SetItem, facts: &mut Vec<EventId>, held_by: &mut Vec<(u16, u64)>) {
        for holder in &self.0 {
            let partners = holder
                .join
                .distinct(cause)
                .into_iter()
                .flat_map(|(row, _)| holder.join.partners(row, HOLDERS_MAX));
            for identity in partners.filter_map(|partner| holder.identities.get(partner)) {
                facts.extend(
                    holder
                        .stamps
                        .get(identity)
                        .into_iter()
                        .flat_map(|stamps| events(stamps)),
                );
                held_by.extend(messages(holder.relation, &[*identity]));
            }
        }
    }
}

impl<'a> PastHolder<'a> {
    fn new(context: &'a CheckContext<'a>, set: &'a RowSet) -> PastHolder<'a> {
        // The condition may depend on the cause, so the join evaluates it.
        let unfiltered = RowSet {
            relation: set.relation,
            filter: None,
        };
        let (mut identities, mut rows) = (Vec::new(), Vec::new());
        for item in items_ever(context, &unfiltered) {
            for (row, _) in item.versions {
                identities.extend(item.identities.first());
                rows.push(row);
            }
        }
        PastHolder {
            relation: set.relation,
            identities,
            join: RowJoin::new(set.filter.as_ref(), CAUSE, OWN, context.scope(), rows),
            stamps: stamps_by_identity(set.relation, context.evidence),
        }
    }
}
