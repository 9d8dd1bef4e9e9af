//! Continues a run far beyond its `until`, to see whether it stays as it is.
//!
//! While a poller finds nothing, its rounds are thinned out: each gap is a quarter of the time since the last change. So a year takes
//! about 70 polls, and a limit such as `interval '7 days'` takes effect, at most a quarter late.

use super::agenda::AgendaEntry;
use super::kernel::{Budget, Kernel};
use super::recorder::NullRecorder;
use super::trace::{Ended, InstanceId};
use super::world::{Repetition, Watch, World};
use crate::base::limits::{OUTLOOK_DAYS, OUTLOOK_EVENTS, REPEATED_EVENTS};
use crate::base::value::Millis;
use crate::model::program::{Program, Service, TriggerKind};
use std::collections::BTreeMap;

const HORIZON: Millis = OUTLOOK_DAYS * 24 * 3_600_000;

/// The time since the last change is this many times the gap between two polls that find nothing.
const GAPS: Millis = 4;

/// While a process is paused, the run is continued for up to this many further stretches of [`OUTLOOK_EVENTS`].
const PAUSE_STRETCHES: u32 = 50;

/// The later course of a run.
pub(crate) struct Outlook<'p> {
    program: &'p Program,
    reads_clock: bool,
    pub world: World,
    /// The run has come to rest, or only idles.
    pub is_calm: bool,
    /// Time of the last change.
    pub changed_at: Millis,
    /// Stretch without a change that began then.
    epoch: u64,
    /// For each poll that was put off: the time at which it was due, and its period.
    postponed: BTreeMap<(InstanceId, u16), (Millis, Millis)>,
}

impl<'p> Outlook<'p> {
    /// `None` if nothing can happen any more.
    pub fn of(program: &'p Program, world: &World) -> Option<Outlook<'p>> {
        let reads_clock = program.services.iter().any(Service::reads_clock);
        if world.is_quiescent() && (!reads_clock || world.idles_for_ever(program)) {
            return None;
        }
        let mut outlook = Outlook {
            program,
            reads_clock,
            world: world.clone(),
            is_calm: false,
            changed_at: world.now,
            epoch: world.idle_pollers.epoch,
            postponed: BTreeMap::new(),
        };
        // Under an `until` a counter may number the items of a source that runs on, so all values count as new.
        outlook.world.watch = Some(Watch::new(world.events, world.agenda.sequence(), Default::default()));
        outlook.advance(world.events.max(OUTLOOK_EVENTS));
        // A heartbeat must not use up the events before a paused process goes on.
        let mut was_paused = world.has_pause();
        for _ in 0..PAUSE_STRETCHES {
            if std::mem::replace(&mut was_paused, outlook.world.has_pause()) {
                outlook.advance(OUTLOOK_EVENTS);
            }
        }
        if outlook.repetition().is_some() {
            // Shows whether it ends.
            outlook.advance(REPEATED_EVENTS);
        }
        Some(outlook)
    }

    /// Work that fails or is done again, and has not ended.
    pub fn repetition(&self) -> Option<Repetition> {
        if self.is_calm {
            return self.world.failing_poll(self.program);
        }
        let mut repetition = self.world.repetition().filter(Repetition::is_harmful)?;
        // A poll that waits for the clock may have come late.
        repetition
            .every
            .take_if(|_| self.reads_clock && repetition.lasts_until.is_some());
        Some(repetition)
    }

    fn advance(&mut self, events: u32) {
        let more = Budget::events(events);
        let budget = Budget {
            events: self.world.events.saturating_add(more.events),
            work: self.world.work_done().saturating_add(more.work),
            times_until: i64::MAX,
        };
        while !self.is_calm && !self.world.check_for_end(self.program) {
            while self.postpone_idle_poll() {}
            let mut kernel = Kernel {
                program: self.program,
                world: &mut self.world,
                recorder: &mut NullRecorder,
                budget,
            };
            match kernel.turn() {
                Some(Ended::Rest) => self.is_calm = true,
                Some(Ended::Until | Ended::Bound) => return,
                None if self.world.idle_pollers.epoch != self.epoch => self.resume_polls(),
                None => {
                    let is_late = self.world.now - self.changed_at > HORIZON;
                    self.is_calm = is_late || !self.reads_clock && self.world.is_quiescent();
                }
            }
        }
    }

    /// Returns true if the next entry was the round of an idle poller, and now comes later.
    fn postpone_idle_poll(&mut self) -> bool {
        let world = &mut self.world;
        let Some(((due, _), &AgendaEntry::Fire { instance, trigger, .. })) = world.agenda.entries().next() else {
            return false;
        };
        let state = world.instance(instance);
        let service = &self.program.services[usize::from(state.service)];
        let TriggerKind::Every(period @ 1..) = service.triggers[usize::from(trigger)].kind else {
            return false;
        };
        let is_idle = state.idle_epoch[usize::from(trigger)] == self.epoch + 1;
        let rounds = (due - self.changed_at) / GAPS / period;
        if self.postponed.remove(&(instance, trigger)).is_some() || !is_idle || rounds < 1 {
            return false;
        }
        if let Some((_, entry)) = world.agenda.pop() {
            world.agenda.add_poll(due + rounds * period, entry);
            self.postponed.insert((instance, trigger), (due, period));
        }
        true
    }

    /// Something has changed, so each poll that was put off comes at its next usual time.
    fn resume_polls(&mut self) {
        let world = &mut self.world;
        (self.epoch, self.changed_at) = (world.idle_pollers.epoch, world.now);
        for (poller, (due, period)) in std::mem::take(&mut self.postponed) {
            let is_own = |entry: &AgendaEntry| matches!(*entry, AgendaEntry::Fire { instance, trigger, .. } if (instance, trigger) == poller);
            let own = world
                .agenda
                .entries()
                .map(|(_, entry)| entry)
                .find(|entry| is_own(entry));
            if let Some(entry) = own.cloned() {
                world.agenda.cancel(is_own);
                let next = world.now + (due - world.now).rem_euclid(period);
                world.agenda.add_poll(next.max(due), entry);
            }
        }
    }
}
