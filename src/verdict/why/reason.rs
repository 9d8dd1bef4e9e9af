//! The causes of findings, in words.

mod disorder;
mod loss;
mod obstacle;
mod repetition;
mod survival;

pub(in crate::verdict) use disorder::Disorder;
pub(in crate::verdict) use loss::Loss;
pub(in crate::verdict) use obstacle::Obstacle;
pub(in crate::verdict) use repetition::Repetition;
pub(in crate::verdict) use survival::Survival;

use super::interruption::{Interruption, step_name, step_words};
use crate::fact::EventId;
use crate::program::{Party, Program, Relation};
use crate::simulation::trace::InstanceId;
use crate::texts::{self, Language};
use crate::value::Millis;

/// One point of an explanation, and the events that show it, the decisive one first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::verdict) struct ReasonWithEvents {
    pub reason: Reason,
    pub events: Vec<EventId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::verdict) enum Reason {
    Repetition(Repetition),
    Loss(Loss),
    Disorder(Disorder),
    Obstacle(Obstacle),
    Survival(Survival),
    /// The outage that made a step of the other reasons fail, with its duration.
    Outage(Party, Millis),
}

/// A step and its instance.
pub(in crate::verdict) type Made = (InstanceId, u16);

impl ReasonWithEvents {
    pub fn new(reason: impl Into<Reason>, events: Vec<EventId>) -> ReasonWithEvents {
        ReasonWithEvents {
            reason: reason.into(),
            events,
        }
    }
}

/// A reason that was found.
pub(super) fn point(reason: impl Into<Reason>, events: Vec<EventId>) -> Option<ReasonWithEvents> {
    Some(ReasonWithEvents::new(reason, events))
}

impl Reason {
    pub fn sentence(&self, program: &Program, language: Language) -> String {
        ReasonWords { program, language }.sentence(self)
    }
}

impl From<Repetition> for Reason {
    fn from(reason: Repetition) -> Reason {
        Reason::Repetition(reason)
    }
}

impl From<Loss> for Reason {
    fn from(reason: Loss) -> Reason {
        Reason::Loss(reason)
    }
}

impl From<Disorder> for Reason {
    fn from(reason: Disorder) -> Reason {
        Reason::Disorder(reason)
    }
}

impl From<Obstacle> for Reason {
    fn from(reason: Obstacle) -> Reason {
        Reason::Obstacle(reason)
    }
}

impl From<Survival> for Reason {
    fn from(reason: Survival) -> Reason {
        Reason::Survival(reason)
    }
}

/// Names of the program in a language.
pub(in crate::verdict) struct ReasonWords<'a> {
    program: &'a Program,
    language: Language,
}

impl ReasonWords<'_> {
    fn sentence(&self, reason: &Reason) -> String {
        match reason {
            Reason::Repetition(reason) => reason.sentence(self),
            Reason::Loss(reason) => reason.sentence(self),
            Reason::Disorder(reason) => reason.sentence(self),
            Reason::Obstacle(reason) => reason.sentence(self),
            Reason::Survival(reason) => reason.sentence(self),
            Reason::Outage(party, time) => texts::why_outage(
                self.language,
                self.program.party_name(*party),
                &texts::duration(*time, self.language),
            ),
        }
    }

    fn name(&self, instance: &InstanceId) -> String {
        self.program.instance_name(*instance)
    }

    fn place(&self, relation: &Relation) -> String {
        self.program.relation_name(*relation)
    }

    /// A step in words, after a verb.
    fn step(&self, (who, step): &Made) -> String {
        step_words(self.program, *who, *step).object(self.language)
    }

    /// A step in words, after a preposition.
    fn step_noun(&self, (who, step): &Made) -> String {
        step_words(self.program, *who, *step).noun(self.language)
    }

    /// A step as the program names it, for brackets.
    fn step_name(&self, (who, step): &Made) -> &str {
        step_name(self.program, *who, *step)
    }

    fn clause(&self, interruption: &Interruption) -> String {
        interruption.clause(self.program, self.language)
    }

    /// The interruption that followed, as a sentence of its own.
    fn then(&self, sentence: String, then: Option<&Interruption>) -> String {
        match then {
            Some(then) => format!("{sentence} {}.", self.clause(then)),
            None => sentence,
        }
    }
}
