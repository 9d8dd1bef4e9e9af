//! Skips the rounds of a poller that must find nothing, so that waiting costs no work.
//!
//! A pass that found nothing, and read nothing that has changed since, would only repeat itself. Its rounds are counted up to the next
//! entry that can change something, or until a comparison with the clock gets another result. The last ones before that are executed,
//! so the run stays exactly the same. During an outage, a pass must have repeated itself once: its first failure can take another time.
//! A skipped round also draws its `fresh` ids, if their values cannot matter (`fresh_ids`).

use super::agenda::AgendaEntry;
use super::kernel::Kernel;
use super::trace::{InstanceId, Party};
use super::world::{PollRound, World};
use crate::base::value::{Millis, Name};
use crate::model::program::{Program, TriggerKind};
use std::rc::Rc;

/// Whole rounds that are executed before the next change. They restore the order among simultaneous rounds.
const LAST_ROUNDS: Millis = 1;

impl Kernel<'_> {
    /// Begins the round of a poller, or puts it off. Returns true if it was put off.
    pub(super) fn skip_idle_rounds(&mut self, instance: InstanceId, trigger: u16, life: u32) -> bool {
        let (now, poller) = (self.world.now, (instance, trigger));
        let entry = AgendaEntry::Fire {
            instance,
            trigger,
            life,
            round: 1,
        };
        let Some((rounds, period)) = self.rounds_to_skip(poller, &entry, 1) else {
            return false;
        };
        if let Some((_, polls)) = &mut Rc::make_mut(&mut self.world.instance_mut(instance).idle)[usize::from(trigger)] {
            *polls = polls.saturating_add(u32::try_from(rounds).unwrap_or(u32::MAX));
        }
        self.world.draw_skipped_ids(poller, rounds);
        self.world.agenda.add_poll(now + rounds * period, entry);
        true
    }

    /// Returns the number of rounds to skip, and their period. The number is a multiple of `cycle`.
    /// If no round can be skipped, it records the start of a new round and returns `None`.
    pub(super) fn rounds_to_skip(
        &mut self,
        poller: (InstanceId, u16),
        entry: &AgendaEntry,
        cycle: i64,
    ) -> Option<(i64, Millis)> {
        let (now, changes) = (self.world.now, self.world.changes());
        if let Some(period) = self.world.idle_period(self.program, entry)
            && let Some(next_change) = self.next_change()
        {
            // If only idle polls remain, an abridged run skips its last rounds, too.
            let is_over = self.program.settings.is_abridged && self.world.idles_for_ever(self.program);
            let last_rounds = if is_over { -1 } else { LAST_ROUNDS };
            let rounds = (next_change - self.world.longest_drawing_round() - now) / period - last_rounds;
            if rounds >= cycle {
                return Some((rounds - rounds % cycle, period));
            }
        }
        let last = self
            .world
            .poll_rounds
            .get(&poller)
            .filter(|last| last.changes == changes);
        let round = PollRound {
            changes,
            last_took: last.and_then(|last| last.idle_for),
            began: now,
            idle_for: None,
            drawn: Vec::new(),
        };
        self.world.poll_rounds.insert_mut(poller, round);
        None
    }

    /// Notes that a round has ended without work.
    pub(super) fn note_idle_round(&mut self, instance: InstanceId, trigger: u16) {
        let (now, poller) = (self.world.now, (instance, trigger));
        let Some(round) = self.world.poll_rounds.get(&poller) else {
            return;
        };
        if !round.drawn.is_empty() && self.may_find_work_by_id(poller, &round.drawn) {
            return;
        }
        if let Some(round) = self.world.poll_rounds.get_mut(&poller) {
            round.idle_for = Some(now - round.began);
        }
    }

    pub(super) fn note_drawn_ids(&mut self, instance: InstanceId, trigger: u16, prefixes: Vec<Name>) {
        if let Some(round) = self.world.poll_rounds.get_mut(&(instance, trigger)) {
            round.drawn.extend(prefixes);
        }
    }

    /// The time of the first entry that is no idle round, or the end of the run. `None` where every round counts or `outlook` thins them.
    fn next_change(&self) -> Option<Millis> {
        let world = &*self.world;
        if world.watch.is_some() {
            return None;
        }
        let until = self
            .program
            .until
            .and_then(|until| until.checked_mul(self.budget.times_until));
        let ends = [world.end_of_idling(self.program), world.clock_matters_at(), until];
        ends.into_iter().flatten().min()
    }
}

