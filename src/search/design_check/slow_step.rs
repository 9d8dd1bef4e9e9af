//! Plans races. Inputs that are a second apart never meet, so one step is made slow: just long enough for the next input to pass it,
//! and shorter than any lease or timeout. `distant_inputs` and `long_pauses` try longer faults.
//!
//! The first pass of each block is slowed. If no input comes in time to pass it, a `rival` is added.
//!
//! Two passes may rightly run in either order. So an end differs only if it is unlike the ends of both orders, and never after a slow poll.
//! A broken `at most N … where` counts if the run comes to rest, and the same inputs keep that promise without the race.

use super::probe::{Probe, ProbeStandard, ProbedText};
use super::rival::with_rivals;
use super::second_item::{causes, with_second_event};
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::{Pass, Trace, run};
use crate::judge::verdict::{self, judge};
use crate::language::outline::Outline;
use crate::language::{parse_if_valid, timers_of};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, Program, PromiseKind, Relation, Request, Scenario, TriggerKind};
use crate::search::comparison::Comparison;
use crate::search::doubt::Inputs;
use crate::search::events_with_fault;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Stands for the shortest timeout of a text that has none.
const TIMEOUT_MAX: Millis = 60_000;
/// Delays and gaps are multiples of it.
pub(super) const MARGIN: Millis = 100;
/// A text with more items gets no further ones.
const COPIED_ITEMS_MAX: usize = 3;

/// A pass, and the time from its first step to its last.
pub(super) struct TimedPass<'a> {
    pub pass: &'a Pass,
    pub block: TriggerBlock,
    pub begins_at: Millis,
    pub ends_at: Millis,
}

struct RacePlan {
    /// The blocks that can meet another pass at a table, and have not been slowed yet.
    open: Vec<TriggerBlock>,
    timeout: Millis,
    probes: Vec<Probe>,
}

/// Makes the text with a second item this long after the first.
type SecondInput = fn(&str, Millis) -> Option<String>;

/// The races between the inputs of the text.
pub(super) fn slow_steps(subject: &Rc<ProbedText>) -> Vec<Probe> {
    RacePlan::of(subject).map_or_else(Vec::new, |plan| plan.probes)
}

/// The races with a second event about the same item.
pub(super) fn second_events(subject: &Rc<ProbedText>) -> Vec<Probe> {
    with_added_input(subject, with_second_event)
}

/// The races with another item. If an item has only one id, the second event is that item already.
pub(super) fn rivals(subject: &Rc<ProbedText>) -> Vec<Probe> {
    with_added_input(subject, |text, gap| {
        with_rivals(text, gap).filter(|rivals| with_second_event(text, gap).as_ref() != Some(rivals))
    })
}

/// The races of the blocks that no input of the text can pass.
fn with_added_input(subject: &Rc<ProbedText>, second_input: SecondInput) -> Vec<Probe> {
    let Some(mut plan) = RacePlan::of(subject) else {
        return Vec::new();
    };
    plan.probes.clear();
    for gap in plan.gaps(subject) {
        if !plan.open.is_empty()
            && let Some(both) = with_second_item(subject, second_input, gap)
        {
            plan.add(&Rc::new(both));
        }
    }
    plan.probes
}

impl RacePlan {
    /// The plan for the text as it is. `None` if no two passes can meet.
    fn of(subject: &Rc<ProbedText>) -> Option<RacePlan> {
        let (program, passes) = (&subject.scenario.program, timed_passes(subject));
        let open = TriggerBlock::all(program)
            .filter(|block| {
                passes
                    .iter()
                    .any(|timed| timed.block == *block && timed.pass.steps.len() > 1)
            })
            .filter(|block| TriggerBlock::all(program).any(|other| can_race(program, *block, other)));
        let open = Vec::from_iter(open);
        open.first()?;

        let mut plan = RacePlan {
            open,
            timeout: shortest_timeout(subject),
            probes: Vec::new(),
        };
        plan.add(subject);
        Some(plan)
    }

