//! Events that interrupt a pass: its process ended, or one of its steps failed.

use super::trace_query::TraceQuery;
use crate::describe::{self, StepWords, beside_noun};
use crate::expression::{ErrorClass, Failure};
use crate::fact::EventId;
use crate::program::{Program, Request, Side};
use crate::simulation::PassOutcome;
use crate::simulation::trace::{EventKind, InstanceId, StepOutcome};
use crate::texts::{self, Language};
use std::rc::Rc;

/// An interruption, as a main clause: "Relay crashed after publish and before mark".
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::verdict) enum Interruption {
    Crashed(InstanceId, SurroundingSteps),
    /// A clean stop, by `exit` or after a stop signal.
    Stopped(InstanceId, SurroundingSteps),
    /// Killed at the end of the grace period.
    Killed(InstanceId, SurroundingSteps),
    /// `fail`.
    GaveUp(InstanceId, SurroundingSteps),
    Failed(InstanceId, u16, Rc<Failure>),
    /// A call failed because the called service crashed while it handled the call.
    CalleeCrashed(InstanceId, u16, Box<Interruption>),
    RequestLost(InstanceId, u16),
    ReplyLost(InstanceId, u16),
    /// The caller stopped waiting (`within`).
    NoAnswer(InstanceId, u16),
}

/// The steps around an interruption, as far as the pass has them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::verdict) struct SurroundingSteps {
    pub after: Option<u16>,
    pub before: Option<u16>,
    /// A request that was in flight, and took effect later.
    pub during: Option<u16>,
}

impl Interruption {
    /// True if the clause begins with the process, so that "it" can follow.
    pub fn is_about_process(&self) -> bool {
        !matches!(self, Interruption::RequestLost(..) | Interruption::ReplyLost(..))
    }

    pub fn who(&self) -> InstanceId {
        match *self {
            Interruption::Crashed(who, _)
            | Interruption::Stopped(who, _)
            | Interruption::Killed(who, _)
            | Interruption::GaveUp(who, _)
            | Interruption::Failed(who, ..)
            | Interruption::CalleeCrashed(who, ..)
            | Interruption::RequestLost(who, _)
            | Interruption::ReplyLost(who, _)
            | Interruption::NoAnswer(who, _) => who,
        }
    }

    pub fn clause(&self, program: &Program, language: Language) -> String {
        let who = program.instance_name(self.who());
        let name = |step| step_words(program, self.who(), step).noun(language);
        let place = |steps_around: SurroundingSteps| match (steps_around.after.map(name), steps_around.before.map(name))
        {
            _ if let Some(step) = steps_around.during => beside_noun(Side::During, &name(step), language),
            (Some(after), Some(before)) => texts::place_between(language, &after, &before),
            (Some(after), None) => beside_noun(Side::After, &after, language),
            (None, Some(before)) => beside_noun(Side::Before, &before, language),
            (None, None) => String::new(),
        };
        let clause = match self {
            Interruption::Crashed(
                _,
                SurroundingSteps {
                    after: Some(after),
                    before: Some(before),
                    during: None,
                },
            ) => texts::why_crashed_between(language, &name(*after), &name(*before), &who),
            Interruption::Crashed(_, steps_around) => texts::why_crashed(language, &place(*steps_around), &who),
            Interruption::Stopped(_, steps_around) => texts::why_stopped(language, &place(*steps_around), &who),
            Interruption::Killed(_, steps_around) => texts::why_killed(language, &place(*steps_around), &who),
            Interruption::GaveUp(_, steps_around) => texts::why_gave_up(language, &place(*steps_around), &who),
            Interruption::Failed(_, step, failure) => {
                // The last class says nothing, its detail does.
                let error = match failure.class {
                    ErrorClass::Error if !failure.detail.is_empty() => failure.detail.to_string(),
                    class => describe::error(class, language).to_owned(),
                };
                texts::why_step_failed(language, &error, &name(*step), &who)
            }
            Interruption::CalleeCrashed(_, step, crash) => {
                texts::why_step_failed(language, &crash.clause(program, language), &name(*step), &who)
            }
            Interruption::RequestLost(_, step) => texts::why_request_lost(language, &name(*step), &who),
            Interruption::ReplyLost(_, step) => texts::why_reply_lost(language, &name(*step), &who),
            Interruption::NoAnswer(_, step) => texts::why_no_answer(language, &name(*step), &who),
        };
        // Without a place two spaces would remain.
        clause.split_whitespace().collect::<Vec<_>>().join(" ")
    }
}

fn steps(program: &Program, instance: InstanceId) -> impl Iterator<Item = &str> {
    let service = program.service_of(instance).into_iter();
    service.flat_map(|service| &service.steps).map(|step| &**step)
}

pub(super) fn step_name(program: &Program, instance: InstanceId, step: u16) -> &str {
    steps(program, instance).nth(usize::from(step)).unwrap_or_default()
}

