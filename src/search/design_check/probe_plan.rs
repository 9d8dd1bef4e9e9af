//! The last rows of the table of trials. Each is a few single runs, and is planned only where it can matter.

use super::failing_requests::{failing_requests, refusals};
use super::last_place::last_places;
use super::poller_races::poller_races;
use super::probe::{Probe, ProbedText};
use super::second_copy::{competing_copies, copies_without_failure};
use super::slow_step::{rivals, second_events, slow_steps};
use crate::engine::simulation::run;
use crate::model::program::{Fault, Scenario};
use crate::search::comparison::Comparison;
use crate::search::doubt::Inputs;
use std::rc::Rc;

type Planner = fn(&Rc<ProbedText>) -> Vec<Probe>;

/// Of two rows that show the same harm, the first gives the doubt its kind. Baselines hold that kind, so a new row goes to the end.
const TABLE: [Planner; 9] = [
    slow_steps,
    second_events,
    copies_without_failure,
    refusals,
    rivals,
    competing_copies,
    last_places,
    failing_requests,
    poller_races,
];

/// The rows under which an offer is compared with its original. The others can only give it a doubt.
const COMPARED: [Planner; 3] = [slow_steps, copies_without_failure, refusals];

pub(super) fn all(text: &Rc<str>, scenario: &Rc<Scenario>, comparison: &Rc<Comparison>) -> Vec<Probe> {
    planned(&TABLE, text, scenario, comparison)
}

fn planned(rows: &[Planner], text: &Rc<str>, scenario: &Rc<Scenario>, comparison: &Rc<Comparison>) -> Vec<Probe> {
    let subject = Rc::new(ProbedText {
        text: Rc::clone(text),
        scenario: Rc::clone(scenario),
        comparison: Rc::clone(comparison),
        inputs: Inputs::AsWritten,
    });
    rows.iter().flat_map(|row| row(&subject)).collect()
}

/// The faults under which an offer is compared with its original, for a run without other faults.
pub(crate) fn probe_faults(text: &str, scenario: &Rc<Scenario>, events_max: u32) -> Vec<Fault> {
    let comparison = Comparison::new(scenario, run(&scenario.program, &[], events_max), events_max);
    let probes = planned(&COMPARED, &text.into(), scenario, &Rc::new(comparison));
    probes.into_iter().map(|probe| probe.fault).collect()
}
