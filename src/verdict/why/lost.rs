//! Reasons for lost effects: the last step, row or message that should have led to the effect.

mod attempt;
mod fate;
mod related;
mod row;

use super::interruption::Interruption;
use super::reason::{Loss, Obstacle, ReasonWithEvents, point};
use super::trace_query::{TableAccess, TraceQuery};
use crate::expression::Expr;
use crate::fact::{Change, INITIAL};
use crate::program::{CAUSE, EFFECT, EffectCount, OWN, PromiseKind, Relation, Request, RowSet};
use crate::simulation::trace::StepOutcome;
use crate::simulation::{Pass, PassOutcome};
use crate::sorting::Inserting;
use crate::value::Value;
use crate::verdict::signature::wanted;
use crate::verdict::{Finding, Subject};
use std::collections::BTreeSet;

/// Values by which rows and messages refer to a cause: its keys, and what the promise compares with them.
pub(super) fn names_of(cause: &Subject, matching: &Expr, waiting: &[RowSet]) -> BTreeSet<Value> {
    let mut names: BTreeSet<Value> = cause.keys.iter().cloned().inserted();
    if let Some(row) = &cause.row {
        let filters = waiting.iter().filter_map(|set| set.filter.as_ref());
        names.extend(filters.filter_map(|filter| Some(wanted(filter, CAUSE, row, OWN)?.1)));
        names.extend(wanted(matching, CAUSE, row, EFFECT).map(|(_, value)| value));
    }
    names.retain(|name| matches!(name, Value::Text(_) | Value::Int(_)));
    names
}

/// Why a cause has no effect.
pub(super) fn explain(
    trace: &TraceQuery<'_>,
    finding: &Finding,
    promise: &PromiseKind,
    cause: &Subject,
) -> Option<ReasonWithEvents> {
    let PromiseKind::Each {
        effect,
        matching,
        waiting,
        count: EffectCount::One | EffectCount::AtLeastOne,
        ..
    } = promise
    else {
        return None;
    };
    let names = names_of(cause, matching, waiting);
    let mut lost = LostCause {
        trace,
        finding,
        effect,
        matching,
        places: waiting.iter().map(|set| set.relation).collect(),
        cause,
        names,
        passes: Vec::new(),
    };
    lost.passes = lost.related_passes();
    taken_for_failed(trace, cause)
        .or_else(|| lost.committed_late())
        .or_else(|| lost.attempted())
        .or_else(|| lost.row_closed())
        .or_else(|| lost.message_gone())
        .or_else(|| lost.never_sent())
        .or_else(|| lost.failed_on_the_way())
        .or_else(|| lost.read_too_early())
        .or_else(|| lost.buffered())
        .or_else(|| lost.finished_without())
        .or_else(|| super::wrong_value::unfinished(trace, effect.relation))
}

struct LostCause<'a, 's> {
    trace: &'a TraceQuery<'s>,
    finding: &'a Finding,
    effect: &'a RowSet,
    matching: &'a Expr,
    /// Relations in which the cause may wait.
    places: Vec<Relation>,
    cause: &'a Subject,
    /// Values by which rows and messages name the cause.
    names: BTreeSet<Value>,
    /// Passes that worked for the cause, in their sequence.
    passes: Vec<&'s Pass>,
}

/// A request took effect, but its caller got no answer and went on as if it had failed.
pub(super) fn taken_for_failed(trace: &TraceQuery<'_>, subject: &Subject) -> Option<ReasonWithEvents> {
    let made = trace.maker(subject).or(subject.made)?;
    let (pass, own) = (trace.pass_at(made)?, trace.step_of(made)?);
    let unanswered = pass.steps.iter().copied().find_map(|id| {
        let failure = trace.failure(id)?;
        let is_unanswered = matches!(failure, Interruption::NoAnswer(..) | Interruption::ReplyLost(..));
        (is_unanswered && trace.step_of(id) == Some(own)).then_some((failure, id))
    });
    let (failure, at) = unanswered?;
    let went_on = pass
        .steps
        .iter()
        .any(|id| *id > at && *id != made && trace.step_of(*id) != Some(own));
    went_on.then(|| ReasonWithEvents::new(Loss::TakenForFailed(failure), vec![at, made]))
}

