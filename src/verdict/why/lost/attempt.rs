//! Attempts without an effect: a send that failed, was discarded or was rolled back, and a row that was rolled back.

use super::super::reason::{Loss, Made, ReasonWithEvents, point};
use super::super::trace_query::{TableAccess, TraceQuery};
use super::{LostCause, sends};
use crate::expression::is_true;
use crate::fact::{Change, EventId, Fact, INITIAL};
use crate::program::{CAUSE, Destination, EFFECT, Relation, Request};
use crate::simulation::trace::{EventKind, StepOutcome};
use crate::simulation::{Pass, PassOutcome};
use crate::sql::Statement;
use crate::value::{Row, Value};
use crate::verdict::evidence::PromiseRows;

impl TraceQuery<'_> {
    /// The message or call of a step. That of an asynchronous publish is noted when it is buffered.
    fn sent(&self, id: EventId) -> Option<&Row> {
        let noted = |id| self.history.step(id)?.sent.as_ref();
        let cause = self
            .event(id)?
            .cause
            .filter(|cause| self.step_of(*cause) == self.step_of(id));
        noted(id).or_else(|| noted(cause?))
    }

    /// The pass of a step came to its end with the transaction still open.
    pub fn never_committed(&self, step: EventId) -> Option<Loss> {
        let pass = self.pass_at(step).filter(|pass| pass.end == PassOutcome::Done)?;
        let ends = |id: &EventId| {
            matches!(self.request(*id), Some(Request::Transaction { .. }))
                || matches!(self.request(*id), Some(Request::Sql { .. })) && self.touches(*id).is_none()
        };
        let is_open = !pass.steps.iter().filter(|id| **id > step).any(ends);
        is_open.then_some(Loss::NeverCommitted((pass.instance, self.step_of(step)?)))
    }
}

impl LostCause<'_, '_> {
    /// The last attempt to make the effect, or to send something on the way to it.
    pub(super) fn attempted(&self) -> Option<ReasonWithEvents> {
        let attempts = self.passes.iter().rev().flat_map(|pass| {
            let steps = pass.steps.iter().rev().copied();
            steps.map(move |step| (*pass, step))
        });
        for (pass, step) in attempts {
            let found = match self.trace.request(step) {
                Some(request) if sends(request) => self.sent_in_vain(pass, step),
                Some(Request::Sql { .. }) => self
                    .rolled_back(pass, step)
                    .or_else(|| self.deleted_at_work(pass, step))
                    .or_else(|| self.trace.changed_too_early(step, self.effect.relation, None)),
                _ => None,
            };
            if found.is_some() {
                return found;
            }
        }
        None
    }

