//! Reasons for effects without a cause: the cause was rolled back, was committed later, or was never written.

use super::reason::{Disorder, ReasonWithEvents, point};
use super::trace_query::TraceQuery;
use crate::expression::{Expr, is_true};
use crate::fact::EventId;
use crate::program::{CAUSE, EFFECT, Relation};
use crate::verdict::Subject;
use crate::verdict::evidence::PromiseRows;

/// `late` is the cause that was committed after the effect, if there is one.
pub(super) fn explain(
    trace: &TraceQuery<'_>,
    effect: &Subject,
    late: Option<&Subject>,
    cause: Relation,
    matching: &Expr,
) -> Option<ReasonWithEvents> {
    let made = trace.maker(effect).or(effect.made)?;
    if let Some(commit) = late.and_then(|late| late.made) {
        let early = sent_before(trace, made, commit).unwrap_or(made);
        let reason = Disorder::EffectBeforeCommit((trace.who(early)?, trace.step_of(early)?), cause);
        return point(reason, vec![early, made, commit]);
    }
    let effect_made = (trace.who(made)?, trace.step_of(made)?);
    if let Some(written) = rolled_back_cause(trace, effect, cause, matching) {
        let Some((rollback, failure)) = trace.rollback_after(written) else {
            return point(trace.never_committed(written)?, vec![written, made]);
        };
        // The step of the same pass that led to the effect.
        let made = sent_before(trace, made, written).unwrap_or(made);
        let effect_made = (trace.who(made)?, trace.step_of(made)?);
        let reason = match failure {
            _ if rollback < made => Disorder::EffectAfterRollback(effect_made, cause),
            Some(failure) => Disorder::EffectBeforeRollback(failure, effect_made, cause),
            None => Disorder::EffectOfRolledBack(effect_made, cause),
        };
        return point(reason, vec![rollback, written, made]);
    }
    // The process of the effect, or of one of its senders, ended before it wrote the cause.
    let mut sender = Some(made);
    while let Some(event) = sender {
        if let Some((interruption, at)) = trace.interruption(event) {
            return point(Disorder::CauseMissing(interruption, cause), vec![at, event]);
        }
        let sent = trace
            .pass_at(event)?
            .message
            .and_then(|message| trace.message(message)?.0);
        sender = sent.filter(|sent| *sent < event);
    }
    super::lost::taken_for_failed(trace, effect).or_else(|| point(Disorder::NoCause(effect_made, cause), vec![made]))
}

/// The step in the pass of `commit` that led to the effect before the commit.
fn sent_before(trace: &TraceQuery<'_>, made: EventId, commit: EventId) -> Option<EventId> {
    let own = trace.history.pass_of(commit);
    let mut event = made;
    loop {
        if trace.history.pass_of(event) == own {
            return Some(event);
        }
        let pass = trace.pass_at(event)?;
        let sent = pass.message.and_then(|message| trace.message(message)?.0);
        event = sent
            .or_else(|| trace.call_of(pass))
            .filter(|earlier| *earlier < event)?;
    }
}

/// A row that would be the cause, in a transaction that was rolled back.
fn rolled_back_cause(trace: &TraceQuery<'_>, effect: &Subject, cause: Relation, matching: &Expr) -> Option<EventId> {
    let row = effect.row.as_ref()?;
    let written = trace.history.steps().filter(|(id, step)| {
        step.changed.iter().any(|changed| {
            let is_cause = changed.row.as_ref().is_some_and(|cause| {
                let scope = PromiseRows::at(trace.evidence.now())
                    .with(CAUSE, cause)
                    .with(EFFECT, row);
                is_true(matching, &scope) == Ok(true)
            });
            let place = changed.relation;
            place == cause.source() && is_cause && trace.committed_at(*id, place, changed.identity).is_none()
        })
    });
    written.map(|(id, _)| id).last()
}
