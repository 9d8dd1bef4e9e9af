//! The outage that the attempts of a message outlast.

use super::scale::DAY;
use crate::base::limits::CHECK_EVENTS;
use crate::base::value::Millis;
use crate::engine::simulation::run;
use crate::engine::simulation::trace::EventKind;
use crate::model::program::{Fault, FaultTime, Party, Point, Scenario, Side};

/// The time from the first attempt to the last, while the first party that the receiver of a queue needs is down. `None` if it needs none.
pub(super) fn outlasted(scenario: &Scenario, queue: &str) -> Option<Millis> {
    let program = &scenario.program;
    let usual = run(program, &[], CHECK_EVENTS);
    let (queue, _) = (0..).zip(&program.queues).find(|(_, schema)| *schema.name == *queue)?;
    let mut passes = usual.history().passes.iter();
    let pass = passes.find(|pass| pass.message.is_some_and(|(from, _)| from == queue))?;
    let outage = pass.steps.iter().find_map(|step| {
        let party = program.party_of(usual.request(*step)?)?;
        let before = Point {
            side: Side::Before,
            step: usual.step_name_of(*step)?,
        };
        let can_fail = matches!(party, Party::Database(_) | Party::Outside(_));
        can_fail.then(|| Fault::Down(program.party_name(party).clone(), FaultTime::Point(before), DAY))
    })?;

    let (_, wanted) = pass.message?;
    let trace = run(program, &[outage], CHECK_EVENTS);
    let deliveries = Vec::from_iter(trace.events.iter().filter(|event| {
        matches!(event.kind, EventKind::Delivery { queue: from, message, .. } if from == queue && u64::from(message) == wanted)
    }));
    let time = deliveries.last()?.at - deliveries.first()?.at;
    Some(if time < 1_000 { time } else { time / 1_000 * 1_000 })
}
