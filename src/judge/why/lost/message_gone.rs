//! The end of a message that should have led to an effect: acknowledged too early or by the wrong receiver, expired, lost.

use super::super::incident::Incident;
use super::super::leftover;
use super::super::reason::Reason;
use super::super::trace_query::{MessageRef, is_end};
use super::LostItem;
use crate::base::fact::EventId;
use crate::engine::simulation::Pass;
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::model::program::{Party, Relation};

impl LostItem<'_, '_> {
    /// Explains the end of the last message on the route to the effect that no receiver forwarded.
    pub fn message_gone(&self) -> Option<Reason> {
        let is_open = |message: &MessageRef| self.routes.has(Relation::Queue(message.0)) && !self.led_on(*message);
        let open = self.journey.messages().filter(is_open);
        let fates = open.filter_map(|message| self.fate(message));
        fates.max_by_key(|fate| fate.events.iter().copied().max())
    }

    /// True if a receiver of the message sent the item on.
    pub(super) fn led_on(&self, message: MessageRef) -> bool {
        let mut steps = self.trace.attempts(message).flat_map(|pass| &pass.steps);
        steps.any(|step| self.sends_on(*step))
    }

    /// True for a step by which a queue on the route to the effect accepted the item.
    pub(super) fn sends_on(&self, step: EventId) -> bool {
        let mut facts = self.trace.facts_of(step).into_iter();
        let is_on_route = |place: Relation| matches!(place, Relation::Queue(_)) && self.routes.has(place);
        facts.any(|(entry, _)| is_on_route(entry.relation) && self.journey.entries.contains(&entry))
    }

    fn fate(&self, message: MessageRef) -> Option<Reason> {
        let (trace, queue) = (self.trace, Relation::Queue(message.0));
        let ends = trace
            .events_of(message)
            .filter(|(id, kind)| self.removes_message(*id, kind));
        let Some((gone, kind)) = ends.last() else {
            return self.lost_by_broker(message).or_else(|| self.offset_passed(message));
        };

        match kind {
            EventKind::Expired { .. } if !trace.was_delivered(message, gone) => {
                say!(trace, [gone] => why_expired_unread(place(queue)))
            }
            EventKind::Expired { .. } => say!(trace, [gone] => why_expired(place(queue))),
            EventKind::Overflowed { .. } => say!(trace, [gone] => why_overflowed(place(queue))),
            EventKind::Dropped { delivered: false, .. } => say!(trace, [gone] => why_nobody_listened(place(queue))),
            EventKind::Dropped { .. } => self.only_copy_lost(gone, message),
            EventKind::Exhausted { .. } => self.given_up_by_queue(gone, message),
            _ => self.acknowledged(gone, message),
        }
    }

    /// True if the message is in no queue after this event.
    fn removes_message(&self, id: EventId, kind: &EventKind) -> bool {
        match kind {
            EventKind::Step { .. } => self.is_effective_ack(id),
            EventKind::Exhausted { dead, .. }
            | EventKind::Expired { dead, .. }
            | EventKind::Overflowed { dead, .. } => dead.is_none(),
            EventKind::Dropped { .. } => true,
            _ => false,
        }
    }

    fn end_of_last_attempt(&self, message: MessageRef) -> Option<Incident> {
        let last = self.trace.attempts(message).next_back()?;
        self.trace.interruption(last.began_by?)
    }

    fn only_copy_lost(&self, gone: EventId, message: MessageRef) -> Option<Reason> {
        let trace = self.trace;
        let end = match self.end_of_last_attempt(message) {
            Some(end) => end,
            // The message waited in the memory of its receiver.
            None => trace.incident(trace.last_end_before(gone)?),
        };
        say!(trace, [end.event] => why_only_copy_lost(clause(end), place(Relation::Queue(message.0))))
    }

