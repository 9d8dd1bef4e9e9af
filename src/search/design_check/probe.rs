//! One run of a design that holds, with a fault that needs no crash: a slow step, a second copy or a request that fails.

use super::product_rules::ProductRule;
use super::trials::{is_about_order, limits_only_effects};
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::trace::{Ended, EventKind};
use crate::engine::simulation::{Pass, Trace, World, beyond_until, end_of, run};
use crate::judge::verdict::{Finding, OtherRuns, Tolerance, conclude, judge};
use crate::language::outline::Outline;
use crate::language::{edit, parse_if_valid};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, FindingKind, Relation, Request, Scenario, StepId, StepName};
use crate::search::comparison::{Comparison, Difference};
use crate::search::copy_source::CopySource;
use crate::search::doubt::{Case, Doubt, Harm, Inputs, fails_request};
use crate::search::{Horizon, Timing, events_with_fault};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The text of the design, or one with a second item, a moved input or a delay.
#[derive(Clone)]
pub(super) struct ProbedText {
    pub text: Rc<str>,
    pub scenario: Rc<Scenario>,
    pub comparison: Rc<Comparison>,
    pub inputs: Inputs,
    /// It runs for longer than its author has chosen, so no `at most N` counts. `comparison` is that of the shorter run.
    pub is_lengthened: bool,
    /// The name of the rule of a product that its scenario has, and its text cannot state.
    pub rule: Option<&'static str>,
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
    /// The promises, if they also hold with `swap`.
    PromisesOfEitherOrder {
        swap: Fault,
    },
    /// The promises, after a client has repeated an input, which can then pass the next input. A promise of order does not count
    /// if `swap`, the same input merely being so late, breaks it too.
    RetriedInput {
        swap: Fault,
    },
    /// The promises, after an outage that uses up the attempts of a message in this queue.
    Outage {
        queue: u16,
        /// Each message that it costs is in a dead-letter queue, so it is no failure if its effects are missing.
        keeps_messages: bool,
    },
}

/// The ways in which a promise breaks while its message waits in a dead-letter queue.
const MISSING_EFFECT: [FindingKind; 4] = [
    FindingKind::Lost,
    FindingKind::Stuck,
    FindingKind::DeadLettered,
    FindingKind::WrongValue,
];

/// The end of a run with one more fault.
pub(super) struct ProbedEnd {
    pub world: World,
    /// The worst finding, except for one that belongs into `excess`.
    breach: Option<Finding>,
    /// A lasting breach of an `at most N` whose entries can also go away, as with a `where`.
    excess: Option<Finding>,
    /// A finding was left out by the standard of the probe.
    has_excuse: bool,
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

    /// The text with one more fault line. `None` if that breaks a promise.
    pub fn with_harmless_fault(&self, fault: &Fault) -> Option<ProbedText> {
        let (text, _) = edit::insert(&self.text, fault);
        let scenario = Rc::new(parse_if_valid(&text)?);
        let trace = run(&scenario.program, &self.faults_with(fault), self.events_max());
        if !trace.can_be_swept() || !judge(&scenario, &trace.last).is_empty() {
            return None;
        }
        Some(ProbedText {
            text: text.into(),
            comparison: Rc::new(Comparison::new(&scenario, trace, self.events_max())),
            scenario,
            ..self.clone()
        })
    }

    /// The text with time for a long fault, and for the recovery from it.
    pub fn lengthened(&self, extra: Millis) -> Option<Rc<ProbedText>> {
        let text = Timing::LONGER.applied(&Outline::new(&self.text), &Horizon::of(&self.text, extra, 0));
        let mut scenario = match text == *self.text {
            true => Rc::clone(&self.scenario),
            false => Rc::new(parse_if_valid(&text)?),
        };
        // A text without `until` gets a later end by its fault line.
        if scenario.program.settings.end_by_timers.is_some() {
            let program = Rc::make_mut(&mut Rc::make_mut(&mut scenario).program);
            program.until = program.until.map(|until| until + extra);
        }
        Some(Rc::new(ProbedText {
            text: text.into(),
            scenario,
            is_lengthened: true,
            ..self.clone()
        }))
    }

