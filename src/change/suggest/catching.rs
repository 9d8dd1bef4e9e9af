//! Promises that catch what a crash changes: each holds without the crash, also if an input never comes, and fails with it.

use super::Suggestion;
use super::candidates::candidates;
use super::flow::Flow;
use crate::base::limits::{ADVICE_EVENTS, UNDISTURBED_EVENTS};
use crate::base::meter::WorkMeter;
use crate::engine::simulation::trace::{CrashPoint, Ended};
use crate::engine::simulation::{World, end_of, run};
use crate::judge::verdict::judge;
use crate::language::{edit, parse_if_valid};
use crate::model::program::{Fault, FindingKind, RESTART_DEFAULT, Scenario};
use crate::search::{Comparison, Difference, events_with_fault, kept_in_sweeps};
use std::rc::Rc;

/// Relations for which a promise is sought.
const RELATIONS_MAX: usize = 3;

/// The ends of a design: without a crash, then with one at each crash point.
struct Ends {
    text: String,
    ends: Vec<(World, Vec<Difference>)>,
    /// The end without the text's other faults, if it has some.
    undisturbed: Option<World>,
}

/// The runs with each crash, in slices.
pub(crate) struct CatchingSearch {
    scenario: Rc<Scenario>,
    standing: Vec<Fault>,
    comparison: Comparison,
    events_max: u32,
    untried: std::vec::IntoIter<CrashPoint>,
    /// `None` once a crash has broken a promise: that comes first.
    ends: Option<Ends>,
}

impl CatchingSearch {
    /// `None` if it would take long.
    pub fn new(text: &str, scenario: &Rc<Scenario>) -> Option<CatchingSearch> {
        let standing = kept_in_sweeps(&scenario.bare_faults());
        let trace = run(&scenario.program, &standing, UNDISTURBED_EVENTS);
        if trace.ended == Ended::Bound || trace.crash_points.len().saturating_mul(trace.cost()) > ADVICE_EVENTS {
            return None;
        }

        let events_max = events_with_fault(trace.last.event_count());
        let ends = Ends {
            text: text.to_owned(),
            ends: vec![(trace.last.clone(), Vec::new())],
            undisturbed: (!standing.is_empty()).then(|| end_of(&scenario.program, &[], events_max).0),
        };
        Some(CatchingSearch {
            scenario: Rc::clone(scenario),
            standing,
            untried: trace.crash_points.clone().into_iter(),
            comparison: Comparison::new(scenario, trace, events_max),
            events_max,
            ends: Some(ends),
        })
    }

    /// Continues for about this much work. Returns true at the end.
    pub fn advance(&mut self, work: u64) -> bool {
        let slice = WorkMeter::start();
        while slice.spent() < work {
            let (Some(ends), Some(crash_point)) = (&mut self.ends, self.untried.next()) else {
                return true;
            };
            let crash = Fault::Crash(crash_point.point, Some(RESTART_DEFAULT));
            let faults = [&self.standing[..], std::slice::from_ref(&crash)].concat();
            let (world, ended) = end_of(&self.scenario.program, &faults, self.events_max);
            if ended == Ended::Bound || fails(&self.scenario, &world) {
                self.ends = None;
                return true;
            }
            let differences = self
                .comparison
                .may_differ(&world)
                .then(|| self.comparison.differences(&crash));
            ends.ends.push((world, differences.unwrap_or_default()));
        }
        false
    }

    /// Ends the search. Prefers the `guesses`. Returns `None` if no crash changes anything that the promises miss.
    pub fn promises(&mut self, guesses: impl FnOnce() -> Vec<Suggestion>) -> Option<Vec<Suggestion>> {
        self.advance(u64::MAX);
        catching(self.ends.as_ref()?, &self.scenario, guesses)
    }
}

fn catching(ends: &Ends, scenario: &Scenario, guesses: impl FnOnce() -> Vec<Suggestion>) -> Option<Vec<Suggestion>> {
    let mut open = Vec::from_iter(ends.ends.iter().filter(|(_, differences)| !differences.is_empty()));
    open.first()?;
    let mut found = Vec::new();
    for guess in guesses() {
        let Some(promised) = ends.with(&guess.text) else {
            continue;
        };
        let breaks =
            |(world, differences): &(World, Vec<Difference>)| !differences.is_empty() && fails(&promised, world);
        // A repeat without any crash is a flaw that the comparison takes for normal.
        if judge(&promised, &ends.ends[0].0)
            .iter()
            .any(|own| own.kind == FindingKind::Duplicate)
        {
            return Some(vec![guess]);
        }
        if ends.ends.iter().any(breaks) && ends.keep(&promised) {
            open.retain(|end| !breaks(end));
            found.push(guess);
        }
    }
    let flow = Flow::of(scenario, &ends.ends[0].0);
    for _ in 0..RELATIONS_MAX {
        let Some((world, differences)) = open.pop() else { break };
        let candidates = differences
            .iter()
            .flat_map(|difference| candidates(&scenario.program, &ends.ends[0].0, &flow, difference));
        let mut fitting = candidates.filter_map(|suggestion| {
            let promised = ends.with(&suggestion.text).filter(|promised| fails(promised, world))?;
            ends.keep(&promised).then_some((suggestion, promised))
        });
        if let Some((suggestion, promised)) = fitting.next() {
            open.retain(|(world, _)| !fails(&promised, world));
            found.push(suggestion);
        }
    }
    Some(found)
}

fn fails(scenario: &Scenario, world: &World) -> bool {
    !judge(scenario, world).is_empty()
}

impl Ends {
    /// True if all ends without a difference keep the promises of a scenario.
    fn keep(&self, promised: &Scenario) -> bool {
        let sound = self.ends.iter().filter(|(_, differences)| differences.is_empty());
        !sound
            .map(|(world, _)| world)
            .chain(&self.undisturbed)
            .any(|world| fails(promised, world))
    }

    /// The scenario with one more promise, if that can be read.
    fn with(&self, promise: &str) -> Option<Scenario> {
        parse_if_valid(&edit::insert_promise(&self.text, promise))
    }
}
