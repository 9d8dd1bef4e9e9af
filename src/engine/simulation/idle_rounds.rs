//! Skips the rounds of a poller that must find nothing, so that waiting costs no work.
//!
//! A pass that found nothing, and read neither the clock nor anything that has changed since, would only repeat itself. Its rounds are
//! counted up to the next entry that can change something. The last ones before it are executed, so the run stays exactly the same.
//! A skipped round also draws its `fresh` ids, if their values cannot matter (`fresh_ids`).

use super::agenda::AgendaEntry;
use super::kernel::Kernel;
use super::trace::InstanceId;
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
        let skipped = self.world.idle_period(self.program, &entry).and_then(|period| {
            let rounds = (self.next_change()? - self.world.longest_drawing_round() - now) / period - LAST_ROUNDS;
            (rounds > 0).then_some((rounds, period))
        });
        let Some((rounds, period)) = skipped else {
            let round = PollRound {
                changes: self.world.changes(),
                began: now,
                idle_for: None,
                drawn: Vec::new(),
            };
            self.world.poll_rounds.insert_mut(poller, round);
            return false;
        };
        if let Some((_, polls)) = &mut Rc::make_mut(&mut self.world.instance_mut(instance).idle)[usize::from(trigger)] {
            *polls = polls.saturating_add(u32::try_from(rounds).unwrap_or(u32::MAX));
        }
        self.world.draw_skipped_ids(poller, rounds);
        self.world.agenda.add_poll(now + rounds * period, entry);
        true
    }

    /// Notes that a round has ended without work and without an error.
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
        world.end_of_idling(self.program).into_iter().chain(until).min()
    }
}

impl World {
    /// The time of the first entry that can change something, or after which the run may come to rest.
    fn end_of_idling(&self, program: &Program) -> Option<Millis> {
        let mut last_void = None;
        for (key @ (at, _), entry) in self.agenda.entries() {
            if self.idle_period(program, entry).is_some() {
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
    fn changes(&self) -> u64 {
        let in_sql: u64 = self.databases.iter().map(|database| database.volatile_reads()).sum();
        u64::from(self.events - self.idle_events) + self.silent_changes + in_sql
    }

    /// The time from round to round, if this entry begins one that repeats the last.
    fn idle_period(&self, program: &Program, entry: &AgendaEntry) -> Option<Millis> {
        let &AgendaEntry::Fire {
            instance,
            trigger,
            life,
            ..
        } = entry
        else {
            return None;
        };
        let (state, round) = (self.instance(instance), self.poll_rounds.get(&(instance, trigger))?);
        let service = &program.services[usize::from(state.service)];
        let TriggerKind::Every(every) = service.triggers[usize::from(trigger)].kind else {
            return None;
        };
        let is_running = state.up && state.life == life && state.paused_until <= self.now;
        let is_same = round.changes == self.changes() && self.down.is_empty() && self.cuts.is_empty();
        round
            .idle_for
            .filter(|_| is_running && is_same)
            .map(|time| time.saturating_add(every.max(1)))
    }

    /// True if nothing is left but rounds that repeat their last one.
    pub(super) fn idles_for_ever(&self, program: &Program) -> bool {
        self.agenda
            .entries()
            .all(|(_, entry)| self.idle_period(program, entry).is_some())
    }
}

#[cfg(test)]
mod tests;
