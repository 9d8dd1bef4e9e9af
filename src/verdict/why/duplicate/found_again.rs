//! Reasons why two passes found the same row, or followed the same change.

use super::super::reason::{ReasonWithEvents, Repetition, point};
use super::super::trace_query::TraceQuery;
use super::DuplicateCause;
use crate::fact::EventId;
use crate::program::{Relation, Request};
use crate::simulation::trace::{EventKind, InstanceId, StepOutcome};
use crate::simulation::{Pass, PassOutcome};
use crate::sorting::Sorting;
use crate::sql::Statement;

impl DuplicateCause<'_, '_> {
    /// `first` began before `second`; `one` and `other` are the steps with their effects.
    pub(super) fn found_again(
        &self,
        first: &Pass,
        second: &Pass,
        one: EventId,
        other: EventId,
    ) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let shared = trace.shared_row(first, second, one, other);
        let followed = |pass: &Pass| match trace.event(pass.began_by?)?.kind {
            EventKind::Followed { position, .. } => Some(position),
            _ => None,
        };
        let again = followed(first).is_some() && followed(first) == followed(second);
        if shared.is_none() && !again {
            return None;
        }
        let looked = shared.map_or_else(|| second.began_by, |(.., looked)| Some(looked))?;
        let last = first.steps.last().copied().unwrap_or(one);
        let is_at_work = last > looked || matches!(first.end, PassOutcome::Running(_));
        if let Some((place @ Relation::Table { .. }, identity, _)) = shared.filter(|_| is_at_work) {
            return self.found_at_work(first, second, (place, identity), looked, one);
        }
        let again = (second.instance, trace.step_of(other)?);
        if let Some((interruption, at)) = trace.interruption(one) {
            let mark = shared.and_then(|(place, identity, _)| self.rolled_back_mark(first, one, place, identity));
            let reason = match (trace.position_of(second), mark) {
                // A follower goes on after the position that it has stored.
                (Some(position), _) => Repetition::PositionNotStored(interruption, again, position),
                (None, Some(mark)) => Repetition::MarkRolledBack(interruption, again, mark),
                (None, None) => Repetition::Repeated(interruption, again),
            };
            return point(reason, vec![at]);
        }
        let mut later = first.steps.iter().copied().filter(|id| *id > one);
        if let Some(failed) = later.find(|id| trace.failure(*id).is_some()) {
            return point(Repetition::Repeated(trace.failure(failed)?, again), vec![failed]);
        }
        // The process ended after the pass, before the position was stored.
        if let Some(position) = trace.position_of(second)
            && let Some(end) = trace.process_end(first.instance, one, other)
        {
            return point(Repetition::PositionTooOld(again, position), vec![end]);
        }
        shared.and_then(|(place, ..)| point(Repetition::NeverMarked(again, place), vec![looked]))
    }

    /// The second pass found the row at `looked`, while the first one was still at work.
    fn found_at_work(
        &self,
        first: &Pass,
        second: &Pass,
        (place, identity): (Relation, u64),
        looked: EventId,
        one: EventId,
    ) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let (who, by) = (first.instance, second.instance);
        // Somebody else made the row available again, such as a job that rescues orphaned rows.
        let mut facts = trace.evidence.facts(place).iter();
        let released = facts.find(|fact| {
            let at = fact.stamp.event;
            let by_other = |pass: &Pass| !std::ptr::eq(pass, first) && !std::ptr::eq(pass, second);
            fact.identity == identity && at > first.began_at() && at < looked && trace.pass_at(at).is_some_and(by_other)
        });
        if let Some(released) = released {
            let at = released.stamp.event;
            return point(Repetition::ReleasedAtWork(trace.who(at)?, who, place), vec![at, looked]);
        }
        if let Some(lock) = self.lock_outside_transaction(first, place) {
            return point(
                Repetition::LockNotHeld((who, trace.step_of(lock)?), by, place),
                vec![looked, lock],
            );
        }
        let paused = trace.pause_between(who, first.began_at(), looked);
        if let Some((taken, place)) = self.taken_over(first, second) {
            let reason = Repetition::TakenOver(by, who, place, paused.is_some());
            return point(reason, paused.into_iter().chain([taken, one]).collect());
        }
        if let Some(pause) = paused {
            return point(Repetition::FoundInPause(by, who, place), vec![pause, looked]);
        }
        let marks = |id: &EventId| *id > looked && trace.changes_row(*id, place, identity);
        let marked = first.steps.iter().copied().find(marks).and_then(|id| trace.step_of(id));
        let reason = match marked {
            Some(mark) if by == who => Repetition::FoundBeforeOwnMark((who, mark), place),
            Some(mark) => Repetition::FoundBeforeMark(by, (who, mark), place),
            None => Repetition::FoundAtWork(by, who, place),
        };
        point(reason, vec![looked, one])
    }

    /// A `select … for update` of a table before any `begin` of the pass.
    fn lock_outside_transaction(&self, pass: &Pass, table: Relation) -> Option<EventId> {
        pass.steps
            .iter()
            .copied()
            .take_while(|id| !self.is_begin(*id))
            .find(|id| {
                let Some(Request::Sql {
                    statement: Statement::Select(select),
                    ..
                }) = self.trace.request(*id)
                else {
                    return false;
                };
                select.lock.is_some() && self.trace.touches(*id).is_some_and(|(own, _)| own == table)
            })
    }

    /// A row that the first pass had written, such as a lock, and that the second one changed before its own effect.
    fn taken_over(&self, first: &Pass, second: &Pass) -> Option<(EventId, Relation)> {
        let trace = self.trace;
        let effect = self.first.max(self.second);
        let mut taken = second.steps.iter().copied().filter(|id| *id < effect).flat_map(|id| {
            let changed = trace.history.step(id).into_iter().flat_map(|step| &step.changed);
            changed.map(move |row| (id, row.relation, row.identity))
        });
        let (at, relation, _) = taken.find(|(at, relation, identity)| {
            let mut before = first.steps.iter().filter(|id| *id < at);
            before.any(|id| trace.changes_row(*id, *relation, *identity))
        })?;
        first
            .steps
            .last()
            .is_some_and(|last| *last > at)
            .then_some((at, relation))
    }

    /// The step that marked the row as done after the effect, if that was rolled back.
    fn rolled_back_mark(&self, pass: &Pass, one: EventId, place: Relation, identity: u64) -> Option<u16> {
        let trace = self.trace;
        let marks = |id: &EventId| *id > one && trace.changes_row(*id, place, identity);
        let mark = pass.steps.iter().copied().find(marks)?;
        let is_committed = pass.steps.last().is_some_and(|last| {
            let committed = trace.committed_at(mark, place, identity);
            committed.is_some_and(|committed| committed <= *last)
        });
        (!is_committed).then(|| trace.step_of(mark))?
    }
}

