//! Plans the runs in which a process stalls until its lease or its claim has ended, and another one has taken over its work.

use super::probe::{Probe, ProbeStandard, ProbedText};
use super::slow_step::can_race;
use crate::base::value::Millis;
use crate::language::timers_of;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::value_flow::ValueFlow;
use crate::model::program::{Fault, Point, Program, Request, Service, Side, TriggerKind};
use crate::search::doubt::LONG_RESTART;
use std::rc::Rc;

const SECOND: Millis = 1_000;
const MINUTE: Millis = 60 * SECOND;

/// Before the first visit of each step.
pub(super) fn long_pauses(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let program = &subject.scenario.program;
    let claim = longest_claim(subject);
    let length_in = |block| {
        let claim = claim.filter(|_| has_rival(program, block));
        claim.max(shared_lease(program, block)).map(outlasting)
    };
    let lengths = Vec::from_iter(TriggerBlock::all(program).filter_map(|block| Some((block, length_in(block)?))));
    let longest = lengths.iter().map(|(_, length)| *length).max();
    let Some(longer) = longest.and_then(|length| subject.lengthened(length)) else {
        return Vec::new();
    };

    let probe = |(block, step)| {
        let (_, length) = lengths.iter().find(|(own, _)| *own == block)?;
        if matches!(subject.trace().request(step)?, Request::Sleep(_)) {
            return None;
        }
        let before = Point {
            side: Side::Before,
            step: subject.step_name(step)?,
        };
        Some(Probe {
            subject: Rc::clone(&longer),
            fault: Fault::Pause(before, *length),
            standard: ProbeStandard::Promises,
        })
    };
    subject.first_visits().into_iter().filter_map(probe).collect()
}

/// The next whole second or minute.
pub(super) fn outlasting(time: Millis) -> Millis {
    let unit = if time < MINUTE { SECOND } else { MINUTE };
    ((time / unit + 1) * unit).min(LONG_RESTART)
}

/// The longest age with which the program compares, and the time until a poll sees it.
fn longest_claim(subject: &ProbedText) -> Option<Millis> {
    let program = &subject.scenario.program;
    if !program.services.iter().any(Service::reads_clock) {
        return None;
    }
    let ages = timers_of(&subject.text).ages.into_iter();
    let age = ages.filter(|age| *age < LONG_RESTART).max()?;
    let periods = program.blocks().filter_map(|(kind, _)| match kind {
        TriggerKind::Every(period) if *period < LONG_RESTART => Some(*period),
        _ => None,
    });
    ValueFlow::of(program)
        .compares_times()
        .then(|| age + periods.max().unwrap_or(0))
}

/// True if another process can change the rows of a block. A pause stops all blocks of its own process.
fn has_rival(program: &Program, block: TriggerBlock) -> bool {
    let mut others = TriggerBlock::all(program);
    others.any(|other| {
        (other.service != block.service || block.service(program).instances > 1) && can_race(program, block, other)
    })
}

/// The time after which a queue gives the message of a silent receiver to another process.
fn shared_lease(program: &Program, block: TriggerBlock) -> Option<Millis> {
    let queue_of = |block: TriggerBlock| match *block.kind(program) {
        TriggerKind::Receive { queue, .. } => Some(queue),
        _ => None,
    };
    let queue = queue_of(block)?;
    let receivers = TriggerBlock::all(program).filter(|other| queue_of(*other) == Some(queue));
    let processes: u32 = receivers.map(|other| u32::from(other.service(program).instances)).sum();

    // A broker closes a silent connection within three heartbeats.
    let silence = program
        .product_of(queue)
        .and_then(|product| product.heartbeat)
        .map(|beat| 3 * beat);
    let rules = &program.queues[usize::from(queue)].rules;
    let leases = [rules.lease, rules.session, rules.ack_timeout, silence];
    leases
        .into_iter()
        .flatten()
        .filter(|lease| processes > 1 && *lease < LONG_RESTART)
        .max()
}