impl LostCause<'_, '_> {
    /// A row that was committed after rows with later numbers, when a reader had already read past it.
    fn committed_late(&self) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let (relation @ Relation::Table { .. }, Some(committed)) = (self.cause.relation, self.cause.made) else {
            return None;
        };
        let own = trace
            .facts_of(committed)
            .into_iter()
            .find(|(table, fact)| *table == relation && Some(&fact.row) == self.cause.row.as_ref())?;
        let earlier = trace.evidence.facts(relation).iter().find(|fact| {
            fact.identity > own.1.identity
                && fact.change == Change::Insert
                && fact.stamp != INITIAL
                && fact.stamp.event < committed
        })?;
        let read = trace.between(earlier.stamp.event, committed).find(|(id, _)| {
            trace.touches(*id) == Some((relation, TableAccess::Reads))
                && matches!(trace.outcome(*id), Some(StepOutcome::Rows(n)) if *n > 0)
        })?;
        let reader = read.1.instance?;
        // In this pass the reader moved past the row.
        let mut events = vec![committed, earlier.stamp.event];
        events.extend(trace.pass(read.0));
        point(Loss::CommittedLate(reader, relation), events)
    }

    /// A receiver looked for the cause's row while its transaction was still open.
    fn read_too_early(&self) -> Option<ReasonWithEvents> {
        let (trace, place, committed) = (self.trace, self.cause.relation.source(), self.cause.made?);
        let others = self.passes.iter().filter(|pass| !pass.steps.contains(&committed));
        let read = others.flat_map(|pass| pass.steps.iter().copied()).find(|id| {
            *id < committed
                && trace.touches(*id).is_some_and(|(table, _)| table == place)
                && matches!(trace.outcome(*id), Some(StepOutcome::Rows(0)))
        })?;
        point(
            Loss::ReadTooEarly((trace.who(read)?, trace.step_of(read)?), place),
            vec![read, committed],
        )
    }

    /// A receiver acknowledged what it had only put into its memory, and then its process ended.
    fn buffered(&self) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let pass = self.passes.iter().rfind(|pass| pass.message.is_some())?;
        let ack = pass.steps.iter().copied().find(|id| trace.is_ack(*id))?;
        let service = trace.service(pass.instance)?;
        let end = trace.process_end(pass.instance, ack, u32::MAX)?;
        (!service.memory.is_empty() && trace.makes(service, self.effect.relation))
            .then(|| ReasonWithEvents::new(Loss::AckedIntoMemory(pass.instance), vec![end, ack]))
    }

    /// A pass handled an error and ended without the effect.
    fn failed_on_the_way(&self) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let mut steps = self
            .passes
            .iter()
            .rev()
            .flat_map(|pass| pass.steps.iter().rev().map(move |id| (*pass, *id)));
        let (failure, at) = steps.find_map(|(pass, id)| {
            let mut later = pass.steps.iter().filter(|other| **other > id);
            let again =
                later.any(|other| trace.step_of(*other) == trace.step_of(id) && trace.failure(*other).is_none());
            Some((trace.failure(id).filter(|_| !again)?, id))
        })?;
        let rolled_back = trace.is_in_transaction(at);
        let reason = if rolled_back {
            Loss::FailedAndRolledBack
        } else {
            Loss::NotRetried
        };
        point(reason(failure), vec![at])
    }

    /// No service makes such an effect, or the last pass for the cause ended without it.
    fn finished_without(&self) -> Option<ReasonWithEvents> {
        let (trace, place) = (self.trace, self.effect.relation);
        let mut services = trace.program.services.iter();
        if !services.any(|service| trace.makes(service, place)) {
            return point(Loss::NoMaker(place), self.cause.made.into_iter().collect());
        }
        let mut steps = self
            .passes
            .iter()
            .rev()
            .flat_map(|pass| pass.steps.iter().rev().copied());
        let last = steps.find(|id| trace.step_of(*id).is_some()).or(self.cause.made)?;
        let who = trace.who(last)?;
        let reason = match trace.is_ack(last) {
            true => Loss::AckedWithout(who, place),
            false => Loss::FinishedWithout((who, trace.step_of(last)?), place),
        };
        point(reason, vec![last])
    }

    /// Nothing was sent and nothing waits: the pass that made the cause did not finish, or left the rest to the memory of its process.
    fn never_sent(&self) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        for pass in self.passes.iter().rev() {
            let last = pass.steps.last().copied().or(pass.began_by).or(self.cause.made);
            let Some((interruption, at)) = last.and_then(|last| trace.interruption(last)) else {
                continue;
            };
            // A queue would deliver the message again.
            if pass.message.is_some() && !trace.restarts_after(pass.instance, at) {
                return point(Obstacle::NotRestarted(interruption), vec![at]);
            }
            let reason = match pass.end {
                PassOutcome::ProcessEnded(_) => Loss::Forgotten(interruption),
                _ => Loss::Unfinished(interruption),
            };
            return point(reason, vec![at]);
        }
        let made = self.cause.made?;
        let who = trace.who(made)?;
        if let PassOutcome::Running(step) = trace.pass_at(made)?.end {
            let step = step.or_else(|| trace.step_of(made))?;
            return point(Loss::StillWaits((who, step), None), vec![made]);
        }
        if trace.service(who)?.memory.is_empty() {
            return None;
        }
        // The process kept the rest in its memory.
        if let Some(end) = trace.process_end(who, made, u32::MAX) {
            return point(Loss::LeftInMemory(who), vec![end]);
        }
        let mut running = trace.history.passes.iter().filter(|pass| pass.instance == who);
        let (pass, step) = running.find_map(|pass| match pass.end {
            PassOutcome::Running(step) => Some((pass, step)),
            _ => None,
        })?;
        let failed = pass.steps.iter().rev().find_map(|id| Some((trace.failure(*id)?, *id)));
        let (failure, at) = failed.unzip();
        let event = at.or(pass.steps.last().copied())?;
        let step = step.or_else(|| trace.step_of(event))?;
        point(Loss::StillWaits((who, step), failure), vec![event])
    }
}

/// True for requests to a broker, an outside party or a service.
pub(super) fn sends(request: &Request) -> bool {
    matches!(
        request,
        Request::Publish { .. } | Request::CallOutside { .. } | Request::CallService { .. }
    )
}
