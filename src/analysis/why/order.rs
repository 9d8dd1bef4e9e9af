//! Reasons for a wrong order: the earlier item was retried, arrived late, or was processed in parallel with the later one.

use super::case::Case;
use super::duplicate::redelivered;
use super::hand_over::HAND_OVERS_MAX;
use super::reason::Reason;
use super::trace_query::TraceQuery;
use crate::analysis::verdict::FindingDetails;
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::Pass;
use crate::engine::simulation::trace::EventKind;
use crate::model::program::{Fault, Relation, Request};
use crate::model::sql::{LockWait, Select, Statement};

/// A request that takes longer than this was delayed.
const SLOW: Millis = 100;

pub(super) fn crossing(case: &Case<'_, '_>) -> Option<Reason> {
    let FindingDetails::Sequence { late, overtaker, .. } = &case.finding.details else {
        return None;
    };
    out_of_order(case.trace, case.trace.maker(late)?, case.trace.maker(overtaker)?)
}

/// Follows two steps back to the hand-over after which they first had the wrong order, and says what happened there.
pub(super) fn out_of_order(trace: &TraceQuery<'_>, mut late: EventId, mut early: EventId) -> Option<Reason> {
    for _ in 0..HAND_OVERS_MAX {
        (late, early) = match trace.handed_by(late).zip(trace.handed_by(early)) {
            Some((one, other)) if trace.took_effect_at(other) < trace.took_effect_at(one) => (one, other),
            _ => break,
        };
    }
    if let Some(reason) = placed_by_send(trace, late, early) {
        return Some(reason);
    }
    let crossing = Crossing {
        trace,
        late,
        early,
        slow: trace.pass_at(late)?,
        fast: trace.pass_at(early)?,
    };
    // Causes of the earlier item's delay rank above the rules that only name its place.
    let cause = crossing.retried().or_else(|| crossing.held_back());
    cause
        .or_else(|| crossing.not_yet_due())
        .or_else(|| crossing.skipped_locked())
        .or_else(|| crossing.arrived_later())
        .or_else(|| crossing.paused())
        .or_else(|| crossing.overtaken())
        .or_else(|| crossing.read_later())
        .or_else(|| crossing.delivered_later())
        .or_else(|| crossing.sent_later())
}

/// The message of the later item was committed last, but its transaction had taken its place in the log before.
fn placed_by_send(trace: &TraceQuery<'_>, late: EventId, early: EventId) -> Option<Reason> {
    let of_pass = |id| trace.pass_at(id)?.message.filter(|_| trace.is_ack(id));
    let message = |id| of_pass(id).or(trace.handled(id)).or_else(|| trace.pass_at(id)?.message);
    let (behind, ahead) = (message(late)?, message(early)?);
    let (accepted, committed) = (trace.message(behind)?.0?, trace.message(ahead)?.0?);
    (behind.0 == ahead.0 && ahead.1 < behind.1 && accepted < committed).then_some(())?;
    say!(trace, [accepted, committed] => why_placed_by_send(place(Relation::Queue(ahead.0)), who(committed)))
}

/// The steps of the earlier item (`late`) and of the later one (`early`), and their passes.
struct Crossing<'a, 's> {
    trace: &'a TraceQuery<'s>,
    late: EventId,
    early: EventId,
    slow: &'s Pass,
    fast: &'s Pass,
}

