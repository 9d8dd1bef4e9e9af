//! Reasons for a wrong order: the earlier item was retried, arrived late, or was processed in parallel with the later one.

mod retry;

use super::case::Case;
use super::hand_over::HAND_OVERS_MAX;
use super::reason::Reason;
use super::trace_query::{MessageRef, TraceQuery};
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::Pass;
use crate::engine::simulation::trace::EventKind;
use crate::judge::journey::Entry;
use crate::judge::verdict::FindingDetails;
use crate::model::program::{Fault, Relation, Request};
use crate::model::sql::{LockWait, Select, Statement};

/// A request that takes longer than this was delayed.
const SLOW: Millis = 100;

/// Two steps that took effect in the wrong order.
struct Crossing<'a, 's> {
    trace: &'a TraceQuery<'s>,
    /// The step of the earlier item.
    late: EventId,
    /// The step of the later item.
    early: EventId,
    /// The pass of `late`.
    slow: &'s Pass,
    /// The pass of `early`.
    fast: &'s Pass,
}

pub(super) fn crossing(case: &Case<'_, '_>) -> Option<Reason> {
    let FindingDetails::Sequence { late, overtaker, .. } = &case.finding.details else {
        return None;
    };
    out_of_order(case.trace, case.trace.maker(late)?, case.trace.maker(overtaker)?)
}

/// Says what happened at the place where two steps first had the wrong order.
pub(super) fn out_of_order(trace: &TraceQuery<'_>, late: EventId, early: EventId) -> Option<Reason> {
    let (late, early) = first_crossed_steps(trace, late, early);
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
    crossing
        .retried()
        .or_else(|| crossing.held_back())
        .or_else(|| crossing.not_yet_due())
        .or_else(|| crossing.skipped_locked())
        .or_else(|| crossing.arrived_later())
        .or_else(|| crossing.paused())
        .or_else(|| crossing.overtaken())
        .or_else(|| crossing.read_later())
        .or_else(|| crossing.delivered_later())
        .or_else(|| crossing.sent_later())
}

/// Follows two steps back over their hand-overs, as long as those had the wrong order too.
fn first_crossed_steps(trace: &TraceQuery<'_>, mut late: EventId, mut early: EventId) -> (EventId, EventId) {
    for _ in 0..HAND_OVERS_MAX {
        let (Some(late_source), Some(early_source)) = (trace.handed_by(late), trace.handed_by(early)) else {
            break;
        };
        if trace.took_effect_at(late_source) <= trace.took_effect_at(early_source) {
            break;
        }
        late = late_source;
        early = early_source;
    }
    (late, early)
}

/// The message of the later item was committed last, but its transaction had taken its place in the log before.
fn placed_by_send(trace: &TraceQuery<'_>, late: EventId, early: EventId) -> Option<Reason> {
    let (late_queue, late_number) = message_of_step(trace, late)?;
    let (queue, early_number) = message_of_step(trace, early)?;
    if late_queue != queue || late_number <= early_number {
        return None;
    }

    let accepted = published_at(trace, (queue, late_number))?;
    let committed = published_at(trace, (queue, early_number))?;
    if committed <= accepted {
        return None;
    }
    say!(trace, [accepted, committed] => why_placed_by_send(place(Relation::Queue(queue)), who(committed)))
}

/// The message that a step is about. An acknowledgement prefers the message of its pass.
fn message_of_step(trace: &TraceQuery<'_>, step: EventId) -> Option<MessageRef> {
    let of_pass = trace.pass_at(step).and_then(|pass| pass.message);
    if trace.is_ack(step) {
        return of_pass.or(trace.handled(step));
    }
    trace.handled(step).or(of_pass)
}

fn published_at(trace: &TraceQuery<'_>, message: MessageRef) -> Option<EventId> {
    let (published, _) = trace.message(message)?;
    published
}

impl Crossing<'_, '_> {
    /// The queue let later messages pass.
    fn held_back(&self) -> Option<Reason> {
        let trace = self.trace;
        let message = self.slow.message?;
        if !self.slow_pass_began_later() {
            return None;
        }

        let mut events = trace.events_of(message);
        let (held, _) = events.find(|(_, kind)| matches!(kind, EventKind::HeldBack { .. }))?;
        let reason = say!(trace, [held, self.early] => why_reordered(place(Relation::Queue(message.0))))?;
        Some(reason.naming(held))
    }

