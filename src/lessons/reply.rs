//! The reply to a false clause: the event at which the run departs from the learner's prediction.
//!
//! A sentence says only what the trace and the verdict show.

mod crash_points;

use super::observation::Observation;
use super::outcome::{OutcomeClause, RunClause};
use super::run::LessonRun;
use super::{Scene, Wording};
use crate::base::fact::EventId;
use crate::base::sentences::split_first;
use crate::base::texts;
use crate::judge::journey::{HopKind, Journeys};
use crate::judge::story::{Decisive, Story};
use crate::judge::verdict::{self, Verdict};
use crate::judge::why::Explainer;
use crate::model::program::FindingKind;

/// An event, and the part that it plays.
#[derive(Clone, Copy)]
struct Turn {
    event: EventId,
    /// A variant of the message `lesson-turn`.
    role: &'static str,
}

fn turn(role: &'static str, event: Option<EventId>) -> Option<Turn> {
    event.map(|event| Turn { event, role })
}

pub(super) fn to_clause(observation: &Observation, clause: OutcomeClause, spent: &mut u64) -> (Wording, Scene) {
    match clause {
        OutcomeClause::Run(clause) => to_run_clause(&observation.run, clause),
        OutcomeClause::Sweep(clause) => crash_points::reply(observation, clause, spent),
    }
}

pub(super) fn to_run_clause(run: &LessonRun, believed: RunClause) -> (Wording, Scene) {
    let events = Events::of(run);
    let turn = events.departure(believed).or_else(|| events.decisive());
    let believes_duplicate = believed == RunClause::Finding(FindingKind::Duplicate);
    let has_none = believes_duplicate && run.effects().is_some_and(|(count, _)| count == 0);
    let none = if has_none {
        Wording::of(texts::lesson_not_even_once)
    } else {
        Wording::default()
    };
    // The sentence of such an event does not give its cause, and the player already shows it.
    let needs_cause = turn.is_some_and(|turn| matches!(turn.role, "surplus" | "last" | "breach" | "decisive"));
    let told = needs_cause.then(|| cause(run)).flatten().unwrap_or_else(|| {
        Wording::of(|language| {
            let story = Story::new(&run.trace, &events.journeys, run.trace.faults(), language);
            match turn {
                Some(Turn { event, role }) => texts::lesson_turn(language, &story.sentence(event), role),
                None => story.end(&run.assessment, &[]).to_string(),
            }
        })
    });
    let reply = Wording::joined([denial(run, believed), none, told]);
    (reply, run.scene(turn.map(|turn| turn.event)))
}

/// Returns the cause of the worst finding, or why the faults did no harm. `None` for a run without faults and findings.
pub(super) fn cause(run: &LessonRun) -> Option<Wording> {
    if run.trace.faults().is_empty() && run.assessment.findings.is_empty() {
        return None;
    }
    let explanation = Decisive::explanation(&Explainer::new(&run.design.scenario, &run.trace), &run.assessment)?;
    let is_duplicate = run.assessment.verdict == Verdict::Broken(FindingKind::Duplicate);
    Some(Wording::of(|language| {
        let cause = explanation.conclusion(&run.trace.program, language);
        // Keeps the reply short: the first sentence names the decisive link.
        match is_duplicate {
            true => split_first(&cause).0.to_owned(),
            false => cause,
        }
    }))
}

/// Returns the event that breaks a promise or causes the breach: of a finding of this kind, or else of the worst.
pub(super) fn decisive_event(run: &LessonRun, kind: Option<FindingKind>) -> Option<EventId> {
    let mut assessment = run.assessment.clone();
    assessment
        .findings
        .retain(|finding| kind.is_none_or(|kind| finding.kind == kind));
    let decisive = Decisive::of(&run.design.scenario, &run.trace, &assessment);
    decisive.breach.or(decisive.cause)
}

/// States that the belief is false. For `healthy` the event that breaks the promise says so.
fn denial(run: &LessonRun, believed: RunClause) -> Wording {
    let effects = run.effects().map(|(_, count)| count).unwrap_or_default();
    Wording::of(|language| match believed {
        RunClause::Healthy => String::new(),
        RunClause::Broken => texts::lesson_not_broken(language).to_owned(),
        RunClause::Finding(kind) => texts::lesson_not_found(language, Verdict::Broken(kind).slug()).to_owned(),
        RunClause::Effects(count) => texts::lesson_other_count(language, &count, &effects.text(language)),
    })
}

