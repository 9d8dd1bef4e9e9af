//! Finds the obstacle that kept a pass from finishing its work: a step that fails, a row that is in the way, or an old snapshot.

use super::super::reason::{Made, Obstacle, ReasonWithEvents, point};
use super::super::trace_query::{TableAccess, TraceQuery};
use crate::expression::ErrorClass;
use crate::fact::{EventId, Fact, INITIAL};
use crate::program::{Exhausted, Relation, Request};
use crate::simulation::trace::{InstanceId, StepOutcome};
use crate::simulation::{Pass, PassOutcome};
use crate::sql::{Isolation, Statement};

/// `times` is the number of passes that have tried it.
pub(super) fn obstacle(trace: &TraceQuery<'_>, pass: &Pass, times: u32) -> Option<ReasonWithEvents> {
    old_snapshot(trace, pass)
        .or_else(|| failing_step(trace, pass))
        .or_else(|| match pass.end {
            PassOutcome::Failed(at) => gave_up(trace, pass, at, times),
            PassOutcome::Done if pass.message.is_some() => left_alone(trace, pass, times),
            _ => None,
        })
}

fn failing_step(trace: &TraceQuery<'_>, pass: &Pass) -> Option<ReasonWithEvents> {
    let failed = || {
        pass.steps
            .iter()
            .copied()
            .rev()
            .filter(|id| trace.failure(*id).is_some())
    };
    let last = failed().next()?;
    let failure = trace.failure(last)?;
    match trace.error_class(last) {
        Some(ErrorClass::Duplicate) => {
            let (relation, identity) = trace.history.step(last)?.found.first().copied()?;
            Some(row_in_the_way(trace, pass.instance, last, relation, identity))
        }
        // The first error of the transaction is the reason for the others.
        Some(ErrorClass::Aborted) => {
            let first = failed().find(|id| trace.error_class(*id) != Some(ErrorClass::Aborted))?;
            point(
                Obstacle::FailsAfterError(trace.failure(first)?, (pass.instance, trace.step_of(last)?)),
                vec![first, last],
            )
        }
        _ if trace.is_ack(last) => None,
        _ => point(Obstacle::Fails(failure, trace.failures_like(last)), vec![last]),
    }
}

fn last_look(trace: &TraceQuery<'_>, pass: &Pass) -> Option<EventId> {
    let looks = |id: &EventId| matches!(trace.touches(*id), Some((_, TableAccess::Reads | TableAccess::Changes)));
    pass.steps.iter().copied().rfind(looks)
}

/// `fail`, after a look-up without a result if there was one.
fn gave_up(trace: &TraceQuery<'_>, pass: &Pass, at: EventId, times: u32) -> Option<ReasonWithEvents> {
    let look = last_look(trace, pass).filter(|look| matches!(trace.outcome(*look), Some(StepOutcome::Rows(0))));
    if let Some(look) = look {
        return point(
            Obstacle::FindsNothing((pass.instance, trace.step_of(look)?), times),
            vec![look, at],
        );
    }
    let (interruption, at) = trace.interruption(at)?;
    point(Obstacle::Fails(interruption, times), vec![at])
}

/// The handler ended without an acknowledgement.
fn left_alone(trace: &TraceQuery<'_>, pass: &Pass, times: u32) -> Option<ReasonWithEvents> {
    let found = last_look(trace, pass).and_then(|look| Some((look, trace.history.step(look)?.found.first().copied()?)));
    if let Some((look, (relation, identity))) = found {
        return Some(row_in_the_way(trace, pass.instance, look, relation, identity));
    }
    let lost = |id: &EventId| trace.is_ack(*id) && trace.failure(*id).is_some();
    let attempts = trace
        .history
        .passes
        .iter()
        .filter(|other| other.message == pass.message);
    let ack = attempts.flat_map(|other| &other.steps).copied().find(lost);
    point(
        Obstacle::SkippedWithoutAck(pass.instance, times),
        ack.or(pass.began_by).into_iter().collect(),
    )
}

/// A row that makes a step fail, or from which its handler concludes that there is nothing to do.
pub(super) fn row_in_the_way(
    trace: &TraceQuery<'_>,
    who: InstanceId,
    step: EventId,
    relation: Relation,
    identity: u64,
) -> ReasonWithEvents {
    let name = trace.step_of(step).unwrap_or_default();
    if let Some(found) = own_attempt(trace, (who, name), step, relation, identity) {
        return found;
    }
    let (reason, event) = match row_reason(trace, who, name, relation, identity) {
        Some((reason, event)) => (reason, Some(event)),
        None => (Obstacle::RowInTheWay((who, name), relation, None), None),
    };
    ReasonWithEvents::new(reason, event.into_iter().chain([step]).collect())
}

