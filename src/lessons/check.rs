//! Solves the steps of a lesson in slices, and reports those without a proper answer.

use super::crash::CrashSearch;
use super::design::Loaded;
use super::examiner::ExamRun;
use super::outcome::LessonOutcome;
use super::repair::SolutionSearch;
use super::run::LessonRun;
use super::work::{LessonBudget, WorkProgress};
use super::{Lesson, LessonError, Solution, Step, Wording};
use crate::base::texts;

/// One piece of the work on a step; the result once there is one.
type Solver = Box<dyn FnMut(&mut u64) -> Option<Result<Solution, LessonError>>>;

pub struct LessonCheck {
    steps: Vec<Step>,
    solutions: Vec<Result<Solution, LessonError>>,
    solver: Option<Solver>,
    /// Budget of the current step.
    budget: Option<LessonBudget>,
}

impl LessonCheck {
    pub fn new(lesson: &Lesson) -> LessonCheck {
        LessonCheck::of_steps(lesson.steps.clone())
    }

    fn of_steps(steps: Vec<Step>) -> LessonCheck {
        LessonCheck {
            steps,
            solutions: Vec::new(),
            solver: None,
            budget: None,
        }
    }

    /// Continues for about this much work, in the units of `Search::advance`, but at most to the end of a step. Returns true when all
    /// steps are done.
    pub fn advance(&mut self, work: u64) -> bool {
        let Some(step) = self.steps.get(self.solutions.len()) else {
            return true;
        };
        let budget = self.budget.get_or_insert(LessonBudget::for_task(&step.task));
        let progress = budget.advance(work, |spent| match &mut self.solver {
            Some(solver) => solver(spent),
            None => solver(step, spent)
                .map(|solver| self.solver = Some(solver))
                .err()
                .map(Err),
        });
        self.solutions.push(match progress {
            WorkProgress::Running => return false,
            WorkProgress::Done(result) => result,
            WorkProgress::OutOfWork => Err(LessonError::new(step.task_line, texts::lesson_too_much_work)),
        });
        (self.solver, self.budget) = (None, None);
        self.solutions.len() == self.steps.len()
    }

    /// One result for each step that is done.
    pub fn solutions(&self) -> &[Result<Solution, LessonError>] {
        &self.solutions
    }

    pub fn errors(&self) -> Vec<LessonError> {
        self.solutions
            .iter()
            .filter_map(|result| result.as_ref().err().cloned())
            .collect()
    }
}

pub(super) fn solve(step: &Step) -> Result<Solution, LessonError> {
    let mut check = LessonCheck::of_steps(vec![step.clone()]);
    while !check.advance(u64::MAX) {}
    check.solutions.swap_remove(0)
}

fn solver(step: &Step, spent: &mut u64) -> Result<Solver, LessonError> {
    let start = step.design.load(spent)?;
    let run = LessonRun::new(&start, &start.faults(), spent);
    if let Some((index, cause)) = run.missed_fault() {
        let line = step.design.fault_lines.get(index).copied().unwrap_or(step.design.line);
        return Err(LessonError { line, cause });
    }
    let line = step.task_line;
    let check_unsolved = |outcome: &LessonOutcome, spent: &mut u64| {
        let cause = unsolved_problem(&start, &run, outcome, spent);
        cause.map_or(Ok(()), |cause| Err(LessonError { line, cause }))
    };
    Ok(match ExamRun::new(step, &start)? {
        ExamRun::Watch => {
            let (words, text) = (run.headline(), start.text.to_string());
            let solution = Solution {
                answer: None,
                attempt: None,
                words,
                text,
            };
            Box::new(move |_| Some(Ok(solution.clone())))
        }
        ExamRun::Bet(mut bet) => Box::new(move |spent| bet.solve(spent)),
        ExamRun::Crash(outcome) => {
            check_unsolved(&outcome, spent)?;
            let mut search = CrashSearch::anywhere(&start, &outcome, spent);
            at_line(line, move |spent| search.solve_crash(spent))
        }
        ExamRun::Line(outcome) => {
            check_unsolved(&outcome, spent)?;
            let mut search = CrashSearch::after_line(&start, &outcome, None, spent);
            at_line(line, move |spent| search.solve_line(spent))
        }
        ExamRun::Number(mut exam) => at_line(line, move |spent| exam.solve(spent)),
        ExamRun::Repair(exam) => {
            exam.check_switches(line, spent)?;
            let mut search = SolutionSearch::new(&exam, exam.possible_helper(None));
            at_line(line, move |spent| search.solve(spent))
        }
    })
}

fn at_line(line: u32, mut solve: impl FnMut(&mut u64) -> Option<Result<Solution, Wording>> + 'static) -> Solver {
    Box::new(move |spent| Some(solve(spent)?.map_err(|cause| LessonError { line, cause })))
}

/// Says why a search for a crash with this outcome is pointless, if it is.
fn unsolved_problem(start: &Loaded, run: &LessonRun, outcome: &LessonOutcome, spent: &mut u64) -> Option<Wording> {
    if outcome.counts_effects() && run.effects().is_none() {
        return Some(Wording::of(texts::lesson_no_effects));
    }
    if !run.meets(outcome) {
        return None;
    }
    Some(
        match LessonRun::new(start, &start.crashes_and_others().1, spent).meets(outcome) {
            true => Wording::of(texts::lesson_needs_no_crash),
            false => Wording::of(texts::lesson_crash_solved),
        },
    )
}
