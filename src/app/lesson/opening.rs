//! Begins a step: from a link or a file, for the text of an exercise, or as a bet on the open scenario.

use super::exam::Exam;
use super::state::LessonState;
use super::visit::{Visit, VisitKind, link_to};
use crate::app::core::command::Command;
use crate::app::core::design_text::same_design;
use crate::app::core::kept::DocumentId;
use crate::app::core::session::{NoticeKind, Session};
use crate::app::core::slices::Sliced;
use crate::base::texts::{self, Language};
use crate::export::link::learning::{LessonLink, LessonSource, Round};
use crate::lessons::{self, Lesson, LessonCheck, LessonError, SOLVED_WITH_HELP};
use std::rc::Rc;

/// Errors of a lesson that a notice lists.
const ERRORS_SHOWN: usize = 6;

fn notice(text: String) -> Command {
    Command::Notify(NoticeKind::Lesson(text.into()))
}

pub(super) fn errors_notice(errors: &[LessonError], language: Language) -> Command {
    notice(listed(errors, language))
}

/// The line and the cause of each error.
fn listed(errors: &[LessonError], language: Language) -> String {
    let mut lines = vec![texts::learn_errors(language, &errors.len())];
    lines.extend(errors.iter().take(ERRORS_SHOWN).map(|error| error.text(language)));
    lines.extend((errors.len() > ERRORS_SHOWN).then(|| "…".to_owned()));
    lines.join("\n")
}

/// Opens the step of a link. A lesson with errors changes nothing but the notices.
pub fn open(state: &mut LessonState, link: &LessonLink, session: &Session) -> Vec<Command> {
    // A dialog would cover the notice.
    try_open(state, link, session).unwrap_or_else(|why| vec![Command::Show(None), notice(why), Command::UpdateAddress])
}

fn try_open(state: &mut LessonState, link: &LessonLink, session: &Session) -> Result<Vec<Command>, String> {
    let language = session.language;
    let lesson = lesson_of(state, link, language)?;
    let unknown = link.step.as_ref().filter(|id| lesson.step(id).is_none());
    let unknown = unknown.map(|id| notice(texts::learn_unknown_step(language, id)));
    let place = match link.step.as_ref().and_then(|id| lesson.step(id)) {
        Some(index) => (index, link.round),
        None => (0, Round::First),
    };
    let source = match &link.source {
        // A link may spell the id in capitals.
        LessonSource::BuiltIn(_) => LessonSource::BuiltIn(lesson.id.clone()),
        own @ LessonSource::Text(_) => own.clone(),
    };
    let visit = begin(state, lesson, &source, place, session.next_document());
    let visit = visit.map_err(|error| listed(&[error], language))?;
    let open = Command::OpenStep {
        text: visit.exam.text.clone(),
        replaces: state.is_guiding(session),
    };
    state.visit = Some(visit);
    Ok([open].into_iter().chain(unknown).collect())
}

fn lesson_of(state: &mut LessonState, link: &LessonLink, language: Language) -> Result<Rc<Lesson>, String> {
    let source = &link.source;
    match (source, &state.own) {
        (LessonSource::BuiltIn(id), _) => lessons::find(id)
            .map(|lesson| Rc::new(lesson.clone()))
            .ok_or_else(|| texts::learn_unknown_lesson(language, id)),
        // A file that is opened again is checked again, so that its errors are shown.
        (_, Some((known, lesson))) if known == source && link.step.is_some() => Ok(lesson.clone()),
        (LessonSource::Text(text), _) => {
            let lesson = Rc::new(Lesson::parse(text).map_err(|errors| listed(&errors, language))?);
            state.check = Some(Sliced::new(LessonCheck::new(&lesson)));
            state.own = Some((source.clone(), lesson.clone()));
            Ok(lesson)
        }
    }
}

