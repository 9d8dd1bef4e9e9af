//! Finds the obstacle that kept a pass from finishing its work: a step that fails, a row that is in the way, or an old snapshot.

mod unacknowledged;

use super::super::changes::entry_of;
use super::super::deciding::DecidingWrite;
use super::super::incident::Incident;
use super::super::reason::{Reason, Sign};
use super::super::trace_query::{TableAccess, TraceQuery};
use crate::base::fact::EventId;
use crate::base::value::Value;
use crate::engine::simulation::{Pass, PassOutcome};
use crate::judge::journey::Entry;
use crate::model::expression::ErrorClass;
use crate::model::program::InstanceId;
use crate::model::sql::{Isolation, Statement};

pub(super) fn obstacle<'s>(trace: &TraceQuery<'s>, pass: &'s Pass) -> Option<Reason> {
    old_snapshot(trace, pass)
        .or_else(|| stopped_by_failure(trace, pass))
        .or_else(|| fetched_behind(trace, pass))
        .or_else(|| match pass.end {
            PassOutcome::Failed(at) => gave_up(trace, pass, at),
            PassOutcome::Done => unacknowledged::reason(trace, pass),
            _ => None,
        })
}

/// A transaction that reads a snapshot older than the row it looks for.
pub(super) fn old_snapshot(trace: &TraceQuery<'_>, pass: &Pass) -> Option<Reason> {
    let steps = pass.steps.iter().copied();
    let began = steps.clone().rfind(|step| begins_snapshot(trace, *step))?;
    let mut reads = steps.filter(|step| *step > began && is_select(trace, *step));
    let first = reads.next()?;
    let last = reads.next_back()?;
    if trace.rows(last) != Some(0) {
        return None;
    }

    let (table, _) = trace.touches(last)?;
    for fact in trace.written(table) {
        let commit = fact.stamp.event;
        if (first..last).contains(&commit) && trace.would_find(last, entry_of(table, fact)) == Some(true) {
            return say!(trace, [first, commit, last] => why_old_snapshot(place(table), noun(first), who(first)));
        }
    }
    None
}

fn begins_snapshot(trace: &TraceQuery<'_>, step: EventId) -> bool {
    matches!(trace.statement(step), Some(Statement::Begin(level)) if *level != Isolation::ReadCommitted)
}

fn is_select(trace: &TraceQuery<'_>, step: EventId) -> bool {
    matches!(trace.statement(step), Some(Statement::Select(_)))
}

fn stopped_by_failure<'s>(trace: &TraceQuery<'s>, pass: &'s Pass) -> Option<Reason> {
    let failure = own_failure(trace, pass)?;
    if is_ended_by_later_test(trace, pass, failure) {
        return None;
    }
    failing_step(trace, failure)
}

/// A handled error is no obstacle if a later test of a value, outside its handler, ends the pass.
fn is_ended_by_later_test<'s>(trace: &TraceQuery<'s>, pass: &'s Pass, failure: Incident) -> bool {
    let Some(test) = trace.branches(pass).next_back() else {
        return false;
    };
    if test.only_counts || !matches!(pass.end, PassOutcome::Failed(_)) {
        return false;
    }
    let mut handlers = trace.branches_on(failure.event);
    handlers.any(|handler| trace.sides_towards(handler, test.execution.pc) == (true, true))
}

/// The last failure of a pass. If the pass went on and that step failed for several items, prefers the subject's.
pub(super) fn own_failure(trace: &TraceQuery<'_>, pass: &Pass) -> Option<Incident> {
    let last = trace.failures(pass).next_back()?;
    if pass.end != PassOutcome::Done {
        return Some(last);
    }
    for failure in trace.failures(pass).rev() {
        if trace.is_same_step(failure.event, last.event) && trace.other_item(failure.event).is_none() {
            return Some(failure);
        }
    }
    Some(last)
}

pub(super) fn failing_step(trace: &TraceQuery<'_>, failure: Incident) -> Option<Reason> {
    let step = failure.event;
    match trace.error_class(step) {
        Some(ErrorClass::Duplicate) if let Some(row) = trace.row_that_refused(step) => row_in_the_way(trace, step, row),
        Some(ErrorClass::Aborted) => fails_after_error(trace, step),
        _ if trace.is_ack(step) => None,
        _ => fails(trace, step),
    }
}