    /// The message was published with a delay.
    fn not_yet_due(&self) -> Option<Reason> {
        let trace = self.trace;
        let (_, message) = trace.received(self.late)?;
        let sent = published_at(trace, message)?;
        let Request::Publish { after: Some(delay), .. } = *trace.request(sent)? else {
            return None;
        };

        let later_sent = trace.handed_by(self.early).unwrap_or(self.early);
        let gap = trace.event(later_sent)?.at - trace.event(sent)?.at;
        if !self.slow_pass_began_later() || gap > delay {
            return None;
        }
        say!(trace, [sent, self.early] => why_sent_with_delay(duration(delay), who(sent)))
    }

    /// The faster pass skipped rows that the slower one had locked.
    fn skipped_locked(&self) -> Option<Reason> {
        let trace = self.trace;
        let look = self.fast.first_step(|step| has_skip_locked(trace, *step))?;
        let lock = self.slow.first_step(|step| has_skip_locked(trace, *step))?;
        let (table, _) = trace.touches(look)?;
        let (locked_table, _) = trace.touches(lock)?;

        let was_locked = table == locked_table && lock < look && self.slow.outlasts(look);
        if !was_locked || trace.found(lock).any(|row| trace.finds(look, row)) {
            return None;
        }
        say!(trace, [look, self.late] => why_skipped_locked(who(lock), place(table), who(look)))
    }

    /// A fault delayed the request of the earlier item.
    fn arrived_later(&self) -> Option<Reason> {
        let Crossing { trace, late, early, .. } = *self;
        if trace.duration(late) <= SLOW {
            return None;
        }
        let fault = trace.delay_of(late)?;
        let Fault::Delay(_, time) = trace.trace.faults()[fault] else {
            return None;
        };
        let reason = say!(trace, [late, early] => why_arrived_later(duration(time), who(late)))?;
        Some(reason.naming(late))
    }

    /// The process of the earlier item was still paused when another one sent the step of the later item.
    fn paused(&self) -> Option<Reason> {
        let Crossing { trace, early, .. } = *self;
        if self.slow.instance == self.fast.instance {
            return None;
        }
        let pause = trace.pause_between(self.slow.instance, self.slow.received_at(), early)?;
        let EventKind::Pause { until, .. } = *trace.kind(pause)? else {
            return None;
        };
        if until < trace.event(early)?.sent_at {
            return None;
        }

        let reason = say!(trace, [pause, early] => why_overtaken_in_pause(who(early), who(pause)))?;
        Some(reason.naming(pause))
    }

    /// Two passes ran side by side, and the one that began first was slower.
    fn overtaken(&self) -> Option<Reason> {
        let Crossing { trace, late, early, .. } = *self;
        if self.is_one_pass() || self.slow.is_kept || self.fast.is_kept || self.is_requeued() {
            return None;
        }
        let began = self.first_slow_step()?;
        if trace.event(began)?.sent_at > trace.event(early)?.at {
            return None;
        }

        let longest = self.longest_slow_step()?;
        if trace.are_side_by_side(self.slow, self.fast) {
            return say!(trace, [longest, early, late] => why_overtaken_side_by_side(who(longest)));
        }
        say!(trace, [longest, early, late] => why_overtaken(rival(early, longest), who(longest)))
    }

    /// The step with which the work on the earlier item began.
    fn first_slow_step(&self) -> Option<EventId> {
        let trace = self.trace;
        // A polling loop is one pass. Its work on an item begins in the round that finds the row.
        if !trace.is_in_handler(self.late)
            && let Some((read, _)) = trace.row_taken(self.late)
            && trace.before(read).any(|step| trace.is_same_step(step, read))
        {
            return Some(read);
        }
        self.slow.steps.first().copied()
    }

    /// The step that took longest before the earlier item had its effect.
    fn longest_slow_step(&self) -> Option<EventId> {
        let until = self.trace.took_effect_at(self.late);
        let steps = self.slow.steps.iter().copied().filter(|step| *step <= until);
        steps.max_by_key(|step| self.trace.duration(*step))
    }

