//! Tries each kind of fault at each visit of each step, for each length that the text can tell apart.
//!
//! `fault_plan` lists the sweeps, and `fault_sweep` makes them. A promise that one of their runs breaks is a failure, except by three rules:
//!
//! | the promise breaks | is | module |
//! |---|---|---|
//! | just as well with an input moved or left out | nothing; for a left-out input a doubt | `judge::inputs_alone` |
//! | while work rests where the design has put it on giving up | an assumption | `given_up` |
//! | only because the run is longer | nothing | `fault_sweep` |

use super::equal_lengths::EqualLengths;
use super::fault_lengths::{DAY, MARGIN};
use super::fault_plan::{self, PlannedSweep, SweepPurpose};
use super::fault_sweep::{FaultSweeper, JudgedEnd};
use super::given_up;
use super::variant_text::VariantText;
use crate::base::value::{Millis, Name};
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{FaultFilter, Trace, run};
use crate::judge::why::why;
use crate::model::program::{Fault, FindingKind, RESTART_DEFAULT, Request, Side, StepName};
use crate::search::copy_source::CopySource;
use crate::search::doubt::{Condition, Doubt, Harm, Inputs};
use std::collections::{BTreeSet, VecDeque};

pub(super) struct EveryFault {
    planned: VecDeque<PlannedSweep>,
    /// That of the first planned sweep, if `has_begun`.
    sweeper: Option<FaultSweeper>,
    has_begun: bool,
    tolerated: Vec<FindingKind>,
    /// The first line of each promise that is known to break, with the way in which it does.
    failures: BTreeSet<(Name, Option<FindingKind>)>,
    /// The steps whose race has been compared with the usual end, in the current sweep.
    compared: BTreeSet<(Name, Name)>,
    equal_lengths: Vec<(FaultFilter, EqualLengths)>,
    pub results: FaultResults,
}

#[derive(Default)]
pub(super) struct FaultResults {
    /// Their lines are not set yet.
    pub doubts: Vec<Doubt>,
    /// Lines of the promises that have checked nothing so far.
    pub unused: Vec<u32>,
    /// Lines of the promises that count on an input, each with a fault that stops it.
    pub counted_inputs: Vec<(u32, Fault)>,
    pub needs_dead_letters: bool,
    /// The shortest time of the text, beyond a day, that no fault may outlast.
    pub longest_outage: Option<Millis>,
    /// The number of faults in the text as it is written.
    pub faults: usize,
    lengths: BTreeSet<Millis>,
    /// The shortest length at which a run has reached its limit.
    cut_at: Option<Millis>,
}

impl FaultResults {
    /// The length up to which all kinds of faults were tried.
    pub fn longest(&self) -> Millis {
        let tried = self.lengths.range(..self.cut_at.unwrap_or(Millis::MAX).min(DAY + 1));
        tried.last().copied().unwrap_or(0)
    }
}

impl EveryFault {
    pub fn new(design: VariantText, tolerated: &[FindingKind], unused: Vec<u32>) -> EveryFault {
        EveryFault {
            planned: fault_plan::all(design),
            sweeper: None,
            has_begun: false,
            tolerated: tolerated.to_vec(),
            failures: BTreeSet::new(),
            compared: BTreeSet::new(),
            equal_lengths: Vec::new(),
            results: FaultResults {
                unused,
                ..FaultResults::default()
            },
        }
    }

