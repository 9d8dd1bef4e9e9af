//! Recording: the kernel numbers events, reports crash points, and counts idle polls.

use super::kernel::Kernel;
use super::trace::{CrashPoint, Event, EventKind, InstanceId};
use super::world::IdlePollers;
use crate::base::fact::{EventId, Stamp};
use crate::model::program::{Point, Side, StepName};
use std::rc::Rc;

impl Kernel<'_> {
    /// Records an event at this instant and returns its number.
    pub(super) fn record(&mut self, instance: Option<InstanceId>, cause: Option<EventId>, kind: EventKind) -> EventId {
        let now = self.world.now;
        self.record_event(Event {
            at: now,
            sent_at: now,
            replied_at: None,
            cause,
            instance,
            kind,
        })
    }

    /// As [`Kernel::record`]; the event becomes the instance's last one.
    pub(super) fn record_for(&mut self, instance: InstanceId, cause: Option<EventId>, kind: EventKind) -> EventId {
        let event = self.record(Some(instance), cause, kind);
        self.set_instance_event(instance, event);
        event
    }

    pub(super) fn set_instance_event(&mut self, instance: InstanceId, event: EventId) {
        let state = self.world.instance_mut(instance);
        state.last_event = Some(event);
        state.end_idling();
    }

    pub(super) fn record_event(&mut self, event: Event) -> EventId {
        self.end_idle_stretch();
        self.record_read(event)
    }

    /// Records an event that changes nothing.
    pub(super) fn record_read(&mut self, event: Event) -> EventId {
        self.watch_event(&event);
        let id = self.world.events;
        self.world.events += 1;
        if self.skips_retries() {
            self.note_futile_event(&event);
        }
        self.recorder.event(event);
        id
    }

    /// Records a change: a poll may find work now.
    pub(super) fn end_idle_stretch(&mut self) {
        self.world.idle_pollers = IdlePollers {
            epoch: self.world.idle_pollers.epoch + 1,
            pollers: 0,
        };
    }

    /// Counts a poller that has changed nothing since the last change, once.
    pub(super) fn count_idle_poller(&mut self, instance: InstanceId, trigger: u16) {
        let epoch = self.world.idle_pollers.epoch + 1;
        let state = self.world.instance_mut(instance);
        if state.idle_epoch[usize::from(trigger)] != epoch {
            Rc::make_mut(&mut state.idle_epoch)[usize::from(trigger)] = epoch;
            self.world.idle_pollers.pollers += 1;
        }
    }

    /// Records a poll that found no work, as part of an `Idle` event.
    pub(super) fn record_idle(&mut self, instance: InstanceId, trigger: u16) {
        let (now, events) = (self.world.now, self.world.events);
        let state = self.world.instance_mut(instance);
        let (event, polls) = match state.idle[usize::from(trigger)] {
            Some((event, polls)) => (event, polls.saturating_add(1)),
            None => (events, 1),
        };
        Rc::make_mut(&mut state.idle)[usize::from(trigger)] = Some((event, polls));
        let cause = state.last_event;
        if polls == 1 {
            self.world.idle_events += 1;
            self.record_read(Event {
                at: now,
                sent_at: now,
                replied_at: None,
                cause,
                instance: Some(instance),
                kind: EventKind::Idle { polls, until: now },
            });
        } else {
            self.recorder.idle(event, polls, now);
        }
    }

    /// Stamp of the event that is recorded next.
    pub(super) fn stamp(&self) -> Stamp {
        Stamp {
            event: self.world.events,
            at: self.world.now,
        }
    }

    /// Stamp of the last recorded event.
    pub(super) fn stamp_of_last(&self) -> Stamp {
        Stamp {
            event: self.world.events.saturating_sub(1),
            at: self.world.now,
        }
    }

    pub(super) fn record_crash_point(&mut self, instance: InstanceId, side: Side, step: u16, visit: u32, line: u32) {
        let point = self.point(instance, side, step, visit);
        let after = self.world.events.checked_sub(1);
        self.recorder.crash_point(CrashPoint {
            point,
            next: None,
            instance,
            at: self.world.now,
            after,
            line,
        });
    }

    pub(super) fn point(&self, instance: InstanceId, side: Side, step: u16, visit: u32) -> Point {
        let state = self.world.instance(instance);
        let service = &self.program.services[usize::from(state.service)];
        Point {
            side,
            step: StepName {
                service: service.name.clone(),
                instance: state.number,
                step: service.steps[usize::from(step)].clone(),
                visit,
            },
        }
    }
}
