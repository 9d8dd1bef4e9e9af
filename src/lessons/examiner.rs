//! Grades the attempts at one step, in slices.

use super::bet::{self, Bet};
use super::crash::{self, CrashSearch};
use super::design::{Loaded, without_faults};
use super::number::NumberExam;
use super::outcome::LessonOutcome;
use super::repair::{RepairExam, RepairTrial, SolutionSearch};
use super::work::{LessonBudget, WorkProgress};
use super::{Attempt, ChangeOption, Find, Grade, LessonError, Standing, Step, Target, Task, Wording};
use crate::base::fact::EventId;
use crate::base::texts::{self, Language};
use crate::change::bound::Number;

/// The open step. It keeps the runs that several attempts share.
pub struct Examiner {
    start: Loaded,
    exam: ExamRun,
    shown_until: Option<EventId>,
    attempt: Option<Attempt>,
    grade: Option<Grade>,
    grading: Option<Grading>,
    budget: LessonBudget,
}

/// A task with its design.
pub(super) enum ExamRun {
    Watch,
    Bet(Bet),
    Crash(LessonOutcome),
    Line(LessonOutcome),
    Number(Box<NumberExam>),
    Repair(RepairExam),
}

/// State of the grading of the current attempt, for tasks that need more state than the exam has.
enum Grading {
    Line(Box<CrashSearch>),
    Value(i64),
    Trial(Box<RepairTrial>),
    Claim(Box<SolutionSearch>),
}

impl ExamRun {
    pub fn new(step: &Step, start: &Loaded) -> Result<ExamRun, LessonError> {
        Ok(match &step.task {
            Task::Watch => ExamRun::Watch,
            Task::Bet(answers) => ExamRun::Bet(Bet::new(step, answers)),
            Task::Find(Find { target, outcome }) => match target {
                Target::Crash => ExamRun::Crash(outcome.clone()),
                Target::Line => ExamRun::Line(outcome.clone()),
                Target::Number { name, extreme } => {
                    let exam = NumberExam::new(start, name, *extreme, outcome);
                    ExamRun::Number(Box::new(exam.map_err(|cause| LessonError {
                        line: step.task_line,
                        cause,
                    })?))
                }
            },
            Task::Repair(repair) => ExamRun::Repair(RepairExam {
                start: start.clone(),
                repair: repair.clone(),
                helper: None,
            }),
        })
    }
}

impl Examiner {
    /// # Errors
    /// The step names a switch or a number that its design does not have.
    pub fn new(step: &Step) -> Result<Examiner, LessonError> {
        let start = step.design.load(&mut 0)?;
        Ok(Examiner {
            exam: ExamRun::new(step, &start)?,
            shown_until: match &step.task {
                Task::Bet(answers) => bet::shown_until(&start, answers),
                _ => None,
            },
            start,
            attempt: None,
            grade: None,
            grading: None,
            budget: LessonBudget::for_task(&step.task),
        })
    }

    /// The scenario to open.
    pub fn text(&self) -> &str {
        &self.start.text
    }

    /// The last event that may be shown before a bet; `None`: only the start.
    pub fn shown_until(&self) -> Option<EventId> {
        self.shown_until
    }

    /// The number that a find step asks for.
    pub fn number(&self) -> Option<&Number> {
        match &self.exam {
            ExamRun::Number(exam) => Some(&exam.number),
            _ => None,
        }
    }

    /// Replaces the previous attempt; [`Examiner::advance`] grades it.
    pub fn submit(&mut self, attempt: Attempt) {
        if self.has_grade_of(&attempt) {
            return;
        }
        self.grade = Some(Grade::new(Standing::Pending, Wording::of(texts::lesson_pending)));
        (self.attempt, self.grading, self.budget) = (Some(attempt), None, self.budget.renewed());
    }

    /// Faults in a repair's text do not affect its grade. A refusal is graded again, because it names a line and faults shift lines.
    fn has_grade_of(&self, attempt: &Attempt) -> bool {
        let is_refused = self
            .grade
            .as_ref()
            .is_some_and(|grade| grade.standing == Standing::Refused);
        match (&self.exam, &self.attempt, attempt) {
            (ExamRun::Repair(_), Some(Attempt::Text(old)), Attempt::Text(new)) if !is_refused => {
                without_faults(old) == without_faults(new)
            }
            _ => self.attempt.as_ref() == Some(attempt),
        }
    }