    fn sent_in_vain(&self, pass: &Pass, step: EventId) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let sent = trace.sent(step);
        let is_about_cause = |step| trace.sent(step).is_none_or(|sent| self.is_named(sent));
        if !is_about_cause(step) {
            return None;
        }
        let made = (pass.instance, trace.step_of(step)?);
        if let Some((event, reason)) = self.discarded(made, step) {
            return point(reason, vec![step, event]);
        }
        match trace.outcome(step)? {
            StepOutcome::Held => {
                let (reason, events) = self.transaction_lost(pass, step)?;
                return point(reason, events);
            }
            StepOutcome::Ok | StepOutcome::Rows(_) => return self.taken_for_repetition(made, step, sent?),
            StepOutcome::ReplyLost { .. } => return None,
            StepOutcome::Failed(_) | StepOutcome::RequestLost { .. } => {}
        }
        let failure = trace.failure(step)?;
        let again = pass
            .steps
            .iter()
            .filter(|other| **other > step && trace.step_of(**other) == Some(made.1) && is_about_cause(**other));
        if again.clone().any(|other| trace.failure(*other).is_none()) {
            return None;
        }
        let is_asynchronous = matches!(trace.request(step), Some(Request::Publish { asynchronous: true, .. }));
        if is_asynchronous && let Some(done) = self.done_without_waiting(pass, step) {
            let done_by = (!trace.is_ack(done)).then_some((pass.instance, trace.step_of(done)?));
            return point(Loss::NotAwaited(done_by, made, failure), vec![step, done]);
        }
        if let Some(ack) = pass.steps.iter().copied().find(|id| *id > step && trace.is_ack(*id)) {
            return point(Loss::AckedAfterFailure(failure), vec![step, ack]);
        }
        if let Some((by, table, _)) = self.taken().filter(|(by, ..)| *by > step && pass.steps.contains(by)) {
            return point(
                Loss::ClosedAfterFailure(failure, (pass.instance, trace.step_of(by)?), table),
                vec![step, by],
            );
        }
        // The queue delivers the message again, or gives it up.
        if pass.message.is_some() && matches!(pass.end, PassOutcome::Failed(_)) {
            return None;
        }
        // In a partition, the next acknowledgement counts for this message, too.
        if let Some(passed) = pass.message.and_then(|message| self.offset_passed(message)) {
            return Some(passed);
        }
        // A retry from memory ends with the process.
        if let Some(end) = trace.process_end(made.0, step, EventId::MAX) {
            if trace.is_retried(step) {
                return point(Loss::RetryForgotten(failure), vec![end, step]);
            }
            let (crash, at) = trace.interruption(step)?;
            return point(Loss::Forgotten(crash), vec![at, step]);
        }
        point(Loss::NotRetried(failure), vec![step])
    }

    /// The broker confirmed the message and did not store it.
    fn discarded(&self, made: Made, step: EventId) -> Option<(EventId, Loss)> {
        let trace = self.trace;
        let (id, event) = trace
            .since(step)
            .find(|(_, event)| matches!(event.kind, EventKind::Discarded { .. }) && event.cause == Some(step))?;
        let reason = match event.kind {
            EventKind::Discarded {
                destination: Destination::Queue(queue),
                copy_of: Some(_),
            } => {
                let sent = trace.history.step(step)?.sent.as_ref()?;
                let key = sent.get("id").cloned().unwrap_or(Value::Null);
                Loss::Deduplicated(made, Relation::Queue(queue), key)
            }
            _ => Loss::Unroutable(made),
        };
        Some((id, reason))
    }

    /// An outside party answered without an effect, because an earlier call had the same idempotency key.
    fn taken_for_repetition(&self, made: Made, step: EventId, sent: &Row) -> Option<ReasonWithEvents> {
        let Some(Request::CallOutside { outside, .. }) = self.trace.request(step) else {
            return None;
        };
        let place = Relation::Outside(*outside);
        (place == self.effect.relation && self.trace.facts_of(step).is_empty() && self.matches(sent))
            .then(|| ReasonWithEvents::new(Loss::KeyUsed(made, place), vec![step]))
    }

    /// The effect's row was written, and its transaction did not commit.
    fn rolled_back(&self, pass: &Pass, step: EventId) -> Option<ReasonWithEvents> {
        let detail = self.trace.history.step(step)?;
        let written = detail.changed.iter().find(|changed| {
            let is_effect = changed.relation == self.effect.relation.source();
            is_effect && changed.row.as_ref().is_some_and(|row| self.matches(row))
        })?;
        if self
            .trace
            .committed_at(step, written.relation, written.identity)
            .is_some()
        {
            return None;
        }
        let (reason, events) = self.transaction_lost(pass, step)?;
        point(reason, events)
    }

    /// A step finds nothing any more, because another pass has deleted the row that its own pass had written.
    fn deleted_at_work(&self, pass: &Pass, step: EventId) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let place = self.effect.relation.source();
        let changes = trace.touches(step) == Some((place, TableAccess::Changes));
        (changes && matches!(trace.outcome(step), Some(StepOutcome::Rows(0)))).then_some(())?;
        let mut deleted = trace.evidence.facts(place).iter().filter(|fact| {
            fact.change == Change::Delete
                && fact.stamp != INITIAL
                && (pass.began_at()..step).contains(&fact.stamp.event)
        });
        let own = |fact: &&Fact| pass.steps.iter().any(|id| trace.changes_row(*id, place, fact.identity));
        let deleted = deleted.find(own)?;
        let by = trace.changer(deleted.stamp.event, place, deleted.identity)?;
        (trace.history.pass_of(by) != trace.history.pass_of(step)).then_some(())?;
        point(
            Loss::DeletedAtWork((trace.who(by)?, trace.step_of(by)?), pass.instance, place),
            vec![by, step],
        )
    }

    /// Why the transaction of a step was rolled back.
    fn transaction_lost(&self, pass: &Pass, step: EventId) -> Option<(Loss, Vec<EventId>)> {
        let name = self.trace.step_of(step)?;
        let Some((event, cause)) = self.trace.rollback_after(step) else {
            return self.trace.never_committed(step).map(|reason| (reason, vec![step]));
        };
        let reason = match cause {
            Some(interruption) if self.is_cause_committed(pass, event) => {
                Loss::RolledBackAfterCommit(interruption, (pass.instance, name), self.cause.relation)
            }
            Some(interruption) => Loss::RolledBack(interruption, (pass.instance, name)),
            None => Loss::RolledBackBy((pass.instance, self.trace.step_of(event)?), name),
        };
        Some((reason, vec![event, step]))
    }

    /// True if the pass committed the cause before an event, in a transaction of its own.
    fn is_cause_committed(&self, pass: &Pass, before: EventId) -> bool {
        let committed = self
            .cause
            .made
            .filter(|made| *made < before && pass.steps.contains(made));
        committed.is_some() && matches!(self.cause.relation, Relation::Table { .. })
    }

    /// A later step that ended the responsibility for an asynchronous message: an acknowledgement, a deletion, a mark, a position.
    fn done_without_waiting(&self, pass: &Pass, step: EventId) -> Option<EventId> {
        let trace = self.trace;
        let ends = |id: EventId| match trace.request(id) {
            Some(Request::Ack(_)) => true,
            Some(Request::Sql { statement, .. }) => matches!(statement, Statement::Update(_) | Statement::Delete(_)),
            _ => false,
        };
        let buffered = pass.steps.iter().copied().find(|id| {
            trace.step_of(*id) == trace.step_of(step)
                && trace
                    .event(*id)
                    .is_some_and(|event| matches!(event.kind, EventKind::Buffered { .. }))
        });
        let from = buffered.unwrap_or(step);
        let own = pass.steps.iter().copied().find(|id| *id > from && ends(*id));
        own.or_else(|| {
            // A follower stores its position for several changes at once.
            let position = trace.position_of(pass)?;
            let mut later = trace.since(from).map(|(id, _)| id);
            later.find(|id| {
                trace.who(*id) == Some(pass.instance)
                    && ends(*id)
                    && trace.touches(*id).is_some_and(|(place, _)| place == position)
            })
        })
    }

    /// True if a row would be an effect of the cause.
    fn matches(&self, row: &Row) -> bool {
        let Some(cause) = &self.cause.row else { return false };
        let scope = PromiseRows::at(self.trace.evidence.now())
            .with(CAUSE, cause)
            .with(EFFECT, row);
        is_true(self.matching, &scope) == Ok(true)
    }
}
