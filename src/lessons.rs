//! Lessons: steps that ask for a bet, a find or a repair. The build script collects the `.lesson` files under `src/catalog/lessons/`;
//! `docs/lessons.md` has their format.
//!
//! [`Lesson::parse`] reads a file, [`LessonCheck`] solves its steps, and an [`Examiner`] grades the attempts at one step.
//!
//! - No answer is stored: runs decide.
//! - A word of the format never changes its meaning, so a stored lesson opens in every later release.
//! - Must not depend on the page.

mod bet;
mod check;
mod crash;
mod design;
mod examiner;
mod former_relay_names;
mod grade;
mod number;
mod observation;
mod outcome;
mod predict;
mod read;
mod repair;
mod reply;
mod run;
mod wording;
mod work;

use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::catalog::challenges::Challenge;
use crate::catalog::lessons::FILES;
use design::LessonDesign;
use outcome::LessonOutcome;
use std::fmt;
use std::sync::LazyLock;

pub use check::LessonCheck;
pub use design::statements;
pub use examiner::Examiner;
pub use grade::{Attempt, Grade, Scene, Solution, Standing};
pub use predict::predict;
pub use read::{TEXT_MAX, is_lesson};
pub use repair::{ChangeOption, Repair, SOLVED_WITH_HELP};
pub use wording::Wording;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lesson {
    pub id: String,
    pub title: Wording,
    pub about: Wording,
    /// Id of the built-in lesson to offer at the end.
    pub next: Option<String>,
    /// Never empty.
    pub steps: Vec<Step>,
    /// The text of the file.
    pub source: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    pub id: String,
    /// Line in the lesson file, from 1.
    pub line: u32,
    /// The question of the step.
    pub title: Wording,
    /// The description of the situation.
    pub text: Wording,
    pub hint: Wording,
    /// The takeaway, shown when the step is done.
    pub then: Wording,
    pub task: Task,
    task_line: u32,
    design: LessonDesign,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Task {
    /// The run is only shown.
    #[default]
    Watch,
    Bet(Vec<Answer>),
    Find(Find),
    Repair(Repair),
}

/// One of the answers of a bet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub label: Wording,
    pub detail: Wording,
    line: u32,
    outcome: LessonOutcome,
    /// `None` if the answer uses the design of the step.
    design: Option<LessonDesign>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Find {
    pub target: Target,
    outcome: LessonOutcome,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    Crash,
    /// The line after which a crash gives the outcome.
    Line,
    Number {
        /// Kind, key or line of the number: `lease`, `lease:payments`, `12`.
        name: String,
        /// `None`: any value with the outcome is right.
        extreme: Option<Extreme>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extreme {
    Smallest,
    Largest,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonError {
    /// Line in the lesson file, from 1.
    pub line: u32,
    pub cause: Wording,
}

impl LessonError {
    fn new<T: Into<String>>(line: u32, cause: impl Fn(Language) -> T) -> LessonError {
        let cause = Wording::of(cause);
        LessonError { line, cause }
    }

    /// "Line 7: No answer is true. …"
    pub fn text(&self, language: Language) -> String {
        texts::lesson_error(language, &self.cause.text(language), &self.line)
    }
}

impl fmt::Display for LessonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(Language::En))
    }
}

impl Lesson {
    /// Reads a lesson and compiles its own scenarios. Errors that only runs can show are left to [`LessonCheck`].
    ///
    /// # Errors
    /// At least one, in the order of their lines.
    pub fn parse(text: &str) -> Result<Lesson, Vec<LessonError>> {
        read::checked(text)
    }

    /// Returns the index of the step with this id.
    pub fn step(&self, id: &str) -> Option<usize> {
        self.steps.iter().position(|step| step.id == id)
    }
}

impl Step {
    /// Returns the scenario that the step opens, with its switches set and its faults in place.
    ///
    /// # Errors
    /// A switch does not apply.
    #[cfg(feature = "test-rooms")]
    pub fn scenario_text(&self) -> Result<String, LessonError> {
        Ok(self.design.load(&mut 0)?.text.to_string())
    }

    /// Computes the right answer in one go.
    ///
    /// # Errors
    /// The step has no single right answer, or is solved from the start.
    pub fn solve(&self) -> Result<Solution, LessonError> {
        check::solve(self)
    }

    /// Returns the exercise that the step is made of.
    pub fn exercise(&self) -> Option<&'static Challenge> {
        match &self.task {
            Task::Repair(repair) => repair.exercise,
            _ => None,
        }
    }
}

impl Answer {
    /// Returns the answer's own design, if it has one.
    #[cfg(feature = "test-rooms")]
    pub fn scenario_text(&self) -> Option<String> {
        Some(self.design.as_ref()?.load(&mut 0).ok()?.text.to_string())
    }
}

/// Returns the built-in lessons: each before its `next`, and the exercises last. Compiles no scenario.
pub fn all() -> &'static [Lesson] {
    static ALL: LazyLock<Vec<Lesson>> = LazyLock::new(|| {
        // A test reports files with errors.
        let lessons: Vec<Lesson> = FILES.iter().filter_map(|(_, text)| read::built_in(text)).collect();
        let ranks: Vec<_> = lessons.iter().map(|lesson| rank(lesson, &lessons)).collect();
        let mut ranked: Vec<_> = ranks.into_iter().zip(lessons).collect();
        ranked.sort_shared_by_key(|(rank, _)| *rank);
        ranked.into_iter().map(|(_, lesson)| lesson).collect()
    });
    &ALL
}

/// Sort key of a lesson: whether it has only exercises, then the number of lessons that lead to it.
fn rank<'l>(lesson: &'l Lesson, all: &'l [Lesson]) -> (bool, usize) {
    let before = |later: &&'l Lesson| all.iter().find(|other| other.next.as_ref() == Some(&later.id));
    let earlier = std::iter::successors(Some(lesson), before).take(all.len());
    (
        lesson.steps.iter().all(|step| step.exercise().is_some()),
        earlier.count(),
    )
}

pub fn find(id: &str) -> Option<&'static Lesson> {
    all().iter().find(|lesson| lesson.id.eq_ignore_ascii_case(id))
}

/// Returns the step of an exercise, by the id that its links and stored results have.
pub fn exercise(id: &str) -> Option<(&'static Lesson, &'static Step)> {
    all().iter().rev().find_map(|lesson| {
        let mut steps = lesson.steps.iter();
        Some((
            lesson,
            steps.find(|step| step.exercise().is_some_and(|exercise| exercise.id == id))?,
        ))
    })
}
