//! Reasons for effects without a cause: the cause was committed later, was rolled back, or was never written.

use super::case::Case;
use super::changes::{changed_entry, entry_of};
use super::reason::Reason;
use super::trace_query::TraceQuery;
use crate::base::fact::{EventId, Fact, INITIAL};
use crate::base::value::Row;
use crate::judge::verdict::{FindingDetails, Subject, join::flatten};
use crate::model::expression::{Expr, Operator};
use crate::model::program::routes::Routes;
use crate::model::program::{PromiseKind, Relation};

pub(super) struct Phantom<'a, 's> {
    trace: &'a TraceQuery<'s>,
    effect: &'a Row,
    /// The step that made the effect.
    made: EventId,
    cause: Relation,
    /// The condition on causes, and that on a cause and its effect.
    conditions: (Option<&'a Expr>, &'a Expr),
    /// The cause that was committed after the effect.
    late: Option<&'a Subject>,
}

impl<'a, 's> Phantom<'a, 's> {
    pub fn of(case: &Case<'a, 's>) -> Option<Phantom<'a, 's>> {
        let (PromiseKind::Each { cause, matching, .. }, FindingDetails::Pairing { cause: late, .. }) =
            (case.promise?, &case.finding.details)
        else {
            return None;
        };
        Some(Phantom {
            trace: case.trace,
            effect: case.finding.subject.row.as_ref()?,
            made: case.trace.maker(&case.finding.subject)?,
            cause: cause.relation,
            conditions: (cause.filter.as_ref(), matching),
            late: late.as_ref(),
        })
    }

    /// The step that led to the effect in the pass of this event; the effect's step if that pass is not on the journey.
    fn sent_in_pass_of(&self, event: EventId) -> EventId {
        let is_in_pass = |step: &EventId| self.trace.is_same_pass(*step, event);
        self.trace.upstream(self.made).find(is_in_pass).unwrap_or(self.made)
    }

    fn without_entry(&self, sent: EventId) -> Option<Reason> {
        say!(self.trace, [sent, self.made] => why_no_cause(place(self.cause), step(sent), who(sent)))
    }

    pub fn committed_late(&self) -> Option<Reason> {
        let (trace, table, commit) = (self.trace, self.cause, self.late?.made?);
        let early = self.sent_in_pass_of(commit);
        if !matches!(table.source(), Relation::Table { .. }) {
            return Some(self.without_entry(early)?.and_shows(commit));
        }
        let existed = |fact: &Fact| (fact.stamp == INITIAL || fact.stamp.event < self.made) && self.matches(&fact.row);
        if self.conditions.0.is_some() && table == table.source() && trace.facts(table).any(existed) {
            return say!(trace, [early, self.made, commit] => why_effect_before_change(place(table), step(early), who(early)));
        }
        say!(trace, [early, self.made, commit] => why_effect_before_commit(place(table), step(early), who(early)))
    }

    pub fn rolled_back(&self) -> Option<Reason> {
        let (trace, table, written) = (self.trace, self.cause, self.rolled_back_cause()?);
        let Some((rollback, incident)) = trace.rollback_after(written) else {
            return Some(trace.never_committed(written)?.and_shows(self.made));
        };
        let made = self.sent_in_pass_of(written);
        let events = [rollback, written, made];
        // A request that was in flight at a timeout or a crash has its event after them.
        let is_in_flight = trace.interruption(made).is_some_and(|end| end.event == rollback);
        match incident {
            _ if rollback < trace.gave_up_on(made).unwrap_or(made) && !is_in_flight => {
                let reason = say!(trace, events => why_effect_after_rollback(place(table), step(made), who(made)))?;
                Some(reason.after(trace.state(incident)))
            }
            Some(incident) => say!(trace, events =>
                why_effect_before_rollback(clause(incident), place(table), step(made), who(made))),
            None => say!(trace, events => why_effect_of_rolled_back(place(table), step(made), who(made))),
        }
    }

    /// The last step that wrote a row which would be the cause, in a transaction that was rolled back.
    fn rolled_back_cause(&self) -> Option<EventId> {
        let trace = self.trace;
        // A pass outside the journey can roll back an unrelated change of a stored row.
        let is_related = |id, row| !trace.is_stored(row) || trace.is_same_pass(self.sent_in_pass_of(id), id);
        let is_undone = |id, row| trace.committed_at(id, row).is_none() && is_related(id, row);
        let written = trace.history.steps().filter(|(id, step)| {
            let mut changes = step.changed.iter().filter(|own| own.relation == self.cause.source());
            changes.any(|own| own.row.iter().any(|row| self.matches(row)) && is_undone(*id, changed_entry(own)))
        });
        written.map(|(id, _)| id).last()
    }