    /// Continues one sweep for about this much work. Returns true when all are over.
    pub fn advance(&mut self, work: u64) -> bool {
        let Some(planned) = self.planned.pop_front() else {
            return true;
        };
        // A design that fails whatever its clients are set to is told that first.
        if matches!(planned.variant.rule, Some(Condition::Without(_))) && !self.has_begun && !self.failures.is_empty() {
            return self.planned.is_empty();
        }
        let places = match planned.length {
            Some(length) if planned.may_be_equal && !self.has_begun => self.equal_lengths_of(&planned).open_at(length),
            _ => None,
        };
        if places.as_ref().is_some_and(BTreeSet::is_empty) {
            self.results.lengths.extend(planned.length);
            return self.planned.is_empty();
        }
        let known = self
            .sweeper
            .take()
            .filter(|sweeper| self.has_begun || sweeper.serves(&planned));
        let Some(mut sweeper) = known.or_else(|| FaultSweeper::new(&planned, &self.tolerated)) else {
            self.give_up(&planned);
            return self.planned.is_empty();
        };
        if !self.has_begun {
            sweeper.begin(&planned, places);
            self.compared.clear();
        }

        let is_as_written = planned.variant.inputs == Inputs::AsWritten && planned.variant.rule.is_none();
        let seeks_unused = is_as_written && !self.results.unused.is_empty();
        let (tried, is_over) = sweeper.advance(work, seeks_unused);
        if let Some(length) = planned.length.filter(|_| planned.may_be_equal) {
            sweeper.note_lengths(&tried, length, self.equal_lengths_of(&planned));
        }
        let mut is_cut = sweeper.is_full();
        for (fault, end) in tried.iter().filter(|(fault, _)| is_possible(fault, &planned.variant)) {
            is_cut |= end.is_cut && planned.length.is_some();
            if seeks_unused {
                self.results.unused.retain(|line| end.unused.contains(line));
            }
            self.examine(fault, end, &planned, &sweeper);
            self.results.faults += usize::from(is_as_written && is_within_scope(&planned) && !end.is_cut);
        }

        self.sweeper = Some(sweeper);
        self.has_begun = !is_over && !is_cut;
        if is_cut {
            self.give_up(&planned);
        } else if !is_over {
            self.planned.push_front(planned);
        } else if is_as_written && is_within_scope(&planned) {
            self.results.lengths.extend(planned.length);
        }
        self.planned.is_empty()
    }

    fn equal_lengths_of(&mut self, planned: &PlannedSweep) -> &mut EqualLengths {
        let known = self
            .equal_lengths
            .iter()
            .position(|(filter, _)| *filter == planned.filter);
        let index = known.unwrap_or_else(|| {
            self.equal_lengths
                .push((planned.filter.clone(), EqualLengths::default()));
            self.equal_lengths.len() - 1
        });
        &mut self.equal_lengths[index].1
    }

    /// A run has reached its limit, and so would those with a longer fault of that kind.
    fn give_up(&mut self, planned: &PlannedSweep) {
        if planned.variant.inputs == Inputs::AsWritten && is_within_scope(planned) {
            self.results.cut_at = self.results.cut_at.into_iter().chain(planned.length).min();
        }
        self.planned.retain(|later| {
            later.filter != planned.filter
                || later.length < planned.length
                || later.variant.inputs != planned.variant.inputs
        });
    }

