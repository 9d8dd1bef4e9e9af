//! Explains why a run kept its promises: how the work went on after a fault, and what prevented a second effect.

mod recognised;

use super::Explanation;
use super::reason::{ReasonWithEvents, Survival, point};
use super::trace_query::TraceQuery;
use crate::expression::ErrorClass;
use crate::fact::EventId;
use crate::program::{Party, Relation, Request, TriggerKind};
use crate::simulation::trace::EventKind;
use crate::simulation::{Pass, PassOutcome, Trace};
use crate::sorting::Sorting;
use crate::sql::Statement;
use crate::value::Millis;

/// Explains a run without findings. The decisive event is what prevented the damage, such as the insert that an inbox refused.
pub fn why_healthy(trace: &Trace) -> Explanation {
    let survivor = Survivor {
        trace: &TraceQuery::new(trace),
    };
    let points = survivor.points();
    // The last sentence names the protection.
    let mut shown: Vec<EventId> = points
        .iter()
        .rev()
        .flat_map(|point| point.events.iter().copied())
        .collect();
    if let Some((_, others)) = shown.split_first_mut() {
        others.arrange();
    }
    shown.dedup();
    Explanation {
        events: shown,
        points,
        symptoms: Vec::new(),
    }
}

/// A statement that takes longer has waited for a lock.
const LOCK_WAIT: Millis = 100;

struct Survivor<'a, 's> {
    trace: &'a TraceQuery<'s>,
}

