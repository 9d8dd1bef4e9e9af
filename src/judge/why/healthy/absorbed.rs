//! Finds the step that prevented a second effect: an inbox, an idempotency key, a duplicate filter, an outdated claim or
//! transaction, a note in memory.

mod rows;
mod skipped;
mod surplus;

use super::super::leftover::fails;
use super::super::reason::{Reason, Sign};
use super::super::trace_query::TraceQuery;
use crate::base::fact::EventId;
use crate::engine::simulation::{PassOutcome, Trace};
use crate::model::expression::ErrorClass;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Relation, Request, TransactionAction};
use surplus::Surplus;

/// Finds the first such step from `from` on. With `other`, the run without the fault, only outcomes that are rarer there count.
pub(super) fn after(trace: &TraceQuery<'_>, from: EventId, other: Option<&Trace>) -> Option<Reason> {
    let surplus = other.map(|other| Surplus::of(trace.trace, other));
    let mut weaker = None;
    for id in trace.ids_from(from) {
        if surplus.as_ref().is_some_and(|surplus| !surplus.has(id)) {
            continue;
        }
        if let Some(reason) = absorbs(trace, id, other.is_some()) {
            return Some(reason.showing(Sign::Leads));
        }
        if weaker.is_none() {
            weaker = goes_on(trace, id);
        }
    }

    match skipped::reason(trace, from, other) {
        Some(reason) => Some(reason.showing(Sign::Leads)),
        None => weaker,
    }
}

fn absorbs(trace: &TraceQuery<'_>, id: EventId, is_compared: bool) -> Option<Reason> {
    if let Some((queue, _)) = trace.discarded_copy(id) {
        if trace.program.queues[usize::from(queue)].rules.dedupe.is_none() {
            return say!(trace, [id] => survived_retry_recognised(place(Relation::Queue(queue))));
        }
        return say!(trace, [id] => survived_copy_discarded(place(Relation::Queue(queue))));
    }
    if let Some(reason) = trace.transaction_timed_out(id) {
        return Some(reason);
    }

    let request = trace.request(id)?;
    if is_outdated_transaction(trace, id) {
        return failing_for_good(trace, id).or_else(|| say!(trace, [id] => survived_commit_refused(noun(id), who(id))));
    }
    match request {
        Request::CallOutside { outside, .. } if trace.failure(id).is_none() && trace.facts_of(id).is_empty() => {
            say!(trace, [id] => survived_call_recognised(place(Relation::Outside(*outside))))
        }
        Request::Sql { .. } => rows::reason(trace, id, is_compared),
        _ => None,
    }
}

/// True for a serialization failure, and for a commit on a broker with an acknowledgement whose delivery has ended.
fn is_outdated_transaction(trace: &TraceQuery<'_>, id: EventId) -> bool {
    if trace.error_class(id) == Some(ErrorClass::Serialization) {
        return true;
    }
    let is_commit = trace.broker_action(id) == Some(&TransactionAction::Commit);
    is_commit && is_refused_without_fault(trace, id) && trace.before(id).any(|step| trace.is_ack(step))
}

fn is_refused_without_fault(trace: &TraceQuery<'_>, id: EventId) -> bool {
    trace.error_class(id) == Some(ErrorClass::Refused) && trace.fault_behind(id).is_none()
}

/// Explains a step that fails its pass on every attempt. Such a step is not a protection.
fn failing_for_good(trace: &TraceQuery<'_>, id: EventId) -> Option<Reason> {
    let pass = trace.pass_at(id)?;
    if !matches!(pass.end, PassOutcome::Failed(_)) {
        return None;
    }

    let mut attempts = 0;
    for later in trace.ids_from(id) {
        let has_same_message = trace.pass_at(later).is_some_and(|other| other.message == pass.message);
        if !has_same_message || !trace.is_same_step(later, id) {
            continue;
        }
        if trace.error_class(later) != trace.error_class(id) {
            return None;
        }
        attempts += 1;
    }
    if attempts < 2 {
        return None;
    }
    fails(trace, id)
}

/// Explains a refused step that did not stop its pass from doing the work.
fn goes_on(trace: &TraceQuery<'_>, id: EventId) -> Option<Reason> {
    if trace.is_ack(id) && is_refused_without_fault(trace, id) && !trace.in_code(id, TriggerBlock::ends_with) {
        return say!(trace, [id] => survived_late_ack_refused(who(id)));
    }

    let (table, _) = trace.touches(id)?;
    if !rows::is_refused_copy(trace, id) {
        return None;
    }
    let does_work = goes_on_working(trace, id) || (has_sent(trace, id) && trace.interruption(id).is_none());
    if !does_work {
        return None;
    }
    say!(trace, [id] => survived_row_not_added(place(table), noun(id), who(id)))
}

/// True for a step that writes or sends something.
pub(super) fn is_work(trace: &TraceQuery<'_>, id: EventId) -> bool {
    let has_target = matches!(trace.request(id), Some(Request::CallService { .. })) || !trace.written_by(id).is_empty();
    has_target && trace.rows(id) != Some(0) && trace.failure(id).is_none()
}

/// True if the pass writes or sends something for the same message after this step.
fn goes_on_working(trace: &TraceQuery<'_>, id: EventId) -> bool {
    let mut later = trace.after(id);
    later.any(|step| trace.message_at(step) == trace.message_at(id) && is_work(trace, step))
}

/// True if the pass had sent a message or made a call for the same work before this step.
fn has_sent(trace: &TraceQuery<'_>, id: EventId) -> bool {
    let mut earlier = trace.before(id);
    earlier.any(|step| sends(trace, step) && have_same_input(trace, step, id))
}

fn sends(trace: &TraceQuery<'_>, id: EventId) -> bool {
    trace.history.step(id).is_some_and(|step| step.sent.is_some()) && trace.has_effect(id)
}

/// True if two steps work on the same message and on the same row.
fn have_same_input(trace: &TraceQuery<'_>, one: EventId, other: EventId) -> bool {
    let row = trace.row_taken(one).map(|(_, row)| row);
    let other_row = trace.row_taken(other).map(|(_, row)| row);
    trace.message_at(one) == trace.message_at(other) && row == other_row
}

/// True if the passes of two steps had a message or an item in common.
fn is_same_work(trace: &TraceQuery<'_>, one: EventId, other: EventId) -> bool {
    if trace.is_same_message(one, other) {
        return true;
    }
    let items = trace.items_of(trace.up_to(one));
    let other_items = trace.items_of(trace.up_to(other));
    items.iter().any(|item| other_items.contains(item))
}