    /// The first visit of each step in a pass, with its block.
    pub fn first_visits(&self) -> Vec<(TriggerBlock, EventId)> {
        let (history, mut seen) = (self.trace().history(), BTreeSet::new());
        let mut visits = Vec::new();
        for pass in history.passes.iter().filter(|pass| !pass.is_kept) {
            let Some(block) = self.block_of(pass) else { continue };
            let is_new = |step: &&EventId| history.step(**step).is_some_and(|own| seen.insert((block, own.pc)));
            visits.extend(pass.steps.iter().filter(is_new).map(|step| (block, *step)));
        }
        visits
    }

    pub fn faults_with(&self, fault: &Fault) -> Vec<Fault> {
        [self.trace().faults(), std::slice::from_ref(fault)].concat()
    }

    pub fn events_max(&self) -> u32 {
        events_with_fault(self.trace().last.event_count())
    }

    /// `None` if the fault does not strike, or a limit has ended a run that might go on to something new.
    fn end_with(
        &self,
        fault: &Fault,
        tolerated: &[FindingKind],
        is_excused: &dyn Fn(&Finding) -> bool,
    ) -> Option<ProbedEnd> {
        let faults = self.faults_with(fault);
        let (world, ended) = end_of(&self.scenario.program, &faults, self.events_max());
        if ended == Ended::Bound && !world.is_endless() || world.strikes().last() != Some(true) {
            return None;
        }

        let tolerance = Tolerance {
            findings: tolerated.to_vec(),
            missed_faults: true,
            later_changes: true,
        };
        let conclusion = conclude(
            &self.scenario,
            &faults,
            &world,
            ended,
            &OtherRuns::default(),
            &tolerance,
        );

        let may_be_backlog = !limits_only_effects(&self.scenario);
        let (excused, mut findings): (Vec<_>, Vec<_>) = conclusion.findings.into_iter().partition(is_excused);
        findings.retain(|finding| !self.is_lengthened || finding.kind != FindingKind::Growth);
        let (excesses, breaches): (Vec<_>, Vec<_>) = findings
            .into_iter()
            .partition(|finding| may_be_backlog && finding.kind == FindingKind::Growth);
        Some(ProbedEnd {
            breach: breaches.into_iter().next(),
            excess: excesses
                .into_iter()
                .find(|excess| ended == Ended::Rest || self.stays_unchanged(&world, excess.subject.relation)),
            has_excuse: !excused.is_empty(),
            world,
        })
    }

    /// A poll keeps a run going to its `until`. That run is at rest all the same if more time changes nothing.
    fn stays_unchanged(&self, world: &World, relation: Relation) -> bool {
        let (later, _) = beyond_until(&self.scenario.program, world);
        later.facts(relation.source()).len() == world.facts(relation.source()).len()
    }

    /// The queue of the pass that begins with a step.
    fn queue_at(&self, step: &StepName) -> Option<u16> {
        self.trace().history().passes.iter().find_map(|pass| {
            let (queue, _) = pass.message?;
            (self.step_name(*pass.steps.first()?)? == *step).then_some(queue)
        })
    }
}

impl Probe {
    /// `None` if the fault does not strike, or a limit has ended a run that might go on to something new.
    pub fn run(&self, tolerated: &[FindingKind]) -> Option<ProbedEnd> {
        let is_excused = |finding: &Finding| self.excuses(finding, tolerated);
        self.subject.end_with(&self.fault, tolerated, &is_excused)
    }

    fn excuses(&self, finding: &Finding, tolerated: &[FindingKind]) -> bool {
        match &self.standard {
            ProbeStandard::Outage { keeps_messages, .. } => *keeps_messages && MISSING_EFFECT.contains(&finding.kind),
            ProbeStandard::RetriedInput { swap }
                if is_about_order(&self.subject.scenario.promises[finding.promise]) =>
            {
                let is_of_other_promise = |other: &Finding| other.promise != finding.promise;
                let swapped = self.subject.end_with(swap, tolerated, &is_of_other_promise);
                swapped.is_some_and(|end| end.breach.is_some())
            }
            _ => false,
        }
    }

    /// True if a promise holds at this end only if somebody brings a dead letter back.
    pub fn needs_dead_letters(&self, end: &ProbedEnd) -> bool {
        end.has_excuse && matches!(self.standard, ProbeStandard::Outage { .. })
    }

