//! Reasons for a journey that ends before its effect: the last step, row or message that should have forwarded the item.

mod attempt;
mod client;
mod left_out;
mod message_gone;
mod mistaken_duplicate;
mod not_taken;
mod row;

use super::case::Case;
use super::finding_journey::FindingJourney;
use super::incident::Incident;
use super::leftover::{fails, waits};
use super::reason::Reason;
use super::trace_query::{TableAccess, TraceQuery};
use crate::base::fact::EventId;
use crate::base::value::Row;
use crate::engine::simulation::{Pass, PassOutcome};
use crate::judge::journey::Entry;
use crate::judge::verdict::{FindingDetails, Subject};
use crate::model::expression::{ErrorClass, Expr};
use crate::model::program::routes::{Routes, TriggerBlock};
use crate::model::program::{PromiseKind, Relation, Request, Service};

/// An item that has no effect.
pub(super) struct LostItem<'a, 's> {
    trace: &'a TraceQuery<'s>,
    journey: &'a FindingJourney<'a, 's>,
    effect: Relation,
    routes: Routes<'s>,
    /// The cause, and the condition that its effect must meet.
    promised: Option<(&'a Subject, &'a Expr)>,
    /// Relations in which the promise lets the cause wait.
    waiting: Vec<Relation>,
    /// A row is missing, so no deletion can be the missing effect.
    lacks_row: bool,
}

impl<'a, 's> LostItem<'a, 's> {
    pub fn of(case: &'a Case<'a, 's>) -> LostItem<'a, 's> {
        let mut lost = LostItem::on_its_way_to(case.trace, &case.journey, case.effect());
        if let Some(PromiseKind::Each { matching, waiting, .. }) = case.promise {
            lost.promised = Some((&case.finding.subject, matching));
            lost.waiting = waiting.iter().map(|set| set.relation).collect();
        }
        lost.lacks_row = matches!(case.finding.details, FindingDetails::Disagreement { effect: None, .. });
        lost
    }

    pub fn on_its_way_to(
        trace: &'a TraceQuery<'s>,
        journey: &'a FindingJourney<'a, 's>,
        effect: Relation,
    ) -> LostItem<'a, 's> {
        LostItem {
            trace,
            journey,
            effect,
            routes: Routes::to(trace.program, effect),
            promised: None,
            waiting: Vec::new(),
            lacks_row: false,
        }
    }

