//! The last rows of the table of trials. Each is a few single runs, and is planned only where it can matter.

use super::database_rules::mysql_line;
use super::distant_inputs::{distant_races, late_messages};
use super::failing_requests::{failing_requests, refusals};
use super::last_place::last_places;
use super::long_pauses::long_pauses;
use super::outages::outages;
use super::poller_races::poller_races;
use super::probe::{Probe, ProbedText};
use super::product_rules::MYSQL_RULES;
use super::second_copy::{competing_copies, copies_without_failure};
use super::slow_step::{rivals, second_events, slow_steps};
use crate::engine::simulation::run;
use crate::model::program::{Fault, Scenario};
use crate::search::comparison::Comparison;
use crate::search::doubt::Inputs;
use std::rc::Rc;

type Planner = fn(&Rc<ProbedText>) -> Vec<Probe>;

/// Of two rows that show the same harm, the first gives the doubt its kind. Baselines hold that kind, so a new row goes to the end.
const TABLE: [Planner; 13] = [
    slow_steps,
    second_events,
    copies_without_failure,
    refusals,
    rivals,
    competing_copies,
    last_places,
    failing_requests,
    poller_races,
    long_pauses,
    late_messages,
    distant_races,
    outages,
];

/// The rows under which an offer is compared with its original. The others can only give it a doubt.
const COMPARED: [Planner; 3] = [slow_steps, copies_without_failure, refusals];

pub(super) fn all(text: &Rc<str>, scenario: &Rc<Scenario>, comparison: &Rc<Comparison>) -> Vec<Probe> {
    let mut probes = planned(&TABLE, text, scenario, comparison);
    let touched = MYSQL_RULES
        .iter()
        .filter(|rule| mysql_line(text, &scenario.program, rule.name).is_some());
    let on_mysql = Vec::from_iter(touched.flat_map(|rule| probes.iter().filter_map(|probe| probe.race_with(rule))));
    probes.extend(on_mysql);
    probes
}

fn planned(rows: &[Planner], text: &Rc<str>, scenario: &Rc<Scenario>, comparison: &Rc<Comparison>) -> Vec<Probe> {
    let subject = Rc::new(ProbedText {
        text: Rc::clone(text),
        scenario: Rc::clone(scenario),
        comparison: Rc::clone(comparison),
        inputs: Inputs::AsWritten,
        is_lengthened: false,
        rule: None,
    });
    rows.iter().flat_map(|row| row(&subject)).collect()
}

/// The faults under which an offer is compared with its original, for a run without other faults.
pub(crate) fn probe_faults(text: &str, scenario: &Rc<Scenario>, events_max: u32) -> Vec<Fault> {
    let comparison = Comparison::new(scenario, run(&scenario.program, &[], events_max), events_max);
    let probes = planned(&COMPARED, &text.into(), scenario, &Rc::new(comparison));
    probes.into_iter().map(|probe| probe.fault).collect()
}