    fn given_up_by_queue(&self, gone: EventId, message: MessageRef) -> Option<Reason> {
        let (trace, queue) = (self.trace, Relation::Queue(message.0));
        if let Some(rejection) = trace.event(gone)?.cause.filter(|id| trace.is_rejection(*id)) {
            let reason = if trace.program.queues[usize::from(message.0)].rules.own_dead_letters {
                say!(trace, [rejection] => why_moved_to_dead(who(rejection)))
            } else {
                say!(trace, [rejection] => why_rejected(place(queue), who(rejection)))
            };
            return leftover::after_failure(trace, rejection, reason);
        }

        if let Some(failed) = leftover::attempts_in_vain(trace, message) {
            let events = failed.events.iter().copied().chain([gone]);
            return say!(trace, events => why_given_up(place(queue), reason(&failed)));
        }

        let reason = say!(trace, [gone] => why_exhausted(place(queue)))?;
        Some(reason.after(trace.state(self.end_of_last_attempt(message))))
    }

    /// True for an acknowledgement that the broker has accepted, even if its reply was lost.
    fn is_effective_ack(&self, id: EventId) -> bool {
        self.trace.is_ack(id)
            && matches!(
                self.trace.outcome(id),
                Some(StepOutcome::Ok | StepOutcome::ReplyLost { .. } | StepOutcome::Held)
            )
    }

    /// An outage of its broker lost the message, because it or its queue was not persistent.
    fn lost_by_broker(&self, message: MessageRef) -> Option<Reason> {
        let (trace, queue) = (self.trace, &self.trace.program.queues[usize::from(message.0)]);
        let is_transient = trace.trace.last.queue(message.0).is_transient(message.1 as u32);
        if !queue.rules.volatile && !is_transient {
            return None;
        }

        let accepted = trace.message(message)?.0?;
        let down = trace.outage(Party::Broker(queue.broker), accepted, EventId::MAX)?;
        let reason = match queue.rules.volatile {
            true => say!(trace, [down] => why_volatile_queue(place(Relation::Queue(message.0)))),
            false => say!(trace, [down] => why_transient_message(place(Relation::Queue(message.0)))),
        };
        Some(reason?.naming(down))
    }

    /// The acknowledgement of a later message moved the offset of its partition past this one.
    pub(super) fn offset_passed(&self, message: MessageRef) -> Option<Reason> {
        let trace = self.trace;
        let attempt = trace.attempts(message).next_back()?;
        let is_acknowledged =
            attempt.has_step(|step| self.is_effective_ack(step) && trace.handled(step) == Some(message));
        if is_acknowledged || !trace.is_partitioned(message.0) || self.waits_for_only_group(message) {
            return None;
        }

        let ack = self.ack_of_later_message(attempt, message)?;
        let failure = trace
            .failures(attempt)
            .rfind(|failure| trace.concerns(failure.event, message));
        let mut incident = failure.or_else(|| trace.interruption(attempt.began_by?))?;

        let was_in_progress = incident.event > ack
            && trace
                .pass_at(ack)
                .is_some_and(|later| trace.are_side_by_side(attempt, later));
        if !was_in_progress {
            let reason = say!(trace, [ack] => why_offset_passed(who(ack)))?;
            return Some(reason.after(trace.state(Some(incident))));
        }

        // The handler was in the middle of a step, so no place between two steps is named.
        if matches!(trace.kind(incident.event), Some(EventKind::Crash { .. })) {
            incident.pass = None;
        }
        let reason = say!(trace, [ack] => why_offset_passed_side_by_side(who(ack)))?;
        Some(reason.and(trace.state(Some(incident))))
    }

    /// Then only offsets of other partitions have moved. With several groups, a message also stays for another one.
    fn waits_for_only_group(&self, (queue, identity): MessageRef) -> bool {
        let trace = self.trace;
        trace.program.queues[usize::from(queue)].groups.len() == 1
            && trace
                .evidence
                .messages(queue)
                .iter()
                .any(|left| left.identity == identity)
    }