    /// A second item comes right behind the first or, for a poll that would take both, right after that poll.
    fn gaps(&self, subject: &ProbedText) -> Vec<Millis> {
        let passes = timed_passes(subject);
        let first_input = passes.first().map_or(0, |timed| timed.begins_at);
        let after_polls = self
            .open
            .iter()
            .filter(|block| block.polls(&subject.scenario.program))
            .filter_map(|block| passes.iter().find(|timed| timed.block == *block))
            .map(|poll| rounded_up(poll.ends_at - first_input));
        [MARGIN].into_iter().chain(after_polls).collect()
    }

    /// Slows the first pass of each open block that another input can pass in this text.
    fn add(&mut self, subject: &Rc<ProbedText>) {
        let (program, passes) = (&subject.scenario.program, timed_passes(subject));
        for (index, slow) in passes.iter().enumerate() {
            if !self.open.contains(&slow.block) || slow.pass.steps.len() < 2 {
                continue;
            }
            if let Some(passed_at) = passed_in_time(program, slow, &passes[index + 1..], self.timeout) {
                self.open.retain(|block| *block != slow.block);
                self.probes.extend(probes_of(subject, slow, passed_at));
            }
        }
    }
}

/// The time at which the next input has passed, and the next poll has seen that if it comes in time.
pub(super) fn passed_in_time(
    program: &Program,
    slow: &TimedPass<'_>,
    later: &[TimedPass<'_>],
    timeout: Millis,
) -> Option<Millis> {
    // The work of the pass and of those that wait behind it must fit in, too.
    let timeout = program
        .until
        .map_or(timeout, |until| timeout.min(until - slow.begins_at));
    let latest = slow.begins_at + timeout / 2;

    let in_time = || {
        later
            .iter()
            .take_while(|timed| timed.begins_at <= latest)
            .filter(|timed| timed.ends_at <= latest)
    };
    let rivals = || in_time().filter(|timed| can_race(program, slow.block, timed.block));
    let passer = rivals().find(|timed| timed.block == slow.block).or_else(|| {
        let input = in_time().find(|timed| matches!(timed.block.kind(program), TriggerKind::At { .. }))?;
        rivals().find(|timed| timed.begins_at >= input.begins_at)
    })?;
    let poll = rivals()
        .find(|timed| timed.block != slow.block && timed.block.polls(program) && timed.begins_at > passer.ends_at);
    Some(poll.unwrap_or(passer).ends_at)
}

/// One probe for each step of a pass.
pub(super) fn probes_of(subject: &Rc<ProbedText>, slow: &TimedPass<'_>, passed_at: Millis) -> Vec<Probe> {
    let (trace, mut seen) = (subject.trace(), BTreeSet::new());
    let mut delays = slow.pass.steps.iter().filter_map(|id| {
        let is_new = seen.insert(subject.step_name(*id)?.step);
        if !is_new || matches!(trace.request(*id)?, Request::Sleep(_) | Request::Ack(_)) {
            return None;
        }
        delay_until(subject, *id, passed_at)
    });
    let Some(swap) = delays.next() else { return Vec::new() };

    let probe = |fault, standard| Probe {
        subject: Rc::clone(subject),
        fault,
        standard,
    };
    let (first, standard) = match slow.block.kind(&subject.scenario.program) {
        // A poll that comes later finds other rows, so no second end can stand for the other order.
        TriggerKind::Every(_) => (None, ProbeStandard::Promises),
        TriggerKind::Receive { .. } | TriggerKind::Follow { .. } => (
            Some(probe(swap.clone(), ProbeStandard::Promises)),
            ProbeStandard::EitherOrder { swap, is_input: false },
        ),
        _ => (None, ProbeStandard::EitherOrder { swap, is_input: true }),
    };
    delays
        .map(|delay| probe(delay, standard.clone()))
        .chain(first)
        .collect()
}

pub(super) fn delay_until(subject: &ProbedText, step: EventId, time: Millis) -> Option<Fault> {
    let delay = rounded_up((time - subject.trace().events[step as usize].sent_at).max(0));
    Some(Fault::Delay(subject.step_name(step)?.into(), delay))
}

pub(super) fn rounded_up(time: Millis) -> Millis {
    (time + MARGIN / 2) / MARGIN * MARGIN + MARGIN
}

pub(super) fn timed_passes(subject: &ProbedText) -> Vec<TimedPass<'_>> {
    let trace = subject.trace();
    let passes = trace.history().passes.iter().filter(|pass| !pass.is_kept);
    passes
        .filter_map(|pass| {
            Some(TimedPass {
                pass,
                block: subject.block_of(pass)?,
                begins_at: trace.events.get(*pass.steps.first()? as usize)?.sent_at,
                ends_at: trace.events.get(*pass.steps.last()? as usize)?.at,
            })
        })
        .collect()
}

