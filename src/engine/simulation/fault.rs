//! Faults strike: crash, stop, pause, down and cut at a crash point or at a time; lose, refuse and delay at a request or its reply.
//!
//! Their effects are in `crash`, `shutdown`, `outage`, `cut` and `disorder`.

use super::kernel::Kernel;
use super::timing::{TIMEOUT, TRAVEL};
use super::world::{ArmedFault, ArmedSite, TaskId, TaskState};
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::value::Millis;
use crate::engine::invariant::Asserted;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{FaultKind, InstanceId, Party, Side, StepId};
use std::rc::Rc;

/// Outcome of a request on its way to its party.
pub(super) enum Arrival {
    Arrived,
    /// No answer comes.
    Lost {
        fault: u16,
    },
    /// The answer reaches the caller at `at`.
    Failed {
        failure: Failure,
        at: Millis,
    },
}

/// Effect of the faults at a crash point on the task that has reached it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FaultOutcome {
    Continue,
    /// The process died or froze.
    Interrupted,
}

impl Kernel<'_> {
    /// Lets the faults of this point strike. `task` is the one that has reached it.
    pub(super) fn strike_point(&mut self, task: TaskId, side: Side, step: u16, visit: u32) -> FaultOutcome {
        if self.world.armed.is_empty() {
            return FaultOutcome::Continue;
        }
        let Some(instance) = self.world.tasks.get(&task).asserted().map(|t| t.instance) else {
            return FaultOutcome::Interrupted;
        };
        let step = StepId { instance, step, visit };
        let here = ArmedSite::Point { side, step };
        let is_due = |index: &usize| self.world.struck[*index].is_none() && self.world.armed[*index].site == here;
        let mut due: Vec<usize> = (0..self.world.armed.len()).filter(is_due).collect();
        due.sort_shared_by_key(|index| self.world.armed[*index].precedence());
        for index in due {
            let (armed, fault) = (self.world.armed[index], index as u16);
            match armed.kind {
                FaultKind::Crash => {
                    self.crash(instance, Some(fault), armed.restart);
                    return FaultOutcome::Interrupted;
                }
                FaultKind::Pause => {
                    self.pause(instance, fault, armed.time);
                    return FaultOutcome::Interrupted;
                }
                FaultKind::Stop | FaultKind::Down | FaultKind::Cut => self.strike_target(fault),
                FaultKind::LoseRequest
                | FaultKind::LoseReply
                | FaultKind::Refuse
                | FaultKind::Delay
                | FaultKind::DeliverAgain
                | FaultKind::Reorder => {}
            }
            if self.world.tasks.get(&task).is_none_or(|t| t.state == TaskState::Orphan) {
                return FaultOutcome::Interrupted;
            }
        }
        FaultOutcome::Continue
    }

    /// Lets a fault strike the process or the parties that it names. Does nothing if the program lacks them.
    pub(super) fn strike_target(&mut self, fault: u16) {
        let armed = self.world.armed[usize::from(fault)];
        match (armed.process, armed.parties) {
            (Some(process), _) => self.request_stop(process, fault, armed.time, armed.restart),
            (None, Some((party, _))) if armed.kind == FaultKind::Down => self.go_down(party, fault, armed.time),
            (None, Some(parties)) => self.cut(parties, fault, armed.time),
            (None, None) => {}
        }
    }

    /// The fault of this kind that strikes a visit of a step, if any.
    pub(super) fn strikes_visit(&self, step: StepId, kind: FaultKind) -> Option<u16> {
        let hit = |(index, armed): &(usize, &ArmedFault)| match armed.site {
            ArmedSite::Visits {
                step: first,
                and_all_later,
            } => {
                let same = first.instance == step.instance && first.step == step.step;
                let visit = first.visit == step.visit || (and_all_later && step.visit > first.visit);
                same && visit && armed.kind == kind && (and_all_later || self.world.struck[*index].is_none())
            }
            _ => false,
        };
        self.world
            .armed
            .iter()
            .enumerate()
            .filter(hit)
            .min_by_key(|(_, armed)| armed.precedence())
            .map(|(index, _)| index as u16)
    }

    /// The delay of this visit's request.
    pub(super) fn delay_of(&mut self, step: StepId) -> Millis {
        let Some(fault) = self.strikes_visit(step, FaultKind::Delay) else {
            return 0;
        };
        self.note_strike(fault, self.world.events);
        self.world.armed[usize::from(fault)].time
    }

    /// Time at which a caller without an answer gives up; not before now.
    pub(super) fn timeout_at(&self, sent_at: Millis) -> Millis {
        sent_at.saturating_add(TIMEOUT).max(self.world.now + TRAVEL)
    }

    /// Outcome of a request that reaches its party now: the same for steps, asynchronous publishes and lease renewals.
    pub(super) fn arrival(
        &mut self,
        step: Option<StepId>,
        instance: InstanceId,
        party: Party,
        sent_at: Millis,
    ) -> Arrival {
        let strikes = |kernel: &Self, kind| step.and_then(|step| kernel.strikes_visit(step, kind));
        let now = self.world.now;
        if let Some(fault) = strikes(self, FaultKind::LoseRequest) {
            self.note_strike(fault, self.world.events);
            return Arrival::Lost { fault };
        }
        if let Some(fault) = self.cut_between(instance, party) {
            self.note_strike(fault, self.world.events);
            return Arrival::Lost { fault };
        }
        if let Some(down) = self.world.down.iter().find(|down| down.party == party) {
            // Sent before the party went down: whether it was handled is unknown to the caller.
            let (class, at) = match sent_at < down.since {
                true => (ErrorClass::Timeout, self.timeout_at(sent_at)),
                false => (ErrorClass::Unreachable, now + TRAVEL),
            };
            let failure = Failure::new(class, "the party is down");
            return Arrival::Failed { failure, at };
        }
        if let Some(fault) = strikes(self, FaultKind::Refuse) {
            self.note_strike(fault, self.world.events);
            let failure = Failure::new(ErrorClass::Refused, "refused");
            return Arrival::Failed {
                failure,
                at: now + TRAVEL,
            };
        }
        Arrival::Arrived
    }

    pub(super) fn note_strike(&mut self, fault: u16, event: EventId) {
        let struck = Rc::make_mut(&mut self.world.struck);
        struck[usize::from(fault)].get_or_insert(event);
    }
}
