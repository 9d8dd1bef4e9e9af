//! The harm that single crashes do to a design, in words. One run proves it, so it needs no finished sweep.

use super::crash_sweep::{CrashSweep, SweptPoint};
use crate::base::texts::{self, Language};
use crate::judge::describe;
use crate::judge::verdict::{self, Finding, Verdict};
use crate::model::program::{FindingKind, Point, Scenario};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CrashHarm {
    /// The crash points that are known to break a promise, in the order of the run.
    pub points: Vec<Point>,
    /// The first of the worst.
    pub worst: Point,
    finding: Rc<Finding>,
    scenario: Rc<Scenario>,
}

impl CrashHarm {
    /// `None` also if the design fails without a crash: then no crash is to blame.
    pub(super) fn of(sweep: &CrashSweep, scenario: &Rc<Scenario>) -> Option<CrashHarm> {
        if sweep.without.kind().is_some() {
            return None;
        }
        // A point that a sample has left out has a verdict, but no finding.
        let is_harmful = |swept: &&SweptPoint| swept.worst.is_some() && swept.verdict.and_then(Verdict::kind).is_some();
        let harmful = sweep.points.iter().filter(is_harmful);
        let worst = harmful.clone().min_by_key(|swept| swept.verdict)?;
        Some(CrashHarm {
            points: harmful.map(|swept| swept.point.clone()).collect(),
            worst: worst.point.clone(),
            finding: worst.worst.clone()?,
            scenario: Rc::clone(scenario),
        })
    }

    pub fn kind(&self) -> FindingKind {
        self.finding.kind
    }

    /// "A crash of Shop after the commit loses the event for order 1001."
    pub fn sentence(&self, language: Language) -> String {
        let step = self.step(&self.worst, language);
        texts::crash_harms(language, &self.worst.step.service, &step, &self.effect(language))
    }

    /// The same after a healthy verdict: "But a crash …"
    pub fn objection(&self, language: Language) -> String {
        let step = self.step(&self.worst, language);
        texts::but_crash_harms(language, &self.worst.step.service, &step, &self.effect(language))
    }

    fn effect(&self, language: Language) -> String {
        let item = verdict::harmed(&self.finding, &self.scenario, language);
        texts::crash_effect(language, &item, Verdict::Broken(self.kind()).slug())
    }

    /// "in Shop after the commit".
    pub fn worst_place(&self, language: Language) -> String {
        self.place(&self.worst, language)
    }

    /// Names one or two places in the program, and counts more: "at 3 places in Shop".
    pub fn places(&self, language: Language) -> String {
        let mut places: Vec<Point> = Vec::new();
        let mut services = Vec::new();
        for point in &self.points {
            if !places.contains(&in_program(point)) {
                places.push(in_program(point));
            }
            if !services.contains(&&point.step.service) {
                services.push(&point.step.service);
            }
        }

        match (&places[..], &services[..]) {
            ([only], _) => self.place(only, language),
            ([one, other], [_]) => texts::list_or(language, &self.place(one, language), &self.step(other, language)),
            ([one, other], _) => texts::list_or(language, &self.place(one, language), &self.place(other, language)),
            (_, [service]) => texts::harm_in_service(language, &places.len(), service),
            (_, [one, other]) => {
                texts::harm_in_service(language, &places.len(), &texts::list_and(language, one, other))
            }
            _ => texts::harm_in_services(language, &places.len(), &services.len()),
        }
    }

    fn place(&self, point: &Point, language: Language) -> String {
        texts::harm_at_step(language, &point.step.service, &self.step(point, language))
    }

    fn step(&self, point: &Point, language: Language) -> String {
        describe::place_in(&self.scenario.program, &in_program(point), language)
    }
}

/// The same for all instances and visits.
fn in_program(point: &Point) -> Point {
    let mut place = point.clone();
    (place.step.instance, place.step.visit) = (1, 1);
    place
}
