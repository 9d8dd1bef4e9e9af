//! Plans an outage of each party that a receiver needs, where its queue limits the attempts.
//!
//! The outage lasts until a message has used up its attempts. If that takes more than ten minutes, it is not tried.

use super::long_pauses::outlasting;
use super::probe::{Probe, ProbeStandard, ProbedText};
use crate::base::fact::EventId;
use crate::engine::simulation::run;
use crate::engine::simulation::trace::{Event, EventKind};
use crate::model::program::{Fault, FaultTime, Party, Point, Side, TriggerKind};
use crate::search::doubt::LONG_RESTART;
use std::rc::Rc;

/// From the first request of the receiver to that party.
pub(super) fn outages(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let program = &subject.scenario.program;
    if program.queues.iter().all(|queue| queue.rules.attempts.is_none()) {
        return Vec::new();
    }
    let Some(longest) = subject.lengthened(LONG_RESTART) else {
        return Vec::new();
    };

    let (mut tried, mut probes) = (Vec::new(), Vec::new());
    for (block, step) in subject.first_visits() {
        let TriggerKind::Receive { queue, .. } = *block.kind(program) else {
            continue;
        };
        let schema = &program.queues[usize::from(queue)];
        let party = subject.trace().request(step).and_then(|own| program.party_of(own));
        // A broker that is down delivers nothing, and a service that is down receives nothing.
        let is_own = |party| party == Party::Broker(schema.broker) || party == Party::Service(block.service);
        if let Some(party) = party.filter(|party| schema.rules.attempts.is_some() && !is_own(*party))
            && !tried.contains(&(block, party))
        {
            tried.push((block, party));
            probes.extend(shortest_outage(subject, &longest, (queue, step), party));
        }
    }
    probes
}

fn shortest_outage(
    subject: &ProbedText,
    longest: &ProbedText,
    (queue, step): (u16, EventId),
    party: Party,
) -> Option<Probe> {
    let program = &longest.scenario.program;
    let before = Point {
        side: Side::Before,
        step: subject.step_name(step)?,
    };
    let outage = |length| {
        Fault::Down(
            program.party_name(party).clone(),
            FaultTime::Point(before.clone()),
            length,
        )
    };
    let trace = run(
        program,
        &longest.faults_with(&outage(LONG_RESTART)),
        longest.events_max(),
    );

    let begins_at = subject.trace().events[step as usize].sent_at;
    let exhausted = |event: &Event| match event.kind {
        EventKind::Exhausted { queue, .. } if event.at >= begins_at => Some((queue, event.at - begins_at)),
        _ => None,
    };
    let given_up = Vec::from_iter(trace.events.iter().filter_map(exhausted));
    let (_, after) = given_up
        .iter()
        .find(|(own, after)| *own == queue && *after < LONG_RESTART)?;
    let length = outlasting(*after);

    let mut costs = given_up.iter().filter(|(_, after)| *after <= length);
    let keeps_messages = costs.all(|(own, _)| program.queues[usize::from(*own)].has_dead_letter_queue());
    Some(Probe {
        subject: subject.lengthened(length)?,
        fault: outage(length),
        standard: ProbeStandard::Outage { queue, keeps_messages },
    })
}