impl TraceQuery<'_> {
    /// The pause of an instance between two events.
    pub fn pause_between(&self, who: InstanceId, after: EventId, before: EventId) -> Option<EventId> {
        let mut between = self.between(after, before);
        let pause =
            between.find(|(_, event)| event.instance == Some(who) && matches!(event.kind, EventKind::Pause { .. }));
        pause.map(|(id, _)| id)
    }

    /// A row that the first pass had before its effect and the second one found, and the event at which it found it.
    fn shared_row(
        &self,
        first: &Pass,
        second: &Pass,
        one: EventId,
        other: EventId,
    ) -> Option<(Relation, u64, EventId)> {
        let details = |pass: &Pass, until: EventId| {
            let steps = pass.steps.iter().copied().filter(move |id| *id < until);
            let steps = steps.filter(|id| !matches!(self.outcome(*id), Some(StepOutcome::Failed(_))));
            let steps: Vec<_> = steps.filter_map(|id| Some((id, self.history.step(id)?))).collect();
            steps
        };
        let earlier = details(first, one).into_iter().flat_map(|(_, step)| {
            let changed = step.changed.iter().map(|row| (row.relation, row.identity));
            step.found.iter().copied().chain(changed)
        });
        let earlier: Vec<(Relation, u64)> = earlier.collect();
        let later = details(second, other).into_iter().flat_map(|(id, step)| {
            let found = step.found.iter();
            found.map(move |(relation, identity)| (id, *relation, *identity))
        });
        let mut shared: Vec<(EventId, Relation, u64)> = later
            .filter(|(_, relation, identity)| earlier.contains(&(*relation, *identity)))
            .collect();
        // Rows that the first pass changes say more than those of a setting.
        let changes = |(_, relation, identity): &(EventId, Relation, u64)| {
            let mut steps = first.steps.iter();
            steps.any(|id| self.changes_row(*id, *relation, *identity))
        };
        shared.arrange_by_key(|row| !changes(row));
        let (id, relation, identity) = shared.first()?;
        Some((*relation, *identity, *id))
    }
}
