//! Data lineage of a run: the rows and messages that the values of each step come from.
//!
//! It is found by running the program again, so sweeps and searches do not pay for it. The idea is that of Alvaro, Rosen and
//! Hellerstein, "Lineage-driven Fault Injection" (2015).

mod rows;
mod variables;

use super::kernel::{Budget, Kernel};
use super::run::Trace;
use super::trace::{EventKind, InstanceId};
use super::world::World;
use crate::base::fact::EventId;
use crate::base::sorting::Inserting;
use crate::model::program::{Relation, Request};
use std::collections::BTreeMap;
use variables::VariableRecorder;

/// A row, a message or a call to an outside party.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Entry {
    /// A table, a queue or an outside party.
    pub relation: Relation,
    /// As in [`crate::base::fact::Fact::identity`]; of a message its number.
    pub identity: u64,
}

impl Entry {
    pub fn message(queue: u16, number: u32) -> Entry {
        Entry {
            relation: Relation::Queue(queue),
            identity: u64::from(number),
        }
    }
}

/// An entry as it was at an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Source {
    /// `None`: before the run.
    pub at: Option<EventId>,
    pub entry: Entry,
}

/// The entries behind a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepSources {
    /// Entries that its arguments were computed from.
    pub arguments: Vec<Source>,
    /// The row of the innermost loop round that has one.
    pub round: Vec<Source>,
    /// The message or change that began its pass.
    pub trigger: Vec<Source>,
    /// The rows behind the result of a statement; none if no reply was sent.
    pub returned: Option<Vec<Entry>>,
    /// `insert … select`: each new row, and the rows that it was made of.
    pub copied: Vec<(Entry, Vec<Source>)>,
}

/// The sources of the steps and variables of one run.
#[derive(Clone, Debug, Default)]
pub struct Lineage {
    steps: BTreeMap<EventId, StepSources>,
    /// Sources of an instance's variables and prefetched messages, from an event on.
    held: BTreeMap<(InstanceId, EventId), Vec<Source>>,
    /// Dead letters and redriven messages, with the message that they were at first.
    pub moved: BTreeMap<Entry, Source>,
    /// Number of the events that it covers: those of a long run's beginning.
    pub events: EventId,
}

impl Lineage {
    /// Events that are run again at most.
    pub const EVENTS_MAX: u32 = crate::base::limits::JOURNEY_EVENTS;

    pub fn of(trace: &Trace) -> Lineage {
        let mut lineage = Lineage::default();
        let mut world = trace.world_at_start();
        let mut recorder = VariableRecorder::new(trace, &world);
        let budget = Budget::events(trace.budget().min(Lineage::EVENTS_MAX));
        let mut is_over = false;
        while !is_over {
            let mut kernel = Kernel {
                program: &trace.program,
                world: &mut world,
                recorder: &mut recorder,
                budget,
            };
            is_over = kernel.turn().is_some();
            // A trace has fewer events than its world only if it was taken before the end of its run.
            let events = world.events.min(trace.events.len() as EventId);
            for event in lineage.events..events {
                lineage.add_event(event, trace, &world, &mut recorder);
            }
            lineage.events = events;
            for instance in recorder.take_active() {
                let held = recorder.held(&world, instance);
                if let Some(last) = events.checked_sub(1) {
                    lineage.held.insert((instance, last), held);
                }
            }
        }
        lineage
    }

    pub fn step(&self, event: EventId) -> Option<&StepSources> {
        self.steps.get(&event)
    }

    /// Returns the sources of an instance's variables and prefetched messages between an event and the next one.
    pub fn held(&self, instance: InstanceId, event: EventId) -> &[Source] {
        let mut until = self.held.range((instance, 0)..=(instance, event));
        until.next_back().map_or(&[], |(_, sources)| sources)
    }

    fn add_event(&mut self, id: EventId, trace: &Trace, world: &World, recorder: &mut VariableRecorder<'_>) {
        let event = &trace.events[id as usize];
        self.steps
            .extend(recorder.add_event(id, world).map(|sources| (id, sources)));
        let moves = match event.kind {
            EventKind::Exhausted { .. } | EventKind::Expired { .. } | EventKind::Overflowed { .. } => true,
            EventKind::Step { .. } => matches!(trace.request(id), Some(Request::Redrive { .. } | Request::Nack { .. })),
            _ => false,
        };
        for queue in (0..trace.program.queues.len() as u16).filter(|_| moves) {
            let moved = world.queue(queue).present();
            for message in moved.filter(|message| message.origin != (queue, message.number)) {
                self.moved
                    .entry(Entry::message(queue, message.number))
                    .or_insert(Source {
                        at: Some(id),
                        entry: Entry::message(message.origin.0, message.origin.1),
                    });
            }
        }
    }
}

impl Trace {
    /// The queue and the number with which a message was published, if it has been moved since.
    pub(crate) fn origin(&self, queue: u16, number: u64) -> Option<(u16, u64)> {
        let message = |entry: Entry| match entry.relation {
            Relation::Queue(queue) => Some((queue, entry.identity)),
            _ => None,
        };
        let origins = self.origins.get_or_init(|| {
            let moved = Lineage::of(self).moved.into_iter();
            moved
                .filter_map(|(place, from)| message(place).zip(message(from.entry)))
                .inserted()
        });
        origins.get(&(queue, number)).copied()
    }

    /// Returns the request of a step; none for other events and for lease renewals.
    pub fn request(&self, event: EventId) -> Option<&Request> {
        let event = self.events.get(event as usize)?;
        let (EventKind::Step { step, line, .. }
        | EventKind::Buffered { step, line, .. }
        | EventKind::GaveUp { step, line, .. }) = event.kind
        else {
            return None;
        };
        self.program.service_of(event.instance?)?.request(step, line)
    }

    /// Returns the row of a `Followed` event, as it was at its commit.
    pub fn followed(&self, event: EventId) -> Option<Source> {
        let EventKind::Followed {
            database,
            table,
            position,
        } = self.events.get(event as usize)?.kind
        else {
            return None;
        };
        let relation = Relation::Table { database, table };
        let fact = self.last.facts(relation).get((position as usize).checked_sub(1)?)?;
        Some(Source {
            at: (fact.stamp != crate::base::fact::INITIAL).then_some(fact.stamp.event),
            entry: Entry {
                relation,
                identity: fact.identity,
            },
        })
    }
}
