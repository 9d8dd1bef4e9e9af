//! Rows and messages that are left at the end against a promise: stuck, blocked, dead-lettered.

use super::excuses::Excuses;
use super::items::{RemainingRow, SetItem, at_end, events, in_set, messages, stamps_by_identity};
use super::join::RowJoin;
use super::{CheckContext, FindingDetails, Leftover, Violation};
use crate::base::fact::{EventId, Stamp};
use crate::model::program::{CAUSE, Exhausted, FindingKind, OWN, Relation, RowSet};
use std::collections::BTreeMap;

/// `promise no SET`: returns a violation for each row or message of the set at the end that is not excused.
pub(super) fn left_over(context: &CheckContext<'_>, set: &RowSet, excuses: &Excuses<'_>) -> Vec<Violation> {
    let all = at_end(context, set.relation);
    let rows = in_set(context, set, &all).filter(|row| !excuses.cover(&row.row));
    let rows: Vec<&RemainingRow> = rows.collect();
    if rows.is_empty() {
        return Vec::new();
    }
    let index = LeftoverIndex::new(context, set.relation, &all);
    let violations = rows.into_iter().map(|row| {
        let leftover = index.violation(row);
        Violation {
            kind: leftover.kind,
            subject: leftover.held.subject.clone(),
            facts: leftover.facts,
            messages: leftover.messages,
            details: FindingDetails::Left(leftover.held),
        }
    });
    violations.collect()
}

/// A row or message that is left, with its kind of finding and its events.
pub(super) struct LeftoverViolation {
    pub kind: FindingKind,
    pub held: Leftover,
    pub facts: Vec<EventId>,
    pub messages: Vec<(u16, u64)>,
}

/// Rows and messages that may hold a cause: the promise's `waiting in` sets in their order, then dead letters.
pub(super) struct CauseHolders<'a> {
    holders: Vec<CauseHolder<'a>>,
    /// Dead letters of the cause's own queue, if causes are messages.
    dead_causes: Option<(LeftoverIndex<'a>, BTreeMap<u64, RemainingRow>)>,
    /// In an endless run: the causes that are left.
    own: Option<(LeftoverIndex<'a>, Vec<RemainingRow>)>,
}

struct CauseHolder<'a> {
    index: LeftoverIndex<'a>,
    rows: Vec<RemainingRow>,
    join: RowJoin<'a>,
}

