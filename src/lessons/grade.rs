//! An attempt at a step, its grade, and the right answer.

use super::Wording;
use crate::base::fact::EventId;
use crate::base::texts::{self, Language};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Attempt {
    /// Index among the answers of a bet.
    Answer(usize),
    /// The scenario with the learner's crash, number or repair.
    Text(String),
    /// A line of the step's scenario, from 1.
    Line(u32),
    /// Milliseconds or a count.
    Number(i64),
    /// The claim that an exercise needs the help of this system.
    Help(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Pending,
    Right,
    Wrong,
    /// The attempt cannot be judged: it has errors, changes the task, or has not begun.
    Refused,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grade {
    pub standing: Standing,
    /// The headline: "Not quite. Order 1003 …"
    pub status: Wording,
    /// The reply to this attempt; may be empty.
    pub detail: Wording,
    /// The run that the reply is about.
    pub scene: Option<Scene>,
    /// Index of the true answer of a bet.
    pub answer: Option<usize>,
    /// Number of changes in an exercise.
    pub changes: Option<u32>,
    /// The task was changed, and can be restored.
    pub can_restore: bool,
}

/// A run and a place in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    /// A complete scenario.
    pub text: String,
    /// `None`: the end of the run.
    pub event: Option<EventId>,
}

/// The right answer of a step, or one of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Solution {
    /// Index of the true answer of a bet.
    pub answer: Option<usize>,
    /// `None` for a step without a task.
    pub attempt: Option<Attempt>,
    pub words: Wording,
    /// The scenario that shows it.
    pub text: String,
}

impl Grade {
    pub(super) fn new(standing: Standing, status: Wording) -> Grade {
        Grade {
            standing,
            status,
            detail: Wording::default(),
            scene: None,
            answer: None,
            changes: None,
            can_restore: false,
        }
    }

    pub(super) fn right(result: Wording) -> Grade {
        let status = Wording::joined([Wording::of(texts::lesson_right), result]);
        Grade::new(Standing::Right, status)
    }

    /// A wrong attempt that may be repeated.
    pub(super) fn not_yet(result: Wording) -> Grade {
        let status = Wording::joined([Wording::of(texts::lesson_not_yet), result]);
        Grade::new(Standing::Wrong, status)
    }

    pub(super) fn refused<T: Into<String>>(reason: impl Fn(Language) -> T) -> Grade {
        Grade::new(Standing::Refused, Wording::of(reason))
    }

    /// A refusal of a text that changes the task.
    pub(super) fn altered<T: Into<String>>(reason: impl Fn(Language) -> T) -> Grade {
        Grade {
            can_restore: true,
            ..Grade::refused(reason)
        }
    }
}

impl Solution {
    pub(super) fn new(attempt: Attempt, words: Wording, text: String) -> Solution {
        Solution {
            answer: match attempt {
                Attempt::Answer(index) => Some(index),
                _ => None,
            },
            attempt: Some(attempt),
            words,
            text,
        }
    }
}