    fn matches(&self, cause: &Row) -> bool {
        self.trace.is_pair(self.conditions.1, cause, self.effect)
    }

    /// A pass on the journey should have written the cause: that step failed, changed nothing, or never came.
    pub fn never_written(&self) -> Option<Reason> {
        let (trace, table) = (self.trace, self.cause);
        let routes = Routes::to(trace.program, table);
        trace.upstream(self.made).find_map(|sent| {
            let pass = trace.pass_at(sent)?;
            let block = trace.block(pass).filter(|block| routes.has_block(*block))?;
            let sent_pc = trace.history.step(sent).map(|step| step.pc);
            let mut steps = block.steps(trace.program);
            let is_pending = steps.any(|(pc, _, own)| Some(pc) > sent_pc && routes.reaches(own));
            let writes = |id: &EventId| trace.request(*id).is_some_and(|request| routes.reaches(request));
            // In a loop, the write of this round is the nearest one.
            let attempts = pass.steps.iter().copied().filter(writes);
            let is_own = |id: &EventId| trace.journeys.of_event(*id) == trace.journeys.of_event(sent);
            let failed = attempts.clone().find(|id| is_own(id) && trace.failure(*id).is_some());
            let attempt = failed.or_else(|| attempts.min_by_key(|id| (id.abs_diff(sent), *id < sent)));
            let failure = attempt.and_then(|id| trace.failure(id).filter(|_| !trace.is_unanswered(id)));
            let is_refused = attempt.is_some_and(|id| id < sent && trace.row_that_refused(id).is_some());
            match (failure.or(trace.interruption(sent).filter(|_| is_pending && !is_refused)), attempt) {
                (Some(end), _) if let Some(reason) = self.not_a_cause() => Some(reason.and(trace.state(Some(end)))),
                (Some(end), _) if end.event < sent || !matches!(table.source(), Relation::Table { .. }) => {
                    say!(trace, [end.event, sent] => why_effect_after_failure(clause(end), place(table), step(sent), who(sent)))
                }
                (Some(end), _) => say!(trace, [end.event, sent] => why_cause_missing(clause(end), place(table), step(sent), who(sent))),
                (None, Some(id)) if id < sent && trace.rows(id) == Some(0) => {
                    let reason = say!(trace, [id, sent] => why_effect_without_row(place(table), step(sent), who(sent)))?;
                    Some(reason.and(trace.state_miss(trace.miss(trace.lookup(id)?, None))))
                }
                _ => None,
            }
        })
    }

    /// A row for the effect exists, and the promise does not count it as a cause.
    pub fn not_a_cause(&self) -> Option<Reason> {
        let (trace, table, made) = (self.trace, self.cause.source(), self.made);
        self.conditions.0?;
        let row = trace.facts(table).filter(|fact| self.matches(&fact.row)).last()?;
        let reason = say!(trace, [made] => why_cause_outside_promise(place(table), step(made), who(made)))?;
        let write = trace.last_write(entry_of(table, row), &[], EventId::MAX);
        let write = write.filter(|_| matches!(table, Relation::Table { .. }));
        Some(reason.and(write.and_then(|write| say!(trace, write.event => why_incident(write(&write))))))
    }

    /// The journey begins at a step that has no cause behind it.
    pub fn no_cause(&self) -> Option<Reason> {
        let trace = self.trace;
        // A pass that wrote a cause has not invented the item.
        let is_cause = |id| trace.written_by(id).contains(&self.cause.source());
        let chain = trace.upstream(self.made);
        let origin = chain.take_while(|id| !trace.up_to(*id).any(is_cause)).last();
        // A row that meets a part of the condition can be the cause, of an effect that has the wrong value.
        let parts = flatten(self.conditions.1, Operator::And);
        let is_near = |fact: &Fact| parts.iter().any(|part| trace.is_pair(part, &fact.row, self.effect));
        let is_unrelated = parts.len() == 1 || !trace.facts(self.cause).any(is_near);
        self.without_entry(origin.unwrap_or(self.made)).filter(|_| is_unrelated)
    }
}
