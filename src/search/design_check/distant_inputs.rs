//! Plans the runs in which a message is late, or a step is slow, until the next pass that writes the same row is over; up to ten minutes.
//!
//! Of the passes of one block, the first and the last are held up: a later write can cover the harm of all the others.

use super::long_pauses::outlasting;
use super::probe::{Probe, ProbeStandard, ProbedText};
use super::slow_step::{TimedPass, can_race, probes_of, shortest_timeout, timed_passes};
use super::trials::promises_order;
use crate::base::value::Millis;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, Relation};
use crate::search::doubt::LONG_RESTART;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A pass, and the later one that is to overtake it.
type Overtaking<'p, 't> = (&'p TimedPass<'t>, &'p TimedPass<'t>);

/// For a queue that promises no order. Under a promise of order, its next message counts as one for the same row.
pub(super) fn late_messages(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let (trace, settings) = (subject.trace(), &subject.scenario.program.settings);
    if !settings.queues.iter().any(|queue| queue.unordered) {
        return Vec::new();
    }
    let passes = timed_passes(subject);
    let queue_of = |timed: &TimedPass<'_>| timed.pass.message.map(|(queue, _)| queue);
    let mut pairs = at_same_row(subject, &passes, |late, _| queue_of(late).is_some());
    if promises_order(&subject.scenario) {
        let messages = Vec::from_iter(passes.iter().filter(|timed| queue_of(timed).is_some()));
        let neighbours = messages.iter().enumerate().filter_map(|(index, late)| {
            let mut later = messages[index + 1..].iter();
            Some((*late, *later.find(|next| queue_of(next) == queue_of(late))?))
        });
        pairs.extend(first_and_last(neighbours));
    }

    let mut faults = Vec::new();
    for (late, next) in pairs {
        let (queue, message) = late.pass.message.unwrap_or_default();
        let mut accepted = trace.last.facts(Relation::Queue(queue)).iter();
        if settings.queue(queue).unordered
            && let Some(fact) = accepted.find(|fact| fact.identity == message)
            && let Some(publish) = subject.step_name(fact.stamp.event)
        {
            let fault = Fault::Reorder(publish.into(), outlasting(next.ends_at - fact.stamp.at));
            if !faults.contains(&fault) {
                faults.push(fault);
            }
        }
    }
    let probe = |fault| Probe {
        subject: Rc::clone(subject),
        fault,
        standard: ProbeStandard::Promises,
    };
    lengthened(subject, faults.into_iter().map(probe).collect())
}

/// For the passes that are too far apart for `slow_step`.
pub(super) fn distant_races(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let (program, passes) = (&subject.scenario.program, timed_passes(subject));
    let near = shortest_timeout(subject) / 2;
    let pairs = at_same_row(subject, &passes, |slow, next| {
        slow.pass.steps.len() > 1 && next.ends_at - slow.begins_at > near && can_race(program, slow.block, next.block)
    });
    let probes = pairs
        .into_iter()
        .flat_map(|(slow, next)| probes_of(subject, slow, next.ends_at));
    lengthened(subject, probes.collect())
}

/// Pairs each pass with the next one that writes one of its rows.
fn at_same_row<'p, 't>(
    subject: &ProbedText,
    passes: &'p [TimedPass<'t>],
    is_wanted: impl Fn(&TimedPass<'_>, &TimedPass<'_>) -> bool,
) -> Vec<Overtaking<'p, 't>> {
    let history = subject.trace().history();
    let mut next_writer = BTreeMap::new();
    let mut pairs = Vec::new();
    for (index, timed) in passes.iter().enumerate().rev() {
        let steps = timed.pass.steps.iter().filter_map(|step| history.step(*step));
        let rows = steps.flat_map(|step| &step.changed);
        let writers = rows.filter_map(|row| next_writer.insert((row.relation, row.identity), index));
        let next = writers.filter(|writer| *writer != index).min();
        pairs.extend(next.map(|next| (timed, &passes[next])));
    }
    first_and_last(pairs.into_iter().rev().filter(|(one, next)| is_wanted(one, next)))
}

/// Of each block, among the pairs that are at most ten minutes apart.
fn first_and_last<'p, 't>(pairs: impl Iterator<Item = Overtaking<'p, 't>>) -> Vec<Overtaking<'p, 't>> {
    let mut by_block: BTreeMap<TriggerBlock, Vec<Overtaking<'p, 't>>> = BTreeMap::new();
    for pair in pairs.filter(|(one, next)| next.ends_at - one.begins_at < LONG_RESTART) {
        let kept = by_block.entry(pair.0.block).or_default();
        kept.truncate(1);
        kept.push(pair);
    }
    by_block.into_values().flatten().collect()
}

fn lengthened(subject: &ProbedText, probes: Vec<Probe>) -> Vec<Probe> {
    let length = |probe: &Probe| -> Option<Millis> {
        match probe.fault {
            Fault::Delay(_, time) | Fault::Reorder(_, time) => Some(time),
            _ => None,
        }
    };
    let longest = probes.iter().filter_map(length).max();
    let Some(longer) = longest.and_then(|time| subject.lengthened(outlasting(time))) else {
        return Vec::new();
    };
    Vec::from_iter(probes.iter().map(|probe| probe.for_promises_in(Rc::clone(&longer))))
}
