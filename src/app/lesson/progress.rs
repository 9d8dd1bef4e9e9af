//! The steps that the reader has done, as the browser stores them.

use crate::app::core::command::{Command, Effect, Preference};
use crate::catalog::challenges;
use crate::export::link::learning::LessonSource;
use crate::lessons::Lesson;
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgressMark {
    Done,
    /// A wrong bet that has not come back yet.
    Missed,
}

impl ProgressMark {
    /// As stored, and as a class name.
    pub fn slug(self) -> &'static str {
        match self {
            ProgressMark::Done => "done",
            ProgressMark::Missed => "missed",
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Progress {
    /// Each step has a key of its own, so that two tabs do not overwrite each other's steps.
    marks: BTreeMap<String, ProgressMark>,
    /// Fewest changes with which each exercise was solved.
    bests: BTreeMap<String, u32>,
}

/// Id of the built-in lesson whose steps are the exercises.
pub(super) const EXERCISES: &str = "exercises";

pub(super) fn is_exercises(source: &LessonSource) -> bool {
    matches!(source, LessonSource::BuiltIn(id) if id == EXERCISES)
}

/// A trainer's lesson may have the id of a built-in one.
fn key(source: &LessonSource, lesson: &Lesson, step: usize) -> String {
    let own = if matches!(source, LessonSource::Text(_)) {
        "own/"
    } else {
        ""
    };
    format!("{own}{}/{}", lesson.id, lesson.steps[step].id)
}

fn store(preference: Preference) -> Command {
    Command::Do(Effect::Store(preference))
}

impl Progress {
    pub(super) fn new(bests: BTreeMap<String, u32>) -> Progress {
        Progress {
            marks: BTreeMap::new(),
            bests,
        }
    }

    /// Takes the keys and values of earlier [`Preference::Step`]s.
    pub fn restore(&mut self, stored: Vec<(String, String)>) {
        for (key, value) in stored {
            if let Some(mark) = [ProgressMark::Done, ProgressMark::Missed]
                .into_iter()
                .find(|mark| mark.slug() == value)
            {
                self.marks.insert(key, mark);
            }
        }
    }

    /// One for each step.
    pub(super) fn marks(&self, source: &LessonSource, lesson: &Lesson) -> Vec<Option<ProgressMark>> {
        let mark = |step: usize| match is_exercises(source) {
            true => self.best(&lesson.steps[step].id).map(|_| ProgressMark::Done),
            false => self.marks.get(&key(source, lesson, step)).copied(),
        };
        (0..lesson.steps.len()).map(mark).collect()
    }

    pub(super) fn set(&mut self, source: &LessonSource, lesson: &Lesson, step: usize, mark: ProgressMark) -> Command {
        let key = key(source, lesson, step);
        self.marks.insert(key.clone(), mark);
        store(Preference::Step(key, Some(mark.slug())))
    }

    pub(super) fn best(&self, exercise: &str) -> Option<u32> {
        self.bests.get(exercise).copied()
    }

    pub(super) fn improve(&mut self, exercise: &'static str, changes: u32) -> Option<Command> {
        self.best(exercise).is_none_or(|best| changes < best).then(|| {
            self.bests.insert(exercise.to_owned(), changes);
            store(Preference::Best(exercise, Some(changes)))
        })
    }

    pub(super) fn reset(&mut self, source: &LessonSource, lesson: &Lesson) -> Vec<Command> {
        if is_exercises(source) {
            self.bests.clear();
            let forget = |exercise: &challenges::Challenge| store(Preference::Best(exercise.id, None));
            return challenges::all().iter().map(forget).collect();
        }
        let keys = (0..lesson.steps.len()).map(|step| key(source, lesson, step));
        let known = keys.filter(|key| self.marks.remove(key).is_some());
        known.map(|key| store(Preference::Step(key, None))).collect()
    }
}