impl<'a> CauseHolders<'a> {
    pub fn new(context: &'a CheckContext<'a>, cause: Relation, waiting: &'a [RowSet]) -> CauseHolders<'a> {
        let waiting_in = waiting.iter().map(|set| CauseHolder::new(context, set.relation, set));
        let dead_letters = waiting.iter().filter_map(|set| match set.relation {
            Relation::Queue(queue) => Some(CauseHolder::new(context, Relation::Dead(queue), set)),
            _ => None,
        });
        let dead_causes = match cause {
            Relation::Queue(queue) => {
                let dead = at_end(context, Relation::Dead(queue));
                let index = LeftoverIndex::new(context, Relation::Dead(queue), &dead);
                Some((index, dead.into_iter().map(|row| (row.identity, row)).collect()))
            }
            _ => None,
        };
        CauseHolders {
            holders: waiting_in.chain(dead_letters).collect(),
            dead_causes,
            own: context.is_endless.then(|| {
                let rows = at_end(context, cause);
                (LeftoverIndex::new(context, cause, &rows), rows)
            }),
        }
    }

    /// Returns the row or message that holds a cause without effect.
    pub fn holding(&self, cause: &SetItem) -> Option<LeftoverViolation> {
        for holder in &self.holders {
            let mut versions = cause.versions.iter();
            let first = versions.find_map(|(row, _)| holder.join.partners(row, 1).first().copied());
            if let Some(row) = first.and_then(|first| holder.rows.get(first)) {
                return Some(holder.index.violation(row));
            }
        }
        if let Some((index, rows)) = &self.own
            && let Some(row) = rows.iter().find(|row| cause.identities.contains(&row.identity))
            && index.kind(row) == FindingKind::Blocked
        {
            return Some(index.violation(row));
        }
        let (index, dead) = self.dead_causes.as_ref()?;
        let row = cause.identities.iter().find_map(|identity| dead.get(identity))?;
        Some(index.violation(row))
    }
}

impl<'a> CauseHolder<'a> {
    /// `set` has the condition, which may depend on the cause; `relation` has the rows.
    fn new(context: &'a CheckContext<'a>, relation: Relation, set: &'a RowSet) -> CauseHolder<'a> {
        let rows = at_end(context, relation);
        let values = rows.iter().map(|row| row.row.clone()).collect();
        CauseHolder {
            index: LeftoverIndex::new(context, relation, &rows),
            join: RowJoin::new(set.filter.as_ref(), CAUSE, OWN, context.scope(), values),
            rows,
        }
    }
}

/// Determines the kind of finding for the rows and messages that are left in a relation.
struct LeftoverIndex<'a> {
    context: &'a CheckContext<'a>,
    relation: Relation,
    /// Dead letters of a queue, or a dead-letter queue.
    dead_letters: bool,
    /// Dead letters that stay in their queue: they are never delivered again, and no dead-letter queue shows them.
    kept_in_queue: bool,
    /// Stamps of the rows that are left, by the relation that has their facts: for a dead letter, the queue that accepted it.
    stamps: BTreeMap<Relation, BTreeMap<u64, Vec<Stamp>>>,
}

impl<'a> LeftoverIndex<'a> {
    /// `rows` is the content of the relation at the end.
    fn new(context: &'a CheckContext<'a>, relation: Relation, rows: &[RemainingRow]) -> LeftoverIndex<'a> {
        let queues = &context.scenario.program.queues;
        let kept_in_queue = match relation {
            Relation::Dead(queue) => {
                let schema = &queues[usize::from(queue)];
                schema.exhausted == Exhausted::Keep && !schema.rules.own_dead_letters
            }
            _ => false,
        };
        let dead_letters = match relation {
            Relation::Dead(_) => !kept_in_queue,
            Relation::Queue(queue) => context.scenario.program.sources_of_dead_letters(queue).next().is_some(),
            _ => false,
        };
        let mut stamps = BTreeMap::new();
        for row in rows {
            let (source, _) = source(relation, row);
            stamps
                .entry(source)
                .or_insert_with(|| stamps_by_identity(source, context.evidence));
        }
        LeftoverIndex {
            context,
            relation,
            dead_letters,
            kept_in_queue,
            stamps,
        }
    }

    fn violation(&self, row: &RemainingRow) -> LeftoverViolation {
        let (source, identity) = source(self.relation, row);
        let stamps = self.stamps.get(&source).and_then(|stamps| stamps.get(&identity));
        let stamps = stamps.map_or(&[][..], Vec::as_slice);
        let mut messages = messages(self.relation, &[row.identity]);
        messages.extend(row.origin);
        LeftoverViolation {
            kind: self.kind(row),
            held: Leftover {
                subject: self.context.subject(self.relation, &row.row),
                since: stamps.last().map_or(0, |stamp| stamp.at),
                deliveries: row.deliveries,
            },
            facts: events(stamps).collect(),
            messages,
        }
    }

    fn kind(&self, row: &RemainingRow) -> FindingKind {
        let is_tried = || match self.relation {
            Relation::Queue(queue) => row.held_back || self.context.attempts().has_message(queue, row.identity),
            Relation::Table { database, table } => {
                let attempts = self.context.attempts();
                attempts.has_row(database, table, row.identity, &row.row)
            }
            Relation::Dead(_) | Relation::Outside(_) | Relation::Changes { .. } => false,
        };
        if self.dead_letters {
            FindingKind::DeadLettered
        } else if !self.kept_in_queue && is_tried() {
            FindingKind::Blocked
        } else {
            FindingKind::Stuck
        }
    }
}

/// Returns the relation and the identity under which the facts of a row or message are stored.
fn source(relation: Relation, row: &RemainingRow) -> (Relation, u64) {
    match row.origin {
        Some((queue, identity)) => (Relation::Queue(queue), identity),
        None => (relation, row.identity),
    }
}
