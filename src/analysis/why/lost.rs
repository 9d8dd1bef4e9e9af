//! Reasons for a journey that ends before its effect: the last step, row or message that should have forwarded the item.

mod attempt;
mod client;
mod left_out;
mod message_gone;
mod not_taken;
mod row;

use super::case::Case;
use super::finding_journey::FindingJourney;
use super::reason::Reason;
use super::trace_query::TraceQuery;
use crate::analysis::verdict::Subject;
use crate::base::fact::EventId;
use crate::base::value::Row;
use crate::engine::simulation::PassOutcome;
use crate::model::expression::Expr;
use crate::model::program::routes::Routes;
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
}

impl<'a, 's> LostItem<'a, 's> {
    pub fn of(case: &'a Case<'a, 's>) -> LostItem<'a, 's> {
        let mut lost = LostItem::on_its_way_to(case.trace, &case.journey, case.effect());
        if let Some(PromiseKind::Each { matching, waiting, .. }) = case.promise {
            lost.promised = Some((&case.finding.subject, matching));
            lost.waiting = waiting.iter().map(|set| set.relation).collect();
        }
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
        }
    }

    fn cause(&self) -> Option<&'a Subject> {
        Some(self.promised?.0)
    }

    /// The event that made the cause.
    fn made(&self) -> Option<EventId> {
        self.cause()?.made
    }

    /// True if a row would be an effect of the cause.
    fn matches(&self, row: &Row) -> bool {
        let promised = self
            .promised
            .and_then(|(cause, matching)| Some((cause.row.as_ref()?, matching)));
        promised.is_none_or(|(cause, matching)| self.trace.is_pair(matching, cause, row))
    }

    /// A receiver acknowledged a message that it held only in memory, and then its process ended.
    pub fn acked_into_memory(&self) -> Option<Reason> {
        let trace = self.trace;
        let pass = self.journey.passes.iter().rfind(|pass| pass.message.is_some())?;
        let ack = pass.first_step(|id| trace.is_ack(*id))?;
        let end = trace.process_end(pass.instance, ack, EventId::MAX)?;
        self.was_in_memory(end).then_some(())?;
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
        let failure = failures.find(|own| !self.succeeded_on_retry(own.event) && !trace.is_ack(own.event));
        let failure = failure.filter(|own| !self.is_tried_again(own.event))?;
        match trace.is_in_transaction(failure.event) {
            true => say!(trace, [failure.event] => why_failed_and_rolled_back(clause(failure))),
            false => {
                say!(trace, [failure.event] => why_not_retried(clause(failure), plain(trace.times_failed(failure.event))))
            }
        }
    }

    /// True if the block of an event ran again for the item. The later pass then explains the loss.
    fn is_tried_again(&self, event: EventId) -> bool {
        let block = self.trace.pass_at(event).and_then(|pass| self.trace.block(pass));
        let row = self.trace.row_taken(event);
        let mut later = self.journey.passes.iter().filter(|later| later.began_at() > event);
        later.any(|pass| self.trace.block(pass) == block && row.is_none_or(|(_, row)| self.trace.had_row(pass, row)))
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

    /// The last pass was that of a called handler, which answered and left the item in the memory of its process.
    fn handed_to_memory(&self) -> Option<Reason> {
        let (trace, pass) = (self.trace, self.journey.passes.last()?);
        let call = pass
            .steps
            .last()
            .copied()
            .filter(|call| trace.failure(*call).is_none())?;
        let Request::CallService { service, .. } = *trace.request(call)? else {
            return None;
        };
        let (.., mut instances) = trace.program.processes().nth(usize::from(service))?;
        let end = instances.find_map(|who| trace.process_end(who, call, EventId::MAX))?;
        say!(trace, [end, call] => why_forgotten(clause(trace.incident(end)))).filter(|_| self.was_in_memory(end))
    }

    fn interrupted(&self) -> Option<Reason> {
        let trace = self.trace;
        self.journey.passes.iter().rev().find_map(|pass| {
            let last = pass.last_event()?;
            let end = trace.interruption(last).filter(|_| !self.is_tried_again(last))?;
            let pending = match trace.failure(end.event) {
                Some(_) => trace.step_of(end.event),
                None => trace.trace.next_step(last).or(trace.first_step_prevented(end.event)),
            };
            // The interruption is not the cause if the pass had no work left, or if the work succeeded later.
            let is_open = |step| !self.journey.succeeded_later((pass.instance, step), end.event);
            (pending.is_some_and(is_open) || pending.is_none() && matches!(pass.end, PassOutcome::Failed(_)))
                .then_some(())?;
            let finds_row_again = trace.block(pass).is_some_and(|block| block.polls(trace.program))
                && self.open_rows().any(|row| pass.has_step(|id| trace.finds(id, row)));
            let resumes_after_restart = pass.message.is_some() || trace.followed(pass).is_some() || finds_row_again;
            match pass.end {
                _ if resumes_after_restart && trace.final_end(pass.instance).is_some() => {
                    say!(trace, [end.event] => why_not_restarted(clause(end)))
                }
                PassOutcome::ProcessEnded(_) => say!(trace, [end.event] => why_forgotten(clause(end))),
                _ => say!(trace, [end.event] => why_unfinished(clause(end))),
            }
        })
    }

    fn left_in_memory(&self) -> Option<Reason> {
        let (trace, made) = (self.trace, self.made()?);
        let who = trace.who(made)?;
        if let PassOutcome::Running(step) = trace.pass_at(made)?.end {
            let step = (who, step.or_else(|| trace.step_of(made))?);
            return say!(trace, [made] => why_still_waits(noun(step), who(who)));
        }
        if trace.service(who)?.memory.is_empty() || self.journey.passes.iter().any(|pass| pass.instance != who) {
            return None;
        }
        if let Some(end) = trace.process_end(who, made, EventId::MAX) {
            return Some(say!(trace, [end] => why_left_in_memory(who(who)))?.naming(end));
        }
        let mut passes = trace.passes().filter(|pass| pass.instance == who);
        let (pass, step) = passes.find_map(|pass| match pass.end {
            PassOutcome::Running(step) => Some((pass, step)),
            _ => None,
        })?;
        let failure = trace.failures(pass).next_back();
        let event = failure.map(|failure| failure.event).or(pass.steps.last().copied())?;
        let step = (who, step.or_else(|| trace.step_of(event))?);
        match failure {
            Some(failure) => say!(trace, [event] => why_still_waits_after(clause(failure), noun(step), who(who))),
            None => say!(trace, [event] => why_still_waits(noun(step), who(who))),
        }
    }

    pub fn no_service_makes_effect(&self) -> Option<Reason> {
        let trace = self.trace;
        let mut services = trace.program.services.iter();
        let is_made = services.any(|service| trace.makes(service, self.effect));
        say!(trace, self.made() => why_no_maker(place(self.effect))).filter(|_| !is_made)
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
        let went_on = pass
            .steps
            .iter()
            .any(|id| *id > failure.event && !is_own(*id) && trace.request(*id).is_some());
        let is_repeated = pass
            .steps
            .iter()
            .any(|id| *id > made && is_own(*id) && trace.failure(*id).is_none());
        let events = [failure.event, made];
        say!(trace, events => why_taken_for_failed(clause(failure), noun(made), who(made)))
            .filter(|_| went_on && !is_repeated)
    })
}
