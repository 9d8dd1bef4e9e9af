//! Reads a lesson file: its head, its steps, and its own scenarios.

mod lines;
mod setting;
mod step;
mod task;

use super::{FILES, Lesson, LessonError};
use crate::base::sorting::SharedSort;
use crate::base::texts;
use crate::catalog::scenarios;
use crate::judge::load;
use crate::language::input::{self, TextKind};
use crate::language::nearest;
use lines::{LessonLine, missing, require_english, shown};
use std::sync::Arc;

/// Size of a lesson file, in bytes.
pub const TEXT_MAX: usize = crate::base::limits::LESSON_BYTES;
/// The newest version of the format.
const VERSION: u32 = 1;
/// Limit of steps in a lesson, and of its scenarios.
const SECTIONS_MAX: usize = crate::base::limits::LESSON_STEPS;
const ERRORS_MAX: usize = 20;

const HEAD_WORDS: [&str; 5] = ["version", "title", "about", "next", "step"];

/// Returns true if a text begins as a lesson does; it may have errors.
pub fn is_lesson(text: &str) -> bool {
    begins_as_lesson(&input::clean(text, TextKind::Scenario))
}

fn begins_as_lesson(text: &str) -> bool {
    let mut first_words = text.lines().filter_map(|line| line.split_whitespace().next());
    first_words.find(|word| !word.starts_with("--")) == Some("lesson")
}

/// Reads a lesson and compiles its scenarios.
pub(super) fn checked(text: &str) -> Result<Lesson, Vec<LessonError>> {
    if text.len() > TEXT_MAX {
        return Err(vec![LessonError::new(1, |language| {
            texts::lesson_too_large(language, &(TEXT_MAX / 1024))
        })]);
    }
    let text = input::clean(text, TextKind::Scenario);
    let mut file = LessonFile::split(&text).map_err(|error| vec![error])?;
    let lesson = file.lesson(&text);
    file.errors.extend(file.scenarios.iter().flat_map(OwnScenario::errors));
    file.errors.sort_shared_by_key(|error| error.line);
    file.errors.truncate(ERRORS_MAX);
    if file.errors.is_empty() {
        Ok(lesson)
    } else {
        Err(file.errors)
    }
}

/// Reads a lesson whose scenarios the tests have compiled.
pub(super) fn built_in(text: &str) -> Option<Lesson> {
    let mut file = LessonFile::split(text).ok()?;
    let lesson = file.lesson(text);
    file.errors.is_empty().then_some(lesson)
}

#[derive(Default)]
struct LessonFile<'t> {
    /// The head, then the steps.
    sections: Vec<Section<'t>>,
    scenarios: Vec<OwnScenario<'t>>,
    errors: Vec<LessonError>,
}

#[derive(Default)]
struct Section<'t> {
    /// Begins with the `lesson` or `step` line, unless that cannot be read.
    lines: Vec<LessonLine<'t>>,
    /// True if a line cannot be read. Missing lines are then not reported.
    is_broken: bool,
}

struct OwnScenario<'t> {
    id: &'t str,
    /// Its first line in the lesson file.
    line: u32,
    text: String,
}

impl OwnScenario<'_> {
    fn errors(&self) -> Vec<LessonError> {
        let errors = load::read(&self.text).err().unwrap_or_default();
        let in_file = |error: &load::TextError| {
            LessonError::new(self.line + error.line().saturating_sub(1), |language| {
                error.text(language)
            })
        };
        errors.iter().map(in_file).collect()
    }
}

