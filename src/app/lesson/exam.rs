//! The reader's attempt at the open step, and its grade. Both the grade and a solution are computed in slices.

use crate::app::core::command::Command;
use crate::app::core::cover::Cover;
use crate::app::core::design_controls::{DesignControls, Offered};
use crate::app::core::play_head::PlayHead;
use crate::app::core::session::Session;
use crate::app::core::slices::{SLICE, Sliced};
use crate::catalog::challenges::Challenge;
use crate::change::edits::moves::{Direction, Refusal};
use crate::change::edits::switches::switches;
use crate::lessons::{
    Attempt, Examiner, Grade, Lesson, LessonCheck, LessonError, Repair, Scene, Standing, Step, Target, Task,
};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct Exam {
    pub step: Rc<Step>,
    pub examiner: Sliced<Examiner>,
    /// The scenario as the step opens it.
    pub text: Rc<str>,
    /// The answer or the line that was chosen last.
    pub chosen: Option<Attempt>,
    pub grade: Option<Grade>,
    /// The bet is placed, or the task has been solved once.
    pub is_done: bool,
    /// The reader has asked for the solution.
    pub is_given: bool,
    pub shows_hint: bool,
    /// The new line of the statement that was moved last, or why it stays.
    pub moved: Option<Result<(u32, Direction), Refusal>>,
    /// Keys of the switches that a repair offers for the open text.
    offered: Vec<String>,
    /// The page's text as of the last [`Exam::follow`].
    followed: Option<Rc<str>>,
    /// The text that was last submitted as an attempt.
    submitted: Option<Rc<str>>,
    is_grading: bool,
    has_been_graded: bool,
    solving: Option<Sliced<LessonCheck>>,
}

/// The outcome of a slice.
pub enum Slice {
    Unfinished,
    Graded,
    /// The search for a solution is over. It has a text if the task is done by changing that.
    Solved(Result<Option<Rc<str>>, LessonError>),
}

impl Exam {
    pub fn of(step: &Step) -> Result<Exam, LessonError> {
        let examiner = Examiner::new(step)?;
        Ok(Exam {
            step: Rc::new(step.clone()),
            text: examiner.text().into(),
            examiner: Sliced::new(examiner),
            chosen: None,
            grade: None,
            is_done: false,
            is_given: false,
            shows_hint: false,
            moved: None,
            offered: Vec::new(),
            followed: None,
            submitted: None,
            is_grading: false,
            has_been_graded: false,
            solving: None,
        })
    }

    pub fn is_bet(&self) -> bool {
        matches!(self.step.task, Task::Bet(_))
    }

    pub fn is_open_bet(&self) -> bool {
        self.is_bet() && !self.is_done
    }

    pub fn target(&self) -> Option<&Target> {
        match &self.step.task {
            Task::Find(find) => Some(&find.target),
            _ => None,
        }
    }

    pub fn repair(&self) -> Option<&Repair> {
        match &self.step.task {
            Task::Repair(repair) => Some(repair),
            _ => None,
        }
    }

