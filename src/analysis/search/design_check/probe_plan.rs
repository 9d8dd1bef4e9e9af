//! The last rows of the table of trials. Each is a few single runs, and is planned only where it can matter.

use super::probe::{Probe, ProbeStandard, ProbedText};
use super::slow_step::slow_steps;
use crate::analysis::search::comparison::Comparison;
use crate::engine::simulation::run;
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::model::expression::ErrorClass;
use crate::model::program::{Fault, Scenario};
use std::collections::BTreeSet;
use std::rc::Rc;

type Planner = fn(&Rc<ProbedText>) -> Vec<Probe>;

const TABLE: [Planner; 3] = [slow_steps, second_copies, refusals];

pub(super) fn all(text: &Rc<str>, scenario: &Rc<Scenario>, comparison: &Rc<Comparison>) -> Vec<Probe> {
    let subject = Rc::new(ProbedText {
        text: Rc::clone(text),
        scenario: Rc::clone(scenario),
        comparison: Rc::clone(comparison),
        has_second_item: false,
    });
    TABLE.iter().flat_map(|row| row(&subject)).collect()
}

/// The faults of the probes that need no second item, for a run without other faults.
pub(crate) fn probe_faults(text: &str, scenario: &Rc<Scenario>, events_max: u32) -> Vec<Fault> {
    let comparison = Comparison::new(scenario, run(&scenario.program, &[], events_max), events_max);
    let probes = all(&text.into(), scenario, &Rc::new(comparison)).into_iter();
    probes
        .filter(|probe| !probe.subject.has_second_item)
        .map(|probe| probe.fault)
        .collect()
}

/// For a standard queue of SQS, which can deliver a message twice without any failure.
fn second_copies(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let program = &subject.scenario.program;
    let (mut blocks, mut probes) = (BTreeSet::new(), Vec::new());
    for pass in &subject.trace().history().passes {
        let Some((queue, _)) = pass.message else { continue };
        let product = program.brokers[usize::from(program.queues[usize::from(queue)].broker)].product;
        if product.is_some_and(|product| product.name == "sqs")
            && let Some(step) = pass.steps.first().and_then(|first| subject.step_name(*first))
            && blocks.insert(subject.block_of(pass))
        {
            probes.push(Probe {
                subject: Rc::clone(subject),
                fault: Fault::DeliverAgain(step.into()),
                standard: ProbeStandard::UsualEnd,
            });
        }
    }
    probes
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
