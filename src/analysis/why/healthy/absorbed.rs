//! Finds the step that prevented a second effect: an inbox, an idempotency key, a duplicate filter, an outdated claim or
//! transaction, a note in memory.

use super::super::leftover::fails;
use super::super::reason::{Reason, Sign};
use super::super::trace_query::{TableAccess, TraceQuery};
use crate::analysis::journey::Entry;
use crate::base::fact::EventId;
use crate::engine::simulation::trace::{Event, EventKind, StepOutcome};
use crate::engine::simulation::{Branch, PassOutcome, Trace};
use crate::model::expression::ErrorClass;
use crate::model::program::conditions::is_by_key;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Program, Relation, Request, TransactionAction};
use std::collections::BTreeMap;

/// Limit of branches whose reads are examined.
const SKIPS_MAX: usize = 64;

/// Finds the first such step from `from` on. With `other`, the run without the fault, only outcomes that are rarer there count.
pub(super) fn after(trace: &TraceQuery<'_>, from: EventId, other: Option<&Trace>) -> Option<Reason> {
    let mut surplus = BTreeMap::new();
    for (run, sign) in other.into_iter().flat_map(|other| [(trace.trace, 1), (other, -1)]) {
        for event in &run.events {
            *surplus.entry(likeness(event, trace.program)).or_insert(0) += sign;
        }
    }
    let surplus_of = |id: EventId| surplus.get(&likeness(&trace.events[id as usize], trace.program));
    let is_new = |id: &EventId| surplus_of(*id).is_none_or(|count| *count > 0);
    let mut weaker = None;
    for id in trace.ids_from(from).filter(is_new) {
        if let Some(reason) = absorbs(trace, id, other.is_some()) {
            return Some(reason.showing(Sign::Leads));
        }
        weaker = weaker.or_else(|| goes_on(trace, id));
    }
    let noted = skipped(trace, from, other).map(|reason| reason.showing(Sign::Leads));
    noted.or(weaker)
}

/// Explains a refused step that did not stop its pass from doing the work.
fn goes_on(trace: &TraceQuery<'_>, id: EventId) -> Option<Reason> {
    let is_late = trace.error_class(id) == Some(ErrorClass::Refused) && trace.fault_behind(id).is_none();
    if trace.is_ack(id) && is_late && !trace.in_code(id, TriggerBlock::ends_with) {
        return say!(trace, [id] => survived_late_ack_refused(who(id)));
    }
    let works = || goes_on_working(trace, id) || has_sent(trace, id) && trace.interruption(id).is_none();
    let (table, _) = trace.touches(id).filter(|_| is_refused_copy(trace, id) && works())?;
    say!(trace, [id] => survived_row_not_added(place(table), noun(id), who(id)))
}

/// True for a step that writes or sends something.
pub(super) fn is_work(trace: &TraceQuery<'_>, id: EventId) -> bool {
    let has_target = matches!(trace.request(id), Some(Request::CallService { .. })) || !trace.written_by(id).is_empty();
    has_target && trace.rows(id) != Some(0) && trace.failure(id).is_none()
}

fn goes_on_working(trace: &TraceQuery<'_>, id: EventId) -> bool {
    let mut later = trace.after(id);
    later.any(|own| trace.message_at(own) == trace.message_at(id) && is_work(trace, own))
}

/// True if the pass had sent a message or made a call for the same work before this step.
fn has_sent(trace: &TraceQuery<'_>, id: EventId) -> bool {
    let work = |own| (trace.message_at(own), trace.row_taken(own).map(|(_, row)| row));
    let sends = |own| trace.history.step(own).is_some_and(|step| step.sent.is_some()) && trace.has_effect(own);
    trace.before(id).any(|own| sends(own) && work(own) == work(id))
}