/// `index` is that of a step: a lesson has at least one.
fn begin(
    state: &LessonState,
    lesson: Rc<Lesson>,
    source: &LessonSource,
    (index, round): (usize, Round),
    document: DocumentId,
) -> Result<Visit, LessonError> {
    let mut exam = Exam::of(&lesson.steps[index])?;
    if round == Round::End
        && let Some(design) = closing_design(source)
    {
        exam.text = design.into();
    }
    if exam.exercise().and_then(|exercise| state.progress.best(exercise.id)) == Some(SOLVED_WITH_HELP) {
        exam.examiner.borrow_mut().allow_help();
    }
    Ok(Visit {
        document,
        address: Some(link_to(source, &lesson, index, round).encode()),
        lesson,
        source: Some(source.clone()),
        index,
        round,
        exam,
    })
}

/// The last question of the outbox lesson opens on a dual write, which must not be what the reader is left with.
fn closing_design(source: &LessonSource) -> Option<&'static str> {
    match source {
        LessonSource::BuiltIn(id) if id == "outbox" => crate::app::core::presets::text("O10"),
        _ => None,
    }
}

/// Opens the exercise that the open text belongs to, if any.
fn attach_exercise(state: &mut LessonState, session: &Session) {
    let id = &*session.loaded.scenario.id;
    // Spares a first visit the reading of all lessons.
    let Some((lesson, _)) = crate::catalog::challenges::find(id).and_then(|_| lessons::exercise(id)) else {
        return;
    };
    let (source, place) = (
        LessonSource::BuiltIn(lesson.id.clone()),
        (lesson.step(id).unwrap_or(0), Round::First),
    );
    state.visit = begin(state, Rc::new(lesson.clone()), &source, place, session.document).ok();
}

/// Covers the open scenario with a bet on its result, or says why no bet is possible.
pub fn predict(state: &mut LessonState, session: &Session) -> Vec<Command> {
    let language = session.language;
    let step = lessons::predict(&session.text).map_err(|why| why.text(language).to_owned());
    let exam = step.and_then(|step| Exam::of(&step).map_err(|error| error.cause.text(language).to_owned()));
    let mut exam = match exam {
        Ok(exam) => exam,
        Err(why) => {
            state.visit.take_if(|visit| visit.source.is_none());
            return vec![Command::Show(None), notice(why), Command::UpdateAddress];
        }
    };
    exam.text = session.text.clone();
    let lesson = Lesson {
        steps: vec![(*exam.step).clone()],
        ..Lesson::default()
    };
    state.visit = Some(Visit {
        document: session.document,
        lesson: Rc::new(lesson),
        source: None,
        index: 0,
        round: Round::First,
        exam,
        address: None,
    });
    let text = session.text.clone();
    vec![Command::Show(None), Command::ShowRun { text, head: None }]
}

/// An open bet follows each change: undo, or a new version of the followed file. After the bet the faults may be moved, and a
/// changed design is covered once the reader has let go of the slider or left the editor.
fn needs_new_bet(exam: &Exam, session: &Session) -> bool {
    let is_changing = session.is_dragging() || session.history.is_typing() || session.is_outdated();
    match exam.is_done {
        true => !is_changing && !same_design(&exam.text, &session.text),
        false => exam.text != session.text,
    }
}

impl LessonState {
    /// Opens and closes an exercise with its text, and grades changes of the text.
    pub fn sync(&mut self, session: &Session) -> Vec<Command> {
        let mut commands = Vec::new();
        match self.visit(session) {
            None => attach_exercise(self, session),
            Some(visit)
                if visit.kind() == VisitKind::Exercise && *session.loaded.scenario.id != *visit.exam.step.id =>
            {
                self.leave(session);
                attach_exercise(self, session);
            }
            Some(visit) if visit.kind() == VisitKind::Prediction && needs_new_bet(&visit.exam, session) => {
                commands = predict(self, session);
            }
            Some(_) => {}
        }
        let visit = self.visit.as_mut().filter(|visit| visit.document == session.document);
        if let Some(visit) = visit.filter(|visit| visit.round != Round::End) {
            visit.exam.follow(session);
        }
        commands
    }
}