    fn ack_of_later_message(&self, attempt: &Pass, message: MessageRef) -> Option<EventId> {
        let trace = self.trace;
        trace.since(attempt.began_by?).map(|(id, _)| id).find(|&id| {
            let is_later = trace
                .handled(id)
                .is_some_and(|other| other.0 == message.0 && other > message);
            is_later && self.is_effective_ack(id) && trace.is_by(id, attempt.instance)
        })
    }

    fn acknowledged(&self, ack: EventId, message: MessageRef) -> Option<Reason> {
        let trace = self.trace;
        let earlier = Vec::from_iter(trace.before(ack).rev().filter(|step| trace.concerns(*step, message)));
        if earlier.iter().any(|step| self.is_kept_for_retry(*step)) {
            return None;
        }

        if let Some(reason) = self.stale_ack(ack, message) {
            return Some(reason);
        }
        if let Some(reason) = earlier
            .iter()
            .find_map(|step| self.mistaken_for_duplicate(*step, message))
        {
            return Some(reason);
        }
        if let Some(failure) = earlier.iter().find_map(|step| self.lasting_failure(*step)) {
            return self.acked_after(failure, ack);
        }

        if let Some(end) = self.incident_after_ack(ack) {
            let reason = say!(trace, [end.event, ack] => why_acked_before(clause(end), who(ack)))?;
            if matches!(trace.kind(end.event), Some(EventKind::PassFailed { .. })) {
                return Some(reason.led_by(self.read_too_early()));
            }
            return Some(reason);
        }
        self.acknowledged_without_incident(ack, message)
    }

    /// The failure of a step, unless a retry has made up for it. A request without an answer may have done the work.
    fn lasting_failure(&self, step: EventId) -> Option<Incident> {
        let failure = self.trace.failure(step)?;
        let may_be_done = if self.trace.is_unanswered(step) {
            self.routes.leads_on(self.trace.trace.request(step)?)
        } else {
            self.succeeded_on_retry(step)
        };
        (!may_be_done).then_some(failure)
    }

    /// The incident that prevented the work behind an acknowledgement.
    fn incident_after_ack(&self, ack: EventId) -> Option<Incident> {
        let trace = self.trace;
        let incident = trace
            .interruption_after(ack)
            .or_else(|| trace.after(ack).find_map(|step| self.lasting_failure(step)))?;

        let ends_process = trace.event(incident.event).is_some_and(is_end);
        if ends_process && trace.pass_at(ack).is_some_and(|pass| trace.is_finished(pass)) {
            return None;
        }
        Some(incident)
    }

    /// The wrong receiver took the message, or a branch skipped its work.
    fn acknowledged_without_incident(&self, ack: EventId, message: MessageRef) -> Option<Reason> {
        let (trace, queue) = (self.trace, Relation::Queue(message.0));
        let block = trace.block_at(ack)?;
        let is_on_route = queue == self.effect || self.routes.takers(queue).any(|taker| taker == block);
        if !is_on_route && !trace.is_partitioned(message.0) {
            let (delivered, _) = trace.delivery(ack)?;
            return say!(trace, [delivered, ack] => why_other_receiver(place(queue), who(ack)));
        }

        // Only a write of another pass explains the skip. A write of this pass, such as a buffer count, is normal work.
        let skip = self.left_out_in(trace.pass_at(ack)?)?;
        if skip.write?.event.is_some_and(|write| trace.is_same_pass(write, ack)) {
            return None;
        }
        Some(skip.reason)
    }

    /// The acknowledgement came after its delivery had ended, when another instance had the message.
    fn stale_ack(&self, ack: EventId, message: MessageRef) -> Option<Reason> {
        let trace = self.trace;
        let (delivered, _) = trace.delivery(ack)?;
        let mut later = trace.attempts(message).filter_map(|pass| pass.began_by);
        let again = later.find(|began| (delivered + 1..ack).contains(began))?;
        let end = trace.interruption(again)?;
        let reason = say!(trace, [ack, again] => why_stale_ack(lease(), rival(again, ack), who(ack)))?;
        Some(reason.and(trace.state(Some(end))))
    }
}
