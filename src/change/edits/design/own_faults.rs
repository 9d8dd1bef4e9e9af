//! Adapts the fault lines and the `expect` line of a text to its edited program.

use crate::base::limits::REPAIR_EVENTS;
use crate::change::edits::read;
use crate::engine::simulation::{self, Trace};
use crate::judge::verdict::{self, Assessment, BrokenHow, Note, Verdict};
use crate::language::edit;
use crate::language::outline::Outline;
use crate::model::program::{Fault, FaultKind, FaultLocation, FindingKind, MissingSite, Point, Scenario};
use crate::search::causes;
use std::rc::Rc;

/// Limit of events of a run with the faults of the text.
const FAULTY_EVENTS_MAX: u32 = 4 * REPAIR_EVENTS;

/// A text, and its run with its own faults.
pub(crate) struct OwnRun {
    pub text: String,
    pub scenario: Rc<Scenario>,
    pub assessment: Assessment,
    pub events: u32,
}

impl OwnRun {
    pub fn of(text: String, scenario: Rc<Scenario>) -> OwnRun {
        let (assessment, events) = assessed(&scenario, &scenario.bare_faults());
        OwnRun {
            assessment: assessment.in_shown_order(&scenario),
            events,
            text,
            scenario,
        }
    }

    /// Moves each fault that no longer strikes to the new place of its step. `None` if a fault cannot be placed.
    pub fn with_faults_placed(mut self, undisturbed: &Trace) -> Option<OwnRun> {
        for _ in 0..self.scenario.faults.len() {
            let Some(missed) = self.missed() else { break };
            let place = new_place(&self.scenario.faults[missed].fault, undisturbed)?;
            self = self.moved(missed, place)?;
        }
        self.missed().is_none().then_some(self)
    }

    /// Moves a crash inside a new transaction to the commit. Otherwise it would roll everything back and not show the edit's effect.
    pub fn with_telling_crash(self, undisturbed: &Trace) -> OwnRun {
        let moved = self
            .crash_after_commit(undisturbed)
            .and_then(|commit| self.moved(0, commit));
        moved.unwrap_or(self)
    }

    fn crash_after_commit<'t>(&self, undisturbed: &'t Trace) -> Option<&'t Point> {
        let [Fault::Crash(crashed, _)] = &*self.scenario.bare_faults() else {
            return None;
        };
        let is_idle =
            self.assessment.verdict.is_healthy() && self.assessment.counts.iter().all(|count| causes(count) == 0);
        let mut later = points(undisturbed).skip_while(|point| *point != crashed);
        later.find(|point| is_idle && point.step.service == crashed.step.service && &*point.step.step == "commit")
    }

    /// The worst kind of its findings.
    pub fn failure(&self) -> Option<FindingKind> {
        self.assessment.verdict.kind()
    }

    /// The promise and the kind of the finding that the user sees.
    pub fn shown_failure(&self) -> Option<BrokenHow> {
        self.failures().next()
    }

    /// The promise and the kind of each finding.
    pub fn failures(&self) -> impl Iterator<Item = BrokenHow> {
        let findings = self.assessment.findings.iter();
        findings.map(|finding| (finding.promise, finding.kind))
    }

    pub fn missed(&self) -> Option<usize> {
        self.assessment.notes.iter().find_map(|note| match note {
            Note::NotHit { fault, .. } => Some(*fault),
            _ => None,
        })
    }

    fn moved(&self, fault: usize, to: &Point) -> Option<OwnRun> {
        let line = self.scenario.faults.get(fault)?;
        let text = edit::replace(
            &self.text,
            line.line,
            &line.fault.moved(&FaultLocation::Point(to.clone())),
        );
        let scenario = read(&text)?;
        Some(OwnRun::of(text, scenario))
    }

    /// The text with an `expect` line that is true, or without one.
    pub fn text_with_expectation(&self) -> String {
        let outline = Outline::new(&self.text);
        let expectations = outline.declared("expect").enumerate().map(|(index, block)| {
            let lines = outline.lines(block);
            match (index, self.assessment.verdict) {
                (0, Verdict::Healthy) => (
                    lines.clone(),
                    outline.new_lines(lines.start, lines.start, "expect healthy").1,
                ),
                _ => (lines, String::new()),
            }
        });
        outline.spliced(expectations.collect())
    }
}

/// The result of a run under these faults, and its number of events.
pub(crate) fn assessed(scenario: &Scenario, faults: &[Fault]) -> (Assessment, u32) {
    let (world, ended) = simulation::end_of(&scenario.program, faults, FAULTY_EVENTS_MAX);
    (verdict::assess(scenario, faults, &world, ended), world.event_count())
}

/// Returns the same step in any service. A crash falls back to the last step of its service, and so does a pause whose step is gone.
/// A pause whose step is only no longer reached has no place: the edit may just have shifted a race.
fn new_place<'t>(fault: &Fault, undisturbed: &'t Trace) -> Option<&'t Point> {
    let location = fault.location();
    let step = location.step()?;
    // If the service still has a step of that name, it is another statement, and the one of the fault has gone to a relay.
    let same_name = points(undisturbed).filter(|point| point.step.step == step.step);
    let same_step = same_name.min_by_key(|point| point.step.service == step.service);
    let last = points(undisturbed).rfind(|point| point.step.service == step.service);
    let is_avoided =
        fault.kind() != FaultKind::Crash && undisturbed.program.missing_site(fault) == MissingSite::NotReached;
    let same_step = same_step.filter(|point| !is_avoided || point.step.service != step.service);
    same_step.or(last.filter(|_| fault.kind().is_replaced_in_sweeps() && !is_avoided))
}

fn points(trace: &Trace) -> impl DoubleEndedIterator<Item = &Point> {
    trace.crash_points.iter().map(|crash_point| &crash_point.point)
}
