//! Losses caused by the broker client: its send buffer, retries, transaction timeout and offsets.

use super::super::reason::Reason;
use super::super::trace_query::MessageRef;
use super::LostItem;
use crate::base::fact::EventId;
use crate::engine::simulation::trace::{ClientChange, EventKind, RecordChange};
use crate::model::program::{Relation, TriggerKind};

impl LostItem<'_, '_> {
    /// The last such event of a client on the journey, its broker, and the step before it.
    fn of_client(&self, wanted: ClientChange) -> Option<(EventId, u16, EventId)> {
        let trace = self.trace;
        trace.ids_from(0).rev().find_map(|id| {
            let event = trace.event(id)?;
            let EventKind::Client { broker, change } = event.kind else {
                return None;
            };
            let step = event.cause?;
            let pass = trace.pass_at(step)?;
            let is_own =
                self.journey.passes.iter().any(|other| std::ptr::eq(*other, pass)) && self.journey.is_about(step);
            (change == wanted && is_own && !self.succeeded_on_retry(step)).then_some((id, broker, step))
        })
    }

    pub fn buffer_lost(&self) -> Option<Reason> {
        let (trace, (lost, _, sent)) = (self.trace, self.of_client(ClientChange::BufferLost)?);
        let crash = trace.last_end_before(lost)?;
        let closes = |id: &EventId| trace.is_closing(*id) && trace.failure(*id).is_none();
        let done = trace.after(sent).find(closes);
        let done = done.and_then(|done| say!(trace, [done] => why_went_on_unconfirmed(step(done), who(done))));
        let reason = say!(trace, [crash, lost, sent] => why_send_buffer_lost(clause(trace.incident(crash))))?;
        Some(reason.led_by(done))
    }

    pub fn transaction_timed_out(&self) -> Option<Reason> {
        let (trace, (aborted, _, step)) = (self.trace, self.of_client(ClientChange::TransactionTimedOut)?);
        // After a redelivery, the later attempt explains the loss.
        let pass = trace.pass_at(step)?;
        let last = pass.message.and_then(|message| trace.attempts(message).next_back());
        last.is_none_or(|last| std::ptr::eq(last, pass)).then_some(())?;
        trace.transaction_timed_out(aborted)
    }

    /// A failed attempt, which the client had repeated until its deadline.
    pub fn client_gave_up(&self) -> Option<Reason> {
        let (trace, (repeats, broker, step)) = (self.trace, self.of_client(ClientChange::WillRepeat)?);
        let client = trace.client(step, broker)?;
        let last = trace.first_between(repeats, EventId::MAX, |event| event.cause == Some(step))?;
        let waited = trace.event(last)?.at - trace.event(step)?.sent_at;
        let limits = [client.retries, client.block_max].into_iter().flatten();
        let time = limits.filter(|time| *time <= waited).max()?;
        let gave_up = say!(trace, [last] => why_client_gave_up(duration(time), who(step)))?;
        Some(self.attempt_failed()?.and(Some(gave_up)))
    }

    /// The offset of a group on the route passed the message without an acknowledgement.
    pub fn offset_moved(&self) -> Option<Reason> {
        let is_open = |message: &MessageRef| !self.led_on(*message);
        let mut open = self.journey.messages().rev().filter(is_open);
        open.find_map(|message| self.passed_by_offset(message))
    }

    fn passed_by_offset(&self, message: MessageRef) -> Option<Reason> {
        let (trace, queue) = (self.trace, Relation::Queue(message.0));
        let group_of = |kind: &TriggerKind| match *kind {
            TriggerKind::Receive { group, .. } => group,
            _ => None,
        };
        let leads_on = |group: u16| {
            let mut takers = self.routes.takers(queue);
            takers.any(|block| group_of(block.kind(trace.program)) == Some(group))
        };
        let moves = trace.events_of(message).filter_map(|(id, kind)| match *kind {
            EventKind::Record { change, .. } => match change {
                RecordChange::Skipped { group } => Some((id, group, true)),
                RecordChange::AutoCommitted { group } => Some((id, group, false)),
                _ => None,
            },
            _ => None,
        });
        let (moved, group, is_skipped) = moves.filter(|(_, group, _)| leads_on(*group)).last()?;
        // A pass that was interrupted before its first step has no block.
        let attempt = trace.attempts(message).rfind(|pass| {
            let triggers = trace.service(pass.instance).map_or(&[][..], |own| &own.triggers);
            triggers.iter().any(|trigger| group_of(&trigger.kind) == Some(group))
        });
        let end = attempt.and_then(|pass| {
            let began = pass.began_by?;
            let later = trace.process_end(pass.instance, began, EventId::MAX);
            let later = later.filter(|end| self.was_in_memory(*end));
            let incident = trace.interruption(began).or_else(|| trace.failures(pass).next_back());
            incident.or(later.map(|end| trace.incident(end)))
        });
        let at = trace.event(moved)?.at;
        let mut same_time = (0..).zip(&trace.trace.events).filter(|(_, event)| event.at == at);
        let exit = same_time.find(|(_, event)| matches!(event.kind, EventKind::Exit { .. }));
        if let Some((exit, _)) = exit.filter(|_| !is_skipped && attempt.is_none()) {
            return say!(trace, [exit, moved] => why_poll_closed(who(exit)));
        }
        if !is_skipped {
            let end = end?;
            return say!(trace, [end.event, moved] => why_auto_committed(clause(end)));
        }
        attempt.is_none_or(|pass| pass.began_by < Some(moved)).then_some(())?;
        let name = &*trace.program.queues[usize::from(message.0)].groups[usize::from(group)];
        Some(say!(trace, [moved] => why_began_at_end(plain(name), place(queue)))?.after(trace.state(end)))
    }
}
