//! The controls with which a task is done, as far as they are not those of the page.

use super::listing::code_of;
use super::overview::best;
use crate::app::core::highlight;
use crate::app::core::session::Session;
use crate::app::lesson::exam::Exam;
use crate::app::lesson::state::LessonState;
use crate::app::lesson::visit::Visit;
use crate::base::texts;
use crate::change::edits::moves::Direction;
use crate::export::link::learning::LessonLink;
use crate::lessons::{self, Answer, Attempt, Target, Task};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TaskView {
    /// The timeline or the slider is enough.
    None,
    Answers(Vec<AnswerView>),
    /// Lines to point at.
    Lines(Vec<ServiceLines>),
    Repair {
        /// Lines to put in order; may be empty.
        lines: Vec<ServiceLines>,
        /// The line that was moved last keeps the focus.
        moved: Option<(u32, bool)>,
        /// There are switches or named changes, so the lines are folded.
        has_other_means: bool,
        exercise: Option<ExerciseView>,
    },
    End {
        /// Label and link of the next lesson.
        next: Option<(String, LessonLink)>,
        /// The first step that is not done.
        skipped: Option<LessonLink>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerView {
    pub label: String,
    pub detail: String,
    pub look: AnswerLook,
    /// "Your bet", "What happened"; may be empty.
    pub tag: &'static str,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerLook {
    Open,
    /// The bet is being graded.
    Chosen,
    True,
    Missed,
    Other,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceLines {
    pub service: String,
    pub statements: Vec<StatementView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatementView {
    pub line: u32,
    pub text: String,
    /// Indentation beyond that of the service's first statement.
    pub indent: usize,
    pub is_chosen: bool,
    /// False for a line between statements, such as `on duplicate`: it is only read.
    pub is_step: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExerciseView {
    /// Its solution is to move lines, so they are open from the start.
    pub is_about_order: bool,
    pub changes: Vec<ChangeChip>,
    /// "2 changes · your best: 1 change".
    pub count: String,
    /// Each system that can be asked for help, and the label of its button.
    pub parties: Vec<(String, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeChip {
    pub id: &'static str,
    pub label: String,
    pub is_made: bool,
    /// The reason why it cannot be made; empty if it can.
    pub blocked: String,
}

pub(super) fn view(state: &LessonState, visit: &Visit, session: &Session) -> TaskView {
    let exam = &visit.exam;
    match &exam.step.task {
        Task::Bet(answers) => {
            let answer = |(index, answer)| self::answer(exam, index, answer, session);
            TaskView::Answers(answers.iter().enumerate().map(answer).collect())
        }
        Task::Find(find) if matches!(find.target, Target::Line) => TaskView::Lines(lines(exam, &exam.text)),
        Task::Find(_) | Task::Watch => TaskView::None,
        Task::Repair(repair) => TaskView::Repair {
            lines: match repair.moves {
                true => lines(exam, &session.loaded.text),
                false => Vec::new(),
            },
            moved: match &exam.moved {
                Some(Ok((line, direction))) => Some((*line, matches!(direction, Direction::Earlier))),
                _ => None,
            },
            has_other_means: repair.exercise.is_some() || exam.has_switches(),
            exercise: exercise(state, exam, session),
        },
    }
}

fn answer(exam: &Exam, index: usize, answer: &Answer, session: &Session) -> AnswerView {
    let language = session.language;
    let is_chosen = !exam.is_given && matches!(exam.chosen, Some(Attempt::Answer(chosen)) if chosen == index);
    let is_true = exam.grade.as_ref().is_some_and(|grade| grade.answer == Some(index));
    let (look, tag) = match (exam.is_done, is_chosen, is_true) {
        (false, false, _) => (AnswerLook::Open, ""),
        (false, true, _) => (AnswerLook::Chosen, texts::learn_your_bet(language)),
        (true, ..) if exam.is_outdated(&session.text) => (AnswerLook::Other, ""),
        (true, true, true) => (AnswerLook::True, texts::learn_your_bet_right(language)),
        (true, false, true) => (AnswerLook::True, texts::learn_true_answer(language)),
        (true, true, false) => (AnswerLook::Missed, texts::learn_your_bet(language)),
        (true, false, false) => (AnswerLook::Other, ""),
    };
    AnswerView {
        label: answer.label.text(language).to_owned(),
        detail: answer.detail.text(language).to_owned(),
        look,
        tag,
    }
}

/// The lines of each service, from its first statement on.
fn lines(exam: &Exam, text: &str) -> Vec<ServiceLines> {
    let statements = lessons::statements(text);
    let mut services: Vec<ServiceLines> = Vec::new();
    let mut first_indent = 0;
    for (line, source) in (1..).zip(text.lines()) {
        let Some(code) = code_of(&highlight::line(source)) else {
            continue;
        };
        let code: String = code.iter().map(|piece| &*piece.text).collect();
        let indent = code.len() - code.trim_start().len();
        if indent == 0 {
            services.push(ServiceLines {
                service: code.split_whitespace().nth(1).unwrap_or_default().to_owned(),
                statements: Vec::new(),
            });
        }
        let is_step = statements.iter().any(|(own, _)| *own == line);
        let Some(service) = services
            .last_mut()
            .filter(|last| is_step || !last.statements.is_empty())
        else {
            continue;
        };
        if service.statements.is_empty() {
            first_indent = indent;
        }
        service.statements.push(StatementView {
            line,
            text: code.trim().to_owned(),
            indent: indent.saturating_sub(first_indent),
            is_chosen: exam.chosen == Some(Attempt::Line(line)),
            is_step,
        });
    }
    services.retain(|service| !service.statements.is_empty());
    services
}

/// The exercise that is solved by moving lines.
const ORDERING_EXERCISE: &str = "four-lines";

fn exercise(state: &LessonState, exam: &Exam, session: &Session) -> Option<ExerciseView> {
    let (exercise, language) = (exam.exercise()?, session.language);
    let is_about_order = exercise.id == ORDERING_EXERCISE;
    let examiner = exam.examiner.borrow_mut();
    let changes = examiner
        .changes(&session.text, language)
        .into_iter()
        // Its named changes would give the order away.
        .filter(|_| !is_about_order)
        .map(|change| ChangeChip {
            id: change.id,
            label: change.label,
            is_made: change.made,
            blocked: change.blocked,
        });
    let count = exam.grade.as_ref().and_then(|grade| grade.changes);
    let count = count.map(|count| texts::changes(language, &count));
    let best = state.progress.best(exercise.id).map(|changes| best(changes, language));
    let party = |party: String| {
        let label = texts::lesson_ask_help(language, &party);
        (party, label)
    };
    Some(ExerciseView {
        changes: changes.collect(),
        is_about_order,
        count: count.into_iter().chain(best).collect::<Vec<_>>().join(" · "),
        parties: examiner.parties().into_iter().map(party).collect(),
    })
}
