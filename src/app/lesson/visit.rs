//! The open step and its place in a lesson.

use super::exam::Exam;
use super::progress::{Progress, ProgressMark, is_exercises};
use crate::app::core::command::{Command, Opening};
use crate::app::core::cover::Cover;
use crate::app::core::design_controls::DesignControls;
use crate::app::core::kept::DocumentId;
use crate::export::link::LinkError;
use crate::export::link::learning::{LessonLink, LessonSource, Round};
use crate::lessons::{self, Lesson};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct Visit {
    /// The step is open while this document is.
    pub document: DocumentId,
    pub lesson: Rc<Lesson>,
    /// `None` for *Predict first*, whose lesson is one bet on the open scenario.
    pub source: Option<LessonSource>,
    /// Index of the step; at the end, of the last one.
    pub index: usize,
    pub round: Round,
    pub exam: Exam,
    /// The step's link. Compressing a lesson would take too long for each move of the play head.
    pub address: Option<Result<String, LinkError>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VisitKind {
    /// It has the page to itself: there is no panel, and its changes of the text are not kept.
    Lesson,
    Exercise,
    Prediction,
}

pub fn link_to(source: &LessonSource, lesson: &Lesson, index: usize, round: Round) -> LessonLink {
    LessonLink {
        source: source.clone(),
        step: lesson.steps.get(index).map(|step| step.id.clone()),
        round,
    }
}

pub fn go_to(link: LessonLink) -> Command {
    Command::Open(Opening::Lesson(link))
}

impl Visit {
    pub fn kind(&self) -> VisitKind {
        match &self.source {
            None => VisitKind::Prediction,
            Some(source) if is_exercises(source) => VisitKind::Exercise,
            Some(_) => VisitKind::Lesson,
        }
    }

    /// The task at hand; the end of a lesson has none.
    pub fn task(&self) -> Option<&Exam> {
        (self.round != Round::End).then_some(&self.exam)
    }

    pub fn cover(&self) -> Cover {
        let cover = self.task().map_or(Cover::Nothing, Exam::cover);
        match self.kind() {
            // The next scenario from the list is covered, too.
            VisitKind::Prediction => cover.max(Cover::Lists),
            VisitKind::Lesson | VisitKind::Exercise => cover,
        }
    }

    pub fn controls(&self) -> DesignControls {
        match self.task() {
            // The outcome of a switch would answer the next bet.
            Some(exam) if self.kind() == VisitKind::Prediction && exam.is_done => DesignControls {
                shows_outcomes: false,
                ..DesignControls::ALL
            },
            Some(exam) => exam.controls(),
            None => DesignControls::NONE,
        }
    }

    pub fn marks(&self, progress: &Progress) -> Vec<Option<ProgressMark>> {
        let source = self.source.as_ref();
        source.map_or_else(Vec::new, |source| progress.marks(source, &self.lesson))
    }

    pub fn link(&self, (index, round): (usize, Round)) -> Option<LessonLink> {
        Some(link_to(self.source.as_ref()?, &self.lesson, index, round))
    }

    /// The place after this one: the next step, then each missed bet, then the end.
    pub fn next(&self, progress: &Progress) -> Option<(usize, Round)> {
        let last = self
            .lesson
            .steps
            .len()
            .checked_sub(1)
            .filter(|_| self.source.is_some())?;
        let from = match self.round {
            Round::First if self.index < last => return Some((self.index + 1, Round::First)),
            Round::First => 0,
            Round::Again => self.index + 1,
            Round::End => return None,
        };
        let marks = self.marks(progress);
        let missed = (from..=last).find(|step| marks[*step] == Some(ProgressMark::Missed));
        Some(missed.map_or((last, Round::End), |step| (step, Round::Again)))
    }

    /// The lesson that the end leads to.
    pub fn following(&self) -> Option<(&'static Lesson, LessonLink)> {
        let lesson = lessons::find(self.lesson.next.as_deref()?)?;
        Some((lesson, LessonLink::start(LessonSource::BuiltIn(lesson.id.clone()))))
    }

    pub fn previous(&self) -> Option<(usize, Round)> {
        let after = match self.round {
            Round::First => self.index,
            Round::Again | Round::End => self.lesson.steps.len(),
        };
        Some((after.checked_sub(1)?, Round::First))
    }

    /// Notes the outcome of this step. A missed bet counts as missed until it is asked again and won.
    pub fn record(&self, progress: &mut Progress, outcome: ProgressMark) -> Option<Command> {
        let source = self.source.as_ref().filter(|_| self.kind() == VisitKind::Lesson)?;
        let before = self.marks(progress)[self.index];
        let mark = match (self.round, before) {
            (Round::End, _) => return None,
            (Round::First, Some(ProgressMark::Missed)) => ProgressMark::Missed,
            (Round::First | Round::Again, _) => outcome,
        };
        (before != Some(mark)).then(|| progress.set(source, &self.lesson, self.index, mark))
    }
}
