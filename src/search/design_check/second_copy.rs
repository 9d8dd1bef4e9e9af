//! Plans the runs in which a queue delivers a message again while a pass works on it.
//!
//! That needs a queue without `partitions` or `at most once`, from which two passes can take; with `like sqs` one receiver is enough.
//! No copy is tried if the queue has `dedupe`, and the `ack` comes first or commits with the work.

use super::probe::{Probe, ProbeStandard, ProbedText};
use super::slow_step::{MARGIN, TimedPass, rounded_up, timed_passes};
use crate::base::sorting::Inserting;
use crate::base::value::Millis;
use crate::engine::simulation::Pass;
use crate::model::program::{Fault, Program, Request, TriggerKind};
use crate::model::sql::Statement;
use crate::search::copy_source::{CopySource, receivers};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Ways through the receivers of one queue that get a copy.
const PATHS_MAX: usize = 8;

/// For a standard queue of SQS. A copy is a part of its normal work, so a difference counts too.
pub(super) fn copies_without_failure(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let program = &subject.scenario.program;
    let (mut blocks, mut probes) = (BTreeSet::new(), Vec::new());
    for pass in subject
        .trace()
        .history()
        .passes
        .iter()
        .filter(|pass| !pass.steps.is_empty())
    {
        let Some((queue, _)) = pass.message else { continue };
        if CopySource::of(program, queue) == Some(CopySource::StandardSqs) && blocks.insert(subject.block_of(pass)) {
            probes.extend(copy_in(subject, pass).map(|fault| Probe {
                subject: Rc::clone(subject),
                fault,
                standard: ProbeStandard::UsualEnd,
            }));
        }
    }
    probes
}

/// For each queue from which two passes can take at once. The crash points have tried the copy that comes after the first pass.
pub(super) fn competing_copies(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let (program, passes) = (&subject.scenario.program, timed_passes(subject));
    let mut probes = Vec::new();
    for queue in (0..).take(program.queues.len()) {
        let takers = passes_at_once(program, queue) as usize;
        if takers < 2 || CopySource::of(program, queue).is_none() {
            continue;
        }

        let passes = Vec::from_iter(
            passes
                .iter()
                .filter(|timed| timed.pass.message.is_some_and(|(from, _)| from == queue)),
        );
        let mut copied = first_of_each_path(subject, &passes);
        if prefetches(program, queue) {
            // An early copy waits behind the fetched messages, and any copy may go to the receiver of its original.
            copied.extend(passes.iter().skip(1).rev().take(2));
        }
        for timed in copied {
            let slowed =
                wait_of_copy(timed, &passes, takers).and_then(|wait| with_late_write(subject, timed.pass, wait));
            let text = slowed.map_or_else(|| Rc::clone(subject), Rc::new);
            probes.extend(copy_in(subject, timed.pass).map(|fault| Probe {
                subject: text,
                fault,
                standard: ProbeStandard::Promises,
            }));
        }
    }
    probes
}

fn passes_at_once(program: &Program, queue: u16) -> u32 {
    receivers(program, queue)
        .map(|block| {
            u32::from(block.service(program).instances) * program.settings.intake(block.service, block.trigger).handlers
        })
        .sum()
}

fn prefetches(program: &Program, queue: u16) -> bool {
    receivers(program, queue).any(|block| matches!(block.kind(program), TriggerKind::Receive { prefetch: 2.., .. }))
}

/// Messages of different types take different ways through a block.
fn first_of_each_path<'a>(subject: &ProbedText, passes: &[&'a TimedPass<'a>]) -> Vec<&'a TimedPass<'a>> {
    let (history, mut paths) = (subject.trace().history(), BTreeSet::new());
    let first = passes.iter().filter(|timed| {
        let steps = timed.pass.steps.iter().filter_map(|id| history.step(*id));
        paths.insert((timed.block, steps.map(|step| step.pc).inserted::<BTreeSet<_>>()))
    });
    first.take(PATHS_MAX).copied().collect()
}

/// The time until another pass ends and can take the copy. `None` if a receiver is idle.
fn wait_of_copy(copied: &TimedPass<'_>, passes: &[&TimedPass<'_>], takers: usize) -> Option<Millis> {
    let busy = passes
        .iter()
        .filter(|other| !std::ptr::eq(other.pass, copied.pass))
        .filter(|other| (other.begins_at - MARGIN..=other.ends_at).contains(&copied.begins_at));
    if busy.clone().count() + 1 < takers {
        return None;
    }
    busy.map(|other| other.ends_at - copied.begins_at).min()
}

/// The text in which a pass waits between its first question and the next write. `None` if that alone breaks a promise.
fn with_late_write(subject: &ProbedText, pass: &Pass, wait: Millis) -> Option<ProbedText> {
    let (trace, program) = (subject.trace(), &subject.scenario.program);
    let mut steps = pass.steps.iter().filter_map(|id| Some((*id, trace.request(*id)?)));
    steps.find(|(_, request)| {
        matches!(
            request,
            Request::CallService { .. }
                | Request::Sql {
                    statement: Statement::Select(_),
                    ..
                }
        )
    })?;
    let (write, _) = steps.find(|(_, request)| {
        matches!(request, Request::CallService { .. }) || !program.written_by(request).is_empty()
    })?;
    subject.with_harmless_fault(&Fault::Delay(subject.step_name(write)?.into(), rounded_up(wait)))
}

fn copy_in(subject: &ProbedText, pass: &Pass) -> Option<Fault> {
    Some(Fault::DeliverAgain(subject.step_name(*pass.steps.first()?)?.into()))
}