impl World {
    /// The time of the first entry that can change something, or after which the run may come to rest.
    fn end_of_idling(&self, program: &Program) -> Option<Millis> {
        let mut last_void = None;
        for (key @ (at, _), entry) in self.agenda.entries() {
            // Each retry leaves a timer of its delivery behind.
            let is_left_behind = matches!(entry, AgendaEntry::AckTimeout { .. }) && self.is_void(entry);
            if self.idle_period(program, entry).is_some() || is_left_behind && program.settings.is_abridged {
                continue;
            }
            if !self.agenda.is_work(key) {
                return last_void.or(Some(at));
            }
            // Each acknowledged delivery leaves one of these behind.
            if !(matches!(entry, AgendaEntry::LeaseEnds { .. }) && self.is_void(entry)) {
                return Some(at);
            }
            last_void = Some(at);
        }
        last_void
    }

    /// A round that meets the next change may keep its id, so all skipped ids must lie before its beginning.
    fn longest_drawing_round(&self) -> Millis {
        if self.fresh.is_empty() {
            return 0;
        }
        let drawing = self.poll_rounds.values().filter(|round| !round.drawn.is_empty());
        drawing.filter_map(|round| round.idle_for).max().unwrap_or(0)
    }

    fn draw_skipped_ids(&mut self, poller: (InstanceId, u16), rounds: i64) {
        for prefix in self.poll_rounds.get(&poller).into_iter().flat_map(|round| &round.drawn) {
            if let Some(counter) = self.fresh.get_mut(prefix) {
                *counter = counter.saturating_add(rounds);
            }
        }
    }

    /// Grows with everything that can give the next round of a poller another result.
    pub(super) fn changes(&self) -> u64 {
        let in_sql: u64 = self.databases.iter().map(|database| database.volatile_reads()).sum();
        u64::from(self.events - self.idle_events) + self.silent_changes + in_sql
    }

    /// The time from round to round, if this entry begins one that repeats the last.
    fn idle_period(&self, program: &Program, entry: &AgendaEntry) -> Option<Millis> {
        let ((instance, trigger), life) = match *entry {
            AgendaEntry::Fire {
                instance,
                trigger,
                life,
                ..
            } => ((instance, trigger), Some(life)),
            AgendaEntry::Ask { task } => (self.resting(task)?, None),
            _ => return None,
        };
        let (state, round) = (self.instance(instance), self.poll_rounds.get(&(instance, trigger))?);
        let service = &program.services[usize::from(state.service)];
        let pause = match service.triggers[usize::from(trigger)].kind {
            TriggerKind::Every(every) => every.max(1),
            // The round of a retry includes its rest.
            _ => 0,
        };
        let is_running = state.up && life.is_none_or(|life| state.life == life) && state.paused_until <= self.now;
        let is_steady = !self.has_unreachable_party() || round.last_took == round.idle_for;
        let is_same = round.changes == self.changes() && is_steady;
        round
            .idle_for
            .filter(|_| is_running && is_same)
            .map(|time| time.saturating_add(pause))
    }

    /// True if nothing is left but rounds that repeat their last one.
    pub(super) fn idles_for_ever(&self, program: &Program) -> bool {
        let mut entries = self.agenda.entries();
        self.clock_matters_at().is_none() && entries.all(|(_, entry)| self.idle_period(program, entry).is_some())
    }

    /// Call it when a fault is about to end. Returns the time until which nothing would happen if the fault went on.
    pub(super) fn idles_in_fault_until(&self, program: &Program) -> Millis {
        let mut changes = self.agenda.entries().filter(|((at, _), entry)| {
            let waits_for_pause = self
                .process_of(entry)
                .is_some_and(|process| *at <= self.instance(process).paused_until);
            let is_idle = self.idle_period(program, entry).is_some() || self.awaits_futile_reply(entry);
            !waits_for_pause && !is_idle && !self.is_void(entry)
        });
        // The first one ends the fault, or comes no later.
        let next = changes.nth(1).map(|((at, _), _)| at);
        next.into_iter()
            .chain(self.clock_matters_at())
            .fold(self.spared_timeout, Millis::min)
    }

    /// No statement looks at the clock of a database that is down.
    fn clock_matters_at(&self) -> Option<Millis> {
        let databases = (0..).zip(&self.databases);
        databases
            .filter(|(number, _)| self.down.iter().all(|down| down.party != Party::Database(*number)))
            .filter_map(|(_, database)| database.clock_matters_at())
            .min()
    }
}

#[cfg(test)]
mod tests;
