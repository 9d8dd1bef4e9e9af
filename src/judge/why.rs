//! Explains a finding: the cause in a few sentences, and the events behind it.
//!
//! The first sentence is short, stands alone and names the decisive link, because the page shows only that one at first.
//!
//! The cause is read off the journey of the finding's item (`finding_journey`): where it ends, forks, crosses another or rests. `deciding` finds
//! the read that made a process act there as it did, and the last write of what it read. `table` ranks the reasons. A reason is given
//! only if it passes two checks:
//! 1. each fault that it names is in a smallest set of faults that gives this finding (`counterfactual`);
//! 2. if the finding needs a fault, the reason names a fault, or its passes differ from those of the run without faults.
//!
//! No reason sees a table that the scenario only writes (`Journeys::matters`), and a read counts only if its result was used.
//! If none passes, the explanation says so and shows the last step of the item. Reasons must not depend on a scenario's names.

#[macro_use]
mod reason;

mod batches;
mod case;
mod changes;
mod client;
mod counterfactual;
mod deciding;
mod duplicate;
mod faults;
mod finding_journey;
mod growth;
mod hand_over;
mod healthy;
mod incident;
mod leftover;
mod lost;
mod order;
mod phantom;
mod stand_in;
mod symptom;
mod table;
mod trace_query;
mod unread_row;
mod wrong_value;

use crate::base::fact::EventId;
use crate::base::texts::{self, Language};
use crate::base::value::Duration;
use crate::engine::simulation::Trace;
use crate::judge::journey::Journeys;
use crate::judge::verdict::later::{AfterCutOff, can_wait};
use crate::judge::verdict::{Finding, signature};
use crate::model::program::{Program, Relation, Scenario};
use case::Case;
use counterfactual::{Blame, Counterfactuals};
use reason::{Reason, Sentences, Sign};
use std::borrow::Cow;
use std::cell::OnceCell;
use trace_query::TraceQuery;

/// The explanation of a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The decisive event, then ascending: the others that show the cause, the facts of the finding, and the journey of its item.
    pub events: Vec<EventId>,
    /// Those of the events that the sentences speak of.
    pub(crate) named: Vec<EventId>,
    /// The tables, queues and outside parties that they name.
    pub(crate) places: Vec<Relation>,
    sentences: Sentences,
    symptoms: Vec<Sentences>,
    names_interrupted_step: bool,
    /// No cause is known, so no event is decisive.
    pub(crate) is_unknown: bool,
    /// A key of the message `trial-cure`, if the cause has a usual one.
    pub(crate) cure: Option<&'static str>,
}

impl Explanation {
    /// The cause in a few sentences. If the runs show none, they say so.
    pub fn conclusion(&self, _program: &Program, language: Language) -> String {
        self.sentences[language as usize].clone()
    }

    /// True if the conclusion places a crash during a step.
    pub fn names_interrupted_step(&self) -> bool {
        self.names_interrupted_step
    }

    /// The notes by which an operator recognises the finding: symptoms in the trace and other tables, then its own signature.
    pub fn signature(&self, finding: &Finding, scenario: &Scenario, language: Language) -> String {
        let symptoms = self.symptoms.iter().map(|symptom| symptom[language as usize].clone());
        let of_finding = Some(signature(finding, scenario, language)).filter(|own| !own.is_empty());
        symptoms.chain(of_finding).collect::<Vec<String>>().join("; ")
    }
}

/// Explains a finding. `trace` is that of the run that was judged. For several findings of one run, use an [`Explainer`].
pub fn why(finding: &Finding, scenario: &Scenario, trace: &Trace) -> Explanation {
    Explainer::new(scenario, trace).why(finding)
}

/// Explains one run. Its findings share the journeys and the runs with fewer faults.
pub struct Explainer<'a> {
    scenario: &'a Scenario,
    trace: &'a Trace,
    journeys: OnceCell<Cow<'a, Journeys>>,
    counterfactuals: Counterfactuals<'a>,
    after_cut_off: OnceCell<Option<AfterCutOff>>,
}

