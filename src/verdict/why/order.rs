//! Reasons for a wrong order: the earlier item was tried again, came late, or was processed beside the later one.

use super::reason::{Disorder, Obstacle, ReasonWithEvents, point};
use super::trace_query::TraceQuery;
use crate::fact::EventId;
use crate::program::{Relation, Request};
use crate::simulation::Pass;
use crate::simulation::trace::{EventKind, InstanceId};
use crate::sql::{LockWait, Select, Statement};
use crate::value::Millis;
use crate::verdict::Subject;

/// A request that takes longer than this was delayed.
const SLOW: Millis = 100;

/// An item that arrived after a later one.
pub(super) fn explain(trace: &TraceQuery<'_>, late: &Subject, overtaker: &Subject) -> Option<ReasonWithEvents> {
    let at = |item: &Subject| trace.maker(item).or(item.made);
    out_of_order(trace, at(late)?, at(overtaker)?)
}

pub(super) fn out_of_order(trace: &TraceQuery<'_>, late: EventId, overtaker: EventId) -> Option<ReasonWithEvents> {
    let (slow, fast) = (trace.pass_at(late)?, trace.pass_at(overtaker)?);
    if let Some(point) = retried(trace, slow) {
        return Some(point);
    }
    if let (Some(one), Some(other)) = (slow.message, fast.message)
        && let (Some((Some(late_sent), _)), Some((Some(early_sent), _))) = (trace.message(one), trace.message(other))
        && early_sent < late_sent
    {
        return sent_later(trace, late_sent, early_sent);
    }
    let (who, by) = (slow.instance, fast.instance);
    if let Some(look) = skips_locked(trace, slow, fast) {
        let (place, _) = trace.touches(look)?;
        return point(Disorder::SkippedLocked(by, who, place), vec![look, late]);
    }
    if who == by {
        return None;
    }
    let began = slow.began_by.or(slow.steps.first().copied())?;
    let paused = trace
        .between(began, late)
        .find(|(_, event)| event.instance == Some(who) && matches!(event.kind, EventKind::Pause { .. }));
    if let Some((pause, _)) = paused {
        return point(Disorder::OvertakenInPause(who, by), vec![pause, overtaker]);
    }
    let longest = slow
        .steps
        .iter()
        .copied()
        .filter(|id| *id <= late)
        .max_by_key(|id| duration(trace, *id))?;
    point(
        Disorder::Overtaken((who, trace.step_of(longest)?), by),
        vec![longest, overtaker],
    )
}

fn duration(trace: &TraceQuery<'_>, id: EventId) -> Millis {
    trace.event(id).map_or(0, |event| event.at - event.sent_at)
}

/// An earlier attempt to process the message failed.
fn retried(trace: &TraceQuery<'_>, pass: &Pass) -> Option<ReasonWithEvents> {
    let message = pass.message?;
    let mut attempts = trace
        .history
        .passes
        .iter()
        .filter(|attempt| attempt.message == Some(message));
    let first = attempts.next().filter(|first| !std::ptr::eq(*first, pass))?;
    let failed = first
        .steps
        .iter()
        .copied()
        .find_map(|id| Some((trace.failure(id)?, id)));
    let (failure, at) = failed.or_else(|| trace.interruption(first.began_by?))?;
    point(Disorder::RetriedLater(failure), vec![at])
}

/// The items were already out of order when their queue accepted them.
fn sent_later(trace: &TraceQuery<'_>, late: EventId, early: EventId) -> Option<ReasonWithEvents> {
    let who = trace.who(late)?;
    // A failed item that is sent again goes to the end of the queue.
    let mut before = trace.up_to(late).into_iter().filter(|id| *id < late);
    if let Some((failure, at)) = before.find_map(|id| Some((trace.failure(id)?, id))) {
        return point(Disorder::RetriedLater(failure), vec![at, late]);
    }
    let on_its_way = duration(trace, late);
    if on_its_way > SLOW {
        return point(
            Disorder::ArrivedLater((who, trace.step_of(late)?), on_its_way),
            vec![late, early],
        );
    }
    out_of_order(trace, late, early)
        .or_else(|| point(Disorder::SentLater((who, trace.step_of(late)?)), vec![late, early]))
}

/// The look-up by which the faster pass skipped rows that the slower one had locked.
fn skips_locked(trace: &TraceQuery<'_>, slow: &Pass, fast: &Pass) -> Option<EventId> {
    let skips = |id: &EventId| {
        let Some(Request::Sql { statement, .. }) = trace.request(*id) else {
            return false;
        };
        let is_skipping = |select: &Select| select.lock.is_some_and(|lock| lock.wait == LockWait::SkipLocked);
        let own = match statement {
            Statement::Select(select) => is_skipping(select),
            _ => false,
        };
        own || statement.selects().into_iter().any(|select| is_skipping(select))
    };
    let place = |id: EventId| trace.touches(id).map(|(place, _)| place);
    let look = fast.steps.iter().copied().find(skips)?;
    let locked = slow.steps.iter().copied().find(skips)?;
    (place(look) == place(locked) && slow.steps.last().is_some_and(|last| *last > look)).then_some(look)
}

/// An instance that changed what another one was still working on, and how it judged that it might.
pub(super) fn changed_at_work(trace: &TraceQuery<'_>) -> Option<ReasonWithEvents> {
    trace.history.passes.iter().find_map(|pass| {
        let last = *pass.steps.last()?;
        let rows = pass.steps.iter().flat_map(|id| {
            let changed = trace.history.step(*id).into_iter().flat_map(|step| &step.changed);
            changed.map(|row| (*id, row.relation, row.identity))
        });
        let (event, place) = rows.into_iter().find_map(|(from, relation, identity)| {
            let mut facts = trace.evidence.facts(relation).iter();
            let fact = facts.find(|fact| {
                let at = fact.stamp.event;
                let by_other = trace.who(at).is_some_and(|by| by != pass.instance);
                fact.identity == identity && fact.stamp != crate::fact::INITIAL && from < at && at < last && by_other
            })?;
            Some((trace.changer(fact.stamp.event, relation, identity)?, relation))
        })?;
        let by = trace.who(event)?;
        let judged = judged_by(trace, event, pass.instance);
        let mut events = vec![event];
        events.extend(judged.map(|(.., change)| change));
        events.push(last);
        point(
            Obstacle::ChangedAtWork(by, pass.instance, place, judged.map(|(place, step, _)| (place, step))),
            events,
        )
    })
}

/// The table that a pass looked at before a step, and the last change there by `other`, such as a heartbeat.
fn judged_by(trace: &TraceQuery<'_>, step: EventId, other: InstanceId) -> Option<(Relation, u16, EventId)> {
    let before = trace.up_to(step);
    before.into_iter().filter(|id| *id < step).find_map(|id| {
        let (relation, identity) = trace.history.step(id)?.found.first().copied()?;
        let facts = trace.evidence.facts(relation).iter();
        let change = facts
            .filter(|fact| {
                fact.identity == identity && fact.stamp.event < id && trace.who(fact.stamp.event) == Some(other)
            })
            .last()?
            .stamp
            .event;
        Some((relation, trace.step_of(change)?, change))
    })
}