impl<'t> LessonFile<'t> {
    /// # Errors
    /// An error after which the rest of the file cannot be understood.
    fn split(text: &'t str) -> Result<LessonFile<'t>, LessonError> {
        if !begins_as_lesson(text) {
            return Err(LessonError::new(1, texts::lesson_not_a_lesson));
        }
        let mut file = LessonFile {
            sections: vec![Section::default()],
            ..LessonFile::default()
        };
        let mut is_in_scenario = false;
        for (line, number) in text.lines().zip(1..) {
            let mut words = line.split_whitespace();
            let is_outermost = !line.starts_with(char::is_whitespace);
            match words.next() {
                Some("scenario") if is_outermost => {
                    is_in_scenario = true;
                    file.begin_scenario(words.next().unwrap_or_default(), number);
                }
                Some("step") if is_outermost || !is_in_scenario => {
                    is_in_scenario = false;
                    file.sections.push(Section::default());
                }
                _ => {}
            }
            if file.scenarios.len().max(file.sections.len() - 1) > SECTIONS_MAX {
                return Err(LessonError::new(number, |language| {
                    texts::lesson_too_many_steps(language, &SECTIONS_MAX)
                }));
            }
            match file.scenarios.last_mut().filter(|_| is_in_scenario) {
                Some(scenario) => scenario.text.extend([line, "\n"]),
                None => file.add_line(LessonLine::read(number, line))?,
            }
        }
        Ok(file)
    }

    fn begin_scenario(&mut self, id: &'t str, line: u32) {
        if self.scenarios.iter().any(|other| other.id == id) {
            let what = format!("scenario {}", shown(id));
            self.errors.push(LessonError::new(line, |language| {
                texts::lesson_repeated(language, &what)
            }));
        }
        self.scenarios.push(OwnScenario {
            id,
            line,
            text: String::new(),
        });
    }

    fn add_line(&mut self, line: Result<LessonLine<'t>, LessonError>) -> Result<(), LessonError> {
        let is_head = self.sections.len() == 1;
        let Some(section) = self.sections.last_mut() else {
            return Ok(());
        };
        match (line, section.lines.last_mut()) {
            (Err(error), _) => {
                section.is_broken = true;
                self.errors.push(error);
            }
            (Ok(line), _) if is_head && line.keyword() == "version" => check_version(&line)?,
            (Ok(line), Some(above)) if line.words.is_empty() => above.texts.extend(line.texts),
            (Ok(line), _) => section.lines.extend(Some(line).filter(|line| !line.words.is_empty())),
        }
        Ok(())
    }

    fn lesson(&mut self, source: &str) -> Lesson {
        let mut lesson = Lesson {
            source: source.to_owned(),
            ..Lesson::default()
        };
        let Some((head, steps)) = self.sections.split_first() else {
            return lesson;
        };
        let errors = head.lines.iter().filter_map(|line| read_head(&mut lesson, line).err());
        let errors: Vec<LessonError> = errors.collect();
        if let Some(first) = head.lines.first().filter(|_| errors.is_empty() && !head.is_broken) {
            let texts = [(&lesson.title, "title"), (&lesson.about, "about")].into_iter();
            self.errors
                .extend(texts.filter_map(|(text, keyword)| require_english(text, keyword, first.number).err()));
            self.errors
                .extend(steps.is_empty().then(|| missing(first.number, "step ID")));
        }
        self.errors.extend(errors);
        let mut ids = Vec::new();
        for section in steps {
            if let Some(first) = section.lines.first().filter(|first| first.keyword() == "step") {
                let id = first.words.join(" ");
                self.errors
                    .extend(ids.contains(&id).then(|| first.repeated(&shown(&id))));
                ids.push(id);
            }
            match step::read(section, &Scenarios(&self.scenarios)) {
                Ok(step) => lesson.steps.push(step),
                Err(errors) => self.errors.extend(errors),
            }
        }
        lesson
    }
}

fn check_version(line: &LessonLine<'_>) -> Result<(), LessonError> {
    match line.arguments() {
        [version]
            if version
                .parse()
                .is_ok_and(|version: u32| (1..=VERSION).contains(&version)) =>
        {
            Ok(())
        }
        [version] => Err(line.error(|language| texts::lesson_unknown_version(language, &VERSION, &shown(version)))),
        _ => Err(line.expected("version 1")),
    }
}

fn read_head(lesson: &mut Lesson, line: &LessonLine<'_>) -> Result<(), LessonError> {
    match line.keyword() {
        "lesson" if lesson.id.is_empty() => lesson.id = line.id()?,
        "title" => line.read_text(&mut lesson.title)?,
        "about" => line.read_text(&mut lesson.about)?,
        "next" if lesson.next.is_none() => {
            let (id, known) = (line.argument()?, Vec::from_iter(FILES.iter().map(|(id, _)| *id)));
            if !known.contains(&id) {
                return Err(line.unknown(id, &known));
            }
            lesson.next = Some(id.to_owned());
        }
        keyword @ ("lesson" | "next") => return Err(line.repeated(keyword)),
        other => return Err(line.unknown(other, &HEAD_WORDS)),
    }
    Ok(())
}

/// The scenarios that `run` can name: those of the file, then the presets.
struct Scenarios<'a>(&'a [OwnScenario<'a>]);

impl Scenarios<'_> {
    fn text(&self, id: &str, line: &LessonLine<'_>) -> Result<Arc<str>, LessonError> {
        if let Some(scenario) = self.0.iter().find(|scenario| scenario.id == id) {
            return Ok(format!("{}\n", scenario.text.trim_end()).into());
        }
        scenarios::find(id).map(|preset| preset.text.into()).ok_or_else(|| {
            let known = self
                .0
                .iter()
                .map(|scenario| scenario.id)
                .chain(scenarios::all().iter().map(|preset| preset.id));
            let id = shown(id);
            let meant = nearest(&id, known);
            line.error(|language| match meant {
                Some(meant) => texts::lesson_misspelt_scenario(language, &id, &meant),
                None => texts::lesson_unknown_scenario(language, &id),
            })
        })
    }
}
