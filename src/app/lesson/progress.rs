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
    /// The marks and results that were reset. They can be restored while the page is open.
    reset_marks: BTreeMap<String, ProgressMark>,
    reset_bests: BTreeMap<String, u32>,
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
            bests,
            ..Progress::default()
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
            self.reset_bests.append(&mut self.bests);
            let forget = |exercise: &challenges::Challenge| store(Preference::Best(exercise.id, None));
            return challenges::all().iter().map(forget).collect();
        }
        let mut commands = Vec::new();
        for step in 0..lesson.steps.len() {
            if let Some((key, mark)) = self.marks.remove_entry(&key(source, lesson, step)) {
                self.reset_marks.insert(key.clone(), mark);
                commands.push(store(Preference::Step(key, None)));
            }
        }
        commands
    }

    pub(super) fn was_reset(&self, source: &LessonSource, lesson: &Lesson) -> bool {
        match is_exercises(source) {
            true => !self.reset_bests.is_empty(),
            false => (0..lesson.steps.len()).any(|step| self.reset_marks.contains_key(&key(source, lesson, step))),
        }
    }

    pub(super) fn undo_reset(&mut self, source: &LessonSource, lesson: &Lesson) -> Vec<Command> {
        let mut commands = Vec::new();
        if is_exercises(source) {
            for exercise in challenges::all() {
                let best = self.reset_bests.remove(exercise.id);
                commands.extend(best.and_then(|changes| self.improve(exercise.id, changes)));
            }
        }
        for step in 0..lesson.steps.len() {
            let mark = self.reset_marks.remove(&key(source, lesson, step));
            commands.extend(mark.map(|mark| self.set(source, lesson, step, mark)));
        }
        commands
    }
}