impl Crossing<'_, '_> {
    /// An earlier attempt of this service at the item failed, or returned its message.
    fn retried(&self) -> Option<Reason> {
        let trace = Some(self.trace).filter(|trace| trace.gave_up_on(self.late).is_none())?;
        let (items, others) = (trace.journeys.of_event(self.late), trace.journeys.of_event(self.early));
        let is_own = |id: EventId| {
            let mut carried = trace.journeys.of_event(id).iter();
            let is_same_item = carried.any(|item| items.contains(item) && !others.contains(item));
            (trace.is_same_message(id, self.late) || is_same_item) && trace.is_by(id, self.slow.instance)
        };
        let mut earlier = (0..self.late).filter(|id| is_own(*id));
        let ended = |id| trace.interruption(id).filter(|end| end.event < self.late);
        // A pass can go on without the step that failed, or hand the item over for another attempt.
        let stems_from = |later, id| trace.upstream(later).any(|own| trace.is_same_pass(own, id));
        let repeats = |later, id| trace.is_same_step(later, id) && later > id && stems_from(later, id);
        let is_repeated = |id| trace.ids_from(id).any(|later| repeats(later, id));
        let has_same_target = |id| trace.written_by(id) == trace.written_by(self.late);
        let is_retried = |id| !trace.is_same_pass(id, self.late) || is_repeated(id) || has_same_target(id);
        let failed = |id| trace.failure(id).filter(|_| is_retried(id));
        if let Some(incident) = earlier.clone().find_map(failed).or_else(|| earlier.find_map(ended)) {
            let went_on = incident.event < self.early && trace.is_same_pass(incident.event, self.early);
            let events = [incident.event, self.early, self.late];
            return match went_on && !trace.history.batch(self.fast).is_empty() {
                true => say!(trace, events => why_batch_went_on(clause(incident), who(self.early))),
                false => say!(trace, [incident.event, self.late] => why_retried_later(clause(incident))),
            };
        }
        let (again, message) = trace.received(self.late)?;
        let first = trace.delivery_to(trace.attempts(message).next()?, message)?;
        let is_again = !matches!(trace.kind(again)?, EventKind::Delivery { deliveries: 1, .. });
        let reason = redelivered(trace, message, first, again).filter(|_| is_again)?;
        Some(reason.and(say!(trace, [self.early] => why_next_meanwhile())))
    }

    /// The queue let later messages pass.
    fn held_back(&self) -> Option<Reason> {
        let (trace, message) = (self.trace, self.slow.message?);
        let mut events = trace.events_of(message);
        let (held, _) = events.find(|(_, kind)| matches!(kind, EventKind::HeldBack { .. }))?;
        (self.slow.began_by > self.fast.began_by).then_some(())?;
        Some(say!(trace, [held, self.early] => why_reordered(place(Relation::Queue(message.0))))?.naming(held))
    }

    /// The message was published with a delay.
    fn not_yet_due(&self) -> Option<Reason> {
        let trace = self.trace;
        let sent = trace.message(trace.received(self.late)?.1)?.0?;
        let Request::Publish { after: Some(delay), .. } = *trace.request(sent)? else {
            return None;
        };
        let gap = trace.event(trace.handed_by(self.early).unwrap_or(self.early))?.at - trace.event(sent)?.at;
        let is_cause = self.slow.began_by > self.fast.began_by && gap <= delay;
        say!(trace, [sent, self.early] => why_sent_with_delay(duration(delay), who(sent))).filter(|_| is_cause)
    }

    fn arrived_later(&self) -> Option<Reason> {
        let (trace, late) = (self.trace, self.late);
        let fault = trace.delay_of(late).filter(|_| trace.duration(late) > SLOW)?;
        let Fault::Delay(_, time) = trace.trace.faults()[fault] else {
            return None;
        };
        Some(say!(trace, [late, self.early] => why_arrived_later(duration(time), who(late)))?.naming(late))
    }

    /// The faster pass skipped rows that the slower one had locked.
    fn skipped_locked(&self) -> Option<Reason> {
        let trace = self.trace;
        let is_skipping = |select: &Select| select.lock.is_some_and(|lock| lock.wait == LockWait::SkipLocked);
        let skips = |id: &EventId| match trace.statement(*id) {
            Some(Statement::Select(select)) if is_skipping(select) => true,
            other => other.is_some_and(|own| own.selects().into_iter().any(|select| is_skipping(select))),
        };
        let (look, lock) = (self.fast.first_step(skips)?, self.slow.first_step(skips)?);
        let (table, _) = trace.touches(look)?;
        let is_other_row = trace.found(lock).all(|row| !trace.finds(look, row));
        (is_other_row && lock < look && self.slow.outlasts(look) && trace.touches(lock)?.0 == table).then_some(())?;
        say!(trace, [look, self.late] => why_skipped_locked(who(lock), place(table), who(look)))
    }

    fn paused(&self) -> Option<Reason> {
        let (trace, slow) = (self.trace, self.slow.instance);
        let pause = trace.pause_between(slow, self.slow.received_at(), self.early)?;
        let sent_at = trace.event(self.early)?.sent_at;
        let lasts = matches!(trace.kind(pause)?, EventKind::Pause { until, .. } if *until >= sent_at);
        let pause = Some(pause).filter(|_| lasts && slow != self.fast.instance)?;
        Some(say!(trace, [pause, self.early] => why_overtaken_in_pause(who(self.early), who(pause)))?.naming(pause))
    }

