//! Finds the classes of events that a run has more often than the run without its fault.

use crate::base::fact::EventId;
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::{Event, EventKind, StepOutcome};
use crate::model::program::Program;
use std::collections::BTreeMap;

/// The class of an event. The two runs are compared by the number of events in each class.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum EventClass {
    Discarded,
    ClientChange(u16),
    Step {
        service: u16,
        step: u16,
        /// The step failed or found no row.
        is_empty: bool,
    },
    Other,
}

pub(super) struct Surplus<'a> {
    run: &'a Trace,
    counts: BTreeMap<EventClass, i32>,
}

impl<'a> Surplus<'a> {
    pub fn of(run: &'a Trace, other: &Trace) -> Surplus<'a> {
        let mut counts = BTreeMap::new();
        for event in &run.events {
            *counts.entry(EventClass::of(event, &run.program)).or_insert(0) += 1;
        }
        for event in &other.events {
            *counts.entry(EventClass::of(event, &run.program)).or_insert(0) -= 1;
        }
        Surplus { run, counts }
    }

    /// True if the class of an event is rarer in the other run.
    pub fn has(&self, id: EventId) -> bool {
        let class = EventClass::of(&self.run.events[id as usize], &self.run.program);
        self.counts[&class] > 0
    }
}

impl EventClass {
    fn of(event: &Event, program: &Program) -> EventClass {
        match &event.kind {
            EventKind::Discarded { .. } => EventClass::Discarded,
            EventKind::Client { change, .. } => EventClass::ClientChange(*change as u16),
            EventKind::Step { step, outcome, .. } => {
                let Some((service, ..)) = event.instance.and_then(|instance| program.process(instance)) else {
                    return EventClass::Other;
                };
                EventClass::Step {
                    service,
                    step: *step,
                    is_empty: matches!(outcome, StepOutcome::Failed(_) | StepOutcome::Rows(0)),
                }
            }
            _ => EventClass::Other,
        }
    }
}
