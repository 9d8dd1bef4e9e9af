//! Explains why a handler came to its end without acknowledging its message.

use super::{finds_nothing, last_look, other_condition, row_in_the_way};
use crate::base::fact::EventId;
use crate::engine::simulation::Pass;
use crate::engine::simulation::trace::EventKind;
use crate::judge::journey::Entry;
use crate::judge::why::deciding::Skip;
use crate::judge::why::reason::Reason;
use crate::judge::why::trace_query::{MessageRef, TraceQuery};
use crate::model::program::Request;

struct Attempt<'a, 's> {
    trace: &'a TraceQuery<'s>,
    pass: &'s Pass,
    message: MessageRef,
}

pub(super) fn reason<'s>(trace: &TraceQuery<'s>, pass: &'s Pass) -> Option<Reason> {
    let message = pass.message?;
    let attempt = Attempt { trace, pass, message };
    if attempt.is_acknowledged() {
        return None;
    }
    if pass.steps.is_empty() && attempt.deliveries() < 2 {
        return None;
    }

    if let Some(look) = attempt.deciding_look() {
        if let Some(row) = attempt.row_that_stopped_work(look) {
            return row_in_the_way(trace, look, row);
        }
        if trace.rows(look) == Some(0) && attempt.returns_message() {
            return finds_nothing(trace, look);
        }
    }
    attempt.skipped_without_ack()
}

impl Attempt<'_, '_> {
    fn is_acknowledged(&self) -> bool {
        let Attempt { trace, pass, message } = *self;
        pass.has_step(|step| trace.is_ack(step) && trace.failure(step).is_none() && trace.concerns(step, message))
    }

    fn returns_message(&self) -> bool {
        self.pass.has_step(|step| self.trace.is_nack(step))
    }

    fn deliveries(&self) -> usize {
        let events = self.trace.events_of(self.message);
        events
            .filter(|(_, kind)| matches!(kind, EventKind::Delivery { .. }))
            .count()
    }

    /// The last look-up, unless it changed a row or another condition left out the work.
    fn deciding_look(&self) -> Option<EventId> {
        let trace = self.trace;
        let look = last_look(trace, self.pass)?;
        if trace.changed(look).next().is_some() || other_condition(trace, look).is_some() {
            return None;
        }
        Some(look)
    }

    fn row_that_stopped_work(&self, look: EventId) -> Option<Entry> {
        let trace = self.trace;
        let row = trace.found(look).next()?;
        // A branch that compares a value of the row is stopped by that value, not by the row itself.
        let mut tests = trace.branches_on(look);
        let stops = tests.any(|branch| branch.fields.is_empty() && trace.work_left_out(branch).is_some());
        stops.then_some(row)
    }

    fn skipped_without_ack(&self) -> Option<Reason> {
        let Attempt { trace, pass, .. } = *self;
        let decisive = self.failed_ack().or(pass.began_by);
        let times = self.deliveries();
        let reason = say!(trace, decisive => why_skipped_without_ack(plain(times), who(pass.instance)))?;

        let Some(skip) = self.skipped_step() else {
            return Some(reason);
        };
        if skip.write.is_some() {
            return Some(reason.led_by(Some(skip.reason)));
        }
        Some(reason.and(Some(skip.reason)))
    }

    /// The first acknowledgement that failed in any attempt at the message.
    fn failed_ack(&self) -> Option<EventId> {
        let trace = self.trace;
        let mut attempts = trace.attempts(self.message);
        attempts.find_map(|pass| pass.first_step(|step| trace.is_ack(*step) && trace.failure(*step).is_some()))
    }

    /// Explains the branch that left out the acknowledgement.
    fn skipped_step(&self) -> Option<Skip> {
        let Attempt { trace, pass, .. } = *self;
        if pass.has_step(|step| trace.is_ack(step)) {
            return None;
        }
        let (branch, ack) = trace.branch_without(pass, &[], |_, request| matches!(request, Request::Ack(_)))?;

        // A handler that returns the message skipped its work, so name the work instead of the `ack`.
        if self.returns_message()
            && let Some(work) = trace.work_left_out(branch)
        {
            return trace.skip(branch, work, &[]);
        }
        trace.skip(branch, ack, &[])
    }
}
