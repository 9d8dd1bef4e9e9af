//! The last rows of the table of trials. Each is a few single runs, and is planned only where it can matter.

use super::last_place::last_places;
use super::probe::{Probe, ProbeStandard, ProbedText};
use super::second_copy::{competing_copies, copies_without_failure};
use super::slow_step::{rivals, second_events, slow_steps};
use crate::analysis::search::comparison::Comparison;
use crate::engine::simulation::run;
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::model::expression::ErrorClass;
use crate::model::program::{Fault, Scenario};
use std::collections::BTreeSet;
use std::rc::Rc;

type Planner = fn(&Rc<ProbedText>) -> Vec<Probe>;

/// Of two rows that show the same harm, the first gives the doubt its kind. Baselines hold that kind, so a new row goes to the end.
const TABLE: [Planner; 7] = [
    slow_steps,
    second_events,
    copies_without_failure,
    refusals,
    rivals,
    competing_copies,
    last_places,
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
        has_second_item: false,
    });
    rows.iter().flat_map(|row| row(&subject)).collect()
}

/// The faults under which an offer is compared with its original, for a run without other faults.
pub(crate) fn probe_faults(text: &str, scenario: &Rc<Scenario>, events_max: u32) -> Vec<Fault> {
    let comparison = Comparison::new(scenario, run(&scenario.program, &[], events_max), events_max);
    let probes = planned(&COMPARED, &text.into(), scenario, &Rc::new(comparison));
    probes.into_iter().map(|probe| probe.fault).collect()
}

/// For each step whose `on error` never ran. A handler is there to change the end, so only a broken promise counts.
fn refusals(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let (trace, program) = (subject.trace(), &subject.scenario.program);
    let (mut places, mut used_handlers, mut guarded) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
    for (id, event) in (0..).zip(&trace.events) {
        let (EventKind::Step { outcome, .. }, Some(step)) = (&event.kind, trace.history().step(id)) else {
            continue;
        };
        let Some((number, service, _)) = event.instance.and_then(|instance| program.process(instance)) else {
            continue;
        };
        let mut around = service.handlers_of(step.pc);
        let Some(handler) = around.find(|handler| handler.classes.contains(&ErrorClass::Error)) else {
            continue;
        };

        if !matches!(outcome, StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held) {
            used_handlers.insert((number, handler.pc));
        } else if places.insert((number, step.pc)) {
            guarded.push(((number, handler.pc), id));
        }
    }

    let untried = guarded
        .into_iter()
        .filter(|(handler, _)| !used_handlers.contains(handler));
    let steps = untried.filter_map(|(_, id)| subject.step_name(id));
    steps
        .map(|step| Probe {
            subject: Rc::clone(subject),
            fault: Fault::Refuse(step.into()),
            standard: ProbeStandard::Promises,
        })
        .collect()
}
