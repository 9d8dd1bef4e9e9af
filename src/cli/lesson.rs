//! The `lesson` command: the right answers of a lesson, and its link.

use super::CliError;
use super::address::{PageAddress, note_missing_address};
use super::options::LanguageParser;
use super::source::{ScenarioSource, read_text};
use super::terminal::{ERROR, GOOD, STRONG, painted, print_warning, with_own_styles};
use crate::base::texts::Language;
use crate::export::link::learning::{self, LearningLink, LessonLink, LessonSource};
use crate::language::input;
use crate::lessons::{self, Lesson, LessonCheck, LessonError, Solution, Step, Task};
use clap::Args;
use std::io::Write;

/// Check a lesson: print the right answer of each question, and the link
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  crashpoint lesson exercises                      The answers of a built-in lesson
  crashpoint lesson exercises --text > my.lesson   Begin your own with it
  crashpoint lesson my.lesson --url https://example.org/crashpoint/

Exit status: 0 if every question has its right answer, 2 for errors.")]
pub(super) struct LessonCommand {
    /// A lesson file, the id of a built-in lesson, a link or its part from '#', or - for standard input
    #[arg(value_name = "FILE|ID|LINK", value_hint = clap::ValueHint::FilePath, value_parser = ScenarioSource::parser())]
    source: ScenarioSource,
    /// Print the text of the lesson instead
    #[arg(long)]
    text: bool,
    /// Language of the answers and errors
    #[arg(long, value_name = "CODE", value_parser = LanguageParser, default_value = "en")]
    language: Language,
    #[command(flatten)]
    address: PageAddress,
}

impl LessonCommand {
    pub fn prints_text(&self) -> bool {
        self.text
    }

    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let text = self.read()?;
        if self.text {
            write!(out, "{text}")?;
            return Ok(0);
        }
        let lesson = Lesson::parse(&text).map_err(|errors| self.failure(&errors))?;
        let mut check = LessonCheck::new(&lesson);
        while !check.advance(u64::MAX) {}
        let errors = check.errors();
        if !errors.is_empty() {
            return Err(self.failure(&errors));
        }
        writeln!(out, "{}", painted(STRONG, lesson.title.text(self.language)))?;
        let solved = lesson.steps.iter().zip(check.solutions().iter().flatten());
        for (index, (step, solution)) in solved.enumerate() {
            self.print_step(index + 1, step, solution, out)?;
        }
        self.print_link(&lesson, out)?;
        Ok(0)
    }

    fn read(&self) -> Result<String, CliError> {
        let invalid = |message: String| CliError::Input(format!("{}: {message}", self.source));
        let source = match &self.source {
            ScenarioSource::File(path) => {
                return read_text(path, "a lesson", lessons::TEXT_MAX, input::TextKind::Scenario);
            }
            ScenarioSource::Named(id) => LessonSource::BuiltIn(id.clone()),
            ScenarioSource::Link(link) => match learning::read(link) {
                Some(Ok(LearningLink::Lesson(link))) => link.source,
                Some(Err(error)) => return Err(invalid(error.to_string())),
                _ => {
                    return Err(invalid(
                        "expected a link to a lesson, as in '#learn/exercises'".to_owned(),
                    ));
                }
            },
        };
        match source {
            LessonSource::Text(text) => Ok(text.to_string()),
            LessonSource::BuiltIn(id) => lessons::find(&id).map(|lesson| lesson.source.clone()).ok_or_else(|| {
                let ids = Vec::from_iter(lessons::all().iter().map(|lesson| &*lesson.id)).join(", ");
                invalid(format!("no such file or lesson; the built-in lessons are: {ids}"))
            }),
        }
    }

    fn failure(&self, errors: &[LessonError]) -> CliError {
        let level = with_own_styles(&format!("{ERROR}error{ERROR:#}"));
        let line = |error: &LessonError| {
            let cause = error.cause.text(self.language);
            format!("{}:{}: {level}: {cause}", self.source, error.line)
        };
        CliError::Text(Vec::from_iter(errors.iter().map(line)).join("\n"))
    }

    fn print_step(
        &self,
        number: usize,
        step: &Step,
        solution: &Solution,
        out: &mut impl Write,
    ) -> Result<(), CliError> {
        let kind = match step.task {
            Task::Watch => "watch",
            Task::Bet(_) => "bet",
            Task::Find(_) => "find",
            Task::Repair(_) => "repair",
        };
        let name = painted(STRONG, format!("{number}. {} ({kind})", step.id));
        writeln!(out, "\n{name} {}", step.title.text(self.language))?;
        writeln!(out, "   {} {}", painted(GOOD, '✓'), solution.words.text(self.language))?;
        Ok(())
    }

    fn print_link(&self, lesson: &Lesson, out: &mut impl Write) -> Result<(), CliError> {
        let source = match lessons::find(&lesson.id).is_some_and(|built_in| built_in.source == lesson.source) {
            true => LessonSource::BuiltIn(lesson.id.clone()),
            false => LessonSource::Text(lesson.source.as_str().into()),
        };
        let Ok(fragment) = LessonLink::start(source).encode() else {
            print_warning(
                "the lesson is too long for a link; share the file, which opens when it is dropped on the page",
            );
            return Ok(());
        };
        let link = self.address.link(&fragment).unwrap_or_else(|| {
            note_missing_address("the last line is only the end of a link");
            format!("#{fragment}")
        });
        writeln!(out, "\n{link}")?;
        Ok(())
    }
}
