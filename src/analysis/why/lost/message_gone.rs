//! The end of a message that should have led to an effect: acknowledged too early or by the wrong receiver, expired, lost.

use super::super::incident::Incident;
use super::super::leftover;
use super::super::reason::Reason;
use super::super::trace_query::{MessageRef, TableAccess, is_end};
use super::LostItem;
use crate::base::fact::EventId;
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
        let ends = trace.events_of(message).filter(|(id, kind)| match kind {
            EventKind::Step { .. } => self.is_effective_ack(*id),
            EventKind::Exhausted { dead, .. }
            | EventKind::Expired { dead, .. }
            | EventKind::Overflowed { dead, .. } => dead.is_none(),
            kind => matches!(kind, EventKind::Dropped { .. }),
        });
        let Some((gone, kind)) = ends.last() else {
            return self.lost_by_broker(message).or_else(|| self.offset_passed(message));
        };
        let cause = trace.event(gone)?.cause;
        let last_end = || trace.interruption(trace.attempts(message).next_back()?.began_by?);
        match kind {
            EventKind::Expired { .. } if !trace.was_delivered(message, gone) => {
                say!(trace, [gone] => why_expired_unread(place(queue)))
            }
            EventKind::Expired { .. } => say!(trace, [gone] => why_expired(place(queue))),
            EventKind::Overflowed { .. } => say!(trace, [gone] => why_overflowed(place(queue))),
            EventKind::Dropped { delivered: false, .. } => say!(trace, [gone] => why_nobody_listened(place(queue))),
            EventKind::Dropped { .. } => {
                // The message may have waited in the memory of its receiver.
                let end = last_end().or_else(|| Some(trace.incident(trace.last_end_before(gone)?)))?;
                say!(trace, [end.event] => why_only_copy_lost(clause(end), place(queue)))
            }
            EventKind::Exhausted { .. } if let Some(id) = cause.filter(|id| trace.is_rejection(*id)) => {
                let reason = match trace.program.queues[usize::from(message.0)].rules.own_dead_letters {
                    true => say!(trace, [id] => why_moved_to_dead(who(id))),
                    false => say!(trace, [id] => why_rejected(place(queue), who(id))),
                };
                leftover::after_failure(trace, id, reason)
            }
            EventKind::Exhausted { .. } => match leftover::attempts_in_vain(trace, message) {
                Some(failed) => {
                    let events = failed.events.iter().copied().chain([gone]);
                    say!(trace, events => why_given_up(place(queue), reason(&failed)))
                }
                None => Some(say!(trace, [gone] => why_exhausted(place(queue)))?.after(trace.state(last_end()))),
            },
            _ => self.acknowledged(gone, message),
        }
    }

    /// True for an acknowledgement that the broker has accepted, even if its reply was lost.
    fn is_effective_ack(&self, id: EventId) -> bool {
        let is_accepted = |own: &_| matches!(own, StepOutcome::Ok | StepOutcome::ReplyLost { .. } | StepOutcome::Held);
        self.trace.is_ack(id) && self.trace.outcome(id).is_some_and(is_accepted)
    }

    /// A volatile queue lost the message in an outage of its broker.
    fn lost_by_broker(&self, message: MessageRef) -> Option<Reason> {
        let (trace, queue) = (self.trace, &self.trace.program.queues[usize::from(message.0)]);
        let accepted = trace.message(message)?.0.filter(|_| queue.rules.volatile)?;
        let down = trace.outage(Party::Broker(queue.broker), accepted, EventId::MAX)?;
        Some(say!(trace, [down] => why_volatile_queue(place(Relation::Queue(message.0))))?.naming(down))
    }

    /// The acknowledgement of a later message moved the offset of its partition past this one.
    pub(super) fn offset_passed(&self, message: MessageRef) -> Option<Reason> {
        let trace = self.trace;
        let attempt = trace.attempts(message).next_back();
        let is_own_ack = |id| self.is_effective_ack(id) && trace.handled(id) == Some(message);
        let attempt = attempt.filter(|own| trace.is_partitioned(message.0) && !own.has_step(is_own_ack))?;
        let began = attempt.began_by?;
        // The message stays if only offsets of other partitions have moved, or if another group has yet to read it.
        let (queue, left) = (usize::from(message.0), trace.evidence.messages(message.0));
        if trace.program.queues[queue].groups.len() == 1 && left.iter().any(|own| own.identity == message.1) {
            return None;
        }
        let is_later = |id| trace.handled(id).is_some_and(|own| own.0 == message.0 && own > message);
        let moves_offset = |id| is_later(id) && self.is_effective_ack(id) && trace.is_by(id, attempt.instance);
        let (ack, _) = trace.since(began).find(|(id, _)| moves_offset(*id))?;
        let incident = trace.failures(attempt).rfind(|own| trace.concerns(own.event, message));
        let incident = incident.or_else(|| trace.interruption(began))?;
        let is_beside = |later| trace.are_side_by_side(attempt, later);
        if incident.event > ack && trace.pass_at(ack).is_some_and(is_beside) {
            let passed = say!(trace, [ack] => why_offset_passed_side_by_side(who(ack)))?;
            // The handler was in the middle of a step, so no place between two steps is named.
            let is_crash = matches!(trace.kind(incident.event), Some(EventKind::Crash { .. }));
            let pass = incident.pass.filter(|_| !is_crash);
            return Some(passed.and(trace.state(Some(Incident { pass, ..incident }))));
        }
        Some(say!(trace, [ack] => why_offset_passed(who(ack)))?.after(trace.state(Some(incident))))
    }

    fn acknowledged(&self, ack: EventId, message: MessageRef) -> Option<Reason> {
        let trace = self.trace;
        let before = || trace.before(ack).rev().filter(|id| trace.concerns(*id, message));
        // A request without an answer may have done the work.
        let has_failed = |id: &EventId| match trace.is_unanswered(*id) {
            true => trace.trace.request(*id).is_some_and(|own| !self.routes.leads_on(own)),
            false => trace.failure(*id).is_some() && !self.succeeded_on_retry(*id),
        };
        (!before().any(|id| self.is_kept_for_retry(id))).then_some(())?;
        let mistaken = || before().find_map(|id| self.mistaken_for_duplicate(id, message));
        if let Some(reason) = self.stale_ack(ack, message).or_else(mistaken) {
            return Some(reason);
        }
        if let Some(failure) = before().find(has_failed).and_then(|id| trace.failure(id)) {
            return say!(trace, [failure.event, ack] => why_acked_after_failure(clause(failure)));
        }
        let caught = || trace.failure(trace.after(ack).find(has_failed)?);
        let end = trace.interruption_after(ack).or_else(caught);
        if let Some(end) = end.filter(|end| {
            !trace.event(end.event).is_some_and(is_end) || !trace.pass_at(ack).is_some_and(|own| trace.is_finished(own))
        }) {
            let reason = say!(trace, [end.event, ack] => why_acked_before(clause(end), who(ack)))?;
            let has_given_up = matches!(trace.kind(end.event), Some(EventKind::PassFailed { .. }));
            return Some(reason.led_by(self.read_too_early().filter(|_| has_given_up)));
        }
        let (queue, block) = (Relation::Queue(message.0), trace.block_at(ack)?);
        let is_taker = self.routes.takers(queue).any(|taker| taker == block);
        if !trace.is_partitioned(message.0) && !is_taker && queue != self.effect {
            return say!(trace, [trace.delivery(ack)?.0, ack] => why_other_receiver(place(queue), who(ack)));
        }
        // Only a write of another pass explains the skip. A write of this pass, such as a buffer count, is normal work.
        let skip = self.left_out_in(trace.pass_at(ack)?)?;
        let is_earlier = skip.write?.event.is_none_or(|write| !trace.is_same_pass(write, ack));
        Some(skip.reason).filter(|_| is_earlier)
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

    /// A statement found a row from which its handler concluded that the message was a duplicate.
    fn mistaken_for_duplicate(&self, id: EventId, message: MessageRef) -> Option<Reason> {
        let trace = self.trace;
        let (table, access) = trace.touches(id)?;
        // A block that inserts into the table, too, keeps a record of its work there.
        let mut steps = trace.block_at(id)?.steps(trace.program);
        let is_record = steps.any(|(.., request)| TableAccess::of(request) == Some((table, TableAccess::Inserts)));
        let is_single =
            || trace.rows(id) == Some(1) && trace.statement(id).is_some_and(|own| own.tables_read().len() == 1);
        let row = match access {
            TableAccess::Reads if is_record && is_single() => trace.found(id).find(|row| row.relation == table)?,
            _ => trace.row_that_refused(id)?,
        };
        // A handler that went on to its work has not taken the message for a duplicate.
        let works = |step| self.leads_on(step) && trace.rows(step) != Some(0) && trace.concerns(step, message);
        if trace.after(id).any(works) || !trace.is_asked(id) && !self.reaches(id) {
            return None;
        }
        let is_earlier = |commit: &EventId| *commit < id && !trace.is_same_pass(*commit, id);
        let written = trace.commits(row).filter(is_earlier).last()?;
        let first = trace.delivery(written).map(|(_, other)| other);
        let twin = first.filter(|own| *own != message && own.0 == message.0);
        let id_of = |own| trace.field(own, "id");
        let shared_id = id_of(message).filter(|key| twin.and_then(id_of) == Some(*key));
        if first == Some(message) || shared_id.is_some() {
            let end = trace.interruption(written);
            if trace.pass(written).iter().any(|later| *later > id) {
                let reason = say!(trace, [id, written] => why_ack_of_duplicate(rival(written, id), who(id)))?;
                return Some(reason.and(trace.state(end)));
            }
            let recorded = trace.commits(row).next()?;
            let mut failures = trace.failures(trace.pass_at(written)?);
            let failure = failures.rfind(|own| own.event > recorded);
            let crash = end.filter(|end| trace.event(end.event).is_some_and(is_end));
            if let Some(end) = crash.or(failure).or(end) {
                return say!(trace, [end.event, written, id] => why_recorded_alone(clause(end), place(table), who(written)));
            }
        }
        let changer = trace.changer(written, row);
        let insert = changer.filter(|_| changer == trace.inserter(row))?;
        let reason = match trace.is_same_service(trace.who(insert)?, trace.who(id)?) {
            true if first.is_none_or(|first| first == message) => None,
            true if trace.who(insert) == trace.who(id) => {
                say!(trace, [insert, written, id] => why_key_of_other_message(place(table), who(id)))
            }
            _ => say!(trace, [insert, written, id] => why_key_taken(who(insert), place(table), who(id))),
        };
        let other = trace.state_write(trace.other_item(insert).and(trace.write_of_state(row, id)));
        let same_id = shared_id.and_then(|key| say!(trace, [] => why_same_id(value(key))));
        Some(reason?.and(other).and(same_id))
    }
}