/// Returns true for the findings of work that is not done.
fn is_missing(kind: FindingKind) -> bool {
    use FindingKind::{Blocked, DeadLettered, Lost, Stuck};
    matches!(kind, Lost | Stuck | Blocked | DeadLettered)
}

/// The events of a run that a reply can point at.
struct Events<'a> {
    run: &'a LessonRun,
    journeys: Journeys,
    /// Of the first promise that has effects; `None` for an initial row.
    effects: Vec<Option<EventId>>,
}

impl<'a> Events<'a> {
    fn of(run: &'a LessonRun) -> Events<'a> {
        Events {
            run,
            journeys: Journeys::of(&run.design.scenario, &run.trace),
            effects: verdict::effect_events(&run.design.scenario, &run.trace.last),
        }
    }

    fn departure(&self, believed: RunClause) -> Option<Turn> {
        let lacks_work = self.run.assessment.verdict.kind().is_some_and(is_missing);
        match believed {
            RunClause::Effects(count) if count < self.effects.len() => turn("surplus", self.effects[count]),
            RunClause::Healthy | RunClause::Broken => None,
            RunClause::Finding(FindingKind::Phantom) => self.cause(),
            _ if lacks_work => None,
            RunClause::Finding(kind) if is_missing(kind) => self.arrival(),
            RunClause::Finding(FindingKind::Duplicate) | RunClause::Effects(_) => {
                self.refusal().or_else(|| self.last_effect())
            }
            RunClause::Finding(_) => self.last_effect(),
        }
    }

    /// Returns the breach or the cause of the worst finding, or the step that saves a healthy run.
    fn decisive(&self) -> Option<Turn> {
        let LessonRun {
            design,
            trace,
            assessment,
        } = self.run;
        let explainer = Explainer::new(&design.scenario, trace).with_journeys(&self.journeys);
        let decisive = Decisive::explained(
            trace,
            assessment,
            Decisive::explanation(&explainer, assessment).as_ref(),
        );
        let found = turn("breach", decisive.breach).or(turn("decisive", decisive.cause));
        found.or_else(|| self.last_effect())
    }

    fn first_fault(&self) -> Option<EventId> {
        self.run.trace.struck.iter().flatten().min().copied()
    }

    /// Returns the event that concerns the item which the first fault hit; else the first after that fault; else the last.
    fn nearest_to_fault(&self, events: &[EventId]) -> Option<EventId> {
        let near = self.first_fault().and_then(|fault| {
            let hit = self.journeys.of_event(fault);
            let is_hit = |event: &&EventId| self.journeys.of_event(**event).iter().any(|item| hit.contains(item));
            events
                .iter()
                .find(is_hit)
                .or(events.iter().find(|event| **event >= fault))
        });
        near.or(events.last()).copied()
    }

    fn arrival(&self) -> Option<Turn> {
        let pairs = verdict::answers(&self.run.design.scenario, &self.run.trace.last);
        let event = self.nearest_to_fault(&Vec::from_iter(pairs.iter().filter_map(|pair| pair.effect)))?;
        let is_early = self.first_fault().is_some_and(|fault| event < fault);
        turn(if is_early { "arrived" } else { "arrival" }, Some(event))
    }

    fn cause(&self) -> Option<Turn> {
        let pairs = verdict::answers(&self.run.design.scenario, &self.run.trace.last);
        turn(
            "cause",
            self.nearest_to_fault(&Vec::from_iter(pairs.iter().filter_map(|pair| pair.cause))),
        )
    }

    fn refusal(&self) -> Option<Turn> {
        let refused = self.journeys.hops().iter().filter(|hop| hop.kind == HopKind::Refused);
        turn(
            "refusal",
            self.nearest_to_fault(&Vec::from_iter(refused.map(|hop| hop.event))),
        )
    }

    fn last_effect(&self) -> Option<Turn> {
        turn("last", *self.effects.last()?)
    }
}