impl<'a> Explainer<'a> {
    pub fn new(scenario: &'a Scenario, trace: &'a Trace) -> Explainer<'a> {
        Explainer {
            scenario,
            trace,
            journeys: OnceCell::new(),
            counterfactuals: Counterfactuals::new(scenario, trace),
            after_cut_off: OnceCell::new(),
        }
    }

    /// Uses the journeys of the trace that the caller has already.
    pub fn with_journeys(self, journeys: &'a Journeys) -> Explainer<'a> {
        let journeys = OnceCell::from(Cow::Borrowed(journeys));
        Explainer { journeys, ..self }
    }

    fn query(&self) -> TraceQuery<'_> {
        let journeys = || Cow::Owned(Journeys::of(self.scenario, self.trace));
        TraceQuery::new(self.trace, self.journeys.get_or_init(journeys))
    }

    /// Explains a run without findings. The decisive event is the one that prevented the damage, such as the insert that an inbox refused.
    pub fn why_healthy(&self) -> Explanation {
        healthy::explain(&self.query())
    }

    pub fn why(&self, finding: &Finding) -> Explanation {
        let subject = &case::items(&self.query(), finding, self.scenario);
        let trace = self.query().about(subject);
        let case = Case::new(&trace, &self.counterfactuals, finding);
        let reason = self.reason(&case).led_by(self.ends_with_later_until(&case));
        let decisive = reason.events.first().copied();
        let others = case.journey.shown_with(&reason.events, &finding.facts);
        let others = others.into_iter().filter(|event| Some(*event) != decisive);
        Explanation {
            events: decisive.into_iter().chain(others).collect(),
            named: reason.events.clone(),
            is_unknown: reason.signs.contains(&Sign::Unknown),
            cure: reason.signs.iter().find_map(|sign| match sign {
                Sign::Cure(cure) => Some(*cure),
                _ => None,
            }),
            symptoms: symptom::symptoms(&case),
            places: reason.places,
            sentences: reason.sentences,
            names_interrupted_step: reason.names_interrupted_step,
        }
    }

    fn reason(&self, case: &Case<'_, '_>) -> Reason {
        let trace = case.trace;
        let Some(blame) = self.counterfactuals.blame(case.finding) else {
            let mut reasons = table::reasons(case);
            let reason = reasons.find(|reason| trace.faults_behind(reason).is_empty());
            return reason
                .unwrap_or_else(|| case.how_far())
                .and(say!(trace, [] => why_too_long_to_compare()));
        };
        let is_of_fault = |reason: &Reason| !trace.faults_behind(reason).is_empty() || !case.is_routine(reason);
        if let Some(reason) = table::reasons(case).find(|reason| blame.smallest().is_empty() || is_of_fault(reason))
            && let Some(needed) = blame.set_with(&trace.faults_behind(&reason))
        {
            let others = trace.other_faults(needed, &blame);
            return trace.led_by_faults(reason, needed).and(others);
        }
        self.with_fewer_faults(case, &blame).unwrap_or_else(|| {
            let others = (!blame.smallest().is_empty()).then(|| self.counterfactuals.findings_with(&[]));
            let is_wrong_anyway = others.flatten().iter().flatten().any(|own| case.is_other_value(own));
            trace.only_faults(case.how_far(), &blame, is_wrong_anyway)
        })
    }

    /// Says that a timer does the work after the written `until`. That comes first, since the other sentences hold only up to there.
    fn ends_with_later_until(&self, case: &Case<'_, '_>) -> Option<Reason> {
        if !can_wait(case.finding) {
            return None;
        }
        let continued = || AfterCutOff::of(self.scenario, &self.trace.last);
        let later = self.after_cut_off.get_or_init(continued).as_ref()?;
        if later.remaining.has(case.finding) {
            return None;
        }
        let until = Duration(later.until).to_string();
        Reason::new(case.trace, [], |words| {
            texts::why_after_deadline(words.language, &until)
        })
    }

    /// Explains the finding from a run with only the faults that it needs, because the other faults hide the reason in this run.
    fn with_fewer_faults(&self, case: &Case<'_, '_>, blame: &Blame) -> Option<Reason> {
        let needed = blame.smallest();
        let (other, finding) = self.counterfactuals.run_with(needed, case.finding)?;
        let journeys = Journeys::of(self.scenario, &other);
        let counterfactuals = Counterfactuals::new(self.scenario, &other);
        let other = TraceQuery::new(&other, &journeys);
        let subject = &case::items(&other, &finding, self.scenario);
        let other = other.about(subject);
        let found = table::reasons(&Case::new(&other, &counterfactuals, &finding)).next()?;
        let found = other.led_by_faults(found, &Vec::from_iter(0..needed.len()));
        let last = case.journey.events.last().copied();
        match needed {
            [] => say!(case.trace, last => why_without_faults(quote(&found))),
            _ => say!(case.trace, last => why_with_fewer_faults(quote(&found))),
        }
    }
}