    /// Both rows were there, and a statement returned the later one first.
    fn read_later(&self) -> Option<Reason> {
        let trace = self.trace;
        let (read, taken) = trace.row_taken(self.early)?;
        let (_, waiting) = trace.row_taken(self.late)?;
        if !was_there(trace, waiting, read) || returns_before(trace, read, waiting, taken) {
            return None;
        }

        let events = [read, self.late];
        let table = waiting.relation;
        if taken.relation != table {
            return say!(trace, events => why_other_queue(place(taken.relation), place(table), who(read)));
        }
        if trace.finds(read, waiting) {
            return say!(trace, events => why_read_in_other_order(place(table), who(read)));
        }
        say!(trace, events => why_read_later_first(place(table), who(read)))
    }

    /// The earlier message still waited in its queue or partition.
    fn delivered_later(&self) -> Option<Reason> {
        let Crossing { trace, late, early, .. } = *self;
        if self.is_one_pass() {
            return None;
        }
        let (waiting, taken) = (self.slow.message?, self.fast.message?);
        let (slow_delivery, fast_delivery) = (self.slow.began_by?, self.fast.began_by?);
        let events = [fast_delivery, slow_delivery];
        let queue = Relation::Queue(waiting.0);

        if taken.0 != waiting.0 {
            return say!(trace, events => why_other_queue(place(Relation::Queue(taken.0)), place(queue), who(early)));
        }
        if self.slow.instance != self.fast.instance && self.fast_process_had(waiting) {
            return say!(trace, events => why_earlier_once_more(who(early), who(late)));
        }
        if slow_delivery < fast_delivery {
            return say!(trace, events => why_fetched_in_advance(who(early), who(late)));
        }
        if !trace.is_partitioned(taken.0) || have_same_key(trace, waiting, taken) {
            return None;
        }
        say!(trace, events => why_other_partition(place(queue), who(early)))
    }

    /// True if the process of the later item got this message in an earlier pass.
    fn fast_process_had(&self, message: MessageRef) -> bool {
        let mut attempts = self.trace.attempts(message);
        attempts.any(|pass| pass.instance == self.fast.instance && pass.began_by < self.fast.began_by)
    }

    /// The items had the wrong order at their source.
    fn sent_later(&self) -> Option<Reason> {
        let Crossing { trace, late, early, .. } = *self;
        let is_source = trace.handed_by(late).is_none() || self.is_one_pass() || self.is_requeued();
        if !is_source {
            return None;
        }
        say!(trace, [late, early] => why_sent_later(step(late), who(late)))
    }

    /// True if a receiver put the earlier item back into its queue, behind the message of another service.
    fn is_requeued(&self) -> bool {
        let Some((queue, _)) = self.slow.message else {
            return false;
        };
        let targets = self.trace.written_by(self.late);
        targets.contains(&Relation::Queue(queue)) && !self.trace.is_by(self.early, self.slow.instance)
    }

    fn is_one_pass(&self) -> bool {
        std::ptr::eq(self.slow, self.fast)
    }

    fn slow_pass_began_later(&self) -> bool {
        self.slow.began_by > self.fast.began_by
    }
}

/// True if the statement of a step, or a subquery of it, has `skip locked`.
fn has_skip_locked(trace: &TraceQuery<'_>, step: EventId) -> bool {
    let Some(statement) = trace.statement(step) else {
        return false;
    };
    if let Statement::Select(select) = statement
        && skips_locked_rows(select)
    {
        return true;
    }
    statement.selects().into_iter().any(|select| skips_locked_rows(select))
}

fn skips_locked_rows(select: &Select) -> bool {
    select.lock.is_some_and(|lock| lock.wait == LockWait::SkipLocked)
}

/// True for an initial row, and for one that was committed before the read.
fn was_there(trace: &TraceQuery<'_>, row: Entry, read: EventId) -> bool {
    let first_commit = trace.commits(row).next();
    first_commit.is_none_or(|commit| commit < read) || trace.inserter(row).is_none()
}

/// True if the result of a read has `row` before `other`.
fn returns_before(trace: &TraceQuery<'_>, read: EventId, row: Entry, other: Entry) -> bool {
    let mut before_other = trace.found(read).take_while(|found| *found != other);
    before_other.any(|found| found == row)
}

fn have_same_key(trace: &TraceQuery<'_>, one: MessageRef, other: MessageRef) -> bool {
    let key = trace.field(one, "key");
    key.is_some() && key == trace.field(other, "key")
}