impl<'s> Survivor<'_, 's> {
    fn points(&self) -> Vec<ReasonWithEvents> {
        let mut strikes: Vec<EventId> = self.trace.trace.struck.iter().flatten().copied().collect();
        strikes.arrange();
        let first = strikes
            .iter()
            .copied()
            .find_map(|strike| Some((strike, self.interrupted(strike)?)));
        let Some((strike, (happened, pass))) = first else {
            let finished = strikes.first().and_then(|strike| self.harmless(*strike));
            let recognised = self.recognised(0).or(finished);
            return recognised
                .or_else(|| point(Survival::NothingFailed, Vec::new()))
                .into_iter()
                .collect();
        };
        let went_on = match pass {
            Some(pass) => self.went_on(pass, strike),
            None => self.waited_for_lock(strike),
        };
        let recognised = self.recognised(strike);
        [Some(happened), went_on, recognised].into_iter().flatten().collect()
    }

    /// The effect of a fault, and the pass that it interrupted.
    fn interrupted(&self, strike: EventId) -> Option<(ReasonWithEvents, Option<&'s Pass>)> {
        let trace = self.trace;
        let event = trace.event(strike)?;
        let happened = |step: EventId| {
            let failure = trace.failure(step)?;
            let happened = ReasonWithEvents::new(Survival::Happened(failure), vec![step]);
            Some((happened, trace.pass_at(step)))
        };
        match event.kind {
            EventKind::Crash { .. } => self.interrupted_by(strike),
            EventKind::StopRequested { .. } => {
                self.interrupted_by(trace.process_end(event.instance?, strike, EventId::MAX)?)
            }
            EventKind::Down {
                party: Party::Service(_),
                ..
            } => {
                let crashes = trace.since(strike).take_while(|(_, later)| later.at == event.at);
                let mut crashes =
                    crashes.filter(|(_, later)| matches!(later.kind, EventKind::Crash { fault: None, .. }));
                crashes.find_map(|(crash, _)| self.interrupted_by(crash))
            }
            EventKind::Pause { .. } => {
                let who = event.instance?;
                Some((ReasonWithEvents::new(Survival::Paused(who), vec![strike]), None))
            }
            EventKind::Step { step, .. } => happened(strike).or_else(|| {
                let delayed = Survival::Delayed((event.instance?, step));
                Some((ReasonWithEvents::new(delayed, vec![strike]), None))
            }),
            EventKind::Down { until, .. } | EventKind::Cut { until, .. } => {
                let failed = trace
                    .since(strike)
                    .take_while(|(_, event)| event.sent_at <= until)
                    .map(|(id, _)| id);
                let mut failed = failed.filter(|id| {
                    matches!(
                        trace.error_class(*id),
                        Some(ErrorClass::Unreachable | ErrorClass::Timeout)
                    )
                });
                happened(failed.next()?)
            }
            _ => None,
        }
    }

    /// The pass that the end of a process interrupted.
    fn interrupted_by(&self, end: EventId) -> Option<(ReasonWithEvents, Option<&'s Pass>)> {
        let trace = self.trace;
        let mut passes = trace.history.passes.iter();
        let pass = passes.find(|pass| pass.end == PassOutcome::ProcessEnded(end))?;
        let (happened, _) = trace.interruption(pass.steps.last().copied().or(pass.began_by)?)?;
        Some((
            ReasonWithEvents::new(Survival::Happened(happened), vec![end]),
            Some(pass),
        ))
    }

    /// A fault that interrupted nothing: the work was done, or a queue kept its messages.
    fn harmless(&self, strike: EventId) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let event = trace.event(strike)?;
        match event.kind {
            EventKind::Crash { .. } => point(Survival::Finished(event.instance?), vec![strike]),
            EventKind::StopRequested { .. } => point(Survival::FinishedBeforeStop(event.instance?), vec![strike]),
            EventKind::Down {
                party: Party::Service(service),
                until,
                ..
            } => {
                let triggers = &trace.program.services.get(usize::from(service))?.triggers;
                let queue = triggers.iter().find_map(|trigger| match trigger.kind {
                    TriggerKind::Receive { queue, .. } => Some(queue),
                    _ => None,
                });
                let mut later = trace.since(strike).filter(|(_, event)| event.at >= until);
                let delivered = later.find(
                    |(_, event)| matches!(event.kind, EventKind::Delivery { queue: of, .. } if Some(of) == queue),
                );
                match queue.zip(delivered) {
                    Some((queue, (delivery, _))) => point(Survival::Waited(Relation::Queue(queue)), vec![delivery]),
                    None => point(Survival::IdleWhenDown(Party::Service(service)), vec![strike]),
                }
            }
            EventKind::Down { party, .. } => point(Survival::NotNeeded(party), vec![strike]),
            _ => None,
        }
    }

    /// The attempt that finished the work of an interrupted pass.
    fn went_on(&self, pass: &'s Pass, strike: EventId) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let failed = trace.step_of(strike);
        let again = pass.steps.iter().copied().find(|id| {
            *id > strike && failed.is_some() && trace.step_of(*id) == failed && trace.failure(*id).is_none()
        });
        if let Some(again) = again {
            return point(Survival::TriedAgain((pass.instance, failed?)), vec![again]);
        }
        let mut later = trace.history.passes.iter().filter(|other| other.began_at() > strike);
        if let Some(message) = pass.message
            && let Some(next) = later.clone().find(|other| other.message == Some(message))
        {
            return point(Survival::DeliveredAgain, vec![next.began_by?]);
        }
        let followed = |pass: &Pass| match trace.event(pass.began_by?)?.kind {
            EventKind::Followed { position, .. } => Some(position),
            _ => None,
        };
        if let Some(position) = followed(pass)
            && let Some(next) = later
                .clone()
                .find(|other| followed(other) == Some(position) && other.instance == pass.instance)
        {
            return point(Survival::ReadAgain(pass.instance), vec![next.began_by?]);
        }
        if let Some(caller) = pass.caller.and_then(|caller| trace.history.passes.get(caller)) {
            return self.went_on(caller, trace.call_of(pass)?);
        }
        let touched: Vec<(Relation, u64)> = pass
            .steps
            .iter()
            .filter_map(|id| trace.history.step(*id))
            .flat_map(|step| {
                let changed = step.changed.iter().map(|row| (row.relation, row.identity));
                step.found.iter().copied().chain(changed)
            })
            .collect();
        let open = later.find_map(|other| {
            let finds = |id: &EventId| {
                trace
                    .history
                    .step(*id)
                    .is_some_and(|step| step.found.iter().any(|row| touched.contains(row)))
            };
            let look = other.steps.iter().copied().find(finds)?;
            let (place, _) = trace.touches(look)?;
            let work = other.steps.iter().copied().find(|id| *id > look).unwrap_or(look);
            Some((
                Survival::RowStillOpen((other.instance, trace.step_of(work)?), place),
                work,
            ))
        });
        if let Some((reason, work)) = open {
            return point(reason, vec![work]);
        }
        let committed = pass.steps.iter().any(|id| !trace.facts_of(*id).is_empty());
        let last = pass.steps.last()?;
        let in_transaction = match trace.request(*last) {
            Some(Request::Sql { statement, .. }) => match statement {
                Statement::Begin(_) => true,
                Statement::Commit | Statement::Rollback => false,
                _ => trace.is_in_transaction(*last),
            },
            _ => trace.is_in_transaction(*last),
        };
        match in_transaction && !committed {
            true => point(Survival::RolledBack, Vec::new()),
            false => None,
        }
    }

    /// Another process waited for the lock of a paused one.
    fn waited_for_lock(&self, strike: EventId) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let paused = trace.who(strike)?;
        trace.since(strike).find_map(|(id, event)| {
            let who = event.instance.filter(|who| *who != paused)?;
            let (place, _) = trace.touches(id)?;
            (event.at - event.sent_at > LOCK_WAIT)
                .then(|| ReasonWithEvents::new(Survival::WaitedForLock(who, paused, place), vec![id]))
        })
    }
}
