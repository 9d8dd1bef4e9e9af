//! Attempts without an effect: a send that failed, was discarded or was rolled back, and a row that was rolled back.

use super::super::case::Case;
use super::super::changes::changed_entry;
use super::super::incident::Incident;
use super::super::reason::Reason;
use super::super::trace_query::TableAccess;
use super::LostItem;
use crate::base::fact::EventId;
use crate::base::value::{Row, Value};
use crate::engine::simulation::trace::{DisconnectReason, EventKind, Party, StepOutcome};
use crate::engine::simulation::{Pass, PassOutcome};
use crate::model::expression::ErrorClass;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Relation, Request};

impl LostItem<'_, '_> {
    /// The last attempt to make the effect, or to send something on the way to it.
    pub fn attempt_failed(&self) -> Option<Reason> {
        let mut steps = self.journey.steps_backwards();
        steps.find_map(|(pass, step)| match self.trace.request(step)? {
            Request::Sql { .. } => self
                .rolled_back(pass, step)
                .or_else(|| self.trace.changed_too_early(step, self.effect, None)),
            Request::Publish { .. } if self.trace.written_by(step).is_empty() => self.sent_without_effect(pass, step),
            request if self.routes.leads_on(request) => self.sent_without_effect(pass, step),
            _ => None,
        })
    }

    /// The message or call of a step. That of an asynchronous publish is noted when it is buffered.
    fn sent(&self, id: EventId) -> Option<&Row> {
        let trace = self.trace;
        let noted = |id| trace.history.step(id)?.sent.as_ref();
        let buffered = trace.event(id)?.cause.filter(|cause| trace.is_same_step(*cause, id));
        noted(id).or_else(|| noted(buffered?))
    }

    fn sent_without_effect(&self, pass: &Pass, step: EventId) -> Option<Reason> {
        match self.trace.outcome(step)? {
            _ if let Some(reason) = self.discarded(step) => Some(reason),
            _ if self.is_kept_for_retry(step) => None,
            StepOutcome::Held if !self.succeeded_on_retry(step) && !self.is_stored(step) => self
                .commit_refused(pass, step)
                .or_else(|| self.transaction_lost(pass, step)),
            StepOutcome::Ok | StepOutcome::Rows(_) => self.taken_for_repetition(step),
            StepOutcome::Failed(_) | StepOutcome::RequestLost { .. } if !self.succeeded_on_retry(step) => {
                self.not_sent(pass, self.trace.failure(step)?)
            }
            _ => None,
        }
    }

    /// The broker committed the transaction of a publish without this message, or ignored it because of another one.
    fn commit_refused(&self, pass: &Pass, step: EventId) -> Option<Reason> {
        let trace = self.trace;
        let commit = pass.first_step(|id| *id > step && trace.broker_action(*id).is_some())?;
        if trace.error_class(commit)? == ErrorClass::Duplicate {
            return say!(trace, [commit, step] => why_transaction_ignored(who(step)));
        }
        let partial = DisconnectReason::PartialCommit;
        let is_partial = |kind: &_| matches!(kind, EventKind::Disconnected { reason, .. } if *reason == partial);
        let closed = trace.caused_by(commit, is_partial)?;
        say!(trace, [commit, step, closed] => why_committed_in_part(who(step)))
    }

    /// True if the transaction of a publish has stored its message.
    fn is_stored(&self, step: EventId) -> bool {
        let queues = self.trace.written_by(step);
        // A partial commit stores the message in only some queues.
        let is_own = |queue| queues.contains(&queue) && self.routes.has(queue);
        self.trace.after(step).any(|id| {
            let mut facts = self.trace.facts_of(id).into_iter();
            facts.any(|(entry, fact)| is_own(entry.relation) && Some(&fact.row) == self.sent(step))
        })
    }

