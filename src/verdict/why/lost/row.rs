//! The end of a row that held the cause: marked or deleted without the effect.

use super::super::reason::{Loss, Obstacle, ReasonWithEvents, point};
use super::super::trace_query::TableAccess;
use super::LostCause;
use crate::fact::{Change, EventId, Fact};
use crate::program::Relation;
use crate::simulation::UnmetCondition;

impl LostCause<'_, '_> {
    pub(super) fn row_closed(&self) -> Option<ReasonWithEvents> {
        let (by, relation, identity) = self.taken()?;
        let trace = self.trace;
        let who = trace.who(by)?;
        let step = trace.step_of(by)?;
        let deleted = self.deletes(by, relation, identity);
        // The acknowledgement of the message explains more than the deleted row.
        if deleted && let Some(point) = self.message_gone() {
            return Some(point);
        }
        if let Some((interruption, at)) = trace.interruption(by).filter(|(_, at)| *at > by) {
            let mark = trace
                .changer(by, relation, identity)
                .and_then(|id| trace.step_of(id))
                .unwrap_or(step);
            let reason = match deleted {
                true => Loss::DeletedBefore(interruption, relation),
                false => Loss::MarkedBefore(interruption, (who, mark), relation),
            };
            return point(reason, vec![at, by]);
        }
        let facts = trace.evidence.facts(relation).iter();
        let earlier: Vec<&Fact> = facts
            .filter(|fact| fact.identity == identity && fact.change == Change::Update && fact.stamp.event < by)
            .collect();
        if let Some(taken) = earlier.last().map(|fact| fact.stamp.event)
            && let Some(holder) = trace.who(taken)
            && trace.history.pass_of(taken) != trace.history.pass_of(by)
        {
            if holder != who {
                let (then, at) = trace.interruption(taken).unzip();
                let events = [by, taken].into_iter().chain(at).collect();
                return point(Loss::ClosedForOther(who, holder, relation, then), events);
            }
            if let Some(reason) = self.nobody_asks(by, relation, identity) {
                return point(reason, vec![by, taken]);
            }
        }
        if let Some(read) = self.read_before_insert(by, relation, identity) {
            let step = trace.step_of(trace.changer(by, relation, identity)?)?;
            return point(Loss::ClosedUnread((who, step), relation), vec![by, read]);
        }
        point(
            match deleted {
                true => Loss::DeletedUnsent(who, relation),
                false => Loss::ClosedWithoutEffect(who, relation),
            },
            vec![by],
        )
    }

    /// The last change or deletion of a row that once held the cause, unless it was sent before.
    pub(super) fn taken(&self) -> Option<(EventId, Relation, u64)> {
        let changes = self.finding.facts.iter().flat_map(|id| {
            let facts = self.trace.facts_of(*id).into_iter();
            facts.map(move |(relation, fact)| (*id, relation, fact))
        });
        let changes = changes.filter(|(_, relation, fact)| {
            let held = self.places.contains(relation) || *relation == self.cause.relation;
            held && fact.change != Change::Insert && !matches!(relation, Relation::Queue(_))
        });
        let changed = changes.max_by_key(|(id, ..)| *id);
        let (id, relation, identity) = changed
            .map(|(id, relation, fact)| (id, relation, fact.identity))
            .or_else(|| self.marked_cause())?;
        let pass = self.trace.up_to(id);
        let sent = pass.iter().any(|step| {
            let facts = self.trace.facts_of(*step);
            facts
                .iter()
                .any(|(place, fact)| matches!(place, Relation::Queue(_)) && self.is_named(&fact.row))
        });
        (!sent).then_some((id, relation, identity))
    }

    /// The last change of the cause's own row, if it keeps the row from a statement that asks for such rows.
    fn marked_cause(&self) -> Option<(EventId, Relation, u64)> {
        let trace = self.trace;
        let (relation, identity) = self.cause_row()?;
        let versions: Vec<&Fact> = trace
            .evidence
            .facts(relation)
            .iter()
            .filter(|fact| fact.identity == identity)
            .collect();
        let [.., before, last] = versions.as_slice() else {
            return None;
        };
        let differs = |column: &u16| {
            let value = |fact: &Fact| fact.row.values().get(usize::from(*column)).cloned();
            value(before) != value(last)
        };
        let statements = trace.statements_on(relation, identity);
        let mut unmet = statements.iter().flat_map(|used| &used.unmet);
        let is_excluded = unmet.any(|condition| match condition {
            UnmetCondition::Columns(columns) => columns.iter().any(differs),
            _ => false,
        });
        (is_excluded && last.change == Change::Update).then_some((last.stamp.event, relation, identity))
    }

    /// The last read of the table in the pass of `by`, if the row was committed after it.
    fn read_before_insert(&self, by: EventId, table: Relation, identity: u64) -> Option<EventId> {
        let trace = self.trace;
        let read = trace
            .up_to(by)
            .into_iter()
            .rfind(|id| trace.touches(*id) == Some((table, TableAccess::Reads)))?;
        let inserted = trace
            .evidence
            .facts(table)
            .iter()
            .find(|fact| fact.identity == identity)?
            .stamp
            .event;
        (read..by).contains(&inserted).then_some(read)
    }

    fn deletes(&self, by: EventId, relation: Relation, identity: u64) -> bool {
        let facts = self.trace.facts_of(by);
        facts
            .iter()
            .any(|(table, fact)| (*table, fact.identity, fact.change) == (relation, identity, Change::Delete))
    }

    /// A value that the step gave the row and that every statement excludes.
    fn nobody_asks(&self, by: EventId, relation: Relation, identity: u64) -> Option<Obstacle> {
        let trace = self.trace;
        let statements = trace.statements_on(relation, identity);
        let mut unmet = statements.iter().flat_map(|used| &used.unmet);
        let column = unmet.find_map(|condition| match condition {
            UnmetCondition::Columns(columns) => columns.first().copied(),
            _ => None,
        })?;
        let (name, value) = trace.cell(relation, identity, column)?;
        let step = trace.step_of(by)?;
        Some(Obstacle::NobodyAsks(
            relation,
            name,
            value,
            Some((trace.who(by)?, step)),
        ))
    }
}
