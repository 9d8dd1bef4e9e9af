//! Explains a finding: the cause in one or two sentences, and the events behind it.
//!
//! A cause is found by rules on the passes of the run: which pass made the effect, which one should have, and what interrupted it.
//! They must not depend on a scenario's names.
//!
//! The events are, for every kind of finding and every scenario:
//! 1. the decisive event: without it the promise would not have been broken this way;
//! 2. the other events that show the cause, the facts of the finding, the events of the messages that carried its cause, and the chains
//!    of causes of all of them;
//! 3. every fault that struck a process after its first event on these chains: until the end of the run if something is missing,
//!    until the last fact otherwise (a duplicate needs no later crash);
//! 4. the outages that made a step on a chain fail.

mod chain;
mod changes;
mod duplicate;
mod growth;
mod healthy;
mod interruption;
mod leftover;
mod lost;
mod order;
mod phantom;
mod race;
mod reason;
mod symptom;
mod trace_query;
mod wrong_value;

use super::{Finding, FindingDetails, signature};
use crate::fact::EventId;
use crate::program::{FindingKind, Program, PromiseKind, Scenario};
use crate::simulation::Trace;
use crate::simulation::trace::EventKind;
use crate::texts::Language;
pub(super) use chain::causal_chain;
pub use healthy::why_healthy;
use reason::{Reason, ReasonWithEvents};
use symptom::Symptom;
use trace_query::TraceQuery;

/// The explanation of a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The decisive event, then the others, ascending.
    pub events: Vec<EventId>,
    points: Vec<ReasonWithEvents>,
    symptoms: Vec<Symptom>,
}

impl Explanation {
    /// The cause in one or two sentences; empty if the trace shows none.
    pub fn conclusion(&self, program: &Program, language: Language) -> String {
        let mut sentences: Vec<String> = Vec::new();
        for point in &self.points {
            let sentence = point.reason.sentence(program, language);
            if !sentences.contains(&sentence) {
                sentences.push(sentence);
            }
        }
        sentences.join(" ")
    }

    /// The notes by which an operator recognises the finding: symptoms in the trace and other tables, then its own signature.
    pub fn signature(&self, finding: &Finding, scenario: &Scenario, language: Language) -> String {
        let symptoms = self
            .symptoms
            .iter()
            .map(|symptom| symptom.text(&scenario.program, language));
        let own = signature(finding, scenario, language);
        symptoms.chain([own]).collect::<Vec<String>>().join("; ")
    }
}

/// Explains a finding. `trace` is that of the run that was judged.
pub fn why(finding: &Finding, scenario: &Scenario, trace: &Trace) -> Explanation {
    let trace = &TraceQuery::new(trace);
    let mut points = points(finding, scenario, trace);
    let promise = scenario.promises.get(finding.promise).map(|promise| &promise.kind);
    let symptoms = symptom::symptoms(trace, finding, promise, &points);
    let shown: Vec<EventId> = points.iter().flat_map(|point| point.events.iter().copied()).collect();
    let chain = causal_chain(finding, &shown, trace.events);
    // "Failed at publish" is only half of the story if the broker was down.
    let unnamed = chain
        .iter()
        .filter(|event| !shown.contains(event))
        .find_map(|event| outage(trace, *event));
    points.splice(0..0, unnamed);
    let decisive = shown.first().copied();
    let others = chain.into_iter().filter(|event| Some(*event) != decisive);
    Explanation {
        events: decisive.into_iter().chain(others).collect(),
        points,
        symptoms,
    }
}

fn outage(trace: &TraceQuery<'_>, id: EventId) -> Option<ReasonWithEvents> {
    let event = trace.event(id)?;
    let EventKind::Down { party, until, .. } = event.kind else {
        return None;
    };
    reason::point(Reason::Outage(party, until - event.at), vec![id])
}

fn points(finding: &Finding, scenario: &Scenario, trace: &TraceQuery<'_>) -> Vec<ReasonWithEvents> {
    let promise = scenario.promises.get(finding.promise).map(|promise| &promise.kind);
    let point = match &finding.details {
        FindingDetails::Pairing {
            cause, effects, held, ..
        } => match (finding.kind, cause, held, promise) {
            (FindingKind::Phantom, late, _, Some(PromiseKind::Each { cause, matching, .. })) => {
                phantom::explain(trace, &finding.subject, late.as_ref(), cause.relation, matching)
            }
            (FindingKind::Duplicate, ..) => return duplicate::points(trace, effects),
            (_, _, Some(held), _) => leftover::explain(trace, finding, held),
            (FindingKind::Lost, Some(cause), None, Some(promise)) => lost::explain(trace, finding, promise, cause),
            _ => None,
        },
        FindingDetails::Left(held) => leftover::explain(trace, finding, held),
        FindingDetails::Sequence { late, overtaker, .. } => order::explain(trace, late, overtaker),
        FindingDetails::Disagreement { .. } => None,
        FindingDetails::Size { .. } => return growth::explain(trace, finding.subject.relation),
        FindingDetails::Values { found, promised } => {
            return wrong_value::explain(trace, finding.subject.relation, found, promised);
        }
    };
    point.into_iter().collect()
}