    pub fn exercise(&self) -> Option<&'static Challenge> {
        self.repair()?.exercise
    }

    pub fn has_switches(&self) -> bool {
        !self.offered.is_empty()
    }

    pub fn standing(&self) -> Option<Standing> {
        self.grade.as_ref().map(|grade| grade.standing)
    }

    pub fn is_pending(&self) -> bool {
        self.is_grading || self.solving.is_some()
    }

    /// True if the grade is about another run than that of this text. The grade of a repair is about all runs, and follows the text.
    pub fn is_outdated(&self, text: &str) -> bool {
        let graded = match self.chosen {
            Some(_) => self.scene().map(|scene| scene.text.as_str()),
            None => self.submitted.as_deref(),
        };
        self.repair().is_none() && graded.is_some_and(|graded| graded != text)
    }

    pub fn cover(&self) -> Cover {
        match self.step.task {
            // The dots of a run that is only watched would answer the next step.
            Task::Watch => Cover::Design,
            _ if self.is_done => Cover::Nothing,
            Task::Bet(_) => Cover::Run(self.examiner.borrow_mut().shown_until().map_or(0, |event| event + 1)),
            Task::Find(_) => Cover::Design,
            Task::Repair(_) => Cover::Nothing,
        }
    }

    pub fn controls(&self) -> DesignControls {
        let number = self.examiner.borrow_mut().number().map(|number| number.key());
        DesignControls {
            offered: number.map_or_else(|| Offered::Switches(self.offered.clone()), Offered::Number),
            shows_outcomes: self.is_done,
            moves_steps: self.repair().is_some_and(|repair| repair.moves),
        }
    }

    pub fn submit(&mut self, attempt: Attempt) {
        let mut examiner = self.examiner.borrow_mut();
        examiner.submit(attempt);
        (self.grade, self.is_grading) = (examiner.grade().cloned(), true);
    }

    pub fn choose(&mut self, attempt: Attempt) {
        self.chosen = Some(attempt.clone());
        self.submit(attempt);
    }

    /// Submits the page's text after each change, if the task is done by changing it.
    pub fn follow(&mut self, session: &Session) {
        if session.is_dragging() || self.followed.as_ref() == Some(&session.text) {
            return;
        }
        self.followed = Some(session.text.clone());
        if let Some(repair) = self
            .repair()
            .filter(|repair| repair.exercise.is_none() && !session.is_outdated())
        {
            let all = switches(&session.text, &session.loaded.scenario);
            let offered = all.iter().filter(|switch| repair.offers(switch));
            self.offered = offered.map(|switch| switch.key()).collect();
        }
        let is_sought = !self.is_done && matches!(self.target(), Some(Target::Crash | Target::Number { .. }));
        if is_sought || self.repair().is_some() {
            self.submitted = Some(session.text.clone());
            self.submit(Attempt::Text(session.text.to_string()));
        }
    }

    /// Begins to search for a solution.
    pub fn give_up(&mut self) {
        let alone = Lesson {
            steps: vec![(*self.step).clone()],
            ..Lesson::default()
        };
        self.solving = Some(Sliced::new(LessonCheck::new(&alone)));
    }

    pub fn advance(&mut self) -> Slice {
        if let Some(job) = self.solving.clone() {
            return self.advance_solving(&mut job.borrow_mut());
        }
        let mut examiner = self.examiner.borrow_mut();
        self.is_grading = !examiner.advance(SLICE);
        self.grade = examiner.grade().cloned();
        drop(examiner);
        if self.is_grading {
            return Slice::Unfinished;
        }
        // A bet that cannot be judged must not keep the run covered.
        self.is_done |= self.is_bet() || self.standing() == Some(Standing::Right);
        Slice::Graded
    }

    fn advance_solving(&mut self, check: &mut LessonCheck) -> Slice {
        if !check.advance(SLICE) {
            return Slice::Unfinished;
        }
        self.solving = None;
        let Some(solution) = check.solutions().first().cloned() else {
            return Slice::Unfinished;
        };
        self.is_given = true;
        self.is_done |= self.is_bet() && solution.is_err();
        Slice::Solved(solution.map(|solution| match solution.attempt {
            Some(attempt @ (Attempt::Answer(_) | Attempt::Line(_))) => {
                self.choose(attempt);
                None
            }
            _ => Some(solution.text.into()),
        }))
    }

    /// The run that goes with the grade.
    pub fn scene(&self) -> Option<&Scene> {
        self.grade.as_ref()?.scene.as_ref()
    }

    pub fn show_scene(&self) -> Option<Command> {
        // Only the reply to a wrong bet speaks of the end of the run.
        let is_missed = self.is_bet() && self.standing() == Some(Standing::Wrong);
        self.scene().map(|scene| Command::ShowRun {
            text: scene.text.as_str().into(),
            head: scene
                .event
                .map(PlayHead::after_event)
                .or(is_missed.then_some(PlayHead::End)),
        })
    }

    /// The run that is shown at once after a grade: the reply to a choice, or the faults that break a design as it opens.
    pub fn show_grade(&mut self, session: &Session) -> Option<Command> {
        let is_first = !std::mem::replace(&mut self.has_been_graded, true);
        let decisive = || Command::ShowRun {
            text: session.text.clone(),
            head: None,
        };
        match self.repair() {
            Some(_) => self.show_scene().filter(|_| is_first && session.text == self.text),
            None if self.chosen.is_some() => Some(self.show_scene().unwrap_or_else(decisive)),
            None => None,
        }
    }
}
