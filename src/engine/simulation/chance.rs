//! Keeps a run from resting while a poll that `random()` decides can still change something.
//!
//! The further rounds are tried on a copy of the world. If none has an effect, the run ends where it is: they add no events and no
//! crash points. Otherwise the run goes on by the usual rules.

mod paths;

use super::agenda::AgendaEntry;
use super::kernel::{Budget, Kernel};
use super::trace::InstanceId;
use super::world::{ExpectedChange, World};
use crate::base::value::Millis;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Program, TriggerKind};
use paths::ChancePaths;

/// Rounds without a change after which such a poll rests. They miss one of the 1,000 values of `random()` once in 22,000 runs.
const ROUNDS_MAX: i64 = 10_000;

/// Work after which it rests earlier.
const WORK_MAX: u64 = 2_000_000;

struct ChancePoller<'p> {
    instance: InstanceId,
    /// Begins its round.
    entry: AgendaEntry,
    period: Millis,
    paths: ChancePaths<'p>,
}

impl Kernel<'_> {
    /// For a quiescent run: true if a later round of a poll changes something.
    pub(super) fn awaits_chance(&mut self) -> bool {
        if self.program.settings.chance_decisions.is_empty() {
            return false;
        }
        if !self.world.expects_change() {
            let time = TrialRounds::of(self).time_to_change();
            self.world.expected_change = time.map(|time| ExpectedChange {
                epoch: self.world.idle_pollers.epoch,
                by: self.world.now.saturating_add(time),
            });
        }
        self.world.expects_change()
    }
}

impl World {
    /// True while the run waits for a round that is known to change something.
    pub(super) fn expects_change(&self) -> bool {
        self.expected_change
            .is_some_and(|change| change.epoch == self.idle_pollers.epoch && self.now <= change.by)
    }

    fn fact_count(&self, program: &Program) -> usize {
        program.relations().map(|relation| self.facts(relation).len()).sum()
    }

    /// Grows with each id, and so with each random number.
    fn draw_count(&self) -> u64 {
        let in_sql = self.databases.iter().map(|database| database.drawn_uuids());
        in_sql
            .chain(self.fresh.values().map(|count| count.unsigned_abs()))
            .fold(0, u64::wrapping_add)
    }
}

/// A copy of the world in which the pollers take turns, without their pauses.
struct TrialRounds<'p> {
    program: &'p Program,
    world: World,
    budget: Budget,
}

impl<'p> TrialRounds<'p> {
    fn of(kernel: &Kernel<'p>) -> TrialRounds<'p> {
        let world = World {
            watch: None,
            ..kernel.world.clone()
        };
        let work = world.work_done() + WORK_MAX;
        TrialRounds {
            program: kernel.program,
            world,
            budget: Budget { work, ..kernel.budget },
        }
    }

    /// Returns about the time until a poll changes a row, sends something or ends its process. `None` if none does.
    fn time_to_change(mut self) -> Option<Millis> {
        let mut pollers = Vec::from_iter(self.world.agenda.entries().filter_map(|(_, entry)| self.poller(entry)));
        let longest_period = pollers.iter().map(|poller| poller.period).max()?;
        let facts = self.world.fact_count(self.program);

        for round in 1..=ROUNDS_MAX {
            let mut has_new_memory = false;
            for poller in pollers.iter_mut().filter(|poller| !poller.paths.is_complete()) {
                let memory = self.world.instance(poller.instance).memory.clone();
                self.play(poller);
                let instance = self.world.instance(poller.instance);
                if !instance.up || self.world.fact_count(self.program) > facts {
                    return Some(longest_period.saturating_mul(round));
                }
                has_new_memory |= instance.memory != memory;
            }

            if has_new_memory {
                pollers.iter_mut().for_each(|poller| poller.paths.forget());
            }
            if self.world.work_done() >= self.budget.work || pollers.iter().all(|poller| poller.paths.is_complete()) {
                break;
            }
        }
        None
    }

    /// The polls of a process share its memory, so all take part if chance decides one of them.
    fn poller(&self, entry: &AgendaEntry) -> Option<ChancePoller<'p>> {
        let &AgendaEntry::Fire {
            instance,
            trigger,
            life,
            ..
        } = entry
        else {
            return None;
        };
        let state = self.world.instance(instance);
        let block = TriggerBlock {
            service: state.service,
            trigger,
        };
        let &TriggerKind::Every(period) = block.kind(self.program) else {
            return None;
        };

        let is_running = state.up && state.life == life;
        (is_running && polls_by_chance(self.program, state.service)).then(|| ChancePoller {
            instance,
            entry: entry.clone(),
            period: period.max(1),
            paths: ChancePaths::new(self.program),
        })
    }

    /// Plays one round.
    fn play(&mut self, poller: &mut ChancePoller<'p>) {
        let draws = self.world.draw_count();
        self.world.agenda.cancel(|_| true);
        self.world.now = self.world.now.max(self.world.instance(poller.instance).paused_until);

        let mut kernel = Kernel {
            program: self.program,
            world: &mut self.world,
            recorder: &mut poller.paths,
            budget: self.budget,
        };
        kernel.execute_due(poller.entry.clone());
        while kernel.world.instance(poller.instance).up
            && let Some((at, entry)) = kernel
                .world
                .agenda
                .pop()
                .filter(|(_, entry)| !matches!(entry, AgendaEntry::Fire { .. }))
            && kernel.world.work_done() < self.budget.work
        {
            kernel.world.now = at;
            kernel.execute_due(entry);
        }

        poller.paths.end_round(self.world.draw_count() != draws);
    }
}

fn polls_by_chance(program: &Program, service: u16) -> bool {
    let places = program
        .settings
        .chance_decisions
        .iter()
        .filter(|(number, _)| *number == service);
    places
        .filter_map(|(_, pc)| TriggerBlock::at(program, service, *pc))
        .any(|block| block.polls(program))
}