    /// The same race with the rule of a product. Only the promises count.
    pub fn race_with(&self, rule: &ProductRule) -> Option<Probe> {
        if !matches!(self.fault, Fault::Delay(..) | Fault::DeliverAgain(_)) {
            return None;
        }
        let mut subject = ProbedText::clone(&self.subject);
        (rule.change)(
            Rc::make_mut(&mut Rc::make_mut(&mut subject.scenario).program),
            &subject.text,
        );
        subject.rule = Some(rule.name);
        Some(self.for_promises_in(Rc::new(subject)))
    }

    /// The same fault in a text whose end cannot be compared with the usual one.
    pub fn for_promises_in(&self, subject: Rc<ProbedText>) -> Probe {
        let standard = match &self.standard {
            ProbeStandard::EitherOrder { swap, is_input: true } | ProbeStandard::PromisesOfEitherOrder { swap } => {
                ProbeStandard::PromisesOfEitherOrder { swap: swap.clone() }
            }
            _ => ProbeStandard::Promises,
        };
        Probe {
            subject,
            fault: self.fault.clone(),
            standard,
        }
    }

    /// True if its fault makes a request fail. Such a probe runs the text as it is written.
    pub fn fails_request(&self) -> bool {
        fails_request(&self.fault)
    }

    /// `None` if the run shows no harm. `line` is that of the fault's step in the user's text.
    pub fn doubts(&self, mut end: ProbedEnd, tolerated: &[FindingKind], line: u32) -> Option<Vec<Doubt>> {
        let subject = &self.subject;
        // An error is no race: its handler may well set a further entry aside.
        end.excess.take_if(|_| self.fails_request());
        let is_endless = end.world.is_endless();
        let differences = match end.breach {
            None if !is_endless && subject.comparison.may_differ(&end.world) => self.differences(),
            _ => Vec::new(),
        };
        if end.breach.is_none() && end.excess.is_none() && differences.is_empty() && !is_endless {
            return None;
        }

        // The order of the inputs is a part of the story, and no design can restore it.
        if let ProbeStandard::EitherOrder { swap, is_input: true } | ProbeStandard::PromisesOfEitherOrder { swap } =
            &self.standard
        {
            let swapped = subject.end_with(swap, tolerated, &|_| false)?;
            if swapped.breach.is_some() || swapped.world.is_endless() {
                return None;
            }
            end.excess.take_if(|_| swapped.excess.is_some());
        }

        let worst = end.breach.or(end.excess);
        let mut harms = Vec::from_iter(worst.as_ref().map(Harm::Breach).or(is_endless.then_some(Harm::Endless)));
        if !differences.is_empty() {
            harms.push(Harm::Differences(&differences));
        }
        let variant = (&self.case()?, &*subject.text, &*subject.scenario);
        let doubts = harms
            .iter()
            .map(|harm| Doubt::of_run(variant, Some(&self.fault), harm, (line, true)));
        Some(doubts.collect())
    }

    fn differences(&self) -> Vec<Difference> {
        match &self.standard {
            ProbeStandard::Promises
            | ProbeStandard::PromisesOfEitherOrder { .. }
            | ProbeStandard::RetriedInput { .. }
            | ProbeStandard::Outage { .. } => Vec::new(),
            ProbeStandard::UsualEnd => self.subject.comparison.differences(&self.fault),
            ProbeStandard::EitherOrder { swap, .. } => self.subject.comparison.differences_from_both(&self.fault, swap),
        }
    }

    fn case(&self) -> Option<Case> {
        if let Some(rule) = self.subject.rule {
            return Some(Case::Rule(rule));
        }
        if let ProbeStandard::Outage { queue, .. } = self.standard {
            let queue = &self.subject.scenario.program.queues[usize::from(queue)];
            return Some(Case::Outage(queue.name.clone()));
        }
        Some(match &self.fault {
            Fault::Pause(..) => Case::LongPause,
            Fault::Reorder(..) => Case::MessageOrder,
            Fault::Delay(visits, _) => Case::SlowStep {
                passer: self.passer(&visits.first)?,
                inputs: self.subject.inputs,
            },
            Fault::DeliverAgain(visits) => {
                let queue = self.subject.queue_at(&visits.first)?;
                Case::SecondCopy(CopySource::of(&self.subject.scenario.program, queue)?)
            }
            Fault::LoseReply(_) => Case::LostReply,
            Fault::LoseRequest(_) => Case::LostRequest,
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
