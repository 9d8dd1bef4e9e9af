//! The open step: its place in the lesson, the question, and the reply.

use super::exam::Exam;
use super::keys::LessonKey;
use super::progress::ProgressMark;
use super::state::LessonState;
use super::visit::Visit;
use crate::app::core::design_text::same_design;
use crate::app::core::kept::DocumentId;
use crate::app::core::session::Session;
use crate::base::texts::{self, Language};
use crate::export::link::learning::{LessonSource, Round};
use crate::lessons::{Standing, Target, Task};
use std::rc::Rc;

mod listing;
mod overview;
mod reply;
mod task;

pub use super::visit::VisitKind;
pub use listing::Listing;
pub use overview::{LessonEntry, Overview, StepEntry, overview, picker};
pub(super) use reply::announcement;
pub use reply::{Reply, ReplyTone};
pub use task::{AnswerLook, AnswerView, ChangeChip, ExerciseView, ServiceLines, StatementView, TaskView};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonView {
    pub kind: VisitKind,
    /// Changes with each step that is opened.
    pub document: DocumentId,
    /// Id of the step.
    pub id: String,
    /// "Lesson: Outbox".
    pub name: String,
    pub marks: Vec<Option<ProgressMark>>,
    /// Index of the step; none at the end.
    pub current: Option<usize>,
    /// "Question 4 of 10".
    pub place: String,
    pub question: String,
    /// Sets the scene. The reply takes its place after a bet.
    pub text: String,
    /// Instruction for the task, shown until an attempt gets a reply.
    pub instruction: String,
    /// Empty until the reader asks for it.
    pub hint: String,
    pub task: TaskView,
    /// None before an attempt, and while another run is on show than the one that it is about.
    pub reply: Option<Reply>,
    /// The idea of the step, once it is done.
    pub idea: String,
    pub tools: Vec<Tool>,
    pub is_done: bool,
    pub can_go_back: bool,
    /// "On to question 5"; empty if nothing follows.
    pub next: String,
    pub is_large: bool,
    /// None if the program has its panel.
    pub listing: Option<Rc<Listing>>,
}

/// A button of the step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Hint,
    Answer,
    Solution,
    Scene,
    RestoreTask,
    Restart,
    PredictAgain,
}

impl LessonView {
    /// Whether the step takes this key. Other keys keep their usual meaning.
    pub fn takes(&self, key: LessonKey) -> bool {
        match (key, &self.task) {
            (LessonKey::Answer(answer), TaskView::Answers(answers)) => !self.is_done && answer < answers.len(),
            (LessonKey::Answer(_), _) => false,
            (LessonKey::Forward, _) => self.kind != VisitKind::Prediction || !self.is_done,
            (LessonKey::Back, _) => self.kind != VisitKind::Prediction,
        }
    }

    /// The question replaces the scenario's own title, except after a prediction.
    pub fn shows_title(&self) -> bool {
        self.kind == VisitKind::Prediction && self.is_done
    }
}

pub fn view(state: &LessonState, session: &Session) -> Option<LessonView> {
    let (visit, language) = (state.visit(session)?, session.language);
    let (exam, step) = (&visit.exam, &visit.exam.step);
    let reply = reply::reply(exam, language).filter(|_| !exam.is_outdated(&session.text));
    let is_replaced = exam.is_bet() && exam.is_done;
    let words = |is_shown: bool, text: &str| if is_shown { text.to_owned() } else { String::new() };
    let is_solved = exam.is_done && (exam.repair().is_none() || exam.standing() == Some(Standing::Right));
    let is_watched = matches!(step.task, Task::Watch);
    let view = LessonView {
        kind: visit.kind(),
        document: visit.document,
        id: step.id.clone(),
        name: name(visit, language),
        marks: visit.marks(&state.progress),
        current: Some(visit.index),
        place: place(visit, language),
        question: step.title.text(language).to_owned(),
        text: words(!is_replaced, step.text.text(language)),
        instruction: words(!exam.is_done, &instruction(exam, language)),
        hint: words(exam.shows_hint && !is_solved, step.hint.text(language)),
        task: task::view(state, visit, session),
        reply,
        idea: words(is_solved || is_watched, step.then.text(language)),
        tools: tools(visit, session),
        is_done: exam.is_done || is_watched,
        can_go_back: visit.previous().is_some(),
        next: next(state, visit, language),
        is_large: state.is_large,
        listing: (!state.has_panels(session)).then(|| listing::listing(session, state.is_predicting(session))),
    };
    Some(match visit.round {
        Round::First | Round::Again => view,
        Round::End => end(view, visit, language),
    })
}

