//! A finding with its run and its journey: the input of every reason.

use super::counterfactual::{Counterfactuals, is_same};
use super::deciding::{DecidingWrite, Written};
use super::finding_journey::FindingJourney;
use super::reason::Reason;
use super::trace_query::TraceQuery;
use crate::base::fact::EventId;
use crate::base::value::Value;
use crate::engine::simulation::MemoryContent;
use crate::judge::journey::{Entry, ItemId};
use crate::judge::verdict::{Finding, FindingDetails};
use crate::model::program::{FindingKind, Program, PromiseKind, Relation, Scenario};

/// Limit of writes that are left out on trial, the latest first.
const WRITES_MAX: usize = 16;

/// A finding with its run and its journey.
pub(super) struct Case<'a, 's> {
    pub trace: &'a TraceQuery<'s>,
    pub finding: &'a Finding,
    pub promise: Option<&'a PromiseKind>,
    pub journey: FindingJourney<'a, 's>,
    counterfactuals: &'a Counterfactuals<'a>,
}

impl<'a, 's> Case<'a, 's> {
    pub fn new(
        trace: &'a TraceQuery<'s>,
        counterfactuals: &'a Counterfactuals<'a>,
        finding: &'a Finding,
    ) -> Case<'a, 's> {
        let scenario = counterfactuals.scenario;
        let journey = FindingJourney::of_finding(trace, finding, &attempts_at_effect(trace, finding, scenario));
        let mut case = Case {
            trace,
            finding,
            promise: scenario.promises.get(finding.promise).map(|own| &own.kind),
            journey,
            counterfactuals,
        };
        if let Some(change) = case.change_not_copied() {
            case.journey.start_at(change);
        }
        case
    }

    /// The last change of a source, if its copy has not changed since. That change was then lost on its way.
    pub fn change_not_copied(&self) -> Option<EventId> {
        let (PromiseKind::Agree { cause, .. }, FindingDetails::Disagreement { effect, .. }) =
            (self.promise?, &self.finding.details)
        else {
            return None;
        };
        let sources = self.journey.entries.iter();
        let sources = sources.filter(|entry| entry.relation == cause.relation.source());
        let last = sources.flat_map(|entry| self.trace.commits(*entry)).max()?;
        (effect.as_ref().and_then(|copy| copy.made) < Some(last)).then_some(last)
    }

    /// True if the finding disappears without the instruction of this write. `None` if that run cannot be tried.
    pub fn needs(&self, write: &DecidingWrite) -> Option<bool> {
        let findings = self.counterfactuals.findings_without(write.instance, write.pc, None)?;
        // A run in which the work is not done at all proves nothing about its repetition.
        let is_undone = |own: &Finding| (self.finding.kind, own.kind) == (FindingKind::Duplicate, FindingKind::Lost);
        let stays = |other| is_same(other, self.finding) || self.is_other_value(other) || is_undone(other);
        Some(!findings.iter().any(stays))
    }

    /// True if the finding is the same when a write does not set its column or flag.
    pub fn stays_without_value(&self, write: &DecidingWrite) -> bool {
        let place = |row: &Entry, name| self.trace.program.table_schema(row.relation)?.column(name);
        let column = match &write.written {
            Written::Row { row, cell, .. } => cell.as_ref().map(|(name, _)| place(row, name)),
            Written::Memory { content, .. } => matches!(content, MemoryContent::Value(Value::Bool(_))).then_some(None),
        };
        let findings = column.and_then(|own| self.counterfactuals.findings_without(write.instance, write.pc, own));
        findings.iter().flatten().any(|other| is_same(other, self.finding))
    }

    /// True if both findings are wrong values of one promise.
    pub fn is_other_value(&self, other: &Finding) -> bool {
        other.promise == self.finding.promise && matches!(other.details, FindingDetails::Values { .. })
    }

    /// True if a reason is no less true of the run without faults, and the promise also breaks without its decisive update or deletion.
    pub fn is_routine(&self, reason: &Reason) -> bool {
        let change = reason.events.first().filter(|id| self.trace.is_closing(**id));
        let step = change.and_then(|id| self.trace.lookup(*id));
        let findings = || self.counterfactuals.findings_without(step?.instance, step?.pc, None);
        self.counterfactuals.happen_without_faults(&reason.events)
            && findings().is_none_or(|all| all.iter().any(|other| other.promise == self.finding.promise))
    }

    /// The last process of a service has ended for good, nobody stands in for it, and a restart would prevent the finding.
    pub fn not_restarted(&self) -> Option<Reason> {
        self.final_ends()
            .find_map(|end| self.trace.not_restarted(end).filter(|_| self.is_cured_by_restart(end)))
    }

    /// The same end of a service for which another process stands in. It only leads to the reason why that one has not done the work.
    pub fn end_with_stand_in(&self) -> Option<Reason> {
        let trace = self.trace;
        let mut ends = self.final_ends();
        let end = ends.find(|end| trace.has_stand_in(*end) && self.is_cured_by_restart(*end))?;
        trace.state(Some(trace.incident(end)))
    }

