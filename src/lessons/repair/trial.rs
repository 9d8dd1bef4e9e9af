//! Grades a design by its check: no fault, then each single fault, then all pairs.
//!
//! A design that was not tried to the end has not survived.

use super::Repair;
use crate::base::limits::LESSON_EVENTS;
use crate::base::texts;
use crate::engine::simulation::trace::Ended;
use crate::judge::describe;
use crate::judge::verdict;
use crate::lessons::design::Loaded;
use crate::lessons::run::{LessonRun, no_verdict};
use crate::lessons::work::PIECE;
use crate::lessons::{Grade, Standing, Wording, reply};
use crate::model::program::{Fault, FindingKind};
use crate::search::{CheckLimits, CheckOptions, DesignCheck, EventLimit, RunFaults};

pub(in crate::lessons) struct RepairTrial {
    pub design: Loaded,
    repair: Repair,
    /// Faults of every run.
    standing: Vec<Fault>,
    check: DesignCheck,
    is_over: bool,
}

impl RepairTrial {
    pub fn new(design: Loaded, repair: &Repair, standing: Vec<Fault>) -> RepairTrial {
        let mut options = CheckOptions {
            standing: standing.clone(),
            filters: repair.filters(),
            faults_max: repair.faults_max,
            events_max: EventLimit::Fixed(LESSON_EVENTS),
            ..CheckOptions::crashes(&[])
        };
        options.tolerance.findings.extend(&repair.allowed);
        RepairTrial {
            check: DesignCheck::of(
                &design.text,
                &design.scenario,
                options,
                CheckLimits::events(LESSON_EVENTS),
            ),
            design,
            repair: repair.clone(),
            standing,
            is_over: false,
        }
    }

    /// Returns true when the trial is over.
    pub fn proceed(&mut self, spent: &mut u64) -> bool {
        let before = self.check.work_done();
        let needs_no_fault = !self.check.partial_sweep().without.is_healthy();
        self.is_over = self.is_over || needs_no_fault || self.check.advance(PIECE);
        *spent += self.check.work_done() - before;
        self.is_over
    }

    /// Ends the trial at the limit of work.
    pub fn cut(&mut self) {
        self.is_over = true;
    }

    pub fn survived(&self) -> bool {
        self.check.verdict().is_healthy()
    }

    /// The smallest set of faults that breaks the design, without the standing ones.
    pub fn breaking(&self) -> Option<&[Fault]> {
        match self.check.tally().failing.first()? {
            (_, RunFaults::Added(faults)) => Some(faults),
            (_, RunFaults::Own) => None,
        }
    }

    fn run(&self, faults: &[Fault], spent: &mut u64) -> LessonRun {
        LessonRun::new(&self.design, &[&self.standing, faults].concat(), spent)
    }

    /// Returns the worst kind of finding that is not allowed.
    fn harm(&self, run: &LessonRun) -> Option<FindingKind> {
        run.kinds().into_iter().find(|kind| !self.repair.allowed.contains(kind))
    }

    /// `solved` is the headline for a design that has survived.
    pub fn grade(&self, solved: Wording, spent: &mut u64) -> Grade {
        let tally = self.check.tally();
        let (fault, holding, points) = (self.repair.fault_word(), &tally.singles_holding, &tally.singles);
        match self.breaking() {
            _ if !self.is_over => {
                let status = Wording::of(|language| {
                    texts::exercise_trying(language, fault, holding, points, &self.check.tally().runs)
                });
                Grade::new(Standing::Pending, status)
            }
            Some(faults) => self.counterexample(faults, spent),
            None if !self.survived() => {
                Grade::refused(|language| texts::too_many_combinations(language, &self.check.tally().runs))
            }
            None => Grade {
                detail: self.coverage(),
                ..Grade::new(Standing::Right, solved)
            },
        }
    }

    /// "All 8 crash points hold."
    pub fn coverage(&self) -> Wording {
        let fault = self.repair.fault_word();
        let survives = Wording::of(|language| match self.repair.faults_max {
            1 => texts::exercise_survives(language, fault, &self.check.tally().singles),
            most => texts::exercise_survives_combinations(language, &most, fault, &self.check.tally().runs),
        });
        let allowed = self.repair.allowed.iter().map(|kind| {
            Wording::of(|language| texts::lesson_allowed(language, &describe::finding_kind(*kind, language)))
        });
        Wording::joined(
            [survives]
                .into_iter()
                .chain(allowed)
                .chain(Wording::of_doubts(&self.check)),
        )
    }

    fn counterexample(&self, faults: &[Fault], spent: &mut u64) -> Grade {
        let run = self.run(faults, spent);
        let harm = self.harm(&run);
        let mut findings = run.assessment.findings.clone();
        findings.retain(|finding| Some(finding.kind) == harm);
        let result = Wording::of(|language| match findings.first() {
            Some(worst) => verdict::sentence(worst, &self.design.scenario, language),
            None if run.trace.ended == Ended::Bound => texts::run_does_not_end(language).to_owned(),
            None => no_verdict(run.assessment.verdict, language),
        });
        let named = (!run.trace.faults().is_empty()).then(|| {
            Wording::of(|language| {
                let faults = run
                    .trace
                    .faults()
                    .iter()
                    .map(|fault| describe::fault(fault, &run.trace.program, language));
                texts::exercise_still_breaks(language, &Vec::from_iter(faults).join("; "))
            })
        });
        let status = Wording::of(|language| match faults {
            [] if !self.standing.is_empty() => texts::lesson_breaks_by_own_faults(language).to_owned(),
            [_] if self.check.tally().singles_broken == 0 => texts::exercise_undecided(language).to_owned(),
            _ => texts::exercise_breaks(
                language,
                &faults.len(),
                self.repair.fault_word(),
                &self.check.tally().singles_broken,
                &self.check.tally().singles,
            ),
        });
        Grade {
            detail: Wording::joined(named.into_iter().chain([result])),
            scene: Some(run.scene(harm.and_then(|_| reply::decisive_event(&run, harm)))),
            ..Grade::new(Standing::Wrong, status)
        }
    }
}
