//! Compares the end of a run with a crash with the end of the run without it. What differs, and no promise allows, is a difference.
//!
//! Three things are none: bookkeeping and allowed copies (`outcome`), and inputs that the crash has kept out (`inputs`).

mod inputs;
mod outcome;

pub(crate) use outcome::{Change, Difference, EditedEnd, OutcomePrint, compare_edited};

use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{Trace, World, beyond_until, end_of};
use crate::judge::verdict::missing_effects;
use crate::model::program::{Fault, Relation, Scenario};
use inputs::{Inputs, Reference};
use outcome::{Outcome, OutcomeRules};
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

/// References that are kept for the next crash points. A sweep goes through the inputs in their order.
const REFERENCES_MAX: usize = 16;

pub(crate) struct Comparison {
    scenario: Rc<Scenario>,
    /// The run without a crash.
    trace: Trace,
    usual: Rc<RunEnd>,
    events_max: u32,
    rules: OutcomeRules,
    inputs: OnceCell<Inputs>,
    references: RefCell<Vec<(Reference, Rc<RunEnd>)>>,
}

struct RunEnd {
    world: World,
    ended: Ended,
    outcome: Outcome,
    print: OutcomePrint,
    /// The end long after `until`.
    later: OnceCell<(World, Outcome)>,
}

impl Comparison {
    /// `trace` is the run without a crash, and `events_max` the limit of the others.
    pub fn new(scenario: &Rc<Scenario>, trace: Trace, events_max: u32) -> Comparison {
        let rules = OutcomeRules::of(scenario);
        Comparison {
            scenario: Rc::clone(scenario),
            usual: RunEnd::new(&rules, (trace.last.clone(), trace.ended)),
            trace,
            events_max,
            rules,
            inputs: OnceCell::new(),
            references: RefCell::default(),
        }
    }

    /// A quick test that needs no further run. False if the end has no difference.
    pub fn may_differ(&self, world: &World) -> bool {
        self.other_outcome(world).is_some()
    }

    /// The same test. Returns what [`Comparison::lacks_only_inputs`] needs of an end that may differ.
    pub fn other_outcome(&self, world: &World) -> Option<OutcomePrint> {
        let outcome = self.rules.outcome(world);
        let differences = self.rules.differences(&self.usual.outcome, &outcome);
        (!differences.is_empty()).then(|| outcome.print())
    }

    /// True if a crash has no difference, because its outcome is that of a run without the inputs that it kept out. That is so for
    /// most crashes, and spares making their run again.
    pub fn lacks_only_inputs(&self, crash: &Fault, outcome: OutcomePrint) -> bool {
        let inputs = self.inputs.get_or_init(|| Inputs::of(&self.trace));
        let mut references = inputs.references(&self.trace, crash).into_iter();
        references.any(|reference| self.kept_end(reference).print == outcome)
    }

    /// Returns the differences that a crash makes, the most telling first.
    pub fn differences(&self, crash: &Fault) -> Vec<Difference> {
        let found = self.end(&Reference::With(crash.clone()));
        let (scenario, usual) = (&self.scenario, &self.usual);
        // After a loss that a promise allows, the rest of the run is another one too.
        let is_excused = missing_effects(scenario, &found.world) > missing_effects(scenario, &usual.world);
        if is_excused || found.ended == Ended::Bound {
            return Vec::new();
        }
        let mut differences = self.between(usual, &found);
        if differences.is_empty() {
            return differences;
        }
        let inputs = self.inputs.get_or_init(|| Inputs::of(&self.trace));
        let mut nearest = differences.clone();
        for reference in inputs.references(&self.trace, crash) {
            let others = self.between(&self.kept_end(reference), &found);
            if others.is_empty() {
                return others;
            }
            if others.len() < nearest.len() {
                nearest = others;
            }
        }
        // What a lost input explains is not worth telling.
        let is_unexplained = |own: &Difference| nearest.iter().any(|other| other.relation == own.relation);
        if differences.iter().any(is_unexplained) {
            differences.retain(is_unexplained);
        }
        differences
    }

    /// Returns the differences that a fault makes, at the places where its end is not that with the `other` fault either.
    pub fn differences_from_both(&self, fault: &Fault, other: &Fault) -> Vec<Difference> {
        let mut differences = self.differences(fault);
        if !differences.is_empty() {
            let others = self.between(
                &self.kept_end(Reference::With(other.clone())),
                &self.end(&Reference::With(fault.clone())),
            );
            differences.retain(|difference| others.iter().any(|other| other.place() == difference.place()));
        }
        differences
    }

    /// The run without an added fault.
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    fn kept_end(&self, reference: Reference) -> Rc<RunEnd> {
        let mut known = self.references.borrow_mut();
        if let Some((_, end)) = known.iter().find(|(own, _)| *own == reference) {
            return Rc::clone(end);
        }
        let end = self.end(&reference);
        known.truncate(REFERENCES_MAX);
        known.insert(0, (reference, Rc::clone(&end)));
        end
    }

    fn end(&self, reference: &Reference) -> Rc<RunEnd> {
        let (program, standing) = (&self.scenario.program, self.trace.faults());
        let end = match reference {
            Reference::Without(inputs) => self.trace.end_without(inputs, self.events_max),
            Reference::With(crash) => {
                let faults = [standing, std::slice::from_ref(crash)].concat();
                end_of(program, &faults, self.events_max)
            }
        };

        RunEnd::new(&self.rules, end)
    }

    /// `until` may end a run in the middle of its work, so a difference must also be there long afterwards.
    fn between(&self, usual: &RunEnd, found: &RunEnd) -> Vec<Difference> {
        let mut differences = self.rules.differences(&usual.outcome, &found.outcome);
        if differences.is_empty() || usual.ended != Ended::Until && found.ended != Ended::Until {
            return differences;
        }
        let ((world, outcome), (_, found)) = (self.later(usual), self.later(found));
        let lasting = self.rules.differences(outcome, found);
        // A heartbeat, or a source without an end, has no outcome.
        let middle = usual.world.now().midpoint(world.now());
        let never_rests = |relation: Relation| {
            let facts = world.facts(relation);
            let last = facts.len().checked_sub(1).and_then(|index| facts.get(index));
            last.is_some_and(|fact| fact.stamp.at > middle)
        };
        differences
            .retain(|own| lasting.iter().any(|later| later.place() == own.place()) && !never_rests(own.relation));
        differences
    }

    fn later<'e>(&self, end: &'e RunEnd) -> &'e (World, Outcome) {
        end.later.get_or_init(|| {
            let (world, _) = beyond_until(&self.scenario.program, &end.world);

            let outcome = self.rules.outcome(&world);
            (world, outcome)
        })
    }
}

impl RunEnd {
    fn new(rules: &OutcomeRules, (world, ended): (World, Ended)) -> Rc<RunEnd> {
        let outcome = rules.outcome(&world);
        Rc::new(RunEnd {
            print: outcome.print(),
            outcome,
            world,
            ended,
            later: OnceCell::new(),
        })
    }
}