    fn examine(&mut self, fault: &Fault, end: &JudgedEnd, planned: &PlannedSweep, sweeper: &FaultSweeper) {
        let scenario = &sweeper.judge.scenario;
        let mut open = Vec::new();
        for (how @ (promise, kind), blocks) in &end.broken {
            if blocks
                .iter()
                .any(|block| given_up::is_error_for(*block, fault, &scenario.program))
            {
                self.results.needs_dead_letters = true;
            } else if !self.failures.contains(&(promise_text(sweeper, *promise), Some(*kind))) {
                open.push(*how);
            }
        }
        let is_endless = end.is_endless && end.broken.is_empty() && !self.failures.contains(&("".into(), None));
        if open.is_empty() && !is_endless {
            if end.may_differ && planned.purpose == SweepPurpose::Differences {
                self.compare(fault, &planned.variant);
            }
            return;
        }

        let trace = sweeper.inputs.run_with(fault);
        if let Some(harm) = sweeper.inputs.harm(&trace) {
            for (promise, _) in open.extract_if(.., |how| harm.broken.contains(how)) {
                let (line, counted) = (scenario.promises[promise].line, &mut self.results.counted_inputs);
                let is_new = counted.iter().all(|(known, _)| *known != line);
                if is_new && harm.lacks_input && planned.variant.inputs == Inputs::AsWritten && is_within_scope(planned)
                {
                    counted.push((line, fault.clone()));
                }
            }
        }
        let findings = sweeper.judge.findings(&trace.last, trace.ended);
        let finding = findings
            .iter()
            .find(|finding| open.contains(&(finding.promise, finding.kind)));
        if finding.is_none() && !is_endless {
            return;
        }
        if let SweepPurpose::Assumption(time) = planned.purpose {
            self.results.longest_outage = Some(time);
            self.planned.retain(is_within_scope);
            return;
        }

        let promise = finding.map_or_else(|| "".into(), |finding| promise_text(sweeper, finding.promise));
        self.failures.insert((promise, finding.map(|finding| finding.kind)));
        let condition = condition_of(fault, &planned.variant, &trace);
        let harm = finding.map_or(Harm::Endless, Harm::Breach);
        let cure = match condition {
            // These name the setting that decides, and a cause only its consequence.
            Condition::Rule(_) | Condition::Without(_) | Condition::Outage(Some(_)) => None,
            _ => finding.and_then(|finding| why(finding, scenario, &trace).cure),
        };
        let cure = cure.or(condition.cure(&harm, scenario));
        let mut doubt = Doubt::of_run(
            (&condition, &sweeper.judge.text, scenario),
            Some(fault),
            &harm,
            (0, true),
        )
        .with_cure(cure);
        doubt.show_in(&sweeper.judge.shown_text(fault));
        self.results.doubts.push(doubt);
    }

    /// Adds the doubt of a changed end.
    fn compare(&mut self, fault: &Fault, variant: &VariantText) {
        let comparison = &variant.comparison;
        let differences = match fault {
            _ if variant.rule.is_some() || variant.inputs == Inputs::Moved => return,
            Fault::Delay(visits, length) => {
                let step = &visits.first;
                let Some(swap) = whole_pass_delayed(step, *length, variant) else {
                    return;
                };
                if !self.compared.insert((step.service.clone(), step.step.clone())) {
                    return;
                }
                comparison.differences_from_both(fault, &swap)
            }
            // Only a standard queue of SQS makes copies as a part of its normal work.
            Fault::DeliverAgain(visits) if copy_source(&visits.first, variant) != Some(CopySource::StandardSqs) => {
                return;
            }
            Fault::Crash(point, _) if !is_slow(&point.step, variant.trace()) => return,
            _ => comparison.differences(fault),
        };
        if differences.is_empty() {
            return;
        }
        let faults = [variant.trace().faults(), std::slice::from_ref(fault)].concat();
        let trace = run(&variant.scenario.program, &faults, variant.events_max());
        let run = (
            &condition_of(fault, variant, &trace),
            &*variant.text,
            &*variant.scenario,
        );
        self.results.doubts.push(Doubt::of_run(
            run,
            Some(fault),
            &Harm::Differences(&differences),
            (0, true),
        ));
    }
}

fn is_within_scope(planned: &PlannedSweep) -> bool {
    !matches!(planned.purpose, SweepPurpose::Assumption(_))
}

/// Variants have other promises, so their indices do not compare.
fn promise_text(sweeper: &FaultSweeper, promise: usize) -> Name {
    let line = sweeper.judge.scenario.promises[promise].line as usize;
    sweeper.judge.text.lines().nth(line - 1).unwrap_or_default().into()
}

/// False for a second copy that the design rules out.
fn is_possible(fault: &Fault, variant: &VariantText) -> bool {
    match fault {
        Fault::DeliverAgain(visits) => copy_source(&visits.first, variant).is_some(),
        _ => true,
    }
}

fn event_of(step: &StepName, trace: &Trace) -> Option<u32> {
    (0..trace.last.event_count()).find(|event| trace.step_name_of(*event).as_ref() == Some(step))
}

