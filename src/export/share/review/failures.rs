//! The failures of a design, one for each cause: all crashes in one handler that lose something, or that repeat something, are one.

use super::design::{CheckedDesign, assessed};
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::change::edits::instructions::HandlerName;
use crate::judge::verdict::{self, Assessment, Finding, Verdict};
use crate::judge::{describe, load};
use crate::language::outline::Outline;
use crate::model::program::{Fault, FindingKind, Point, Scenario};
use crate::search::{Doubt, kept_in_sweeps};

#[derive(Clone)]
pub(super) struct Failure {
    pub service: Option<String>,
    pub handler: Option<HandlerName>,
    pub cause: Cause,
    /// All that this cause breaks, the worst first. Never empty.
    pub harms: Vec<ListedHarm>,
    /// The worst harm, with the values of the run.
    pub sentence: String,
}

#[derive(Clone, PartialEq)]
pub(super) struct ListedHarm {
    pub kind: FindingKind,
    /// Where the broken promise expects its effects: `billing.invoices`.
    pub effect: Option<String>,
}

#[derive(Clone)]
pub(super) enum Cause {
    /// The point of the worst harm, and its place in words.
    Crash { point: Point, place: String },
    /// With its condition: "Stripe refuses the call".
    Trial(String),
    /// The faults that the text has, in words. Without one, each run fails.
    Written(Vec<String>),
}

impl ListedHarm {
    fn of(scenario: &Scenario, promise: usize, kind: FindingKind) -> ListedHarm {
        let effect = scenario
            .promises
            .get(promise)
            .and_then(|promise| promise.subjects().pop());
        ListedHarm {
            kind,
            effect: effect.map(|effect| scenario.program.relation_name(effect)),
        }
    }

    /// True if work is done twice, and false if it is missing.
    pub fn is_repeat(&self) -> bool {
        matches!(self.kind, FindingKind::Duplicate | FindingKind::WrongValue)
    }
}

impl Failure {
    pub fn worst(&self) -> &ListedHarm {
        &self.harms[0]
    }

    /// True if a change that turns one into the other has cured nothing of it.
    pub fn is_like(&self, other: &Failure) -> bool {
        self.harms.contains(other.worst()) && (other.worst().is_repeat() || self.service == other.service)
    }

    pub fn is_of_trial(&self) -> bool {
        matches!(self.cause, Cause::Trial(_))
    }

    pub fn fault(&self, language: Language) -> String {
        match &self.cause {
            Cause::Crash { place, .. } => texts::review_crash(language, place),
            Cause::Trial(condition) => texts::review_trial(language, condition),
            Cause::Written(faults) if faults.is_empty() => texts::review_no_fault(language).to_owned(),
            Cause::Written(faults) => capitalised(&faults.join("; ")),
        }
    }

    /// Its sentence, and its further harms: "… Also twice: `books.invoices`."
    pub fn harm(&self, language: Language) -> String {
        let mut text = self.sentence.clone();
        for kind in FindingKind::ALL {
            let of_kind = self.harms[1..].iter().filter(|harm| harm.kind == kind);
            let effects = Vec::from_iter(of_kind.filter_map(|harm| harm.effect.as_deref()));
            if !effects.is_empty() {
                let kind = Verdict::Broken(kind).name().replace(' ', "-");
                text += &format!(" {}", texts::review_also(language, &effects.join("`, `"), &kind));
            }
        }
        text
    }

    fn of(finding: &Finding, scenario: &Scenario, cause: Cause, language: Language) -> Failure {
        Failure {
            service: None,
            handler: None,
            cause,
            harms: vec![ListedHarm::of(scenario, finding.promise, finding.kind)],
            sentence: verdict::sentence(finding, scenario, language),
        }
    }

    fn add_harms(&mut self, harms: impl IntoIterator<Item = ListedHarm>) {
        for harm in harms {
            if !self.harms.contains(&harm) {
                self.harms.push(harm);
            }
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
    let is_known = |harm: &ListedHarm| known.iter().any(|other| other.worst() == harm);
    found.retain(|failure| !failure.harms.iter().all(is_known));
    found
}

/// The earlier failures whose worst harm is gone.
pub(super) fn mended(earlier: &[Failure], left: &[Failure]) -> Vec<Failure> {
    let mut mended = earlier.to_vec();
    mended.retain(|failure| left.iter().all(|other| !other.is_like(failure)));
    mended
}

/// Leaves each further harm to the first failure that has it, and to none if it is the worst harm of one.
pub(super) fn with_each_harm_once(mut failures: Vec<Failure>) -> Vec<Failure> {
    let mut named = Vec::from_iter(failures.iter().map(|failure| failure.worst().clone()));
    for failure in &mut failures {
        let mut further = failure.harms.split_off(1);
        further.retain(|harm| !named.contains(harm));
        named.extend(further.clone());
        failure.harms.extend(further);
    }
    failures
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
    let mut failures: Vec<Failure> = Vec::new();
    let Some(points) = &design.points else { return failures };
    for (swept, line) in &points.all {
        let Some(finding) = &swept.worst else { continue };
        let cause = Cause::Crash {
            point: swept.point.clone(),
            place: place_of(&swept.point, design.scenario, language),
        };
        let mut failure = Failure::of(finding, design.scenario, cause, language).at(HandlerName::at(&outline, *line));
        let breaches = points
            .breaches
            .get(&swept.point)
            .into_iter()
            .flat_map(|breaches| breaches.iter());
        failure.add_harms(breaches.map(|breach| ListedHarm::of(design.scenario, breach.promise, breach.kind)));

        let is_its = |known: &&mut Failure| {
            known.handler == failure.handler && known.worst().is_repeat() == failure.worst().is_repeat()
        };
        match failures.iter_mut().find(is_its) {
            Some(known) => {
                if failure.worst().kind < known.worst().kind {
                    std::mem::swap(known, &mut failure);
                }
                known.add_harms(failure.harms);
            }
            None => failures.push(failure),
        }
    }
    failures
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
            harms: vec![ListedHarm {
                kind: failure.kind,
                effect: None,
            }],
            sentence: doubt.sentence(language).to_owned(),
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
