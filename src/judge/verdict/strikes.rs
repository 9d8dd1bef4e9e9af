//! Runs of the same scenario with other faults, or with none, that a verdict is compared with.

use super::undisturbed::Undisturbed;
use crate::engine::simulation::{World, end_of};
use crate::model::program::{Fault, MissingSite, Scenario};
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;

/// Largest number of faults that are left out one by one.
const LEFT_OUT_MAX: usize = 8;

/// Remembers what the other runs show, for all runs of one scenario with the same faults.
#[derive(Debug, Default)]
pub(crate) struct OtherRuns {
    /// Whether a fault that did not strike would have struck without the others.
    strikes: RefCell<BTreeMap<usize, bool>>,
    undisturbed: OnceCell<Undisturbed>,
}

impl OtherRuns {
    /// The run without faults.
    pub(super) fn undisturbed(&self, scenario: &Scenario) -> &Undisturbed {
        self.undisturbed.get_or_init(|| Undisturbed::of(scenario))
    }

    /// Returns true if a fault never struck, unless another fault prevented it.
    pub fn is_missed(&self, scenario: &Scenario, faults: &[Fault], world: &World) -> bool {
        let mut unstruck = world.strikes().enumerate().filter(|(_, struck)| !struck);
        unstruck.any(|(fault, _)| !self.was_prevented(scenario, faults, world, fault))
    }

    /// Returns true if the fault strikes alone, or with one of the others left out: then another one struck first.
    pub fn was_prevented(&self, scenario: &Scenario, faults: &[Fault], world: &World, fault: usize) -> bool {
        if let Some(known) = self.strikes.borrow().get(&fault) {
            return *known;
        }
        let Some(wanted) = faults.get(fault) else { return false };
        // A fault may make a run longer, but not many times as long.
        let events_max = world.event_count().saturating_mul(4).saturating_add(10_000);
        let strikes = |faults: &[Fault]| {
            let (world, _) = end_of(&scenario.program, faults, events_max);
            let position = faults.iter().position(|other| other == wanted);
            position.is_some_and(|position| world.strikes().nth(position) == Some(true))
        };
        let without = |other: usize| {
            let kept = faults.iter().enumerate().filter(|(index, _)| *index != other);
            kept.map(|(_, fault)| fault.clone()).collect::<Vec<Fault>>()
        };
        let others = (0..faults.len()).filter(|other| *other != fault);
        let strikes = scenario.program.missing_site(wanted) == MissingSite::NotReached
            && (strikes(std::slice::from_ref(wanted))
                // A search has added faults to the run: one of those may have prevented it.
                || world.strikes().count() > faults.len() && strikes(faults)
                || (3..=LEFT_OUT_MAX).contains(&faults.len()) && others.into_iter().any(|other| strikes(&without(other))));
        self.strikes.borrow_mut().insert(fault, strikes);
        strikes
    }
}
