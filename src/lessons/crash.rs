//! Find steps that ask for a crash: placed on the timeline, or named by the line before it.

use super::design::Loaded;
use super::outcome::{LessonOutcome, OutcomeClause};
use super::repair::has_same_program;
use super::run::LessonRun;
use super::{Attempt, Grade, Solution, Standing, Wording, reply};
use crate::base::texts;
use crate::engine::simulation::trace::CrashPoint;
use crate::model::program::{Fault, RESTART_DEFAULT, Side};
use std::collections::VecDeque;

/// Grades a text in which the learner has placed or moved a crash.
pub(super) fn grade_placed(start: &Loaded, outcome: &LessonOutcome, text: &str, spent: &mut u64) -> Grade {
    let Ok(design) = Loaded::read(text, spent) else {
        return Grade::altered(texts::exercise_unreadable);
    };
    let ((given, standing), (crashes, others)) = (start.crashes_and_others(), design.crashes_and_others());
    if !has_same_program(&start.text, text) || others != standing {
        return Grade::altered(texts::lesson_only_crash);
    }
    if crashes.is_empty() || crashes == given {
        return Grade::refused(|language| texts::lesson_place_crash(language, &crashes.len()));
    }
    if crashes.len() > given.len() + 1 {
        return Grade::altered(|language| texts::lesson_too_many_crashes(language, &(given.len() + 1)));
    }
    graded(&LessonRun::new(&design, &design.faults(), spent), outcome)
}

fn graded(run: &LessonRun, outcome: &LessonOutcome) -> Grade {
    if run.meets(outcome) {
        return Grade::right(run.result());
    }
    if run.assessment.verdict.is_healthy() {
        return Grade {
            detail: reply::cause(run).unwrap_or_else(|| run.result()),
            ..Grade::new(Standing::Wrong, Wording::of(texts::lesson_harmless_crash))
        };
    }
    let refuted = outcome.0.iter().find_map(|clause| match clause {
        OutcomeClause::Run(clause) => (run.is_true(*clause) == Some(false)).then_some(*clause),
        OutcomeClause::Sweep(_) => None,
    });
    Grade {
        detail: refuted
            .map(|clause| reply::to_run_clause(run, clause).0)
            .unwrap_or_default(),
        ..Grade::not_yet(run.result())
    }
}

/// Tries crashes one after the other.
pub(super) struct CrashSearch {
    start: Loaded,
    outcome: LessonOutcome,
    open: VecDeque<CrashCandidate>,
    /// For each line the first run with the outcome.
    hits: Vec<(u32, LessonRun)>,
    first_miss: Option<LessonRun>,
}

struct CrashCandidate {
    /// Line of the step next to the crash.
    line: u32,
    is_after: bool,
    /// The added crash is the last fault.
    faults: Vec<Fault>,
}

/// Returns the faults with one more crash, at each crash point of their run.
fn candidates(design: &Loaded, faults: &[Fault], spent: &mut u64) -> VecDeque<CrashCandidate> {
    let points = LessonRun::new(design, faults, spent).trace.crash_points.into_iter();
    let candidate = |point: CrashPoint| CrashCandidate {
        line: point.line,
        is_after: point.point.side == Side::After,
        faults: [faults, &[Fault::Crash(point.point, Some(RESTART_DEFAULT))]].concat(),
    };
    points.map(candidate).collect()
}

impl CrashSearch {
    /// Tries a crash in place of the crashes of the design, then a crash in addition to them.
    pub fn anywhere(start: &Loaded, outcome: &LessonOutcome, spent: &mut u64) -> CrashSearch {
        let (crashes, others) = start.crashes_and_others();
        let mut open = candidates(start, &others, spent);
        if !crashes.is_empty() {
            open.extend(candidates(start, &start.faults(), spent));
        }
        CrashSearch::new(start, outcome, open)
    }

    /// Tries a crash after each visit of this line, or of all lines.
    pub fn after_line(start: &Loaded, outcome: &LessonOutcome, line: Option<u32>, spent: &mut u64) -> CrashSearch {
        let line = line.map(|line| start.statement_start(line));
        let mut open = candidates(start, &start.crashes_and_others().1, spent);
        open.retain(|candidate| candidate.is_after && line.is_none_or(|line| line == candidate.line));
        CrashSearch::new(start, outcome, open)
    }

    fn new(start: &Loaded, outcome: &LessonOutcome, open: VecDeque<CrashCandidate>) -> CrashSearch {
        CrashSearch {
            start: start.clone(),
            outcome: outcome.clone(),
            open,
            hits: Vec::new(),
            first_miss: None,
        }
    }

    /// Tries one crash. Returns true if none is left.
    fn proceed(&mut self, spent: &mut u64) -> bool {
        let Some(CrashCandidate { line, faults, .. }) = self.open.pop_front() else {
            return true;
        };
        let run = LessonRun::new(&self.start, &faults, spent);
        if run.meets(&self.outcome) {
            self.open.retain(|other| other.line != line);
            self.hits.push((line, run));
        } else if self.first_miss.is_none() {
            self.first_miss = Some(run);
        }
        false
    }

    pub fn solve_crash(&mut self, spent: &mut u64) -> Option<Result<Solution, Wording>> {
        let is_over = self.proceed(spent);
        let Some((_, run)) = self.hits.first() else {
            return is_over.then(|| Err(Wording::of(texts::lesson_no_crash)));
        };
        let (words, text) = (Wording::joined([crash_of(run), run.headline()]), run.scene(None).text);
        Some(Ok(Solution::new(Attempt::Text(text.clone()), words, text)))
    }

    pub fn solve_line(&mut self, spent: &mut u64) -> Option<Result<Solution, Wording>> {
        self.proceed(spent).then_some(())?;
        let Some((first, run)) = self.hits.first() else {
            return Some(Err(Wording::of(texts::lesson_no_crash)));
        };
        let lines = self.hits.iter().map(|(line, _)| {
            let code = self.start.text.lines().nth((*line as usize).saturating_sub(1));
            Wording::of(|language| texts::lesson_after_line(language, &code.unwrap_or_default().trim(), line))
        });
        let words = Wording::joined(lines.chain([run.headline()]));
        Some(Ok(Solution::new(Attempt::Line(*first), words, run.scene(None).text)))
    }

    pub fn grade_line(&mut self, spent: &mut u64) -> Option<Grade> {
        (self.proceed(spent) || !self.hits.is_empty()).then_some(())?;
        let Some(run) = self.hits.first().map(|(_, run)| run).or(self.first_miss.as_ref()) else {
            return Some(Grade::not_yet(Wording::of(texts::lesson_line_without_step)));
        };
        let grade = graded(run, &self.outcome);
        // The cause of a healthy run names the crash already.
        let is_named = grade.standing == Standing::Wrong && run.assessment.verdict.is_healthy();
        let crash = (!is_named).then(|| crash_of(run));
        Some(Grade {
            detail: Wording::joined(crash.into_iter().chain([grade.detail.clone()])),
            scene: Some(run.scene(run.trace.struck.last().copied().flatten())),
            ..grade
        })
    }
}

fn crash_of(run: &LessonRun) -> Wording {
    let faults = run.trace.faults();
    run.describe(&faults[faults.len().saturating_sub(1)..])
}