pub(super) fn step_words(program: &Program, instance: InstanceId, step: u16) -> StepWords<'_> {
    StepWords::of(step_name(program, instance, step)).among(steps(program, instance))
}

impl TraceQuery<'_> {
    /// The name of a step's event.
    pub fn step_of(&self, id: EventId) -> Option<u16> {
        match self.event(id)?.kind {
            EventKind::Step { step, .. } | EventKind::Buffered { step, .. } | EventKind::GaveUp { step, .. } => {
                Some(step)
            }
            _ => None,
        }
    }

    /// The failure of a step, also if only its reply was lost.
    pub fn failure(&self, id: EventId) -> Option<Interruption> {
        let (who, step) = (self.who(id)?, self.step_of(id)?);
        if matches!(self.event(id)?.kind, EventKind::GaveUp { .. }) {
            return Some(Interruption::NoAnswer(who, step));
        }
        match self.outcome(id)? {
            StepOutcome::Failed(failure) => Some(match self.crash_of_callee(id) {
                Some(crash) => Interruption::CalleeCrashed(who, step, Box::new(crash)),
                None => Interruption::Failed(who, step, Rc::clone(failure)),
            }),
            StepOutcome::RequestLost { .. } => Some(Interruption::RequestLost(who, step)),
            StepOutcome::ReplyLost { .. } => Some(Interruption::ReplyLost(who, step)),
            StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held => None,
        }
    }

    /// The crash that ended the work on a call, in the called service or in one that it called.
    fn crash_of_callee(&self, call: EventId) -> Option<Interruption> {
        let callee = self.history.passes.iter().rfind(|pass| pass.call == Some(call))?;
        let last = *callee.steps.last()?;
        match self.interruption(last)?.0 {
            Interruption::CalleeCrashed(.., crash) => Some(*crash),
            crash @ (Interruption::Crashed(..) | Interruption::Killed(..)) => Some(crash),
            _ => None,
        }
    }

    /// The interruption of the pass of a step, at or after this step, and the event. None if the pass went on to its end.
    pub fn interruption(&self, step: EventId) -> Option<(Interruption, EventId)> {
        let pass = self.pass_at(step)?;
        let who = pass.instance;
        match pass.end {
            PassOutcome::ProcessEnded(end) => {
                let steps_around = self.surrounding_steps(step, end);
                let kind = match &self.event(end)?.kind {
                    crash if self.is_kill(crash) => Interruption::Killed,
                    EventKind::Crash { .. } => Interruption::Crashed,
                    _ => Interruption::Stopped,
                };
                Some((kind(who, steps_around), end))
            }
            PassOutcome::Failed(end) => {
                let mut steps = pass
                    .steps
                    .iter()
                    .copied()
                    .filter(|id| *id < end && self.step_of(*id).is_some());
                let last = steps.next_back();
                match last.and_then(|last| Some((self.failure(last)?, last))) {
                    Some(failed) => Some(failed),
                    None => Some((
                        Interruption::GaveUp(
                            who,
                            SurroundingSteps {
                                after: last.and_then(|last| self.step_of(last)),
                                ..SurroundingSteps::default()
                            },
                        ),
                        end,
                    )),
                }
            }
            PassOutcome::Done | PassOutcome::Running(_) => None,
        }
    }

    /// True for the crash by which a stop ends after its grace period.
    fn is_kill(&self, crash: &EventKind) -> bool {
        let EventKind::Crash {
            fault: Some(killed), ..
        } = crash
        else {
            return false;
        };
        let mut events = self.events.iter();
        events.any(|event| matches!(&event.kind, EventKind::StopRequested { fault, .. } if fault == killed))
    }

    /// The steps around the end of a process, in the pass of `step`.
    fn surrounding_steps(&self, step: EventId, end: EventId) -> SurroundingSteps {
        let pass = self.pass(step);
        let awaited = |id: &EventId| {
            // The result of an asynchronous publish comes beside the steps of the pass.
            let asynchronous = matches!(self.request(*id), Some(Request::Publish { asynchronous: true, .. }));
            !asynchronous
                || matches!(
                    self.event(*id).map(|event| &event.kind),
                    Some(EventKind::Buffered { .. })
                )
        };
        let last = pass.iter().copied().filter(|id| *id < end).rfind(awaited);
        // A request that was on its way took effect after the crash.
        let in_flight = pass.iter().copied().find(|id| *id > end);
        let under_way = in_flight.and_then(|id| self.step_of(id));
        let after = last.and_then(|last| self.step_of(last));
        let before = under_way.or_else(|| self.trace.next_step(last?));
        SurroundingSteps {
            after,
            during: under_way.filter(|_| in_flight.as_ref().is_some_and(awaited)),
            // In a loop, the next item has the same step.
            before: before.filter(|before| Some(*before) != after),
        }
    }
}