    /// Two passes ran side by side, and the one that began first was slower.
    fn overtaken(&self) -> Option<Reason> {
        let trace = self.trace;
        // A polling loop is one pass. Its work on an item begins in the round that finds the row.
        let is_in_loop = |read: &EventId| trace.before(*read).any(|id| trace.is_same_step(id, *read));
        let round = trace.row_taken(self.late).map(|(read, _)| read).filter(is_in_loop);
        let round = round.filter(|_| !trace.is_in_handler(self.late));
        let first = trace.event(round.unwrap_or(*self.slow.steps.first()?))?.sent_at;
        let are_rivals = !std::ptr::eq(self.slow, self.fast) && !self.slow.is_kept && !self.fast.is_kept;
        let is_at_work = are_rivals && !self.is_requeued() && first <= trace.event(self.early)?.at;
        let until = trace.took_effect_at(self.late);
        let steps = self.slow.steps.iter().copied().filter(|id| *id <= until);
        let longest = steps.max_by_key(|id| trace.duration(*id)).filter(|_| is_at_work)?;
        if trace.are_side_by_side(self.slow, self.fast) {
            return say!(trace, [longest, self.early, self.late] => why_overtaken_side_by_side(who(longest)));
        }
        say!(trace, [longest, self.early, self.late] => why_overtaken(rival(self.early, longest), who(longest)))
    }

    /// Both rows were there, and a statement returned the later one first.
    fn read_later(&self) -> Option<Reason> {
        let trace = self.trace;
        let ((read, taken), (_, row)) = (trace.row_taken(self.early)?, trace.row_taken(self.late)?);
        let is_there = trace.commits(row).next().is_none_or(|commit| commit < read) || trace.inserter(row).is_none();
        let (events, source) = ([read, self.late], taken.relation);
        let is_in_order = trace.found(read).take_while(|own| *own != taken).any(|own| own == row);
        match trace.finds(read, row) {
            _ if !is_there || is_in_order => None,
            _ if source != row.relation => {
                say!(trace, events => why_other_queue(place(source), place(row.relation), who(read)))
            }
            true => say!(trace, events => why_read_in_other_order(place(row.relation), who(read))),
            false => say!(trace, events => why_read_later_first(place(row.relation), who(read))),
        }
    }

    /// The earlier message still waited in its queue or partition.
    fn delivered_later(&self) -> Option<Reason> {
        let (trace, (waiting, other)) = (self.trace, self.slow.message.zip(self.fast.message)?);
        let (queue, events) = (Relation::Queue(waiting.0), [self.fast.began_by?, self.slow.began_by?]);
        let is_done_before = |pass: &Pass| pass.instance == self.fast.instance && pass.began_by < self.fast.began_by;
        let key = |message| trace.field(message, "key");
        let Crossing { early, late, .. } = *self;
        match waiting.0 == other.0 {
            _ if std::ptr::eq(self.slow, self.fast) => None,
            true if self.slow.instance != self.fast.instance && trace.attempts(waiting).any(is_done_before) => {
                say!(trace, events => why_earlier_once_more(who(early), who(late)))
            }
            true if events[1] < events[0] => say!(trace, events => why_fetched_in_advance(who(early), who(late))),
            true => say!(trace, events => why_other_partition(place(queue), who(early)))
                .filter(|_| trace.is_partitioned(other.0) && (key(waiting).is_none() || key(waiting) != key(other))),
            false => say!(trace, events => why_other_queue(place(Relation::Queue(other.0)), place(queue), who(early))),
        }
    }

    /// True if a receiver put the earlier item back into its queue, behind the message of another service.
    fn is_requeued(&self) -> bool {
        let is_target = |(queue, _)| self.trace.written_by(self.late).contains(&Relation::Queue(queue));
        self.slow.message.is_some_and(is_target) && !self.trace.is_by(self.early, self.slow.instance)
    }

    /// The items had the wrong order at their source.
    fn sent_later(&self) -> Option<Reason> {
        let (trace, late) = (self.trace, self.late);
        let is_source = trace.handed_by(late).is_none() || std::ptr::eq(self.slow, self.fast) || self.is_requeued();
        say!(trace, [late, self.early] => why_sent_later(step(late), who(late))).filter(|_| is_source)
    }
}