    /// Continues for about this much work, in the units of `Search::advance`. Returns true if the grade is final.
    pub fn advance(&mut self, work: u64) -> bool {
        let is_pending = self
            .grade
            .as_ref()
            .is_some_and(|grade| grade.standing == Standing::Pending);
        let Some(attempt) = self.attempt.clone().filter(|_| is_pending) else {
            return true;
        };
        let mut budget = self.budget;
        let progress = budget.advance(work, |spent| self.proceed(&attempt, spent));
        self.budget = budget;
        let grade = match (progress, &self.exam, &mut self.grading) {
            (WorkProgress::Done(grade), ..) => grade,
            (progress, ExamRun::Repair(exam), Some(Grading::Trial(trial))) => {
                if matches!(progress, WorkProgress::OutOfWork) {
                    trial.cut();
                }
                exam.grade(trial, &mut 0)
            }
            (WorkProgress::OutOfWork, ..) => Grade::refused(texts::lesson_too_much_work),
            (WorkProgress::Running, _, Some(Grading::Claim(search))) => {
                Grade::new(Standing::Pending, search.progress())
            }
            (WorkProgress::Running, ..) => return false,
        };
        self.grade.insert(grade).standing != Standing::Pending
    }

    fn proceed(&mut self, attempt: &Attempt, spent: &mut u64) -> Option<Grade> {
        match (&mut self.exam, attempt, &mut self.grading) {
            (ExamRun::Bet(bet), Attempt::Answer(index), _) => bet.grade(*index, spent),
            (ExamRun::Crash(outcome), Attempt::Text(text), _) => {
                Some(crash::grade_placed(&self.start, outcome, text, spent))
            }
            (_, _, Some(Grading::Line(search))) => search.grade_line(spent),
            (ExamRun::Number(exam), _, Some(Grading::Value(value))) => exam.grade(*value, spent),
            (ExamRun::Repair(exam), _, Some(Grading::Trial(trial))) => {
                trial.proceed(spent).then(|| exam.grade(trial, spent))
            }
            (ExamRun::Repair(exam), Attempt::Help(party), Some(Grading::Claim(search))) => {
                let grade = search.grade_claim(party, spent)?;
                if grade.standing == Standing::Right {
                    exam.helper = exam.possible_helper(Some(party));
                }
                Some(grade)
            }
            _ => match self.begin(attempt, spent) {
                Ok(grading) => {
                    self.grading = Some(grading);
                    None
                }
                Err(refusal) => Some(*refusal),
            },
        }
    }

    fn begin(&self, attempt: &Attempt, spent: &mut u64) -> Result<Grading, Box<Grade>> {
        Ok(match (&self.exam, attempt) {
            (ExamRun::Line(outcome), Attempt::Line(line)) => Grading::Line(Box::new(CrashSearch::after_line(
                &self.start,
                outcome,
                Some(*line),
                spent,
            ))),
            (ExamRun::Number(_), Attempt::Number(value)) => Grading::Value(*value),
            (ExamRun::Number(exam), Attempt::Text(text)) => Grading::Value(exam.value_in(text, spent)?),
            (ExamRun::Repair(exam), Attempt::Text(text)) => {
                let counted = |refusal: Box<Grade>| Grade {
                    changes: exam.count(text),
                    ..*refusal
                };
                Grading::Trial(Box::new(exam.trial(text, spent).map_err(counted)?))
            }
            (ExamRun::Repair(exam), Attempt::Help(party)) if exam.repair.exercise.is_some() => {
                Grading::Claim(Box::new(SolutionSearch::new(exam, exam.possible_helper(Some(party)))))
            }
            _ => return Err(Grade::refused(texts::lesson_other_task).into()),
        })
    }

    /// Returns `None` before the first attempt.
    pub fn grade(&self) -> Option<&Grade> {
        self.grade.as_ref()
    }

    fn repair(&self) -> Option<&RepairExam> {
        match &self.exam {
            ExamRun::Repair(exam) => Some(exam),
            _ => None,
        }
    }

    /// Returns the text with the task restored. A repair keeps its other changes.
    pub fn restored(&self, text: &str) -> String {
        self.repair()
            .map_or_else(|| self.text().to_owned(), |exam| exam.restored(text))
    }

    /// Returns the named changes of an exercise, with their state in a text.
    pub fn changes(&self, text: &str, language: Language) -> Vec<ChangeOption> {
        self.repair()
            .map(|exam| exam.options(text, language))
            .unwrap_or_default()
    }

    /// Makes a named change, or takes it back.
    pub fn toggled(&self, text: &str, id: &str) -> Option<String> {
        self.repair()?.toggled(text, id)
    }

    /// Returns the systems that an exercise can ask for help.
    pub fn parties(&self) -> Vec<String> {
        let program = &self.start.scenario.program;
        let brokers = program.brokers.iter().map(|broker| broker.name.to_string());
        let outsides = program.outsides.iter().map(|outside| outside.record.name.to_string());
        let is_exercise = self.repair().is_some_and(|exam| exam.repair.exercise.is_some());
        brokers.chain(outsides).filter(|_| is_exercise).collect()
    }

    /// Offers the changes of the helping system, because the learner asked for its help in an earlier visit.
    pub fn allow_help(&mut self) {
        if let ExamRun::Repair(exam) = &mut self.exam {
            exam.helper = exam.possible_helper(None);
            if let Some(attempt) = self.attempt.take() {
                self.submit(attempt);
            }
        }
    }
}