fn is_slow(step: &StepName, trace: &Trace) -> bool {
    let event = event_of(step, trace).map(|event| &trace.events[event as usize]);
    event.is_some_and(|event| event.replied_at.unwrap_or(event.at) - event.sent_at >= MARGIN)
}

fn copy_source(step: &StepName, variant: &VariantText) -> Option<CopySource> {
    let history = variant.trace().history();
    let (queue, _) = history.passes[history.pass_of(event_of(step, variant.trace())?)?].message?;
    CopySource::of(&variant.scenario.program, queue)
}

/// Two passes may rightly run in either order, so the end with this delay is as right as the usual one. `None` where no second end can
/// stand for the other order: a poll that comes later finds other rows, and a run that `until` cuts short has done less.
fn whole_pass_delayed(step: &StepName, length: Millis, variant: &VariantText) -> Option<Fault> {
    let (trace, program) = (variant.trace(), &variant.scenario.program);
    let event = event_of(step, trace)?;
    let slow = variant
        .passes()
        .into_iter()
        .find(|timed| timed.pass.steps[1..].contains(&event))?;
    let has_time = program.until.is_none_or(|until| 2 * length <= until - slow.begins_at);
    let is_wait = matches!(trace.request(event), Some(Request::Sleep(_) | Request::Ack(_)));
    if is_wait || !has_time || slow.block.polls(program) || !variant.can_be_passed(&slow) {
        return None;
    }
    let first = trace.step_name_of(slow.pass.steps[0])?;
    Some(Fault::Delay(
        first.into(),
        length + trace.events[event as usize].sent_at - slow.begins_at,
    ))
}

/// `trace` is the run with the fault.
fn condition_of(fault: &Fault, variant: &VariantText, trace: &Trace) -> Condition {
    if let Some(rule) = &variant.rule {
        return rule.clone();
    }
    match fault {
        Fault::Crash(point, Some(RESTART_DEFAULT)) if point.side == Side::During => Condition::CrashDuringCall,
        Fault::Crash(_, restart) => Condition::Restart(restart.unwrap_or(RESTART_DEFAULT)),
        Fault::Stop(..) => Condition::Shutdown,
        Fault::Pause(..) => Condition::Pause,
        Fault::Reorder(..) => Condition::MessageOrder,
        Fault::Delay(visits, _) => Condition::SlowStep {
            passer: passer(&visits.first, trace),
            inputs: variant.inputs,
        },
        Fault::DeliverAgain(visits) => {
            Condition::SecondCopy(copy_source(&visits.first, variant).unwrap_or(CopySource::Sender))
        }
        Fault::LoseReply(_) => Condition::LostReply,
        Fault::LoseRequest(_) => Condition::LostRequest,
        Fault::Refuse(_) => Condition::Refusal,
        Fault::Down(..) | Fault::Cut(..) => Condition::Outage(exhausted_queue(trace)),
    }
}

/// The queue in which a message has used up its attempts.
fn exhausted_queue(trace: &Trace) -> Option<Name> {
    trace.events.iter().find_map(|event| match event.kind {
        EventKind::Exhausted { queue, .. } => Some(trace.program.queues[usize::from(queue)].name.clone()),
        _ => None,
    })
}

/// A process that works while the slow step is held up: one that writes, and of the same service, if there is one.
fn passer(slow: &StepName, trace: &Trace) -> Option<String> {
    let (program, held) = (&trace.program, event_of(slow, trace)?);
    let sent_at = trace.events[held as usize].sent_at;
    let meanwhile = (0..held).rev().take_while(|id| trace.events[*id as usize].at > sent_at);
    let steps = meanwhile.filter_map(|id| Some((id, trace.request(id)?, trace.step_name_of(id)?)));
    let (passing, ..) = steps.min_by_key(|(id, request, step)| {
        let only_reads = program.written_by(request).is_empty();
        (only_reads, step.service != slow.service, request.sql().is_none(), *id)
    })?;
    Some(program.instance_name(trace.events[passing as usize].instance?))
}