    /// For each service without a running process, the event in which the last one ended.
    fn final_ends(&self) -> impl Iterator<Item = EventId> {
        let services = self.trace.program.processes();
        services.filter_map(|(.., instances)| self.trace.last_final_end(instances))
    }

    fn is_cured_by_restart(&self, end: EventId) -> bool {
        let fault = self.trace.fault_behind(end);
        let findings = fault.and_then(|fault| self.counterfactuals.findings_with_restart(fault));
        findings.is_some_and(|findings| !findings.iter().any(|other| is_same(other, self.finding)))
    }

    /// True if all promises hold when a queue accepts every id.
    pub fn holds_without_filter(&self, queue: u16) -> bool {
        let accept = |program: &mut Program| program.queues[usize::from(queue)].rules.dedupe.take().map(drop);
        self.counterfactuals.findings_after(accept) == Some(Vec::new())
    }

    /// True if two steps are rivals of one poller, and the finding is the same with a single instance of it.
    pub fn stays_alone(&self, one: EventId, other: EventId) -> bool {
        let is_shared = |own: &_| self.trace.is_poll(one) && self.trace.block_at(other) == Some(*own);
        let findings = self.counterfactuals.findings_after(|program| {
            program.services[usize::from(self.trace.block_at(one).filter(is_shared)?.service)].instances = 1;
            Some(())
        });
        findings.iter().flatten().any(|other| is_same(other, self.finding))
    }

    /// The last update or deletion without which no promise breaks. It must follow the cause and end its pass: to leave out a write that
    /// starts work proves nothing.
    pub fn harmful_write(&self) -> Option<Reason> {
        let (trace, runs) = (self.trace, self.counterfactuals);
        // The last change of a source can be the mark of the poller that copies it.
        let (source, made) = (self.change_not_copied(), self.finding.subject.made);
        let is_later = |&id: &EventId| Some(id) > source.or(made) || Some(id) == source && trace.is_poll(id);
        let is_last = |id| trace.after(id).all(|own| trace.written_by(own).is_empty());
        let steps = trace.ids_from(0).rev().take_while(is_later);
        let steps = steps.filter(|&id| trace.is_closing(id) && is_last(id) && trace.interruption(id).is_none());
        let writes = steps.filter_map(|id| trace.write_by(id, trace.changed(id).next()?));
        let holds = |own: &DecidingWrite| runs.findings_without(own.instance, own.pc, None) == Some(Vec::new());
        let write = writes.take(WRITES_MAX).find(holds)?;
        let mut others = self.journey.passes.iter().filter(|own| own.instance != write.instance);
        let other = others.find(|own| own.began_at() < write.after && own.outlasts(write.after));
        let at_work = other.and_then(|own| say!(trace, [] => why_still_at_work(who(own.instance))));
        Some(say!(trace, write.event => why_harmful_write(write_alone(&write)))?.and(at_work))
    }

    /// The relation of the missing or wrong effect.
    pub fn effect(&self) -> Relation {
        match self.promise {
            Some(PromiseKind::Each { effect, .. } | PromiseKind::Agree { effect, .. }) => effect.relation,
            _ => self.finding.subject.relation,
        }
    }

    /// Shows what happened last to the item. It names no cause.
    pub fn how_far(&self) -> Reason {
        let (trace, whole) = (self.trace, self.finding.subject.relation);
        let is_step = |id: &EventId| trace.request(*id).is_some();
        let last = match self.finding.subject.row {
            None => trace.written(whole).last().and_then(|fact| trace.writer(whole, fact)),
            Some(_) => self.journey.events.iter().copied().rfind(is_step),
        };
        let cut = say!(trace, [] => why_journey_cut()).filter(|_| trace.journeys.is_cut());
        last.into_iter().fold(cut.unwrap_or_default(), Reason::and_shows)
    }
}

/// The items of a finding, and of the attempts at its effect.
pub(super) fn items(trace: &TraceQuery<'_>, finding: &Finding, scenario: &Scenario) -> Vec<ItemId> {
    let own = trace.items_of_subject(&finding.subject);
    let mut events = attempts_at_effect(trace, finding, scenario);
    // One statement can make the causes of many items.
    let details = &finding.details;
    let is_single = matches!(details, FindingDetails::Pairing { .. } | FindingDetails::Left(_));
    events.extend(finding.facts.iter().filter(|_| own.is_empty() || !is_single));
    [own, &trace.items_of(events.into_iter())].concat()
}

/// The sends that would have made the missing effect. The journey can lack them if a value is computed from other items.
fn attempts_at_effect(trace: &TraceQuery<'_>, finding: &Finding, scenario: &Scenario) -> Vec<EventId> {
    let promise = scenario.promises.get(finding.promise).map(|own| &own.kind);
    let (Some(PromiseKind::Each { effect, matching, .. }), Some(cause)) = (promise, &finding.subject.row) else {
        return Vec::new();
    };
    let sends = trace.history.steps().filter(|(id, step)| {
        let is_sent = step.sent.iter().any(|sent| trace.is_pair(matching, cause, sent));
        finding.kind == FindingKind::Lost && is_sent && trace.written_by(*id).contains(&effect.relation)
    });
    sends.map(|(id, _)| id).collect()
}
