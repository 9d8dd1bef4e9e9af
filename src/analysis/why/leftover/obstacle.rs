//! Finds the obstacle that kept a pass from finishing its work: a step that fails, a row that is in the way, or an old snapshot.

use super::super::changes::entry_of;
use super::super::incident::Incident;
use super::super::reason::{Reason, Sign};
use super::super::trace_query::{TableAccess, TraceQuery};
use crate::analysis::journey::Entry;
use crate::base::fact::EventId;
use crate::base::value::Value;
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{Branch, Pass, PassOutcome};
use crate::model::expression::ErrorClass;
use crate::model::program::{InstanceId, Request};
use crate::model::sql::{Isolation, Statement};

pub(super) fn obstacle<'s>(trace: &TraceQuery<'s>, pass: &'s Pass) -> Option<Reason> {
    // A handled error is no obstacle if a later test of a value, outside its handler, ends the pass.
    let test = trace.branches(pass).next_back();
    let test = test.filter(|own| !own.only_counts && matches!(pass.end, PassOutcome::Failed(_)));
    let is_over = |own: &Branch| test.is_some_and(|test| trace.sides_towards(own, test.execution.pc) == (true, true));
    let failure = own_failure(trace, pass).filter(|own| !trace.branches_on(own.event).any(is_over));
    let obstacle = old_snapshot(trace, pass).or_else(|| failing_step(trace, failure?));
    let obstacle = obstacle.or_else(|| fetched_behind(trace, pass));
    obstacle.or_else(|| match pass.end {
        PassOutcome::Failed(at) => gave_up(trace, pass, at),
        PassOutcome::Done => left_alone(trace, pass),
        _ => None,
    })
}

/// The process ended in its work on an earlier message, before it began this one.
fn fetched_behind(trace: &TraceQuery<'_>, pass: &Pass) -> Option<Reason> {
    let fetched = pass.began_by.filter(|_| pass.steps.is_empty())?;
    let (returned, _) = trace.events_of(pass.message?).find(|(id, _)| *id > fetched)?;
    let end = trace.process_end(pass.instance, fetched, returned)?;
    let busy = trace.pass_at(trace.event(end)?.cause?)?;
    let is_earlier = busy.message.is_some() && busy.instance == pass.instance && busy.began_by < pass.began_by;
    say!(trace, [end, fetched] => why_fetched_behind(clause(trace.incident(end)), who(end))).filter(|_| is_earlier)
}

/// The last failure of a pass. If the pass went on and that step failed for several items, prefers the subject's.
pub(super) fn own_failure(trace: &TraceQuery<'_>, pass: &Pass) -> Option<Incident> {
    let last = trace.failures(pass).next_back()?;
    let is_done = pass.end == PassOutcome::Done;
    let is_own = |id| is_done && trace.is_same_step(id, last.event) && trace.other_item(id).is_none();
    trace.failures(pass).rfind(|own| is_own(own.event)).or(Some(last))
}

pub(super) fn failing_step(trace: &TraceQuery<'_>, Incident { event: last, .. }: Incident) -> Option<Reason> {
    match trace.error_class(last) {
        Some(ErrorClass::Duplicate) if let Some(row) = trace.row_that_refused(last) => row_in_the_way(trace, last, row),
        // The first error of the transaction is the reason for the others.
        Some(ErrorClass::Aborted) => {
            let mut failures = trace.before(last).filter_map(|id| trace.failure(id));
            let first = failures.rfind(|first| trace.error_class(first.event) != Some(ErrorClass::Aborted))?;
            say!(trace, [first.event, last] => why_fails_after_error(clause(first), noun(last)))
        }
        _ if trace.is_ack(last) => None,
        _ => fails(trace, last),
    }
}

pub(in super::super) fn fails(trace: &TraceQuery<'_>, step: EventId) -> Option<Reason> {
    let incident = trace.failure(step).or_else(|| trace.interruption(step))?;
    let is_over = !trace.trace.last.is_endless();
    let reason = match trace.times_failed(incident.event) {
        Some(0 | 1) => trace.state(Some(incident)),
        Some(times) if is_over => say!(trace, [incident.event] => why_fails_often(clause(incident), plain(times))),
        _ => say!(trace, [incident.event] => why_keeps_failing(clause(incident))),
    };
    Some(reason?.showing(Sign::Fails))
}

fn last_look(trace: &TraceQuery<'_>, pass: &Pass) -> Option<EventId> {
    let looks = |id: &EventId| matches!(trace.touches(*id), Some((_, TableAccess::Reads | TableAccess::Changes)));
    pass.steps.iter().copied().rfind(|id| looks(id) && trace.is_asked(*id))
}

/// Explains the condition that left out the work of a pass, unless the result of this look-up did.
fn other_condition(trace: &TraceQuery<'_>, look: EventId) -> Option<Reason> {
    let is_decisive = trace.branches_on(look).any(|own| trace.work_left_out(own).is_some());
    let branches = trace.branches(trace.pass_at(look).filter(|_| !is_decisive)?);
    let mut later = branches.rev().filter(|own| own.execution.events > look);
    later.find_map(|own| Some(trace.skip(own, trace.work_left_out(own)?, &[])?.reason))
}

/// `fail`, after a look-up without a result if there was one.
fn gave_up(trace: &TraceQuery<'_>, pass: &Pass, at: EventId) -> Option<Reason> {
    match last_look(trace, pass).filter(|look| trace.rows(*look) == Some(0)) {
        Some(look) if let Some(skip) = other_condition(trace, look) => Some(fails(trace, at)?.and(Some(skip))),
        Some(look) => Some(finds_nothing(trace, look)?.and_shows(at)),
        None => fails(trace, at),
    }
}