    /// Explains the loss of an item after a failed send.
    fn not_sent(&self, pass: &Pass, failure: Incident) -> Option<Reason> {
        let (trace, step) = (self.trace, failure.event);
        if let Some(done) = self.done_without_waiting(pass, step) {
            return say!(trace, [step, done] => why_not_awaited(clause(failure), step(done), step(step), who(step)));
        }
        let message = trace.message_at(step);
        let is_own = |id: EventId| message.is_none_or(|message| trace.concerns(id, message));
        let is_accepted = |id| trace.is_ack(id) && trace.error_class(id).is_none();
        if let Some(ack) = pass.first_step(|id| *id > step && is_accepted(*id) && is_own(*id)) {
            return self.acked_after(failure, ack);
        }
        if let Some((by, row)) = self.closed().filter(|(by, _)| pass.steps.contains(by)) {
            let write = trace.last_write(row, &[], by + 1)?;
            return match by > step {
                true => say!(trace, [step, by] => why_closed_after_failure(clause(failure), write(&write))),
                false => say!(trace, [step, by] => why_closed_before(clause(failure), write(&write))),
            };
        }
        // In a partition, the next acknowledgement counts for this message, too.
        let is_failed = matches!(pass.end, PassOutcome::Failed(_));
        if !is_failed && let Some(passed) = message.and_then(|own| self.offset_passed(own)) {
            return Some(passed);
        }
        // Not lost here: the queue redelivers or gives up the message, or the next poll finds the row.
        let is_returned = |id: &EventId| trace.is_nack(*id) && is_own(*id);
        if pass.message.is_some() && (is_failed || pass.steps.iter().any(is_returned)) || self.is_tried_again(step) {
            return None;
        }
        let is_noted = pass.has_step(|id| id > step && !trace.facts_of(id).is_empty());
        // A retry from memory ends with the process.
        let is_kept = trace.writes_memory(pass) && (trace.is_asked(step) || trace.is_poll(step));
        match trace.process_end(pass.instance, step, EventId::MAX) {
            Some(end) if trace.in_code(step, TriggerBlock::repeats) && pass.outlasts(end - 1) || is_kept => {
                Some(say!(trace, [end, step] => why_retry_forgotten(clause(failure), who(step)))?.naming(end))
            }
            Some(end) if let Some(crash) = trace.interruption(step).filter(|crash| crash.event == end && !is_noted) => {
                Some(self.cut_short(pass, crash)?.and_shows(step))
            }
            _ => self.not_retried(failure),
        }
    }

    /// The broker confirmed the message and did not store it.
    fn discarded(&self, step: EventId) -> Option<Reason> {
        let trace = self.trace;
        let id = trace.caused_by(step, |kind| matches!(kind, EventKind::Discarded { .. }))?;
        let Some(first @ (queue, _)) = trace.discarded_copy(id) else {
            return say!(trace, [step, id] => why_unroutable(who(step)));
        };
        // If the queue has no `dedupe` rule, the discarded copy was a retry of the client.
        trace.program.queues[usize::from(queue)].rules.dedupe?;
        // Discarding a second copy of the item's message is not a loss.
        let accepted = trace.message(first)?.0?;
        (!self.journey.events.contains(&accepted) || trace.was_delivered(first, id)).then_some(())?;
        let reason = self.dropped(step, first)?.and_shows(id);
        Some(reason.and(say!(trace, [accepted] => why_id_used_by(who(accepted)))))
    }

    /// A queue took a message for a copy, and a run without that filter holds.
    pub fn dropped_as_copy(&self, case: &Case<'_, '_>) -> Option<Reason> {
        let discarded = |(id, _)| Some((id, self.trace.discarded_copy(id)?));
        let (id, first @ (queue, _)) = self.trace.since(0).find_map(discarded)?;
        let reason = self.dropped(self.trace.event(id)?.cause?, first)?;
        case.holds_without_filter(queue).then(|| reason.and_shows(id))
    }

    /// The same for a dead letter that was sent back.
    pub fn dropped_at_redrive(&self, case: &Case<'_, '_>) -> Option<Reason> {
        let is_redrive = |id: &EventId| matches!(self.trace.request(*id), Some(Request::Redrive { .. }));
        // That rule needs a further run.
        self.trace.ids_from(0).find(is_redrive)?;
        self.dropped_as_copy(case)
            .filter(|reason| reason.events.iter().any(is_redrive))
    }

    /// Says that a queue knew the id or the content of a message from its first one.
    fn dropped(&self, step: EventId, (queue, first): (u16, u64)) -> Option<Reason> {
        let (trace, queue) = (self.trace, Relation::Queue(queue));
        let mut accepted = trace.trace.last.facts(queue).iter();
        match accepted.find(|fact| fact.identity == first)?.row.get("id") {
            None | Some(Value::Null) => say!(trace, [step] => why_same_content(place(queue), who(step))),
            Some(key) => say!(trace, [step] => why_deduplicated(value(key), place(queue), who(step))),
        }
    }

