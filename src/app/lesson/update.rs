//! Attempts at the open step, the way through a lesson, and the slices of grading.

use super::exam::{Exam, Slice};
use super::keys::LessonKey;
use super::opening::{self, errors_notice};
use super::progress::{Progress, ProgressMark};
use super::state::{DIALOG, LessonState};
use super::view::announcement;
use super::visit::{Visit, VisitKind, go_to};
use crate::app::core::command::{Command, Effect, Opening, Preference};
use crate::app::core::session::Session;
use crate::app::core::slices::SLICE;
use crate::change::edits::moves::{Direction, move_step};
use crate::export::link::learning::{LessonSource, Round};
use crate::lessons::Lesson;
use crate::lessons::{self, Attempt, Standing, Target, Task};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonMessage {
    /// Opens the list of lessons.
    ShowLessons,
    /// Covers the open scenario with a bet.
    Predict,
    ToggleLarge,
    /// Forgets the progress in a lesson.
    Reset(LessonSource),
    UndoReset(LessonSource),

    Next,
    Back,
    Key(LessonKey),
    Leave,

    /// Bets on an answer, by its index.
    Answer(usize),
    /// Points at a line of the step's scenario, from 1.
    PointAt(u32),
    /// Moves the statement in this line of the open text.
    Move(u32, Direction),
    /// Makes a named change of an exercise, or takes it back.
    Toggle(&'static str),
    /// Claims that an exercise can be solved only with the help of this system.
    AskForHelp(String),
    ShowHint,
    ShowSolution,
    /// Puts the run that goes with the grade on the timeline.
    ShowScene,
    /// Brings back the task, and keeps the reader's other changes.
    RestoreTask,
    /// Brings back the text that the step began with.
    Restart,
}

pub fn update(state: &mut LessonState, message: LessonMessage, session: &Session) -> Vec<Command> {
    match message {
        LessonMessage::ShowLessons => vec![Command::Show(Some(DIALOG))],
        LessonMessage::Predict => opening::predict(state, session),
        LessonMessage::ToggleLarge => {
            state.is_large = !state.is_large;
            vec![Command::Do(Effect::Store(Preference::LargeType(state.is_large)))]
        }
        LessonMessage::Reset(source) => change_progress(state, &source, Progress::reset),
        LessonMessage::UndoReset(source) => change_progress(state, &source, Progress::undo_reset),
        LessonMessage::Leave => leave(state, session),
        message => match state.visit.as_mut().filter(|visit| visit.document == session.document) {
            Some(visit) => in_step(visit, &mut state.progress, message, session),
            None => Vec::new(),
        },
    }
}

fn leave(state: &mut LessonState, session: &Session) -> Vec<Command> {
    let Some(visit) = state.visit(session) else {
        return Vec::new();
    };
    // The text of an exercise would open it again.
    if let Some(exercise) = visit.exam.exercise() {
        return vec![Command::Open(Opening::Preset(exercise.from.into()))];
    }
    state.leave(session);
    vec![Command::PushAddress]
}

fn in_step(visit: &mut Visit, progress: &mut Progress, message: LessonMessage, session: &Session) -> Vec<Command> {
    let has_open_bet = visit.task().is_some_and(Exam::is_open_bet);
    let message = match message {
        LessonMessage::Key(LessonKey::Answer(answer)) => LessonMessage::Answer(answer),
        LessonMessage::Key(LessonKey::Forward) if has_open_bet => LessonMessage::ShowSolution,
        LessonMessage::Key(LessonKey::Forward) => LessonMessage::Next,
        LessonMessage::Key(LessonKey::Back) => LessonMessage::Back,
        message => message,
    };
    match message {
        // The reader is about to see the reply.
        LessonMessage::Next | LessonMessage::ShowSolution if has_open_bet && visit.exam.is_pending() => Vec::new(),
        LessonMessage::Next if visit.round == Round::End => {
            Vec::from_iter(visit.following().map(|(_, link)| go_to(link)))
        }
        LessonMessage::Next => {
            let is_over = matches!(visit.exam.step.task, Task::Watch);
            let mut commands = Vec::from_iter(
                outcome(&visit.exam)
                    .or(is_over.then_some(ProgressMark::Done))
                    .and_then(|mark| visit.record(progress, mark)),
            );
            commands.extend(visit.next(progress).and_then(|place| visit.link(place)).map(go_to));
            commands
        }
        LessonMessage::Back => Vec::from_iter(visit.previous().and_then(|place| visit.link(place)).map(go_to)),
        _ if visit.round == Round::End => Vec::new(),
        LessonMessage::ShowSolution if visit.exam.is_done || visit.kind() == VisitKind::Exercise => Vec::new(),
        LessonMessage::ShowSolution => {
            visit.exam.give_up();
            Vec::new()
        }
        message => Vec::from_iter(attempt(&mut visit.exam, message, session)),
    }
}

fn attempt(exam: &mut Exam, message: LessonMessage, session: &Session) -> Option<Command> {
    let edit = |text: String| Command::Edit(text.into());
    exam.moved = None;
    match message {
        LessonMessage::Answer(answer) => {
            let exists = matches!(&exam.step.task, Task::Bet(answers) if answer < answers.len());
            if exists && !exam.is_done && !exam.is_pending() {
                exam.choose(Attempt::Answer(answer));
            }
        }
        LessonMessage::PointAt(line) if matches!(exam.target(), Some(Target::Line)) => exam.choose(Attempt::Line(line)),
        LessonMessage::AskForHelp(party) if exam.exercise().is_some() => exam.submit(Attempt::Help(party)),
        LessonMessage::ShowHint => exam.shows_hint = true,
        LessonMessage::Move(line, direction)
            if exam.repair().is_some_and(|repair| repair.moves) && !session.is_outdated() =>
        {
            let moved = move_step(&session.text, &session.loaded.scenario, line, direction);
            exam.moved = Some(
                moved
                    .as_ref()
                    .map(|moved| (moved.line, direction))
                    .map_err(Clone::clone),
            );
            return moved.ok().map(|moved| edit(moved.text));
        }
        LessonMessage::Toggle(change) => return exam.examiner.borrow_mut().toggled(&session.text, change).map(edit),
        LessonMessage::RestoreTask if exam.repair().is_some() => {
            return Some(edit(exam.examiner.borrow_mut().restored(&session.text)));
        }
        LessonMessage::Restart if !exam.is_bet() => return Some(Command::Edit(exam.text.clone())),
        LessonMessage::ShowScene if !exam.is_open_bet() => return exam.show_scene(),
        _ => {}
    }
    None
}

/// The mark that the reader has earned. An answer that was shown counts as done, too.
fn outcome(exam: &Exam) -> Option<ProgressMark> {
    let is_missed = exam.is_bet() && exam.standing() == Some(Standing::Wrong);
    exam.is_done.then_some(if is_missed {
        ProgressMark::Missed
    } else {
        ProgressMark::Done
    })
}

/// Computes one slice: of the open step if it has work, else of the check of a trainer's lesson.
pub fn advance(state: &mut LessonState, session: &Session) -> Vec<Command> {
    let visit = state.visit.as_mut().filter(|visit| visit.document == session.document);
    let Some(visit) = visit.filter(|visit| visit.exam.is_pending()) else {
        return advance_check(state, session);
    };
    match visit.exam.advance() {
        Slice::Unfinished => Vec::new(),
        Slice::Solved(Ok(text)) => Vec::from_iter(text.map(Command::Edit)),
        Slice::Solved(Err(error)) => vec![errors_notice(&[error], session.language)],
        Slice::Graded => {
            let exam = &mut visit.exam;
            let mut commands = Vec::from_iter(exam.show_grade(session));
            let solved = exam
                .grade
                .as_ref()
                .filter(|grade| grade.standing == Standing::Right && !exam.is_given);
            let best = exam.exercise().zip(solved.and_then(|grade| grade.changes));
            commands.extend(best.and_then(|(exercise, changes)| state.progress.improve(exercise.id, changes)));
            commands.extend(outcome(&visit.exam).and_then(|mark| visit.record(&mut state.progress, mark)));
            commands.push(Command::Do(Effect::Announce(announcement(
                &visit.exam,
                session.language,
            ))));
            commands
        }
    }
}

fn advance_check(state: &mut LessonState, session: &Session) -> Vec<Command> {
    let check = state.check.take_if(|check| check.borrow_mut().advance(SLICE));
    let errors = check.map_or_else(Vec::new, |check| check.borrow_mut().errors());
    Vec::from_iter((!errors.is_empty()).then(|| errors_notice(&errors, session.language)))
}

fn change_progress(
    state: &mut LessonState,
    source: &LessonSource,
    change: fn(&mut Progress, &LessonSource, &Lesson) -> Vec<Command>,
) -> Vec<Command> {
    let lesson = match source {
        LessonSource::BuiltIn(id) => lessons::find(id),
        LessonSource::Text(_) => state.own.as_ref().map(|(_, lesson)| &**lesson),
    };
    lesson.map_or_else(Vec::new, |lesson| change(&mut state.progress, source, lesson))
}