/// True if the passes of two steps had a message or an item in common.
fn is_same_work(trace: &TraceQuery<'_>, one: EventId, other: EventId) -> bool {
    let [own, others] = [one, other].map(|id| trace.items_of(trace.up_to(id)));
    trace.is_same_message(one, other) || own.iter().any(|item| others.contains(item))
}

/// A branch skipped the work because of another pass's write: a write for the same item, or one that came first due to the fault.
fn skipped(trace: &TraceQuery<'_>, from: EventId, other: Option<&Trace>) -> Option<Reason> {
    let side = |branch: &Branch| (trace.block_of_branch(branch), branch.execution.pc, branch.taken);
    let is_new = |branch: &Branch| {
        let is_like = |own: &&Branch| side(own) == side(branch);
        let count = |run: &Trace| run.decisions().branches.iter().filter(is_like).count();
        other.map(|other| count(trace.trace) > count(other))
    };
    let skips = trace.trace.decisions().branches.iter().filter_map(|branch| {
        let is_asked = branch.execution.events > from && !branch.reads.is_empty();
        let event = branch.execution.event().filter(|_| is_asked)?;
        let work = trace.work_left_out(branch)?;
        let writes = |id| id >= branch.execution.events && !trace.facts_of(id).is_empty();
        let is_idle = !trace.pass_at(event)?.has_step(writes);
        (is_idle && !trace.journeys.of_event(event).is_empty()).then_some((branch, event, work))
    });
    skips.take(SKIPS_MAX).find_map(|(branch, event, work)| {
        let items = trace.journeys.of_event(event);
        let skip = trace.skip_alone(branch, work, &[])?;
        let write = skip.write?.event.filter(|write| !trace.is_same_pass(*write, event))?;
        let is_repetition = || trace.is_in_handler(event) && trace.journeys.of_event(write) == items;
        let is_again = |(id, _)| !matches!(trace.kind(id), Some(EventKind::Delivery { deliveries: 1, .. }));
        let is_related = |own: EventId| is_same_work(trace, own, event);
        let is_related = is_related(write) || is_related(from) || trace.received(event).is_some_and(is_again);
        Some(skip.reason).filter(|_| is_related && is_new(branch).unwrap_or_else(is_repetition))
    })
}