    /// An outside party answered without an effect, because an earlier call had the same idempotency key.
    fn taken_for_repetition(&self, step: EventId) -> Option<Reason> {
        let trace = self.trace;
        let is_effect = matches!(self.effect, Relation::Outside(_)) && self.routes.reaches(trace.request(step)?);
        (is_effect && trace.facts_of(step).is_empty() && self.matches(self.sent(step)?)).then_some(())?;
        say!(trace, [step] => why_key_used(place(self.effect), who(step)))
    }

    /// The row of the effect, or one on the way to it, was written, and its transaction did not commit.
    fn rolled_back(&self, pass: &Pass, step: EventId) -> Option<Reason> {
        let trace = self.trace;
        let is_insert = trace.access(step) == Some(TableAccess::Inserts);
        let written = trace.history.step(step)?.changed.iter().find(|changed| {
            match changed.relation == self.effect.source() {
                true => changed.row.as_ref().is_some_and(|row| self.matches(row)),
                false => is_insert && self.is_cause_committed(pass, step) && self.routes.has(changed.relation),
            }
        })?;
        let is_lost = trace.committed_at(step, changed_entry(written)).is_none() && !self.succeeded_on_retry(step);
        // If the message was redelivered, the later attempt explains the loss.
        let is_last = trace.received(step).is_none_or(|(_, message)| {
            let last = trace.attempts(message).next_back();
            last.is_some_and(|last| std::ptr::eq(last, pass)) && pass.has_step(|id| trace.is_ack(id))
        });
        self.transaction_lost(pass, step).filter(|_| is_lost && is_last)
    }

    /// Why the transaction of a step was rolled back.
    fn transaction_lost(&self, pass: &Pass, step: EventId) -> Option<Reason> {
        let trace = self.trace;
        let Some((end, incident)) = trace.rollback_after(step) else {
            return trace.never_committed(step);
        };
        match incident {
            Some(incident) if self.is_kept_for_retry(incident.event) => None,
            Some(incident) if let Some(reason) = self.keeps_failing(incident) => Some(reason),
            Some(incident) if self.is_cause_committed(pass, end) => {
                let table = self.cause()?.relation;
                say!(trace, [end, step] => why_rolled_back_after_commit(clause(incident), place(table), step(step)))
            }
            Some(incident) => say!(trace, [end, step] => why_rolled_back(clause(incident), step(step))),
            None => say!(trace, [end, step] => why_rolled_back_by(step(step), who(end))),
        }
    }

    /// True if the pass committed the cause before an event, in a transaction of its own.
    fn is_cause_committed(&self, pass: &Pass, before: EventId) -> bool {
        let is_row = matches!(self.cause().map(|own| own.relation), Some(Relation::Table { .. }));
        let made = self.made().filter(|_| is_row);
        made.is_some_and(|made| made < before && pass.steps.contains(&made))
    }

    /// A later step that treated an unconfirmed message as sent: an acknowledgement, a deletion, a mark or a stored position.
    fn done_without_waiting(&self, pass: &Pass, step: EventId) -> Option<EventId> {
        let trace = self.trace;
        let request @ Request::Publish { asynchronous, .. } = trace.request(step)? else {
            return None;
        };
        let Party::Broker(broker) = trace.program.party_of(request)? else {
            return None;
        };
        if !asynchronous && trace.client(step, broker)?.confirms != Some(false) {
            return None;
        }
        let is_buffered = |id: &EventId| matches!(trace.kind(*id), Some(EventKind::Buffered { .. }));
        let buffered = pass.first_step(|id| is_buffered(id) && trace.is_same_step(*id, step));
        let from = buffered.unwrap_or(step);
        let awaited = pass.first_step(|id| *id > from && matches!(trace.request(*id), Some(Request::Confirm(_))));
        let is_early = |id: &EventId| trace.is_closing(*id) && awaited.is_none_or(|awaited| *id < awaited);
        pass.first_step(|id| *id > from && is_early(id)).or_else(|| {
            // A follower stores its position for several changes at once.
            let position = trace.block(pass)?.position_table(trace.program)?;
            let mut later = trace.since(from).map(|(id, _)| id).filter(is_early);
            later.find(|id| trace.who(*id) == Some(pass.instance) && trace.written_by(*id).contains(&position))
        })
    }
}
