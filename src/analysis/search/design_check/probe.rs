//! One run of a design that holds, with a fault that needs no crash: a slow step, a second copy or a refusal.

use super::trials::limits_only_effects;
use crate::analysis::search::comparison::{Comparison, Difference};
use crate::analysis::search::doubt::{Case, Doubt, Harm};
use crate::analysis::search::events_with_fault;
use crate::analysis::verdict::{Finding, OtherRuns, Tolerance, conclude};
use crate::base::fact::EventId;
use crate::engine::simulation::trace::{Ended, EventKind};
use crate::engine::simulation::{Pass, Trace, World, end_of, run};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, FindingKind, Request, Scenario, StepId, StepName};
use std::rc::Rc;

/// The text of the design, or one with a second item.
pub(super) struct ProbedText {
    pub text: Rc<str>,
    pub scenario: Rc<Scenario>,
    pub comparison: Rc<Comparison>,
    pub has_second_item: bool,
}

pub(super) struct Probe {
    pub subject: Rc<ProbedText>,
    pub fault: Fault,
    pub standard: ProbeStandard,
}

/// The reference for the comparison of a run.
#[derive(Clone)]
pub(super) enum ProbeStandard {
    Promises,
    /// Also the end without the fault.
    UsualEnd,
    /// Two passes may come in either order. `swap` delays the slow pass as a whole, and its end is as right as the usual one.
    EitherOrder {
        swap: Fault,
        is_input: bool,
    },
}

impl ProbedText {
    pub fn trace(&self) -> &Trace {
        self.comparison.trace()
    }

    pub fn block_of(&self, pass: &Pass) -> Option<TriggerBlock> {
        let program = &self.scenario.program;
        let (service, ..) = program.process(pass.instance)?;
        TriggerBlock::at(program, service, self.trace().history().step(*pass.steps.first()?)?.pc)
    }

    pub fn step_name(&self, event: EventId) -> Option<StepName> {
        step_name(self.trace(), event)
    }

    fn faults_with(&self, fault: &Fault) -> Vec<Fault> {
        [self.trace().faults(), std::slice::from_ref(fault)].concat()
    }

    fn events_max(&self) -> u32 {
        events_with_fault(self.trace().last.event_count())
    }

    /// The end with one more fault, and its worst finding. `None` if the fault does not strike, or the run has no end.
    fn end_with(&self, fault: &Fault, tolerated: &[FindingKind]) -> Option<(World, Option<Finding>)> {
        let faults = self.faults_with(fault);
        let (world, ended) = end_of(&self.scenario.program, &faults, self.events_max());
        if ended == Ended::Bound || world.strikes().last() != Some(true) {
            return None;
        }

        let mut tolerance = Tolerance {
            findings: tolerated.to_vec(),
            missed_faults: true,
            later_changes: true,
        };
        tolerance
            .findings
            .extend((!limits_only_effects(&self.scenario)).then_some(FindingKind::Growth));
        let conclusion = conclude(
            &self.scenario,
            &faults,
            &world,
            ended,
            &OtherRuns::default(),
            &tolerance,
        );
        Some((world, conclusion.findings.into_iter().next()))
    }
}

impl Probe {
    /// `line` is that of the fault's step in the user's text.
    pub fn doubt(&self, tolerated: &[FindingKind], line: u32) -> Option<Doubt> {
        let subject = &self.subject;
        let (world, finding) = subject.end_with(&self.fault, tolerated)?;
        let differences = match finding {
            None if subject.comparison.may_differ(&world) => self.differences(),
            _ => Vec::new(),
        };
        let harm = match &finding {
            Some(finding) => Harm::Breach(finding),
            None if differences.is_empty() => return None,
            None => Harm::Differences(&differences),
        };

        // The order of the inputs is a part of the story, and no design can restore it.
        if let ProbeStandard::EitherOrder { swap, is_input: true } = &self.standard
            && subject.end_with(swap, tolerated)?.1.is_some()
        {
            return None;
        }
        Some(Doubt::of_run(
            (&self.case()?, &subject.text, &subject.scenario),
            Some(&self.fault),
            &harm,
            (line, true),
        ))
    }

    fn differences(&self) -> Vec<Difference> {
        match &self.standard {
            ProbeStandard::Promises => Vec::new(),
            ProbeStandard::UsualEnd => self.subject.comparison.differences(&self.fault),
            ProbeStandard::EitherOrder { swap, .. } => self.subject.comparison.differences_from_both(&self.fault, swap),
        }
    }

    fn case(&self) -> Option<Case> {
        Some(match &self.fault {
            Fault::Delay(visits, _) => Case::SlowStep {
                passer: self.passer(&visits.first)?,
                has_second_item: self.subject.has_second_item,
            },
            Fault::DeliverAgain(_) => Case::SecondCopy,
            _ => Case::Refusal,
        })
    }

    /// A process that writes while the slow step is held up; one of the same service if there is one.
    fn passer(&self, slow: &StepName) -> Option<String> {
        let (subject, program) = (&self.subject, &self.subject.scenario.program);
        let trace = run(program, &subject.faults_with(&self.fault), subject.events_max());
        let (id, held) = (0..)
            .zip(&trace.events)
            .find(|(id, _)| step_name(&trace, *id).as_ref() == Some(slow))?;

        let writes = |id: &EventId| {
            trace
                .request(*id)
                .is_some_and(|request| !program.written_by(request).is_empty())
        };
        let meanwhile = (0..id)
            .rev()
            .take_while(|id| trace.events[*id as usize].at > held.sent_at)
            .filter(writes);
        let uses_database = |id| matches!(trace.request(id), Some(Request::Sql { .. }));
        let passing = meanwhile.min_by_key(|id| {
            (
                step_name(&trace, *id).is_none_or(|step| step.service != slow.service),
                !uses_database(*id),
                *id,
            )
        })?;
        Some(program.instance_name(trace.events[passing as usize].instance?))
    }
}

fn step_name(trace: &Trace, event: EventId) -> Option<StepName> {
    let event = trace.events.get(event as usize)?;
    let EventKind::Step { step, visit, .. } = event.kind else {
        return None;
    };
    trace.program.step_name(StepId {
        instance: event.instance?,
        step,
        visit,
    })
}