    fn cause(&self) -> Option<&'a Subject> {
        Some(self.promised?.0)
    }

    /// The event that made the cause.
    fn made(&self) -> Option<EventId> {
        self.cause()?.made
    }

    /// True for a step that would make the effect.
    fn reaches(&self, step: EventId) -> bool {
        self.trace.request(step).is_some_and(|own| self.routes.reaches(own))
    }

    fn leads_on(&self, step: EventId) -> bool {
        self.trace.request(step).is_some_and(|own| self.routes.leads_on(own))
    }

    /// True if a row would be an effect of the cause.
    fn matches(&self, row: &Row) -> bool {
        let promised = self.cause().and_then(|cause| cause.row.as_ref()).zip(self.promised);
        promised.is_none_or(|(cause, (_, matching))| self.trace.is_pair(matching, cause, row))
    }

    /// True if a step has failed, and its error handler has queued the item, or its pass has stored the item's last row.
    fn is_kept_for_retry(&self, id: EventId) -> bool {
        let stored = || self.closed().and_then(|(_, row)| self.trace.inserter(row));
        let is_queued = |own| self.sends_on(own) && !self.reaches(own) && self.trace.is_guarded_by(id, own);
        let is_stored = || stored().is_some_and(|by| by > id && self.trace.is_same_pass(by, id));
        self.trace.failure(id).is_some() && (self.trace.after(id).any(is_queued) || is_stored())
    }

    /// A receiver acknowledged a message that it held in memory, and then its process ended.
    pub fn acked_into_memory(&self) -> Option<Reason> {
        let trace = self.trace;
        let pass = self.journey.passes.iter().rfind(|pass| pass.message.is_some())?;
        let ack = pass.first_step(|id| trace.is_ack(*id))?;
        let end = trace.process_end(pass.instance, ack, EventId::MAX)?;
        (self.was_in_memory(end) && trace.writes_memory(pass)).then_some(())?;
        Some(say!(trace, [end, ack] => why_acked_into_memory(who(ack)))?.naming(end))
    }

    /// True if the process of an event can keep the item in a variable that outlives its passes.
    fn was_in_memory(&self, event: EventId) -> bool {
        let trace = self.trace;
        let service = trace.who(event).and_then(|who| trace.service(who));
        let leads_on = |service: &Service| service.requests().any(|(.., request)| self.routes.leads_on(request));
        service.is_some_and(|service| !service.memory.is_empty() && leads_on(service))
    }

    /// A pass handled an error and ended without the effect.
    pub fn error_not_retried(&self) -> Option<Reason> {
        let trace = self.trace;
        let mut failures = self.journey.steps_backwards().filter_map(|(_, id)| trace.failure(id));
        // A duplicate that the pass has handled is no failure of its work.
        let is_handled = |id| trace.error_class(id) == Some(ErrorClass::Duplicate) && trace.interruption(id).is_none();
        let is_open = |id| !self.succeeded_on_retry(id) && !trace.is_ack(id) && !is_handled(id) && !self.has_rival(id);
        self.not_retried(failures.find(|own| is_open(own.event))?)
    }

    fn not_retried(&self, failure: Incident) -> Option<Reason> {
        let (trace, id) = (self.trace, failure.event);
        let attempt = || trace.up_to(id).filter(|own| *own == id || trace.is_asked(*own));
        let comes_again = |own| attempt().any(|earlier| trace.is_same_step(own, earlier));
        let is_repeated = trace.in_code(id, TriggerBlock::repeats) && trace.after(id).any(comes_again);
        let is_made_later = |(_, own)| {
            own > id && self.reaches(own) && !trace.is_closing(own) && trace.block_at(own) != trace.block_at(id)
        };
        let is_last = !is_repeated && !self.is_tried_again(id) && !self.journey.steps_backwards().any(is_made_later);
        let times = trace.times_failed(id).filter(|_| is_last)?;
        // A failed call or publish leaves the transaction intact.
        let is_aborted = trace.statement(id).is_some() && trace.is_in_transaction(id);
        if is_aborted && !trace.facts_of(id).is_empty() {
            // A commit whose reply was lost has taken effect.
            return None;
        }
        let is_rolled_back = is_aborted && trace.after(id).all(|own| trace.facts_of(own).is_empty());
        let reason = self.keeps_failing(failure).or_else(|| match is_rolled_back {
            true => say!(trace, [id] => why_failed_and_rolled_back(clause(failure))),
            false => say!(trace, [id] => why_not_retried(clause(failure), plain(times)))?.cured_by("outage"),
        })?;
        // Another pass, such as a cleanup, has ended the attempts.
        let closed = self.closed().filter(|(by, _)| *by > id && !trace.is_same_pass(*by, id));
        let write = closed.and_then(|(by, row)| trace.last_write(row, &[], by + 1));
        Some(reason.and(write.and_then(|write| say!(trace, write.event => why_written_then(write(&write))))))
    }

    /// A poller that has failed several times may go on trying after the end of the run.
    fn keeps_failing(&self, failure: Incident) -> Option<Reason> {
        let (trace, id) = (self.trace, failure.event);
        let is_repeated = trace.is_poll(id) && trace.times_failed(id) != Some(1);
        fails(trace, id).filter(|_| is_repeated)
    }

    /// True if the block of an event ran or was called again for the item. The later attempt then explains the loss.
    fn is_tried_again(&self, event: EventId) -> bool {
        let (trace, block, row) = (self.trace, self.trace.block_at(event), self.trace.row_taken(event));
        let call = trace.pass_at(event).and_then(|pass| pass.call);
        let is_later = |id| trace.event(id).map(|own| own.sent_at) > trace.event(event).map(|own| own.at);
        let is_retry = |id| is_later(id) && self.journey.is_about(id) && trace.failure(id).is_some();
        let mut later = self.journey.passes.iter().filter(|later| later.began_at() > event);
        later.any(|pass| trace.block(pass) == block && row.is_none_or(|(_, row)| trace.had_row(pass, row)))
            || call.is_some_and(|call| trace.after(call).any(|id| trace.is_same_step(id, call) && is_retry(id)))
    }

    /// True for an insert that was refused because another pass, which did the rest, had run it first.
    fn has_rival(&self, id: EventId) -> bool {
        let first = self.trace.row_that_refused(id).and_then(|row| self.trace.inserter(row));
        let first = first.filter(|own| self.journey.events.contains(own) && self.trace.is_same_step(*own, id));
        first.is_some_and(|own| self.trace.interruption(own).is_none())
    }

    /// True if a step that failed succeeded later for this item.
    fn succeeded_on_retry(&self, failed: EventId) -> bool {
        let step = self.trace.who(failed).zip(self.trace.step_of(failed));
        step.is_some_and(|step| self.journey.succeeded_later(step, failed))
    }

    /// Nothing was sent and nothing waits: a pass did not finish, or left the rest to the memory of its process.
    pub fn never_sent(&self) -> Option<Reason> {
        let reason = self.interrupted().or_else(|| self.left_in_memory());
        reason.or_else(|| self.handed_to_memory())
    }

    /// The last step towards the effect called a handler, which answered and left the item in the memory of its process.
    fn handed_to_memory(&self) -> Option<Reason> {
        let trace = self.trace;
        let is_call = |id| matches!(trace.request(id), Some(Request::CallService { .. }));
        let mut steps = self.journey.passes.iter().flat_map(|pass| &pass.steps).copied();
        let call = steps.rfind(|id| is_call(*id) || self.leads_on(*id))?;
        let (None, Request::CallService { service, .. }) = (trace.failure(call), trace.request(call)?) else {
            return None;
        };
        let (.., mut instances) = trace.program.processes().nth(usize::from(*service))?;
        let end = instances.find_map(|who| trace.process_end(who, call, EventId::MAX))?;
        say!(trace, [end, call] => why_forgotten(clause(trace.incident(end)))).filter(|_| self.was_in_memory(end))
    }

    fn interrupted(&self) -> Option<Reason> {
        let trace = self.trace;
        self.journey.passes.iter().rev().find_map(|pass| {
            let last = pass.last_event()?;
            let is_final = |end: &Incident| !self.is_tried_again(last) && !self.has_rival(end.event);
            let end = trace.interruption(last).filter(is_final)?;
            let pending = match trace.failure(end.event) {
                Some(_) => trace.step_of(end.event),
                None => trace.trace.next_step(last).or(trace.first_step_prevented(end.event)),
            };
            // The interruption is not the cause if the pass had no work left, or if the work succeeded later.
            let is_open = |step| !self.journey.succeeded_later((pass.instance, step), end.event);
            let is_cut_short =
                matches!(pass.end, PassOutcome::Failed(_)) || end.event < last && !trace.is_finished(pass);
            pending.map_or(is_cut_short, is_open).then_some(())?;
            self.cut_short(pass, end)
        })
    }

    /// The work was only in memory if the process has ended, and no message and no row tells of it.
    fn cut_short(&self, pass: &Pass, end: Incident) -> Option<Reason> {
        let (trace, cause) = (self.trace, self.cause().map(|own| own.relation.source()));
        // A cause that a step updates or deletes can show the open work by its state.
        let requests = || trace.program.services.iter().flat_map(|own| own.requests());
        let has_state = |table| requests().any(|(.., own)| TableAccess::of(own) == Some((table, TableAccess::Changes)));
        let is_record = |row: Entry| trace.is_stored(row) && (Some(row.relation) != cause || has_state(row.relation));
        let is_recorded = |id| trace.found(id).next().is_some() || trace.changed(id).any(is_record);
        let has_record = pass.message.is_some() || trace.followed(pass).is_some() || pass.has_step(is_recorded);
        match pass.end == PassOutcome::ProcessEnded(end.event) && !has_record {
            true => say!(trace, [end.event] => why_forgotten(clause(end))),
            false => say!(trace, [end.event] => why_unfinished(clause(end))),
        }
    }

    fn left_in_memory(&self) -> Option<Reason> {
        let (trace, made) = (self.trace, self.made()?);
        let who = trace.who(made)?;
        let pass = trace.pass_at(made)?;
        let is_handed_over = self.journey.passes.iter().any(|pass| pass.instance != who);
        if matches!(pass.end, PassOutcome::Running(_)) || !trace.writes_memory(pass) || is_handed_over {
            return waits(trace, pass);
        }
        if let Some(end) = trace.process_end(who, made, EventId::MAX) {
            return Some(say!(trace, [end] => why_left_in_memory(who(who)))?.naming(end));
        }
        let mut passes = trace.passes().filter(|pass| pass.instance == who);
        let failure = |pass| trace.state(trace.failures(pass).next_back());
        let reason = passes.find_map(|own| Some(waits(trace, own)?.after(failure(own))));
        Some(reason?.and(say!(trace, [] => why_only_in_memory())))
    }

    pub fn no_service_makes_effect(&self) -> Option<Reason> {
        let trace = self.trace;
        if trace.program.can_make(self.effect) {
            return None;
        }
        let mut services = trace.program.services.iter();
        match services.find(|service| trace.program.is_made_by(self.effect, service)) {
            Some(service) => say!(trace, self.made() => why_uncalled_maker(place(self.effect), plain(&service.name))),
            None => say!(trace, self.made() => why_no_maker(place(self.effect))),
        }
    }

    /// Names the number of attempts, since a program may have counted them.
    fn acked_after(&self, failure: Incident, ack: EventId) -> Option<Reason> {
        let times = self.trace.times_failed(failure.event).unwrap_or(1).max(1);
        say!(self.trace, [failure.event, ack] => why_acked_after_failure(clause(failure), plain(times)))?
            .cured_by("outage")
    }
}

/// A request took effect, but its caller got no answer and went on as if it had failed.
pub(super) fn taken_for_failed(case: &Case<'_, '_>) -> Option<Reason> {
    let trace = case.trace;
    trace.upstream(trace.maker(&case.finding.subject)?).find_map(|made| {
        let pass = trace.pass_at(made)?;
        let is_own = |id: EventId| trace.step_of(id) == trace.step_of(made);
        let mut failures = trace.failures(pass);
        let failure = failures.find(|failure| is_own(failure.event) && trace.is_unanswered(failure.event))?;
        let went_on = pass.has_step(|id| id > failure.event && !is_own(id) && trace.request(id).is_some());
        let is_repeated = pass.has_step(|id| id > made && is_own(id) && trace.failure(id).is_none());
        let reads_back = |id, row: Entry| trace.reads(id, row.relation) && trace.finds(id, row) && trace.is_asked(id);
        let has_checked = pass.has_step(|id| id > made && trace.changed(made).any(|row| reads_back(id, row)));
        say!(trace, [failure.event, made] => why_taken_for_failed(clause(failure), noun(made), who(made)))
            .filter(|_| went_on && !is_repeated && !has_checked)
    })
}