fn finds_nothing(trace: &TraceQuery<'_>, look: EventId) -> Option<Reason> {
    let times = trace.times_failed(look)?;
    say!(trace, [look] => why_finds_nothing(plain(times), noun(look), who(look)))
}

/// The handler ended without an acknowledgement.
fn left_alone<'s>(trace: &TraceQuery<'s>, pass: &'s Pass) -> Option<Reason> {
    let is_ack = |id, message| trace.is_ack(id) && trace.failure(id).is_none() && trace.concerns(id, message);
    let message = pass.message.filter(|own| !pass.has_step(|id| is_ack(id, *own)))?;
    let is_delivery = |(_, kind): &(_, &EventKind)| matches!(kind, EventKind::Delivery { .. });
    let times = trace.events_of(message).filter(is_delivery).count();
    if pass.steps.is_empty() && times < 2 {
        return None;
    }
    let look = last_look(trace, pass).filter(|look| trace.changed(*look).next().is_none());
    let look = look.filter(|look| other_condition(trace, *look).is_none());
    // If a branch compares a value of the row, it is not the row itself that is in the way.
    let stops = |own: &Branch| own.fields.is_empty() && trace.work_left_out(own).is_some();
    if let Some(row) = look.and_then(|look| trace.found(look).next().filter(|_| trace.branches_on(look).any(stops))) {
        return row_in_the_way(trace, look?, row);
    }
    let nack = pass.first_step(|id| trace.is_nack(*id));
    if let Some(look) = look.filter(|look| trace.rows(*look) == Some(0) && nack.is_some()) {
        return finds_nothing(trace, look);
    }
    let mut steps = trace.attempts(message).flat_map(|other| &other.steps).copied();
    let lost = steps.find(|id| trace.is_ack(*id) && trace.failure(*id).is_some());
    let reason = say!(trace, lost.or(pass.began_by) => why_skipped_without_ack(plain(times), who(pass.instance)))?;
    let branch = trace.branch_without(pass, &[], |_, request| matches!(request, Request::Ack(_)));
    let branch = branch.filter(|_| !pass.has_step(|id| trace.is_ack(id)));
    // A handler that returns the message skipped its work, so name the work instead of the `ack`.
    let wanted = |branch, ack| trace.work_left_out(branch).filter(|_| nack.is_some()).unwrap_or(ack);
    match branch.and_then(|(branch, ack)| trace.skip(branch, wanted(branch, ack), &[])) {
        Some(skip) if skip.write.is_some() => Some(reason.led_by(Some(skip.reason))),
        skip => Some(reason.and(skip.map(|skip| skip.reason))),
    }
}

/// A row that makes a step fail, or from which its handler concludes that there is nothing to do.
fn row_in_the_way(trace: &TraceQuery<'_>, step: EventId, row: Entry) -> Option<Reason> {
    let (written, now) = (trace.commits(row).next(), trace.pass_at(step)?);
    let first = written.and_then(|id| trace.pass_at(id));
    let reason =
        match first.filter(|own| own.message.is_some() && own.message == now.message && !std::ptr::eq(*own, now)) {
            // The row of an earlier attempt matters only if an incident kept that one from its acknowledgement.
            Some(first) => {
                let end = trace.interruption(written?).or(trace.failures(first).next())?;
                say!(trace, [end.event] => why_found_own_attempt(clause(end), place(row.relation), who(step)))
            }
            None => row_reason(trace, trace.who(step)?, row),
        };
    Some(reason?.and_shows(step))
}

/// Names the writer of a row that blocks a step, and the reason why the row stays.
pub(super) fn row_reason(trace: &TraceQuery<'_>, who: InstanceId, row: Entry) -> Option<Reason> {
    let table = row.relation;
    trace.left(row)?;
    let Some(change) = trace.last_change(row) else {
        return say!(trace, [] => why_row_in_the_way(place(table), who(who)));
    };
    let end = trace.interruption_after(change).or_else(|| trace.failure(change));
    let write = trace.write_of_state(row, EventId::MAX);
    let writers = trace.versions(row).filter_map(|fact| trace.writer(table, fact));
    let is_time = matches!(write.as_ref().and_then(|own| own.value()), Some((_, Value::Time(_))));
    if end.is_none() && is_time && writers.filter(|id| trace.is_same_step(*id, change)).count() > 2 {
        return say!(trace, [change] => why_renewed_row_in_the_way(place(table), who(change)));
    }
    let reason = say!(trace, [end.map_or(change, |end| end.event)] => why_row_in_the_way(place(table), who(who)))?;
    Some(reason.and(trace.state_write(write)).and(trace.state(end)))
}

/// A transaction that reads a snapshot older than the row it looks for.
pub(super) fn old_snapshot(trace: &TraceQuery<'_>, pass: &Pass) -> Option<Reason> {
    let steps = || pass.steps.iter().copied();
    let keeps_snapshot = |own: &_| matches!(own, Statement::Begin(level) if *level != Isolation::ReadCommitted);
    let began = steps().rfind(|id| trace.statement(*id).is_some_and(keeps_snapshot))?;
    let mut reads = steps().filter(|id| *id > began && matches!(trace.statement(*id), Some(Statement::Select(_))));
    let first = reads.next()?;
    let last = reads.next_back().filter(|last| trace.rows(*last) == Some(0))?;
    let (table, _) = trace.touches(last)?;
    let is_wanted = |fact| trace.would_find(last, entry_of(table, fact)) == Some(true);
    let mut facts = trace.written(table);
    let newer = facts.find(|&fact| (first..last).contains(&fact.stamp.event) && is_wanted(fact))?;
    say!(trace, [first, newer.stamp.event, last] => why_old_snapshot(place(table), noun(first), who(first)))
}