/// The first error of a transaction is the reason for the others.
fn fails_after_error(trace: &TraceQuery<'_>, aborted: EventId) -> Option<Reason> {
    let mut failures = trace.before(aborted).filter_map(|step| trace.failure(step));
    let first = failures.rfind(|failure| trace.error_class(failure.event) != Some(ErrorClass::Aborted))?;
    say!(trace, [first.event, aborted] => why_fails_after_error(clause(first), noun(aborted)))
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

/// The process ended in its work on an earlier message, before it began this one.
fn fetched_behind(trace: &TraceQuery<'_>, pass: &Pass) -> Option<Reason> {
    if !pass.steps.is_empty() {
        return None;
    }
    let fetched = pass.began_by?;
    let (returned, _) = trace.events_of(pass.message?).find(|(event, _)| *event > fetched)?;
    let end = trace.process_end(pass.instance, fetched, returned)?;

    let busy = trace.pass_at(trace.event(end)?.cause?)?;
    let is_earlier = busy.message.is_some() && busy.instance == pass.instance && busy.began_by < pass.began_by;
    if !is_earlier {
        return None;
    }
    say!(trace, [end, fetched] => why_fetched_behind(clause(trace.incident(end)), who(end)))
}

/// `fail`, after a look-up without a result if there was one.
fn gave_up(trace: &TraceQuery<'_>, pass: &Pass, at: EventId) -> Option<Reason> {
    let Some(look) = last_look(trace, pass).filter(|look| trace.rows(*look) == Some(0)) else {
        return fails(trace, at);
    };
    match other_condition(trace, look) {
        Some(condition) => Some(fails(trace, at)?.and(Some(condition))),
        None => Some(finds_nothing(trace, look)?.and_shows(at)),
    }
}

/// The last select, update or deletion whose result a branch tested.
fn last_look(trace: &TraceQuery<'_>, pass: &Pass) -> Option<EventId> {
    pass.steps.iter().copied().rfind(|step| {
        let finds_rows = matches!(trace.access(*step), Some(TableAccess::Reads | TableAccess::Changes));
        finds_rows && trace.is_asked(*step)
    })
}

/// Explains the condition that left out the work of a pass, unless the result of this look-up did.
fn other_condition(trace: &TraceQuery<'_>, look: EventId) -> Option<Reason> {
    let mut tests = trace.branches_on(look);
    if tests.any(|branch| trace.work_left_out(branch).is_some()) {
        return None;
    }

    for branch in trace.branches(trace.pass_at(look)?).rev() {
        if branch.execution.events > look
            && let Some(work) = trace.work_left_out(branch)
            && let Some(skip) = trace.skip(branch, work, &[])
        {
            return Some(skip.reason);
        }
    }
    None
}

fn finds_nothing(trace: &TraceQuery<'_>, look: EventId) -> Option<Reason> {
    let times = trace.times_failed(look)?;
    say!(trace, [look] => why_finds_nothing(plain(times), noun(look), who(look)))
}

/// A row that makes a step fail, or from which its handler concludes that there is nothing to do.
fn row_in_the_way(trace: &TraceQuery<'_>, step: EventId, row: Entry) -> Option<Reason> {
    let pass = trace.pass_at(step)?;
    if let Some(commit) = trace.commits(row).next()
        && let Some(writer) = trace.pass_at(commit)
        && is_other_attempt(writer, pass)
    {
        // The row of an earlier attempt matters only if an incident kept that one from its acknowledgement.
        let end = trace.interruption(commit).or(trace.failures(writer).next())?;
        let reason = say!(trace, [end.event] => why_found_own_attempt(clause(end), place(row.relation), who(step)))?;
        return Some(reason.and_shows(step));
    }

    let reason = row_reason(trace, trace.who(step)?, row)?;
    Some(reason.and_shows(step))
}

/// True for two passes that handle the same message.
fn is_other_attempt(one: &Pass, other: &Pass) -> bool {
    one.message.is_some() && one.message == other.message && !std::ptr::eq(one, other)
}

/// Names the writer of a row that blocks a step, and the reason why the row stays.
pub(super) fn row_reason(trace: &TraceQuery<'_>, blocked: InstanceId, row: Entry) -> Option<Reason> {
    // A row that is gone at the end blocks nothing.
    trace.left(row)?;
    let table = row.relation;
    let Some(change) = trace.last_change(row) else {
        return say!(trace, [] => why_row_in_the_way(place(table), who(blocked)));
    };

    let end = trace.interruption_after(change).or_else(|| trace.failure(change));
    let write = trace.write_of_state(row, EventId::MAX);
    if end.is_none() && write.as_ref().is_some_and(sets_time) && times_written_by(trace, row, change) > 2 {
        return say!(trace, [change] => why_renewed_row_in_the_way(place(table), who(change)));
    }

    let decisive = end.map_or(change, |end| end.event);
    let reason = say!(trace, [decisive] => why_row_in_the_way(place(table), who(blocked)))?;
    Some(reason.and(trace.state_write(write)).and(trace.state(end)))
}

fn sets_time(write: &DecidingWrite) -> bool {
    matches!(write.value(), Some((_, Value::Time(_))))
}

/// The number of versions of a row that the statement of this step wrote.
fn times_written_by(trace: &TraceQuery<'_>, row: Entry, step: EventId) -> usize {
    let writers = trace.versions(row).filter_map(|fact| trace.writer(row.relation, fact));
    writers.filter(|writer| trace.is_same_step(*writer, step)).count()
}
