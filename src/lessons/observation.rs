//! The runs that decide an outcome: the run with the faults of the design and, if needed, one run per crash point.

use super::Wording;
use super::design::Loaded;
use super::outcome::{LessonOutcome, OutcomeClause, SweepClause};
use super::run::{LessonRun, is_decided, no_verdict};
use super::work::PIECE;
use crate::base::limits::LESSON_EVENTS;
use crate::base::texts;
use crate::judge::describe;
use crate::judge::verdict::Verdict;
use crate::model::program::{Fault, FindingKind, RESTART_DEFAULT};
use crate::search::{CheckLimits, CheckOptions, DesignCheck, kept_in_sweeps};

pub(super) struct Observation {
    /// With the design's own faults.
    pub run: LessonRun,
    /// The run without a crash, then those with one; empty without a sweep.
    pub swept: Vec<SweptRun>,
    check: Option<DesignCheck>,
    doubts: Vec<Wording>,
}

pub(super) struct SweptRun {
    /// The added crash is the last fault.
    pub faults: Vec<Fault>,
    pub verdict: Verdict,
    /// Kinds of all findings.
    pub kinds: Vec<FindingKind>,
}

impl Observation {
    pub fn new(design: &Loaded, with_sweep: bool, spent: &mut u64) -> Observation {
        let faults = design.faults();
        Observation {
            run: LessonRun::new(design, &faults, spent),
            swept: Vec::new(),
            doubts: Vec::new(),
            check: with_sweep.then(|| {
                let (options, limits) = (CheckOptions::crashes(&faults), CheckLimits::events(LESSON_EVENTS));
                DesignCheck::of(&design.text, &design.scenario, options, limits)
            }),
        }
    }

    /// Returns true when all runs are known.
    pub fn proceed(&mut self, spent: &mut u64) -> bool {
        let Some(check) = &mut self.check else { return true };
        if !check.advance(PIECE) {
            *spent += PIECE;
            return false;
        }
        let sweep = check.partial_sweep();
        let mut faults = kept_in_sweeps(self.run.trace.faults());
        let verdict = match self.swept.len().checked_sub(1).map(|index| sweep.points.get(index)) {
            None => sweep.without,
            Some(Some(swept)) => {
                faults.push(Fault::Crash(swept.point.clone(), Some(RESTART_DEFAULT)));
                swept.verdict.unwrap_or(Verdict::Unknown)
            }
            Some(None) => {
                self.doubts = Wording::of_doubts(check);
                self.check = None;
                return true;
            }
        };
        // A sweep keeps only the worst finding, which can hide another kind.
        let kinds = verdict
            .kind()
            .map(|_| LessonRun::new(&self.run.design, &faults, spent).kinds());
        let kinds = kinds.unwrap_or_default();
        self.swept.push(SweptRun { faults, verdict, kinds });
        false
    }

    /// Returns the runs with a crash.
    pub fn crashed(&self) -> &[SweptRun] {
        self.swept.get(1..).unwrap_or_default()
    }

    /// Returns `None` if the answer depends on a run without a verdict.
    pub fn meets(&self, outcome: &LessonOutcome) -> Option<bool> {
        let truths: Vec<Option<bool>> = outcome.0.iter().map(|clause| self.is_true(*clause)).collect();
        match truths.contains(&Some(false)) {
            true => Some(false),
            false => (!truths.contains(&None)).then_some(true),
        }
    }

    pub fn is_true(&self, clause: OutcomeClause) -> Option<bool> {
        let clause = match clause {
            OutcomeClause::Run(clause) => return self.run.is_true(clause),
            OutcomeClause::Sweep(clause) => clause,
        };
        let is_complete = self.swept.iter().all(|run| is_decided(run.verdict));
        let occurs = || {
            let is_found = self.swept.iter().any(|run| run.shows(clause));
            (is_found || is_complete).then_some(is_found)
        };
        match clause {
            SweepClause::Fails | SweepClause::Sometimes(_) => occurs(),
            SweepClause::Holds | SweepClause::Never(_) => occurs().map(|occurs| !occurs),
            SweepClause::FailsAt(count) => is_complete.then(|| self.count(clause) == count),
        }
    }

    /// Returns the number of crash points with the failure that a clause is about.
    pub fn count(&self, clause: SweepClause) -> usize {
        self.crashed().iter().filter(|run| run.shows(clause)).count()
    }

    /// Says why an outcome cannot be decided.
    pub fn open_reason(&self) -> Wording {
        let mut verdicts = self.swept.iter().map(|run| run.verdict);
        match verdicts.find(|verdict| !is_decided(*verdict)) {
            Some(verdict) if is_decided(self.run.assessment.verdict) => {
                Wording::of(|language| texts::lesson_crash_without_verdict(language, &no_verdict(verdict, language)))
            }
            _ => self.run.result(),
        }
    }

    /// Says what the runs show about these clauses. `tell` describes the run with the faults of the design.
    pub fn facts(&self, clauses: &[OutcomeClause], tell: fn(&LessonRun) -> Wording) -> Wording {
        Wording::joined(clauses.iter().map(|clause| match clause {
            OutcomeClause::Run(_) => tell(&self.run),
            OutcomeClause::Sweep(clause) => self.sweep_fact(*clause),
        }))
    }

    fn sweep_fact(&self, clause: SweepClause) -> Wording {
        let (count, points) = (self.count(clause), self.crashed().len());
        let counted = Wording::of(|language| match clause.kind() {
            Some(kind) => {
                texts::lesson_kind_at_points(language, &count, &describe::finding_kind(kind, language), &points)
            }
            None => texts::lesson_failing_points(language, &count, &points),
        });
        let needs_no_crash = self.swept.first().is_some_and(|run| run.shows(clause));
        let without = needs_no_crash.then(|| Wording::of(texts::lesson_also_without_crash));
        Wording::joined([counted].into_iter().chain(without).chain(self.doubts.iter().cloned()))
    }
}

impl SweepClause {
    /// Returns the kind of finding that it is about; `None`: any.
    pub fn kind(self) -> Option<FindingKind> {
        match self {
            SweepClause::Never(kind) | SweepClause::Sometimes(kind) => Some(kind),
            SweepClause::Holds | SweepClause::Fails | SweepClause::FailsAt(_) => None,
        }
    }
}

impl SweptRun {
    /// Returns true if it has the failure that a clause is about.
    pub fn shows(&self, clause: SweepClause) -> bool {
        let is_broken = self.verdict.kind().is_some();
        clause.kind().map_or(is_broken, |kind| self.kinds.contains(&kind))
    }
}