/// True if passes of two blocks can run side by side, and one writes a table that the other uses.
pub(super) fn can_race(program: &Program, one: TriggerBlock, other: TriggerBlock) -> bool {
    let is_serial = matches!(
        one.kind(program),
        TriggerKind::Every(_) | TriggerKind::Receive { .. } | TriggerKind::Follow { .. }
    ) && one.service(program).instances == 1
        && program.settings.intake(one.service, one.trigger).handlers <= 1;
    !(one == other && is_serial) && (writes_table_of(program, one, other) || writes_table_of(program, other, one))
}

fn writes_table_of(program: &Program, writer: TriggerBlock, user: TriggerBlock) -> bool {
    let written = |block: TriggerBlock| {
        block
            .steps(program)
            .flat_map(|(.., request)| program.written_by(request))
    };
    let used = Vec::from_iter(written(user).chain(user.inputs(program)));
    written(writer).any(|relation| matches!(relation, Relation::Table { .. }) && used.contains(&relation))
}

pub(super) fn shortest_timeout(subject: &ProbedText) -> Millis {
    let queues = subject.scenario.program.queues.iter();
    let of_queues = queues
        .flat_map(|queue| [queue.rules.lease, queue.rules.ack_timeout, queue.rules.expires])
        .flatten();
    of_queues
        .chain(timers_of(&subject.text).ages)
        .fold(TIMEOUT_MAX, Millis::min)
}

/// The added input is a guess, and so must add a cause and keep the promises. Only those about a total may go.
pub(super) fn with_second_item(subject: &ProbedText, second_input: SecondInput, gap: Millis) -> Option<ProbedText> {
    let count = items(&subject.scenario, subject.trace());
    if count > COPIED_ITEMS_MAX {
        return None;
    }

    let events_max = events_with_fault(2 * subject.trace().last.event_count());
    let mut text = second_input(&subject.text, gap)?;
    let mut scenario = parse_if_valid(&text)?;
    let mut trace = run(&scenario.program, subject.trace().faults(), events_max);
    let findings = judge(&scenario, &trace.last);
    let is_total = |promise: usize| {
        matches!(
            scenario.promises[promise].kind,
            PromiseKind::Value { .. } | PromiseKind::AtMost(..)
        )
    };
    if !trace.can_be_swept()
        || !findings.iter().all(|finding| is_total(finding.promise))
        || count > 0 && items(&scenario, &trace) <= count
    {
        return None;
    }

    if !findings.is_empty() {
        let outline = Outline::new(&text);
        let broken = outline
            .declared("promise")
            .filter(|promise| findings.iter().any(|finding| finding.line == promise.line));
        text = outline.spliced(broken.map(|promise| (outline.lines(promise), String::new())).collect());
        scenario = parse_if_valid(&text)?;
        trace = run(&scenario.program, subject.trace().faults(), events_max);
    }
    let scenario = Rc::new(scenario);
    Some(ProbedText {
        text: text.into(),
        comparison: Rc::new(Comparison::new(&scenario, trace, events_max)),
        scenario,
        inputs: Inputs::WithSecondItem,
        ..subject.clone()
    })
}

fn items(scenario: &Scenario, trace: &Trace) -> usize {
    verdict::assess(scenario, &[], &trace.last, trace.ended)
        .counts
        .iter()
        .map(causes)
        .max()
        .unwrap_or(0)
}
