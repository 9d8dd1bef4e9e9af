//! How the work of an interrupted pass was finished, or why nothing was left to do.

use super::super::incident::Incident;
use super::super::reason::Reason;
use super::super::trace_query::{MessageRef, TraceQuery};
use super::absorbed;
use crate::base::fact::{Change, EventId};
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::engine::simulation::{Pass, PassOutcome};
use crate::judge::journey::Entry;
use crate::model::program::Relation;

struct InterruptedPass<'a, 's> {
    trace: &'a TraceQuery<'s>,
    pass: &'s Pass,
    /// The failed step, or the end of the process.
    at: EventId,
}

/// The attempt that finished the work of an interrupted pass.
pub(super) fn finishing_attempt(trace: &TraceQuery<'_>, incident: Incident) -> Option<Reason> {
    let at = incident.event;
    let pass = trace.pass_at(incident.pass?)?;
    let interrupted = InterruptedPass { trace, pass, at };

    if let Some(retry) = pass.first_step(|id| interrupted.is_redone_by(*id) && interrupted.sends_the_same(*id)) {
        return say!(trace, [retry] => survived_tried_again(step(retry), who(retry)));
    }
    if let Some(message) = trace.message_at(at).or(pass.message)
        && let Some(reason) = interrupted.fate_of(message)
    {
        return Some(reason);
    }
    if let Some(next) = interrupted.next_with_same_change() {
        return say!(trace, next.began_by => survived_read_again(who(pass.instance)));
    }
    if let Some(call) = trace.call_of(pass) {
        return finishing_attempt(trace, trace.failure(call)?);
    }

    // If the pass handled the failure, only a later success of the same step counts as recovery.
    let was_refused = trace.failure(at).is_some() && !trace.is_unanswered(at);
    if was_refused && !trace.ids_from(at).any(|id| interrupted.is_redone_by(id)) {
        return None;
    }
    interrupted.row_still_open()
}

