//! Plans the races for the last place below a limit, such as the last seat. Any pass may be the one that takes it, so each is slowed,
//! but only between a read and the next write.

use super::probe::{Probe, ProbeStandard, ProbedText};
use super::rival::with_rival_of;
use super::slow_step::{
    MARGIN, TimedPass, can_race, delay_until, passed_in_time, shortest_timeout, timed_passes, with_second_item,
};
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{PromiseKind, TriggerKind};
use crate::model::sql::Statement;
use std::rc::Rc;

/// Runs for one text.
const PROBES_MAX: usize = 24;

pub(super) fn last_places(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let mut promises = subject.scenario.promises.iter();
    let has_limit = promises.any(|promise| {
        matches!(
            promise.kind,
            PromiseKind::AtMost(..) | PromiseKind::No(_) | PromiseKind::Value { .. }
        )
    });
    if !has_limit
        || timed_passes(subject)
            .iter()
            .all(|timed| decided_writes(subject, timed).is_empty())
    {
        return Vec::new();
    }

    // The inputs of a text usually just reach the limit, or exceed it by one. They may be too far apart to meet.
    let of_last = with_second_item(subject, |text, gap| with_rival_of(text, gap, 0), MARGIN);
    let of_one_before = with_second_item(subject, |text, gap| with_rival_of(text, gap, 1), MARGIN);
    let mut probes = probes_in(subject);
    for with_rival in of_last.into_iter().chain(of_one_before) {
        probes.extend(probes_in(&Rc::new(with_rival)));
    }
    probes
}

fn probes_in(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let (passes, timeout) = (timed_passes(subject), shortest_timeout(subject));
    let mut probes = Vec::new();
    for (index, slow) in passes.iter().enumerate() {
        if probes.len() >= PROBES_MAX {
            break;
        }
        for write in decided_writes(subject, slow) {
            let passed_at = passed_in_time(&subject.scenario.program, slow, &passes[index + 1..], timeout);
            probes.extend(passed_at.and_then(|time| probe(subject, slow, write, time)));
        }
    }
    probes
}

fn probe(subject: &Rc<ProbedText>, slow: &TimedPass<'_>, write: EventId, passed_at: Millis) -> Option<Probe> {
    let swap = delay_until(subject, *slow.pass.steps.first()?, passed_at)?;
    Some(Probe {
        subject: Rc::clone(subject),
        fault: delay_until(subject, write, passed_at)?,
        standard: ProbeStandard::PromisesOfEitherOrder { swap },
    })
}

/// The first write or request behind each select, in a pass for an input that another pass can meet.
fn decided_writes(subject: &ProbedText, timed: &TimedPass<'_>) -> Vec<EventId> {
    let program = &subject.scenario.program;
    if matches!(timed.block.kind(program), TriggerKind::Every(_)) {
        return Vec::new();
    }

    let (mut writes, mut has_read) = (Vec::new(), false);
    for step in &timed.pass.steps {
        let Some(request) = subject.trace().request(*step) else {
            continue;
        };
        if matches!(request.sql(), Some((_, Statement::Select(_)))) {
            has_read = true;
        } else if has_read && !program.written_by(request).is_empty() {
            writes.push(*step);
            has_read = false;
        }
    }
    if writes.is_empty() || !TriggerBlock::all(program).any(|other| can_race(program, timed.block, other)) {
        return Vec::new();
    }
    writes
}
