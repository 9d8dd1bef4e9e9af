//! A finding with its run and its journey: the input of every reason.

use super::counterfactual::Counterfactuals;
use super::deciding::DecidingWrite;
use super::finding_journey::FindingJourney;
use super::reason::Reason;
use super::trace_query::TraceQuery;
use crate::analysis::journey::ItemId;
use crate::analysis::verdict::{Finding, FindingDetails};
use crate::base::fact::{Change, EventId};
use crate::model::program::{FindingKind, PromiseKind, Relation, Scenario};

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

    /// True if the finding disappears without the instruction of this write. If the run cannot be tried, true for a deletion.
    pub fn needs(&self, write: &DecidingWrite) -> bool {
        let service = self.trace.program.process(write.instance).map(|(service, ..)| service);
        let stays = service.and_then(|service| self.counterfactuals.occurs_without((service, write.pc), self.finding));
        stays.map_or(write.is(Change::Delete), |stays| !stays)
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
        if self.finding.subject.row.is_none() {
            let last = trace.written(whole).last();
            let step = last.and_then(|fact| trace.writer(whole, fact));
            let reason = step.and_then(|step| say!(trace, [step] => why_last_change(place(whole), who(step))));
            let never = say!(trace, [] => why_never_changed(place(whole))).filter(|_| last.is_none());
            return reason.or(never).unwrap_or_default();
        }
        let last = self.journey.events.iter().rfind(|id| trace.request(**id).is_some());
        let cut = say!(trace, [] => why_journey_cut()).filter(|_| trace.journeys.is_cut());
        last.into_iter()
            .copied()
            .fold(cut.unwrap_or_default(), Reason::and_shows)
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
        let is_effect = |request| trace.program.written_by(request).contains(&effect.relation);
        let is_sent = step
            .sent
            .as_ref()
            .is_some_and(|sent| trace.is_pair(matching, cause, sent));
        finding.kind == FindingKind::Lost && is_sent && trace.request(*id).is_some_and(is_effect)
    });
    sends.map(|(id, _)| id).collect()
}