impl<'s> InterruptedPass<'_, 's> {
    /// True for a later success of the same step, for the same item.
    fn is_redone_by(&self, step: EventId) -> bool {
        let (trace, at) = (self.trace, self.at);
        // A request has further events if it has several entries, or arrives after its caller gave up.
        let [sent_first, sent_again] = [at, step].map(|id| trace.event(id).map(|event| event.sent_at));

        step > at
            && sent_again > sent_first
            && trace.is_same_step(step, at)
            && trace.failure(step).is_none()
            && trace.row_at_work(step) == trace.row_at_work(at)
            && trace.journeys.of_event(step) == trace.journeys.of_event(at)
    }

    fn sends_the_same(&self, step: EventId) -> bool {
        let sent = [self.at, step].map(|id| self.trace.history.step(id).and_then(|step| step.sent.as_ref()));
        match sent {
            [Some(first), Some(again)] => first == again,
            _ => true,
        }
    }

    /// Each consumer group gets each message, so a delivery to another group is no second one.
    fn shares_group(&self, other: &Pass, (queue, _): MessageRef) -> bool {
        let program = &self.trace.trace.program;
        let service = |pass: &Pass| program.process(pass.instance).map(|(service, ..)| service);
        program.queues[usize::from(queue)].groups.len() <= 1 || service(other) == service(self.pass)
    }

    /// The message was moved back from the dead letters, given up, or delivered again.
    fn fate_of(&self, message: MessageRef) -> Option<Reason> {
        let trace = self.trace;
        if trace.is_given_up(message)
            && let Some(redrive) = trace.ids_from(self.at).find(|id| trace.is_redrive(*id))
        {
            return say!(trace, [redrive] => why_redriven(who(redrive)));
        }

        let mut events = trace.events_of(message);
        if let Some((end, _)) = events.find(|(_, kind)| matches!(kind, EventKind::Exhausted { .. })) {
            return say!(trace, [end] => survived_given_up(place(Relation::Queue(message.0))));
        }

        let attempts = trace
            .attempts(message)
            .filter(|attempt| self.shares_group(attempt, message));
        let mut deliveries = attempts.filter_map(|attempt| attempt.began_by);
        let next = deliveries.find(|began| Some(*began) > self.pass.began_by && trace.copy_behind(*began).is_none())?;
        say!(trace, [next] => survived_delivered_again())
    }

    fn next_with_same_change(&self) -> Option<&'s Pass> {
        let change = self.trace.followed(self.pass)?;
        let mut later = self.trace.passes().filter(|pass| pass.began_by > Some(self.at));
        later.find(|pass| pass.instance == self.pass.instance && self.trace.followed(pass).as_ref() == Some(&change))
    }

    /// A later pass worked on one of the [open rows](Self::open_rows).
    fn row_still_open(&self) -> Option<Reason> {
        let rows = self.open_rows()?;
        let mut later = self.trace.passes().filter(|pass| self.may_be_resumed_by(pass));
        later.find_map(|pass| self.resumed_by(pass, &rows))
    }

    /// The rows that the pass had stored, or had taken and not finished.
    fn open_rows(&self) -> Option<Vec<Entry>> {
        let (trace, pass) = (self.trace, self.pass);
        // The rest of a batch says nothing about the row that was at work.
        let at_work = trace.row_at_work(pass.last_event()?);
        let mut rows = Vec::new();

        let was_refused = trace.failures(pass).any(|failure| !trace.is_unanswered(failure.event));
        if was_refused || !trace.is_finished(pass) {
            let found = pass.steps.iter().flat_map(|step| trace.found(*step));
            rows.extend(found.filter(|row| at_work.is_none_or(|taken| taken == *row)));
        }

        for step in &pass.steps {
            rows.extend(trace.changed(*step).filter(|row| trace.inserter(*row) == Some(*step)));
        }
        rows.retain(|row| at_work.is_none_or(|taken| taken == *row || taken.relation != row.relation));
        Some(rows)
    }

    /// The pass of another message has its own work, and may only look at the row. So has the same code for another input.
    fn may_be_resumed_by(&self, later: &Pass) -> bool {
        let trace = self.trace;
        let first = later.began_at();
        if first <= self.at || later.message.is_some() && self.pass.message.is_some() {
            return false;
        }

        let is_other_input = !trace.is_poll(first) && self.pass.has_step(|step| trace.is_same_step(step, first));
        let again = later.steps.iter().rfind(|step| trace.is_same_step(**step, self.at));
        let fails_too = again.is_some_and(|step| trace.failure(*step).is_some());
        !is_other_input && !fails_too
    }

    fn resumed_by(&self, later: &Pass, rows: &[Entry]) -> Option<Reason> {
        let trace = self.trace;
        let is_retry = trace.block(later) == trace.block(self.pass);
        let work = later.first_step(|&step| {
            let Some(row) = trace.row_at_work(step) else {
                return false;
            };
            rows.contains(&row) && absorbed::is_work(trace, step) && (is_retry || !trace.changes_row(step, row))
        })?;
        let (look, row) = trace.row_taken(work)?;

        let asked = trace.columns_of_condition(look, row);
        if !asked.is_empty()
            && let Some(release) = trace.last_write(row, &asked, look)
            && release.after > self.at
            && release.is(Change::Update)
            && trace.block_at(release.after) != trace.block(later)
        {
            return say!(trace, [release.after, work] => survived_row_released(who(work), write(&release)));
        }
        say!(trace, [work] => survived_row_still_open(place(row.relation), who(work)))
    }
}

/// The process ended when the pass had nothing left to do.
pub(super) fn finished(trace: &TraceQuery<'_>, end: Incident) -> Option<Reason> {
    let pass = trace.pass_at(end.pass?)?;
    let had_work_in_flight = pass.has_step(|step| step > end.event && !trace.is_ack(step));
    if pass.end != PassOutcome::ProcessEnded(end.event) || !trace.is_finished(pass) || had_work_in_flight {
        return None;
    }
    say!(trace, [] => survived_finished(who(pass.instance)))
}

/// The pass had made changes in a transaction, and none of them stayed.
pub(super) fn rolled_back(trace: &TraceQuery<'_>, end: Incident) -> Option<Reason> {
    let pass = trace.pass_at(end.pass?)?;
    if pass.has_step(|step| !trace.facts_of(step).is_empty()) {
        return None;
    }

    let had_open_rows = pass
        .has_step(|step| step <= end.event && trace.is_in_transaction(step) && trace.changed(step).next().is_some());
    let had_open_messages = pass.has_step(|step| trace.outcome(step) == Some(&StepOutcome::Held));
    if !had_open_rows && !had_open_messages {
        return None;
    }
    say!(trace, [] => survived_rolled_back())
}

/// An `on` line caught the error.
pub(super) fn handled(trace: &TraceQuery<'_>, incident: Incident) -> Option<Reason> {
    let failed = trace.failure(incident.event)?.event;
    let pass = trace.pass_at(failed)?;
    let is_caught = pass.has_step(|step| trace.is_same_step(step, failed) && trace.is_asked(step));
    if !is_caught || pass.end != PassOutcome::Done {
        return None;
    }

    let next = trace.after(failed).find(|step| !trace.is_same_step(*step, failed))?;
    say!(trace, [next] => survived_handled(who(next)))
}
