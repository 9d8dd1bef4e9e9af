//! The lessons and exercises with the reader's progress: in *Learn*, and the exercises also in the picker.

use crate::app::core::presets::{Facets, PickerGroup, PresetEntry, SearchTexts};
use crate::app::core::session::Session;
use crate::app::core::values::Opening;
use crate::app::lesson::progress::{EXERCISES, ProgressMark, is_exercises};
use crate::app::lesson::state::{DIALOG, LessonState};
use crate::app::lesson::visit::link_to;
use crate::base::texts::{self, Language};
use crate::export::link::learning::{LessonLink, LessonSource, Round};
use crate::lessons::{self, Lesson, SOLVED_WITH_HELP};

/// Empty while the dialog is closed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overview {
    /// The built-in lessons, then the trainer's own if one was opened.
    pub lessons: Vec<LessonEntry>,
    pub exercises: Option<LessonEntry>,
    pub can_predict: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonEntry {
    pub id: String,
    pub title: String,
    pub about: String,
    pub steps: Vec<StepEntry>,
    /// "3 of 12 questions done".
    pub count: String,
    /// "Start", "Continue", and the step that it opens.
    pub button: &'static str,
    pub link: LessonLink,
    /// Its progress was reset, and no step has been done since.
    pub can_undo_reset: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepEntry {
    pub id: String,
    pub title: String,
    pub mark: Option<ProgressMark>,
    /// The mark in words; of an exercise the best result.
    pub note: String,
    pub link: LessonLink,
}

pub(super) fn best(changes: u32, language: Language) -> String {
    match changes {
        SOLVED_WITH_HELP => texts::solved_with_help(language).to_owned(),
        _ => texts::your_best(language, &changes),
    }
}

pub fn overview(state: &LessonState, session: &Session) -> Overview {
    if session.overlay != Some(DIALOG) {
        return Overview::default();
    }
    let built_in = lessons::all().iter().filter(|lesson| lesson.id != EXERCISES);
    let built_in = built_in.map(|lesson| (LessonSource::BuiltIn(lesson.id.clone()), lesson));
    let own = state.own.iter().map(|(source, lesson)| (source.clone(), &**lesson));
    let entry = |(source, lesson)| entry(state, &source, lesson, session.language);
    Overview {
        lessons: built_in.chain(own).map(entry).collect(),
        exercises: exercises(state, session.language),
        can_predict: !session.is_outdated(),
    }
}

fn exercises(state: &LessonState, language: Language) -> Option<LessonEntry> {
    let source = LessonSource::BuiltIn(EXERCISES.to_owned());
    Some(entry(state, &source, lessons::find(EXERCISES)?, language))
}

fn entry(state: &LessonState, source: &LessonSource, lesson: &Lesson, language: Language) -> LessonEntry {
    let marks = state.progress.marks(source, lesson);
    let step = |(index, mark): (usize, &Option<ProgressMark>)| {
        let step = &lesson.steps[index];
        let changes = state.progress.best(&step.id).filter(|_| is_exercises(source));
        StepEntry {
            id: step.id.clone(),
            title: step.title.text(language).to_owned(),
            mark: *mark,
            note: match (changes, mark) {
                (Some(changes), _) => best(changes, language),
                (None, Some(ProgressMark::Done)) => texts::learn_done(language).to_owned(),
                (None, Some(ProgressMark::Missed)) => texts::learn_missed(language).to_owned(),
                (None, None) => String::new(),
            },
            link: link_to(source, lesson, index, Round::First),
        }
    };
    let done = marks.iter().flatten().count();
    let first = |wanted| marks.iter().position(|mark| *mark == wanted);
    let (button, index, round) = match (first(None), first(Some(ProgressMark::Missed))) {
        _ if done == 0 => (texts::learn_start(language), 0, Round::First),
        (Some(open), _) => (texts::learn_continue(language), open, Round::First),
        (None, Some(missed)) => (texts::learn_continue(language), missed, Round::Again),
        (None, None) => (texts::learn_repeat(language), 0, Round::First),
    };
    LessonEntry {
        id: lesson.id.clone(),
        title: lesson.title.text(language).to_owned(),
        about: lesson.about.text(language).to_owned(),
        steps: marks.iter().enumerate().map(step).collect(),
        count: texts::learn_steps_done(language, &marks.len(), &done),
        button,
        link: link_to(source, lesson, index, round),
        can_undo_reset: done == 0 && state.progress.was_reset(source, lesson),
    }
}

/// The exercises as a group of the picker, so that its search finds them.
pub fn picker(state: &LessonState, session: &Session) -> PickerGroup {
    let title = texts::exercises(session.language);
    let entry = |step: StepEntry| PresetEntry {
        id: step.id.as_str().into(),
        opening: Opening::Preset(step.id.as_str().into()),
        search: SearchTexts {
            names: [step.id.as_str(), &step.title, title].join(" "),
            ..SearchTexts::default()
        },
        open: *session.loaded.scenario.id == *step.id,
        title: step.title,
        about: String::new(),
        kind: String::new(),
        facets: Facets::default(),
        verdict: step.mark.map_or_else(String::new, |_| format!("✓ {}", step.note)),
        expected: None,
        number: String::new(),
        is_story: false,
    };
    let steps = exercises(state, session.language).map(|exercises| exercises.steps);
    PickerGroup {
        title: title.to_owned(),
        is_search_only: false,
        presets: steps.into_iter().flatten().map(entry).collect(),
    }
}