/// Service and step of an event, and whether it failed or found no row. Equal for all discarded messages.
fn likeness(event: &Event, program: &Program) -> Option<(u16, u16, bool)> {
    match &event.kind {
        EventKind::Discarded { .. } => Some((u16::MAX, 0, false)),
        EventKind::Client { change, .. } => Some((u16::MAX, 1 + *change as u16, false)),
        EventKind::Step { step, outcome, .. } => {
            let is_empty = matches!(outcome, StepOutcome::Failed(_) | StepOutcome::Rows(0));
            Some((program.process(event.instance?)?.0, *step, is_empty))
        }
        _ => None,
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
    match trace.request(id)? {
        _ if is_outdated_transaction(trace, id) => {
            failing_for_good(trace, id).or(say!(trace, [id] => survived_commit_refused(noun(id), who(id))))
        }
        Request::CallOutside { outside, .. } if trace.failure(id).is_none() && trace.facts_of(id).is_empty() => {
            say!(trace, [id] => survived_call_recognised(place(Relation::Outside(*outside))))
        }
        Request::Sql { .. } => absorbed_by_row(trace, id, is_compared),
        _ => None,
    }
}

/// True for a serialization failure, and for a commit on a broker with an acknowledgement whose delivery has ended.
fn is_outdated_transaction(trace: &TraceQuery<'_>, id: EventId) -> bool {
    let is_commit = trace.broker_action(id) == Some(&TransactionAction::Commit);
    match trace.error_class(id) {
        Some(ErrorClass::Refused) => {
            is_commit && trace.fault_behind(id).is_none() && trace.before(id).any(|event| trace.is_ack(event))
        }
        class => class == Some(ErrorClass::Serialization),
    }
}

/// The step had no effect because its row already existed, or no longer belonged to the pass.
fn absorbed_by_row(trace: &TraceQuery<'_>, id: EventId, is_compared: bool) -> Option<Reason> {
    let (table, access) = trace.touches(id)?;
    let is_committed = |row: &Entry| trace.commits(*row).next().is_some();
    let row = trace.found(id).next().filter(is_committed);
    let is_empty = trace.rows(id) == Some(0);
    let goes_on_working = goes_on_working(trace, id);
    match access {
        TableAccess::Inserts if is_refused_copy(trace, id) && !goes_on_working => {
            let is_copy = (is_compared || trace.is_asked(id) || trace.handed_by(id).is_some()) && !has_sent(trace, id);
            failing_for_good(trace, id).or(say!(trace, [id] => survived_copy_refused(place(table))).filter(|_| is_copy))
        }
        // The handler found the record of an earlier attempt and did nothing else.
        TableAccess::Reads if !is_empty && trace.interruption(id).is_none() && is_record(trace, id, row?) => {
            let is_skipped = !goes_on_working && !has_sent(trace, id);
            say!(trace, [id] => survived_copy_found(place(table), who(id))).filter(|_| is_skipped)
        }
        TableAccess::Changes if is_empty => {
            let miss = trace.miss(trace.lookup(id)?, None)?;
            let write = miss.write.filter(|write| !trace.is_same_pass(write.after, id))?;
            // Without the other run, a guard that worked looks the same as a poll that found no work.
            let is_guard = is_compared && trace.handed_by(id).is_some() && !goes_on_working;
            let reason = match trace.before(id).any(|claim| trace.changes_row(claim, miss.row)) {
                true if !is_by_key(trace.program, table, trace.statement(id)?) => None,
                true => say!(trace, [id] => survived_claim_outdated(place(table), who(id))),
                false => say!(trace, [id] => survived_condition_not_met(place(table), who(id))).filter(|_| is_guard),
            };
            Some(reason?.and(trace.state_write(Some(write))))
        }
        _ => None,
    }
}

/// True for an insert whose row an earlier attempt had committed. The row of an interrupted poll is rather a lock that was left behind.
fn is_refused_copy(trace: &TraceQuery<'_>, id: EventId) -> bool {
    let before = |row| trace.commits(row).take_while(|commit| *commit < id).last();
    let commit = trace.row_that_refused(id).and_then(before);
    let is_left = |first| trace.is_poll(first) && trace.interruption(first).is_some();
    commit.is_some_and(|commit| is_same_work(trace, commit, id) && !is_left(commit))
}

/// Explains a step that fails its pass on every attempt. Such a step is not a protection.
fn failing_for_good(trace: &TraceQuery<'_>, id: EventId) -> Option<Reason> {
    if !matches!(trace.pass_at(id)?.end, PassOutcome::Failed(_)) {
        return None;
    }
    let message = |step| trace.pass_at(step).map(|pass| pass.message);
    let is_like = |other: &EventId| trace.is_same_step(*other, id) && message(*other) == message(id);
    let attempts: Vec<EventId> = trace.ids_from(id).filter(is_like).collect();
    let is_failure = |event: &EventId| trace.error_class(*event) == trace.error_class(id);
    (attempts.len() > 1 && attempts.iter().all(is_failure)).then_some(())?;
    fails(trace, id)
}

/// True if another pass of the same block wrote the row for the same message or item.
fn is_record(trace: &TraceQuery<'_>, look: EventId, row: Entry) -> bool {
    let items = trace.journeys.of_event(look);
    let message = |id| trace.pass_at(id).map(|pass| pass.message);
    let is_earlier = |id| id < look && !trace.is_same_pass(id, look) && trace.block_at(id) == trace.block_at(look);
    let is_related = |id| message(id) == message(look) || !items.is_empty() && trace.journeys.of_event(id) == items;
    trace.is_in_handler(look) && trace.commits(row).any(|id| is_earlier(id) && is_related(id))
}
