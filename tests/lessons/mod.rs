//! Lessons: their files, and the grading of their steps by runs.

mod bets;
mod built_in;
mod errors;
mod finds;
mod repairs;

use crashpoint::base::texts::Language::En;
use crashpoint::lessons::{Attempt, Examiner, Grade, Lesson, LessonCheck, Step};

/// A lesson with one step. `lines` begin in line 5 of its file.
fn lesson_text(lines: &str) -> String {
    format!("lesson test\n  title en \"Test\"\nstep only\n  title en \"Question\"\n{lines}\n")
}

fn step(lines: &str) -> Step {
    let lesson = Lesson::parse(&lesson_text(lines)).unwrap_or_else(|errors| panic!("{}", errors[0]));
    lesson.steps[0].clone()
}

fn examiner(step: &Step) -> Examiner {
    Examiner::new(step).unwrap_or_else(|error| panic!("{error}"))
}

fn graded(examiner: &mut Examiner, attempt: Attempt) -> Grade {
    examiner.submit(attempt);
    while !examiner.advance(50_000) {}
    examiner.grade().expect("a grade").clone()
}

/// Status and detail in English.
fn said(grade: &Grade) -> String {
    format!("{} | {}", grade.status.text(En), grade.detail.text(En))
}

/// The errors of a file, with those that only runs show.
fn errors_of(text: &str) -> Vec<String> {
    let errors = Lesson::parse(text).map_or_else(
        |errors| errors,
        |lesson| {
            let mut check = LessonCheck::new(&lesson);
            while !check.advance(50_000) {}
            check.errors()
        },
    );
    errors.iter().map(ToString::to_string).collect()
}

fn line_of(text: &str, code: &str) -> u32 {
    let index = text.lines().position(|line| line.trim().starts_with(code));
    u32::try_from(index.expect("the line is there") + 1).expect("a short text")
}

/// The example of the manual.
fn example() -> &'static str {
    let (_, rest) = include_str!("../../docs/lessons.md")
        .split_once("```lesson\n")
        .expect("an example");
    rest.split_once("```").expect("its end").0
}
