//! The failures of a design, one for each cause: all crashes in one handler that lose something, or that repeat something, are one.

use super::design::{CheckedDesign, assessed};
use super::steps::handler_words;
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::change::edits::instructions::HandlerName;
use crate::judge::verdict::{self, Assessment, Finding};
use crate::judge::{describe, load};
use crate::language::outline::Outline;
use crate::model::program::{Fault, FindingKind, Point, Scenario};
use crate::search::{Doubt, kept_in_sweeps};
use std::collections::BTreeSet;

pub(super) struct Failure {
    pub service: Option<String>,
    pub handler: Option<HandlerName>,
    pub cause: Cause,
    pub kind: FindingKind,
    /// Where the broken promise expects its effects: `billing.invoices`.
    pub effect: Option<String>,
    /// A sentence with the values of the run.
    pub harm: String,
}

pub(super) enum Cause {
    /// The point of the worst harm, its place in words, and the number of further points.
    Crash { point: Point, place: String, others: usize },
    /// With its condition: "Stripe refuses the call".
    Trial(String),
    /// The faults that the text has, in words. Without one, each run fails.
    Written(Vec<String>),
}

impl Failure {
    /// True if work is done twice, and false if it is missing.
    pub fn is_repeat(&self) -> bool {
        matches!(self.kind, FindingKind::Duplicate | FindingKind::WrongValue)
    }

    /// True if a change that turns one into the other has cured nothing.
    pub fn is_like(&self, other: &Failure) -> bool {
        (self.kind, &self.effect) == (other.kind, &other.effect) && (self.is_repeat() || self.service == other.service)
    }

    pub fn fault(&self, language: Language) -> String {
        match &self.cause {
            Cause::Crash { place, others, .. } => {
                let handler = self.handler.as_ref().map(|name| handler_words(name, language));
                texts::review_crash(language, &handler.unwrap_or_default(), others, place)
            }
            Cause::Trial(condition) => texts::review_trial(language, condition),
            Cause::Written(faults) if faults.is_empty() => texts::review_no_fault(language).to_owned(),
            Cause::Written(faults) => capitalised(&faults.join("; ")),
        }
    }

    fn of(finding: &Finding, scenario: &Scenario, cause: Cause, language: Language) -> Failure {
        Failure {
            service: None,
            handler: None,
            cause,
            kind: finding.kind,
            effect: scenario.promises.get(finding.promise).and_then(|promise| {
                let effect = promise.relations().pop()?;
                Some(scenario.program.relation_name(effect))
            }),
            harm: verdict::sentence(finding, scenario, language),
        }
    }

    fn at(self, handler: Option<HandlerName>) -> Failure {
        Failure {
            service: handler.as_ref().map(|handler| handler.service.clone()),
            handler,
            ..self
        }
    }
}

pub(super) fn of(design: &CheckedDesign<'_>, language: Language) -> Vec<Failure> {
    let (scenario, faults) = (design.scenario, design.scenario.bare_faults());
    let mut failures = Vec::new();
    if (design.result.as_ref()).is_some_and(|result| result.outcomes.without.kind().is_some()) {
        let kept = kept_in_sweeps(&faults);
        failures = of_run(scenario, &kept, &assessed(scenario, &kept, design.events_max), language);
    }
    failures.extend(with_new_harm(of_crashes(design, language), &failures));
    failures.extend(design.doubts().iter().filter_map(|doubt| of_trial(doubt, language)));
    if failures.is_empty() {
        failures = of_run(scenario, &faults, &design.own_run, language);
    }
    failures
}

fn with_new_harm(mut found: Vec<Failure>, known: &[Failure]) -> Vec<Failure> {
    found.retain(|failure| {
        let mut known = known.iter();
        known.all(|other| (other.kind, &other.effect) != (failure.kind, &failure.effect))
    });
    found
}

fn of_run(scenario: &Scenario, faults: &[Fault], run: &Assessment, language: Language) -> Vec<Failure> {
    let mut findings = Vec::from_iter(&run.findings);
    findings.dedup_by_key(|finding| (finding.promise, finding.kind));
    let said = Vec::from_iter(
        faults
            .iter()
            .map(|fault| describe::fault(fault, &scenario.program, language)),
    );
    let failure = |finding| Failure::of(finding, scenario, Cause::Written(said.clone()), language);
    findings.into_iter().map(failure).collect()
}

fn of_crashes(design: &CheckedDesign<'_>, language: Language) -> Vec<Failure> {
    let outline = Outline::new(design.text);
    let mut groups: Vec<(Failure, Vec<&Point>)> = Vec::new();
    for (swept, line) in design.points.iter().flat_map(|points| &points.all) {
        let Some(finding) = &swept.worst else { continue };
        let cause = Cause::Crash {
            point: swept.point.clone(),
            place: place_of(&swept.point, design.scenario, language),
            others: 0,
        };
        let failure = Failure::of(finding, design.scenario, cause, language).at(HandlerName::at(&outline, *line));
        let is_its = |known: &Failure| known.handler == failure.handler && known.is_repeat() == failure.is_repeat();
        match groups.iter_mut().find(|(known, _)| is_its(known)) {
            Some((known, points)) => {
                points.push(&swept.point);
                if failure.kind < known.kind {
                    *known = failure;
                }
            }
            None => groups.push((failure, vec![&swept.point])),
        }
    }

    let counted = |(mut failure, points): (Failure, Vec<&Point>)| {
        let places = BTreeSet::from_iter(points.iter().map(|point| (point.side, &point.step.step)));
        if let Cause::Crash { others, .. } = &mut failure.cause {
            *others = places.len() - 1;
        }
        failure
    };
    groups.into_iter().map(counted).collect()
}

/// "after the commit", whichever visit it is.
pub(super) fn place_of(point: &Point, scenario: &Scenario, language: Language) -> String {
    let mut point = point.clone();
    point.step.visit = 1;
    describe::place_in(&scenario.program, &point, language)
}

fn of_trial(doubt: &Doubt, language: Language) -> Option<Failure> {
    let (failure, text) = (doubt.failure.as_ref()?, doubt.text.as_ref());
    let cause = Cause::Trial(doubt.condition(language).to_owned());
    let scenario = text.and_then(|text| load::read(text).ok());
    let Some((finding, scenario)) = failure.finding.as_ref().zip(scenario.as_ref()) else {
        return Some(Failure {
            service: None,
            handler: None,
            cause,
            kind: failure.kind,
            effect: None,
            harm: doubt.sentence(language).to_owned(),
        });
    };
    let handler = text.and_then(|text| HandlerName::at(&Outline::new(text), line_of_fault(doubt, scenario)?));
    Some(Failure::of(finding, scenario, cause, language).at(handler))
}

/// The line of the step that the fault of a trial strikes.
fn line_of_fault(doubt: &Doubt, scenario: &Scenario) -> Option<u32> {
    let program = &scenario.program;
    let id = program.step_id(doubt.fault.as_ref()?.location().step()?)?;
    let mut requests = program.service_of(id.instance)?.requests();
    Some(requests.find(|(step, ..)| *step == id.step)?.1)
}