/// The row of an earlier attempt at the same message, which was interrupted before the acknowledgement.
fn own_attempt(
    trace: &TraceQuery<'_>,
    look: Made,
    step: EventId,
    relation: Relation,
    identity: u64,
) -> Option<ReasonWithEvents> {
    let facts = trace.evidence.facts(relation).iter();
    let mut facts = facts.filter(|fact| fact.identity == identity && fact.stamp != INITIAL);
    let written = facts.next()?.stamp.event;
    let (first, now) = (trace.pass_at(written)?, trace.pass_at(step)?);
    (first.message.is_some() && first.message == now.message && !std::ptr::eq(first, now)).then_some(())?;
    let lost = first
        .steps
        .iter()
        .copied()
        .find_map(|id| Some((trace.failure(id)?, id)));
    let (interruption, at) = trace.interruption(written).or(lost)?;
    point(Obstacle::FoundOwnAttempt(interruption, look, relation), vec![at, step])
}

/// As [`row_in_the_way`], if an event of the run wrote the row.
pub(super) fn row_reason(
    trace: &TraceQuery<'_>,
    who: InstanceId,
    name: u16,
    relation: Relation,
    identity: u64,
) -> Option<(Obstacle, EventId)> {
    let facts = trace.evidence.facts(relation).iter();
    let facts = facts.filter(|fact| fact.identity == identity && fact.stamp != INITIAL);
    let commits: Vec<EventId> = facts.map(|fact| fact.stamp.event).collect();
    let step_for = |commit: EventId| trace.changer(commit, relation, identity).unwrap_or(commit);
    let (insert, change) = (step_for(*commits.first()?), step_for(*commits.last()?));
    let is_unanswered = matches!(trace.outcome(insert), Some(StepOutcome::ReplyLost { .. }));
    if trace.who(insert) == Some(who) && is_unanswered {
        return Some((
            Obstacle::OwnRowInTheWay((who, trace.step_of(insert)?), relation),
            insert,
        ));
    }
    let (by, step) = (trace.who(change)?, trace.step_of(change)?);
    if let Some((interruption, at)) = trace.interruption(change).filter(|(_, at)| *at > change) {
        return Some((Obstacle::LeftInTheWay(interruption, (who, name), relation), at));
    }
    let same = |commit: &&EventId| (trace.who(**commit), trace.step_of(step_for(**commit))) == (Some(by), Some(step));
    let reason = match commits.iter().filter(same).count() {
        0..=2 => Obstacle::RowInTheWay((who, name), relation, Some((by, step))),
        _ => Obstacle::RenewedRowInTheWay((by, step), relation),
    };
    Some((reason, change))
}

/// A transaction that reads a snapshot older than the row it looks for.
pub(super) fn old_snapshot(trace: &TraceQuery<'_>, pass: &Pass) -> Option<ReasonWithEvents> {
    let statement = |id: EventId| match trace.request(id) {
        Some(Request::Sql { statement, .. }) => Some(statement),
        _ => None,
    };
    let begins = |id: &EventId| {
        matches!(
            statement(*id),
            Some(Statement::Begin(Isolation::RepeatableRead | Isolation::Serializable))
        )
    };
    let began = pass.steps.iter().copied().rfind(begins)?;
    let reads = |id: &EventId| *id > began && matches!(statement(*id), Some(Statement::Select(_)));
    let mut reads = pass.steps.iter().copied().filter(reads);
    let (first, last) = (reads.next()?, reads.next_back()?);
    matches!(trace.outcome(last), Some(StepOutcome::Rows(0))).then_some(())?;
    let (place, _) = trace.touches(last)?;
    let newer = |fact: &&Fact| fact.stamp != INITIAL && (first..last).contains(&fact.stamp.event);
    let newer = trace.evidence.facts(place).iter().find(newer)?;
    point(
        Obstacle::OldSnapshot((pass.instance, trace.step_of(first)?), place),
        vec![first, newer.stamp.event, last],
    )
}

impl TraceQuery<'_> {
    pub fn error_class(&self, id: EventId) -> Option<ErrorClass> {
        match self.outcome(id)? {
            StepOutcome::Failed(failure) => Some(failure.class),
            _ => None,
        }
    }

    /// Number of failures of the same step of the same instance.
    fn failures_like(&self, failed: EventId) -> u32 {
        let (who, step) = (self.who(failed), self.step_of(failed));
        let same = |id: EventId| self.who(id) == who && self.step_of(id) == step && self.failure(id).is_some();
        let count = self.since(0).filter(|(id, _)| same(*id)).count();
        u32::try_from(count).unwrap_or(u32::MAX)
    }

    /// True for a queue that gets the dead letters of another one.
    pub fn is_dead_letter_queue(&self, relation: Relation) -> bool {
        let Relation::Queue(queue) = relation else { return false };
        let mut queues = self.program.queues.iter();
        queues.any(|other| other.exhausted == Exhausted::Dead(queue))
    }
}
