//! Names the work that a run still repeats at its end.

use super::super::world::{RepeatedWork, Repetition, Tally, Watch, World};
use super::ROUNDS_MIN;
use crate::base::fact::EventId;
use crate::model::program::{Program, TriggerKind};

/// Deliveries of one message up to which a run is swept.
const SWEPT_DELIVERIES_MAX: u32 = 1_000;

/// Deliveries fill a run to its end if they have lasted this many times as long as what follows them.
const TAIL_PARTS: i64 = 20;

impl World {
    /// The actions that have been repeated up to now.
    pub(super) fn repeated<'w>(&self, watch: &'w Watch) -> impl Iterator<Item = &'w Tally> {
        let (now, is_at_rest) = (self.now, self.is_over() || self.is_quiescent());
        watch.actions.values().filter(move |tally| {
            let pause = now - tally.at;
            // The handlers of the last deliveries work on after the message is gone.
            let is_last_work = is_at_rest
                && matches!(tally.work, Some(RepeatedWork::Delivered(..)))
                && pause <= (tally.at - tally.began) / TAIL_PARTS;
            tally.rounds >= ROUNDS_MIN && (pause <= tally.every.saturating_mul(2) || is_last_work)
        })
    }

    /// True if the run has ended with the deliveries of one message, and they were too many to try a crash at each. Only a far limit
    /// ends them, if anything does: the four days of SQS, say.
    pub(crate) fn is_stalled(&self) -> bool {
        let Some(watch) = &self.watch else { return false };
        let mut long = self.repeated(watch).filter(|tally| tally.rounds > SWEPT_DELIVERIES_MAX);
        long.any(|tally| matches!(tally.work, Some(RepeatedWork::Delivered(..))))
    }

    /// True if the run has ended with the deliveries of one message, at a time at which its queue drops it.
    pub(crate) fn has_redelivered_until_expiry(&self, program: &Program) -> bool {
        let Some(RepeatedWork::Delivered(queue, _)) = self.repetition().map(|repetition| repetition.work) else {
            return false;
        };
        program.queues[usize::from(queue)]
            .rules
            .expires
            .is_some_and(|expires| expires <= self.now)
    }

    /// The line that has run most often, unless the run was stopped for another reason than its limit.
    pub(crate) fn busiest_line(&self, program: &Program) -> Option<Repetition> {
        if self.is_endless() || self.stopped_statement.is_some() {
            return None;
        }
        self.line_counts.busiest(program, self.now)
    }

    /// True if an input, a fault, the end of an outage or an expiry may still end the work that the run repeats.
    pub(crate) fn awaits_change(&self, program: &Program) -> bool {
        self.has_outage()
            || self
                .watch
                .as_ref()
                .is_none_or(|watch| self.waits_for_change(program, watch.first_sequence))
    }

    /// The event from which an endless run has only repeated itself.
    pub(crate) fn repeats_since(&self) -> Option<EventId> {
        Some(
            self.watch
                .as_ref()
                .filter(|watch| watch.is_endless && !watch.has_source)?
                .new_at,
        )
    }

    /// A poll that fails in each round. The run must be at rest: then nothing can change its result.
    pub(crate) fn failing_poll(&self, program: &Program) -> Option<Repetition> {
        self.failing_polls
            .iter()
            .find_map(|(&(instance, trigger), (line, failure))| {
                let service = program.service_of(instance).filter(|_| self.instance(instance).up)?;
                let TriggerKind::Every(every) = service.triggers[usize::from(trigger)].kind else {
                    return None;
                };
                Some(Repetition {
                    instance,
                    work: RepeatedWork::Failed(*line, failure.clone()),
                    every: Some(every),
                    failure: Some((*line, failure.clone())),
                    lasts_until: None,
                })
            })
    }

    /// The most telling work that a long run still repeats at its end.
    pub(crate) fn repetition(&self) -> Option<Repetition> {
        let watch = self.watch.as_ref()?;
        let all = || {
            self.repeated(watch)
                .filter_map(|tally| Some((tally, tally.work.as_ref()?)))
        };
        let (tally, work) = all().min_by_key(|(tally, work)| (work.rank(), tally.first))?;
        let service = |tally: &Tally| self.instance(tally.instance).service;
        let failure = all().find_map(|(other, work)| match work {
            RepeatedWork::Failed(line, failure) if service(other) == service(tally) => Some((*line, failure.clone())),
            _ => None,
        });
        // Work that comes in bursts has no period.
        let mean = (tally.at - tally.began) / i64::from(tally.rounds - 1);
        Some(Repetition {
            instance: tally.instance,
            work: work.clone(),
            every: Some(tally.every).filter(|last| *last >= mean / 2),
            failure,
            lasts_until: (!watch.is_endless).then_some(self.now),
        })
    }
}