fn end(view: LessonView, visit: &Visit, language: Language) -> LessonView {
    let next = visit.following();
    let next = next.map(|(lesson, link)| (texts::learn_next_lesson(language, &lesson.title.text(language)), link));
    let open = view.marks.iter().position(Option::is_none);
    let done = view.marks.iter().flatten().count();
    LessonView {
        current: None,
        question: texts::learn_end(language, &visit.lesson.title.text(language)),
        text: texts::learn_end_steps(language, &view.marks.len(), &done),
        instruction: String::new(),
        hint: String::new(),
        task: TaskView::End {
            next,
            skipped: open.and_then(|step| visit.link((step, Round::First))),
        },
        reply: None,
        idea: recap(visit, language).to_owned(),
        tools: Vec::new(),
        is_done: true,
        ..view
    }
}

/// The lesson format has no recap, so a trainer's lesson ends with the idea of its last step.
fn recap(visit: &Visit, language: Language) -> &str {
    match &visit.source {
        Some(LessonSource::BuiltIn(id)) => texts::learn_recap(language, id),
        _ => visit.exam.step.then.text(language),
    }
}

fn name(visit: &Visit, language: Language) -> String {
    let title = visit.lesson.title.text(language);
    match visit.kind() {
        VisitKind::Lesson => texts::learn_lesson(language, &title),
        VisitKind::Exercise => title.to_owned(),
        VisitKind::Prediction => texts::learn_predict(language).to_owned(),
    }
}

fn place(visit: &Visit, language: Language) -> String {
    let (all, step) = (visit.lesson.steps.len(), visit.index + 1);
    match (visit.kind(), visit.round) {
        (VisitKind::Prediction, _) | (_, Round::End) => String::new(),
        (_, Round::Again) => texts::learn_step_again(language, &step),
        (VisitKind::Exercise, Round::First) => texts::learn_exercise_of(language, &all, &step),
        (VisitKind::Lesson, Round::First) => texts::learn_step_of(language, &all, &step),
    }
}

fn next(state: &LessonState, visit: &Visit, language: Language) -> String {
    match visit.next(&state.progress) {
        None => String::new(),
        Some((_, Round::First)) if visit.kind() == VisitKind::Exercise => texts::learn_to_exercise(language).to_owned(),
        Some((index, Round::First)) => texts::learn_to_step(language, &(index + 1)),
        Some((index, Round::Again)) => texts::learn_to_missed(language, &(index + 1)),
        Some((_, Round::End)) => texts::learn_to_end(language).to_owned(),
    }
}

fn instruction(exam: &Exam, language: Language) -> String {
    match (exam.target(), exam.repair()) {
        (Some(Target::Line), _) => texts::learn_how_line(language).to_owned(),
        (None, Some(repair)) => texts::learn_how_repair(language, &repair.terms(language)),
        (Some(Target::Crash | Target::Number { .. }), _) | (None, None) => String::new(),
    }
}

fn tools(visit: &Visit, session: &Session) -> Vec<Tool> {
    let (exam, kind) = (&visit.exam, visit.kind());
    let has_hint = !exam.step.hint.is_empty() && !exam.shows_hint && !exam.is_done;
    let is_sought = !exam.is_done && (exam.target().is_some() || exam.repair().is_some());
    let has_scene = exam.scene().is_some_and(|scene| *scene.text != *session.text) && exam.chosen.is_none();
    let is_changed = !same_design(&exam.text, &session.text);
    let tools = [
        (Tool::Scene, has_scene && exam.standing() == Some(Standing::Wrong)),
        (
            Tool::RestoreTask,
            exam.grade.as_ref().is_some_and(|grade| grade.can_restore),
        ),
        (Tool::Hint, has_hint),
        (Tool::Answer, exam.is_open_bet()),
        (Tool::Solution, is_sought && !has_hint && kind == VisitKind::Lesson),
        (Tool::Restart, exam.repair().is_some() && is_changed),
        (Tool::PredictAgain, kind == VisitKind::Prediction && exam.is_done),
    ];
    let shown = tools.into_iter().filter(|(_, is_shown)| *is_shown);
    shown.map(|(tool, _)| tool).collect()
}
